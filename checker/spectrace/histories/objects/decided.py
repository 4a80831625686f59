"""The result for a key that an algorithm for its kind of object has decided, without the search."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from spectrace.core.interface.machine import Value
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.spec_object import SpecObject
from spectrace.histories.objects.store import StoreObject


class CollectionCall(NamedTuple):
    """An operation of the shipped set or queue. A value that it does not have is MISSING."""

    operation: ClientOperation
    action: str
    item: Value
    result: Value


@dataclass
class NotLinearizable(Exception):
    """No order explains the result of `operation`.

    because: what is wrong with it; `{}` stands for the items.
    related: the operations that show it.
    are_lost: were the items added, and have disappeared?
    """

    operation: ClientOperation
    because: str
    items: list[Value]
    related: list[ClientOperation] = field(default_factory=list)
    are_lost: bool = False


@dataclass
class DecidedKey:
    """The operations on a key, with a linearization or the reason why there is none."""

    operations: list[ClientOperation]
    configurations: int
    order: list[ClientOperation]
    violation: NotLinearizable | None = None
    object: SpecObject | StoreObject | None = None  # None for a register, whose spec is not run
    initial: Any = None  # the first value of a register
    calls: list[CollectionCall] = field(default_factory=list)  # `order`, for a set or queue
    anomaly: Any = None  # an `Anomaly` of the graph of dependencies, in place of a `violation`
    find_first: Callable[[], Any] = lambda: None  # the anomaly that shows earliest

    @property
    def is_rejected(self) -> bool:
        return bool(self.violation or self.anomaly)
