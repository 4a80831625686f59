"""The race (rival.py) of a check without `--reduce`: the diagrams and the reduced search join it.

Nobody has asked for these rivals, so they get only a share of the search's CPU time. And scripts
may read the counts, so unless the first verdict is wanted, the search goes on while it may finish.
"""

from __future__ import annotations

import shutil
from contextlib import suppress
from math import factorial, inf, prod

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.reach import estimate_seconds_to_end
from spectrace.core.checking.scheduler import MANY_CORES, SHARES, Method, heeding_interrupts
from spectrace.core.checking.spec.conclusion import SpecConclusion, add_scenarios
from spectrace.core.checking.spec.rival import (
    DESCRIPTIONS,
    Race,
    allows_rivals,
    is_final,
    name_method,
)
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.report.text import verdicts
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.system.cores import count_cores

LONG_SECONDS = 4.0  # a check that will take less in all has no rivals
LIVENESS_FACTOR = 2.5  # a check with liveness takes about this many times as long as its search
ALONE_SECONDS = 10.0  # of CPU time, that a rival gets at least if the search runs out of memory
# No search stores a state in fewer bits: in a hash table, or sorted and compressed on disk.
HASHED_BITS = 32
SORTED_BITS = 1


def wants_rivals(instance: Instance, options: SearchOptions) -> bool:
    same_counts = set() if instance.temporal else {"length"}  # a rival's lasso may be longer
    expects_counts = instance.expect and instance.expect.counts.keys() - same_counts
    needs_search = options.rivals is None or expects_counts or instance.refinements
    if instance.declared_backlog:  # which the diagrams would exceed
        return False
    return not (needs_search or options.reduce) and allows_rivals(instance, options)


def _may_reduce(instance: Instance) -> bool:
    """Could a reduced search win? Without a saving, it is a plain one with less time."""
    if instance.model.limited:  # a reduction would hide that the network overflows
        return False
    return instance.network is not NetworkKind.TCP and any(x.process for x in instance.actions)


class PlainRace(Race):
    def __init__(self, instance: Instance, options: SearchOptions, end: float | None) -> None:
        super().__init__(instance, options, end)
        self.methods = [Method.DIAGRAMS]
        if _may_reduce(instance):
            self.methods.append(Method.REDUCTION)
        self._least_states = 0  # that the search has to store
        self._has_own_cores = False
        self._is_announced = False

    def _is_due(self) -> bool:
        """Does the forecast say that the check will be long? A short one gets not even a thread."""
        seconds = self.scheduler.clock.elapsed
        if self.rivals or seconds < SHARES[Method.DIAGRAMS].start:
            return False
        total = seconds + estimate_seconds_to_end(self.scheduler.progress)
        return total * (LIVENESS_FACTOR if self.instance.temporal else 1) >= LONG_SECONDS

    def _start_rivals(self) -> None:
        self._has_own_cores = count_cores() >= MANY_CORES
        super()._start_rivals()

    def poll(self) -> None:
        if self._is_due():
            self._start_rivals()
        if not self.verdict:
            return
        if self.options.rivals == "first" or self._least_states > self._measure_room():
            super().poll()
        if not self._is_announced:
            self._is_announced = True
            # After a failure, the walks and early liveness may still end the search sooner.
            self.scheduler.has_passed = self.verdict.result.verdict is Verdict.HOLDS
            self._announce(self.verdict)

    def _announce(self, verdict: SpecConclusion) -> None:
        """Checks the scenarios now, since the search may use up the time for its counts."""
        limits = replace(self.options.limits, max_memory=self.scheduler.measure_room())
        with heeding_interrupts():
            result = add_scenarios(verdict, limits, self.end)
        if result.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        if is_final(result):  # or they get another try, with the memory of the search
            verdict.completed = result
        result = verdict.result if verdict.completed is None else verdict.completed
        claim = verdicts.with_verdict(result, verdicts.format_claim(self.instance, result)).plain
        if verdict.completed is None:
            claim += "; the scenarios are still to check"
        method = DESCRIPTIONS[name_method(result)]
        remark = f"That is the verdict of a {method}. The plain search goes on, for its counts."
        self.scheduler.announce(f"{claim}\n{remark}")

    def _finish_alone(self, stopped: Result) -> None:
        if stopped.stopped_by != StopCause.SIZE:  # more memory would not help an endless model
            self._start_rivals()
        super()._finish_alone(stopped)

    def _measure_room(self) -> int:
        """Returns more states than the search could store."""
        from spectrace.core.engines.native.searching.search import memory_budget
        from spectrace.core.engines.native.searching.temporary import find_parent_folder

        room = memory_budget(self.options.limits, self.scheduler.progress.memory)
        if self.options.disk:
            with suppress(OSError):
                room += shutil.disk_usage(find_parent_folder(self.options.disk_parent)).total
        is_sorted = self.options.disk and not self.instance.temporal
        return 8 * room // (SORTED_BITS if is_sorted else HASHED_BITS)

    def note(self, result: Result) -> None:
        if result.engine == "symbolic":
            sizes = self.instance.sorts.values() if self.options.symmetry else ()
            self._least_states = result.distinct_states // prod(map(factorial, sizes))
        if self.verdict and self._least_states:  # nothing is left to find out
            self.stop()

    def measure_allowance(self, method: Method) -> float:
        scheduler = self.scheduler
        if self._has_own_cores and not scheduler.has_stopped:
            return inf
        seconds, progress = scheduler.clock.cpu, scheduler.progress
        if method is Method.DIAGRAMS and progress.distinct:
            # Once they have counted the states, the search is known to need this long.
            factor = min(self._least_states // progress.distinct, 1 << 32)
            seconds = max(seconds, factor * min(seconds, progress.seconds))
        if self.options.rivals == "first" or self._has_own_cores:
            earned = SHARES[method].racing * seconds
        else:  # it also gets what another rival has not used
            left = [x for x in self.rivals if x.has_left and x.method is not method]
            earned = SHARES[method].earn(seconds)
            earned += sum(max(0, SHARES[x.method].earn(seconds) - x.seconds) for x in left)
        return max(earned, ALONE_SECONDS) if scheduler.has_stopped else earned
