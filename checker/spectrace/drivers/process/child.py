"""A child process that answers each line on its stdin with a line on its stdout.

It is the program that `spectrace drive SPEC -- COMMAND` tests, so it may hang, die or fill a pipe
at any moment. Its pipes are therefore polled, each exchange has a deadline, and the end of its
stderr is kept for the error message. protocol.py gives the lines their meaning.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Callable, Sequence
from contextlib import suppress

from spectrace.core.interface.runtime import (
    ProcessTree,
    describe_exit,
    join_words,
    make_pipe,
    perf_counter,
    wait_for_pipes,
)
from spectrace.drivers.errors import DriverError

MAX_LINE_BYTES = 16 << 20
STDERR_BYTES = 4096  # how much of the end of stderr is kept
STDERR_LINES = 20
POLL_SECONDS = 0.1
EXIT_SECONDS = 1.0  # how long a program may take to end after its stdin is closed


class NoAnswer(Exception):
    """The program has ended, or has not answered in time. It is stopped when this is raised."""

    def __init__(self, text: str, is_late: bool) -> None:
        super().__init__(text)
        self.is_late = is_late


class Child:
    """Starts a program. `stop` ends it, together with the processes that it has started.

    echo: gets what the program writes to stderr.
    """

    def __init__(self, command: Sequence[str], echo: Callable[[str], None] | None = None) -> None:
        self._echo = echo
        self._output = bytearray()
        self._errors = b""
        self.is_stopped = False
        theirs, self._stdin = make_pipe()
        try:
            self._process = ProcessTree(
                command,
                is_guarded=True,
                stdin=theirs,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
            )
        except (OSError, ValueError) as error:
            os.close(self._stdin)
            reason = getattr(error, "strerror", None) or error
            raise DriverError(
                f"cannot start `{join_words(command)}`: {reason}",
                "name the program and its arguments as separate words: `-- node driver.js`",
            ) from None
        finally:
            os.close(theirs)
        assert self._process.stdout and self._process.stderr
        self._pipes = (self._process.stdout, self._process.stderr)
        self._stdout, self._stderr = (pipe.fileno() for pipe in self._pipes)
        self._open = [self._stdout, self._stderr]

    def exchange(self, request: bytes, seconds: float | None) -> bytes:
        """Writes a line, and returns the next line of the program. Raises NoAnswer."""
        deadline = float("inf") if seconds is None else perf_counter() + seconds
        unwritten = self._write(request + b"\n")
        while (end := self._output.find(b"\n")) < 0:
            if len(self._output) > MAX_LINE_BYTES:
                raise DriverError(f"the program writes a line of over {MAX_LINE_BYTES >> 20} MB")
            if self._stdout not in self._open:
                raise self._ended()
            if perf_counter() > deadline:
                raise self._late()
            readable = wait_for_pipes(self._open, POLL_SECONDS, [self._stdin] if unwritten else [])
            if unwritten:
                unwritten = self._write(unwritten)
            for pipe in readable:
                self._read(pipe)
            # A process that it has started may keep the pipe open.
            if not readable and self._process.poll() is not None and not self._read(self._stdout):
                raise self._ended()
        line = bytes(self._output[:end])
        del self._output[: end + 1]
        return line

    def forget_stderr(self) -> None:
        self._errors = b""

    def _write(self, data: bytes) -> bytes:
        """Writes as much as the pipe takes, and returns the rest."""
        try:
            return data[os.write(self._stdin, data) :]
        except BlockingIOError:
            return data
        except OSError:
            return b""  # reading finds out why

    def _read(self, pipe: int) -> bool:
        """Reads what has arrived. Was there anything?"""
        if pipe not in self._open or not wait_for_pipes([pipe], 0):
            return False
        data = os.read(pipe, 1 << 16)
        if not data:
            self._open.remove(pipe)
        elif pipe == self._stdout:
            self._output += data
        else:
            self._errors = (self._errors + data)[-STDERR_BYTES:]
            if self._echo:
                self._echo(data.decode(errors="replace"))
        return bool(data)

    def _ended(self) -> NoAnswer:
        try:
            text = describe_exit(self._process.wait(EXIT_SECONDS))
        except subprocess.TimeoutExpired:
            text = "closes its stdout"
        return self._give_up(text, is_late=False)

    def _late(self) -> NoAnswer:
        text = "has not finished its line" if self._output else "does not answer"
        return self._give_up(text, is_late=True)

    def _give_up(self, text: str, is_late: bool) -> NoAnswer:
        self._read(self._stderr)
        self.stop(at_once=True)
        return NoAnswer(text, is_late)

    def stderr_tail(self) -> str:
        """The last lines that the program wrote to stderr, as the end of a message."""
        lines = self._errors.decode(errors="replace").strip().splitlines()[-STDERR_LINES:]
        if not lines:
            return ""
        return "\nits stderr ends with:" + "".join(f"\n    {line}" for line in lines)

    def stop(self, at_once: bool = False) -> str | None:
        """Closes the program's stdin, lets it end, and kills what is left.

        Returns how the program has ended, if that was by itself and in failure.
        """
        if self.is_stopped:
            return None
        self.is_stopped = True
        code = 0
        try:
            os.close(self._stdin)
            if not at_once:
                with suppress(subprocess.TimeoutExpired):
                    code = self._process.wait(EXIT_SECONDS)
                self._read(self._stderr)
        finally:
            self._process.stop()
            for pipe in self._pipes:
                pipe.close()
        return describe_exit(code) if code else None
