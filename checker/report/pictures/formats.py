"""The formats of pictures."""

from __future__ import annotations

from spectrace.checker.report.pictures.behaviour import Behaviour
from spectrace.checker.report.pictures.mermaid import mermaid
from spectrace.checker.report.pictures.page import html
from spectrace.checker.report.pictures.plantuml import plantuml
from spectrace.checker.report.pictures.svg import svg
from spectrace.checker.settings import Mistake, nearest

FORMATS = {"html": html, "svg": svg, "mermaid": mermaid, "plantuml": plantuml}


def drawn(b: Behaviour, form: str) -> str:
    """The text of a picture.  Raises Mistake if there is no such format."""
    if not isinstance(form, str) or form not in FORMATS:
        raise Mistake(f"no picture is called `{form}`", nearest(str(form), FORMATS) or f"there are {', '.join(FORMATS)}")
    return FORMATS[form](b)
