"""Mutation testing: how many small changes of an accepted log are rejected?

That measures how strict a spec and its binding are.

The original is validated once. At the first change, the validation is copied and continues with
the changed lines, until an event is rejected, or the copy is in the same state as the original and
so accepts the rest. It also stops after `horizon` accepted events.

Accepted mutants are of three kinds.  *same*: the field is read, but both values mean the same to
the binding, or only the order of independent lines changed.  *explained*: the log describes another
behaviour that the spec allows.  *unread*: the binding does not use the field here. The first two
are equivalent to the original; the third counts against the score.
"""

from __future__ import annotations

import multiprocessing
import threading
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.logs.lines import LogLine
from spectrace.conformance.mutation.mutants import Mutant
from spectrace.conformance.mutation.validators import Validator

UNUSED_VALUE = "\0"  # a value that no field has
NEAR_EVENTS = 3  # a rejection within this many events of the change is near


@dataclass
class MutantOutcome:
    """The result of a mutant.

    `place`, `title`: of the changed line and its event.
    `is_`: rejected, same, explained, unread or inconclusive. For a rejection, `distance` is the
        number of events since the change, and `at` the place of the rejected event.
    """

    mutant: Mutant
    place: str
    title: str
    is_: str
    distance: int = 0
    at: str = ""

    def data(self) -> dict[str, Any]:
        m = self.mutant
        change = {"field": m.field, "old": m.old, "new": m.new} if m.kind == "field" else {}
        where = (
            {"rejected_at": self.at, "distance": self.distance} if self.is_ == "rejected" else {}
        )
        return {
            "kind": m.kind,
            "place": self.place,
            "event": self.title,
            **change,
            "outcome": self.is_,
            **where,
        }


@dataclass
class Score:
    """Counts of mutants."""

    counts: Counter[str] = field(default_factory=Counter)
    distances: list[int] = field(default_factory=list)

    def add(self, outcome: MutantOutcome) -> None:
        self.counts[outcome.is_] += 1
        if outcome.is_ == "rejected":
            self.distances.append(outcome.distance)

    @property
    def all(self) -> int:
        return self.counts.total()

    @property
    def rejected(self) -> int:
        return self.counts["rejected"]

    @property
    def different(self) -> int:
        """The number of mutants that are not equivalent to the original."""
        return self.all - self.counts["same"] - self.counts["explained"]

    def within(self, n: int) -> int:
        return sum(d <= n for d in self.distances)

    def data(self) -> dict[str, Any]:
        names = ("rejected", "same", "explained", "unread", "inconclusive")
        return {
            "mutants": self.all,
            **{n: self.counts[n] for n in names},
            "not_equivalent": self.different,
            "rejected_of_all": format_share(self.rejected, self.all),
            "rejected_of_not_equivalent": format_share(self.rejected, self.different),
            "at_the_change": format_share(self.within(0), self.rejected),
            f"within_{NEAR_EVENTS}": format_share(self.within(NEAR_EVENTS), self.rejected),
            "farthest": max(self.distances, default=0),
        }


def format_share(part: int, whole: int) -> float | None:
    return round(part / whole, 4) if whole else None


def group_scores(
    outcomes: Iterable[MutantOutcome], key: Callable[[MutantOutcome], Any]
) -> dict[Any, Score]:
    """A score for each key, in the order in which they occur."""
    out: dict[Any, Score] = {}
    for outcome in outcomes:
        out.setdefault(key(outcome), Score()).add(outcome)
    return out


# the first difference


@dataclass
class Difference:
    """How a mutant changes the list of events: from the index `at` on, `removed` events are
    replaced by those in `added`.
    """

    mutant: Mutant
    at: int
    removed: int
    added: list[LogEvent]


