"""Takes the iterations of a loop as steps of their own, for a proof for any size.

The encoding runs a loop at once only if its iterations commute (smt/unbounded/loops.py). Any other
loop gets a cut point at its head. The step pauses there, with its locals in variables of its frame
(core/spec/language/actions/frames.py), and a further action goes on with one iteration:

    action Pay(n: 0..9)         action Pay(n): Pay.n, Pay.i, Pay.looping := n, 0, true
        for i in range(n)       action "loop at line 2 of Pay": require Pay.looping
            total += i              if Pay.i < Pay.n: total += Pay.i, and Pay.i += 1
        send Paid                   else: send Paid, and reset the frame

A state is idle if no step has paused. Only there can another action or a crash begin, and only
there are the invariants claimed. A step property compares the idle states before and after a step.
Lemmas are claimed in all states, so the invariant of a loop is an ordinary lemma (but see
`suspended`).

Invariant: each real step whose loops end is a sequence of these steps from one idle state to the
next, and fails if and only if one of them does. Messages may also be lost, repeated or forged
between two iterations, which only adds behaviours.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial, reduce
from itertools import dropwhile

from spectrace.core.interface.spec import (
    FALSE,
    TRUE,
    Action,
    InstanceDecl,
    Model,
    Property,
    State,
    VarDecl,
    assigned_variables,
    expressions_of,
    find_recursive_definitions,
    frames,
    free_names,
    fresh_name,
    ir,
    restart_of,
    rewrite,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.smt.plan import ROUND
from spectrace.proofs.smt.unbounded.enabling import HINT as ENABLED
from spectrace.proofs.smt.unbounded.encoding import list_other_conditions
from spectrace.proofs.smt.unbounded.ordered_loops import needs_rounds
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

Block = tuple[ir.Stmt, ...]
Scope = dict[str, ir.Expr]  # the value of each local, by its key
ONE = ir.Const(types.INT, 1)


def needs_cut(model: Model, decl: InstanceDecl) -> bool:
    """Has the spec a loop that the encoding refuses, or whose head a lemma names?"""
    return not list_flags(model) and any(_list_cut(model, decl, ()))


def cut_loops(model: Model, decl: InstanceDecl, suspended: Container[str] = ()) -> Model:
    """Returns the model with steps for the iterations of such loops. Raises NotEncodable.

    suspended: the lemmas to claim only in idle states.
    """
    return _Lowering(model, decl, list(_list_cut(model, decl, ())), suspended).lower()


def cut_like(lowered: Model, loaded: Model) -> Model:
    """Cuts the same loops in a spec that was read again."""
    if not (flags := list_flags(lowered)):
        return loaded
    (decl,) = lowered.instances.values()
    return _Lowering(loaded, decl, list(_list_cut(loaded, decl, flags)), ()).lower()


def _list_cut(model: Model, decl: InstanceDecl, flags: Collection[str]) -> Iterator[_CutStep]:
    """flags: if not empty, those of the only loops to cut."""
    lemmas = [x.expr for x in model.properties if x.kind == "lemma"]
    for frame in frames.list_frames(model.actions, model.processes, model.vars, model.defs):
        step = _CutStep(model, decl, frame, {*flags, *_list_reads(model, *lemmas)}, not flags)
        if step.loops and (frame.step.name != frames.RESTART or _can_cut_restart(step, decl)):
            yield step


def list_flags(model: Model) -> list[str]:
    """Returns the variables that say whether a step has paused. A spec as written has none."""
    firsts = (x.body[0] for x in model.actions if x.name.startswith(ROUND))
    return [name for first in firsts for name in _list_reads(model, first)]


def has_paused(model: Model, state: State) -> bool:
    values = (state[name] for name in list_flags(model))
    return any(any(x.values()) if isinstance(x, Mapping) else x for x in values)


def list_frame_variables(model: Model) -> set[str]:
    steps = tuple(name.partition(".")[0] + "." for name in list_flags(model))
    return {name for name in model.vars if name.startswith(steps)}


def names_frame(model: Model, node: ir.Node) -> bool:
    """Does a property of a lowered model read what only a paused step has?"""
    return bool(_list_reads(model, node) & list_frame_variables(model))


def _can_cut_restart(step: _CutStep, decl: InstanceDecl) -> bool:
    """Does the process crash at all, and does the block end that step (see `restart_of`)?"""
    model, process = step.model, step.action.process or ""
    crashes = any((x.kind, x.target) == ("crash", process) for x in decl.faults)
    return crashes and restart_of(model, decl, process).body == model.processes[process].on_restart


def _list_reads(model: Model, *nodes: ir.Node) -> set[str]:
    return {x.var for x in walk_with_definitions(model, *nodes) if isinstance(x, ir.Read)}


def _list_free(body: Block) -> set[str]:
    return {x for s in statements(body) for e in expressions_of(s) for x in free_names(e)}


def _test(op: str, *args: ir.Expr) -> ir.Expr:
    return ir.Apply(types.BOOL, op, args)


def _any_of(conditions: Iterable[ir.Expr]) -> ir.Expr:
    first, *others = conditions
    return reduce(lambda a, b: ir.If(types.BOOL, a, TRUE, b), others, first)


def _select(whole: ir.Expr, keys: tuple[ir.Expr, ...]) -> ir.Expr:
    return ir.Apply(types.children(whole.type)[-1], "index", (whole, *keys)) if keys else whole


def _list_all(t: types.Type) -> ir.Expr:
    return ir.Apply(types.Set(t), "all", (), t)


def _quantify(kind: str, keys: tuple[ir.Local, ...], body: ir.Expr) -> ir.Expr:
    for key in keys:
        body = ir.Quant(types.BOOL, kind, key.name, _list_all(key.type), body)
    return body


class _CutStep:
    """One action or `on restart`. `loops` has those that are cut, and `used` the stored keys."""

    def __init__(
        self,
        model: Model,
        decl: InstanceDecl,
        frame: frames.Frame,
        named: set[str],
        is_choosing: bool,
    ) -> None:
        self.model, self.decl, self.action, self.own = model, decl, frame.step, frame.own
        self.variables = {
            key: replace(model.vars.get(x.name, x), local="#" in x.name)
            for key, x in frame.variables.items()
        }
        self.used = {key for key, x in self.variables.items() if x.name in named}
        self.assigned = assigned_variables(self.action.body)
        volatile = (x for x in model.vars.values() if not decl.keeps(x))
        is_restart = self.action.name == frames.RESTART
        self.reset = {x.name for x in volatile if is_restart and x.process == self.action.process}
        self.is_choosing = is_choosing
        self.loops = list(self._choose_loops(self.action.body))
        self.used |= {frames.LOOPING + x.name for x in self.loops}
        self.rounds: dict[str, Action] = {}

    def _choose_loops(self, body: Block) -> Iterator[ir.For]:
        for s in body:
            if isinstance(s, ir.IfStmt):
                yield from self._choose_loops((*s.then, *s.orelse))
            elif isinstance(s, ir.For) and s.span:
                inner = (x for x in statements((s,)) if isinstance(x, ir.For))
                is_named = any(frames.LOOPING + x.name in self.used for x in inner)
                if is_named or (self.is_choosing and needs_rounds(self.model, s)):
                    yield from (s, *self._choose_loops(s.body))

    def _is_cut(self, s: ir.Stmt) -> bool:
        return isinstance(s, ir.For) and any(s.name == x.name for x in self.loops)

    def touches(self, node: ir.Node) -> bool:
        """May the value of a part of an expression differ between two iterations?"""
        if isinstance(node, ir.Sent):
            sent = {s.message for s in statements(self.action.body) if isinstance(s, ir.Send)}
            receive = self.action.receive
            return node.message in sent or bool(receive and receive.message == node.message)
        if isinstance(node, ir.Read):
            return node.var in self.assigned | self.reset
        return isinstance(node, ir.InFlight | ir.Enabled)

    def changes(self, e: ir.Expr) -> bool:
        return any(map(self.touches, walk_with_definitions(self.model, e)))

    def changes_only_own(self, claim: ir.Quant) -> bool:
        """Does the body read what this step changes only of the process that the claim binds?"""
        writes = (s for s in statements(self.action.body) if isinstance(s, ir.Assign))
        shared = {s.var for s in writes if s.path[:1] != self.own}

        def hide(e: ir.Expr) -> ir.Expr:
            match e:
                case ir.Apply(op="index", args=(ir.Read(var=var), ir.Local(name=claim.name))):
                    return e if var in shared else ONE
            return e

        is_each = self.own and claim.domain == _list_all(self.own[0].type)
        return bool(is_each) and not self.changes(rewrite(claim.body, hide))

    def may_block(self) -> bool:
        """Can the step still turn out to be disabled after it has paused?"""
        later = dropwhile(lambda s: not self._is_cut(s), statements(self.action.body))
        return any(isinstance(s, ir.Require | ir.Choose) for s in later)

    def read(self, key: str, own: tuple[ir.Expr, ...]) -> ir.Expr:
        var = self.variables[key]
        return _select(ir.Read(var.type, var.name), own)

    def _write(self, key: str, value: ir.Expr) -> ir.Stmt:
        name = self.variables[key].name
        return ir.Assign(name, self.own, ir.Fit(self.read(key, self.own).type, value, f"`{name}`"))

    def has_paused(self, own: tuple[ir.Expr, ...]) -> ir.Expr:
        return _any_of(self.read(frames.LOOPING + x.name, own) for x in self.loops)

    def name_process(self) -> tuple[ir.Local, ...]:
        return tuple(replace(x, name=fresh_name("process")) for x in self.own)

    def is_running(self) -> ir.Expr:
        own = self.name_process()
        return _quantify("exists", own, self.has_paused(own))

    def translate(self, is_idle: ir.Expr) -> Block:
        """Returns the statements up to the first pause, and fills `rounds`."""
        self.is_idle = is_idle
        scope = {key: ir.Local(t, key) for key, t in frames.list_given(self.action).items()}
        first: list[ir.Stmt] = []
        for var in self.model.vars.values():
            if (key := frames.OLD + var.name) in self.used:
                own = self.own if var.process == self.action.process else ()
                first.append(ir.LetStmt(key, _select(ir.Read(var.type, var.name), own)))
        body = (*first, *self.action.body)
        self.used |= set(self._list_live(body, frozenset(scope), set()))
        return self._rename(self._translate(body, dict(scope), ()))

    def _list_live(self, body: Block, scope: frozenset[str], later: set[str]) -> Iterator[str]:
        """Yields the keys that must outlast a pause. `later` has those read after the block."""
        for i, s in enumerate(body):
            scope = scope.union(frames.list_bound(s))
            after = later | _list_free(body[i + 1 :])
            if isinstance(s, ir.IfStmt):
                yield from self._list_live(s.then, scope, after)
                yield from self._list_live(s.orelse, scope, after)
            elif isinstance(s, ir.For) and self._is_cut(s):
                counters, stop = self._start(s)
                after |= _list_free(frames.strip_counter(s)) | free_names(stop)
                yield from (*counters, *(scope & after))
                yield from self._list_live(frames.strip_counter(s), scope | {s.name}, after)

    def _start(self, loop: ir.For) -> tuple[Scope, ir.Expr]:
        """Returns the first values of the locals that drive a loop, and the end of its range."""
        bounds = frames.find_bounds(loop)
        if not bounds:
            return {frames.REST + loop.name: loop.domain}, ONE
        if frames.is_while(loop):
            return {}, ONE
        start, stop = bounds
        key = frames.STOP + loop.name
        if not (self.changes(stop) or key in self.used):
            return {loop.name: start}, stop
        return {loop.name: start, key: stop}, ir.Local(types.INT, key)

    def _translate(self, body: Block, scope: Scope, after: Block) -> Block:
        """Returns a block followed by `after`, where each path ends at its first pause."""
        for i, s in enumerate(body):
            scope = scope | {key: ir.Local(t, key) for key, t in frames.list_bound(s).items()}
            if any(map(self._is_cut, statements((s,)))):
                rest = self._translate(body[i + 1 :], scope, after)
                if isinstance(s, ir.For):
                    return (*body[:i], *self._cut(s, scope, rest))
                assert isinstance(s, ir.IfStmt)
                then, orelse = (self._translate(x, scope, rest) for x in (s.then, s.orelse))
                return (*body[:i], replace(s, then=then, orelse=orelse))
        return (*body, *after)

    def _cut(self, loop: ir.For, outer: Scope, rest: Block) -> Block:
        """Adds the action for an iteration, and returns the pause before the first."""
        firsts, stop = self._start(loop)
        scope = outer | {key: ir.Local(x.type, key) for key, x in firsts.items()}
        each = ir.Local(types.children(loop.domain.type)[0], loop.name)
        head: Block = ()
        known: Block = ()
        if left := scope.get(key := frames.REST + loop.name):
            goes_on = _test("ne", left, ir.Const(left.type, frozenset()))
            head = (ir.Choose(each.name, each.type, left, TRUE),)
            one = ir.Apply(left.type, "set", (each,))
            following: Scope = {key: ir.Apply(left.type, "diff", (left, one))}
        elif start := firsts.get(loop.name):
            scope[each.name] = each = ir.Local(types.INT, each.name)
            goes_on = _test("lt", each, stop)
            following = {each.name: ir.Apply(types.INT, "add", (each, ONE))}
            if not (free_names(start) or self.changes(start)):  # this saves the plainest lemmas
                is_within = ir.If(
                    types.BOOL, _test("lt", start, each), _test("le", each, stop), TRUE
                )
                known = ir.Require(_test("le", start, each)), ir.Require(is_within)
        else:
            goes_on, following = TRUE, {}
        again = self._pause(loop, scope | following)
        if exits := loop.exits if isinstance(loop, ir.Loop) else []:
            again = (ir.IfStmt(_any_of(ir.Local(types.BOOL, x) for x in exits), rest, again),)
        inner = scope | {each.name: each} if firsts else scope
        one_round = (*head, *self._translate(frames.strip_counter(loop), inner, again))
        body = (*known, ir.IfStmt(goes_on, one_round, rest)) if firsts else one_round
        assert loop.span
        name = f"{ROUND}{self.model.source.place(loop.span)[1].line} of {self.action.name}"
        body = self._rename((*self._resume(loop, scope, body), *body))
        self.rounds[loop.name] = Action(name, (), body, self.action.process, span=loop.span)
        return self._pause(loop, outer | firsts)

    def _pause(self, loop: ir.For, scope: Scope) -> Block:
        # No value reads the frame, so the order of these assignments does not matter.
        saved = (self._write(key, value) for key, value in scope.items() if key in self.used)
        return (*saved, self._write(frames.LOOPING + loop.name, TRUE))

    def _resume(self, loop: ir.For, scope: Scope, body: Block) -> Iterator[ir.Stmt]:
        """Yields the statements that move the locals out of the frame."""
        yield ir.Require(self.read(frames.LOOPING + loop.name, self.own))
        yield self._write(frames.LOOPING + loop.name, FALSE)
        yield ir.Require(self.is_idle)  # so no lemma has to say that only one step has paused
        for key in (key for key in scope if key in self.used):
            value, t = self.read(key, self.own), scope[key].type
            if isinstance(value.type, types.Option) and not isinstance(t, types.Option):
                yield ir.Require(_test("ne", value, ir.Const(value.type, None)))
                value = ir.Apply(t, "the", (value,))
            first = self.variables[key].init
            yield ir.LetStmt(key, value)
            yield self._write(
                key, first.body if self.own and isinstance(first, ir.Mapping) else first
            )
        yield from self._recall_message()
        # A jump skips every loop in its region, and ends those that it is in. So at a pause, each
        # flag that will still be read is false.
        flags = {x.name for x in statements(body) if isinstance(x, ir.SetFlag)} | _list_free(body)
        yield from (ir.SetFlag(x, False) for x in sorted(flags) if x.endswith(ir.FLAG))

    def _recall_message(self) -> Iterator[ir.Stmt]:
        """A set network keeps a handler's message, so lemmas about that apply to its locals."""
        receive, given = self.action.receive, frames.list_given(self.action)
        may_be_forged = any(x.kind == "byzantine" for x in self.decl.faults)
        if receive and self.model.network.kind == "set" and not may_be_forged:
            *fields, sender = (
                ir.Local(given[x], x) if x in self.used else None
                for x in (*receive.fields, receive.sender or "")
            )
            to = self.own[0] if self.own and self.model.messages[receive.message].to else None
            yield ir.Require(ir.Sent(types.BOOL, receive.message, tuple(fields), to, sender))

    def _rename(self, body: Block) -> Block:
        """Moves the locals that were variables already into the frame, where a lemma sees them."""
        names = {key: x.name for key, x in self.variables.items() if key in self.assigned}
        return frames.rename_variables(body, names)

    def list_variables(self) -> Iterator[VarDecl]:
        return (x for key, x in self.variables.items() if key in self.used | self.assigned)

    def read_before(self, own: tuple[ir.Expr, ...], e: ir.Expr) -> ir.Expr:
        """Lets a part of a step property read the state in which this step began."""
        if getattr(e, "primed", False):
            return e
        if isinstance(e, ir.Call) and self.changes(replace(e, args=())):
            if e.name not in find_recursive_definitions(self.model.defs):
                return self._inline(e, partial(self.read_before, own))
        elif not self.touches(e):
            return e
        elif isinstance(e, ir.Read) and e.var not in self.reset:
            self.used.add(key := frames.OLD + e.var)
            var, old = self.model.vars[e.var], self.read(key, own)
            is_cell = bool(own) and var.process == self.action.process
            t = var.cell if is_cell else var.type
            old = old if isinstance(old.type, type(t)) else ir.Apply(t, "the", (old,))
            if not is_cell:
                return old
            other = ir.Local(own[0].type, fresh_name("other"))
            cell = ir.If(t, _test("eq", other, *own), old, _select(e, (other,)))
            return ir.Mapping(var.type, other.name, cell)
        text = f"a step property that needs this from before the loop of `{self.action.name}`"
        raise NotEncodable(text, "keep its earlier value in a ghost, and state an invariant", e)

    def _inline(self, call: ir.Call, change: Callable[[ir.Expr], ir.Expr]) -> ir.Expr:
        definition = self.model.defs[call.name]
        # An argument may have the name of a parameter, so all are evaluated first.
        held = [ir.Local(x.type, fresh_name("argument")) for x in call.args]
        names = [*(x.name for x in held), *dict(definition.params)]
        body = rewrite(definition.body, change)
        for name, value in reversed(list(zip(names, (*call.args, *held), strict=True))):
            body = ir.Let(body.type, name, value, body)
        return body


