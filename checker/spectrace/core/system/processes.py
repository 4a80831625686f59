"""Child processes that Ctrl-C does not reach, and that end together with their own children."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, suppress
from typing import Any, NoReturn

if sys.platform == "win32":
    from spectrace.core.system import windows

# The guardian's program. It kills its group when our end of its stdin closes, however we end.
GUARDIAN = "import os; os.read(0, 1); os.killpg(0, 9)"


class ProcessTree(subprocess.Popen[bytes]):
    """A child process in a new process group, or on Windows in a job. `stop` must be called.

    Set `is_guarded` for a child that would not notice if this process were killed. On POSIX, a
    small guardian process then leads the group, and kills it when this process ends.
    """

    def __init__(self, command: Sequence[str], is_guarded: bool = False, **options: Any) -> None:
        with ExitStack() as cleanup:
            if sys.platform == "win32":
                command = [shutil.which(command[0]) or command[0], *command[1:]]  # as npx.cmd
                super().__init__(
                    command, creationflags=subprocess.CREATE_NEW_PROCESS_GROUP, **options
                )
                cleanup.callback(windows.call, "CloseHandle", windows.start_job(self.pid))
            else:
                # The group 0 means a new one, which the child leads.
                group = cleanup.enter_context(_start_guardian()).pid if is_guarded else 0
                super().__init__(command, process_group=group, **options)
                cleanup.callback(signal_group, group or self.pid, signal.SIGKILL)
            self._kill_tree = cleanup.pop_all().close

    def stop(self) -> int:
        """Kills all that still runs, and returns the exit code."""
        self._kill_tree()
        self.kill()  # it may have left the group
        return self.wait()


def _start_guardian() -> subprocess.Popen[bytes]:
    return subprocess.Popen(
        [sys.executable, "-I", "-S", "-c", GUARDIAN],
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        process_group=0,
    )


def signal_group(group: int, number: int) -> None:
    with suppress(OSError):  # it has ended
        os.killpg(group, number)


def kill_own_tree() -> NoReturn:
    """Ends a process that leads a group or a job, with its children."""
    if sys.platform != "win32":
        signal_group(0, signal.SIGKILL)
    os._exit(1)


def is_alive(pid: int) -> bool:
    if sys.platform == "win32":
        return windows.is_alive(pid)
    try:
        os.kill(pid, 0)
    except OSError as error:
        return isinstance(error, PermissionError)  # it belongs to another user
    return True


def is_suspended(child: int) -> bool:
    """Has a signal such as SIGSTOP stopped this child? Windows has none."""
    with suppress(OSError, AttributeError):  # it has ended, or there is no `waitid`
        return os.waitid(os.P_PID, child, os.WSTOPPED | os.WNOHANG | os.WNOWAIT) is not None
    return False


def replace_process(command: list[str], environment: Mapping[str, str]) -> NoReturn:
    """Replaces this process by a command, on POSIX only. Raises OSError."""
    signal.signal(
        signal.SIGPIPE, signal.SIG_DFL
    )  # the program would inherit that Python ignores it
    os.execve(command[0], command, environment)


def describe_exit(code: int) -> str:
    """Says how a process ends, as in "exits with code 1"."""
    if code >= 0:
        return f"exits with code {code}"
    return f"is killed by signal {-code} ({signal.strsignal(-code)})"


def name_cause_of_death(code: int) -> str:
    if code < 0 and code == -signal.SIGKILL:
        return "killed, perhaps because it ran out of memory"
    return signal.Signals(-code).name if code < 0 else f"exit code {code}"
