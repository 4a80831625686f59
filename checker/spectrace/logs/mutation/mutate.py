"""Mutation testing: how many small changes of an accepted log are rejected?

That measures how strict a spec is, together with its binding, which maps lines to its steps. A
*mutant* is the log with one changed field or line (mutants.py).

To validate each mutant from the start would be slow. So the original is validated once, by a
`Validator` that can be copied. At the first change, a copy continues with the changed lines, until
an event is rejected, or the copy is in the same state as the original and so accepts the rest. It
also stops after `horizon` accepted events. Where copies are cheap, one is kept before each event as
a *checkpoint*. Otherwise the mutants are sorted by position, and one validator advances along them.

These validators do not look ahead, so they may miss an explanation that needs another order or an
unlogged step. If only a search of the whole changed log can prove a rejection, that search is run
as in `validate`.

An accepted mutant is one of:

- *same*: both values mean the same to the binding, or only independent lines were reordered.
- *explained*: the log describes another behaviour that the spec allows.
- *unread*: the binding does not use the field here.

The first two are equivalent to the original; the third counts against the score.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.runtime import NoResult, can_fork, run_in_workers
from spectrace.logs.events.event import LogEvent
from spectrace.logs.files.lines import LogLine
from spectrace.logs.mutation.differences import Difference, DifferenceFinder
from spectrace.logs.mutation.mutants import Mutant
from spectrace.logs.mutation.validators import Validator
from spectrace.logs.validation.validate import Validation

UNUSED_VALUE = "\0"  # a value that no field has
BATCHES_PER_JOB = 16  # Ctrl-C loses only the batches that are under way
NEAR_EVENTS = 3  # a rejection within this many events of the change is near


@dataclass
class MutantOutcome:
    """The result of a mutant."""

    mutant: Mutant
    place: str  # the location of the changed line
    title: str  # the kind of its event
    status: str  # "rejected", "same", "explained", "unread" or "inconclusive"
    distance: int = 0  # the number of events from the change to the rejection
    at: str = ""  # the location of the rejected event

    def data(self) -> dict[str, Any]:
        mutant = self.mutant
        data: dict[str, Any] = {"kind": mutant.kind, "place": self.place, "event": self.title}
        if mutant.kind == "field":
            data |= {"field": mutant.field, "old": mutant.old, "new": mutant.new}
        data["outcome"] = self.status
        if self.status == "rejected":
            data |= {"rejected_at": self.at, "distance": self.distance}
        return data


@dataclass
class Score:
    """Counts of mutants."""

    counts: Counter[str] = field(default_factory=Counter)
    distances: list[int] = field(default_factory=list)

    def add(self, outcome: MutantOutcome) -> None:
        self.counts[outcome.status] += 1
        if outcome.status == "rejected":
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
            "rejected_of_all": round_share(self.rejected, self.all),
            "rejected_of_not_equivalent": round_share(self.rejected, self.different),
            "at_the_change": round_share(self.within(0), self.rejected),
            f"within_{NEAR_EVENTS}": round_share(self.within(NEAR_EVENTS), self.rejected),
            "farthest": max(self.distances, default=0),
        }


def round_share(part: int, whole: int) -> float | None:
    return round(part / whole, 4) if whole else None


def group_scores(
    outcomes: Iterable[MutantOutcome], key: Callable[[MutantOutcome], Any]
) -> dict[Any, Score]:
    """A score for each key, in the order in which they occur."""
    scores: dict[Any, Score] = {}
    for outcome in outcomes:
        scores.setdefault(key(outcome), Score()).add(outcome)
    return scores


@dataclass
class Rejection:
    """Where a validator rejects a mutant."""

    position: int  # of the rejected event in the changed log
    place: str  # its location
    is_final: bool  # no complete search is needed to confirm it


@dataclass
class Baseline:
    """A validator that has taken the original events up to some position."""

    validator: Validator
    checkpoints: list[Validator]  # its copies at each position; empty if copies are expensive


class Mutation:
    """Validates mutants of a log. Call `run_original` first, and then `outcomes`.

    `make_validators()` returns fresh validators, the cheapest first: a greedy one, and a thorough
    one if that may miss an explanation. `validator.take(event)` advances one, and is False if it
    rejects the event. `validation` searches a whole log, and decides where they cannot; a record of
    `spectrace run` needs none. A mutant counts as accepted after `horizon` further events.

    `files` has the lines as written, and `events` the events in the order of validation. A mutant's
    `at` is an index of a line. Its `Difference` says the same in events: from the position `at` on,
    `removed` events are replaced by the list `added`.
    """

    def __init__(
        self,
        make_validators: Callable[[], list[Validator]],
        files: list[list[LogLine]],
        horizon: int,
        validation: Validation | None = None,
    ) -> None:
        self.make_validators = make_validators
        self.files = files
        self.horizon = horizon
        self.validation = validation
        self.reader = make_validators()[-1]  # decodes events; it never takes one
        self.differences = DifferenceFinder(self.reader.order, files)
        self.events = self.differences.events
        # If a killed process restarts, its last step may have left no line. Validators need to know
        # that to say whether a rejection is final.
        self.has_restart = self.reader.has_restart(self.events)
        # For each validator with cheap copies: one before each event, and one at the end.
        self.checkpoints: list[list[Validator]] = []
        # Otherwise, validators that have taken `_position` events.
        self._running: list[Validator] = []
        self._position = len(self.events) + 1  # past the end, so `_advance_to` starts new ones

    def run_original(self) -> LogEvent | None:
        """Makes the checkpoints. Returns the event that the last validator rejects, if any."""
        for validator in self.make_validators():
            checkpoints = [validator.copy()]
            rejected = None
            for event in self.events:
                if not validator.take(event):
                    rejected = event
                    break
                if validator.cheap_copies:
                    checkpoints.append(validator.copy())
            if validator.cheap_copies:
                self.checkpoints.append(checkpoints)
            if rejected is None and not validator.end():
                rejected = self.events[-1]
        return rejected

    def outcomes(self, mutants: list[Mutant]) -> list[MutantOutcome]:
        """The results of the mutants, in any order."""
        outcomes = []
        differences = []
        for mutant in mutants:
            if difference := self._find_difference(mutant):
                differences.append(difference)
            else:
                # A log that cannot be ordered counts as rejected at the changed line.
                outcome = self._make_outcome(mutant, "rejected")
                outcomes.append(replace(outcome, at=outcome.place))
        for difference in sorted(differences, key=lambda difference: difference.at):
            position = difference.at
            # The baselines come from running validators or from checkpoints, never from both.
            baselines = [Baseline(validator, []) for validator in self._advance_to(position)]
            for checkpoints in self.checkpoints:
                if position < len(checkpoints):  # an incomplete search may have failed earlier
                    baselines.append(Baseline(checkpoints[position], checkpoints))
            outcomes.append(self._validate(difference, baselines))
        return outcomes

    def _advance_to(self, position: int) -> list[Validator]:
        """Returns validators that have taken the events before `position`; none if there are
        checkpoints."""
        if self.checkpoints:
            return []
        if position < self._position:
            self._running = self.make_validators()
            self._position = 0
        for event in self.events[self._position : position]:
            self._running = [validator for validator in self._running if validator.take(event)]
        self._position = position
        return self._running

    def _find_difference(self, mutant: Mutant) -> Difference | None:
        """How a mutant changes the events; None if the changed log cannot even be ordered."""
        try:
            return self.differences.find(mutant)
        except UsageError:
            return None

    def _make_outcome(self, mutant: Mutant, status: str) -> MutantOutcome:
        line = self.files[mutant.file][mutant.at]
        event = self.events[self.differences.position[id(line)]]
        return MutantOutcome(mutant, line.place, self.reader.title(event), status)

    def _validate(self, difference: Difference, baselines: list[Baseline]) -> MutantOutcome:
        """Validates a mutant with each baseline in turn, until one accepts or rejects for certain.

        If none does, the whole changed log is searched.
        """
        changed = self.events[difference.at : difference.at + difference.removed]
        # A line that gives initial values changes where the search starts, so no copy can resume.
        if self.validation and any(e.place in self.validation.initial_places for e in changed):
            return self._validate_whole_log(difference, None)  # no validator has rejected it
        rejection = None
        for baseline in baselines:
            rejection = self._resume(baseline, difference)
            if rejection is None:
                return self._report_accepted(difference, baseline.validator)
            if rejection.is_final:
                return self._report_rejected(difference, rejection)
        return self._validate_whole_log(difference, rejection)

    def _validate_whole_log(
        self, difference: Difference, unconfirmed: Rejection | None
    ) -> MutantOutcome:
        """Decides a mutant by a search of the whole changed log.

        `unconfirmed` is the last validator's rejection, if any. It only affects where a rejection
        is reported.
        """
        assert self.validation is not None
        mutant = difference.mutant
        try:
            result = self.validation.with_lines(mutant.apply_to_files(self.files)).run()
        except UsageError:  # the changed line cannot be read
            rejection = Rejection(difference.at, self.files[mutant.file][mutant.at].place, True)
            return self._report_rejected(difference, rejection)
        if result.stopped is None:  # the search has explained every event
            return self._report_accepted(difference, self.reader)
        if result.verdict == "inconclusive":
            return self._make_outcome(mutant, "inconclusive")
        event = result.stopped.event
        rejection = Rejection(event.seq, event.place, True)
        # The distance is measured to where the change is noticed, which may be after its cause.
        if unconfirmed is not None and unconfirmed.position > rejection.position:
            rejection = unconfirmed
        return self._report_rejected(difference, rejection)

    def _resume(self, baseline: Baseline, difference: Difference) -> Rejection | None:
        """Validates a mutant from its first changed event on. Returns None if it is accepted.

        A copy of the baseline takes the added events, and then up to `horizon` unchanged ones.
        """
        mutated = baseline.validator.copy()
        has_restart = self.has_restart or self.reader.has_restart(difference.added)
        for position, event in enumerate(difference.added, difference.at):
            if not mutated.take(event):
                return Rejection(position, event.place, mutated.is_rejection_final(has_restart))
        start = difference.at + difference.removed
        # The unchanged events begin at `start` in the original, and here in the changed log.
        new_start = difference.at + len(difference.added)
        rest = self.events[start : start + self.horizon]
        originals = self._original_validators(baseline, difference)
        next_comparison = 0
        for n, event in enumerate(rest):
            original = next(originals, None)
            # The states are compared at doubling intervals: after 0, 1, 3, 7, … events.
            if n == next_comparison:
                if original is not None and mutated.same(original):
                    return None
                next_comparison = 2 * next_comparison + 1
            if not mutated.take(event):
                return Rejection(
                    new_start + n, event.place, mutated.is_rejection_final(has_restart)
                )
        # It is accepted at the horizon, or at the end of the log if no event still waits.
        if start + len(rest) < len(self.events) or mutated.end():
            return None
        last = new_start + len(rest) - 1
        return Rejection(last, self.events[-1].place, mutated.is_rejection_final(has_restart))

    def _original_validators(
        self, baseline: Baseline, difference: Difference
    ) -> Iterator[Validator]:
        """The validator of the original log before each event that follows the change."""
        start = difference.at + difference.removed
        if baseline.checkpoints:
            yield from baseline.checkpoints[start : start + self.horizon]
            return
        validator = baseline.validator.copy()
        for position in range(difference.at, len(self.events)):
            if position >= start:
                yield validator
            if not validator.take(self.events[position]):
                return

    def _report_rejected(self, difference: Difference, rejection: Rejection) -> MutantOutcome:
        last_changed = difference.at + max(len(difference.added) - 1, 0)
        outcome = self._make_outcome(difference.mutant, "rejected")
        outcome.distance = max(0, rejection.position - last_changed)
        outcome.at = rejection.place
        return outcome

    def _report_accepted(self, difference: Difference, validator: Validator) -> MutantOutcome:
        return self._make_outcome(difference.mutant, self._classify(difference, validator))

    def _classify(self, difference: Difference, validator: Validator) -> str:
        """Is an accepted mutant "explained", "same" or "unread"?"""
        removed = self.events[difference.at : difference.at + difference.removed]
        original = _decode(validator, removed)
        if _decode(validator, difference.added) != original:
            return "explained"
        if difference.mutant.kind != "field":
            return "same"
        # Both values decode alike. If even a value that no field has does so, the field is not
        # read.
        probe = self._find_difference(replace(difference.mutant, new=UNUSED_VALUE))
        if probe is None or probe.at != difference.at:
            return "same"
        return "unread" if _decode(validator, probe.added) == original else "same"


def _decode(validator: Validator, events: list[LogEvent]) -> list[Any]:
    """The decoded contents of the events that are not ignored."""
    return [content for content in map(validator.content, events) if content is not None]


def run_mutants(mutation: Mutation, mutants: list[Mutant], jobs: int) -> Iterator[MutantOutcome]:
    """The results from the start of the log on, computed in several processes if that pays off."""
    positions = mutation.differences.position
    ordered = sorted(mutants, key=lambda m: positions[id(mutation.files[m.file][m.at])])
    size = len(mutants) // (BATCHES_PER_JOB * jobs) + 1
    starts = range(0, len(mutants), size)

    def run_batch(start: int) -> list[MutantOutcome]:
        return mutation.outcomes(ordered[start : start + size])

    if jobs < 2 or len(mutants) < 2 * jobs or not can_fork():
        for start in starts:
            yield from run_batch(start)
        return
    with closing(run_in_workers(run_batch, starts, jobs)) as batches:
        for start, batch in batches:
            # A batch that a worker did not deliver is run here.
            yield from run_batch(start) if isinstance(batch, NoResult) else batch
