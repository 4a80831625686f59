"""Records of `spectrace run` as behaviours.

Their lines contain everything that is drawn, so no spec is needed.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any

from spectrace.report.diagrams.diagram import Diagram, DrawnStep, TakenMessage, TraceEvent
from spectrace.report.display import StateChange

MAX_STEPS = 500  # only this many last steps are drawn
ENVELOPE_FIELDS = ("id", "to", "from", "message")  # fields of a message that are not its content


class RecordDiagramBuilder:
    """Reads lines of a record, and keeps the last steps and the values before them."""

    def __init__(self, most: int = MAX_STEPS) -> None:
        self.steps: deque[tuple[int, DrawnStep]] = deque()
        self.most = most
        self.count = 0
        self.first: dict[str, str] = {}  # the values before the steps that are kept
        self.now: dict[str, str] = {}
        # id → step, text, sender, receiver
        self.sent: dict[str, tuple[int, str, str | None, str | None]] = {}
        self.asked: dict[tuple[str, str], int] = {}  # client and number → step
        self.nodes: list[str] = []

    def line(self, d: dict[str, Any]) -> None:
        """Adds the step of a line."""
        if d.get("event") == "run":
            self.nodes += [n for n in _dict(d.get("nodes")) if n not in self.nodes]
            return
        self.count += 1
        step = self._drawn_step(d, str(d.get("event")), _name(d.get("node")))
        self.steps.append((self.count, step))
        if len(self.steps) > self.most:
            _, gone = self.steps.popleft()
            self.first |= {c.path: c.new for c in gone.changes}

    def _drawn_step(self, d: dict[str, Any], what: str, node: str | None) -> DrawnStep:
        match what:
            case "start" | "restart" | "resume":
                return DrawnStep(
                    f"{node} {what}s", TraceEvent(node, "action", what), self._changes(node, d)
                )
            case "crash":
                return DrawnStep(f"{node} crashes", TraceEvent(node, "crash", "crash"))
            case "lost" | "duplicated":
                m = self._taken_message(_name(d.get("id")), node)
                kind, verb = ("loss", "loses") if what == "lost" else ("duplication", "duplicates")
                return DrawnStep(
                    f"the network {verb} {m.text} to {node}", TraceEvent(None, kind, m.text, m)
                )
            case "partition":
                sides = " | ".join(
                    ", ".join(map(str, s)) for s in _list(d.get("sides")) if isinstance(s, list)
                )
                return DrawnStep(f"partition: {sides}", TraceEvent(None, "partition", "partition"))
            case "invoke" | "return":
                return self._client(d, what, node)
            case "step":
                return self._step(d, node)
        return DrawnStep(what, TraceEvent(node, "action", what))

    def _step(self, d: dict[str, Any], node: str | None) -> DrawnStep:
        received = _dict(d.get("received"))
        cause = d.get("cause")
        action = str(d.get("action"))
        sent = [(_message(m), _name(m.get("to"))) for m in map(_dict, _list(d.get("sent")))]
        for (text, to), m in zip(sent, map(_dict, _list(d.get("sent"))), strict=True):
            self.sent[str(m.get("id"))] = self.count, text, node, to
        given = [*_dict(d.get("params")).values()]
        label = f"{node}: {action}" + (f"({', '.join(map(format_json, given))})" if given else "")
        taken = None
        if received:
            taken = replace(
                self._taken_message(str(received.get("id")), node),
                text=_message(received),
                sender=_name(received.get("from")),
            )
            label = f"{node} receives {taken.text} from {taken.sender}"
        elif isinstance(cause, list) and len(cause) == 2:
            client, number = map(str, cause)
            taken = TakenMessage(action, client, node, self.asked.get((client, number)))
        event = TraceEvent(
            node, "handler" if taken else "action", action.removeprefix("on "), taken, tuple(sent)
        )
        return DrawnStep(
            label, event, self._changes(node, d), tuple(f"{text} to {to}" for text, to in sent)
        )

    def _taken_message(self, mid: str | None, node: str | None) -> TakenMessage:
        """The message with this id."""
        at, text, sender, to = self.sent.get(str(mid), (None, f"message {mid}", None, node))
        return TakenMessage(text, sender, node or to, at)

    def _client(self, d: dict[str, Any], what: str, node: str | None) -> DrawnStep:
        client = _name(d.get("client")) or node
        number = str(d.get("number"))
        if what == "invoke":
            self.asked[str(client), number] = self.count
            op = f"{d.get('op')}({', '.join(map(format_json, _list(d.get('args'))))})"
            return DrawnStep(f"{client} asks {op}", TraceEvent(client, "action", str(d.get("op"))))
        text = format_json(d.get("result"))
        taken = TakenMessage(text, node, client) if node != client else None
        return DrawnStep(f"{client} is answered {text}", TraceEvent(client, "handler", text, taken))

    def _changes(self, node: str | None, d: dict[str, Any]) -> tuple[StateChange, ...]:
        """The variables whose values in this line differ from their previous ones."""
        values = {f"{name}[{node}]": format_json(v) for name, v in _dict(d.get("state")).items()}
        found = tuple(
            StateChange(p, self.now.get(p, ""), v)
            for p, v in values.items()
            if self.now.get(p) != v
        )
        self.now |= values
        return found

    def behaviour(self, **fields: Any) -> Diagram:
        """The picture of the last steps, renumbered from 1."""
        before = self.count - len(self.steps)
        steps = [replace(m, event=_shifted(m.event, before)) for _, m in self.steps]
        if fields.get("wrong") and steps:
            steps[-1] = replace(steps[-1], wrong=True)
        begin = f"after {before:,} steps" if before else "before the run"
        return Diagram(
            processes=self.nodes, first=list(self.first.items()), steps=steps, begin=begin, **fields
        )


def _shifted(e: TraceEvent, before: int) -> TraceEvent:
    """The event with its message's sending step renumbered, since the first `before` steps are not
    drawn.
    """
    if e.message is None or e.message.at is None:
        return e
    at = e.message.at - before
    return replace(e, message=replace(e.message, at=at if at > 0 else None))


def diagram_from_record(lines: Iterable[dict[str, Any]], **fields: Any) -> Diagram:
    """The picture of a record.  fields: other fields of the Behaviour."""
    found = RecordDiagramBuilder()
    for d in lines:
        found.line(d)
    return found.behaviour(**fields)


def lines_until(lines: Iterable[Any], file: str, number: int) -> Iterator[dict[str, Any]]:
    """The data of the lines up to and including line `number` of `file`."""
    for line in lines:
        yield line.data
        if (line.file, line.number) == (file, number):
            return


def _message(m: dict[str, Any]) -> str:
    fields = [format_json(v) for k, v in m.items() if k not in ENVELOPE_FIELDS]
    return str(m.get("message")) + (f"({', '.join(fields)})" if fields else "")


def format_json(x: Any) -> str:
    """Plain JSON in the notation of specs."""
    match x:
        case None:
            return "none"
        case bool():
            return str(x).lower()
        case list():
            return "[" + ", ".join(map(format_json, x)) + "]"
        case dict():
            return "{" + ", ".join(f"{k}: {format_json(v)}" for k, v in x.items()) + "}"
    return str(x)


def _name(x: Any) -> str | None:
    return None if x is None else str(x)


def _dict(x: Any) -> dict[str, Any]:
    return x if isinstance(x, dict) else {}


def _list(x: Any) -> list[Any]:
    return x if isinstance(x, list) else []


__all__ = ["RecordDiagramBuilder", "diagram_from_record", "format_json", "lines_until"]
