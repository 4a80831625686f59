"""`spectrace scenario`: are these steps possible, in this order?

A scenario is a list of steps as traces print them, such as `RM1: Prepare`, with `...` for any
steps in between. The user passes one, perhaps by pasting a printed trace, or the spec declares some
as possible or impossible. An outcome is `expected` if it is the declared one. A line `expect EXPR`
is a condition on the state at that point.

The search for a matching behaviour is done by the model's `Presenter`, which reads and prints the
steps of its language, and returns a `ScenarioOutcome`. This module has the library function and the
text, JSON and diagram of its result.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Unpack

from spectrace.core.base import arguments
from spectrace.core.base.command_result import JudgedResult, to_lines
from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import Exit, StopCause
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight, format_not_checked
from spectrace.core.base.styled_text import Text
from spectrace.core.checking.loading import LoadOptions, TlaKeywords, choose_loader
from spectrace.core.checking.options import find_end, loading_within, shorten_limits
from spectrace.core.engines.results import Limits, Trace
from spectrace.core.models.outcomes import ScenarioOutcome
from spectrace.core.models.presenter import Presenter
from spectrace.core.report import text as report
from spectrace.core.report.changes import LOOP_HEADING, STUTTERING
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.spec.typed.model import Model

# Matches a step of a printed trace, such as `  3  RM1: Prepare`, and captures the text after its
# number. The step's changes are on the lines below it.
NUMBERED = re.compile(r"\s*\d+  +(?=[^\W\d])(.*)")


class Scenarios(JudgedResult):
    """Which scenarios are possible.

    verdict: for a single scenario "possible", "impossible" or "unknown"; for several
        "as_expected", "unexpected" or "unknown".
    found: the outcome of each.
    trace: the trace of the first scenario, or its longest possible prefix.
    """

    is_prose = True

    def __init__(
        self, results: Sequence[tuple[Presenter, ScenarioOutcome]], seconds: float = 0.0
    ) -> None:
        self.presenters = [presenter for presenter, _ in results]
        self.found = [outcome for _, outcome in results]
        self.total = seconds
        self.dropped: list[str] = []  # ignored lines of a pasted trace that look like steps

    @property
    def trace(self) -> Trace | None:
        trace = self.found[0].trace
        return None if trace is None else self.presenters[0].show(trace).trace()

    @property
    def provisional(self) -> str:  # type: ignore[override]
        if len(self.found) == 1:
            return self.found[0].status
        if any(outcome.status == "unknown" for outcome in self.found):
            return "unknown"
        return "as_expected" if all(outcome.expected for outcome in self.found) else "unexpected"

    @property
    def verdict_exit(self) -> int:
        if any(outcome.stopped_by == StopCause.INTERRUPT for outcome in self.found):
            return Exit.INTERRUPTED
        if any(outcome.status != "unknown" and not outcome.expected for outcome in self.found):
            return Exit.VIOLATED
        return (
            Exit.UNKNOWN if any(outcome.status == "unknown" for outcome in self.found) else Exit.OK
        )

    @property
    def not_checked(self) -> list[NotChecked]:
        reason = "it has no number, as the steps of a printed trace do"
        entries = [
            NotChecked(Unchecked.EVENT, x, reason, "give it one", Weight.GAP, Cause.UNREADABLE)
            for x in self.dropped
        ]
        entries += [entry for presenter in self.presenters for entry in presenter.omissions]
        # `cut` says that the instance's bound has excluded states. The user has asked for that, so
        if any(outcome.cut for outcome in self.found):
            reason = "beyond the bound"
            entries.append(
                NotChecked(
                    Unchecked.STATES, "states", reason, "raise it", Weight.INTENDED, Cause.BOUND
                )
            )
        return list(dict.fromkeys(entries))

    def lines(self) -> list[str]:
        return self._format(verbose=False)

    def verbose(self) -> list[str]:
        return self._format(verbose=True)

    def _format(self, verbose: bool) -> list[str]:
        lines: report.Lines = []
        is_single = len(self.found) == 1
        for presenter, outcome in zip(self.presenters, self.found, strict=True):
            lines += [Text("")] if lines else []
            lines.append(report.make_title(*presenter.names, presenter.format_sizes(verbose)))
            lines += _format_verdict(outcome, presenter.file, verbose)
            if outcome is self.found[-1]:
                lines += [
                    Text(f"  {line}")
                    for line in format_not_checked(self.not_checked, verbose=verbose)
                ]
            if is_single or not outcome.expected:
                lines += _format_trace(presenter, outcome)
        if not is_single:
            expected = sum(outcome.expected for outcome in self.found)
            summary = f"{expected} of {len(self.found)} scenarios as declared"
            lines += [Text(""), Text(summary, report.BAD if self.exit else report.GOOD)]
        return to_lines(lines) + self.format_declarations()

    def data(self) -> dict[str, Any]:
        pairs = zip(self.presenters, self.found, strict=True)
        return {
            "verdict": self.verdict,
            "ok": not self.exit,
            "scenarios": [_to_json(presenter, outcome) for presenter, outcome in pairs],
            "not_checked": self.not_checked_data(),
            "seconds": self.total,
        }

    def pictured(self) -> bool:
        return self._rank_outcomes()[0][1].trace is not None

    def _rank_outcomes(self) -> list[tuple[Presenter, ScenarioOutcome]]:
        """First those that are not as declared, and then those with a violation."""
        pairs = zip(self.presenters, self.found, strict=True)
        return sorted(
            pairs, key=lambda x: (x[1].expected, x[1].status == "unknown", not x[1].violations)
        )

    def draw(self, form: str = "html") -> str:
        from spectrace.core.report.diagrams.diagram import Diagram
        from spectrace.core.report.diagrams.formats import render_diagram

        (presenter, outcome), *others = self._rank_outcomes()
        claim, *why = _describe(presenter, outcome)
        captions: dict[str, Any] = {
            "title": presenter.title,
            "claim": claim,
            "why": why,
            "is_alarming": bool(outcome.violations),
            "others": [_describe(p, x) for p, x in others if x.violations or not x.expected],
        }
        if outcome.trace is None:
            return render_diagram(Diagram(**captions), form, self)
        diagram = presenter.show(outcome.trace).diagram(**captions)
        diagram.mark_steps({violation.step for violation in outcome.violations})
        return render_diagram(diagram, form, self)


def _describe(presenter: Presenter, outcome: ScenarioOutcome) -> list[str]:
    """The verdict, the violations, and what blocks a step, as a diagram shows them."""
    lines = [line.plain.strip() for line in _format_verdict(outcome, presenter.file, False)]
    return [*lines, outcome.message] if outcome.status == "impossible" else lines


def _format_claim(outcome: ScenarioOutcome) -> str:
    return f"`{outcome.text}` cannot follow" if outcome.status == "impossible" else outcome.message


def _format_verdict(outcome: ScenarioOutcome, file: str, verbose: bool) -> report.Lines:
    """The verdict of a scenario, with the violations along its trace."""
    name = f"{outcome.scenario.name} — " if outcome.scenario.name else ""
    is_unknown = outcome.status == "unknown"
    if is_unknown:
        colour = report.DOUBT
    else:
        colour = report.GOOD if outcome.expected else report.BAD
    lines = [Text.assemble((f"{outcome.status}:", colour), f" {name}{_format_claim(outcome)}")]
    if name and not outcome.expected and not is_unknown:
        lines.append(Text("  the spec declares the opposite", report.DOUBT))
        if span := outcome.scenario.span:
            lines.append(Text(f"  --> {file}:{span.line}"))
    for violation in outcome.violations:
        lines.append(Text.assemble(("  violated:", report.BAD), f" {violation.message}"))
    if verbose:
        lines.append(Text(f"  {report.format_count(outcome.states, 'state')} explored", report.DIM))
    return lines


def _format_trace(presenter: Presenter, outcome: ScenarioOutcome) -> report.Lines:
    """The steps that are possible, and what blocks the next one."""
    if outcome.trace is None:
        return []
    lines = [Text(""), *presenter.show(outcome.trace).lines()]
    if outcome.status == "impossible":
        lines += [Text(""), Text(outcome.message)]
        # `loose` says that other steps may come before the blocked line already.
        if not outcome.loose and not outcome.text.startswith("expect "):
            lines.append(Text("Put `...` before it to let other steps come first.", report.DIM))
    return lines


def _to_json(presenter: Presenter, outcome: ScenarioOutcome) -> dict[str, Any]:
    spec, instance = presenter.names
    span = outcome.scenario.span
    return {
        "spec": spec,
        "file": presenter.file,
        "instance": instance,
        "scenario": outcome.scenario.name or None,
        "line": span.line if span and outcome.scenario.name else None,
        "status": outcome.status,
        "expected": "possible" if outcome.scenario.possible else "impossible",
        "message": outcome.message,
        "step": outcome.at + 1 if outcome.status == "impossible" else None,
        "why": outcome.why or None,
        **({"caveat": presenter.caveat} if presenter.caveat else {}),
        "violations": [
            {"property": v.property, "step": v.step, "message": v.message}
            for v in outcome.violations
        ],
        "states": outcome.states,
        "stopped_by": outcome.stopped_by,
        "trace": None if outcome.trace is None else presenter.show(outcome.trace).data(),
    }


@arguments.validate_arguments
def scenario(
    spec: str | Path | Model,
    steps: str | Sequence[str] = (),
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    faults: str | Sequence[str] = "",
    max_states: int | None = None,
    max_memory: int | None = None,
    time_limit: float | None = None,
    strict: bool = False,
    **tla: Unpack[TlaKeywords],
) -> Scenarios:
    """Are these steps possible, in this order? If not, which guard forbids them?

        result = spectrace.scenario("two_phase_commit", ["RM1: Prepare", "...", "TM: DecideCommit"])
        assert result.verdict == "possible", result

    steps: as they are printed, `...` for any steps between, and `expect EXPR` for a condition; or
    the name of a scenario in the spec. By default all scenarios of the spec are checked.

    The other keywords are like the flags of `spectrace scenario --help`, with times in seconds and
    memory in bytes.

    Raises what `bind` does, and SpecErrors for errors in the steps.
    """
    started = perf_counter()
    arguments.check_numbers(1, max_states=max_states, max_memory=max_memory)
    limits = Limits(max_states, None, max_memory, time_limit)
    text = join_steps(steps)
    loader = choose_loader(spec, LoadOptions(instance, sizes, faults, **tla))
    # The text may be the name of a scenario of the spec, or empty for all of them. Only if that
    # gives no result is it read as steps.
    results = loader.follow_declared(text.strip(), limits)
    if not results and not text:
        hint = 'for example: spectrace scenario SPEC "A1: Act" ... "B2: Other"'
        name = spec if isinstance(spec, str | Path) else spec.name
        raise UsageError(f"{name} has no scenario, and no steps are given", hint)
    if not results:
        end = find_end(limits)
        with loading_within(limits, end):
            presenter = loader.open_presenter()
        results = [(presenter, presenter.follow(text, shorten_limits(limits, end)))]
    result = Scenarios(results, perf_counter() - started)
    result.dropped = _list_dropped(steps, text)
    return result


def _list_dropped(steps: str | Sequence[str], kept: str) -> list[str]:
    """Returns the lines that `join_steps` has dropped, but that may be meant as steps.

    These are the unindented lines that begin with a letter, in a paragraph with numbered steps,
    such as a step that the user has added to a pasted trace without a number. The trace's own
    headings are excepted.

    kept: the result of `join_steps`.
    """
    paragraphs = re.split(r"\n\s*\n", steps if isinstance(steps, str) else "\n".join(steps))
    blocks = [paragraph.split("\n") for paragraph in paragraphs]
    lines = [line for block in blocks if any(map(NUMBERED.fullmatch, block)) for line in block]
    known = {"initially", LOOP_HEADING, STUTTERING, *kept.split("\n")}
    return [line for line in lines if line[:1].isalpha() and line not in known]


def join_steps(steps: str | Sequence[str]) -> str:
    """Returns the steps as one text, with one on each line.

    If any line is numbered, the input is taken for a printed trace. Then only the numbered lines
    stay, without their numbers, and those that begin with `...` or `expect`.
    """
    text = steps if isinstance(steps, str) else "\n".join(steps)
    nonblank = [line for line in text.split("\n") if line.strip()]
    if any(NUMBERED.fullmatch(line) for line in nonblank):
        matches = [
            NUMBERED.fullmatch(line) or re.fullmatch(r"\s*((?:\.\.\.|…|expect ).*)", line)
            for line in nonblank
        ]
        nonblank = [match[1] for match in matches if match]
    return "\n".join(nonblank)
