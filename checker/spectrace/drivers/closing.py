"""Compares the tcp connections that the code closes with those that the spec closes in a step.

A step of the spec does not list what it closes. But each end keeps the connections with which it
is done, so a step has closed those that it adds there, other than by learning of a break. To close
a connection that has ended does nothing, so the code may always do that.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from spectrace.core.interface.machine import Key, find_name
from spectrace.drivers.errors import WrongStep
from spectrace.drivers.models.machine import DrivenModel, Label, Message
from spectrace.drivers.network import Close

Step = tuple[Key, Label, Key]


def compare_closes(
    spec: DrivenModel, steps: Sequence[Step], sent: Sequence[Message], closes: Sequence[Close]
) -> WrongStep | None:
    """steps, sent: what the spec has done while the code has made these closes."""
    left = list(closes)
    for step in steps:
        wanted = _list_closed(spec, step)
        actual: set[tuple[str, int]] = set()
        # A step takes as many of the closes as it needs, and the last one the rest.
        resolved = _resolve(spec, step, left)
        while left and (len(actual) < len(wanted) or step is steps[-1]):
            close, peer, number = left[0], *next(resolved)
            left = left[1:]
            if number is None:
                continue
            actual.add((peer, number))
            if (peer, number) in wanted and not _is_in_order(spec, step, sent, close, peer, number):
                return WrongStep("the code closes and sends in another order than the spec")
        if actual != wanted:
            shown = (
                ", ".join(f"connection {n} to {peer}" for peer, n in sorted(closed)) or "none"
                for closed in (wanted, actual)
            )
            return WrongStep("the code closes other connections than the spec", *shown)
    return WrongStep("the code closes a connection before any step") if left else None


def _list_closed(spec: DrivenModel, step: Step) -> set[tuple[str, int]]:
    before, label, after = step
    is_listening = label.signature.is_implicit and not label.signature.is_notice
    if is_listening or label.signature.kind not in ("action", "handler"):
        return set()  # the network has ended these connections, and not the code
    old, new = spec.read_ends(before, label), spec.read_ends(after, label)
    added = {(peer, number) for peer in new for number in new[peer].done - old[peer].done}
    return added - {(str(label.sender), label.connection)} if label.signature.is_notice else added


def _resolve(
    spec: DrivenModel, step: Step, closes: Sequence[Close]
) -> Iterator[tuple[str, int | None]]:
    """Yields the peer and the number of each close by the spec's rule; None if it does nothing."""
    before, label, _ = step
    ends = spec.read_ends(before, label)
    origin = ends.get(str(label.sender)) if label.connection is not None else None
    if origin and label.connection is not None and label.signature.is_notice:
        origin.finish(label.connection)
    elif origin and label.connection is not None:
        origin.current = max(origin.current, label.connection)
    for to, number, _ in closes:
        peer = next((x for x in ends if len(ends) == 1 or find_name(to, [x])), None)
        if peer is None:
            yield str(to), number or 0
            continue
        end = ends[peer]
        if number is None:
            is_reply = end is origin and label.message and not end.dials
            number = (label.connection or 0) if is_reply else end.current
        has_effect = 0 <= number <= end.current and number not in end.done
        if has_effect:
            end.finish(number)
        yield peer, number if has_effect else None


def _is_in_order(
    spec: DrivenModel, step: Step, sent: Sequence[Message], close: Close, peer: str, number: int
) -> bool:
    """Does the close come after the messages that it must deliver, and before those it moves?"""
    old, new = spec.count_in_transit(step[0]), spec.count_in_transit(step[2])
    earlier = close.sent_before.count(peer)
    listens = spec.read_ends(step[0], step[1])[peer].listens
    to_peer = [x for x in sent if spec.name_receiver(x) == peer]
    for position, message in enumerate(to_peer):
        used = message.values[len(spec.messages[message.name].fields)]
        if position < earlier and used > number and not listens:
            return False
        if position >= earlier and used == number and new.get(message, 0) > old.get(message, 0):
            return False
    return True
