"""The formats of pictures."""

from __future__ import annotations

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.report.diagrams.diagram import Diagram
from spectrace.report.diagrams.mermaid import render_mermaid
from spectrace.report.diagrams.page import render_html
from spectrace.report.diagrams.plantuml import render_plantuml
from spectrace.report.diagrams.svg import render_svg

FORMATS = {
    "html": render_html,
    "svg": render_svg,
    "mermaid": render_mermaid,
    "plantuml": render_plantuml,
}


def render_diagram(b: Diagram, form: str) -> str:
    """The text of a picture.  Raises UsageError if there is no such format."""
    if not isinstance(form, str) or form not in FORMATS:
        raise UsageError(
            f"no picture is called `{form}`",
            suggest_name(str(form), FORMATS) or f"there are {', '.join(FORMATS)}",
        )
    return FORMATS[form](b)
