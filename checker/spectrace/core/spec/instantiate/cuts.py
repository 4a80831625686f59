"""Rewrites the actions of an instance so that its `bound` becomes a test on one state.

A bound is like TLC's CONSTRAINT: a step to a state in which it is false is *cut*, and that state is
not explored. Engines know only this test (../semantics/bounds.py). Two other kinds of step must be
cut too. They set the hidden Boolean variable BEYOND, and the bound is extended by `not BEYOND`:

- A step that a bound with primes excludes, such as `bound x' >= x` (`InstanceDecl.steps`). The
  action saves the old values at its start, and tests the condition at its end.
- A step that assigns a value which does not fit its variable, if the bound excludes that value.
  Otherwise it would be an evaluation error before the bound is ever tested.

With `var x: 0..2` and `bound x <= 2`, the assignment `x := x + 1` becomes, in effect:

    if x + 1 fits 0..2, or the bound is true for it:   x := x + 1    (an error if it does not fit)
    else:                                              BEYOND := true

The variable then keeps its old value, which is wrong. So the step ends before a later statement
could use it.

Step properties are also checked on steps that are cut, and must not see the old value as `x'`. They
get the value that did not fit from the hidden variable OVERSIZED + "x", a sequence of at most one
element. If the step has ended early, its next state is unknown: it sets UNFINISHED, and step
properties are taken to be true of it.

Exceeding a size that the spec leaves out never cuts a step: the reachable states must not depend on
the capacities that the checker has guessed for such sizes (capacities.py).

To *bind* an expression (`Binder.expr`) is to give it the concrete types of the instance. The
expressions of `decl` and of `instance.model` are still unbound, so they can be bound again with
wider types for the variables, which is how a value that does not fit is put into them.
"""

from __future__ import annotations

from functools import reduce

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.lower.check_elimination import KnownFacts
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.semantics.bounds import BEYOND, OVERSIZED, UNFINISHED
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, fit, keep_errors
from spectrace.core.spec.typed.capacities import with_capacities_of
from spectrace.core.spec.typed.instance import Instance, Transition, Var, hidden_var
from spectrace.core.spec.typed.model import InstanceDecl, Property
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    apply,
    both,
    either,
    fresh_name,
    is_nonempty,
    number,
)
from spectrace.core.spec.typed.subtyping import is_subtype, join
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    conjuncts,
    free_names,
    parts,
    reads,
    rewrite,
    rewrite_statements,
)
from spectrace.core.spec.typed.uses import walk_with_definitions

IS_CUT = ir.Read(types.BOOL, BEYOND)
CUT = ir.Assign(BEYOND, (), TRUE)


def add_cuts(instance: Instance, binder: Binder, decl: InstanceDecl) -> Instance:
    """Returns the instance in which every step that `decl` excludes leaves `Instance.bound`."""
    if decl.bound is None and decl.steps is None:
        return instance
    overflows = _Overflows(instance, binder, decl)
    allowed = binder.expr(decl.steps, {}) if decl.steps else None
    actions = []
    # `allowed` is the bound with primes. Each action ends with `if not allowed: BEYOND := true`,
    # which is skipped after an overflow, as variables may then have wrong values.
    for action in instance.actions:
        before = _StateBefore(instance, action)
        body = overflows.cut_body(action.body, before)
        if allowed is not None:
            check: ir.Stmt = ir.IfStmt(before.resolve(allowed), (), (CUT,), span=allowed.span)
            if BEYOND in assigned_variables(body):
                check = ir.IfStmt(IS_CUT, (), (check,))
            body = (*body, check)
        actions.append(before.save_in(body))
    if allowed is None and not overflows.occur:
        return instance

    beyond = {BEYOND: hidden_var(BEYOND, types.BOOL, False, "bound")}
    # The order of the variables decides the layout, which saved searches depend on.
    variables = instance.vars | beyond if allowed is None else beyond | instance.vars
    if instance.bound is None:
        bound = apply("not", IS_CUT)
    else:
        bound = ir.If(types.BOOL, IS_CUT, FALSE, instance.bound, span=instance.bound.span)
    instance = replace(instance, actions=tuple(actions), vars=variables, bound=bound)
    return overflows.adapt_step_properties(instance)


