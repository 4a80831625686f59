"""The content of a sequence diagram: a lane for each actor, the steps, and the messages.

Every output format (HTML, SVG, Mermaid, PlantUML) renders a `Diagram`. It is built from the trace
of an instance, or from a trace file in ITF, a JSON format that other tools write too. Where such a
file does not say who takes a step, that is guessed from its label and its changes.

A *location* is a part of the state that is shown by itself, such as `log[N1].term`. The *event* of
a step says who takes it, and which messages it receives and sends. Steps are numbered from 1.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

import msgspec

from spectrace.core.engines.results import Trace
from spectrace.core.report.changes import STUTTERING, StateChange, compare_texts
from spectrace.core.report.display import Display, natural_sort_key
from spectrace.core.report.named_values import strip_names
from spectrace.core.report.trace.actors import Actors
from spectrace.core.report.trace.events import (
    NETWORK_FAULTS,
    TakenMessage,
    TraceEvent,
    split_call,
    trace_events,
)
from spectrace.core.report.trace.frames import Frame, read_frames
from spectrace.core.report.trace.states import loop_of
from spectrace.core.spec.typed.instance import Instance

MAX_IDLE_LANES = 8  # with more actors than this, only those that take part get a lane

# The labels of steps in ITF files that have no event metadata, such as "N2 receives Vote(1) from
# N1" and "N1: Timeout".
RECEIVE_LABEL = re.compile(r"([\w .-]+) receives (.+?)(?: from ([\w .-]+))?")
ACTION_LABEL = re.compile(r"([\w .-]+): (.+)")


@dataclass(frozen=True)
class DrawnStep:
    """One step of a diagram."""

    label: str
    event: TraceEvent
    changes: tuple[StateChange, ...] = ()
    sends: tuple[str, ...] = ()
    """The messages that it sends, each with its receiver."""
    wrong: bool = False
    """Whether this step, or the state after it, is the failure."""

    @property
    def caption(self) -> tuple[str, str]:
        """The name and the arguments that are written at the step's mark in its lane."""
        event = self.event
        if event.kind in ("crash", "stop"):
            return event.kind, ""
        if event.message and not event.arguments:
            return event.name, split_call(event.message.text)[1]
        return event.name, event.arguments


@dataclass(frozen=True)
class Arrow:
    """A message on its way from one lane to another."""

    text: str
    sender: str | None
    receiver: str | None
    start: int | None
    """The step that sends it, if that is in the diagram."""
    end: int | None
    """The step that receives or loses it, if there is one."""
    fate: str
    """One of "received", "lost" and "open" (still in the network)."""


@dataclass
class Diagram:
    """A trace and its verdict, ready to be rendered."""

    title: str
    """The spec or file."""
    claim: str = ""
    """The verdict in one line."""
    wrong: bool = False
    """Whether the diagram shows a failure."""
    facts: Sequence[str] = ()
    """Further lines about the verdict."""
    processes: Sequence[str] = ()
    """All actors, in declared order."""
    owners: dict[str, str] = field(default_factory=dict)
    """For each variable that belongs to actors, the name of their process or type.

    It is empty if a trace file does not tell; `owner` then goes by the keys of maps alone.
    """
    first: Sequence[tuple[str, str]] = ()
    """Each location of the first state, with its value."""
    steps: Sequence[DrawnStep] = ()
    loop: int | None = None
    """The step after which the cycle of a lasso starts."""
    why: Sequence[str] = ()
    """The lines that explain the failure."""
    begin: str = "initially"
    """The label of the first state."""
    lanes: list[str] = field(init=False)
    arrows: list[Arrow] = field(init=False)

    def __post_init__(self) -> None:
        self.arrows = list(_find_arrows([step.event for step in self.steps]))
        active = [
            *(step.event.process for step in self.steps),
            *(end for step in self.steps for end in step.event.ends),
            *(arrow.sender for arrow in self.arrows),
            *(arrow.receiver for arrow in self.arrows),
        ]
        actors = dict.fromkeys([*self.processes, *active])
        shown = actors.keys() if len(actors) <= MAX_IDLE_LANES else set(active)
        self.lanes = [actor for actor in actors if actor is not None and actor in shown]
        if not self.processes:  # a trace file that does not list its processes
            self.lanes.sort(key=natural_sort_key)

    @property
    def idle(self) -> int:
        """The number of actors without a lane."""
        return sum(actor not in self.lanes for actor in self.processes)

    def owner(self, path: str) -> tuple[str, str]:
        """The actor that a location belongs to ("" if none), and the location's name there.

        For example, `x[RM1].y` is `x.y` of RM1.
        """
        variable, bracket, rest = path.partition("[")
        kind = self.owners.get(variable, "")
        actors = dict.fromkeys([*self.processes, *self.lanes])
        # A single process is named like its kind, and no key selects it.
        if kind in actors or not bracket:
            return (kind if kind in actors else ""), path
        # An actor's name may be its kind and its key, as in "Node 1", or just the key.
        prefix = f"{kind} " if kind else ""
        actor_of_key = {actor.removeprefix(prefix): actor for actor in actors}
        # Take the longest match, since a name can contain brackets.
        key = max((k for k in actor_of_key if rest.startswith(f"{k}]")), key=len, default=None)
        # A numeric key may be a Raft term, say, as well as a node. So if `owners` is known, it must
        # list the variable.
        if key is None or (key.isdigit() and self.owners and not kind):
            return "", path
        return actor_of_key[key], variable + rest[len(key) + 1 :]

    @property
    def ending(self) -> str | None:
        """How a lasso continues after its last step."""
        if self.loop is None:
            return None
        if self.loop == len(self.steps):
            return STUTTERING
        return f"back to step {self.loop + 1}, forever"

    def summarise_first(self) -> Iterator[tuple[str, str]]:
        """The first state. Equal entries of a map are one location: `phase[…]`."""
        groups: dict[str, list[tuple[str, str]]] = {}
        for path, value in self.first:
            groups.setdefault(path.partition("[")[0], []).append((path, value))
        for variable, locations in groups.items():
            if len(locations) > 1 and len({value for _, value in locations}) == 1:
                yield f"{variable}[…]", locations[0][1]
            else:
                yield from locations


