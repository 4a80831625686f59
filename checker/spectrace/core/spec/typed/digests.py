"""Hashes of the typed tree (IR) that are equal in all processes, and survive edits elsewhere.

After an edit of a spec, the native engine compiles only the actions and properties whose hash has
changed (engines/native/codegen/incremental.py). Python's `hash` differs between processes. `repr`
has the order of sets, and the names of locals, such as `v#3`, whose numbers depend on the rest of
the spec.

So a tree is written as a canonical text, which is hashed. Locations are left out, locals are
numbered in the order of their appearance, and sets and maps are sorted. Each distinct node gets one
line, and its parents refer to it as `@n`, so shared subtrees do not blow up the text.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields
from enum import Enum
from hashlib import sha256
from typing import Any

from spectrace.core.base.fast_dataclass import content
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.capacities import Capacity
from spectrace.core.spec.typed.traversal import BINDERS
from spectrace.core.spec.typed.tree import memoized_in_tree
from spectrace.core.spec.typed.types import Type
from spectrace.core.spec.typed.values import Sparse

# The nodes whose `name` is that of a local, with their other fields.
NAMING = {
    kind: [field.name for field in fields(kind) if field.compare and field.name != "name"]
    for kind in (*BINDERS, ir.Local, ir.LetStmt, ir.Choose, ir.ForAll, ir.Loop, ir.SetFlag)
}


def digest(value: object, known: Mapping[int, str] | None = None) -> str:
    """A hash of nodes, types and values, without locations and the names of locals.

    known: by `id`, the hashes of nodes that have no free names.
    """
    seen = dict(known or {})
    nodes: dict[str, str] = {}  # a short name for each, as inlined definitions share them
    binders: dict[str, int] = {}  # the number of each local, by its name

    def describe(x: Any) -> str:
        if text := seen.get(id(x)):
            return text
        kind = type(x)
        if kind is tuple:
            return f"({','.join(map(describe, x))})"
        if kind is ir.Apply:  # most nodes
            attr = "" if x.attr is None else _describe_exactly(x.attr)
            text = f"{x.op} {_digest_type(x.type)} {describe(x.args)} {attr}"
        elif kind in NAMING:
            number = binders.setdefault(x.name, len(binders))
            rest = tuple(getattr(x, name) for name in NAMING[kind])
            text = f"{kind.__name__} {number} {describe(rest)}"
        elif hasattr(x, "__dataclass_fields__") and not isinstance(x, Type):
            text = f"{kind.__name__} {describe(content(kind)(x))}"
        else:
            return _describe_exactly(x)
        text = seen[id(x)] = nodes.setdefault(text, f"@{len(nodes)}")
        return text

    return _hash("\n".join([describe(value), *nodes]))


def _describe_exactly(x: Any) -> str:
    """Like `repr`, but the order in sets and maps is fixed."""
    if isinstance(x, Type):
        return _digest_type(x)
    if x is None or isinstance(x, int | str | Enum):
        # A guessed size is marked, since exceeding it is another kind of error than exceeding a
        # declared one.
        return f"{x!r}?" if type(x) is Capacity else repr(x)
    if isinstance(x, tuple):
        parts = list(map(_describe_exactly, x))
    elif isinstance(x, frozenset):
        parts = sorted(map(_describe_exactly, x))
    elif isinstance(x, Mapping):
        parts = sorted(map(_describe_exactly, x.items()))
        if isinstance(x, Sparse):
            parts.append(_describe_exactly(x.rest))
    else:
        parts = [_describe_exactly(content(type(x))(x))]
    return f"{type(x).__name__}({','.join(parts)})"


@memoized_in_tree
def _digest_type(t: Type) -> str:
    return _hash(type(t).__name__ + _describe_exactly(content(type(t))(t)))


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:32]
