"""Rounds the capacities of collections that are stored as lists to whole words (layout.py).

If a spec gives no size for a sequence, bag or large set, the checker guesses a capacity, and
enlarges it when a value overflows it (sizing/widening.py). The size that the value had is the need.
States are packed into 64-bit words, so some capacities cost the same: a sequence of bytes takes
three words with any capacity from 16 to 23, and two with 15.

A capacity is rounded up to use the spare bits of its last word, or down if that saves a word and
leaves enough headroom.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.lower.layout import TooWide, layout
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import Capacity

MIN_HEADROOM = 1.25  # a capacity that is rounded down stays above this multiple of the need

Listed = types.Set | types.Seq | types.BagOf


def round_capacities(
    capacities: Mapping[str, int], needs: Mapping[str, int], variables: Iterable[types.Type]
) -> dict[str, int]:
    """The capacities, with those of the lists in `needs` rounded to whole words.

    variables: the types of the state, with the old capacities.
    """
    lists = {
        t.cap.name: t
        for variable in variables
        for t in types.walk_type(variable)
        if isinstance(t, Listed) and isinstance(t.cap, Capacity)
    }
    return {
        name: _round_capacity(lists[name], n, needs[name]) if name in needs and name in lists else n
        for name, n in capacities.items()
    }


def _round_capacity(t: Listed, capacity: int, need: int) -> int:
    try:
        shape = layout(replace(t, cap=capacity))
    except TooWide:
        return capacity
    # Round only lists of several words whose elements share words, `per` in each.
    if not (shape.wide and shape.array and shape.array.per and shape.array.bits):
        return capacity
    near = range(max(1, capacity - 2 * shape.array.per), capacity + 2 * shape.array.per)
    words = {n: layout(replace(t, cap=n)).words for n in near}
    fewer = max((n for n in near if words[n] < shape.words), default=0)
    return fewer if fewer > need * MIN_HEADROOM else max(n for n in near if words[n] <= shape.words)
