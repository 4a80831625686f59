"""Folds the configurations that differ only in one client, and unfolds them again (clients.py).

A client's *cells* are its entries in the queues and counters of the connections, and the ids of its
messages. So are its entries in the private variables (client_steps.py).

A server's crash resets its variables for all clients at once. The alternatives keep the old entries
until the crash reaches their client. Only a lenient search restores these, for the steps before it.

All clients share the budget of `disconnect`. So each alternative says how many more breaks it needs
than the first, and the state counts those of the first ones.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache, cached_property
from typing import Any

from spectrace.core.interface.runtime import replace
from spectrace.core.interface.spec import Map, State, Value, assigned_variables, types
from spectrace.logs.compiled.connections import (
    NUMBER,
    ConnectedMachine,
    load,
    read_working,
    store,
)
from spectrace.logs.compiled.restarts import CONTACTS, PENDING
from spectrace.logs.spec.client_steps import END, Client, ClientSteps
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.streams import Ids, read_ids, with_ids
from spectrace.logs.validation.configs import Config

Cell = tuple[Any, ...]  # a variable, and the keys of an entry
Guide = dict[tuple[int, Client], Hashable]  # the key of the cells after the event at a position


@dataclass(frozen=True, slots=True)
class Alternative:
    """One content of a client's cells. Those with equal keys allow the same lines."""

    key: Hashable
    breaks: int
    values: list[Value] = field(compare=False)
    ids: Ids = field(compare=False)
    is_connected: bool = field(compare=False)  # a server has a socket to it
    queued: frozenset[str] = field(compare=False)  # the kinds of message in flight, and END
    history: Any = field(compare=False)  # (position, key, earlier history), or None


