"""Draws the plots of `spectrace sweep` with matplotlib.

A sweep runs a command over ranges of arguments. Each run gives a `Row`, a dict of its arguments,
its verdict and its measured numbers. A `Figure` describes such a number (its label and unit), and
is not matplotlib's class, which is called a canvas here. A `Plot` is a [[plot]] table of the
sweep's file, and names columns of the rows. Each point shows one cell (cells.py), and series.py
says which line it belongs to. There are three layouts:

- Lines or bars show the columns `y` over the column `x`, with error bars.
- A cumulative plot has a curve for each cell: the fraction of its values up to each `x`.
- A grid has a square for each `x` and `y`, which shows a third column, by default the verdict.

The plots are fit for print in greyscale: lines differ in dashes and markers, and grid cells are
labelled. matplotlib is optional, so it is imported only inside functions.
"""

from __future__ import annotations

import io
import math
import re
import textwrap
import threading
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from importlib.util import find_spec
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_install
from spectrace.experiments.sweeps.cells import Cell, group_by
from spectrace.experiments.sweeps.kind import UNANSWERED, Figure, Row, format_label
from spectrace.experiments.sweeps.means import Mean
from spectrace.experiments.sweeps.plan import CUMULATIVE, Plot
from spectrace.experiments.sweeps.series import (
    Point,
    collect_caveats,
    collect_courses,
    collect_series,
    find_figures,
    find_numbers,
    is_number,
    label_of,
    name_lines,
)
from spectrace.experiments.sweeps.table import choose_scale, format_number

MARKERS = "osD^vPX*<>"
DASHES = ("-", (0, (5, 2)), (0, (1, 1.5)), (0, (5, 1.5, 1, 1.5)))
HATCHES = ("", "////", "....", "xxxx", "\\\\\\\\", "++++")
MAX_TICKS = 10  # up to this many x values, each gets a tick on a logarithmic axis
MAX_LABELS = 16  # tick labels on a categorical axis
CHARACTERS_PER_CM = 4.5  # label characters per centimetre of width; above this, labels are slanted
# range used of the colour map viridis, whose lightness is monotonic
DARKEST = 0.05
LIGHTEST = 0.8
CAVEAT_STYLE = {"textcoords": "offset points", "rotation": 90, "fontsize": 6.5}
LOAD_STYLE = {"textcoords": "offset points", "ha": "right", "fontsize": 6.5}
CREATOR = "spectrace with Matplotlib"  # by which a later sweep knows that it may replace a plot
_STYLE_LOCK = threading.Lock()  # matplotlib has one style for all threads
STYLE: Any = {
    "font.size": 9,
    "font.family": "sans-serif",
    "axes.spines.top": False,
    "axes.spines.right": False,
    "axes.grid": True,
    "grid.color": "0.88",
    "grid.linewidth": 0.6,
    "axes.axisbelow": True,
    "legend.frameon": False,
    "svg.fonttype": "none",  # text stays text
    "pdf.fonttype": 42,  # publishers refuse fonts of type 3
    "svg.hashsalt": "spectrace",  # makes the output reproducible
    "text.parse_math": False,  # do not treat $ in names as math
}
VERDICT_SHADES = {"holds": "0.94", "nothing_found": "0.94", "violated": "0.6"}
SHADES = ("0.75", "0.65", "0.85")  # for other words in a grid


def is_installed() -> bool:
    """Can plots be drawn?"""
    return find_spec("matplotlib") is not None


def check_installed() -> None:
    """Raises UsageError if matplotlib is missing."""
    if not is_installed():
        raise UsageError("plots need matplotlib", suggest_install("matplotlib>=3.8"))


