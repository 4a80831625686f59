"""The rule by which `drive` and `race` tell that code depends on a server's clock.

That clock cannot move. It has an effect only where times are compared, and two parties can do so:

- The server compares. Then a statement, or a definition behind it (schemas.py), does more with the
  clock than to store it, or it compares spans between stored times.
- The code compares. Then the server has stored a *stamp* while the clocks disagreed, a later
  statement has read rows or ordered them, and the code has read its own date.

From then on, a test really waits, or has no verdict once it has skipped time.
"""

from __future__ import annotations

import re
from functools import lru_cache
from types import FrameType
from typing import NamedTuple

from spectrace.drivers.aio.schemas import Schemas

SERVER_TIMEOUT = re.compile(r"(lock|lock_wait|statement|transaction|session)_timeout", re.I)
# SQL that mentions the time, and the commands of Redis for expiries, ages, scripts and modules.
SERVER_CLOCK = re.compile(
    r"[(,]\s*'now'\s*[,)]|'(now|today|tomorrow|yesterday)'::"
    r"|\b(now\s*\(|(age|unixepoch|timeofday|sysdate)\s*\("
    r"|((current|utc)_(timestamp|time|date)|localtime(stamp)?)\b"
    r"|(clock|statement|transaction|unix)_(timestamp|time|date)\s*\()"
    r"|(^|; )(\w*(expire|ttl|setex|getex|eval|fcall|claim)\w*|time|restore|object|xpending|xinfo"
    r"|\w+\.\w+)( |;|$)| [ep]x(at)? ",
    re.IGNORECASE,
)
SQLITE_NOW = r"\w+\(('[^']*',\s*)?'now'(,\s*('[^']*'|\?))*\)"  # as `strftime('%s', 'now', 'utc')`
NOW = (
    r"((now|unixepoch|\w+_timestamp)\(\)|current_(timestamp|date)|localtimestamp"
    rf"|{SQLITE_NOW}|cast\({SQLITE_NOW} as \w+\))"
)
# To store the time is not to depend on it. These are `SET at = now()`, inserted rows in which it
# is a whole value, a default, and a trigger's `NEW.at := now()`.
STORED_TIME = re.compile(
    rf"""(\bset|,)\s*[\w."]+\s*=\s*{NOW}(?=\s*(,|;|$|where\b|returning\b))"""
    r"|\b(insert(\s+or\s+\w+)?|replace)\s+into\s[^;()]*(\([^()]*\))?\s*values"
    rf"(\s*\(((?<=[(,])\s*{NOW}(?=\s*[,)])|(?!{NOW})('[^']*'|\w+\((\?|%s)?\)|[^()]))*+\),?)+"
    rf"|\bdefault\s*\(?{NOW}(?!\s*[-+])|\bdefault \w+\("
    r"|(?:(?<=;)|\b(begin|then|else))\s*new\.\w+\s*:?=(?![^;]*\b(age|between)\b)[^;<>=-]*(?=;)",
    re.IGNORECASE,
)
ORDER = r"(?<![-<>=])(<(?!>)|>|\bbetween\b)"
INTERVAL = re.compile(
    r"\binterval\s+['\d%$]|(::|make_)interval|\bepoch\s+from\b|\btimestampdiff\("
    r"|\b(julianday\(|unixepoch\(|strftime\('%s',)\s*[\w\"]",
    re.IGNORECASE,
)
# But an upsert, a RETURNING, a trigger or a constraint may compare what has just been stored.
COMPARISON = re.compile(
    rf"\b(conflict|returning|(?<!table )(?<!trigger )if|when)\b[^;]*?({ORDER}|\binterval\b)"
    r"|\b(timestamp(tz)?|date)_(lt|le|gt|ge)\w*\(",
    re.IGNORECASE,
)
WRITES = re.compile(r"\b(insert|update|replace|merge|copy)\b", re.I)
READS = re.compile(rf"\b(select|returning)\b|\bwhere\b.*{ORDER}", re.I | re.DOTALL)
# They read the date for purposes of their own, and compare it with no stored value.
DATE_USERS = {"asyncio", "logging", "http", "sqlalchemy", "psycopg", "psycopg_pool", "redis"}
REAL_SECONDS = 10.0  # how long a test may really sleep, for the sake of a server's clock


class UseOfTime(NamedTuple):
    has_timeout: bool  # it names one of the server
    mentions_clock: bool
    needs_clock: bool  # it does more than store the time
    compares_times: bool  # as in `ended - begun > interval '1 s'`


@lru_cache(maxsize=1_000)  # the patterns are slow, and most statements come again
def find_use_of_time(statement: str) -> UseOfTime:
    mentions_clock = bool(SERVER_CLOCK.search(statement))
    may_only_store = mentions_clock and not COMPARISON.search(statement)
    used = STORED_TIME.sub(" ", statement) if may_only_store else statement
    return UseOfTime(
        has_timeout=bool(SERVER_TIMEOUT.search(statement)),
        mentions_clock=mentions_clock,
        needs_clock=bool(SERVER_CLOCK.search(used)),
        compares_times=bool(INTERVAL.search(statement) and re.search(ORDER, statement.lower())),
    )


class ServerClock:
    """What a test does with the clocks of servers. A *run* is one behaviour or schedule."""

    def __init__(self) -> None:
        self.schemas = Schemas()
        self.stamp = ""
        """The first statement that mentions such a clock."""
        self.cause = ""
        """The first statement through which the code depends on one."""
        self.has_timeout = False
        """May a server end a wait by itself, as with `lock_timeout`?"""
        self.begin_run(is_date_ahead=False)

    def begin_run(self, is_date_ahead: bool) -> None:
        self.is_date_ahead = is_date_ahead
        self._is_stored = self._is_read_back = self.has_read_date = False

    def note_statement(self, text: str, definitions: str = "") -> None:
        use = find_use_of_time(f"{text};\n{definitions}" if definitions else text)
        self.has_timeout |= use.has_timeout
        if use.mentions_clock:
            self.stamp = self.stamp or text
        if use.needs_clock or (use.compares_times and self.stamp):
            self.cause = self.cause or text
        if self.stamp:
            self._is_stored |= bool(self.is_date_ahead and WRITES.search(text))
            self._is_read_back |= bool(self._is_stored and READS.search(text))

    def note_reading(self, caller: FrameType) -> None:
        self.has_read_date |= caller.f_globals.get("__name__", "").split(".")[0] not in DATE_USERS

    def find_cause(self, can_try: bool = False) -> str:
        """The statement for which the outcome of this run may be due to skipped time, if any.

        can_try: the run has failed, and is short enough to be repeated in real time. That also
        clears code which compares two stamps with each other.
        """
        may_compare = self._is_read_back and (self.has_read_date or can_try)
        return self.cause or (self.stamp if may_compare else "")
