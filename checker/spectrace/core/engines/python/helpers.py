"""The run-time library of the Python code that is generated from a spec (compiled.py).

HELPERS are the global names of a generated module. A `node` is the part of the spec that gives an
error its location.
"""

from __future__ import annotations

import threading
from collections.abc import Iterator
from itertools import combinations
from typing import Any

from spectrace.core.spec.semantics.interpreter import (
    CallStack,
    EvaluationError,
    fit,
    render,
    sort_by_keys,
    sort_elements,
)
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators import TABLE, Undefined
from spectrace.core.spec.typed.operators.collections import describe_bad_index
from spectrace.core.spec.typed.operators.logic import compare, sort_key
from spectrace.core.spec.typed.sequences import record_prefix
from spectrace.core.spec.typed.values import Bag, Map, Rec, Sparse


def apply_operator(node: ir.Apply, *args: Any) -> Any:
    """Calls the operator's function in the operator table. Raises EvaluationError."""
    try:
        return TABLE[node.op].meaning(node, *args)
    except Undefined as error:
        raise EvaluationError(node, str(error)) from None


def raise_error(node: ir.Node, text: str) -> None:
    raise EvaluationError(node, text)


def raise_misfit(node: ir.Node, value: Any, target: str) -> None:
    text = f"{render(value)} does not fit"
    raise EvaluationError(node, f"{text} {target}" if target else text)


def raise_out_of_range(node: ir.Node, index: Any, length: int) -> None:
    raise EvaluationError(node, describe_bad_index(index, length))


def find_extreme(node: ir.Fold, candidates: list[Any]) -> Any:
    """The least or greatest value of a fold."""
    if not candidates:
        raise EvaluationError(node, f"{node.kind} of nothing")
    candidates.sort(key=sort_key(node.type))
    return candidates[0] if node.kind == "min" else candidates[-1]


def index_positions(sequence: tuple[Any, ...]) -> dict[Any, list[int]]:
    """The positions of each item in a sequence."""
    positions: dict[Any, list[int]] = {}
    for i, item in enumerate(sequence):
        positions.setdefault(item, []).append(i)
    return positions


class Subsets:
    """The subsets of a set that have one of the given sizes, without building them all."""

    def __init__(self, whole: frozenset[Any], sizes: tuple[int, ...]) -> None:
        self.whole = whole
        self.sizes = sizes

    def __contains__(self, value: object) -> bool:
        return isinstance(value, frozenset) and len(value) in self.sizes and value <= self.whole

    def __iter__(self) -> Iterator[frozenset[Any]]:
        items = sort_elements(self.whole)
        for size in self.sizes:
            yield from map(frozenset, combinations(items, size))


MIN_CACHED = 32  # the set of items is cached only for sequences of at least this length
MAX_CACHED = 16  # the most sets in the cache
# The cache, by id(). Each entry holds its sequence, so that the id stays valid.
SETS: dict[int, tuple[tuple[Any, ...], frozenset[Any]]] = {}
_SETS_LOCK = threading.Lock()  # for writers


def elements(sequence: tuple[Any, ...]) -> frozenset[Any]:
    """The set of items of a sequence. If it extends a cached one, only the new items are added."""
    if len(sequence) < MIN_CACHED:
        return frozenset(sequence)
    if cached := SETS.get(id(sequence)):
        return cached[1]
    with _SETS_LOCK:
        # The longest cached sequence that looks like a prefix, going by its last item.
        prefix: tuple[Any, ...] = ()
        items: frozenset[Any] = frozenset()
        for other, other_items in SETS.values():
            if len(prefix) < len(other) <= len(sequence) and other[-1] is sequence[len(other) - 1]:
                prefix = other
                items = other_items
        if sequence[: len(prefix)] == prefix:
            items = items.union(sequence[len(prefix) :])
        else:
            items = frozenset(sequence)
        if len(SETS) >= MAX_CACHED:
            del SETS[next(iter(SETS))]
        SETS[id(sequence)] = sequence, items
    return items


# The global names of a generated module.
HELPERS: dict[str, Any] = {
    "Bag": Bag,
    "CallStack": CallStack,
    "EvaluationError": EvaluationError,
    "Map": Map,
    "NEW": object(),  # the value of a hoisted expression that is not computed yet
    "Rec": Rec,
    "Sparse": Sparse,
    "Subsets": Subsets,
    "apply_operator": apply_operator,
    "compare": compare,
    "elements": elements,
    "find_extreme": find_extreme,
    "fit": fit,
    "index_positions": index_positions,
    "is_member": types.is_member,
    "raise_error": raise_error,
    "raise_misfit": raise_misfit,
    "raise_out_of_range": raise_out_of_range,
    "record_prefix": record_prefix,
    "sort_by_keys": sort_by_keys,
    "sort_elements": sort_elements,
    "values": types.values,
}