class _StateBefore:
    """Saves the state before a step, so that the action can evaluate primed conditions.

    For `x' >= x`, `resolve` returns `x >= old`, and `save_in` puts `let old = x` before the body.
    So `save_in` must come after all calls of `resolve`.
    """

    def __init__(self, instance: Instance, action: Transition) -> None:
        self.instance = instance
        self.action = action
        self.saved: dict[str, ir.LetStmt] = {}

    def resolve(self, condition: ir.Expr) -> ir.Expr:
        """Rewrites a condition on a step so that the action's body can evaluate it.

        `x'` becomes the current value of x, and `x` becomes a local with the saved value.
        """
        return rewrite(rewrite(condition, self._expand_sent), self._resolve_read)

    def save_in(self, body: Block) -> Transition:
        """Returns the action with this body, preceded by the statements that save the variables.

        The choices of its quorum parameters, of which there are `drawn`, must stay first.
        """
        first = self.action.drawn
        return replace(self.action, body=(*body[:first], *self.saved.values(), *body[first:]))

    def _expand_sent(self, e: ir.Expr) -> ir.Expr:
        """An unprimed `sent` as a read of the network variable, which can be saved."""
        if isinstance(e, ir.Sent) and not e.primed:
            # Expanded operators would list all positions that a channel can have.
            return keep_errors(TotalExpressions(self.instance, expand=False).sent(e), *parts(e))
        return e

    def _resolve_read(self, e: ir.Expr) -> ir.Expr:
        if isinstance(e, ir.Read | ir.Sent) and e.primed:
            return replace(e, primed=False)
        if not isinstance(e, ir.Read):
            return e
        if e.var not in self.saved:
            self.saved[e.var] = ir.LetStmt(fresh_name(e.var), self._value_before(e))
        return ir.Local(e.type, self.saved[e.var].name, span=e.span)

    def _value_before(self, variable: ir.Read) -> ir.Expr:
        """Returns an expression for the value that a variable had before the step.

        When the body of a handler begins, a bag or channel has already lost the received message,
        so that is put back.
        """
        receive = self.action.receive
        if receive is None or self.instance.network == "set":
            return variable
        if variable.var != self.instance.messages[receive.message].var:
            return variable
        message = self._received_message()
        if isinstance(variable.type, types.BagOf):
            element = apply("inject", message, attr=elem(variable))
            return fit(apply("bag_add", variable, element), variable.type)
        return _prepend_to_channel(variable, message)

    def _received_message(self) -> ir.Expr:
        """The message that the handler receives, built from the names that it binds."""
        receive = self.action.receive
        assert receive is not None
        message = self.instance.messages[receive.message]
        named_fields = zip(receive.fields, message.payload.fields, strict=True)
        fields: list[ir.Expr] = [ir.Local(t, name) for name, (_, t) in named_fields]
        if message.to is not None:
            own = dict(self.action.params).get("self")
            fields.append(ir.Local(own, "self") if own else ir.Const(message.to, message.receiver))
        if message.sender is not None:
            # If the handler does not name the sender, it is changed so that it does.
            sender = receive.sender or fresh_name("from")
            self.action = replace(self.action, receive=replace(receive, sender=sender))
            fields.append(ir.Local(message.sender, sender))
        return build("record", tuple(fields), message.full)


def _prepend_to_channel(network: ir.Read, message: ir.Expr) -> ir.Expr:
    """The fifo network with the message at the front of its channel."""
    assert isinstance(message.type, types.Record)
    # A stored message ends with its receiver and its sender (network.py).
    receiver, sender = (apply("field", message, attr=name) for name, _ in message.type.fields[-2:])
    channels = apply("index", network, sender)
    queue = apply("index", channels, receiver)
    first = ir.Apply(
        types.Seq(elem(queue), 1), "seq", (apply("inject", message, attr=elem(queue)),)
    )
    longer = fit(apply("concat", first, queue), queue.type)
    return _replace_at(network, (sender, receiver), longer)


