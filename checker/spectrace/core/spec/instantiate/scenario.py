"""Turns a scenario into an instance of its own, so that any engine can decide if it is possible.

A scenario lists steps as counterexamples print them. Each line is a step, an `expect` with a
condition, or `...` for any number of other steps:

    scenario handed_over
        Client1: Ask
        ...
        Client1 receives Granted(1)

The new instance is the product of the spec with a hidden counter of the lines that the behaviour
has followed. A step that matches the next line increments it; any other step is allowed only at a
`...`. There, a matching step may also count as one of the other steps, so that is a
nondeterministic choice. The invariant GOAL says that not all lines have been followed. So the
scenario is possible if GOAL is violated, and the counterexample is the behaviour.

A `Candidate` is a transition that a line can mean, with the conditions under which it does. A line
may also constrain a `choose`, as in `RM1: Propose, choosing v = a`. Usually that adds a condition
to the `choose`. But one within a branch or loop may run never or several times, so a further
counter (MATCHED) checks that the step has chosen the line's values, in order.

A `Transition` is an action, a handler or a fault of the instance. In the scenario above, the lines
have the numbers 0 and 1, and the body of `Ask` becomes, in pseudocode:

    choose follows in bool
    require (count == 0 and self == Client1) if follows else count == 1
    ... the original body ...
    count = count + 1 if follows else count
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.instantiate.binder import bind_expression
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build
from spectrace.core.spec.typed.instance import Instance, Transition, hidden_var
from spectrace.core.spec.typed.model import Property, Scenario, ScenarioEvent
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, both, either, number
from spectrace.core.spec.typed.renaming import identities_in
from spectrace.core.spec.typed.subtyping import TypeMismatch
from spectrace.core.spec.typed.symmetry import with_free_parameters
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    parts,
    rewrite_statements,
    statements,
)
from spectrace.core.spec.typed.values import Value

LINES = "lines followed"  # the hidden variable
FOLLOWS = "follows#scenario"  # the name of the choice whether a step counts as the next line
GOAL = "goal"
# The prefix of the variable that counts how many of a line's values for a name a step has chosen.
MATCHED = f"{LINES} choices "
MAX_LINES = 60  # the most lines of a scenario
COUNTER = types.Int(0, 255)  # the type of the MATCHED variables

# Pairs of a case, which is the condition that a step follows a certain line, and that line's
# conditions on choices (see `Candidate.where`).
Cases = list[tuple[ir.Expr, tuple[tuple[str, ir.Expr], ...]]]


@dataclass(frozen=True)
class ScenarioLine:
    """A line of a scenario for one instance. loose: other steps may come before it."""

    event: ScenarioEvent
    loose: bool


@dataclass(frozen=True)
class Candidate:
    """A transition that can match a line."""

    action: Transition
    conds: tuple[ir.Expr, ...]
    """The conditions on its parameters and its message."""
    where: tuple[tuple[str, ir.Expr], ...] = ()
    """The conditions on its choices, each with the name of the choice."""
    wanted: tuple[tuple[str, tuple[ir.Expr, ...]], ...] = ()
    """(name, values in order) for the choices that a MATCHED counter has to check."""

    @property
    def counters(self) -> State:
        """The MATCHED variables that this candidate needs, with their initial values.

        A caller that runs the result of `alone` must add them to its state.
        """
        return {MATCHED + name: 0 for name, _ in self.wanted}

    def alone(self) -> Transition:
        """The transition restricted to the steps that match the line.

        The added conditions have no source span.
        """
        head = [ir.Require(c) for c in self.conds]
        body = _restrict_choices(self.action.body, [(TRUE, self.where)])
        return replace(self.action, body=(*head, *_require_choices(body, TRUE, self)))


def bind_lines(instance: Instance, scenario: Scenario) -> tuple[ScenarioLine, ...]:
    """Returns the lines of a scenario with values for this instance. Raises BindError.

    A `...` is no line of its own, but makes the next one `loose`.
    """
    lines = list[ScenarioLine]()
    loose = False
    for event in scenario.events:
        if event.kind == "anything":
            loose = True
            continue
        lines.append(ScenarioLine(_bind_event(instance, event), loose))
        loose = False
    if len(lines) > MAX_LINES:
        raise BindError(
            f"{scenario.name} has {len(lines)} steps, but the limit is {MAX_LINES}", scenario.span
        )
    return tuple(lines)


def build_scenario_instance(
    instance: Instance, lines: tuple[ScenarioLine, ...], start: State | None = None
) -> Instance:
    """The instance whose invariant GOAL is false where all lines have been followed.

    start: the state that it begins in; None for the initial states.
    """
    n = len(lines)
    count = ir.Read(types.Int(0, n), LINES)
    loose = [k for k, line in enumerate(lines) if line.loose]
    candidates = [
        (k, candidate)
        for k, line in enumerate(lines)
        for candidate in find_candidates(instance, line.event)
    ]
    actions = [
        t
        for i, a in enumerate(instance.actions)
        if (t := _restrict_action(i, a, candidates, loose, count))
    ]
    # An `expect` line gets a transition of its own, which only advances the counter.
    for k, line in enumerate(lines):
        if line.event.cond is not None:
            body = (
                ir.Require(apply("eq", count, number(k))),
                ir.Require(line.event.cond),
                _set_counter(count, number(k + 1)),
            )
            actions.append(Transition("expect", (), body, kind="expect"))
    # A `param` of a sort, such as a leader, normally starts as one fixed identity. Here it may
    # start as any, since a line may call it by any name.
    variables = dict(with_free_parameters(instance).vars)
    if start is not None:
        # `init` becomes the whole value: no set to choose from, and not that of one process.
        for name, v in instance.vars.items():
            variables[name] = replace(
                v, init=ir.Const(v.type, start[name]), choice=False, keyed=False
            )
    variables[LINES] = hidden_var(LINES, count.type, 0, "scenario")
    for _, (_, candidate) in candidates:
        variables |= {name: hidden_var(name, COUNTER, 0, "scenario") for name in candidate.counters}
    # Symmetry reduction permutes all sorts or none, so a line that names one identity switches it
    # off.
    is_symmetric = start is None and not any(_names_identity(line.event) for line in lines)
    # If the scenario is impossible, these properties tell how many of its lines can be followed.
    watched = [Property("reachable", str(k), apply("eq", count, number(k))) for k in range(1, n)]
    return replace(
        instance,
        model=replace(instance.model, sorts=instance.model.sorts if is_symmetric else ()),
        vars=variables,
        actions=tuple(actions),
        properties=(Property("invariant", GOAL, apply("ne", count, number(n))), *watched),
        terminal=TRUE,  # a behaviour that cannot follow the next line is no deadlock
        expect=None,
        temporal=(),
        refinements=(),
        scenarios=(),
    )


def _set_counter(count: ir.Read, value: ir.Expr) -> ir.Assign:
    """Returns the assignment of `value` to LINES. `Fit` converts a number to another range."""
    return ir.Assign(LINES, (), ir.Fit(count.type, value) if value.type != count.type else value)


def _restrict_action(
    index: int,
    action: Transition,
    candidates: list[tuple[int, tuple[int, Candidate]]],
    loose: list[int],
    count: ir.Read,
) -> Transition | None:
    """Restricts a transition to the steps that match the next line or occur at a `...`.

    Returns None if there can be no such step.

    index: the position of the action in the instance.
    candidates: for all lines, (line number, (position of an action, candidate)).
    loose: the numbers of the lines that follow a `...`.
    count: the expression that reads LINES.

    The result has no fairness. Its `drawn` is 0, because that field counts the quorum parameters
    that are the first choices of the body, and here other statements come first.
    """
    own = [(k, option) for k, (i, option) in candidates if i == index]
    if not own and not loose:
        return None
    # `here[k]` is the condition that line k is the next one to follow.
    here = {k: apply("eq", count, number(k)) for k in (*loose, *(k for k, _ in own))}
    at_dots = _any(here[k] for k in loose)
    if not own:
        return replace(action, body=(ir.Require(at_dots), *action.body), fair=(), drawn=0)
    follows: ir.Expr = ir.Local(types.BOOL, FOLLOWS) if loose else TRUE
    head: list[ir.Stmt] = []
    if loose:
        head.append(ir.Choose(FOLLOWS, types.BOOL, apply("all", attr=types.BOOL), TRUE))
    taken = _any(_all([here[k], *option.conds]) for k, option in own)
    head.append(ir.Require(ir.If(types.BOOL, follows, taken, at_dots) if loose else taken))
    body = _restrict_choices(
        action.body, [(_all([follows, here[k]]), option.where) for k, option in own]
    )
    for k, candidate in own:
        body = _require_choices(body, _all([follows, here[k]]), candidate)
    incremented = ir.Fit(count.type, apply("add", count, number(1)))
    end = _set_counter(
        count, ir.If(count.type, follows, incremented, count) if loose else incremented
    )
    # `_handler_candidate` may have bound a name to the sender, which its conditions read. So a
    # `receive` that names the sender is preferred; the candidates do not differ otherwise.
    receive = max((option.action.receive for _, option in own), key=lambda r: bool(r and r.sender))
    return replace(action, body=(*head, *body, end), receive=receive, fair=(), drawn=0)


def _any(conds: Iterable[ir.Expr]) -> ir.Expr:
    result: ir.Expr = FALSE
    for cond in conds:
        result = cond if result == FALSE else either(result, cond)
    return result


def _all(conds: Iterable[ir.Expr]) -> ir.Expr:
    result: ir.Expr = TRUE
    for cond in conds:
        if result == TRUE:
            result = cond
        elif cond != TRUE:
            result = both(result, cond)
    return result


def _restrict_choices(body: Block, cases: Cases) -> Block:
    """The statements with each choice restricted by the conditions of the cases that apply."""
    if not any(where for _, where in cases):
        return body

    def restrict(s: ir.Stmt) -> list[ir.Stmt]:
        if not isinstance(s, ir.Choose):
            return [s]
        wanted = [(case, cond) for case, where in cases for name, cond in where if name == s.name]
        more = (
            cond if case == TRUE else ir.If(types.BOOL, case, cond, TRUE) for case, cond in wanted
        )
        return [replace(s, where=_all([s.where, *more]))]

    return rewrite_statements(body, restrict)


def _require_choices(body: Block, case: ir.Expr, candidate: Candidate) -> Block:
    """Extends a body so that, if `case` is true, a step must choose the candidate's values."""
    for name, values in candidate.wanted:
        counter = ir.Read(COUNTER, MATCHED + name)
        has_all = ir.If(types.BOOL, case, apply("eq", counter, number(len(values))), TRUE)
        reset = ir.Assign(counter.var, (), ir.Const(COUNTER, 0))
        # Other lines for this action share the counter, and their tests come after this one. So it
        # is reset only if this line's case applies.
        body = (
            *_count_choices(body, case, name, values),
            ir.Require(has_all),
            ir.IfStmt(case, (reset,), ()),
        )
    return body


