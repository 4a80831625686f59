"""What a step does to the rest of the system, beyond the set of messages that it sends.

Two local states may be merged only if their steps have equal effects.  Effects do not depend on the
order in which a `for` visits its elements: the language refuses loops in which that order matters.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Sequence

from spectrace.checker.core.instance import Instance
from spectrace.checker.core.values import Rec


def effect(instance: Instance, sent: Sequence[Rec]) -> Hashable:
    """The effect of a step that sends these messages and notes (local.py), in this order."""
    messages = [m for m in sent if m.name in instance.messages]
    if instance.network == "set":
        return None
    return count_copies(messages)


def count_copies(messages: Sequence[Rec]) -> Hashable:
    """How often each message is sent."""
    return frozenset(Counter(messages).items())
