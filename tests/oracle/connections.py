"""The connections of `network tcp`: what each end knows, and what a break does.

The state has an `End` for each process and peer that have had a broken connection.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from itertools import count
from typing import NamedTuple

from oracle.expressions import NETWORK, Environment, State, list_actors
from oracle.model import Action, Actor, Process, Spec
from oracle.syntax import Fairness, Field, Header, Node
from oracle.values import Map

REPLYING = "replying"  # during a handler, the state has the envelope of its message here


class End(NamedTuple):
    working: int = 0  # the connection that is not broken
    current: int = 0  # the one over which the process sends
    unnoticed: int = 0  # the oldest for which it has not run `on disconnect`
    proven: int = 0  # the newest that a receipt has shown to be open, if a peer can fail
    over: frozenset = frozenset()  # the later ones that it has closed or run that handler for
    is_down: bool = False  # may this server refuse the client?
    has_talked: bool = False  # has this server or its client received anything, if that can matter?
    is_away: bool = False  # has this server restarted on connection 0, and received nothing since?


def dials(client: Actor, server: Actor) -> bool:
    return server.process.name in client.process.dials


def get_end(state: State, actor: Actor, peer: Actor) -> End:
    return End(*state.get(("end", actor, peer), ()))


def set_end(state: State, actor: Actor, peer: Actor, **changes) -> State:
    end = get_end(state, actor, peer)._replace(**changes)
    rest = {key: x for key, x in state.items() if key != ("end", actor, peer)}
    return state.updated(("end", actor, peer), tuple(end)) if any(end) else Map(rest)


def mark_over(state: State, actor: Actor, peer: Actor, connection: int) -> State:
    end = get_end(state, actor, peer)
    over = end.over | {connection}
    unnoticed = next(n for n in count(end.unnoticed) if n not in over)
    return set_end(state, actor, peer, unnoticed=unnoticed, over=over - set(range(unnoticed)))


def give_up(state: State, actor: Actor, peer: Actor, connection: int) -> State:
    state = mark_over(state, actor, peer, connection)
    return state if dials(peer, actor) else move_to(state, actor, peer, connection + 1)


def move_to(state: State, actor: Actor, peer: Actor, connection: int) -> State:
    is_newer = connection > get_end(state, actor, peer).current
    return set_end(state, actor, peer, current=connection) if is_newer else state


def receive(state: State, actor: Actor, peer: Actor, connection: int) -> State:
    if dials(actor, peer) or dials(peer, actor):
        kinds = [(kind, x.process.name) for kind in ("crash", "stop") for x in (actor, peer)]
        if any(key in state for key in (*kinds, ("disconnect", None))):
            ends = (peer, actor) if dials(actor, peer) else (actor, peer)
            state = set_end(state, *ends, has_talked=True)
        state = set_end(state, actor, peer, is_down=False, is_away=False)
        return move_to(state, actor, peer, connection)
    for one, other in (actor, peer), (peer, actor):
        can_fail = any((kind, one.process.name) in state for kind in ("crash", "stop"))
        if can_fail and connection > get_end(state, one, other).proven:
            state = set_end(state, one, other, proven=connection)
    return move_to(state, actor, peer, connection)


def has_delivered(state: State, server: Actor, client: Actor, connection: int) -> bool:
    end = get_end(state, server, client)
    return end.has_talked and connection <= end.current


def choose_connection(state: State, sender: Actor, receiver: Actor) -> int:
    received = state.get(REPLYING)
    if received and received.sender == receiver and not dials(sender, receiver):
        return received.connection
    return get_end(state, sender, receiver).current


def close(env: Environment, named: Node | None, numbered: Node | None) -> State:
    state, actor = env.state, env.actor
    if named in (None, ("name", "connection")):
        peer, number = state[REPLYING].sender, state[REPLYING].connection
    else:
        peer = env.find_actor(named)
        number = env.evaluate(numbered) if numbered else get_end(state, actor, peer).current
    end = get_end(state, actor, peer)
    if peer == actor or number in end.over or not end.unnoticed <= number <= end.current:
        return state
    if end.is_away:
        return state
    state = _drop(state, peer, actor, number)
    if number == end.working:
        if get_end(state, peer, actor).is_down:
            state = mark_over(_drop(state, actor, peer, number), peer, actor, number)
        state = _set_working(state, actor, peer, number + 1)
    return give_up(state, actor, peer, number)


@lru_cache(maxsize=16)
def list_closing(spec: Spec) -> list[tuple[Process, Process]]:
    """The kinds of process of which the first closes connections to the second.

    The oracle has no types, so an identity stands for the only kind of process that has any.
    """
    pairs = []
    for process in spec.processes.values():
        bodies = [(x.body, x.header.name) for x in spec.actions if x.scope is process.scope]
        for body, message in [*bodies, (process.restart, None)]:
            for node, _ in process.scope.walk_calls(body):
                if node[0] == "close":
                    pairs.append((process, _find_kind(spec, node[1], message)))
    return pairs


def _find_kind(spec: Spec, named: Node | None, message: str | None) -> Process:
    kinds = spec.processes.values()
    match named:
        case None | ("name", "connection"):
            return next(p for p in kinds if any(x[1] == message for x in list_sends(p)))
        case ("name", name) | ("call", ("name", name), _) if name in spec.processes:
            return spec.processes[name]
    (kind,) = (p for p in kinds if not p.single)
    return kind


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
        for _, name, *_ in list_sends(process):
            pairs += [(process, handler.scope.process) for handler in spec.list_handlers(name)]
        pairs += [(process, spec.processes[name]) for name in process.dials]
    pairs += list_closing(spec)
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


LISTENING = Action(Header("listen", False, [], None, None), [], None, "", [Fairness(False, False)])


def list_listening(spec: Spec, state: State) -> Iterator[tuple[Actor, Actor, State]]:
    """The server and the client of each step that ends refusals, and the next state."""
    for first, second in list_connected(spec):
        for server in (x for x in list_actors(first) if not has_stopped(state, x)):
            for client in list_actors(second):
                if get_end(state, server, client).is_down:
                    yield server, client, (back := set_end(state, server, client, is_down=False))
                    if _list_waiting(
                        state, client, server, n := get_end(state, client, server).working
                    ):
                        failed = _set_working(_drop(back, client, server, n), client, server, n + 1)
                        yield server, client, mark_over(failed, server, client, n)


def has_stopped(state: State, actor: Actor) -> bool:
    return actor in state.get(("stop", actor.process.name), ())


def list_notices(state: State, actor: Actor, kind: Process) -> Iterator[tuple]:
    """The peer and the connection of each break that a process can learn of, and the next state.

    For a refusal, the connection is None.
    """
    for peer in list_actors(kind):
        end = get_end(state, actor, peer)
        ended = [n for n in range(end.unnoticed, end.working) if n not in end.over]
        for number in ended if dials(peer, actor) else ended[:1]:
            if not _list_waiting(state, peer, actor, number):
                yield peer, number, give_up(state, actor, peer, number)
        if get_end(state, peer, actor).is_down and _list_waiting(state, actor, peer, end.working):
            yield peer, None, _drop(state, actor, peer, end.working)


def list_disconnects(spec: Spec, state: State) -> Iterator[tuple[Actor, Actor, int, State]]:
    for first, second in list_connected(spec):
        if first.name > second.name:
            continue
        for one in list_actors(first):
            for other in (x for x in list_actors(second) if x != one):
                working = get_end(state, one, other).working
                for after in _disconnect(state, one, other):
                    yield one, other, working, after
                for number in range(working):
                    for after in _cut_closed(spec, state, [(one, other), (other, one)], [number]):
                        if after != state:
                            yield one, other, number, after


def _disconnect(state: State, one: Actor, other: Actor) -> Iterator[State]:
    if dials(other, one):
        one, other = other, one
    own, opposite = get_end(state, one, other), get_end(state, other, one)
    if not dials(one, other):
        if own.working in (own.current, opposite.current):
            yield from _break(state, one, other)
    elif own.current == own.working and not has_stopped(state, one):
        for after in _break(state, one, other):
            yield after
            is_new = not has_delivered(state, other, one, own.working)
            if is_new and not _list_waiting(after, one, other, own.working):
                yield mark_over(after, other, one, own.working)


def _cut_closed(spec: Spec, state: State, ways: list[tuple], numbers: list[int]) -> list[State]:
    """The states in which the last messages of senders that can close are lost."""
    states = [state]
    for sender, receiver in ways:
        for number in numbers if (sender.process, receiver.process) in list_closing(spec) else ():
            states = [
                x for before in states for x in _lose_suffix(before, sender, receiver, number)
            ]
    return states


def end_process(spec: Spec, state: State, actor: Actor, restarts: bool) -> list[State]:
    """The states after a crash or stop has broken the connections of a process."""
    states = [state]
    kinds = [peer for own, peer in list_connected(spec) if own is actor.process]
    for peer in (peer for kind in kinds for peer in list_actors(kind)):
        ended = list(range(get_end(state, actor, peer).working))
        states = [x for before in states for x in _cut_closed(spec, before, [(actor, peer)], ended)]
        leave = _leave_client if dials(peer, actor) else _leave
        leave = _leave_server if dials(actor, peer) else leave
        states = [after for before in states for after in leave(before, actor, peer, restarts)]
        states = [set_end(x, actor, peer, over=frozenset()) for x in states]
    return states


def _leave_client(state: State, server: Actor, client: Actor, _: bool) -> Iterator[State]:
    n = get_end(state, server, client).working
    can_crash = ("crash", server.process.name) in state
    if get_end(state, client, server).current == n:
        for after in _break(_set_channel(state, client, server, ()), server, client):
            yield set_end(after, server, client, unnoticed=n + 1, is_down=True, is_away=False)
    if not has_delivered(state, server, client, n):
        after = _set_channel(state, client, server, _list_waiting(state, client, server, n))
        after = _drop(after, server, client, n)
        yield set_end(after, server, client, unnoticed=n, is_down=True, is_away=can_crash and not n)


def _leave_server(state: State, client: Actor, server: Actor, restarts: bool) -> Iterator[State]:
    end = get_end(state, client, server)
    n = end.working
    if end.current == n:
        for after in _break(_set_channel(state, server, client, ()), client, server):
            yield set_end(after, client, server, current=n + 1, unnoticed=n + 1)
    if not has_delivered(state, server, client, n):
        waiting = _list_waiting(state, server, client, n) if restarts else ()
        state = _set_channel(state, server, client, waiting)
        yield set_end(_drop(state, client, server, n), client, server, current=n, unnoticed=n)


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
    state = _set_working(state, one, other, number + 1)
    for half in _lose_suffix(state, one, other, number):
        for after in _lose_suffix(half, other, one, number):
            is_refused = dials(one, other) and has_stopped(state, other)
            yield _set_channel(after, one, other, ()) if is_refused else after


def _set_working(state: State, one: Actor, other: Actor, number: int) -> State:
    return set_end(set_end(state, one, other, working=number), other, one, working=number)


def _list_waiting(state: State, sender: Actor, receiver: Actor, number: int) -> tuple:
    return tuple(x for x in state[NETWORK].get((sender, receiver), ()) if x.connection == number)


def _drop(state: State, sender: Actor, receiver: Actor, number: int) -> State:
    return next(_lose_suffix(state, sender, receiver, number))


def _lose_suffix(state: State, sender: Actor, receiver: Actor, number: int) -> Iterator[State]:
    channel = state[NETWORK].get((sender, receiver), ())
    older = [envelope for envelope in channel if envelope.connection < number]
    newer = [envelope for envelope in channel if envelope.connection > number]
    own = [envelope for envelope in channel if envelope.connection == number]
    for kept in range(len(own) + 1):
        yield _set_channel(state, sender, receiver, (*older, *own[:kept], *newer))


def _set_channel(state: State, sender: Actor, receiver: Actor, envelopes: tuple) -> State:
    channels = {**state[NETWORK], (sender, receiver): envelopes}
    return state.updated(NETWORK, Map({ends: x for ends, x in channels.items() if x}))