def _count_choices(body: Block, case: ir.Expr, name: str, values: tuple[ir.Expr, ...]) -> Block:
    """Extends a body so that choosing the next of `values` for `name` advances its counter."""
    counter = ir.Read(COUNTER, MATCHED + name)

    def count(s: ir.Stmt) -> Iterator[ir.Stmt]:
        yield s
        if isinstance(s, ir.Choose) and ir.base_name(s.name) == name:
            # The last value is tested first. Otherwise, with `v = a, v = a`, one choice of `a`
            # would advance the counter from 0 to 1, and in the next test to 2.
            for i, value in reversed(list(enumerate(values))):
                is_next = apply("eq", counter, number(i))
                is_chosen = _equal(ir.Local(s.type, s.name), value)
                advance = ir.Assign(counter.var, (), ir.Const(COUNTER, i + 1))
                yield ir.IfStmt(_all([case, is_next, is_chosen]), (advance,), ())

    return rewrite_statements(body, count)


def _equal(a: ir.Expr, b: ir.Expr) -> ir.Expr:
    """Returns the expression `a == b`, or false if their types differ."""
    try:
        return build("eq", (a, b))
    except TypeMismatch:
        return FALSE


# which transitions a line describes


def find_candidates(instance: Instance, e: ScenarioEvent) -> Iterator[tuple[int, Candidate]]:
    """The transitions that a line can mean, each with its index in `instance.actions`."""
    for i, a in enumerate(instance.actions):
        if e.process not in (None, a.process) and e.kind != "disconnect":
            continue
        candidate: Candidate | None = None
        match e.kind:
            case "action" if a.kind == "action" and ir.base_name(a.name) == e.name:
                params = [ir.Local(t, n) for n, t in a.params if n != "self"]
                given = [_equal(params[at], value) for at, value in e.given]
                candidate = _candidate(e, a, (*_identity_conditions(e, a), *given))
            case "handler" if (
                not e.forged and a.kind == "handler" and a.receive and a.receive.message == e.name
            ):
                candidate = _handler_candidate(instance, e, a)
            # Such a transition is named "byzantine <process> <message>" (faults.py).
            case "handler" | "byzantine" if (
                e.forged and a.kind == "byzantine" and a.name.split()[2] == e.name
            ):
                candidate = _forged_candidate(instance, e, a)
            case "crash" | "stop" if a.kind == e.kind:
                candidate = _candidate(e, a, _identity_conditions(e, a))
            case "loss" | "duplication" if a.kind == e.kind:
                candidate = _network_fault(instance, e, a)
            case "disconnect" if a.kind == e.kind:
                candidate = _break_candidate(instance, e, a)
            case "notice" if a.kind == "handler" and a.ends:
                candidate = _break_candidate(instance, e, a)
            case "listen" if a.listening:
                candidate = _break_candidate(instance, e, a)
        if candidate:
            yield i, candidate


