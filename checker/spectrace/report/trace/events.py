"""The events of a behaviour: the process of each step, and the step that sent each received or lost
message.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import base_name
from spectrace.core.typed.values import Rec
from spectrace.engines.results import State, Step, Trace
from spectrace.report.display import Display


@dataclass(frozen=True)
class TakenMessage:
    """A message that a step receives, loses or duplicates.  at: the step that sent it."""

    text: str
    sender: str | None = None
    receiver: str | None = None
    at: int | None = None


@dataclass(frozen=True)
class TraceEvent:
    """One step.  process: the one that takes it.  name: of the action, or of the message.  sent:
    pairs of a message and its receiver; the receiver is None if anyone can receive the message.
    """

    process: str | None
    kind: str
    name: str
    message: TakenMessage | None = None
    sent: tuple[tuple[str, str | None], ...] = ()


def trace_events(instance: Instance, t: Trace) -> Iterator[TraceEvent]:
    """The steps of a behaviour."""
    display = Display(instance)
    before = t.initial
    in_transit: dict[Rec, list[int]] = {}
    actors: list[str | None] = [None]
    for n, step in enumerate(t.steps, 1):
        who = display.actor(step)
        taken = _taken_message(display, step, before, in_transit, actors)
        by_network = step.kind in ("loss", "duplication")
        sent = (
            ()
            if by_network
            else tuple((display.message(m, ends=False), display.receiver(m)) for m in step.sent)
        )
        for m in () if by_network else step.sent:
            in_transit.setdefault(m, []).append(n)
        shown = (
            taken.text
            if taken
            else sent[0][0]
            if step.kind == "byzantine" and sent
            else base_name(step.action)
        )
        yield TraceEvent(who, step.kind, shown.partition("(")[0], taken, sent)
        actors.append(who)
        before = step.state


def _taken_message(
    display: Display,
    step: Step,
    before: State,
    in_transit: dict[Rec, list[int]],
    actors: list[str | None],
) -> TakenMessage | None:
    """The message that a step takes from the network."""
    if step.kind == "byzantine" and display.instance.network != "set":
        message, sender = display.from_byzantine(step)
        return TakenMessage(display.message(message, ends=False), sender, display.actor(step))
    m = display.lost(step, before) if step.kind in ("loss", "duplication") else step.received
    if m is None:
        return None
    at = _sent_at(display.instance.network, step.kind, in_transit.get(m, []))
    sender = display.sender(m) or (actors[at] if at else None)
    receiver = display.actor(step) if step.kind == "handler" else display.receiver(m)
    return TakenMessage(display.message(m, ends=False), sender, receiver, at)


def _sent_at(network: str, kind: str, sent: list[int]) -> int | None:
    """The step that sent a message.  sent: the steps that sent its copies in transit; updated in
    place.  A set network keeps messages, so the last send counts; otherwise the oldest copy is
    taken.
    """
    if not sent:
        return None
    if network == "set":
        return sent[-1]
    if kind == "duplication":
        sent.insert(0, sent[0])
        return sent[0]
    return sent.pop(0)


__all__ = ["TakenMessage", "TraceEvent", "trace_events"]
