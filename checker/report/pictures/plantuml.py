"""A behaviour as a sequence diagram of PlantUML."""

from __future__ import annotations

import re
from collections.abc import Iterable

from spectrace.checker.report.pictures.behaviour import Behaviour, DrawnStep
from spectrace.checker.report.pictures.mermaid import beginning, changed
from spectrace.checker.report.pictures.text import cut, isolated, visible

MAX_LINE = 120  # characters of a line
UNSAFE = re.compile(
    r"[^\w\s.,(){}\[\]:=→…·—×+-]|_(?=_)|-(?=-)|=(?==)|\.(?=\.)|^\s+|^[=.:\[({+-]|[\[({](?=[\[({])|[\])}](?=[\])}])"
)


def text(t: str) -> str:
    """Escapes text for PlantUML: characters that could be syntax become code points."""
    return UNSAFE.sub(lambda found: "".join(f"<U+{ord(c):04X}>" for c in found[0]), isolated(visible(t)))


def plantuml(b: Behaviour) -> str:
    """The whole file."""
    names: dict[str | None, str] = {lane: f"p{i}" for i, lane in enumerate(b.lanes)} or {None: "p0"}
    ends = list(names.values())
    over = ends[0] if len(ends) == 1 else f"{ends[0]}, {ends[-1]}"
    lines = ["@startuml", "hide footbox", f"title {text(b.title)}"]
    lines += [f'participant "{text(cut(lane or b.title, 40))}" as {p}' for lane, p in names.items()]
    lines += _note(over, [*([b.claim] if b.claim else []), *beginning(b)])
    for n, s in enumerate(b.steps, 1):
        lines += ["loop again and again"] if b.loop == n - 1 else []
        lines += _step(n, s, names, over)
    if b.loop is not None:
        lines += ["end"] if b.loop < len(b.steps) else _note(over, [b.ending or ""])
    return "\n".join([*lines, *_note(over, b.why), "@enduml"]) + "\n"


def _step(n: int, s: DrawnStep, names: dict[str | None, str], over: str) -> Iterable[str]:
    who, m = names.get(s.event.process), s.event.message
    lines = list(map(changed, s.changes))
    if m and m.sender in names and m.receiver in names and s.event.kind != "duplication":
        arrow = "->x" if s.event.kind == "loss" else "->"
        yield f"{names[m.sender]} {arrow} {names[m.receiver]} : {text(cut(f'{n} {m.text}', MAX_LINE))}"
    else:
        lines = [f"{n} {s.label}", *lines]
    yield from _note(who or over, lines)


def _note(over: str, lines: Iterable[str]) -> Iterable[str]:
    """A note of some lines."""
    if escaped := [text(cut(line.strip(), MAX_LINE)) for line in lines]:
        yield f"note over {over} : " + "\\n".join(escaped)
