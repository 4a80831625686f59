"""A first search for a linearization of long histories, in which few operations on a key overlap.

This is Wing and Gong's plain backtracking: apply any operation that real time allows to come next
and that fits the object's state, and go back if there is none. A *configuration* is the state with
the operations that remain, and none is expanded twice.

Unlike the full search in linearize.py, it prepares nothing, and gives up once it has to go back
often. So it can only accept: every other verdict is left to that one. plain_register.py calls it.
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

# An operation: (time of its response, time of its call, is read-only, what `after` takes, and
# what stands for it in the result).
Interval = tuple[int, int, bool, Any, Any]


def find_order(
    operations: list[Interval], state: Any, after: Callable[[Any, Any], Sequence[Any]], limit: int
) -> tuple[int, list[Any]] | None:
    """Returns the number of configurations tried and a linearization; None if it gave up.

    operations: in the order of their calls.
    after: returns the states after an operation, and none if it does not fit.

    Invariant: of the first `called` operations, `pending` has those that are not linearized yet,
    sorted by response. They may come next, as each was called before the first response among them.
    """
    count = len(operations)
    responses = [operation[0] for operation in operations]
    called = furthest = 0
    pending: list[int] = []
    # The configurations to go back to, as (called, pending, state, the operation that leads there).
    alternatives: list[tuple[int, tuple[int, ...], Any, int]] = []
    order: list[int] = []
    seen = set()
    for configurations in range(limit):
        while called < count and (not pending or operations[called][1] < responses[pending[0]]):
            insort(pending, called, key=responses.__getitem__)
            called += 1
        if not pending:
            return configurations, [operations[index][4] for index in order]
        for index in pending:
            _, _, reads_only, call, _ = operations[index]
            # A read that fits loses nothing by coming first.
            if (reads_only or len(pending) == 1) and (states := after(state, call)):
                pending.remove(index)
                order.append(index)
                state = states[0]
                break
        else:
            # No move is forced, so branch. The operation that responds first is tried first.
            if (configuration := (called, state, *pending)) not in seen:
                seen.add(configuration)
                for position, index in reversed(list(enumerate(pending))):
                    for successor in after(state, operations[index][3]):
                        others = (*pending[:position], *pending[position + 1 :])
                        alternatives.append((called, others, successor, index))
            if not alternatives or configurations > FIRST_BUDGET + BUDGET_PER_OPERATION * called:
                return None
            furthest = max(furthest, called)
            called, others, state, index = alternatives.pop()
            order[called - len(others) - 1 :] = [index]
            if furthest - called > MAX_RETREAT:
                return None
            pending = list(others)
    return None
