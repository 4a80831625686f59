"""The content of a sequence diagram: a lane for each actor, the steps, and the messages.

Every output format (HTML, SVG, Mermaid, PlantUML) renders a `Diagram`. It is built from the trace
of an instance, or from a trace file in ITF, a JSON format that other tools write too. Where such a
file does not say who takes a step, that is guessed from its label and its changes.

A *location* is a part of the state that is shown by itself, such as `log[N1].term`. The event of
a step says who takes it, and which messages it receives and sends. Steps are numbered from 1.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import groupby
from typing import Any

import msgspec

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.engines.results import Trace
from spectrace.core.report.changes import (
    STUTTERING,
    Effect,
    StateChange,
    StepDescription,
    compare_texts,
)
from spectrace.core.report.display import IN_NETWORK, Display, natural_sort_key
from spectrace.core.report.named_values import strip_names
from spectrace.core.report.text.traces import describe_steps
from spectrace.core.report.trace.actors import Actors
from spectrace.core.report.trace.events import (
    TakenMessage,
    TraceEvent,
    split_call,
    trace_events,
)
from spectrace.core.report.trace.frames import describe_frames, read_frames
from spectrace.core.report.trace.states import loop_of
from spectrace.core.report.units import format_count
from spectrace.core.report.watch import WatchedExpressions
from spectrace.core.spec.typed.instance import Instance

MAX_IDLE_LANES = 8  # with more actors than this, only those that take part get a lane
GAP = TraceEvent(None, "gap", "")  # stands for steps that are not drawn

# The labels of steps in ITF files that have no event metadata, such as "N2 receives Vote(1) from
# N1" and "N1: Timeout".
RECEIVE_LABEL = re.compile(r"([\w .-]+) receives (.+?)(?: from ([\w .-]+))?")
ACTION_LABEL = re.compile(r"([\w .-]+): (.+)")


@dataclass(frozen=True)
class DrawnStep(StepDescription):
    """One step of a diagram."""

    event: TraceEvent
    wrong: bool = False
    """Whether this step, or the state after it, is the failure."""
    is_blamed: bool = False
    """Whether the report names it as a cause of the failure."""
    updates: Sequence[StateChange] | None = None
    """How the locations of `Diagram.first` change, if `changes` does not tell that."""

    def list_effects(self, is_brief: bool = False) -> Iterator[Effect]:
        for message in self.event.inferred:
            sender = f" from {message.sender}, sent in step {message.at}"
            yield Effect([("d", "receives "), ("m", message.text), ("d", sender)])
        yield from super().list_effects(is_brief)

    def renumber_senders(self, renumber: Callable[[int], int | None]) -> DrawnStep:
        """Changes the numbers of the steps that sent its messages. None: it is not drawn."""

        def move(message: TakenMessage) -> TakenMessage:
            return replace(message, at=message.at and renumber(message.at))

        event = self.event
        lost, inferred = tuple(map(move, event.lost)), tuple(map(move, event.inferred))
        message = event.message and move(event.message)
        return replace(self, event=replace(event, message=message, lost=lost, inferred=inferred))

    def list_updates(self) -> Sequence[StateChange]:
        return [*(self.changes if self.updates is None else self.updates), *self.watched]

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
    focus: Collection[str] = ()
    """The variables and messages that the violated property reads."""
    marked: Collection[str] = ()
    """The variables that get a star in the first state."""
    is_alarming: bool = False
    """Whether the verdict is no pass, even if the steps show no failure."""
    others: Sequence[Sequence[str]] = ()
    """Further violations, each as a headline and the lines of its trace and its reason."""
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

    def find_variable(self, path: str) -> str:
        """The variable of a location. The name of an imported one has a dot, like a field."""
        if not re.fullmatch(r"[\w.]+(?s:\[.*\][\w.]*)?", path):  # such as a watched expression
            return path
        head = path.partition("[")[0]
        known = (x for x in (*self.focus, *self.owners) if f"{head}.".startswith(f"{x}."))
        return next(known, head.partition(".")[0])

    def list_locations(self) -> list[str]:
        """All locations that have a value in some state."""
        changed = (change.path for step in self.steps for change in step.list_updates())
        return list(dict.fromkeys([*(path for path, _ in self.first), *changed]))

    def mark(self, path: str) -> str:
        return "* " if self.find_variable(path) in self.marked else ""

    def mark_steps(self, numbers: Collection[int]) -> None:
        """Marks these steps as failures."""
        numbered = enumerate(self.steps, 1)
        self.steps = [replace(x, wrong=True) if n in numbers else x for n, x in numbered]

    @property
    def ending(self) -> str | None:
        """How a lasso continues after its last step."""
        if self.loop is None:
            return None
        if self.loop == len(self.steps):
            return STUTTERING
        return f"back to step {self.loop + 1}, forever"

    def fold_lanes(self) -> Diagram:
        """Keeps only the lanes of the blamed steps and their senders, if there are many.

        Each run of other steps becomes one, which lists them.
        """
        causes = [step.event for step in self.steps if step.wrong or step.is_blamed]
        kept = {event.process for event in causes} - {None}
        if len(self.lanes) <= MAX_IDLE_LANES or not kept:
            return self
        kept |= {x.sender for x in self.arrows if x.receiver in kept} | {None}
        steps: list[DrawnStep] = []
        numbers: dict[int, int] = {}  # the new number of each step that is kept
        numbered = enumerate(self.steps, 1)
        for is_kept, group in groupby(numbered, lambda pair: pair[1].event.process in kept):
            run = dict(group)
            for number, step in run.items() if is_kept else ():
                numbers[number] = len(steps) + 1
                event = replace(step.event, sent=tuple(x for x in step.event.sent if x[1] in kept))
                steps.append(replace(step, event=event).renumber_senders(numbers.get))
            if not is_kept:
                label = f"{format_count(len(run), 'step')} in other lanes"
                updates = [change for step in run.values() for change in step.list_updates()]
                notes = tuple(step.label for step in run.values())
                steps.append(DrawnStep(label, GAP, updates=updates, notes=notes))
        return replace(self, steps=steps)

    def prepend(self, older: Sequence[DrawnStep]) -> Diagram:
        """Adds steps from before the first state, whose own states are not known, and a gap."""
        updates = [StateChange(path, "", value) for path, value in self.first]
        older = [*older, DrawnStep(f"… {self.begin}", GAP, updates=updates)]
        later = [step.renumber_senders(lambda at: at + len(older)) for step in self.steps]
        begin = "earlier steps, without their states"
        return replace(self, begin=begin, first=(), steps=[*older, *later])

    def summarise_first(self) -> Iterator[tuple[str, str]]:
        """The first state. Equal entries of a map are one location: `phase[…]`."""
        groups: dict[str, list[tuple[str, str]]] = {}
        for path, value in self.first:
            groups.setdefault(path.partition("[")[0], []).append((path, value))
        for variable, locations in groups.items():
            if len(locations) > 1 and len({value for _, value in locations}) == 1:
                locations = [(f"{variable}[…]", locations[0][1])]
            yield from ((self.mark(path) + path, value) for path, value in locations)


def _find_arrows(events: list[TraceEvent]) -> Iterator[Arrow]:
    """Yields the messages that are received or lost, and then those still in the network."""
    taken = set()  # the number of the sending step and the text, for each message with an arrow
    for number, event in enumerate(events, 1):
        message = event.message
        if message and event.kind != "duplication":
            taken.add((message.at, message.text))
            fate = "lost" if event.kind == "loss" else "received"
            yield Arrow(message.text, message.sender, message.receiver, message.at, number, fate)
        for fate, messages in (("received", event.inferred), ("lost", event.lost)):
            for x in messages:
                taken.add((x.at, x.text))
                yield Arrow(x.text, x.sender, x.receiver, x.at, number, fate)
    for number, event in enumerate(events, 1):
        for text, receiver in event.sent:
            if receiver and (number, text) not in taken:
                yield Arrow(text, event.process, receiver, number, None, "open")


def diagram_from_trace(
    instance: Instance, trace: Trace, watched: WatchedExpressions | None = None, **fields: Any
) -> Diagram:
    """Builds the diagram of a trace. `fields` are further fields of the `Diagram`."""
    trace = strip_names(trace)
    display = Display(instance)
    actors = Actors(display)
    # The network joins the state once it changes. The trace of a cluster may lack it.
    has_network = instance.messages and trace.initial.keys() >= instance.vars.keys()
    network = [{IN_NETWORK: display.network(x)} if has_network else {} for x in trace.states]
    steps = []
    described = zip(describe_steps(display, trace, watched), trace_events(instance, trace))
    for number, (step, event) in enumerate(described):
        updates = [*step.changes, *compare_texts(*network[number : number + 2])]
        steps.append(DrawnStep(**vars(step), event=event, updates=updates))
    first = display.cells(trace.initial)
    first += watched.values(trace.initial) if watched else []
    first += display.hidden(trace.initial) if "marked" in fields else []  # the state is not initial
    return Diagram(
        processes=actors.names(),
        owners=actors.owners(),
        first=first,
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
    states = list(data["states"])
    if loop is not None and loop < len(states) - 1:  # add the step that closes the cycle
        closing = as_dict(meta.get("closing")) or {"label": "back to the start of the cycle"}
        states.append({**states[loop], "#meta": closing})

    frames = read_frames({**data, "states": states})
    steps = []
    for number, step in enumerate(describe_frames(frames)[1:], 1):
        event = _read_event(number, step, states[number])
        updates = compare_texts(frames[number - 1].values, frames[number].values)
        steps.append(DrawnStep(**vars(step), event=event, updates=updates))

    why = _read_why(data)
    diagram = Diagram(
        title=str(meta.get("description") or name),
        wrong=bool(why),
        processes=_strings_in(meta.get("processes")),
        owners={k: v for k, v in as_dict(meta.get("owners")).items() if isinstance(v, str)},
        first=list(frames[0].values.items()) if frames else (),
        steps=mark_failure(steps) if why else steps,
        loop=loop,
        why=list_stored_failures(data),
    )
    diagram.mark_steps({number for number, state in enumerate(states) if _read_why(state)})
    return diagram


def list_stored_failures(data: dict[str, Any]) -> list[str]:
    """The lines about the failure at the end of an ITF object, and those in earlier states."""
    return [line for part in (data, *data["states"]) for line in _read_why(part)]


def _read_why(part: dict[str, Any]) -> list[str]:
    return _strings_in(as_dict(part.get("#meta")).get("why"))


def _read_event(number: int, step: StepDescription, state: dict[str, Any]) -> TraceEvent:
    """Reads the event of a step from the file's metadata, or guesses it if there is none."""
    try:
        event = msgspec.convert(as_dict(state.get("#meta")).get("event"), TraceEvent)
    except msgspec.ValidationError:
        keys = {change.path.partition("[")[2].partition("]")[0] for change in step.changes}
        return _guess_event(step.label, keys - {""})
    lost = (x if x.at and 0 < x.at <= number else replace(x, at=None) for x in event.lost)
    inferred = (x for x in event.inferred if x.at and 0 < x.at < number)
    event = replace(event, lost=tuple(lost), inferred=tuple(inferred))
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
