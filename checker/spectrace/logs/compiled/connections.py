"""The steps of an instance with `network tcp`, and what its text says about its connections.

core/spec/typed/connections.py describes the queues and counters that are read here.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import product
from typing import NamedTuple

from spectrace.core.models.machine import Action
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.connections import BROKEN, DOWN, LOSS, USED, get_connection
from spectrace.core.spec.typed.model import CONNECTION, NetworkKind
from spectrace.core.spec.typed.traversal import assigned_variables, statements
from spectrace.core.spec.typed.uses import walk_with_definitions
from spectrace.core.spec.typed.values import Rec, Value
from spectrace.logs.compiled.steps import CompiledMachine

NUMBER = ir.base_name(CONNECTION)  # the parameter of a break or its handler
INFERRED_PARAMETERS = (NUMBER, LOSS)

Kinds = tuple[str, ...]  # two kinds of process


class Stream(NamedTuple):
    """One direction of one connection. `var` is the network's variable that has its messages."""

    var: str
    sender: Value
    receiver: Value
    connection: int

    def read(self, state: State) -> list[Rec]:
        queue = state[self.var][self.sender][self.receiver]
        return [x for x in queue if get_connection(x) == self.connection]


class ConnectedMachine(CompiledMachine):
    """The machine for a caller that knows about connections."""

    networks = (*CompiledMachine.networks, NetworkKind.TCP)

    def find_stream(self, message: Rec) -> Stream:
        *_, receiver, sender = message.values
        var = self.instance.messages[message.name].var
        return Stream(var, sender, receiver, get_connection(message))

    def group_messages(self, state: State) -> dict[Stream, list[Rec]]:
        """The messages in flight."""
        streams: dict[Stream, list[Rec]] = {}
        for var in dict.fromkeys(x.var for x in self.instance.messages.values()):
            for queue in (queue for row in state[var].values() for queue in row.values()):
                for message in queue:
                    streams.setdefault(self.find_stream(message), []).append(message)
        return streams

    def list_networks(self) -> dict[Kinds, str]:
        """The variable of the network, by the kinds of its senders and its receivers."""
        model = self.instance.model
        return {
            (min(senders), model.handlers[name][0]): self.instance.messages[name].var
            for name, senders in model.senders.items()
        }

    def list_ends(self, action: Action, given: Mapping[str, Value]) -> Iterator[tuple[Value, ...]]:
        """The pairs of identities for a break or its handler that agree with its arguments."""
        counters = self.variables[" ".join((BROKEN, *action.origin.ends))]
        assert isinstance(counters, types.MapOf) and isinstance(counters.val, types.MapOf)
        domains = []
        for name, t in zip(self.name_ends(action), (counters.key, counters.val.key), strict=True):
            if name in given:
                domains.append([given[name]] if types.is_member(given[name], t) else [])
            else:
                domains.append(list(types.values(t)))
        return product(*domains)

    def list_numbers(self, action: Action, ends: tuple[Value, ...], state: State) -> list[int]:
        """The connections that a break or its handler can be about, perhaps after a break."""
        kinds, model = action.origin.ends, self.instance.model
        working = read_working(state, kinds, ends)
        if action.kind == "disconnect":
            ways = (kinds, ends), (kinds[::-1], ends[::-1])
            queues = (self._read_queue(state, *way) for way in ways if way[0] in model.closing)
            return sorted({working, *(get_connection(x) for queue in queues for x in queue)})
        oldest, finished = self.instance.read_finished(state, kinds, *ends)
        if model.dials(kinds[1], kinds[0]):
            return [n for n in range(oldest, working + 1) if n not in finished]
        return [oldest]

    def _read_queue(self, state: State, kinds: Kinds, ends: tuple[Value, ...]) -> tuple[Rec, ...]:
        var = self.list_networks().get(kinds)
        return state[var][ends[0]][ends[1]] if var else ()

    def find_refusable(
        self, action: Action, ends: tuple[Value, ...], state: State
    ) -> Stream | None:
        """The messages that a refusal would drop; None if the handler cannot run for one now."""
        kinds = action.origin.ends
        down = state.get(" ".join((DOWN, *kinds[::-1])))
        var = self.list_networks().get(kinds) if down and down[ends[1]][ends[0]] else None
        stream = Stream(var, ends[0], ends[1], read_working(state, kinds, ends)) if var else None
        return stream if stream and action.kind == "handler" and stream.read(state) else None

    def make_arguments(
        self, action: Action, ends: tuple[Value, ...], number: int
    ) -> dict[str, Value]:
        """The arguments of a break or its handler."""
        named = zip(self.name_ends(action), ends, strict=True)
        return {name: x for name, x in named if name} | {NUMBER: number}

    def name_ends(self, action: Action) -> list[str]:
        """The parameter for each end, or "" for a single process."""
        names = (ir.base_name(name) for name, _ in action.origin.params)
        processes = self.instance.model.processes
        kinds = action.origin.ends or action.origin.listening
        return [next(names) if processes[kind].ident else "" for kind in kinds]

    def read_used(self, state: State, kinds: Kinds, ends: tuple[Value, ...]) -> int:
        return int(state[" ".join((USED, *kinds))][ends[0]][ends[1]])

    def list_used_counters(self) -> set[str]:
        return {name for name in self.variables if name.startswith(f"{USED} ")}

    def list_ended(self, action: Action) -> list[Kinds]:
        """The kinds of process between which a step may end a connection."""
        names = (x.split() for x in assigned_variables(action.origin.body))
        return [tuple(kinds) for name, *kinds in names if name == BROKEN and kinds]

    def has_socket(self, state: State, kinds: Kinds, ends: tuple[Value, ...]) -> bool:
        """May a server have a connection to a client that it can send on, or close?"""
        oldest, _ = self.instance.read_finished(state, kinds, *ends)
        return oldest <= self.read_used(state, kinds, ends)

    def has_unseen_end(self, state: State, kinds: Kinds, ends: tuple[Value, ...]) -> bool:
        """Has a server yet to learn that one of its connections to a client has ended?"""
        oldest, finished = self.instance.read_finished(state, kinds, *ends)
        return any(n not in finished for n in range(oldest, read_working(state, kinds, ends)))

    def list_contents(self, action: Action) -> list[types.Type]:
        """The types of the declared fields of the message that a step receives, if it does."""
        receive = action.origin.receive
        fields = types.children(self.instance.messages[receive.message].payload) if receive else ()
        return list(fields)[:-1]

    def try_arrivals(
        self, action: Action, state: State, client: tuple[str, Value]
    ) -> Iterator[list[tuple[State, list[Rec]] | None]]:
        """Runs a single server's handler for the end of connection 0, or for each message on it.

        Yields the next states and the sent messages of each trial, with None for an error.
        """
        kind, identity = client
        server, receive = action.process, action.origin.receive
        trials: list[tuple[State, Rec | None]] = []
        if receive:
            declared = self.instance.messages[receive.message]
            for content in product(*map(types.values, self.list_contents(action))):
                message = Rec(receive.message, (*content, 0, server, identity))
                queues = store(state[declared.var], [identity, server], (message,))
                trials.append((state | {declared.var: queues}, message))
        else:
            broken = f"{BROKEN} {server} {kind}"
            trials.append((state | {broken: store(state[broken], [server, identity], 1)}, None))
        given = {} if receive else self.make_arguments(action, (server, identity), 0)
        for before, received in trials:
            runs = self.compiled.run_all(self.code[id(action.origin)], before, given, received)
            results = (x for _, _, x in runs if not isinstance(x, int))
            yield [x[:2] if isinstance(x, tuple) else None for x in results]

    def reads_other_ends(self) -> bool:
        """Does a step, as one of a ghost may, ask for the connections of another process?"""
        model = self.instance.model
        blocks = [(x.process, x.body) for x in model.actions]
        blocks += [(name, x.on_restart) for name, x in model.processes.items()]
        return any(
            x.process != process or (x.me and getattr(x.me, "name", "") != "self")
            for process, block in blocks
            for x in walk_with_definitions(model, *block)
            if isinstance(x, ir.CurrentConnection)
        )

    def list_initiators(self) -> Iterator[Kinds]:
        """Yields the senders and receivers of messages that may be other than replies.

        A reply takes the connection of its request, whichever breaks its sender has learnt of.
        """
        model = self.instance.model
        for action in model.actions:
            receive = action.receive
            origins = model.senders.get(receive.message, ()) if receive else ()
            for send in (s for s in statements(action.body) if isinstance(s, ir.Send)):
                peer = model.handlers[send.message][0]
                to = send.to.value if isinstance(send.to, ir.Fit) else send.to
                is_back = receive and isinstance(to, ir.Local) and to.name == receive.sender
                is_reply = peer in origins and (is_back or not model.processes[peer].ident)
                if action.process and not is_reply:
                    yield action.process, peer

    def has_network_reads(self) -> bool:
        """Does a step, as the spec writes it, ask what is in flight or enabled?"""
        model = self.instance.model
        blocks = [x.body for x in model.actions] + [x.on_restart for x in model.processes.values()]
        written = [*(s for block in blocks for s in block), *(x.init for x in model.vars.values())]
        nodes = walk_with_definitions(model, *written)
        return any(isinstance(x, ir.Sent | ir.InFlight | ir.Enabled) for x in nodes)


def read_working(state: State, kinds: Kinds, ends: tuple[Value, ...]) -> int:
    """The number of the connection that is not broken."""
    return int(state[" ".join((BROKEN, *kinds))][ends[0]][ends[1]])


def load(whole: Value, keys: list[Value]) -> Value:
    """An entry of nested maps. That of a set says whether the key is in it."""
    if not keys:
        return whole
    return keys[0] in whole if isinstance(whole, frozenset) else load(whole[keys[0]], keys[1:])


def store(whole: Value, keys: list[Value], value: Value) -> Value:
    """A copy with another value for that entry."""
    if not keys:
        return value
    if isinstance(whole, frozenset):
        return whole | {keys[0]} if value else whole - {keys[0]}
    return whole.set(keys[0], store(whole[keys[0]], keys[1:], value))
