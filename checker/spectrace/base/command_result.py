"""The common shape of what the functions of the library return."""

from __future__ import annotations

import re
from collections.abc import Sequence
from html import escape
from typing import TYPE_CHECKING, Any

from spectrace.base.errors import UsageError
from spectrace.base.exits import VERDICTS
from spectrace.base.thread_stack import deepen_methods

if TYPE_CHECKING:
    from rich.text import Text


# lines and characters of a brief answer
BRIEF_LINES = 40
BRIEF_WIDTH = 240
STATE = re.compile(r" +(?!\d+  )|initially$")  # a line of a behaviour that names no step


class StyledLine(str):
    """A line of text; `to_lines` is the same text in colours."""

    styled: Text

    def __new__(cls, styled: Text) -> StyledLine:
        line = super().__new__(cls, styled.plain.rstrip())
        line.styled = styled
        return line

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.styled,)


class CommandResult:
    """The answer of a function of the library, and of the command with the same name.

    `str()` is the text that the command prints, `lines()` its lines, and `data()` what it prints
    with `--json`.
    """

    verdict: str
    total: float = 0.0
    """Seconds that the whole request took."""

    def __init_subclass__(cls) -> None:
        """Reports are made on demand, after the library call has returned, and they evaluate the
        spec.
        """
        deepen_methods(cls)

    @property
    def exit(self) -> int:
        """The exit code of the command."""
        return VERDICTS[self.verdict]

    def lines(self) -> list[str]:
        """The text that the command prints, line by line."""
        raise NotImplementedError

    def data(self) -> dict[str, Any]:
        """The object that the command prints with `--json`."""
        raise NotImplementedError

    def brief(self) -> list[str]:
        """The lines that `--brief` prints: of behaviours only the names of the steps, and never
        more than a page.
        """
        return shorten_lines(self.lines())

    def draw(self, form: str = "html") -> str:
        """A picture of the answer as text: "html" (a page), "svg", "mermaid" or "plantuml".

        Raises UsageError if it has none.
        """
        raise UsageError("there is no picture of this answer")

    def html(self) -> str:
        """The page that the command writes with `--html`."""
        return self.draw("html")

    def pictured(self) -> bool:
        """Does `html()` show more than the text?"""
        return False

    def _repr_html_(self) -> str:
        """For notebooks."""
        return embed_page(self.html()) if self.pictured() else f"<pre>{escape(str(self))}</pre>"

    def __str__(self) -> str:
        return "\n".join(self.lines())


def shorten_lines(lines: Sequence[str]) -> list[str]:
    """At most a page of an answer: drops the states of behaviours, and then the middle if it is
    still too long.
    """
    kept = list[str]()
    behaviour = False
    for line in lines:
        behaviour = line == "initially" or (behaviour and bool(line))
        if not behaviour or not STATE.match(line):
            kept.append(str(line) if len(line) <= BRIEF_WIDTH else f"{line[: BRIEF_WIDTH - 2]} …")
    if len(kept) > BRIEF_LINES:
        kept[BRIEF_LINES // 2 : 1 - BRIEF_LINES // 2] = [
            f"… {len(kept) - BRIEF_LINES + 1} lines left out"
        ]
    return kept


def embed_page(page: str) -> str:
    """Embeds a page in an iframe, so that it keeps its own styles and scripts."""
    look = "width: 100%; height: 640px; border: 1px solid #8886; border-radius: 4px"
    return f'<iframe srcdoc="{escape(page)}" sandbox="allow-scripts" style="{look}"></iframe>'


def to_lines(lines: Sequence[Text | str]) -> list[str]:
    """Converts each Rich text to a `StyledLine`, which keeps its colours.

    Plain strings stay as they are.
    """
    return [line if isinstance(line, str) else StyledLine(line) for line in lines]


__all__ = ["CommandResult", "StyledLine", "embed_page", "shorten_lines", "to_lines"]