def _candidate(e: ScenarioEvent, a: Transition, conds: tuple[ir.Expr, ...]) -> Candidate:
    """Returns the candidate with `conds`, and with what the line says about its choices.

    The names of choices are made unique with a suffix, as in `v#3`, which `base_name` removes.
    """
    where = []
    wanted = []
    for name in dict.fromkeys(name for name, _ in e.chosen):
        values = tuple(value for other, value in e.chosen if other == name)
        if not types.is_member(len(values), COUNTER):
            raise BindError(
                f"this gives {len(values)} values for `{name}`, but the limit is {COUNTER.hi}",
                e.span,
            )
        choices = [
            s
            for s in statements(a.body)
            if isinstance(s, ir.Choose) and ir.base_name(s.name) == name
        ]
        # One value for one `choose` becomes its condition. That suffices if the `choose` is at the
        # top level of the body, where it runs exactly once.
        is_single = len(choices) == len(values) == 1
        if is_single:
            choice = choices[0]
            where.append((choice.name, _equal(ir.Local(choice.type, choice.name), values[0])))
        if not is_single or choices[0] not in a.body:
            wanted.append((name, values))
    return Candidate(a, conds, tuple(where), tuple(wanted))


def _identity_conditions(e: ScenarioEvent, a: Transition) -> tuple[ir.Expr, ...]:
    """Returns the condition that `self` is the process that the line names, if it names one."""
    own = dict(a.params).get("self")
    if e.identity is not None and own is not None:
        return (_equal(ir.Local(own, "self"), e.identity),)
    return ()


