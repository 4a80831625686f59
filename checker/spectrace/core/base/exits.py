"""How a command ends: exit codes, the causes of an early stop, and the base classes of errors."""

from __future__ import annotations

import errno
import os
from enum import IntEnum, StrEnum
from functools import cache

from spectrace.core.base.escaping import printable, shorten_lines
from spectrace.core.system import IS_WINDOWS


class StopCause(StrEnum):
    """Why a search has ended early: the values of `stopped_by`, which are stable."""

    __repr__ = str.__repr__  # `data()` prints like the JSON that it stands for

    EVENT = "event"  # a violation, a deadlock or an evaluation error
    INTERRUPT = "interrupt"  # Ctrl-C
    EXIT = "exit"  # the spec has evaluated `TLCSet("exit", TRUE)`
    OUT_OF_REACH = "out_of_reach"  # a walk has found a failure far beyond the search

    # A limit was reached.
    STATES = "states"
    DEPTH = "depth"
    MEMORY = "memory"
    TIME = "time"
    DISK = "disk"
    SIZE = "size"  # an inferred capacity keeps growing

    # The search is complete, but this leaves a property undecided.
    BOUND = "bound"  # behaviours may continue beyond the state constraint, or the depth of a proof
    VIEW = "view"  # states with the same view were merged, which may hide some
    EFFECTS = "effects"  # a temporal property depends on an operator such as `TLCGet`

    # The engines use these among themselves.
    DONE = "done"  # no state is left; results have None instead
    LAYOUT = "layout"  # a TLA+ search starts again, with large variables split into parts
    PAUSE = "pause"  # a search lets something else run between two levels
    WORK = "work"  # the limit of a `Meter`


class Exit(IntEnum):
    """The exit codes of all commands."""

    OK = 0  # holds, accepted, done
    USAGE = 1  # a flag, a name or a file is wrong
    SPEC = 2  # the text of the spec is wrong
    ASSUMPTION = 10  # an assumption of the spec is false for these sizes
    DEADLOCK = 11
    VIOLATED = 12
    NEVER = 13  # a liveness property is violated
    REJECTED = 14  # a trace or history does not belong to the spec
    NOT_INDUCTIVE = 15
    UNKNOWN = 20  # a limit was hit, or the solver left a query undecided
    BUG = 70  # in spectrace
    DISAGREE = 71  # two engines differ
    FAULT = 75  # the spec evaluates an undefined operation
    INTERRUPTED = 130


# The exit code for each verdict that a result can have.
VERDICTS = {
    "holds": Exit.OK,
    "deadlock": Exit.DEADLOCK,
    "violated": Exit.VIOLATED,
    "not_inductive": Exit.NOT_INDUCTIVE,
    "unknown": Exit.UNKNOWN,
    "spec_fault": Exit.FAULT,
    "accept": Exit.OK,
    "reject": Exit.REJECTED,
    "inconclusive": Exit.UNKNOWN,
    "nothing_found": Exit.OK,
    "diverged": Exit.REJECTED,
    "done": Exit.OK,
}


class Error(Exception):
    """Base class of all errors that the caller can correct.

    `text` says what is wrong and `hint` what to do about it. `exit` is the exit code of a command
    that fails with it.
    """

    exit: int = Exit.USAGE
    kind: str = "usage"
    """The kind of error, in the output of `--json`."""

    def __init__(self, text: str, hint: str | None = None) -> None:
        super().__init__(printable(shorten_lines(text)))  # for tracebacks
        self.text = text
        self.hint = hint

    @property
    def place(self) -> str | None:
        """file:line in the spec, if the error has one."""
        return None


class UsageError(Error):
    """A wrong argument, name or file."""


class SystemCallError(UsageError, OSError):
    """A system call that failed, usually on a file of the caller. `system_error` makes them."""

    kind = "system"

    def __str__(self) -> str:
        return printable(self.text)

    def __reduce__(self) -> tuple[object, ...]:
        cause = OSError(self.errno, self.strerror, self.filename)
        return system_error, (cause, self.text, self.hint)


def system_error(
    cause: OSError, text: str | None = None, hint: str | None = None
) -> SystemCallError:
    """An OSError as an `Error`.

    It keeps its built-in class, such as FileNotFoundError, and its errno and file name.
    """
    file = f"{cause.filename}: " if cause.filename else ""
    builtin = next(base for base in type(cause).__mro__ if base.__module__ == "builtins")
    error = _system_class(builtin)(text or f"{file}{describe_error(cause)}", hint)
    error.errno = cause.errno
    error.strerror = cause.strerror
    error.filename = cause.filename
    return error


def describe_error(error: BaseException) -> str:
    """Returns the reason for an error without its number and file name: "permission denied"."""
    return (getattr(error, "strerror", None) or str(error)).lower()


def not_a_file(path: str) -> OSError:
    """The OSError for reading a path that is missing or a folder."""
    number = errno.EISDIR if os.path.isdir(path) else errno.ENOENT
    return OSError(number, os.strerror(number), path)


@cache
def _system_class(builtin: type) -> type[SystemCallError]:
    return type(builtin.__name__, (SystemCallError, builtin), {})


def require_posix(feature: str) -> None:
    """Refuses a feature on Windows, with a UsageError that points to WSL."""
    if IS_WINDOWS:
        raise UsageError(f"`{feature}` needs Linux or macOS; on Windows, use WSL (`wsl --install`)")
