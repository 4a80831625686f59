"""The connections of `network tcp`: what each end knows, and what a break does.

The state has an `End` for each process and peer that have had a broken connection.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

from oracle.expressions import NETWORK, State, list_actors
from oracle.model import Action, Actor, Process, Spec
from oracle.syntax import Fairness, Field, Header, Node
from oracle.values import Map

REPLYING = "replying"  # during a handler, the state has the envelope of its message here


class End(NamedTuple):
    working: int = 0  # the connection that is not broken
    current: int = 0  # the one over which the process sends
    unnoticed: int = 0  # the oldest for which it has not run `on disconnect`
    proven: int = 0  # the newest that a receipt has shown to be open, if the process can fail


def get_end(state: State, actor: Actor, peer: Actor) -> End:
    return End(*state.get(("end", actor, peer), ()))


def set_end(state: State, actor: Actor, peer: Actor, **changes: int) -> State:
    end = get_end(state, actor, peer)._replace(**changes)
    return state.updated(("end", actor, peer), tuple(end)) if any(end) else state


def move_to(state: State, actor: Actor, peer: Actor, connection: int) -> State:
    is_newer = connection > get_end(state, actor, peer).current
    return set_end(state, actor, peer, current=connection) if is_newer else state


def receive(state: State, actor: Actor, peer: Actor, connection: int) -> State:
    for one, other in (actor, peer), (peer, actor):
        can_fail = any((kind, one.process.name) in state for kind in ("crash", "stop"))
        if can_fail and connection > get_end(state, one, other).proven:
            state = set_end(state, one, other, proven=connection)
    return move_to(state, actor, peer, connection)


def choose_connection(state: State, sender: Actor, receiver: Actor) -> int:
    received = state.get(REPLYING)
    if received and received.sender == receiver:
        return received.connection
    return get_end(state, sender, receiver).current


def list_sends(process: Process) -> list[Node]:
    scope = process.scope
    blocks = [process.restart, *(x.body for x in scope.spec.actions if x.scope is scope)]
    return [node for node, _ in scope.walk_calls(blocks) if node[0] == "send"]


def find_peer(action: Action) -> Process | None:
    """The process P if the action is `on disconnect(P)`."""
    header, spec = action.header, action.scope.spec
    if header.is_handler and header.name == "disconnect" and "disconnect" not in spec.messages:
        return spec.processes[header.fields[0].name]
    return None


@lru_cache(maxsize=16)
def list_connected(spec: Spec) -> list[tuple[Process, Process]]:
    """The kinds of process that have connections, in both orders."""
    pairs = [(action.scope.process, peer) for action in spec.actions if (peer := find_peer(action))]
    for process in spec.processes.values():
        for _, name, _, _ in list_sends(process):
            pairs += [(process, handler.scope.process) for handler in spec.list_handlers(name)]
    both = [*pairs, *((q, p) for p, q in pairs)]
    return list(dict.fromkeys(both)) if spec.network == "tcp" else []


@lru_cache(maxsize=16)
def list_missing_handlers(spec: Spec) -> list[Action]:
    declared = [(action.scope.process, find_peer(action)) for action in spec.actions]
    fair = Fairness(False, False)
    return [
        Action(
            Header("disconnect", True, [Field(q.name, None)], None, fair), [], p.scope, "", [fair]
        )
        for p, q in list_connected(spec)
        if (p, q) not in declared
    ]


def list_notices(state: State, actor: Actor, kind: Process) -> Iterator[tuple[Actor, int, State]]:
    """The peer and the connection of each break that a process can learn of, and the next state."""
    for peer in list_actors(kind):
        end = get_end(state, actor, peer)
        waiting = [envelope.connection for envelope in state[NETWORK].get((peer, actor), ())]
        if end.unnoticed < end.working and end.unnoticed not in waiting:
            told = set_end(state, actor, peer, unnoticed=end.unnoticed + 1)
            yield peer, end.unnoticed, move_to(told, actor, peer, end.unnoticed + 1)


def list_disconnects(spec: Spec, state: State) -> Iterator[tuple[Actor, Actor, int, State]]:
    for first, second in list_connected(spec):
        if first.name > second.name:
            continue
        for one in list_actors(first):
            for other in list_actors(second):
                ends = get_end(state, one, other), get_end(state, other, one)
                if one != other and any(end.current == end.working for end in ends):
                    for after in _break(state, one, other):
                        yield one, other, ends[0].working, after


def end_process(spec: Spec, state: State, actor: Actor, restarts: bool) -> list[State]:
    """The states after a crash or stop has broken the connections of a process."""
    states = [state]
    kinds = [peer for own, peer in list_connected(spec) if own is actor.process]
    for peer in (peer for kind in kinds for peer in list_actors(kind)):
        states = [after for before in states for after in _leave(before, actor, peer, restarts)]
    return states


def _leave(state: State, actor: Actor, peer: Actor, restarts: bool) -> Iterator[State]:
    end = get_end(state, actor, peer)
    for after in _break(_set_channel(state, peer, actor, ()), actor, peer):
        yield set_end(after, actor, peer, current=end.working + 1, unnoticed=end.working + 1)
    for new in range(end.current, end.working + 1):
        if new > end.proven:  # it has had no socket
            inbound = state[NETWORK].get((peer, actor), ()) if restarts else ()
            waiting = tuple(x for x in inbound if x.connection == end.working)
            after = _set_channel(state, peer, actor, waiting)
            outbound = [x for x in after[NETWORK].get((actor, peer), ()) if x.connection < new]
            after = _set_channel(after, actor, peer, tuple(outbound))
            yield set_end(after, actor, peer, current=new, unnoticed=new)


def _break(state: State, one: Actor, other: Actor) -> Iterator[State]:
    number = get_end(state, one, other).working
    state = set_end(set_end(state, one, other, working=number + 1), other, one, working=number + 1)
    for half in _lose_suffix(state, one, other, number):
        yield from _lose_suffix(half, other, one, number)


def _lose_suffix(state: State, sender: Actor, receiver: Actor, number: int) -> Iterator[State]:
    channel = state[NETWORK].get((sender, receiver), ())
    others = [envelope for envelope in channel if envelope.connection != number]
    own = [envelope for envelope in channel if envelope.connection == number]
    for kept in range(len(own) + 1):
        yield _set_channel(state, sender, receiver, (*others, *own[:kept]))


def _set_channel(state: State, sender: Actor, receiver: Actor, envelopes: tuple) -> State:
    channels = {**state[NETWORK], (sender, receiver): envelopes}
    return state.updated(NETWORK, Map({ends: x for ends, x in channels.items() if x}))
