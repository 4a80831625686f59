"""Where an evaluation error of TLA+ occurs."""

from __future__ import annotations

from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.terms import Location


def locate_error(error: EvaluationError) -> list[Location]:
    """The places that were being evaluated, innermost first, without those in built-in modules."""
    locations = [term.location for term in error.terms if term.location]
    return [x for x in locations if not x.source.name.startswith("<")] or locations


def format_place(location: Location) -> str:
    return f"{location.source.name}:{location.span.line}"
