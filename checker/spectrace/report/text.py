"""Text for people: verdicts with their scope, behaviours, explanations, and a progress line.

Functions turn results into lines of rich Text; only `Printer` and `ProgressLine` write.  A verdict
always comes with its scope: the number of states, whether these are all, and the symmetry, bound
and limits that applied.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, TextIO

from rich.text import Text

from spectrace.base import cache
from spectrace.base.source import Source, Span, line_name
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import Const
from spectrace.core.typed.model import Expect, FaultDecl
from spectrace.core.typed.view import ignored_variables
from spectrace.engines.results import Progress, Result, State, Trace, Verdict
from spectrace.report import liveness
from spectrace.report.display import Display
from spectrace.report.explain import Reason, snippet
from spectrace.report.forecast import forecast
from spectrace.report.named_values import strip_names
from spectrace.report.needed_sizes import describe_needed_sizes
from spectrace.report.refinement import RefinementMismatch
from spectrace.report.stuck import BlockedAction, FaultReport
from spectrace.report.trace import Frame
from spectrace.report.watch import WatchedExpressions

if TYPE_CHECKING:
    from rich.console import Console

Lines = list[Text]
# environment variables that make rich treat any stream as a terminal
TERMINAL_OVERRIDES = {"FORCE_COLOR", "TTY_COMPATIBLE"}
WATCHED = "magenta"
GOOD = "bold green"
BAD = "bold red"
DOUBT = "bold yellow"
DIM = "dim"
BOLD = "bold"
COLOURS = {Verdict.HOLDS: GOOD, Verdict.UNKNOWN: DOUBT}
WRAP_INDENT = 4  # extra indentation of a wrapped line
SAMPLED_FROM = 1 << 22  # above this many states, sizes are measured on a sample (usage.py)
MIN_COLUMNS = 24  # lines are not wrapped to fewer columns
STOPS = {
    "states": "the limit on states",
    "depth": "the limit on depth",
    "memory": "the limit on memory",
    "time": "the time limit",
    "interrupt": "Ctrl-C",
    "disk": "a full disk, or another error where the search is stored",
    "size": "a size that seems to have no end",
    "view": "the view, which may have left out a witness",
    "bound": "the bound, beyond which endless behaviours may go on",
}


class Printer:
    """Writes lines to a stream, in colour if it is a terminal."""

    def __init__(self, stream: TextIO | None = None) -> None:
        self.stream = stream or sys.stdout

    @cached_property
    def console(self) -> Console:
        from rich.console import Console  # slow to import, and pipes need none

        return Console(file=self.stream, highlight=False, markup=False, soft_wrap=True, emoji=False)

    def __call__(self, lines: Iterable[Text | str]) -> None:
        styled = (
            self.stream.isatty() or not TERMINAL_OVERRIDES.isdisjoint(os.environ)
        ) and self.console.is_terminal
        for line in lines:
            if styled:
                for part in self._wrapped(line if isinstance(line, Text) else Text(line)):
                    self.console.print(part)
            else:
                self.stream.write((line.plain if isinstance(line, Text) else line).rstrip() + "\n")
        self.stream.flush()

    def _wrapped(self, line: Text) -> Iterable[Text]:
        """A line that is wider than the terminal, broken between words; the rest is indented
        deeper.
        """
        width = self.console.width
        indent = len(line.plain) - len(line.plain.lstrip())
        if line.cell_len <= width or width < indent + MIN_COLUMNS:
            return [line]
        first, *others = line[indent:].wrap(self.console, width - indent - WRAP_INDENT)
        return [
            Text(" " * indent) + first,
            *(Text(" " * (indent + WRAP_INDENT)) + part for part in others),
        ]


# ── numbers ──


def format_count(n: int, what: str, many: str | None = None) -> str:
    """`1 state`, `1,145 transitions`"""
    return f"{n:,} {what if n == 1 else many or what + 's'}"


def format_seconds(s: float) -> str:
    """`0.03 s`, `2 min 05 s`"""
    if s < 60:
        return f"{s:.2f} s" if s < 10 else f"{s:.1f} s"
    minutes, rest = divmod(round(s), 60)
    return (
        f"{minutes} min {rest:02} s" if minutes < 60 else f"{minutes // 60} h {minutes % 60:02} min"
    )


def format_bytes(n: float) -> str:
    """`312 kB`, `1.4 GB`"""
    for unit in ("B", "kB", "MB", "GB"):
        if n < 1000 or unit == "GB":
            return f"{n:.0f} {unit}" if unit == "B" or n >= 100 else f"{n:.1f} {unit}"
        n /= 1000
    raise AssertionError


def format_large_number(n: float) -> str:
    """`8.1 M`, `940`"""
    for unit, size in (("G", 1e9), ("M", 1e6), ("k", 1e3)):
        if n >= size:
            return f"{n / size:.1f} {unit}"
    return f"{n:.0f}"


# ── the verdict ──


@dataclass(frozen=True)
class VerdictScope:
    """What a verdict has to mention beside the result.

    deadlock: deadlocks were looked for.  total: the seconds taken.
    """

    deadlock: bool = True
    total: float = 0.0


def format_sizes(instance: Instance) -> str:
    """`RM = 3, max_ballot = 2`"""
    show = Display(instance).value
    return ", ".join(
        f"{n} = {show(instance.sizes[n])}" for n in (*instance.model.sorts, *instance.model.params)
    )


def format_title(instance: Instance) -> Text:
    given = format_sizes(instance)
    return Text.assemble(
        (instance.model.name, BOLD), f" · {instance.name}" + (f" ({given})" if given else "")
    )


def format_faults(instance: Instance) -> list[str]:
    """The faults of an instance, as declared or given: `crash(Shop) <= 1`."""
    declared = instance.model.instances.get(instance.name)
    return [_fault(instance, f) for f in (declared.faults if declared else ())]


def _fault(instance: Instance, f: FaultDecl) -> str:
    if f.span:
        return snippet(instance.model.source, f.span).removeprefix("fault ")
    return (
        f.kind
        + (f"({f.target})" if f.target else "")
        + (f" <= {f.budget.value}" if isinstance(f.budget, Const) else "")
    )


def format_bound(instance: Instance) -> str | None:
    """The bound of an instance, as declared."""
    declared = instance.model.instances.get(instance.name)
    return (
        snippet(instance.model.source, declared.bound.span) if declared and declared.bound else None
    )


def format_view(instance: Instance) -> str | None:
    """The view of an instance, as declared."""
    declared = instance.model.instances.get(instance.name)
    return (
        ", ".join(snippet(instance.model.source, e.span) for e in declared.view) or None
        if declared
        else None
    )


def _viewed(instance: Instance, r: Result) -> list[str]:
    """The lines that say how a view limits a verdict."""
    m = instance.model
    without = ignored_variables(instance)
    said = f"with the view {format_view(instance)}" + (
        f" (without {', '.join(without)})" if without else ""
    )
    if r.trace is not None:
        return [said]
    # checked only in the instances that ask for them
    asked = {name for d in m.instances.values() for name in d.asks}
    others = ", ".join(x.name for x in (*m.temporal, *m.refinements) if x.name not in asked)  # type: ignore[attr-defined]
    lines = [
        f"{said}: of states that are equal in it only the first was looked at, "
        "so behaviours may be missing"
    ]
    return lines + (
        [f"not looked at: {others} (an instance without a view has all states and steps)"]
        if others
        else []
    )


def format_conditions(instance: Instance) -> str:
    """`under crash(Shop) <= 1, within the bound x <= 3`; empty without faults, bound and hidden
    ghosts.
    """
    given = format_faults(instance)
    within = format_bound(instance)
    parts = [f"under {', '.join(given)}"] if given else []
    parts += [f"within the bound {within}"] if within else []
    declared = instance.model.instances.get(instance.name)
    if declared and declared.hidden:
        parts.append(
            f"without {', '.join(declared.hidden)} and what is said of "
            f"{'them' if declared.hidden[1:] else 'it'}"
        )
    return ", ".join(parts)


def format_verdict(instance: Instance, r: Result, scope: VerdictScope) -> Lines:
    """The verdict, its scope and its cost."""
    lines = [
        format_title(instance),
        Text.assemble(
            (_word(r) + ":", COLOURS.get(r.verdict, BAD)), " " + format_claim(instance, r, scope)
        ),
    ]
    lines += [
        Text("  " + line)
        for line in (*_scope(instance, r, scope), _counts(r), _cost(r, scope))
        if line
    ]
    return lines


def _word(r: Result) -> str:
    return {Verdict.SPEC_FAULT: "spec fault"}.get(r.verdict, r.verdict.value)


def format_claim(instance: Instance, r: Result, scope: VerdictScope) -> str:
    """The statement of a verdict, with its scope."""
    match r.verdict:
        case Verdict.HOLDS:
            return f"{format_properties(instance, scope)} — {_all_of(instance, r)}"
        case Verdict.VIOLATED if r.property in {s.name for s in instance.scenarios}:
            return f"{r.property} — the scenario is not as the spec says"
        case Verdict.VIOLATED if r.trace is None:
            return (
                f"{r.property} — {r.message or 'no reachable state is a witness'}: "
                f"{_all_of(instance, r)}"
            )
        case Verdict.VIOLATED:
            return f"{r.property} — {_counterexample_summary(instance, r)}"
        case Verdict.DEADLOCK:
            return f"nothing can happen any more — {_counterexample_summary(instance, r)}"
        case Verdict.SPEC_FAULT:
            return (
                f"{r.message}{f' ({r.place})' if r.place else ''} — "
                f"{_counterexample_summary(instance, r)}"
            )
    return format_unknown(instance, r)


def format_unknown(instance: Instance, r: Result) -> str:
    """Why there is no verdict."""
    if r.stopped_by is None:
        return f"nothing was looked at, as {r.message}"
    stopped = STOPS.get(r.stopped_by, r.stopped_by) + (f" ({r.message})" if r.message else "")
    return f"stopped by {stopped}; nothing wrong in what was looked at: {_some_of(instance, r)}"


def _counterexample_summary(instance: Instance, r: Result) -> str:
    if r.trace is not None and (
        r.property in liveness.temporal_property_names(instance) or r.trace.loop is not None
    ):
        return liveness.describe_lasso(r.trace)
    if not r.trace:
        return "in an initial state"
    return (
        f"a {'' if r.viewed else 'shortest '}behaviour to it has "
        f"{format_count(len(r.trace), 'step')}"
    )


def format_properties(instance: Instance, scope: VerdictScope) -> str:
    names = [p.name for p in instance.properties if p.kind not in ("reachable", "lemma")]
    lemmas = sum(p.kind == "lemma" for p in instance.properties)
    names += [format_count(lemmas, "lemma")] if lemmas else []
    names += [r.name for r in instance.refinements]
    names += liveness.temporal_property_names(instance)
    found = [p.name for p in instance.properties if p.kind == "reachable"]
    parts = [", ".join(names)] if names else []
    parts += [f"{', '.join(found)} reachable"] if found else []
    parts += [f"{s.name} {'possible' if s.possible else 'impossible'}" for s in instance.scenarios]
    parts += ["no deadlock"] if scope.deadlock else []
    return "; ".join(parts) or "no property to look at"


def _states(instance: Instance, r: Result) -> str:
    alike = [f"symmetry of {' and '.join(symmetric_sorts(instance))}"] if r.symmetry else []
    alike += ["equal futures"] if r.reduced else []
    alike += ["the view"] if r.viewed else []
    return format_count(r.distinct_states, "state") + (
        f" up to {' and '.join(alike)}" if alike else ""
    )


def symmetric_sorts(instance: Instance) -> list[str]:
    """The sorts whose identities are interchangeable here."""
    return [s for s, n in instance.sorts.items() if n > 1]


def _all_of(instance: Instance, r: Result) -> str:
    if r.cut or r.excluded:
        return f"in {_states(instance, r)} within the bound, which cut {_cut(r)}"
    if r.viewed:
        return f"in {_states(instance, r)}, not exhaustive"
    word = (
        "the one reachable state"
        if r.distinct_states == 1
        else f"all {_states(instance, r).replace('states', 'reachable states', 1)}"
    )
    return f"{word}, exhaustive"


def _cut(r: Result) -> str:
    """What the bound excluded."""
    parts = [format_count(r.excluded, "initial state")] if r.excluded else []
    return " and ".join(
        [*parts, format_count(r.cut, "transition")] if r.cut or not parts else parts
    )


def _some_of(instance: Instance, r: Result) -> str:
    return f"{_states(instance, r)} to depth {r.depth}, not exhaustive"


def _scope(instance: Instance, r: Result, scope: VerdictScope) -> list[str]:
    out = [format_conditions(instance)] if r.trace is None else []
    out += _viewed(instance, r) if r.viewed else []
    if r.verdict is Verdict.HOLDS and (r.cut or r.excluded):
        out.append(
            "no state beyond the bound was looked at (TLC checks invariants in the first ones "
            "there, too)"
        )
    if reached := describe_needed_sizes(instance, r.needed):
        some = " in some of the states" if r.distinct_states > SAMPLED_FROM else ""
        out.append(
            f"sizes {'so far' if r.verdict is Verdict.UNKNOWN else 'that were needed'}{some}: "
            f"{', '.join(reached)}"
        )
    out += [f"not reduced further: {why}" for why in r.obstacles]
    out += [r.advice] if r.advice else []
    if not scope.deadlock and r.verdict is not Verdict.DEADLOCK:
        out.append("deadlocks were not looked for (--no-deadlock)")
    if (
        r.verdict is Verdict.UNKNOWN
        and r.stopped_by not in (None, "view")
        and (expected := forecast(r.levels, r.bytes_per_state))
    ):
        out.append(str(expected))
    if r.verdict is Verdict.UNKNOWN and (missing := unreached_properties(instance, r)):
        out.append(f"not reached so far: {', '.join(missing)}")
    if (r.cut or r.excluded) and r.verdict is not Verdict.HOLDS:
        out.append(f"the instance's bound cut {_cut(r)}")
    return out


def unreached_properties(instance: Instance, r: Result) -> list[str]:
    """The `reachable` properties for which no state was found."""
    return [
        p.name for p in instance.properties if p.kind == "reachable" and p.name not in r.witnesses
    ]


def _counts(r: Result) -> str:
    states = (
        "" if r.trace is None else f"{format_count(r.distinct_states, 'distinct state')} so far, "
    )
    return f"{states}{format_count(r.transitions, 'transition')}, depth {r.depth}"


def _cost(r: Result, scope: VerdictScope) -> str:
    explore = r.seconds.get("explore", 0.0)
    rate = (
        f" ({format_large_number(r.distinct_states / explore)} states/s)"
        if explore > 0.05 and r.distinct_states > 10_000
        else ""
    )
    memory = f", {format_bytes(r.peak_memory_bytes)}" if r.peak_memory_bytes else ""
    engine = "" if r.engine == "native" else f", {r.engine} engine"
    compiled = format_seconds(r.seconds.get("compile", 0.0))
    return (
        f"{format_seconds(scope.total)}: compiled in {compiled}, "
        f"explored in {format_seconds(explore)}{rate}{memory}{engine}"
    )


def format_walk_failure(r: Result, seen: str) -> Lines:
    """The problem that a random walk found.  seen: a summary of the walks."""
    what = r.property or r.message or "nothing can happen any more"
    where = f" ({r.place})" if r.place else ""
    head = Text.assemble(
        (_word(r) + ":", BAD),
        f" {what}{where} — seen on a random walk, and {format_count(len(r.trace or ()), 'step')} "
        "lead there",
    )
    return [head, Text(f"  {seen}")]


def format_walk_success(seen: str, r: Result, instance: Instance) -> Lines:
    """The report of random walks that found nothing; they prove nothing about other behaviours."""
    lines = [
        Text.assemble(
            ("nothing wrong seen", DOUBT), f" on {seen}; this says nothing about the rest"
        )
    ]
    lines += (
        [Text(f"  stopped by {STOPS.get(r.stopped_by, r.stopped_by)} before all walks were done")]
        if r.stopped_by
        else []
    )
    lines += [Text(f"  {given}")] if (given := format_conditions(instance)) else []
    lines += [
        Text(f"  {n} reached after {format_count(d, 'step')} at best")
        for n, d in r.witnesses.items()
    ]
    never = [n for n, k in r.fired.items() if not k]
    lines += [Text(f"  never happened: {', '.join(never)}")] if never else []
    missing = unreached_properties(instance, r)
    lines += [Text(f"  not reached: {', '.join(missing)}")] if missing else []
    return lines + [Text(f"  {line}") for line in liveness.skipped_lines(instance)]


def format_expectation(e: Expect | None, problems: list[str], r: Result) -> Lines:
    """Whether the result agrees with the instance's `expect`; mentions counts that need a run
    without symmetry.
    """
    if e is None:
        return []
    if not problems:
        unseen = (
            [n for n in ("states", "transitions") if n in e.counts]
            if r.symmetry and r.exhaustive and not r.reduced
            else []
        )
        rest = f"; --no-symmetry counts its {' and '.join(unseen)}, too" if unseen else ""
        return [Text("  as the spec expects" + rest, DIM)]
    return [Text.assemble(("  not as the spec expects: ", DOUBT), p) for p in problems]


def format_warnings(ws: Iterable[str]) -> Lines:
    return [Text.assemble(("warning: ", DOUBT), w) for w in ws]


def format_disabled_actions(instance: Instance, r: Result) -> Lines:
    """`not in this instance: Heartbeat (resend = false)`"""
    show = Display(instance).value
    actions = dict[str, list[str]]()
    for action, settings in r.switched_off.items():
        actions.setdefault(
            ", ".join(f"{n} = {show(instance.sizes[n])}" for n in settings), []
        ).append(action)
    found = "; ".join(f"{', '.join(names)} ({settings})" for settings, names in actions.items())
    return [Text(f"  not in this instance: {found}", DIM)] if found else []


def format_witnesses(r: Result) -> Lines:
    """After how many steps each `reachable` property was first reached; nothing if the check found
    a problem.
    """
    if r.verdict in (Verdict.HOLDS, Verdict.UNKNOWN):
        return [
            Text(f"  {n} first reached after {format_count(d, 'step')}")
            for n, d in r.witnesses.items()
        ]
    return []


# ── behaviours ──


def format_trace(
    instance: Instance, t: Trace, head: str | None = None, watched: WatchedExpressions | None = None
) -> Lines:
    """A behaviour: the first state, then each step with the messages it sent and the variables it
    changed.  `head`: a title for a first state that is not initial; then the network is shown, too.
    `watched`: expressions whose values are shown.
    """
    d = Display(instance)
    t = strip_names(t)
    lines = [Text(head or "initially", BOLD), *_state(d, t.initial)]
    lines += (
        [Text.assemble(f"    {text}: ", (v, WATCHED)) for text, v in watched.values(t.initial)]
        if watched
        else []
    )
    lines += [Text.assemble(f"    {n}: ", v) for n, v in d.hidden(t.initial)] if head else []
    before = t.initial
    width = len(str(len(t)))
    for n, step in enumerate(t.steps, 1):
        lines += [Text("again and again", BOLD)] if t.loop == n - 1 else []
        lines.append(Text.assemble((f"{n:>{width}}  ", DIM), (d.label(step, before), BOLD)))
        pad = " " * (width + 4)
        in_label = step.kind in ("loss", "duplication") or (
            step.kind == "byzantine" and instance.network == "set"
        )
        lines += (
            [Text.assemble(pad, ("sends ", DIM), m) for m in d.all_sent(step.sent)]
            if not in_label
            else []
        )
        lines += format_changes(d, before, step.state, pad) if not in_label else []
        for c in watched.changes(before, step.state) if watched else ():
            lines.append(
                Text.assemble(pad, c.path, (": ", DIM), c.old, (" → ", DIM), (c.new, WATCHED))
            )
        before = step.state
    return [*lines, Text("then nothing more happens", BOLD)] if t.loop == len(t) else lines


def _state(d: Display, state: State) -> Lines:
    rows = d.state(state)
    return [Text.assemble(("    " + n, ""), (": ", DIM), v) for n, v in rows] or [
        Text("    (no variables)", DIM)
    ]


def format_changes(d: Display, old: State, new: State, pad: str) -> Lines:
    found = d.changes(old, new)
    if not found:
        return [Text(pad + "(changes no variable)", DIM)]
    return [
        Text.assemble(pad, c.path, (": ", DIM), (c.short, "cyan"))
        if c.short
        else Text.assemble(pad, c.path, (": ", DIM), c.old, (" → ", DIM), (c.new, "cyan"))
        for c in found
    ]


def format_frames(fs: list[Frame]) -> Lines:
    """A trace from a file, without its spec: the changes in each state."""
    lines: Lines = []
    width = len(str(max(0, len(fs) - 1)))
    before = dict[str, str]()
    for n, f in enumerate(fs):
        lines.append(Text.assemble((f"{n:>{width}}  ", DIM), (f.label, BOLD)))
        pad = " " * (width + 4)
        lines += [Text.assemble(pad, ("sends ", DIM), ", ".join(f.sent))] if f.sent else []
        paths = [p for p in dict.fromkeys([*before, *f.values]) if before.get(p) != f.values.get(p)]
        lines += [_change(pad, p, before.get(p), f.values.get(p)) for p in paths] or [
            Text(pad + "(changes no variable)", DIM)
        ]
        before = f.values
    return lines


def _change(pad: str, path: str, old: str | None, new: str | None) -> Text:
    arrow = "" if old is None else f"{old} → "
    return Text.assemble(
        pad, path, (": ", DIM), arrow, (new if new is not None else "(gone)", "cyan")
    )


# ── why ──


def format_source_span(source: Source, span: Span, note: str = "") -> Lines:
    """A source line with a marked span."""
    source, span = source.place(span)
    n = str(span.line)
    line = source.line(span.line)
    end = span.end_column if span.end_line == span.line else len(line) + 1
    width = max(1, min(end, len(line) + 1) - span.column)
    pad = " " * len(n)
    return [
        Text(f"{pad}--> {source.name}:{span.line}:{span.column}", DIM),
        Text(f"{pad} |", DIM),
        Text.assemble((f"{n} | ", DIM), line),
        Text.assemble(
            (f"{pad} | ", DIM),
            " " * (span.column - 1),
            ("^" * width, BAD),
            f" {note}" if note else "",
        ),
    ]


def format_reason(r: Reason) -> Lines:
    """The false part of a property, with elements and values."""
    return list(_reason(r, "", None))


def _reason(r: Reason, pad: str, line: int | None) -> Iterator[Text]:
    """`phase[a] == holding is true, as phase[a] = holding`, followed by its parts, indented."""
    where = f" (line {line_name(r.line)})" if r.line and r.line != line else ""
    word = ("true", GOOD) if r.truth else ("false", BAD)
    values = ", ".join(f"{n} = {v}" for n, v in r.values)
    bindings = ", ".join(f"{n} = {v}" for n, v in r.bindings)
    details = (
        (f" for {bindings}" if bindings else "")
        + (f", as {values}" if values else "")
        + (":" if r.parts else "")
    )
    yield Text.assemble(
        pad, (r.text, "" if pad else BOLD), (where, DIM), (" is ", DIM), word, details
    )
    for part in r.parts:
        yield from _reason(part, pad + "    ", r.line or line)


def format_blocked(rows: list[BlockedAction]) -> Lines:
    """The reason for each action that cannot happen."""
    lines = [Text("nothing can happen here:", BOLD)]
    for row in rows:
        who = f"{', '.join(row.who)}: " if row.who else ""
        lines.append(Text.assemble(("    " + who + row.action, ""), (" — ", DIM), row.why))
    return lines


def format_refinement_mismatch(instance: Instance, found: RefinementMismatch, steps: int) -> Lines:
    """A step that the abstract protocol does not have, with the reason for each of its actions."""
    abstract = next(r.abstract for r in instance.refinements if r.name == found.name)
    d = Display(abstract)
    file = abstract.model.source.name
    if found.before is None:
        return [
            Text(f"{found.name} does not start like that ({file}):", BOLD),
            *_state(d, found.after),
        ]
    lines = [
        Text(f"{found.name} has no step like step {steps} ({file}):", BOLD),
        *format_changes(d, found.before, found.after, "    "),
    ]
    same = [(n, v) for n, v in d.state(found.after) if found.before[n] == found.after[n]]
    lines += [Text.assemble("    ", n, (": ", DIM), v, (" as before", DIM)) for n, v in same]
    for label, why in found.actions:
        lines.append(Text.assemble(("    " + label, ""), (" — ", DIM), why))
    return lines


def format_fault(instance: Instance, f: FaultReport, message: str) -> Lines:
    """The place and values of a spec fault."""
    values = ", ".join(f"{n} = {v}" for n, v in f.values)
    lines = [Text.assemble((f.where, BOLD), f" runs into a fault: {message}")]
    lines += format_source_span(instance.model.source, f.span) if f.span else []
    lines += [Text(f"    where {values}")] if values else []
    return lines + ([Text(f"    and what fits is {f.fits}")] if f.fits else [])


# ── progress ──


def _width() -> int:
    """The width of the terminal at stderr."""
    try:
        return os.get_terminal_size(sys.stderr.fileno()).columns or 80
    except (OSError, ValueError):
        return 80


class ProgressLine:
    """A progress line on stderr, if that is a terminal."""

    def __init__(self) -> None:
        self.active = sys.stderr.isatty()
        self.shown = False

    def __call__(self, p: Progress) -> None:
        if self.active:
            rate = p.distinct / p.seconds if p.seconds else 0.0
            parts = [
                f"{p.distinct:,} states",
                f"{format_large_number(rate)}/s",
                f"frontier {p.frontier:,}",
                f"depth {p.depth}",
                format_bytes(p.memory) + (f" + {format_bytes(p.disk)} on disk" if p.disk else ""),
                format_seconds(p.seconds),
                *(
                    [expected.short]
                    if (expected := forecast(p.levels, (p.disk or p.memory) / max(1, p.distinct)))
                    else []
                ),
            ]
            # a wrapped line cannot be overwritten
            sys.stderr.write("\r\x1b[2K" + " · ".join(parts)[: _width() - 1])
            sys.stderr.flush()
            self.shown = True

    def first_run(self) -> None:
        """Says why the first run takes seconds."""
        if self.active and cache.is_new():
            sys.stderr.write("first run: the search is compiled, once\n")
            sys.stderr.flush()

    def done(self) -> None:
        if self.shown:
            sys.stderr.write("\r\x1b[2K")
            sys.stderr.flush()
            self.shown = False
