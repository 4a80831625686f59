"""`spectrace test`: checks every instance of specs against what it expects."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from rich.text import Text

from spectrace.base import arguments, spec_files
from spectrace.base.command_result import CommandResult, to_lines
from spectrace.base.exits import Exit
from spectrace.checking import ci_reports
from spectrace.checking.testing import Case, run_cases
from spectrace.engines.results import Limits, Progress
from spectrace.report.text import format_count

COLOURS = {"ok": "bold green", "FAIL": "bold red", "unknown": "bold yellow"}


class Tests(CommandResult):
    """The instances of specs, each with what it expects and what was found.

    verdict: "as_expected", "unexpected", "unknown" (a limit came before a verdict) or
    "interrupted". others: files in given folders that end in `.spec`, but belong to other
    programs.
    """

    __test__ = False  # keeps pytest from collecting this class

    def __init__(
        self, found: Sequence[Case], others: Sequence[str] = (), seconds: float = 0.0
    ) -> None:
        self.cases = list(found)
        self.others = list(others)
        self.total = seconds

    def _count(self, status: str) -> int:
        return sum(c.status == status for c in self.cases)

    @property
    def verdict(self) -> str:  # type: ignore[override]
        if any(c.interrupted for c in self.cases):
            return "interrupted"
        return (
            "unexpected"
            if self._count("FAIL")
            else "unknown"
            if self._count("unknown")
            else "as_expected"
        )

    @property
    def exit(self) -> int:
        if any(case.refuted for case in self.cases):
            return Exit.DISAGREE
        codes = {"interrupted": Exit.INTERRUPTED, "unexpected": Exit.USAGE, "unknown": Exit.UNKNOWN}
        return codes.get(self.verdict, Exit.OK)

    def lines(self) -> list[str]:
        return to_lines([line for c in self.cases for line in format_case(c)] + self.summary())

    def summary(self) -> list[Text]:
        counts = [
            f"{n} {status}"
            for status in ("ok", "FAIL", "unknown", "skipped")
            if (n := self._count(status))
        ]
        n = len(self.others)
        said = (
            f"left out: {format_count(n, 'file')} that do{'es' * (n == 1)} not begin with "
            "`protocol`, such as"
            if n
            else ""
        )
        left = [Text(f"{said} {ci_reports.one_line(self.others[0])}")] if n else []
        return [Text(""), *left, Text(", ".join(counts) + f", {self.total:.1f} s")]

    def data(self) -> dict[str, Any]:
        told = [c.data() for c in self.cases]
        return {
            "verdict": self.verdict,
            "ok": not self.exit,
            "instances": told,
            "left_out": self.others,
            "seconds": self.total,
        }

    def junit(self) -> str:
        """The text of a JUnit report."""
        return ci_reports.junit(self.cases)

    def sarif(self) -> str:
        """The text of a SARIF log."""
        return ci_reports.sarif(self.cases)

    def github(self) -> str:
        """The annotations for GitHub, which a workflow prints."""
        return ci_reports.github(self.cases)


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
) -> Tests:
    """Checks every instance of specs against what it expects.

        tests = spectrace.test("two_phase_commit")
        assert tests.verdict == "as_expected", tests

    specs: files, names of shipped protocols, and folders, whose specs are tested; by default all
    shipped protocols. slow: also the instances that are marked slow. The limits apply to each
    instance separately. ray: the address of a Ray cluster that checks several at a time, or
    "local". `junit()`, `sarif()` and `github()` of the result are the reports for CI, as text.
    Raises UsageError if there is no such file; a spec with errors is a case that fails.
    """
    started = time.perf_counter()
    names = arguments.validate_paths(specs=specs) if specs else []
    arguments.check_numbers(1, arguments.MAX_THREADS, threads=threads)
    arguments.check_numbers(0, max_memory=max_memory)
    limits = Limits(
        None, None, max_memory, arguments.validate_seconds(over=True, time_limit=time_limit)
    )
    selection = spec_files.specs_to_test(names)
    done = list[Case]()
    for case in run_cases(selection.specs, slow, threads, progress, limits, ray):
        done.append(case)
        if case.interrupted:
            break
    return Tests(done, selection.others, time.perf_counter() - started)


setattr(test, "__test__", False)  # else pytest runs it in files that import it


def format_case(case: Case) -> list[Text]:
    """The table row of a case, followed by its problems and counterexample."""
    size = (
        f"{case.states:,} states"
        if case.states
        else f"{case.orbits:,} orbits"
        if case.orbits is not None
        else ""
    )
    if case.states and case.orbits is not None:
        size += f", {case.orbits:,} orbits"
    given = [f"under {', '.join(case.faults)}"] if case.faults else []
    given += (
        [f"within the bound {case.bound}" + (f", which cut {case.cut:,}" if case.cut else "")]
        if case.bound
        else []
    )
    given += [f"with the view {case.view}"] if case.view else []
    took = f"{case.seconds:8.2f} s" if case.status != "skipped" else "      slow"
    actual = case.found or (case.expected if case.status == "skipped" else "")
    row = Text.assemble(
        (f"{case.status:<8}", COLOURS.get(case.status, "dim")),
        f"{ci_reports.one_line(case.title):<36}",
        took,
        f"  {actual}",
        (f"  {size}" if size else "", "dim"),
        ("  " + ", ".join(given) if given and case.found == "holds" else "", "dim"),
    )
    lines = [
        *map(ci_reports.one_line, case.problems),
        *([""] if case.counterexample else []),
        *case.counterexample,
    ]
    return [
        row,
        *(Text(f"        {line}") for line in lines),
        *([Text("")] if case.counterexample else []),
    ]
