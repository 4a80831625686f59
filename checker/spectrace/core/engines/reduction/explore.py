"""Chooses and runs the searches of `spectrace check --reduce`.

The *tables* (__init__.py) merge equivalent states of each process, and drop messages that nobody
can use. A search with these alone takes *single* steps, and finds shortest traces. Unless it ends
within FEW_STATES, one by *macro* steps follows (macro_search.py). If those save little, the search
returns to single steps.

Either is often much quicker than the analysis that makes the tables. So the analysis first gets
a small budget, and a larger one whenever the search has grown enough to pay for it. All these
decisions depend on counts and not on time, so that every run gives the same result.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from contextlib import AbstractContextManager, closing, suppress
from dataclasses import replace
from functools import cached_property
from itertools import islice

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
from spectrace.core.engines.reduction.build import (
    build_reduction,
    describe_local_types,
)
from spectrace.core.engines.reduction.deadlocks import excludes_deadlock
from spectrace.core.engines.reduction.explanations import explain_actions, list_postponed
from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.engines.reduction.macro_search import MacroExploration
from spectrace.core.engines.reduction.sharing import SafeStates, SharedWork
from spectrace.core.engines.reduction.single_search import ReducedExploration
from spectrace.core.engines.results import Result, Trace, Verdict
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.reduction import Reduction
from spectrace.core.system.clocks import perf_counter

FEW_STATES = 500
WITNESS_STATES = 1 << 14  # searched by single steps for shorter witnesses
# The local steps that the analysis may try, each with the states after which it is due.
# A step takes about as long as a state of a plain search, of whose time the analysis gets a fifth.
BUDGETS = ((120_000, 0), (400_000, 1 << 21), (3_000_000, 1 << 24))
# After this many states, macro steps are compared with single ones. They take several times as long
# for a state, so they are given up if they store more than this share of the states.
COMPARED_STATES = 1 << 15  # as many as in a trial, so that one search serves for both
MAX_STORED_SHARE = 0.5
MACRO_COST = 16  # of a transition, in single ones
# If they store only a small share and their levels still double, a plain search would be endless by
# comparison. Then the largest budget is due early.
SMALL_SHARE = 1 / 8
FAST_GROWTH = 2
EARLY_STATES = 1 << 18

Explored = tuple[Exploration, Result]
MakeSearch = Callable[[bool], ReducedExploration]  # its argument is `strict`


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
        shared: SharedWork | None = None,
    ) -> None:
        self.shared = shared or SharedWork()
        self.plain = plain
        self.symmetry = symmetry
        self.deadlock = deadlock
        self.threads = threads
        self.progress = progress
        self.takes_macro_steps = True
        self._postpones = True
        self._budgets = list(self.shared.budgets or BUDGETS)  # from the current one on
        self._reductions: dict[object, tuple[Reduction, list[str]]] = {}
        self._witnesses: dict[str, Trace] = {}
        self._has_compared = False
        self._is_exploding = False
        self._starts_strict = False
        # The finished levels of the last search, and what another must share to continue there.
        self._earlier: tuple[object, PreviousSearch] | None = None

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
        if instance.temporal:
            return self._reuse_states() or self._explore(self._make_single)
        with self._within_limits():
            self._rules = rules = Independence(instance, self._may_deadlock)
        explored = self._try_macro_steps()
        exploration, result = explored or self._explore(self._make_single, self._starts_strict)
        if not self._postpones:
            result.obstacles = [*result.obstacles, "there are too many steps to join them"]
        result.unreduced = list(explain_actions(rules))
        if rules.deadlock and not rules.obstacle and result.trace is None:
            result.advice = advise_no_deadlock(instance)
        return exploration, result

    def keep_levels(self, exploration: Exploration) -> None:
        """Lets the next search go on after the finished levels of this one, if it reduces alike."""
        if not exploration.disk_folder and (levels := exploration.finished_levels()):
            if isinstance(exploration, MacroExploration):
                levels.transition_cost = MACRO_COST
            levels.has_other_parents = getattr(exploration.search, "has_other_parents", False)
            self._earlier = _describe_reduction(exploration), levels

    def hand_over(self, exploration: Exploration) -> None:
        """Leaves the work of a finished search to that for liveness, if one follows."""
        if self.shared.is_wanted:
            self.shared.budgets = self._budgets
            if type(exploration) is ReducedExploration:
                self.shared.states = SafeStates.take(exploration)

    def _reuse_states(self) -> Explored | None:
        """Loads the states of the search for safety, if they are the quickest way to liveness."""
        safe, self.shared.states = self.shared.states, None
        tables, obstacles = self._analyse(strict=False)
        if safe is None or not safe.can_replace(self._instance, tables):
            return None
        single = ReducedExploration(self._instance, self.plain, self.symmetry, False, safe.tables)
        single.earlier = safe.levels
        result = self._run(single, self._limits.max_states)
        if getattr(single.search, "carried_states", 0):  # their time belongs to the first search
            result.cpu_seconds -= safe.outcome.cpu_seconds
            for phase in ("explore", "total"):
                result.seconds[phase] -= safe.outcome.seconds
        return single, result.with_(reduced=True, obstacles=obstacles)

    def _pass_levels(self, exploration: Exploration) -> None:
        if self._earlier and self._earlier[0] == _describe_reduction(exploration):
            exploration.earlier = self._earlier[1]
        self._earlier = None

    def keep_tables(self) -> None:
        """Gives the analysis no further budget."""
        del self._budgets[1:]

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

    def _analyse(self, strict: bool, stage: int = 0) -> tuple[Reduction, list[str]]:
        """Returns the tables and the obstacles, which the size of the network does not affect."""
        instance = self._instance
        budget, _ = self._budgets[stage]
        key = strict, budget, describe_local_types(instance)
        if (strict, budget) in self._reductions:
            return self._reductions[strict, budget]
        if key not in self._reductions:
            with self._within_limits():
                self._reductions[key] = build_reduction(
                    instance, strict, budget, self.shared.graphs
                )
        tables, _ = self._reductions[key]
        # After the trial, capacities only grow, so an analysis that gave nothing would fail again.
        if not (self._is_trial or tables.processes or tables.kinds):
            self._reductions[strict, budget] = self._reductions[key]
        return self._reductions[key]

    def _explore(self, make: MakeSearch, strict: bool = False) -> Explored:
        """Searches without stuttering steps, and again with them (`strict`) if they may matter."""
        exploration, result = self._run_in_stages(make, strict)
        result = result.with_(reduced=True, obstacles=self._analyse(strict)[1])
        if strict or not exploration.search or result.stopped_by == StopCause.INTERRUPT:
            return exploration, result
        if isinstance(exploration, MacroExploration) and not self.takes_macro_steps:
            return exploration, result
        try:
            # With a counterexample, a deadlock matters only up to its depth.
            if not exploration.needs_stuttering_steps(len(result.trace) if result.trace else None):
                return exploration, result
        except STOPS as stop:
            return exploration, result.with_(verdict=Verdict.UNKNOWN, stopped_by=name_stop(stop))
        exploration.close()
        return self._explore(make, strict=True)

    def _run_in_stages(self, make: MakeSearch, strict: bool) -> Explored:
        """Searches until the next budget, or the comparison with single steps, is due.

        It starts over only if the budget changes the tables.
        """
        exploration = make(strict)
        pause = self._find_pause(exploration)
        max_states = min(filter(None, (pause, self._limits.max_states)), default=None)
        compares = isinstance(exploration, MacroExploration) and not self._has_compared
        compares &= (max_states or math.inf) >= COMPARED_STATES
        if compares:
            pause = max_states = COMPARED_STATES
        result = self._run(exploration, max_states)
        if result.stopped_by != StopCause.STATES or pause is None:
            return exploration, result
        try:
            if compares:
                self._has_compared = True
                self._compare_with_single_steps(exploration, strict)
            else:
                self._analyse(strict, 1)
                del self._budgets[0]
        except STOPS as stop:
            return exploration, result.with_(stopped_by=name_stop(stop))
        is_same = self._analyse(strict)[0].processes == exploration.reduction.processes
        is_given_up = compares and not self.takes_macro_steps
        if is_given_up or (is_same and max_states == self._limits.max_states):
            return exploration, result
        self.keep_levels(exploration)
        exploration.close()
        return self._run_in_stages(make, strict)

    def _find_pause(self, exploration: ReducedExploration) -> int | None:
        """The states after which the analysis gets its next budget, if that may help."""
        if len(self._budgets) == 1 or self._is_trial or not exploration.reduction.exceeds_budget:
            return None
        if self._is_exploding and (self._limits.max_states or math.inf) >= EARLY_STATES:
            self._budgets[1:] = [(self._budgets[-1][0], EARLY_STATES)]
        _, due = self._budgets[1]
        return due

    def _run(self, exploration: Exploration, max_states: int | None) -> Result:
        exploration.is_trial = self._is_trial
        self._pass_levels(exploration)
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

    def _run_briefly(self, single: Exploration, states: int) -> Result:
        """Searches the first states, in memory. Raises KeyboardInterrupt."""
        single.is_trial = True  # it does not repay optimising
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
        with closing(self._make_single(self._is_strict)) as single:
            if self._run_briefly(single, FEW_STATES).stopped_by != StopCause.STATES:
                return None
        if has_shared_bits(single.program):
            return None
        exploration, result = self._explore(self._make_macro, self._is_strict)
        # A trial only measures capacities, so single steps need not repeat one that hit its limit.
        has_measured = self._is_trial and self._limits.max_states == COMPARED_STATES
        if not (self.takes_macro_steps or has_measured):
            exploration.close()
            return None
        if result.stopped_by == StopCause.SIZE and self._postpones:
            self._postpones = False
            if saturates and postpones:
                exploration.close()
                return self._try_macro_steps()
        return exploration, result.with_(macro_steps=True)

    def _compare_with_single_steps(self, macro: Exploration, strict: bool) -> None:
        """Looks up a deep level of a brief search by single steps among the states of `macro`.

        Only finished levels are used, which do not depend on threads.
        """
        with closing(self._make_single(strict)) as single:
            self._run_briefly(single, COMPARED_STATES // 2)
            stored = _list_levels(macro)
            wanted = _list_levels(single)[: len(stored)]
        if len(wanted) < 2:
            return
        share = len(wanted[-1] & set().union(*stored)) / len(wanted[-1])
        self.takes_macro_steps = share <= MAX_STORED_SHARE
        if not self.takes_macro_steps:  # so long a search must not be repeated for its deadlocks
            self._starts_strict = strict or single.inexact_deadlocks
        is_growing = len(stored[-1]) >= FAST_GROWTH * len(stored[-2])
        self._is_exploding = share < SMALL_SHARE and is_growing

    def _make_macro(self, strict: bool) -> MacroExploration:
        single = self._make_single(strict)
        with self._within_limits():
            exploration = MacroExploration(single, self._rules, self._postpones)
        exploration.witness_traces = self._witnesses
        return exploration


def _list_levels(exploration: Exploration) -> list[set[bytes]]:
    """The rows of each finished level of a search in memory."""
    if not (exploration.search and exploration.in_memory):
        return []
    rows = (row.tobytes() for block in exploration.search.states() for row in block)
    return [set(islice(rows, size)) for size in exploration.search.finished_levels]


def _describe_reduction(exploration: Exploration) -> object:
    """What decides the stored states and their steps, apart from the spec. Capacities affect it."""
    tables = exploration.forgetting
    # Which messages the machine code can drop depends on how they are stored.
    dropped = exploration._reduction_tables and sorted(exploration._reduction_tables.kinds)
    merged = tables and (tables.processes, tables.kinds, tables.exact, dropped)
    if isinstance(exploration, MacroExploration):
        rules = exploration.rules
        conflicts = set(rules.local), set(rules.visible), set(rules.observed)
        # The way towards a deadlock follows the order of the canonical form, and so the layout.
        layout = exploration.symmetry and rules.deadlock and exploration.compiled.layout
        return merged, exploration.postpones, conflicts, len(rules.compared_discards), layout
    return merged
