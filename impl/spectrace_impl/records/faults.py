"""Keeps count of the message faults that an instance of a spec allows, such as `fault loss <= 1`.

A spec's bag or fifo network delivers every message once, except as these declarations allow. The
simulator of `spectrace run` injects such faults, and `validate` checks the "lost" and "duplicated"
lines of a run's record. Both use this module. A budget holds for a whole run, as a protocol that
tolerates one loss need not tolerate two.
"""

from __future__ import annotations

from collections.abc import MutableSequence
from typing import NamedTuple

from spectrace.core.interface.spec import Binder, FaultDecl, Instance, Transition, types

FAULT_OF_EVENT = {"lost": "loss", "duplicated": "duplication"}  # the events are those of records
EVENT_OF_FAULT = {fault: event for event, fault in FAULT_OF_EVENT.items()}
BREAKS = "broken connections"  # their key among the counts of steps; no action has this name
Budgets = dict[FaultDecl, int]  # how often each fault may still happen


class Departure(NamedTuple):
    """Something in a run that its instance does not allow, so that `check` does not explore it."""

    kind: str  # "fault" if that is not declared, "budget", "bound" or "sizes"
    subject: str
    step: int | None
    reason: str


def spend_budget(
    instance: Instance, budgets: Budgets, kind: str, target: str | None, step: int
) -> Departure | None:
    """Counts a fault of a process or a kind of message, or says that the instance has none left."""
    declared = [x for name in (target, None) for x in budgets if (x.kind, x.target) == (kind, name)]
    for fault in filter(budgets.get, declared):
        budgets[fault] -= 1
        return None
    reason = f"step {step:,} is a {kind} of {target}, without a `fault {kind}({target})`"
    if target is None:
        reason = f"step {step:,} needs a broken connection, without a `fault {kind}`"
    if declared:
        name = f"{kind}({target})" if declared[0].target else kind
        budget = read_budgets(instance)[declared[0]]
        reason = f"step {step:,} exceeds the budget of `fault {name} <= {budget}`"
    subject = f"{kind} {target}" if target else kind
    return Departure("budget" if declared else "fault", subject, step, reason)


def read_budgets(instance: Instance) -> Budgets:
    """Returns how often the instance allows each fault, without those that it never allows."""
    declared = instance.model.instances.get(instance.name)
    binder = Binder(instance.model, instance.sizes)
    faults = declared.faults if declared else ()
    return {fault: n for fault in faults if (n := binder.evaluate_constant(fault.budget)) > 0}


def find_fault(budgets: Budgets, event: str, message: str) -> FaultDecl | None:
    """Returns a fault with budget left that lets a kind of message be "lost" or "duplicated".

    A fault that is declared for just this kind is preferred to one for all messages.
    """
    left = {f.target: f for f, n in budgets.items() if n and f.kind == FAULT_OF_EVENT[event]}
    return left.get(message) or left.get(None)


def change_channel(channel: MutableSequence[str], event: str, message_id: str) -> int:
    """Removes or repeats a message id in a fifo channel, and returns its position.

    A bag network has no order, so its callers pass an empty channel, and get 0.
    """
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
