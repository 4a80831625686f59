"""The network: a set or a bag of envelopes, or a map from channels to sequences of them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from oracle import connections
from oracle.connections import list_sends
from oracle.datatypes import list_values
from oracle.expressions import (
    CONNECTION,
    NETWORK,
    Environment,
    State,
    evaluate_global,
    list_actors,
    list_envelopes,
)
from oracle.model import Action, Actor, Spec
from oracle.values import ANY, Fault, Map, Misfit, Record, ensure, make_bag

ORDERED = ("fifo", "tcp")
FORGED = ("forged", None)  # the envelopes in a set network that no correct process has sent
FULL = ("full", None)  # marks the target of a fault that a capacity cuts


class Envelope(NamedTuple):
    message: Record
    to: Actor  # in a set network it has no kind of process, and its identity may be ANY
    sender: Actor | None
    connection: int = 0

    def is_for(self, actor: Actor) -> bool:
        return self.to in (actor, Actor(None, actor.identity), Actor(None, ANY))

    def has_ends(self, to: object, sender: object) -> bool:
        is_to = to is ANY or self.to.identity in (ANY, to)
        return is_to and (sender is ANY or self.sender.identity == sender)


def store(spec: Spec, state: State, envelopes: list[Envelope]) -> State:
    """The state in which the network has these messages. Raises Fault beyond a capacity."""
    if spec.network in ORDERED:
        network = Map()
        for envelope in envelopes:
            channel = (envelope.sender, envelope.to)
            network[channel] = (*network.get(channel, ()), envelope)
        size = max(map(len, network.values()), default=0)
    else:
        network = frozenset(envelopes) if spec.network == "set" else make_bag(envelopes)
        size = len(network)
    ensure(spec.capacity is None or size <= evaluate_global(spec, spec.capacity))
    for t in spec.messages.values():
        if t.capacity and spec.network == "set":
            count = sum(envelope.message.name == t.name for envelope in network)
            ensure(count <= evaluate_global(spec, t.capacity))
    return state.updated(NETWORK, network)


def list_receivers(spec: Spec, message: str, to: object = ANY) -> list[Actor]:
    processes = dict.fromkeys(handler.scope.process for handler in spec.list_handlers(message))
    actors = [actor for process in processes for actor in list_actors(process)]
    return [actor for actor in actors if to in (ANY, actor.identity)]


def send(
    spec: Spec, state: State, message: Record, to: object, sender: Actor | None, on=None
) -> State:
    receivers = list_receivers(spec, message.name, to)
    ensure(receivers or to is ANY, Misfit)
    if spec.network == "set":
        receivers = [Actor(None, to)]
    if spec.network not in ORDERED and message.name not in spec.signed:
        sender = None
    new = [Envelope(message, receiver, sender) for receiver in receivers]
    if spec.network == "tcp":
        new = [
            x._replace(connection=connections.choose_connection(state, sender, x.to)) for x in new
        ]
        if on is not None:
            known = [x for x in new if on <= connections.get_end(state, sender, x.to).current]
            new = [x._replace(connection=on) for x in known]
        new = [x for x in new if not connections.get_end(state, sender, x.to).is_away]
        is_lost = partial(connections.has_stopped, state)
        new = [x for x in new if connections.dials(sender, x.to) or not is_lost(x.to)]
        new = [x for x in new if x.connection == connections.get_end(state, sender, x.to).working]
    state = _mark(state, state.get(FORGED, frozenset()).difference(new))
    return store(spec, state, list_envelopes(state) + new)


def forge(spec: Spec, state: State, message: Record, to: object, sender: Actor) -> State:
    """Adds a message to a set network, whether or not there is room."""
    envelope = Envelope(message, Actor(None, to), sender if message.name in spec.signed else None)
    if envelope in state[NETWORK]:
        return state
    if _matters_for_progress(spec, message.name):
        state = _mark(state, state.get(FORGED, frozenset()) | {envelope})
    return state.updated(NETWORK, state[NETWORK] | {envelope})


def _matters_for_progress(spec: Spec, message: str) -> bool:
    is_always_over = any(p.condition == ("literal", True) for p in spec.list_properties("terminal"))
    has_claims = spec.list_properties("liveness", "recoverable") or spec.abstract
    return bool(spec.list_handlers(message) and (has_claims or not is_always_over))


def _mark(state: State, forged: frozenset) -> State:
    rest = Map({key: x for key, x in state.items() if key != FORGED})
    return rest.updated(FORGED, forged) if forged else rest


def is_forged(state: State, envelope: Envelope) -> bool:
    return envelope in state.get(FORGED, ())


def has_room(spec: Spec, state: State) -> bool:
    with suppress(Fault):
        return bool(store(spec, state, list_envelopes(state)))
    return False


def list_deliverable(spec: Spec, state: State) -> list[Envelope]:
    if spec.network == "fifo":
        return [channel[0] for channel in state[NETWORK].values()]
    if spec.network == "tcp":
        backwards = reversed(list_envelopes(state))
        return list({(x.sender, x.to, x.connection): x for x in backwards}.values())
    return list(dict.fromkeys(list_envelopes(state)))


def take(spec: Spec, state: State, envelope: Envelope) -> State:
    if spec.network == "set":
        return state
    envelopes = list_envelopes(state)
    envelopes.remove(envelope)
    return store(spec, state, envelopes)


def bind_message(handler: Action, envelope: Envelope, env: Environment) -> Environment:
    header = handler.header
    env = env.bind(zip([field.name for field in header.fields], envelope.message.fields.values()))
    env = env.bind({CONNECTION: envelope.connection})
    return env.bind({header.sender: envelope.sender.identity}) if header.sender else env


def remove_discarded(spec: Spec, state: State) -> State:
    if spec.network != "set" or not state[NETWORK]:
        return state
    kept = [envelope for envelope in state[NETWORK] if not _is_discarded(spec, state, envelope)]
    state = _mark(state, state.get(FORGED, frozenset()).intersection(kept))
    return state.updated(NETWORK, frozenset(kept))


def _is_discarded(spec: Spec, state: State, envelope: Envelope) -> bool:
    match spec.list_handlers(envelope.message.name):
        case [Action(body=[("discard", condition), *_]) as handler]:
            receivers = list_receivers(spec, envelope.message.name, envelope.to.identity)
            inside = [Environment(handler.scope, state, actor) for actor in receivers]
            answers = [bind_message(handler, envelope, env).evaluate(condition) for env in inside]
            return all(answers)
    return False


def list_forgeries(spec: Spec, state: State) -> Iterator[tuple[Record, Actor]]:
    """Each message that a Byzantine process can send, with that process."""
    for process in spec.processes.values():
        for actor in state.get(("byzantine", process.name), ()):
            for name in dict.fromkeys(name for _, name, *_ in list_sends(process)):
                for message in list_values(spec.messages[name], Environment(spec.top)):
                    yield message, actor
