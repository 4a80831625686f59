"""A behaviour as a sequence diagram of Mermaid, which GitHub and GitLab draw in issues and pull
requests.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable

from spectrace.report.diagrams.diagram import Diagram, DrawnStep
from spectrace.report.diagrams.text import escape_invisible, isolate_rtl, truncate_middle
from spectrace.report.display import StateChange

MAX_DIAGRAM = 50_000  # characters of a diagram that GitHub still draws
MAX_LINE = 120  # characters of a line in a note
UNSAFE = re.compile(
    r"[^\w\s.,:(){}\[\]=→…·—/×*+'|!?-]|(?<=wrap):|^:|\b[eE](?=nd\b)|_(?=_)|s(?=tyle)|c(?=lassDef)|^\s+|\*(?=\*)"
)


def escape_mermaid(t: str) -> str:
    """Escapes text for Mermaid: characters that could be syntax become numeric entities."""
    return (
        UNSAFE.sub(
            lambda found: "".join(f"#{ord(c)};" for c in found[0]), isolate_rtl(escape_invisible(t))
        )
        or "#160;"
    )


def render_mermaid(b: Diagram) -> str:
    """The diagram, without the Markdown fences around it.

    Of a long behaviour the middle is left out.
    """
    return render_within_limit(b, lambda steps: _diagram(b, steps), MAX_DIAGRAM)


def render_within_limit(b: Diagram, draw: Callable[[list[int]], str], limit: int) -> str:
    """Draws as many steps as fit: the first few, and the last ones."""
    every = list(range(1, len(b.steps) + 1))
    found = draw(every)
    # binary search for the number of steps to omit: `low` is too few
    low = 0
    high = len(every)
    while len(found) > limit and high - low > 1:
        middle = (low + high) // 2
        if len(draw(_without(every, middle))) > limit:
            low = middle
        else:
            high = middle
    return found if len(found) <= limit else draw(_without(every, high))


def _without(steps: list[int], n: int) -> list[int]:
    """The steps with n of them omitted after the first few."""
    first = min(5, len(steps) - n)
    return steps[:first] + steps[first + n :]


def _diagram(b: Diagram, steps: list[int]) -> str:
    names: dict[str | None, str] = {lane: f"p{i}" for i, lane in enumerate(b.lanes)} or {None: "p0"}
    ends = list(names.values())
    over = ends[0] if len(ends) == 1 else f"{ends[0]},{ends[-1]}"
    lines = [
        "sequenceDiagram",
        *(
            f"    participant {p} as {escape_mermaid(truncate_middle(lane or b.title, 40))}"
            for lane, p in names.items()
        ),
    ]
    lines.append(
        f"    Note over {over}: "
        f"{note_lines([b.title, *([b.claim] if b.claim else []), *initial_lines(b)])}"
    )
    before = 0
    for n in steps:
        if n != before + 1:
            lines.append(
                f"    Note over {over}: "
                f"{escape_mermaid(f'steps {before + 1} to {n - 1} are left out')}"
            )
        if b.loop is not None and before <= b.loop < n:
            lines.append("    loop again and again")
        lines += [f"    {line}" for line in _step(n, b.steps[n - 1], names, over)]
        before = n
    if b.loop is not None:
        lines.append(
            "    end"
            if b.loop < len(b.steps) and steps
            else f"    Note over {over}: {escape_mermaid(b.ending or '')}"
        )
    if b.why:
        lines.append(f"    Note over {over}: {note_lines(b.why)}")
    return "\n".join(lines) + "\n"


def _step(n: int, s: DrawnStep, names: dict[str | None, str], over: str) -> Iterable[str]:
    """A message that arrives is an arrow; everything else is a note."""
    who = names.get(s.event.process)
    m = s.event.message
    lines = list(map(format_change, s.changes))
    if m and m.sender in names and m.receiver in names and s.event.kind != "duplication":
        arrow = "-x" if s.event.kind == "loss" else "->>"
        yield (
            f"{names[m.sender]}{arrow}{names[m.receiver]}: "
            f"{escape_mermaid(truncate_middle(f'{n} {m.text}', MAX_LINE))}"
        )
    else:
        lines = [f"{n} {s.label}", *lines]
    if lines:
        yield f"Note over {who or over}: {note_lines(lines)}"


def note_lines(lines: Iterable[str]) -> str:
    """The lines of a note."""
    return "<br/>".join(escape_mermaid(truncate_middle(line.strip(), MAX_LINE)) for line in lines)


def initial_lines(b: Diagram) -> Iterable[str]:
    """The initial values.  If all cells of a variable have the same value, they share a line."""
    groups: dict[str, dict[str, str]] = {}
    for path, value in b.first:
        groups.setdefault(path.partition("[")[0], {})[path] = value
    for name, cells in groups.items():
        if len(cells) > 1 and len(set(cells.values())) == 1:
            yield f"{name}: {next(iter(cells.values()))} (for each)"
        else:
            yield from (f"{path}: {value}" for path, value in cells.items())


def format_change(c: StateChange) -> str:
    """A change in a line."""
    return f"{c.path}: {c.short or (f'{c.old} → {c.new}' if c.old else c.new)}"