def draw(plot: Plot, cells: Sequence[Cell], ending: str) -> bytes:
    """A plot as a file of this format: svg, png or pdf. Raises UsageError."""
    check_installed()
    from matplotlib import rc_context
    from matplotlib.backends.backend_agg import FigureCanvasAgg
    from matplotlib.figure import Figure as Canvas

    kept = (replace(x, rows=[row for row in x.rows if _matches(row, plot.where)]) for x in cells)
    chosen = [cell for cell in kept if cell.rows]
    with _STYLE_LOCK, rc_context(STYLE):
        canvas = Canvas(figsize=(plot.width / 2.54, plot.height / 2.54), layout="constrained")
        FigureCanvasAgg(canvas)
        if plot.kind == "grid":
            _draw_grids(canvas, plot, chosen)
        elif plot.kind == CUMULATIVE:
            _draw_distributions(canvas, plot, chosen)
        else:
            _draw_series(canvas, plot, chosen)
        if plot.title:
            canvas.suptitle(plot.title, fontsize=10)
        file = io.BytesIO()
        # Without a date, the same data give the same file.
        date = {"svg": {"Date": None}, "pdf": {"CreationDate": None}}.get(ending, {})
        canvas.savefig(
            file,
            format=ending,
            dpi=300,
            metadata=date | {"Software" if ending == "png" else "Creator": CREATOR},
            bbox_inches="tight" if plot.kind == "grid" else None,
        )
    return file.getvalue()


# ── lines and bars ──


def _draw_series(canvas: Any, plot: Plot, cells: Sequence[Cell]) -> None:
    from matplotlib.ticker import MaxNLocator

    axes = canvas.add_subplot()
    figures = find_figures(cells)
    lines = collect_courses(plot, cells) if plot.is_over_time else collect_series(plot, cells)
    if plot.is_over_time:
        _add_caveats(canvas, collect_caveats(plot, cells))
    means = [point.mean for points in lines.values() for point in points if point.mean.count]
    if not means:
        _draw_placeholder(axes)
        return
    xs = _sort_values(point.x for points in lines.values() for point in points)
    x_label = label_of(plot.x, figures)
    x_unit = figures[plot.x].unit if plot.x in figures else ""
    x_unit = "s" if plot.is_over_time else x_unit
    places = dict(zip(xs, xs))
    if plot.kind == "line" and (numbers := find_numbers(xs)):
        x_label, x_unit, places = numbers
    numeric = plot.kind == "line" and all(map(is_number, places.values()))
    if numeric:
        x_factor, x_unit = choose_scale(max(map(abs, places.values())), x_unit)
        places = {x: place / x_factor for x, place in places.items()}
        xs = sorted(places.values())
    else:
        places = {x: place for place, x in enumerate(xs)}
    # `logs` names the logarithmic axes, as in "xy". The y axis can be one only if all values are
    # positive.
    logs = plot.log if min(m.value for m in means) > 0 else plot.log.replace("y", "")
    units = {figures[y].unit for y in plot.y if y in figures}
    unit = units.pop() if len(units) == 1 else ""
    largest = max(abs(m.value) for m in means)
    if unit == "s" and "y" in logs:
        largest = min(largest, 1.0)  # powers of ten of a second, not of an hour
    # The values are shown in multiples of `factor`, such as minutes for a column of seconds.
    factor, unit_name = choose_scale(largest, unit)
    handles = {}
    for index, (name, points) in enumerate(lines.items()):
        placed = [x._replace(x=places[x.x], mean=x.mean.scaled(factor)) for x in points]
        if plot.is_over_time:
            handles[name] = _add_band(axes, index, len(lines), placed)
        else:
            handles[name] = _add_series(axes, plot.kind, index, len(lines), placed, "y" in logs)
    _set_scales(axes, logs, xs, numeric, round(CHARACTERS_PER_CM * plot.width))
    if "y" not in logs and min(m.value for m in means) >= 0:
        axes.set_ylim(bottom=0)
    if "y" not in logs and all(map(_is_whole, means)) and factor == 1:
        axes.yaxis.set_major_locator(MaxNLocator(integer=True, steps=[1, 2, 5, 10]))
    axes.set_xlabel(_add_unit(plot.x_label or x_label, x_unit if numeric else ""))
    if len(plot.y) == 1:
        label = label_of(plot.y[0], figures)
    else:
        label = {"s": "time", "B": "memory"}.get(unit, "number")
    y_label = _add_unit(plot.y_label or label, unit_name)
    axes.set_ylabel(textwrap.fill(y_label, math.ceil(CHARACTERS_PER_CM * plot.height)))
    _add_legend(canvas, plot, handles)
    counts = {m.count for m in means}
    if max(counts) > 1:
        runs = f"up to {max(counts)}" if len(counts) > 1 else str(max(counts))
        is_interval = plot.confidence or all(m.is_probability for m in means)
        error = "95% confidence interval" if is_interval else "standard deviation"
        is_pooled = all(y in figures and figures[y].samples for y in plot.y)
        text = f"{'pooled value' if is_pooled else 'mean'} and {error} of {runs} runs"
        axes.annotate(text, (1, 1.01), xycoords="axes fraction", ha="right", fontsize=6.5)


