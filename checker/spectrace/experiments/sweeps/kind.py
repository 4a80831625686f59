"""The types that describe what `spectrace sweep` can run, and validators for its file's values.

A sweep executes a command many times with different arguments, and makes a table of the results.

    RunKind        a command, such as `check`; measured.py defines those of the checker
    SweepSetting   an option of it: a key in the sweep's TOML file, and the equivalent flag
    Figure         a number that it measures, such as `states` (not a picture)
    SweepRun       one execution, with a value for each size and setting
    Row            the result of a run, by column: its arguments, verdict and figures
"""

from __future__ import annotations

import os
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from spectrace.core.interface.commands import parse_duration, parse_memory
from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.files import locate_data, note_file
from spectrace.core.interface.spec import Model

# Three keys that are stored among the figures of a run, but are no measurements.
DATA = "data_hashes"  # hashes of the files and environment variables that it has read
OMISSIONS = "not_checked"  # what its verdict does not cover; a stored row may lack it
SAMPLES = "samples"  # by the name of a distribution, such as "latency", its values in microseconds
UNANSWERED = "unanswered"  # the figure, and the samples, of requests that count with their wait
CUT_WALKS = "cut_walks"  # a figure that marks a run as unfinished
STRAY_LEADER = "stray_leader"  # 1 if a leader was not where the network of the run has placed it
TIME_TO = "time_to"  # a figure that is None if its condition has never held
TIME = "time"  # of the samples of a series, whose values `SAMPLES` has under the name of its figure
SIMULATED = ("run", "compare")  # the commands that simulate a cluster
FAILED = ("error", "crashed")  # verdicts of runs that have no result
Row = dict[str, Any]
# The columns that every run has: what was run and its verdict come first, its provenance last.
LEADING_COLUMNS = (
    "command",
    "spec",
    "instance",
    "repetition",
    "verdict",
    "property",
    "message",
    "stopped_by",
)
TRAILING_COLUMNS = ("seconds", "started", "versions", "machine", "repeated_by", "key")


@dataclass(frozen=True)
class SweepRun:
    command: str
    spec: str
    instance: str | None = None
    sizes: dict[str, Any] = field(default_factory=dict)
    settings: dict[str, Any] = field(default_factory=dict)
    repetition: int = 1
    time_limit: float | None = None  # seconds
    max_memory: int | None = None  # bytes
    source: str = ""  # a hash of the spec's text, and its path if it has lemmas or settings
    # That of the sweep's file. The paths in `settings` are relative to it; `spec` is resolved.
    folder: str = ""
    # Its numbers of `vary`, and the sizes and settings as they were before these were inserted.
    varied: dict[str, float] = field(default_factory=dict)
    templates: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class SweepSetting:
    """An option of a command. `RunKind.keys` has each under its key in the sweep's file."""

    # Its flag on the command line; None for an internal setting that `RunKind.choose` adds.
    flag: str | None
    # Returns the validated value, or raises UsageError.
    read: Callable[[Any], Any]
    # For a flag without an argument, the value that it selects.
    switch: bool | None = None
    # Whether the value is a comma-separated list, with the flag repeated for each item.
    several: bool = False
    # Raises UsageError if the value is invalid for the spec.
    fits: Callable[[Model, Any], object] | None = None
    # The parameter of the library function, if it is not the key, and the argument for a value.
    keyword: str = ""
    convert: Callable[[Any], Any] = lambda value: value
    # Whether the value may name a file to read, or names one to write, beside the sweep's file.
    is_input: bool = False
    is_output: bool = False
    # Whether the value is a tuple of texts NAME=EXPR, each of which gives the figure KEY.NAME.
    names_figures: bool = False

    def locate(self, value: Any, folder: str) -> Any:
        """The value with its paths resolved against the folder of the sweep's file."""
        if self.is_output:
            return str(Path(folder, value))
        if not (self.is_input and isinstance(value, str)):
            return value
        parts = split_commas(value) if self.several else [value]
        return ",".join(locate_data(part, folder) for part in parts)

    def to_arguments(self, value: Any) -> list[str]:
        """The command-line arguments that give the setting this value."""
        if self.flag is None:
            return []
        if self.several:
            parts = value if self.names_figures else split_commas(value)
            return [word for part in parts for word in (self.flag, part)]
        if self.switch is not None:
            return [self.flag] if value == self.switch else []
        return [self.flag, format_value(value)]


