"""A line of text in which parts have styles. Rich, which is slow to import, only prints it."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING, Self

if TYPE_CHECKING:
    import rich.text

# bell, backspace, vertical tab, form feed and carriage return
CURSOR_CONTROLS = dict.fromkeys((7, 8, 11, 12, 13))


class Text:
    """A sequence of (string, style) pairs. Styles have Rich's names, such as "bold red"."""

    def __init__(self, text: str = "", style: str = "") -> None:
        self.parts: list[tuple[str, str]] = []
        self.append(text, style)

    @classmethod
    def assemble(cls, *parts: str | Text | tuple[str, str]) -> Self:
        """Concatenates strings, texts, and pairs of a string and its style."""
        whole = cls()
        for part in parts:
            if isinstance(part, tuple):
                whole.append(*part)
            else:
                whole.append(part)
        return whole

    def append(self, text: str | Text, style: str = "") -> Self:
        if isinstance(text, Text):
            self.parts += text.parts
        elif text:
            self.parts.append((text.translate(CURSOR_CONTROLS), style))
        return self

    def join(self, texts: Iterable[Text]) -> Text:
        return Text.assemble(*[part for text in texts for part in (self, text)][1:])

    def rstrip(self) -> Text:
        return self[: len(self.plain.rstrip())]

    def splitlines(self) -> list[Text]:
        return [self[line.start() : line.end()] for line in re.finditer("(?m)^.*", self.plain)]

    @property
    def plain(self) -> str:
        return "".join(text for text, _ in self.parts)

    def __str__(self) -> str:
        return self.plain

    def __len__(self) -> int:
        return len(self.plain)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Text) and self.parts == other.parts

    def __add__(self, other: str | Text) -> Text:
        return Text.assemble(self, other)

    def __getitem__(self, where: slice) -> Text:
        start, end, _ = where.indices(len(self))
        section = Text()
        for text, style in self.parts:
            section.append(text[max(start, 0) : max(end, 0)], style)
            start -= len(text)
            end -= len(text)
        return section

    def __rich__(self) -> rich.text.Text:  # noqa: TID251
        import rich.text

        return rich.text.Text.assemble(*self.parts)  # noqa: TID251
