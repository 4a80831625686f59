"""Builds the syntax tree. The parser calls one method for each grammar rule or `->` alias.

`c` is everything the rule matched, tokens included. Errors that the grammar cannot express
(reserved words, chained comparisons) are collected in `problems`.
"""

from spectrace.core.spec.language.building.declarations import Declarations
from spectrace.core.spec.language.building.expressions import ExpressionRules


class Builder(Declarations, ExpressionRules):
    """The parser's callbacks. The caller reads `problems` after the parse."""