class _Overflows:
    """Rewrites the assignments that may overflow a variable which the bound reads.

    bounded: the variables that the bound reads. observed: those that step properties read primed.
    """

    def __init__(self, instance: Instance, binder: Binder, decl: InstanceDecl) -> None:
        self.instance = instance
        self.binder = binder
        self.decl = decl
        self.bounded = set(reads(instance.bound)) if instance.bound is not None else set()
        if decl.steps is not None:
            self.bounded |= _primed_reads(binder.expr(decl.steps, {}))
        step_properties = [p for p in instance.properties if p.kind == "step"]
        self.observed = {name for p in step_properties for name in _primed_reads(p.expr)}
        self.has_step_properties = bool(step_properties)
        self.occur = False  # does the type of any assignment allow an overflow that is cut?
        self.end_early = False  # can a step end early while there are step properties?
        self.wide_types: dict[str, types.Type] = {}  # of the observed variables that may overflow

    def cut_body(self, body: Block, before: _StateBefore) -> Block:
        """The body of an action, with its overflows cut."""
        if not self.bounded & assigned_variables(body):
            return body
        return self._block(body, before, _Path(), KnownFacts())

    def _block(self, body: Block, before: _StateBefore, path: _Path, known: KnownFacts) -> Block:
        """Rewrites a block, and updates `path` with what may happen in it.

        From the first statement that must not run after a cut, the rest of the block is put under
        `if not BEYOND`. `known` has the facts from earlier guards, which may show that a value
        fits.
        """
        rewritten: list[ir.Stmt] = []
        for i, statement in enumerate(body):
            must_stop = path.may_be_cut and self._uses(statement, path.assigned)
            if path.may_have_ended and self.has_step_properties and not must_stop:
                # A step that is cut but has not ended must go on, so that it is checked.
                path.may_have_ended = False
                rest = self._block(body[i:], before, path, known)
                path.may_have_ended = True
                return (*rewritten, ir.IfStmt(ir.Read(types.BOOL, UNFINISHED), (), rest))
            if must_stop or path.may_have_ended:
                inner = _Path()
                rest = self._block(body[i:], before, inner, known)
                path.merge(inner)
                path.may_have_ended = True
                return (*rewritten, self._unless_cut(rest))
            rewritten.append(self._statement(statement, before, path, known))
            if isinstance(statement, ir.Require) and self.bounded & assigned_variables(body[i:]):
                known = self._assuming(known, statement.cond, True)
            known.forget(assigned_variables((statement,)))
        return tuple(rewritten)

    def _assuming(self, known: KnownFacts, condition: ir.Expr, truth: bool) -> KnownFacts:
        """Returns the facts plus a condition, unless it reads the network, which `send` changes."""
        networks = {m.var for m in self.instance.messages.values()}
        asks_sent = any(
            isinstance(n, ir.Sent) for n in walk_with_definitions(self.instance.model, condition)
        )
        more = known.copy()
        if not asks_sent and not reads(condition) & networks:
            more.learn(condition, truth)
        return more

    def _uses(self, statement: ir.Stmt, variables: set[str]) -> bool:
        """Does the statement read or assign any of these variables, also through definitions?"""
        nodes = walk_with_definitions(self.instance.model, statement)
        return any(isinstance(n, ir.Read | ir.Assign) and n.var in variables for n in nodes)

    def _unless_cut(self, body: Block) -> ir.Stmt:
        """Returns a statement that runs `body`, or after a cut only marks the step as
        unfinished."""
        return ir.IfStmt(IS_CUT, self._mark_unfinished(), body)

    def _mark_unfinished(self) -> Block:
        if not self.has_step_properties:
            return ()
        self.end_early = True
        return (ir.Assign(UNFINISHED, (), TRUE),)

    def _statement(
        self, statement: ir.Stmt, before: _StateBefore, path: _Path, known: KnownFacts
    ) -> ir.Stmt:
        match statement:
            case ir.IfStmt():
                other = path.copy()
                then = self._block(
                    statement.then, before, path, self._assuming(known, statement.cond, True)
                )
                orelse = self._block(
                    statement.orelse, before, other, self._assuming(known, statement.cond, False)
                )
                path.merge(other)
                return replace(statement, then=then, orelse=orelse)
            case ir.ForAll():
                inner = _Path()
                body = self._block(statement.body, before, inner, KnownFacts())
                if inner.may_be_cut:
                    # Iterations have no order, so an overflow in any leaves the step unfinished.
                    body = (ir.IfStmt(IS_CUT, (), body), self._unless_cut(()))
                    inner.may_have_ended = True
                loop: ir.Stmt = replace(statement, body=body)
                if path.may_be_cut and inner.may_be_cut and self.has_step_properties:
                    loop = _hide_earlier_cut(loop)
                path.merge(inner)
                return loop
            case ir.Assign() if statement.var in self.bounded:
                path.assigned.add(statement.var)
                guarded = self._assignment(statement, before, known)
                path.may_be_cut |= guarded is not statement
                return guarded
        return statement

    def _assignment(self, assign: ir.Assign, before: _StateBefore, known: KnownFacts) -> ir.Stmt:
        """Returns the assignment as an `if` that cuts the step where it overflows beyond the bound.

        Callers test by identity whether it was changed. It is not if its value always fits, or if
        its target is nested deeper than one entry of a map; an overflow there stays an error.
        """
        # The binder has put a `Fit`, a checked conversion, around each value that may not fit.
        if not isinstance(assign.value, ir.Fit):
            return assign
        value = assign.value.value
        # The target's type, with room for the value wherever a size is only a guess.
        declared = with_capacities_of(assign.value.type, value.type)
        if is_subtype(value.type, declared):
            return assign
        old = ir.Read(self.binder.vars[assign.var], assign.var)
        if not _is_variable_or_cell(self.instance.vars[assign.var], assign.path):
            return assign
        is_in_local_map = len(assign.path) == 2
        if is_in_local_map and not self.instance.model.cuts_local_maps:
            return assign
        # Where a guard shows that the value fits, `occur` is set or not as in the releases.
        # Otherwise states would have another layout than in searches that were saved to be resumed.
        is_safe = known.implies(ir.Apply(types.BOOL, "fits", (value,), declared))
        self.occur |= not is_safe or not is_in_local_map
        if is_safe:
            return assign
        # For `m[k] := v`, this builds the statement below, where `whole` is m with `new` at k: `if
        # (let new = v in fits(new) or the bound holds for whole): m[k] := v, else: cut`.
        new = ir.Local(value.type, fresh_name("new"))
        whole = _replace_at(old, assign.path, new)
        fits = ir.Apply(types.BOOL, "fits", (new,), declared)
        stays = ir.If(types.BOOL, fits, TRUE, self._bound_with(assign.var, whole, before))
        cut: Block = (CUT,)
        if assign.var in self.observed:
            widest = self.wide_types.get(assign.var, old.type)
            self.wide_types[assign.var] = join(widest, whole.type)
            oversized = apply("seq", ir.Let(whole.type, new.name, value, whole))
            cut = (ir.Assign(OVERSIZED + assign.var, (), oversized), CUT)
        condition = ir.Let(types.BOOL, new.name, value, stays, span=assign.span)
        return ir.IfStmt(condition, (assign,), cut, span=assign.span)

    def _bound_with(self, variable: str, value: ir.Expr, before: _StateBefore) -> ir.Expr:
        """Returns the bound as it would be in the current state if a variable had this value."""
        local = ir.Local(value.type, fresh_name(variable))
        conditions = []
        if self.decl.bound is not None:
            conditions.append(self._retype(self.decl.bound, {variable: local}, primed=False))
        if self.decl.steps is not None:
            # The other conjuncts may be about variables that the step has yet to assign.
            for part in conjuncts(self.decl.steps):
                if variable in _primed_reads(self.binder.expr(part, {})):
                    conditions.append(
                        before.resolve(self._retype(part, {variable: local}, primed=True))
                    )
        return ir.Let(types.BOOL, local.name, value, reduce(both, conditions))

    def _retype(self, e: ir.Expr, values: dict[str, ir.Local], primed: bool) -> ir.Expr:
        """Binds an expression with the reads of some variables replaced by locals of wider types.

        values: the local for each such variable.
        primed: replace `x'` if true, and `x` if false. The other form still reads the variable.
        """
        declared = self.binder.vars
        wide = {name: join(declared[name], value.type) for name, value in values.items()}
        binder = Binder(self.binder.model, self.binder.sizes)  # it caches the types of definitions
        binder.vars = declared | wide
        binder.messages = self.binder.messages
        binder.unfolding.depths = self.binder.unfolding.depths

        def replace_read(read: ir.Expr) -> ir.Expr:
            if not isinstance(read, ir.Read) or read.var not in values:
                return read
            value: ir.Expr
            if read.primed == primed:
                value = values[read.var]
            else:
                value = replace(read, type=declared[read.var])
            return fit(replace(value, span=read.span), read.type)

        return rewrite(binder.expr(e, {}), replace_read)

    # step properties

    def adapt_step_properties(self, instance: Instance) -> Instance:
        """Adds OVERSIZED and UNFINISHED variables as needed, and makes step properties use them."""
        added = []
        for name, t in self.wide_types.items():
            added.append(hidden_var(OVERSIZED + name, types.Seq(t, 1), (), "bound"))
        if self.end_early:
            added.append(hidden_var(UNFINISHED, types.BOOL, False, "bound"))
        if not added:
            return instance
        variables = instance.vars | {v.name: v for v in added}

        def fit_oversized(s: ir.Stmt) -> list[ir.Stmt]:
            if isinstance(s, ir.Assign) and s.var.startswith(OVERSIZED):
                return [replace(s, value=fit(s.value, variables[s.var].type))]
            return [s]

        # A proof by induction starts from any state within the bound, so the bound must say that
        # the new variables are unset.
        assert instance.bound is not None
        unset = [build("eq", (ir.Read(v.type, v.name), v.init)) for v in added]
        bound = ir.If(
            types.BOOL, reduce(both, unset), instance.bound, FALSE, span=instance.bound.span
        )
        return replace(
            instance,
            vars=variables,
            bound=bound,
            actions=tuple(
                replace(a, body=rewrite_statements(a.body, fit_oversized)) for a in instance.actions
            ),
            properties=tuple(
                self._adapt(p) if p.kind == "step" else p for p in instance.properties
            ),
        )

    def _adapt(self, prop: Property) -> Property:
        """Rewrites a step property to read oversized values, and to be true of unfinished steps.

        The result is: true if the step sets UNFINISHED; else, if it sets BEYOND, the property with
        `_value_after(x)` for each `x'` that may overflow; else the property as it was.
        """
        condition = prop.expr
        names = sorted(_primed_reads(prop.expr) & self.wide_types.keys())
        if names:
            values = {
                name: ir.Local(self.wide_types[name], fresh_name(f"{name}'")) for name in names
            }
            declared = next(p for p in self.instance.model.properties if p.name == prop.name)
            wide = self._retype(declared.expr, values, primed=True)
            narrow = {local.name: self.binder.vars[name] for name, local in values.items()}
            wide = _OversizedErrors(self.instance, narrow).excuse(wide)
            for name, local in values.items():
                wide = ir.Let(types.BOOL, local.name, self._value_after(name), wide)
            condition = ir.If(types.BOOL, _changes(BEYOND), wide, condition)
        if self.end_early:
            condition = ir.If(types.BOOL, _changes(UNFINISHED), TRUE, condition)
        return replace(prop, expr=condition)

    def _value_after(self, name: str) -> ir.Expr:
        """The value of a variable after a step, even if it has overflowed."""
        t = self.wide_types[name]
        oversized = ir.Read(types.Seq(t, 1), OVERSIZED + name, True)
        stored = ir.Read(self.binder.vars[name], name, True)
        return ir.If(
            t, is_nonempty(oversized), apply("index", oversized, number(0)), fit(stored, t)
        )


