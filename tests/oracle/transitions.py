"""The initial states of an instance, and the steps from a state: actions, handlers and faults."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import product
from typing import NamedTuple

from oracle import channel_ghosts, connections, network
from oracle.control import find_next, is_next
from oracle.datatypes import fit, fits, list_values, unfold
from oracle.expressions import (
    CONNECTION,
    Environment,
    State,
    Uninitialised,
    evaluate_global,
    list_actors,
    list_envelopes,
)
from oracle.model import Action, Actor, Process, ProgramCounter, Quorum, Spec, Variable
from oracle.network import Envelope
from oracle.statements import Outcome, end_step, run, run_body, run_each
from oracle.syntax import Node, contains
from oracle.values import (
    ANY,
    Fault,
    Invalid,
    Map,
    Unspecified,
    ensure,
    list_elements,
    list_subsets,
    matches,
)


class Event(NamedTuple):
    """What happens in a step, apart from its choices."""

    kind: str  # one of OWN_STEPS, "receive forged", "receive stored forgery", or a kind of fault
    actor: Actor | None
    action: Action | None = None
    arguments: tuple = ()  # the thread of `steps`, then the fields or the parameters but quorums
    envelope: Envelope | None = None
    # The `arguments` of "notice" and "disconnect" are the other end and the connection.


Step = tuple[Event, Outcome]
OWN_STEPS = ("action", "receive", "notice", "listen")


# Initial states


def list_initial_states(spec: Spec) -> list[State]:
    """Raises Fault."""
    cells = [(v, actor) for v in spec.variables for actor in list_actors(v.scope.process)]
    cells = [(v, actor) for v, actor in cells if v not in spec.hidden]
    states = []
    for used in product(*(_list_unused_budgets(spec, *fault) for fault in spec.faults)):
        states += _initialise(network.store(spec, Map(zip(spec.faults, used)), []), cells)
    return states


def _list_unused_budgets(spec: Spec, kind: str, subject: str | None) -> list:
    if kind == "byzantine":
        most = evaluate_global(spec, spec.faults[kind, subject])
        return list_subsets(list_actors(spec.processes[subject]), most)
    return [frozenset() if kind == "stop" else 0]


def _initialise(state: State, cells: list[tuple[Variable, Actor | None]]) -> list[State]:
    """A variable that depends on others gets its value after them."""
    if not cells:
        return [state]
    for cell in cells:
        variable, actor = cell
        with suppress(Uninitialised):
            values = _list_initial_values(variable, Environment(variable.scope, state, actor))
            rest = [other for other in cells if other != cell]
            return [x for value in values for x in _initialise(state.updated(cell, value), rest)]
    raise Invalid("initial values depend on each other")


def _list_initial_values(variable: Variable, env: Environment) -> list:
    if isinstance(variable, ProgramCounter):
        threads = _list_threads(variable, env)
        labels = {key: find_next(variable, variable.stages, x.evaluate) for key, x in threads}
        return [Map({key: x for (key,), x in labels.items()}) if variable.fields else labels[()]]
    values = dict.fromkeys(list_elements(env.evaluate(variable.initial)))
    if variable.condition:
        values = [x for x in values if env.bind({variable.name: x}).evaluate(variable.condition)]
    return [fit(value, variable.type, env) for value in values]


def _list_threads(counter: ProgramCounter | None, env: Environment) -> list[tuple]:
    """Each thread as a tuple of at most one value, and its environment."""
    if counter is None or not counter.fields:
        return [((), env)]
    ((name, t),) = counter.fields
    return [((x,), env.bind({name: x, counter: [x]})) for x in list_values(t, env)]


# Actions and handlers


def list_steps(spec: Spec, state: State) -> list[Step]:
    steps = []
    for action in (*spec.actions, *connections.list_missing_handlers(spec)):
        for event, env in _list_events(action, state):
            quorums = [field.name for field in action.header.fields if action.is_quorum(field)]
            choices = tuple((name, env.names[name]) for name in quorums)
            outcomes = run_body(action.body, env, [Outcome(state, env.state, choices)])
            if action.counter:
                outcomes = run_each(
                    [("advance", action.counter, action.continuation)], env, outcomes
                )
            steps += [(event, _stop_replying(outcome)) for outcome in outcomes]
    for server, client, after in connections.list_listening(spec, state):
        event = Event("listen", server, connections.LISTENING, (client, None))
        steps.append((event, Outcome(state, after)))
    steps += _list_faults(spec, state)
    return [(event, end_step(_remove_discarded(spec, outcome))) for event, outcome in steps]


def _stop_replying(outcome: Outcome) -> Outcome:
    if outcome.state is None or connections.REPLYING not in outcome.state:
        return outcome
    rest = {key: x for key, x in outcome.state.items() if key != connections.REPLYING}
    return outcome._replace(state=Map(rest))


def _remove_discarded(spec: Spec, outcome: Outcome) -> Outcome:
    if outcome.state is None:
        return outcome
    try:
        return outcome._replace(state=network.remove_discarded(spec, outcome.state))
    except Fault:
        if outcome.overflowed:
            raise Unspecified("`discard` may not take a value that is too large") from None
        return outcome.fail()


def _list_running(process: Process | None, state: State) -> list[Actor | None]:
    name = process and process.name
    idle = {*state.get(("stop", name), ()), *state.get(("byzantine", name), ())}
    return [actor for actor in list_actors(process) if actor not in idle]


def _list_events(action: Action, state: State) -> Iterator[tuple[Event, Environment]]:
    """Each action instance, with the environment in which its body begins."""
    list_inputs = _list_receipts if action.header.is_handler else _list_parameters
    if connections.find_peer(action):
        list_inputs = _list_notices
    for actor in _list_running(action.scope.process, state):
        for thread, env in _list_threads(action.counter, Environment(action.scope, state, actor)):
            if action.counter:
                value = state[action.counter, actor]
                if not is_next(action.label, value[thread[0]] if thread else value):
                    continue
            yield from list_inputs(action, thread, env)


def _list_parameters(action: Action, thread: tuple, env: Environment) -> Iterator[tuple]:
    fields = action.header.fields
    for values in product(*(list_values(field.type, env) for field in fields)):
        named = {field.name: value for field, value in zip(fields, values)}
        plain = [named[field.name] for field in fields if not action.is_quorum(field)]
        yield Event("action", env.actor, action, (*thread, *plain)), env.bind(named)


def _list_notices(handler: Action, thread: tuple, env: Environment) -> Iterator[tuple]:
    kind = connections.find_peer(handler)
    for peer, number, state in connections.list_notices(env.state, env.actor, kind):
        current = connections.get_end(state, env.actor, peer).current
        names = {handler.header.sender: peer.identity}
        names[CONNECTION] = current if number is None else number
        yield Event("notice", env.actor, handler, (peer, number)), env.at(state).bind(names)


def _list_receipts(handler: Action, thread: tuple, env: Environment) -> Iterator[tuple]:
    spec = env.scope.spec
    stored = network.list_deliverable(spec, env.state)
    kinds = {False: "receive", True: "receive stored forgery"}
    offers = [(kinds[network.is_forged(env.state, x)], x) for x in stored]
    if spec.network != "set":
        forgeries = network.list_forgeries(spec, env.state)
        offers += [("receive forged", Envelope(x, env.actor, sender)) for x, sender in forgeries]
    for kind, envelope in offers:
        if envelope.message.name == handler.header.name and envelope.is_for(env.actor):
            state = network.take(spec, env.state, envelope) if kind == "receive" else env.state
            state = channel_ghosts.record_receipt(spec, state, envelope, env.actor)
            if spec.network == "tcp":
                state = connections.receive(state, env.actor, envelope.sender, envelope.connection)
                state = state.updated(connections.REPLYING, envelope)
            arguments = (*thread, *envelope.message.fields.values())
            event = Event(kind, env.actor, handler, arguments, envelope)
            yield event, network.bind_message(handler, envelope, env.at(state))


def is_enabled(spec: Spec, state: State, name: str, pattern: Sequence) -> bool:
    """Runs the action as far as its last condition. Only a stored message enables it."""
    outcomes = []
    for action in spec.actions:
        if name not in (action.header.name, action.label):
            continue
        _check_pattern(action, pattern)
        block = _keep_conditions(action)
        for event, env in _list_events(action, state):
            arguments = event.arguments
            if not event.envelope:
                arguments = [env.names[field.name] for field in action.parameters]
            if event.actor and not event.actor.process.single:
                arguments = (event.actor.identity, *arguments)
            if event.kind != "receive forged" and matches(pattern, arguments):
                outcomes += run(block, env, Outcome(state, env.state))
        if any(outcome.failed or outcome.overflowed for outcome in outcomes):
            ensure(contains(block, "assign", "send", "close", "run", "for", "if"))
            raise Unspecified("`enabled` may skip an effect that no condition needs")
    return bool(outcomes)


def _check_pattern(action: Action, pattern: Sequence) -> None:
    """The arguments of `enabled` must fit the parameters, but need not be quorums."""
    scope = action.scope
    header = scope.spec.messages[action.header.name] if action.header.is_handler else action.header
    fields = [*(action.counter.fields if action.counter else ()), *header.fields]
    types = [field.type for field in fields]
    if scope.process and not scope.process.single:
        types.insert(0, scope.parent.names[scope.process.name])
    for value, written in zip(pattern, types):
        t, env = unfold(written, Environment(scope))
        ensure(value is ANY or isinstance(t, Quorum) or fits(value, t, env))


def _keep_conditions(action: Action) -> list[Node]:
    block = list(action.body)
    conditions = {"require", "discard", "choose"}
    while block and not conditions & {node[0] for node, _ in action.scope.walk_calls(block[-1])}:
        block.pop()
    return block


# Faults


def _list_faults(spec: Spec, state: State) -> Iterator[Step]:
    for fault, budget in spec.faults.items():
        kind, subject = fault
        used = state[fault]
        most = evaluate_global(spec, budget)
        if kind == "stop" and len(used) < most:
            for actor in _list_running(spec.processes[subject], state):
                for after in connections.end_process(spec, state, actor, restarts=False):
                    yield Event(kind, actor), Outcome(state, after.updated(fault, used | {actor}))
        elif kind == "crash" and used < most:
            for actor in _list_running(spec.processes[subject], state):
                for after in connections.end_process(spec, state, actor, restarts=True):
                    start = Outcome(state, after.updated(fault, used + 1))
                    yield from ((Event(kind, actor), x) for x in _crash(spec, actor, start))
        elif kind == "disconnect" and used < most:
            for one, other, number, after in connections.list_disconnects(spec, state):
                event = Event(kind, one, arguments=(other, number))
                yield event, Outcome(state, after.updated(fault, used + 1))
        elif kind in ("loss", "duplication") and used < most:
            yield from _disturb_network(spec, state, kind, subject)
    if spec.network == "set":
        yield from _forge(spec, state)


def _crash(spec: Spec, actor: Actor, start: Outcome) -> list[Outcome]:
    process = actor.process
    lost = [v for v in spec.variables if v.scope.process is process and v.keyword == "var"]
    cells = [(variable, actor) for variable in lost]
    try:
        states = _initialise(Map({k: x for k, x in start.state.items() if k not in cells}), cells)
    except Fault:
        return [start.fail()]
    outcomes = [
        start._replace(state=state, choices=tuple((v.name, state[v, actor]) for v in lost))
        for state in states
    ]
    env = Environment(process.scope, actor=actor)
    outcomes = run_body(process.restart, env, outcomes)
    counters = [variable for variable in lost if isinstance(variable, ProgramCounter)]
    return [_start_over(counters, env, outcome) for outcome in outcomes]


def _start_over(counters: list[ProgramCounter], env: Environment, outcome: Outcome) -> Outcome:
    """A condition before the first step sees the effects of `on restart`."""
    for counter in counters:
        if counter not in outcome.assigned:
            for _, inside in _list_threads(counter, env):
                (outcome,) = run([("advance", counter, counter.stages)], inside, outcome)
    return outcome


def _disturb_network(spec: Spec, state: State, kind: str, subject: str | None) -> Iterator[Step]:
    envelopes = list_envelopes(state)
    counted = state.updated((kind, subject), state[kind, subject] + 1)
    for position, envelope in enumerate(envelopes):
        is_repeated = spec.network != "fifo" and envelope in envelopes[:position]
        if is_repeated or subject not in (None, envelope.message.name):
            continue
        copies = [] if kind == "loss" else [envelope, envelope]
        changed = [*envelopes[:position], *copies, *envelopes[position + 1 :]]
        try:
            outcome = Outcome(state, network.store(spec, counted, changed))
        except Fault:
            outcome = Outcome(state, state.updated(network.FULL, True))
        yield Event(kind, None, envelope=envelope), outcome


def _forge(spec: Spec, state: State) -> Iterator[Step]:
    forgeries = list(network.list_forgeries(spec, state))
    if not forgeries:
        return
    sends = [node for process in spec.processes.values() for node in network.list_sends(process)]
    addressed = {name for _, name, _, to, _ in sends if to}
    for message, sender in forgeries:
        identities = {actor.identity for actor in network.list_receivers(spec, message.name)}
        for to in (message.name in addressed and identities - {None}) or [ANY]:
            after = network.forge(spec, state, message, to, sender)
            if _remove_discarded(spec, Outcome(state, after)).state != state:
                if not network.has_room(spec, after):
                    after = state.updated(network.FULL, True)
                envelope = Envelope(message, Actor(None, to), sender)
                yield Event("byzantine", sender, envelope=envelope), Outcome(state, after)