def _is_whole(mean: Mean) -> bool:
    return float(mean.value).is_integer() and not mean.is_probability


def _add_unit(label: str, unit: str) -> str:
    return f"{label} ({unit})" if unit else label


def _add_legend(canvas: Any, plot: Plot, handles: Mapping[str, Any]) -> None:
    """handles: what was drawn, by its name, which matplotlib would hide if it begins with `_`."""
    names = list(handles)
    if len(names) > 1:
        columns = round(CHARACTERS_PER_CM * plot.width) // (max(map(len, names)) + 4)
        place = {"loc": "outside lower center", "ncols": max(1, columns)}
        legend = canvas.legend(list(handles.values()), ["-"] * len(names), fontsize=8, **place)
        for text, name in zip(legend.get_texts(), names, strict=True):
            text.set_text(textwrap.fill(name, math.ceil(CHARACTERS_PER_CM * plot.width)))


def _add_caveats(canvas: Any, caveats: Mapping[str, str]) -> None:
    """Writes those of whole lines, by their names, above the axes."""
    texts = [f"{name}: {text}" if name else text for name, text in caveats.items() if text]
    if texts:
        width = round(1.8 * CHARACTERS_PER_CM * 2.54 * canvas.get_figwidth())  # in small letters
        text = "\n".join(textwrap.fill(x, width) for x in texts)
        canvas.axes[0].set_title(text, loc="left", fontsize=6.5, pad=12)


def _add_band(axes: Any, index: int, count: int, points: Sequence[Point]) -> Any:
    """Draws a line that has too many points for markers and error bars, and returns it."""
    xs = [point.x for point in points]
    gap = Mean(math.nan)
    means = [point.mean if point.mean.count else gap for point in points]
    colour = _choose_colour(index, count)
    lows, highs = zip(*(mean.find_ends() for mean in means), strict=True)
    axes.fill_between(xs, lows, highs, color=colour, alpha=0.2, linewidth=0)
    style = {"color": colour, "linestyle": DASHES[index % len(DASHES)], "linewidth": 1.3}
    style["marker"] = "" if points[1:] else MARKERS[0]
    return axes.plot(xs, [mean.value for mean in means], **style)[0]


