"""A behaviour as a sequence diagram: a lane for each process, and the messages between them.

All formats draw this.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

import msgspec

from spectrace.core.typed.instance import Instance
from spectrace.engines.results import Trace
from spectrace.report.display import Display, StateChange, natural_sort_key
from spectrace.report.named_values import strip_names
from spectrace.report.trace.events import TakenMessage, TraceEvent, trace_events
from spectrace.report.trace.frames import Frame, read_frames
from spectrace.report.trace.states import loop_of

ALL_LANES = 8  # with more processes, only those that take part have lanes
# labels of steps
RECEIVES = re.compile(r"([\w .-]+) receives (.+?)(?: from ([\w .-]+))?")
ACTS = re.compile(r"([\w .-]+): (.+)")
REMOVED = "(gone)"  # the new value of a location that has disappeared


@dataclass(frozen=True)
class DrawnStep:
    """One step.  changes: the new values.

    wrong: this step, or the state after it, is the violation.
    """

    label: str
    event: TraceEvent
    changes: tuple[StateChange, ...] = ()
    sends: tuple[str, ...] = ()
    wrong: bool = False


@dataclass(frozen=True)
class Arrow:
    """A message.  start and end: the steps that send and receive it, None if there is none.  fate:
    "received", "lost", or "open": it is still in the network.
    """

    text: str
    sender: str | None
    receiver: str | None
    start: int | None
    end: int | None
    fate: str


@dataclass
class Diagram:
    """The content of a picture.

    title: the spec or file.  claim: the verdict in one line; facts: further lines about it.
    owners: the process, or kind of process, of each variable.  first: the initial values.  loop:
    the step after which the cycle starts.  why: the explanation of the violation.  wrong: the
    picture shows a violation.  begin: the label of the first state.
    """

    title: str
    claim: str = ""
    wrong: bool = False
    facts: Sequence[str] = ()
    processes: Sequence[str] = ()
    owners: dict[str, str] = field(default_factory=dict)
    first: Sequence[tuple[str, str]] = ()
    steps: Sequence[DrawnStep] = ()
    loop: int | None = None
    why: Sequence[str] = ()
    begin: str = "initially"
    lanes: list[str] = field(init=False)
    arrows: list[Arrow] = field(init=False)

    def __post_init__(self) -> None:
        self.arrows = list(_arrows([s.event for s in self.steps]))
        taking = {s.event.process for s in self.steps} | {
            x for a in self.arrows for x in (a.sender, a.receiver)
        }
        known = dict.fromkeys(
            [
                *self.processes,
                *(s.event.process for s in self.steps),
                *(a.sender for a in self.arrows),
            ]
        )
        known |= dict.fromkeys(a.receiver for a in self.arrows)
        self.lanes = [
            p for p in known if p is not None and (len(known) <= ALL_LANES or p in taking)
        ]
        if not self.processes:  # a trace file that does not list its processes
            self.lanes.sort(key=natural_sort_key)

    @property
    def idle(self) -> int:
        """The number of processes without a lane."""
        return sum(p not in self.lanes for p in self.processes)

    def owner(self, path: str) -> tuple[str, str]:
        """The lane of a state location ("" if none), and its name there: `x[RM1].y` is `x.y` of
        RM1.
        """
        name, bracket, rest = path.partition("[")
        kind = self.owners.get(name, "")
        known = dict.fromkeys([*self.processes, *self.lanes])
        if not bracket:
            return (kind, path) if kind in known else ("", path)
        keys = {lane.removeprefix(f"{kind} ") if kind else lane: lane for lane in known}
        # a name can contain brackets
        key = max((k for k in keys if rest.startswith(f"{k}]")), key=len, default=None)
        return ("", path) if key is None else (keys[key], name + rest[len(key) + 1 :])

    @property
    def ending(self) -> str | None:
        """How an endless behaviour goes on."""
        if self.loop is None:
            return None
        return (
            "then nothing more happens"
            if self.loop == len(self.steps)
            else f"and again from step {self.loop + 1}, for ever"
        )


def _arrows(steps: list[TraceEvent]) -> Iterable[Arrow]:
    taken = set()
    for n, e in enumerate(steps, 1):
        if (m := e.message) and e.kind != "duplication":
            taken.add((m.at, m.text))
            yield Arrow(
                m.text, m.sender, m.receiver, m.at, n, "lost" if e.kind == "loss" else "received"
            )
    for n, e in enumerate(steps, 1):
        for text, receiver in e.sent:
            if receiver and (n, text) not in taken:
                yield Arrow(text, e.process, receiver, n, None, "open")


def diagram_from_trace(instance: Instance, t: Trace, **fields: Any) -> Diagram:
    """The picture of a behaviour.  fields: other fields of the Behaviour."""
    t = strip_names(t)
    display = Display(instance)
    states = t.states
    steps = [
        DrawnStep(
            display.label(s, before),
            e,
            tuple(display.changes(before, s.state))
            if e.kind not in ("loss", "duplication")
            else (),
            tuple(display.sent(m) for m in s.sent) if e.sent else (),
        )
        for s, before, e in zip(t.steps, states, trace_events(instance, t), strict=False)
    ]
    return Diagram(
        processes=display.processes(),
        owners=display.owners(),
        first=display.cells(t.initial),
        steps=mark_failure(steps, fields),
        loop=t.loop,
        **fields,
    )


def mark_failure(steps: list[DrawnStep], fields: dict[str, Any]) -> list[DrawnStep]:
    """The steps, with the last one marked if the picture shows a violation."""
    return [*steps[:-1], replace(steps[-1], wrong=True)] if steps and fields.get("wrong") else steps


# ── files ──


def diagram_from_itf(data: dict[str, Any], name: str) -> Diagram:
    """The picture of an ITF object, also of those that other tools write.  Raises Mistake."""
    loop = loop_of(data)
    meta = _dict(data.get("#meta"))
    hidden = {*_texts(meta.get("hidden"))}
    states = [{k: v for k, v in s.items() if k not in hidden} for s in data["states"]]
    if loop is not None and loop < len(states) - 1:  # the step that closes the cycle
        closing = _dict(meta.get("closing")) or {"label": "back to where the cycle begins"}
        states.append({**states[loop], "#meta": closing})
    found = read_frames({**data, "states": states})
    steps = []
    before = found[0].values if found else {}
    for n, f in enumerate(found[1:], 1):
        changes = tuple(_changes(before, f.values))
        steps.append(DrawnStep(f.label, _event(n, f, changes, states[n]), changes, f.sent))
        before = f.values
    why = _texts(meta.get("why"))
    fields: dict[str, Any] = {
        "title": str(meta.get("description") or name),
        "wrong": bool(why),
        "why": why,
    }
    fields |= {
        "processes": _texts(meta.get("processes")),
        "loop": loop,
        "first": list(found[0].values.items()) if found else (),
    }
    owners = {k: v for k, v in _dict(meta.get("owners")).items() if isinstance(v, str)}
    return Diagram(owners=owners, steps=mark_failure(steps, fields), **fields)


def _changes(old: dict[str, str], new: dict[str, str]) -> Iterable[StateChange]:
    for path in dict.fromkeys([*old, *new]):
        if old.get(path) != new.get(path):
            yield StateChange(path, old.get(path, ""), new.get(path, REMOVED))


def _event(n: int, f: Frame, changes: Sequence[StateChange], state: dict[str, Any]) -> TraceEvent:
    """The event of step n from the file's metadata.

    Without that, it is guessed from the label or the changed variables.
    """
    try:
        event = msgspec.convert(_dict(state.get("#meta")).get("event"), TraceEvent)
    except msgspec.ValidationError:
        return _labelled(
            f.label, {c.path.partition("[")[2].partition("]")[0] for c in changes} - {""}
        )
    m = event.message
    return (
        event
        if m is None or m.at is None or 0 < m.at < n
        else replace(event, message=replace(m, at=None))
    )


def _labelled(label: str, keys: set[str]) -> TraceEvent:
    """Guesses an event from its label.  keys: the map keys of the locations that it changes."""
    if found := RECEIVES.fullmatch(label):
        who, text, sender = found.groups()
        return TraceEvent(who, "handler", text.partition("(")[0], TakenMessage(text, sender, who))
    if found := ACTS.fullmatch(label):
        return TraceEvent(found[1], "action", found[2])
    return TraceEvent(next(iter(keys)) if len(keys) == 1 else None, "action", label)


def _dict(x: Any) -> dict[str, Any]:
    return x if isinstance(x, dict) else {}


def _texts(x: Any) -> list[str]:
    return [t for t in x if isinstance(t, str)] if isinstance(x, list) else []


__all__ = [
    "Arrow",
    "Diagram",
    "DrawnStep",
    "TakenMessage",
    "TraceEvent",
    "diagram_from_itf",
    "diagram_from_trace",
]
