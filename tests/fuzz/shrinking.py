"""Makes a failing trial and its spec smaller, as long as the finding stays of the same kind."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from fuzz.cases import Case, Report
from fuzz.tree import Switches
from fuzz.trials import Trial

MAX_ATTEMPTS = 250

Attempt = Callable[[Trial, Switches], Report]


def shrink(case: Case, failure: Report, attempt: Attempt) -> Report:
    shrinker = _Shrinker(case, failure, attempt)
    before = None
    while before is not shrinker.best:
        before = shrinker.best
        shrinker.simplify_trial()
        shrinker.simplify_spec()
    return shrinker.best


class _Shrinker:
    def __init__(self, case: Case, failure: Report, attempt: Attempt) -> None:
        self.case = case
        self.best = failure
        self.attempt = attempt
        self.switches: Switches = frozenset()
        self.attempts = 0

    def _try(self, trial: Trial, switches: Switches) -> None:
        self.attempts += 1
        if self.attempts <= MAX_ATTEMPTS:
            report = self.attempt(trial, switches)
            if report.kind == self.best.kind:
                self.best = report
                self.switches = switches

    def simplify_trial(self) -> None:
        for part in ("modes", "flips", "base"):
            for name in sorted(getattr(self.best.trial, part)):
                trial = self.best.trial
                self._try(replace(trial, **{part: getattr(trial, part) - {name}}), self.switches)

    def simplify_spec(self) -> None:
        spec = self.case.spec
        for switch in (*self.case.removals, *reversed(spec.simplifications)):
            current = self.best.trial.base | self.switches
            if spec.render(current | {switch}) != spec.render(current):
                self._try(self.best.trial, self.switches | {switch})
