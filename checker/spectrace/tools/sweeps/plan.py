"""Turns a sweep file into runs and plots. All errors are found before the first run."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from importlib import import_module
from itertools import product
from math import prod
from pathlib import Path
from typing import Any

import msgspec

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import Error, UsageError
from spectrace.base.spec_files import run_file
from spectrace.conformance.events.toml_file import TomlFile, read_toml
from spectrace.core.typed.model import Model
from spectrace.language.settings import validate_instance_name, validate_sizes
from spectrace.loading.api import load
from spectrace.tools.sweeps.file_errors import ErrorCollector
from spectrace.tools.sweeps.kind import (
    BASE,
    RunKind,
    SweepRun,
    choice_reader,
    find_figure,
    integer_reader,
    quote_value,
    read_name,
    read_seconds,
    read_size,
)
from spectrace.tools.sweeps.registry import MEASURED

MAX_RUNS = 100_000
MAX_WRONG = 10  # invalid values reported for one key
LIMITS = {"time_limit": read_seconds, "max_memory": read_size, "repeat": integer_reader(1, 10_000)}
RUN_KEYS = ("command", "spec", "instance", "sizes", *LIMITS)
TOP_KEYS = ("title", "about", "measure", "run", "plot", *LIMITS)


@dataclass(frozen=True)
class Plot:
    """A plot, as the file describes it."""

    name: str
    x: str = ""
    # The columns to draw, each as a line or bars; in a grid, the column of the vertical axis.
    y: tuple[str, ...] = ()
    # Columns whose values split the runs into separate lines, bars or grids.
    by: tuple[str, ...] = ()
    kind: str = "line"
    # The column that a grid's cells show.
    value: str = "verdict"
    # The logarithmic axes.
    log: str = ""
    where: Mapping[str, Any] = field(default_factory=dict)
    title: str = ""
    x_label: str = ""
    y_label: str = ""
    # In cm.
    width: float = 12.0
    height: float = 8.0


@dataclass
class SweepPlan:
    """The runs and plots of a sweep."""

    title: str = ""
    about: str = ""
    file: str = ""
    text: str = ""
    # The figures that are wanted; empty means all.
    measure: tuple[str, ...] = ()
    runs: dict[str, SweepRun] = field(default_factory=dict)
    plots: list[Plot] = field(default_factory=list)
    models: dict[str, Model] = field(default_factory=dict)
    """Keyed by a hash of the spec's text and the texts it depends on (see `_texts`)."""


def kind_of(command: str) -> RunKind:
    """The RunKind of a command, imported on demand."""
    module, name = MEASURED[command].split(":")
    run_kind = getattr(import_module(module), name)
    assert isinstance(run_kind, RunKind)
    return run_kind


def key_of(run: SweepRun) -> str:
    """A hash that identifies a run.

    Limits are left out: a run that finishes within its limits does not depend on them.
    """
    same = (
        run.command,
        run.source,
        run.instance,
        sorted(run.sizes.items()),
        sorted(run.settings.items()),
        run.repetition,
    )
    return hashlib.sha256(msgspec.json.encode(same)).hexdigest()[:32]


def read_plan(sweep: str | Path | Mapping[str, Any]) -> SweepPlan:
    """The plan of a file, or of the same keys and values in a dict. Raises UsageError."""
    if isinstance(sweep, Mapping):
        return PlanReader(dict(sweep), ErrorCollector("", ""), Path()).plan()
    file = str(sweep)
    text = read_toml(sweep)
    data = TomlFile(file, text).data()
    return PlanReader(data, ErrorCollector(file, text), Path(sweep).parent).plan()


