"""The reference interpreter: the semantics of a spec in plain Python, simple and slow.

`evaluate` computes an expression; `successors` yields every outcome of one action in one state.
Initial states are defined in initial.py. Tests compare all engines with these two files, which
therefore share no code with the engines. A state is a dict from variable to value, which is never
changed in place.

The input is the typed tree (typed/ir.py) of an instance, a spec with finite sizes. Each operator's
`meaning` comes from the operator table (typed/operators/). `env` has the values of bound names. The
network is a part of the state: a set or a bag of messages, or for fifo a map from sender to
receiver to a sequence. A message is a record of its fields, followed by its receiver and its sender
if the network stores them.

A meter (base/meter.py), if one is active, counts units of work, so that optional work can be
stopped at the same point on every machine.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import compress, takewhile, tee
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.meter import active_meter
from spectrace.core.base.thread_stack import PASS_DEPTH, limit_call_depth
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import OVERFLOW_TEXT, Capacity, exceeded_capacities
from spectrace.core.spec.typed.connections import list_first_messages, remove_message
from spectrace.core.spec.typed.instance import Instance, MessageType, Transition
from spectrace.core.spec.typed.ir import Apply, Const, Fit, If, Let, Local, Quant, Read, Sent
from spectrace.core.spec.typed.model import CONNECTION
from spectrace.core.spec.typed.operators import TABLE, Undefined
from spectrace.core.spec.typed.operators.collections import describe_bad_index
from spectrace.core.spec.typed.operators.logic import sort_key
from spectrace.core.spec.typed.operators.sets import require_affordable
from spectrace.core.spec.typed.traversal import free_names, statements
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec, Sparse, Value

State = dict[str, Value]
Env = dict[str, Value]
CHOSEN = "#chosen"  # in the `env` of `replay`: the choices that the step has to make
GIVEN = "#given"  # in the `env` of `call_action`: the values of some choices, by their base names
DRAWN = "#drawn"  # likewise for `Instance.draws`, by their full names

FRAMES_PER_CALL = 100  # the nested calls of Python that one call of a definition may take


class EvaluationError(Exception):
    """A partial operation is applied outside its domain, at `node`.

    If `needs` is set, the spec is not at fault: a value needs these larger capacities
    (spec/typed/capacities.py).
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
    """What an expression can read."""

    instance: Instance | None
    state: State
    after: State | None = None
    """For step properties, the state after the step."""


EMPTY_SCOPE = EvaluationScope(None, {})


def evaluate(e: ir.Expr, env: Env, scope: EvaluationScope = EMPTY_SCOPE) -> Value:
    """The value of an expression. Raises EvaluationError."""
    if type(e) is Local:  # `match` would take twice as long
        return env[e.name]
    if type(e) is Apply:
        if meter := active_meter():
            meter.spend(1)
        meaning = TABLE[e.op].meaning
        args = e.args
        try:
            if len(args) == 2:  # a call with a list of arguments takes much longer
                if e.op == "member" and is_huge_type(args[1]):
                    return _is_element(evaluate(args[0], env, scope), args[1], env, scope)
                return meaning(e, evaluate(args[0], env, scope), evaluate(args[1], env, scope))
            if len(args) == 1:
                return meaning(e, evaluate(args[0], env, scope))
            return meaning(e, *_evaluate_all(args, env, scope)) if args else meaning(e)
        except Undefined as error:
            raise EvaluationError(e, str(error)) from None
    if type(e) is Const:
        return e.value
    if type(e) is Read:
        state = scope.after if e.primed else scope.state
        assert state is not None
        return state[e.var]
    if type(e) is If:
        return evaluate(e.then if evaluate(e.cond, env, scope) else e.orelse, env, scope)
    if type(e) is Quant:
        # No short circuit: an error for any element is an error of the quantifier.
        truths = _for_each(e.body, e.name, evaluate(e.domain, env, scope), env, scope)
        return all(truths) if e.kind == "forall" else any(truths)
    if type(e) is Let:
        inner = env.copy()
        inner[e.name] = evaluate(e.value, env, scope)
        return evaluate(e.body, inner, scope)
    if type(e) is Fit:
        return fit(e, evaluate(e.value, env, scope), e.type)
    if type(e) is Sent:
        return _is_sent(e, env, scope)
    if type(e) is ir.Recursion:
        return _evaluate_recursion(e, env, scope)
    if type(e) is ir.Recur:
        return env[f"calls of {e.function.name}"].call(evaluate(e.value, env, scope))
    return _evaluate_collection(e, env, scope)


