"""Searches a small instance with the reference interpreter, before machine code is loaded.

This is a short cut for `check`. Importing NumPy and LLVM takes longer than such a search, and the
audit of a `holds` would have the interpreter explore these states anyway.

The result is used only if the native search would give the same verdict, counts and counterexample.
That search stores one state of each orbit, while the interpreter knows no symmetry. So the states
are grouped into orbits afterwards, and the counts are taken from one state of each.

The short cut gives up if there is too much work, if there are several shortest counterexamples, or
if the report would need a warning. The cache then notes that the instance needs the native search.
"""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from functools import cached_property
from typing import Any

from spectrace.core.base import cache
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.engines.python.explore import Key, ReferenceSearch
from spectrace.core.engines.replay import can_list_initial_values
from spectrace.core.engines.results import AuditSummary, Limits, Result, Verdict
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.antecedents import list_antecedents
from spectrace.core.spec.typed.cache_keys import get_cache_key
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.renaming import close_under_renamings, find_orbits
from spectrace.core.spec.typed.values import Id

# The limit on the interpreter's work, as a `Meter` counts it: a few hundredths of a second.
WORK = 120_000
# The search gives up early if it predicts more work than this. The prediction takes each state that
# is not yet expanded to cost as much as DESCENDANTS of the expanded ones.
MAX_PREDICTED_WORK = 160_000
DESCENDANTS = 4
UNITS_PER_STEP = 20  # for storing a successor, which the interpreter does not count
MAX_RENAMED = 2000  # states, in the count of orbits
MAX_SECONDS = 1.0  # a single operator can be very slow
LIMITS = Limits(time_limit=MAX_SECONDS, max_memory=1 << 27)


def search_small(
    instance: Instance, options: SearchOptions, end: float | None
) -> SpecConclusion | None:
    """Returns the conclusion for a small instance, or None if the native search is needed.

    `end` is the deadline, which the conclusion keeps for its explanation.
    """
    # An instance has `unhidden` if it leaves ghost variables out of its states.
    if instance.view or instance.unhidden or instance.refinements or not _is_plain(options):
        return None
    note = f"not small {get_cache_key(instance)} {options.symmetry} {options.deadlock}"
    if cache.read(note):
        return None
    with suppress(Exception):  # the native search or its audit will report any error
        search = _SmallSearch(with_unlimited_capacities(instance), options)
        if (result := search.decide()) is not None:
            # `every` goes on with the instance, and the native engine needs finite capacities.
            return SpecConclusion(result, instance, shown=search.instance, end=end)
    if get_cache_key(instance):
        cache.write(note, b"yes")
    return None


def _is_plain(options: SearchOptions) -> bool:
    """Do the options ask for nothing that only the native search does?"""
    limits = options.limits
    has_time = limits.time_limit is None or limits.time_limit > 2 * MAX_SECONDS
    has_limits = not has_time or replace(limits, time_limit=None) != Limits()
    has_files = options.save or options.resume or options.ray or not isinstance(options.disk, bool)
    has_extras = options.reduce or options.profile or options.witnesses or options.crosscheck
    return not (has_limits or has_files or has_extras) and options.audit in (None, Budget())


