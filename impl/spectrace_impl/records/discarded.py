"""Tracks which messages have left a set network because their receivers discard them.

Properties see only the other messages. Exploration removes a message in the step that makes it
useless (`spec/instantiate/discard.py`), and it stays useless.

Invariant: `alive` holds the messages that a receiver may still use, of the kinds that properties
read and receivers can discard.
"""

from __future__ import annotations

from collections.abc import Iterable
from copy import copy

from spectrace.core.interface.spec import EvaluationScope, Instance, Rec, State, evaluate, ir, reads
from spectrace_impl.local_instance import find_discards


class DiscardedMessages:
    """Tracks messages of the kinds in `asked`.

    The object is falsy if none of these kinds is ever discarded.
    """

    def __init__(self, instance: Instance, asked: set[str]) -> None:
        self.instance = instance
        discarded = {
            a.receive.message
            for a in instance.model.actions
            if a.receive and a.receive.discard is not None
        }
        discards = find_discards(instance) if discarded & asked else []
        self.tests = {
            d.message: d.of(ir.Local(d.record, "m")) for d in discards if d.message in asked
        }
        self.reads = {name: reads(e) for name, e in self.tests.items()}
        self.alive: dict[Rec, None] = {}

    def __bool__(self) -> bool:
        return bool(self.tests)

    def copy(self) -> DiscardedMessages:
        """An independent copy."""
        other = copy(self)
        other.alive = dict(self.alive)
        return other

    def after(self, state: State, written: Iterable[str], sent: Iterable[Rec]) -> list[Rec]:
        """The messages that a step made useless, given what it wrote and sent."""
        written = set(written)
        new = dict.fromkeys(m for m in sent if m.name in self.tests)
        old = [m for m in self.alive if not written.isdisjoint(self.reads[m.name])]
        self.alive |= new
        scope = EvaluationScope(self.instance, state)
        useless = [
            m for m in dict.fromkeys((*old, *new)) if evaluate(self.tests[m.name], {"m": m}, scope)
        ]
        for m in useless:
            del self.alive[m]
        return useless