class _Path:
    """What may have happened in a step before some statement, on any way through its branches."""

    def __init__(self) -> None:
        self.assigned: set[str] = set()  # variables of the bound, which may be stale after a cut
        self.may_be_cut = False  # an assignment may have set BEYOND
        self.may_have_ended = False  # statements may have been skipped, and then later ones are

    def merge(self, other: _Path) -> None:
        self.assigned |= other.assigned
        self.may_be_cut |= other.may_be_cut
        self.may_have_ended |= other.may_have_ended

    def copy(self) -> _Path:
        path = _Path()
        path.merge(self)
        return path


class _OversizedErrors:
    """Finds the errors of a step property that are due to a value which does not fit its variable.

    Such a value may not fit the parameter of a definition either, for example. Each entry of a map
    counts by itself: an error of `1 // m'[k]` is excused only if the entry at k does not fit.

    declared: for each local that stands for a primed variable, the type of that variable.
    """

    def __init__(self, instance: Instance, declared: dict[str, types.Type]) -> None:
        self.lowering = TotalExpressions(instance, expand=False)
        self.declared = declared

    def excuse(self, condition: ir.Expr) -> ir.Expr:
        """Makes a condition true where its first error is such an error."""
        checks = self.lowering.checks(condition)
        is_excused: ir.Expr = FALSE
        for check in reversed(checks):
            is_excused = ir.If(types.BOOL, check.cond, is_excused, self._fails(check.cond, {}))
        return either(is_excused, condition) if checks else condition

    def _fails(self, check: ir.Expr, flags: dict[str, ir.Expr]) -> ir.Expr:
        """The condition that a check fails on an operand which is computed from such a value.

        flags: for each bound name, whether it is computed from one.
        """
        match check:
            case ir.If() if TRUE in (check.then, check.orelse):  # whether the check is reached
                then, orelse = (self._fails(x, flags) for x in (check.then, check.orelse))
                return replace(check, then=then, orelse=orelse)
            case ir.Quant(kind="forall", domain=ir.Apply(op="values", args=(table,))) if isinstance(
                table.type, types.MapOf
            ) and not types.is_sparse(table.type):
                keys = apply("keys", table)
                key = ir.Local(elem(keys), fresh_name("key"))
                body = ir.Let(types.BOOL, check.name, apply("index", table, key), check.body)
                return self._fails(replace(check, name=key.name, domain=keys, body=body), flags)
            case ir.Let(value=source) | ir.Quant(kind="forall", domain=source):
                flag = ir.Local(types.BOOL, fresh_name("oversized"))
                fails = replace(check, body=self._fails(check.body, flags | {check.name: flag}))
                if isinstance(fails, ir.Quant):
                    fails = replace(fails, kind="exists")
                return ir.Let(types.BOOL, flag.name, self._reads_oversized(source, flags), fails)
        return ir.If(types.BOOL, check, FALSE, self._reads_oversized(check, flags))

    def _reads_oversized(self, e: ir.Expr, flags: dict[str, ir.Expr]) -> ir.Expr:
        """The condition that an expression, which has no error, reads such a value.

        That is so if it has an error once all that it reads must fit the declared types.
        """
        names = free_names(e)
        causes = [flag for name, flag in flags.items() if name in names]
        if not names.isdisjoint(self.declared):
            checks = self.lowering.checks(rewrite(e, self._require_declared_type))
            causes += [apply("not", check.cond) for check in checks]
        return reduce(either, causes) if causes else FALSE

    def _require_declared_type(self, e: ir.Expr) -> ir.Expr:
        """Converts a variable to its type and back. An index moves that from a map to its entry."""
        match e:
            case ir.Local() if e.name in self.declared:
                t = with_capacities_of(self.declared[e.name], e.type)
            case ir.Apply(
                op="index" | "keys",
                args=(ir.Fit(value=ir.Fit(types.MapOf(val=t), table, what)), *rest),
            ) if what == OVERSIZED:
                e = replace(e, args=(table, *rest))
                if e.op == "keys":
                    return e
            case _:
                return e
        return ir.Fit(e.type, ir.Fit(t, e, OVERSIZED))


