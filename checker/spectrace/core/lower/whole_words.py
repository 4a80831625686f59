"""Rounds the rooms of sequences, bags and sets that are stored as lists to whole words
(core/lower/layout.py).

A room is rounded up to use the spare bits of its last word, or down if that saves a word and leaves
enough headroom.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from spectrace.base.fast_dataclass import replace
from spectrace.core.lower.layout import TooWide, layout
from spectrace.core.typed import types
from spectrace.core.typed.capacities import Capacity

MIN_HEADROOM = 1.25  # a room that is rounded down stays above this multiple of the need

Listed = types.Set | types.Seq | types.BagOf


def round_capacities(
    capacities: Mapping[str, int], needs: Mapping[str, int], variables: Iterable[types.Type]
) -> dict[str, int]:
    """The rooms, with those of the lists in `needs` rounded to whole words. `variables`: the
    state's types with the old rooms.
    """
    lists = {
        t.cap.name: t
        for variable in variables
        for t in _lists(variable)
        if isinstance(t.cap, Capacity)
    }
    return {
        name: _rounded(lists[name], n, needs[name]) if name in needs and name in lists else n
        for name, n in capacities.items()
    }


def _lists(t: types.Type) -> Iterator[Listed]:
    if isinstance(t, Listed):
        yield t
    for part in types.children(t):
        yield from _lists(part)


def _rounded(t: Listed, room: int, need: int) -> int:
    try:
        how = layout(replace(t, cap=room))
    except TooWide:
        return room
    if not (how.wide and how.array and how.array.per and how.array.bits):
        return room
    near = range(max(1, room - 2 * how.array.per), room + 2 * how.array.per)
    words = {n: layout(replace(t, cap=n)).words for n in near}
    fewer = max((n for n in near if words[n] < how.words), default=0)
    return fewer if fewer > need * MIN_HEADROOM else max(n for n in near if words[n] <= how.words)


__all__ = ["round_capacities"]
