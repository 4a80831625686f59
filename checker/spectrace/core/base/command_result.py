"""The base class of what the functions of the library return.

The command line only prints such a result and exits with its code, so it shows the same as the
library. A subclass gives the `verdict`, the text (`lines`) and the JSON (`data`).

A result also lists what its verdict does not cover, such as an action that never happened
(not_checked.py). `exit` and `JudgedResult.verdict` apply one rule to every command: a failure that
was seen stands, and a pass with a gap is none. `--strict` also fails a pass with a remark.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, ClassVar

from spectrace.core.base.errors import UsageError
from spectrace.core.base.escaping import one_line
from spectrace.core.base.exits import VERDICTS, Exit
from spectrace.core.base.not_checked import (
    NotChecked,
    describe_gaps,
    format_declarations,
    format_not_checked,
    list_blocking,
)
from spectrace.core.base.thread_stack import deepen_methods

if TYPE_CHECKING:
    from spectrace.core.base.styled_text import Text

BRIEF_LINES = 40  # the most lines that `--brief` prints
BRIEF_WIDTH = 240  # the most characters in each of them


class StyledLine(str):
    """A line of plain text that also has a coloured form."""

    styled: Text

    def __new__(cls, styled: Text) -> StyledLine:
        line = super().__new__(cls, styled.plain.rstrip())
        line.styled = styled
        return line

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.styled,)

    @property
    def is_detail(self) -> bool:
        """Whether the formatter has marked the line as one that `--brief` omits."""
        return bool(getattr(self.styled, "is_detail", False))


class CommandResult:
    """The result of a library function, and of the command with the same name.

    `str()` gives the text that the command prints, and `data()` what it prints with `--json`.
    """

    verdict: str
    total: float = 0.0
    """The seconds that the whole request took."""
    strict: bool = False
    """Is a pass turned into exit code 20 by an entry of `not_checked` that is a remark?"""
    is_prose: ClassVar[bool] = False
    """May the command break long lines? Not those of tables, or of text to be pasted."""

    def __init_subclass__(cls) -> None:
        # Reports are rendered on demand, after the library call has returned. They evaluate the
        # spec, so they need a deep stack of their own.
        deepen_methods(cls)

    @property
    def exit(self) -> int:
        """The exit code of the command."""
        return Exit.UNKNOWN if self.blocking else self.verdict_exit

    @property
    def verdict_exit(self) -> int:
        """The exit code before `not_checked` is counted."""
        return VERDICTS[self.verdict]

    @property
    def not_checked(self) -> list[NotChecked]:
        """What the user has supplied, and the verdict does not cover."""
        return []

    @property
    def blocking(self) -> list[NotChecked]:
        """The entries of `not_checked` that have turned the exit code 0 into 20."""
        return list_blocking(self.not_checked, self.strict) if self.verdict_exit == Exit.OK else []

    @property
    def gaps(self) -> list[NotChecked]:
        """Those of them that do so even without `strict`."""
        return list_blocking(self.blocking)

    @property
    def is_clean_pass(self) -> bool:
        """Is the exit code 0, also with `strict`?"""
        return self.verdict_exit == Exit.OK and all(x.is_excused for x in self.not_checked)

    def format_not_checked(self, verbose: bool = False) -> list[str]:
        """`not_checked` as lines of the text. Excused entries qualify no counterexample."""
        entries = self.not_checked
        if not verbose and self.verdict_exit not in (Exit.OK, Exit.UNKNOWN, Exit.INTERRUPTED):
            entries = [entry for entry in entries if not entry.is_excused]
        return format_not_checked(entries, self.blocking, verbose)

    def format_declarations(self) -> list[str]:
        """The last lines of `format_not_checked`, for a report that has other text in between."""
        return format_declarations(self.blocking)

    def describe_gaps(self) -> str:
        """What follows the verdict in place of the claim of a pass; empty if there is no gap."""
        return describe_gaps(gaps) if (gaps := self.gaps) else ""

    def not_checked_data(self) -> list[dict[str, Any]]:
        """`not_checked` as JSON."""
        return [entry.data() for entry in self.not_checked]

    def lines(self) -> list[str]:
        """The text that the command prints, line by line."""
        raise NotImplementedError

    def data(self) -> dict[str, Any]:
        """The object that the command prints with `--json`."""
        raise NotImplementedError

    def brief(self) -> list[str]:
        """The lines that `--brief` prints: at most a page, and traces without their values."""
        lines = self.lines()
        return fit_to_page([x for x in lines if not (isinstance(x, StyledLine) and x.is_detail)])

    def verbose(self) -> list[str]:
        """The lines that `--verbose` prints."""
        return self.lines()

    def draw(self, form: str = "html") -> str:
        """Renders a diagram as "html", "svg", "mermaid" or "plantuml".

        Raises UsageError if the result has no diagram.
        """
        raise UsageError("this result has no diagram")

    def html(self) -> str:
        """The page that the command writes with `--html`."""
        return self.draw("html")

    def pictured(self) -> bool:
        """Whether `html()` shows more than the text does."""
        return False

    def _repr_html_(self) -> str:
        """The representation in notebooks."""
        from html import escape

        return embed_page(self.html()) if self.pictured() else f"<pre>{escape(str(self))}</pre>"

    def __bool__(self) -> bool:
        """Is the exit code 0? So `assert spectrace.check(…)` fails unless it is a pass."""
        return self.exit == Exit.OK

    def __str__(self) -> str:
        return "\n".join(map(one_line, self.lines()))


class JudgedResult(CommandResult):
    """A result whose verdict can be a pass. A subclass gives `provisional`, not `verdict`."""

    provisional: str
    """The verdict before `not_checked` is counted."""

    @property
    def verdict(self) -> str:  # type: ignore[override]
        """What the command has shown. With a gap, a pass becomes "unknown" or "inconclusive"."""
        if not self.gaps:
            return self.provisional
        return "inconclusive" if self.provisional == "accept" else "unknown"

    @property
    def verdict_exit(self) -> int:
        return VERDICTS[self.provisional]


def fit_to_page(lines: Sequence[str]) -> list[str]:
    """Truncates long lines, and omits lines in the middle if there are too many."""
    page = [str(x) if len(x) <= BRIEF_WIDTH else f"{x[: BRIEF_WIDTH - 2]} …" for x in lines]
    if len(page) <= BRIEF_LINES:
        return page
    head = BRIEF_LINES // 2
    tail = BRIEF_LINES - head - 1
    return [*page[:head], f"… {len(page) - head - tail} lines omitted", *page[-tail:]]


def embed_page(page: str) -> str:
    """Embeds a page in an iframe, so that it keeps its own styles and scripts."""
    from html import escape  # slow to import, and only notebooks need it

    style = "width: 100%; height: 640px; border: 1px solid #8886; border-radius: 4px"
    return f'<iframe srcdoc="{escape(page)}" sandbox="allow-scripts" style="{style}"></iframe>'


def to_lines(lines: Sequence[Text | str]) -> list[str]:
    """Converts each Rich text to a `StyledLine`. Plain strings stay as they are."""
    return [line if isinstance(line, str) else StyledLine(line) for line in lines]
