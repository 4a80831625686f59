"""`check --follow`: repeats a check whenever one of its files is saved.

This process only imports code and polls files. Each check runs in a fork of it, and so starts at
once, returns its memory, and leaves nothing behind that could affect the next. The fork reports the
files that it reads through a socket, and gives up when that is closed.

The fork sends three kinds of messages:

    (path, Version)   it has read this file, which must be watched
    a string          it writes the file with this path, so a change there is not a save
    a list            it had to import these modules; this process then imports them too
"""

from __future__ import annotations

import os
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from functools import cache
from importlib import import_module
from multiprocessing.connection import Connection, Pipe
from pathlib import Path
from typing import NamedTuple, NoReturn

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import Exit, require_posix
from spectrace.core.base.threads import start_thread
from spectrace.core.report import output
from spectrace.core.spec.typed.cache_keys import code_version
from spectrace.core.system import forks
from spectrace.core.system.processes import kill_own_tree
from spectrace.core.system.signals import SIGINT, handle_signal, ignore_next_interrupt

POLL_SECONDS = 0.02
SETTLE_SECONDS = 0.01  # a save is complete when nothing has changed for this long,
ABSENT_SECONDS = 0.5  # or for this long if the file is missing or empty
CLEANUP_SECONDS = 3.0  # for a cancelled check to remove its temporary files
COMPARED_BYTES = 1 << 18  # of each file at each poll; data files can be huge

# Modules that are imported in advance. A check needs them after an edit, even if the first check
# finds everything in the cache.
SPEC_COMPILER = (
    "spectrace.core.spec.language.load",
    "spectrace.core.spec.instantiate.bind",
    "spectrace.core.spec.lower.lowering",
    "spectrace.core.engines.native.codegen.incremental",
    "spectrace.core.engines.native.run",
)

# A function that runs the check inside the given context manager, where it can be cancelled, and
# prints the result after leaving it.
Check = Callable[[AbstractContextManager[None]], object]


class Version(NamedTuple):
    """The state of a file. Its timestamp alone is too coarse to tell quick saves apart."""

    changed: int = 0
    content: bytes = b""
    size: int = 0


def follow(spec: str, check: Check, print_error: Callable[[BaseException], object]) -> int:
    """Checks after every save, until Ctrl-C or until stdout is closed. Returns the exit code."""
    require_posix("check --follow")
    if spec == "-" or not spec_files.find(spec).is_file():
        raise UsageError("--follow needs a spec in a regular file")
    if not spec_files.is_tla(spec):
        from spectrace.core.spec.language.parsing.tables import load_tables

        _import_all(SPEC_COMPILER)
        load_tables()
    # Computed once here, so that every fork inherits the result.
    code_version()
    interrupts: list[int] = []
    with (
        handle_signal(SIGINT, lambda number, _: interrupts.append(number)),
        forks.suspending_jobs(),
    ):
        while not interrupts:
            fork = _Fork(check, print_error, spec)
            saved = None
            while not (saved or interrupts):
                fork.receive()
                saved = fork.find_saved()
                if fork.has_lost_stdout:
                    return Exit.USAGE
            if saved:
                fork.cancel()
                _wait_until_written(saved)
                output.print_lines(["", f"{time.strftime('%X')} {saved} has changed"], aside=True)
            while fork.is_running:  # Ctrl-C shows what the check has found so far
                fork.forward(interrupts)
                fork.receive()
    return Exit.INTERRUPTED