def _add_series(
    axes: Any, kind: str, index: int, count: int, points: Sequence[Point], log: bool
) -> Any:
    """Draws one line, or one set of bars, as number `index` of `count`, and returns it.

    points: each with its position on the x axis.
    log: is the y axis logarithmic?
    """
    # A line follows the load, if its points have one, even where that lowers the throughput.
    ordered = points if any(point.load for point in points) else sorted(points, key=lambda p: p.x)
    xs = [point.x for point in ordered if point.mean.count]
    means = [point.mean for point in ordered if point.mean.count]
    values = [mean.value for mean in means]
    below = [max(0.0, mean.value - mean.find_ends()[0]) for mean in means]
    above = [max(0.0, mean.find_ends()[1] - mean.value) for mean in means]
    if log:  # an error bar must not reach zero
        below = [min(error, value * 0.999) for error, value in zip(below, values, strict=True)]
    errors = [below, above] if any(above + below) else None
    colour = _choose_colour(index, count)
    width = 0.8 / count
    offset = (index - (count - 1) / 2) * width if kind == "bar" else 0
    for x, mean, load in points:
        if load and mean.count:
            text = load if load == points[-1].load else load.partition(" = ")[2]
            axes.annotate(text, (x, mean.value), (-3, 4), color=colour, **LOAD_STYLE)
        if mean.caveat:  # it stands above its point, or at the axis if there is no value
            place = (x + offset, mean.value if mean.count else 0)
            coordinates = "data", "data" if mean.count else "axes fraction"
            is_high = mean.count and mean.value > max(values) / 2  # then it hangs below
            shift, end = ((2, -4), "top") if is_high else ((2, 4), "bottom")
            style = {"color": colour, "va": end, "in_layout": False, **CAVEAT_STYLE}
            style["bbox"] = {"color": "white", "pad": 1} if kind == "bar" else None
            axes.annotate(mean.caveat, place, shift, coordinates, **style)
            axes.update_datalim([(x + offset, 1)], updatey=False)
    if kind == "bar":
        return axes.bar(
            [x + offset for x in xs],
            values,
            width,
            yerr=errors,
            color=colour,
            edgecolor="white",
            hatch=HATCHES[index % len(HATCHES)],
            linewidth=0.5,
            capsize=2,
            error_kw={"elinewidth": 0.8},
        )
    else:
        return axes.errorbar(
            xs,
            values,
            errors,
            color=colour,
            marker=MARKERS[index % len(MARKERS)],
            markersize=4.5,
            linestyle=DASHES[index % len(DASHES)],
            linewidth=1.3,
            capsize=2,
            elinewidth=0.8,
        )


def _set_scales(axes: Any, logs: str, xs: list[Any], numeric: bool, max_characters: int) -> None:
    """Sets the scales and ticks of both axes.

    max_characters: how many characters of labels fit below the x axis.
    """
    from matplotlib.ticker import MaxNLocator, NullLocator

    if "y" in logs:
        axes.set_yscale("log")
        _label_powers(axes.yaxis)
    if numeric and "x" in logs and min(xs) > 0:
        axes.set_xscale("log")
        if len(xs) <= MAX_TICKS:
            axes.set_xticks(xs, [format_number(x) for x in xs])
            axes.xaxis.set_minor_locator(NullLocator())
        else:
            _label_powers(axes.xaxis)
    elif numeric and all(float(x).is_integer() for x in xs):
        axes.xaxis.set_major_locator(MaxNLocator(integer=True, steps=[1, 2, 5, 10]))
    elif not numeric:
        step = math.ceil(len(xs) / MAX_LABELS)
        labels = [format_label(x) for x in xs[::step]]
        if sum(map(len, labels)) > max_characters:
            labels = [re.sub(r",\s*", ",\n", label) for label in labels]
        widths = [max(map(len, label.split("\n"))) for label in labels]
        slanted = {"rotation": 25, "ha": "right"} if sum(widths) > max_characters else {}
        axes.set_xticks(range(0, len(xs), step), labels, **slanted)


def _label_powers(axis: Any) -> None:
    """Labels a logarithmic axis in plain text.

    Minor ticks are labelled too if the axis spans few powers of ten.
    """
    from matplotlib.ticker import LogFormatter

    class Powers(LogFormatter):  # type: ignore[misc, unused-ignore]
        def __call__(self, value: float, position: int | None = None) -> str:
            return _format_power(value) if super().__call__(value, position) else ""

    axis.set_major_formatter(Powers())
    axis.set_minor_formatter(Powers(minor_thresholds=(1, 0.4)))


def _format_power(value: float) -> str:
    """A tick label such as `200`, `10⁴` or `2×10⁴`."""
    power = math.floor(math.log10(value) + 1e-9)
    if -3 <= power <= 3:
        return f"{value:.4g}"
    mantissa = value / 10.0**power
    exponent = str(power).translate(str.maketrans("-0123456789", "⁻⁰¹²³⁴⁵⁶⁷⁸⁹"))
    return f"10{exponent}" if abs(mantissa - 1) < 1e-6 else f"{mantissa:.3g}×10{exponent}"