class CallStack:
    """The calls of a recursive function that one outermost call makes."""

    def __init__(self, node: ir.Recursion, body: Callable[[Value], Value]) -> None:
        self.node = node
        self.body = body
        self.open: set[Value] = set()  # the arguments of the calls in progress
        self.results: dict[tuple[int, Value], Value] = {}  # by depth and argument

    def run(self, argument: Value) -> Value:
        """Makes the outermost call. Raises EvaluationError."""
        with limit_call_depth(PASS_DEPTH + FRAMES_PER_CALL * self.node.depth):
            return self.call(argument)

    def call(self, argument: Value) -> Value:
        if argument in self.open:
            raise EvaluationError(self.node, ir.ENDLESS)
        limit = self.node.depth
        assert isinstance(limit, Capacity)
        if len(self.open) == limit:
            text = f"{OVERFLOW_TEXT} the {limit.name}"
            raise EvaluationError(self.node, text, {limit.name: limit + 1})
        key = len(self.open), argument
        if key not in self.results:
            self.open.add(argument)
            self.results[key] = self.body(argument)
            self.open.remove(argument)
        return self.results[key]


def _evaluate_recursion(e: ir.Recursion, env: Env, scope: EvaluationScope) -> Value:
    def evaluate_body(argument: Value) -> Value:
        return evaluate(e.body, {**env, e.name: argument, f"calls of {e.name}": stack}, scope)

    stack = CallStack(e, evaluate_body)
    return stack.run(evaluate(e.value, env, scope))


def _evaluate_all(args: tuple[ir.Expr, ...], env: Env, scope: EvaluationScope) -> list[Value]:
    return [evaluate(a, env, scope) for a in args]


def _for_each(
    body: ir.Expr, name: str, elements: Iterable[Value], env: Env, scope: EvaluationScope
) -> list[Value]:
    """The value of `body` with each of the elements as `name`."""
    inner = env.copy()
    values = []
    meter = active_meter()
    for x in elements:
        if meter:
            meter.spend(1)
        inner[name] = x
        values.append(evaluate(body, inner, scope))
    return values


def _evaluate_collection(e: ir.Expr, env: Env, scope: EvaluationScope) -> Value:
    """The value of an expression that collects a value for each element of a domain."""
    if type(e) is ir.SetOf:
        return frozenset(_select(e, evaluate(e.domain, env, scope), env, scope))
    if type(e) is ir.Fold:
        domain = evaluate(e.domain, env, scope)
        if e.kind == "concat":
            domain = sorted(domain)
        return _fold(e, _select(e, domain, env, scope))
    if type(e) is ir.Reduce:
        result = evaluate(e.value, env, scope)
        exits = e.exits
        for number in _list_numbers(e.domain, env, scope):
            if any(result[i] for i in exits):
                break
            result = evaluate(e.body, {**env, e.name: (result, number)}, scope)
        return result
    if type(e) is ir.Mapping:
        assert isinstance(e.type, types.MapOf)
        # A map with too many keys to list stores only a default, if the body ignores the key.
        if types.is_sparse(e.type) and e.name not in free_names(e.body):
            return Sparse(evaluate(e.body, env, scope))
        if active_meter():
            require_affordable(types.card(e.type.key))
        if types.card(e.type.key) > types.MANY_KEYS and e.name not in free_names(e.body):
            return Map(dict.fromkeys(types.values(e.type.key), evaluate(e.body, env, scope)))
        values = _for_each(e.body, e.name, types.values(e.type.key), env, scope)
        return Map(zip(types.values(e.type.key), values, strict=True))
    raise AssertionError(f"not an instance-level expression: {e}")


