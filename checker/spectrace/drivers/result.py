"""What `spectrace.drive` returns, and how that is shown as text, as JSON and as a diagram.

An input is a step that the test makes the code take, and an output one that the code takes by
itself. A refused input is one that the spec disables, and that the code has to ignore. The report
of a failure has the shortest trace, and a traceback without the frames of spectrace.

A replay takes the code along one given trace instead, such as a counterexample of the spec, to
see whether the code has that bug too. runner.py and judging.py fill in the result.
"""

from __future__ import annotations

import os
import traceback
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import VERDICTS, Exit, StopCause, UsageError
from spectrace.core.interface.machine import Coverage, ShownTrace
from spectrace.core.interface.reports import (
    DeclaredIn,
    JudgedResult,
    NotChecked,
    Text,
    format_count,
    format_seconds,
    mark_intended,
    text,
    to_lines,
)
from spectrace.core.interface.search import Trace
from spectrace.drivers.errors import Mismatch, WrongStep, describe_exception
from spectrace.drivers.graph import REFUSED_SUFFIX

# The folders whose frames a traceback leaves out.
OWN_FOLDERS = tuple(
    os.path.join(os.path.dirname(os.path.dirname(__file__)), part, "")
    for part in ("drivers", "races")
)
STANDARD_FOLDER = os.path.dirname(traceback.__file__) + os.sep
ASYNCIO_FOLDER = os.path.join(STANDARD_FOLDER, "asyncio", "")
PHASES = {
    "saved": "replaying a saved failure",
    "walks": "a random walk",
    "tour": "the tour",
    "guided": "a guided walk",
    "refused": "trying inputs that the spec refuses",
    "schedules": "a random schedule",
}
CODE_LEADS_HINT = (
    "if this is harmless, test only the properties: --code-leads, or `code_leads=True`"
)
MAX_PASSED_STEPS = 20  # a longer replay that passes shows its steps only with --verbose
COLOURS = {"accept": text.GOOD, "inconclusive": text.DOUBT}  # the other verdicts are BAD


@dataclass(frozen=True)
class Failure:
    """How the code differs from the spec."""

    text: str
    expected: str | None
    """What the spec has or sends, as it is printed."""
    actual: str | None
    """What the code has or sends."""
    traceback: str | None
    """The traceback of an exception in the code, without the frames of spectrace."""
    error: BaseException = field(repr=False)
    place: str | None = None
    """`file:line` of that exception, or else of the driver's method for the last step."""
    remark: str = ""
    """A note about an input that the code got although the spec refuses it."""

    def lines(self) -> list[str]:
        lines = [*self.remark.split("\n"), ""] if self.remark else []
        lines += self.text.split("\n")  # it may end with a program's stderr
        if self.expected is not None:
            lines += [f"    expected: {self.expected}", f"    actual:   {self.actual}"]
        return lines


def describe_failure(
    error: BaseException, method: str | None, is_shown: Callable[[str], bool] = bool
) -> Failure:
    """Makes the `Failure` for a mismatch, or for an exception of the code.

    method: `file:line` of the driver's method for the last step.
    is_shown: selects the frames of the traceback by their files; by default all.
    """
    cause = (error.__cause__ or error) if isinstance(error, Mismatch) else error
    place = _locate(cause, is_shown) or method
    # An external program is driven by a class of spectrace, whose lines are of no use to the user.
    if place and place.startswith(OWN_FOLDERS):
        place = None
    shown = _format_traceback(cause, is_shown)
    if isinstance(error, Mismatch):
        return Failure(error.text, error.expected, error.actual, shown, error, place)
    return Failure(f"the code raises {describe_exception(error)}", None, None, shown, error, place)


def _locate(error: BaseException, is_shown: Callable[[str], bool]) -> str | None:
    """The innermost frame outside spectrace's runner and the standard library."""
    for frame in reversed(traceback.extract_tb(error.__traceback__)):
        file = frame.filename
        is_standard = file.startswith(STANDARD_FOLDER) and "site-packages" not in file
        if is_shown(file) and not (is_standard or file.startswith((*OWN_FOLDERS, "<"))):
            return f"{file}:{frame.lineno}"
    return None


def shorten_path(path: str | Path) -> str:
    return str(path).removeprefix(os.getcwd() + os.sep)


def _format_traceback(error: BaseException, is_shown: Callable[[str], bool]) -> str | None:
    """The traceback without the frames of the runner and the event loop; None if none is left."""
    report = traceback.TracebackException.from_exception(error)
    part: traceback.TracebackException | None = report
    while part is not None:
        frames = [
            f for f in part.stack if not f.filename.startswith((*OWN_FOLDERS, ASYNCIO_FOLDER))
        ]
        part.stack = traceback.StackSummary.from_list([f for f in frames if is_shown(f.filename)])
        part = part.__cause__ or part.__context__
    return "".join(report.format()).rstrip() if report.stack else None


