"""What a watcher has seen: in all, or during one `watching` block."""

from __future__ import annotations

from collections import Counter
from typing import Any

from spectrace.core.base.command_result import CommandResult
from spectrace.core.models.presenter import Coverage
from spectrace.core.report.units import format_count
from spectrace.logs.watching.model import WatchedModel
from spectrace.logs.watching.rejection import Rejection

MAX_REJECTIONS = 100  # that are kept
MAX_REASONS = 100  # for unchecked steps; they can contain values
MAX_LISTED = 5  # names of ignored events
OTHERS = "other reasons"


class Seen(CommandResult):
    """Counts of the reported steps, and the coverage of the spec. They grow as steps arrive."""

    def __init__(self, model: WatchedModel) -> None:
        self.spec = model.machine.name
        self.steps = 0  # that were checked or given up on
        self.rejected = 0
        self.rejections: list[Rejection] = []  # the first ones
        self.unchecked = Counter[str]()  # steps that may be wrong although they passed, by reason
        self.ignored = Counter[str]()  # events that have a key but are no step, by name
        self.edges = Counter[int]()  # by what they cover
        self._model = model
        self._reasons: set[str] = set()

    def add_rejection(self, rejection: Rejection) -> None:
        self.rejected += 1
        if len(self.rejections) < MAX_REJECTIONS:
            self.rejections.append(rejection)

    def add_unchecked(self, why: str, steps: int) -> bool:
        """Returns whether the reason is new."""
        why = _add_bounded(self.unchecked, why, steps)
        is_new = why not in self._reasons
        self._reasons.add(why)
        return is_new

    def remove_unchecked(self, why: str) -> None:
        """A step is checked after all."""
        self.unchecked -= Counter([why if why in self.unchecked else OTHERS])

    def add_ignored(self, name: str) -> None:
        _add_bounded(self.ignored, name, 1)

    @property
    def verdict(self) -> str:  # type: ignore[override]
        if self.rejected:
            return "reject"
        return "inconclusive" if self.unchecked else "accept"

    @property
    def coverage(self) -> Coverage:
        edges = dict(self.edges)  # another thread may report meanwhile
        return self._model.present("", {}).make_coverage(edges)

    @property
    def never_taken(self) -> list[str]:
        """The actions, handlers and branches of the spec that no step has exercised."""
        return self.coverage.never_taken

    def coverage_html(self) -> str:
        """A page with the source of the spec, in which these are marked."""
        return self.coverage.draw()

    def lines(self) -> list[str]:
        steps = f"{format_count(self.steps, 'step')} of {self.spec}"
        lines = [f"{self.verdict.upper()}: {steps}, {self.rejected:,} rejected"]
        lines += [f"  {n:,} not checked: {why}" for why, n in self.unchecked.copy().items()]
        if ignored := self.ignored.copy():
            names = ", ".join(f"`{name}`" for name, _ in ignored.most_common(MAX_LISTED))
            lines.append(f"  {ignored.total():,} ignored, with a key but no step: {names}")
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
            "ignored": dict(self.ignored),
            "coverage": self.coverage.data(),
        }

    def pictured(self) -> bool:
        return True

    def draw(self, form: str = "html") -> str:
        return self.coverage_html() if form == "html" else super().draw(form)


def _add_bounded(counts: Counter[str], name: str, count: int) -> str:
    """Returns the name under which it is counted."""
    if name not in counts and len(counts) >= MAX_REASONS:
        name = OTHERS
    counts[name] += count
    return name
