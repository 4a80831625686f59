"""Rewrites the actions of an instance so that its `bound` becomes a test on one state.

A bound is like TLC's CONSTRAINT: a step to a state in which it is false is cut, and that state is
not explored. Engines know only this test (../semantics/bounds.py). Two other kinds of step must be
cut too. They set the hidden Boolean variable BEYOND, and the bound is extended by `not BEYOND`:

- A step that a bound with primes excludes, such as `bound x' >= x` (`InstanceDecl.steps`). The
  action saves the old values at its start, and tests the condition at its end.
- A step that assigns a value which does not fit its variable, and ends outside the bound. Otherwise
  it would be an evaluation error before the bound is ever tested.

With `var x: 0..2` and `bound x <= 2`, the statements `x := x + 1` and REST become, in effect:

    if x + 1 fits 0..2:   x := x + 1
    else:                 oversized_x := [x + 1]; BEYOND := true
    if BEYOND:            REST, computing with the oversized value (oversized.py)
    else:                 REST
    if BEYOND, and the bound is true for the oversized value:   the error of the assignment

Nothing else is judged on such a step, since its values lie outside their types: it counts as
enabled, and step properties skip it. If REST cannot change the bound on x, that is tested at once,
and REST is left out. This keeps the hidden variables out of most states.

Exceeding a size that the spec leaves out never cuts a step: the reachable states must not depend on
the capacities that the checker has guessed for such sizes (capacities.py).
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import reduce

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.oversized import (
    ENDED,
    OVERSIZED,
    HiddenVariables,
    Types,
    WideBinder,
    WideStatements,
    merge_types,
    replace_at,
)
from spectrace.core.spec.instantiate.state_before import StateBefore
from spectrace.core.spec.lower.check_elimination import KnownFacts
from spectrace.core.spec.semantics.bounds import BEYOND, FULL
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import with_capacities_of
from spectrace.core.spec.typed.instance import Instance, Transition, Var, hidden_var
from spectrace.core.spec.typed.model import ANY_VARIABLE, InstanceDecl, Property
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
from spectrace.core.spec.typed.subtyping import is_subtype
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    conjuncts,
    expressions_of,
    rewrite,
    statements,
)

IS_CUT = ir.Read(types.BOOL, BEYOND)
CUT = ir.Assign(BEYOND, (), TRUE)
OVERFLOWED = f"{BEYOND} overflowed"  # tells the second kind of step from the first


def add_cuts(instance: Instance, binder: Binder, decl: InstanceDecl) -> Instance:
    """Returns the instance in which every step that `decl` excludes leaves `Instance.bound`."""
    if decl.bound is None and decl.steps is None:
        return instance
    hidden = HiddenVariables(instance, binder)
    allowed = binder.expr(decl.steps, {}) if decl.steps else None
    bounded = hidden.find_reads(instance.bound or TRUE)
    bounded |= hidden.find_reads(allowed or TRUE, primed=True)
    cutters = [_ActionCuts(hidden, decl, bounded, action) for action in instance.actions]
    for cutter in cutters:
        cutter.analyse()
    if allowed is None and not any(cutter.needs_flag for cutter in cutters):
        return instance
    properties = tuple(_adapt_property(p, hidden) for p in instance.properties)
    actions = tuple(cutter.rewrite_action(allowed) for cutter in cutters)

    beyond = {BEYOND: hidden_var(BEYOND, types.BOOL, False, "bound")}
    # The order of the variables decides the layout, which saved searches depend on.
    variables = instance.vars | beyond if allowed is None else beyond | instance.vars
    is_outside: ir.Expr = IS_CUT
    for name, t in hidden.contents.items():
        if name in hidden.needed:
            variables[name] = hidden_var(name, types.Seq(t, 1), (), "bound")
            # A proof by induction starts from any state within the bound.
            is_outside = either(is_outside, is_nonempty(hidden.read(name)))
    if instance.bound is None:
        bound = apply("not", is_outside)
    else:
        bound = ir.If(types.BOOL, is_outside, FALSE, instance.bound, span=instance.bound.span)
    return replace(instance, actions=actions, vars=variables, bound=bound, properties=properties)


def cut_at_capacities(instance: Instance) -> Instance:
    """Cuts the steps in which a fault sets FULL (faults.py). Step properties skip them."""
    if not any(FULL in assigned_variables(a.body) for a in instance.actions if not a.is_own):
        return instance
    is_full = ir.Read(types.BOOL, FULL)
    is_cut = apply("ne", replace(is_full, primed=True), is_full)  # a log goes on beyond a bound
    properties = tuple(
        replace(p, expr=either(is_cut, p.expr)) if p.kind == "step" else p
        for p in instance.properties
    )
    bound = ir.If(types.BOOL, is_full, FALSE, instance.bound or TRUE)
    variables = instance.vars | {FULL: hidden_var(FULL, types.BOOL, False, "bound")}
    return replace(instance, vars=variables, bound=bound, properties=properties)


def _adapt_property(prop: Property, hidden: HiddenVariables) -> Property:
    """Makes a step property skip the steps with an overflow."""
    if prop.kind != "step" or OVERFLOWED not in hidden.contents:
        return prop
    # Unlike a test of the new value, this is plainly false for actions that cannot overflow.
    overflows = apply("ne", hidden.read(OVERFLOWED, primed=True), hidden.read(OVERFLOWED))
    return replace(prop, expr=either(overflows, prop.expr), may_skip_cuts=True)


class _ActionCuts:
    """Rewrites one action. `bounded`: the variables whose new values the bound reads.

    The methods note in `stored` which hidden variables may have a value by now, with its type.
    `later` has the statements that may run after the present ones.
    """

    def __init__(
        self, hidden: HiddenVariables, decl: InstanceDecl, bounded: set[str], action: Transition
    ) -> None:
        self.hidden = hidden
        self.instance = hidden.instance
        self.decl = decl
        self.bounded = bounded & self.instance.model.vars.keys()
        self.action = action
        self.excused = self._find_excused()
        self.before = StateBefore(self.instance, action)
        operands = (e for s in statements(action.body) for e in expressions_of(s))
        relevant = bounded.union(*map(hidden.find_reads, operands))
        self.wide = WideStatements(hidden, self._test_pending, relevant)
        self.needs_flag = False
        self.stops_early = False
        # The overflows that wait for the end of the step, by the hidden variable for their value.
        self.pending: dict[str, ir.Assign] = {}

    def _find_excused(self) -> set[str]:
        """Returns the variables whose overflow can cut a step of this action."""
        model = self.instance.model
        if model.max_cut_nesting < ANY_VARIABLE:
            return self.bounded
        if self.bounded.isdisjoint(assigned_variables(self.action.body)):
            return set()
        # The overflow of a lemma file's ghost must not hide a step from the spec's properties.
        return {name for name, var in model.vars.items() if not model.is_in_lemma_file(var)}

    def analyse(self) -> None:
        """Rewrites the body once, to find the hidden variables that it needs."""
        needed = set(self.hidden.needed)
        self._rewrite_body()
        self.stops_early = not self.pending
        if self.stops_early:
            self.hidden.needed = needed

    def rewrite_action(self, allowed: ir.Expr | None) -> Transition:
        """`allowed`: the bound with primes."""
        body = self._rewrite_body()
        if allowed is not None:
            check: ir.Stmt = ir.IfStmt(self.before.resolve(allowed), (), (CUT,), span=allowed.span)
            if BEYOND in assigned_variables(body):  # variables are stale after an overflow
                check = ir.IfStmt(IS_CUT, (), (check,))
            body = (*body, check)
        return self.before.save_in(body)

    def _rewrite_body(self) -> Block:
        self.pending = {}
        stored: Types = {}
        body = self._block(self.action.body, (), stored, KnownFacts())
        return (*body, *self._test_pending(stored))

    def _block(self, body: Block, later: Block, stored: Types, known: KnownFacts) -> Block:
        """Rewrites statements before which nothing has overflowed.

        `known` has the facts from earlier guards, which may show that a value fits.
        """
        rewritten: Block = ()
        own: Types = {}
        for i, s in enumerate(body):
            rest = body[i:]
            if own:
                wide = () if self.stops_early else self.wide.translate(rest, own, {})
                rewritten += (ir.IfStmt(IS_CUT, wide, self._block(rest, later, own, known)),)
                break
            if not self.excused & assigned_variables(rest):
                return rewritten + rest
            rewritten += self._statement(s, rest[1:] + later, own, known)
            if isinstance(s, ir.Require):
                known = self._assuming(known, s.cond, True)
            known.forget(assigned_variables((s,)))
        merge_types(stored, own)
        return rewritten

    def _assuming(self, known: KnownFacts, condition: ir.Expr, truth: bool) -> KnownFacts:
        """Returns the facts plus a condition, unless it reads the network, which `send` changes."""
        networks = {m.var for m in self.instance.messages.values()}
        more = known.copy()
        if not self.hidden.find_reads(condition) & networks:
            more.learn(condition, truth)
        return more

    def _statement(self, s: ir.Stmt, later: Block, stored: Types, known: KnownFacts) -> Block:
        match s:
            case ir.IfStmt():
                then = self._block(s.then, later, stored, self._assuming(known, s.cond, True))
                orelse = self._block(s.orelse, later, stored, self._assuming(known, s.cond, False))
                return (replace(s, then=then, orelse=orelse),)
            case ir.For():
                body = self._block(s.body, s.body + later, stored, KnownFacts())
                if stored and self.stops_early:
                    return (replace(s, body=(ir.IfStmt(IS_CUT, (), body),)),)
                if stored:
                    body = (ir.IfStmt(IS_CUT, self.wide.translate_iteration(s, stored, {}), body),)
                return (replace(s, body=body), *self.wide.end_loop(s, stored))
            # The binder has put a `Fit`, a checked conversion, around each value that may not fit.
            case ir.Assign(value=ir.Fit(t, value)) if s.var in self.excused:
                fits = ir.Apply(types.BOOL, "fits", (value,), with_capacities_of(t, value.type))
                if not is_subtype(value.type, fits.attr) and self._may_cut(s, known.implies(fits)):
                    overflow = self._overflow(s, value, later, stored)
                    mark = self.hidden.store(OVERFLOWED, TRUE, stored)
                    return (ir.IfStmt(fits, (s,), (*overflow, *mark, CUT), span=s.span),)
        return (s,)

    def _may_cut(self, s: ir.Assign, is_safe: bool) -> bool:
        """Also sets `needs_flag`, such that saved searches keep the layout of their states."""
        nesting = _measure_nesting(self.instance.vars[s.var], s.path)
        may_cut = not is_safe and nesting <= self.instance.model.max_cut_nesting
        self.needs_flag |= may_cut or (nesting == 0 and s.var in self.bounded)
        return may_cut

    def _overflow(self, s: ir.Assign, value: ir.Expr, later: Block, stored: Types) -> Block:
        """Returns the statements for the first value of a step that does not fit."""
        name = OVERSIZED + s.var
        whole = replace_at(ir.Read(self.instance.vars[s.var].type, s.var), s.path, value)
        keep = self.hidden.store(name, whole, stored)
        written = set(self.hidden.find_writes(later))
        limits = self._list_limits(stored)
        own = [x for x in limits if s.var in self.hidden.find_reads(x) and not _is_trivial(x)]
        if any(self.hidden.find_reads(limit) & written for limit in own or limits):
            # Actions share these variables, if the values have one type.
            waiting = f"{BEYOND} overflow {len(self.pending)} of {s.var}{_describe_path(s)}"
            self.pending[waiting] = s
            return (*keep, *self.hidden.store(waiting, value, stored))
        final = [limit for limit in limits if not self.hidden.find_reads(limit) & written]
        new = ir.Local(whole.type, fresh_name(s.var))
        read = ir.Read(whole.type, s.var)
        holds = rewrite(self._test_limits(final, {}), lambda e: new if e == read else e)
        return (_fail_if(ir.Let(types.BOOL, new.name, whole, holds), s, value), *keep)

    def _test_pending(self, stored: Types) -> Block:
        """Returns the statements that report an overflow, unless the step has left the bound."""
        waiting = {name: self.hidden.read(name) for name in self.pending if name in stored}
        if not waiting:
            return ()
        is_open = reduce(either, map(is_nonempty, waiting.values()))
        if ENDED in stored:
            is_open = both(is_open, apply("not", is_nonempty(self.hidden.read(ENDED))))
        errors = tuple(
            _fail_if(is_nonempty(box), self.pending[name], apply("index", box, number(0)))
            for name, box in waiting.items()
        )
        may_hold = self._test_limits(self._list_limits(stored), stored)
        return (ir.IfStmt(both(is_open, may_hold), errors, ()),)

    def _test_limits(self, limits: list[ir.Expr], stored: Types) -> ir.Expr:
        return reduce(both, [self.hidden.test_possible(x, True, stored) for x in limits] or [TRUE])

    def _list_limits(self, stored: Types) -> list[ir.Expr]:
        """Returns the conjuncts of the bound, with the wider types."""
        binder = WideBinder(self.hidden.binder, stored)
        on_state = binder.expr(self.decl.bound or TRUE, {})
        on_step = self.before.resolve(binder.expr(self.decl.steps or TRUE, {}))
        return [x for x in (*_split(on_state), *_split(on_step)) if x != TRUE]


def _fail_if(condition: ir.Expr, s: ir.Assign, value: ir.Expr) -> ir.Stmt:
    """Returns a statement that fails like an assignment of a value that does not fit."""
    assert isinstance(s.value, ir.Fit)
    failing = ir.LetStmt(fresh_name(s.var), replace(s.value, value=value), span=s.span)
    return ir.IfStmt(condition, (failing,), ())


def _split(condition: ir.Expr) -> Iterator[ir.Expr]:
    """Yields the conjuncts of a condition, also those inside a `forall` or an inlined call."""
    for part in conjuncts(condition):
        match part:
            case ir.Let() | ir.Quant(kind="forall"):
                yield from (replace(part, body=inner) for inner in _split(part.body))
            case _:
                yield part


def _is_trivial(condition: ir.Expr) -> bool:
    """Do the types alone make it true, as they do `x <= 5` for an x in 0..3?"""
    match condition:
        case ir.Let() | ir.Quant(kind="forall"):
            return _is_trivial(condition.body)
        case ir.Apply(op="ge" | "gt" as op, args=(limit, value)):
            return _is_trivial(apply("le" if op == "ge" else "lt", value, limit))
        case ir.Apply(op="le" | "lt", args=(value, ir.Const(value=int(ceiling)))):
            most = getattr(value.type, "hi", None)
            return isinstance(most, int) and most + (condition.op == "lt") <= ceiling
    return False


def _describe_path(s: ir.Assign) -> str:
    return "".join(f" {key}" if isinstance(key, str) else " at" for key in s.path)


def _measure_nesting(variable: Var, path: tuple[ir.Expr | str, ...]) -> int:
    """Returns 0 for a variable or an entry, 1 for an entry of a process's map, and otherwise 2."""
    t = variable.type
    if not path or (len(path) == 1 and isinstance(t, types.MapOf)):
        return 0
    is_own_map = variable.keyed and isinstance(t, types.MapOf) and isinstance(t.val, types.MapOf)
    return 1 if is_own_map and len(path) == 2 else 2
