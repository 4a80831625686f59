"""Stores the messages that were sent in a recorded cluster run, while that record is validated.

A line that receives a message is compared with what was sent under its id. In a network that can
deliver a message again, none can be forgotten, and there may be millions.

An id is NODE.START.NUMBER: START identifies the node's incarnation, in which messages are numbered
consecutively. So the messages of one start are stored in columnar arrays, without an object for
each id or message, and equal payloads are shared. "Server2.1.3" is at index 2 of the arrays in
`by_start["Server2.1"]`.
"""

from __future__ import annotations

import struct
from array import array
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from spectrace.core.interface.spec import Value

Payload = tuple[Value, ...]  # the fields of a message, without receiver and sender
MAX_RECENT = 1000  # size of the cache through which equal payloads are shared


class SentMessage(NamedTuple):
    """A message from one node to another, with its vector clock."""

    source: str
    target: str
    message: str
    payload: Payload
    clock: dict[str, int]


@dataclass(slots=True, eq=False)
class Columns:
    """The messages of one start of a node, in the order of their numbers."""

    payloads: list[Payload | None] = field(default_factory=list)  # None: no longer in flight
    kinds: array[int] = field(default_factory=lambda: array("L"))  # codes for type and receiver
    clocks: array[int] = field(default_factory=lambda: array("q"))  # vector clocks, concatenated
    before: int = 0  # number of messages sent before the record begins

    def copy(self) -> Columns:
        return Columns(self.payloads[:], self.kinds[:], self.clocks[:], self.before)

    def __eq__(self, other: object) -> bool:
        """Are the same messages in flight?

        Clocks are not compared, as they follow from those of the nodes.
        """
        return (
            isinstance(other, Columns)
            and self.kinds == other.kinds
            and self.payloads == other.payloads
        )


class SentMessages:
    """The messages that the nodes have sent, by id."""

    def __init__(self, nodes: Iterable[str]) -> None:
        self.nodes = list(nodes)
        self.clock_format = f"{len(self.nodes)}q"
        self.by_start: dict[str, Columns] = {}  # NODE.START → its messages
        self.kinds: dict[tuple[str, str], int] = {}  # (message, target) → its number
        self.kind_names: list[tuple[str, str]] = []  # number → (message, target)
        self.recent: dict[tuple[str, Payload], Payload] = {}
        self.duplicates: Counter[str] = Counter()  # id → its further copies in flight

    def copy(self) -> SentMessages:
        other = SentMessages(self.nodes)
        other.by_start = {k: r.copy() for k, r in self.by_start.items()}
        other.duplicates = self.duplicates.copy()
        # Copies can share the codes, as these are only ever added to.
        other.kinds = self.kinds
        other.kind_names = self.kind_names
        return other

    def __eq__(self, other: object) -> bool:
        return isinstance(other, SentMessages) and self.by_start == other.by_start

    __hash__ = None  # type: ignore[assignment]

    def _locate(self, message_id: str) -> tuple[str, int]:
        """The NODE.START of an id, and the index of its message there (-1 if there is none)."""
        start, _, number = message_id.rpartition(".")
        columns = self.by_start.get(start)
        if columns is None or not number.isdecimal() or len(number) >= 20:
            return start, -1
        index = int(number) - columns.before - 1
        is_valid = str(int(number)) == number and 0 <= index < len(columns.payloads)
        return start, index if is_valid else -1

    def knows(self, message_id: str) -> bool:
        """Was a message with this id sent, whether it is still in flight or not?"""
        return self._locate(message_id)[1] >= 0

    def get(self, message_id: str) -> SentMessage | None:
        """The message with this id, None if there is none."""
        start, i = self._locate(message_id)
        if i < 0:
            return None
        columns = self.by_start[start]
        payload = columns.payloads[i]
        if payload is None:
            return None
        message, target = self.kind_names[columns.kinds[i]]
        n = len(self.nodes)
        clock = {
            name: k
            for name, k in zip(self.nodes, columns.clocks[i * n : i * n + n], strict=True)
            if k
        }
        return SentMessage(start.rpartition(".")[0], target, message, payload, clock)

    def add(
        self, message_id: str, target: str, message: str, payload: Payload, clock: bytes
    ) -> None:
        """Adds a message. Its id follows the last one of its start. `clock`: from `pack`."""
        start = message_id.rpartition(".")[0]
        columns = self.by_start.get(start) or self.by_start.setdefault(start, Columns())
        if len(self.recent) >= MAX_RECENT:
            self.recent.clear()
        columns.payloads.append(self.recent.setdefault((message, payload), payload))
        kind = self.kinds.get((message, target))
        if kind is None:
            kind = self.kinds[message, target] = len(self.kinds)
            self.kind_names.append((message, target))
        columns.kinds.append(kind)
        columns.clocks.frombytes(clock)

    def skip(self, node: str, start: int, number: int) -> None:
        """Marks the first `number` messages of a start as sent before the record begins."""
        self.by_start[f"{node}.{start}"] = Columns(before=number)

    def pack(self, clock: Any) -> bytes:
        """A vector clock as bytes, for `add`; zeros if it is not a valid clock."""
        try:
            return struct.pack(self.clock_format, *[clock.get(n, 0) for n in self.nodes])
        except AttributeError, struct.error:
            return bytes(struct.calcsize(self.clock_format))

    def remove(self, message_id: str) -> None:
        """Removes one copy of a message, which is no longer in flight."""
        if self.duplicates.get(message_id):
            self.duplicates[message_id] -= 1
            return
        start, i = self._locate(message_id)
        self.by_start[start].payloads[i] = None
