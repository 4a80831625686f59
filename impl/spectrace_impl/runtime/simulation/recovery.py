"""Ends the faults of a simulated cluster after its duration, and waits until it has recovered.

The network heals and all nodes run, until they have reached the goals of ../goals.py. That usually
takes a fraction of a simulated second.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress

from spectrace.core.interface.spec import EvaluationError, Instance, ir
from spectrace_impl.records.connections import ForbiddenStep
from spectrace_impl.records.liveness import STABLE
from spectrace_impl.requests.interface import Request, Status
from spectrace_impl.runtime.account import describe_extra_crashes
from spectrace_impl.runtime.core import SpecFault
from spectrace_impl.runtime.goals import (
    Goal,
    compute_patience,
    has_fixed_primary,
    is_answered,
    list_lagging,
    needs_failover,
    waits_for_clients,
)
from spectrace_impl.runtime.judging import LivenessJudge
from spectrace_impl.runtime.protocol import NEVER, Protocol
from spectrace_impl.runtime.simulation.callers import Caller
from spectrace_impl.runtime.simulation.guards import find_guard
from spectrace_impl.runtime.simulation.shadow import Divergence
from spectrace_impl.runtime.simulation.simulator import Simulator

POLL_INTERVAL = 0.02  # simulated seconds between two looks at the goals
MAX_EVENTS = 500_000  # beyond as many as the run itself has had
MAX_STEPS = 10_000  # to see whether a hang lasts
REST_ROUNDS = 6  # times the longest wait, within which a stopped cluster comes to rest
SLOW_PAUSE = 0.3  # seconds between the rounds of a client that only keeps the cluster busy


class TooLong(Exception):
    """The recovery cannot go on until its time is up."""


FAILURES = SpecFault, EvaluationError, Divergence, ForbiddenStep, TooLong  # cut a recovery short


def list_stated(protocol: Protocol, instance: Instance) -> set[str]:
    """The actions that nodes take by a stated timer."""
    own = (x.name for x in instance.actions if x.kind == "action")
    return {x for x in own if protocol.timer(x).is_stated and not protocol.needs_client(x)}


class Recovery:
    """The phase after a run. `backups` are the replicas that did not have to catch up."""

    def __init__(self, cluster: Simulator) -> None:
        self.cluster = cluster
        self.start = cluster.end
        self.protocol = protocol = cluster.plan.protocol
        timers = [protocol.default, *protocol.timers.values()]
        waits = [x.high * (1 + x.backoff) for x in timers if x.high < NEVER and not x.computed]
        timeout = protocol.interface.timeout if protocol.interface else 0
        self._longest_stated = max(
            timeout, cluster.network.links.estimate_longest(cluster.faults.delay), *waits
        )
        self.last_event = 2 * cluster.number + MAX_EVENTS
        self.backups: list[str] = []
        self._counts = cluster.outcome.counts  # of the run before it
        self._unfair: set[str] = set()  # the actions that have rested in some round
        self._callers: dict[str, Caller] = {}  # one for each node

    @property
    def longest_wait(self) -> float:
        return max(self._longest_stated, self.cluster.longest_computed)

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
            self._advance(set())
        cluster.withheld = set()
        return goals

    def _advance(self, resting: set[str], deadline: float = math.inf) -> None:
        cluster = self.cluster
        if cluster.number > self.last_event:
            raise TooLong(f"it takes more than {MAX_EVENTS:,} events")
        cluster.withheld = resting | self.list_needless_failovers()
        cluster.end = min(deadline, cluster.queue[0][0] + POLL_INTERVAL)
        cluster.advance()
        if finding := cluster.outcome.finding:  # a ghost variable has no value
            raise TooLong(f"{finding.name}: {finding.text}")

    def list_needless_failovers(self) -> set[str]:
        """An eager action, `resets` or a detector tell by themselves whether there is a leader."""
        timers = {name: self.protocol.timer(name) for name in self.protocol.replaces_leader}
        blind = {
            name for name, x in timers.items() if not (x.eager or x.resets or x.unless or x.choose)
        }
        nodes = self.cluster.nodes if blind else {}
        leaders = {name: x.address.process for name, x in nodes.items() if self.cluster.leads(x)}
        since = self.cluster.now - compute_patience(self.longest_wait) / 2
        silent = {
            name: x.address.process
            for name, x in nodes.items()
            if max(x.reacted_at, self.start) < since
            if x.core and blind & x.core.process.spontaneous.keys()
        }
        return set() if needs_failover(leaders, silent) else blind

    # the spec's liveness

    def wait_for_liveness(self) -> list[Goal]:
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

        def resend() -> bool:
            owed = shadow.list_owed()
            for envelope in owed:
                cluster.send(envelope)
            return bool(owed)

        has_lost = not cluster.plan.reliable and bool(self._counts["lost"] or self._counts["crash"])
        judge = LivenessJudge(obligations, self, self.protocol.sizes, watches=True)
        return judge.find_stalls(has_lost, resend)

    def is_stalled(self, name: str) -> bool:
        """Is a property missed, with nothing in the test to blame?"""
        shadow = self.cluster.shadow
        with suppress(*FAILURES):
            self.wait_for_liveness()
        return bool(shadow and shadow.obligations and name in shadow.obligations.stalled)

    def keeps_missing(self, name: str) -> bool | None:
        """Does a property stay unmet while the nodes go on with their timers? None if unknown.

        An action rests if it is neither fair nor has a stated timer, since it may only supply work.
        """
        shadow = self.cluster.shadow
        obligations = shadow.obligations if shadow else None
        kinds = {goal.name: goal.kind for goal in obligations.goals} if obligations else {}
        if not (shadow and obligations and name in kinds):
            return None
        own = [x for x in shadow.instance.actions if x.kind == "action"]
        resting = {x.name for x in own if not x.fair} - list_stated(self.protocol, shadow.instance)
        resting = resting if any(x.fair for x in shadow.instance.actions) else set()
        is_stable = kinds[name] == STABLE
        obligations.end_faults(shadow.state, shadow.log)
        for _ in range(2 if is_stable else 1):  # in the first round, it may settle
            obligations.begin_round()
            start, last_step = self.cluster.now, obligations.steps + MAX_STEPS

            def goes_on(last_step: int = last_step) -> bool:
                is_open = is_stable or bool(obligations.unmet.get(name))
                return is_open and obligations.steps < last_step

            try:
                self.play_round(1, resting, goes_on)
            except FAILURES:
                return None
        if not (obligations.unmet.get(name) or obligations.reopened.get(name)):
            return None if name in obligations.gaps and name not in obligations.open else False
        is_early = self.cluster.now < start + 2 * self.longest_wait  # for the slowest timer
        return None if is_early and obligations.steps >= last_step else True

    def play_round(self, length: float, resting: set[str], goes_on: Callable[[], bool]) -> None:
        cluster = self.cluster
        self._unfair |= resting
        for node in cluster.nodes.values():  # an eager action may have rested until now
            cluster.after(0, cluster.work, node)
        deadline = cluster.now + length * compute_patience(self.longest_wait)
        while goes_on() and cluster.queue and cluster.queue[0][0] <= deadline:
            self._advance(resting, deadline)

    def find_obstacle(self, cone: Collection[str], unneeded: Collection[str]) -> str | None:
        cluster = self.cluster
        assert cluster.shadow
        if cluster.shadow.left_bound_at is not None:
            return "the run has left the instance's `bound`"
        is_busy = cluster.now < cluster.changed_at + self.longest_wait
        for action in cluster.shadow.instance.actions if is_busy else ():
            is_strong = action.name in cone and any(x.strong for x in action.fair)
            if is_strong and not cluster.outcome.counts[action.name]:
                return f"timers cannot ensure the strong fairness of `{action.name}`"
        for core in (node.core for node in cluster.nodes.values() if node.core):
            for name in sorted((core.process.spontaneous.keys() & cone) - self._unfair):
                is_off = self.protocol.needs_client(name) or self.protocol.timer(name).low >= NEVER
                if is_off and core.may_attempt(name):
                    return f"the recovery never takes `{name}`"
        crashes = describe_extra_crashes(cluster.plan, self._counts + cluster.outcome.counts)
        return next(iter(crashes.values()), None)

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
            for name, request in list(taken):
                answering = [x for x, caller in callers.items() if request.name in caller.answered]
                is_refused = request.name in callers[name].refused - symmetric
                is_refused |= cluster.statuses[name, request.name] is Status.REFUSED
                if is_answered(name, answering, is_refused):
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
