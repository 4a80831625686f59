"""Remembers which events last changed each part of the state, for the context of a rejection.

A debit that fails on `bal[a]` is explained by the lines that wrote `bal[a]`, however long ago that
was. Only their positions are kept, and the diagnosis reads the lines again.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import pairwise

from spectrace.core.interface.spec import Instance, Map, Sparse, Value
from spectrace.logs.validation.footprints import ANY, Access
from spectrace.logs.validation.trail import Trail

WHOLE = object()  # the key of a change whose cells are not known
KEPT = 3  # events for each cell


class Writers:
    def __init__(self, instance: Instance) -> None:
        # variable → key → positions. ANY has those of all keys.
        self._last: dict[str, dict[Value, tuple[int, ...]]] = {
            name: {} for name, var in instance.vars.items() if not var.hidden
        }

    def note(self, links: list[Trail]) -> None:
        for before, link in pairwise(links):
            if link.decoded is None:
                continue
            old, new = before.state, link.state
            position = link.decoded.event.seq
            for name, last in self._last.items():
                if old[name] is not new[name]:
                    for key in _list_changed_keys(old[name], new[name]):
                        last[key] = (position, *last.get(key, ())[: KEPT - 1])

    def find(self, reads: Iterable[Access]) -> set[int]:
        positions = set[int]()
        for target, key, _ in reads:
            last = self._last.get(str(target), {})
            positions.update(sorted({*last.get(key, ()), *last.get(WHOLE, ())})[-KEPT:])
        return positions


def _list_changed_keys(old: Value, new: Value) -> list[Value]:
    # An optional map or set may have been none.
    if isinstance(old, Map) and isinstance(new, Map) and Sparse not in (type(old), type(new)):
        keys = [key for key, _ in new.new(old)]
    elif isinstance(old, frozenset) and isinstance(new, frozenset):
        keys = list(new ^ old)
    else:
        keys = [WHOLE]
    return [ANY, *keys] if keys else []
