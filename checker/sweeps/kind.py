"""What a sweep can run: a command, the settings it takes, and the figures it gives."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from spectrace.checker.core.model import Model
from spectrace.checker.errors import Mistake
from spectrace.checker.settings import duration, memory, nearest

FAILED = ("error", "crashed")  # verdicts of runs that have no answer
Row = dict[str, Any]
BASE = ("command", "spec", "instance", "repetition", "verdict", "property", "message", "stopped_by")
"""Columns that every run has.  BASE comes first; AFTER, which records how the run was made, comes last."""
AFTER = ("seconds", "started", "versions", "machine", "repeated_by", "key")


@dataclass(frozen=True)
class Run:
    """One run of a command.  The limits are in seconds and bytes.  source: a hash of the spec's text."""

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
class Key:
    """A setting of a command.

    flag: None for an internal setting that is derived from the figures to measure.  read: returns the validated value, or raises
    Mistake.  switch: for a flag without argument, the value that it selects; None for other flags.  several: the value is a
    comma-separated list, and the flag is repeated for each item.  fits: raises Mistake if the value is invalid for the spec.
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
            return [word for part in parts(value) for word in (self.flag, part)]
        if self.switch is not None:
            return [self.flag] * (value == self.switch)
        return [self.flag, text_of(value)]


def parts(value: str) -> list[str]:
    """The items of a comma-separated list."""
    return [part.strip() for part in value.split(",") if part.strip()]


@dataclass(frozen=True)
class Figure:
    """A measured quantity.  unit: "s", "B" (bytes), or none.  by_message: it is also measured for each kind of message,
    as `NAME.MESSAGE`."""

    name: str
    label: str
    unit: str = ""
    by_message: bool = False


@dataclass(frozen=True)
class Kind:
    """A command that a sweep can run.

    words: the command's name on the command line.  measure: runs it, and returns `verdict`, `sizes` and the figures.  choose:
    adds the settings that the requested figures need."""

    words: tuple[str, ...]
    keys: Mapping[str, Key]
    figures: tuple[Figure, ...]
    measure: Callable[[Any, Run], Row]
    choose: Callable[[dict[str, list[Any]], set[str]], None] = lambda settings, measured: None
    has_limits: bool = True  # does the command have the flags --time-limit and --max-memory?

    def figure(self, name: str) -> Figure | None:
        """The figure with this name."""
        return figure_named(name, {f.name: f for f in self.figures})

    def column(self, size: str) -> str:
        """The column of a size or parameter: its name, or `sizes.NAME` if another column has that name."""
        return f"sizes.{size}" if size in {*BASE, *AFTER, *self.keys, *(f.name for f in self.figures)} else size


def figure_named(name: str, known: Mapping[str, Figure]) -> Figure | None:
    """Looks up a figure.  `NAME.MESSAGE` is the figure NAME restricted to one kind of message."""
    whole, dot, message = name.partition(".")
    found = known.get(whole)
    if dot and found:
        return Figure(name, f"{found.label}: {message}", found.unit) if found.by_message else None
    return found


def text_of(value: Any) -> str:
    """A value as the command line and the files of a sweep write it."""
    return str(value).lower() if isinstance(value, bool) else f"{value:g}" if isinstance(value, float) else str(value)


def label_of(value: Any) -> str:
    """A value in tables and plots."""
    return "" if value is None else text_of(value) or "none"


# ── values of settings ───────────────────────────────────────────────────────────────────────────────────────────────


def whole(least: int, most: int = 1 << 62) -> Callable[[Any], int]:
    """A validator for integers in this range."""

    def read(value: Any) -> int:
        if isinstance(value, float) and value.is_integer():
            value = int(value)
        if type(value) is not int or not least <= value <= most:
            between = f"from {least} to {most}" if most < 1 << 62 else f"from {least} on"
            raise Mistake(f"{shown(value)} is not a whole number {between}")
        return value

    return read


def switch(value: Any) -> bool:
    """true or false."""
    if not isinstance(value, bool):
        raise Mistake(f"{shown(value)} is neither true nor false")
    return value


def word(value: Any) -> str:
    """A name."""
    if not isinstance(value, str) or not value:
        raise Mistake(f"{shown(value)} is not a name")
    return value


def text(value: Any) -> str:
    """A text, which may be empty."""
    if not isinstance(value, str):
        raise Mistake(f"{shown(value)} is not a text")
    return value


def one_of(*known: str) -> Callable[[Any], str]:
    """A validator that accepts only these words."""

    def read(value: Any) -> str:
        if value not in known:
            hint = nearest(value, known) if isinstance(value, str) else None
            raise Mistake(f"{shown(value)} is none of {', '.join(known)}", hint)
        return str(value)

    return read


def seconds(value: Any) -> float:
    """A time: `30s`, `2m`, or a number of seconds."""
    if isinstance(value, bool) or not isinstance(value, str | int | float):
        raise Mistake(f"{shown(value)} is not a time", "for example 30s, 2m, or a number of seconds")
    return duration(text_of(value))


def size(value: Any) -> int:
    """An amount of memory: `500M`, `4G`, or a number of bytes."""
    if isinstance(value, bool) or not isinstance(value, str | int):
        raise Mistake(f"{shown(value)} is not an amount of memory", "for example 500M, 4G")
    return memory(str(value))


def shown(value: Any) -> str:
    """An invalid value, quoted and shortened for an error message."""
    text = f'"{value}"' if isinstance(value, str) else text_of(value)
    return text if len(text) <= 60 else text[:57] + "..."


__all__ = [
    "AFTER",
    "BASE",
    "FAILED",
    "Figure",
    "Key",
    "Kind",
    "Row",
    "Run",
    "figure_named",
    "label_of",
    "one_of",
    "parts",
    "seconds",
    "shown",
    "size",
    "switch",
    "text",
    "text_of",
    "whole",
    "word",
]
