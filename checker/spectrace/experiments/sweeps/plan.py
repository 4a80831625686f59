"""Turns the TOML file of `spectrace sweep` into a plan: the runs to execute, and the plots to draw.

    measure = ["states"]            the *figures*, or measured numbers, to report
    [[run]]
    spec = "two_phase_commit"       the command is `check` by default
    sizes = { RM = "1..6" }         six runs
    [[plot]]
    x = "RM"                        plots name columns of the results: sizes, settings, figures
    y = "states"

Each setting of a [[run]] table is an axis, and the runs are their product: two instances with
`sizes = { N = "1..3" }` make six. A run is identified by a hash that includes the spec's text, so
equal runs are made once, and a changed spec makes new ones. `vary = { p = [0.01, 0.1] }` adds an
axis of numbers, which other values of the table mention, as in `faults = "loss=$p"`.

All errors are found before the first run. So `PlanReader` does not stop at an invalid value: it
notes the error under the value's `path` of keys (file_errors.py), and goes on with a default.
"""

from __future__ import annotations

import hashlib
import math
import os
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import partial
from itertools import product
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.commands import validate_instance_name, validate_sizes
from spectrace.core.interface.errors import Error, UsageError, suggest_name
from spectrace.core.interface.files import TomlFile, read_toml, spec_files
from spectrace.core.interface.loading import load, released
from spectrace.core.interface.spec import Model
from spectrace.experiments.sweeps.file_errors import ErrorCollector, KeyPath
from spectrace.experiments.sweeps.kind import (
    LEADING_COLUMNS,
    TIME,
    SweepRun,
    SweepSetting,
    choice_reader,
    find_figure,
    integer_reader,
    quote_value,
    read_bool,
    read_name,
    read_seconds,
    read_size,
)
from spectrace.experiments.sweeps.modules import SweptModule, SweptSpec, find_lemma_file
from spectrace.experiments.sweeps.options import REFUSED
from spectrace.experiments.sweeps.registry import MEASURED, figures_of_commands, kind_of

MAX_RUNS = 100_000
CUMULATIVE = "cumulative"
PLOT_KINDS = ("line", "bar", "grid", CUMULATIVE)
VARIANT = "variant"  # the column that tells runs apart if nothing else does
MAX_INVALID = 10  # invalid values reported for one key
LIMITS = {"time_limit": read_seconds, "max_memory": read_size, "repeat": integer_reader(1, 10_000)}
RUN_KEYS = ("command", "spec", "instance", "sizes", "vary", *LIMITS)
TOP_KEYS = ("title", "about", "measure", "confidence", "run", "plot", *LIMITS)
RANGE = re.compile(r"\s*(-?\d{1,18})\s*\.\.\s*(-?\d{1,18})\s*")
MISSPELT_RANGE = re.compile(r"\s*(\d+)\s*(?:-|:|\.+|…|–|to)\s*(\d+)\s*")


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
    # The logarithmic axes: "x", "y", "xy" or none.
    log: str = ""
    # Only the runs that have these values, by column, are drawn.
    where: Mapping[str, Any] = field(default_factory=dict)
    title: str = ""
    x_label: str = ""
    y_label: str = ""
    # The size in cm.
    width: float = 12.0
    height: float = 8.0
    confidence: bool = False  # see `SweepPlan`
    is_over_time: bool = False  # no key of the file: `x` is TIME, and each `y` is a series


@dataclass
class SweepPlan:
    """The runs and plots of a sweep."""

    title: str = ""
    about: str = ""
    file: str = ""
    text: str = ""
    # The figures that are wanted; empty means all.
    measure: tuple[str, ...] = ()
    # Whether a mean comes with its 95% confidence interval, or with the standard deviation.
    confidence: bool = False
    # The figures that the file defines, such as `final.ignorant`.
    own_figures: tuple[str, ...] = ()
    runs: dict[str, SweepRun] = field(default_factory=dict)
    plots: list[Plot] = field(default_factory=list)
    # The loaded specs by their `hash_spec`, which is the `source` of a run.
    models: dict[str, SweptSpec] = field(default_factory=dict)
    # Their names in the results: that of the protocol, or as in the file if two have the same.
    names: dict[str, str] = field(default_factory=dict)

    def list_requested(self) -> set[str]:
        """The columns that the file names. A table shows such a figure even without a value."""
        plotted = (name for plot in self.plots for name in (plot.x, *plot.y, plot.value))
        return {*self.measure, *self.own_figures, *plotted}


