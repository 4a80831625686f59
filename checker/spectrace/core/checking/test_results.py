"""`spectrace test`: checks every instance of specs against what it expects.

An instance may say `expect holds` or `expect violates NAME`. testing.py checks each and returns a
`Case`. This module has the library function, and turns these outcomes into a table, JSON and an
exit code.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from spectrace.core.base import arguments, spec_files
from spectrace.core.base.command_result import JudgedResult, to_lines
from spectrace.core.base.escaping import one_line
from spectrace.core.base.exits import Exit
from spectrace.core.base.not_checked import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    format_declarations,
    format_not_checked,
    list_blocking,
)
from spectrace.core.base.styled_text import Text
from spectrace.core.checking import ci_reports
from spectrace.core.checking.cases import Case
from spectrace.core.checking.loading import LoadOptions, PlusCalChoice
from spectrace.core.checking.testing import run_cases
from spectrace.core.checking.untested import describe_unmatched
from spectrace.core.engines.results import Limits, Progress
from spectrace.core.report.account import drop_named_states
from spectrace.core.report.text import BAD, DIM, DOUBT, GOOD, format_count
from spectrace.core.system.clocks import perf_counter

COLOURS = {"ok": GOOD, "FAIL": BAD, "unknown": DOUBT}
NOTHING_TESTED = NotChecked(
    Unchecked.CONFIGURATION,
    "any",
    "no instance was tested",
    "add --slow",
    Weight.GAP,
    Cause.NOTHING_STATED,
)


class Tests(JudgedResult):
    """The expected and the actual result of each instance.

    verdict: "as_expected", "unexpected", "unknown" (a limit or a gap) or "interrupted".
    others: the files in the given folders that end in `.spec` but belong to other programs.
    unmatched: the configurations there without a module, and the models without a configuration.
    """

    __test__ = False  # keeps pytest from collecting this class

    def __init__(
        self,
        cases: Sequence[Case],
        others: Sequence[str] = (),
        seconds: float = 0.0,
        unmatched: Sequence[str] = (),
    ) -> None:
        self.cases = list(cases)
        self.others = list(others)
        self.unmatched = list(unmatched)
        self.total = seconds

    def _count(self, status: str) -> int:
        return sum(c.status == status for c in self.cases)

    @property
    def provisional(self) -> str:  # type: ignore[override]
        if any(c.interrupted for c in self.cases):
            return "interrupted"
        if self._count("FAIL"):
            return "unexpected"
        return "unknown" if self._count("unknown") else "as_expected"

    @property
    def verdict_exit(self) -> int:
        if any(case.refuted for case in self.cases):
            return Exit.DISAGREE
        if any(case.has_crashed for case in self.cases):
            return Exit.BUG
        codes = {"interrupted": Exit.INTERRUPTED, "unexpected": Exit.USAGE, "unknown": Exit.UNKNOWN}
        return codes.get(self.provisional, Exit.OK)

    @property
    def not_checked(self) -> list[NotChecked]:
        slow = [
            NotChecked(
                Unchecked.CONFIGURATION,
                case.title,
                "it is marked slow",
                "add --slow",
                Weight.INTENDED,
                Cause.SWITCHED_OFF,
            )
            for case in self.cases
            if case.status == "skipped" and case.instance
        ]
        entries = [entry for case in self.cases for entry in case.not_checked]
        entries += [*slow, *self._list_unmatched()]
        return entries if self._count("skipped") < len(self.cases) else [*entries, NOTHING_TESTED]

    def _list_unmatched(self) -> list[NotChecked]:
        return [entry for file in self.unmatched for entry in describe_unmatched(file).not_checked]

    def lines(self) -> list[str]:
        return self._format(verbose=False)

    def verbose(self) -> list[str]:
        return self._format(verbose=True)

    def _format(self, verbose: bool) -> list[str]:
        rows = [line for case in self.cases for line in format_case(case, verbose)]
        return to_lines(rows + self.summary())

    def summary(self) -> list[Text]:
        counts = [
            Text(f"{n} {status}", COLOURS.get(status, DIM))
            for status in ("ok", "FAIL", "unknown", "skipped")
            if (n := self._count(status))
        ]
        lines = [Text("")]
        if self.others:
            files = format_count(len(self.others), "file")
            verb = "does" if len(self.others) == 1 else "do"
            example = one_line(self.others[0])
            lines.append(
                Text(f"left out: {files} that {verb} not have a line `protocol`, such as {example}")
            )
        lines += map(Text, format_not_checked(self._list_unmatched(), verbose=True))
        lines += map(Text, format_not_checked(x for x in self.not_checked if x is NOTHING_TESTED))
        lines.append(Text(", ").join([*counts, Text(f"{self.total:.1f} s")]))
        for case in self._list_reported() if self.exit == Exit.UNKNOWN else ():
            if not case.problems or list_blocking(case.not_checked):
                blocking = list_blocking(case.not_checked, self.strict)
                lines += map(Text, format_declarations(blocking, case.title))
        return lines

    def data(self) -> dict[str, Any]:
        return {
            "verdict": self.verdict,
            "ok": not self.exit,
            "instances": [case.data() for case in self.cases],
            "not_checked": self.not_checked_data(),
            "left_out": self.others,
            "unmatched": self.unmatched,
            "seconds": self.total,
        }

    def _list_reported(self) -> list[Case]:
        """The cases, and one for each configuration that has no module."""
        return [*self.cases, *map(describe_unmatched, self.unmatched)]

    def junit(self) -> str:
        """The text of a JUnit report."""
        return ci_reports.junit(self._list_reported(), self.strict)

    def sarif(self) -> str:
        """The text of a SARIF log."""
        return ci_reports.sarif(self._list_reported(), self.strict)

    def github(self) -> str:
        """The annotations for GitHub, which a workflow prints."""
        return ci_reports.github(self._list_reported(), self.strict)


@arguments.validate_arguments
def test(
    specs: str | Path | Sequence[str | Path] = (),
    *,
    slow: bool = False,
    threads: int = 1,
    max_memory: int | None = None,
    time_limit: float | None = None,
    ray: str | None = None,
    progress: Callable[[Progress], None] | None = None,
    pluscal: PlusCalChoice | None = None,
    strict: bool = False,
    on_case: Callable[[Case], None] | None = None,
) -> Tests:
    """Checks every instance of specs against what it expects.

        tests = spectrace.test("two_phase_commit")
        assert tests.verdict == "as_expected", tests

    - specs: Files, folders and names of shipped protocols; by default the current folder.
    - max_memory, time_limit: Limits for each instance, in bytes and seconds.
    - ray: The address of a Ray cluster that checks several instances at a time, or "local".
    - progress: As for `check`.
    - on_case: Called with the outcome of each instance, as soon as there is one.

    The other keywords are like the flags of `spectrace test --help`.

    The result's `junit()`, `sarif()` and `github()` return the reports for CI. Raises UsageError
    if a file is missing; a spec with errors is a failing case.
    """
    started = perf_counter()
    names = arguments.validate_paths(specs=specs) if specs else []
    arguments.check_numbers(1, arguments.MAX_THREADS, threads=threads)
    arguments.check_numbers(0, max_memory=max_memory)
    limits = Limits(
        None, None, max_memory, arguments.validate_seconds(over=True, time_limit=time_limit)
    )
    selection = spec_files.specs_to_test(names)
    cases = []
    loading = LoadOptions(pluscal=pluscal)
    for case in run_cases(selection.specs, slow, threads, progress, limits, ray, loading):
        cases.append(case)
        if on_case:
            on_case(case)
        if case.interrupted:
            break
    tests = Tests(cases, selection.others, unmatched=selection.unmatched)
    tests.total = perf_counter() - started
    return tests


setattr(test, "__test__", False)  # else pytest runs it in files that import it


def format_case(case: Case, verbose: bool = False) -> list[Text]:
    """The table row of a case, followed by its scope, or by its problems and counterexample."""
    is_skipped = case.status == "skipped"
    row = Text.assemble(
        (f"{case.status:<8}", COLOURS.get(case.status, DIM)),
        f"{one_line(case.title):<34}",
        f"{case.seconds:8.2f} s" if verbose else "",
        f"  {case.found}" if case.found else "",
        (f"  {'slow' if is_skipped and case.instance else _format_counts(case)}", DIM),
    )
    row = row.rstrip()
    details = [one_line(problem) for problem in case.problems]
    if case.found == "holds" and (scope := _format_scope(case)):
        details.insert(0, scope)
    entries = case.not_checked if verbose else drop_named_states(case.not_checked)
    details += format_not_checked(entries, verbose=verbose)
    if case.status == "FAIL" and case.file and case.line and not case.diagnostics:
        details.append(f"--> {one_line(case.file)}:{case.line}")
    if case.counterexample:
        details += ["", *case.counterexample, ""]
    return [row, *(Text(f"        {line}".rstrip()) for line in details)]


def _format_counts(case: Case) -> str:
    parts = []
    if case.states:
        parts.append(format_count(case.states, "state"))
    if case.orbits is not None:
        count = f"{case.orbits:,}" if case.states else format_count(case.orbits, "state")
        parts.append(f"{count} up to symmetry")
    return ", ".join(parts)


def _format_scope(case: Case) -> str:
    """The faults, bound and view under which an instance holds."""
    parts = []
    if case.faults:
        parts.append(f"under {', '.join(case.faults)}")
    if case.bound:
        parts.append(f"within the bound {case.bound}")
    if case.view:
        parts.append(f"with the view {case.view}")
    return ", ".join(parts)
