"""A discrete-event simulation of a whole cluster in one thread, for `spectrace run --simulate`.

Each node is a `Core`, the same code that executes the spec in a real node, and returns each step as
a `Ready`. The simulator supplies its network, disk and timers as callbacks in a queue that is
ordered by simulated time. All delays and faults are drawn from one seed, so a run can be repeated
byte for byte.

A step occupies its node for its stated cost, and then until the disk has synced the durable
variables that it has changed. Then its messages leave. A crash in between loses the step, or with
the probability `torn` only its messages. In a reliable network (`ClusterPlan.reliable`), messages
that a node had not handled before a crash are delivered again. transport.py has the network.

In a tcp network, peers learn of a crash while the node is down. In the spec it has restarted by
then. So its restart is taken at once, and it only stays away for the length of its outage.

Each completed step goes to the `Shadow`, which takes it in the whole spec and checks the
properties, and to the `Recorder`, which logs it. There are two kinds of clients: `clients` use the
built-in key-value store, and `callers` make the spec's *own requests*, which its settings declare.
The store's answers must be linearizable, and so must the others if the settings name an `object`.

A step arises from a message or an *eager* action, which has no delay (`work`), from a timer
(`_expire`), or from a client (`request`, `call`). It goes to `_take`, waits for the disk if it
must, and takes effect in `_complete`. Each *spontaneous* action, one that receives no message, may
have a timer, or one for each value of some of its parameters, which are then the timer's
*arguments*.

"Fault" has two senses here. `faults` has the rates of simulated crashes, losses and partitions. A
`SpecFault` is an error in evaluating the spec.
"""

from __future__ import annotations

import heapq
import math
import random
from collections import deque
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import pairwise
from typing import Any

from spectrace.core.interface.spec import EvaluationError
from spectrace_impl.records.connections import ForbiddenStep
from spectrace_impl.records.faults import Budgets
from spectrace_impl.records.follower import PropertyFinding
from spectrace_impl.requests.history import LINEARIZABLE, History
from spectrace_impl.requests.interface import Status
from spectrace_impl.requests.pending import Outcome
from spectrace_impl.runtime.compiled import LocalStep
from spectrace_impl.runtime.core import Core, Ready, SpecFault, TimerKey
from spectrace_impl.runtime.network import Outage
from spectrace_impl.runtime.plan import Address, ClusterPlan, Envelope
from spectrace_impl.runtime.protocol import NEVER, Delay, find_named
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.serving import Call, RequestServer, describe_event
from spectrace_impl.runtime.simulation.callers import Caller
from spectrace_impl.runtime.simulation.clients import LockMonitor, SimulatedClient, store_workload
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.measurement import Wait
from spectrace_impl.runtime.simulation.outcome import RunOutcome
from spectrace_impl.runtime.simulation.shadow import Divergence, Shadow
from spectrace_impl.runtime.simulation.store_check import StoreCheck
from spectrace_impl.runtime.simulation.transport import SimulatedNetwork
from spectrace_impl.runtime.store.kv import Command, Replica
from spectrace_impl.runtime.store.locks import Script

RETRY_DELAY = 0.001  # seconds until a busy node is asked again
TIE = 1e-9  # seconds by which rounding may delay an event that is due with a sample
EVENTS_PER_STEP = 20  # a run with more has come to rest, and only its timers go on
OVERLOAD = 0.05  # seconds without a pause, after which a node counts as overloaded
MAX_STEPS = 1000  # steps of one node at one instant; more are a loop of eager actions


@dataclass
class SimulatedNode:
    """A node, its disk and its timers.

    `core` is None while it is down. `writing`: a step that is not synced yet.
    """

    address: Address
    clock_rate: float  # the factor for the delays of its timers, from `--faults drift`
    core: Core | None = None
    disk: dict[str, Any] | None = None  # synced variables
    boots: int = 0
    clock: dict[str, int] = field(default_factory=dict)  # the vector clock of its last synced step
    writing: Ready | None = None
    busy_since: float = 0.0  # it takes steps without a pause between these two times
    busy_until: float = 0.0
    rebooted: tuple[Core, Ready] | None = None  # in a tcp network, while it is down
    undelivered: list[Envelope] = field(default_factory=list)  # messages for the next start
    replica: Replica | None = None  # its copy of the key-value store
    server: RequestServer | None = None  # serves the spec's own requests
    # an action, with its arguments if it has a timer for each → the number of its current timer
    timers: dict[str | TimerKey, int] = field(default_factory=dict)
    # what waits for its disk, each with the number of the node's step after which it is overdue
    waiting: deque[tuple[int, Callable[[], None]]] = field(default_factory=deque)
    # the store's commands that it has not looked at yet; only the first has a place in `waiting`
    commands: deque[Callable[[], None]] = field(default_factory=deque)
    expired_at: dict[int, float] = field(default_factory=dict)  # by the number of a waiting timer
    initial: dict[str, Any] = field(default_factory=dict)  # its variables at the first start
    reacted_at: float = 0.0  # when a message last made it change or send something
    outages: int = 0  # the stated ones that keep it down now
    executed: int = 0  # the most entries of the store's log that it has ever executed
    served_at: float | None = None  # when it last executed a new entry, or completed a request


