"""The output formats of sequence diagrams."""

from __future__ import annotations

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.report.diagrams.diagram import Diagram
from spectrace.core.report.diagrams.mermaid import render_mermaid
from spectrace.core.report.diagrams.page import render_html
from spectrace.core.report.diagrams.plantuml import render_plantuml
from spectrace.core.report.diagrams.svg import render_svg

FORMATS = {
    "html": render_html,
    "svg": render_svg,
    "mermaid": render_mermaid,
    "plantuml": render_plantuml,
}


def render_diagram(diagram: Diagram, form: str) -> str:
    """Renders a diagram in one of FORMATS. Raises UsageError for any other format."""
    if not isinstance(form, str) or form not in FORMATS:
        hint = suggest_name(str(form), FORMATS) or f"the formats are {', '.join(FORMATS)}"
        raise UsageError(f"unknown diagram format `{form}`", hint)
    if diagram.others and form != "html":  # only a page can fold them
        further = (line for other in diagram.others for line in ("", *other))
        diagram = replace(diagram, why=[*diagram.why, *further])
    return FORMATS[form](diagram)