def key_of(run: SweepRun) -> str:
    """A hash that identifies a run.

    Limits are left out: a run that finishes within its limits does not depend on them.
    """
    identity = (
        run.command,
        run.source,
        run.instance,
        sorted(run.sizes.items()),
        sorted(run.settings.items()),
        run.repetition,
        *sorted(run.varied.items()),
    )
    return hashlib.sha256(msgspec.json.encode(identity)).hexdigest()[:32]


def read_plan(sweep: str | Path | Mapping[str, Any]) -> SweepPlan:
    """The plan of a file, or of the same keys and values in a dict. Raises UsageError."""
    if isinstance(sweep, Mapping):
        return PlanReader(dict(sweep), ErrorCollector("", ""), Path()).read()
    file = str(sweep)
    text = read_toml(sweep)
    data = TomlFile(file, text).data()
    return PlanReader(data, ErrorCollector(file, text), Path(sweep).parent).read()


class PlanReader:
    """Reads the content of one file, and collects its errors."""

    def __init__(self, data: dict[str, Any], errors: ErrorCollector, folder: Path) -> None:
        self.data = data
        self.errors = errors
        self.folder = folder
        # The hash and model of each spec by its name in the file; None if it has errors.
        self.loaded: dict[str, tuple[str, SweptSpec] | None] = {}
        # The columns that plots may use, as an ordered set.
        self.columns: dict[str, None] = dict.fromkeys(LEADING_COLUMNS)
        self.samples: list[str] = []  # the distributions that a cumulative plot may show
        self.series: list[str] = []  # the figures that a plot may show over time
        # The numbers of `vary` that are being inserted, and what each key and value was before.
        self.varied: dict[str, float] = {}
        self.templates: dict[tuple[str | int, Any], str] = {}

    def read(self) -> SweepPlan:
        """Reads the whole sweep. Raises one UsageError that lists all errors."""
        data = self.data
        plan = SweepPlan(file=self.errors.file, text=self.errors.text)
        self._check_keys((), data, TOP_KEYS)
        plan.title = self._read_value((), data, "title", read_name, "")
        plan.about = self._read_value((), data, "about", read_name, "")

        figures = figures_of_commands(self._used_commands())
        plan.confidence = self._read_value((), data, "confidence", read_bool, False)
        plan.own_figures = tuple(
            f"{key}.{name}"
            for table in _as_tables(data.get("run"))
            for key, named in table.items()
            if key in figures and isinstance(named, Mapping)
            for name in named
        )
        self.series = [x for x in plan.own_figures if figures[x.partition(".")[0]].is_series]
        figures = {name: figure for name, figure in figures.items() if not figure.by_name}
        requested = data.get("measure", [])
        # Figures such as `messages.Prepare`. Their messages are checked once the specs are loaded.
        per_message = [
            name
            for name in _flatten(requested)
            if isinstance(name, str) and "." in name and find_figure(name, figures)
        ]
        allowed = [*figures, *LEADING_COLUMNS, *per_message, *plan.own_figures]
        plan.measure = tuple(self._read_columns(("measure",), requested, allowed))

        needed = {*plan.measure, *self._plotted_columns()}
        default_limits = self._read_limits((), data)
        for index, table in enumerate(self._read_tables("run")):
            for varied in self._read_varied(("run", index, "vary"), table):
                self.varied = varied
                self.templates = {}
                for run in self._read_runs(("run", index), table, default_limits, needed):
                    plan.runs.setdefault(key_of(run), run)
                if self.varied and len(plan.runs) > MAX_RUNS:
                    self.errors.note(("run", index), f"over {MAX_RUNS:,} runs, which is the limit")
                    break
        if data.get("run", []) in ([], ()):
            hint = 'begin with [[run]] and spec = "two_phase_commit"'
            self.errors.note((), "there is nothing to run", hint)

        plan.models = dict(entry for entry in self.loaded.values() if entry)
        plan.names = self._name_specs(plan.models)
        messages = sorted({name for model in plan.models.values() for name in model.messages})
        if self.loaded:
            self._check_messages(per_message, messages)
        self.columns |= dict.fromkeys([*figures, *plan.own_figures])
        self.samples = [*dict.fromkeys(x.samples for x in figures.values() if x.samples)]
        for name, figure in figures.items():
            if figure.by_message:
                self.columns |= dict.fromkeys(f"{name}.{message}" for message in messages)

        for index, table in enumerate(self._read_tables("plot")):
            plan.plots.append(
                self._read_plot(("plot", index), {"confidence": plan.confidence} | table)
            )
        self._check_plot_names(plan.plots)
        self.errors.check()
        return plan

    def _name_specs(self, models: Mapping[str, SweptSpec]) -> dict[str, str]:
        written = {entry[0]: spec for spec, entry in reversed(self.loaded.items()) if entry}
        names = {source: model.name for source, model in models.items()}
        protocols = list(names.values())
        for number, (source, name) in enumerate(names.items(), 1):
            if protocols.count(name) > 1:
                names[source] = f"{name} {number}" if "\n" in written[source] else written[source]
        return names

    def _used_commands(self) -> list[str]:
        """The valid commands of the [[run]] tables, sorted."""
        commands = [table.get("command", "check") for table in _as_tables(self.data.get("run"))]
        return sorted({name for name in commands if isinstance(name, str) and name in MEASURED})

    def _plotted_columns(self) -> Iterator[str]:
        for table in _as_tables(self.data.get("plot")):
            for key in ("x", "y", "value"):
                yield from (name for name in _flatten(table.get(key, ())) if isinstance(name, str))

    def _check_messages(self, figures: list[str], messages: list[str]) -> None:
        """Notes an error for each figure `NAME.MESSAGE` whose message is in none of the specs."""
        for figure in figures:
            message = figure.partition(".")[2]
            if message in messages:
                continue
            hint = suggest_name(message, messages)
            if messages and not hint:
                hint = f"there are {', '.join(messages)}"
            text = f"{figure}: no spec here has a message `{message}`"
            self.errors.note(("measure",), text, hint)

    # ── runs ──

    def _read_varied(self, path: KeyPath, table: dict[str, Any]) -> Iterator[dict[str, float]]:
        """Yields each combination of the numbers in `vary`; without it, one that is empty."""
        given = table.get("vary", {})
        if not isinstance(given, Mapping):
            hint = "for example vary = { p = [0.01, 0.1] }"
            self.errors.note(path, f"{quote_value(given)} is not a table", hint)
            return
        self.varied = {}
        axes = {name: self._read_axis((*path, name), x, _read_number) for name, x in given.items()}
        users = [x for key, x in table.items() if key not in ("vary", "spec", "instance", *LIMITS)]
        mentions = _find_mentions(axes).findall(repr(users)) if axes else []
        for name in axes.keys() - {braced or plain for braced, plain in mentions}:
            hint = f'mention it, as in faults = "loss=${name}"'
            self.errors.note((*path, name), "no size or option uses it", hint)
        for values in product(*axes.values()):
            yield dict(zip(axes, values))

    def _read_runs(
        self,
        path: KeyPath,
        table: dict[str, Any],
        defaults: dict[str, Any],
        measured: set[str],
    ) -> Iterator[SweepRun]:
        """Yields a run for each combination of the values in one [[run]] table.

        defaults: the limits set at the top of the file.
        measured: the columns that are reported or plotted, which may call for further settings.
        """
        command = table.get("command", "check")
        if not isinstance(command, str) or command not in MEASURED:
            hint = suggest_name(str(command), MEASURED)
            text = f"{quote_value(command)} is not one of {', '.join(MEASURED)}"
            self.errors.note((*path, "command"), text, hint)
            return
        # `kind` describes the command. Its `keys` are its settings, of which the file may set those
        # that have a flag on the command line.
        kind = kind_of(command)
        flags = {key: setting for key, setting in kind.keys.items() if setting.flag}
        self._check_keys(path, table, (*RUN_KEYS, *flags))
        limits = defaults | self._read_limits(path, table)
        settings = {
            key: self._read_axis((*path, key), table[key], partial(self._read_setting, setting))
            for key, setting in flags.items()
            if key in table
        }
        key_of_flag: dict[str | None, str] = {}
        for key in settings:
            if (other := key_of_flag.setdefault(flags[key].flag, key)) != key:
                self.errors.note((*path, key), f"`{other}` is the same option", "give only one")
        # This adds to `settings` what the figures need. For example, to measure `states`, `check`
        # runs without symmetry reduction unless the file sets `symmetry`.
        kind.choose(settings, measured)
        self.columns |= dict.fromkeys(key for key in settings if key in flags)
        if "spec" not in table:
            hint = "the name of a shipped protocol, or the path of a spec"
            self.errors.note(path, "`spec` is missing", hint)
            return
        repetitions = range(1, limits.pop("repeat", 1) + 1)
        # Without seeds of the user's, each repetition gets its own. The first has the default, 0.
        needs_seeds = kind.is_seeded and "seed" not in table and len(repetitions) > 1
        if needs_seeds:
            self.columns["seed"] = None
        for name in self._read_axis((*path, "spec"), table["spec"], read_name):
            folders = [
                flags["library"].locate(x, str(self.folder)) for x in settings.get("library", [])
            ]
            loaded = self._load((*path, "spec"), name, folders)
            if not loaded:
                continue
            source, model = loaded
            sizes = self._read_sizes((*path, "sizes"), table.get("sizes", {}), model)
            own = [kind.column(x, settings) for x in (*model.sorts, *model.params)]
            self.columns |= dict.fromkeys([*own, *self.varied])
            for taken in self.varied:
                if taken in own or kind.column(taken, [*settings, VARIANT]) != taken:
                    text = "a size, option or metric has this name"
                    self.errors.note((*path, "vary", taken), text, "choose another")
            instances = self._read_instances((*path, "instance"), table.get("instance"), model)
            for key, values in settings.items():
                self._check_fit((*path, key), kind.keys[key].fits, model, values)
            count = math.prod(
                map(len, (instances, *sizes.values(), *settings.values(), repetitions))
            )
            if count > MAX_RUNS:
                self.errors.note(path, f"{count:,} runs, but the limit is {MAX_RUNS:,}")
                continue
            base = SweepRun(command, self._resolve_spec(name), source=source, **limits)
            base = replace(base, folder=str(self.folder), varied=self.varied)
            grid = product(instances, _combinations(sizes), _combinations(settings), repetitions)
            for instance, run_sizes, run_settings, n in grid:
                given = (*run_sizes.items(), *run_settings.items())
                run = replace(base, instance=instance, sizes=run_sizes, repetition=n)
                yield replace(
                    run,
                    settings=run_settings | {"seed": n - 1} if needs_seeds else run_settings,
                    templates={x[0]: self.templates[x] for x in given if x in self.templates},
                )

    def _read_setting(self, setting: SweepSetting, value: Any) -> Any:
        """Validates a value. A path stays as it is written, so that the folder may be moved."""
        if setting.is_output:
            path = self.folder / setting.read(value)
            if self.errors.file and self.folder.resolve() not in path.resolve().parents:
                raise UsageError(f"{quote_value(value)} is no file in the folder of the sweep")
        given = os.fspath(value) if isinstance(value, Path) else value
        read = setting.read(setting.locate(given, str(self.folder)))
        return given if setting.is_input or setting.is_output else read

    def _read_limits(self, path: KeyPath, table: Mapping[str, Any]) -> dict[str, Any]:
        """The limits that a table sets."""
        limits = {
            key: self._read_value(path, table, key, read, None) for key, read in LIMITS.items()
        }
        return {key: value for key, value in limits.items() if value is not None}

    def _check_fit(
        self,
        path: KeyPath,
        fits: Callable[[Model, Any], object] | None,
        model: SweptSpec,
        values: list[Any],
    ) -> None:
        """Reports the values of a setting that are invalid for this spec, for which `fits`
        raises."""
        if fits is None or isinstance(model, SweptModule):  # for TLA+, each run reports its own
            return
        for value in values:
            try:
                fits(model, value)
            except UsageError as error:
                self.errors.note(path, re.sub(r"^--[\w-]+ ", "", error.text), error.hint)

    def _resolve_spec(self, spec: str) -> str:
        """Resolves a spec's path against the folder of the sweep file, if it exists there."""
        sibling = self.folder / spec
        return (
            str(sibling) if os.path.isfile(sibling) else spec
        )  # a text may be too long for a path

    def _load(self, path: KeyPath, spec: str, libraries: list[str]) -> tuple[str, SweptSpec] | None:
        """The hash of a spec's texts, and its model; None if it cannot be loaded."""
        if spec not in self.loaded:
            self.loaded[spec] = None
            try:
                if spec == "-":
                    raise UsageError("a sweep reads specs from files")
                file = self._resolve_spec(spec)
                model = SweptModule(file, libraries) if spec_files.is_tla(file) else load(file)
                self.loaded[spec] = _identify_spec(model, spec), model
            except Error as error:
                hint = f"`spectrace check {spec}` shows them" if error.kind == "spec" else None
                self.errors.note(path, error.text, error.hint or hint)
        return self.loaded[spec]

    def _read_instances(self, path: KeyPath, given: Any, model: SweptSpec) -> list[str | None]:
        """Returns the instances to run: those given, all for "*", or by default the first.

        The list is `[None]` if none is named and the spec declares none. For a TLA+ module
        (`SweptModule`), an instance is a configuration file.
        """
        if isinstance(given, str) and given == "*":
            return list(model.instances) or [None]
        if given is None:
            return [next(iter(model.instances), None)]
        if isinstance(model, SweptModule):
            return self._read_axis(path, given, lambda name: model.find_config(read_name(name)))
        return self._read_axis(
            path, given, lambda name: validate_instance_name(model, read_name(name))
        )

    def _read_sizes(self, path: KeyPath, given: Any, model: SweptSpec) -> dict[str, list[Any]]:
        if not isinstance(given, Mapping):
            self.errors.note(
                path, f"{quote_value(given)} is not a table", "for example sizes = { N = 3 }"
            )
            return {}

        def read(name: str, value: Any) -> Any:
            if isinstance(model, SweptModule):
                return model.validate_constant(name, value)
            return validate_sizes(model, {name: value})[name]

        return {
            name: self._read_axis((*path, name), value, partial(read, name))
            for name, value in given.items()
        }

    # ── plots ──

    def _read_plot(self, path: KeyPath, table: dict[str, Any]) -> Plot:
        self._check_keys(path, table, [x for x in Plot.__dataclass_fields__ if x != "is_over_time"])
        kind = self._read_value(path, table, "kind", choice_reader(*PLOT_KINDS), "line")
        allowed = [*self.columns, *(self.samples if kind == CUMULATIVE else ())]
        are_series = [name in self.series for name in _flatten(table.get("y", ()))]
        is_over_time = [*_flatten(table.get("x"))] == [TIME] and any(are_series)
        if is_over_time and not (kind == "line" and all(are_series)):
            self.errors.note(path, "a plot over time has only lines, each of a `level` or `rate`")
        axes = {"x": [TIME]} if is_over_time else {}
        columns = {
            k: tuple(self._read_columns((*path, k), table.get(k, []), axes.get(k, allowed)))
            for k in ("x", "y", "by", "value")
        }
        if kind == CUMULATIVE and "y" in table:
            self.errors.note((*path, "y"), "a cumulative plot has only `x`")
        for key in ("x",) if kind == CUMULATIVE else ("x", "y"):
            if key not in table:
                self.errors.note(
                    path, f"`{key}` is missing", "the name of a column, such as a size or a figure"
                )
        single_valued = ("x", "value", "y") if kind == "grid" else ("x", "value")
        for key in single_valued:
            if len(columns[key]) > 1:
                self.errors.note((*path, key), "expected a single column")
        where = table.get("where", {})
        if not isinstance(where, Mapping):
            self.errors.note(
                (*path, "where"),
                f"{quote_value(where)} is not a table",
                'for example where = { verdict = "holds" }',
            )
            where = {}
        self._read_columns((*path, "where"), list(where), self.columns)

        def read(key: str, validate: Callable[[Any], Any], default: Any = "") -> Any:
            return self._read_value(path, table, key, validate, default)

        return Plot(
            title=read("title", read_name),
            x_label=read("x_label", read_name),
            y_label=read("y_label", read_name),
            width=read("width", _read_centimetres, Plot.width),
            height=read("height", _read_centimetres, Plot.height),
            # The path is ("plot", index), so by default the plots are named 1, 2, and so on.
            name=read("name", _read_file_name, str(int(path[1]) + 1)),
            log=read("log", choice_reader("x", "y", "xy")),
            confidence=read("confidence", read_bool),
            kind=kind,
            is_over_time=is_over_time,
            x=next(iter(columns["x"]), ""),
            y=columns["y"],
            by=columns["by"],
            value=next(iter(columns["value"]), "verdict"),
            where=dict(where),
        )

    def _check_plot_names(self, plots: list[Plot]) -> None:
        names = [p.name for p in plots]
        for n, name in enumerate(names):
            if name in names[:n]:
                self.errors.note(("plot", n, "name"), f"two plots have the name {name}")

    # ── values ──

    def _read_tables(self, key: str) -> list[dict[str, Any]]:
        given = self.data.get(key, [])
        tables = _as_tables(given)
        entries = len(given) if isinstance(given, list | tuple) else 1
        if len(tables) < entries:
            self.errors.note((key,), "expected a table", f"write [[{key}]] above its keys")
        return tables

    def _check_keys(self, path: KeyPath, table: Mapping[str, Any], allowed: Iterable[str]) -> None:
        allowed = list(allowed)
        for key in table:
            if key in REFUSED and path[:1] == ("run",):
                self.errors.note((*path, key), "a sweep does not take this", REFUSED[key])
            elif key not in allowed:
                self.errors.note(
                    (*path, str(key)),
                    "unknown key",
                    suggest_name(str(key), allowed) or f"valid keys: {', '.join(allowed)}",
                )

    def _read_value(
        self, path: KeyPath, table: Mapping[str, Any], key: str, read: Any, default: Any
    ) -> Any:
        """The value of a key, validated by `read`; `default` if it is missing or invalid.

        Notes the error.
        """
        if key not in table:
            return default
        try:
            return read(table[key])
        except UsageError as error:
            self.errors.note((*path, key), error.text, error.hint)
            return default

    def _read_axis(self, path: KeyPath, given: Any, read: Any) -> list[Any]:
        """Returns the distinct values of a setting, given as one value, a list or a range."""
        distinct: dict[tuple[type, Any], None] = {}  # keyed by type too, because True == 1
        invalid = 0
        for value in _flatten(given):
            if invalid == MAX_INVALID:
                break
            try:
                if isinstance(value, UsageError):
                    raise value
                filled = _insert_numbers(value, self.varied)
                result = read(filled)
                distinct[type(result), result] = None
                if filled != value and isinstance(value, str):
                    self.templates[path[-1], result] = value
            except Error as error:
                invalid += 1
                # The validators name flags, and a sweep file has keys instead.
                hint = re.sub(r"-D (\w+)=", r"\1 = ", error.hint) if error.hint else None
                ends = MISSPELT_RANGE.fullmatch(value) if isinstance(value, str) else None
                if ends:
                    hint = f'a range is written "{ends[1]}..{ends[2]}"'
                self.errors.note(path, re.sub(r"^(-D|--\w+) ", "", error.text), hint)
        if not (distinct or invalid):
            self.errors.note(path, "an empty list: nothing would run")
        return [value for _, value in distinct]

    def _read_columns(self, path: KeyPath, given: Any, allowed: Iterable[str]) -> list[str]:
        """The valid column names in `given`, a name or a list.

        Notes an error for each other one.
        """
        names = [given] if isinstance(given, str) else given
        allowed = list(allowed)
        if not isinstance(names, list | tuple) or not all(isinstance(x, str) for x in names):
            self.errors.note(path, f"{quote_value(given)} is neither a name nor a list of names")
            return []
        for name in names:
            if name not in allowed:
                self.errors.note(
                    path,
                    f"there is no column `{name}`",
                    suggest_name(name, allowed) or f"valid columns: {', '.join(allowed)}",
                )
        return [name for name in names if name in allowed]


