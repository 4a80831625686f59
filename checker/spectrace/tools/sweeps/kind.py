"""What a sweep can run: a command, the settings it takes, and the figures it gives."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.core.typed.model import Model
from spectrace.language.settings import parse_duration, parse_memory

FAILED = ("error", "crashed")  # verdicts of runs that have no result
Row = dict[str, Any]
BASE = ("command", "spec", "instance", "repetition", "verdict", "property", "message", "stopped_by")
"""Columns that every run has.

BASE comes first; AFTER, which records how the run was made, comes last.
"""
AFTER = ("seconds", "started", "versions", "machine", "repeated_by", "key")


@dataclass(frozen=True)
class SweepRun:
    """One run of a command.

    The limits are in seconds and bytes. source: a hash of the spec's text.
    """

    command: str
    spec: str
    instance: str | None = None
    sizes: dict[str, Any] = field(default_factory=dict)
    settings: dict[str, Any] = field(default_factory=dict)
    repetition: int = 1
    time_limit: float | None = None
    max_memory: int | None = None
    source: str = ""


@dataclass(frozen=True)
class SweepSetting:
    """A setting of a command.

    flag: None for an internal setting that is derived from the figures to measure.
    read: returns the validated value, or raises UsageError.
    switch: for a flag without argument, the value that it selects; None for other flags.
    several: the value is a comma-separated list, and the flag is repeated for each item.
    fits: raises UsageError if the value is invalid for the spec.
    """

    flag: str | None
    read: Callable[[Any], Any]
    switch: bool | None = None
    several: bool = False
    fits: Callable[[Model, Any], object] | None = None

    def words(self, value: Any) -> list[str]:
        """The command-line arguments that give the setting this value."""
        if self.flag is None:
            return []
        if self.several:
            return [word for part in split_commas(value) for word in (self.flag, part)]
        if self.switch is not None:
            return [self.flag] if value == self.switch else []
        return [self.flag, format_value(value)]


def split_commas(value: str) -> list[str]:
    """The items of a comma-separated list."""
    return [part.strip() for part in value.split(",") if part.strip()]


@dataclass(frozen=True)
class Figure:
    """A measured quantity."""

    name: str
    label: str
    # "s", "B" (bytes), or empty.
    unit: str = ""
    # Whether it is also measured for each kind of message, as `NAME.MESSAGE`.
    by_message: bool = False


@dataclass(frozen=True)
class RunKind:
    """A command that a sweep can run."""

    # The command's name on the command line.
    words: tuple[str, ...]
    keys: Mapping[str, SweepSetting]
    figures: tuple[Figure, ...]
    # Runs it, and returns `verdict`, `sizes` and the figures.
    measure: Callable[[Any, SweepRun], Row]
    # Adds the settings that the requested figures need.
    choose: Callable[[dict[str, list[Any]], set[str]], None] = lambda settings, measured: None
    has_limits: bool = True  # does the command have the flags --time-limit and --max-memory?

    def figure(self, name: str) -> Figure | None:
        """The figure with this name."""
        return find_figure(name, {f.name: f for f in self.figures})

    def column(self, size: str) -> str:
        """The column of a size or parameter: its name, or `sizes.NAME` if that is taken."""
        taken = {*BASE, *AFTER, *self.keys, *(figure.name for figure in self.figures)}
        return f"sizes.{size}" if size in taken else size


def find_figure(name: str, figures: Mapping[str, Figure]) -> Figure | None:
    """Looks up a figure. `NAME.MESSAGE` is the figure NAME restricted to one kind of message."""
    whole, dot, message = name.partition(".")
    figure = figures.get(whole)
    if not dot or figure is None:
        return figure
    if not figure.by_message:
        return None
    return Figure(name, f"{figure.label}: {message}", figure.unit)


def format_value(value: Any) -> str:
    """A value as the command line and the files of a sweep write it."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, float):
        return f"{value:g}"
    return str(value)


def format_label(value: Any) -> str:
    """A value in tables and plots."""
    return "" if value is None else format_value(value) or "none"


# values of settings


def integer_reader(least: int, most: int = 1 << 62) -> Callable[[Any], int]:
    """A validator for integers in this range."""

    def read(value: Any) -> int:
        if isinstance(value, float) and value.is_integer():
            value = int(value)
        if type(value) is not int or not least <= value <= most:
            between = f"from {least} to {most}" if most < 1 << 62 else f"from {least} on"
            raise UsageError(f"{quote_value(value)} is not a whole number {between}")
        return value

    return read


def read_bool(value: Any) -> bool:
    """true or false."""
    if not isinstance(value, bool):
        raise UsageError(f"{quote_value(value)} is neither true nor false")
    return value


def read_name(value: Any) -> str:
    """A name."""
    if not isinstance(value, str) or not value:
        raise UsageError(f"{quote_value(value)} is not a name")
    return value


def read_text(value: Any) -> str:
    """A text, which may be empty."""
    if not isinstance(value, str):
        raise UsageError(f"{quote_value(value)} is not a text")
    return value


def choice_reader(*choices: str) -> Callable[[Any], str]:
    """A validator that accepts only these words."""

    def read(value: Any) -> str:
        if value not in choices:
            hint = suggest_name(value, choices) if isinstance(value, str) else None
            raise UsageError(f"{quote_value(value)} is none of {', '.join(choices)}", hint)
        return str(value)

    return read


def read_seconds(value: Any) -> float:
    """A time: `30s`, `2m`, or a number of seconds."""
    if isinstance(value, bool) or not isinstance(value, str | int | float):
        raise UsageError(
            f"{quote_value(value)} is not a time", "for example 30s, 2m, or a number of seconds"
        )
    return parse_duration(format_value(value))


def read_size(value: Any) -> int:
    """An amount of memory: `500M`, `4G`, or a number of bytes."""
    if isinstance(value, bool) or not isinstance(value, str | int):
        raise UsageError(f"{quote_value(value)} is not an amount of memory", "for example 500M, 4G")
    return parse_memory(str(value))


def quote_value(value: Any) -> str:
    """An invalid value, quoted and shortened for an error message."""
    text = f'"{value}"' if isinstance(value, str) else format_value(value)
    return text if len(text) <= 60 else text[:57] + "..."


__all__ = [
    "AFTER",
    "BASE",
    "FAILED",
    "Figure",
    "Row",
    "RunKind",
    "SweepRun",
    "SweepSetting",
    "choice_reader",
    "find_figure",
    "format_label",
    "format_value",
    "integer_reader",
    "quote_value",
    "read_bool",
    "read_name",
    "read_seconds",
    "read_size",
    "read_text",
    "split_commas",
]
