"""What a spec leaves open and a cluster needs: when to try spontaneous actions, the sizes of sorts,
how to serve clients.

`impl/<protocol>/__init__.py` defines it as `PROTOCOL`; a spec without such a package gets the
defaults.
"""

from __future__ import annotations

import importlib.util
from collections.abc import Callable, Iterable
from dataclasses import field
from random import Random
from typing import TYPE_CHECKING, Any, NamedTuple

from spectrace.base.fast_dataclass import dataclass
from spectrace.conformance.records.clients import Entries

if TYPE_CHECKING:
    from spectrace.core.typed.values import Value
    from spectrace.engines.python.node import CompiledProcess, CompiledProcesses

COMMAND_BYTES = 1000  # the longest command of a client
COMMANDS = 1 << (8 * COMMAND_BYTES + 8)  # the size of a sort whose values are commands
SESSIONS = 10_000  # client sessions that a replica remembers


class Snapshot(NamedTuple):
    """The variables of a node, and the latest pulses of its peers by their identities."""

    state: dict[str, Any]
    pulses: dict[Any, Any]


@dataclass(frozen=True)
class Timer:
    """When a node tries an action.

    `low`, `high`: bounds in seconds of the random delay.  The delay restarts after each attempt,
    and after each action or handler named in `resets`.
    `eager`: no delay; the action is tried after every step.
    `each`: the action is tried once for each value of its parameters, instead of until one value
    succeeds.
    `given`: computes parameters from the variables of the node, the identities of its process, and
    a random source.  It returns a list if the action is to be tried several times.
    `unless`: a failure detector.  It gets the current snapshot, the identity of the node, and the
    snapshot of the previous attempt (None at first).  The action is skipped if it returns true.
    Safety must not depend on it.
    """

    low: float = 0.05
    high: float = 0.15
    resets: tuple[str, ...] = ()
    eager: bool = False
    each: bool = False
    given: (
        Callable[[dict[str, Any], tuple[Any, ...], Random], dict[str, Any] | list[dict[str, Any]]]
        | None
    ) = None
    unless: Callable[[Snapshot, Any, Snapshot | None], bool] | None = None


EAGER = Timer(eager=True)


@dataclass(frozen=True)
class Service:
    """How a protocol replicates the commands of clients.

    `action`, `param`: the action that accepts a command, and its parameter, whose type is the sort
    `sort`.
    `ready`: can a node with these variables and this identity accept a command now?
    `committed`: the committed commands after the first n, in order; None stands for an entry
    without a command.
    `replica`: the process that executes commands, if it is not the one that accepts them.
    """

    action: str
    param: str
    sort: str
    ready: Callable[[dict[str, Value], Value], bool]
    committed: Callable[[dict[str, Value], int], list[Value]]
    replica: str | None = None

    def accepts(self, process: CompiledProcess) -> bool:
        """Do nodes of this process accept commands?"""
        return self.action in process.spontaneous

    def executes(self, process: CompiledProcess) -> bool:
        """Do nodes of this process execute commands and answer clients?"""
        return process.name == self.replica if self.replica else self.accepts(process)

    def described(self, processes: Iterable[CompiledProcess]) -> dict[str, Any] | None:
        """The service as data for a record; None if `committed` is not an `Entries`."""
        entries = self.committed
        if not isinstance(entries, Entries):
            return None
        executes = next(p.name for p in processes if self.executes(p))
        where = {"log": entries.log, "until": entries.until, "part": entries.part}
        return {"process": executes, "param": self.param, **where, "sessions": SESSIONS}


@dataclass(frozen=True)
class Operation:
    """Something that the nodes of `process` do for their users, as their steps show it.

    It begins with an action or handler named in `begins`, and is over after the first step with a
    `result`, which is computed from the variables of the node (None: not over).

    | family | operations | result |
    |---|---|---|
    | atomic commit | `commit`, once in a run | "committed" or "aborted" |
    | locks | `acquire`, `release` | True |
    | registers | `read`, `write` | the value |
    """

    process: str
    begins: tuple[str, ...]
    result: Callable[[dict[str, Any]], Any]


@dataclass(frozen=True)
class Protocol:
    """What a cluster needs to know of a protocol besides its spec.

    `timers`: by action name; other actions use `default`.
    `sizes`: values of sorts and parameters for a run, which override the instance.  A value may be
    a function of the number of nodes; it is called with None if the instance decides that number.
    `service`: how clients are served.
    `instead`: if the spec cannot serve clients, a hint that says why and what to run instead.
    `compared_as`: the shipped spec of the same protocol that serves clients.  Comparisons use it
    instead of this one.  `reliable`: messages are sent again until they arrive, also in a set
    network.  For specs that send each message only once.  `lossy_alone`: ignore `reliable` in
    simulated runs without clients, so that a seed gives the same run as in earlier versions.
    `operations`: what nodes do for their users, where clients are processes of the spec.  Timers
    begin them.
    `clients`: the sort or parameter that says how many clients there are, if they are processes of
    the spec.
    `leads`: is a node with these variables and this identity a leader?  Called for nodes of every
    process.  None: the leaders are the nodes that accept commands (`Service.ready`).
    `pulse`: the content of a node's heartbeats to its peers: a short summary of its variables, in
    numbers and strings.  `together`: processes whose nodes are peers of each other.  Otherwise the
    peers of a node are those of its own process.  `one_machine`: processes of which every machine
    runs one node, in comparisons.
    `replaces_leader`: timers after which a node tries to replace the leader.  Comparisons give all
    protocols the same bounds.  `fails`: the action that a node takes when it stops in a comparison,
    where the spec itself reports failures.
    `complete`: a hook that fills in the fields that depend on the compiled spec.
    """

    timers: dict[str, Timer] = field(default_factory=dict)
    default: Timer = Timer()
    sizes: dict[str, Any] = field(default_factory=dict)
    service: Service | None = None
    instead: str | None = None
    pulse: Callable[[dict[str, Any]], Any] | None = None
    together: tuple[str, ...] = ()
    reliable: bool = False
    lossy_alone: bool = False
    operations: dict[str, Operation] = field(default_factory=dict)
    clients: str | None = None
    leads: Callable[[dict[str, Any], Any], bool] | None = None
    one_machine: tuple[str, ...] = ()
    replaces_leader: tuple[str, ...] = ()
    fails: str | None = None
    complete: Callable[[Protocol, CompiledProcesses], Protocol] | None = None
    compared_as: str | None = None

    def timer(self, action: str) -> Timer:
        return self.timers.get(action, self.default)

    def needs_client(self, action: str) -> bool:
        """Does this action run only when a client sends a command?"""
        return self.service is not None and action == self.service.action


def protocol_of(name: str) -> Protocol:
    """`PROTOCOL` of `protocols/<name>.py`, or the defaults."""
    if not name.isidentifier():
        return Protocol()
    # In earlier releases, users put the packages of their own protocols into the second one.
    for package in ("spectrace_impl.protocols", "spectrace.impl"):
        if importlib.util.find_spec(f"{package}.{name}") is not None:
            protocol = getattr(importlib.import_module(f"{package}.{name}"), "PROTOCOL", None)
            return protocol if isinstance(protocol, Protocol) else Protocol()
    return Protocol()