class ClientCells:
    def __init__(
        self,
        rules: SpecRules,
        steps: ClientSteps,
        identify: Callable[[Config], Hashable],
        is_lenient: bool,
    ) -> None:
        assert isinstance(rules.machine, ConnectedMachine)
        self._machine = rules.machine
        self._instance = instance = rules.instance
        self._steps = steps
        self._is_lenient = is_lenient
        self.visible: set[str] = set()  # variables in which the alternatives must not differ
        self._servers = {name: steps.find_resetting(name) for name in steps.private}
        self._identify = identify
        self._networks = rules.machine.list_networks()
        self._counters = [
            tuple(x.split()) for x in instance.vars if instance.vars[x].hidden == "connection"
        ]
        breaks = (assigned_variables(x.body) for x in instance.actions if x.kind == "disconnect")
        self._budget = next((x for x in next(breaks, ()) if instance.vars[x].hidden == "fault"), "")
        # Unless something reads the numbers of connections, only their distances matter.
        self._spec_reads_numbers = instance.model.reads_numbers or instance.model.reads_connections
        self._numbers_matter = (
            self._spec_reads_numbers
            or any(NUMBER in (*call.args, *call.named) for call in rules.calls())
            or any(NUMBER in fields for fields in rules.binding.message.values())
        )
        self._list_cells = cache(self._list_cells)  # type: ignore[method-assign]

    def _list_cells(
        self, client: Client
    ) -> dict[Cell, tuple[tuple[str, str], tuple[Value, Value]] | None]:
        """Each cell, with the kinds and identities of its end. A variable of the spec has none."""
        own = [name for name, kind in self._steps.private.items() if kind == client.kind]
        cells: dict[Cell, Any] = {(name, client.identity): None for name in own}
        variables = [
            (" ".join(x), x[1:]) for x in self._counters if x[0] not in (PENDING, CONTACTS)
        ]
        variables += [(var, kinds) for kinds, var in self._networks.items()]
        for kinds, ends in self._list_ends(client):
            for way in (kinds, ends), (kinds[::-1], ends[::-1]):
                cells |= {(var, *way[1]): way for var, x in variables if x == way[0]}
        return cells

    def _list_ends(self, client: Client) -> Iterator[tuple[tuple[str, str], tuple[Value, Value]]]:
        """The kinds and identities of each server and this client."""
        for counter, server, kind in self._counters:
            if counter == PENDING and kind == client.kind:
                for x in self._steps.list_clients(server):
                    yield (server, kind), (x.identity, client.identity)

    def awaits_crash(self, state: State, client: Client) -> bool:
        return bool(self.list_pending(state, client))

    def list_pending(self, state: State, client: Client) -> dict[Cell, int]:
        """The crashes that have yet to reach a client, by the cell that counts them."""
        cells = ((" ".join((PENDING, *kinds)), *ends) for kinds, ends in self._list_ends(client))
        return {(name, x, y): n for name, x, y in cells if (n := state[name][x][y])}

    def list_resets(self, client: Client, pending: Iterable[Cell]) -> dict[Cell, Value]:
        """The private entries that these crashes reset, with their first values."""
        servers = {server for _, server, _ in pending}
        names = (name for name, server in self._servers.items() if server in servers)
        cells = [
            cell for name in names if (cell := (name, client.identity)) in self._list_cells(client)
        ]
        return {(name, key): load(self._steps.start[name], [key]) for name, key in cells}

    def list_contacted(self, before: Config, states: list[State], all_of: bool) -> Iterator[Client]:
        """The clients that a server has sent to or closed. Unless `all_of`, they need a socket."""
        known = read_alternatives(before)
        for counter in (x for x in self._counters if x[0] == CONTACTS):
            old = before.state[name := " ".join(counter)]
            for server, row in (x for state in states for x in state[name].items()):
                changed = () if row is old[server] else row.items() - old[server].items()
                pending = before.state[" ".join((PENDING, *counter[1:]))][server]
                for client in (Client(counter[2], x) for x, _ in sorted(changed)):
                    is_connected = any(x.is_connected for x in known.get(client, ()))
                    if all_of or (is_connected and not pending[client.identity]):
                        yield client

    def list_involved(self, before: Config, states: list[State]) -> Iterator[Client]:
        """The clients for which a server's silent handler matters, on the way to these states."""

        budget = self._instance.vars.get(self._budget)
        may_break = budget and types.is_member(before.state[budget.name] + 1, budget.type)

        def may_arrive(client: Client, name: str) -> bool:
            is_queued = any(name in x.queued for x in read_alternatives(before).get(client, ()))
            return is_queued or bool(may_break and name == END)

        return self._steps.list_involved([before.state, *states], may_arrive)

    def unfold(self, config: Config, clients: list[Client]) -> list[Config]:
        """A configuration for each combination of the alternatives of some clients."""
        configs = [config]
        for client in clients:
            if alternatives := read_alternatives(config).get(client):
                configs = [self._write(x, client, y) for x in configs for y in alternatives]
        budget = self._instance.vars.get(self._budget)
        return [
            x for x in configs if not budget or types.is_member(x.state[budget.name], budget.type)
        ]

    def _write(self, config: Config, client: Client, chosen: Alternative) -> Config:
        """Of the alternatives, only the history of the chosen one stays, for `fold`."""
        values = dict(zip(self._list_cells(client), chosen.values))
        if not self._is_lenient:
            values |= self.list_resets(client, self.list_pending(config.state, client))
        state = write_cells(config.state, values)
        if chosen.breaks:
            state[self._budget] += chosen.breaks
        ids = read_ids(config.in_flight)
        others = {x: y for x, y in ids.items() if x[:3] not in self._list_cells(client)}
        in_flight = (
            with_ids(config.in_flight, others | chosen.ids)
            if ids or chosen.ids
            else config.in_flight
        )
        alternatives = read_alternatives(config).set(client, (replace(chosen, key=None, breaks=0),))
        return replace(config, state=state, in_flight=in_flight, alternatives=alternatives)

    def _read(self, config: Config, client: Client, position: int) -> Alternative:
        state, cells = config.state, self._list_cells(client)
        values: list[Value] = [load(state[name], keys) for name, *keys in cells]
        ids = {x: y for x, y in read_ids(config.in_flight).items() if x[:3] in cells}
        key: Hashable = tuple(values), frozenset(ids.items())
        if not self._numbers_matter:
            zero = {cell: read_working(state, *end) for cell, end in cells.items() if end}
            relative = [
                _shift(x, zero[cell]) if cell in zero else x for cell, x in zip(cells, values)
            ]
            streams = ((x[:3], x.connection - zero[x[:3]], y) for x, y in ids.items())
            key = tuple(relative), frozenset(streams)
        is_connected = any(self._machine.has_socket(state, *x) for x in self._list_ends(client))
        earlier = read_alternatives(config).get(client)
        history = position, key, earlier[0].history if earlier else None
        queues = (x for cell, x in zip(cells, values) if cell[0] in self._networks.values())
        queued = frozenset(message.name for queue in queues for message in queue)
        if any(self._machine.has_unseen_end(state, *x) for x in self._list_ends(client)):
            queued |= {END}
        breaks = state.get(self._budget, 0)
        return Alternative(key, breaks, values, ids, is_connected, queued, history)

    def fold(
        self, configs: list[Config], client: Client, position: int, guide: Guide | None
    ) -> list[Config]:
        """Merges those that differ only in a client. A guide leaves one alternative to each."""
        groups = defaultdict[Hashable, list[tuple[Alternative, Config]]](list)
        read = [(self._read(config, client, position), config) for config in configs]
        for found, config in sorted(read, key=lambda x: (x[0].breaks, sum(x[1].used))):
            if guide and guide.get((position, client), found.key) != found.key:
                continue
            # With the same cells and breaks in all of them, the rest is what tells them apart.
            rest = self._write(config, client, replace(read[0][0], breaks=-found.breaks))
            # A server's step can read its own counter, whichever client is in the focus.
            ends = self._list_ends(client) if self._spec_reads_numbers else ()
            seen = tuple(self._machine.read_used(config.state, *x) for x in ends)
            cells = zip(self._list_cells(client), found.values)
            shown = tuple(value for cell, value in cells if cell[0] in self.visible)
            groups[self._identify(rest), seen, shown].append((found, config))
        return [_merge(x if guide is None else x[:1], client) for x in groups.values()]

    def join(self, configs: list[Config]) -> list[Config]:
        """Merges those that differ only in clients, and forgets which alternatives go together.

        A line with two clients in its focus can tie their alternatives, which `fold` then keeps
        apart for good. The result allows more than the configurations did, so it can only reject.
        """
        groups: dict[Hashable, Config] = {}
        for config in sorted(configs, key=lambda x: x.state.get(self._budget, 0)):
            ids = read_ids(config.in_flight)
            others = {x: y for x, y in ids.items() if x.var not in self._own_variables}
            state = config.state | dict.fromkeys(self._own_variables)
            in_flight = with_ids(config.in_flight, others) if ids else config.in_flight
            key = self._identify(
                replace(config, state=state, in_flight=in_flight, alternatives=None)
            )
            groups[key] = self._add_alternatives(groups[key], config) if key in groups else config
        return list(groups.values())

    @cached_property
    def _own_variables(self) -> set[str]:
        """Those that consist of cells, and that no step reads for a client outside the focus."""
        clients = (next(iter(self._steps.list_clients(x))) for x in self._steps.kinds)
        names = {self._budget, *(cell[0] for x in clients for cell in self._list_cells(x))}
        return names - self._machine.list_used_counters() if self._spec_reads_numbers else names

    def _add_alternatives(self, config: Config, other: Config) -> Config:
        """If the other has needed more breaks, they count for one client in which it differs."""
        extra = other.state.get(self._budget, 0) - config.state.get(self._budget, 0)
        joined, added = dict(read_alternatives(config)), read_alternatives(other)
        for client in joined | dict(added):
            if joined.get(client) is added.get(client):
                continue
            old = joined.get(client) or [replace(self._read(config, client, 0), breaks=0)]
            new = added.get(client) or [replace(self._read(other, client, 0), breaks=0)]
            if all(x.key != new[0].key for x in old):
                new, extra = [replace(x, breaks=x.breaks + extra) for x in new], 0
            joined[client] = _keep_cheapest([*old, *new])
        used = tuple(map(min, config.used, other.used))
        return replace(config, used=used, alternatives=Map(joined))


