"""`spectrace explore`: run a spec step by step, in a browser or in the terminal."""

from __future__ import annotations

import os
import re
import shlex
import sys
import webbrowser
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

from typer import Option

from spectrace.base.errors import UsageError
from spectrace.checking.api import check
from spectrace.commands import options
from spectrace.engines.results import Trace
from spectrace.language.settings import parse_definitions
from spectrace.report.output import print_json, print_lines
from spectrace.tools.explorer.api import explorer

if TYPE_CHECKING:
    pass


def _counterexample(
    spec: str, instance: str | None, define: list[str] | None, faults: str | None
) -> Trace:
    """The behaviour that `check` finds.  Raises UsageError if there is none."""
    result = check(spec, instance, parse_definitions(define or ()), faults=faults or "")
    if result.trace is None:
        text = f"there is no counterexample: {result.message or result.verdict}"
        raise UsageError(text, "without --counterexample it begins at the start")
    return result.trace


def _has_browser() -> bool:
    """Is there a browser that the user would see?"""
    seen = (
        sys.platform == "darwin"
        or os.environ.get("DISPLAY")
        or os.environ.get("WAYLAND_DISPLAY")
        or os.environ.get("BROWSER")
    )
    if not seen or os.environ.get("SSH_CONNECTION"):
        return False
    try:
        webbrowser.get()
    except webbrowser.Error:
        return False
    return True


def _choices(text: str) -> list[int]:
    if not re.fullmatch(r"\d{1,9}(\.\d{1,9})*", text):
        raise UsageError(
            f"--at {text}: it takes numbers with dots between them", "`explore` prints them: 0.3.1"
        )
    return [int(x) for x in text.split(".")]


def _command_line(spec: str, given: Sequence[tuple[str, Any]]) -> str:
    """The command line that starts this exploration again."""
    flags = [
        x
        for flag, value in given
        if value
        for v in ([value] if isinstance(value, str) else value)
        for x in (flag, v)
    ]
    return shlex.join(["spectrace", "explore", spec, *flags])


# ── on the command line ──


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    start: Annotated[
        str | None,
        Option(
            "--from",
            metavar="FILE[:N]",
            help="Go on from step N of a trace (ITF), or from line N of a log.",
        ),
    ] = None,
    binding: Annotated[
        str | None,
        Option(
            "--binding",
            "-b",
            metavar="FILE",
            help="For a log: how lines and spec meet, as in `validate`.",
        ),
    ] = None,
    counterexample: Annotated[
        bool,
        Option(
            "--counterexample", help="Begin at the end of the counterexample that `check` finds."
        ),
    ] = False,
    at: Annotated[
        str | None,
        Option("--at", metavar="CHOICES", help="Begin where these choices lead, as in a link."),
    ] = None,
    terminal: Annotated[
        bool, Option("--terminal", help="In this terminal (default: if there is no browser).")
    ] = False,
    port: Annotated[
        int,
        Option(
            "--port",
            metavar="N",
            help="Where the page is served (default: any free port).",
            min=0,
            max=65535,
        ),
    ] = 0,
    no_open: Annotated[
        bool, Option("--no-open", help="Print the address of the page, and open no browser.")
    ] = False,
    json: options.Json = False,
) -> int:
    """Run a spec step by step: choose what happens next, in a browser or in the terminal.

    The page is served to this machine only, until Ctrl-C. With --json the state is printed, with
    what can happen next.
    """
    if counterexample and start:
        raise UsageError("--counterexample and --from both say where to begin")
    file: str | Trace | None = start
    step = None
    if start and not Path(start).exists() and (parts := re.fullmatch(r"(.+):(\d{1,15})", start)):
        file = parts[1]
        step = int(parts[2])
    if counterexample:
        file = _counterexample(spec, instance, define, faults)
    run = explorer(
        spec,
        instance,
        parse_definitions(define or ()),
        start=file,
        step=step,
        binding=binding,
        faults=faults or "",
    )
    if at:
        run.go(_choices(at))
    if json:
        print_json(run.data())
        return 0
    if terminal or not (no_open or port or _has_browser()):
        from spectrace.tools.explorer.terminal import run_terminal

        run_terminal(run, _read, print_lines)
        return 0
    from spectrace.tools.explorer.server import ExplorerServer

    given = [
        ("-i", instance),
        ("-D", define),
        ("--faults", faults),
        ("--from", start),
        ("--binding", binding),
    ]
    with ExplorerServer(run, _command_line(spec, given), port) as server:
        print_lines([server.address, "Ctrl-C ends it."])
        if not no_open:
            webbrowser.open(server.address)
        try:
            server.work()
        except KeyboardInterrupt:
            print_lines([""])
    return 0


def _read(prompt: str) -> str:
    """A line that the user types."""
    if sys.stdin.isatty():
        import readline  # noqa: F401  # enables line editing in `input`
    return input(prompt if sys.stdin.isatty() else "")
