"""What a watcher has seen: in all, or during one `watching` block."""

from __future__ import annotations

from collections import Counter
from functools import reduce
from operator import or_
from typing import Any

from spectrace.base.command_result import CommandResult
from spectrace.conformance.monitor.steps import StepRunner
from spectrace.conformance.watching.automaton import count_actions
from spectrace.conformance.watching.rejection import Rejection
from spectrace.report.coverage import SpecCoverage

MAX_REJECTIONS = 100  # that are kept
MAX_REASONS = 100  # for unchecked steps; they can contain values
OTHER_REASONS = "other reasons"


class Seen(CommandResult):
    """Counts of the reported steps, and the coverage of the spec. They grow as steps arrive."""

    def __init__(self, runner: StepRunner) -> None:
        self.spec = runner.instance.model.name
        self.steps = 0  # that were checked or given up on
        self.rejected = 0
        self.rejections: list[Rejection] = []  # the first ones
        self.unchecked = Counter[str]()  # steps that may be wrong although they passed, by reason
        self.edges = Counter[int]()  # by what they cover
        self._runner = runner

    def add_rejection(self, rejection: Rejection) -> None:
        self.rejected += 1
        if len(self.rejections) < MAX_REJECTIONS:
            self.rejections.append(rejection)

    def add_unchecked(self, why: str, steps: int) -> bool:
        """Returns whether the reason is new."""
        if why not in self.unchecked and len(self.unchecked) >= MAX_REASONS:
            why = OTHER_REASONS
        self.unchecked[why] += steps
        return self.unchecked[why] == steps

    @property
    def verdict(self) -> str:  # type: ignore[override]
        if self.rejected:
            return "reject"
        return "inconclusive" if self.unchecked else "accept"

    @property
    def coverage(self) -> SpecCoverage:
        edges = dict(self.edges)  # another thread may report meanwhile
        coverage = SpecCoverage(self._runner.instance)
        for action, steps in count_actions(self._runner, edges):
            coverage.add(action, reduce(or_, edges), steps)
        return coverage

    @property
    def never_taken(self) -> list[str]:
        """The actions, handlers and branches of the spec that no step has exercised."""
        return self.coverage.never_taken

    def coverage_html(self) -> str:
        """A page with the source of the spec, in which these are marked."""
        return self.coverage.draw()

    def lines(self) -> list[str]:
        steps = f"{self.steps:,} step{'' if self.steps == 1 else 's'}"
        lines = [f"{self.verdict.upper()}  {self.spec}: {steps}, {self.rejected:,} rejected"]
        lines += [f"  {n:,} not checked: {why}" for why, n in self.unchecked.copy().items()]
        for rejection in self.rejections[:1]:
            lines += rejection.text.split("\n")
        return lines + self.coverage.lines()

    def data(self) -> dict[str, Any]:
        return {
            "spec": self.spec,
            "verdict": self.verdict,
            "steps": self.steps,
            "rejected": self.rejected,
            "rejections": [rejection.data() for rejection in list(self.rejections)],
            "unchecked": dict(self.unchecked),
            "coverage": self.coverage.data(),
        }

    def pictured(self) -> bool:
        return True

    def draw(self, form: str = "html") -> str:
        return self.coverage_html() if form == "html" else super().draw(form)
