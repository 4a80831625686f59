"""Looks for a failure in many short runs of a simulated cluster, and shrinks the first one.

A timed run starts once, soon uses up the epochs of a small instance, and gives all actions the same
pace. Most flaws need a certain order of a few dozen steps from the start instead. So the walkers of
`drive --code-leads` choose the events of each `ShortRun`: some aim partitions and crashes at what
has just happened, and the others make some kinds of actions and messages slow.

Like the guided walks of `drive`, many runs begin by repeating the way to a rare *feature*, such as
a second election or a commit after a restart. So progress that needs luck is not thrown away.

The budget counts work and not time, so a seed finds the same failure on every machine.
"""

from __future__ import annotations

import math
import random
from collections import Counter
from collections.abc import Mapping, Sequence
from functools import partial
from time import process_time
from typing import Any

from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace.drivers.leading.events import Event, make_signature
from spectrace.drivers.leading.walks import PacedWalker, Topology, draw_walker
from spectrace.drivers.strategies import RARITY_POWER
from spectrace_impl.records.account import USE_CHECK, describe_gaps
from spectrace_impl.records.faults import read_budgets
from spectrace_impl.runtime.account import describe_extra_crashes
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.short_run import MAY_CRASH, Choice, Feature, ShortRun
from spectrace_impl.runtime.simulation.simulator import Exploration, Simulator

DEPTH = 200  # choices of the longest run, as in `drive`
RESUME_CHANCE = 0.55  # that a run begins with the way to a rare feature; such runs are shorter
RESUMED_LENGTH = 30  # the choices after that way
CRASH_CHANCE = 0.25  # that it takes the way to any kind of step instead, and crashes that node
MAX_FUTILE = 20  # choices in a row that change no variable; then a run has nothing left to do
# The default budget is in units of work, each about a step of a small spec.
WORK_PER_SECOND = 400  # of the timed run, up to its default duration
DEFAULT_SECONDS = 60
MAX_CPU_SECONDS = 4.5  # for specs whose steps take far longer than their work suggests
SHRINKING_WORK = 10_000
TRIES_PER_UNIT = 12  # of guards and timers
ELEMENTS_PER_UNIT = 200  # that properties visit


