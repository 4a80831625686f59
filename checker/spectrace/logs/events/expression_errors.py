"""Errors of expressions over fields, and the line of the log that causes one.

The user's binding has expressions such as `len(queue)`, which are evaluated on the JSON fields of
each line. If one fails, the message should name the line. But an expression sees only fields, and
lines are read ahead, merged and grouped. So that no evaluation pays for carrying a location, the
logs are read again to find the line when a message needs it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from difflib import get_close_matches
from functools import cached_property
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.files.tables import fold_name

SIMILARITY = 0.8  # of a misspelt name, such as `cuont` for `count`


class ExpressionError(UsageError):
    """An expression fails on the fields of a line of these logs, or costs too much."""

    def __init__(
        self, problem: str, hint: str | None, fields: dict[str, Any], logs: Sequence[Log]
    ) -> None:
        self.args = (problem,)
        self.hint = hint
        self.fields = fields
        self.logs = logs

    @cached_property
    def text(self) -> str:  # type: ignore[override]
        return with_line(self.args[0], self.fields, self.logs)

    def __str__(self) -> str:
        return self.text

    def __reduce__(self) -> tuple[Any, ...]:
        return UsageError, (self.text, self.hint)


def find_misspelt_fields(log: Log, paths: Iterable[str]) -> dict[str, str]:
    """Maps names in the log that nothing reads to similar ones that the binding checks.

    `paths`: the fields of the lines, such as `post.term`.
    """
    present = {name for path in paths for name in path.split(".")}
    unread = {fold_name(name): name for name in sorted(present - log.used_fields)}
    misspelt = {}
    for name in sorted(log.checked_fields):
        # If the log has the name itself, only another case or separator counts as misspelt.
        similarity = 1.0 if name in present else SIMILARITY
        for other in get_close_matches(fold_name(name), unread, 1, similarity):
            misspelt[unread[other]] = name
    return misspelt


def with_line(message: str, fields: dict[str, Any], logs: Sequence[Log]) -> str:
    """Prefixes a message with the location of the line that has these fields."""
    return f"{find_place(fields, logs)}: {message}" if logs else message


def find_place(fields: dict[str, Any], logs: Sequence[Log]) -> str:
    if line := _find_line(fields, logs):
        return line.place
    return " or ".join(f"{log.name}:{log.at}" for log in logs) + " or earlier"


def _find_line(fields: dict[str, Any], logs: Sequence[Log]) -> LogLine | None:
    """The first line that has these fields, or else the largest one that they extend.

    The fields of a message are a part of their line; those of a group extend its first line.
    """
    largest = None
    for line in _reread(logs):
        if _contains(line.data, fields):
            return line
        is_larger = len(line.data) > (len(largest.data) if largest else 0)
        if is_larger and line.data.items() <= fields.items():
            largest = line
    return largest


def _reread(logs: Sequence[Log]) -> Iterator[LogLine]:
    for log in logs:
        with suppress(UsageError):  # a later line is damaged
            yield from log.reread()


def _contains(value: Any, part: dict[str, Any]) -> bool:
    if isinstance(value, dict):
        return value == part or any(_contains(x, part) for x in value.values())
    return isinstance(value, list) and any(_contains(x, part) for x in value)
