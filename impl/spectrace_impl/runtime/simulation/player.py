"""Sets up the clusters that replay a trace or play a short run, each with its own record."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from functools import partial
from io import BytesIO
from typing import Any

from spectrace.core.interface.diagrams import as_dict
from spectrace.core.interface.errors import BindError, UnsupportedError, UsageError
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.core.interface.search import Obstacle, Trace
from spectrace.core.interface.spec import Instance, SpecReport, Value
from spectrace_impl.records.account import USE_CHECK
from spectrace_impl.records.faults import read_budgets
from spectrace_impl.records.follower import PropertyFinding
from spectrace_impl.records.liveness import Obligations
from spectrace_impl.requests.history import LINEARIZABLE
from spectrace_impl.runtime.goals import DEADLOCK
from spectrace_impl.runtime.plan import ClusterPlan, plan_for
from spectrace_impl.runtime.protocol import Protocol
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.records.states import convert_to_itf
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.outcome import RunOutcome
from spectrace_impl.runtime.simulation.recovery import Recovery
from spectrace_impl.runtime.simulation.replay import Replay, read_keys
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.simulation.traces import add_failing_step, judge_end, read_trace

PASSING = re.compile(r": a (witness|shortest trace)")  # in the description of no counterexample


class KeptRecord(Recorder):
    """Only the cluster that is reported has its lines written to the file."""

    def __init__(self, plan: ClusterPlan, whole: bool) -> None:
        self.lines = BytesIO()
        super().__init__(plan, self.lines.write, whole)

    def convert(self) -> bytes:
        """The record as ITF."""
        self.lines.seek(0)
        return convert_to_itf(self.plan.nodes.instance, self.lines, "a simulated run")


@dataclass
class Player:
    """simulator: the class of the timed run, which may have a bug."""

    plan: ClusterPlan
    simulator: type[Simulator]
    seed: int
    clients: int
    check: bool
    records: bool
    whole_state: bool
    _replays: int = 0  # so that a random --bug strikes elsewhere in each

    def make[S: Simulator](
        self,
        kind: type[S],
        plan: ClusterPlan,
        seed: int,
        follows_goals: bool = False,
        **keywords: Any,
    ) -> S:
        if self.simulator is not Simulator:
            kind = type(kind.__name__, (self.simulator, kind), {})
        recorder = KeptRecord(plan, self.whole_state) if self.records else None
        # Without checks, a shadow only keeps the steps for the report.
        obligations = Obligations(plan.nodes.instance, (), has_log=True) if follows_goals else None
        shadow = Shadow(plan, obligations) if self.check or self.simulator is Simulator else None
        if shadow:
            shadow.checks_safety = self.check
            shadow.keep_steps()
        return kind(plan, seed, recorder=recorder, shadow=shadow, **keywords)

    def replay(self, instance: Instance, trace: Trace, is_exact: bool = True) -> Replay:
        """Plays a trace without clients, at its own sizes or at those of the run."""
        plan = replace(
            self.plan, protocol=replace(self.plan.protocol, service=None, interface=None)
        )
        local = plan.nodes.instance
        if is_exact and instance.sizes != local.sizes:
            plan = plan_for(local.model, Protocol(), local.name, instance.sizes)
        cluster = self.make(
            Replay, plan, self.seed + self._replays, not is_exact, faults=FaultRates()
        )
        self._replays += 1
        cluster.follow(instance, trace)
        cluster.finish()
        return cluster

    def replay_file(self, name: str, itf: dict[str, Any], sizes: dict[str, Value]) -> Replay:
        """Plays the trace of `--replay`. Raises UsageError."""
        local = self.plan.nodes.instance
        try:
            instance, trace, obstacle = read_trace(local.model, local.name, sizes, itf)
            for number, step in enumerate(trace, 1):
                if step.kind == "byzantine":
                    text = f"step {number} ({step.action}) forges a message, which no node does"
                    raise UsageError(text)
        except UsageError as why:
            raise UsageError(f"--replay {name}: {why.text}", why.hint) from None
        trace = trace if obstacle else add_failing_step(instance, trace)
        claim = str(as_dict(itf.get("#meta")).get("description"))
        cluster = self._play_trace(instance, trace, claim, obstacle)
        if obstacle or _has_failure(cluster) or not self.check or PASSING.search(claim):
            return cluster
        from spectrace_impl.runtime.simulation.continuation import continue_to_failure  # slow

        # Faults that were added to read the file have no real budgets.
        has_faults = read_budgets(instance) == read_budgets(local)
        reason, is_gap = None, False
        walk = partial(continue_to_failure, instance, self.seed, ": deadlock" in claim, has_faults)
        is_other = False
        try:
            found = walk(trace)
            # The trace may have spent a fault that the same failure now needs at another time.
            if not found and (other := walk(Trace(trace.initial, ()))) and f": {other[1]}" in claim:
                found, is_other = other, True
        except (BindError, UnsupportedError) as why:
            reason = f"no walks have gone on after the trace: {why.text}"
        else:
            if found and _has_failure(further := self._play_trace(instance, *found, None)):
                cluster = further
                cluster.outcome.exploration.has_other_trace = is_other
            elif found:
                reason = f"the checker has a later failure ({found[1]}) that nodes do not show"
                is_gap = True
            cluster.outcome.exploration.traced_steps = len(trace)
        if reason:
            weight = Weight.GAP if is_gap else Weight.REMARK
            entry = NotChecked(
                Unchecked.CONFIGURATION, "--replay", reason, USE_CHECK, weight, Cause.NOT_COMPARED
            )
            cluster.outcome.omissions.append(entry)
        return cluster

    def _play_trace(
        self, instance: Instance, trace: Trace, claim: str, obstacle: Obstacle | None
    ) -> Replay:
        cluster = self.add_clients(instance, trace, self.replay(instance, trace))
        if not cluster.outcome.has_failed:
            cluster.outcome.exploration.obstacle = obstacle
            if self.check and not obstacle:
                self._judge_end(instance, trace, claim, cluster.outcome)
        return cluster

    def _judge_end(self, instance: Instance, trace: Trace, claim: str, outcome: RunOutcome) -> None:
        """Notes a hang at the end of a file's trace, or that its `claim` remains open."""
        _, is_claimed, suspect = claim.rpartition("violated ")
        if is_claimed or ": deadlock" in claim:
            outcome.exploration.claimed = suspect if is_claimed else DEADLOCK
        if (hang := judge_end(instance, trace, suspect)) is not None:
            outcome.exploration.hang = SpecReport(instance, hang).explain()
            outcome.exploration.hang_lasts = True
        elif is_claimed and suspect not in (x.name for x in instance.properties):
            # In an edited spec, the hang may have another cycle.
            real = self.replay(instance, trace, is_exact=False)
            is_missed = None if real.outcome.has_failed else real.keeps_missing(suspect)
            if is_missed and Recovery(real).is_stalled(suspect):
                outcome.missed = suspect
            elif is_missed is not False:
                reason = f"the replay does not show what the file says ({truncate(claim, 100)})"
                entry = NotChecked(
                    Unchecked.CONFIGURATION,
                    "--replay",
                    reason,
                    USE_CHECK,
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                )
                outcome.omissions.append(entry)

    def add_clients(self, instance: Instance, trace: Trace, alone: Replay) -> Replay:
        """Repeats a replay with a client for each request, unless that changes how it ends."""
        if not self.clients or alone.outcome.has_diverged:
            return alone
        cluster = self._serve(instance, trace, self.seed)
        outcome = cluster.finish()
        if outcome.has_diverged or (alone.outcome.has_failed and not outcome.has_failed):
            return alone
        # The node that still has a lost write may hide the loss, so each is cut off in turn.
        cuts = [None, *self.plan.addresses] * 2 if cluster.clients else []
        for seed, isolated in enumerate(cuts, self.seed):
            longer = replace(self, check=False)._serve(instance, trace, seed)
            if not longer.outcome.has_failed and (loss := longer.read_back(isolated)):
                if self.check and outcome.has_failed:
                    outcome.lost_write = loss
                    break
                longer.finish().finding = PropertyFinding("service", LINEARIZABLE, loss)
                return longer
        return cluster

    def _serve(self, instance: Instance, trace: Trace, seed: int) -> Replay:
        clients = self.clients + sum(self.plan.protocol.needs_client(x.action) for x in trace)
        cluster = self.make(
            Replay, self.plan, seed, faults=FaultRates(), clients=clients, workload=read_keys
        )
        cluster.follow(instance, trace)
        return cluster


def _has_failure(cluster: Replay) -> bool:
    outcome = cluster.outcome
    return bool(outcome.has_failed or outcome.exploration.hang or outcome.missed)
