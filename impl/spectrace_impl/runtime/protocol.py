"""The settings that a cluster needs and a spec leaves open: timers, sizes, and client service.

A spec says which steps are possible, but not when a node takes them. run_file.py reads that from
the file NAME.run.toml beside the spec into a `Protocol` (docs/reference/run-settings.md). Clients
are served in one of three ways:

    `service`      the spec replicates a log, which carries the commands of a key-value store
    `interface`    the settings declare requests that trigger the spec's own actions
    `operations`   the clients are processes of the spec, whose operations are only measured

A *pulse* is a heartbeat that nodes send beside the spec's messages, for failure detectors.
*Comparisons* are the runs of `spectrace compare`, which measures several protocols.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import field, replace
from functools import cached_property
from random import Random
from typing import TYPE_CHECKING, Any, NamedTuple

from spectrace.core.interface.commands import parse_duration
from spectrace.core.interface.runtime import dataclass
from spectrace_impl.records.clients import SESSIONS, Entries
from spectrace_impl.records.versions import UNBOUNDED as UNBOUNDED
from spectrace_impl.records.versions import PowerOfTwo

if TYPE_CHECKING:
    from spectrace.core.interface.spec import Value
    from spectrace_impl.expressions import Expression, State
    from spectrace_impl.requests.interface import Interface
    from spectrace_impl.runtime.compiled import CompiledProcess, CompiledProcesses

NEVER = 1e9  # seconds
MIN_INTERVAL = 1e-6  # seconds between events that repeat; below it, simulated time hardly advances
TAIL_FACTOR = 30  # an exponential delay is practically never so many times its mean
COMMAND_BYTES = 16_000  # the longest command of a client
COMMANDS = PowerOfTwo(1 << (8 * COMMAND_BYTES + 8))  # the size of a sort whose values are commands
MAX_DATA = 200 << 20  # bytes of a real node's durable variables at which writes are refused


class Delay(NamedTuple):
    """A random time in seconds. An exponential one has the mean `high / TAIL_FACTOR`."""

    low: float
    high: float
    is_exponential: bool = False

    def draw(self, rng: Random) -> float:
        if self.is_exponential:
            return min(self.high, rng.expovariate(TAIL_FACTOR / self.high))
        return rng.uniform(self.low, self.high)


class Snapshot(NamedTuple):
    """The variables of a node, its peers' latest pulses by their identities, and the parameters."""

    state: dict[str, Any]
    pulses: dict[Any, Any]
    sizes: Mapping[str, Any]


@dataclass(frozen=True)
class Timer:
    """When a node tries an action."""

    # Bounds of the random delay, in seconds. The delay restarts after each attempt.
    low: float = 0.05
    high: float = 0.15
    # Actions and handlers that also restart the delay.
    resets: tuple[str, ...] = ()
    # No delay: the action is tried after every step.
    eager: bool = False
    # Try the action once for each value of its parameters, not just until one succeeds.
    each: bool = False
    # Computes parameters from the node's variables, the identities of its process, and a random
    # source. Returns a list if the action is to be tried several times.
    given: (
        Callable[[dict[str, Any], tuple[Any, ...], Random], dict[str, Any] | list[dict[str, Any]]]
        | None
    ) = None
    # A failure detector; the action is skipped if it returns true. It gets the current snapshot,
    # the identity of the node, and the snapshot of the previous attempt (None at first). Safety
    # must not depend on it.
    unless: Callable[[Snapshot, Any, Snapshot | None], bool] | None = None
    # Like `given`, from the snapshot of `unless`, the node's identity and those of its process.
    choose: Callable[[Snapshot, Any, tuple[Any, ...]], list[dict[str, Any]]] | None = None
    # The most delays by which it puts off an attempt that `unless` allows (backoff.py).
    backoff: int = 0
    # Does a step named in `resets` count? It gets that name, and the variables after the step.
    resets_if: Callable[[str, dict[str, Any]], bool] = lambda name, state: True
    # The same from the settings, for some of these steps.
    conditions: Mapping[str, Expression] = field(default_factory=dict)
    # The parameters for each value of which the action has its own timer (argument_timers.py).
    per: tuple[str, ...] = ()
    # Has the user chosen the delay? If not, the exploration gives the action any pace.
    is_stated: bool = True
    # Is the delay exponential? Otherwise it is uniform.
    is_exponential: bool = False
    # Computes the delay in seconds, within the bounds, from the node's variables and identity.
    computed: Callable[[dict[str, Any], Any], float] | None = None
    # Does it run only while its action is enabled? A computed one does, also with another delay.
    waits_until_enabled: bool = False
    # Does its backoff also follow the time of answers?
    is_patient: bool = False

    def with_delay(self, delay: Delay) -> Timer:
        """The same timer with another delay."""
        return replace(self, **delay._asdict(), computed=None, eager=False, is_stated=True)

    def is_reset_by(
        self, step: str, before: State, after: dict[str, Any], me: Any, bind: Callable[[], State]
    ) -> bool:
        """bind: returns the names that the step binds. Raises EvaluationError."""
        if step not in self.resets or not self.resets_if(step, after):
            return False
        condition = self.conditions.get(step)
        return not condition or bool(condition(after, me, {"before": before, **bind()}))

    def draw(self, rng: Random, state: dict[str, Any], me: Any) -> float:
        """The next delay of a node. Raises EvaluationError."""
        if self.computed:
            return self.computed(state, me)
        return self._delay.draw(rng)

    @cached_property
    def _delay(self) -> Delay:
        return Delay(self.low, self.high, self.is_exponential)


