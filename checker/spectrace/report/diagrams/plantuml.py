"""A behaviour as a sequence diagram of PlantUML."""

from __future__ import annotations

import re
from collections.abc import Iterable

from spectrace.report.diagrams.diagram import Diagram, DrawnStep
from spectrace.report.diagrams.mermaid import format_change, initial_lines
from spectrace.report.diagrams.text import escape_invisible, isolate_rtl, truncate_middle

MAX_LINE = 120  # characters of a line
UNSAFE = re.compile(
    r"[^\w\s.,(){}\[\]:=→…·—×+-]|_(?=_)|-(?=-)|=(?==)|\.(?=\.)|^\s+|^[=.:\[({+-]|[\[({](?=[\[({])|[\])}](?=[\])}])"
)


def escape_plantuml(t: str) -> str:
    """Escapes text for PlantUML: characters that could be syntax become code points."""
    return UNSAFE.sub(
        lambda found: "".join(f"<U+{ord(c):04X}>" for c in found[0]),
        isolate_rtl(escape_invisible(t)),
    )


def render_plantuml(b: Diagram) -> str:
    """The whole file."""
    names: dict[str | None, str] = {lane: f"p{i}" for i, lane in enumerate(b.lanes)} or {None: "p0"}
    ends = list(names.values())
    over = ends[0] if len(ends) == 1 else f"{ends[0]}, {ends[-1]}"
    lines = ["@startuml", "hide footbox", f"title {escape_plantuml(b.title)}"]
    lines += [
        f'participant "{escape_plantuml(truncate_middle(lane or b.title, 40))}" as {p}'
        for lane, p in names.items()
    ]
    lines += _note(over, [*([b.claim] if b.claim else []), *initial_lines(b)])
    for n, s in enumerate(b.steps, 1):
        lines += ["loop again and again"] if b.loop == n - 1 else []
        lines += _step(n, s, names, over)
    if b.loop is not None:
        lines += ["end"] if b.loop < len(b.steps) else _note(over, [b.ending or ""])
    return "\n".join([*lines, *_note(over, b.why), "@enduml"]) + "\n"


def _step(n: int, s: DrawnStep, names: dict[str | None, str], over: str) -> Iterable[str]:
    who = names.get(s.event.process)
    m = s.event.message
    lines = list(map(format_change, s.changes))
    if m and m.sender in names and m.receiver in names and s.event.kind != "duplication":
        arrow = "->x" if s.event.kind == "loss" else "->"
        yield (
            f"{names[m.sender]} {arrow} {names[m.receiver]} : "
            f"{escape_plantuml(truncate_middle(f'{n} {m.text}', MAX_LINE))}"
        )
    else:
        lines = [f"{n} {s.label}", *lines]
    yield from _note(who or over, lines)


def _note(over: str, lines: Iterable[str]) -> Iterable[str]:
    """A note of some lines."""
    if escaped := [escape_plantuml(truncate_middle(line.strip(), MAX_LINE)) for line in lines]:
        yield f"note over {over} : " + "\\n".join(escaped)
