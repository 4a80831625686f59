"""Makes the syntax tree: one method per rule of the grammar or name after its `->`, called by the parser as it reduces.

`c` is everything the rule matched, tokens included.  What the grammar cannot say (reserved words, chained comparisons)
is noted in `problems`.
"""

from spectrace.checker.language.building.declarations import Declarations
from spectrace.checker.language.building.expressions import Expressions


class Builder(Declarations, Expressions):
    """The callbacks of the parser; `problems` are for whoever started the parse."""
