"""The front end: text to Model.  This package imports the core; the core and the engines never import it.

parse → syntax tree (layout, grammar, building; recover if it is broken) → resolve, infer, statements, flow, network, instances;
load puts the Model together.
"""

from __future__ import annotations

from spectrace.checker.language.load import Phrases, load_model, parse_expr_in
from spectrace.checker.language.parse import parse
from spectrace.checker.source import Source

__all__ = ["Phrases", "format_text", "load_model", "parse", "parse_expr_in"]


def format_text(source: Source) -> str:
    """The text in canonical format.  Raises SpecErrors if it does not parse."""
    from spectrace.checker.language import format  # imported late: only formatting needs it

    return format.format_text(source)