def name_outputs(run: SweepRun) -> SweepRun:
    """Gives each run a file of its own: `a.ndjson` becomes `a-1f3c9e07b2d4.ndjson`."""
    settings = dict(run.settings)
    for key, value in run.settings.items():
        if kind_of(run.command).keys[key].is_output:
            stem, dot, suffixes = Path(value).name.partition(".")
            settings[key] = str(Path(value).parent / f"{stem}-{key_of(run)[:12]}{dot}{suffixes}")
    return replace(run, settings=settings)


def _identify_spec(model: SweptSpec, written: str) -> str:
    """Equal texts give the same runs, unless these may read other files beside them."""
    name = model.source.name
    lemmas = find_lemma_file(name)
    has_more = (lemmas and lemmas.is_file()) or spec_files.run_file(name)
    is_own = os.path.basename(name) == os.path.basename(written)  # not shipped, and no text
    return hash_spec(model) + (f" {os.path.normpath(written)}" if has_more and is_own else "")


def hash_spec(model: SweptSpec, release: str | None = None) -> str:
    """Returns a hash of all texts of a spec.

    release: hash a spec that ships with spectrace as that release had it, to find its stored runs.
    """
    return hashlib.sha256(join_texts(model, release).encode()).hexdigest()[:16]


def join_texts(model: SweptSpec, release: str | None = None) -> str:
    return "\0".join(_collect_texts(model, release))


