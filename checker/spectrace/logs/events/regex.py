"""Regular expressions from users' files, with a time limit on searches.

`(a+)+b` needs exponential time on some lines. Inside `limit_search_time`, a timer of CPU time
stops a search after SEARCH_SECONDS. That needs the main thread; in others there is no limit.
"""

from __future__ import annotations

import re
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.reports import truncate
from spectrace.core.interface.runtime import (
    is_main_thread,
    ticking,
)

SEARCH_SECONDS = 5.0  # of CPU time, for one search
TIMER_SECONDS = 0.25
MAX_PATTERN = 20_000  # characters of a regular expression


class TooCostly(Exception):
    """An expression or a regular expression of a user's file costs too much on one line."""


class Watchdog(threading.local):
    """Stops a search that lasts for too many ticks of the timer.

    A search is under way while `pattern` is set, and is the same one while `number` stays the same.
    Callers that search often set both themselves, instead of calling `search`. Each thread has its
    own fields; the timer sees those of the main thread.
    """

    def __init__(self) -> None:
        self.number = 0  # searches so far
        self.pattern = ""  # the current pattern; empty between searches
        self.number_at_last_tick = -1
        self.ticks = 0
        self.on = False

    def tick(self, *_: object) -> None:
        if not self.pattern or self.number != self.number_at_last_tick:
            self.number_at_last_tick = self.number
            self.ticks = 0
            return
        self.ticks += 1
        if self.ticks * TIMER_SECONDS >= SEARCH_SECONDS:
            self.number_at_last_tick = -1
            raise TooCostly(f"the regular expression `{shorten(self.pattern)}` takes too long")


WATCHDOG = Watchdog()


@contextmanager
def limit_search_time() -> Iterator[None]:
    """Stops searches in the block that take too long."""
    if not is_main_thread() or WATCHDOG.on:
        yield
        return
    WATCHDOG.on = True
    try:
        with ticking(WATCHDOG.tick, TIMER_SECONDS):
            yield
    finally:
        WATCHDOG.on = False


def search(pattern: re.Pattern[str], text: str, anchored: bool = False) -> re.Match[str] | None:
    """`pattern.search(text)`, or `match` if `anchored`. Raises TooCostly."""
    WATCHDOG.number += 1
    WATCHDOG.pattern = pattern.pattern
    try:
        return pattern.match(text) if anchored else pattern.search(text)
    finally:
        WATCHDOG.pattern = ""


def compile_pattern(text: Any) -> re.Pattern[str]:
    """The compiled regular expression. Raises UsageError."""
    if not isinstance(text, str):
        raise UsageError(
            f"`{shorten(str(text))}` is not a regular expression: it should be a string"
        )
    if len(text) > MAX_PATTERN:
        raise UsageError(
            f"`{shorten(text)}` has {len(text):,} characters, which is too long for a regular "
            "expression"
        )
    try:
        return re.compile(text)
    except re.error as why:
        raise UsageError(f"`{shorten(text)}` is not a valid regular expression: {why}") from None
    except (OverflowError, RecursionError, MemoryError) as why:
        raise UsageError(
            f"`{shorten(text)}` is too complex for a regular expression: "
            f"{str(why) or 'it is nested too deeply'}"
        ) from None


def shorten(text: str) -> str:
    """Shortens a text for an error message."""
    return truncate(text, 120)
