"""The sequential semantics of transactions over the keys of a store.

`spectrace linearizable` reads logged operations as such transactions, and the store that
`spectrace run` serves executes them (`execute`). So both share this definition.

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

from spectrace.core.interface.runtime import dataclass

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
DELETES = ("delete", "del", "remove", "erase", "unset", "d")
# number of items in a micro-operation
MICRO_OPERATION_LENGTHS = {"r": (2, 3), "w": (3,), "append": (3,)}


@dataclass(frozen=True)
class Txn:
    expects: tuple[tuple[Any, Any], ...]  # its conditions: (key, value)
    steps: tuple[tuple[str, Any, Any], ...]  # ("r" | "w" | "append", key, value)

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
        """Runs the steps and returns what each has read (None for a write).

        Returns None instead of a list if a condition does not hold.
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
    """The kind of an operation: "r", "w", "append", "cas", "txn", or None."""
    if not isinstance(op, str):
        return None
    return KINDS.get(op) or KINDS.get(op.lstrip(":").lower().replace("_", ""))


def is_delete(op: Any) -> bool:
    return isinstance(op, str) and op.lstrip(":").lower() in DELETES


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
    steps = []
    for part in body:
        if not isinstance(part, list) or not part:
            return None
        step_kind = kind(part[0]) or ""
        if not step_kind and is_delete(part[0]) and len(part) > 1 and part[2:] in ([], [None]):
            step_kind, part = "w", ["w", part[1], None]
        if len(part) not in MICRO_OPERATION_LENGTHS.get(step_kind, ()):
            return None
        steps.append((step_kind, part[1], part[2] if len(part) > 2 else None))
    return Txn(expects, tuple(steps))


def execute(op: Any, args: Any, pairs: dict[str, Any]) -> Any:
    """Executes an operation of the store that `spectrace run` serves.

    The result is True for a write, and for `cas` whether it succeeded. For `txn` it is the list of
    the steps' results, or False. It is None for an unknown operation.
    """
    txn = from_store_operation(op, args)
    if txn is None:
        return None

    def write(key: str, value: Any) -> None:
        pairs[key] = value
        if value is None:
            del pairs[key]

    results = txn.run(pairs.get, write, write)
    if results is None:
        return False
    step_results = [
        x if step[0] == "r" else True for step, x in zip(txn.steps, results, strict=True)
    ]
    return step_results if op == "txn" else step_results[0]


def from_store_operation(op: Any, args: Any) -> Txn | None:
    """Returns the transaction for an operation of the store that `spectrace run` serves, or None.

    That store accepts only string keys, and the spellings `get`, `put`, `cas` and `txn`.
    """
    txn = transaction(op, args) if op in ("get", "put", "cas", "txn") else None
    if txn is None or not all(isinstance(k, str) for k in txn.keys):
        return None
    return txn if op != "txn" or all(map(_is_store_step, args[1])) else None


def _is_store_step(part: list[Any]) -> bool:
    return (part[0], len(part)) in (("get", 2), ("put", 3))