class _Fork:
    """One check in a forked process, as the polling process sees it."""

    def __init__(
        self, check: Check, print_error: Callable[[BaseException], object], spec: str
    ) -> None:
        self.is_running = True
        self.has_lost_stdout = False
        self._print_error = print_error
        self._forwarded = 0
        self._versions = {Path(spec): _read_version(Path(spec))}
        self._outputs: set[str] = set()
        self._connection, theirs = Pipe()

        def run() -> None:
            self._connection.close()
            _run_in_fork(check, print_error, theirs)

        self._pid = forks.start_job(run)
        theirs.close()

    def receive(self) -> None:
        """Handles the next message of the fork, or waits POLL_SECONDS if there is none."""
        if not self.is_running:
            time.sleep(POLL_SECONDS)
        elif self._connection.poll(POLL_SECONDS):
            try:
                message = self._connection.recv()
            except EOFError, OSError:
                if (code := self.cancel()) < 0:
                    self._print_error(UsageError(f"the check was killed by signal {-code}"))
                # The fork exits with this code only if it could not write to stdout
                # (`_run_in_fork`).
                self.has_lost_stdout = code == Exit.USAGE
                return
            if isinstance(message, list):
                _import_all(message)
            elif isinstance(message, str):
                self._outputs.add(message)
            else:
                # The earliest version counts, so that a save during the check is noticed.
                self._versions.setdefault(*message)

    def find_saved(self) -> Path | None:
        """Returns a file that has changed since the check read it, and is not its output."""
        changed = [path for path, old in self._versions.items() if _read_version(path) != old]
        while self.is_running and self._connection.poll():
            self.receive()  # it may say that the check has written one of them
        return next((path for path in changed if os.path.realpath(path) not in self._outputs), None)

    def forward(self, signals: list[int]) -> None:
        """Interrupts the fork once for each entry of `signals` that has not been forwarded yet."""
        for _ in signals[self._forwarded :]:
            forks.interrupt(self._pid)
            self._forwarded += 1

    def cancel(self) -> int:
        """Ends the check, unless it is printing its result, and returns its exit code."""
        if not self.is_running:
            return 0
        self.is_running = False
        self._connection.close()
        return forks.wait_for_fork(self._pid)


def _run_in_fork(
    check: Check, print_error: Callable[[BaseException], object], connection: Connection
) -> NoReturn:
    """Runs the check and ends the forked process: with 0, unless stdout cannot be written."""
    sending = threading.Lock()  # any thread of a search may read a file

    def send(message: object) -> None:
        with sending, suppress(OSError):  # the check is cancelled
            connection.send(message)

    def answer() -> int:
        try:
            check(_cancel_at_close(connection))
        except output.StdoutError:
            raise
        except BaseException as error:
            print_error(error)
        return 0

    code = 0
    try:
        # Each file is reported once, though a model may use it in every state.
        spec_files.INPUT_OBSERVERS.append(cache(lambda path: send((path, _read_version(path)))))
        spec_files.OUTPUT_OBSERVERS.append(cache(lambda path: send(os.path.realpath(path))))
        known = set(sys.modules)
        code = output.run_and_flush(answer)
        send([name for name in sys.modules if name not in known])
    finally:
        os._exit(code)


@contextmanager
def _cancel_at_close(connection: Connection) -> Iterator[None]:
    """Interrupts the block and exits silently if the other end of the connection is closed."""
    decision = threading.Lock()  # taken once: to cancel, or to print the result

    def wait() -> None:
        forks.block_signals()
        connection.poll(None)
        if decision.acquire(blocking=False):
            forks.interrupt(os.getpid())
            time.sleep(CLEANUP_SECONDS)
            kill_own_tree()

    try:
        start_thread(wait, is_joined=False)
        yield
    finally:
        if not decision.acquire(blocking=False):
            os._exit(0)
        ignore_next_interrupt()  # else an error could follow the result, or cut it off


def _read_version(path: Path) -> Version:
    with suppress(OSError):
        if path.is_file():
            status = path.stat()
            with path.open("rb") as file:
                return Version(status.st_mtime_ns, file.read(COMPARED_BYTES), status.st_size)
    return Version()


def _wait_until_written(path: Path) -> None:
    """Waits until a saved file is complete. Editors first empty it or move it away."""
    end = time.monotonic() + ABSENT_SECONDS
    while time.monotonic() < end:
        version = _read_version(path)
        time.sleep(SETTLE_SECONDS)
        if version.content and version == _read_version(path):
            return


def _import_all(modules: Iterable[str]) -> None:
    for name in modules:
        with suppress(ImportError):  # some modules are made by others, and have no file
            import_module(name)
