"""Functions that the generated Python code calls."""

from __future__ import annotations

import threading
from typing import Any

from spectrace.core.semantics.interpreter import EvaluationError, fit, render, sort_elements
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators import TABLE, Undefined
from spectrace.core.typed.operators.logic import compare, sort_key
from spectrace.core.typed.sequences import record_prefix
from spectrace.core.typed.values import Bag, Map, Rec, Sparse


def undefined(node: ir.Apply, *args: Any) -> Any:
    """The operator's `meaning` on these arguments.  Raises EvaluationError."""
    try:
        return TABLE[node.op].meaning(node, *args)
    except Undefined as why:
        raise EvaluationError(node, str(why)) from None


def misfit(node: ir.Node, value: Any, what: str) -> None:
    raise EvaluationError(node, f"{render(value)} does not fit{' ' + what if what else ''}")


def extreme(node: ir.Fold, found: list[Any]) -> Any:
    """The least or greatest value of a fold."""
    if not found:
        raise EvaluationError(node, f"{node.kind} of nothing")
    found.sort(key=sort_key(node.type))
    return found[0] if node.kind == "min" else found[-1]


def outside(node: ir.Node, key: Any, length: int) -> None:
    raise EvaluationError(node, f"index {key} of a sequence of length {length}")


def fault(node: ir.Node, text: str) -> None:
    raise EvaluationError(node, text)


def places(s: tuple[Any, ...]) -> dict[Any, list[int]]:
    """The positions of each item in a sequence."""
    found: dict[Any, list[int]] = {}
    for i, x in enumerate(s):
        found.setdefault(x, []).append(i)
    return found


MIN_CACHED = 32  # the set of items is cached only for sequences of at least this length
MAX_CACHED = 16  # the most sets in the cache
# the cache, by the identity of the sequence, which it keeps alive
SETS: dict[int, tuple[tuple[Any, ...], frozenset[Any]]] = {}
_SETS_LOCK = threading.Lock()  # for writers


def elements(s: tuple[Any, ...]) -> frozenset[Any]:
    """The set of items of a sequence.

    If the sequence extends a cached one, only the new items are added.
    """
    if len(s) < MIN_CACHED:
        return frozenset(s)
    if cached := SETS.get(id(s)):
        return cached[1]
    with _SETS_LOCK:
        known = [
            (t, found) for t, found in SETS.values() if len(t) <= len(s) and t[-1] is s[len(t) - 1]
        ]
        t, found = max(known, key=lambda one: len(one[0]), default=((), frozenset()))
        found = found.union(s[len(t) :]) if s[: len(t)] == t else frozenset(s)
        if len(SETS) >= MAX_CACHED:
            del SETS[next(iter(SETS))]
        SETS[id(s)] = s, found
    return found


LIBRARY: dict[str, Any] = {
    "Bag": Bag, "Map": Map, "Rec": Rec, "Sparse": Sparse, "member": types.is_member, "values": types.values,
    "Fault": EvaluationError, "NEW": object(), "compare": compare, "elements": elements, "extreme": extreme, "fit": fit,
    "in_order": sort_elements, "record_prefix": record_prefix, "misfit": misfit, "outside": outside, "places": places, "fault": fault,
    "undefined": undefined,
}  # fmt: skip