class DifferenceFinder:
    """Finds the events that mutants change.

    That is simple if each line is an event and the file is in order; otherwise the changed log is
    ordered again.
    """

    def __init__(self, validator: Validator, files: list[list[LogLine]]) -> None:
        self.validator = validator
        self.files = files
        self.order = validator.order
        self.events = list(self.order.events(files))
        self.position = {id(line): n for n, e in enumerate(self.events) for line in e.lines}
        self.single = self.order.grouping.by is None and self.order.grouping.begin is None
        self.simple = (
            self.single
            and self.order.kind == "file"
            and not (self.order.binding.order.merge and len(files) > 1)
        )

    def of(self, m: Mutant) -> Difference:
        lines = self.files[m.file]
        new = m.applied(lines)
        if (
            m.kind == "field"
            and self.single
            and self._contents(new[0]) != self._contents(lines[m.at])
        ):
            return self._difference_in_order(m, [*lines[: m.at], *new, *lines[m.at + m.span :]])
        if self.simple:
            at = self.position[id(lines[m.at])]
            return Difference(
                m, at, m.span, [self._event(line, at + i) for i, line in enumerate(new)]
            )
        if self.single and m.kind == "field" and self.order.kind != "pairs":
            at = self.position[id(lines[m.at])]
            old = self.events[at]
            alone = self._event(new[0], at)
            if (alone.node, alone.clock, alone.time) == (old.node, old.clock, old.time):
                alone.seq = old.seq
                alone.clock_error = old.clock_error
                return Difference(m, at, 1, [alone])
        return self._difference_in_order(m, [*lines[: m.at], *new, *lines[m.at + m.span :]])

    def _contents(self, line: LogLine) -> list[Any]:
        return self.order.agreement.content(line.data)

    def _event(self, line: LogLine, seq: int) -> LogEvent:
        (e,) = self.order.events([[line]])
        e.seq = seq
        return e

    def _difference_in_order(self, m: Mutant, lines: list[LogLine]) -> Difference:
        files = [*self.files[: m.file], lines, *self.files[m.file + 1 :]]
        new = list(self.order.events(files))
        old = self.events
        start = next(
            (i for i, (a, b) in enumerate(zip(old, new, strict=False)) if not _alike(a, b)),
            min(len(old), len(new)),
        )
        most = min(len(old), len(new)) - start
        ends = zip(reversed(old), reversed(new), strict=False)
        end = next((i for i, (a, b) in enumerate(ends) if i >= most or not _alike(a, b)), most)
        return Difference(m, start, len(old) - start - end, new[start : len(new) - end])


def _alike(a: LogEvent, b: LogEvent) -> bool:
    return (
        (a.clock_error, a.conflict) == (b.clock_error, b.conflict)
        and len(a.lines) == len(b.lines)
        and all(x is y for x, y in zip(a.lines, b.lines, strict=True))
    )


# validation


