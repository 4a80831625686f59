"""Converts the times in a history to integer ticks, without losing digits.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. Their
order decides the verdict, and a float cannot tell two Unix times in nanoseconds apart. So a time,
which is a number or a date, becomes a count of 10**-18 seconds.

A unit is given by its decimal *places*, such as 3 for milliseconds. It comes from the name of the
field, as in `start_ms`, or else is guessed from the size of the first number. A wrong guess keeps
the order of those numbers, since all get the same unit; only Unix times may each have their own.
But it matters for a duration or an uncertainty, so these need a known unit or Unix times.

Times that cannot be compared are refused, such as dates with and without a time zone.
"""

from __future__ import annotations

import math
import re
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from decimal import Context, Decimal
from typing import Any

from spectrace.core.interface.errors import UsageError, arguments
from spectrace.core.interface.machine import to_decimal
from spectrace.histories.objects.columns import Columns, have_types
from spectrace.histories.objects.fields import (
    FIRST,
    LAST,
    LENGTHS,
    STAMPS,
    TIMES,
    is_blank,
)
from spectrace.logs.files.lines import LogLine
from spectrace.logs.files.tables import ROUNDED_HINT
from spectrace.logs.files.times import below_microseconds, parse_date

NUMBER = re.compile(r"-?\d{1,30}(\.\d{1,30})?(e[+-]?\d\d?)?", re.ASCII | re.IGNORECASE)
# a larger time without a unit is taken as milliseconds, microseconds or nanoseconds
MAX_SECONDS = 10**11
UNIX_SECONDS = range(10**9, 10**10)  # seconds in this range are taken as Unix time: 2001 to 2286
UNIT_HINT = "put the unit in the field's name, as in `start_ms` or `duration_us`"
TICK_PLACES = 18  # decimal places of a tick, in seconds
EXACT = Context(prec=100)
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
ROUNDED_FROM = 10**11  # spreadsheets write larger numbers with an exponent
ROUNDED_DIGITS = 9  # and with fewer digits than these
DAY_AND_TIME = re.compile(r"(.+?),? +(\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?) ?([AP]M)?", re.ASCII)
DAY_FORMATS = ("%Y-%m-%d", "%Y/%m/%d", "%d.%m.%Y", "%d %b %Y", "%d-%b-%Y", "%b %d, %Y")
AMBIGUOUS_DAY = re.compile(r"\d\d?/\d\d?/(?:\d\d){1,2}", re.ASCII)


