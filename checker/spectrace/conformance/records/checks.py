"""Checks the messages, variables and clocks in the lines of a record.

Invariant: values are computed by the spec, and the line must give equal ones. Only what the spec
cannot know is taken from the line (`partial`).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from spectrace.conformance.monitor.clauses import common_prefix_length
from spectrace.conformance.monitor.follower import Follower
from spectrace.conformance.records.clients import Clients
from spectrace.conformance.records.partial import EarlierMessages
from spectrace.conformance.records.sent_messages import SentMessage, SentMessages
from spectrace.conformance.records.values import READ_ERRORS, NotAValue, PlainReader
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.types import MapOf, Seq
from spectrace.core.typed.values import Map, Rec, Value
from spectrace.engines.python.compiled import CompiledAction
from spectrace.report.display import Display


class LineRejected(Exception):
    """A line contradicts the spec.

    `about`: "behaviour" | "message" | "state" | "order" | "client" | "property".
    """

    def __init__(self, about: str, *reasons: str, property: str | None = None) -> None:
        super().__init__(*reasons)
        self.about = about
        self.reasons = list(reasons)
        self.property = property


def same(a: Value, b: Value) -> bool:
    """Are two values equal? Fast for long sequences with a common prefix."""
    if isinstance(a, tuple) and isinstance(b, tuple) and type(a) is type(b) is not Rec:
        return a is b or (len(a) == len(b) and common_prefix_length(a, b) == len(a))
    return a is b or bool(a == b)


@dataclass
class RecordedNode:
    """A process of the run and its state."""

    name: str
    process: str
    identity: Value
    running: bool = False
    clock: dict[str, int] = field(default_factory=dict)

    @property
    def party(self) -> Value:
        return self.process if self.identity is None else self.identity


class LineChecks:
    """Compares the messages, variables and clock in a line with those of the spec.

    `Replay` adds the steps.
    """

    instance: Instance
    follower: Follower
    plain_reader: PlainReader
    display: Display
    nodes: dict[str, RecordedNode]
    contents: dict[str, list[tuple[str, Any]]]  # message → its fields with their readers
    handlers_of: dict[str, list[tuple[str, Value]]]  # message → nodes that handle it
    sent: SentMessages
    channels: dict[tuple[str, str], list[str]]  # fifo: ids in flight, in order
    redelivers: bool  # a message can be received again
    last_sent: dict[str, tuple[int, int]]  # node → (start, number) of its last message
    clients: Clients
    earlier: EarlierMessages | None  # None if the record covers the run from its start

    # ── messages ──

    def _message(self, mid: Any) -> SentMessage:
        m = self.sent.get(mid) if isinstance(mid, str) else None
        if m is None:
            raise LineRejected(
                "message",
                f"no node has sent {mid}"
                + ("" if self.redelivers else ", or it was received before"),
            )
        return m

    def _earlier_message(
        self, d: dict[str, Any], node: RecordedNode, clock: Any
    ) -> SentMessage | None:
        """A received message that no line sends, as the record of its sender begins later."""
        mid = str(d.get("id"))
        source = str(d.get("from"))
        if (
            source not in self.nodes
            or self.sent.knows(mid)
            or not self.earlier
            or not self.earlier.take(mid, source, not self.redelivers)
        ):
            return None
        of_others = (
            {n: k for n, k in clock.items() if n != node.name} if isinstance(clock, dict) else {}
        )
        return SentMessage(source, node.name, *self._content(d), of_others)

    def _check_received(self, d: Any, node: RecordedNode, clock: Any) -> SentMessage | None:
        """The message that a line says was received. Raises LineRejected if that is wrong."""
        if d is None:
            return None
        if type(d) is not dict:
            raise LineRejected("message", "`received` should be a message")
        if self.earlier and (before := self._earlier_message(d, node, clock)):
            return before
        m = self._message(d.get("id"))
        was = (m.source, m.target, m.message, m.payload)
        says = (str(d.get("from")), node.name, *self._content(d))
        if says != was:
            sent, got = (
                f"{self._shown(kind, fields)} from {source} to {to}"
                for source, to, kind, fields in (was, says)
            )
            raise LineRejected("message", f"{d['id']} is {sent} where it was sent, but {got} here")
        if not self.redelivers:
            if self.instance.network == "fifo":
                channel = self.channels[m.source, m.target]
                while self.earlier and channel[0] != d["id"] and channel[0] in self.earlier.handled:
                    self.sent.remove(channel.pop(0))
                if channel[0] != d["id"]:
                    raise LineRejected("order", f"{channel[0]} from {m.source} comes first")
                channel.pop(0)
            self.sent.remove(d["id"])
        return m

    def _full_message(self, m: SentMessage) -> Rec:
        """A message with receiver and sender, as the spec has it."""
        declared = self.instance.messages[m.message]
        values = m.payload
        if declared.to:
            values = *values, self.nodes[m.target].party
        if declared.sender:
            values = *values, self.nodes[m.source].party
        return Rec(m.message, values)

    def _content(self, d: dict[str, Any]) -> tuple[str, tuple[Value, ...]]:
        declared = self.instance.messages.get(str(d.get("message")))
        if declared is None:
            raise LineRejected(
                "message", f"{self.instance.model.name} has no message `{d.get('message')}`"
            )
        try:
            return declared.name, tuple([read(d[n]) for n, read in self.contents[declared.name]])
        except READ_ERRORS:  # find out which field it is
            missing = [n for n, _ in declared.payload.fields if n not in d]
            if missing:
                raise LineRejected(
                    "message", f"{declared.name} has a field `{missing[0]}`"
                ) from None
            return declared.name, tuple(self.value(t, d[n], n) for n, t in declared.payload.fields)

    def _payload(self, m: Rec) -> tuple[str, tuple[Value, ...]]:
        """The name and fields of a message, without receiver and sender."""
        return m.name, m.values[: len(self.contents[m.name])]

    def _check_sent(
        self, given: Any, node: RecordedNode, messages: list[Rec], d: dict[str, Any]
    ) -> None:
        """Checks that the line has exactly the messages that the spec sends."""
        items = [x for x in given if isinstance(x, dict)] if isinstance(given, list) else []
        clock = self.sent.pack(d.get("clock")) if items else b""
        expected = [w for m in messages for w in self._copies(m)]
        logged = [(str(x.get("to")), *self._content(x)) for x in items]
        if logged != expected and (have := Counter(logged)) != (wanted := Counter(expected)):
            more = [
                f"the log has {self._shown_copy(w)}, which the spec does not send here"
                for w in have - wanted
            ]
            less = [
                f"the spec sends {self._shown_copy(w)}, which the log does not have"
                for w in wanted - have
            ]
            raise LineRejected("message", *more, *less)
        if logged != expected:
            # Keep the spec's values, which share memory with its state.
            expected = list(map({w: w for w in expected}.__getitem__, logged))
        for x, (target, message, payload) in zip(items, expected, strict=True):
            self._check_id(x.get("id"), node)
            self.sent.add(x["id"], target, message, payload, clock)
            if self.instance.network == "fifo":
                self.channels.setdefault((node.name, target), []).append(x["id"])

    def _check_id(self, mid: Any, node: RecordedNode) -> None:
        """Checks that the id, NODE.START.NUMBER, is the next in the node's sequence."""
        before = self.last_sent.get(node.name, (0, 0))
        if before[1] and mid == f"{node.name}.{before[0]}.{before[1] + 1}":
            self.last_sent[node.name] = before[0], before[1] + 1
            return
        start, number = (
            int(x) if x.isdecimal() and len(x) < 20 else 0
            for x in (*str(mid).split(".")[-2:], "", "")[:2]
        )
        is_next = (
            number == before[1] + 1 if start == before[0] else start > before[0] and number == 1
        )
        if not is_next or mid != f"{node.name}.{start}.{number}":
            raise LineRejected(
                "message",
                f"{mid} is not the id of {node.name}'s next message, "
                f"after number {before[1]} of its start {before[0]}",
            )
        self.last_sent[node.name] = start, number

    def _copies(self, m: Rec) -> Iterator[tuple[str, str, tuple[Value, ...]]]:
        """The copies of a message, one for each receiver."""
        kind, fields = self._payload(m)
        to = m.values[len(fields)] if self.instance.messages[kind].to else None
        for name, party in self.handlers_of.get(kind, ()):
            if to is None or party == to:
                yield name, kind, fields

    def _shown(self, kind: str, fields: tuple[Value, ...]) -> str:
        return self.display.message(Rec(kind, fields), ends=False)

    def _shown_copy(self, what: tuple[str, str, tuple[Value, ...]]) -> str:
        return f"{self._shown(what[1], what[2])} to {what[0]}"

    # ── variables and clocks ──

    def _check_variables(
        self, d: dict[str, Any], node: RecordedNode, before: dict[str, Value], step: CompiledAction
    ) -> None:
        """Checks that the line has all variables that changed, with the spec's values."""
        now = self.follower.own(node.process, node.identity)
        state = d.get("state")
        if not isinstance(state, dict):
            raise LineRejected("state", "it has no `state`")
        if more := [v for v in state if v not in now]:
            raise LineRejected("state", f"{node.process} has no variable `{more[0]}`")
        changed = {
            v
            for v, x in now.items()
            if v not in before or (before[v] is not x and not same(before[v], x))
        }
        for v in sorted(changed | state.keys()):
            if v not in state:
                raise LineRejected(
                    "state",
                    f"`{v}` becomes {self._shown_value(v, now[v])} in the spec, "
                    "and the log does not say so",
                )
            if (
                not self._agrees_with_new_items(v, state[v], before, now[v])
                and (got := self._variable(v, state[v], before)) != now[v]
            ):
                want = self._shown_value(v, now[v])
                logged = self._shown_value(v, got)
                raise LineRejected(
                    "state", f"`{v}` is {want} after the step in the spec, but {logged} in the log"
                )
        self.clients.advance(node.process, now)
        durable = sorted(v for v in changed if self.instance.vars[v].durable)
        if d.get("persisted") != durable:
            have = d.get("persisted")
            raise LineRejected(
                "state",
                f"{', '.join(durable) or 'nothing'} has to be persisted, and the log says {have}",
            )

    def _shown_value(self, name: str, v: Value) -> str:
        text = self.display.value(v, self.plain_reader.type(name))
        return text if len(text) < 400 else text[:200] + " … " + text[-190:]

    def _agrees_with_new_items(
        self, name: str, j: Any, before: dict[str, Value], now: Value
    ) -> bool:
        """Does the line give a sequence by its new items, and do these agree with `now`?

        Then it need not be built in full.
        """
        match j:
            case {"keep": int(keep), "add": list(add)} if (
                isinstance(now, tuple) and len(now) == keep + len(add) and len(j) == 2
            ):
                old = before.get(name)
                t = self.plain_reader.type(name)
                if (
                    type(keep) is int
                    and isinstance(old, tuple)
                    and isinstance(t, Seq)
                    and 0 <= keep <= common_prefix_length(old, now)
                ):
                    return now[keep:] == tuple(self.value(t.elem, x, name) for x in add)
        return False

    def _variable(self, name: str, j: Any, before: dict[str, Value]) -> Value:
        """The value of a variable in a line, which may give only the changes of a sequence or
        map.
        """
        t = self.plain_reader.type(name)
        if isinstance(t, MapOf) and isinstance(j, list):
            return self._changed_map(t, j, name, before)
        if not isinstance(t, Seq) or not isinstance(j, dict):
            return self.value(t, j, name)
        old = before.get(name)
        keep = j.get("keep")
        add = j.get("add")
        if not (
            isinstance(old, tuple)
            and type(keep) is int
            and 0 <= keep <= len(old)
            and isinstance(add, list)
        ):
            raise LineRejected(
                "state",
                f"`{name}` keeps {keep} of {len(old) if isinstance(old, tuple) else 'no'} items",
            )
        return old[:keep] + tuple(self.value(t.elem, x, name) for x in add)

    def _changed_map(
        self, t: MapOf, pairs: list[Any], name: str, before: dict[str, Value]
    ) -> Value:
        """A map with some keys changed."""
        old = before.get(name)
        if (
            not isinstance(old, Map)
            or not pairs
            or not all(isinstance(x, list) and len(x) == 2 for x in pairs)
        ):
            raise LineRejected("state", f"`{name}` should be a map, or a list of its changed pairs")
        keys = self.plain_reader.keys(t.key)
        changes = [(keys.get(str(k), Map), self.value(t.val, x, name)) for k, x in pairs]
        if (
            len(new := dict(changes)) < len(pairs)
            or Map in new
            or any(old[k] == x for k, x in changes)
        ):
            raise LineRejected("state", f"`{name}` should list each changed key once")
        return old.among(new)

    def _check_clock(
        self, d: dict[str, Any], node: RecordedNode, received: SentMessage | None, starts: bool
    ) -> None:
        """Checks that the vector clock merges that of the received message and advances by one.

        If the node `starts`, its own entry only has to grow.
        """
        clock = d.get("clock")
        before = node.clock
        if not isinstance(clock, dict) or type(clock.get(node.name)) is not int:
            raise LineRejected("order", f"the vector clock has nothing for {node.name} itself")
        if [
            k
            for n, k in clock.items()
            if n not in self.nodes or type(k) is not int or not 0 < k < 1 << 63
        ]:
            raise LineRejected(
                "order", f"the vector clock counts the steps of {', '.join(self.nodes)}"
            )
        if starts and clock[node.name] <= before.get(node.name, 0):
            raise LineRejected("order", f"the vector clock of {node.name} does not advance")
        if not starts:
            seen = received.clock if received else {}
            want = {**before, node.name: before.get(node.name, 0) + 1}
            for n, k in seen.items():
                if k > want.get(n, 0):
                    want[n] = k
            if clock != want:
                raise LineRejected(
                    "order",
                    f"the vector clock should be {dict(sorted(want.items()))}: a line is missing, "
                    "or altered",
                )
        node.clock = clock

    def value(self, t: Any, j: Any, what: str) -> Value:
        try:
            return self.plain_reader.read(t, j)
        except NotAValue as why:
            raise LineRejected("state", f"`{what}`: {why}") from None


__all__ = ["LineChecks", "LineRejected", "RecordedNode", "same"]