EAGER = Timer(eager=True)


@dataclass(frozen=True)
class Service:
    """How a protocol replicates the commands of clients."""

    # The action that accepts a command.
    action: str
    # Its parameter.
    param: str
    # The type of that parameter.
    sort: str
    # Can a node with these variables and this identity accept a command now?
    ready: Callable[[dict[str, Value], Value], bool]
    # The committed commands after the first n, in order; None is an entry without a command.
    committed: Callable[[dict[str, Value], int], list[Value]]
    # The process that executes commands, if it is not the one that accepts them.
    replica: str | None = None

    def accepts(self, process: CompiledProcess) -> bool:
        """Do nodes of this process accept commands?"""
        return self.action in process.spontaneous

    def executes(self, process: CompiledProcess) -> bool:
        """Do nodes of this process execute commands and answer clients?"""
        return process.name == self.replica if self.replica else self.accepts(process)

    def describe(self, processes: Iterable[CompiledProcess]) -> dict[str, Any] | None:
        """The service as data for a record; None if the spec's `decided` says it all."""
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
    """What a cluster needs to know about a protocol besides its spec."""

    # By action name; other actions use `default`.
    timers: dict[str, Timer] = field(default_factory=dict)
    default: Timer = Timer(is_stated=False)
    # Values of sorts and parameters, which override the instance. A value may be a function of the
    # number of nodes; it is called with None if the instance decides that number.
    sizes: dict[str, Any] = field(default_factory=dict)
    # The sizes that are unbounded, unless the instance switches something off with 0.
    unbounded_unless_zero: tuple[str, ...] = ()
    # How clients are served.
    service: Service | None = None
    # If the spec cannot serve clients, a hint that says why and what to run instead.
    instead: str | None = None
    # The content of a node's heartbeats: a short summary of its variables, in numbers and strings.
    pulse: Callable[[dict[str, Any]], Any] | None = None
    # Processes whose nodes are peers of each other. Otherwise a node's peers are those of its own
    # process.
    together: tuple[str, ...] = ()
    # Resend messages until they arrive, also in a set network. For specs that send each message
    # only once.
    reliable: bool = False
    # Ignore `reliable` in simulated runs without clients.
    lossy_alone: bool = False
    # What nodes do for their users, if clients are processes of the spec. Timers begin them.
    operations: dict[str, Operation] = field(default_factory=dict)
    # The sort or parameter that counts the clients, if they are processes of the spec.
    clients: str | None = None
    # Is a node with these variables and this identity a leader? Called for nodes of every process.
    # By default the leaders are the nodes that accept commands (`Service.ready`).
    leads: Callable[[dict[str, Any], Any], bool] | None = None
    # In comparisons, every machine runs one node of each of these processes.
    one_machine: tuple[str, ...] = ()
    # Timers after which a node tries to replace the leader. Comparisons give all protocols the same
    # bounds.
    replaces_leader: tuple[str, ...] = ()
    # Processes whose nodes may be replaced by empty ones, once the others have committed a request.
    replaceable: tuple[str, ...] = ()
    # The action that a node takes when it stops in a comparison, if the spec itself reports
    # failures.
    fails: str | None = None
    # A hook that fills in the fields that depend on the compiled spec.
    complete: Callable[[Protocol, CompiledProcesses], Protocol] | None = None
    # The shipped spec of the same protocol that serves clients. Comparisons use it instead.
    compared_as: str | None = None
    # Messages that make their predecessor needless. In a network that may lose messages, a real
    # node sends only the last of several in a row.
    cumulative: tuple[str, ...] = ()
    # The spec's own requests.
    interface: Interface | None = None
    # The name of its failure detector.
    detector: str | None = None
    # Why it need not recover from faults, if it blocks by design.
    may_block: str | None = None
    # The keys of the file that only a simulation uses, which network_file.py reads.
    network_keys: tuple[str, ...] = ()

    def timer(self, action: str) -> Timer:
        return self.timers.get(action, self.default)

    def states_times(self, duration: float) -> bool:
        """Has the user chosen a delay that can expire within this time?"""
        timers = [self.default, *self.timers.values()]
        return any(x.is_stated and not x.eager and x.low <= duration for x in timers)

    def needs_client(self, action: str) -> bool:
        """Does this action run only when a client sends a command?"""
        if self.interface:
            return self.interface.calls(action)
        return self.service is not None and action == self.service.action

    def is_timed(self, action: str) -> bool:
        """Does a node try this action after a delay?"""
        return not self.timer(action).eager and not self.needs_client(action)


def find_named(step: str, names: Container[str]) -> str | None:
    """The name that stands for a step: its own, or else "on Job" for the handler "on Job#2"."""
    return next((name for name in (step, step.partition("#")[0]) if name in names), None)


def parse_delay(text: str) -> Delay:
    """Reads `50ms`, `50ms..100ms`, `never`, or `~50ms` with that mean. Raises UsageError."""
    if text == "never":
        return Delay(NEVER, NEVER)
    if text.startswith("~"):
        return Delay(0.0, min(NEVER, TAIL_FACTOR * parse_duration(text[1:])), is_exponential=True)
    low, dots, high = text.partition("..")
    return Delay(parse_time(low) if dots else parse_duration(low), parse_duration(high or text))


def parse_time(text: str) -> float:
    """Like `parse_duration`, but the time may be zero."""
    return 0.0 if re.fullmatch(r"0+(\.0+)?(us|ms|s)?", text.strip()) else parse_duration(text)