class _SmallSearch(ReferenceSearch):
    """Explores all states without symmetry, and then counts as a search with symmetry does."""

    def __init__(self, instance: Instance, options: SearchOptions) -> None:
        super().__init__(instance, LIMITS, options.deadlock)
        self._is_audited = options.audit is not None
        self._symmetry = options.symmetry and any(n > 1 for n in instance.sorts.values())
        self._meter = Meter(WORK)
        # For each expanded state: the number of its transitions by action, the number that were
        # cut because they leave the spec's bound, and the number in all.
        self._counts: dict[Key, tuple[Counter[str], int, int]] = {}
        self._depths: dict[Key, int] = {}
        self._edges: list[tuple[Key, Key]] = []  # the steps that lie on shortest paths

    def decide(self) -> Result | None:
        """Searches, and returns the result if it is that of the native search, else None.

        A violation is returned if its counterexample is the only shortest one. `holds` is returned
        if it needs no warning, and the temporal properties hold too. After Ctrl-C, the partial
        result is returned as it is. Raises WorkLimitExceeded.
        """
        with self._meter.running():
            result = self.run()
            if result.stopped_by == StopCause.INTERRUPT:
                return result
            if self.excluded:  # the bound has left out initial states
                return None
            if result.trace is not None:
                return self._count_orbits(result) if self._is_only_counterexample() else None
            if result.verdict is not Verdict.HOLDS or self._needs_warning(result):
                return None
            if self.instance.temporal:
                from spectrace.core.engines.python.graph_checks import check_liveness

                self._meter.limit = self._meter.spent + WORK  # it builds the graph again
                result = check_liveness(self.instance, result, LIMITS)
        if result.stopped_by == StopCause.INTERRUPT:
            return result
        if result.verdict is not Verdict.HOLDS:
            return None
        if self._is_audited:
            # The search is its own audit. It needed no random walks and no sampled states (the
            # zeros), and has covered all states and liveness (the flags).
            result.audit = AuditSummary(len(self.states), self.depth, 0, 0, True, True)
        return self._count_orbits(result)

    def _expand(self, state: State) -> list[State]:
        fired, cut, transitions = self.fired.copy(), self.cut, self.transitions
        new = super()._expand(state)
        self._counts[self.key(state)] = (
            self.fired - fired,
            self.cut - cut,
            self.transitions - transitions,
        )
        expanded = len(self._counts)
        # The work so far is extrapolated to the waiting states and their descendants.
        predicted = expanded + DESCENDANTS * (len(self.states) - expanded)
        if self._meter.spent * predicted / expanded > MAX_PREDICTED_WORK:
            raise WorkLimitExceeded
        return new

    def _visit(self, state: State, parent: Key | None, step: Any, depth: int) -> bool:
        self._meter.spend(UNITS_PER_STEP)
        key = self.key(state)
        if self._depths.setdefault(key, depth) == depth and parent is not None:
            self._edges.append((parent, key))
        return super()._visit(state, parent, step, depth)

    @cached_property
    def _representatives(self) -> dict[Key, Key]:
        """For each state, the first of its orbit."""
        keys = list(self.states)
        # Swaps of neighbouring identities generate all permutations of a sort.
        swaps = [
            {Id(sort, i - 1): Id(sort, i), Id(sort, i): Id(sort, i - 1)}
            for sort, size in self.instance.sorts.items()
            for i in range(1, size if self._symmetry else 0)
        ]
        # With an identity as a parameter, the orbits also have states that are not reachable.
        closure, images = close_under_renamings(keys, swaps, MAX_RENAMED)
        if len(images) < len(closure):  # MAX_RENAMED has cut it short
            raise WorkLimitExceeded
        return {closure[i]: closure[orbit[0]] for orbit in find_orbits(images) for i in orbit}

    def _count_orbits(self, result: Result) -> Result:
        """Returns the result with the counts of a search that stores one state of each orbit."""
        firsts = set(self._representatives.values())
        counts = [self._counts[key] for key in firsts if key in self._counts]
        fired = {name: sum(own[name] for own, _, _ in counts) for name in result.fired}
        levels = Counter(self._depths[key] for key in firsts)
        return result.with_(
            symmetry=self._symmetry,
            distinct_states=len(firsts),
            transitions=sum(transitions for _, _, transitions in counts),
            fired=fired,
            levels=[levels[depth] for depth in sorted(levels)],
            cut=sum(cut for _, cut, _ in counts),
            witness_traces={},
        )

    def _is_only_counterexample(self) -> bool:
        """Is there a single shortest counterexample, up to symmetry?

        Otherwise the engines may choose different ones.
        """
        # A finding is a failure of some kind. Those with the least key are first in the order in
        # which the engines report them.
        first = min(finding.key for finding in self.findings)
        findings = [finding for finding in self.findings if finding.key == first]
        if findings[0].rank not in (findings[0].RANKS[x] for x in ("invariant", "deadlock")):
            return False
        if not can_list_initial_values(self.instance):
            return False
        orbit_of = self._representatives
        # Go back along the shortest paths, one depth at a time. Each depth must have just one
        # orbit. An initial state has no parent, so on success the last `level` is empty.
        level = {orbit_of[self.key(finding.state)] for finding in findings}
        while len(level) == 1:
            level = {orbit_of[parent] for parent, key in self._edges if key in level}
        return not level

    def _needs_warning(self, result: Result) -> bool:
        """Is an action never taken, or does a property hold only because a premise is never true?

        An action that the instance has switched off needs no warning. Such actions are recorded in
        `result.switched_off`.
        """
        if unused := [name for name, count in result.fired.items() if count == 0]:
            from spectrace.core.spec.instantiate.switches import find_disabled_actions

            result.switched_off = find_disabled_actions(self.instance, unused)
        if any(name not in result.switched_off for name in unused):
            return True
        antecedents = list_antecedents(self.instance)
        return not all(self.may_be_true(each.condition) for _, each in antecedents)