class _Lowering:
    """Lowers one model, with the faults of one instance."""

    def __init__(
        self, model: Model, decl: InstanceDecl, steps: list[_CutStep], suspended: Container[str]
    ) -> None:
        self.model, self.decl, self.steps, self.suspended = model, decl, steps, suspended
        self.is_busy = _any_of(x.is_running() for x in steps)

    def lower(self) -> Model:
        model, decl = self.model, self.decl
        self._refuse_enabled()
        # These come first, since they tell which old values the steps must keep.
        properties = (*model.properties, *list_other_conditions(model, decl))
        properties = tuple(map(self._lower_property, properties))
        decl = replace(decl, bound=decl.bound and self.guard(decl.bound), view=(), asks=(), fair=())
        decl = replace(decl, steps=decl.steps and self._lower_step(decl.steps), expect=None)
        is_idle = _test("not", self.is_busy)
        bodies = {(x.action.process, x.action.name): x.translate(is_idle) for x in self.steps}

        def begin(process: str | None, name: str, body: Block) -> Block:
            return (ir.Require(is_idle), *bodies.get((process, name), body))

        actions = (
            replace(self._delay_discard(x), body=begin(x.process, x.name, x.body), fair=(), drawn=0)
            for x in model.actions
        )
        processes = {
            name: replace(x, on_restart=begin(name, frames.RESTART, x.on_restart))
            for name, x in model.processes.items()
        }
        return replace(
            model,
            vars=model.vars | {x.name: x for step in self.steps for x in step.list_variables()},
            actions=(*actions, *(x for step in self.steps for x in step.rounds.values())),
            processes=processes,
            properties=properties,
            terminal=model.terminal and self.guard(model.terminal),
            instances={decl.name: decl},
            temporal=(),
            refinements=(),
            scenarios=(),
        )

    def guard(self, claim: ir.Expr, meanwhile: ir.Expr = TRUE) -> ir.Expr:
        """Returns a condition that is not evaluated while a loop may have changed its value."""
        result = claim
        for step in (x for x in self.steps if x.changes(claim)):
            # What it says of the other processes stays true, and so needs no lemma.
            if (
                isinstance(result, ir.Quant)
                and result.kind == "forall"
                and step.changes_only_own(result)
            ):
                paused = step.has_paused((replace(step.own[0], name=result.name),))
                result = replace(result, body=ir.If(types.BOOL, paused, meanwhile, result.body))
            else:
                result = ir.If(types.BOOL, step.is_running(), meanwhile, result, span=claim.span)
        return result

    def _lower_property(self, prop: Property) -> Property:
        if prop.kind == "step":
            return replace(prop, expr=self._lower_step(prop.expr))
        if prop.kind == "lemma" and prop.name not in self.suspended:
            return prop
        return replace(
            prop, expr=self.guard(prop.expr, FALSE if prop.kind == "reachable" else TRUE)
        )

    def _lower_step(self, claim: ir.Expr) -> ir.Expr:
        """Returns the claim for the steps that end in an idle state."""
        result = claim
        for step in (x for x in self.steps if x.changes(claim)):
            own = step.name_process()
            whole = rewrite(claim, partial(step.read_before, own))
            each = _quantify("forall", own, ir.If(types.BOOL, step.has_paused(own), whole, TRUE))
            result = ir.If(types.BOOL, step.is_running(), each, result, span=claim.span)
        after = rewrite(
            self.is_busy, lambda x: replace(x, primed=True) if type(x) is ir.Read else x
        )
        return ir.If(types.BOOL, after, TRUE, result, span=claim.span)

    def _delay_discard(self, action: Action) -> Action:
        """A message is discarded only for what a whole step has done."""
        if not (action.receive and action.receive.discard):
            return action
        discard = ir.If(types.BOOL, self.is_busy, FALSE, action.receive.discard)
        return replace(action, receive=replace(action.receive, discard=discard))

    def _refuse_enabled(self) -> None:
        """`enabled` is false between two iterations, and sees only the guards before the first."""
        model = self.model
        bodies = [*model.actions, *(s for x in model.processes.values() for s in x.on_restart)]
        found = [x for x in walk_with_definitions(model, *bodies) if isinstance(x, ir.Enabled)]
        claims = walk_with_definitions(model, *model.properties)
        hidden = [x.action for x in self.steps if x.may_block()]
        hidden += [x for x in model.actions if x.drawn]  # their quorums are no longer parameters
        late = {x.name.split("#")[0].removeprefix("on ") for x in hidden}
        found += [x for x in claims if isinstance(x, ir.Enabled) and x.action in late]
        for x in found:
            raise NotEncodable(f"`enabled {x.action}` together with this spec's loops", ENABLED, x)
