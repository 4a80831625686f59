"""Checks a record of `spectrace run` line by line against the spec, for `spectrace validate`.

A *record* is the NDJSON log of a simulated or real cluster (../runtime/records/record.py shows its
format). A line gives a step's action, parameters and choices, so no search is needed.

The first line (`"event": "run"`) has the text of the spec and the sizes. For each step, the
`Follower`, which has the global state of the spec, takes the same step and checks the properties.
Everything in the line must agree with it:

- The step is enabled.
- The received message was sent to this node with these fields. Over a reliable network, it was not
  received before, unless a fault of the instance has duplicated it.
- The spec sends exactly these messages, changes these variables to these values, and persists the
  durable ones.
- The vector clock advances by one.
- A restarted node has its durable variables.

The base class in checks.py makes these comparisons. The other lines are faults, and the requests
and replies of clients. Clients use either the built-in key-value store (`Replay.clients`), or the
spec's *own requests*, which its settings file declares (`Replay.own_requests`).

A record may begin in the middle of a run. Each node then begins with a `resume` line that gives its
state, and `Replay.earlier` tracks the messages from the missing part (partial.py).

A message has the id NODE.START.NUMBER: its sender, a number for the start or restart of that node,
and a serial number. A "set" network may deliver a message any number of times, while "bag" and
"fifo" networks are the reliable ones. *Fault* has two senses: a failure that the instance allows,
such as a lost message, and a *spec fault* (`is_fault`), which is an evaluation error in the spec.
The first argument of `LineRejected` is the category of the mismatch.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator
from copy import copy
from dataclasses import replace
from typing import Any

from spectrace.core.interface.diagrams import field_key
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import (
    CompiledAction,
    Display,
    DomainTooLarge,
    EvaluationError,
    EvaluationScope,
    Explainer,
    Model,
    NetworkKind,
    Rec,
    State,
    Value,
    ir,
    obstacle,
    run,
)
from spectrace.histories.objects.transactions import from_store_operation
from spectrace.logs.compiled.valuations import fault_text
from spectrace.logs.events.event import LogEvent
from spectrace.logs.files.lines import LogLine
from spectrace.logs.files.records import is_header
from spectrace_impl.records.checks import LineChecks, LineRejected, RecordedNode, same
from spectrace_impl.records.clients import ClientMismatch
from spectrace_impl.records.clocks import Clocks
from spectrace_impl.records.connection_lines import check_line, list_events, read_field
from spectrace_impl.records.connections import Connections, ForbiddenStep
from spectrace_impl.records.faults import FAULT_OF_EVENT, change_channel, find_fault, read_budgets
from spectrace_impl.records.follower import Follower, NotEnabled, PropertyFinding
from spectrace_impl.records.header import clients_of, instance_of, nodes_of, requests_of
from spectrace_impl.records.partial import EarlierMessages, without_history, without_network
from spectrace_impl.records.requests import RecordedRequests
from spectrace_impl.records.sent_messages import SentMessage, SentMessages
from spectrace_impl.records.values import READ_ERRORS, JsonDecoder
from spectrace_impl.records.versions import may_lack_last_steps
from spectrace_impl.requests.history import LINEARIZABLE
from spectrace_impl.requests.pending import name_values

# The fields of events that are not steps of a node, besides `n`, `at` and `event`.
ENVIRONMENT_EVENTS = {
    "crash": {"node"},
    "lost": {"node", "id"},
    "duplicated": {"node", "id"},
    "partition": {"sides"},
    "heal": set[str](),
    "failure": {"property", "reason"},
    "invoke": {"node", "client", "number", "op", "args"},
    "return": {"node", "client", "number", "result", "status"},
    "resume": {"node", "state", "clock", "sent"},
}
OPTIONAL = {"property", "client", "result", "status", "node"}  # those that a line may lack


class Replay(LineChecks):
    """Checks the lines of a record one by one: call `line` for each, and then `finish`.

    `LineChecks` describes the attributes that the two classes share. A rejected line may leave the
    state half updated.

    `spectrace mutate` copies and compares replays, so any new mutable attribute belongs in `copy`,
    and in `position` if it decides how later lines are checked.
    """

    def __init__(self, model: Model, header: LogLine) -> None:
        data = header.data
        self.instance = instance_of(model, header)
        # A simulation begins at time 0, and a real node writes the time of day.
        self.simulated = data.get("at") == 0
        is_tcp = self.instance.network == NetworkKind.TCP
        try:
            self.earlier = EarlierMessages() if data.get("part") else None
            # properties that depend on what happened before the record
            self.unknown: list[str] = []
            if self.earlier:
                self.instance, self.unknown = without_history(self.instance)
            elif is_tcp and not self.simulated:  # no node sees when a break loses a message
                self.instance, self.unknown = without_network(self.instance)
            self.plain_reader = JsonDecoder(self.instance)
            self.nodes = nodes_of(header, self.plain_reader)
            nodes = {name: (x.process, x.identity) for name, x in self.nodes.items()}
            connections = Connections(self.instance, nodes, self.simulated) if is_tcp else None
            self.follower = Follower(self.instance, len(nodes), connections=connections)
            self.follower.check_every_step()
        except DomainTooLarge as why:
            raise UsageError(f"{self.instance.model.place(why.node)}: {why}") from None
        self.display = Display(self.instance)
        self.connection_events = list_events(self.simulated) if is_tcp else {}
        # (process, name of an action) → the actions of that name; a message can have several
        # handlers.
        self.steps: dict[tuple[str | None, str], list[CompiledAction]] = {}
        self._index_steps()
        handlers: dict[str, set[str | None]] = {}
        for action in self.instance.actions:
            if action.receive:
                handlers.setdefault(action.receive.message, set()).add(action.process)
        self.contents = {
            m.name: [(field_key(n), self.plain_reader.reader(t)) for n, t in m.payload.fields]
            for m in self.instance.messages.values()
        }
        self.handlers_of = {
            m: [(n.name, n.party) for n in self.nodes.values() if n.process in ps]
            for m, ps in handlers.items()
        }
        self.sent = SentMessages(self.nodes)
        self.channels: dict[tuple[str, str], list[str]] = {}  # fifo: ids in flight, in order
        self.redelivers = self.instance.network == "set"
        # fault of the instance → how often it may still happen
        self.budgets = read_budgets(self.instance)
        self.numbers: dict[str, int] = {}  # file → the number `n` of its last line
        self.clients = clients_of(header, self.plain_reader)
        # The name of the action that takes the commands of the built-in store, if there is one.
        self.requests: str | None = data.get("clients")
        self.own_requests = requests_of(header, self.instance, self.nodes)
        # corrects the times of real nodes, for the check of linearizability
        self.clocks = Clocks()
        self.chosen: list[tuple[str, Value]] = []  # the `choose` values of the last step, by name
        # node → (start, number) of its last message
        self.last_sent: dict[str, tuple[int, int]] = {}
        self.may_lack_steps = may_lack_last_steps(data) and not (self.simulated or is_tcp)
        # (file, node) → the time of its last line. In a simulation, the node is None.
        self.times: dict[tuple[str, Any], float] = {}
        self.counts: Counter[str] = Counter()
        # node → its own clock at each step after which lines are missing (pieces.py)
        self.gaps: dict[str, list[int]] = data.get("gaps", {})
        self.unchecked_steps = 0  # taken while the state of some node was unknown

    def copy(self) -> Replay:
        other = copy(self)
        other.follower = self.follower.copy()
        other.nodes = {n: replace(x) for n, x in self.nodes.items()}
        other.sent = self.sent.copy()
        other.numbers = dict(self.numbers)
        other.times = dict(self.times)
        other.counts = self.counts.copy()
        other.clients = self.clients.copy()
        other.own_requests = self.own_requests and self.own_requests.copy()
        other.clocks = self.clocks.copy()
        other.last_sent = dict(self.last_sent)
        other.earlier = self.earlier.copy() if self.earlier else None
        other.channels = {k: list(v) for k, v in self.channels.items()}
        return other

    def position(self) -> Any:
        """The state that decides how further lines are checked, for comparing copies."""
        return (
            self.nodes,
            self.numbers,
            self.times,
            self.clients.position(),
            self.own_requests and self.own_requests.position(),
            self.last_sent,
            self.earlier,
            self.channels,
            self.follower.connections and self.follower.connections.position(),
            self.sent,
            self.sent.duplicates,
            self.budgets,
            self.follower.state,
            self.follower.log.all,
        )

    # ── lines ──

    def line(self, e: LogEvent) -> None:
        """Checks one line. Raises LineRejected, or UsageError if it does not belong to a record."""
        try:
            self._check_line(e)
        except ForbiddenStep as why:
            raise LineRejected("message", str(why)) from None
        except ClientMismatch as why:
            raise LineRejected("client", str(why)) from None
        except EvaluationError as fault:  # in the spec's `decided()`, or in the settings
            raise LineRejected("client", fault.text, is_fault=True) from None

    def _check_line(self, e: LogEvent) -> None:
        line = e.lines[0]
        data = line.data
        if is_header(line):
            return
        if e.clock_error:
            raise LineRejected("order", e.clock_error)
        if (node := data.get("node")) is not None and type(node) is not str:
            raise LineRejected("behaviour", "`node` should be a name")
        self._check_number(line)
        self._check_time(line)
        try:
            # `values` gives the data of long identities, which lines mention only by a digest.
            self.plain_reader.define(data.get("values", {}))
        except READ_ERRORS:
            raise LineRejected("state", "`values` has data that does not match its name") from None
        event = str(data.get("event"))
        if (fields := self.connection_events.get(event, ENVIRONMENT_EVENTS.get(event))) is not None:
            self._check_fields(data, event, fields)
        if event == "resume":
            self._resume(data, self._find_node(data.get("node")))
        match event:
            case _ if event in self.connection_events:
                self._check_finding(check_line(self, data, self._find_node(data.get("node"))))
            case "run":
                return
            case "step" | "start" | "restart":
                self._step(data, self._find_node(data.get("node")))
            case "crash":
                # The node may be down already: a crash during start-up has no start line before it.
                self._find_node(data.get("node")).running = False
            case "lost" | "duplicated":
                message = self._message(data.get("id"))
                if message.target != data.get("node"):
                    raise LineRejected(
                        "message",
                        f"{data['id']} was sent to {message.target}, not to {data.get('node')}",
                    )
                # A set network may lose and duplicate at will, so nothing changes there.
                if not self.redelivers:
                    self._take_fault(event, data["id"], message)
            # The run has ended with an error that no step shows: a spec fault, or a broken
            # guarantee of locks. Only the latter names a property.
            case "failure":
                name = None if data.get("property") is None else str(data["property"])
                reason = f"the run has ended here: {data['reason']}"
                raise LineRejected("property", reason, property=name, is_fault=name is None)
            case "partition":
                self._check_sides(data["sides"])
            case "invoke" | "return":
                self._client(data, event)
            case _ if event not in ENVIRONMENT_EVENTS:
                raise LineRejected("behaviour", f"unknown event `{event}`")
        if self.gaps and "clock" in data:
            self._enter_gap(self._find_node(node))
        self.counts["no answer" if event == "return" and "status" in data else event] += 1

    def _enter_gap(self, node: RecordedNode) -> None:
        """If lines of a node are missing from here on, it counts as absent until it restarts."""
        if self.earlier and node.clock.get(node.name) in self.gaps.get(node.name, ()):
            self.follower.started.discard(node.name)
            self.earlier.begins.pop(node.name, None)

    def _take_fault(self, event: str, message_id: str, message: SentMessage) -> None:
        """Applies a loss or duplication in a bag or fifo network, which the instance must allow."""
        fault = find_fault(self.budgets, event, message.message)
        if fault is None:
            verb = "lose" if event == "lost" else "duplicate"
            raise LineRejected(
                "message",
                f"a {self.instance.network} network does not {verb} messages, "
                f"except within the budget of a `fault {FAULT_OF_EVENT[event]}`",
            )
        self.budgets = self.budgets | {fault: self.budgets[fault] - 1}  # copies share the old one
        if event == "lost":
            self.sent.remove(message_id)
        else:
            self.sent.duplicates[message_id] += 1
        channel = self.channels.get((message.source, message.target), [])
        position = change_channel(channel, event, message_id)
        self._check_finding(self.follower.take_fault(event, self._full_message(message), position))

    def _resume(self, data: dict[str, Any], node: RecordedNode) -> None:
        """Handles a `resume` line, and takes the node's variables as it gives them."""
        follower = self.follower
        is_next_piece = node.name in follower.started and data["n"] == 2
        if not is_next_piece and (self.earlier is None or node.name in follower.started):
            raise LineRejected(
                "behaviour",
                f"{node.name} cannot resume here, as its earlier steps belong to this record",
            )
        own = follower.own(node.process, node.identity)
        match data:
            case {
                "state": dict(state),
                "sent": [int(start), int(number)],
                "clock": dict(clock),
            } if state.keys() <= own.keys():
                logged = {n: self._variable(n, x, {}) for n, x in state.items()}
            case _:
                raise LineRejected(
                    "state",
                    f"`resume` should give {node.name}'s variables, its clock and its last message",
                )
        if any(type(k) is not int for k in clock.values()):
            raise LineRejected("order", "the vector clock should have a number for each node")
        if missing := [v for v in own if self.instance.vars[v].durable and v not in logged]:
            raise LineRejected("state", f"`{missing[0]}` is missing")
        if is_next_piece:
            if clock != node.clock or not all(same(own[v], x) for v, x in logged.items()):
                raise LineRejected(
                    "state", f"the previous file ends in another state of {node.name}"
                )
            return
        assert self.earlier
        if not self.earlier.begin(node.name, (start, number)):
            raise LineRejected(
                "message", f"a message that {node.name} sends later was received before"
            )
        self.last_sent[node.name] = (start, number)
        node.clock = clock
        node.running = True
        self.sent.skip(node.name, start, number)
        # The node may have received these messages before its record begins.
        self.earlier.handled.update(self._in_flight_to(node))
        finding = follower.start(node.name, node.identity, {**own, **logged})
        self.clients.advance(node.process, follower.own(node.process, node.identity))
        self._check_finding(finding)

    def _in_flight_to(self, node: RecordedNode) -> Iterator[str]:
        if connections := self.follower.connections:
            yield from connections.list_under_way(node.name)
        for (_, receiver), channel in self.channels.items():
            if receiver == node.name:
                yield from channel

    def _check_fields(self, data: dict[str, Any], event: str, fields: set[str]) -> None:
        """Checks that the line has the fields of this event, and no others."""
        present = data.keys() - {"n", "at", "event", "values"}
        if unknown := sorted(present - fields):
            raise LineRejected("behaviour", f"unknown field `{unknown[0]}` in `{event}`")
        if missing := sorted(fields - present - OPTIONAL):
            raise LineRejected("behaviour", f"the field `{missing[0]}` of `{event}` is missing")

    def _check_sides(self, sides: Any) -> None:
        """Checks that each node is on one side."""
        are_lists = isinstance(sides, list) and all(isinstance(side, list) for side in sides)
        if not are_lists or sorted(str(x) for side in sides for x in side) != sorted(self.nodes):
            raise LineRejected(
                "behaviour",
                f"each node must be on one side of the partition: {', '.join(self.nodes)}",
            )

    def _client(self, data: dict[str, Any], event: str) -> None:
        """Checks a line in which a client sends a request or gets a response."""
        if str(data.get("client") or data.get("node")) in self.nodes:
            raise LineRejected(
                "behaviour", f"{data.get('client') or data.get('node')} is a node, not a client"
            )
        if self.own_requests:
            self._serve(self.own_requests, data, self._find_node(data.get("node")))
            return
        if "status" in data:
            raise LineRejected("client", "a reply of the store has no `status`")
        must_be_valid = self.simulated and self.clients.process and event == "invoke"
        if must_be_valid and not from_store_operation(data["op"], data["args"]):
            # a real node accepts any request, and answers unknown ones with None
            raise LineRejected(
                "client",
                f"invalid request {data['op']} {json.dumps(data['args'])}: "
                "the store has no such operation",
            )
        if event == "invoke":
            self.clients.request(data)
        else:
            self.clients.answer(data)

    def _serve(self, requests: RecordedRequests, data: dict[str, Any], node: RecordedNode) -> None:
        """Checks a line in which a node takes one of the spec's own requests, or replies to it."""
        self._check_lifecycle(node, "request")
        # The lines of a simulation are in the true order, so their numbers serve as times.
        at = data["n"] if self.simulated else self.clocks.read(data)
        if data["event"] == "invoke":
            requests.begin(node.name, data, self.follower.own(node.process, node.identity), at)
        else:
            requests.end(node.name, data, at)

    def _check_number(self, line: LogLine) -> None:
        """Checks that lines are numbered without gaps after each start of a recorder."""
        n = line.data.get("n")
        # The records that were joined in one file are read side by side.
        before = self.numbers.pop(f"{line.file}:{line.number - 1}", self.numbers.get(line.file, 0))
        if n != before + 1 and not (n == 1 and line.data.get("event") == "run"):
            what = "lines are repeated" if type(n) is int and n <= before else "a line is missing"
            raise LineRejected(
                "order", f"{what}: `n` is {n}, but was {before} in the previous line"
            )
        self.numbers[line.file] = self.numbers[line.place] = before + 1 if n != 1 else 1

    def _check_time(self, line: LogLine) -> None:
        """Checks that time never decreases: globally in a simulation, per node on a cluster."""
        at = line.data.get("at")
        key = (line.file, None if self.simulated else line.data.get("node"))
        if isinstance(at, bool) or not isinstance(at, int | float):
            raise LineRejected("order", "the time (`at`) is missing")
        if line.data.get("event") == "run":
            self.times = {k: t for k, t in self.times.items() if k[0] != line.file}
        if line.data.get("event") == "restart" and not self.simulated:
            self.times.pop(key, None)  # its clock may have been set back while it was down
        before = self.times.get(key, at)
        if at < before:
            of = "" if self.simulated else f" of {key[1]}"
            raise LineRejected(
                "order",
                f"time runs backwards: it is {at}, but was {before} in the previous line{of}",
            )
        self.times[key] = at

    def _find_node(self, name: Any) -> RecordedNode:
        if name not in self.nodes:
            raise LineRejected(
                "behaviour", f"unknown node `{name}`; the nodes are {', '.join(self.nodes)}"
            )
        return self.nodes[name]

    def _check_lifecycle(self, node: RecordedNode, kind: str) -> None:
        """Checks that a node starts once, takes steps while it is up, and restarts when down."""
        has_started = node.name in self.follower.started or bool(node.clock)  # or is in a gap
        if kind == "start" and has_started:
            raise LineRejected("behaviour", f"{node.name} has already started")
        if kind != "start" and not has_started:
            raise LineRejected("behaviour", f"{node.name} has not started")
        if kind not in ("start", "restart") and not node.running:
            raise LineRejected("behaviour", f"{node.name} is not running")
        # On a real cluster, a kill need not be recorded.
        if kind == "restart" and node.running and self.simulated:
            raise LineRejected("behaviour", f"{node.name} restarts without having crashed")

    def _step(self, data: dict[str, Any], node: RecordedNode) -> None:
        """Takes the step of a line in the spec, compares the two, and checks the properties.

        The order matters, since the checks also update the state. `_check_received` may consume the
        message, and `_take` advances the follower. Then `_check_sent`, `_check_variables` and
        `_check_clock` compare the outcome with the line, and note it for later lines. `kind` is
        "action", "handler", "start" or "restart".
        """
        follower = self.follower
        steps = self.steps.get((node.process, str(data.get("action"))), [])
        kind = steps[0].action.kind if steps else None
        starts = kind in ("start", "restart")
        if kind is None or data["event"] != (kind if starts else "step"):
            raise LineRejected(
                "behaviour", f"{node.process} has no {data['event']} `{data.get('action')}`"
            )
        self._check_lifecycle(node, kind)
        # `before` is the global state, and `own` the variables of the node, both before the step.
        before = follower.state
        own = {} if starts else follower.own(node.process, node.identity)
        self._check_cause(data, node, kind)
        connections = follower.connections
        if connections and kind == "restart":
            numbers = read_field(data, "connections", dict[str, int], {})
            connections.restart(node.name, numbers, is_partial=self.earlier is not None)
        received = self._check_received(data.get("received"), node, data.get("clock"))
        full_message = self._full_message(received) if received else None
        step, messages = self._take(steps, data, node, received, full_message)
        if isinstance(given := data.get("choices"), list) and len(given) > len(self.chosen):
            raise LineRejected("behaviour", f"the line has more choices than {step.action.name}")
        if connections:
            peer = connections.find_peer(step.action, self._params(data["params"], step))
            if data.get("peer") != peer:
                raise LineRejected("behaviour", f"`peer` should be {peer or 'absent'}")
        # If a record lacks the steps before a restart, the variables in the line are trusted.
        # That may replace the follower, and with it the compiled actions.
        is_new = node.name not in follower.started  # it starts, or is back after a gap
        may_have_gap = kind == "restart" and (self.may_lack_steps or is_new)
        if may_have_gap and (logged := self._unrecorded_state(data, node)):
            before = self._continue_from(node, logged)
            follower = self.follower
            step = self.steps[node.process, step.action.name][0]
        if data["action"] == self.requests:
            self._check_request(data, node, step)
        self._check_sent(data.get("sent"), node, messages, data)
        self._check_variables(data, node, own, step)
        self._check_clock(data, node, received, starts)
        if self.own_requests:
            self._follow_requests(self.own_requests, data, node, step, received, own)
        node.running = True
        if is_new:
            if self.earlier and kind == "restart":  # its messages are recorded from here on
                self.earlier.begins[node.name] = (node.clock[node.name] >> 32) - 1, 1 << 62
            self._check_finding(follower.check_start(node.name, before))
        elif self.earlier and len(follower.started) < len(self.nodes):
            # Another node has not begun, or is in a gap, so the global state is not known.
            follower.taken += 1
            self.unchecked_steps += 1
        else:
            self._check_finding(follower.check(before, step))

    def _follow_requests(
        self,
        requests: RecordedRequests,
        data: dict[str, Any],
        node: RecordedNode,
        step: CompiledAction,
        received: SentMessage | None,
        before: State,
    ) -> None:
        """Tells the checker of the spec's own requests about a step, which may end some of them."""
        # `bound` has the step's parameters, message fields, sender and choices by name.
        message = (received.payload, self.nodes[received.source].party) if received else ((), None)
        bound = name_values(step.action, self._params(data["params"], step), message, self.chosen)
        after = self.follower.own(node.process, node.identity)
        requests.follow(node.name, data, bound, before, after)
        if not self.simulated:
            self.clocks.follow(data)

    def _unrecorded_state(
        self, data: dict[str, Any], node: RecordedNode
    ) -> dict[str, Value] | None:
        """Returns the variables in a restart's line if they show that steps are missing before it.

        That is so if some differ from the spec's, and all of these are durable or follow a gap.
        Otherwise it returns None. In format 0, a node could persist a step and
        be killed before it recorded it.
        """
        now = self.follower.own(node.process, node.identity)
        state = data.get("state")
        if not isinstance(state, dict) or state.keys() != now.keys():
            return None
        logged = {v: self._variable(v, x, {}) for v, x in state.items()}
        differing = {v for v, x in logged.items() if not same(x, now[v])}
        is_plausible = node.name in self.gaps or all(
            self.instance.vars[v].durable for v in differing
        )
        return logged if differing and is_plausible else None

    def _continue_from(self, node: RecordedNode, logged: dict[str, Value]) -> State:
        """Continues after missing steps of a node, as in a record that begins in mid-run.

        It sets the node's variables to `logged`, and returns the new global state. If the record
        was complete so far, it replaces `instance`, `follower` and `steps` by ones without the
        ghost assignments and the properties that depend on the missing steps.
        """
        old = self.follower
        if self.earlier is None:
            self.earlier = EarlierMessages()
            self.clients.partial = True
            self.instance, self.unknown = without_history(self.instance)
            self.follower = Follower(self.instance, len(self.nodes))
            self.follower.check_every_step()
            self.follower.started = set(old.started)
            self.follower.taken = old.taken
            self._index_steps()
        self.follower.state = {v: old.state[v] for v in self.follower.state}
        for name, last in self.last_sent.items():
            if name in old.started:  # and so in no gap
                self.earlier.begins.setdefault(name, last)
        # `begins` has the (START, NUMBER) up to which a node's messages need not be in the record.
        # The missing steps may have sent any number of them before the restart.
        self.earlier.begins[node.name] = self.last_sent.get(node.name, (0, 0))[0], 1 << 62
        self.earlier.handled.update(self._in_flight_to(node))
        self.follower.start(node.name, node.identity, logged)
        return self.follower.state

    def _index_steps(self) -> None:
        self.steps = {}
        for s in self.follower.compiled.steps:
            self.steps.setdefault((s.action.process, s.action.name), []).append(s)

    def _check_cause(self, data: dict[str, Any], node: RecordedNode, kind: str) -> None:
        """Checks `cause`: only actions have one, which is a timer or a client's request."""
        cause = data.get("cause")
        action = data["action"]
        # The kind "action" is a step without a message, as opposed to a handler, start or restart.
        if kind != "action" and cause is not None:
            raise LineRejected("behaviour", f"`{action}` cannot have a `cause`")
        is_called = self.own_requests and self.own_requests.interface.calls(action)
        if action == self.requests or is_called:
            if not (isinstance(cause, list) and len(cause) == 2):
                raise LineRejected(
                    "behaviour", f"the cause of `{action}` should be a request, not {cause}"
                )
        elif kind == "action" and cause != "timer":
            may_be_absent = self.requests is None and self.own_requests is None
            if cause is not None or not may_be_absent:
                raise LineRejected(
                    "behaviour", f"the cause of `{action}` should be a timer, not {cause}"
                )

    def _check_request(
        self, data: dict[str, Any], node: RecordedNode, step: CompiledAction
    ) -> None:
        """Checks that the step takes the command that the client requested."""
        name = self.clients.param
        t = next((t for n, t in step.action.params if ir.base_name(n) == name), None)
        value = self.value(t, data["params"][name], name) if t else None
        client, number = data["cause"]
        self.clients.check_command(node.name, client, number, value)

    def _check_finding(self, finding: PropertyFinding | None) -> None:
        if finding is None:
            return
        if finding.fault:
            reason = f"{finding.name}: {fault_text(self.instance, finding.fault)}"
        else:
            reason = f"{finding.name} is violated after this step"
        reasons = [reason, *self.follower.list_caveats(finding.name)]
        if departure := self.follower.departure:
            reasons.append(f"{departure.reason}; `spectrace check` does not explore such runs")
        raise LineRejected(
            "property", *reasons, property=finding.name, is_fault=bool(finding.fault)
        )

    def finish(self) -> None:
        """Checks the invariants once more, and the history of requests. Raises LineRejected."""
        self._check_finding(self.follower.end())
        if violation := self.own_requests and self.own_requests.check_history():
            text = f"{LINEARIZABLE} is violated: {violation}"
            raise LineRejected("property", text, property=LINEARIZABLE)

    # ── the step ──

    def _take(
        self,
        steps: list[CompiledAction],
        data: dict[str, Any],
        node: RecordedNode,
        received: SentMessage | None,
        full_message: Rec | None,
    ) -> tuple[CompiledAction, list[Rec]]:
        """Takes the first of `steps` that is enabled; returns it and the messages that it sends.

        `full_message`: the received message with its receiver and sender. Raises LineRejected.
        """
        reasons: list[str] = []
        is_fault = False
        for step in steps:
            action = step.action
            handled = action.receive.message if action.receive else None
            if handled != (received.message if received else None):
                reasons.append(f"{action.name} receives {handled or 'nothing'}")
                continue
            params = self._params(data.get("params"), step)
            choose = self._choices(data.get("choices"))
            try:
                return step, self.follower.take(step, node.identity, params, full_message, choose)
            except NotEnabled as why:
                reasons += self._explain(step, node, params, received, why)
            except EvaluationError as fault:
                reasons.append(f"{action.name}: {fault_text(self.instance, fault)}")
                is_fault = True
        raise LineRejected("behaviour", *reasons, is_fault=is_fault)

    def _params(self, given: Any, step: CompiledAction) -> tuple[Value, ...]:
        wanted = [(ir.base_name(n), t) for n, t in step.action.params if n != "self"]
        if not isinstance(given, dict) or given.keys() != {n for n, _ in wanted}:
            raise LineRejected(
                "behaviour",
                f"{step.action.name} has the parameters "
                f"{', '.join(n for n, _ in wanted) or '(none)'}",
            )
        return tuple(self.value(t, given[n], n) for n, t in wanted)

    def _choices(self, given: Any) -> Any:
        """Returns a function that gives the recorded choices one by one, and notes them in
        `chosen`.

        given: the line's `[name, value]` pairs. The function gets the number of a `choose`
        statement.
        """
        rest = iter(given if isinstance(given, list) else ())
        sites = self.follower.compiled.module.sites
        self.chosen = []

        def choose(site: int) -> Value:
            at: Any = sites[site]
            pair = next(rest, None)
            chosen = ir.base_name(at.name)
            if not isinstance(pair, list) or len(pair) != 2 or pair[0] != chosen:
                raise LineRejected("behaviour", f"the choice of `{chosen}` is missing")
            self.chosen.append((chosen, self.value(at.type, pair[1], pair[0])))
            return self.chosen[-1][1]

        return choose

    def _explain(
        self,
        step: CompiledAction,
        node: RecordedNode,
        params: tuple[Value, ...],
        received: SentMessage | None,
        why: NotEnabled,
    ) -> Iterator[str]:
        """Explains why a step is not enabled, with values."""
        action = step.action
        names = [n for n, _ in action.params]
        arguments = (node.identity, *params) if names[:1] == ["self"] else params
        env = dict(zip(names, arguments, strict=False))
        if action.receive and received:
            env |= dict(zip(action.receive.fields, received.payload, strict=False))
            if action.receive.sender:
                env[action.receive.sender] = self.nodes[received.source].party
        scope = EvaluationScope(self.instance, self.follower.state)
        try:
            blocked = [path for path in run(action.body, env, scope) if path.statement is why.site]
        except EvaluationError:
            blocked = []
        if blocked:
            reason = obstacle(Explainer(self.instance), blocked[0])
        else:
            reason = f"not enabled ({self.instance.model.place(why.site)})"
        yield f"{node.name}: {action.name}: {reason}"
