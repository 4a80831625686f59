"""A pretty-printer in the style of Wadler: documents with optional line breaks, and their layout.

A group stays on one line if it fits and was on one line in the source; otherwise all its own breaks
are taken. Each Text records its source line, so that comments can be put back where they were.

`spectrace fmt` builds such a document for each logical line of a spec. For example,
`Group([Text("a"), Break(), Text("and b")])`, with the source lines left out, is laid out as
`a and b`, or as `a` and `and b` on two lines.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

WIDTH = 110
INDENT = 4


@dataclass(frozen=True, slots=True)
class Text:
    text: str
    line: int  # in the source


@dataclass(frozen=True, slots=True)
class Break:
    """A possible line break.

    It is written as the text `flat` if the group around it stays on one line.
    """

    flat: str = " "


@dataclass(frozen=True, slots=True)
class IfBroken:
    """Text that is written only if the group around it is broken."""

    text: str
    line: int


@dataclass(frozen=True, slots=True)
class Nest:
    """Indents its contents by one level."""

    docs: Sequence[Doc]


@dataclass(frozen=True, slots=True)
class Group:
    """Documents whose breaks are either all taken or all left out."""

    docs: Sequence[Doc]
    broken: bool = False  # always take them: the source had this on several lines
    as_lines: Sequence[Doc] = ()  # replaces `docs` if the group begins a line, and is broken


type Doc = Text | Break | IfBroken | Nest | Group


@dataclass
class Line:
    """A line of output."""

    indent: int
    text: str = ""
    sources: list[int] = field(default_factory=list)  # the source line of each word


def _measure(docs: Iterable[Doc]) -> int | None:
    """The width of `docs` on one line; None if one of their groups was broken in the source."""
    total = 0
    for d in docs:
        match d:
            case Text():
                total += len(d.text)
            case Break():
                total += len(d.flat)
            case Nest() | Group():
                inner = _measure(d.docs)
                if inner is None or (isinstance(d, Group) and d.broken):
                    return None
                total += inner
    return total


def lay_out(docs: Sequence[Doc], indent: int) -> list[Line]:
    """The lines of a document that begins at this column."""
    lines = [Line(indent)]
    _Layout(lines).write(docs, indent, False, 0)
    return [x for x in lines if x.text]


class _Layout:
    def __init__(self, lines: list[Line]) -> None:
        self.lines = lines

    def write(self, docs: Sequence[Doc], indent: int, broken: bool, after: int) -> None:
        """Appends documents to the lines.

        broken: whether the innermost group around them takes its breaks.
        after: the width of the text that must follow on the same line.
        """
        for i, d in enumerate(docs):
            line = self.lines[-1]
            match d:
                case Text() | IfBroken():
                    if isinstance(d, Text) or broken:
                        line.text += d.text
                        line.sources.append(d.line)
                case Break():
                    if broken:
                        line.text = line.text.rstrip()
                        self.lines.append(Line(indent))
                    else:
                        line.text += d.flat
                case Nest():
                    rest = self._measure_rest(docs[i + 1 :], broken, after)
                    self.write(d.docs, indent + INDENT, broken, rest)
                case Group():
                    rest = self._measure_rest(docs[i + 1 :], broken, after)
                    is_broken = not self._fits(d, rest)
                    has_lines = d.as_lines and is_broken and not line.text and line.indent == indent
                    self.write(d.as_lines if has_lines else d.docs, indent, is_broken, rest)

    def _measure_rest(self, docs: Sequence[Doc], broken: bool, after: int) -> int:
        """The width up to the next possible line break."""
        total, ended = _measure_until_break(docs, broken)
        return total if ended else total + after

    def _fits(self, group: Group, rest: int) -> bool:
        size = None if group.broken else _measure(group.docs)
        line = self.lines[-1]
        return size is not None and line.indent + len(line.text) + size + rest <= WIDTH


def _measure_until_break(docs: Sequence[Doc], may_end: bool) -> tuple[int, bool]:
    """The width up to the first possible line break, and whether there is one.

    may_end: the breaks of `docs` itself may be taken. Those of a nested group always may.
    """
    total = 0
    for d in docs:
        match d:
            case Break() if may_end:
                return total, True
            case Break():
                total += len(d.flat)
            case Text():
                total += len(d.text)
            case Group() | Nest():
                inner, ended = _measure_until_break(d.docs, may_end or isinstance(d, Group))
                total += inner
                if ended:
                    return total, True
    return total, False