def name_shipped(model: SweptSpec) -> str | None:
    """The name of a spec if it ships with spectrace."""
    return model.name if not isinstance(model, SweptModule) and released.is_shipped(model) else None


def _collect_texts(model: SweptSpec, release: str | None) -> list[str]:
    """Returns the texts of a spec, its imported modules, and the specs that it refines.

    They include its *run file*, the TOML file with its settings for `spectrace run`.
    """
    if isinstance(model, SweptModule):
        return model.texts
    if release and (text := released.find_text(model, release)):
        texts = [text]
    else:
        texts = [model.source.text, *(module.text for module in model.source.imported)]
    file = spec_files.run_file(model.source.name)
    # The settings of a shipped spec belong to the release, like its code.
    if file and file.resolve().parent.parent != spec_files.shipped_folder():
        texts.append(read_toml(file))
    for refinement in model.refinements:
        texts += _collect_texts(refinement.spec, release)
    return texts


def _find_mentions(names: Iterable[str]) -> re.Pattern[str]:
    """Matches `${d}` and `$d`. The longest name wins, and a unit may follow, as in `$dms`."""
    either = "|".join(re.escape(name) for name in sorted(map(str, names), key=len, reverse=True))
    return re.compile(rf"\$(?:\{{({either})\}}|({either}))")


