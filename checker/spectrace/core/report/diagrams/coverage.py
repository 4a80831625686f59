"""The source of a spec as an HTML page, with the lines marked that were never exercised."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.source import LINES_PER_MODULE, Source
from spectrace.core.report.diagrams.document import html_document, read_asset, render_header
from spectrace.core.report.diagrams.text import escape_markup

OPEN_AT_FIRST_GAP = (
    "document.querySelector('.missed, .partial')?.scrollIntoView({block: 'center'});"
)


def draw_source(
    title: str,
    summary: str,
    source: Source,
    missed: Collection[int],
    partial: Collection[int],
    notes: Mapping[int, str],
    result: CommandResult | None = None,
) -> str:
    """Builds the page. Lines of imported modules are numbered as in `Source`.

    Args:
        title: The heading.
        summary: The line below it.
        source: The spec.
        missed: The lines that never ran.
        partial: The lines whose condition always had the same value.
        notes: What is written beside some lines.
        result: The test that has covered this.
    """

    def render_file(file: Source, offset: int) -> Iterator[str]:
        yield f"<h2>{escape_markup(file.name)}</h2>"
        for number, text in enumerate(file.text.rstrip().split("\n"), 1):
            line = offset + number
            css_class = "line"
            if line in missed:
                css_class += " missed"
            elif line in partial:
                css_class += " partial"
            yield (
                f'<div class="{css_class}"><span class="number">{number}</span>'
                f'<span class="note">{escape_markup(notes.get(line, ""))}</span>'
                f"<code>{escape_markup(text.rstrip().expandtabs(4))}</code></div>"
            )

    has_gaps = bool(missed or partial)
    body = [*render_header(title, claim=summary, is_failure=has_gaps, result=result, unfolds=True)]
    body += ["<main>", *render_file(source, 0)]
    for index, module in enumerate(source.imported, 1):
        if any(line // LINES_PER_MODULE == index for line in notes):
            body += render_file(module, index * LINES_PER_MODULE)
    body.append("</main>")
    return html_document(title, read_asset("coverage.css"), body, {}, OPEN_AT_FIRST_GAP)
