"""Writes the message with which `spectrace.watch` rejects a step that running code has reported.

The watcher keeps the candidate states: those of the spec that fit the earlier reports about one
key, such as one order. When none allows a step, it is tried again in a few of them, to collect
the reasons: a false guard, a variable with another value than the code reported, or a violated
property. The message ends with the last steps of the key, and uses the names that the code uses.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice

from spectrace.core.interface.machine import State, Step, TooManyOpenValues
from spectrace.core.interface.reports import one_line
from spectrace.core.interface.runtime import with_deep_stack
from spectrace.logs.watching.keys import KeyRecord
from spectrace.logs.watching.model import LimitReached, ReportedStep
from spectrace.logs.watching.rejection import Rejection, UnreadableReport
from spectrace.logs.watching.stepper import ANY_STEP

MAX_CANDIDATES = 4  # states that are explained
MAX_ATTEMPTS = 50  # combinations of arguments that are tried in each
MAX_REASONS = 6


class Explanation:
    """Describes the steps of one key."""

    def __init__(self, key: str, record: KeyRecord) -> None:
        self.stepper = stepper = record.stepper
        self.sort = stepper.reader.sort
        self.key = key
        self.record = record
        self.model = stepper.model
        self.presenter = stepper.model.present(key, record.names)
        self.violated: str | None = None

    @with_deep_stack
    def reject(
        self, step: ReportedStep, remarks: Sequence[str], overlapping: Sequence[ReportedStep] = ()
    ) -> Rejection:
        """The rejection of a step that no candidate explains."""
        states = [state for node in self.record.list_nodes() for state in node.candidates]
        with suppress(LimitReached, TooManyOpenValues):
            states = [state for state, _ in self.stepper.after_silent_steps(states)]
        found = [x for state in states[:MAX_CANDIDATES] for x in self._reasons(step, state)]
        reasons = list(dict.fromkeys(found))[:MAX_REASONS]
        reasons += remarks
        label = self.label(step)
        lines = [f"{self._subject()} does not allow {label}"]
        lines += [f"  {reason}" for reason in reasons]
        if len(states) > MAX_CANDIDATES:
            lines.append(f"  (in {MAX_CANDIDATES} of {len(states):,} candidate states)")
        if overlapping:
            others = "; ".join(map(self.label, overlapping[:MAX_REASONS]))
            lines.append(f"  no order with the spans that overlap it helps: {others}")
        history = [self.label(earlier) for earlier in self.record.history]
        text = "\n".join(map(one_line, [*lines, *self._history_lines(history, label)]))
        key = self.key if self.sort else None
        return Rejection(text, key, label, reasons, history, self.violated)

    def unreadable(self, name: str, reason: str) -> Rejection:
        history = [self.label(earlier) for earlier in self.record.history]
        lines = [f"{self._subject()} cannot read the step {name}", f"  {reason}"]
        text = "\n".join(map(one_line, [*lines, *self._history_lines(history, name)]))
        return UnreadableReport(text, self.key if self.sort else None, name, [reason], history)

    def _subject(self) -> str:
        name = self.model.machine.name
        return f"{self.sort} {self.key}: {name}" if self.sort else name

    def _history_lines(self, history: list[str], last: str) -> list[str]:
        omitted = self.record.steps - len(history)
        lines = ["history:"]
        if self.record.may_be_forgotten:
            lines.append("  (earlier steps may have been forgotten)")
        lines += [f"  {n}. {label}" for n, label in enumerate(history, omitted + 1)]
        return [*lines, f"  {self.record.steps + 1}. {last}  <- rejected"]

    def label(self, step: ReportedStep) -> str:
        """Formats a step with its reported values, as in `Pay(a): status[a] = paid`."""
        if step is ANY_STEP:
            return "(a step that could not be read)"
        signature = self.stepper.reader.signature(step.name)
        given = dict(step.arguments)
        shown = []
        for name, t in signature.arguments.items():
            text = self.presenter.format_value(given[name], t) if name in given else "_"
            if name in signature.positional:
                shown.append(self.key if self.model.is_key(t) else text)
            elif name in given:
                shown.append(f"{name} = {text}")
        title = f"{step.name}?" if step.may_be_refused else step.name
        label = f"{title}({', '.join(shown)})" if shown else title
        observed = [observation.describe(self.presenter) for observation in step.observed]
        return f"{label}: {', '.join(observed)}" if observed else label

    def _reasons(self, reported: ReportedStep, state: State) -> Iterator[str]:
        steps = list(islice(self.stepper.steps(state, reported), MAX_ATTEMPTS))
        for step in steps:
            yield from self._objections(reported, state, step)
        if self.model.list_ignoring(state, reported):
            for observed in (x for x in reported.observed if not x.fits(state)):
                place, expected, actual = observed.contrast(self.presenter, state)
                yield f"no handler takes the message, so `{place}` stays {expected}, not {actual}"
        elif not steps:
            for action in self.stepper.reader.signature(reported.name).actions:
                yield from self.model.explain_disabled(self.presenter, state, action, reported)

    def _objections(self, reported: ReportedStep, before: State, step: Step) -> Iterator[str]:
        """Why an enabled step does not explain the report."""
        if step.error:
            yield step.error.describe()
            return
        after = step.require_state()
        observations = self.model.list_observations(reported, step)
        different = [observed for observed in observations if not observed.fits(after)]
        for observed in different:
            place, expected, actual = observed.contrast(self.presenter, after)
            yield f"after the step `{place}` is {expected} in the spec, but {actual} in the code"
        if not different and (violation := self.model.machine.find_violation(before, after)):
            prop = violation.property
            self.violated = self.violated or prop.name
            if violation.error:
                yield f"{prop.name}: {violation.error.describe()}"
            else:
                kind = "step property" if prop.kind == "step" else prop.kind
                kind = "refinement" if prop.is_refinement else kind
                yield f"it violates the {kind} {prop.name} ({prop.place})"