def _handler_candidate(instance: Instance, e: ScenarioEvent, a: Transition) -> Candidate:
    """Returns the candidate for a line in which a process receives a message.

    `e.given` has the position and value of each field that the line gives.
    """
    assert a.receive
    m = instance.messages[e.name]
    receive = a.receive
    fields = [ir.Local(t, n) for n, (_, t) in zip(receive.fields, m.payload.fields, strict=True)]
    conds = [*_identity_conditions(e, a), *(_equal(fields[at], v) for at, v in e.given)]
    if e.sender is not None and m.sender is not None:
        receive = receive if receive.sender else replace(receive, sender="from#scenario")
        conds.append(_equal(ir.Local(m.sender, str(receive.sender)), e.sender))
    if e.connection is not None:
        conds.append(_equal(fields[-1], e.connection))
    return _candidate(e, replace(a, receive=receive), tuple(conds))


def _break_candidate(instance: Instance, e: ScenarioEvent, a: Transition) -> Candidate | None:
    """Returns the candidate for a line in which a connection breaks, or an end learns of that."""
    params = [ir.Local(t, n) for n, t in a.params]
    conds = [_equal(params[-1], e.connection)] if e.connection is not None else []
    named = [(e.process, e.identity), (e.peer, e.to)]
    own_ends = a.ends or a.listening
    # A line may name the ends of a break in either order.
    for ends in (named, named[::-1]) if a.kind == "disconnect" else (named,):
        if all(kind in (None, own) for (kind, _), own in zip(ends, own_ends)):
            kinds = map(instance.model.processes.__getitem__, own_ends)
            wanted = [identity for (_, identity), kind in zip(ends, kinds) if kind.ident]
            conds += [_equal(x, value) for x, value in zip(params, wanted) if value is not None]
            return _candidate(e, a, tuple(conds))
    return None