class PlanReader:
    """Reads the content of one file, and collects its errors."""

    def __init__(self, data: dict[str, Any], errors: ErrorCollector, folder: Path) -> None:
        self.data = data
        self.errors = errors
        self.folder = folder
        self.loaded: dict[str, tuple[str, Model] | None] = {}
        self.columns: dict[str, None] = dict.fromkeys(BASE)

    def plan(self) -> SweepPlan:
        """Raises UsageError."""
        data = self.data
        plan = SweepPlan(file=self.errors.file, text=self.errors.text)
        self._check_keys((), data, TOP_KEYS)
        plan.title = self._read_value((), data, "title", read_name, "")
        plan.about = self._read_value((), data, "about", read_name, "")
        commands = {
            c
            for t in _tables(data.get("run"))
            if isinstance(c := t.get("command", "check"), str) and c in MEASURED
        }
        figures = {f.name: f for c in sorted(commands) for f in kind_of(c).figures}
        asked = data.get("measure", [])
        of_messages = [
            n
            for n in _flatten(asked)
            if isinstance(n, str) and "." in n and find_figure(n, figures)
        ]
        plan.measure = tuple(
            self._read_columns(("measure",), asked, [*figures, *BASE, *of_messages])
        )
        drawn = [
            x
            for plot in _tables(data.get("plot"))
            for key in ("x", "y", "value")
            for x in _flatten(plot.get(key, ()))
        ]
        wanted = {*plan.measure, *(name for name in drawn if isinstance(name, str))}
        defaults = self._read_limits((), data)
        for n, table in enumerate(self._read_tables("run")):
            for run in self._read_runs(("run", n), table, defaults, wanted):
                plan.runs.setdefault(key_of(run), run)
        if data.get("run", []) in ([], ()):
            self.errors.note(
                (), "there is nothing to run", 'begin with [[run]] and spec = "two_phase_commit"'
            )
        models = dict(entry for entry in self.loaded.values() if entry)
        messages = sorted({name for model in models.values() for name in model.messages})
        for name in of_messages if self.loaded else ():
            if (message := name.partition(".")[2]) not in messages:
                hint = suggest_name(message, messages) or (
                    f"there are {', '.join(messages)}" if messages else None
                )
                self.errors.note(
                    ("measure",), f"{name}: no spec here has a message `{message}`", hint
                )
        self.columns |= dict.fromkeys(figures)
        self.columns |= dict.fromkeys(
            f"{name}.{m}" for name, f in figures.items() if f.by_message for m in messages
        )
        plan.plots = [
            self._read_plot(("plot", n), table) for n, table in enumerate(self._read_tables("plot"))
        ]
        self._check_plot_names(plan.plots)
        self.errors.check()
        plan.models = models
        return plan

    # runs

    def _read_runs(
        self,
        at: tuple[Any, ...],
        table: dict[str, Any],
        defaults: dict[str, Any],
        measured: set[str],
    ) -> Iterator[SweepRun]:
        command = table.get("command", "check")
        if not isinstance(command, str) or command not in MEASURED:
            hint = suggest_name(str(command), MEASURED)
            return self.errors.note(
                (*at, "command"), f"{quote_value(command)} is none of {', '.join(MEASURED)}", hint
            )
        kind = kind_of(command)
        flag_keys = {k: key for k, key in kind.keys.items() if key.flag}
        self._check_keys(at, table, (*RUN_KEYS, *flag_keys))
        limits = defaults | self._read_limits(at, table)
        settings = {
            k: self._read_axis((*at, k), table[k], key.read)
            for k, key in flag_keys.items()
            if k in table
        }
        kind.choose(settings, measured)
        self.columns |= dict.fromkeys(k for k in settings if k in flag_keys)
        if "spec" not in table:
            return self.errors.note(
                at, "`spec` is missing", "the name of a shipped protocol, or the path of a spec"
            )
        repetitions = range(1, limits.pop("repeat", 1) + 1)
        for name in self._read_axis((*at, "spec"), table["spec"], read_name):
            loaded = self._load((*at, "spec"), name)
            if not loaded:
                continue
            source, model = loaded
            sizes = self._read_sizes((*at, "sizes"), table.get("sizes", {}), model)
            self.columns |= dict.fromkeys(map(kind.column, [*model.sorts, *model.params]))
            instances = self._read_instances((*at, "instance"), table.get("instance"), model)
            for key, values in settings.items():
                self._check_fit((*at, key), kind.keys[key].fits, model, values)
            count = prod(map(len, (instances, *sizes.values(), *settings.values(), repetitions)))
            if count > MAX_RUNS:
                self.errors.note(at, f"{count:,} runs, but the limit is {MAX_RUNS:,}")
                continue
            base = SweepRun(command, self._path(name), source=source, **limits)
            for instance, chosen, given, n in product(
                instances, _combinations(sizes), _combinations(settings), repetitions
            ):
                yield replace(base, instance=instance, sizes=chosen, settings=given, repetition=n)
        return None

    def _read_limits(self, at: tuple[Any, ...], table: Mapping[str, Any]) -> dict[str, Any]:
        """The limits that a table sets."""
        limits = {key: self._read_value(at, table, key, read, None) for key, read in LIMITS.items()}
        return {key: value for key, value in limits.items() if value is not None}

    def _check_fit(
        self,
        at: tuple[Any, ...],
        fits: Callable[[Model, Any], object] | None,
        model: Model,
        values: list[Any],
    ) -> None:
        """Reports the values that are invalid for this spec."""
        if fits is None:
            return
        for value in values:
            try:
                fits(model, value)
            except UsageError as why:
                self.errors.note(at, why.text.removeprefix("--faults "), why.hint)

    def _path(self, spec: str) -> str:
        """The spec's path relative to the sweep file if it exists there, otherwise the name
        unchanged.
        """
        beside = self.folder / spec
        return str(beside) if beside.is_file() else spec

    def _load(self, at: tuple[Any, ...], spec: str) -> tuple[str, Model] | None:
        """The hash of a spec's texts (see `_texts`), and its model; None if it cannot be loaded."""
        if spec not in self.loaded:
            self.loaded[spec] = None
            try:
                if spec == "-":
                    raise UsageError("a sweep reads specs from files")
                model = load(self._path(spec))
                self.loaded[spec] = (
                    hashlib.sha256("\0".join(_texts(model)).encode()).hexdigest()[:16],
                    model,
                )
            except Error as why:
                hint = f"`spectrace check {spec}` shows them" if why.kind == "spec" else None
                self.errors.note(at, why.text, why.hint or hint)
        return self.loaded[spec]

    def _read_instances(self, at: tuple[Any, ...], given: Any, model: Model) -> list[str | None]:
        """The named instances; by default the first."""
        if given == "*":
            return list(model.instances) or [None]
        if given is None:
            return [next(iter(model.instances), None)]
        return self._read_axis(
            at, given, lambda name: validate_instance_name(model, read_name(name))
        )

    def _read_sizes(self, at: tuple[Any, ...], given: Any, model: Model) -> dict[str, list[Any]]:
        if not isinstance(given, Mapping):
            self.errors.note(
                at, f"{quote_value(given)} is not a table", "for example sizes = { N = 3 }"
            )
            return {}
        return {
            name: self._read_axis(
                (*at, name), value, lambda v, name=name: validate_sizes(model, {name: v})[name]
            )
            for name, value in given.items()
        }

    # plots

    def _read_plot(self, at: tuple[Any, ...], table: dict[str, Any]) -> Plot:
        names = tuple(Plot.__dataclass_fields__)
        self._check_keys(at, table, names)
        kind = self._read_value(at, table, "kind", choice_reader("line", "bar", "grid"), "line")
        columns = {
            k: tuple(self._read_columns((*at, k), table.get(k, []), self.columns))
            for k in ("x", "y", "by", "value")
        }
        for key in ("x", "y"):
            if key not in table:
                self.errors.note(
                    at, f"`{key}` is missing", "the name of a column, such as a size or a figure"
                )
        for key in ("x", "value", *(["y"] if kind == "grid" else [])):
            if len(columns[key]) > 1:
                self.errors.note((*at, key), "this takes one column")
        where = table.get("where", {})
        if not isinstance(where, Mapping):
            self.errors.note(
                (*at, "where"),
                f"{quote_value(where)} is not a table",
                'for example where = { verdict = "holds" }',
            )
            where = {}
        self._read_columns((*at, "where"), list(where), self.columns)
        texts = {
            k: self._read_value(at, table, k, read_name, "")
            for k in ("title", "x_label", "y_label")
        }
        sides = {
            k: self._read_value(at, table, k, _read_centimetres, getattr(Plot, k))
            for k in ("width", "height")
        }
        return Plot(
            self._read_value(at, table, "name", _read_file_name, str(at[1] + 1)),
            "".join(columns["x"][:1]),
            columns["y"],
            columns["by"],
            kind,
            "".join(columns["value"][:1]) or "verdict",
            self._read_value(at, table, "log", choice_reader("x", "y", "xy"), ""),
            dict(where),
            **texts,
            **sides,
        )

    def _check_plot_names(self, plots: list[Plot]) -> None:
        names = [p.name for p in plots]
        for n, name in enumerate(names):
            if name in names[:n]:
                self.errors.note(("plot", n, "name"), f"two plots have the name {name}")

    # values

    def _read_tables(self, key: str) -> list[dict[str, Any]]:
        """The tables of this name."""
        given = self.data.get(key, [])
        tables = _tables(given)
        if len(tables) < (len(given) if isinstance(given, list | tuple) else 1):
            self.errors.note((key,), "this is a table", f"write [[{key}]] above its keys")
        return tables

    def _check_keys(
        self, at: tuple[Any, ...], table: Mapping[str, Any], allowed: Iterable[str]
    ) -> None:
        allowed = list(allowed)
        for key in table:
            if key not in allowed:
                self.errors.note(
                    (*at, str(key)),
                    "there is no such key",
                    suggest_name(str(key), allowed) or f"there are {', '.join(allowed)}",
                )

    def _read_value(
        self, at: tuple[Any, ...], table: Mapping[str, Any], key: str, read: Any, default: Any
    ) -> Any:
        """The value of a key, validated by `read`; `default` if it is missing or invalid.

        Notes the error.
        """
        if key not in table:
            return default
        try:
            return read(table[key])
        except UsageError as why:
            self.errors.note((*at, key), why.text, why.hint)
            return default

    def _read_axis(self, at: tuple[Any, ...], given: Any, read: Any) -> list[Any]:
        """All values of a setting: one, a list, or a range."""
        distinct: dict[tuple[type, Any], None] = {}  # keyed by type too, because True == 1
        wrong = 0
        for value in _flatten(given):
            if wrong == MAX_WRONG:
                break
            try:
                if isinstance(value, UsageError):
                    raise value
                value = read(value)
                distinct[type(value), value] = None
            except Error as why:
                wrong += 1
                hint = re.sub(r"-D (\w+)=", r"\1 = ", why.hint) if why.hint else None
                if isinstance(value, str) and (
                    ends := re.fullmatch(r"\s*(\d+)\s*(?:-|:|\.+|…|–|to)\s*(\d+)\s*", value)
                ):
                    hint = f'a range is written "{ends[1]}..{ends[2]}"'
                self.errors.note(at, re.sub(r"^(-D|--\w+) ", "", why.text), hint)
        if not distinct and given in ([], ()):
            self.errors.note(at, "an empty list: nothing would run")
        return [value for _, value in distinct]

    def _read_columns(self, at: tuple[Any, ...], given: Any, allowed: Iterable[str]) -> list[str]:
        """The valid column names in `given`, a name or a list.

        Notes an error for each other one.
        """
        names = [given] if isinstance(given, str) else given
        allowed = list(allowed)
        if not isinstance(names, list | tuple) or not all(isinstance(x, str) for x in names):
            self.errors.note(at, f"{quote_value(given)} is neither a name nor a list of names")
            return []
        for name in names:
            if name not in allowed:
                self.errors.note(
                    at,
                    f"there is no column `{name}`",
                    suggest_name(name, allowed) or f"there are {', '.join(allowed)}",
                )
        return [name for name in names if name in allowed]


