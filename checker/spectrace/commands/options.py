"""Arguments and flags of several commands, and how their answers are printed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.base.arguments import MAX_THREADS
from spectrace.base.command_result import CommandResult, StyledLine
from spectrace.language.settings import parse_duration, parse_memory
from spectrace.report.output import (
    is_stdout,
    print_json,
    print_lines,
    process_seconds,
    write_output,
)
from spectrace.report.text import ProgressLine

Spec = Annotated[
    str, Argument(metavar="SPEC", help="A path, `-`, or the name of a shipped protocol.")
]
Instance = Annotated[
    str | None,
    Option("--instance", "-i", metavar="NAME", help="Which instance (default: the first)."),
]
Defines = Annotated[
    list[str] | None,
    Option("-D", metavar="NAME=VALUE", help="Set the size of a sort or a parameter otherwise."),
]
Faults = Annotated[
    str | None,
    Option(
        "--faults",
        metavar="LIST",
        help="More faults than the instance has: crash(P) <= 1, stop(P), loss <= 2.",
    ),
]
Json = Annotated[bool, Option("--json", help="Print one JSON object instead of text.")]
Brief = Annotated[
    bool, Option("--brief", help="At most a page: the verdict, the names of the steps, the reason.")
]
Output = Annotated[
    Path | None,
    Option("-o", "--output", metavar="FILE", help="Where to write (default, or `-`: stdout)."),
]
Jobs = Annotated[
    int | None,
    Option(
        "--jobs",
        metavar="N",
        help="How many runs at a time (default: one for each core).",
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
        help="Also write a page that shows it in a browser (`-`: to stdout).",
    ),
]
Threads = Annotated[
    int, Option("--threads", metavar="N", help="How many threads.", min=1, max=MAX_THREADS)
]
Witness = Annotated[
    str | None,
    Option("--witness", metavar="NAME", help="Show how a `reachable` property is reached."),
]
MaxMemory = Annotated[
    str | None, Option("--max-memory", metavar="SIZE", help="Stop at this much memory: 500M, 4G.")
]
TimeLimit = Annotated[
    str | None, Option("--time-limit", metavar="TIME", help="Stop after this time: 30s, 2m, 1h.")
]
NoDeadlock = Annotated[bool, Option("--no-deadlock", help="A state without successors is fine.")]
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
        help="Use the machines of this Ray cluster; `local`: several processes here.",
    ),
]


def parse_limits(max_memory: str | None, time_limit: str | None) -> tuple[int | None, float | None]:
    """The values of --max-memory and --time-limit, in bytes and seconds.  Raises Mistake."""
    return parse_memory(max_memory) if max_memory else None, parse_duration(
        time_limit
    ) if time_limit else None


def run_and_print(
    ask: Callable[[ProgressLine], CommandResult],
    json: bool,
    html: Path | None = None,
    brief: bool = False,
) -> int:
    """Calls a library function with a progress line, prints its answer, and returns the exit
    code.
    """
    is_stdout(html, json)  # rejects `--html -` with --json before the work starts
    ticker = ProgressLine()
    ticker.first_run()
    try:
        answer = ask(ticker)
    finally:
        ticker.done()
    return print_result(answer, json, html=html, brief=brief)


def print_result(
    answer: CommandResult,
    json: bool,
    aside: bool = False,
    lines: Sequence[str] | None = None,
    html: Path | None = None,
    brief: bool = False,
) -> int:
    """Prints an answer and returns the exit code.

    aside: print on stderr, because stdout gets a file.  lines: printed instead of `answer.lines()`.
    html: where to write the page.
    """
    answer.total = process_seconds()
    if html:
        aside = is_stdout(html, json) or aside
        write_output(html, answer.html())
    if json:
        print_json(
            {"verdict": answer.verdict, "exit": int(answer.exit), "lines": answer.brief()}
            if brief
            else answer.data()
        )
    else:
        shown = answer.brief() if brief else answer.lines() if lines is None else lines
        print_lines(
            [line.styled if isinstance(line, StyledLine) else line for line in shown], aside
        )
    return int(answer.exit)
