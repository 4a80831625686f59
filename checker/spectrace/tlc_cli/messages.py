"""Writes the messages of `spectrace tlc` as TLC does: plainly, or in the frames of `-tool`.

With `-tool`, each message stands between `@!@!@STARTMSG code:severity @!@!@` and a line that ends
it. Editors parse that, so the numbers in `Code` are TLC's and must not change.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from enum import IntEnum
from typing import NamedTuple

SLOW_SECONDS = 3.0  # of CPU time, for a pass after the search


class Code(IntEnum):
    GENERAL = 1000
    COMMAND_LINE = 1102
    INITIAL_STATE = 2102
    NESTED_EXPRESSION = 2103
    ASSUMPTION_FALSE = 2104
    ASSUMPTION_ERROR = 2105
    INVARIANT_VIOLATED_INITIALLY = 2107
    PROPERTY_VIOLATED_INITIALLY = 2108
    INCOMPLETE_SUCCESSOR = 2109
    INVARIANT_VIOLATED = 2110
    INVARIANT_ERROR = 2111
    ACTION_PROPERTY_VIOLATED = 2112
    ACTION_PROPERTY_ERROR = 2113
    DEADLOCK = 2114
    TEMPORAL_PROPERTY_VIOLATED = 2116
    NO_INITIAL_STATE = 2118
    BEHAVIOUR = 2121
    BACK_TO_STATE = 2122
    ASSERT_FAILED = 2132
    UNCHANGED_CHANGED = 2143
    MISSING_KEY = 2144
    INVARIANT_LEVEL = 2146
    STARTING = 2185
    FINISHED = 2186
    MODE_SEARCH = 2187
    MODE_SIMULATION = 2188
    COMPUTING_INITIAL = 2189
    INITIAL_DISTINCT = 2190
    INITIAL_WITH_DUPLICATES = 2191
    CHECKING_TEMPORAL = 2192
    SUCCESS = 2193
    DEPTH = 2194
    CHECKPOINT_START = 2195
    CHECKPOINT_END = 2196
    RECOVERY_START = 2197
    COUNTS = 2199
    PROGRESS = 2200
    COVERAGE_START = 2201
    COVERAGE_END = 2202
    SIMULATION_PROGRESS = 2209
    SIMULATION_COUNTS = 2210
    STATE = 2217
    STUTTERING = 2218
    SANY_END = 2219
    SANY_START = 2220
    CONSTANT_WITHOUT_VALUE = 2222
    NOT_DEFINED = 2229
    NO_FAIRNESS = 2259
    VERSION = 2262
    COUNTEREXAMPLE = 2264
    TEMPORAL_CHECKED = 2267
    POSTCONDITION_FALSE = 2404
    POSTCONDITION_ERROR = 2405
    COVERAGE_NEXT = 2772
    COVERAGE_INIT = 2773
    PARSING_FAILED = 3002


class Severity(IntEnum):
    """What TLC calls the class of a message."""

    NONE = 0
    ERROR = 1
    WARNING = 3
    STATE = 4


PREFIXES = {Severity.ERROR: "Error: ", Severity.WARNING: "Warning: ", Severity.STATE: "State "}


class Message(NamedTuple):
    code: int
    text: str
    severity: Severity = Severity.NONE


class MessageWriter:
    """Formats and filters messages. emit: gets each as text, without the end of its last line."""

    def __init__(
        self,
        emit: Callable[[str], None],
        tool: bool = False,
        warnings: bool = True,
        suppressed: Collection[int] = (),
    ) -> None:
        self.emit = emit
        self.tool = tool
        self._warnings = warnings
        self._suppressed = suppressed

    def write(self, code: int, text: str, severity: Severity = Severity.NONE) -> None:
        if code in self._suppressed and code != Code.GENERAL and severity is not Severity.ERROR:
            return
        if self.tool:
            self.emit(f"@!@!@STARTMSG {code}:{severity} @!@!@\n{text}\n@!@!@ENDMSG {code} @!@!@")
        else:
            self.emit(PREFIXES.get(severity, "") + text)

    def write_error(self, code: int, text: str) -> None:
        self.write(code, text, Severity.ERROR)

    def write_warning(self, text: str, is_urgent: bool = False, code: int = Code.GENERAL) -> None:
        if self._warnings or is_urgent:
            self.write(code, text, Severity.WARNING)

    @contextmanager
    def warn_if_slow(self, work: str) -> Iterator[None]:
        """Warns if the block, in which Python does the work of machine code, takes long."""
        started = time.process_time()
        yield
        if (seconds := time.process_time() - started) > SLOW_SECONDS:
            self.write_warning(f"{seconds:.0f} s went to Python, for {work}")


def format_now() -> str:
    return time.strftime("%Y-%m-%d %H:%M:%S")


def format_duration(seconds: float, tool: bool = False) -> str:
    """Formats a duration in its two largest units, or with `tool` in milliseconds."""
    if tool:
        return f"{int(seconds * 1000)}ms"
    minutes, rest = divmod(int(seconds), 60)
    hours, minutes = divmod(minutes, 60)
    days, hours = divmod(hours, 24)
    if days:
        return f"{days}d {hours:02}h"
    if hours:
        return f"{hours:02}h {minutes:02}min"
    return f"{minutes:02}min {rest:02}s" if minutes else f"{rest:02}s"
