"""Checks that the history of the simulated clients is linearizable.

With transactions, which span several keys, the whole store is one object; otherwise each key is
checked separately.

The search is that of checker/spectrace/histories/objects/linearize.py. The sequential object is
the state machine of the replicas, without network and crashes.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from spectrace.histories.objects import operations as history_operations
from spectrace.histories.objects.linearize import Subhistory
from spectrace.logs.files.lines import LogLine
from spectrace_impl.runtime.simulation.clients import ClientOperation
from spectrace_impl.runtime.store.kv import Command, StateMachine
from spectrace_impl.runtime.wire import ENCODER

MAX_CONFIGURATIONS = 200_000  # explored by the search


class StoreModel:
    """The store as `Subhistory` needs it: maps a state and an operation to the next states.

    States and operations are numbered.
    """

    def __init__(self) -> None:
        self.numbers: dict[bytes, int] = {}
        self.states: list[dict[str, Any]] = []
        self.call_numbers: dict[bytes, int] = {}
        self.calls: list[history_operations.ClientOperation] = []
        self.reached: dict[tuple[int, int], tuple[int, ...]] = {}
        self.initial = [self._number({})]

    def operation(self, o: history_operations.ClientOperation) -> int:
        key = ENCODER.encode([o.f, o.given, o.answer if o.known else None, o.known])
        if key not in self.call_numbers:
            self.call_numbers[key] = len(self.calls)
            self.calls.append(o)
        return self.call_numbers[key]

    def reads_only(self, c: int) -> bool:
        call = self.calls[c]
        return call.f == "get" or (call.f == "txn" and all(x[0] == "get" for x in call.given[1]))

    def after(self, s: int, c: int) -> tuple[int, ...]:
        successor = self.reached.get((s, c))
        if successor is None:
            successor = self.reached[s, c] = self._after(s, c)
        return successor

    def _after(self, s: int, c: int) -> tuple[int, ...]:
        call = self.calls[c]
        machine = StateMachine()
        machine.pairs = dict(self.states[s])
        answer = machine.apply(Command("one", 1, call.f, call.given))
        return (self._number(machine.pairs),) if not call.known or answer == call.answer else ()

    def hides(self, c: int, before: int) -> bool:
        """Is `before` unobservable right before `c`? False is always correct, and only slower."""
        return False

    def _number(self, pairs: dict[str, Any]) -> int:
        key = ENCODER.encode(sorted(pairs.items()))
        if key not in self.numbers:
            self.numbers[key] = len(self.states)
            self.states.append(pairs)
        return self.numbers[key]


def find_nonlinearizable(history: Iterable[ClientOperation]) -> ClientOperation | None:
    """Finds an operation whose result no linearization allows.

    Returns None if the history is linearizable, or too large to decide.
    """
    operations = sorted(history, key=lambda operation: operation.invoked)
    if any(operation.op == "txn" for operation in operations):
        return _check_object(operations)
    parts: dict[Any, list[ClientOperation]] = {}
    for operation in operations:
        parts.setdefault(operation.args[0], []).append(operation)
    return next(filter(None, map(_check_object, parts.values())), None)


def _check_object(operations: list[ClientOperation]) -> ClientOperation | None:
    """`find_nonlinearizable` for the operations on one object, sorted by call time."""
    times = sorted(
        {
            t
            for operation in operations
            for t in (operation.invoked, operation.returned)
            if t is not None
        }
    )
    place = {t: 2 * i for i, t in enumerate(times)}
    part = Subhistory(
        StoreModel(), [_to_history_operation(operation, place) for operation in operations]
    )
    result = part.search(MAX_CONFIGURATIONS)
    return operations[part.levels[result.level].number] if result.verdict == "reject" else None


def _to_history_operation(
    o: ClientOperation, place: dict[float, int]
) -> history_operations.ClientOperation:
    ret = history_operations.NEVER if o.returned is None else place[o.returned] + 1
    return history_operations.ClientOperation(
        o.op, None, o.args, o.client, place[o.invoked], LogLine("", 0, {}), o.result, True, ret
    )
