"""Typical implementation bugs, injected into the simulated runtime on purpose: `--bug NAME`.

Each bug is a subclass of the part that it breaks; the rest of the runtime does not know of it.
They test the checks of a run: the spec that follows it, the validation of its record, the
properties, and the linearizability of the answers to clients. tests/impl/test_bugs.py says which
check finds which bug.

These are the parts, and the methods that the bugs override:

    Simulator        The disks, timers and network. A step of a node is a `Ready`. `_take` begins
                     to sync its `persist`, and holds it in `node.writing` meanwhile. `_complete`
                     then updates `node.disk` and sends the messages. `_arrive` hands a message to
                     its node, `_crash` picks a node for `crash`, and `_expire` fires a timer.
    Core             The variables of one node. `_run` evaluates an action in a state, and `_apply`
                     adopts the outcome. `e` is the received message, if there is one.
    StateMachine     The key-value store. `apply` skips repeated commands, and calls `_execute`.
    Replica          A node's copy of the store. `request` takes a client's command, and `advance`
                     executes the entries of the log that were newly committed.
    SimulatedClient  A client of the store.
"""

from __future__ import annotations

import re
from collections import deque
from dataclasses import replace
from functools import cached_property
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.spec import ir
from spectrace_impl.runtime.compiled import CompiledProcesses, LocalStep
from spectrace_impl.runtime.core import Core, Ready, SpecFault
from spectrace_impl.runtime.plan import Envelope
from spectrace_impl.runtime.simulation.clients import LEASE_TIME, SimulatedClient
from spectrace_impl.runtime.simulation.simulator import SimulatedNode, Simulator
from spectrace_impl.runtime.store.kv import Command, Replica, StateMachine

# probabilities of bugs that do not always occur
HIGH_PROBABILITY = 0.3
LOW_PROBABILITY = 0.03

# the disk


class UnsyncedVariable(Simulator):
    """One durable variable is never written again after the first time."""

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        before = node.disk or {}
        super()._complete(node, ready, send)
        name = min(self.plan.process(node.address).durable, default=None)
        if node.disk and name in before:
            node.disk = {**node.disk, name: before[name]}


class LostWrite(Simulator):
    """The disk reports a sync that has not happened."""

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        before = node.disk
        super()._complete(node, ready, send)
        if before is not None and self.rng.random() < HIGH_PROBABILITY:
            node.disk = before


class SentBeforeSync(Simulator):
    """Messages leave before the step is synced."""

    def _take(self, node: SimulatedNode, ready: Ready, work: bool = True) -> None:
        for e in ready.send:
            self.send(e)
        super()._take(node, ready, work)

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        super()._complete(node, ready, False)


class TornWrite(Simulator):
    """After a crash, half of a transaction is on disk."""

    def _crash(self) -> None:
        # The crash is put off until some node is writing several variables. `crash` takes that node
        # instead of the one that was picked, and only the first variable reaches its disk.
        if any(n.writing and len(n.writing.persist) > 1 for n in self.nodes.values()):
            super()._crash()
        else:
            self.after(0.0005, self._crash)

    def crash(self, node: SimulatedNode) -> None:
        torn = next(
            (n for n in self.nodes.values() if n.writing and len(n.writing.persist) > 1), node
        )
        half = sorted(torn.writing.persist.items())[:1] if torn.writing else []
        torn.writing = None
        super().crash(torn)
        torn.disk = {**(torn.disk or {}), **dict(half)}


class OldSnapshot(Simulator):
    """A node restarts from an old copy of its disk."""

    @cached_property
    def copies(self) -> dict[str, deque[dict[str, Any] | None]]:
        return {name: deque(maxlen=4) for name in self.nodes}

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        super()._complete(node, ready, send)
        if ready.persist:
            self.copies[node.address.name].append(node.disk)

    def start(self, node: SimulatedNode) -> None:
        if node.disk is not None:
            node.disk = self.copies[node.address.name][0]
        super().start(node)


class KeptAcrossCrash(Simulator):
    """Volatile variables survive a crash."""

    @cached_property
    def memory(self) -> dict[str, dict[str, Any]]:
        return {}

    def crash(self, node: SimulatedNode) -> None:
        self.memory[node.address.name] = node.core.state if node.core else {}
        super().crash(node)

    def start(self, node: SimulatedNode) -> None:
        super().start(node)
        old = self.memory.get(node.address.name, {})
        if node.core and old:
            durable = node.core.process.durable
            node.core.state = {v: x if v in durable else old[v] for v, x in node.core.state.items()}


# the network


def alter(x: Any) -> Any:
    """A different number or bool; any other value is returned unchanged."""
    if isinstance(x, bool):
        return not x
    return x + 1 if isinstance(x, int) else x


