"""The sequential semantics of transactions over the keys of a store.

A transaction reads, writes and appends in order, if its conditions on some keys hold. A single
`get`, `put` or `cas` is a transaction on one key. A key without a value has None.

    get [key]
    put [key, value]
    cas [key, old, new]
    txn [[[key, expected], …], [["get", key] | ["put", key, value], …]]
    txn [["r", key, null], ["w", key, value], ["append", key, item], …]   (Jepsen's form)
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from spectrace.base.fast_dataclass import dataclass

KINDS = {
    "r": "r",
    "read": "r",
    "get": "r",
    "w": "w",
    "write": "w",
    "put": "w",
    "set": "w",
    "append": "append",
    "cas": "cas",
    "compareandset": "cas",
    "compare-and-set": "cas",
    "txn": "txn",
    "transact": "txn",
}
# number of items in a micro-operation
MICRO_OPERATION_LENGTHS = {"r": (2, 3), "w": (3,), "append": (3,)}


@dataclass(frozen=True)
class Txn:
    """`expects`: conditions (key, value); `steps`: (kind, key, value), kind "r" | "w" |
    "append".
    """

    expects: tuple[tuple[Any, Any], ...]
    steps: tuple[tuple[str, Any, Any], ...]

    @property
    def keys(self) -> list[Any]:
        return [k for k, _ in self.expects] + [k for _, k, _ in self.steps]

    @property
    def reads_only(self) -> bool:
        return all(kind == "r" for kind, _, _ in self.steps)

    def run(
        self,
        read: Callable[[Any], Any],
        write: Callable[[Any, Any], None],
        append: Callable[[Any, Any], None],
    ) -> Any:
        """The result of each step (None if it does not read); None instead of a list if a condition
        does not hold.
        """
        if not all(read(k) == v for k, v in self.expects):
            return None
        return [self._step(step, read, write, append) for step in self.steps]

    def _step(self, step: tuple[str, Any, Any], read: Any, write: Any, append: Any) -> Any:
        kind, key, value = step
        if kind == "r":
            return read(key)
        return write(key, value) if kind == "w" else append(key, value)


def kind(op: Any) -> str | None:
    """ "r", "w", "append", "cas" or "txn", from any of its names."""
    return KINDS.get(op.lstrip(":").lower().replace("_", "")) if isinstance(op, str) else None


def transaction(op: Any, args: Any) -> Txn | None:
    """The transaction for an operation with these arguments; None if there is none."""
    match kind(op), args:
        case "r", [key]:
            return Txn((), (("r", key, None),))
        case ("w" | "append") as k, [key, value]:
            return Txn((), ((k, key, value),))
        case "cas", [key, old, new]:
            return Txn(((key, old),), (("w", key, new),))
        case "txn", [list(conditions), list(body)] if all(
            isinstance(x, list) and len(x) == 2 for x in conditions
        ):
            return _body(tuple(map(tuple, conditions)), body)
    return None


def from_micro_operations(body: Any) -> Txn | None:
    """The transaction for Jepsen's micro-operations; None if there is none."""
    return _body((), body) if isinstance(body, list) else None


def _body(expects: tuple[tuple[Any, Any], ...], body: list[Any]) -> Txn | None:
    if not all(
        isinstance(x, list) and x and len(x) in MICRO_OPERATION_LENGTHS.get(kind(x[0]) or "", ())
        for x in body
    ):
        return None
    return Txn(expects, tuple((kind(x[0]) or "", x[1], x[2] if len(x) > 2 else None) for x in body))


def execute(op: Any, args: Any, pairs: dict[str, Any]) -> Any:
    """Executes an operation of the store that `spectrace run` serves, and returns its answer: True
    for a write, for `cas` whether it was done, for `txn` the answer of each part, or False. None
    if there is no such operation.
    """
    t = from_store_operation(op, args)
    if t is None:
        return None

    def write(key: str, value: Any) -> None:
        pairs[key] = value
        if value is None:
            del pairs[key]

    results = t.run(pairs.get, write, write)
    if results is None:
        return False
    each = [x if step[0] == "r" else True for step, x in zip(t.steps, results, strict=True)]
    return each if op == "txn" else each[0]


def from_store_operation(op: Any, args: Any) -> Txn | None:
    """The transaction for an operation of that store; None if there is none."""
    t = transaction(op, args) if op in ("get", "put", "cas", "txn") else None
    if (
        t is None
        or not all(isinstance(k, str) for k in t.keys)
        or (op == "txn" and not all(map(_is_store_step, args[1])))
    ):
        return None
    return t


def _is_store_step(part: list[Any]) -> bool:
    return (part[0], len(part)) in (("get", 2), ("put", 3))