# ── cumulative plots ──


def _draw_distributions(canvas: Any, plot: Plot, cells: Sequence[Cell]) -> None:
    """A curve stays below 1 by the requests without an answer, or the runs without a value."""
    axes = canvas.add_subplot()
    figures = find_figures(cells)
    lines = {name: cell for name, (cell,) in name_lines(cells, (), plot.by).items()}
    _add_caveats(canvas, {name: _find_caveat(cell, plot.x) for name, cell in lines.items()})
    curves = {name: _list_values(cell, plot.x) for name, cell in lines.items()}
    curves = {name: (values, total) for name, (values, total) in curves.items() if total}
    if not any(values for values, _ in curves.values()):
        _draw_placeholder(axes)
        return
    largest = max(abs(x) for values, _ in curves.values() for x in values)
    factor, unit = choose_scale(largest, figures[plot.x].unit if plot.x in figures else "s")
    handles = {}
    for index, (name, (values, total)) in enumerate(curves.items()):
        # It rises from 0 at its first value, and goes on to the right edge.
        xs = [x / factor for x in (min(values, default=largest), *values, largest)]
        ys = [count / total for count in (0, *range(1, len(values) + 1), len(values))]
        style = {"color": _choose_colour(index, len(curves)), "ls": DASHES[index % len(DASHES)]}
        (handles[name],) = axes.step(xs, ys, where="post", linewidth=1.3, **style)
        if missing := total - len(values):
            text = f"{missing:,} of {total:,} {'unanswered' if plot.x == 'latency' else 'missing'}"
            axes.annotate(text, (xs[-1], ys[-1]), (0, -9), color=style["color"], **LOAD_STYLE)
    for name, axis, set_scale in (
        ("x", axes.xaxis, axes.set_xscale),
        ("y", axes.yaxis, axes.set_yscale),
    ):
        if name in plot.log:
            set_scale("log")
            _label_powers(axis)
    axes.set_ylim(None if "y" in plot.log else 0, 1.02)
    axes.set_xlabel(_add_unit(plot.x_label or label_of(plot.x, figures), unit))
    axes.set_ylabel(plot.y_label or "cumulative fraction")
    _add_legend(canvas, plot, handles)


def _find_caveat(cell: Cell, name: str) -> str:
    """That of a column in the table. All statistics of a distribution have the same."""
    column = next((x.name for x in cell.kind.figures if x.samples == name), name)
    mean = cell.summarise(column, False)
    return mean.caveat if mean else ""


def _list_values(cell: Cell, name: str) -> tuple[list[float], int]:
    """The sorted samples, or else a column's value in each run; and how many there should be."""
    if any(figure.samples == name for figure in cell.kind.figures):
        values = [x for run in cell.list_samples(name) for x in run]
        missing = sum(map(len, cell.list_samples(UNANSWERED))) if name == "latency" else 0
        return sorted(values), len(values) + missing
    column = [row[name] for row in cell.list_independent(name) if name in row]
    return sorted(filter(is_number, column)), len(column)


# ── grids ──


