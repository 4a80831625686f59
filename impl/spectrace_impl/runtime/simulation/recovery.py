"""Ends the faults of a simulated cluster after its duration, and waits until it has recovered.

The network heals and all nodes run, until they have reached the goals of ../goals.py. That usually
takes a fraction of a simulated second.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from spectrace.core.interface.spec import ir
from spectrace_impl.requests.interface import Request, Status
from spectrace_impl.runtime.account import describe_extra_crashes
from spectrace_impl.runtime.goals import (
    CLUSTER,
    Goal,
    compute_patience,
    has_fixed_primary,
    list_lagging,
    needs_failover,
    waits_for_clients,
)
from spectrace_impl.runtime.liveness import Obligations
from spectrace_impl.runtime.protocol import NEVER
from spectrace_impl.runtime.simulation.callers import Caller
from spectrace_impl.runtime.simulation.guards import find_guard
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import LAG_FACTOR, RunOutcome, Simulator

POLL_INTERVAL = 0.02  # simulated seconds between two looks at the goals
MAX_EVENTS = 500_000  # beyond as many as the run itself has had
REST_ROUNDS = 6  # times the longest wait, within which a stopped cluster comes to rest
BUSY_ROUNDS = 4  # times the patience, for a liveness property while any variable still changes
SLOW_PAUSE = 0.3  # seconds between the rounds of a client that only keeps the cluster busy
STILL_MOVING = "the cluster was still reaching new states"
NEEDS_LOST_MESSAGES = (
    "the cluster stalls until lost messages arrive after all, as the fair handlers assume; "
    "if the transport repeats them, write reliable = true in NAME.run.toml"
)


class TooLong(Exception):
    """The recovery cannot go on until its time is up."""


class Recovery:
    """The phase after a run. `backups` are the replicas that did not have to catch up."""

    def __init__(self, cluster: Simulator) -> None:
        self.cluster = cluster
        self.start = cluster.end
        self.protocol = protocol = cluster.plan.protocol
        timers = [protocol.default, *protocol.timers.values()]
        waits = [timer.high * (1 + timer.backoff) for timer in timers if timer.high < NEVER]
        timeout = protocol.interface.timeout if protocol.interface else 0
        self.longest_wait = max(timeout, LAG_FACTOR * cluster.faults.delay, *waits)
        self.last_event = 2 * cluster.number + MAX_EVENTS
        self.backups: list[str] = []
        self._unfair: set[str] = set()  # the actions that rest
        self._callers: dict[str, Caller] = {}  # one for each node

    def run(self) -> list[Goal]:
        """Returns the goals that were missed. Raises TooLong, SpecFault and EvaluationError."""
        self.cluster.end_faults()
        if self.cluster.clients:
            return self._wait_for_answers() or self._wait_for_replicas()
        if self.cluster.callers:
            return self._wait_for_requests()
        return self._wait(self._list_operations)

    def wait_for_rest(self) -> bool:
        """Runs on, and returns whether the variables soon stop changing."""
        cluster = self.cluster
        deadline = cluster.end + REST_ROUNDS * self.longest_wait
        quiet_since = cluster.end
        while cluster.queue and cluster.end <= quiet_since + self.longest_wait:
            if cluster.end > deadline or cluster.number > self.last_event:
                return False
            cluster.end = cluster.queue[0][0] + POLL_INTERVAL
            cluster.advance()
            quiet_since = max(quiet_since, cluster.changed_at)
        return True

    def _wait(
        self, list_goals: Callable[[], Iterator[Goal]], measure: Callable[[], object] = tuple
    ) -> list[Goal]:
        """Runs until no goal is left, or neither they nor `measure` change. Returns those left."""
        cluster = self.cluster
        seen = set()
        deadline = 0.0
        while goals := list(list_goals()):
            if (progress := (*goals, measure())) not in seen:
                seen.add(progress)
                deadline = cluster.now + compute_patience(self.longest_wait)
            if cluster.now > deadline or not cluster.queue:
                break
            if cluster.number > self.last_event:
                raise TooLong(f"it takes more than {MAX_EVENTS:,} events")
            cluster.withheld = self._unfair | self.list_needless_failovers()
            cluster.end = cluster.queue[0][0] + POLL_INTERVAL
            cluster.advance()
            if finding := cluster.outcome.finding:  # a ghost variable has no value
                raise TooLong(f"{finding.name}: {finding.text}")
        cluster.withheld = set()
        return goals

    def list_needless_failovers(self) -> set[str]:
        """A timer with `resets` or a detector knows by itself whether its node hears the leader."""
        timers = {name: self.protocol.timer(name) for name in self.protocol.replaces_leader}
        blind = {name for name, x in timers.items() if not (x.resets or x.unless or x.choose)}
        nodes = self.cluster.nodes if blind else {}
        leaders = {name: x.address.process for name, x in nodes.items() if self.cluster.leads(x)}
        since = self.cluster.now - compute_patience(self.longest_wait) / 2
        silent = [
            name
            for name, x in nodes.items()
            if x.address.process in leaders.values() and max(x.reacted_at, self.start) < since
            if x.core and blind & x.core.process.spontaneous.keys()
        ]
        return set() if needs_failover(leaders, silent) else blind

    # the spec's liveness

    def wait_for_liveness(self, run: RunOutcome) -> list[Goal]:
        """Like `run`, and after it. Clients rest, and so do the actions that are not fair."""
        cluster = self.cluster
        shadow = cluster.shadow
        if not (shadow and (obligations := shadow.obligations)):
            return []
        for client in cluster.clients:
            client.script.close()
        for caller in [*cluster.callers, *self._callers.values()]:
            caller.pause = NEVER
        obligations.end_faults(shadow.state, shadow.log)
        self._unfair = obligations.list_unfair()
        is_moving = self._wait_for_obligations(shadow, obligations)
        if not obligations.list_open():  # the wait itself may have made a premise true
            obligations.end_faults(shadow.state, shadow.log)
            if obligations.list_open():
                is_moving = self._wait_for_obligations(shadow, obligations)
        # Fairness lets every message of a set network arrive. A real loss may need a time-out.
        has_lost = not cluster.plan.reliable and (run.counts["lost"] or run.counts["crash"])
        if has_lost and self._unfair and obligations.list_open():
            self._unfair &= obligations.list_disturbing()
            is_moving = self._wait_for_obligations(shadow, obligations)
        doubt = STILL_MOVING if is_moving else self._find_doubt(shadow, run)
        doubt = obligations.find_lifted(self.protocol.sizes) or doubt
        missed = obligations.list_open()
        if missed and not doubt and (owed := shadow.list_owed()):
            for envelope in owed:
                cluster.send(envelope)
            self._unfair = obligations.list_unfair()
            doubt = STILL_MOVING if self._wait_for_obligations(shadow, obligations) else None
            obligations.gaps |= {goal.name: NEEDS_LOST_MESSAGES for goal in missed}
        obligations.conclude(doubt)
        return [] if doubt else list(obligations.list_missed())

    def _wait_for_obligations(self, shadow: Shadow, obligations: Obligations) -> bool:
        """Returns whether a goal was missed while the cluster still reached new states."""
        cluster = self.cluster
        patience = compute_patience(self.longest_wait)
        limit = cluster.now + BUSY_ROUNDS * patience
        open_at = moved_at = cluster.now

        def list_goals() -> Iterator[Goal]:
            nonlocal open_at, moved_at
            goals = obligations.list_open()
            if goals:
                open_at = cluster.now
            if goals and obligations.has_moved(shadow.state, shadow.state.keys()):
                moved_at = cluster.now
            is_unsettled = obligations.must_stay and cluster.now < open_at + patience
            # It must not end at a moment at which a condition that comes and goes is true.
            if cluster.now < limit if goals else is_unsettled:
                yield CLUSTER, "is not live"

        self._wait(list_goals, lambda: cluster.changed_at)
        return cluster.now >= limit and cluster.now < moved_at + patience

    def _find_doubt(self, shadow: Shadow, run: RunOutcome) -> str | None:
        """Why the run, rather than the spec, may have missed a liveness property."""
        if shadow.left_bound_at is not None:
            return "the run has left the instance's `bound`"
        is_busy = self.cluster.now < self.cluster.changed_at + self.longest_wait
        for action in shadow.instance.actions if is_busy else ():
            if any(x.strong for x in action.fair) and not self.cluster.outcome.counts[action.name]:
                return f"timers cannot ensure the strong fairness of `{action.name}`"
        assert shadow.obligations
        unfair = shadow.obligations.list_unfair()
        for core in (node.core for node in self.cluster.nodes.values() if node.core):
            for name in sorted(core.process.spontaneous.keys() - unfair):
                is_off = self.protocol.needs_client(name) or self.protocol.timer(name).low >= NEVER
                if is_off and core.may_attempt(name):
                    return f"the recovery never takes `{name}`"
        return describe_extra_crashes(self.cluster.plan, run.counts + self.cluster.outcome.counts)

    def _list_operations(self) -> Iterator[Goal]:
        for (name, operation), begun in self.cluster.open_operations.items():
            # If the spec itself reports failures, a node that has crashed counts as gone.
            is_gone = self.protocol.fails and self.cluster.nodes[name].boots > 1
            if begun <= self.start and not is_gone:
                yield name, f"does not finish `{operation}`, which it began at {begun:.3g} s"

    # the store

    def _count_executed(self) -> dict[str, int]:
        replicas = {name: node.replica for name, node in self.cluster.nodes.items()}
        return {name: x.applied for name, x in replicas.items() if x and x.executes}

    def _wait_for_answers(self) -> list[Goal]:
        cluster = self.cluster
        waiting = {client: client.number for client in cluster.clients}

        def list_goals() -> Iterator[Goal]:
            for client, earlier in list(waiting.items()):
                if client.number > earlier and client.history[earlier].returned:
                    del waiting[client]
                    # The last one goes on: a replica may learn of a commit with the next command.
                    if waiting:
                        client.script.close()
            for name, node in cluster.nodes.items():
                if waiting and node.replica and (node.replica.accepts or node.replica.executes):
                    yield name, "serves no client of the store"

        return self._wait(list_goals, lambda: (len(waiting), *self._count_executed().values()))

    def _wait_for_replicas(self) -> list[Goal]:
        executed = self._count_executed()
        target = max(executed.values())
        active = [name for name in executed if self.cluster.nodes[name].served_at is not None]
        if has_fixed_primary(active, self._leads_from_start):
            self.backups = [name for name in executed if name not in active]
            return []
        return self._wait(lambda: list_lagging(self._count_executed(), target))

    def _leads_from_start(self, name: str) -> bool:
        node = self.cluster.nodes[name]
        service = self.protocol.service
        assert service and node.replica
        return node.replica.accepts and service.ready(node.initial, node.address.identity)

    # a spec's own requests

    def _wait_for_requests(self) -> list[Goal]:
        """Gives each node a client of its own, since the others move on from one that refuses."""
        cluster = self.cluster
        interface = cluster.callers[0].interface
        taken = [(name, interface.requests[kind]) for name, kind in sorted(cluster.statuses)]
        symmetric = {x.name for x in interface.requests.values() if self._is_symmetric(x)}
        callers = self._callers = {
            x: Caller(f"client of {x}", cluster, interface, cluster.rng, x) for x, _ in taken
        }
        for caller in callers.values():
            caller.begin()
        for caller in cluster.callers:
            caller.pause = SLOW_PAUSE

        def list_goals() -> Iterator[Goal]:
            answered = {kind for caller in callers.values() for kind in caller.answered}
            for name, request in list(taken):
                # A follower may send its clients on, provided that another node answers them.
                is_refused = request.name in callers[name].refused - symmetric
                is_refused |= cluster.statuses[name, request.name] is Status.REFUSED
                may_refuse = is_refused and request.name in answered
                if request.name in callers[name].answered or may_refuse:
                    taken.remove((name, request))
                else:
                    yield name, f"does not answer `{request.name}`"
            for name in callers.keys() - {name for name, _ in taken}:
                callers[name].pause = SLOW_PAUSE

        goals = self._wait(list_goals)
        return [goal for goal, each in zip(goals, taken) if not self._depends_on_clients(*each)]

    def _is_symmetric(self, request: Request) -> bool:
        """Is there no sign of a leader, so that every node has to take this request?"""
        return not self.protocol.leads and not any(
            find_guard(node.core, node.core.process.spontaneous[request.action], node.initial)
            for node in self.cluster.nodes.values()
            if node.core and request.action and node.address.process == request.process
        )

    def _depends_on_clients(self, name: str, request: Request) -> bool:
        """Does a node owe no reply, and only lack other requests, like a shop that is sold out?"""
        core = self.cluster.nodes[name].core
        if not (core and request.action and self.cluster.statuses[name, request.name] is Status.OK):
            return False
        guard = find_guard(core, core.process.spontaneous[request.action], core.state)
        if not isinstance(guard, ir.Require):
            return guard is None  # it is enabled for other arguments than those that were drawn
        return waits_for_clients(guard, core.process.name, core.plan.nodes.instance, self.protocol)
