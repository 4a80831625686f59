"""The result of `spectrace.watch`: its verdict, counts, coverage, and what was not checked.

A watcher checks the steps that running code reports against a spec. It keeps one `Seen` for its
whole life, and one for each open `watching` block of a test. A service may run for ever, so the
rejections and the names in the counters are limited in number.
"""

from __future__ import annotations

import logging
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from typing import Any

from spectrace.core.interface.machine import Coverage
from spectrace.core.interface.reports import (
    Cause,
    DeclaredIn,
    JudgedResult,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    mark_intended,
)
from spectrace.logs.validation.audit import LogAudit
from spectrace.logs.validation.line_uses import describe_absent, describe_skipped
from spectrace.logs.watching.model import WatchedModel
from spectrace.logs.watching.options import WatchOptions
from spectrace.logs.watching.rejection import Rejection

MAX_REJECTIONS = 100  # that are kept
MAX_REASONS = 100  # for unchecked steps; they can contain values
OTHERS = "other reasons"
# The reason and the remedy for what has never been used.
NEVER_USED = {
    Unchecked.FIELD: ("`fields` names it, but no event has it", "log it, or correct its name"),
    Unchecked.ACTION: ("all its spans have failed, so each may be no step", "let one succeed"),
}


class Seen(JudgedResult):
    """Counts of the reported steps, and the coverage of the spec. They grow as steps arrive."""

    def __init__(
        self,
        model: WatchedModel,
        options: WatchOptions,
        audit: Callable[[], LogAudit | None],
        handlers: Sequence[logging.Handler] = (),
    ) -> None:
        self._handlers = handlers
        self.is_block = False  # a test has to report something, but a service may be idle
        self._summarise_audit = audit
        self.strict = options.is_strict
        self.spec = model.machine.name
        self.steps = 0  # that were checked or given up on
        self.rejected = 0
        self.rejections: list[Rejection] = []  # the first ones
        self.unchecked = Counter[str]()  # steps that may be wrong although they passed, by reason
        self.ignored = Counter[str]()  # events that look like a step but are none, by name
        self.unread = Counter[str]()  # fields of the events that are steps, by name
        self.open: set[str] = set()  # parameters that a report has left out, as `Step.name`
        self.unused = Counter[str]()  # steps that have ignored a reported argument, likewise
        self.is_used = defaultdict[tuple[Unchecked, str], bool](bool)  # see NEVER_USED
        self.shapes = Counter[tuple[str, ...]]()  # steps, by `Edge.shape`
        self.edges = Counter[int]()  # steps, by the bit mask of actions and branches covered
        self._model = model
        self._options = options
        self._reasons: set[str] = set()

    def add_rejection(self, rejection: Rejection) -> None:
        self.rejected += 1
        if len(self.rejections) < MAX_REJECTIONS:
            self.rejections.append(rejection)

    def add_unchecked(self, why: str, steps: int) -> bool:
        """Counts steps as unchecked, and returns whether the reason is new."""
        why = _add_bounded(self.unchecked, why, steps)
        is_new = why not in self._reasons
        self._reasons.add(why)
        return is_new

    def remove_unchecked(self, why: str) -> None:
        """Takes back one unchecked step, which has been checked after all."""
        self.unchecked -= Counter([why if why in self.unchecked else OTHERS])

    def add_ignored(self, name: str) -> None:
        _add_bounded(self.ignored, name, 1)

    def add_unread(self, field: str) -> None:
        _add_bounded(self.unread, field, 1)

    @property
    def not_checked(self) -> list[NotChecked]:
        """What the spec has or the code has reported, and the watcher has not checked."""
        skipped = self._options.skip
        entries = [describe_skipped(name) for name in skipped]
        for why, count in self.unchecked.copy().items():  # another thread may report meanwhile
            reason = f"{why} ({format_count(count, 'step')})"
            entries.append(
                NotChecked(
                    Unchecked.STATES,
                    "steps",
                    reason,
                    "see `spectrace docs watch`",
                    Weight.GAP,
                    Cause.LOST,
                    seen=why,
                )
            )
        if not self.steps:
            entries.append(_describe_silence(self._handlers, self.is_block))
        for (kind, name), is_used in self.is_used.copy().items():
            if not is_used:
                entries.append(
                    NotChecked(
                        kind, name, *NEVER_USED[kind], weight=Weight.REMARK, cause=Cause.UNUSED
                    )
                )
        for name in self.ignored.copy():
            remedy = "name its step in `events`"
            entries.append(
                NotChecked(
                    Unchecked.EVENT, name, "it is no step", remedy, Weight.GAP, Cause.UNREADABLE
                )
            )
        for name in self.unread.copy():
            remedy = "name its argument or variable in `fields`"
            entries.append(
                NotChecked(
                    Unchecked.FIELD,
                    name,
                    "its step does not read it",
                    remedy,
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                )
            )
        for name in sorted(self.open.copy()):
            reason = "a report does not give it, so any value is accepted"
            remedy = "report it, or pass `...` for it"
            entries.append(
                NotChecked(Unchecked.ARGUMENT, name, reason, remedy, Weight.REMARK, Cause.ASSUMED)
            )
        for name, count in self.unused.copy().items():
            reason = f"the spec has not used the reported value, in {format_count(count, 'step')}"
            remedy = "report it only where the step chooses it"
            entries.append(
                NotChecked(
                    Unchecked.ARGUMENT, name, reason, remedy, Weight.REMARK, Cause.NOT_COMPARED
                )
            )
        entries += self._model.unapplied
        entries += [x for x in self._model.omitted if x.subject not in skipped]
        return mark_intended(
            entries, [*self._options.intended, *self._model.machine.intended], DeclaredIn.CALL
        )

    @property
    def provisional(self) -> str:  # type: ignore[override]
        if self.rejected:
            return "reject"
        return "inconclusive" if self.unchecked else "accept"

    @property
    def audit(self) -> LogAudit | None:
        """What the reference interpreter has replayed of the watcher's distinct steps."""
        return self._summarise_audit()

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
        return self.coverage.draw(self)

    def _count_absent(self) -> dict[str, int]:
        """For each variable, the steps that lack it although others of their action report it."""
        shapes = dict(self.shapes)  # another thread may report meanwhile
        counts = Counter[str]()
        for (name, *variables), count in shapes.items():
            reported = {x for shape in shapes if shape[0] == name for x in shape[1:]}
            counts.update(dict.fromkeys(sorted(reported.difference(variables)), count))
        return dict(counts)

    def verbose(self) -> list[str]:
        return self.lines(verbose=True)

    def lines(self, verbose: bool = False) -> list[str]:
        steps = f"{format_count(self.steps, 'step')} of {self.spec}"
        lines = [f"{self.verdict.upper()}: {steps}, {self.rejected:,} rejected"]
        lines += [f"  {line}" for line in self.format_not_checked(verbose)]
        lines += [f"  {line}" for line in describe_absent(self._count_absent(), "step")]
        lines.append(f"  {self._model.used.describe()}")
        if verbose and self.verdict == "accept" and (audit := self.audit):
            lines.append(f"  {audit.describe()}")
        for rejection in self.rejections[:1]:
            lines += rejection.text.split("\n")
        return lines + self.coverage.lines()

    def data(self) -> dict[str, Any]:
        audit = self.audit
        return {
            "spec": self.spec,
            "verdict": self.verdict,
            "steps": self.steps,
            "rejected": self.rejected,
            "rejections": [rejection.data() for rejection in list(self.rejections)],
            "unchecked": dict(self.unchecked),
            "ignored": dict(self.ignored),
            "absent": self._count_absent(),
            "not_checked": self.not_checked_data(),
            "instance": self._model.used._asdict(),
            "audit": audit and audit._asdict(),
            "coverage": self.coverage.data(),
        }

    def pictured(self) -> bool:
        return True

    def draw(self, form: str = "html") -> str:
        return self.coverage_html() if form == "html" else super().draw(form)


def _describe_silence(handlers: Sequence[logging.Handler], is_gap: bool) -> NotChecked:
    reason, remedy = "none was reported", "call `did`"
    for logger in [logging.root, *logging.root.manager.loggerDict.values()]:
        if isinstance(logger, logging.Logger) and set(handlers) & set(logger.handlers):
            remedy = "log the steps, or call `did`"
            if (level := logger.getEffectiveLevel()) > logging.DEBUG:
                reason += f"; the logger `{logger.name}` drops what is below "
                reason += logging.getLevelName(level)
                remedy = "lower its level with `setLevel`"
    weight = Weight.GAP if is_gap else Weight.REMARK
    return NotChecked(
        Unchecked.STATES,
        "steps",
        reason,
        remedy,
        weight,
        Cause.NOTHING_STATED,
        seen="none reported",
    )


def _add_bounded(counts: Counter[str], name: str, count: int) -> str:
    """Adds to the count of a name, or of OTHERS if there are too many. Returns the name used."""
    if name not in counts and len(counts) >= MAX_REASONS:
        name = OTHERS
    counts[name] += count
    return name
