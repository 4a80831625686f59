"""A key-value store as a sequential object.

Its operations are transactions that take effect atomically between call and answer, so this checks
strict serializability.

As for other objects, states and classes of operations are numbers. A value is interned by its
JSON; a list that grows by appending is interned as (previous list, new item), so long lists are
cheap. A state is a hash-consed tree over the keys, so the cost of a transaction depends only on
the keys that it touches.

Invariant: two states have the same number if and only if all keys have the same values.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.base.fast_dataclass import dataclass
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects.fields import old_and_new
from spectrace.conformance.objects.histories import ClientOperation
from spectrace.conformance.objects.json_values import value_text
from spectrace.conformance.objects.results import (
    check_acknowledged,
    missing_result,
    place_of,
    succeeded,
)
from spectrace.conformance.objects.transactions import Txn, from_micro_operations, kind, transaction

# children of a tree node; bits of a key that select one
CHILDREN = 16
BITS = 4
NIL = 0  # a key without a value, or an empty list
UNOBSERVED = object()  # stands for all values that nobody observed
FORMS_HINT = (
    'a transaction is [["r", key, null], ["w", key, value], ["append", key, item], …]; '
    "see `spectrace docs linearizable`"
)
NAME = "transactions"


@dataclass(frozen=True)
class StoreCall:
    """An operation with interned keys and values.

    `done`: did its conditions hold (None: unknown)? `found`: the value that each step read (None:
    it does not read, or the value is unknown).
    """

    txn: Txn
    done: bool | None
    found: tuple[int | None, ...]


class StoreObject:
    """The store for the keys and values of some operations.

    `initial`: the initial value of all keys.
    `keys`: (key, value) for those that begin with another one. Raises UsageError.
    """

    name = NAME

    def __init__(
        self,
        operations: list[ClientOperation],
        initial: Any = MISSING,
        keys: tuple[tuple[Any, Any], ...] = (),
    ) -> None:
        self.lists = any(k == "append" for operation in operations for k in _kinds(operation))
        self.values: dict[Any, int] = {None: NIL}
        # by number: a value, or for a list (the list before, the new item)
        self.shown: list[Any] = [None]
        self.keys: dict[str, int] = {}
        self.classes: dict[StoreCall, int] = {}
        self.calls: list[StoreCall] = []
        self.known: list[dict[int, tuple[int, ...]]] = []
        self.shown_keys: list[int] = []
        self.arguments = {
            value_text(operation.given) for operation in operations if kind(operation.f) != "txn"
        }
        self.call_of = {id(operation): self._call(operation) for operation in operations}
        self.read = set[tuple[int, int]]()
        self.items = set[tuple[int, int]]()
        self.keys_of_failed_conditions: set[int] = set()
        steps = [step for c in self.call_of.values() for step in c.txn.steps]
        self.appended_keys = {k for kind_, k, _ in steps if kind_ == "append"}
        self.written = {(k, v) for kind_, k, v in steps if kind_ == "w"}
        first = {
            k: self._value(None if initial is MISSING else initial) for k in self.keys.values()
        }
        first |= {
            self.keys[text]: self._value(v)
            for k, v in keys
            for text in (_text(k), _text(str(k)))
            if text in self.keys
        }
        self.written |= set(first.items())
        self.needed = self._find_needed(operations)
        self.required_prefixes = self._longest_lists()
        self.class_of = {
            id(operation): self._class(self._simplify(operation)) for operation in operations
        }
        self.node_numbers: dict[tuple[int, ...], int] = {}
        self.nodes: list[tuple[int, ...]] = []
        empty = self._node((NIL,) * CHILDREN)
        self.depth = 0
        while CHILDREN << BITS * self.depth < len(self.keys):
            empty = self._node((empty,) * CHILDREN)
            self.depth = self.depth + 1
        for k, v in first.items():
            empty = self._put(empty, k, v, self.depth)
        self.initial = [empty]

    # ── observed values ──

    def matters(self, operation: ClientOperation) -> bool:
        """Can this operation affect others?

        An unanswered one can be left out if nobody read or expected what it writes.
        """
        return id(operation) in self.needed

    def _find_needed(self, operations: list[ClientOperation]) -> set[int]:
        """The answered operations and, transitively, those whose writes a needed operation read or
        expected, or that may have made its condition fail.
        """
        needed = set[int]()
        left = operations
        while more := [
            operation
            for operation in left
            if operation.known or self._may_be_observed(self.call_of[id(operation)])
        ]:
            needed |= set(map(id, more))
            left = [operation for operation in left if id(operation) not in needed]
            for operation in more:
                self._observe(self.call_of[id(operation)])
        return needed

    def _may_be_observed(self, c: StoreCall) -> bool:
        seen = {"w": self.read, "append": self.items, "r": set[tuple[int, int]]()}
        return self._possible(c) and any(
            (k, v) in seen[kind_] or (kind_ != "r" and k in self.keys_of_failed_conditions)
            for kind_, k, v in c.txn.steps
        )

    def _possible(self, c: StoreCall) -> bool:
        """Can the conditions of an operation hold at all?"""
        return all(
            v == NIL or k in self.appended_keys or (k, v) in self.written for k, v in c.txn.expects
        )

    def _observe(self, c: StoreCall) -> None:
        """Notes the values that an operation read or expected; for lists also their prefixes and
        items.
        """
        self.keys_of_failed_conditions |= (
            {k for k, _ in c.txn.expects} if c.done is False and self._possible(c) else set()
        )
        observed = zip((k for _, k, _ in c.txn.steps), c.found, strict=True)
        for key, v in (*c.txn.expects, *((k, v) for k, v in observed if v is not None)):
            while (key, v) not in self.read:
                self.read.add((key, v))
                if isinstance(x := self.shown[v], tuple):
                    v = x[0]
                    self.items.add((key, x[1]))

    def _longest_lists(self) -> dict[int, tuple[set[int], int]]:
        """For each key that is only appended to: all prefixes of the longest list that was read,
        and that list. The value of the key must pass through these prefixes.
        """
        mixed = {k for c in self.call_of.values() for kind_, k, _ in c.txn.steps if kind_ == "w"}
        met = set[tuple[int, int]]()
        longest = dict[int, list[int]]()
        for c in self.call_of.values():
            for (_, key, _), v in zip(c.txn.steps, c.found, strict=True):
                if v is not None and key not in mixed and (key, v) not in met:
                    prefixes = [v]
                    while isinstance(x := self.shown[prefixes[-1]], tuple):
                        prefixes.append(x[0])
                    met |= {(key, w) for w in prefixes}
                    longest[key] = max(prefixes, longest.get(key, []), key=len)
        return {k: (set(prefixes), prefixes[0]) for k, prefixes in longest.items()}

    def _simplify(self, operation: ClientOperation) -> StoreCall:
        """The Call for an operation.

        If it is unanswered, all written values that nobody observed are replaced by one value, so
        that there are fewer distinct operations and states.
        """
        call = self.call_of[id(operation)]
        if operation.known:
            return call
        unobserved = self._number(UNOBSERVED, msgspec.Raw(b"?"))
        seen = self.read | {
            (k, v) for kind_, k, v in call.txn.steps if kind_ != "w" or k in self.appended_keys
        }
        steps = tuple(
            (kind_, k, v if (k, v) in seen else unobserved) for kind_, k, v in call.txn.steps
        )
        return replace(call, txn=replace(call.txn, steps=steps))

    # ── operations ──

    def operation(self, operation: ClientOperation) -> int:
        """The class of an operation."""
        return self.class_of[id(operation)]

    def reads_only(self, c: int) -> bool:
        return self.calls[c].txn.reads_only

    def touched(self, operation: ClientOperation) -> list[int]:
        """The keys of an operation, as numbers."""
        return list(dict.fromkeys(self.calls[self.class_of[id(operation)]].txn.keys))

    def key_values(self, operations: list[ClientOperation]) -> list[Any]:
        """The keys of some operations, as the history writes them."""
        names = list(self.keys)
        touched_keys = dict.fromkeys(k for operation in operations for k in self.touched(operation))
        return [msgspec.json.decode(names[k]) for k in touched_keys]

    def names(self, operations: list[ClientOperation]) -> str:
        """The keys of some operations, as text."""
        return _text(self.key_values(operations))

    def _class(self, c: StoreCall) -> int:
        if c not in self.classes:
            self.classes[c] = len(self.calls)
            self.calls.append(c)
            self.known.append({})
        return self.classes[c]

    def _call(self, operation: ClientOperation) -> StoreCall:
        t = _transaction_of(operation)
        if t is None:
            raise UsageError(
                f"{operation.at.place}: `{operation.f}` of {_text(operation.given)} "
                "is not a transaction",
                FORMS_HINT,
            )
        done, read_values = self._decode_result(operation, t)
        key = self._key
        value = self._value
        steps = tuple((k, key(x), value(v) if k != "r" else NIL) for k, x, v in t.steps)
        return StoreCall(
            Txn(tuple((key(x), value(v)) for x, v in t.expects), steps), done, read_values
        )

    def _decode_result(
        self, operation: ClientOperation, t: Txn
    ) -> tuple[bool | None, tuple[int | None, ...]]:
        """Whether a transaction was done, and what each step read, as far as that is known."""
        nothing = (None,) * len(t.steps)
        a = operation.answer
        if not operation.known:
            return None, nothing
        if t.expects and a is False:
            return False, nothing
        if kind(operation.f) == "cas":
            return succeeded(operation), nothing
        if kind(operation.f) in ("w", "append"):
            check_acknowledged(operation, self.arguments)
            return True, nothing
        if kind(operation.f) == "r":
            if a is MISSING:
                raise missing_result(operation)
            return True, (self._value(a),)
        if a is MISSING or a is None:
            if any(k == "r" for k, _, _ in t.steps):
                raise missing_result(operation)
            return True, nothing
        filled = from_micro_operations(a) if from_micro_operations(operation.given) else None
        is_other = filled is not None and _without_reads(filled) != _without_reads(t)
        if not isinstance(a, list) or len(a) != len(t.steps) or is_other:
            raise UsageError(
                f"{place_of(operation)}: {_text(a)} is not a response to {_text(operation.given)}",
                FORMS_HINT,
            )
        read = [v for _, _, v in filled.steps] if filled else a
        return True, tuple(
            self._value(v) if k == "r" else None for (k, _, _), v in zip(t.steps, read, strict=True)
        )

    def _key(self, x: Any) -> int:
        return self.keys.setdefault(_text(x), len(self.keys))

    def _value(self, v: Any) -> int:
        if self.lists and isinstance(v, list):
            n = NIL
            for x in v:
                n = self._append(n, self._value(x))
            return n
        return self._number(None if v is None else _text(v), v)

    def _append(self, before: int, item: int) -> int:
        return self._number((before, item), (before, item))

    def _number(self, key: Any, shown: Any) -> int:
        if key not in self.values:
            self.values[key] = len(self.shown)
            self.shown.append(shown)
        return self.values[key]

    def hides(self, c: int, before: int) -> bool:
        """Is `before` unobservable right before `c`?

        Yes, if both only write, and `c` overwrites all keys of `before`.
        """
        a = self.calls[c].txn
        b = self.calls[before].txn
        writes = (
            not a.expects
            and not b.expects
            and all(kind == "w" for kind, _, _ in (*a.steps, *b.steps))
        )
        return writes and set(b.keys) <= set(a.keys)

    # ── states ──

    def after(self, s: int, c: int) -> tuple[int, ...]:
        """The state after an operation; none if it does not fit."""
        known = self.known[c]
        if s not in known:
            known[s] = self._outcome(s, self.calls[c])
        return known[s]

    def _outcome(self, s: int, c: StoreCall) -> tuple[int, ...]:
        new: dict[int, int] = {}
        contradicts = False  # a list differs from what was read of it

        def read(key: int) -> int:
            return new[key] if key in new else self.value_of(s, key)

        def append(key: int, item: int) -> None:
            nonlocal contradicts
            before = read(key)
            after = new[key] = self._append(before, item)
            prefixes, last = self.required_prefixes.get(key, ((), NIL))
            contradicts |= before in prefixes and before != last and after not in prefixes

        read_values = c.txn.run(read, new.__setitem__, append)
        if read_values is None:
            return () if c.done else (s,)
        if (
            c.done is False
            or contradicts
            or any(w is not None and w != x for w, x in zip(c.found, read_values, strict=True))
        ):
            return ()
        for key, v in new.items():
            s = self._put(s, key, v, self.depth)
        return (s,)

    def value_of(self, s: int, key: int) -> int:
        """The value of a key in a state."""
        for level in range(self.depth, -1, -1):
            s = self.nodes[s][key >> BITS * level & CHILDREN - 1]
        return s

    def _put(self, s: int, key: int, v: int, level: int) -> int:
        row = self.nodes[s]
        i = key >> BITS * level & CHILDREN - 1
        child = self._put(row[i], key, v, level - 1) if level else v
        return s if child == row[i] else self._node((*row[:i], child, *row[i + 1 :]))

    def _node(self, row: tuple[int, ...]) -> int:
        if row not in self.node_numbers:
            self.node_numbers[row] = len(self.nodes)
            self.nodes.append(row)
        return self.node_numbers[row]

    # ── messages ──

    def look_at(self, c: int) -> None:
        """Selects the keys that `state` shows: those of this operation."""
        self.shown_keys = list(dict.fromkeys(self.calls[c].txn.keys))

    def state(self, s: int) -> str:
        names = list(self.keys)
        return ", ".join(
            f"{names[k]} = {self._value_text(self.value_of(s, k))}" for k in self.shown_keys
        )

    def call(self, operation: ClientOperation, c: int) -> str:
        """An operation with its arguments and answer, for messages."""
        call = self.call_of[id(operation)]
        names = list(self.keys)
        parts = [f"if {names[k]} = {self._value_text(v)}" for k, v in call.txn.expects]
        for (k, key, v), x in zip(call.txn.steps, call.found, strict=True):
            if k != "r":
                value = self._value_text(v)
            else:
                value = "?" if x is None else self._value_text(x)
            parts.append(f"{k} {names[key]} {value}")
        return f"{operation.f}({', '.join(parts)})" + (" → false" if call.done is False else "")

    def _value_text(self, v: int) -> str:
        return msgspec.json.encode(self._plain(v)).decode()

    def _plain(self, v: int) -> Any:
        items: list[Any] = []
        while isinstance(x := self.shown[v], tuple):
            v, item = x
            items.append(self._plain(item))
        if not items:
            return x
        return items[::-1] if x is None else [x, *items[::-1]]


def components(
    store: StoreObject, operations: list[ClientOperation]
) -> list[list[ClientOperation]]:
    """Groups operations whose keys are connected by transactions, in the order in which they
    occur.
    """
    parent = list(range(len(store.keys)))

    def top(k: int) -> int:
        while parent[k] != k:
            parent[k] = k = parent[parent[k]]
        return k

    touched = [store.touched(operation) for operation in operations]
    for keys in touched:
        for k in keys[1:]:
            parent[top(k)] = top(keys[0])
    out: dict[int, list[ClientOperation]] = {}
    for operation, keys in zip(operations, touched, strict=True):
        out.setdefault(top(keys[0]) if keys else -1, []).append(operation)
    return list(out.values())


def _without_reads(t: Txn) -> list[tuple[str, Any, Any]]:
    """The steps of a transaction without the values that were read."""
    return [(k, key, None if k == "r" else value) for k, key, value in t.steps]


def _kinds(operation: ClientOperation) -> list[str]:
    txn = _transaction_of(operation)
    return [k for k, _, _ in txn.steps] if txn else []


def _transaction_of(operation: ClientOperation) -> Txn | None:
    match kind(operation.f):
        case "txn":
            return from_micro_operations(operation.given) or transaction("txn", operation.given)
        case "r":
            return transaction("r", [operation.key])
        case "cas":
            pair = old_and_new(operation.given)
            return transaction("cas", [operation.key, *pair]) if isinstance(pair, list) else None
        case "w" | "append":
            return (
                transaction(operation.f, [operation.key, operation.given])
                if operation.given is not MISSING
                else None
            )
    return None


def _text(x: Any) -> str:
    return "nothing" if x is MISSING else value_text(x)


__all__ = ["NAME", "StoreObject", "components"]
