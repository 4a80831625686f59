"""Reads the messages in a log: their kinds, their fields, and which messages an event sent and
received.

`[message.M]` says when an object is an M (`when`, over the fields of the object) and where its
fields are. By default a field has the same name, and an object is an M if its `type` (or
`message`, `name`, `kind`) is "M".
"""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.conformance.events.binding import Binding
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING, FieldCompiler, Fields, Getter, key_of
from spectrace.conformance.events.values import Decoder, UnreadableValue
from spectrace.core.typed.instance import Instance, MessageType
from spectrace.core.typed.types import Type
from spectrace.core.typed.values import Rec, Value


@dataclass
class MessagePattern:
    """What is known of a message: its kind, and some values by position in the full record."""

    message: MessageType
    known: dict[int, Value]

    def fits(self, m: Rec) -> bool:
        return m.name == self.message.name and all(m.values[i] == v for i, v in self.known.items())

    def whole(self) -> Rec | None:
        """The message itself, if all its values are known."""
        n = len(self.message.full.fields)
        return (
            Rec(self.message.name, tuple(self.known[i] for i in range(n)))
            if len(self.known) == n
            else None
        )


# the identities that a name may stand for; None: no constraint
Identities = frozenset[Value] | None


class AddressedMessage(Rec):
    """A message with its receivers and sender from the log, where the spec's message does not have
    them (a broadcast has no receiver).
    """

    to: Identities = None
    sender: Value = None

    @staticmethod
    def of(m: Rec, to: Identities, sender: Value) -> AddressedMessage:
        addressed = AddressedMessage(m.name, m.values)
        addressed.to = to
        addressed.sender = sender
        return addressed


@dataclass
class ReceivedLine:
    """What an event says about the message it received.

    `patterns`: one for each kind that it may be.
    `open`: it may come from outside the log.
    `sender`: set only where the spec's message has no sender.
    """

    patterns: list[MessagePattern]
    id: Any
    open: bool
    sender: Identities = None


@dataclass
class SentLine:
    """What an event says about a message it sent.

    `lost`: the sender knows that it did not arrive.
    `to`: only where the spec's message has no receiver.
    """

    patterns: list[MessagePattern]
    id: Any
    lost: bool
    to: Identities = None