def _draw_grids(canvas: Any, plot: Plot, cells: Sequence[Cell]) -> None:
    """Draws a square with its value for each x and y, and one such grid for each value of `by`."""
    position = plot.x, plot.y[0]
    figures = find_figures(cells)
    # Sizes that the spec's `assume` excludes get no square.
    placed = [
        part
        for cell in cells
        for part in cell.split(position)
        if part.axes.keys() >= set(position) and part.rows[0]["verdict"] != "impossible"
    ]
    # Numbers need a square for each cell, while one square can list several verdicts.
    parts = name_lines(placed, position, plot.by, may_share=plot.value not in figures)
    if not parts:
        _draw_placeholder(canvas.add_subplot())
        return
    sizes = [len({cell.rows[0][plot.x] for cell in part}) for part in parts.values()]
    all_axes = canvas.subplots(1, len(parts), squeeze=False, width_ratios=sizes)[0]
    for axes, (title, part) in zip(all_axes, parts.items(), strict=True):
        squares = group_by(part, lambda cell: tuple(cell.rows[0][name] for name in position))
        xs, ys = (_sort_values(cell.rows[0][name] for cell in part) for name in position)
        means = [
            cell.summarise(plot.value, False) if plot.value in figures else None
            for cell, *_ in squares
        ]
        numbers = [mean.value for mean in means if mean and mean.count]
        for square, mean in zip(squares, means, strict=True):
            x, y = (square[0].rows[0][name] for name in position)
            values = [row.get(plot.value) for cell in square for row in cell.rows]
            text, shade = _format_square(mean, values, numbers, figures.get(plot.value))
            text += f"\n{mean.caveat}" if mean and mean.caveat else ""
            at = xs.index(x), ys.index(y)
            axes.add_patch(_make_square(at, shade))
            colour = "white" if float(shade) < 0.5 else "black"
            axes.text(*at, text, ha="center", va="center", fontsize=7, color=colour)
        axes.set_xlim(-0.5, len(xs) - 0.5)
        axes.set_ylim(-0.5, len(ys) - 0.5)
        axes.set_xticks(range(len(xs)), [format_label(x) for x in xs])
        axes.set_yticks(range(len(ys)), [format_label(y) for y in ys])
        axes.set_aspect("equal")
        axes.grid(False)
        axes.spines[:].set_visible(False)
        axes.tick_params(length=0)
        axes.set_title(title, fontsize=9)
        axes.set_xlabel(plot.x_label or label_of(plot.x, figures))
    all_axes[0].set_ylabel(plot.y_label or label_of(plot.y[0], figures))


def _make_square(at: tuple[int, int], shade: str) -> Any:
    from matplotlib.patches import Rectangle

    return Rectangle(
        (at[0] - 0.5, at[1] - 0.5), 1, 1, facecolor=shade, edgecolor="white", linewidth=1.5
    )


def _format_square(
    mean: Mean | None, values: list[Any], numbers: list[float], figure: Figure | None
) -> tuple[str, str]:
    """Returns the text of a square, and its grey level from "0" (black) to "1".

    values: those of the runs in this square.
    numbers: the means of all squares, which set the range of the logarithmic shading.
    """
    if mean and mean.count:
        factor, unit = choose_scale(mean.value, figure.unit if figure else "")
        lowest = min(numbers)
        span = max(numbers) - lowest
        darkness = math.log1p(mean.value - lowest) / math.log1p(span) if span else 0.0
        text = format_number(mean.value / factor)
        if unit:
            text += f"\n{unit}"
        return text, f"{0.95 - 0.7 * darkness:.3f}"
    words = [format_label(v) for v in dict.fromkeys(values) if v is not None]
    if not words:
        return "", "1"
    if len(words) > 1:
        shade = "0.7"
    elif words[0] in VERDICT_SHADES:
        shade = VERDICT_SHADES[words[0]]
    else:
        shade = SHADES[sum(map(ord, words[0])) % len(SHADES)]  # the same word, the same shade
    return "\n".join(words).replace("_", "\n"), shade


# ── names and values ──


def _sort_values(values: Iterable[Any]) -> list[Any]:
    """The distinct values: numbers in ascending order, then the others in their given order."""
    distinct = list(dict.fromkeys(values))
    return sorted(filter(is_number, distinct)) + [v for v in distinct if not is_number(v)]


def _matches(row: Row, where: Mapping[str, Any]) -> bool:
    """Does the row have one of the wanted values in each of these columns?"""
    return all(row.get(column) in _as_list(wanted) for column, wanted in where.items())


def _as_list(value: Any) -> list[Any]:
    return list(value) if isinstance(value, list | tuple) else [value]


def _choose_colour(index: int, count: int) -> Any:
    import matplotlib

    lightness = DARKEST + (LIGHTEST - DARKEST) * index / max(1, count - 1)
    return matplotlib.colormaps["viridis"](lightness)


def _draw_placeholder(axes: Any) -> None:
    axes.set_axis_off()
    axes.text(0.5, 0.5, "there are no runs to show", ha="center", va="center")