def split_commas(value: str) -> list[str]:
    """The items of a comma-separated list."""
    return [part.strip() for part in value.split(",") if part.strip()]


@dataclass(frozen=True)
class Figure:
    name: str
    label: str
    # "s", "B" (bytes), or empty.
    unit: str = ""
    # Whether it is also measured for each kind of message, as `NAME.MESSAGE`.
    by_message: bool = False
    # Whether it is measured only under names that the user gives, as `final.NAME` is.
    by_name: bool = False
    # Whether it is the mean of a series over time.
    is_series: bool = False
    # For a statistic of `SAMPLES`: their name, and the function that computes it from them.
    samples: str = ""
    statistic: Callable[[Sequence[float]], float] | None = None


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
    is_seeded: bool = False  # does the seed decide all figures but the time that a run takes?
    # The figures of a run that are conditions, whose mean is a probability.
    list_conditions: Callable[[Any, SweepRun], Collection[str]] = lambda model, run: ()

    def make_keywords(self, run: SweepRun) -> dict[str, Any]:
        """The settings of a run as arguments of the library. A changed input file outdates it."""
        keywords = {}
        for key, value in run.settings.items():
            setting = self.keys[key]
            located = setting.locate(value, run.folder)
            if setting.is_input and os.path.isfile(located):
                note_file(located, value)
            keywords[setting.keyword or key] = setting.convert(located)
        return keywords

    def figure(self, name: str) -> Figure | None:
        return find_figure(name, {f.name: f for f in self.figures})

    def column(self, size: str, given: Collection[str]) -> str:
        """The column of a size or parameter: its name, or `sizes.NAME` if that is taken.

        A setting takes its name only if it is `given`, so a new flag renames nothing.
        """
        figures = [figure.name for figure in self.figures if not figure.by_name]
        taken = {*LEADING_COLUMNS, *TRAILING_COLUMNS, *given, *figures}
        return f"sizes.{size}" if size in taken else size


def find_figure(name: str, figures: Mapping[str, Figure]) -> Figure | None:
    """Looks up a figure. `NAME.MESSAGE` is the figure NAME restricted to one kind of message."""
    whole, dot, message = name.partition(".")
    figure = figures.get(whole)
    if figure is None or not dot:
        return None if figure and figure.by_name else figure  # a size may be called `rate`
    if not (figure.by_message or figure.by_name):
        return None
    return Figure(name, f"{figure.label}: {message}", figure.unit, is_series=figure.is_series)


def format_value(value: Any) -> str:
    """A value as the command line and the files of a sweep write it."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, float):
        return f"{value:g}"
    return str(value)


def format_label(value: Any) -> str:
    """Formats a value for a table or plot: None is blank, and the empty string is "none"."""
    return "" if value is None else format_value(value) or "none"


# ── validators of settings ──


def integer_reader(minimum: int, maximum: int = 1 << 62) -> Callable[[Any], int]:
    """A validator for integers in this range."""

    def read(value: Any) -> int:
        if isinstance(value, float) and value.is_integer():
            value = int(value)
        if type(value) is not int or not minimum <= value <= maximum:
            between = (
                f"from {minimum} to {maximum}" if maximum < 1 << 62 else f"of at least {minimum}"
            )
            raise UsageError(f"{quote_value(value)} is not a whole number {between}")
        return value

    return read


def read_bool(value: Any) -> bool:
    if not isinstance(value, bool):
        raise UsageError(f"{quote_value(value)} is neither true nor false")
    return value


def read_expressions(value: Any) -> tuple[str, ...]:
    """Turns a table of expressions into texts NAME=EXPR."""
    if not isinstance(value, Mapping):
        raise UsageError(f"{quote_value(value)} is not a table", 'for example { NAME = "EXPR" }')
    return tuple(f"{name}={read_text(text)}" for name, text in value.items())


def read_name(value: Any) -> str:
    """Validates a non-empty string."""
    if not isinstance(value, str) or not value:
        raise UsageError(f"{quote_value(value)} is not a name")
    return value


def read_text(value: Any) -> str:
    """Validates a string, which may be empty."""
    if not isinstance(value, str):
        raise UsageError(f"{quote_value(value)} is not a string")
    return value


def choice_reader(*choices: str) -> Callable[[Any], str]:
    """A validator that accepts only these words."""

    def read(value: Any) -> str:
        if value not in choices:
            hint = suggest_name(value, choices) if isinstance(value, str) else None
            raise UsageError(f"{quote_value(value)} is not one of {', '.join(choices)}", hint)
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
