"""Remembers which events last changed each part of the state, for the context of a rejection.

A debit that fails on `bal[a]` is explained by the lines that wrote `bal[a]`, however long ago that
was, and a receipt that fails by those that sent what is there instead. Only their positions are
kept, and the diagnosis reads the lines again.
"""

from __future__ import annotations

from collections.abc import Iterable
from copy import copy
from itertools import pairwise

from spectrace.core.interface.spec import Instance, Map, Rec, Sparse, Value
from spectrace.logs.validation.footprints import ANY, Access
from spectrace.logs.validation.reasons import Writer
from spectrace.logs.validation.trail import Trail

WHOLE = object()  # the key of a change whose cells are not known
KEPT = 3  # events for each cell
MAX_COPIES = 16  # of a message, whose senders are kept


class Writers:
    def __init__(self, instance: Instance) -> None:
        # variable → key → writers. ANY has those of all keys.
        self._last: dict[str, dict[Value, tuple[Writer, ...]]] = {
            name: {} for name, var in instance.vars.items() if not var.hidden
        }
        # Of the messages that nobody has received: the senders of equal ones, the oldest first.
        self.senders: dict[Rec, tuple[Writer, ...]] = {}

    def fork(self) -> Writers:
        other = copy(self)
        other._last = {name: dict(last) for name, last in self._last.items()}
        other.senders = dict(self.senders)
        return other

    def note(self, links: list[Trail], following: int) -> None:
        """`following` is the position of the event after these links."""
        for n, (before, link) in enumerate(pairwise(links), 1):
            if link.decoded:
                writer = Writer(link.decoded.event.seq)
            else:
                later = (x.decoded.event.seq for x in links[n:] if x.decoded)
                steps = tuple((step.action.name, step.arguments) for _, step, _ in link.moves)
                writer = Writer(next(later, following), steps)
            for _, step, _ in link.moves:
                if step.received and (rest := self.senders.pop(step.received, ())[1:]):
                    self.senders[step.received] = rest
                for message in step.sent:
                    self.senders[message] = (*self.senders.get(message, ()), writer)[-MAX_COPIES:]
            old, new = before.state, link.state
            for name, last in self._last.items():
                if old[name] is not new[name]:
                    for key in _list_changed_keys(old[name], new[name]):
                        last[key] = (writer, *last.get(key, ())[: KEPT - 1])

    def find(self, reads: Iterable[Access]) -> set[Writer]:
        writers = set[Writer]()
        for target, key, _ in reads:
            last = self._last.get(str(target), {})
            found = {*last.get(key, ()), *last.get(WHOLE, ())}
            writers.update(sorted(found, key=Writer.rank)[-KEPT:])
        return writers


def _list_changed_keys(old: Value, new: Value) -> list[Value]:
    # An optional map or set may have been none.
    if isinstance(old, Map) and isinstance(new, Map) and Sparse not in (type(old), type(new)):
        keys = [key for key, _ in new.new(old)]
    elif isinstance(old, frozenset) and isinstance(new, frozenset):
        keys = list(new ^ old)
    else:
        keys = [WHOLE]
    return [ANY, *keys] if keys else []