class HistoryClock:
    """Reads the times of one history. The first time sets the notation and the guessed unit.
    `units`: for each file, and each field whose name has a unit, the decimal places of that unit (3
        for milliseconds).
    `uncertainty`: the seconds by which two clocks may differ.
    """

    def __init__(self, units: dict[str, dict[str, int]], uncertainty: float = 0.0) -> None:
        self.units = units
        self.uncertainty = uncertainty
        # Half of the uncertainty in ticks, rounded to nanoseconds. Each operation is widened by
        # this at both ends (histories.py).
        self.margin = round(uncertainty * 5e8) * 10 ** (TICK_PLACES - 9)
        # the unit of times in all other fields, guessed from the first such time
        self.places: int | None = None
        self.dated = False  # the times are Unix times or dates
        self.notation = ""  # of the first time; see `_parse_date`. A number is "absolute".

    def read(self, line: LogLine, name: str) -> int | None:
        """The time in a field, in ticks; None if there is none. Raises UsageError."""
        x = line.data.get(name)
        if (number := _number(x)) is not None:
            self._check_notation(line, name, "absolute")
            places = self.units[line.file].get(name)
            return _scale(number, self._unit(int(number)) if places is None else places)
        if is_blank(x) or isinstance(x, float):  # NaN and infinity mean no time
            return None
        if isinstance(x, str) and (parsed := _parse_date(x.strip())):
            moment, notation = parsed
            self._check_notation(line, name, notation)
            self.dated = True
            microseconds = (moment - EPOCH) // timedelta(microseconds=1)
            return _scale(microseconds, 6) + _scale(below_microseconds(x), 0)
        raise UsageError(
            f"{line.place}: `{name}` should be a time, not {x!r:.60}: a number, "
            "or a date as in ISO 8601"
        )

    def read_all(self, columns: Columns, name: str) -> list[int | None]:
        """Returns each line's time in a field; all None for the name "". Raises UsageError."""
        values = columns.first([name] if name else [])
        numbers = [x for x in values if x is not None]
        if not numbers:
            return values
        # The fast path: integers that all have one unit need only be scaled.
        if have_types(numbers, int) and len({x.get(name) for x in self.units.values()}) == 1:
            line = columns.lines[values.index(numbers[0])]
            self.read(line, name)  # the first time decides the unit
            places = self.units[line.file].get(name, self.places or 0)
            # If they are Unix times, each may have its own unit, so both extremes must fit this
            # one.
            seconds = (x // 10**places for x in (min(numbers), max(numbers)))
            if not self.dated or all(x in UNIX_SECONDS for x in seconds):
                scale = _scale(1, places)
                return [None if x is None else x * scale for x in values]
        return [self.read(line, name) for line in columns.lines]

    def _check_notation(self, line: LogLine, name: str, notation: str) -> None:
        """Raises UsageError if a time cannot be compared with the first one."""
        self.notation = self.notation or notation
        if notation == self.notation:
            return
        if {notation, self.notation} == {"absolute", "local"}:
            why = "only some times have a time zone"
        else:
            why = "the day or the month may come first"
        what = f"`{name}` is {line.data[name]!r:.60}, and {why}"
        raise UsageError(
            f"{line.place}: {what}",
            "write all times in the same format, as in 2026-03-04T10:00:01Z",
        )

    def _unit(self, x: int) -> int:
        """Guesses the decimal places of a time whose field has no unit in its name.

        The first number decides for all, and sets `places` and `dated`. It gets the coarsest of
        seconds, milliseconds, microseconds and nanoseconds in which it is below MAX_SECONDS. The
        exception is a history of Unix times: there a later number gets its own unit if it is a Unix
        time only in that. So after 1700000000, in seconds, 1700000000500 is read as milliseconds.
        """
        if self.places is not None and (not self.dated or x // 10**self.places in UNIX_SECONDS):
            return self.places
        places = next((p for p in (0, 3, 6) if abs(x) < MAX_SECONDS * 10**p), 9)
        is_unix_time = x // 10**places in UNIX_SECONDS
        if self.places is None:
            self.places = places
            self.dated = is_unix_time
        return places if self.dated and is_unix_time else self.places

    def length(self, line: LogLine, name: str) -> int | None:
        """Returns the duration in a field, in ticks, or None if it is empty. Raises UsageError.

        The field has a number, or a string such as `1.5ms`.
        """
        x = line.data.get(name)
        if is_blank(x):
            return None
        units = self.units[line.file]
        if (number := _number(x)) is not None:
            # A duration without a unit gets that of the times, if these are Unix times or dates.
            # But a fraction of a nanosecond shows that it has another one.
            is_below_nanoseconds = self.places == 9 and number != int(number)
            if name not in units and (not self.dated or is_below_nanoseconds):
                raise UsageError(f"{line.place}: the unit of `{name}` is unknown", UNIT_HINT)
            return _scale(number, units.get(name, self.places or 0))
        if (seconds := length_of(x)) is None:
            raise UsageError(
                f"{line.place}: `{name}` should be a duration, not {x!r:.60}", UNIT_HINT
            )
        return _scale(round(seconds * 1e9), 9)

    def find_guessed_unit(self, line: LogLine, names: tuple[str, str, str]) -> str | None:
        """The start, end or duration whose guessed unit may have stretched an operation, if any."""
        units = self.units[line.file]
        bare = [x for x in names if x not in units and _number(line.data.get(x)) is not None]
        if names[2] in bare:
            return names[2] if self.places != 9 else None
        has_unit = any(x in units for x in names[:2])
        return bare[0] if bare and has_unit and not self.dated else None

    def check_unit(self, line: LogLine, name: str) -> None:
        """Raises UsageError if an uncertainty is given, but the unit of the times is unknown."""
        if self.uncertainty and name not in self.units[line.file] and not self.dated:
            raise UsageError(
                f"{line.place}: the unit of `{name}` is unknown, but the clocks may differ by "
                f"{self.uncertainty:g} s",
                UNIT_HINT,
            )


def check_not_rounded(columns: Columns, name: str) -> None:
    """Raises UsageError for a time such as 1.79801E+18, whose last digits are lost."""
    values = columns.first([name])
    for line, x in () if have_types(values, int) else zip(columns.lines, values, strict=True):
        if "e" not in str(x).lower() or not isinstance(number := _number(x), Decimal):
            continue
        has_few_digits = len(number.as_tuple().digits) < ROUNDED_DIGITS
        if has_few_digits and number >= ROUNDED_FROM:
            what = f"`{name}` is {x}: a spreadsheet has rounded the times, and their order is lost"
            raise UsageError(f"{line.place}: {what}", ROUNDED_HINT)


def _parse_date(text: str) -> tuple[datetime, str] | None:
    """Returns a date and its notation, or None. Only dates of one notation can be compared.

    The notation is "absolute", "local" without a time zone, or the day itself if it is ambiguous,
    as `3/4/2026` is.
    """
    if moment := parse_date(text):
        return (moment, "absolute") if moment.tzinfo else (moment.replace(tzinfo=UTC), "local")
    parts = DAY_AND_TIME.fullmatch(text)
    if parts is None:
        return None
    day, time, half = parts.groups()
    hours, rest = time.split(":", 1)
    hour = int(hours)
    if half:
        hour = hour % 12 + (12 if half == "PM" else 0)
    moment = parse_date(f"1970-01-01 {hour:02}:{rest}Z")
    if moment is None:
        return None
    # Only the time of day is kept. That is enough, since all times must then name the same day.
    if AMBIGUOUS_DAY.fullmatch(day):
        return moment, day
    for form in DAY_FORMATS:
        with suppress(ValueError):
            return datetime.combine(datetime.strptime(day, form), moment.timetz()), "local"
    return None


def length_of(x: Any) -> float | None:
    """A duration in seconds, from a number or a string such as `1.5ms` or `2m3s`.

    None for anything else.
    """
    if (number := _number(x)) is not None:
        return float(number)
    return arguments.read_duration(x) if isinstance(x, str) else None


def _number(x: Any) -> int | Decimal | None:
    """A finite number with all the digits that were written."""
    if isinstance(x, int):
        return None if isinstance(x, bool) else x
    if isinstance(x, float) and math.isfinite(x):
        return to_decimal(x)
    if isinstance(x, str) and NUMBER.fullmatch(x := x.strip()):
        return int(x) if x.lstrip("-").isdigit() else Decimal(x)
    return None


def _scale(x: int | Decimal, places: int) -> int:
    """Converts to ticks from a unit of 10**-places seconds."""
    scale: int = 10 ** (TICK_PLACES - places)
    return x * scale if isinstance(x, int) else round(EXACT.multiply(x, scale))


def is_time(x: Any) -> bool:
    if type(x) is int or _number(x) is not None:
        return True
    return isinstance(x, str) and _parse_date(x.strip()) is not None


def find_interval_fields(columns: Columns) -> tuple[str, str, str] | None:
    """Returns the names of the start, end and duration fields, one of which is "".

    Returns None if calls and responses have separate lines. Raises UsageError.
    """
    # TIMES has the pairs of names for a start and an end, FIRST and LAST their halves, STAMPS names
    # like `time`, and LENGTHS those of durations. Two times are preferred to a duration.
    for names in (TIMES, [(a, b) for a in (*FIRST, *LAST, *STAMPS) for b in LENGTHS]):
        for a, b in names:
            if not {a, b} <= columns.names:
                continue
            both = next((x for x in columns.lines if a in x.data and b in x.data), None)
            # Fields such as `request` and `response` may hold the messages, and not their times.
            if both is None or any(isinstance(both.data[x], dict | list) for x in (a, b)):
                continue
            if a in STAMPS:
                what = f"did the operation begin or end at `{a}`, which took `{b}`?"
                hint = "name it `start` or `end`, or write two times"
                raise UsageError(f"{both.place}: {what}", hint)
            if b not in LENGTHS:
                return a, b, ""
            return (a, "", b) if a in FIRST else ("", a, b)
    return None