def read_alternatives(config: Config) -> Map:
    return config.alternatives or Map()


def _merge(group: list[tuple[Alternative, Config]], client: Client) -> Config:
    """The first configuration of the group has the fewest breaks."""
    first, config = group[0]
    cheapest = _keep_cheapest([replace(x, breaks=x.breaks - first.breaks) for x, _ in group])
    used = tuple(map(min, zip(*(x.used for _, x in group))))
    alternatives = read_alternatives(config).set(client, cheapest)
    return replace(config, used=used, alternatives=alternatives)


def _keep_cheapest(alternatives: list[Alternative]) -> tuple[Alternative, ...]:
    cheapest: dict[Hashable, Alternative] = {}
    for x in sorted(alternatives, key=lambda x: x.breaks):
        cheapest.setdefault(x.key, x)
    return tuple(cheapest.values())


def make_guide(config: Config) -> Guide:
    """The way to the first alternative of each client."""
    guide: Guide = {}
    for client, alternatives in read_alternatives(config).items():
        history = alternatives[0].history
        while history:
            position, key, history = history
            guide[position, client] = key
    return guide


def write_cells(state: State, values: dict[Cell, Value]) -> State:
    state = dict(state)
    for (name, *keys), value in values.items():
        if load(state[name], keys) is not value:  # a copy of a map costs as much as its size
            state[name] = store(state[name], keys, value)
    return state


def _shift(value: Value, zero: int) -> Hashable:
    """A counter, a set of connections or a queue, with the numbers counted from `zero`."""
    if isinstance(value, frozenset):
        return frozenset(x - zero for x in value)
    if isinstance(value, tuple):
        return tuple((x.name, x.values[:-3], x.values[-3] - zero) for x in value)
    return value if isinstance(value, bool) else value - zero
