"""The layout that the reports on logs and histories share with that of `check`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from textwrap import wrap

from spectrace.core.interface.reports import JudgedResult, Text, text, to_lines, truncate

MAX_WIDTH = 200  # characters of a line
COLUMNS = 80  # of the terminal on which a shortened report fits
MIN_BODY = 10  # lines that it keeps in any case: the event, and its first reasons
COLOURS = {"accept": text.GOOD, "reject": text.BAD, "inconclusive": text.DOUBT}


@dataclass
class Report:
    """The parts of a report, in the order in which they are shown."""

    spec: str
    files: str
    verdict: str
    claim: str  # what follows the verdict
    details: list[str] = field(default_factory=list)
    warnings: Sequence[str] = ()
    body: list[str] = field(default_factory=list)
    place: str | None = None  # file:line of a rejection
    not_checked: Sequence[str] = ()  # as lines of text
    truncates_details: bool = True  # since they may quote values of any length

    @property
    def headline(self) -> Text:
        if self.verdict not in COLOURS:
            return Text(self.claim)
        word = (f"{self.verdict.upper()}:", COLOURS[self.verdict])
        return Text.assemble(word, " ", truncate(self.claim, MAX_WIDTH))

    @property
    def facts(self) -> list[str]:
        """The details and warnings, as a diagram shows them."""
        return [*self.details, *(f"warning: {warning}" for warning in self.warnings)]

    def lines(self) -> list[str]:
        lines: list[Text | str] = [text.make_title(self.spec, self.files, ""), self.headline]
        for line in indent(self.details):
            lines.append(truncate(line, MAX_WIDTH) if self.truncates_details else line)
        lines += indent([*self.not_checked])  # in full, since it may be text to paste
        lines += text.format_warnings(truncate(warning, MAX_WIDTH) for warning in self.warnings)
        lines += [truncate(line, MAX_WIDTH) for line in self.body]
        if self.place:
            lines += ["", Text(f"{self.place}: ") + self.headline]
        return to_lines(lines)

    def shorten(self, rows: int, expendable: list[str]) -> None:
        """Shortens the body until the report fits on `rows` rows of a terminal.

        The sections with the titles in `expendable` go first, then lines from the end.
        """
        body = self.body
        while len(body) > MIN_BODY and sum(map(_count_rows, self.lines())) > rows:
            title = next((title for title in expendable if title in body), None)
            if title:
                start = body.index(title)
                # from the empty line before the title up to the next empty line
                del body[start - 1 : [*body, ""].index("", start)]
                continue
            body.pop()
            while body and not body[-1].startswith(" "):  # a title without rows
                body.pop()


def _count_rows(line: str) -> int:
    return len(wrap(line, COLUMNS, subsequent_indent=" " * 8, break_on_hyphens=False)) or 1


class ReportedResult(JudgedResult):
    """A result whose text is a `Report`."""

    is_prose = True

    def report(self, verbose: bool = False) -> Report:
        raise NotImplementedError

    def lines(self) -> list[str]:
        return self.report().lines()

    def verbose(self) -> list[str]:
        return self.report(verbose=True).lines()


def all_of(n: int, noun: str) -> str:
    """The start of a sentence: "1 event is", "all 12 events are"."""
    return f"1 {noun} is" if n == 1 else f"all {n:,} {noun}s are"


def section(title: str, rows: list[str]) -> list[str]:
    """An empty line, the title and the indented rows; nothing if there are no rows."""
    return ["", title, *indent(rows)] if rows else []


def indent(rows: list[str]) -> list[str]:
    return [f"  {row}" for row in rows]