class MessageReader:
    """Reads messages as the binding describes them."""

    def __init__(
        self, binding: Binding, instance: Instance, reader: FieldCompiler, decoder: Decoder
    ) -> None:
        self.binding = binding
        self.instance = instance
        self.reader = reader
        self.decoder = decoder
        self.unknown: Counter[str] = Counter()  # kinds of messages that the binding does not cover
        for name in binding.message:
            if name not in instance.messages:
                known = instance.messages
                what = f"{instance.model.name} has no message `{name}`"
                raise binding.error(what, f"message.{name}", suggest_name(name, known))
        self.kinds = {n: self._kind(n, m) for n, m in instance.messages.items()}
        self.receiver_types = {n: self._receiver_types(n) for n in instance.messages}
        self.process_types = self._receiver_types(None)
        s = binding.send
        r = binding.receive
        self.each = self.reader.read(s.each)
        self.sent_message = self.reader.read(s.message)
        self.lost = self.reader.read(s.lost)
        self.sent_id = self._optional(s.id)
        self.sent_to = self._optional(s.to)
        self.when = self.reader.read(r.when)
        self.message = self.reader.read(r.message)
        self.id = self._optional(r.id)
        self.sender = self._optional(r.sender)
        self.sends = s.each != "[]"  # lines report what they send
        # ids link each receipt to its send
        self.paired = self.sends and s.id is not None and r.id is not None
        kinds = instance.messages.values()
        # The log gives receivers or senders that some messages of the spec do not have.
        self.with_addresses = self.paired and (
            (s.to is not None and not all(m.to for m in kinds))
            or (r.sender is not None and not all(m.sender for m in kinds))
        )

    def _optional(self, text: str | None) -> Getter | None:
        return None if text is None else self.reader.read(text)

    def _kind(
        self, name: str, m: MessageType
    ) -> tuple[Getter, list[tuple[int, Type, Getter, str]]]:
        given = dict(self.binding.message.get(name, {}))
        when = given.pop("when", f'"{name}" in [type, message, name, kind]')
        names = [n for n, _ in m.payload.fields]
        unknown = [k for k in given if k not in names]
        if unknown:
            have = f"it has {', '.join(names)}" if names else "it has none"
            raise self.binding.error(
                f"the message {name} has no field `{unknown[0]}`",
                unknown[0],
                suggest_name(unknown[0], names) or have,
            )
        fields = [
            (
                i,
                t,
                self.reader.read(given[n]) if n in given else self.reader.field(n),
                str(given.get(n, n)),
            )
            for i, (n, t) in enumerate(m.payload.fields)
        ]
        return self.reader.read(when), fields

    # ── reading ──

    def received(self, e: LogEvent) -> ReceivedLine | None:
        """What an event says about the message it received; None if it received none of the
        spec.
        """
        if not self.when(e.data):
            return None
        patterns = self._patterns(e, self.message(e.data), self.binding.receive.message)
        if self.sender is not None:
            for p in patterns:
                self._add_address(
                    e,
                    p,
                    p.message.sender,
                    -1,
                    self.sender(e.data),
                    str(self.binding.receive.sender),
                )
        mid = key_of(self.id(e.data)) if self.id else MISSING
        sender = (
            self._identities(self.process_types, self.sender(e.data))
            if self.sender and not any(p.message.sender for p in patterns)
            else None
        )
        return ReceivedLine(patterns, mid, self.binding.receive.open, sender) if patterns else None

    def sent(self, e: LogEvent) -> list[SentLine] | None:
        """What an event says about the messages it sent; None if it says nothing."""
        if not self.sends:
            return None
        items = self.each(e.data)
        if not isinstance(items, list):
            return None
        out = []
        for item in items:
            data = {**e.data, self.binding.send.as_: item}
            patterns = self._patterns(e, self.sent_message(data), self.binding.send.message)
            if not patterns:
                continue
            to: Identities = None
            if self.sent_to is not None:
                for p in patterns:
                    at = len(p.message.payload.fields)
                    self._add_address(
                        e, p, p.message.to, at, self.sent_to(data), str(self.binding.send.to)
                    )
                if self.paired and not any(p.message.to for p in patterns):
                    to = self._identities(
                        set().union(*(self.receiver_types[p.message.name] for p in patterns)),
                        self.sent_to(data),
                    )
            mid = key_of(self.sent_id(data)) if self.sent_id else MISSING
            out.append(SentLine(patterns, mid, bool(self.lost(data)), to))
        return out

    def _receiver_types(self, message: str | None) -> set[Type]:
        """The types of the processes that receive a message (None: of all processes)."""
        actions = [a for a in self.instance.actions if a.params and a.params[0][0] == "self"]
        return {
            a.params[0][1]
            for a in actions
            if message is None or (a.receive and a.receive.message == message)
        }

    def _identities(self, types: set[Type], raw: Any) -> Identities:
        """The identities that a field may name, if any."""
        identities = set()
        for t in types if raw is not MISSING else ():
            with suppress(UnreadableValue):
                identities.add(self.decoder.read(t, raw))
        return frozenset(identities) or None

    def _patterns(self, e: LogEvent, data: Any, text: str) -> list[MessagePattern]:
        if text == "missing":  # only the id identifies the message
            return [MessagePattern(m, {}) for m in self.instance.messages.values()]
        if not isinstance(data, dict):
            return []
        kinds = [n for n, (when, _) in self.kinds.items() if when(data)]
        if not kinds:
            self.unknown[_title(data)] += 1
        return [MessagePattern(self.instance.messages[n], self._known(e, n, data)) for n in kinds]

    def _known(self, e: LogEvent, name: str, data: Fields) -> dict[int, Value]:
        known = {}
        for i, t, getter, text in self.kinds[name][1]:
            raw = getter(data)
            if raw is not MISSING:
                known[i] = self._read(e, t, raw, f"{text} of {name}")
        return known

    def _add_address(
        self, e: LogEvent, p: MessagePattern, t: Type | None, at: int, raw: Any, text: str
    ) -> None:
        if t is not None and raw is not MISSING:
            p.known[at % len(p.message.full.fields)] = self._read(e, t, raw, text)

    def _read(self, e: LogEvent, t: Type, raw: Any, text: str) -> Value:
        return self.decoder.field(e, t, raw, text)


def _title(data: Fields) -> str:
    return str(next((data[k] for k in ("type", "message", "name", "kind") if k in data), "?"))
