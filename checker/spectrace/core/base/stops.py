"""Helps a command to keep what it has found when a later phase ends with an exception.

A limit or Ctrl-C (STOPS) is recorded as the result's `stopped_by`. A bug in an optional phase, such
as the computation of a hint, is recorded beside the verdict instead of replacing it.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.exits import Error, StopCause

STOPS = (TimeLimitExceeded, MemoryLimitExceeded, KeyboardInterrupt)


def name_stop(stop: TimeLimitExceeded | MemoryLimitExceeded | KeyboardInterrupt) -> StopCause:
    """The value of `stopped_by` for one of STOPS."""
    return StopCause.INTERRUPT if isinstance(stop, KeyboardInterrupt) else stop.kind


@contextmanager
def recording_bugs(errors: dict[str, str], part: str) -> Iterator[None]:
    """Puts an internal error of the block into `errors[part]`, instead of raising it.

    It is for work that follows a verdict, such as the audit or a hint.
    """
    try:
        yield
    except Error:  # deliberate, such as a refutation by the audit
        raise
    except Exception as error:
        if "KeyboardInterrupt" in str(error):  # ctypes wraps it in an ArgumentError
            raise KeyboardInterrupt from None
        errors[part] = describe_bug(error)


def describe_bug(error: BaseException) -> str:
    """One line about an internal error. With SPECTRACE_DEBUG, it also prints the traceback."""
    if os.environ.get("SPECTRACE_DEBUG"):
        import traceback

        traceback.print_exception(error)
    return f"a bug in spectrace: {type(error).__name__}: {error}".split("\n")[0]


def format_bugs(errors: dict[str, str]) -> list[str]:
    """The lines of a report for what `recording_bugs` has recorded."""
    return [
        f"{'not audited' if part == 'audit' else f'no {part}'}, because of {text}"
        for part, text in errors.items()
    ]
