"""Builds the `ClusterPlan`: all that is fixed about a cluster before `spectrace run` starts it.

The plan has the compiled processes of the spec, their settings (a `Protocol`, with timers and the
service for clients), the nodes, and who receives which message. The simulator and real nodes work
from the same plan.

Each identity of each `process` becomes a node. Its address is a name, the same in logs, files and
messages: "Acceptor1" if the identity belongs to a sort, "Proposer-0" if it is a number, and "TM"
for a process with a single node.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field
from functools import cached_property, lru_cache
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.runtime import Same, dataclass, replace
from spectrace.core.interface.spec import (
    REFUSED,
    Id,
    Instance,
    Model,
    NetworkKind,
    Rec,
    Value,
    find_declaration,
    render,
    sizes_of,
    types,
    used_sizes,
)
from spectrace_impl.local_instance import bind_local, size_name_of
from spectrace_impl.runtime.compiled import CompiledProcess, CompiledProcesses, name_notice
from spectrace_impl.runtime.network import Network
from spectrace_impl.runtime.protocol import UNBOUNDED, Protocol
from spectrace_impl.runtime.run_file import protocol_for
from spectrace_impl.settings import read_run_file

MAX_NODES = 10_000  # of one kind in a cluster


@dataclass(frozen=True)
class Address:
    """One node of the cluster."""

    name: str
    process: str
    identity: Value

    @cached_property
    def party(self) -> Value:
        """The value that stands for this node as the sender or receiver of a message."""
        return self.process if self.identity is None else self.identity


@dataclass
class Envelope:
    """A message in transit.

    `id` is unique in a run; `clock` is the sender's vector clock at the time of sending. A *notice*
    has no id. It tells its target that a connection to its source is broken, or that it is refused.
    """

    id: str
    source: str
    target: str
    message: str
    fields: tuple[Value, ...]
    sender: Value
    clock: dict[str, int] = field(compare=False)
    refused: int | None = None  # in a refusal, the number that was dialled
    record: Rec | None = field(default=None, init=False, compare=False, repr=False)  # a cache

    def __hash__(self) -> int:
        return hash((self.id, self.source, self.target))

    @property
    def connection(self) -> int:
        """Its number, in a tcp network."""
        number: int = self.fields[-1] if self.refused is None else self.refused
        return number


@dataclass(frozen=True)
class ClusterPlan:
    """The compiled processes of a cluster and the addresses of its nodes."""

    nodes: CompiledProcesses
    protocol: Protocol
    addresses: dict[str, Address]
    by_identity: dict[tuple[str, Value], Address] = field(repr=False)
    _receivers: dict[tuple[str, Value], list[Address]] = field(
        default_factory=dict, repr=False, compare=False
    )
    topology: Network = field(default_factory=Network, repr=False)  # only in a timed simulation

    def process(self, address: Address) -> CompiledProcess:
        return self.nodes.processes[address.process]

    def peers(self, address: Address) -> list[Address]:
        """Returns the nodes that exchange heartbeats with this one, for failure detectors."""
        together = self.protocol.together
        processes = {address.process, *(together if address.process in together else ())}
        return [a for a in self.addresses.values() if a.process in processes and a is not address]

    @property
    def clients(self) -> set[str]:
        """The processes that are clients."""
        return clients_of(self.nodes.instance.model, self.protocol)

    @cached_property
    def network(self) -> str:
        return self.nodes.instance.network

    @cached_property
    def is_tcp(self) -> bool:
        return self.network == NetworkKind.TCP

    @cached_property
    def has_channels(self) -> bool:
        return self.nodes.instance.has_channels

    @cached_property
    def reliable(self) -> bool:
        """Does the network deliver every message, unless a fault of the spec loses it?"""
        return self.network != "set" or self.protocol.reliable

    def list_connected(self, node: str) -> list[str]:
        """The nodes to which it has the connections of a tcp network, perhaps including itself."""
        handlers = self.process(self.addresses[node]).handlers
        peers = (x for x in self.nodes.processes.values() if name_notice(x.name) in handlers)
        return [self.by_identity[x.name, identity].name for x in peers for identity in x.identities]

    def make_notice(self, node: str, peer: str, number: int) -> Envelope:
        """Its fields are the parameters of `on disconnect`."""
        other = self.addresses[peer]
        fields = (number,) if other.identity is None else (other.identity, number)
        return Envelope("", peer, node, name_notice(other.process), fields, other.party, {})

    def make_refusal(self, client: str, server: str, number: int) -> Envelope:
        return replace(self.make_notice(client, server, REFUSED), refused=number)

    def dials(self, client: str, server: str) -> bool:
        kinds = self.addresses[client].process, self.addresses[server].process
        return self.nodes.instance.model.dials(*kinds)

    def name_party(self, process: str, party: Value) -> str:
        """The node of this kind for which a value stands in messages."""
        is_single = self.nodes.instance.model.processes[process].ident is None
        return self.by_identity[process, None if is_single else party].name

    def find_channel(self, e: Envelope) -> tuple[Any, ...]:
        """What the messages have in common that a fifo or tcp network keeps in order."""
        return (e.source, e.target, e.connection) if self.is_tcp else (e.source, e.target)

    def receivers(self, message: str, to: Value) -> list[Address]:
        """The nodes that receive a message, in order."""
        if (known := self._receivers.get((message, to))) is None:
            declared = self.nodes.instance.messages[message]
            known = self._receivers[message, to] = [
                self.by_identity[who] for who in self.nodes.receivers(declared, to)
            ]
        return known

    def record_of(self, e: Envelope) -> Rec:
        """The message as a value of the whole spec: fields, then declared receiver and sender."""
        if e.record:
            return e.record
        m = self.nodes.instance.messages[e.message]
        values = e.fields
        if m.to:
            values += (self.addresses[e.target].party,)
        if m.sender:
            values += (self.addresses[e.source].party,)
        e.record = Rec(e.message, values)
        return e.record

    def describe_limit(self, process: str, action: str, state: Mapping[str, Value]) -> str | None:
        """Describes an integer variable that the action writes and that is at its maximum, if any.

        A node tells this to a client whose command it cannot accept.
        """
        p = self.nodes.processes[process]
        declared = self.nodes.instance.model.vars
        for v in sorted(p.spontaneous[action].writes & p.vars.keys() & declared.keys()):
            t = p.vars[v]
            written = declared[v].cell
            if isinstance(t, types.Int) and isinstance(written, types.Int) and state[v] == t.hi:
                sizes = sorted(used_sizes(written.hi) & self.nodes.instance.sizes.keys())
                if sizes:
                    return (
                        f"{v} has reached its limit, {t.hi}; raise it with "
                        f"{' or '.join(f'-D {n}=...' for n in sizes)}"
                    )
        return None


def _check_node_counts(model: Model, sizes: dict[str, Any]) -> None:
    """Raises UsageError if a size asks for more nodes than one machine can hold."""
    for process in model.processes.values():
        name = size_name_of(process.ident, model)
        count = sizes.get(name) if name else None
        if isinstance(count, int) and count > MAX_NODES:
            raise UsageError(
                f"{name} = {count:,}: a cluster has at most {MAX_NODES:,} nodes of a kind"
            )


def clients_of(model: Model, protocol: Protocol) -> set[str]:
    """Returns the processes that the settings declare to be clients (`client_count`)."""
    return {
        p.name
        for p in model.processes.values()
        if protocol.clients and size_name_of(p.ident, model) == protocol.clients
    }


def sizes_for(
    model: Model, nodes: int | None, protocol: Protocol, clients: int = 0
) -> dict[str, Any]:
    """The sizes of sorts and parameters for a cluster.

    nodes: the number of identities of each process.
    clients: the number for the processes that are clients.
    """
    sizes = {n: v for n, v in protocol.sizes.items() if n in model.params or n in model.sorts}
    sizes |= {n: v(nodes) for n, v in sizes.items() if callable(v)}
    client_processes = clients_of(model, protocol) if clients else set()
    for p in model.processes.values():
        size = size_name_of(p.ident, model)
        count = clients if p.name in client_processes else nodes
        if size and count is not None:
            sizes[size] = count
    return sizes


def make_plan(
    model: Model,
    instance: str | None,
    nodes: int | None,
    overrides: dict[str, Any] | None = None,
    clients: int = 0,
    protocol: Protocol | None = None,
) -> ClusterPlan:
    """Plans a cluster. Raises BindError, TooLarge, NotLocal, UsageError.

    nodes: the number of nodes of each process (None: as in the instance).
    clients: the number of nodes of each client process (0: like the others).
    protocol: the settings (None: those beside the spec).
    """
    protocol = protocol or protocol_for(model, read_run_file(model))
    sizes = {**sizes_for(model, nodes, protocol, clients), **(overrides or {})}
    if names := protocol.unbounded_unless_zero:
        declared = sizes_of(model, find_declaration(model, instance), sizes)
        sizes = dict.fromkeys(filter(declared.get, names), UNBOUNDED) | sizes
    _check_node_counts(model, sizes)
    plan = plan_for(model, protocol, instance, sizes)
    for p in plan.nodes.processes.values():
        if clients and p.name in plan.clients:
            continue
        if nodes is not None and p.identities != (None,) and len(p.identities) != nodes:
            what = f"{p.name} has {len(p.identities)} identities in every such cluster"
            raise UsageError(f"--nodes {nodes}: {what}", "set the sizes with -D NAME=VALUE instead")
    return plan


def plan_for(
    model: Model, protocol: Protocol, instance: str | None, sizes: dict[str, Any]
) -> ClusterPlan:
    """A cluster with the given sizes. Raises BindError, TooLarge, NotLocal."""
    compiled = _compile_processes(Same(bind_local(model, instance, sizes)))
    protocol = protocol.complete(protocol, compiled) if protocol.complete else protocol
    addresses = [
        Address(_name_node(p.name, i), p.name, i)
        for p in compiled.processes.values()
        for i in p.identities
    ]
    return ClusterPlan(
        compiled,
        protocol,
        {a.name: a for a in addresses},
        {(a.process, a.identity): a for a in addresses},
    )


@lru_cache(maxsize=16)
def _compile_processes(instance: Same[Instance]) -> CompiledProcesses:
    """Cached, as runs with many seeds need the same processes."""
    return CompiledProcesses(instance.value)


def _name_node(process: str, identity: Value) -> str:
    if identity is None:
        return process
    if isinstance(identity, Id):
        return f"{process}{identity.index + 1}"
    return f"{process}-{render(identity)}"
