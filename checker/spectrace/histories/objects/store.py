"""A key-value store as a sequential object.

`spectrace linearizable` searches for an order of a log's operations that an object allows
(linearize.py). Here they are transactions that take effect atomically between call and response,
so this checks strict serializability.

The search sees only numbers: `after(s, c)` gives the states that follow the state s by an operation
of the *class* c, where equal transactions with equal results share one. A value is interned by its
JSON; a list that grows by appending is interned as (previous list, new item), so long lists are
cheap. A state is a hash-consed tree over the keys, so the cost of a transaction depends only on
the keys that it touches.

Invariant: two states have the same number if and only if all keys have the same values.

What the whole history has *observed*, that is, read or expected in a condition, prunes the search:

- A transaction with an unknown outcome (not `known`) is left out if nobody observed its writes, as
  it may never have happened. If it stays, its unobserved values are merged into one.
- If [1, 2, 3] is ever read from a key that is only appended to, then 3 cannot be appended to [1].
  That order is refused at once, and not only at the read.

A transaction (`Txn`) has conditions `expects`, as (key, value), and `steps`, as (kind, key, value)
with the kind "r", "w" or "append". Here all keys and values in them are numbers. If a condition is
false, the transaction has no effect; so a compare-and-set is one condition and one write.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import product
from typing import Any

import msgspec

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.runtime import dataclass
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.json_values import identity_name, value_text
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.replies import list_written, read_transaction
from spectrace.histories.objects.transactions import Txn
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files.lines import json_text

# children of a tree node; bits of a key that select one
CHILDREN = 16
BITS = 4
NIL = 0  # a key without a value, or an empty list
UNOBSERVED = object()  # stands for all values that nobody observed
NAME = "transactions"


@dataclass(frozen=True)
class StoreCall:
    """An operation with interned keys and values. The "r" steps of `txn` have the value NIL."""

    txn: Txn
    done: bool | None  # did its conditions hold? None if unknown
    read_values: tuple[int | None, ...]  # for each step; None for a write or an unknown value


class StoreObject:
    """The store for the keys and values of some operations. Raises UsageError."""

    name = NAME

    def __init__(
        self,
        operations: list[ClientOperation],
        initial: InitialValues | None = None,
        aborted: Iterable[ClientOperation] = (),
    ) -> None:
        written = list_written(operations)
        replies = [read_transaction(operation, written) for operation in operations]
        self.replies = dict(zip(map(id, operations), replies, strict=True))
        # Only a history with appends has lists. In any other, a JSON array is a single value.
        self.lists = any(step[0] == "append" for txn, _ in replies for step in txn.steps)
        self.lists = self.lists or any(map(_is_appending, aborted))
        # The tables that give values, keys and classes their numbers, each with its inverse.
        self.values: dict[Any, int] = {None: NIL}
        # by number: a value, or for a list (the list before, the new item)
        self.shown: list[Any] = [None]
        self.keys: dict[str, int] = {}
        self.spellings: list[Any] = []  # by number: a key as it was first written
        self.classes: dict[StoreCall, int] = {}
        self.calls: list[StoreCall] = []
        self.known: list[dict[int, tuple[int, ...]]] = []  # the cache of `after`, by class
        self.shown_keys: list[int] = []  # see `look_at`
        self.call_of = {
            id(operation): self._call(*reply)
            for operation, reply in zip(operations, replies, strict=True)
        }
        # `_observe` fills these three: the observed (key, value) pairs with all prefixes of lists,
        # the (key, item) pairs of those lists, and the keys on which a condition has failed.
        self.read = set[tuple[int, int]]()
        self.items = set[tuple[int, int]]()
        self.keys_of_failed_conditions: set[int] = set()
        steps = [step for c in self.call_of.values() for step in c.txn.steps]
        self.appended_keys = {k for step_kind, k, _ in steps if step_kind == "append"}
        # The (key, value) pairs that are written or initial.
        self.written = {(k, v) for step_kind, k, v in steps if step_kind == "w"}
        given = map((initial or InitialValues()).of, self.spellings)
        first = {k: self._value(None if x is MISSING else x) for k, x in enumerate(given)}
        self.written |= set(first.items())
        self.needed = self._find_needed(operations)
        # By key: (the prefixes of the longest list that was read, that list).
        self.required_prefixes = self._longest_lists()
        self.class_of = {
            id(operation): self._class(self._simplify(operation)) for operation in operations
        }
        # The tree of a state. A node is a tuple of the numbers of its children, or at level 0 of
        # values. The digits of a key's number in base CHILDREN are its path, and a state is its
        # root's number.
        self.node_numbers: dict[tuple[int, ...], int] = {}
        self.nodes: list[tuple[int, ...]] = []
        # A tree of depth d has room for CHILDREN ** (d + 1) keys.
        empty = self._node((NIL,) * CHILDREN)
        self.depth = 0
        while CHILDREN << BITS * self.depth < len(self.keys):
            empty = self._node((empty,) * CHILDREN)
            self.depth += 1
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
        """The ids of the operations that can affect the verdict.

        These are the completed ones and, transitively, those whose writes a needed operation read
        or expected, or that may have made its condition fail.
        """
        needed = set[int]()
        remaining = operations
        while added := [
            operation
            for operation in remaining
            if operation.known or self._may_be_observed(self.call_of[id(operation)])
        ]:
            needed |= set(map(id, added))
            remaining = [operation for operation in remaining if id(operation) not in needed]
            for operation in added:
                self._observe(self.call_of[id(operation)])
        return needed

    def _may_be_observed(self, call: StoreCall) -> bool:
        """May the operations that are needed so far have seen a write or append of this one?

        A failed condition does not show which value it met, so any write to its key counts.
        """
        seen = {"w": self.read, "append": self.items, "r": set[tuple[int, int]]()}
        return self._can_succeed(call) and any(
            (k, v) in seen[step_kind] or (step_kind != "r" and k in self.keys_of_failed_conditions)
            for step_kind, k, v in call.txn.steps
        )

    def _can_succeed(self, call: StoreCall) -> bool:
        """Can the conditions of an operation hold at all?

        An expected value must be written or initial, unless it is null or appends may build it.
        """
        return all(
            v == NIL or k in self.appended_keys or (k, v) in self.written
            for k, v in call.txn.expects
        )

    def _observe(self, call: StoreCall) -> None:
        """Notes the values that an operation read or expected, with their prefixes and items."""
        if call.done is False and self._can_succeed(call):
            self.keys_of_failed_conditions.update(key for key, _ in call.txn.expects)
        observed = zip((k for _, k, _ in call.txn.steps), call.read_values, strict=True)
        # From a list, walk back through its prefixes until one is already noted: [1, 2] gives the
        # values [1, 2], [1] and NIL, and the items 2 and 1.
        for key, v in (*call.txn.expects, *((k, v) for k, v in observed if v is not None)):
            while (key, v) not in self.read:
                self.read.add((key, v))
                if isinstance(x := self.shown[v], tuple):
                    v = x[0]
                    self.items.add((key, x[1]))

    def _longest_lists(self) -> dict[int, tuple[set[int], int]]:
        """Returns, for each key that is never overwritten, the longest list that was read from it.

        Each is given as (the set of its prefixes, the list itself). The value of the key must pass
        through these prefixes.
        """
        overwritten = {
            k for c in self.call_of.values() for step_kind, k, _ in c.txn.steps if step_kind == "w"
        }
        visited = set[tuple[int, int]]()
        longest = dict[int, list[int]]()
        for c in self.call_of.values():
            for (_, key, _), v in zip(c.txn.steps, c.read_values, strict=True):
                if v is not None and key not in overwritten and (key, v) not in visited:
                    prefixes = [v]
                    while isinstance(x := self.shown[prefixes[-1]], tuple):
                        prefixes.append(x[0])
                    visited |= {(key, w) for w in prefixes}
                    longest[key] = max(prefixes, longest.get(key, []), key=len)
        return {k: (set(prefixes), prefixes[0]) for k, prefixes in longest.items()}

    def _simplify(self, operation: ClientOperation) -> StoreCall:
        """The call for an operation.

        If its outcome is unknown, all written values that nobody observed are replaced by one
        value, so that there are fewer distinct operations and states.
        """
        call = self.call_of[id(operation)]
        if operation.known:
            return call
        unobserved = self._number(UNOBSERVED, msgspec.Raw(b"?"))
        # `seen` has the pairs that keep their values: the observed ones, and all but plain writes
        # to keys that are never appended to.
        seen = self.read | {
            (k, v)
            for step_kind, k, v in call.txn.steps
            if step_kind != "w" or k in self.appended_keys
        }
        steps = tuple(
            (step_kind, k, v if (k, v) in seen else unobserved)
            for step_kind, k, v in call.txn.steps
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
        touched_keys = dict.fromkeys(k for operation in operations for k in self.touched(operation))
        return [self.spellings[k] for k in touched_keys]

    def names(self, operations: list[ClientOperation]) -> str:
        """The keys of some operations, as text."""
        return value_text(self.key_values(operations))

    def _class(self, c: StoreCall) -> int:
        if c not in self.classes:
            self.classes[c] = len(self.calls)
            self.calls.append(c)
            self.known.append({})
        return self.classes[c]

    def _call(self, txn: Txn, done: bool | None) -> StoreCall:
        """Interns a transaction. Its reads have values only if it is known to have been `done`."""
        key = self._key
        value = self._value
        read_values = tuple(value(v) if done and k == "r" else None for k, _, v in txn.steps)
        steps = tuple((k, key(x), value(v) if k != "r" else NIL) for k, x, v in txn.steps)
        expects = tuple((key(x), value(v)) for x, v in txn.expects)
        return StoreCall(Txn(expects, steps), done, read_values)

    def _key(self, x: Any) -> int:
        number = self.keys.setdefault(identity_name(x), len(self.keys))
        if number == len(self.spellings):
            self.spellings.append(x)
        return number

    def _value(self, v: Any) -> int:
        if self.lists and isinstance(v, list):
            n = NIL
            for x in v:
                n = self._append(n, self._value(x))
            return n
        return self._number(None if v is None else identity_name(v), v)

    def _append(self, before: int, item: int) -> int:
        return self._number((before, item), (before, item))

    def _number(self, key: Any, shown: Any) -> int:
        """Interns a value by its `key` in `values`. shown: the entry for it in `self.shown`."""
        if key not in self.values:
            self.values[key] = len(self.shown)
            self.shown.append(shown)
        return self.values[key]

    def hides(self, c: int, before: int) -> bool:
        """Does the class `c` erase every effect of the class `before`, if it directly follows?

        It does if both only write, without conditions, and `c` overwrites all keys of `before`.
        """
        a = self.calls[c].txn
        b = self.calls[before].txn
        only_write = all(kind == "w" for kind, _, _ in (*a.steps, *b.steps))
        return only_write and not (a.expects or b.expects) and set(b.keys) <= set(a.keys)

    # ── states ──

    def after(self, s: int, c: int) -> tuple[int, ...]:
        """Returns the state after class `c` in state `s`, in a tuple; () if it does not fit."""
        table = self.known[c]
        if s not in table:
            table[s] = self._outcome(s, self.calls[c], set())
        return table[s]

    def replay(self, order: list[ClientOperation]) -> Iterator[tuple[bool, Callable[[], str]]]:
        """Runs operations on a plain dict. Yields `Outcomes`, as ../audit.py has them."""
        pairs = {k: self.value_of(self.initial[0], k) for op in order for k in self.touched(op)}

        def append(key: int, item: int) -> None:
            pairs[key] = self._append(pairs[key], item)

        def describe() -> str:
            names = {k: value_text(self.spellings[k]) for k in call.txn.keys}
            return ", ".join(f"{names[k]} = {self._value_text(pairs[k])}" for k in names)

        for operation in order:
            call = self.call_of[id(operation)]
            read = call.txn.run(pairs.get, pairs.__setitem__, append)
            logged = list(call.read_values) if call.done else None
            yield call.done is None or read == logged, describe

    def find_contradicting_reads(
        self, states: Iterable[int], classes: Iterable[int], operations: list[ClientOperation]
    ) -> list[int]:
        """Returns the indices of the operations whose reads forbid these classes in these states.

        An append may be refused because of a list that is read much later (`required_prefixes`). To
        explain that, the report needs an operation that has read the list: the first for each key.
        """
        keys = set[int]()
        for state, c in product(states, classes):
            self._outcome(state, self.calls[c], keys)
        readers: dict[int, int] = {}
        for index, operation in enumerate(operations):
            call = self.call_of[id(operation)]
            for (_, key, _), value in zip(call.txn.steps, call.read_values, strict=True):
                if key in keys and value == self.required_prefixes[key][1]:
                    readers.setdefault(key, index)
        return sorted(set(readers.values()))

    def _outcome(self, state: int, call: StoreCall, contradicted: set[int]) -> tuple[int, ...]:
        """Runs a transaction, and returns the next state; nothing if it contradicts its reply.

        `contradicted` gets the keys whose lists would differ from what is read of them.
        """
        new: dict[int, int] = {}
        diverged = []

        def read(key: int) -> int:
            return new[key] if key in new else self.value_of(state, key)

        def append(key: int, item: int) -> None:
            before = read(key)
            after = new[key] = self._append(before, item)
            prefixes, last = self.required_prefixes.get(key, ((), NIL))
            # Until the longest list that was read is complete, each append must continue it.
            if before in prefixes and before != last and after not in prefixes:
                diverged.append(key)

        read_values = call.txn.run(read, new.__setitem__, append)
        # A condition is false. That fits unless the reply says that it held.
        if read_values is None:
            return () if call.done else (state,)
        reads = zip(call.read_values, read_values, strict=True)
        if call.done is False or any(x not in (None, got) for x, got in reads):
            return ()
        if diverged:
            contradicted.update(diverged)
            return ()
        for key, v in new.items():
            state = self._put(state, key, v, self.depth)
        return (state,)

    def value_of(self, s: int, key: int) -> int:
        """The value of a key in a state."""
        for level in range(self.depth, -1, -1):
            s = self.nodes[s][key >> BITS * level & CHILDREN - 1]  # digit `level` of the key
        return s

    def _put(self, s: int, key: int, v: int, level: int) -> int:
        """Returns the node `s` of this level with another value at a key. Only its path is
        copied."""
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
        names = list(map(value_text, self.spellings))
        return ", ".join(
            f"{names[k]} = {self._value_text(self.value_of(s, k))}" for k in self.shown_keys
        )

    def call(self, operation: ClientOperation, c: int) -> str:
        """An operation with its arguments and answer, for messages."""
        call = self.call_of[id(operation)]
        names = list(map(value_text, self.spellings))
        parts = [f"if {names[k]} = {self._value_text(v)}" for k, v in call.txn.expects]
        for (k, key, v), x in zip(call.txn.steps, call.read_values, strict=True):
            if k != "r":
                value = self._value_text(v)
            else:
                value = "?" if x is None else self._value_text(x)
            parts.append(f"{k} {names[key]} {value}")
        return f"{operation.title}({', '.join(parts)})" + (" → false" if call.done is False else "")

    def _value_text(self, v: int) -> str:
        return json_text(self._plain(v))

    def _plain(self, v: int) -> Any:
        items: list[Any] = []
        while isinstance(x := self.shown[v], tuple):
            v, item = x
            items.append(self._plain(item))
        if not items:
            return x
        # x is what the appends began with: nothing, or a value that is no list.
        return items[::-1] if x is None else [x, *items[::-1]]


def components(
    store: StoreObject, operations: list[ClientOperation]
) -> list[list[ClientOperation]]:
    """Groups the operations whose keys are connected by transactions (union-find)."""
    parent = list(range(len(store.keys)))

    def find_root(k: int) -> int:
        while parent[k] != k:
            parent[k] = parent[parent[k]]
            k = parent[k]
        return k

    touched = [store.touched(operation) for operation in operations]
    for keys in touched:
        for k in keys[1:]:
            parent[find_root(k)] = find_root(keys[0])
    groups: dict[int, list[ClientOperation]] = {}
    for operation, keys in zip(operations, touched, strict=True):
        groups.setdefault(find_root(keys[0]) if keys else -1, []).append(operation)
    return list(groups.values())


def _is_appending(aborted: ClientOperation) -> bool:
    with suppress(UsageError):  # a failed operation need not be well-formed
        return any(step[0] == "append" for step in read_transaction(aborted, set())[0].steps)
    return False
