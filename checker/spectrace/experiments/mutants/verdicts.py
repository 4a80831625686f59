"""Decides whether one instance notices a mutant, for `spectrace weaken --all-instances`.

A mutant, or *change*, is the spec with one small edit. An *instance* is a finite configuration that
the spec declares, with an expectation: a verdict (which may be a violation), and perhaps *counts*,
namely of `states`, `orbits` (states up to symmetry), `transitions`, the `depth`, or the `length` of
the counterexample. The instance *notices* a change if that expectation is no longer met, that is,
if `spectrace test` would fail. The other verdicts are "same" (no effect), "unnoticed" (an effect,
but all is as expected) and "undecided" (a limit was hit).

Compiling each changed spec would be slow. So `screen` merges many changes into one spec, a *schema*
(schemata.py), in which a selector variable picks the variant and 0 is the original. Then:

1. It searches the original once.
2. For each change, it compares the steps of the affected actions in the original's states. A change
   with no effect there needs no search.
3. It searches each other variant, and compares its failures and counts with the original's.

A schema is searched only for safety. Whatever it cannot judge for certain is POSTPONED: liveness,
refinements, scenarios, an instance with a view, or a value that outgrows the capacity guessed for
it. The caller (instances.py) passes such a change to `check`, which compiles it by itself, if no
other instance has noticed it by then.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from spectrace.core.base.deadline import cap_timeout, raise_if_stopped
from spectrace.core.base.errors import AssumptionFails, BindError, UsageError
from spectrace.core.checking.api import explore
from spectrace.core.checking.testing import symmetry_settings
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.interface.errors import StopCause
from spectrace.core.report.expectations import find_mismatches
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Expect, Model
from spectrace.experiments.mutants.changes import SpecMutant
from spectrace.experiments.mutants.native_schemata import (
    OVERFLOW,
    Effect,
    Observation,
    Schema,
    has_other_rows,
)
from spectrace.experiments.mutants.schemata import (
    SELECTOR,
    can_merge,
    find_affected_actions,
    merge_mutants,
)
from spectrace.experiments.mutants.trials import MutantOutcome, breaks_assumption, failure_name

# Stands for a result that only `InstanceJudge.check` can give.
POSTPONED = "postponed"
# Stands for the noticing property if an instance should fail, but holds with the change.
EXPECTED_FAILURE = "expected failure"
# A search goes this far beyond the declared count, in the hope that a property fails, too.
EXTRA_STATES = 2_000
MAX_GROWTH = 10  # how much larger than the original a change may always make an instance
# For an expected verdict that names no property, its key in `Observation.failures`. "fault" is an
# evaluation error in the spec.
FAILURE_NAMES = {"deadlock": "deadlock", "fault": "spec fault"}


@dataclass(frozen=True)
class JudgeOptions:
    counts: bool
    """Do the declared numbers of states and steps notice changes?"""
    deadlock: bool
    max_states: int | None
    """The limit for a search whose size is not declared."""
    end: float | None
    """The deadline."""


class TooManyStates(Exception):
    """The unchanged instance exceeds `max_states`."""


class InstanceJudge:
    """Judges changes by one instance.

    The methods raise UsageError if the unchanged instance is not as expected, and
    TimeLimitExceeded, MemoryLimitExceeded and KeyboardInterrupt.
    """

    def __init__(self, model: Model, instance: Instance, options: JudgeOptions) -> None:
        # Changed specs are *bound*, that is, given the instance's sizes, with the original's
        # *capacities*: the room that was guessed for values whose size the spec leaves open.
        self.model = replace(model, capacities=instance.model.capacities)
        self.instance = instance
        self.options = options
        expect = instance.expect or Expect("holds")
        self.expect = expect if options.counts else replace(expect, counts={})
        self.counts = {name: count.number for name, count in self.expect.counts.items()}
        # The name of what should fail, as in `Observation.failures`; None if the instance should
        # hold.
        self.expected_failure = FAILURE_NAMES.get(expect.verdict, expect.property)
        # An instance that declares its size is searched whatever that is, as `test` does.
        self.max_states = None if expect.counts else options.max_states
        # Whether the original is known to pass `_test`, and to have its counts without symmetry.
        # Each takes a search, and so is only verified when a change's verdict rests on it.
        self._has_checked_original = False
        self._has_counted_original = False
        self._original_states = 0

    def _limits(self, max_states: int | None, max_depth: int | None = None) -> Limits:
        return Limits(max_states, max_depth, time_limit=cap_timeout(self.options.end, None))

    def _max_changed_states(self, declared: int | None) -> int | None:
        """Returns the limit on the states of a changed instance.

        declared: the count that it should have, if the spec gives one.
        """
        if declared is not None:
            return declared + EXTRA_STATES
        if self.options.max_states is None:
            return None
        return max(self.options.max_states, MAX_GROWTH * self._original_states)

    def _outcome(self, mutant: SpecMutant, verdict: str, *by: str) -> MutantOutcome:
        """Makes an outcome. `by` names what has noticed the change, such as a property or count."""
        return MutantOutcome(mutant, verdict, list(by), instance=self.instance.name)

    def _reject_original(self, problem: str) -> UsageError:
        name = f"{self.model.name} · {self.instance.name}"
        hint = "`spectrace test` must pass before changes can be judged"
        return UsageError(f"{name} is not as expected ({problem})", hint)

    # many changes in one schema

    def screen(self, mutants: Sequence[SpecMutant]) -> Iterator[MutantOutcome]:
        """Yields an outcome for each change; some are POSTPONED. Raises TooManyStates."""
        declaration = self.model.instances[self.instance.name]
        candidates = []
        for mutant in mutants:
            if breaks_assumption(mutant, self.instance):
                yield self._outcome(mutant, "noticed", "assumption")
            elif self.instance.view or not can_merge(self.model, declaration, mutant):
                yield self._outcome(mutant, POSTPONED)
            else:
                candidates.append(mutant)
        if not candidates:
            return
        try:
            bound = self._bind_schema(candidates)
        except BindError:
            # Some change makes the whole schema invalid. Postpone those, and screen the rest.
            unbound = {id(mutant): mutant for mutant in self._find_unbindable(candidates)}
            yield from (self._outcome(mutant, POSTPONED) for mutant in unbound.values())
            yield from self.screen([m for m in candidates if id(m) not in unbound])
            return
        affected = find_affected_actions(bound, len(candidates))
        if not any(affected):
            yield from (self._outcome(mutant, "same") for mutant in candidates)
            return
        schema = Schema(bound, SELECTOR, self.options.deadlock)
        # `observe` searches one variant. The `Observation` has the states (`rows`), and `failures`,
        # which maps the name of each thing that has failed to its depth. Its `stopped_by` is None
        # after a complete search, EVENT if a failure has ended it, and otherwise the limit that was
        # hit.
        original = schema.observe(0, self._limits(self.max_states))
        # A guessed capacity is too small even for the original, so start again with larger ones.
        if OVERFLOW in original.failures:
            self._widen()
            yield from self.screen(candidates)
            return
        self._verify_original(original)
        self._original_states = len(original.rows)
        for i, mutant in enumerate(candidates):
            yield self._judge(schema, original, mutant, i + 1, affected[i])

    def _bind_schema(self, mutants: Sequence[SpecMutant]) -> Instance:
        return bind(merge_mutants(self.model, mutants), self.instance.name)

    def _find_unbindable(self, mutants: Sequence[SpecMutant]) -> Sequence[SpecMutant]:
        """Returns the changes because of which a schema cannot be bound, found by bisection."""
        if len(mutants) == 1:
            return mutants
        middle = len(mutants) // 2
        culprits: list[SpecMutant] = []
        for half in (mutants[:middle], mutants[middle:]):
            try:
                self._bind_schema(half)
            except BindError:
                culprits += self._find_unbindable(half)
        return culprits or mutants  # if each half can be bound, only their combination fails

    def _widen(self) -> None:
        """Gives `self.model` capacities that suffice for the original.

        Raises TooManyStates if the search ends without having enlarged any.
        """
        limits = self._limits(self.max_states)
        with explore_with(self.instance, limits, self.options.deadlock) as (exploration, _):
            capacities = exploration.instance.model.capacities
        if capacities == self.model.capacities:
            raise TooManyStates
        self.model = replace(self.model, capacities=capacities)

    @property
    def _has_further_properties(self) -> bool:
        """Is there something that a search for safety violations does not check?"""
        return bool(self.instance.temporal or self.instance.refinements or self.instance.scenarios)

    def _verify_original(self, original: Observation) -> None:
        """Raises an error if the search of the original is incomplete or not as expected."""
        if original.stopped_by not in (None, StopCause.EVENT):
            raise TooManyStates
        # The expected failure may be one of liveness, say, which this search cannot see.
        may_fail_otherwise = self.expected_failure and self._has_further_properties
        is_unexpected = original.failures and self.expected_failure not in original.failures
        if is_unexpected and not may_fail_otherwise:
            raise self._reject_original(", ".join(original.failures))
        if self.expected_failure and not (original.failures or self._has_further_properties):
            raise self._reject_original("it holds")

    def _judge(
        self, schema: Schema, original: Observation, mutant: SpecMutant, n: int, actions: list[int]
    ) -> MutantOutcome:
        """Judges the variant n of a schema.

        actions: the indices of the actions that its edit affects.

        The `Effect` says how their steps differ in the original's states: by more or fewer
        self-loops, or by other steps. Only a variant with an effect that matters is searched. If
        nothing notices it, but something that the schema does not check might, it is POSTPONED.
        """
        effect = schema.find_effect(n, actions, original.rows)
        has_other_steps = Effect.OTHER_STEPS in effect
        needs_check = self._needs_check(original, actions, effect)
        # Additional self-loops matter only if transitions are counted, or if they may remove an
        # expected deadlock.
        self_loops_count = "transitions" in self.counts or self.expected_failure == "deadlock"
        if not effect or (effect == Effect.MORE_SELF_LOOPS and not self_loops_count):
            return self._outcome(mutant, POSTPONED if needs_check else "same")
        # After `_verify_original`, only a failure can have stopped the original's search.
        if original.stopped_by:
            outcome = self._compare_failures(schema, original, mutant, n)
        else:
            outcome = self._compare_states(schema, original, mutant, n)
        if outcome.verdict == "unnoticed" and needs_check:
            outcome.verdict = POSTPONED
        # Only self-loops differ, and no count has noticed them.
        if outcome.verdict == "unnoticed" and not has_other_steps:
            outcome.verdict = "same"
        outcome.has_other_steps = has_other_steps
        return outcome

    def _needs_check(self, original: Observation, actions: list[int], effect: Effect) -> bool:
        """Could a scenario, a liveness property or a refinement notice the change?"""
        # A scenario, a sequence of steps that the spec gives as a test, sees self-loops too. It may
        # also go beyond the failure that stopped the original's search, into states where no effect
        # was looked for.
        if self.instance.scenarios:
            return bool(effect or (actions and original.stopped_by))
        return self._has_further_properties and Effect.OTHER_STEPS in effect

    def _compare_failures(
        self, schema: Schema, original: Observation, mutant: SpecMutant, n: int
    ) -> MutantOutcome:
        """Judges by an instance that is expected to fail before all states are found."""
        # `length` is that of a shortest counterexample, so there is no need to search much deeper.
        has_length = "length" in self.counts and not self._has_further_properties
        max_depth = self.counts["length"] + 1 if has_length else None
        changed = schema.observe(n, self._limits(self._max_changed_states(None), max_depth))
        if changed.stopped_by == StopCause.DEPTH:
            return self._outcome(mutant, "noticed", "length")
        if changed.stopped_by == StopCause.STATES:
            return self._outcome(mutant, "undecided")
        if changed.failures == original.failures:
            return self._outcome(mutant, "unnoticed")
        if OVERFLOW in changed.failures or self._has_further_properties:
            return self._outcome(mutant, POSTPONED)
        name = str(self.expected_failure)
        if name not in changed.failures:
            return self._outcome(mutant, "noticed", *(changed.failures or [EXPECTED_FAILURE]))
        if has_length and changed.failures[name] != original.failures[name]:
            return self._outcome(mutant, "noticed", "length")
        # The expected failure is still there, but the failures or their depths differ. Only `check`
        # can tell which one `spectrace test` would report.
        return self._outcome(mutant, POSTPONED)

    def _compare_states(
        self, schema: Schema, original: Observation, mutant: SpecMutant, n: int
    ) -> MutantOutcome:
        """Judges by an instance whose states were all found.

        It searches the variant, and compares first the failures, then the counts that this search
        gives (`orbits`, `depth`), and last those that may need another one (`states`,
        `transitions`). A complete search can have failures too: `reachable` properties without a
        witness.
        """
        declared = self.counts.get("orbits", self.counts.get("states"))
        changed = schema.observe(n, self._limits(self._max_changed_states(declared)))
        if OVERFLOW in changed.failures:
            return self._outcome(mutant, POSTPONED)
        if (
            changed.failures.keys() != original.failures.keys()
            and changed.stopped_by != StopCause.STATES
        ):
            # If the instance may still fail as it should, only a check by itself can tell.
            if self.expected_failure and (
                self._has_further_properties or self.expected_failure in changed.failures
            ):
                return self._outcome(mutant, POSTPONED)
            return self._outcome(mutant, "noticed", *(changed.failures or [EXPECTED_FAILURE]))
        # With a declared count, the limit on states lies above that count, so the comparisons below
        # can notice that it was exceeded.
        if changed.stopped_by and declared is None:
            return self._outcome(mutant, POSTPONED if self.instance.refinements else "undecided")
        # A count may notice a change only if the original has it. The search uses symmetry, so its
        # rows are the orbits.
        for name, actual in (("orbits", len(original.rows)), ("depth", original.depth)):
            if self.counts.get(name, actual) != actual:
                raise self._reject_original(f"{name} {actual:,}")
        if "orbits" in self.counts and len(changed.rows) != len(original.rows):
            return self._outcome(mutant, "noticed", "orbits")
        if "depth" in self.counts and changed.depth != original.depth and not changed.stopped_by:
            return self._outcome(mutant, "noticed", "depth")
        outcome = self._outcome(mutant, "unnoticed")
        # `more` says that the variant reaches new states, and `less` that it misses some of the
        # original's.
        outcome.more = has_other_rows(changed.rows, original.rows)
        outcome.less = has_other_rows(original.rows, changed.rows)
        has_other_states = outcome.more or outcome.less
        may_differ = "transitions" in self.counts or ("states" in self.counts and has_other_states)
        if may_differ and (name := self._compare_plain_counts(schema, n, changed)):
            return self._outcome(mutant, "noticed", name)
        outcome.joins_old_states = not outcome.more and schema.has_new_steps(n, changed.rows)
        return outcome

    def _compare_plain_counts(self, schema: Schema, n: int, changed: Observation) -> str:
        """Returns "states" or "transitions" if variant n misses that declared count, and else "".

        These counts are without symmetry reduction, so they may need another search.
        """
        declared = self.counts.get("states")
        limits = self._limits(None if declared is None else declared + 1)
        if not self._has_counted_original:
            if name := self._find_wrong_count(schema.observe(0, limits, symmetry=False)):
                raise self._reject_original(f"the number of {name}")
            self._has_counted_original = True
        if schema.has_symmetry and not changed.stopped_by:
            changed = schema.observe(n, limits, symmetry=False)
        return self._find_wrong_count(changed)

    def _find_wrong_count(self, plain: Observation) -> str:
        """Returns the name of a declared count that a search without symmetry misses, or ""."""
        actual = {"states": len(plain.rows), "transitions": plain.transitions}
        wrong = (name for name, count in actual.items() if self.counts.get(name, count) != count)
        return next(wrong, "")

    # one change on its own

    def check(self, mutant: SpecMutant) -> MutantOutcome:
        """Binds and checks the changed spec as a whole."""
        try:
            changed = replace(mutant.model, capacities=self.model.capacities)
            bound = bind(changed, self.instance.name)
        except AssumptionFails:
            return self._outcome(mutant, "noticed", "assumption")
        except BindError:
            return self._outcome(mutant, "noticed", "no such instance")
        verdict, reason = self._test(bound)
        if verdict != "noticed":
            return self._outcome(mutant, verdict)
        if not self._has_checked_original:
            original_verdict, problem = self._test(self.instance)
            if original_verdict == "noticed":
                raise self._reject_original(problem)
            self._has_checked_original = True
        return self._outcome(mutant, verdict, reason)

    def _test(self, instance: Instance) -> tuple[str, str]:
        """Checks an instance as `spectrace test` does. Returns the verdict, and what noticed it."""
        for symmetry in symmetry_settings(self.expect):
            counted = "orbits" if symmetry else "states"
            declared = self.counts.get(counted)
            result = self._explore(instance, symmetry, declared)
            if result.verdict is Verdict.UNKNOWN and declared is not None:
                if result.distinct_states > declared:
                    return "noticed", counted
                # The search for a scenario may need more states than the instance has, so try again
                # without the limit that comes from the declared count.
                if result.stopped_by == StopCause.STATES:
                    result = self._explore(instance, symmetry, None)
            if result.verdict is Verdict.UNKNOWN:
                return "undecided", ""
            if find_mismatches(replace(self.expect, counts={}), result):
                holds = result.verdict is Verdict.HOLDS
                return "noticed", EXPECTED_FAILURE if holds else failure_name(result)
            for name, count in self.expect.counts.items():
                if find_mismatches(replace(self.expect, counts={name: count}), result):
                    return "noticed", name
        return "unnoticed", ""

    def _explore(self, instance: Instance, symmetry: bool, declared: int | None) -> Result:
        result = explore(
            instance,
            self._limits(self._max_changed_states(declared)),
            symmetry=symmetry,
            deadlock=self.options.deadlock,
            audit=False,
        )
        raise_if_stopped(result.stopped_by)
        return result