def _forged_candidate(instance: Instance, e: ScenarioEvent, a: Transition) -> Candidate:
    """Returns the candidate for a line about a message of a Byzantine process.

    The message's fields are the last parameters of the transition (spec/instantiate/faults.py).
    """
    m = instance.messages[e.name]
    params = [ir.Local(t, n) for n, t in a.params]
    first = len(params) - len(m.payload.fields)
    conds = [*_identity_conditions(e, a), *(_equal(params[first + at], v) for at, v in e.given)]
    # The parameter before the fields, unless it is `self`, is the other party: the addressee in a
    # set network, and the sender in the others.
    for end in (e.to, e.sender):
        if end is not None and first > 0 and params[first - 1].name != "self":
            conds.append(_equal(params[first - 1], end))
    return _candidate(e, a, tuple(conds))


def _network_fault(instance: Instance, e: ScenarioEvent, a: Transition) -> Candidate | None:
    """Returns the candidate for a line in which the network loses or duplicates a message.

    The transition, which faults.py builds, chooses a `message` of a bag, or a position `at` in a
    channel. The result is None if it acts on a variable that does not hold this type of message.
    """
    m = instance.messages[e.name]
    chosen = {ir.base_name(s.name): s for s in statements(a.body) if isinstance(s, ir.Choose)}
    net = m.var
    if net not in assigned_variables(a.body):
        return None
    # `x` is the affected message: the chosen one, or `net[sender][receiver][at]` of a fifo network.
    # `s` is the last choice that it depends on, which gets the line's condition.
    if "message" in chosen:
        s = chosen["message"]
        x: ir.Expr = ir.Local(s.type, s.name)
    else:
        s = chosen["at"]
        x = ir.Read(instance.vars[net].type, net)
        for name in ("sender", "receiver", "at"):
            x = apply("index", x, ir.Local(chosen[name].type, chosen[name].name))
    # If the variable holds several types of messages, `x` is a union, and its tag is tested too.
    # `m.full` is the record of the message's own fields and its addresses.
    message = x if isinstance(x.type, types.Record) else apply("project", x, attr=m.name)
    fields = [apply("field", message, attr=name) for name, _ in m.full.fields]
    wanted = [(fields[at], v) for at, v in e.given]
    names = [name for name, _ in m.full.fields]
    wanted += [
        (fields[names.index(end)], v)
        for end, v in ((m.field("to"), e.to), (m.field("from"), e.sender))
        if v is not None and end in names
    ]
    same = _all(_equal(f, v) for f, v in wanted)
    same = both(apply("is", x, attr=m.name), same) if isinstance(x.type, types.Union) else same
    return Candidate(a, (), ((s.name, same),))


# values


def _bind_event(instance: Instance, e: ScenarioEvent) -> ScenarioEvent:
    """Returns the line with its expressions bound to this instance.

    Raises BindError if it names a sender that the network does not record, or an identity beyond
    the size of its sort, such as `Client3` with two clients.
    """
    if e.sender is not None and not e.forged and instance.messages[e.name].sender is None:
        # A `single process` is the only possible sender, so it may be named anyway.
        is_single = isinstance(e.sender, ir.Const) and e.sender.value in instance.model.processes
        if not is_single:
            raise BindError(
                f"the network of {instance.name} does not record the sender of `{e.name}`", e.span
            )

    def value(x: ir.Expr | None) -> ir.Expr | None:
        if x is None:
            return None
        bound = bind_expression(instance, x, {})
        for identity in identities_in(tuple(c.value for c in _constants(bound))):
            n = instance.sizes.get(identity.sort, 0)
            if identity.index >= n:
                text = f"there is no {identity!r} in {instance.name}, where {identity.sort} = {n}"
                raise BindError(text, x.span or e.span)
        return bound

    def with_values(pairs: tuple[tuple[Value, ir.Expr], ...]) -> tuple[tuple[Value, ir.Expr], ...]:
        return tuple((at, bound) for at, x in pairs if (bound := value(x)) is not None)

    return replace(
        e,
        identity=value(e.identity),
        given=with_values(e.given),
        to=value(e.to),
        sender=value(e.sender),
        chosen=with_values(e.chosen),
        cond=value(e.cond),
        connection=value(e.connection),
    )


def _constants(e: ir.Expr) -> Iterator[ir.Const]:
    if isinstance(e, ir.Const):
        yield e
    for p in parts(e):
        yield from _constants(p)


def _names_identity(e: ScenarioEvent) -> bool:
    """Does a line have a constant whose type contains a sort?"""
    values = [e.identity, e.to, e.sender, e.cond, *(v for _, v in (*e.given, *e.chosen))]
    return any(types.sorts_in(c.type) for v in filter(None, values) for c in _constants(v))
