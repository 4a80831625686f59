"""The library function `tlc`, which stands in for TLC, and which `spectrace tlc` calls too.

It reads TLC's arguments, runs a search or a simulation, and turns every outcome, errors and
interrupts included, into TLC's messages and exit codes.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.base.arguments import validate_arguments
from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.errors import Error, UsageError
from spectrace.core.base.exits import VERDICTS, Exit, StopCause
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.not_checked import NotChecked, list_blocking
from spectrace.core.base.outputs import guard_outputs
from spectrace.core.base.version import __version__
from spectrace.tlc_cli.flags import Settings, parse_arguments
from spectrace.tlc_cli.messages import Code, MessageWriter, format_duration, format_now
from spectrace.tlc_cli.output_files import check_trace_files, open_user_file

if TYPE_CHECKING:
    from spectrace.core.engines.results import Result

VERSION = f"TLC2 Version spectrace {__version__} (this is spectrace, in the place of TLC)"
USAGE = "Usage: spectrace tlc [-option] inputfile; `spectrace docs tlc` lists the options."


@dataclass
class TlcResult(CommandResult):
    """The result of `tlc`. TLC's exit code may be 0 although the verdict is not "holds"."""

    status: int
    output: list[str]
    verdict: str = "error"
    """As for `check` or `simulate`, "ok" after a translation, or "error"."""
    result: Result | None = None
    """That of the search or of the walks."""
    omissions: list[NotChecked] = field(default_factory=list, repr=False)

    @property
    def not_checked(self) -> list[NotChecked]:
        return self.omissions

    @property
    def verdict_exit(self) -> int:
        return int(self.status)

    @property
    def blocking(self) -> list[NotChecked]:
        """TLC has the same gaps and exits with 0, unless it can check a property that we cannot."""
        is_undecided = self.result is not None and self.result.stopped_by == StopCause.EFFECTS
        return super().blocking if self.strict or is_undecided else []

    def __bool__(self) -> bool:
        """Unlike TLC's exit code, this is false for a violation under `-continue`, and a gap."""
        return super().__bool__() and VERDICTS.get(self.verdict, Exit.OK) == Exit.OK

    def lines(self) -> list[str]:
        return [line for text in self.output for line in text.split("\n")]

    def data(self) -> dict[str, Any]:
        return {
            "verdict": str(self.verdict),
            "exit": self.exit,
            "lines": self.lines(),
            "not_checked": self.not_checked_data(),
        }


@validate_arguments
def tlc(
    arguments: Sequence[str | Path],
    *,
    translate: bool = False,
    parse: bool = False,
    echo: Callable[[str], None] | None = None,
    strict: bool = False,
) -> TlcResult:
    """Does what TLC does with a command line.

        run = spectrace.tlc(["-workers", "auto", "-config", "Small.cfg", "Lock"])
        assert run.exit == 0 and "No error has been found" in str(run)

    - arguments: The words after `tlc2.TLC`, and any options of the JVM.
    - translate: Do what `pcal.trans` does with the arguments.
    - parse: Do what `tla2sany.SANY` does with them.
    - echo: Gets each message as soon as there is one, and the result then has no text.

    As with TLC, errors are messages and exit codes, not exceptions. A spec may write files below
    its own folder and the current one, and with `--allow-writes` anywhere.
    """
    started = time.monotonic()
    words = [str(word) for word in arguments]
    run = TlcResult(Exit.USAGE, [])
    emit = echo or run.output.append
    if translate and parse:
        raise UsageError("--translate and --parse cannot be combined", "run one after the other")
    if parse:
        from spectrace.tlc_cli.sany import run_parser

        run.status, is_valid = run_parser(words, emit)
        run.verdict = "ok" if is_valid else "error"
        return run
    if translate:
        from spectrace.tlc_cli.translate import run_translator

        run.status = run_translator(words, emit)
        run.verdict = "error" if run.status else "ok"
        return run
    writer = MessageWriter(emit, tool="-tool" in words)
    writer.write(Code.VERSION, VERSION)
    try:
        settings = parse_arguments(words)
        run.strict = settings.strict = strict or settings.strict
        writer = MessageWriter(emit, settings.tool, settings.warnings, settings.suppressed)
        outputs = [settings.user_file, *(path for _, path in settings.trace_files)]
        files = {"spec": settings.module, "config": settings.config, "output": outputs}
        with (
            guard_outputs("tlc", files),
            open_user_file(settings) as print_line,
            _open_class_path(settings),
        ):
            check_trace_files(settings)
            _run(run, settings, writer, print_line or emit)
    except UsageError as error:
        text = "\n".join(filter(None, [error.text, error.hint, USAGE]))
        writer.write_error(Code.COMMAND_LINE, text)
        return run
    if run.status == Exit.INTERRUPTED:
        return run  # without the last message, the editor shows it as stopped and not as failed
    duration = format_duration(time.monotonic() - started, writer.tool)
    writer.write(Code.FINISHED, f"Finished in {duration} at ({format_now()})")
    return run


@contextmanager
def _open_class_path(settings: Settings) -> Iterator[None]:
    """Adds the modules on the class path to the library, for the time of the block."""
    if not settings.class_path:
        yield
        return
    from tempfile import TemporaryDirectory

    from spectrace.tlc_cli.class_path import list_module_folders

    with TemporaryDirectory(prefix="spectrace") as unpacked:
        folders = map(Path, list_module_folders(settings.class_path, Path(unpacked)))
        settings.library += filter(Path.is_dir, folders)
        yield


def _run(
    run: TlcResult, settings: Settings, writer: MessageWriter, print_line: Callable[[str], None]
) -> None:
    """Runs the search or the simulation, and fills in `run`."""
    from spectrace.tlc_cli.failures import Status
    from spectrace.tlc_cli.session import Session  # slow to import

    session = Session(settings, writer, print_line)
    try:
        if settings.mode == "bfs":
            from spectrace.tlc_cli.search import Search

            run.status = Search(session).run()
        else:
            from spectrace.tlc_cli.simulation import Walks

            run.status = Walks(session).run()
    except KeyboardInterrupt:
        run.status = session.write_stop(StopCause.INTERRUPT)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        run.status = session.write_stop(limit.kind)
    except BrokenPipeError:
        raise
    except (Error, OSError, MemoryError) as error:
        run.status = session.write_outcome(session.describe_exception(error))
    session.flush_output()
    run.verdict = session.verdict
    run.result = session.result
    run.omissions = session.list_omissions()
    if run.verdict == "holds" and list_blocking(run.omissions):
        run.verdict = "unknown"
    session.write_omissions(run.omissions, run.blocking)
    for code, entry in session.list_escalated():
        what = f"{entry.title} ({entry.place})" if entry.place else entry.title
        writer.write_error(code, f"Warning {code} is an error: {what}: {entry.reason}")
        if not run.status:
            run.status, run.verdict = Status.ERROR, "error"
