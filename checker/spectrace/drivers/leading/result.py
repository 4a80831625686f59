"""The result of a simulation. Its trace has the code's own messages and the observed variables."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.core.interface.diagrams import (
    Diagram,
    DrawnStep,
    TakenMessage,
    TraceEvent,
    mark_failure,
    render_diagram,
)
from spectrace.core.interface.machine import TYPE, Property, State, show_plain
from spectrace.core.interface.reports import Text, Unchecked, format_count, text
from spectrace.core.interface.search import Step, Trace
from spectrace.drivers.aio.transport import Segment
from spectrace.drivers.leading.events import Envelope, Event
from spectrace.drivers.leading.player import SimulatedBehaviour
from spectrace.drivers.models.observed import ObservedModel
from spectrace.drivers.result import DriveResult

SHOWN_BYTES = 120


@dataclass(repr=False)
class SimulationResult(DriveResult):
    """The result of `drive` with `code_leads`. `violation` is the property that has failed."""

    properties: list[str] = field(default_factory=list)
    """The properties that were tested."""
    events: dict[str, int] = field(default_factory=dict)
    """The number of steps of each kind."""
    recoveries: int = 0
    """After how many walks the code has had goals to reach, and has reached them."""
    stalls: list[dict[str, str]] = field(default_factory=list)
    """The `node` and the `problem` of each goal that it has missed after one walk."""
    lost: int = 0
    """The messages that were lost at the end of that walk."""

    @property
    def _is_stalled(self) -> bool:
        return bool(self.stalls and self.report)

    def _list_details(self, verbose: bool) -> Iterator[str]:
        if self._is_stalled:
            yield from (f"{x['node']} {x['problem']}" for x in self.stalls)
            if self.lost:
                yield f"lost before the recovery: {format_count(self.lost, 'message')} in transit"
            yield from self._describe_discovery()
        yield from super()._list_details(verbose)

    @property
    def never_taken(self) -> list[str]:
        return [entry.subject for entry in self.not_checked if entry.kind is Unchecked.ACTION]

    def _format_claim(self) -> str:
        if self.provisional == "reject":
            what = f"violates {self.violation}" if self.violation else "fails"
            return f"REJECT: {self.driver} {what} after {format_count(len(self.inputs), 'step')}"
        if self._is_stalled:
            steps = format_count(len(self.inputs), "step")
            return f"STALLED: {self.driver} does not recover without faults, after {steps}"
        if self.provisional == "accept":
            steps = format_count(self.steps, "step")
            return f"ACCEPT: {self.driver} violates no tested property in {steps}"
        return super()._format_claim()

    def _describe_transitions(self) -> str:
        stop = f"; stopped by {text.STOPS[self.stopped_by]}" if self.stopped_by else ""
        return f"the code has led: properties were tested, and not conformance to the spec{stop}"

    def _describe_comparisons(self) -> Iterator[str]:
        yield f"tested: {', '.join(self.properties) or 'no property'}"
        yield f"observed: {', '.join(self._list_compared()) or 'nothing'}"

    def _describe_coverage(self) -> Iterator[str]:
        yield "taken: " + ", ".join(f"{name} {count:,}" for name, count in self.events.items())
        if self.recoveries and not self.stalls:
            yield f"recovered after {format_count(self.recoveries, 'walk')}"

    def data(self) -> dict[str, Any]:
        own = {"code_leads": True, "properties": self.properties, "events": self.events}
        own |= {"recoveries": self.recoveries, "stalls": self.stalls}
        return {**super().data(), **own, "coverage": None}

    def draw(self, form: str = "html") -> str:
        if self.report or form != "html":
            return super().draw(form)
        facts = [*self._list_details(verbose=False)]
        return render_diagram(Diagram(self.title, self._format_headline(), facts=facts), form, self)


class ObservedTrace:
    """A behaviour in the forms in which it is shown: a `ShownTrace`. names: what was observed."""

    def __init__(
        self, behaviour: SimulatedBehaviour, model: ObservedModel, names: set[str]
    ) -> None:
        self._behaviour = behaviour
        self._model = model
        self._presenter = model.presenter
        self._names = names
        self._inputs = [*behaviour.plan.inputs, *behaviour.recovery]
        self.labels = [input.text for input in behaviour.plan.inputs]
        self.labels += [f"{input.text} (in the recovery)" for input in behaviour.recovery]
        # The presenter needs whole states. What a step has not shown keeps its value.
        self._states: list[State] = []
        state = model.initial
        for observed in [*behaviour.states, {}][: len(behaviour.effects)]:
            state = state | model.pad(observed)
            self._states.append(state)
        self._steps = [self._draw_step(number) for number in range(1, len(self._states))]

    def _draw_step(self, number: int) -> DrawnStep:
        input = self._inputs[number - 1]
        effects = self._behaviour.effects[number]
        process, envelopes, *_ = effects
        name, message = input.name, None
        if isinstance(input, Event) and (taken := input.envelope):
            sender = str(taken.sender) if taken.sender else None
            name = taken.name
            message = TakenMessage(_show(taken), sender, str(taken.receiver), taken.step or None)
        kind = input.signature.kind if input.signature else "action"
        actor = str(process) if process and kind not in ("loss", "duplication") else None
        sent = tuple((_show(envelope), str(envelope.receiver)) for envelope in envelopes)
        return DrawnStep(
            self.labels[number - 1],
            TraceEvent(actor, kind, name, message, sent),
            notes=(*(f"reads {show_bytes(data)}" for data in effects.read), *effects.replies),
            sent=sent,
            changes=tuple(self._presenter.list_changes(*self._states[number - 1 : number + 1])),
        )

    def _select(self, state: State) -> State:
        return {name: value for name, value in state.items() if name in self._names}

    def _make_trace(self, states: list[State]) -> Trace:
        pairs = zip((step.event for step in self._steps), states[1:])
        steps = (Step(x.name, x.kind, None, (), None, (), state, x.process) for x, state in pairs)
        return Trace(
            states[0],
            tuple(steps),
            drawer=lambda _, form: render_diagram(self.diagram(title=self._presenter.title), form),
        )

    def trace(self) -> Trace:
        return self._make_trace([self._select(self._presenter.name_state(x)) for x in self._states])

    def explain(self, prop: Property) -> list[str]:
        trace = self._make_trace(list(map(self._presenter.export_state, self._states)))
        reason = self._model.explain(prop, trace)
        return [line.plain for line in text.format_reason(reason)] if reason else []

    def _format_first(self) -> list[tuple[str, str]]:
        return self._presenter.format_state(self._states[0], self._names) if self._names else []

    def lines(self, head: str = "initially") -> text.Lines:
        first = [Text(head, text.BOLD), *text.format_values(self._format_first())]
        return text.lay_out_trace(first, self._steps, None)

    def data(self) -> Any:
        first, *states = (self._select(self._presenter.encode_state(x)) for x in self._states)
        steps = [
            {"label": x.label, "sent": x.group_sends(), "state": s}
            for x, s in zip(self._steps, states)
        ]
        return {"initial": first, "steps": steps}

    def itf(self) -> dict[str, Any]:
        traces = (Trace(self._presenter.export_state(state)) for state in self._states)
        states = [self._select(self._presenter.show(x).itf()["states"][0]) for x in traces]
        return {"#meta": {"format": "ITF"}, "vars": sorted(self._names), "states": states}

    def diagram(self, **fields: Any) -> Diagram:
        cells = self._presenter.show(Trace(self._presenter.export_state(self._states[0]))).diagram(
            title=""
        )
        first = [
            x for x in cells.first if any(re.match(rf"{re.escape(n)}\b", x[0]) for n in self._names)
        ]
        return replace(cells, first=first, steps=mark_failure(self._steps), **fields)


def show_bytes(data: bytes) -> str:
    rest = f"… ({len(data):,} bytes)" if len(data) > SHOWN_BYTES else ""
    return f"{data[:SHOWN_BYTES]!r}{rest}"


def _show(envelope: Envelope) -> str:
    where = f" on connection {envelope.end.connection.number}" if envelope.end else ""
    return _show_content(envelope) + where


def _show_content(envelope: Envelope) -> str:
    content = envelope.content
    if isinstance(envelope.name, Segment) or envelope.is_notice:
        return show_bytes(content) if envelope.name is Segment.BYTES else str(envelope.name)
    fields = content if isinstance(content, dict) else getattr(content, "__dict__", None)
    if not fields:
        return show_plain(content)
    shown = ", ".join(
        f"{key} = {show_plain(x)}" for key, x in fields.items() if (key, x) != (TYPE, envelope.name)
    )
    return f"{envelope.name}({shown})" if shown else envelope.name