class Mutation:
    """Validates mutants of a log.

    `make()` creates fresh validators: cheaper ones first, and last the one that decides.
    `horizon`: a mutant counts as accepted after this many further events.
    """

    def __init__(
        self, make: Callable[[], list[Validator]], files: list[list[LogLine]], horizon: int
    ) -> None:
        self.make = make
        self.files = files
        self.horizon = horizon
        self.differences = DifferenceFinder(make()[-1], files)
        self.events = self.differences.events
        self.checkpoints: list[
            list[Validator]
        ] = []  # for each validator with cheap copies: one before each event, one at the end

    def first_rejected(self) -> LogEvent | None:
        """None if the original is accepted, otherwise the rejected event."""
        for validator in self.make():
            checkpoints = [validator.copy()]
            bad = None
            for e in self.events:
                if not validator.take(e):
                    bad = e
                    break
                checkpoints += [validator.copy()] if validator.cheap_copies else []
            if validator.cheap_copies:
                self.checkpoints.append(checkpoints)
            if bad is None and not validator.end():
                bad = self.events[-1]
        return bad

    def outcomes(self, mutants: list[Mutant]) -> list[MutantOutcome]:
        """The results of mutants: first of those whose log cannot be ordered, then of the others in
        the order of the log.
        """
        differences = [(m, self._difference(m)) for m in mutants]
        todo = sorted((p for _, p in differences if p), key=lambda p: p.at)
        out = [self._rejected_without_order(m) for m, p in differences if p is None]
        validators = [] if self.checkpoints else self.make()
        at = 0
        for p in todo:
            if self.checkpoints:  # a cheaper validator may have rejected the log before
                validators = [t[p.at] for t in self.checkpoints if p.at < len(t)]
            else:
                for e in self.events[at : p.at]:
                    validators = [c for c in validators if c.take(e)]
            at = p.at
            out.append(self._outcome(p, validators))
        return out

    def _difference(self, m: Mutant) -> Difference | None:
        """None if the changed log cannot even be ordered."""
        try:
            return self.differences.of(m)
        except UsageError:
            return None

    def _rejected_without_order(self, m: Mutant) -> MutantOutcome:
        line = self.files[m.file][m.at]
        title = self.make()[-1].title(self.events[self.differences.position[id(line)]])
        return MutantOutcome(m, line.place, title, "rejected", 0, line.place)

    def _outcome(self, p: Difference, validators: list[Validator]) -> MutantOutcome:
        line = self.files[p.mutant.file][p.mutant.at]
        ends: tuple[int, LogEvent, str] | None = None
        title = validators[-1].title(self.events[self.differences.position[id(line)]])
        all_checkpoints: list[Any] = self.checkpoints[
            len(self.checkpoints) - len(validators) :
        ] or [None] * len(validators)
        for validator, checkpoints in zip(validators, all_checkpoints, strict=True):
            if (ends := self._run(validator, checkpoints, p)) is None:
                return MutantOutcome(
                    p.mutant, line.place, title, self._classify_accepted(validators[-1], p)
                )
        assert ends
        n, e, cut = ends
        if cut:
            return MutantOutcome(p.mutant, line.place, title, "inconclusive")
        return MutantOutcome(
            p.mutant, line.place, title, "rejected", max(0, n - max(len(p.added) - 1, 0)), e.place
        )

    def _run(
        self, validator: Validator, checkpoints: list[Validator] | None, p: Difference
    ) -> tuple[int, LogEvent, str] | None:
        """Validates a mutant.

        None if it is accepted; otherwise the number of events from the first change to the rejected
        one, that event, and the limit that the search reached (empty if none).
        """
        mutated = validator.copy()
        start = p.at + p.removed
        next_comparison = 0
        original = None if checkpoints else validator.copy()
        for n, e in enumerate(p.added):
            if not mutated.take(e):
                return n, e, mutated.cut
        for e in self.events[p.at : start] if original else ():
            original = original if original and original.take(e) else None
        rest = self.events[start : start + self.horizon]
        for n, e in enumerate(rest):
            if n == next_comparison:
                to_compare = (
                    checkpoints[start + n]
                    if checkpoints and start + n < len(checkpoints)
                    else original
                )
                if to_compare and mutated.same(to_compare):
                    return None
                next_comparison = 2 * next_comparison + 1
            if not mutated.take(e):
                return len(p.added) + n, e, mutated.cut
            original = original if original and original.take(e) else None
        if start + len(rest) < len(self.events) or mutated.end():
            return None
        return len(p.added) + len(rest) - 1, self.events[-1], mutated.cut

    def _classify_accepted(self, validator: Validator, p: Difference) -> str:
        """The kind of an accepted mutant."""
        m = p.mutant
        old = self._contents(validator, self.events[p.at : p.at + p.removed])
        if self._contents(validator, p.added) != old:
            return "explained"
        if m.kind != "field":
            return "same"
        never = self._difference(replace(m, new=UNUSED_VALUE))
        unread = (
            never is not None and never.at == p.at and self._contents(validator, never.added) == old
        )
        return "unread" if unread else "same"

    def _contents(self, validator: Validator, events: list[LogEvent]) -> list[Any]:
        """The decoded contents of the events that are not ignored."""
        return [x for x in map(validator.content, events) if x is not None]


_shared_mutation: Mutation


def run_mutants(mutation: Mutation, mutants: list[Mutant], jobs: int) -> Iterator[MutantOutcome]:
    """All results, computed in several processes if that pays off."""
    # A forked process would wait forever for the locks that other threads hold now.
    can_fork = "fork" in multiprocessing.get_all_start_methods() and threading.active_count() == 1
    if jobs < 2 or len(mutants) < 2 * jobs or not can_fork:
        yield from mutation.outcomes(mutants)
        return
    global _shared_mutation
    _shared_mutation = mutation
    with multiprocessing.get_context("fork").Pool(jobs) as pool:
        for batch in pool.imap_unordered(_outcomes_of, [mutants[i::jobs] for i in range(jobs)]):
            yield from batch


def _outcomes_of(mutants: list[Mutant]) -> list[MutantOutcome]:
    return _shared_mutation.outcomes(mutants)


__all__ = ["MutantOutcome", "Mutation", "Score", "format_share", "group_scores", "run_mutants"]