class Explorer:
    """simulator: the class of the timed run, which may have a bug. keywords: for that class."""

    def __init__(
        self,
        plan: ClusterPlan,
        simulator: type[Simulator],
        keywords: Mapping[str, Any],
        shadow: Shadow | None,
        duration: float,
    ) -> None:
        self.summary = Exploration()
        self._make_run = partial(type("ShortRun", (ShortRun, simulator), {}), plan, **keywords)
        self._shadow = shadow
        if shadow:
            shadow.is_short = True
            shadow.unreached = []  # the timed run looks for these
        self._duration = duration
        self._budgets = read_budgets(plan.nodes.instance)
        self._work = 0.0
        self._ways: dict[Feature, tuple[int, list[Choice]]] = {}  # the shortest to each feature
        self._visits = Counter[Feature]()  # the runs that have had it
        self._last_length = DEPTH  # of the previous run, up to its last change
        self._deadline = math.inf
        self._seed = 0  # of the current run
        self._choices: list[Choice] = []
        nodes: dict[str, list[str]] = {}
        for name, address in plan.addresses.items():
            nodes.setdefault(address.process, []).append(name)
        faults = [make_signature("crash", "crash", process) for process in nodes]
        faults += [make_signature(kind, kind) for kind in ("loss", "duplication")]
        self._topology = Topology(plan.network, nodes, set(faults))

    def find_failure(self, seed: int, runs: int | None) -> bool:
        """Plays that many runs, or those of the default budget, up to the first that fails."""
        summary = self.summary
        rng = random.Random(seed)
        work = WORK_PER_SECOND * min(self._duration, DEFAULT_SECONDS)
        if runs is None:
            self._deadline = process_time() + MAX_CPU_SECONDS
        while summary.runs < runs if runs else self._work < work and not summary.is_cut_short:
            run = self._walk(rng)
            failure = self._finish(run)
            summary.runs += 1
            summary.steps += run.outcome.steps - len(run.nodes)
            summary.counts += run.outcome.counts
            summary.injected |= run.outcome.injected
            if run.shadow:
                self._note_gaps(run, run.shadow)
            if failure:
                summary.has_failed = True
                self._shrink(failure)
                break
        return summary.has_failed

    def _note_gaps(self, run: ShortRun, shadow: Shadow) -> None:
        """Notes what a run has left in doubt, and the liveness that it has not satisfied."""
        gaps = self.summary.gaps
        where = f"short run {self.summary.runs:,}"
        for name, reason in describe_gaps(shadow).items():
            gaps.setdefault(name, f"in {where}, {reason}")
        if (error := run.outcome.error) and shadow.may_be_cut(error) and not self.summary.overflow:
            reason = f"in {where}, {error.text}; that is an error unless the `bound` cuts the step"
            place = shadow.instance.model.place(error.node)
            self.summary.overflow = NotChecked(
                Unchecked.ACTION, "overflow", reason, USE_CHECK, place
            )
        # No recovery follows a short run. But where nothing can happen, it needs none.
        if not ((obligations := shadow.obligations) and run.is_dead()):
            return
        obligations.end_faults(shadow.state, shadow.log)
        has_extra_crashes = describe_extra_crashes(run.plan, run.outcome.counts)
        for name in filter(obligations.open.get, obligations.open):
            if not (has_extra_crashes or obligations.find_lifted(name, run.plan.protocol.sizes)):
                gaps.setdefault(name, f"{where} gets stuck for good without satisfying it")

    def _begin(self, recorder: Recorder | None = None) -> ShortRun:
        shadow = self._shadow and self._shadow.copy()
        if shadow and shadow.obligations:
            shadow.obligations.begin()
        run: ShortRun = self._make_run(seed=self._seed, recorder=recorder, shadow=shadow)
        run.begin(self._budgets, self._duration)
        return run

    def _walk(self, rng: random.Random) -> ShortRun:
        self._seed = rng.getrandbits(64)
        way: list[Choice] = []
        crash_points = [x for (_, context), x in self._ways.items() if context is MAY_CRASH]
        is_crashing = crash_points and rng.random() < CRASH_CHANCE
        if is_crashing:
            self._seed, way = rng.choice(crash_points)
        elif self._ways and rng.random() < RESUME_CHANCE:
            rarities = [self._visits[feature] ** -RARITY_POWER for feature in self._ways]
            self._seed, way = rng.choices(list(self._ways.values()), rarities)[0]
        self._choices = list(way)
        run = self._replay(way)
        walker = draw_walker(
            rng, self._topology, DEPTH, RESUMED_LENGTH if way else DEPTH, is_paced=True
        )
        if way and rng.getrandbits(1):  # the aims of the others depend on earlier steps
            walker = PacedWalker(rng, RESUMED_LENGTH)
        walker.expect_end(max(0, self._last_length - len(way)))
        crash = run.find_crash() if is_crashing else None
        futile = 0
        while futile < MAX_FUTILE and not (run.is_over or self.summary.is_cut_short):
            event = crash or walker(run.update_offer(), False)
            if not isinstance(event, Event):
                break
            crash = None
            self._choices.append(Choice(event.key, rng.getrandbits(64), walker.list_isolated()))
            run.perform(self._choices[-1])
            futile = 0 if run.offer.has_changed else futile + 1
            self.summary.is_cut_short = process_time() > self._deadline
        self._last_length = len(self._choices) - futile
        self._visits.update(run.features.keys())
        for feature, length in run.features.items():
            if feature not in self._ways or length <= len(self._ways[feature][1]):
                self._ways[feature] = self._seed, self._choices[:length]
        return run

    def _finish(self, run: ShortRun) -> str | None:
        """Counts the work of a run, and returns the property or action that has failed, if any."""
        outcome = run.finish()
        self._work += outcome.steps + run.performed / 2 + (run.tries + run.number) / TRIES_PER_UNIT
        if shadow := run.shadow:
            self._work += shadow.work.total() / ELEMENTS_PER_UNIT
            if shadow.left_bound_at is not None or shadow.may_be_cut(outcome.error):
                return None
        if outcome.fault:
            return outcome.fault.action
        return outcome.finding.name if outcome.finding else None

    def _replay(self, choices: Sequence[Choice], recorder: Recorder | None = None) -> ShortRun:
        run = self._begin(recorder)
        for choice in choices:
            if not run.is_over:
                run.perform(choice)
        return run

    def _shrink(self, failure: str) -> None:
        """Leaves out ever shorter stretches of the choices, as long as the failure stays."""
        limit = self._work + SHRINKING_WORK
        size = max(1, len(self._choices) // 4)
        while size:
            length = len(self._choices)
            for start in reversed(range(0, length, size)):
                fewer = self._choices[:start] + self._choices[start + size :]
                if self._work < limit and self._finish(self._replay(fewer)) == failure:
                    self._choices = fewer
            if size > 1 or len(self._choices) == length:
                size //= 2

    def repeat_failure(self, recorder: Recorder | None) -> ShortRun:
        """Plays the shrunk run again, and keeps all its steps for the report."""
        if self._shadow:
            self._shadow.keep_steps()
        run = self._replay(self._choices, recorder)
        run.finish()
        return run
