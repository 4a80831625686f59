"""Builds a sequence diagram from a record, the NDJSON log that `spectrace run` writes.

`validate` uses it to picture a run up to a rejected line. Each line becomes one drawn step, and the
ids of messages connect a receipt to the step that sent it. The spec is not needed, as the lines
name their actions, messages and changed variables.

The field `event` says what a line is. "run" is a header with the nodes, and no step. "step" is an
action of a node, with the message that it `received`, those that it `sent`, and its `state`.
"invoke" and "return" are a client's request and its reply. The others are starts and faults.

Records come from files and may be invalid, so any field may have any JSON type.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

from spectrace.core.interface.diagrams import (
    ENVELOPE_FIELDS,
    Diagram,
    DrawnStep,
    TakenMessage,
    TraceEvent,
    as_dict,
    as_list,
    mark_failure,
)
from spectrace.core.interface.spec import REFUSED, StateChange
from spectrace.logs.files.lines import Log
from spectrace.logs.files.records import is_record
from spectrace_impl.local_ends import CLOSED
from spectrace_impl.records.record import read_in_order

MAX_STEPS = 500  # of a longer record, only the end is drawn

RecordLine = dict[str, Any]


class RecordDiagramBuilder:
    """Reads the lines of a record, and keeps the last steps and the state before them."""

    def __init__(self) -> None:
        self.nodes: list[str] = []
        self.step_count = 0
        self.is_tcp = False
        self.steps: deque[DrawnStep] = deque()
        # Both have the text of each variable's value by a path such as `term[n1]`: before the steps
        # that are kept, and after the last one.
        self.first_values: dict[str, str] = {}
        self.current_values: dict[str, str] = {}
        # The messages sent so far, by id. `at` is the number of the sending step, counted from 1
        # over the whole record.
        self.messages: dict[str, TakenMessage] = {}
        # The number of the step that made each request, by client and request number.
        self.request_steps: dict[tuple[str, str], int] = {}

    def add_line(self, line: RecordLine) -> None:
        """Adds the step that a line describes."""
        if line.get("event") == "run":
            self.nodes += [node for node in as_dict(line.get("nodes")) if node not in self.nodes]
            self.is_tcp = line.get("network") == "tcp"
            return
        if "event" not in line and not self.step_count:  # a comment before the header
            return
        self.step_count += 1
        self.steps.append(self._read_step(line))
        if len(self.steps) > MAX_STEPS:
            dropped = self.steps.popleft()
            self.first_values |= {change.path: change.new for change in dropped.changes}

    def build(self, **fields: Any) -> Diagram:
        """Builds the diagram of the steps that were kept, numbered from 1.

        fields: further fields of the `Diagram`. If `wrong` is set, the last step is marked as the
        failure.
        """
        dropped = self.step_count - len(self.steps)
        steps = [
            step.renumber_senders(lambda at: at - dropped if at > dropped else None)
            for step in self.steps
        ]
        return Diagram(
            processes=self.nodes,
            first=list(self.first_values.items()),
            steps=mark_failure(steps) if fields.get("wrong") else steps,
            begin=f"after step {dropped:,}" if dropped else "before the run",
            **fields,
        )

    def _read_step(self, line: RecordLine) -> DrawnStep:
        event = str(line.get("event"))
        node = _optional_str(line.get("node"))
        match event:
            case "start" | "restart" | "resume":
                changes = self._update_state(node, line)
                return DrawnStep(
                    f"{node} {event}s", TraceEvent(node, "action", event), changes=changes
                )
            case "crash":
                return DrawnStep(f"{node} crashes", TraceEvent(node, "crash", "crash"))
            case "disconnect":
                ends = node, _optional_str(line.get("peer"))
                lost = tuple(self._find_message(x, None) for x in as_list(line.get("lost")))
                label = f"the network breaks connection {line.get('connection')}"
                texts = tuple(message.text for message in lost)
                drawn = TraceEvent(None, event, event, lost=lost, ends=ends)
                return DrawnStep(f"{label} between {ends[0]} and {ends[1]}", drawn, lost=texts)
            case "listen":
                label = f"{node} listens for {line.get('peer')} again"
                return DrawnStep(label, TraceEvent(node, "action", event))
            case "lost":
                return self._read_network_fault(line, node, "loss", "loses")
            case "duplicated":
                return self._read_network_fault(line, node, "duplication", "duplicates")
            case "partition":
                sides = [side for side in as_list(line.get("sides")) if isinstance(side, list)]
                text = " | ".join(", ".join(map(str, side)) for side in sides)
                return DrawnStep(f"partition: {text}", TraceEvent(None, "partition", "partition"))
            case "invoke" | "return":
                return self._read_client_step(line, node)
            case "step":
                return self._read_node_step(line, node)
        return DrawnStep(event, TraceEvent(node, "action", event))

    def _read_network_fault(
        self, line: RecordLine, node: str | None, kind: str, verb: str
    ) -> DrawnStep:
        message = self._find_message(line.get("id"), node)
        label = f"the network {verb} {message.text} to {node}"
        return DrawnStep(label, TraceEvent(None, kind, message.text, message))

    def _read_node_step(self, line: RecordLine, node: str | None) -> DrawnStep:
        sent = []
        for message in map(as_dict, as_list(line.get("sent"))):
            text = _format_message(message, self.is_tcp)
            receiver = _optional_str(message.get("to"))
            sent.append((text, receiver))
            message_id = str(message.get("id"))
            self.messages[message_id] = TakenMessage(text, node, receiver, self.step_count)

        action = str(line.get("action"))
        arguments = _format_arguments(as_dict(line.get("params")).values())
        label = f"{node}: {action}{arguments}"
        if peer := line.get("peer"):
            number = as_dict(line.get("params")).get("connection")
            label = f"{node} learns that connection {number} to {peer} is broken"
            label = f"{node} learns that {peer} is down" if number == REFUSED else label
            action, arguments = "disconnect", f"({peer})"
        taken = None
        cause = line.get("cause")
        if received := as_dict(line.get("received")):
            taken = replace(
                self._find_message(received.get("id"), node),
                text=_format_message(received, self.is_tcp),
                sender=_optional_str(received.get("from")),
            )
            label = f"{node} receives {taken.text} from {taken.sender}"
            arguments = ""  # the diagram shows those of the message
        elif isinstance(cause, list) and len(cause) == 2:
            # The cause [client, number] is a request, which is drawn as a message from that client.
            client, number = map(str, cause)
            taken = TakenMessage(action, client, node, self.request_steps.get((client, number)))

        kind = "handler" if taken else "action"
        event = TraceEvent(node, kind, action.removeprefix("on "), taken, tuple(sent), arguments)
        changes = self._update_state(node, line)
        closes = tuple(_list_closed(line))
        return DrawnStep(label, event, sent=tuple(sent), closes=closes, changes=changes)

    def _read_client_step(self, line: RecordLine, node: str | None) -> DrawnStep:
        client = _optional_str(line.get("client")) or node
        if line.get("event") == "invoke":
            self.request_steps[str(client), str(line.get("number"))] = self.step_count
            operation = str(line.get("op"))
            arguments = _format_arguments(as_list(line.get("args"))) or "()"
            event = TraceEvent(client, "action", operation, arguments=arguments)
            return DrawnStep(f"{client} requests {operation}{arguments}", event)
        result = format_json(line.get("result"))
        reply = TakenMessage(result, node, client) if node != client else None
        event = TraceEvent(client, "handler", "reply", reply, arguments=f"({result})")
        return DrawnStep(f"{client} gets the reply {result}", event)

    def _find_message(self, message_id: object, receiver: str | None) -> TakenMessage:
        message = self.messages.get(str(message_id)) or TakenMessage(f"message {message_id}")
        return replace(message, receiver=receiver or message.receiver)

    def _update_state(self, node: str | None, line: RecordLine) -> tuple[StateChange, ...]:
        """Takes over the state that a line gives for a node, and returns what changed."""
        changes = []
        for variable, value in as_dict(line.get("state")).items():
            if " " in variable:  # the runtime's own, as no name in a spec has a space
                continue
            path = f"{variable}[{node}]"
            text = format_json(value)
            if self.current_values.get(path) != text:
                changes.append(StateChange(path, self.current_values.get(path, ""), text))
                self.current_values[path] = text
        return tuple(changes)


def _list_closed(line: RecordLine) -> Iterator[str]:
    """Describes the connections that a step closes."""
    for variable, row in as_dict(line.get("state")).items():
        if variable.startswith(f"{CLOSED} ") and variable.count(" ") == 2:
            _, process, kind = variable.split(" ")
            row = as_dict(row)
            # The row of a single process is nested in an entry with its name.
            for peer, numbers in (as_dict(row.get(process)) or row).items():
                name = f"{kind} {peer}" if peer.isdecimal() else peer
                yield from (f"connection {number} to {name}" for number in as_list(numbers))


def diagram_from_record(lines: Iterable[RecordLine], **fields: Any) -> Diagram:
    """Builds the diagram of a record. `fields` are further fields of the `Diagram`."""
    builder = RecordDiagramBuilder()
    for line in lines:
        builder.add_line(line)
    return builder.build(**fields)


def lines_until(lines: Iterable[Any], file: str, number: int) -> Iterator[RecordLine]:
    """Yields the data of log lines, up to and including line `number` of `file`."""
    for line in lines:
        yield line.data
        if (line.file, line.number) == (file, number):
            return


def _format_message(message: dict[str, Any], is_tcp: bool) -> str:
    payload = [value for name, value in message.items() if name not in ENVELOPE_FIELDS]
    payload = payload[:-1] if is_tcp else payload  # without the number of its connection
    return str(message.get("message")) + _format_arguments(payload)


def _format_arguments(values: Iterable[Any]) -> str:
    texts = [format_json(value) for value in values]
    return f"({', '.join(texts)})" if texts else ""


def format_json(value: Any) -> str:
    """Formats plain JSON in the notation of specs."""
    match value:
        case None:
            return "none"
        case bool():
            return str(value).lower()
        case list():
            return "[" + ", ".join(map(format_json, value)) + "]"
        case dict():
            return "{" + ", ".join(f"{k}: {format_json(v)}" for k, v in value.items()) + "}"
    return str(value)


def _optional_str(value: Any) -> str | None:
    return None if value is None else str(value)


def draw_record(path: Path) -> Diagram | None:
    """The run in a record of `spectrace run`; None if the file is something else."""
    log = Log(str(path))
    if not is_record(log):
        return None
    header, events = read_in_order([log])
    return diagram_from_record(
        (e.lines[0].data for e in events), title=f"{header.data['spec']}, {path.name}"
    )