def _texts(model: Model) -> list[str]:
    """The texts of a spec, its imported modules, its run file, and the specs that it refines."""
    beside = run_file(model.source.name)
    return [
        model.source.text,
        *(module.text for module in model.source.imported),
        *([read_toml(beside)] if beside else []),
        *(t for r in model.refinements for t in _texts(r.spec)),
    ]


def _combinations(axes: Mapping[str, list[Any]]) -> list[dict[str, Any]]:
    """Each combination of the values."""
    return [dict(zip(axes, values)) for values in product(*axes.values())]


def _tables(given: Any) -> list[dict[str, Any]]:
    listed = given if isinstance(given, list | tuple) else [given]
    return [dict(t) for t in listed if isinstance(t, Mapping)]


def _flatten(given: Any) -> Iterator[Any]:
    """The values in `given`, with lists and ranges such as "1..5" expanded.

    Yields a UsageError in place of an invalid range.
    """
    if isinstance(given, list | tuple | range | set):
        if isinstance(given, range) and given[MAX_RUNS:]:
            count = (given[-1] - given[0]) // given.step + 1  # `len` fails for a huge range
            yield UsageError(f"{count:,} values, but the limit is {MAX_RUNS:,} runs")
            return
        for item in given:
            yield from _flatten(item)
    elif isinstance(given, str) and (
        ends := re.fullmatch(r"\s*(-?\d{1,18})\s*\.\.\s*(-?\d{1,18})\s*", given)
    ):
        first = int(ends[1])
        last = int(ends[2])
        if first > last:
            yield UsageError(f"the range {given} is empty", f"write {last}..{first}")
        else:
            yield from _flatten(range(first, last + 1))
    else:
        yield given


def _read_centimetres(value: Any) -> float:
    if isinstance(value, bool) or not isinstance(value, int | float) or not 2 <= value <= 100:
        raise UsageError(f"{quote_value(value)} is not a length from 2 to 100 cm")
    return float(value)


def _read_file_name(value: Any) -> str:
    if not re.fullmatch(r"[\w-]{1,60}", str(value)):
        raise UsageError(
            f"{quote_value(value)} cannot be a part of a file name", "use letters, digits, - and _"
        )
    return str(value)


__all__ = ["Plot", "SweepPlan", "key_of", "kind_of", "read_plan"]
