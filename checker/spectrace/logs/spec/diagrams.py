"""Draws the rejected event of a log, after the steps that explain the events before it."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.diagrams import Actors, TakenMessage, TraceEvent
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Step
from spectrace.core.interface.spec import Display
from spectrace.logs.events.event import LogEvent
from spectrace.logs.spec.rules import SpecRules


def place_rejected(
    drawn: TraceEvent, event: LogEvent, rules: SpecRules, steps: Sequence[Step]
) -> TraceEvent:
    """Gives an event the lane of its process, and the arrow from the step that sent its message."""
    display = Display(rules.instance)
    actors = Actors(display)
    values = rules.phrase_reader.readable_env(event)
    parameters = ["self", *(name for name, _ in actors.parameters.values())]
    itself = next((values[name] for name in parameters if name in values), None)
    name = str(event.node) if itself is None else display.value(itself)
    lanes = [p for p in actors.names() if name.lower() in (p.lower(), p.partition(" ")[2])]
    lanes = lanes if len(lanes) == 1 else _find_callers(event, rules, display)
    drawn = replace(drawn, process=lanes[0]) if len(lanes) == 1 else drawn
    received = None
    with suppress(UsageError):
        received = rules.messages.received(event)
    if not (received and received.patterns):
        return drawn
    pattern = received.patterns[0]
    taken = TakenMessage(
        display.partial_message(pattern.message.name, pattern.known), None, drawn.process
    )
    for number, step in enumerate(steps, 1):
        for message in filter(pattern.fits, step.sent):
            if display.receiver(message) in (None, drawn.process):
                taken = replace(taken, text=display.message(message, ends=False), at=number)
    return TraceEvent(drawn.process, "handler", pattern.message.name, taken)


def _find_callers(event: LogEvent, rules: SpecRules, display: Display) -> list[str]:
    """The processes to which the event's rule gives its steps, as in `Begin(self = int(node))`."""
    callers = set[str | None]()
    with suppress(UsageError):
        if kind := rules.kind(event):  # pragma: no branch (an ignored line is never rejected)
            decoded = rules.decode(event, kind)
            for call in (x for plan in kind.plans for item in plan for x in item.calls):
                if not call.only_received or rules.handles(call, decoded):
                    with suppress(UsageError):  # `self` is of another kind of process
                        itself = rules.arguments(decoded, call, 0).get("self")
                        callers.add(display.process(call.action.process, itself))
    return [name for name in display.processes() if name in callers]
