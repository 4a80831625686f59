"""Formats traces: the first state, then each step with what it sends and changes.

A step is a numbered heading with its *effects* indented below it: the messages that it sends, and a
line such as `phase[a]: waiting → holding` for each location that changes. `lay_out_trace` is shared
with the reports for TLA+.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import State, Step, Trace
from spectrace.core.report.changes import LOOP_HEADING, REMOVED, STUTTERING, StateChange
from spectrace.core.report.text.styles import BOLD, DIM, NEW_VALUE, WATCHED, Lines

if TYPE_CHECKING:
    from spectrace.core.report.display import Display
    from spectrace.core.report.trace import Frame
    from spectrace.core.report.watch import WatchedExpressions
    from spectrace.core.spec.typed.instance import Instance

INDENT = "    "
NO_CHANGE = "(changes no variable)"


class DetailText(Text):
    """A line that `--brief` omits (see `StyledLine.is_detail`)."""

    is_detail = True


def format_trace(
    instance: Instance,
    trace: Trace,
    head: str | None = None,
    watched: WatchedExpressions | None = None,
) -> Lines:
    """Formats a trace of an instance.

    Args:
        instance: The instance that the trace belongs to.
        trace: The trace.
        head: The heading of a first state that is not initial. Then the network is shown too.
            `--brief` keeps the values of such a trace, as its steps alone do not determine them.
        watched: Expressions whose values are shown beside the variables.
    """
    from spectrace.core.report.display import Display
    from spectrace.core.report.named_values import strip_names

    display = Display(instance)
    trace = strip_names(trace)
    first = [Text.assemble((head or "initially", BOLD)), *format_state(display, trace.initial)]
    if watched:
        first += format_watched_values(watched.values(trace.initial))
    if head:
        for name, value in display.hidden(trace.initial):
            first.append(Text(f"{INDENT}{name}: {value}"))
    steps = [
        (display.label(step, before), list(_format_effects(display, before, step, watched)))
        for step, before in zip(trace.steps, trace.states, strict=False)
    ]
    return lay_out_trace(first, steps, trace.loop, has_details=not head)


def lay_out_trace(
    first: Lines, steps: Sequence[tuple[str, Lines]], loop: int | None, has_details: bool = True
) -> Lines:
    """Numbers the steps, each given by its label and its effects, and marks the cycle of a lasso.

    loop: the number of steps before the cycle, or None. If that is all, the last state stutters.
    has_details: whether `--brief` may omit the first state and the effects.
    """

    def as_details(lines: Lines) -> Lines:
        return [DetailText.assemble(line) for line in lines] if has_details else lines

    lines = as_details(first)
    digits = len(str(len(steps)))
    indent = Text(" " * digits + INDENT)
    for number, (label, effects) in enumerate(steps, 1):
        if loop == number - 1:
            lines.append(Text(LOOP_HEADING, BOLD))
        lines.append(_format_heading(number, digits, label))
        lines += as_details([indent + line for line in effects])
    if loop == len(steps):
        lines.append(Text(STUTTERING, BOLD))
    return lines


def _format_effects(
    display: Display, before: State, step: Step, watched: WatchedExpressions | None
) -> Iterator[Text]:
    only_sends = step.kind == "byzantine" and display.instance.network == "set"
    if not only_sends and step.kind not in ("loss", "duplication"):  # else the label says it all
        for messages in display.all_sent(step.sent):
            yield Text.assemble(("sends ", DIM), messages)
        closed = list(display.list_closed(step, before))
        for connection in closed:
            yield Text.assemble(("closes ", DIM), connection)
        dropped = display.list_dropped(step, before)
        for message in dropped:
            yield Text.assemble(("lost: ", DIM), display.message(message))
        changes = list(display.changes(before, step.state))
        if changes or not (step.sent or closed or dropped or step.kind == "disconnect"):
            yield from format_changes(changes)
    elif display.instance.model.has_channel_ghosts:  # the fault has changed a log too
        yield from format_changes(list(display.changes(before, step.state)))
    if watched:
        yield from format_watched_changes(watched.changes(before, step.state))


def format_watched_values(values: Iterable[tuple[str, str]]) -> Lines:
    return [Text.assemble(f"{INDENT}{text}: ", (value, WATCHED)) for text, value in values]


def format_watched_changes(changes: Iterable[StateChange]) -> Lines:
    return [_format_change("", change.path, change.old, change.new, WATCHED) for change in changes]


def format_state(display: Display, state: State) -> Lines:
    """Returns a line for each variable of a state."""
    return format_values(display.state(state))


def format_values(values: Iterable[tuple[str, str]]) -> Lines:
    """Returns a line `name: value` for each pair."""
    lines = [Text.assemble(INDENT, name, (": ", DIM), value) for name, value in values]
    return lines or [Text(f"{INDENT}(no variables)", DIM)]


def format_changes(changes: Iterable[StateChange], indent: str = "") -> Lines:
    """A line for each location that differs between two states."""
    lines = []
    for change in changes:
        if change.short:
            lines.append(_format_change(indent, change.path, None, change.short))
        else:
            lines.append(_format_change(indent, change.path, change.old, change.new))
    return lines or [Text(indent + NO_CHANGE, DIM)]


def format_frames(frames: list[Frame], loop: object) -> Lines:
    """Formats a trace from an ITF file, whose spec is not known.

    loop: the file's `loop` entry, which is the index of the state at which a cycle begins, or None.
    """
    lines = []
    digits = len(str(max(0, len(frames) - 1)))
    indent = " " * digits + INDENT
    before: dict[str, str] = {}
    for number, frame in enumerate(frames):
        lines.append(_format_heading(number, digits, frame.label))
        if frame.sent:
            lines.append(Text.assemble(indent, ("sends ", DIM), ", ".join(frame.sent)))
        changes = [
            _format_change(indent, path, before.get(path), frame.values.get(path, REMOVED))
            for path in dict.fromkeys([*before, *frame.values])
            if before.get(path) != frame.values.get(path)
        ]
        lines += changes if changes or frame.sent else [Text(indent + NO_CHANGE, DIM)]
        before = frame.values
    if loop == len(frames) - 1:
        lines.append(Text(STUTTERING, BOLD))
    elif loop is not None:  # ITF leaves out the step that closes the cycle
        lines.append(Text(f"then back to state {loop}, and {LOOP_HEADING}", BOLD))
    return lines


def _format_heading(number: int, digits: int, label: str) -> Text:
    return Text.assemble((f"{number:>{digits}}  ", DIM), (label, BOLD))


def _format_change(
    indent: str, path: str, old: str | None, new: str, style: str = NEW_VALUE
) -> Text:
    line = Text.assemble(indent, path, (": ", DIM))
    if old is not None:
        line.append(old).append(" → ", DIM)
    return line.append(new, style)
