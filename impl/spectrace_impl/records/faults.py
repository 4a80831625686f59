"""The faults that an instance declares, such as `fault loss <= 1`, in a run and in its record.

A bag or fifo network delivers every message once, except as these declarations allow. Their budgets
hold for a whole run, as a protocol that tolerates one loss need not tolerate two.
"""

from __future__ import annotations

from collections.abc import MutableSequence

from spectrace.core.interface.spec import Binder, FaultDecl, Instance, Transition, types

FAULT_OF_EVENT = {"lost": "loss", "duplicated": "duplication"}  # the events are those of records
Budgets = dict[FaultDecl, int]  # how often each fault may still happen


def read_budgets(instance: Instance) -> Budgets:
    """The faults that the declaration of a local instance allows at least once."""
    declared = instance.model.instances.get(instance.name)
    binder = Binder(instance.model, instance.sizes)
    faults = declared.faults if declared else ()
    return {fault: n for fault in faults if (n := binder.evaluate_constant(fault.budget)) > 0}


def find_fault(budgets: Budgets, event: str, message: str) -> FaultDecl | None:
    """A fault that still allows an event for a kind of message; if possible, one for just that."""
    left = {f.target: f for f, n in budgets.items() if n and f.kind == FAULT_OF_EVENT[event]}
    return left.get(message) or left.get(None)


def change_channel(channel: MutableSequence[str], event: str, message_id: str) -> int:
    """Removes or repeats an id in a fifo channel, and returns its position. A bag's is empty."""
    if message_id not in channel:
        return 0
    position = channel.index(message_id)
    if event == "lost":
        del channel[position]
    else:
        channel.insert(position, message_id)
    return position


def make_fault_action(instance: Instance, event: str) -> Transition:
    """The action that stands for a lost or duplicated message in a trace."""
    kind = FAULT_OF_EVENT[event]
    messages = types.Union(tuple(message.full for message in instance.messages.values()))
    return Transition(kind, (("message", messages),), (), None, kind=kind)