def _find_arrows(events: list[TraceEvent]) -> Iterator[Arrow]:
    """Yields the messages that are received or lost, and then those still in the network."""
    taken = set()  # the number of the sending step and the text, for each message with an arrow
    for number, event in enumerate(events, 1):
        message = event.message
        if message and event.kind != "duplication":
            taken.add((message.at, message.text))
            fate = "lost" if event.kind == "loss" else "received"
            yield Arrow(message.text, message.sender, message.receiver, message.at, number, fate)
        for lost in event.lost:
            taken.add((lost.at, lost.text))
            yield Arrow(lost.text, lost.sender, lost.receiver, lost.at, number, "lost")
    for number, event in enumerate(events, 1):
        for text, receiver in event.sent:
            if receiver and (number, text) not in taken:
                yield Arrow(text, event.process, receiver, number, None, "open")


def diagram_from_trace(instance: Instance, trace: Trace, **fields: Any) -> Diagram:
    """Builds the diagram of a trace. `fields` are further fields of the `Diagram`."""
    trace = strip_names(trace)
    display = Display(instance)
    actors = Actors(display)
    steps = []
    events = trace_events(instance, trace)
    for step, before, event in zip(trace.steps, trace.states, events, strict=False):
        changes = [] if event.kind in NETWORK_FAULTS else display.changes(before, step.state)
        sends = [display.sent(message) for message in step.sent] if event.sent else []
        steps.append(DrawnStep(display.label(step, before), event, tuple(changes), tuple(sends)))
    return Diagram(
        processes=actors.names(),
        owners=actors.owners(),
        first=display.cells(trace.initial),
        steps=mark_failure(steps) if fields.get("wrong") else steps,
        loop=trace.loop,
        **fields,
    )


def mark_failure(steps: list[DrawnStep]) -> list[DrawnStep]:
    """Returns the steps with the last one marked as the failure."""
    return [*steps[:-1], replace(steps[-1], wrong=True)] if steps else []


# ── ITF files ──


def diagram_from_itf(data: dict[str, Any], name: str) -> Diagram:
    """Builds the diagram of an ITF object, which any tool may have written. Raises UsageError."""
    loop = loop_of(data)
    meta = as_dict(data.get("#meta"))
    hidden = set(_strings_in(meta.get("hidden")))
    states = [{k: v for k, v in state.items() if k not in hidden} for state in data["states"]]
    if loop is not None and loop < len(states) - 1:  # add the step that closes the cycle
        closing = as_dict(meta.get("closing")) or {"label": "back to the start of the cycle"}
        states.append({**states[loop], "#meta": closing})

    frames = read_frames({**data, "states": states})
    steps = []
    for number, frame in enumerate(frames[1:], 1):
        changes = tuple(compare_texts(frames[number - 1].values, frame.values))
        event = _read_event(number, frame, changes, states[number])
        steps.append(DrawnStep(frame.label, event, changes, frame.sent))

    why = _strings_in(meta.get("why"))
    return Diagram(
        title=str(meta.get("description") or name),
        wrong=bool(why),
        processes=_strings_in(meta.get("processes")),
        owners={k: v for k, v in as_dict(meta.get("owners")).items() if isinstance(v, str)},
        first=list(frames[0].values.items()) if frames else (),
        steps=mark_failure(steps) if why else steps,
        loop=loop,
        why=why,
    )


def _read_event(
    number: int, frame: Frame, changes: Sequence[StateChange], state: dict[str, Any]
) -> TraceEvent:
    """Reads the event of a step from the file's metadata, or guesses it if there is none."""
    try:
        event = msgspec.convert(as_dict(state.get("#meta")).get("event"), TraceEvent)
    except msgspec.ValidationError:
        keys = {change.path.partition("[")[2].partition("]")[0] for change in changes}
        return _guess_event(frame.label, keys - {""})
    lost = (x if x.at and 0 < x.at <= number else replace(x, at=None) for x in event.lost)
    event = replace(event, lost=tuple(lost))
    message = event.message
    # `at` is the step that sent the message, so only an earlier one can be right.
    if message and message.at is not None and not 0 < message.at < number:
        return replace(event, message=replace(message, at=None))
    return event


def _guess_event(label: str, changed_keys: set[str]) -> TraceEvent:
    """Guesses an event from its label, or from the map keys of the locations that it changes."""
    if match := RECEIVE_LABEL.fullmatch(label):
        actor, text, sender = match.groups()
        return TraceEvent(actor, "handler", split_call(text)[0], TakenMessage(text, sender, actor))
    if match := ACTION_LABEL.fullmatch(label):
        actor, label = match.groups()
    else:
        actor = next(iter(changed_keys)) if len(changed_keys) == 1 else None
    name, arguments = split_call(label)
    return TraceEvent(actor, "action", name, arguments=arguments)


def as_dict(value: Any) -> dict[str, Any]:
    """A JSON object from a file, or an empty one if the value has another type."""
    return value if isinstance(value, dict) else {}


def as_list(value: Any) -> list[Any]:
    """A JSON array from a file, or an empty one if the value has another type."""
    return value if isinstance(value, list) else []


def _strings_in(value: Any) -> list[str]:
    return [item for item in as_list(value) if isinstance(item, str)]
