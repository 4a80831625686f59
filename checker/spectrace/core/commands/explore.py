"""`spectrace explore`: run a spec step by step, in a browser or in the terminal."""

from __future__ import annotations

import os
import re
import sys
import webbrowser
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from spectrace.core.base.errors import UsageError
from spectrace.core.base.files import is_stream
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import SHARED, Flag
from spectrace.core.engines.results import Result, Trace
from spectrace.core.explorer.api import explorer
from spectrace.core.explorer.reloading import Versions
from spectrace.core.report.output import print_json, print_lines
from spectrace.core.spec.language.settings import format_size
from spectrace.core.system import IS_MACOS, IS_WINDOWS
from spectrace.core.system.shell import join_words

if TYPE_CHECKING:
    from spectrace.core.report.search import SearchReport


def _get_counterexample(result: Result) -> Trace:
    """The trace of a result. Raises UsageError if the check found no counterexample."""
    if result.trace is None:
        text = f"there is no counterexample: {result.message or result.verdict}"
        raise UsageError(text, "omit --counterexample to start in an initial state")
    return result.trace


def _explain(result: Result) -> list[str]:
    """The lines with which `check` explains its counterexample."""
    assert result.reporter
    report = cast("SearchReport", result.reporter(result))
    return [line.plain for line in report.format_explanation()]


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
    """Parses the value of `--at`, such as "0.3.1", into the numbers of the successive choices."""
    if not re.fullmatch(r"\d{1,9}(\.\d{1,9})*", text):
        raise UsageError(
            f"--at {text}: expected numbers separated by dots", "`explore` prints them: 0.3.1"
        )
    return [int(x) for x in text.split(".")]


def _format_command_line(
    name: str, spec: str, selection: dict[str, Any], changes: dict[str, Any]
) -> str:
    """The line of the command with this name, for the keywords of `selection` and `changes`."""
    flags = SHARED | {flag.parameter: flag for flag in FLAGS}
    words = ["spectrace", name, spec]
    for keyword, given in (selection | changes).items():
        if isinstance(given, dict):
            given = [f"{key}={format_size(value)}" for key, value in given.items()]
        for value in filter(None, [given] if isinstance(given, str) else given or []):
            words += [flags[keyword].spellings[0], value]
    return join_words(words)


FLAGS = [
    Flag(
        "--from FILE[:N]", "Resume from step N of a trace (ITF), or from line N of a log.", "start"
    ),
    Flag("--binding -b FILE", "The binding for a log, as in `validate`."),
    Flag("--counterexample", "Start at the end of the counterexample that `check` finds."),
    Flag("--at CHOICES", "Start after these choices, as in the page's URL."),
    Flag("--terminal", "Use the terminal (default if there is no browser)."),
    Flag("--port N", "The port of the page (default: any free port).", least=0, most=65535),
    Flag("--no-open", "Print the page's URL without opening a browser.", "opens"),
]


@derive_flags(explorer, FLAGS)
def command(
    spec: str,
    start: str | None,
    binding: str | None,
    counterexample: bool,
    terminal: bool,
    opens: bool,
    json: bool,
    at: str | None = None,
    port: int = 0,
    **selection: Any,
) -> int:
    """Run a spec step by step: choose what happens next, in a browser or in the terminal.

    The page is served to this machine only, until Ctrl-C. --json prints the state and the enabled
    steps.

    Exit codes: 0 done, 1 usage, 2 error in the spec, 10 assumption fails.
    """
    if counterexample and start:
        raise UsageError("--counterexample and --from cannot be combined")
    file: str | Trace | None = start
    step = result = None
    # `--from FILE:N` names a step, unless a file has that whole name.
    if start and not Path(start).exists() and (parts := re.fullmatch(r"(.+):(\d{1,15})", start)):
        file = parts[1]
        step = int(parts[2])
    if counterexample:
        from spectrace.core.checking.api import check  # slow to import

        file = _get_counterexample(result := check(spec, **selection))
    run = explorer(spec, start=file, step=step, binding=binding, **selection)
    if result is not None and result.verdict == "violated" and result.property:
        run._note_violation(result.property, _explain(result))
    if at:
        run.go(_parse_choices(at))
    if json:
        print_json(run.data())
        return 0
    # The steps of a trace are carried over like any others, since an edit may well forbid them.
    reopen = partial(explorer, spec, start=file, step=step, binding=binding, **selection)
    if counterexample:
        reopen = partial(reopen, start=None)
    elif start and run._files and not run._is_from_log:  # without files, no spec is run
        reopen = partial(reopen, start=None, step=None, **run._describe_instance())
    inputs = [x for x in (spec, file, binding) if isinstance(x, str)]
    is_read_once = any(x == "-" or is_stream(Path(x)) for x in inputs)
    versions = Versions(run, None if is_read_once else reopen)
    # Without a browser the terminal is used, unless `--port` or `--no-open` asks for the page.
    if terminal or (opens and not (port or _has_browser())):
        from spectrace.core.explorer.terminal import run_terminal

        run_terminal(versions, _read_line, print_lines)
        return 0
    from spectrace.core.explorer.server import ExplorerServer

    again = _format_command_line("explore", spec, selection, {"start": start, "binding": binding})
    again += " --counterexample" if counterexample else ""
    replay = None if is_read_once else partial(_format_command_line, "scenario", spec, selection)
    with ExplorerServer(versions, again, port, replay) as server:
        print_lines([server.address, "Press Ctrl-C to stop."])
        if opens:
            webbrowser.open(server.address)
        try:
            server.work()
        except KeyboardInterrupt:
            print_lines([""])
    return 0


def _read_line(prompt: str) -> str:
    """Reads a line from the user. The prompt is shown only on a terminal."""
    if sys.stdin.isatty():
        with suppress(ImportError):  # the console of Windows edits lines itself
            import readline  # noqa: F401  # enables line editing in `input`
    return input(prompt if sys.stdin.isatty() else "")
