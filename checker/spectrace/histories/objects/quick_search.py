"""A first search for long histories, in which few operations on a key overlap.

This is Wing and Gong's plain backtracking. It prepares nothing, and gives up once it has to go back
often. So it can only accept: every other verdict is left to `linearize`.
"""

from __future__ import annotations

from bisect import insort
from collections.abc import Callable, Sequence
from typing import Any

MIN_OPERATIONS = 1_000  # a shorter history gains nothing
# It gives up after this many configurations, and so many more for each operation called so far.
FIRST_BUDGET = 2_000
BUDGET_PER_OPERATION = 20
MAX_RETREAT = 2_000  # it also gives up if it has to go back by this many operations

# (response, call, is read-only, what `after` takes)
Interval = tuple[int, int, bool, Any]


def find_order(
    operations: list[Interval], state: Any, after: Callable[[Any, Any], Sequence[Any]], limit: int
) -> int | None:
    """The number of configurations that it took to find a linearization; None if it gave up.

    `operations` are in the order of their calls. Invariant: `pending` has the operations that may
    come next, which are those that were called before the first response among them.
    """
    count = len(operations)
    responses = [operation[0] for operation in operations]
    called = furthest = 0
    pending: list[int] = []
    alternatives: list[tuple[int, tuple[int, ...], Any]] = []
    seen = set()
    for configurations in range(limit):
        while called < count and (not pending or operations[called][1] < responses[pending[0]]):
            insort(pending, called, key=responses.__getitem__)
            called += 1
        if not pending:
            return configurations
        for index in pending:
            _, _, reads_only, call = operations[index]
            # A read that fits loses nothing by coming first.
            if (reads_only or len(pending) == 1) and (states := after(state, call)):
                pending.remove(index)
                state = states[0]
                break
        else:
            if (configuration := (called, state, *pending)) not in seen:
                seen.add(configuration)
                for position, index in reversed(list(enumerate(pending))):
                    for successor in after(state, operations[index][3]):
                        others = (*pending[:position], *pending[position + 1 :])
                        alternatives.append((called, others, successor))
            if not alternatives or configurations > FIRST_BUDGET + BUDGET_PER_OPERATION * called:
                return None
            furthest = max(furthest, called)
            called, others, state = alternatives.pop()
            if furthest - called > MAX_RETREAT:
                return None
            pending = list(others)
    return None