def _hide_earlier_cut(loop: ir.Stmt) -> ir.Stmt:
    """Clears BEYOND while a loop runs, since only an overflow of its own may end the step."""
    was_cut = ir.Local(types.BOOL, fresh_name("was_cut"))
    clear = ir.LetStmt(was_cut.name, IS_CUT), ir.Assign(BEYOND, (), FALSE)
    return ir.IfStmt(TRUE, (*clear, loop, ir.IfStmt(was_cut, (CUT,), ())), ())


def _changes(variable: str) -> ir.Expr:
    """Returns the condition `flag' != flag`, which says that the step sets a flag.

    Unlike `flag'`, it simplifies to false for actions that cannot set it.
    """
    return apply("ne", ir.Read(types.BOOL, variable, True), ir.Read(types.BOOL, variable))


def _is_variable_or_cell(variable: Var, path: tuple[ir.Expr | str, ...]) -> bool:
    """Does the path, as the user has written it, name the whole variable or one cell of a map?"""
    t = variable.type
    if variable.keyed and isinstance(t, types.MapOf):
        t, path = t.val, path[1:]  # without the index `self`
    return not path or (len(path) == 1 and isinstance(t, types.MapOf))


def _replace_at(old: ir.Expr, path: tuple[ir.Expr | str, ...], new: ir.Expr) -> ir.Expr:
    """`old` with a new value at the end of a path of keys, widened to hold it."""
    if not path:
        return new
    key = path[0]
    assert isinstance(key, ir.Expr)
    return build("with_index", (old, key, _replace_at(build("index", (old, key)), path[1:], new)))


def _primed_reads(e: ir.Expr) -> set[str]:
    if isinstance(e, ir.Read):
        return {e.var} if e.primed else set()
    return {name for part in parts(e) for name in _primed_reads(part)}
