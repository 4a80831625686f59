"""`weaken --all-instances`: tries each mutant of a spec on its instances until one notices it.

A mutant, or *change*, is the spec with one small edit. An *instance* is a finite configuration that
the spec declares, with its expected verdict and perhaps its number of states. It *notices* a change
if the result is no longer as expected. The smallest instances go first, so that the large ones see
only the changes that survive. There are two passes:

1. Each instance screens all surviving changes with a single compilation (`InstanceJudge.screen` in
   verdicts.py). It postpones those that it cannot judge that way, as when liveness may fail.
2. Each change that still survives is checked by itself on the instances that postponed it.

A change that survives both is "same" if it had no effect in any instance, "undecided" if a search
hit a limit, and "unnoticed" otherwise.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Sequence
from dataclasses import dataclass, field

from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import InstanceDecl, Model
from spectrace.experiments.mutants.changes import SpecMutant, survives_crash
from spectrace.experiments.mutants.trials import MutantOutcome
from spectrace.experiments.mutants.verdicts import (
    POSTPONED,
    InstanceJudge,
    JudgeOptions,
    TooManyStates,
)

UNKNOWN_SIZE = 20_000  # the number of states to assume if an instance declares none


@dataclass
class _Survivor:
    """A change that no instance has noticed so far."""

    change: SpecMutant
    outcome: MutantOutcome
    postponed: list[InstanceJudge] = field(default_factory=list)
    """The instances that have yet to check it on its own."""

    def add(self, found: MutantOutcome) -> None:
        """Merges the outcome on one more instance into `self.outcome`.

        The verdict only rises, from "same" over "unnoticed" to "undecided". `instance` names the
        best example: the first with an effect, unless a later one is undecided or is the first to
        have new steps.
        """
        outcome = self.outcome
        # A postponed outcome has no verdict yet, but may already show that the steps differ.
        has_effect = found.has_other_steps or found.verdict in ("unnoticed", "undecided")
        if has_effect and outcome.verdict == "same":
            outcome.verdict = "unnoticed"
            outcome.instance = found.instance
        if found.verdict == "undecided" or (found.has_new_steps and not outcome.has_new_steps):
            outcome.instance = found.instance
        if found.verdict == "undecided":
            outcome.verdict = "undecided"
        outcome.more |= found.more
        outcome.joins_old_states |= found.joins_old_states
        outcome.less |= found.less


class InstanceTrials:
    """Tries changes of a spec on all its instances, except those that are slow or too large.

    bind: returns the instance with a given name.
    """

    def __init__(
        self, model: Model, bind: Callable[[str], Instance], options: JudgeOptions
    ) -> None:
        self.model = model
        self.bind = bind
        self.options = options
        self.skipped = [d.name for d in model.instances.values() if d.slow]
        usable = (d for d in model.instances.values() if not d.slow)
        self.declarations = sorted(usable, key=_estimate_states)

    def run(self, mutants: Sequence[SpecMutant]) -> Generator[MutantOutcome]:
        """Yields the outcome of each change as soon as it is final."""
        survivors = {id(m): _Survivor(m, MutantOutcome(m, "same")) for m in mutants}
        for declaration in self.declarations:
            changes = (survivor.change for survivor in survivors.values())
            relevant = [mutant for mutant in changes if self._applies(mutant, declaration)]
            if not relevant:
                continue
            judge = InstanceJudge(self.model, self.bind(declaration.name), self.options)
            try:
                for outcome in judge.screen(relevant):
                    if outcome.verdict == "noticed":
                        del survivors[id(outcome.change)]
                        yield outcome
                        continue
                    survivor = survivors[id(outcome.change)]
                    survivor.add(outcome)
                    if outcome.verdict == POSTPONED:
                        survivor.postponed.append(judge)
            except TooManyStates:
                self.skipped.append(declaration.name)
        # Each of these checks compiles the whole instance, so they come last.
        for survivor in survivors.values():
            yield self._finish(survivor)

    def _applies(self, mutant: SpecMutant, declaration: InstanceDecl) -> bool:
        """Can the change matter in this instance? The loss of `durable` needs a crash."""
        if mutant.site.kind != "variable":
            return True
        return survives_crash(self.model.vars[str(mutant.site.key)], declaration)

    def _finish(self, survivor: _Survivor) -> MutantOutcome:
        """Checks a change on the instances that postponed it, and returns its final outcome."""
        for judge in survivor.postponed:
            if judge.instance.name in self.skipped:
                continue
            outcome = judge.check(survivor.change)
            if outcome.verdict == "noticed":
                return outcome
            survivor.add(outcome)
        return survivor.outcome


def _estimate_states(declaration: InstanceDecl) -> int:
    counts = declaration.expect.counts if declaration.expect else {}
    count = counts.get("orbits") or counts.get("states")
    return count.number if count else UNKNOWN_SIZE