class AlteredMessage(Simulator):
    """A field of a message changes in transit."""

    def _arrive(self, e: Envelope) -> None:
        at = self.rng.randrange(len(e.fields)) if e.fields else 0
        if e.source != e.target and self.rng.random() < LOW_PROBABILITY:
            e = replace(
                e, fields=(*e.fields[:at], *map(alter, e.fields[at : at + 1]), *e.fields[at + 1 :])
            )
        super()._arrive(e)


class WrongNode(Simulator):
    """A message arrives at the wrong node."""

    def _arrive(self, e: Envelope) -> None:
        kind = self.plan.addresses[e.target].process
        others = [
            a.name
            for a in self.plan.addresses.values()
            if a.process == kind and a.name not in (e.target, e.source)
        ]
        if others and self.rng.random() < LOW_PROBABILITY:
            e = replace(e, target=self.rng.choice(others))
        super()._arrive(e)


class VoteCountedTwice(Simulator):
    """A message is handled twice, the second time as if another node had sent it."""

    def _arrive(self, e: Envelope) -> None:
        super()._arrive(e)
        kind = self.plan.addresses[e.source].process
        others = [
            a
            for a in self.plan.addresses.values()
            if a.process == kind and a.name not in (e.target, e.source)
        ]
        if others and self.rng.random() < HIGH_PROBABILITY:
            a = self.rng.choice(others)
            super()._arrive(replace(e, source=a.name, sender=a.party))


class DeliveredTwice(Simulator):
    """A reliable network delivers a message twice."""

    def _arrive(self, e: Envelope) -> None:
        super()._arrive(e)
        if self.plan.reliable and self.rng.random() < LOW_PROBABILITY:
            self.after(self.network.delay(e), super()._arrive, e)


class Overtaken(Simulator):
    """A fifo network delivers the newest message first."""

    def __init__(self, *args: Any, **keywords: Any) -> None:
        super().__init__(*args, **keywords)
        self.network.head = -1


# steps


class Interleaved(Core):
    """Two handlers run concurrently, and the second overwrites the first one's changes."""

    # The state before the node's previous step, from which a handler sometimes starts.
    before: dict[str, Any] | None = None

    def _run(self, action: Any, state: Any, params: Any, e: Envelope | None) -> Ready | None:
        stale = (
            self.before
            if e is not None and self.before is not None and self.rng.random() < HIGH_PROBABILITY
            else state
        )
        now = self.state
        ready = super()._run(action, stale, params, e)
        self.before = now if ready is not None and now else self.before
        return ready


class HalfAStep(Core):
    """A handler stops early: it has sent its messages, but one variable is not assigned."""

    def _apply(self, action: Any, outcome: LocalStep, params: Any, e: Envelope | None) -> Ready:
        changed = [v for v, x in outcome.state.items() if self.state.get(v, x) != x]
        if e is not None and len(changed) > 1 and self.rng.random() < HIGH_PROBABILITY:
            outcome = replace(
                outcome, state={**outcome.state, changed[-1]: self.state[changed[-1]]}
            )
        return super()._apply(action, outcome, params, e)


class FalseGuard(Simulator):
    """A timer runs an action although its `require` is false."""

    def _expire(self, node: SimulatedNode, name: str, number: int, *arguments: Any) -> None:
        core = node.core
        if core is None or node.writing or self.rng.random() > HIGH_PROBABILITY:
            super()._expire(node, name, number, *arguments)
            return
        action = self.unguarded.processes[core.process.name].spontaneous[name]
        try:
            params = next(iter(action.assignments(self.rng, {}, core._candidates)))
            ready = core._run(action, core.state, params, None)
        except SpecFault, StopIteration:
            ready = None
        if ready is not None:
            self._take(node, replace(ready, action=core.process.spontaneous[name]))
        self._arm(node, name, *arguments)

    @cached_property
    def unguarded(self) -> CompiledProcesses:
        """The processes, compiled without the `require` statements at the top level of their
        actions."""
        instance = self.plan.nodes.instance
        actions = [
            replace(a, body=tuple(s for s in a.body if not isinstance(s, ir.Require)))
            for a in instance.actions
        ]
        return CompiledProcesses(replace(instance, actions=tuple(actions)))


# the store


class DuplicateCommand(StateMachine):
    """A repeated command is executed again."""

    def apply(self, c: Command) -> Any:
        return self._execute(c)


class ForgottenSession(StateMachine):
    """The store remembers only the latest session."""

    def apply(self, c: Command) -> Any:
        self.sessions = {s: x for s, x in self.sessions.items() if s == c.session}
        return super().apply(c)


class TornTransaction(StateMachine):
    """Only the first write of a transaction is executed."""

    def _execute(self, c: Command) -> Any:
        # The arguments of a `txn` are its conditions and its operations, such as `["put", key,
        # value]`. Each write after the first is turned into a read.
        if c.op == "txn" and self.pairs.keys():
            writes = [i for i, x in enumerate(c.args[1]) if x[0] == "put"][1:]
            c = replace(
                c,
                args=(
                    c.args[0],
                    [["get", x[1]] if i in writes else x for i, x in enumerate(c.args[1])],
                ),
            )
        return super()._execute(c)


