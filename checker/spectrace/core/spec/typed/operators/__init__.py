"""The table of the spec language's built-in operators.

Each has one `OperatorRow`, with its type rule, its meaning and the code that engines generate for
it (table.py). TABLE has them all by their internal name, and CALLS those that are called like
functions.
"""

from __future__ import annotations

from spectrace.core.spec.typed.operators import (
    collections,
    dictionaries,
    integers,
    logic,
    products,
    sets,
)
from spectrace.core.spec.typed.operators.table import TABLE, OperatorRow, Undefined
from spectrace.core.spec.typed.subtyping import TypeMismatch

TABLE.update(
    {
        row.name: row
        for rows in (logic, integers, sets, products, collections, dictionaries)
        for row in rows.ROWS
    }
)
# by the name in a spec; min and max have a row for one argument and one for two
CALLS: dict[str, list[OperatorRow]] = {
    name: [row for row in TABLE.values() if row.called == name]
    for name in dict.fromkeys(r.called for r in TABLE.values() if r.call)
}

__all__ = ["CALLS", "TABLE", "OperatorRow", "TypeMismatch", "Undefined"]
