"""Compares the messages, variables and vector clock in a line of a record with those of the spec.

A *record* is the NDJSON log of `spectrace run`, with one line for each step of a node. For
`spectrace validate`, the subclass `Replay` (replay.py) takes that step in the spec, and calls the
checks in this file, which raise `LineRejected`. These are the fields that they read:

    "received": {"id": "Server2.1.1", "from": "Server2", "message": "RequestVote", "term": 1, ...}
    "sent": [{"id": "Server1.1.1", "to": "Server2", "message": "RequestVoteReply", ...}]
    "state": {"currentTerm": 1, "votedFor": "Server2"}    the variables that have changed
    "persisted": ["currentTerm", "votedFor"]              the durable ones among them
    "clock": {"Server1": 2, "Server2": 2}

The id NODE.START.NUMBER counts the starts of the sender, and its messages since the last start. In
`state`, a sequence may be given as {"keep": n, "add": [...]}, which means its first n items and
then new ones, and a map as a list of its changed [key, value] pairs.

The spec's network is a set, where a message can be received any number of times, or a bag, fifo
channels or connections (connections.py), where receiving removes it.

Invariant: values are computed by the spec, and the line must give equal ones. Only what the spec
cannot know is taken from the line, which is a message that was sent before its sender's record
begins (partial.py).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from spectrace.core.interface.diagrams import field_key
from spectrace.core.interface.spec import CompiledAction, Display, Instance, Map, Rec, Value, types
from spectrace.logs.compiled.clauses import common_prefix_length
from spectrace_impl.records.clients import Clients
from spectrace_impl.records.follower import Follower
from spectrace_impl.records.merge import number_of
from spectrace_impl.records.partial import EarlierMessages
from spectrace_impl.records.sent_messages import SentMessage, SentMessages
from spectrace_impl.records.values import READ_ERRORS, JsonDecoder, NotAValue
from spectrace_impl.records.versions import name_fields

UNKNOWN_KEY = object()  # stands for a key in a line that the map's type does not have

Copy = tuple[str, str, tuple[Value, ...]]  # the receiver, name and fields of a message


class LineRejected(Exception):
    """A line contradicts the spec.

    `about`: "behaviour" | "message" | "state" | "order" | "client" | "property".
    """

    def __init__(
        self, about: str, *reasons: str, property: str | None = None, is_fault: bool = False
    ) -> None:
        super().__init__(*reasons)
        self.about = about
        self.reasons = list(reasons)
        self.property = property
        self.is_fault = is_fault  # the spec has an evaluation error


def same(a: Value, b: Value) -> bool:
    """Are two values equal? Fast for long sequences with a common prefix."""
    if isinstance(a, tuple) and isinstance(b, tuple) and type(a) is type(b) is not Rec:
        return a is b or (len(a) == len(b) and common_prefix_length(a, b) == len(a))
    return a is b or bool(a == b)


@dataclass
class RecordedNode:
    """A node of the recorded run. `identity` is its `self`, or None if its process has one node."""

    name: str
    process: str
    identity: Value
    running: bool = False
    clock: dict[str, int] = field(default_factory=dict)

    @property
    def party(self) -> Value:
        """The value that stands for this node as the sender or receiver of a message."""
        return self.process if self.identity is None else self.identity


class LineChecks:
    """The checks of one line. The subclass `Replay` sets the attributes and takes the steps.

    The checks also keep the books for later lines. `_check_received` runs before the spec's step,
    and may remove the message from `sent` and `channels`. After the step, `_check_sent` adds to
    these and to `last_sent`, `_check_variables` advances `clients`, and `_check_clock` sets the
    node's clock.

    A message has three forms: the JSON object in a line, a `SentMessage` with names of nodes for
    its two ends, and the spec's `Rec`. A `Rec` has the fields (the *payload*), and then the
    receiver and the sender if the message declares them.
    """

    instance: Instance
    follower: Follower  # has the global state of the spec
    plain_reader: JsonDecoder
    display: Display
    nodes: dict[str, RecordedNode]
    contents: dict[str, list[tuple[str, Any]]]  # message → (JSON key, decoder) for each field
    handlers_of: dict[str, list[tuple[str, Value]]]  # message → (name, party) of its receivers
    sent: SentMessages  # the messages that the record has sent, by id
    channels: dict[tuple[str, str], list[str]]  # fifo: (sender, receiver) → ids in flight
    redelivers: bool  # a message can be received again
    last_sent: dict[str, tuple[int, int]]  # node → (start, number) of its last message
    clients: Clients
    earlier: EarlierMessages | None  # None if the record covers the run from its start

    # ── messages ──

    def _message(self, message_id: Any) -> SentMessage:
        """Returns the message with this id, if it can still be received. Raises LineRejected."""
        message = self.sent.get(message_id) if isinstance(message_id, str) else None
        if message is None:
            alternative = "" if self.redelivers else ", or it was received before"
            sender = str(message_id).rsplit(".", 2)[0]
            if sender in self.nodes and not self.nodes[sender].clock:
                alternative = f"; no step of {sender} comes before it, so is its record missing?"
            raise LineRejected("message", f"no node has sent {message_id}{alternative}")
        return message

    def _earlier_message(
        self, line: dict[str, Any], node: RecordedNode, clock: Any
    ) -> SentMessage | None:
        """Returns a received message as the line gives it, if it predates its sender's record.

        `earlier.take` decides that from the id, and notes the receipt. Returns None for any other
        message.
        """
        message_id = str(line.get("id"))
        source = str(line.get("from"))
        if source not in self.nodes or self.sent.knows(message_id) or not self.earlier:
            return None
        if not self.earlier.take(message_id, source, once=not self.redelivers):
            return None
        # The sender's clock is not in the record, so the line's own clock stands in for it. The
        # receiver's entry is left out, and so must still advance by one.
        sender_clock = dict(clock) if isinstance(clock, dict) else {}
        sender_clock.pop(node.name, None)
        return SentMessage(source, node.name, *self._content(line), sender_clock)

    def _check_received(self, line: Any, node: RecordedNode, clock: Any) -> SentMessage | None:
        """Checks the field `received` against what was sent, and returns that message, if any.

        In a bag or fifo network, the message is consumed. Raises LineRejected.
        """
        if line is None:
            return None
        if type(line) is not dict:
            raise LineRejected("message", "`received` should be a message")
        if self.earlier and (before := self._earlier_message(line, node, clock)):
            return before
        message = self._message(line.get("id"))
        as_sent = (message.source, message.target, message.message, message.payload)
        as_received = (str(line.get("from")), node.name, *self._content(line))
        if as_received != as_sent:
            sent, received = (
                f"{self._format_message(kind, fields)} from {source} to {target}"
                + self._format_connection(fields)
                for source, target, kind, fields in (as_sent, as_received)
            )
            raise LineRejected(
                "message", f"{line['id']} was sent as {sent}, but is received as {received}"
            )
        if not self.redelivers:
            if self.instance.network == "fifo":
                self._dequeue(
                    self.channels[message.source, message.target], line["id"], message.source
                )
            elif connections := self.follower.connections:
                skipped = self.earlier.handled if self.earlier else ()
                connections.receive(line["id"], self._full_message(message), skipped)
            self.sent.remove(line["id"])
        return message

    def _dequeue(self, channel: list[str], message_id: str, source: str) -> None:
        """Removes a message from the head of a FIFO channel. Raises LineRejected."""
        # Skip messages that the receiver may have handled before its record begins.
        while self.earlier and channel[0] != message_id and channel[0] in self.earlier.handled:
            self.sent.remove(channel.pop(0))
        if channel[0] != message_id:
            raise LineRejected("order", f"{channel[0]} from {source} comes first")
        channel.pop(0)

    def _full_message(self, message: SentMessage) -> Rec:
        """A message with receiver and sender, as the spec has it."""
        declared = self.instance.messages[message.message]
        values = message.payload
        if declared.to:
            values = *values, self.nodes[message.target].party
        if declared.sender:
            values = *values, self.nodes[message.source].party
        return Rec(message.message, values)

    def _content(self, line: dict[str, Any]) -> tuple[str, tuple[Value, ...]]:
        """Returns the name and the field values of a message in a line. Raises LineRejected."""
        declared = self.instance.messages.get(str(line.get("message")))
        if declared is None:
            raise LineRejected(
                "message", f"{self.instance.model.name} has no message `{line.get('message')}`"
            )
        try:
            return declared.name, tuple([read(line[n]) for n, read in self.contents[declared.name]])
        # The fast readers do not say what is wrong. The fields are read again one by one, which
        # either names the bad one, or succeeds for a line that has a field under its plain name.
        except READ_ERRORS:
            fields = declared.payload.fields
            line = name_fields(line, {n: field_key(n) for n, _ in fields})
            missing = [n for n, _ in fields if n not in line]
            if missing:
                raise LineRejected(
                    "message", f"the field `{missing[0]}` of {declared.name} is missing"
                ) from None
            return declared.name, tuple(self.value(t, line[n], n) for n, t in fields)

    def _payload(self, message: Rec) -> tuple[str, tuple[Value, ...]]:
        """The name and fields of a message, without receiver and sender."""
        return message.name, message.values[: len(self.contents[message.name])]

    def _check_sent(
        self, given: Any, node: RecordedNode, messages: list[Rec], line: dict[str, Any]
    ) -> None:
        """Checks that the line has exactly the messages that the spec sends, and records them.

        given: the line's field `sent`, which has one item for each receiver of a message.

        messages: what the spec's step has sent, where a broadcast is one message.
        """
        items = given or []
        if not isinstance(items, list) or not all(isinstance(x, dict) for x in items):
            raise LineRejected("behaviour", "the field `sent` is not a list of messages")
        clock = self.sent.pack(line.get("clock")) if items else b""
        expected = [w for message in messages for w in self._copies(message)]
        logged = [(str(x.get("to")), *self._content(x)) for x in items]
        if logged != expected:
            self._check_same_copies(Counter(logged), Counter(expected))
            # Only the order differs. The spec's values are put into the order of the line, and kept
            # in place of the equal logged ones, because they share memory with the spec's state.
            expected = list(map({w: w for w in expected}.__getitem__, logged))
        for x, (target, message, payload) in zip(items, expected, strict=True):
            self._check_id(x.get("id"), node)
            self.sent.add(x["id"], target, message, payload, clock)
            if self.instance.network == "fifo":
                self.channels.setdefault((node.name, target), []).append(x["id"])
            elif connections := self.follower.connections:
                sent = SentMessage(node.name, target, message, payload, {})
                connections.add(x["id"], self._full_message(sent))

    def _check_same_copies(self, logged: Counter[Copy], expected: Counter[Copy]) -> None:
        """Checks that the log and the spec send the same messages, in any order."""
        reasons = [
            f"the log has {self._format_copy(copy)}, which the spec does not send here"
            for copy in logged - expected
        ]
        reasons += [
            f"the spec sends {self._format_copy(copy)}, which the log does not have"
            for copy in expected - logged
        ]
        if reasons:
            raise LineRejected("message", *reasons)

    def _check_id(self, message_id: Any, node: RecordedNode) -> None:
        """Checks that the id, NODE.START.NUMBER, is the next in the node's sequence."""
        # After `A.1.7` may come `A.1.8`, or the first message of any later start, such as `A.3.1`.
        # The usual case is tested first, without parsing.
        last_start, last_number = self.last_sent.get(node.name, (0, 0))
        if last_number and message_id == f"{node.name}.{last_start}.{last_number + 1}":
            self.last_sent[node.name] = last_start, last_number + 1
            return
        _, (start, number) = number_of(message_id)
        if start == last_start:
            is_next = number == last_number + 1
        else:
            is_next = start > last_start and number == 1
        if not is_next or message_id != f"{node.name}.{start}.{number}":
            raise LineRejected(
                "message",
                f"{message_id} is not the id of {node.name}'s next message: "
                f"its last one was {node.name}.{last_start}.{last_number}",
            )
        self.last_sent[node.name] = start, number

    def _copies(self, message: Rec) -> Iterator[Copy]:
        """Yields a copy of a message for each receiver: all that handle it, unless it names one."""
        kind, fields = self._payload(message)
        to = message.values[len(fields)] if self.instance.messages[kind].to else None
        for name, party in self.handlers_of.get(kind, ()):
            if to is None or party == to:
                yield name, kind, fields

    def _format_message(self, kind: str, fields: tuple[Value, ...]) -> str:
        return self.display.message(Rec(kind, fields), ends=False)

    def _format_copy(self, copy: Copy) -> str:
        target, kind, fields = copy
        return f"{self._format_message(kind, fields)} to {target}{self._format_connection(fields)}"

    def _format_connection(self, fields: tuple[Value, ...]) -> str:
        return f" on connection {fields[-1]}" if self.follower.connections else ""

    # ── variables and clocks ──

    def _check_variables(
        self,
        line: dict[str, Any],
        node: RecordedNode,
        before: dict[str, Value],
        step: CompiledAction,
    ) -> None:
        """Checks that the line has all variables that changed, with the spec's values.

        before: the node's variables before the step. It is empty at a start or restart, whose line
        must therefore give them all. This also lets `clients` execute the commands that the step
        has committed.
        """
        now = self.follower.own(node.process, node.identity)
        state = line.get("state")
        if not isinstance(state, dict):
            raise LineRejected("state", "the field `state` is missing")
        if unknown := [name for name in state if name not in now]:
            raise LineRejected("state", f"{node.process} has no variable `{unknown[0]}`")
        changed = {
            name
            for name, value in now.items()
            if name not in before or (before[name] is not value and not same(before[name], value))
        }
        for name in sorted(changed | state.keys()):
            if name not in state:
                raise LineRejected(
                    "state",
                    f"`{name}` becomes {self._format_value(name, now[name])} in the spec, "
                    "but the log does not record the change",
                )
            if self._agrees_with_new_items(name, state[name], before, now[name]):
                continue
            logged = self._variable(name, state[name], before)
            if logged != now[name]:
                raise LineRejected(
                    "state",
                    f"`{name}` is {self._format_value(name, now[name])} after the step "
                    f"in the spec, but {self._format_value(name, logged)} in the log",
                )
        self.clients.advance(node.process, now)
        durable = sorted(name for name in changed if self.instance.vars[name].durable)
        if line.get("persisted") != durable:
            raise LineRejected(
                "state",
                f"{', '.join(durable) or 'nothing'} must be persisted, "
                f"but the log has {line.get('persisted')}",
            )

    def _format_value(self, name: str, v: Value) -> str:
        text = self.display.value(v, self.plain_reader.type(name))
        return text if len(text) < 400 else text[:200] + " … " + text[-190:]

    def _agrees_with_new_items(
        self, name: str, encoded: Any, before: dict[str, Value], now: Value
    ) -> bool:
        """Is `encoded` a {"keep", "add"} change that turns the old sequence into `now`?

        This is a shortcut that avoids building a long sequence. If it says no, the caller compares
        the whole value.
        """
        match encoded:
            case {"keep": int(keep), "add": list(add)} if (
                isinstance(now, tuple) and len(now) == keep + len(add) and len(encoded) == 2
            ):
                old = before.get(name)
                t = self.plain_reader.type(name)
                if (
                    type(keep) is int
                    and isinstance(old, tuple)
                    and isinstance(t, types.Seq)
                    and 0 <= keep <= common_prefix_length(old, now)
                ):
                    return now[keep:] == tuple(self.value(t.elem, x, name) for x in add)
        return False

    def _variable(self, name: str, encoded: Any, before: dict[str, Value]) -> Value:
        """The value of a variable in a line, which may give only what has changed."""
        t = self.plain_reader.type(name)
        if isinstance(t, types.MapOf) and isinstance(encoded, list):
            return self._changed_map(t, encoded, name, before)
        if not isinstance(t, types.Seq) or not isinstance(encoded, dict):
            return self.value(t, encoded, name)
        old = before.get(name)
        keep = encoded.get("keep")
        add = encoded.get("add")
        if not (
            isinstance(old, tuple)
            and type(keep) is int
            and 0 <= keep <= len(old)
            and isinstance(add, list)
        ):
            length = len(old) if isinstance(old, tuple) else 0
            raise LineRejected("state", f"`{name}` cannot keep {keep} of its {length} items")
        return old[:keep] + tuple(self.value(t.elem, x, name) for x in add)

    def _changed_map(
        self, t: types.MapOf, pairs: list[Any], name: str, before: dict[str, Value]
    ) -> Value:
        """Returns the map `name` of `before`, with the [key, value] pairs of a line applied."""
        old = before.get(name)
        if (
            not isinstance(old, Map)
            or not pairs
            or not all(isinstance(x, list) and len(x) == 2 for x in pairs)
        ):
            raise LineRejected("state", f"`{name}` should be a map, or a list of its changed pairs")
        keys = self.plain_reader.keys(t.key)
        changes = {keys.get(str(k), UNKNOWN_KEY): self.value(t.val, x, name) for k, x in pairs}
        if (
            len(changes) < len(pairs)
            or UNKNOWN_KEY in changes
            or any(old[key] == value for key, value in changes.items())
        ):
            raise LineRejected("state", f"`{name}` should list each changed key once")
        return old.among(changes)

    def _check_clock(
        self, line: dict[str, Any], node: RecordedNode, received: SentMessage | None, starts: bool
    ) -> None:
        """Checks that the vector clock merges that of the received message and advances by one.

        If the node `starts`, its own entry only has to grow.
        """
        clock = line.get("clock")
        before = node.clock
        if not isinstance(clock, dict) or type(clock.get(node.name)) is not int:
            raise LineRejected("order", f"the vector clock has no entry for {node.name} itself")
        for name, count in clock.items():
            if name not in self.nodes or type(count) is not int or not 0 < count < 1 << 63:
                nodes = ", ".join(self.nodes)
                raise LineRejected(
                    "order", f"the vector clock should map nodes ({nodes}) to positive integers"
                )
        if starts and clock[node.name] <= before.get(node.name, 0):
            raise LineRejected("order", f"the vector clock of {node.name} does not advance")
        if not starts:
            seen = received.clock if received else {}
            expected = {**before, node.name: before.get(node.name, 0) + 1}
            for n, k in seen.items():
                if k > expected.get(n, 0):
                    expected[n] = k
            if clock != expected:
                raise LineRejected(
                    "order",
                    f"the vector clock should be {dict(sorted(expected.items()))}: "
                    "a line is missing or was changed",
                )
        node.clock = clock

    def value(self, t: Any, encoded: Any, what: str) -> Value:
        """Decodes JSON as a value of type t. Raises LineRejected, whose text names `what`."""
        try:
            return self.plain_reader.read(t, encoded)
        except NotAValue as why:
            raise LineRejected("state", f"`{what}`: {why}") from None