class Unfenced(StateMachine):
    """The store ignores fencing tokens."""

    def _execute(self, c: Command) -> Any:
        # The clients write the key "count" under a lock (clients.py). The conditions of that
        # transaction test the lock's token, and are dropped here.
        if c.op == "txn" and any(x[0] == "put" and x[1] == "count" for x in c.args[1]):
            c = replace(c, args=([], c.args[1]))
        return super()._execute(c)


class StaleRead(Replica):
    """A leader answers reads from its own replica, even if it has been deposed."""

    def request(self, core: Core, c: Command, answer: Any) -> Ready | bool:
        if c.op == "get" and self.ready(core):
            answer(self.machine.pairs.get(*c.args))
            return True
        return super().request(core, c, answer)


class EarlyAnswer(Replica):
    """A leader answers as soon as a command is in its own log."""

    def request(self, core: Core, c: Command, answer: Any) -> Ready | bool:
        accepted = super().request(core, c, answer)
        if isinstance(accepted, Ready) and (c.session, c.number) in self.waiting:
            del self.waiting[c.session, c.number]
            guess = StateMachine()
            guess.pairs = dict(self.machine.pairs)
            answer(guess.apply(c))
        return accepted


class OutOfOrder(Replica):
    """Entries that are committed together are executed in reverse order."""

    def advance(self, state: dict[str, Any]) -> None:
        service = self.service
        self.service = replace(
            service, committed=lambda state, after: service.committed(state, after)[::-1]
        )
        super().advance(state)
        self.service = service


class SkippedEntry(Replica):
    """The last of several entries that are committed together is not executed."""

    def advance(self, state: dict[str, Any]) -> None:
        service = self.service
        entries = service.committed(state, self.applied) if self.executes else []
        if len(entries) > 1:
            self.service = replace(service, committed=lambda state, after: entries[:-1])
        super().advance(state)
        self.applied += len(entries) > 1
        self.service = service


# clients


def count_jumps(client: SimulatedClient) -> float:
    """How many times a client's clock has jumped: once a second, staggered between clients."""
    return (client.simulation.now + 0.3 * client.simulation.clients.index(client)) // 1.0


class ClockBackwards(SimulatedClient):
    """A clock is set back while its client holds a lease."""

    def clock(self) -> float:
        return super().clock() - 2 * LEASE_TIME * count_jumps(self)


class ClockForwards(SimulatedClient):
    """A clock is set forward while its client waits for the end of a lease."""

    def clock(self) -> float:
        return super().clock() + 2 * LEASE_TIME * count_jumps(self)


class NewNumber(SimulatedClient):
    """A retry uses a new session name, so the store takes it for a new command."""

    tries = 0

    def command(self) -> Command:
        self.tries += 1
        return replace(super().command(), session=f"{self.name}/{self.tries}")


PARTS = (
    UnsyncedVariable,
    LostWrite,
    SentBeforeSync,
    TornWrite,
    OldSnapshot,
    KeptAcrossCrash,
    AlteredMessage,
    WrongNode,
    VoteCountedTwice,
    DeliveredTwice,
    Overtaken,
    Interleaved,
    HalfAStep,
    FalseGuard,
    DuplicateCommand,
    ForgottenSession,
    TornTransaction,
    Unfenced,
    StaleRead,
    EarlyAnswer,
    OutOfOrder,
    SkippedEntry,
    ClockBackwards,
    ClockForwards,
    NewNumber,
)
# The names that `--bug` takes are the class names in snake case.
BUGS: dict[str, type[Any]] = {
    re.sub(r"(?<=.)(?=[A-Z])", "_", part.__name__).lower(): part for part in PARTS
}


def needs_store(bug: str | None) -> bool:
    """Is it a bug of the store, or of its clients?"""
    return bug is not None and not issubclass(BUGS[bug], Simulator | Core)


def simulator_class(bug: str | None) -> type[Simulator]:
    """The simulator with a bug (None: without one). Raises UsageError."""
    if bug is None:
        return Simulator
    if bug not in BUGS:
        raise UsageError(
            f"--bug {bug}: there is no such bug",
            suggest_name(bug, BUGS) or f"there are {', '.join(BUGS)}",
        )
    part = BUGS[bug]
    if issubclass(part, Simulator):
        return part
    if issubclass(part, StateMachine):
        # A part is installed through the `make_` attribute of its owner. A state machine belongs to
        # a replica, and all other parts to the simulator.
        part = type("Buggy", (Replica,), {"make_machine": part})
    factories = {Core: "make_core", Replica: "make_replica", SimulatedClient: "make_client"}
    factory = next(name for base, name in factories.items() if issubclass(part, base))
    return type("Buggy", (Simulator,), {factory: part})
