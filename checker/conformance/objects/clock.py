"""The times in a history, as whole nanoseconds.  They may be numbers of any unit, or dates as in ISO 8601."""

from __future__ import annotations

import math
import re
from contextlib import suppress
from typing import Any

from spectrace.checker.conformance.logs.lines import Line
from spectrace.checker.conformance.logs.times import date
from spectrace.checker.conformance.objects.fields import FIRST, LAST, LENGTHS, STAMPS, TIMES, UNITS
from spectrace.checker.settings import Mistake

NUMBER = re.compile(r"-?\d{1,30}(\.\d{1,30})?(e[+-]?\d\d?)?", re.ASCII | re.IGNORECASE)
DURATION = re.compile(r"([0-9]+(?:\.[0-9]+)?) ?([a-zµ]+)")
MAX_SECONDS = 1e11  # a larger time without a unit is taken as milliseconds, microseconds or nanoseconds
SINCE_1970 = 1e9, 1e10  # seconds in this range are taken as Unix time: 2001 to 2286
UNIT_HINT = "a name can have a unit, as `start_ms` or `duration_us`"


class Clock:
    """Reads times.  `units`: for each field whose name has a unit, the decimal places of that unit (3 for milliseconds).
    `uncertainty`: the seconds by which two clocks may differ."""

    def __init__(self, units: dict[str, int], uncertainty: float = 0.0) -> None:
        self.units, self.uncertainty = units, uncertainty
        self.margin = round(uncertainty * 5e8)  # half of the uncertainty, in nanoseconds
        self.places: int | None = None  # the unit of times in all other fields, guessed from the first such time
        self.dated = False  # the times are Unix times or dates

    def read(self, line: Line, name: str) -> int | None:
        """The time in a field; None if there is none.  Raises Mistake."""
        x = line.data.get(name)
        if x is None or x == "" or (isinstance(x, float) and not math.isfinite(x)):
            return None
        if (number := _number(x)) is not None:
            return _scaled(number, self.units[name] if name in self.units else self._unit(number))
        with suppress(OverflowError, OSError):
            if found := date(x) if isinstance(x, str) else None:
                self.dated = True
                return round(found.timestamp() * 1e6) * 1000
        raise Mistake(f"{line.place}: `{name}` should be a time, not {x!r:.60}: a number, or a date as in ISO 8601")

    def _unit(self, x: float) -> int:
        if self.places is None:
            self.places = next((p for p in (0, 3, 6) if abs(x) < MAX_SECONDS * 10**p), 9)
            self.dated = SINCE_1970[0] < x / 10**self.places < SINCE_1970[1]
        return self.places

    def length(self, line: Line, name: str) -> int | None:
        """The duration in a field, which is a number or a text such as `1.5ms`; None if there is none.  Raises Mistake."""
        x = line.data.get(name)
        if x is None or x == "":
            return None
        if (number := _number(x)) is not None:
            if name not in self.units and (not self.dated or (self.places == 9 and number % 1)):
                raise Mistake(f"{line.place}: which unit has `{name}`?", UNIT_HINT)
            return _scaled(number, self.units.get(name, self.places or 0))
        if (seconds := length_of(x)) is None:
            raise Mistake(f"{line.place}: `{name}` should be a duration, not {x!r:.60}", UNIT_HINT)
        return round(seconds * 1e9)

    def check_unit(self, line: Line, name: str) -> None:
        """For an uncertainty in seconds, the unit of the times must be known.  Raises Mistake."""
        if self.uncertainty and name not in self.units and not self.dated:
            raise Mistake(f"{line.place}: which unit has `{name}`?  The clocks may differ by {self.uncertainty:g} s", UNIT_HINT)


SECONDS_PER_UNIT = {name: 10.0**-places for name, places in UNITS.items()} | {"µs": 1e-6, "m": 60.0, "h": 3600.0}


def length_of(x: Any) -> float | None:
    """A duration in seconds, from a number or a string such as `1.5ms` or `2m3s`.  None for anything else."""
    if (number := _number(x)) is not None:
        return float(number) if math.isfinite(number) else None
    parts = DURATION.findall(x) if isinstance(x, str) else []
    if not parts or any(unit not in SECONDS_PER_UNIT for _, unit in parts) or DURATION.sub("", x).strip():
        return None
    return float(sum(float(n) * SECONDS_PER_UNIT[unit] for n, unit in parts))


def _number(x: Any) -> float | int | None:
    if isinstance(x, str) and NUMBER.fullmatch(x):
        return int(x) if x.lstrip("-").isdigit() else float(x)
    return x if isinstance(x, int | float) and not isinstance(x, bool) else None


def _scaled(x: float | int, places: int) -> int:
    scale: int = 10 ** (9 - places)
    return x * scale if isinstance(x, int) else round(x * scale)


def is_time(x: Any) -> bool:
    if _number(x) is not None:
        return True
    return isinstance(x, str) and date(x) is not None


def interval(lines: list[Line]) -> tuple[str, str, str] | None:
    """The names of the start, end and duration fields (one of them empty), if each operation is one line.  None if calls and
    answers have separate lines.  Raises Mistake."""
    for names in (TIMES, [(a, b) for a in (*FIRST, *LAST, *STAMPS) for b in LENGTHS]):
        for a, b in names:
            both = next((x for x in lines if a in x.data and b in x.data), None)
            if both is None or isinstance(both.data[a], dict | list) or isinstance(both.data[b], dict | list):
                continue
            if a in STAMPS:
                hint = "name it `start` or `end`, or write two times"
                raise Mistake(f"{both.place}: did the operation begin or end at `{a}`, which took `{b}`?", hint)
            return (a, b, "") if b not in LENGTHS else (a, "", b) if a in FIRST else ("", a, b)
    return None
