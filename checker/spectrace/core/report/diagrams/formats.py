"""The output formats of sequence diagrams."""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.report.diagrams.diagram import Diagram
from spectrace.core.report.diagrams.histories import (
    Timeline,
    render_timeline_html,
    render_timeline_svg,
)
from spectrace.core.report.diagrams.mermaid import render_mermaid
from spectrace.core.report.diagrams.page import render_html
from spectrace.core.report.diagrams.plantuml import render_plantuml
from spectrace.core.report.diagrams.svg import render_svg

FORMATS: dict[str, Callable[[Diagram], str]] = {
    "html": render_html,
    "svg": render_svg,
    "mermaid": render_mermaid,
    "plantuml": render_plantuml,
}


def render_diagram(
    diagram: Diagram | Timeline, form: str, result: CommandResult | None = None
) -> str:
    """Renders a diagram in one of FORMATS, or a timeline as "html" or "svg". Raises UsageError.

    result: the one that it belongs to. What that leaves unchecked is added.
    """
    if not isinstance(form, str) or form not in FORMATS:
        hint = suggest_name(str(form), FORMATS) or f"the formats are {', '.join(FORMATS)}"
        raise UsageError(f"unknown diagram format `{form}`", hint)
    if form == "html":
        if isinstance(diagram, Timeline):
            return render_timeline_html(diagram, result)
        return render_html(diagram, result)
    unchecked = [] if result is None else result.format_not_checked(verbose=True)
    if result is not None and result.blocking:
        diagram = replace(diagram, why=[*unchecked, *diagram.why])
    else:
        diagram = replace(diagram, facts=[*diagram.facts, *unchecked])
    if isinstance(diagram, Timeline):
        return render_timeline_svg(diagram)
    further = (line for other in diagram.others for line in ("", *other))  # only a page can fold
    is_alarming = diagram.is_alarming or (result is not None and bool(result.exit))
    return FORMATS[form](replace(diagram, why=[*diagram.why, *further], is_alarming=is_alarming))