def _select(
    e: ir.SetOf | ir.Fold, domain: Iterable[Value], env: Env, scope: EvaluationScope
) -> list[Value]:
    """The value of the body for each element that satisfies `where`."""
    tested, elements = tee(domain)  # the audit of a log has domains that can be listed only once
    kept = compress(elements, _for_each(e.where, e.name, tested, env, scope))
    return _for_each(e.body, e.name, kept, env, scope)


def _fold(e: ir.Fold, values: list[Value]) -> Value:
    if e.kind == "sum":
        return sum(values)
    if e.kind == "union":
        return frozenset().union(*values)
    if e.kind == "concat":
        return tuple(x for s in values for x in s)
    if e.kind == "sort":
        return sort_by_keys(e, values)
    if not values or (e.kind == "only" and len(values) > 1):
        raise EvaluationError(e, f"{e.kind} of {'several' if values else 'nothing'}")
    if e.kind == "only":
        return values[0]
    values.sort(key=sort_key(e.type))
    return values[0] if e.kind == "min" else values[-1]


def sort_by_keys(e: ir.Fold, pairs: list[tuple[Value, Value]]) -> Value:
    """Returns the items of (key, item) pairs in the order of their keys. Raises EvaluationError."""
    items = dict(pairs)
    if len(items) < len(pairs):
        raise EvaluationError(e, ir.TIE)
    key_type, _ = types.children(e.body.type)
    return tuple(items[key] for key in sorted(items, key=sort_key(key_type)))


def fit(node: ir.Node, value: Value, t: types.Type) -> Value:
    """Returns the value converted to type t. Raises EvaluationError if it is not a value of t.

    This is the range check of a `Fit` node. The only value that changes is `{}`, where a bag is
    expected.
    """
    if isinstance(value, frozenset) and not value and isinstance(t, types.BagOf):
        return Bag()
    if not types.is_member(value, t):
        what = f" {node.what}" if isinstance(node, ir.Fit) and node.what else ""
        if needs := exceeded_capacities(value, t):
            raise EvaluationError(node, f"{OVERFLOW_TEXT}{what}", needs)
        raise EvaluationError(node, f"{render(value)} does not fit{what}")
    return value


# the network


def messages_in_network(scope: EvaluationScope, name: str) -> list[Rec]:
    """The messages of this name that were ever sent (set) or are in flight (others)."""
    assert scope.instance is not None
    content = scope.state[scope.instance.messages[name].var]
    if scope.instance.has_channels:
        queues = [queue for row in content.values() for queue in row.values()]
        return [x for queue in queues for x in queue if x.name == name]
    return [x for x in content if x.name == name]


