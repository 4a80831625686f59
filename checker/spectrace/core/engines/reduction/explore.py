"""Chooses and runs the searches of `spectrace check --reduce`.

The *tables* (__init__.py) merge equivalent states of each process, and drop messages that nobody
can use. A search with these alone takes *single* steps, and finds shortest traces. Unless it ends
within FEW_STATES, one by *macro* steps follows (macro_search.py).

That one is often much quicker than the analysis that makes the tables. So the analysis first gets
a small budget, and a larger one whenever the search has grown enough to pay for it. All these
decisions depend on counts and not on time, so that every run gives the same result.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager, closing, suppress
from dataclasses import replace
from functools import cached_property

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.engines.native.carry import PreviousSearch
from spectrace.core.engines.native.codegen.property_bits import has_shared_bits
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.search_runner import seconds_until
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.reduction.advice import advise_no_deadlock
from spectrace.core.engines.reduction.build import build_reduction
from spectrace.core.engines.reduction.deadlocks import excludes_deadlock
from spectrace.core.engines.reduction.explanations import explain_actions, list_postponed
from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.engines.reduction.macro_search import MacroExploration, TooManyLocalSteps
from spectrace.core.engines.reduction.single_search import ReducedExploration
from spectrace.core.engines.results import Result, Trace, Verdict
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import ErrorKind
from spectrace.core.spec.typed.reduction import Reduction
from spectrace.core.system.clocks import perf_counter

FEW_STATES = 500
WITNESS_STATES = 1 << 14  # searched by single steps for shorter witnesses
MANY_MESSAGES = 200  # a network that outgrows this may be filled by endless sends
FAILURE_STATES = 1 << 16  # searched by single steps for a failure in that case
# The local steps that the analysis may try, each with the states after which the next is due.
# Tables drop no messages from a bag or a channel, so they gain less there.
SET_BUDGETS = ((50_000, 1 << 19), (400_000, 1 << 22), (1_500_000, None))
OTHER_BUDGETS = ((20_000, 1 << 23), (400_000, None))

Explored = tuple[Exploration, Result]


class ReducedSearch:
    """The searches of one check, which share what does not depend on capacities.

    plain: the instance with unlimited capacities.
    """

    def __init__(
        self,
        plain: Instance,
        symmetry: bool = True,
        deadlock: bool = True,
        threads: int = 1,
        progress: Callable[[Progress], None] | None = None,
    ) -> None:
        self.plain = plain
        self.symmetry = symmetry
        self.deadlock = deadlock
        self.threads = threads
        self.progress = progress
        self.takes_macro_steps = True
        self._postpones = True
        self._has_sought_failure = False
        self._budgets = list(SET_BUDGETS if plain.network == "set" else OTHER_BUDGETS)
        self._budget: int | None = None
        self._reductions: dict[object, tuple[Reduction, list[str]]] = {}
        self._witnesses: dict[str, Trace] = {}

    def explore(
        self,
        instance: Instance,
        limits: Limits,
        disk: Callable[[], SearchFolder] | None = None,
        is_trial: bool = False,
    ) -> Explored:
        """Returns the exploration, which the caller must close, and its result.

        `disk`, `is_trial`: as for an `Exploration`. Raises what is in STOPS.
        """
        self._instance = instance
        self._limits = limits
        self._end = None if limits.time_limit is None else perf_counter() + limits.time_limit
        self._disk = disk
        self._is_trial = is_trial
        self._compiled: dict[int, Exploration] = {}  # by the `id` of the tables
        if names := [x.name for x in instance.temporal] + [x.name for x in instance.refinements]:
            exploration = Exploration(instance, self.symmetry, self.deadlock)
            result = exploration.run(limits, self.threads, self.progress)
            return exploration, result.with_(obstacles=[f"{names[0]} needs the full state graph"])
        with self._within_limits():
            self._rules = rules = Independence(instance, self._may_deadlock)
        exploration, result = self._try_macro_steps() or self._explore(self._run_single)
        if not self._postpones:
            result.obstacles = [*result.obstacles, "a process has too many steps to postpone them"]
        result.unreduced = list(explain_actions(rules))
        if rules.deadlock and not rules.obstacle and result.trace is None:
            result.advice = advise_no_deadlock(instance)
        return exploration, result

    def measure_witnesses(self, exploration: Exploration, result: Result) -> dict[str, int]:
        """The single steps to each witness of a search by macro steps; the least if it is near."""
        if result.stopped_by is None and result.witnesses:
            with (
                suppress(TimeLimitExceeded, MemoryLimitExceeded),
                closing(self._make_single(self._is_strict)) as single,
            ):
                for name in self._run_briefly(single, WITNESS_STATES).witnesses:
                    self._witnesses[name] = single.witness(name)
        # From disk, a path takes as long as the search, which a limit or Ctrl-C has just ended.
        is_late = exploration.disk_folder and result.verdict is Verdict.UNKNOWN
        names = self._witnesses if is_late else result.witnesses
        return {name: len(exploration.witness(name)) for name in names}

    @cached_property
    def _may_deadlock(self) -> bool:
        return self.deadlock and not excludes_deadlock(self.plain)

    @property
    def _is_strict(self) -> bool:
        """Must the tables for macro steps keep stuttering steps? Only a set network loses any."""
        return self._may_deadlock and self.plain.network == "set"

    def _within_limits(self) -> AbstractContextManager[None]:
        return enforce_limits(self._end, memory_limit(self._limits.setup_memory))

    def _limit_states(self, max_states: int | None) -> Limits:
        return replace(self._limits, max_states=max_states, time_limit=seconds_until(self._end))

    def _analyse(self, strict: bool) -> tuple[Reduction, list[str]]:
        """Returns the tables and the obstacles, which the size of the network does not affect."""
        instance = self._instance
        variables = [v.type for v in instance.vars.values() if v.hidden != "network"]
        key = strict, self._budget, *variables, *instance.records.values(), *instance.depths.items()
        if key not in self._reductions:
            with self._within_limits():
                self._reductions[key] = build_reduction(instance, strict, self._budget)
        return self._reductions[key]

    def _explore(self, run: Callable[[bool], Explored], strict: bool = False) -> Explored:
        """Searches without stuttering steps, and again with them (`strict`) if they may matter."""
        exploration, result = run(strict)
        result = result.with_(reduced=True, obstacles=self._analyse(strict)[1])
        if strict or not exploration.search or result.stopped_by == StopCause.INTERRUPT:
            return exploration, result
        try:
            # With a counterexample, a deadlock matters only up to its depth.
            if not exploration.needs_stuttering_steps(len(result.trace) if result.trace else None):
                return exploration, result
        except STOPS as stop:
            return exploration, result.with_(verdict=Verdict.UNKNOWN, stopped_by=name_stop(stop))
        exploration.close()
        return self._explore(run, strict=True)

    def _run(self, exploration: Exploration, max_states: int | None) -> Result:
        exploration.is_trial = self._is_trial
        limits = self._limit_states(max_states)
        try:
            return exploration.run(limits, self.threads, self.progress, None, self._disk)
        except BaseException:
            exploration.close()
            raise

    # single steps

    def _make_single(self, strict: bool) -> ReducedExploration:
        tables, _ = self._analyse(strict)
        single = ReducedExploration(
            self._instance, self.plain, self.symmetry, self.deadlock, tables
        )
        with self._within_limits():
            single.share_code(self._compiled.setdefault(id(tables), single))
        return single

    def _run_single(self, strict: bool) -> Explored:
        single = self._make_single(strict)
        return single, self._run(single, self._limits.max_states)

    def _run_briefly(self, single: Exploration, states: int) -> Result:
        """Searches the first states, in memory. Raises KeyboardInterrupt."""
        result = single.run(self._limit_states(states))
        if result.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        return result

    # macro steps

    def _try_macro_steps(self) -> Explored | None:
        """Returns None if single steps are needed, or just as good."""
        rules = self._rules
        saturates = rules.has_unobserved_sends and not rules.deadlock
        postpones = self._postpones and bool(list_postponed(rules))
        # A limit on the depth counts single steps.
        is_allowed = self.takes_macro_steps and self._limits.max_depth is None
        if not is_allowed or rules.obstacle or not (saturates or postpones):
            return None
        self._budget = self._budgets[0][0]
        with closing(self._make_single(self._is_strict)) as single:
            if self._run_briefly(single, FEW_STATES).stopped_by != StopCause.STATES:
                return None
        if has_shared_bits(single.program):
            self._budget = None
            return None
        try:
            exploration, result = self._explore(self._run_macro_steps, self._is_strict)
        except TooManyLocalSteps:
            self._budget = None
            self.takes_macro_steps = self._postpones
            self._postpones = False
            return self._try_macro_steps()
        if saturates and self._hides_near_failure(result):
            exploration.close()
            self.takes_macro_steps = False
            return None
        return exploration, result

    def _hides_near_failure(self, result: Result) -> bool:
        """Has saturation exceeded a capacity, while single steps soon reach a failure?

        If the handler of `Ping(n)` sends `Ping(n + 1)`, the first saturation would never end.
        """
        if self._has_sought_failure or result.error_kind is not ErrorKind.OVERFLOW:
            return False
        if result.growing and max(result.growing.values()) <= MANY_MESSAGES:
            return False  # the first guesses for the network are often too small
        with closing(self._make_single(self._is_strict)) as single:
            found = self._run_briefly(single, FAILURE_STATES)
        self._has_sought_failure = found.error_kind is not ErrorKind.OVERFLOW
        return self._has_sought_failure and found.trace is not None

    def _run_macro_steps(self, strict: bool, earlier: PreviousSearch | None = None) -> Explored:
        """Searches until the next budget is due. It starts over only if that changes the tables."""
        single = self._make_single(strict)
        with self._within_limits():
            exploration = MacroExploration(single, self._rules, self._postpones)
        exploration.witness_traces = self._witnesses
        exploration.earlier = earlier
        budget, due = self._budgets[0]
        pause = due if single.reduction.exceeds_budget and not self._is_trial else None
        max_states = min(filter(None, (pause, self._limits.max_states)), default=None)
        result = self._run(exploration, max_states).with_(macro_steps=True)
        if result.stopped_by != StopCause.STATES or pause is None:
            return exploration, result
        self._budget = self._budgets[1][0]
        try:
            is_same = self._analyse(strict)[0].processes == single.reduction.processes
        except STOPS as stop:
            self._budget = budget
            return exploration, result.with_(stopped_by=name_stop(stop))
        del self._budgets[0]
        if is_same and max_states == self._limits.max_states:
            return exploration, result
        earlier = exploration.finished_levels() if is_same and not exploration.disk_folder else None
        exploration.close()
        return self._run_macro_steps(strict, earlier)
