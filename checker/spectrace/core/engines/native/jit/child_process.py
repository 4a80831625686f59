"""Runs LLVM in a subprocess: for long modules, and beside a search.

A process can be killed at a time limit, but a call into LLVM cannot.
"""

from __future__ import annotations

import sys
from contextlib import ExitStack, suppress

from spectrace.core.base.python_process import python_command
from spectrace.core.engines.native.jit.machine import Effort, compile_with
from spectrace.core.system import signals

SUBPROCESS_LINES = 15_000  # lines of IR from which a module is optimised in a subprocess
UNOPTIMISED_FACTOR = 10  # the threshold is this many times higher for unoptimised code
CHILD_SCRIPT = """
import sys
from spectrace.core.engines.native.jit.child_process import work
work(int(sys.argv[1]))
"""


def compile_in_subprocess(ir: str, effort: Effort) -> bytes:
    """Object code for a module. Short modules are compiled in place."""
    if ir.count("\n") < SUBPROCESS_LINES * (1 if effort.level else UNOPTIMISED_FACTOR):
        return compile_with(ir, effort)
    import subprocess

    command = python_command(CHILD_SCRIPT, str(effort.value))
    try:
        done = subprocess.run(command, input=ir.encode(), capture_output=True, check=True)
    except subprocess.CalledProcessError as failure:
        if failure.returncode == signals.INTERRUPTED_CODE:  # Ctrl-C reaches both processes
            raise KeyboardInterrupt from None
        return compile_with(ir, effort)
    except OSError:  # no process can be started
        return compile_with(ir, effort)
    return done.stdout


class Compilation:
    """A subprocess that compiles a module while this process does other work. Raises OSError.

    It reads and writes nameless files, since a pipe would block until somebody empties it.
    """

    def __init__(self, ir: str, effort: Effort) -> None:
        import subprocess
        from tempfile import TemporaryFile  # a run that finds everything cached does not need it

        self.effort = effort
        with ExitStack() as cleanup, TemporaryFile() as source:
            self._output = cleanup.enter_context(TemporaryFile())
            source.write(ir.encode())
            source.seek(0)
            self._process = subprocess.Popen(
                python_command(CHILD_SCRIPT, str(effort.value)),
                stdin=source,
                stdout=self._output,
                stderr=subprocess.DEVNULL,
            )
            cleanup.pop_all()

    @property
    def has_ended(self) -> bool:
        return self._process.poll() is not None

    def wait(self, seconds: float) -> None:
        """Returns when the process ends, or after this time."""
        import subprocess

        with suppress(subprocess.TimeoutExpired):
            self._process.wait(max(seconds, 0.0))

    def close(self) -> bytes | None:
        """Ends the process. Returns the object code, unless it has failed or was not finished."""
        self._process.kill()
        with self._output:
            if self._process.wait() != 0:
                return None
            self._output.seek(0)
            return self._output.read()


def work(effort: int) -> None:
    """Compiles the module on stdin; writes object code to stdout."""
    signals.restore_default(signals.SIGINT)
    sys.stdout.buffer.write(compile_with(sys.stdin.buffer.read().decode(), Effort(effort)))
    sys.stdout.buffer.flush()  # a full disk must change the exit code
