"""Holds back what the code logs to the terminal, so that only the schedule that is shown logs.

A test plays hundreds of schedules, and ends each by raising `Stop` in the code's threads. Their log
lines would bury those of the failure. Handlers that write elsewhere may be what the test observes,
so they work as usual.
"""

from __future__ import annotations

import logging
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from spectrace.drivers.aio.patches import SharedContext
from spectrace.races.patching import wrapping_all
from spectrace.races.schedules import Schedule
from spectrace.races.tasks import Task


def _emit(task: Task, original: Callable[..., None], handler: Any, record: Any) -> None:
    stream, scheduler = handler.stream, task.scheduler
    is_of_pytest = type(handler).__name__ == "LogCaptureHandler"
    if is_of_pytest:  # `observe` may read `caplog.text`, so the line stays until the schedule ends
        scheduler.log_starts.setdefault(stream, stream.tell())
    elif stream not in (sys.stdout, sys.stderr, sys.__stdout__, sys.__stderr__):
        return original(handler, record)
    try:
        scheduler.schedule.logs.append((stream, handler.format(record) + handler.terminator))
    except Exception:  # as in `logging`, a wrong format is no failure of the call
        return handler.handleError(record)  # type: ignore[no-any-return]
    return original(handler, record) if is_of_pytest else None


def take_back_logs(starts: dict[Any, int]) -> None:
    """Removes from pytest's streams what was written after these positions."""
    for stream, start in starts.items():
        stream.truncate(stream.seek(start))


def write_logs(schedule: Schedule) -> None:
    for stream, line in schedule.logs:
        with suppress(OSError, ValueError):  # it is closed, or cannot encode the line
            stream.write(line)


LOGS = SharedContext(lambda: wrapping_all([(logging.StreamHandler, "emit", _emit)]))