class Simulator:
    """One simulated run.

    shadow: checks the properties of the spec (None: they are not checked).
    clients: how many clients use the key-value store, each with `workload`.
    """

    # Subclasses and the injected bugs in bugs.py override these.
    make_network = SimulatedNetwork
    make_core = Core
    make_replica = Replica
    make_client = SimulatedClient

    is_hunting = False  # does it look for bugs, so that it need not draw uniformly?
    traced_sizes: dict[str, Any] | None = None  # those of the trace, in a replay

    def __init__(
        self,
        plan: ClusterPlan,
        seed: int,
        faults: FaultRates,
        recorder: Recorder | None = None,
        shadow: Shadow | None = None,
        clients: int = 0,
        workload: Callable[[SimulatedClient], Script] = store_workload,
        spared: Collection[str] = (),
    ) -> None:
        self.plan = plan
        self.faults = faults
        self.recorder = recorder
        self.shadow = shadow
        self.metrics = shadow.metrics if shadow else None
        self.rng = random.Random(seed)
        self.now = 0.0
        self.end = 0.0
        self.number = 0  # a counter that orders simultaneous events, and identifies timers
        # a heap of (time, number, callback, arguments)
        self.queue: list[tuple[float, float, Callable[..., None], tuple[Any, ...]]] = []
        drift = faults.drift
        self.nodes = {
            a.name: SimulatedNode(a, 1 + self.rng.uniform(-drift, drift))
            for a in plan.addresses.values()
        }
        self.network = self.make_network(self, self._arrive)
        costs = plan.topology.costs
        steps = [action.name for action in plan.nodes.instance.model.actions]
        self.costs = {x: costs[key] for x in steps if (key := find_named(x, costs))}
        self.longest_computed = 0.0  # of the delays that timers have computed
        timed = {
            p.name: [(n, plan.protocol.timer(n)) for n in p.spontaneous]
            for p in plan.nodes.processes.values()
        }
        # (process, name of a step) → the actions whose timers that step restarts
        self.resets = {
            (p, by): [n for n, t in timers if by in t.resets and not t.waits_until_enabled]
            for p, timers in timed.items()
            for _, t in timers
            for by in t.resets
        }
        self.outcome = RunOutcome(seed)
        sources = [random.Random(self.rng.getrandbits(64)) for _ in range(clients)]
        named = {f"client{i}": rng for i, rng in enumerate(sources, 1)}
        self.clients: list[SimulatedClient] = []
        self.callers: list[Caller] = []
        self.history: History | None = None
        if interface := plan.protocol.interface:
            self.callers = [Caller(name, self, interface, rng) for name, rng in named.items()]
            self.history = History(interface, plan.nodes.instance.model)
        else:
            self.clients = [self.make_client(n, self, rng, workload) for n, rng in named.items()]
        self.store = StoreCheck(plan) if self.clients else None
        self.monitor = LockMonitor(self.clients, self.report_violation)
        # the leaders at the last leader crash, with their `boots`; cleared when a new one leads
        self.former_leaders: set[tuple[str, int]] = set()
        self.leader_crashed_at = 0.0  # time of that crash
        self.changed_at = 0.0  # when a step other than a restart last changed a variable
        self.changed_by: dict[str, float] = {}  # the same for each action and handler
        # (node, one of the spec's own requests) → how the last one that it took has ended
        self.statuses: dict[tuple[str, str], Status] = {}
        # (node, one of the settings' `operations`) → when the unfinished one began
        self.open_operations: dict[tuple[str, str], float] = {}
        self.spared = spared  # the processes that never crash
        self.withheld: set[str] = set()  # the actions that a recovery does not take

    def spread_faults(self, budgets: Budgets, trial: Simulator, duration: float) -> None:
        """Draws the messages that the instance's faults strike, evenly from the whole run.

        A protocol may send all its messages in the first second, so times would not do. `trial` has
        the same seed and counts the messages; this run equals it up to the first of these faults.
        """
        self.network.budgets = trial.network.budgets = budgets
        trial._play(duration)
        self.network.choose_targets(trial.network)

    def advance(self) -> None:
        """Handles the events up to the time `end`, or until a property is violated."""
        while self.queue and self.queue[0][0] <= self.end and not self.outcome.finding:
            self.now, _, callback, args = heapq.heappop(self.queue)
            callback(*args)

    def advance_until(self, time: float, steps: int) -> None:
        """Like `advance`, but it also ends after so many steps, and notes failures."""
        with self.noting_failures():
            while self.queue and self.queue[0][0] <= time and not self.outcome.has_failed:
                if max(self.outcome.steps, self.number / EVENTS_PER_STEP) >= steps:
                    break
                self.end = self.queue[0][0]
                self.advance()

    def _play(self, duration: float) -> None:
        self.end = duration
        if self.recorder:
            self.recorder.begin(0.0)
        with self.noting_failures():
            for node in self.nodes.values():
                self.start(node)
            self._arm_faults()
            for client in self.clients:
                self.after(0.0, client.begin)
            for caller in self.callers:
                self.after(0.0, caller.begin)
            self.advance()

    @contextmanager
    def noting_failures(self) -> Iterator[None]:
        """Enters a spec fault or a divergence of the block into the outcome and the record."""
        try:
            yield
        except SpecFault as fault:
            self.outcome.fault = fault
        except EvaluationError as fault:  # in `decided` or `leads`
            self.outcome.fault = SpecFault(
                self.plan.nodes.instance.model.name, "a definition", fault
            )
        except (Divergence, ForbiddenStep) as why:
            self.outcome.finding = PropertyFinding("divergence", "the spec", str(why))
        finally:
            if self.outcome.fault:
                self.note("failure", None, reason=str(self.outcome.fault))
            if self.recorder:
                self.recorder.flush()

    def run(self, duration: float, warm_up: float = 0.0) -> RunOutcome:
        """Runs for some simulated seconds, or until a property is violated."""
        if warm_up:
            self.outcome.measured.start = warm_up
            self.after(warm_up, self._end_warm_up)
        self._begin_samples(duration)
        self._play(duration)
        return self.finish()

    def _begin_samples(self, end: float) -> None:
        """A sample follows all events at its time, and takes none of their numbers."""
        if self.shadow and (metrics := self.metrics):
            start = self.outcome.measured.start
            metrics.begin(self.shadow)
            if start:
                heapq.heappush(self.queue, (start + TIE, math.inf, metrics.begin, (self.shadow,)))
            for times in pairwise([start, *metrics.sample_times]):
                at = min(times[1] + TIE, end)
                heapq.heappush(self.queue, (at, math.inf, self._sample, times))

    def _sample(self, previous: float, time: float) -> None:
        if self.metrics and self.shadow:
            self.outcome.sample_times.append(time)
            self.metrics.sample(self.shadow, time - previous)

    def is_warming_up(self) -> bool:
        return self.now < self.outcome.measured.start

    def _end_warm_up(self) -> None:
        self.outcome.measured.restart(self.outcome)
        self._follow_metrics()

    def _follow_metrics(self) -> None:
        elapsed = self.now - self.outcome.measured.start
        if self.shadow and (metrics := self.metrics) and elapsed >= 0:
            metrics.follow(self.shadow, elapsed)
            if metrics.is_done():
                self.end = self.now

    def finish(self) -> RunOutcome:
        self._check_whole_run()
        self.outcome.seconds = min(self.end, self.now) if self.outcome.has_failed else self.end
        operations = (operation for client in self.clients for operation in client.history)
        waits = [Wait(x.invoked, x.returned, x.returned is not None) for x in operations]
        waits += [wait for caller in self.callers for wait in caller.waits]
        if self.former_leaders and not any(map(self.leads, self.nodes.values())):
            self.outcome.measured.add_open_period(self.outcome.seconds - self.leader_crashed_at)
        self.outcome.measured.finish(self.outcome, waits)
        self.outcome.measured.has_stray_leader = bool(self.network.links.stray_leader)
        if self.shadow:
            self.outcome.witnesses = self.shadow.witnesses
        if self.shadow and self.metrics:
            self.outcome.final = self.metrics.measure_final(self.shadow)
            self.outcome.time_to = self.metrics.time_to
            self.outcome.series = self.metrics.series
            self.outcome.omissions += self.metrics.omissions
            self.metrics = None  # a recovery is not measured
        return self.outcome

    def _check_whole_run(self) -> None:
        """Checks the properties that need the complete run."""
        if self.shadow and not self.outcome.finding:
            self.outcome.finding = self.shadow.end()
        if self.outcome.finding:
            return
        if self.history:
            why, self.outcome.omissions = self.history.check()
            if self.callers:
                self.outcome.answered = dict.fromkeys(self.history.interface.requests, False)
                self.outcome.answered |= self.history.answered
            if why:
                self.outcome.finding = PropertyFinding("service", LINEARIZABLE, why)
            return
        if self.store and self.store.mismatch:
            self.outcome.finding = PropertyFinding("service", LINEARIZABLE, self.store.mismatch)

    def report_violation(self, name: str, text: str) -> None:
        """Ends the run because clients saw a guarantee of locks violated.

        That depends on their own clocks, which no step shows, so the record gets a `failure` line.
        """
        if not self.outcome.finding:
            self.outcome.finding = PropertyFinding("service", name, text)
            self.note("failure", None, property=name, reason=f"{name} is violated: {text}")

    def after(self, delay: float, callback: Callable[..., None], *args: Any) -> None:
        """Schedules a call."""
        self.number += 1
        heapq.heappush(self.queue, (self.now + delay, self.number, callback, args))

    def after_about(self, mean: float, callback: Callable[..., None], *args: Any) -> None:
        """Schedules a call after an exponential time."""
        self.after(self.rng.expovariate(1 / mean), callback, *args)

    def cancel(self, *callbacks: Callable[..., None]) -> None:
        self.queue = sorted(event for event in self.queue if event[2] not in callbacks)

    def note(self, event: str, node: str | None, **more: Any) -> None:
        """Counts and records an event that is not a step."""
        self.outcome.counts[event] += 1
        if self.store and event in ("invoke", "return"):
            self.store.note(event, {"node": node, **more})
        if self.recorder:
            self.recorder.line(self.now, node, event, **more)

    # nodes

    def start(self, node: SimulatedNode) -> None:
        """Starts a node, from its disk if it has run before."""
        rebooted, node.rebooted = node.rebooted, None
        node.core, ready = rebooted or self._boot(node)
        node.core.large_choices = self.outcome.large_choices
        node.core.guessed = self.outcome.guessed
        node.core.overflowed = self.outcome.overflowed
        service = self.plan.protocol.service
        node.replica = self.make_replica(service, node.core.process) if service else None
        if interface := self.plan.protocol.interface:
            hooks = partial(self._note_call, node), partial(self._wake_after, node)
            node.server = RequestServer(interface, node.core, *hooks)
        node.initial = node.initial or ready.state
        for envelope in node.undelivered:
            node.core.deliver(envelope)
        node.undelivered = []
        if rebooted:
            self._restart_timers(node, ready)
            self._answer_clients(node, ready)
            self.work(node)
        else:
            self._take(node, ready)
        for name in self.plan.process(node.address).spontaneous:
            self._arm(node, name)

    def _boot(self, node: SimulatedNode) -> tuple[Core, Ready]:
        node.boots += 1
        core = self.make_core(self.plan, node.address, random.Random(self.rng.getrandbits(64)))
        core.large_choices = self.outcome.large_choices
        core.merges_clocks = self.recorder is not None
        core.prefers_extremes = self.is_hunting
        connections = self.network.connections
        numbers = connections.restart(node.address.name) if connections and node.boots > 1 else None
        return core, core.boot(self._stored(node), node.boots, node.clock, numbers)

    def _stored(self, node: SimulatedNode) -> dict[str, Any] | None:
        """The variables for a restart: durable ones from the disk, volatile ones None."""
        if node.disk is None:
            return None
        volatile = [v for v in self.plan.process(node.address).vars if v not in node.disk]
        return {**dict.fromkeys(volatile), **node.disk}

    def work(self, node: SimulatedNode) -> None:
        """Takes all steps of a node that are possible now."""
        for _ in range(MAX_STEPS):
            core = node.core
            if core is None or node.writing or self.outcome.finding:
                return
            ready = core.poll() if core.inbox else None
            if ready is None and core.eager:
                ready = core.attempt_eager(self.withheld)
            if ready is None and node.server:
                ready = node.server.next_step()
            if ready is None:
                return
            self._take(node, ready, work=False)
        self.after(RETRY_DELAY, self.work, node)

    def _take(self, node: SimulatedNode, ready: Ready, work: bool = True) -> None:
        """Pays the cost of a step, persists it, and then completes it.

        work: if that takes no time, continue at once with the node's next steps. After a wait it
            always does.
        """
        seconds = self._draw_cost(node, ready) if ready.name in self.costs else 0.0
        if ready.persist or seconds:
            node.writing = ready
            seconds += self.sync_time(node) if ready.persist else 0.0
            if self.now > node.busy_until:
                node.busy_since = self.now
            node.busy_until = self.now + seconds
            self.after(seconds, self._on_sync, node, ready)
        else:
            self._complete(node, ready)
            if work:
                self.work(node)

    def _draw_cost(self, node: SimulatedNode, ready: Ready) -> float:
        cost = self.costs[ready.name]
        if isinstance(cost, Delay):
            return cost.draw(self.rng)
        expression = cost.expressions[node.address.process, ready.name]
        names = {"before": ready.before, **ready.name_values()}
        if (value := expression(ready.state, node.address.identity, names)) < 0:
            raise EvaluationError(expression.process, f"the cost `{expression.text}` is {value}")
        return float(min(value, NEVER / cost.unit) * cost.unit)

    def is_overloaded(self) -> bool:
        return any(
            x.writing and x.busy_until - x.busy_since > OVERLOAD for x in self.nodes.values()
        )

    def sync_time(self, node: SimulatedNode) -> float:
        """Seconds until a step is on disk."""
        return self.rng.uniform(0.0002, 0.004)

    def _on_sync(self, node: SimulatedNode, ready: Ready) -> None:
        # After a crash in between, the sync belongs to a step that `stop` has dealt with.
        if node.writing is ready:
            node.writing = None
            self._complete(node, ready)
            self._resume(node, node.clock.get(node.address.name, 0))
            self.work(node)
            self._resume(node, math.inf)

    def _wait_for_disk(self, node: SimulatedNode, act: Callable[..., None], *args: Any) -> None:
        """Queues a timer or request behind the node's messages, so that neither can starve."""
        assert node.core
        ahead = len(node.core.inbox) + len(node.core.eager) + len(node.waiting)
        node.waiting.append((node.core.clock[node.address.name] + ahead, partial(act, *args)))

    def _resume(self, node: SimulatedNode, step: float) -> None:
        """Continues what has waited for the disk, and is overdue after this step of the node."""
        while node.waiting and node.waiting[0][0] <= step and not node.writing:
            _, act = node.waiting.popleft()
            act()

    def _complete(self, node: SimulatedNode, ready: Ready, send: bool = True) -> None:
        """Called once a step is on disk: records and checks it, and sends its messages.

        It also restarts the timers that the step resets, and lets the store and the server answer
        their clients. `stop` calls it for a step that survives a crash. `node.core` is then None,
        and `send` says whether its messages survive too.
        """
        if self.network.connections:
            self.network.connections.prepare(ready)
        if ready.persist or node.disk is None:
            node.disk = {**(node.disk or {}), **ready.persist}
        node.clock = ready.clock
        self.outcome.steps += 1
        self.outcome.counts[ready.name] += 1
        if self.recorder:
            self.recorder.step(self.now, ready)
        if self.shadow and (finding := self.shadow.step(ready)):
            self.outcome.finding = self.outcome.finding or finding
        if self.metrics and self.shadow:
            if ready.action.action.kind in ("start", "restart"):
                self.metrics.note_start(self.shadow, ready)
            if self.metrics.time_to:
                self._follow_metrics()
        if self.store:
            self.store.step(ready)
        if (
            self.former_leaders
            and (node.address.name, node.boots) not in self.former_leaders
            and self.leads(node)
        ):
            self.former_leaders = set()
            self.outcome.leaderless.append(self.now - self.leader_crashed_at)
        if self.plan.topology.leader_site and self.leads(node):
            machine = self.plan.protocol.one_machine
            self.network.links.place_leader(ready.node, machine, self.is_warming_up())
        if self.resets or (node.core and node.core.argument_timers):
            self._restart_timers(node, ready)
        if self.network.connections:
            self.network.connections.follow(ready)
        if send:
            for envelope in ready.send:
                for _ in range(self.network.draw_copies(envelope)):
                    self.send(envelope)
        if node.replica or node.server:
            self._answer_clients(node, ready)
        self._note_progress(node, ready)

    def _restart_timers(self, node: SimulatedNode, ready: Ready) -> None:
        if node.core:
            for name in self.resets.get((node.address.process, ready.name), ()):
                if ready.resets(self.plan.protocol.timer(name), node.address.identity):
                    self._arm(node, name)
            for name, arguments in node.core.update_argument_timers(ready):
                self._arm(node, name, *arguments)

    def _answer_clients(self, node: SimulatedNode, ready: Ready) -> None:
        if node.replica and node.core:
            node.replica.advance(ready.state)
        if node.server and node.core:
            node.server.follow(ready)

    def _note_progress(self, node: SimulatedNode, ready: Ready) -> None:
        if ready.changed and ready.action.action.kind != "restart":
            self.changed_at = self.changed_by[ready.name] = self.now
        if ready.received and (ready.changed or ready.send):
            node.reacted_at = self.now
        if node.replica and node.replica.applied > node.executed:
            node.executed = node.replica.applied
            node.served_at = self.now
        for name, operation in self.plan.protocol.operations.items():
            key = node.address.name, name
            if ready.name in operation.begins and node.address.process == operation.process:
                self.open_operations.setdefault(key, self.now)
            if key in self.open_operations and operation.result(ready.state) is not None:
                del self.open_operations[key]
                node.served_at = self.now

    def request(
        self, name: str, command: Command, answer: Callable[[Any], None], refuse: Callable[[], None]
    ) -> None:
        """Hands a store client's command to the node at which it has arrived.

        `refuse` is called if another node has to be asked.
        """
        node = self.nodes[name]
        if node.replica is None:
            return
        node.commands.append(partial(self._submit, node, command, answer, refuse))
        if len(node.commands) == 1:
            self._admit_commands(node)

    def _admit_commands(self, node: SimulatedNode) -> None:
        """Takes waiting commands until one occupies the node. Then others have their turn.

        A real server reads its clients, its peers and its clock in turn. In a single queue, a
        crowd of clients would hold up the heartbeats, and the node would seem to have failed.
        """
        while node.commands and not node.writing:
            node.commands.popleft()()
        if node.commands:
            self._wait_for_disk(node, self._admit_commands, node)

    def _submit(
        self,
        node: SimulatedNode,
        command: Command,
        answer: Callable[[Any], None],
        refuse: Callable[[], None],
    ) -> None:
        if node.core is None or node.replica is None or self.outcome.finding:
            return
        accepted = node.replica.request(node.core, command, answer)
        if isinstance(accepted, Ready):
            self._take(node, accepted)
        elif not accepted:
            refuse()

    def call(self, name: str, call: Call) -> None:
        """Sends one of the spec's own requests to a node. Only a stated link can lose it."""
        client, _ = call.key
        is_open = True

        def conclude(outcome: Outcome) -> None:
            """The client takes the reply or its own time-out, whichever comes first."""
            nonlocal is_open
            if is_open:
                is_open = False
                call.answer(outcome)

        def answer(outcome: Outcome) -> None:
            self.network.transmit(name, client, conclude, outcome)

        def give_up() -> None:
            """A real client waits a little longer, for the refusal of a call that is queued."""
            server = self.nodes[name].server
            is_refused = server and server.withdraw(arrived)
            conclude(Outcome(Status.REFUSED if is_refused else Status.UNKNOWN))

        arrived = call._replace(answer=answer)
        self.after(call.timeout, give_up)
        self.network.transmit(client, name, self._on_call, self.nodes[name], arrived)

    def _on_call(self, node: SimulatedNode, call: Call) -> None:
        if node.server is None:
            call.answer(Outcome(Status.REFUSED))
            return
        node.server.submit(call)
        if node.writing:  # later messages must not overtake it
            self._wait_for_disk(node, self._serve, node)
        self.work(node)

    def _serve(self, node: SimulatedNode) -> None:
        if node.server and not self.outcome.finding and (ready := node.server.next_step()):
            self._take(node, ready)

    def _wake_after(
        self, node: SimulatedNode, delay: float, act: Callable[..., None], *args: Any
    ) -> None:
        self.after(delay, act, *args)
        self.after(delay, self.work, node)

    def _note_call(self, node: SimulatedNode, call: Call, outcome: Outcome | None) -> None:
        """Records the begin or end of one of the spec's own requests, and adds it to the history.

        The history gets `self.number` as its time, which also orders events at the same instant.
        """
        assert self.history
        name = node.address.name
        event, fields = describe_event(self.history.interface, call, outcome)
        self.note(event, name, **fields)
        self.number += 1
        self.statuses[name, call.request.name] = outcome.status if outcome else Status.UNKNOWN
        if outcome and outcome.status is Status.OK:
            node.served_at = self.now
        if outcome is None:
            self.history.begin(name, call.key, call.request, call.arguments, self.number)
        else:
            self.history.end(name, call.key, outcome, self.number)
            # `note` has counted the event, but only calls that succeed count as answered.
            self.outcome.counts[event] -= outcome.status is not Status.OK
            self.outcome.refusals += outcome.status is Status.REFUSED

    # timers

    def _arm(self, node: SimulatedNode, name: str, *arguments: Any, late: float = 0.0) -> None:
        """Starts or restarts the timer of an action, as if `late` seconds ago.

        An earlier expiry stays in the queue, but `_expire` ignores it, as its number is outdated.
        """
        if node.core is None or not node.core.has_timer(name, arguments):
            return
        self.number += 1
        node.timers[(name, arguments) if arguments else name] = self.number
        delay = self._draw_delay(node, name, *arguments) - late
        if delay < 0 and self.plan.protocol.timer(name).is_exponential:
            node.expired_at[self.number] = self.now + delay  # a busy node keeps its rate
        self.after(max(0.0, delay), self._expire, node, name, self.number, *arguments)

    def _draw_delay(self, node: SimulatedNode, name: str, *arguments: Any) -> float:
        assert node.core
        delay = node.core.draw_delay(name, self.rng)
        if self.plan.protocol.timer(name).computed:
            self.longest_computed = max(self.longest_computed, delay)
        return delay * node.clock_rate

    def _expire(self, node: SimulatedNode, name: str, number: int, *arguments: Any) -> None:
        """Handles the expiry of a timer: restarts it, and tries its action.

        `number` identifies the timer's start (see `_arm`). A node first waits for its disk.
        """
        expired_at = node.expired_at.pop(number, self.now)
        if node.core is None or node.timers.get((name, arguments) if arguments else name) != number:
            return
        if not node.core.has_timer(name, arguments):
            return
        if node.writing:
            node.expired_at[number] = expired_at
            self._wait_for_disk(node, self._expire, node, name, number, *arguments)
            return
        # `unless` compares with the last expiry, and would see no progress if that had just been.
        late = 0.0 if self.plan.protocol.timer(name).unless else self.now - expired_at
        self._arm(node, name, *arguments, late=late)
        attempts = node.core.list_attempts(name, partial(self._pulses, node), arguments)
        if name not in self.withheld:
            self._attempt(node, name, attempts)

    def _attempt(self, node: SimulatedNode, name: str, attempts: list[dict[str, Any]]) -> None:
        """Tries an action with each of these parameters, waiting for the disk in between."""
        for n, params in enumerate(attempts):
            if node.core is None or self.outcome.finding:
                return
            if node.writing:
                self._wait_for_disk(node, self._attempt, node, name, attempts[n:])
                return
            ready = node.core.attempt(name, params)
            if ready is not None:
                self._take(node, ready)

    def _pulses(self, node: SimulatedNode) -> dict[Any, Any]:
        """For detectors, the heartbeats of the peers that run and are connected both ways."""
        pulse = self.plan.protocol.pulse
        pulses = {}
        for peer in self.plan.peers(node.address):
            core = self.nodes[peer.name].core
            ends = peer.name, node.address.name
            links = [self.network.links.find(*way, None, self.now) for way in (ends, ends[::-1])]
            if pulse and core and not (self.network.separates(*ends) or any(x.cut for x in links)):
                pulses[peer.identity] = pulse(core.state)
        return pulses

    # the network

    def send(self, envelope: Envelope) -> None:
        self.network.send(envelope)

    def _arrive(self, envelope: Envelope) -> None:
        node = self.nodes[envelope.target]
        if node.core is not None:
            node.core.deliver(envelope)
            self.work(node)
        elif self.plan.reliable:
            node.undelivered.append(envelope)
        else:
            self.note("lost", envelope.target, id=envelope.id)

    # faults

    def _arm_faults(self) -> None:
        for outage in self.plan.topology.outages:
            self.after(outage.start, self._begin_outages, outage)
        if self.faults.crash:
            self.after_about(self.faults.crash, self._crash)
        self.network.arm_faults()
        if self.faults.leader:
            self.after_about(self.faults.leader, self._crash_leader)

    def end_faults(self) -> None:
        """Heals the network and starts all nodes. Later steps are neither checked nor counted."""
        self.now = self.end
        self.outcome = RunOutcome(self.outcome.seed)
        self.recorder = self.store = None
        if self.shadow and self.shadow.obligations:
            self.shadow.checks_safety = False
        else:
            self.shadow = None
        self.monitor.report = lambda name, text: None
        self.faults = FaultRates(delay=min(self.faults.delay, FaultRates().delay))
        self.network.end_faults()
        self.cancel(self._crash, self._crash_leader)
        self.cancel(self._begin_outages, self._begin_outage, self._end_outage)
        for node in self.nodes.values():
            node.outages = 0
            node.clock_rate = 1.0
            if node.writing and self.costs:  # a node that is merely busy has not stalled
                self.after(0.0, self._on_sync, node, node.writing)
        self.costs = {}
        for node in self.nodes.values():
            self._restart(node)

    def _begin_outages(self, outage: Outage) -> None:
        """Who is at a site is known only now, since the leader may have moved."""
        for name, node in self.nodes.items():
            if self.network.links.network.list_labels(name).intersection(outage.labels):
                self._begin_outage(node, outage)

    def _begin_outage(self, node: SimulatedNode, outage: Outage) -> None:
        if node.core and node.disk is None:  # its first start has to be on disk
            self.after(RETRY_DELAY, self._begin_outage, node, outage)
        elif self.now < outage.end and (node.core is None or self.can_restart(node)):
            if node.core:
                self._take_down(node)
            node.outages += 1
            self.outcome.outages.add(outage)
            self.after(outage.end - self.now, self._end_outage, node)

    def _end_outage(self, node: SimulatedNode) -> None:
        node.outages -= 1
        self._restart(node)

    def _crash(self) -> None:
        self.after_about(self.faults.crash, self._crash)
        up = [n for n in self.nodes.values() if n.core is not None and n.disk is not None]
        if up:
            self.crash(self.rng.choice(up))

    def _crash_leader(self) -> None:
        self.after_about(self.faults.leader, self._crash_leader)
        leaders = [n for n in self.nodes.values() if n.disk is not None and self.leads(n)]
        if leaders:
            former = {(leader.address.name, leader.boots) for leader in leaders}
            self.crash(victim := self.rng.choice(leaders))
            if victim.core is None:  # the others may be deposed already, so they end no period
                self.former_leaders = former
                self.leader_crashed_at = self.now

    def is_up(self, name: str) -> bool:
        return self.nodes[name].core is not None

    def leads(self, node: SimulatedNode) -> bool:
        """Does this node lead the others?"""
        if node.core is None:
            return False
        state = node.core.state
        me = node.address.identity
        if self.plan.protocol.leads:
            return self.plan.protocol.leads(state, me)
        service = self.plan.protocol.service
        return (
            service is not None and service.accepts(node.core.process) and service.ready(state, me)
        )

    def crash(self, node: SimulatedNode) -> None:
        """Stops a node at once, and restarts it some time later."""
        if node.address.process in self.spared or not self.can_restart(node):
            return
        self._take_down(node)
        self.after_about(self.faults.outage, self._restart, node)

    def _take_down(self, node: SimulatedNode) -> None:
        # If another node leads, this one was probably deposed, and nobody waits for a successor.
        if self.leads(node) and sum(map(self.leads, self.nodes.values())) == 1:
            if not self.former_leaders:
                self.leader_crashed_at = self.now
            self.former_leaders.add((node.address.name, node.boots))
        self.stop(node)
        if self.network.connections and not self.outcome.finding:
            node.rebooted = self._boot(node)
            self._complete(node, node.rebooted[1])

    def may_disconnect(self) -> bool:
        """Is called before each break of a single connection."""
        return True

    def can_restart(self, node: SimulatedNode) -> bool:
        """A `require` in `on restart` rules out a crash, also in a search."""
        restart = self.plan.process(node.address).restart
        stored = self._stored(node) or {}
        disks = [stored, stored | node.writing.persist] if node.writing else [stored]
        try:
            return all(
                isinstance(restart.first(x, node.address.identity), LocalStep) for x in disks
            )
        except EvaluationError:
            return True  # the restart reports it

    def stop(self, node: SimulatedNode) -> None:
        """Stops a node at once."""
        core = node.core
        writing = node.writing
        assert core is not None
        node.core = node.writing = node.replica = None
        node.waiting.clear()
        node.commands.clear()
        if node.server:
            node.server.close()
            node.server = None
        inbox = core.inbox if self.plan.reliable else []
        # A step that was being synced may have reached the disk. If not, its message is still
        # unhandled.
        if writing and writing.persist and self.rng.random() < self.faults.torn:
            # a reliable network's outbox is in the same transaction
            self._complete(node, writing, send=self.plan.reliable)
        elif writing and writing.received and self.plan.reliable:
            inbox = [writing.received, *inbox]
        if self.network.connections:
            self.network.connections.crash(node.address.name)
        else:
            node.undelivered = [*inbox, *node.undelivered]
            self.note("crash", node.address.name)

    def _restart(self, node: SimulatedNode) -> None:
        if node.core is None and not node.outages:
            self.start(node)
