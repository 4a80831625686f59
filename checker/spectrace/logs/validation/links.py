"""Tells from a state which silent steps an event can notice, where a step links two ids.

`Abandon(w)` puts the job in `busy[w]` back into the queue. By its text it may change any job, so
every line about a job notices it for every worker, and all lines conflict. But in a state in which
w1 runs j5, `Abandon(w1)` touches only w1 and j5. A line about j7 does not notice it.

That holds until an event puts another job into `busy[w1]`. So the footprint of such an event gets
that of the step which it makes possible. No silent step may do so.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from functools import lru_cache
from typing import Any

from spectrace.core.interface.machine import State, Value
from spectrace.logs.validation.footprints import ANY, CONFLICTS, Footprint, Footprints, Link
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import DecodedEvent

KEY, VALUE = object(), object()  # stand for the two ids


class LinkedCall:
    """A silent call with a `Link`."""

    def __init__(self, call: ActionCall, link: Link, footprints: Footprints) -> None:
        self.link = link
        self._footprints = footprints
        self.find_footprint = lru_cache(1 << 14)(
            lambda key, value: footprints.of_step(call, {link.key: key, link.value: value})
        )
        self._pattern = self.find_footprint(KEY, VALUE)
        self._entries: Any = None  # the map that `_keys` inverts
        self._keys: dict[Value, set[Value]] = defaultdict(set)

    def list_made_possible(self, decoded: DecodedEvent) -> Iterator[Footprint]:
        for key, value in self._footprints.list_stored(decoded, self.link.variable):
            yield self.find_footprint(key, value)

    def find_noticed(
        self, accesses: Footprint, states: Iterable[State]
    ) -> dict[Value, Footprint] | None:
        """The keys of the steps that conflict with some accesses, or None if all may."""
        keys, values = set[Value](), set[Value]()
        for target, key, mode in accesses:
            for own in self._pattern:
                if own.target == target and mode in CONFLICTS[own.mode]:
                    if key is ANY or own.key not in (KEY, VALUE):
                        return None
                    (keys if own.key is KEY else values).add(key)
        noticed: dict[Value, Footprint] = defaultdict(frozenset)
        maps = (state[self.link.variable] for state in states)
        for entries in {id(x): x for x in maps}.values():
            self._invert(entries)
            for key in keys.union(*(self._keys.get(x, ()) for x in values)):
                if key in entries:
                    # A step that finds no id touches none.
                    for value in _list_ids(entries[key]) or [VALUE]:
                        accessed = self.find_footprint(key, value)
                        noticed[key] |= {x for x in accessed if x.key is not VALUE}
        return noticed

    def _invert(self, entries: Any) -> None:
        old = self._entries
        for key, value in entries.items() if old is None else entries.new(old):
            for x in () if old is None else _list_ids(old[key]):
                self._keys[x].discard(key)
            for x in _list_ids(value):
                self._keys[x].add(key)
        self._entries = entries


def _list_ids(entry: Value) -> Collection[Value]:
    """An entry is an id, none, or a set of ids."""
    if isinstance(entry, frozenset):
        return entry
    return () if entry is None else (entry,)
