"""The reference semantics of a spec, in plain Python: simple, and slow.

`evaluate` computes an expression; `successors` yields every outcome of one action in one state.
Initial states are defined in initial.py.  Tests compare all engines with these two files, which
therefore share no code with the engines.  A state is a dict from variable to value, which is never
changed in place.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import compress
from typing import Any

from spectrace.base.fast_dataclass import dataclass, replace
from spectrace.core.semantics.meter import active_meter
from spectrace.core.typed import ir, types
from spectrace.core.typed.capacities import OVERFLOW_TEXT, exceeded_capacities
from spectrace.core.typed.instance import Instance, MessageType, Transition
from spectrace.core.typed.ir import Apply, Const, Fit, If, Let, Local, Quant, Read, Sent
from spectrace.core.typed.operators import TABLE, Undefined
from spectrace.core.typed.operators.logic import sort_key
from spectrace.core.typed.traversal import free_names
from spectrace.core.typed.values import Bag, Id, Map, Rec, Sparse, Value

State = dict[str, Value]
Env = dict[str, Value]


class EvaluationError(Exception):
    """A partial operation outside its domain: a spec fault at `node`.  If `needs` is set, the spec
    is not at fault: a value needs these larger rooms (core/typed/capacities.py).
    """

    def __init__(self, node: ir.Node, text: str, needs: dict[str, int] | None = None) -> None:
        super().__init__(text)
        self.node = node
        self.text = text
        self.needs = needs

    @property
    def kind(self) -> ir.ErrorKind:
        if self.needs:
            return ir.ErrorKind.OVERFLOW
        if isinstance(self.node, ir.Fit):
            return self.node.error_kind
        if isinstance(self.node, ir.Check):
            return self.node.kind
        return ir.ErrorKind.UNDEFINED


@dataclass(frozen=True)
class EvaluationScope:
    """What an expression can read: the instance, the state, and for step properties the state after
    the step.
    """

    instance: Instance | None
    state: State
    after: State | None = None


EMPTY_SCOPE = EvaluationScope(None, {})


def evaluate(e: ir.Expr, env: Env, world: EvaluationScope = EMPTY_SCOPE) -> Value:
    """The value of an expression.  Raises EvaluationError."""
    if type(e) is Local:  # `match` would take twice as long
        return env[e.name]
    if type(e) is Apply:
        if meter := active_meter():
            meter.spend(1)
        meaning = TABLE[e.op].meaning
        args = e.args
        try:
            if len(args) == 2:  # a call with a list of arguments takes much longer
                return meaning(e, evaluate(args[0], env, world), evaluate(args[1], env, world))
            if len(args) == 1:
                return meaning(e, evaluate(args[0], env, world))
            return meaning(e, *_each(args, env, world)) if args else meaning(e)
        except Undefined as why:
            raise EvaluationError(e, str(why)) from None
    if type(e) is Const:
        return e.value
    if type(e) is Read:
        state = world.after if e.primed else world.state
        assert state is not None
        return state[e.var]
    if type(e) is If:
        return evaluate(e.then if evaluate(e.cond, env, world) else e.orelse, env, world)
    if type(e) is Quant:
        found = _for_each(e.body, e.name, evaluate(e.domain, env, world), env, world)
        return all(found) if e.kind == "forall" else any(found)
    if type(e) is Let:
        inner = env.copy()
        inner[e.name] = evaluate(e.value, env, world)
        return evaluate(e.body, inner, world)
    if type(e) is Fit:
        return fit(e, evaluate(e.value, env, world), e.type)
    if type(e) is Sent:
        return _is_sent(e, env, world)
    return _collected(e, env, world)


def _each(args: tuple[ir.Expr, ...], env: Env, world: EvaluationScope) -> list[Value]:
    return [evaluate(a, env, world) for a in args]


def _for_each(
    body: ir.Expr, name: str, elements: Iterable[Value], env: Env, world: EvaluationScope
) -> list[Value]:
    """The value of `body` with each of the elements as `name`."""
    inner = env.copy()
    found = []
    meter = active_meter()
    for x in elements:
        if meter:
            meter.spend(1)
        inner[name] = x
        found.append(evaluate(body, inner, world))
    return found


def _collected(e: ir.Expr, env: Env, world: EvaluationScope) -> Value:
    """The value of an expression that collects a value for each element of a domain."""
    if type(e) is ir.SetOf:
        return frozenset(_selected(e, evaluate(e.domain, env, world), env, world))
    if type(e) is ir.Fold:
        domain = evaluate(e.domain, env, world)
        return _fold(e, _selected(e, sorted(domain) if e.kind == "concat" else domain, env, world))
    if type(e) is ir.Mapping:
        assert isinstance(e.type, types.MapOf)
        if types.is_sparse(e.type) and e.name not in free_names(e.body):
            return Sparse(evaluate(e.body, env, world))
        keys = types.values(e.type.key)
        return Map(
            zip(keys, _for_each(e.body, e.name, types.values(e.type.key), env, world), strict=True)
        )
    raise AssertionError(f"not an instance-level expression: {e}")


def _selected(
    e: ir.SetOf | ir.Fold, domain: Iterable[Value], env: Env, world: EvaluationScope
) -> list[Value]:
    """The value of the body for each element that satisfies `where`."""
    kept = compress(domain, _for_each(e.where, e.name, domain, env, world))
    return _for_each(e.body, e.name, kept, env, world)


def _fold(e: ir.Fold, found: list[Value]) -> Value:
    if e.kind == "sum":
        return sum(found)
    if e.kind == "union":
        return frozenset().union(*found)
    if e.kind == "concat":
        return tuple(x for s in found for x in s)
    if not found or (e.kind == "only" and len(found) > 1):
        raise EvaluationError(e, f"{e.kind} of {'several' if found else 'nothing'}")
    if e.kind == "only":
        return found[0]
    found.sort(key=sort_key(e.type))
    return found[0] if e.kind == "min" else found[-1]


def fit(node: ir.Node, value: Value, t: types.Type) -> Value:
    """The value converted to type t.  Raises EvaluationError if it is not a value of t."""
    if isinstance(value, frozenset) and not value and isinstance(t, types.BagOf):
        return Bag()
    if not types.is_member(value, t):
        what = f" {node.what}" if isinstance(node, ir.Fit) and node.what else ""
        if needs := exceeded_capacities(value, t):
            raise EvaluationError(node, f"{OVERFLOW_TEXT}{what}", needs)
        raise EvaluationError(node, f"{render(value)} does not fit{what}")
    return value


# the network


def messages_in_network(world: EvaluationScope, name: str) -> list[Rec]:
    """The messages of this name that were ever sent (set) or are in flight (bag, fifo)."""
    assert world.instance is not None
    content = world.state[world.instance.messages[name].var]
    if world.instance.network == "fifo":
        return [
            x for row in content.values() for queue in row.values() for x in queue if x.name == name
        ]
    return [x for x in content if x.name == name]


def _is_sent(e: ir.Sent, env: Env, world: EvaluationScope) -> bool:
    """Strict: the arguments may fault even if the network is empty."""
    assert world.instance is not None
    decl = world.instance.messages[e.message]
    asked = e.args + ((e.to,) if decl.to else ()) + ((e.sender,) if decl.sender else ())
    matching = messages_in_network(
        EvaluationScope(world.instance, world.after or {}) if e.primed else world, e.message
    )
    if meter := active_meter():
        meter.spend(3 + len(matching) // 2)
    for i, a in enumerate(asked):
        if a is not None:
            wanted = evaluate(a, env, world)
            matching = matching and [m for m in matching if m.values[i] == wanted]
    return bool(matching)


def _put(s: ir.Send, world: EvaluationScope, m: MessageType, message: Rec) -> State:
    """The state with one more message in the network."""
    assert world.instance is not None
    kind = world.instance.network
    content = world.state[m.var]
    t = world.instance.vars[m.var].type
    if kind == "fifo":
        assert isinstance(t, types.MapOf) and isinstance(t.val, types.MapOf)
        sender = message.values[-1]
        to = message.values[-2]
        grown = (*content[sender][to], message)
        of = t.val.val
        new: Value = content.set(sender, content[sender].set(to, grown))
    else:
        grown = new = content | {message} if kind == "set" else content.add(message)
        of = t
    assert isinstance(of, (types.Set, types.Seq, types.BagOf))
    # the other messages fit
    if (isinstance(of.cap, int) and len(grown) > of.cap) or not types.is_member(message, of.elem):
        fit(capacity_node(s), new, t)
    return {**world.state, m.var: new}


def capacity_node(s: ir.Stmt) -> ir.Fit:
    """A node for the fault that the network is full."""
    return ir.Fit(types.BOOL, ir.Const(types.BOOL, True), ir.NETWORK_CAPACITY, span=s.span)


def consume_message(world: EvaluationScope, m: MessageType, message: Rec) -> State:
    """The state after a message is received: without one copy of it, unless the network is a
    set.
    """
    assert world.instance is not None
    kind = world.instance.network
    content = world.state[m.var]
    if kind == "set":
        return world.state
    if kind == "bag":
        return {**world.state, m.var: content.add(message, -1)}
    sender = message.values[-1]
    to = message.values[-2]
    return {
        **world.state,
        m.var: content.set(sender, content[sender].set(to, content[sender][to][1:])),
    }


# actions


@dataclass(frozen=True)
class ActionOutcome:
    """One outcome of an action: the state after it (None if it faults), the choices, the messages
    received and sent.
    """

    state: State | None
    choices: tuple[tuple[str, Value], ...] = ()
    received: Rec | None = None
    sent: tuple[Rec, ...] = ()
    fault: EvaluationError | None = None


def successors(instance: Instance, action: Transition, state: State) -> Iterator[ActionOutcome]:
    """All outcomes of an action in a state: one for each combination of parameters, received
    message and choices.
    """
    world = EvaluationScope(instance, state)
    for env in _assignments(action.params):
        if action.receive is None:
            yield from _run(action.body, env, world, ActionOutcome(state, tuple(env.items())))
            continue
        m = instance.messages[action.receive.message]
        for message in deliverable_messages(world, m, env.get("self")):
            bound = dict(zip(action.receive.fields, message.values, strict=False))
            if action.receive.sender:
                bound[action.receive.sender] = message.values[-1]
            taken = EvaluationScope(instance, consume_message(world, m, message))
            yield from _run(
                action.body,
                {**env, **bound},
                taken,
                ActionOutcome(taken.state, tuple(env.items()), message),
            )


def _assignments(params: tuple[tuple[str, types.Type], ...]) -> Iterator[Env]:
    if not params:
        yield {}
        return
    name, t = params[-1]
    for env in _assignments(params[:-1]):
        for v in types.values(t):
            yield {**env, name: v}


def deliverable_messages(world: EvaluationScope, m: MessageType, receiver: Value) -> list[Rec]:
    """The different messages that this receiver can receive; from a fifo channel only the first."""
    assert world.instance is not None
    if world.instance.network == "fifo":
        queues = [
            row[receiver if receiver is not None else m.receiver]
            for row in world.state[m.var].values()
        ]
        return [queue[0] for queue in queues if queue and queue[0].name == m.name]
    found = messages_in_network(world, m.name)
    at = len(m.payload.fields)
    if found and m.to and receiver is not None:
        found = [x for x in found if x.values[at] == receiver]
    return list(sort_elements(found))


def _run(
    body: tuple[ir.Stmt, ...], env: Env, world: EvaluationScope, so_far: ActionOutcome
) -> Iterator[ActionOutcome]:
    """Runs statements top to bottom, branching where there is a choice."""
    todo = [iter(body)]  # the rest of each open block, the innermost last
    meter = active_meter()
    while todo:
        if meter:
            meter.spend(3)  # a statement takes as long as a few operators
        s = next(todo[-1], None)
        if s is None:
            todo.pop()
            continue
        try:
            match s:
                case ir.Require():
                    if not evaluate(s.cond, env, world):
                        return
                case ir.Assign():
                    world = EvaluationScope(world.instance, _assign(s, env, world))
                case ir.LetStmt():
                    env = {**env, s.name: evaluate(s.value, env, world)}
                case ir.Send():
                    world, so_far = _send(s, env, world, so_far)
                case ir.IfStmt():
                    todo.append(iter(s.then if evaluate(s.cond, env, world) else s.orelse))
                case ir.ForAll():
                    world, so_far = _for_all(s, env, world, so_far)
                case ir.Choose():
                    rest = tuple(x for block in reversed(todo) for x in block)
                    yield from _choose(s, rest, env, world, so_far)
                    return
                case ir.Check():
                    if not evaluate(s.cond, env, world):
                        raise EvaluationError(s, s.fault)
                case _:
                    raise AssertionError(s)
        except EvaluationError as fault:
            yield replace(so_far, state=None, fault=fault)
            return
    yield ActionOutcome(world.state, so_far.choices, so_far.received, so_far.sent)


def _choose(
    s: ir.Choose, rest: tuple[ir.Stmt, ...], env: Env, world: EvaluationScope, so_far: ActionOutcome
) -> Iterator[ActionOutcome]:
    body = (ir.Require(s.where, span=s.span), *rest)
    for x in sort_elements(evaluate(s.domain, env, world)):
        inner = {**env, s.name: x}
        chosen = ActionOutcome(
            so_far.state, (*so_far.choices, (s.name, x)), so_far.received, so_far.sent
        )
        yield from _run(body, inner, world, chosen)


def _assign(s: ir.Assign, env: Env, world: EvaluationScope) -> State:
    value = evaluate(s.value, env, world)
    return {**world.state, s.var: _updated(s, world.state[s.var], s.path, value, env, world)}


def _updated(
    s: ir.Assign, old: Value, path: tuple[Any, ...], new: Value, env: Env, world: EvaluationScope
) -> Value:
    """`old` with a new value at the end of a path."""
    if not path:
        return new
    key = path[0] if isinstance(path[0], str) else evaluate(path[0], env, world)
    if isinstance(old, Map):
        return old.set(key, _updated(s, old[key], path[1:], new, env, world))
    if isinstance(old, Rec):
        assert world.instance is not None
        at = world.instance.records[old.name].index(key)
        return Rec(
            old.name,
            (
                *old.values[:at],
                _updated(s, old.values[at], path[1:], new, env, world),
                *old.values[at + 1 :],
            ),
        )
    if not (isinstance(key, int) and 0 <= key < len(old)):
        raise EvaluationError(s, f"index {key} of a sequence of length {len(old)}")
    return (*old[:key], _updated(s, old[key], path[1:], new, env, world), *old[key + 1 :])


def _send(
    s: ir.Send, env: Env, world: EvaluationScope, so_far: ActionOutcome
) -> tuple[EvaluationScope, ActionOutcome]:
    assert world.instance is not None
    m = world.instance.messages[s.message]
    fields = [evaluate(a, env, world) for a in s.args]
    receivers: list[Any] = [None]
    if m.to:
        receivers = [evaluate(s.to, env, world)] if s.to else list(types.values(m.to))
    sender = [evaluate(s.sender, env, world)] if m.sender and s.sender else []
    for r in receivers:
        message = Rec(m.name, (*fields, *([r] if m.to else []), *sender))
        world = EvaluationScope(world.instance, _put(s, world, m, message))
        so_far = ActionOutcome(
            so_far.state, so_far.choices, so_far.received, (*so_far.sent, message)
        )
    return world, so_far


def _for_all(
    s: ir.ForAll, env: Env, world: EvaluationScope, so_far: ActionOutcome
) -> tuple[EvaluationScope, ActionOutcome]:
    for x in evaluate(s.domain, env, world):
        (outcome,) = _run(s.body, {**env, s.name: x}, world, so_far)
        if outcome.fault:
            raise outcome.fault
        assert outcome.state is not None
        world = EvaluationScope(world.instance, outcome.state)
        so_far = outcome
    return world, so_far


def sort_elements(found: Any) -> Any:
    """The elements of a set in an order that is the same in every run."""
    if meter := active_meter():
        meter.spend(2 + len(found))
    return sorted(found, key=render) if len(found) > 1 else found


def render(v: Value) -> str:
    """A value as the user would write it."""
    if type(v) in (int, str, Id):  # most values
        return str(v)
    if isinstance(v, bool):
        return "true" if v else "false"
    if v is None:
        return "none"
    if isinstance(v, Rec):
        return v.name + (f"({', '.join(map(render, v.values))})" if v.values else "")
    if isinstance(v, frozenset):
        return "{" + ", ".join(sorted(map(render, v))) + "}"
    if isinstance(v, Map):
        rest = [f"else: {render(v.rest)}"] if isinstance(v, Sparse) else []
        return "{" + ", ".join([*(f"{render(k)}: {render(x)}" for k, x in v.items()), *rest]) + "}"
    if isinstance(v, Bag):
        return (
            "{" + ", ".join(sorted(render(k) + (f" x{v[k]}" if v[k] > 1 else "") for k in v)) + "}"
        )
    if type(v) is tuple:
        return "[" + ", ".join(map(render, v)) + "]"
    return str(v)


__all__ = [
    "ActionOutcome",
    "EvaluationError",
    "EvaluationScope",
    "evaluate",
    "render",
    "successors",
]