@dataclass(repr=False)
class DriveResult(JudgedResult):
    """The outcome of driving code with a spec."""

    provisional: str
    """"accept", "reject" or "inconclusive"; "violated" if the code has a bug of the spec."""
    title: str
    """The spec and its instance."""
    driver: str
    seed: int
    coverage: Coverage
    """The actions, handlers and branches that the code has taken."""
    steps: int = 0
    """How many steps the test took, up to the first failure."""
    behaviours: int = 0
    phases: dict[str, int] = field(default_factory=dict)
    """The steps of "saved", "walks", "tour", "guided", "refused" and "replay", if they ran."""
    transitions_taken: int = 0
    """The number of different transitions that the code has taken."""
    transitions: int | None = None
    """The number that the spec has; None if they were not counted, or are too many."""
    exhaustive: bool = False
    """Did the tour try every step of the test, in every state that the code has reached?"""
    stopped_by: StopCause | None = None
    """"time" or "interrupt" if the time limit or Ctrl-C has ended the run."""
    compared: list[str] = field(default_factory=list)
    """The variables of which `observe` has returned a value after a step."""
    not_compared: list[str] = field(default_factory=list)
    """The other variables."""
    unchanged: list[str] = field(default_factory=list)
    """The compared variables that were never seen to change."""
    compared_steps: int = 0
    """After how many steps something was compared."""
    compared_messages: bool = False
    compared_outputs: bool = False
    message_count: int = 0
    """How many messages of the code were compared."""
    refused_count: int = 0
    """How often the code got a message, a request or a timer that the spec refuses."""
    output_count: int = 0
    """How many of its own steps the code has reported."""
    result_count: int = 0
    """How many results of calls and replies to requests were compared."""
    unfinished_calls: dict[str, int] = field(default_factory=dict)
    """For each async step, how many calls were still waiting when their behaviour ended."""
    reason: str | None = None
    """Why the run has shown too little, if it is inconclusive for that."""
    failure: Failure | None = None
    found_by: str | None = None
    """The phase in which the search has met the failure."""
    found_with: int | None = None
    """The number of the test's steps in the failure before it was shrunk."""
    inputs: list[str] = field(default_factory=list)
    """The test's steps in the trace. They include the turns of the event loop, but no outputs."""
    saved_in: Path | None = None
    """The file that has the failure for the next run."""
    reproduced: bool | None = None
    """With `replay`: has the code followed the trace to its end?"""
    violation: str | None = None
    """The property that the trace violates, or "deadlock"."""
    violation_exit: int = Exit.VIOLATED
    """The exit code for the verdict "violated"."""
    warnings: list[str] = field(default_factory=list)
    seconds: dict[str, float] = field(default_factory=dict)
    """For "start" (until the first step), "search" and "shrink"."""
    report: ShownTrace | None = None
    """The trace of the failure or the replay, ready to be shown. Its `labels` name its steps."""
    scenario: str | None = None
    """The trace as a `scenario` block for the spec."""
    _entries: list[NotChecked] = field(default_factory=list, init=False)

    def __repr__(self) -> str:
        return f"<DriveResult of {self.driver}: {self.verdict}>"

    @property
    def verdict_exit(self) -> int:
        if self.stopped_by == StopCause.INTERRUPT and self.provisional == "inconclusive":
            return Exit.INTERRUPTED
        return self.violation_exit if self.provisional == "violated" else VERDICTS[self.provisional]

    @cached_property
    def trace(self) -> Trace | None:
        """The shortest failure that was found, with the values that the spec expects."""
        return self.report.trace() if self.report else None

    @property
    def never_taken(self) -> list[str]:
        """The actions, handlers and branches that the code has never taken."""
        return self.coverage.never_taken

    @property
    def not_checked(self) -> list[NotChecked]:
        """What the spec, the driver and the options offer, and the run has not tested."""
        return self._entries

    def add_not_checked(self, *entries: NotChecked, warns: bool = False) -> None:
        """Adds entries to `not_checked`.

        warns: put their reasons and remedies into `warnings`, too.
        """
        for entry in entries:
            if warns:
                entry = replace(entry, warning=f"{entry.reason}; {entry.remedy}")
            if entry not in self._entries:
                self._entries.append(entry)
            if entry.warning and entry.warning not in self.warnings:
                self.warnings.append(entry.warning)

    def declare_intended(
        self, declarations: Sequence[str], where: DeclaredIn = DeclaredIn.DRIVER
    ) -> None:
        """Marks the entries that the user has declared in `not_checked`, and drops their
        warnings."""
        self._entries = mark_intended(self._entries, declarations, where)
        unintended = {entry.warning for entry in self._entries if not entry.is_excused}
        others = self.list_other_warnings()
        self.warnings = [text for text in self.warnings if text in unintended or text in others]

    def list_other_warnings(self) -> list[str]:
        """The `warnings` that do not repeat an entry of `not_checked`."""
        repeated = {entry.warning for entry in self._entries}
        return [text for text in self.warnings if text not in repeated]

    # text

    @property
    def is_prose(self) -> bool:  # type: ignore[override]
        # Long lines of prose are wrapped, but the scenario of a failure has to be fit for pasting.
        return self.failure is None

    def _format_claim(self) -> str:
        length = len(self.report.labels) if self.report else 0
        # A refused input is a step of the test, but is not in the spec's trace.
        length += sum(step.endswith(REFUSED_SUFFIX) for step in self.inputs)
        if self.provisional == "reject":
            where = f"after {format_count(length, 'step')}" if length else "from the start"
            if self.failure and isinstance(self.failure.error, NotImplementedError):
                return f"REJECT: {self.driver} runs code that is not implemented yet"
            return f"REJECT: {self.driver} differs from the spec {where}"
        if self.provisional == "violated" and self.reproduced is None:
            what = f"violates {self.violation} after {format_count(length, 'step')}"
            return f"violated: {self.driver} follows the spec, and {what}"
        if self.provisional == "violated":
            what = "deadlocks" if self.violation == "deadlock" else f"violates {self.violation}"
            return f"violated: {self.driver} follows the counterexample, so it {what} too"
        if self.provisional == "inconclusive":
            reason = self.reason or "leaves the trace, in a way that the spec allows"
            return f"INCONCLUSIVE: {self.driver} {reason}"
        return f"ACCEPT: {self.driver} agrees with the spec in {format_count(self.steps, 'step')}"

    def _format_headline(self) -> str:
        claim = self._format_claim()
        is_withheld = claim.startswith("ACCEPT") and self.gaps
        return f"INCONCLUSIVE: {self.driver}: {self.describe_gaps()}" if is_withheld else claim

    def _list_details(self, verbose: bool) -> Iterator[str]:
        """The lines below the verdict."""
        if self.reproduced is not None:  # a replay
            if self.failure:
                bug = f", so this does not show {self.violation}" if self.violation else ""
                yield f"the code does not follow the trace{bug}"
            else:
                yield from self._describe_comparisons()
        elif self.failure:
            yield from self._describe_discovery()
        else:
            yield self._describe_transitions()
            yield from self._describe_comparisons()
            if self.steps:
                yield from self._describe_coverage()
        cost = [format_count(self.behaviours, "behaviour")]
        if self.failure:
            cost.insert(0, format_count(self.steps, "step"))
        if self.seed or verbose:
            cost.append(f"seed {self.seed}")
        yield ", ".join([*cost, format_seconds(sum(self.seconds.values()))])
        if verbose:
            yield "steps: " + ", ".join(f"{name} {n:,}" for name, n in self.phases.items())
            yield "time: " + ", ".join(f"{x} {format_seconds(s)}" for x, s in self.seconds.items())

    def _describe_coverage(self) -> Iterator[str]:
        """Yields the summary and the untaken branches. Untaken actions are in `not_checked`."""
        yield self.coverage.lines()[0]
        gaps = self.coverage.data()["never_taken"]
        if branches := [f"  {gap['text']}" for gap in gaps if gap["kind"] == "branch"]:
            yield from ["never taken:", *branches]

    def _describe_discovery(self) -> Iterator[str]:
        text = f"found by {PHASES[str(self.found_by)]}"
        if self.found_with is not None and self.found_with > len(self.inputs):
            text += f" and shrunk from {self.found_with} steps"
        yield text
        if self.saved_in:
            yield f"saved, to be replayed first in the next run: {shorten_path(self.saved_in)}"

    def _list_compared(self) -> list[str]:
        compared = [f"{x} (never changes)" if x in self.unchanged else x for x in self.compared]
        if self.compared_messages:
            compared.append(f"the messages sent ({self.message_count:,})")
        if self.output_count:
            compared.append(f"the steps reported ({self.output_count:,})")
        if self.result_count:
            compared.append(f"the results ({self.result_count:,})")
        return compared

    def _describe_comparisons(self) -> Iterator[str]:
        compared = self._list_compared()
        text = f"compared: {', '.join(compared) or 'no variable and no message'}"
        if compared and self.compared_steps == self.steps:
            text += "; after every step"
        elif compared:
            text += f"; after {self.compared_steps:,} of {self.steps:,} steps"
        yield text
        if self.refused_count:
            yield f"refused inputs that the code ignored or kept: {self.refused_count:,}"
        if self.unfinished_calls:
            calls = ", ".join(f"{name} {n:,}" for name, n in self.unfinished_calls.items())
            yield f"calls left waiting: {calls}"

    def _describe_transitions(self) -> str:
        if self.transitions is None:
            line = f"{format_count(self.transitions_taken, 'different transition')} taken"
            if "guided" in self.phases:
                line += "; the graph is too large for a tour"
        elif self.transitions_taken == self.transitions:
            line = f"all {format_count(self.transitions, 'transition')} taken"
        else:
            line = f"{self.transitions_taken:,} of {self.transitions:,} transitions taken"
            if self.exhaustive:
                line += "; the driver and the code lead to no others"
        return f"{line}; stopped by {text.STOPS[self.stopped_by]}" if self.stopped_by else line

    def lines(self) -> list[str]:
        return self._format(verbose=False)

    def verbose(self) -> list[str]:
        return self._format(verbose=True)

    def _format(self, verbose: bool) -> list[str]:
        word, _, claim = self._format_headline().partition(" ")
        colour = COLOURS.get(word.lower().rstrip(":"), text.BAD)
        verdict = Text.assemble((word, colour), " ", claim)
        heading: text.Lines = [Text(self.title), verdict]
        heading += [Text(f"  {line}") for line in self._list_details(verbose)]
        heading += [Text(f"  {line}") for line in self.format_not_checked(verbose)]
        lines = to_lines(heading)
        for warning in text.format_warnings(self.list_other_warnings()):
            lines += to_lines(warning.splitlines())  # one may end with the stacks of threads
        is_long_pass = word == "ACCEPT:" and self.steps > MAX_PASSED_STEPS
        if self.report and (verbose or not is_long_pass):
            lines += ["", *to_lines(self.report.lines())]
        if self.failure:
            lines += self._format_failure(self.failure)
            place = f"{shorten_path(self.failure.place)}: " if self.failure.place else ""
            lines += ["", *to_lines([Text(place) + verdict])]
        return lines

    def _format_failure(self, failure: Failure) -> list[str]:
        lines = ["", *failure.lines()]
        is_extra_step = failure.expected is not None and failure.remark  # one that the spec refuses
        if isinstance(failure.error, WrongStep) or is_extra_step:
            lines += ["", CODE_LEADS_HINT]
        if failure.traceback:
            lines += ["", *failure.traceback.splitlines()]
        if self.report and self.inputs not in ([], self.report.labels):
            lines += ["", "the steps of the test:", *(f"    {step}" for step in self.inputs)]
        if self.scenario:
            title = "as a scenario to paste into the spec (it tests the spec, not the code):"
            lines += ["", title, *self.scenario.splitlines()]
        return lines

    def data(self) -> dict[str, Any]:
        failure = None
        if self.failure:
            names = ("text", "expected", "actual", "traceback", "remark")
            failure = {name: getattr(self.failure, name) for name in names}
        plain = (
            *("verdict", "exit", "title", "driver", "seed", "steps", "behaviours", "phases"),
            *("transitions_taken", "transitions", "exhaustive", "stopped_by", "compared"),
            *("not_compared", "unchanged", "compared_steps", "compared_messages", "message_count"),
            *("compared_outputs", "output_count", "result_count", "unfinished_calls", "reason"),
            *("found_by", "found_with", "inputs", "scenario", "reproduced"),
            *("refused_count", "violation", "never_taken", "warnings", "seconds"),
        )
        return {
            **{name: getattr(self, name) for name in plain},
            "not_checked": self.not_checked_data(),
            "failure": failure,
            "trace": self.report.data() if self.report else None,
            "saved_in": self.saved_in and str(self.saved_in),
            "coverage": self.coverage.data(),
        }

    # diagrams

    def pictured(self) -> bool:
        return self.report is not None

    def draw(self, form: str = "html") -> str:
        """A diagram of the trace. Without one, the page shows the coverage in the spec's source."""
        from spectrace.core.interface.diagrams import render_diagram

        if self.report is None:
            if form != "html":
                raise UsageError("there is no trace to draw", "the HTML page shows the coverage")
            return self.coverage.draw(self)
        why = self.failure.lines() if self.failure else []
        if self.failure and self.failure.traceback:
            why += self.failure.traceback.splitlines()
        if self.provisional == "violated":
            why = [self._format_claim()]
        diagram = self.report.diagram(
            title=self.title, claim=self._format_headline(), why=why, wrong=bool(why)
        )
        return render_diagram(diagram, form, self)
