"""Checks each mutant: does a property notice the change, and if not, do the states differ?

This is what `spectrace weaken` does on one instance, that is, one finite configuration of a spec.

A mutant is the spec with one small change. It is *noticed* if a property, a scenario or an
assumption fails, or if it has a deadlock or an evaluation error. If not, its states and steps are
compared with the original's. Without a difference it is the *same*, as when a `require` is removed
that other guards imply. Otherwise it is *unnoticed*: the spec may lack a property, and a shortest
trace to a new state, if there is one, shows what it then allows.

A mutant is normally a variant (variants.py), which shares the original's layout of states. One
that needs another layout is explored by itself, and its states are not compared.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded, cap_timeout
from spectrace.core.base.errors import AssumptionFails, BindError, UsageError
from spectrace.core.checking.api import explore
from spectrace.core.checking.spec.first_states import search_first_states
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.interface.errors import StopCause
from spectrace.core.models.spec.scenarios import follow_scenario
from spectrace.core.report.display import Display
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.sizes import check_assumptions
from spectrace.core.spec.language.settings import Size
from spectrace.core.spec.typed.instance import Instance
from spectrace.experiments.mutants.changes import SpecMutant
from spectrace.experiments.mutants.variants import Variant, VariantFindings, Variants

if TYPE_CHECKING:
    from spectrace.experiments.mutants.tla_changes import TlaMutant


@dataclass
class MutantOutcome:
    """What the check of one mutant has found."""

    change: SpecMutant | TlaMutant
    verdict: str
    """One of "noticed", "unnoticed" (all properties hold, but the behaviour differs), "same" (the
    behaviour is unchanged) and "undecided" (a limit was hit).
    """
    by: list[str] = field(default_factory=list)
    """The properties that noticed it."""
    more: bool = False
    """Does it reach new states?"""
    less: bool = False
    """Does it miss old states?"""
    steps: list[str] = field(default_factory=list)
    """The labels of a shortest trace to a new state."""
    instance: str | None = None
    """If all instances are used: the one that noticed it, or one in which it has an effect."""
    has_other_steps: bool = False
    """If all instances are used: do its steps differ, apart from stuttering steps?"""
    joins_old_states: bool = False
    """If it reaches no new state: does it have a new step between the old ones?"""

    @property
    def has_new_steps(self) -> bool:
        return self.more or self.joins_old_states


class MutantRunner:
    """Tries changes of an instance.

    max_states: the limit for each changed instance.
    end: the deadline.

    Raises TimeLimitExceeded, KeyboardInterrupt, TooWide, and UsageError without an initial state.
    """

    def __init__(
        self,
        instance: Instance,
        sizes: Mapping[str, Size],
        deadlock: bool,
        max_states: int | None,
        end: float | None,
    ) -> None:
        self.instance = instance
        self.sizes = dict(sizes)
        self.deadlock = deadlock
        self.max_states = max_states
        self.end = end
        self.variants = Variants(instance, deadlock)
        self.original = self.variants.original.explore_all(self._limits())
        # A value has outgrown the capacity that was guessed for it. The ordinary search enlarges
        # capacities until they suffice, so take its instance and start again.
        if self.original.stopped == StopCause.SIZE:
            self.variants.close()
            with explore_with(instance, self._limits(), deadlock) as (exploration, _):
                self.instance = instance = replace(exploration.instance, unhidden=instance.unhidden)
            self.variants = Variants(instance, deadlock)
            self.original = self.variants.original.explore_all(self._limits())
        if not self.original.false and not self.original.stopped:
            if not self.original.states:
                self.variants.close()
                where = "" if instance.bound is None else " within its bound"
                raise UsageError(
                    f"{instance.model.name} · {instance.name} has no initial state{where}, "
                    "so no change can be noticed"
                )
            self._check_other_properties(instance, self.original)
        numbered = enumerate(instance.actions)
        byzantine = [i for i, a in numbered if a.kind == "byzantine" or a.is_forged]
        # A Byzantine action may copy the handler of the forged message, so it is always recompiled.
        self._byzantine = frozenset(byzantine)
        # The actions for faults, such as crashes, come after the declared ones.
        self._faults = frozenset(range(len(instance.model.actions), len(instance.actions)))

    def _limits(self) -> Limits:
        return Limits(self.max_states, time_limit=cap_timeout(self.end, None))

    def _check_other_properties(self, instance: Instance, findings: VariantFindings) -> None:
        """Adds the violations of liveness, refinements and scenarios to `findings`."""
        # Scenarios alone need no full search. Otherwise the ordinary check covers all three.
        if not instance.temporal and not instance.refinements:
            for scenario in instance.scenarios:
                outcome = follow_scenario(instance, scenario, self._limits())
                if outcome.status == "unknown":
                    findings.stopped = findings.stopped or outcome.stopped_by or StopCause.EVENT
                elif not outcome.expected:
                    findings.false.append(scenario.name)
        else:
            result = explore(instance, self._limits(), deadlock=self.deadlock, audit=False)
            if result.verdict is Verdict.UNKNOWN:
                findings.stopped = result.stopped_by
            elif result.verdict is not Verdict.HOLDS:
                findings.false.append(failure_name(result))
        if findings.stopped == StopCause.INTERRUPT:
            raise KeyboardInterrupt

    def _find_early_failures(self, instance: Instance) -> list[str]:
        """A refinement or `recoverable` may fail among the states that a limit has allowed."""
        temporal = tuple(x for x in instance.temporal if x.kind == "recoverable")
        if temporal or instance.refinements:
            with suppress(TimeLimitExceeded, MemoryLimitExceeded):
                _, found = search_first_states(replace(instance, temporal=temporal), self._limits())
                return [failure_name(found)] if found is not None else []
        return []

    def run(self, change: SpecMutant) -> MutantOutcome:
        """Checks one mutant, and returns its outcome."""
        if breaks_assumption(change, self.instance):
            return MutantOutcome(change, "noticed", ["assumption"])
        # `bind` gives the changed spec the sizes of the instance. With the original's capacities
        # (the room for values whose size the spec leaves open), it can keep the layout of states.
        try:
            instance = bind(
                replace(change.model, capacities=self.instance.model.capacities),
                self.instance.name,
                self.sizes,
            )
        except AssumptionFails:
            return MutantOutcome(change, "noticed", ["assumption"])
        except BindError:
            return MutantOutcome(change, "noticed", ["no such instance"])
        if not self.variants.fits(instance):
            return self._explore_from_scratch(change, instance)
        # If an `enabled` refers to a changed action, the properties have to be compiled anew, too.
        if change.conditions:
            variant = self.variants.recompile(instance)
        else:
            changed = change.actions | self._byzantine
            if change.faults:
                changed |= self._faults
            variant = self.variants.variant(instance, changed)
        try:
            return self._classify(change, variant)
        finally:
            variant.close()

    def _classify(self, change: SpecMutant, variant: Variant) -> MutantOutcome:
        findings = variant.explore_all(self._limits())
        if not (findings.false or findings.stopped):
            # Even with the same steps: fairness and scenarios depend on which action takes them.
            self._check_other_properties(variant.instance, findings)
        if findings.stopped and not findings.false:
            findings.false += self._find_early_failures(variant.instance)
        if findings.false:
            return MutantOutcome(change, "noticed", findings.false)
        if findings.stopped:
            return MutantOutcome(change, "undecided")
        new = self.variants.first_new(variant)
        less = self.variants.misses(variant)
        if new is not None:
            steps = _labels(variant, new)
            return MutantOutcome(change, "unnoticed", more=True, less=less, steps=steps)
        differs = less
        for old_moves, new_moves in self.variants.compare_steps(variant):
            if new_moves - old_moves:
                return MutantOutcome(change, "unnoticed", less=less, joins_old_states=True)
            differs = True
        return MutantOutcome(change, "unnoticed" if differs else "same", less=less)

    def _explore_from_scratch(self, change: SpecMutant, instance: Instance) -> MutantOutcome:
        """Explores a change that alters the state layout, as when a message is no longer sent.

        Its states cannot be compared with the original's. If it holds, it is taken to lose states.
        """
        result = explore(replace(instance, view=()), self._limits(), deadlock=self.deadlock)
        if result.verdict is Verdict.UNKNOWN:
            failed = self._find_early_failures(replace(instance, view=()))
            return MutantOutcome(change, "noticed" if failed else "undecided", failed)
        if result.verdict is Verdict.HOLDS:
            return MutantOutcome(change, "unnoticed", less=True)
        return MutantOutcome(change, "noticed", [failure_name(result)])

    def close(self) -> None:
        self.variants.close()


def breaks_assumption(change: SpecMutant, instance: Instance) -> bool:
    """Do the changed quorums no longer intersect, where the spec claims that they do?"""
    try:
        if change.claims:
            check_assumptions(Binder(change.claims, instance.sizes))
    except AssumptionFails:
        return True
    return False


def failure_name(result: Result) -> str:
    """Returns the failed property's name, "deadlock", or "spec fault" for an evaluation error."""
    names = {Verdict.DEADLOCK: "deadlock", Verdict.SPEC_FAULT: "spec fault"}
    return names.get(result.verdict) or str(result.property)


def _labels(variant: Variant, state: int) -> list[str]:
    """The labels of the steps to the state with this index."""
    trace = variant.trace(state)
    display = Display(variant.instance)
    return [
        display.label(step, before) for step, before in zip(trace.steps, trace.states, strict=False)
    ]
