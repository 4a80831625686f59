"""The result of `spectrace simulate`: its text, its JSON, and its walks as traces or ITF files.

It reuses the report of `check` to show a counterexample. But walks prove nothing, so without a
failure the verdict is "nothing_found" and never "holds".
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, overload

import msgspec

from spectrace.core.base import arguments
from spectrace.core.base.command_result import JudgedResult, to_lines
from spectrace.core.base.exits import Exit
from spectrace.core.base.files import is_stream
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.outputs import check_output
from spectrace.core.base.spec_files import write
from spectrace.core.base.stops import format_bugs
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import Result, Trace, Verdict
from spectrace.core.report import text as report
from spectrace.core.report.search import SearchReport
from spectrace.core.report.text.swarm import describe_coverage, swarm_data
from spectrace.core.report.text.verdicts import name_stop_cause

# The JSON keys that are the same as for `check`.
SHARED_KEYS = (
    "spec",
    "file",
    "instance",
    "sizes",
    "property",
    "message",
    "place",
    "fired",
    "witnesses",
    "bound",
    "faults",
    "assumptions",
    "trace",
    "reason",
    "stopped_by",
    "not_checked",
    "internal_errors",
)


class Walks(Sequence[Trace]):
    """A lazy sequence of traces: each is built on access."""

    def __init__(self, number: int, build: Callable[[int], Trace]) -> None:
        self._number = number
        self._build = build

    def __len__(self) -> int:
        return self._number

    @overload
    def __getitem__(self, at: int) -> Trace: ...
    @overload
    def __getitem__(self, at: slice) -> list[Trace]: ...
    def __getitem__(self, at: int | slice) -> Trace | list[Trace]:
        chosen = range(self._number)[at]
        return self._build(chosen) if isinstance(chosen, int) else [self._build(n) for n in chosen]

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Sequence) and list(self) == list(other)

    __hash__ = None  # type: ignore[assignment]

    def __add__(self, other: Sequence[Trace]) -> list[Trace]:
        return [*self, *other]

    def __radd__(self, other: Sequence[Trace]) -> list[Trace]:
        return [*other, *self]

    def __reduce__(self) -> tuple[Any, ...]:
        """Copies and pickles as a plain list."""
        return list, (list(self),)


@dataclass
class Simulation(JudgedResult):
    """The result of random walks.

    result: has the trace of the failing walk, or else the verdict "unknown". Its text, data and
        exit code are those of the simulation.
    traces: all walks, up to the failing one. Each is built on access. A swarm keeps only the
        counterexample, or else one long walk.
    """

    seed: int
    result: Result
    traces: Sequence[Trace] = field(repr=False)
    report: SearchReport = field(kw_only=True, repr=False)
    files: list[str] = field(default_factory=list)
    is_prose = True

    @property
    def trace(self) -> Trace | None:
        """The failing walk, if there is one."""
        return self.result.trace

    @property
    def walks(self) -> int:
        """The number of walks."""
        return self.result.swarm.walks if self.result.swarm else len(self.traces)

    @property
    def steps(self) -> int:
        """The steps of all walks."""
        return self.result.transitions

    @property
    def provisional(self) -> str:  # type: ignore[override]
        """The verdict of the failing walk, or "nothing_found"."""
        return self.result.verdict.value if self.wrong else "nothing_found"

    @property
    def wrong(self) -> bool:
        return self.result.verdict is not Verdict.UNKNOWN

    @property
    def verdict_exit(self) -> int:
        if self.result.internal_errors:
            return Exit.BUG
        if self.wrong or self.result.stopped_by or self.result.message:
            return self.report.verdict_exit
        return 0

    @property
    def not_checked(self) -> list[NotChecked]:
        return self.report.not_checked

    def lines(self) -> list[str]:
        return self._format(verbose=False)

    def verbose(self) -> list[str]:
        return self._format(verbose=True)

    def _format(self, verbose: bool) -> list[str]:
        result = self.result
        files = self.files
        summary = (
            f"{report.format_count(self.walks, 'swarm walk' if result.swarm else 'random walk')}, "
            f"{report.format_count(self.steps, 'step')}, seed {self.seed}"
        )
        coverage = report.join_lines(describe_coverage(result, verbose), verbose or self.wrong)
        if self.wrong:
            headline = report.format_walk_failure(result)
            details = [summary, *coverage]
        else:
            headline = Text.assemble(("no violation", report.DOUBT), f" in {summary} (not a proof)")
            if gaps := self.describe_gaps():
                headline = Text.assemble(("unknown:", report.DOUBT), f" {gaps}, in {summary}")
            details = [*self.report.describe_walks(verbose), *coverage]
            if result.stopped_by:
                cause = name_stop_cause(result.stopped_by)
                details.insert(0, f"stopped by {cause} before all walks were done")
            if result.message:
                details.append(result.message)
        if result.advice:
            details.append(result.advice)
        if verbose:
            details.append(f"{report.format_seconds(self.total)}, {result.engine} engine")
        why = self.report.why()
        details += format_bugs(result.internal_errors)
        lines = self.report.format_heading(headline, verbose)
        lines += [Text(f"  {line}") for line in details]
        lines += [Text(f"  {line}") for line in self.format_not_checked(verbose)]
        if self.is_clean_pass and not verbose:
            lines = report.fit_pass(lines)
        lines += self.report.format_warnings()
        if files:
            last = f" … {files[-1]}" if len(files) > 1 else ""
            lines.append(Text(f"  wrote {files[0]}{last}"))
        if result.trace is not None:
            lines += [Text(""), *self.report.behaviour()]
        return to_lines(lines + why + self.report.format_footer())

    def data(self) -> dict[str, Any]:
        common = self.report.data()
        return {
            "verdict": self.verdict,
            **{k: common[k] for k in SHARED_KEYS},
            **{k: common[k] for k in ("pluscal", "caveat") if k in common},
            "seed": self.seed,
            "traces": self.walks,
            "steps": self.steps,
            "depth": self.result.depth,
            "swarm": swarm_data(self.result.swarm),
            "files": self.files,
            "seconds": self.total,
        }

    def draw(self, form: str = "html") -> str:
        from spectrace.core.report.diagrams.formats import render_diagram

        # The report's headline is that of an exhaustive search, which a walk is not.
        diagram = self.report.picture()
        diagram.claim = str(self.lines()[1])
        diagram.facts = [self.report.format_sizes()]
        diagram.why = diagram.why if diagram.wrong else []
        return render_diagram(diagram, form, self)

    def pictured(self) -> bool:
        return self.report.pictured()

    @arguments.validate_arguments
    def save(self, output: str | Path) -> list[str]:
        """Writes the walk with a violation, or else all walks, as ITF files.

        Returns their names.
        """
        output = Path(output)
        trace = self.result.trace
        selected = [trace] if trace is not None else self.traces
        is_single = len(selected) == 1 or is_stream(output)
        files = [
            output if is_single else _add_number(output, n) for n in range(1, len(selected) + 1)
        ]
        for file in files:  # all are written, or none
            check_output(file, OutputKind.TRACE)
        for file, trace in zip(files, selected, strict=True):
            write(file, self._format_itf(trace), OutputKind.TRACE)
        return [str(f) for f in files]

    def _format_itf(self, trace: Trace) -> str:
        result = self.result
        description = f"a random walk, seed {self.seed}"
        if trace is result.trace:
            description += f": {result.verdict.value} {result.property or result.message}".rstrip()
        data = self.report.itf(trace, description)
        return msgspec.json.format(msgspec.json.encode(data), indent=1).decode() + "\n"


def check_walk_files(output: Path, count: int | None) -> None:
    """Raises UsageError if `save` may be refused for this many walks, or for None for any."""
    check_output(output, OutputKind.TRACE)
    for path in sorted(output.parent.glob("*-[0-9]*")) if count != 1 else ():
        number = path.name.partition(".")[0].rpartition("-")[2]
        is_wanted = number.isdecimal() and 0 < int(number) <= (count or int(number))
        if is_wanted and path == _add_number(output, int(number)):
            check_output(path, OutputKind.TRACE)


def _add_number(path: Path, n: int) -> Path:
    """`walk.itf.json` → `walk-3.itf.json`"""
    stem, dot, end = path.name.partition(".")
    # `write` reports that this is a folder
    return path.with_name(f"{stem}-{n}{dot}{end}") if path.name else path
