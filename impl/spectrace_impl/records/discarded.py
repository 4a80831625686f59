"""Tracks which messages of a cluster run are obsolete, so that properties no longer see them.

In a spec with `network set`, a message stays in the network after it is received. But a handler
may begin with a condition such as `discard term < currentTerm`, which declares a message useless
for good. The model checker removes it in the step that makes the condition true
(`spec/instantiate/discard.py`). follower.py evaluates the same properties along one run, and uses
this module to remove the same messages from its log.

A message is tested when it is sent, and again when a step writes a variable that its test reads.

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
        # By the name of a message: an expression that is true if the message `m` is useless.
        self.tests = {
            d.message: d.of(ir.Local(d.record, "m")) for d in discards if d.message in asked
        }
        self.reads = {name: reads(e) for name, e in self.tests.items()}
        self.alive: dict[Rec, None] = {}

    def __bool__(self) -> bool:
        return bool(self.tests)

    def copy(self) -> DiscardedMessages:
        other = copy(self)
        other.alive = dict(self.alive)
        return other

    def after(self, state: State, written: Iterable[str], sent: Iterable[Rec]) -> list[Rec]:
        """Returns and forgets the messages that a step has made useless.

        state: the state after the step. written: the variables that it may have changed.
        """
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