def _is_sent(e: ir.Sent, env: Env, scope: EvaluationScope) -> bool:
    """Evaluates `sent`. It is strict: the arguments may fail even if the network is empty.

    There is a pattern for each field of the message. None matches any value.
    """
    assert scope.instance is not None
    message_type = scope.instance.messages[e.message]
    patterns = e.args
    if message_type.to:
        patterns += (e.to,)
    if message_type.sender:
        patterns += (e.sender,)
    network_scope = EvaluationScope(scope.instance, scope.after or {}) if e.primed else scope
    matching = messages_in_network(network_scope, e.message)
    if meter := active_meter():
        meter.spend(3 + len(matching) // 2)
    for i, pattern in enumerate(patterns):
        if pattern is not None:
            wanted = evaluate(pattern, env, scope)
            matching = matching and [m for m in matching if m.values[i] == wanted]
    return bool(matching)


def _add_message(s: ir.Send, scope: EvaluationScope, m: MessageType, message: Rec) -> State:
    """Returns the state with one more message in the network. Raises EvaluationError if it is full.

    In a fifo network, every message ends with its receiver and its sender.
    """
    assert scope.instance is not None
    kind = scope.instance.network
    content = scope.state[m.var]
    t = scope.instance.vars[m.var].type
    if scope.instance.has_channels:
        assert isinstance(t, types.MapOf) and isinstance(t.val, types.MapOf)
        sender = message.values[-1]
        to = message.values[-2]
        grown = (*content[sender][to], message)
        container_type = t.val.val
        new: Value = content.set(sender, content[sender].set(to, grown))
    else:
        grown = new = content | {message} if kind == "set" else content.add(message)
        container_type = t
    assert isinstance(container_type, (types.Set, types.Seq, types.BagOf))
    # `fit` raises the error, but checks the whole network. The other messages are known to fit, so
    # it is called only if the size or the new message is wrong.
    is_full = isinstance(container_type.cap, int) and len(grown) > container_type.cap
    if is_full or not types.is_member(message, container_type.elem):
        fit(capacity_node(s), new, t)
    return {**scope.state, m.var: new}


def capacity_node(s: ir.Stmt) -> ir.Fit:
    """Returns a dummy node that gives the error of a full network its kind and its location."""
    return ir.Fit(types.BOOL, ir.Const(types.BOOL, True), ir.NETWORK_CAPACITY, span=s.span)


def consume_message(scope: EvaluationScope, m: MessageType, message: Rec) -> State:
    """The state after a message is received. A set network keeps the message."""
    assert scope.instance is not None
    kind = scope.instance.network
    content = scope.state[m.var]
    if kind == "set":
        return scope.state
    if kind == "bag":
        return {**scope.state, m.var: content.add(message, -1)}
    sender = message.values[-1]
    to = message.values[-2]
    channels = content[sender].set(to, remove_message(content[sender][to], message))
    return {**scope.state, m.var: content.set(sender, channels)}


# actions


@dataclass(frozen=True)
class ActionOutcome:
    """One outcome of an action."""

    state: State | None
    """The state after the step; None if there is an evaluation error."""
    choices: tuple[tuple[str, Value], ...] = ()
    """The values of the parameters and of each `choose`."""
    received: Rec | None = None
    sent: tuple[Rec, ...] = ()
    fault: EvaluationError | None = None
    """The evaluation error of the step. It has nothing to do with a spec's `faults`."""


def successors(instance: Instance, action: Transition, state: State) -> Iterator[ActionOutcome]:
    """Yields an outcome for each combination of parameters, received message and choices."""
    scope = EvaluationScope(instance, state)
    for params, env in list_parameters(instance, action, state):
        if action.receive is None:
            yield from _run(action.body, env, scope, ActionOutcome(state, params))
            continue
        m = instance.messages[action.receive.message]
        for message in deliverable_messages(scope, m, env.get("self")):
            yield from _receive(action, message, env, scope, params)


def list_parameters(
    instance: Instance, action: Transition, state: State
) -> Iterator[tuple[tuple[tuple[str, Value], ...], Env]]:
    """Yields each combination of parameters, with the `env` in which the body begins."""
    if instance.draws is None or action.numbers:
        for env in list_arguments(instance, action, state, {}):
            yield tuple(env.items()), env
        return
    for drawn in instance.draws(action, state):
        for env in _assignments(tuple(x for x in action.params if x[0] not in drawn)):
            env = {**env, **drawn, DRAWN: drawn}
            yield tuple((name, env[name]) for name, _ in action.params), env


def list_arguments(
    instance: Instance, action: Transition, state: State, known: Env
) -> Iterator[Env]:
    """Yields each combination of parameters that includes the `known` ones."""
    params = tuple(x for x in action.params if x[0] not in known)
    if action.numbers is None or CONNECTION in known:
        yield from (known | env for env in _assignments(params))
        return
    for env in _assignments(params[:-1]):
        for n in sorted(evaluate(action.numbers, known | env, EvaluationScope(instance, state))):
            yield known | env | {CONNECTION: n}


def call_action(
    instance: Instance, action: Transition, state: State, given: Env
) -> Iterator[ActionOutcome]:
    """Yields the `successors` with these parameters and choices, without trying other values."""
    scope = EvaluationScope(instance, state)
    known = {x: given[ir.base_name(x)] for x, _ in action.params if ir.base_name(x) in given}
    for env in list_arguments(instance, action, state, known):
        yield from _run(action.body, {**env, GIVEN: given}, scope, ActionOutcome(state))


def replay(
    instance: Instance,
    action: Transition,
    state: State,
    choices: tuple[tuple[str, Value], ...],
    message: Rec | None,
) -> Iterator[ActionOutcome]:
    """Yields the one of `successors` with these choices and this message, without the others."""
    scope = EvaluationScope(instance, state)
    params = choices[: len(action.params)]
    env = {**dict(params), CHOSEN: choices}
    if not all(types.is_member(env[name], t) for name, t in action.params):
        return
    if action.receive is None:
        yield from _run(action.body, env, scope, ActionOutcome(state, params))
        return
    m = instance.messages[action.receive.message]
    if message is not None and message in deliverable_messages(scope, m, env.get("self")):
        yield from _receive(action, message, env, scope, params)


def _receive(
    action: Transition,
    message: Rec,
    env: Env,
    scope: EvaluationScope,
    params: tuple[tuple[str, Value], ...],
) -> Iterator[ActionOutcome]:
    assert action.receive is not None and scope.instance is not None
    bound = dict(zip(action.receive.fields, message.values, strict=False))
    if action.receive.sender:
        bound[action.receive.sender] = message.values[-1]
    state = consume_message(scope, scope.instance.messages[message.name], message)
    start = ActionOutcome(state, params, message)
    return _run(action.body, {**env, **bound}, EvaluationScope(scope.instance, state), start)


def _assignments(params: tuple[tuple[str, types.Type], ...]) -> Iterator[Env]:
    """Yields every combination of values for the parameters."""
    if not params:
        yield {}
        return
    name, t = params[-1]
    if type(t) in (types.Set, types.MapOf):  # their parts are listed before the first value
        require_affordable(max(map(types.card, types.children(t))))
    for env in _assignments(params[:-1]):
        for v in types.values(t):
            yield {**env, name: v}


def deliverable_messages(scope: EvaluationScope, m: MessageType, receiver: Value) -> list[Rec]:
    """Returns the different messages of type `m` that a receiver can receive.

    From a fifo channel or a connection, that is only the first. `receiver` is the handler's `self`,
    or None if its process has no identities.
    """
    assert scope.instance is not None
    if scope.instance.has_channels:
        to = m.receiver if receiver is None else receiver
        queues = [row[to] for row in scope.state[m.var].values() if row[to]]
        if m.has_connection:
            return [x for queue in queues for x in list_first_messages(queue) if x.name == m.name]
        return [queue[0] for queue in queues if queue[0].name == m.name]
    messages = messages_in_network(scope, m.name)
    # The receiver follows the declared fields.
    to_index = len(m.payload.fields)
    if messages and m.to and receiver is not None:
        messages = [x for x in messages if x.values[to_index] == receiver]
    return list(sort_elements(messages))


def _run(
    body: tuple[ir.Stmt, ...], env: Env, scope: EvaluationScope, so_far: ActionOutcome
) -> Iterator[ActionOutcome]:
    """Runs statements top to bottom, and yields an outcome for each way to reach their end.

    A false `require` yields nothing, a `choose` branches, and an evaluation error yields an outcome
    without a state. The current state is in `scope`. `so_far` only carries the choices and the
    messages, and its `state` is not kept up to date.
    """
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
                    if not evaluate(s.cond, env, scope):
                        return
                case ir.Assign():
                    scope = EvaluationScope(scope.instance, _assign(s, env, scope))
                case ir.LetStmt():
                    env = {**env, s.name: evaluate(s.value, env, scope)}
                case ir.Send():
                    scope, so_far = _send(s, env, scope, so_far)
                case ir.IfStmt():
                    todo.append(iter(s.then if evaluate(s.cond, env, scope) else s.orelse))
                case ir.SetFlag():
                    env = {**env, s.name: s.value}
                case ir.Loop():
                    # The function sees the `env` of the moment at which it is called.
                    todo.append(_list_rounds(s, lambda: env, scope))  # noqa: B023
                case ir.ForAll():
                    elements = evaluate(s.domain, env, scope)
                    if _sends(s):  # reports show messages in this order, so it must not vary
                        elements = sorted(elements, key=_order_of_sending)
                    todo.append(s.list_rounds(elements))
                case ir.Choose():
                    # What remains of all open blocks, innermost first, runs once for each choice.
                    rest = tuple(x for block in reversed(todo) for x in block)
                    yield from _choose(s, rest, env, scope, so_far)
                    return
                case ir.Check():
                    if not evaluate(s.cond, env, scope):
                        raise EvaluationError(s, s.fault)
                case _:
                    raise AssertionError(s)
        except EvaluationError as fault:
            yield replace(so_far, state=None, fault=fault)
            return
    yield ActionOutcome(scope.state, so_far.choices, so_far.received, so_far.sent)


@lru_cache(maxsize=1024)
def _sends(loop: ir.ForAll) -> bool:
    return any(isinstance(s, ir.Send) for s in statements(loop.body))


def _order_of_sending(element: Value) -> tuple[int, Any]:
    """Numbers and identities ascend. Other values, which Python may not compare, go by text."""
    return (0, element) if isinstance(element, int | Id) else (1, render(element))


def _list_rounds(
    loop: ir.Loop, get_env: Callable[[], Env], scope: EvaluationScope
) -> Iterator[ir.Stmt]:
    """The statements that a loop runs until it is left. Raises EvaluationError at once."""
    exits = loop.exits
    numbers = _list_numbers(loop.domain, get_env(), scope)
    running = takewhile(lambda _: not any(get_env()[flag] for flag in exits), numbers)
    return (s for x in running for s in loop.list_rounds([x]))


def split_first_round(
    loop: ir.Loop, env: Env, scope: EvaluationScope = EMPTY_SCOPE
) -> tuple[ir.Stmt, ...]:
    """The next iteration, and then the loop over the other numbers; nothing if the loop is over."""
    numbers = _list_numbers(loop.domain, env, scope)
    if not numbers or any(env[flag] for flag in loop.exits):
        return ()
    others = replace(loop, domain=ir.Const(loop.domain.type, numbers[1:]))
    return (*loop.list_rounds(numbers[:1]), others)


def _list_numbers(domain: ir.Expr, env: Env, scope: EvaluationScope) -> Sequence[int]:
    """A set of numbers in ascending order. A long range costs no more than a short one."""
    match domain:
        case ir.Apply(op="range" | "span", args=(first, end)):
            stop = domain.op == "span"
            return range(evaluate(first, env, scope), evaluate(end, env, scope) + stop)
        case ir.Apply(op="all", attr=types.Int(int(low), int(high))):
            return range(low, high + 1)
        case ir.Const(value=numbers):  # `split_first_round` leaves them in order
            return _sort_constant(numbers) if isinstance(numbers, frozenset) else numbers
    return sorted(evaluate(domain, env, scope))


_sort_constant = lru_cache(maxsize=64)(sorted)


def execute(s: ir.Stmt, env: Env, scope: EvaluationScope) -> EvaluationScope:
    """Executes a statement that neither branches nor blocks. Raises EvaluationError."""
    (outcome,) = _run((s,), env, scope, ActionOutcome(scope.state))
    if outcome.fault:
        raise outcome.fault
    assert outcome.state is not None
    return EvaluationScope(scope.instance, outcome.state)


def _choose(
    s: ir.Choose, rest: tuple[ir.Stmt, ...], env: Env, scope: EvaluationScope, so_far: ActionOutcome
) -> Iterator[ActionOutcome]:
    """Runs `rest`, the remainder of the action, once for each element that can be chosen."""
    body = (ir.Require(s.where, span=s.span), *rest)
    if CHOSEN in env:
        given = env[CHOSEN][len(so_far.choices) :][:1]
        elements = [x for _, x in given if _is_element(x, s.domain, env, scope)]
    else:
        elements = list_options(s, env, scope)
    for x in elements:
        inner = {**env, s.name: x}
        choices = (*so_far.choices, (s.name, x))
        chosen = ActionOutcome(so_far.state, choices, so_far.received, so_far.sent)
        yield from _run(body, inner, scope, chosen)


def list_options(s: ir.Choose, env: Env, scope: EvaluationScope) -> list[Value]:
    """Returns the elements of a choice's domain, or just the one that `env` prescribes."""
    for key, name in ((DRAWN, s.name), (GIVEN, ir.base_name(s.name))):
        if key in env and name in env[key]:
            return [x for x in (env[key][name],) if _is_element(x, s.domain, env, scope)]
    return list(sort_elements(evaluate(s.domain, env, scope)))


def is_huge_type(e: ir.Expr) -> bool:
    """Is it the name of a type with too many values to list?"""
    return type(e) is Apply and e.op == "all" and types.card(e.attr) > types.MAX_DENSE_KEYS


def _is_element(x: Value, domain: ir.Expr, env: Env, scope: EvaluationScope) -> bool:
    """Tests for membership, without listing a type, a range or all subsets."""
    match domain:
        case Apply(op="all"):
            return types.is_member(x, domain.attr)
        case Apply(op="range" | "span"):
            start, end = (evaluate(bound, env, scope) for bound in domain.args)
            return bool(start <= x < end if domain.op == "range" else start <= x <= end)
        case Apply(op="subsets"):
            return all(_is_element(item, domain.args[0], env, scope) for item in x)
    return x in evaluate(domain, env, scope)


def _assign(s: ir.Assign, env: Env, scope: EvaluationScope) -> State:
    value = evaluate(s.value, env, scope)
    return {**scope.state, s.var: _update(s, scope.state[s.var], s.path, value, env, scope)}


def _update(
    s: ir.Assign, old: Value, path: tuple[Any, ...], new: Value, env: Env, scope: EvaluationScope
) -> Value:
    """`old` with a new value at the end of a path."""
    if not path:
        return new
    key = path[0] if isinstance(path[0], str) else evaluate(path[0], env, scope)
    if isinstance(old, Map):
        return old.set(key, _update(s, old[key], path[1:], new, env, scope))
    if isinstance(old, Rec):
        assert scope.instance is not None
        at = scope.instance.records[old.name].index(key)
        field = _update(s, old.values[at], path[1:], new, env, scope)
        return Rec(old.name, (*old.values[:at], field, *old.values[at + 1 :]))
    if not (isinstance(key, int) and 0 <= key < len(old)):
        raise EvaluationError(s, describe_bad_index(key, len(old)))
    return (*old[:key], _update(s, old[key], path[1:], new, env, scope), *old[key + 1 :])


def _send(
    s: ir.Send, env: Env, scope: EvaluationScope, so_far: ActionOutcome
) -> tuple[EvaluationScope, ActionOutcome]:
    assert scope.instance is not None
    m = scope.instance.messages[s.message]
    for message in make_messages(s, m, env, scope):
        scope = EvaluationScope(scope.instance, _add_message(s, scope, m, message))
        sent = (*so_far.sent, message)
        so_far = ActionOutcome(so_far.state, so_far.choices, so_far.received, sent)
    return scope, so_far


def make_messages(
    s: ir.Send, m: MessageType, env: Env, scope: EvaluationScope = EMPTY_SCOPE
) -> list[Rec]:
    fields = [evaluate(a, env, scope) for a in s.args]
    addresses: list[tuple[Value, ...]] = [()]  # the field `to` of each copy, if there is one
    # Without `to`, a message type that stores its receiver gets a copy for each one.
    if m.to and s.to:
        addresses = [(evaluate(s.to, env, scope),)]
    elif m.to:
        addresses = [(receiver,) for receiver in types.values(m.to)]
    sender = [evaluate(s.sender, env, scope)] if m.sender and s.sender else []
    return [Rec(m.name, (*fields, *address, *sender)) for address in addresses]


def sort_elements(elements: Any) -> Any:
    """The elements of a set in an order that is the same in every run."""
    if meter := active_meter():
        meter.spend(2 + len(elements))
    return sorted(elements, key=render) if len(elements) > 1 else elements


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
        items = [f"{render(k)} x{v[k]}" if v[k] > 1 else render(k) for k in v]
        return "{" + ", ".join(sorted(items)) + "}"
    if type(v) is tuple:
        return "[" + ", ".join(map(render, v)) + "]"
    return str(v)
