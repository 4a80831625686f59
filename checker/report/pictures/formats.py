"""The formats of pictures."""

from __future__ import annotations

from spectrace.checker.report.pictures.behaviour import Diagram
from spectrace.checker.report.pictures.mermaid import render_mermaid
from spectrace.checker.report.pictures.page import render_html
from spectrace.checker.report.pictures.plantuml import render_plantuml
from spectrace.checker.report.pictures.svg import render_svg
from spectrace.checker.settings import UsageError, suggest_name

FORMATS = {"html": render_html, "svg": render_svg, "mermaid": render_mermaid, "plantuml": render_plantuml}


def render_diagram(b: Diagram, form: str) -> str:
    """The text of a picture.  Raises UsageError if there is no such format."""
    if not isinstance(form, str) or form not in FORMATS:
        raise UsageError(f"no picture is called `{form}`", suggest_name(str(form), FORMATS) or f"there are {', '.join(FORMATS)}")
    return FORMATS[form](b)
