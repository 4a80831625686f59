"""Formats the profile of a search, which shows the user why it is slow or large.

It says how much time each action and property takes, and by what factor each variable multiplies
the number of states.
"""

from __future__ import annotations

from collections.abc import Sequence

from spectrace.core.base.phases import PhaseSeconds
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.profiles import Profile
from spectrace.core.report import text

SHOWN_ROWS = 10  # of each table; the JSON has all


def format_profile(profile: Profile, states: int) -> text.Lines:
    """Three tables: the time of actions and properties, the states of variables, and the phases."""
    parts = [("share", "µs a state", "")]
    for part in profile.time[:SHOWN_ROWS]:
        name = part.name if part.kind == "symmetry" else f"{part.kind} {part.name}"
        parts.append((f"{part.share:.0%}", f"{part.seconds_per_state * 1e6:,.2f}", name))
    variables = [("factor", "states without it", "values", "")]
    for variable in profile.variables[:SHOWN_ROWS]:
        factor = f"{states / variable.states_without:,.1f}"
        counts = f"{variable.states_without:,}", f"{variable.values:,}"
        variables.append((factor, *counts, variable.name))
    sample = text.format_count(profile.sampled, "state")
    estimated = "" if profile.exact else " (large numbers are estimates)"
    times = [
        Text(f"time, measured on {sample}:", text.BOLD),
        *_format_table(parts, len(profile.time)),
    ]
    phases = [Text(""), *_format_phases(profile.phases)]
    if not profile.variables:
        return times + phases
    return [
        *times,
        Text(""),
        Text(f"states, by variable{estimated}:", text.BOLD),
        *_format_table(variables, len(profile.variables)),
        *phases,
    ]


def _format_phases(phases: PhaseSeconds) -> text.Lines:
    """A table of the wall and CPU time of each phase, and their sums."""
    total = {clock: sum(each[clock] for each in phases.values()) for clock in ("wall", "cpu")}
    rows = [("wall", "CPU", "")]
    for name, seconds in (phases | {"in all": total}).items():
        rows.append((f"{seconds['wall']:,.2f}", f"{seconds['cpu']:,.2f}", name))
    return [Text("seconds, by phase:", text.BOLD), *_format_table(rows, 0)]


def _format_table(rows: Sequence[tuple[str, ...]], total: int) -> text.Lines:
    """A heading and rows of numbers, each followed by a name. `total`: the rows that there are."""
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    lines = []
    for *numbers, name in rows:
        cells = [number.rjust(width) for number, width in zip(numbers, widths, strict=False)]
        lines.append(Text("  " + "  ".join([*cells, name]).rstrip()))
    if total > SHOWN_ROWS:
        lines.append(Text(f"  and {total - SHOWN_ROWS} more"))
    return lines