def _insert_numbers(value: Any, numbers: Mapping[str, float]) -> Any:
    """Replaces the mentions in a text, or in a table of texts. One on its own becomes a number."""
    if numbers and isinstance(value, Mapping):
        return {key: _insert_numbers(item, numbers) for key, item in value.items()}
    if not (numbers and isinstance(value, str)):
        return value
    mentions = _find_mentions(numbers)
    if whole := mentions.fullmatch(value):
        return numbers[whole[1] or whole[2]]
    return mentions.sub(lambda x: format(Decimal(str(numbers[x[1] or x[2]])), "f"), value)


def _read_number(value: Any) -> float:
    if isinstance(value, bool) or not isinstance(value, int | float) or not abs(value) < 1e18:
        raise UsageError(f"{quote_value(value)} is not a number", "a unit belongs after the $NAME")
    return value


def _combinations(axes: Mapping[str, list[Any]]) -> list[dict[str, Any]]:
    """Each combination of the values."""
    return [dict(zip(axes, values)) for values in product(*axes.values())]


def _as_tables(given: Any) -> list[dict[str, Any]]:
    listed = given if isinstance(given, list | tuple) else [given]
    return [dict(t) for t in listed if isinstance(t, Mapping)]


def _flatten(given: Any) -> Iterator[Any]:
    """The values in `given`, with lists and ranges such as "1..5" expanded.

    Yields a UsageError in place of an invalid range.
    """
    if hasattr(given, "tolist"):  # an array or a number of NumPy
        given = given.tolist()
    if isinstance(given, list | tuple | range | set):
        if isinstance(given, range) and given[MAX_RUNS:]:
            count = (given[-1] - given[0]) // given.step + 1  # `len` fails for a huge range
            yield UsageError(f"{count:,} values, but the limit is {MAX_RUNS:,} runs")
            return
        for item in given:
            yield from _flatten(item)
    elif isinstance(given, str) and (ends := RANGE.fullmatch(given)):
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
            f"{quote_value(value)} cannot be part of a file name", "use letters, digits, - and _"
        )
    return str(value)
