"""`spectrace explore`: run a spec step by step, in a browser or in the terminal."""

from __future__ import annotations

import os
import re
import sys
import webbrowser
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Any

from typer import Option

from spectrace.core.base.errors import UsageError
from spectrace.core.commands import options
from spectrace.core.engines.results import Result, Trace
from spectrace.core.explorer.api import explorer
from spectrace.core.report.output import print_json, print_lines
from spectrace.core.spec.language.settings import parse_definitions
from spectrace.core.system import IS_MACOS, IS_WINDOWS
from spectrace.core.system.shell import join_words


def _get_counterexample(result: Result) -> Trace:
    """Raises UsageError if the check found none."""
    if result.trace is None:
        text = f"there is no counterexample: {result.message or result.verdict}"
        raise UsageError(text, "omit --counterexample to start in an initial state")
    return result.trace


def _has_browser() -> bool:
    """Whether there is a browser that the user would see."""
    has_display = (
        IS_MACOS
        or IS_WINDOWS
        or os.environ.get("DISPLAY")
        or os.environ.get("WAYLAND_DISPLAY")
        or os.environ.get("BROWSER")
    )
    if not has_display or os.environ.get("SSH_CONNECTION"):
        return False
    try:
        webbrowser.get()
    except webbrowser.Error:
        return False
    return True


def _parse_choices(text: str) -> list[int]:
    if not re.fullmatch(r"\d{1,9}(\.\d{1,9})*", text):
        raise UsageError(
            f"--at {text}: expected numbers separated by dots", "`explore` prints them: 0.3.1"
        )
    return [int(x) for x in text.split(".")]


def _format_command_line(spec: str, flags: Sequence[tuple[str, str | list[str] | None]]) -> str:
    """The command line that starts this exploration again."""
    words = ["spectrace", "explore", spec]
    for flag, given in flags:
        values = [given] if isinstance(given, str) else given or []
        for value in filter(None, values):
            words += [flag, value]
    return join_words(words)


def command(
    spec: options.SpecOrModule,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    config: options.Config = None,
    library: options.Library = None,
    pluscal: options.PlusCal = None,
    start: Annotated[
        str | None,
        Option(
            "--from",
            metavar="FILE[:N]",
            help="Resume from step N of a trace (ITF), or from line N of a log.",
        ),
    ] = None,
    binding: Annotated[
        str | None,
        Option("--binding", "-b", metavar="FILE", help="The binding for a log, as in `validate`."),
    ] = None,
    counterexample: Annotated[
        bool,
        Option(
            "--counterexample", help="Start at the end of the counterexample that `check` finds."
        ),
    ] = False,
    at: Annotated[
        str | None,
        Option("--at", metavar="CHOICES", help="Start after these choices, as in the page's URL."),
    ] = None,
    terminal: Annotated[
        bool, Option("--terminal", help="Use the terminal (default if there is no browser).")
    ] = False,
    port: Annotated[
        int,
        Option(
            "--port",
            metavar="N",
            help="The port of the page (default: any free port).",
            min=0,
            max=65535,
        ),
    ] = 0,
    no_open: Annotated[
        bool, Option("--no-open", help="Print the page's URL without opening a browser.")
    ] = False,
    json: options.Json = False,
) -> int:
    """Run a spec step by step: choose what happens next, in a browser or in the terminal.

    The page is served to this machine only, until Ctrl-C. --json prints the state and the enabled
    steps.
    """
    if counterexample and start:
        raise UsageError("--counterexample and --from cannot be combined")
    file: str | Trace | None = start
    step = None
    if start and not Path(start).exists() and (parts := re.fullmatch(r"(.+):(\d{1,15})", start)):
        file = parts[1]
        step = int(parts[2])
    sizes = parse_definitions(define or ())
    selection: dict[str, Any] = {
        "faults": faults or "",
        "config": config,
        "library": library or (),
        "pluscal": pluscal,
    }
    if counterexample:
        from spectrace.core.checking.api import check  # slow to import

        file = _get_counterexample(check(spec, instance, sizes, **selection))
    run = explorer(spec, instance, sizes, start=file, step=step, binding=binding, **selection)
    if at:
        run.go(_parse_choices(at))
    if json:
        print_json(run.data())
        return 0
    if terminal or not (no_open or port or _has_browser()):
        from spectrace.core.explorer.terminal import run_terminal

        run_terminal(run, _read_line, print_lines)
        return 0
    from spectrace.core.explorer.server import ExplorerServer

    flags = [
        ("-i", instance),
        ("-D", define),
        ("--faults", faults),
        ("--config", config),
        ("--library", library),
        ("--pluscal", pluscal),
        ("--from", start),
        ("--binding", binding),
    ]
    with ExplorerServer(run, _format_command_line(spec, flags), port) as server:
        print_lines([server.address, "Press Ctrl-C to stop."])
        if not no_open:
            webbrowser.open(server.address)
        try:
            server.work()
        except KeyboardInterrupt:
            print_lines([""])
    return 0


def _read_line(prompt: str) -> str:
    """A line that the user types."""
    if sys.stdin.isatty():
        with suppress(ImportError):  # the console of Windows edits lines itself
            import readline  # noqa: F401  # enables line editing in `input`
    return input(prompt if sys.stdin.isatty() else "")
