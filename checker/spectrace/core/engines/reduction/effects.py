"""Summarises what a step does to the rest of the system, beyond the set of messages that it sends.

`--reduce` may merge two states of a process only if their steps have equal effects, so graph.py
makes this summary part of the label of each edge. It has two parts:

- The number or order of the sends, where the network keeps it. In a set network, sending A twice is
  the same as sending it once; in a bag it is not; in a fifo network, A then B to one receiver
  differs from B then A.
- The assignments to ghosts, the auxiliary variables that properties read. local.py turns each into
  a *note*: a pseudo-message with the local values that the assignment reads.

Effects do not depend on the order in which a `for` visits its elements: the language refuses loops
in which that order matters.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Sequence
from typing import assert_never

from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.values import Rec, Value


def describe_effect(instance: Instance, sent: Sequence[Rec]) -> Hashable:
    """The effect of a step that sends these messages and notes (local.py), in this order."""
    if not sent:  # most steps
        return None, None
    notes = [m for m in sent if m.name not in instance.messages]
    return _describe_sends(instance, sent), count_ghost_updates(notes) if notes else None


def _describe_sends(instance: Instance, sent: Sequence[Rec]) -> Hashable:
    messages = [m for m in sent if m.name in instance.messages]
    match instance.network:
        case NetworkKind.SET:
            return None
        case NetworkKind.BAG:
            return count_copies(messages)
        case NetworkKind.FIFO | NetworkKind.TCP:
            return order_by_channel(messages)
    assert_never(instance.network)


def count_copies(messages: Sequence[Rec]) -> Hashable:
    """How often each message is sent."""
    return frozenset(Counter(messages).items())


def order_by_channel(messages: Sequence[Rec]) -> Hashable:
    """The sequence of messages for each receiver in a fifo network."""
    channels: dict[Value, tuple[Rec, ...]] = {}
    for message in messages:
        # The last two fields of a message in a fifo network are its receiver and its sender.
        receiver = message.values[-2]
        channels[receiver] = (*channels.get(receiver, ()), message)
    return frozenset(channels.items())


def count_ghost_updates(notes: Sequence[Rec]) -> Hashable:
    """How often each assignment to a ghost runs with the same values.

    The order need not be recorded: a note names its statement, so it follows from the spec's text.
    """
    return frozenset(Counter(notes).items())
