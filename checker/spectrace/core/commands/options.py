"""Arguments and flags of several commands, and how their results are printed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import Annotated, Literal

from typer import Argument, Option

from spectrace.core.base.arguments import MAX_THREADS
from spectrace.core.base.command_result import CommandResult, StyledLine
from spectrace.core.report.output import (
    is_stdout,
    print_json,
    print_lines,
    process_seconds,
    write_output,
)
from spectrace.core.report.text import ProgressLine
from spectrace.core.spec.language.settings import parse_duration, parse_memory

Spec = Annotated[
    str, Argument(metavar="SPEC", help="A path, `-`, or the name of a shipped protocol.")
]
SpecOrModule = Annotated[
    str,
    Argument(metavar="SPEC", help="A .spec or .tla file, `-`, or a shipped protocol's name."),
]
Config = Annotated[
    str | None,
    Option("--config", metavar="FILE", help="TLA+: the configuration (default: SPEC's .cfg)."),
]
Library = Annotated[
    list[str] | None,
    Option("--library", metavar="FOLDER", help="TLA+: also look for modules here."),
]
PlusCal = Annotated[
    Literal["algorithm", "translation"] | None,
    Option("--pluscal", metavar="PART", help="TLA+: use the `algorithm` or its `translation`."),
]
AllowWrites = Annotated[bool, Option("--allow-writes", help="TLA+: let the spec write files.")]
Instance = Annotated[
    str | None,
    Option("--instance", "-i", metavar="NAME", help="The instance to use (default: the first)."),
]
Defines = Annotated[
    list[str] | None,
    Option("-D", metavar="NAME=VALUE", help="Override a sort size or a parameter."),
]
Binding = Annotated[
    str | None,
    Option(
        "--binding",
        "-b",
        metavar="FILE",
        help="Maps lines to steps (default: binding.toml beside the trace).",
    ),
]
Faults = Annotated[
    str | None,
    Option(
        "--faults",
        metavar="LIST",
        help="Add faults to the instance: crash(P) <= 1, stop(P), loss <= 2.",
    ),
]
Json = Annotated[bool, Option("--json", help="Print one JSON object instead of text.")]
Strict = Annotated[
    bool, Option("--strict", help="Exit with 20 if something was not checked, unless intended.")
]
Brief = Annotated[
    bool, Option("--brief", help="Print at most a page: verdict, step names and reason.")
]
Verbose = Annotated[
    bool, Option("--verbose", "-v", help="Also print defaults, timings and the audit's details.")
]
Output = Annotated[
    Path | None,
    Option("-o", "--output", metavar="FILE", help="Output file (default, or `-`: stdout)."),
]
Jobs = Annotated[
    int | None,
    Option(
        "--jobs",
        metavar="N",
        help="Number of parallel runs (default: one per core).",
        min=1,
        max=64,
    ),
]
Tables = Annotated[
    list[Path] | None,
    Option(
        "-o",
        "--output",
        metavar="FILE",
        help="Also write .csv, .json, .parquet, .html, .svg, .png or .pdf (`-`: csv on stdout).",
    ),
]
Html = Annotated[
    Path | None,
    Option(
        "--html",
        metavar="FILE",
        help="Also write the result as an HTML page (`-`: to stdout).",
    ),
]
Threads = Annotated[
    int, Option("--threads", metavar="N", help="Number of threads.", min=1, max=MAX_THREADS)
]
Witness = Annotated[
    str | None,
    Option(
        "--witness", metavar="NAME", help="Show a trace that reaches this `reachable` property."
    ),
]
MaxMemory = Annotated[
    str | None, Option("--max-memory", metavar="SIZE", help="Memory limit: 500M, 4G.")
]
TimeLimit = Annotated[
    str | None, Option("--time-limit", metavar="TIME", help="Stop after this time: 30s, 2m, 1h.")
]
NoDeadlock = Annotated[bool, Option("--no-deadlock", help="Do not report deadlocks.")]
Audit = Annotated[
    str | None,
    Option(
        "--audit",
        metavar="TIME",
        help="How long the reference interpreter tries to refute `holds`: 10s, `full` or `off`.",
    ),
]

Ray = Annotated[
    str | None,
    Option(
        "--ray",
        metavar="ADDRESS",
        help="Run on this Ray cluster; `local` starts one on this machine.",
    ),
]


def parse_limits(max_memory: str | None, time_limit: str | None) -> tuple[int | None, float | None]:
    """Parses --max-memory and --time-limit into bytes and seconds. Raises UsageError."""
    max_bytes = parse_memory(max_memory) if max_memory else None
    seconds = parse_duration(time_limit) if time_limit else None
    return max_bytes, seconds


def make_printer(aside: bool) -> Callable[[str], None]:
    """A function that prints a line of a spec's own output; with `aside`, on stderr."""
    return lambda line: print_lines([line], aside)


def run_and_print(
    run: Callable[[ProgressLine], CommandResult],
    json: bool,
    html: Path | None = None,
    brief: bool = False,
    verbose: bool = False,
    context: AbstractContextManager[None] | None = None,
) -> int:
    """Calls `run` in the context with a progress line, prints its result, returns the exit code."""
    is_stdout(html, json)  # rejects `--html -` with --json before the work starts
    progress = ProgressLine()
    progress.first_run()
    with context or nullcontext():
        try:
            result = run(progress)
        finally:
            progress.done()
    return print_result(result, json, html=html, brief=brief, verbose=verbose)


def print_result(
    result: CommandResult,
    json: bool,
    aside: bool = False,
    lines: Sequence[str] | None = None,
    html: Path | None = None,
    brief: bool = False,
    verbose: bool = False,
) -> int:
    """Prints a result and returns the exit code.

    aside: print on stderr, because a file is written to stdout.
    lines: printed instead of `result.lines()`.
    html: where to write the HTML page.
    """
    result.total = process_seconds()
    if html:
        aside = is_stdout(html, json) or aside
        write_output(html, result.html())
    if json and brief:
        print_json({"verdict": result.verdict, "exit": int(result.exit), "lines": result.brief()})
    elif json:
        print_json(result.data())
    else:
        if brief:
            lines = result.brief()
        elif lines is None:
            lines = result.verbose() if verbose else result.lines()
        styled = [line.styled if isinstance(line, StyledLine) else line for line in lines]
        print_lines(styled, aside, wrap=result.is_prose and not brief)
    return int(result.exit)
