"""Reads the messages that an event of a log sent and received, and matches them with a step's.

The binding, the user's TOML file for the log, says in `[send]` and `[receive]` where a line has its
messages. `[message.M]` says when an object is an M (`when`, over the fields of the object) and
where its fields are. By default a field has the same name, and an object is an M if its `type` (or
`message`, `name`, `kind`) is "M".

A message of the spec is a `Rec`: the values of its payload, then its receiver and its sender if it
declares them. A log may omit some of these, so a logged message becomes a *pattern*. For a message
`Vote` with the fields `term` and `granted`, the object `{"type": "Vote", "term": 3}` is the pattern
`{0: 3}`, which fits each Vote of term 3. `SentLine` and `ReceivedLine` add the log's id of the
message.

Several of the messages that a step sent may fit one pattern. So `find_matchings` enumerates the
ways to pair them with the logged ones.

Terms in this file:

    line       a `SentLine` or `ReceivedLine`: what the log says about one message. An event that
               sends three messages has three of them.
    kind       a type of message in the spec, such as `Vote`
    identity   the value that names a process in the spec; a `single process` has none
    getter     an expression of the binding, compiled to a function of a log line's fields
    MISSING    what a getter returns if the log has no such field; unlike None, which is null

The expression `missing` gives MISSING. A binding says `message = "missing"` if the log has only the
ids of messages, and not their content.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.errors import suggest_name
from spectrace.core.interface.machine import UnreadableValue
from spectrace.core.interface.spec import Instance, MessageType, Rec, Value, types
from spectrace.logs.events.binding import Binding
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import (
    MISSING,
    FieldCompiler,
    Fields,
    Getter,
    has_null_branch,
    key_of,
)
from spectrace.logs.events.values import FieldReader, OutOfRange
from spectrace.logs.spec.in_flight import MessagesById
from spectrace.logs.spec.values import Decoder

KIND_FIELDS = ("type", "message", "name", "kind")


@dataclass(slots=True)
class MessagePattern:
    """What is known of a message: its kind, and some values by position in the full record."""

    message: MessageType
    known: dict[int, Value]
    absent: tuple[str, ...] = ()  # the fields that the binding reads and the line lacks

    def fits(self, m: Rec) -> bool:
        if m.name != self.message.name:
            return False
        for i, value in self.known.items():  # noqa: SIM110  # `all` takes twice as long
            if m.values[i] != value:
                return False
        return True

    def whole(self) -> Rec | None:
        """The message itself, if all its values are known."""
        n = len(self.message.full.fields)
        if len(self.known) < n:
            return None
        return Rec(self.message.name, tuple(self.known[i] for i in range(n)))


def fits_any(patterns: list[MessagePattern], m: Rec) -> bool:
    for pattern in patterns:  # noqa: SIM110  # as above
        if pattern.message.name == m.name and pattern.fits(m):
            return True
    return False


@dataclass(slots=True)
class WantedMessage:
    """What is known of the message that a handler receives."""

    kind: MessageType
    receiver: Value  # None: any
    patterns: list[MessagePattern]  # it fits one of them, if there are any

    def matches(self, m: Rec) -> bool:
        kind = self.kind
        if m.name != kind.name:
            return False
        if kind.to and self.receiver not in (None, m.values[len(kind.payload.fields)]):
            return False
        return not self.patterns or fits_any(self.patterns, m)

    def whole(self) -> Rec | None:
        """The message itself, if all its values are known."""
        return self.patterns[0].whole() if len(self.patterns) == 1 else None


# The identities that a name in the log may stand for: several, if it can be read as a value of
# several types of process. None means no constraint, and `{None}` a `single process`.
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


@dataclass(slots=True)
class ReceivedLine:
    """What an event says about the message it received.

    `patterns`: one for each kind that it may be.
    `id`: the log's id of the message, or MISSING.
    `open`: it may come from outside the log, so it need not have been sent.
    `sender`: set only where the spec's message has no sender.
    """

    patterns: list[MessagePattern]
    id: Any
    open: bool
    sender: Identities = None


@dataclass(slots=True)
class SentLine:
    """What an event says about a message it sent.

    `patterns`, `id`: as in `ReceivedLine`.
    `lost`: the sender knows that it did not arrive.
    `to`: its receiver; set only where the spec's message has no receiver.
    """

    patterns: list[MessagePattern]
    id: Any
    lost: bool
    to: Identities = None

    def has_both_ends(self) -> bool:
        """Does the message of the spec have a receiver and a sender?"""
        return all([p.message.to and p.message.sender for p in self.patterns])  # noqa: C419  # a list is faster


class MessageReader:
    """Reads messages as the binding describes them.

    reader: compiles the binding's expressions to getters.
    decoder: converts what they return, the *raw* values of the log, to values of the spec.
    """

    def __init__(
        self, binding: Binding, instance: Instance, reader: FieldCompiler, decoder: Decoder
    ) -> None:
        self.binding = binding
        self.instance = instance
        self.reader = reader
        self.decoder = decoder
        self.has_absent_fields = False
        self.unknown: Counter[str] = Counter()  # kinds of messages that the binding does not cover
        for name in binding.message:
            if name not in instance.messages:
                known = instance.messages
                what = f"{instance.model.name} has no message `{name}`"
                raise binding.error(what, f"message.{name}", suggest_name(name, known))
        # the name of a message of the spec → how to recognise and read it
        self.kinds = {n: self._kind(n, m) for n, m in instance.messages.items()}
        self.receiver_types = {n: self._receiver_types(n) for n in instance.messages}
        self.process_types = self._receiver_types(None)
        # Getters for the keys of [send] and [receive], which ../events/binding.py explains.
        s = binding.send
        r = binding.receive
        self.each = self.reader.read_value(s.each)  # the list of an event's sent messages
        self.sent_message = self.reader.read_value(s.message, only_warns=True)
        self.lost = self.reader.read(s.lost)
        self.sent_id = self._optional(s.id)
        self.sent_to = self._optional(s.to)
        self.when = self.reader.read(r.when)  # has the event received a message?
        self.message = self.reader.read_value(r.message, only_warns=True)
        self.id = self._optional(r.id)
        self.sender = self._optional(r.sender)
        # For each kind that has a receiver, the function that converts a raw one.
        self._receiver_readers = {
            name: decoder.field_reader(m.to, str(s.to))
            for name, m in instance.messages.items()
            if m.to
        }
        self._cached_identities: dict[Any, Identities] = {}
        # A cache of `_read_origin` by sender, for logs in which only the id tells the message.
        self._origins: dict[Any, tuple[list[MessagePattern], Identities]] = {}
        self.sends = s.each != "[]"  # does the log report what is sent?
        # ids link each receipt to its send
        self.paired = self.sends and s.id is not None and r.id is not None
        kinds = instance.messages.values()
        # The log gives receivers or senders that some messages of the spec do not have.
        self.with_addresses = self.paired and (
            (s.to is not None and not all(m.to for m in kinds))
            or (r.sender is not None and not all(m.sender for m in kinds))
        )

    def _optional(self, text: str | None) -> Getter | None:
        return None if text is None else self.reader.read_value(text)

    def _kind(
        self, name: str, m: MessageType
    ) -> tuple[Getter, list[tuple[int, Getter, FieldReader]]]:
        """Compiles `[message.M]`: returns the test whether an object is an M, and for each field of
        M its position, its getter and its converter."""
        given = dict(self.binding.message.get(name, {}))
        when = given.pop("when", None)
        names = [n for n, _ in m.payload.fields]
        unknown = [k for k in given if k not in names]
        if unknown:
            have = f"it has {', '.join(names)}" if names else "it has none"
            raise self.binding.error(
                f"the message {name} has no field `{unknown[0]}`",
                unknown[0],
                suggest_name(unknown[0], names) or have,
            )
        fields = []
        for i, (field, t) in enumerate(self._list_read(m)):
            getter = (
                self.reader.read_value(given[field]) if field in given else self.reader.field(field)
            )
            text = f"{given.get(field, field)} of {name}"
            fields.append((i, getter, self.decoder.field_reader(t, text)))
        # a faster form of the default, unless [fields] redefines one of its names
        if when is None and self.binding.fields.keys().isdisjoint(KIND_FIELDS):
            return lambda data: name in map(data.get, KIND_FIELDS), fields
        default = f'"{name}" in [{", ".join(KIND_FIELDS)}]'
        return self.reader.read(default if when is None else when), fields

    def _list_read(self, m: MessageType) -> tuple[tuple[str, types.Type], ...]:
        """The fields to read. A log's own `connection` is seldom the number that the spec means."""
        fields = m.payload.fields
        is_left_out = m.has_connection and fields[-1][0] not in self.binding.message.get(m.name, {})
        return fields[:-1] if is_left_out else fields

    def list_fields(self) -> Iterator[str]:
        """Yields the names of the fields that are read from a logged message."""
        for name, message in self.instance.messages.items():
            given = self.binding.message.get(name, {})
            yield from (field for field, _ in self._list_read(message) if field not in given)
            for text in given.values():
                yield from self.reader.list_fields(text) if isinstance(text, str) else ()

    # ── reading ──

    def read_compared(self, e: LogEvent, sends: bool) -> list[Any]:
        """Returns everything about an event's messages that is compared with the spec.

        It serves the report of the log's unread fields (rules.py). Ids, losses, and addresses that
        the spec's message lacks count only if ids link receipts to sends.

        sends: whether to include the messages that the event sent.
        """
        sent = self.sent(e) if sends else None
        compared: list[Any] = [sent is None]  # an empty list says that nothing was sent
        for line in filter(None, [self.received(e), *(sent or ())]):
            compared += [(pattern.message.name, pattern.known) for pattern in line.patterns]
            if self.paired:
                compared += [line.id, isinstance(line, SentLine) and line.lost]
            if self.paired and "self" in self.binding.names:
                compared.append(line.to if isinstance(line, SentLine) else line.sender)
        return compared

    def received(self, e: LogEvent) -> ReceivedLine | None:
        """Reads what an event says about the message it received.

        Returns None if it received none, or one that the spec does not have.
        """
        if not self.when(e.data):
            return None
        raw_sender = self.sender(e.data) if self.sender else MISSING
        # With `message = "missing"`, lines differ only in sender and id, so the rest can be cached.
        is_by_id = self.binding.receive.message == "missing" and (
            raw_sender is MISSING or type(raw_sender) is str
        )
        origin = self._origins.get(raw_sender) if is_by_id else None
        if origin is None:
            origin = self._read_origin(e, raw_sender)
            if is_by_id:
                self._origins[raw_sender] = origin
        patterns, sender = origin
        if not patterns:
            return None
        if self.binding.receive.open:
            patterns = self._select_in_range(e, patterns)
        message_id = key_of(self.id(e.data)) if self.id else MISSING
        if message_id is MISSING and self.id:
            self._warn(e, self.id(e.data), str(self.binding.receive.id), "an id")
        return ReceivedLine(patterns, message_id, self.binding.receive.open, sender)

    def _select_in_range(self, e: LogEvent, patterns: list[MessagePattern]) -> list[MessagePattern]:
        """The patterns that a message from outside can have. Raises OutOfRange if there is none."""
        selected = []
        for pattern in patterns:
            try:
                for position, value in pattern.known.items():
                    name, t = pattern.message.full.fields[position]
                    self.decoder.check_range(e, t, value, f"{name} of {pattern.message.name}")
                selected.append(pattern)
            except OutOfRange:
                if not selected and pattern is patterns[-1]:
                    raise
        return selected

    def _read_origin(self, e: LogEvent, raw_sender: Any) -> tuple[list[MessagePattern], Identities]:
        """Returns the patterns of a received message, and the identities of its logged sender.

        A sender is written into the patterns of the kinds that have one, as their last value. The
        second result is then None, as it is if the log gives no sender or an unknown one.
        """
        patterns = self._patterns(e, self.message(e.data), self.binding.receive.message)
        if raw_sender is MISSING:
            return patterns, None
        # A line that gives only an id may be of any kind. But a single process has no identity, and
        # so has not sent the kinds that carry one.
        if len(patterns) > 1 and self._is_single_process(raw_sender):
            patterns = [pattern for pattern in patterns if not pattern.message.sender] or patterns
        has_sender = False
        for pattern in patterns:
            if t := pattern.message.sender:
                text = str(self.binding.receive.sender)
                last = len(pattern.message.full.fields) - 1
                pattern.known[last] = self.decoder.field(e, t, raw_sender, text)
                has_sender = True
        if has_sender or not patterns:
            return patterns, None
        senders = self._identities(None, raw_sender)
        if senders is None and self._is_single_process(raw_sender):
            return patterns, frozenset([None])  # it has no identity
        if senders is None and self.process_types and not self.binding.receive.open:
            self._warn(e, raw_sender, str(self.binding.receive.sender), "a process of the spec")
        return patterns, senders

    def sent(self, e: LogEvent) -> list[SentLine] | None:
        """What an event says about the messages it sent; None if it says nothing."""
        if not self.sends:
            return None
        items = self.each(e.data)
        if not isinstance(items, (list, tuple)):
            self._warn(e, items, self.binding.send.each, "a list")
            return None
        lines = []
        for item in items:
            data = {**e.data, self.binding.send.as_: item}
            patterns = self._patterns(e, self.sent_message(data), self.binding.send.message)
            if not patterns:
                continue
            to = self._read_receiver(e, patterns, self.sent_to(data)) if self.sent_to else None
            message_id = key_of(self.sent_id(data)) if self.sent_id else MISSING
            if message_id is MISSING and self.sent_id:
                self._warn(e, self.sent_id(data), str(self.binding.send.id), "an id")
            lines.append(SentLine(patterns, message_id, bool(self.lost(data)), to))
        return lines

    def _read_receiver(self, e: LogEvent, patterns: list[MessagePattern], raw: Any) -> Identities:
        """Writes the logged receiver `raw` into the patterns of the kinds that have a receiver.

        If no kind has one, it returns the identities that `raw` may stand for, for `SentLine.to`.
        In all other cases it returns None.
        """
        if raw is MISSING:
            return None
        has_receiver = False
        for pattern in patterns:
            if read := self._receiver_readers.get(pattern.message.name):
                pattern.known[len(pattern.message.payload.fields)] = read(e, raw)
                has_receiver = True
        if has_receiver:
            return None
        names = tuple([pattern.message.name for pattern in patterns])
        receivers = self._identities(names, raw)
        if receivers is None and any(self.receiver_types[name] for name in names):
            self._warn(e, raw, str(self.binding.send.to), "a receiver of the message")
        # Only an id can link them to the line that receives the message.
        return receivers if self.paired else None

    def _receiver_types(self, message: str | None) -> set[types.Type]:
        """The types of the processes that receive a message (None: of all processes)."""
        # The first parameter of an action of a process with identities is `("self", its type)`.
        actions = [a for a in self.instance.actions if a.params and a.params[0][0] == "self"]
        return {
            a.params[0][1]
            for a in actions
            if message is None or (a.receive and a.receive.message == message)
        }

    def _identities(self, messages: tuple[str, ...] | None, raw: Any) -> Identities:
        """Returns the identities that a logged name may stand for, or None if there are none.

        They are sought among the receivers of `messages`, or among all processes if that is None.
        """
        key = (messages, repr(raw))
        if key not in self._cached_identities:
            receivers = self.process_types
            if messages is not None:
                receivers = set().union(*(self.receiver_types[name] for name in messages))
            identities = set()
            for t in receivers:
                with suppress(UnreadableValue):
                    identities.add(self.decoder.read(t, raw))
            self._cached_identities[key] = frozenset(identities) or None
        return self._cached_identities[key]

    def _is_single_process(self, raw: Any) -> bool:
        """Does a field name a `single process`, which has no identity?"""
        return any(
            str(raw).lower() == name.lower() or str(raw) in self.decoder.written.get(name, ())
            for name, process in self.instance.model.processes.items()
            if process.ident is None
        )

    def _warn(self, e: LogEvent, raw: Any, text: str, expected: str) -> None:
        """Warns that the expression `text` has given a value `raw` that is not what is `expected`.

        There is no warning for MISSING, or for the null that an expression like `x if c else null`
        gives on purpose.
        """
        if raw is not MISSING and not (raw is None and has_null_branch(text)):
            self.reader.note_skipped(e.data, text, f"it is not {expected}")

    def _patterns(self, e: LogEvent, data: Any, text: str) -> list[MessagePattern]:
        """Returns a pattern for each kind of message that the logged object `data` may be.

        text: the expression of the binding that has given `data`.
        An object of no known kind is counted in `unknown`.
        """
        if text == "missing":  # only the id identifies the message
            return [MessagePattern(m, {}) for m in self.instance.messages.values()]
        if not isinstance(data, dict):
            self._warn(e, data, text, "an object")
            return []
        patterns = []
        for name, (when, fields) in self.kinds.items():
            if when(data):
                known = {}
                for i, getter, read in fields:
                    raw = getter(data)
                    if raw is not MISSING:
                        known[i] = read(e, raw)
                message = self.instance.messages[name]
                absent = []
                if len(known) < len(fields):
                    self.has_absent_fields = True
                    absent = [message.full.fields[i][0] for i, _, _ in fields if i not in known]
                patterns.append(MessagePattern(message, known, tuple(absent)))
        if not patterns:
            self.unknown[_title(data)] += 1
        return patterns


def _title(data: Fields) -> str:
    return str(next((data[k] for k in KIND_FIELDS if k in data), "?"))


def find_matchings(
    lines: list[SentLine], sent: dict[Rec, int], complete: bool, shared: bool
) -> Iterator[MessagesById]:
    """Yields each way to give every line a sent message that fits it, as a dict id → message.

    If a step sent Vote(1) and Vote(2), and the lines with the ids a and b say only "Vote", there
    are two ways. Lines that are lost or have no id need a message too, but are not in the dict.

    `sent`: message → how often it was sent.
    `complete`: each message must have a line.
    `shared`: one message to several receivers may have several lines, as in a set network.
    """
    seen: set[Any] = set()
    for assignment, left in _assign(lines, sent, shared):
        key = tuple(assignment.items())
        if key not in seen and not (complete and left):
            seen.add(key)
            yield assignment


def _assign(
    lines: list[SentLine], sent: dict[Rec, int], shared: bool
) -> Iterator[tuple[MessagesById, bool]]:
    """Yields all assignments of messages to lines, each with whether a message is left over.

    This is backtracking without recursion, as an event may send thousands of messages. `ways` has,
    for each line up to the current one, the fitting messages that are still to try. `used` counts
    the lines of each message, `free` the messages without a line, and `named` is the assignment so
    far. Lines with the same id must get the same message.
    """
    if not lines:
        yield {}, bool(sent)
        return
    fits = [[m for m in sent if any(p.fits(m) for p in line.patterns)] for line in lines]
    named: MessagesById = {}
    used = dict.fromkeys(sent, 0)
    # If messages are `shared`, each counts once, and may have any number of lines.
    free = len(sent) if shared else sum(sent.values())
    # the message of each line, and whether this line is the first with its id
    chosen: list[tuple[Rec, bool]] = []
    ways = [iter(fits[0])]
    while ways:
        line = lines[len(ways) - 1]
        # A lost message needs a match too, but gets no id, so no line can receive it.
        named_at = MISSING if line.lost else line.id
        # Undo the previous choice for this line.
        if len(chosen) == len(ways):
            m, first = chosen.pop()
            used[m] -= 1
            # The message is free again: always if copies are counted, else if this was its last
            # line.
            free += not shared or not used[m]
            if first:
                del named[named_at]
        # Take the next message that is available and agrees with the id. If there is none, go back
        # to the previous line.
        for m in ways[-1]:
            if (shared or used[m] < sent[m]) and named.get(named_at, m) == m:
                break
        else:
            ways.pop()
            continue
        free -= not shared or not used[m]
        used[m] += 1
        chosen.append((m, named_at is not MISSING and named_at not in named))
        if chosen[-1][1]:
            named[named_at] = m
        if len(ways) == len(lines):
            yield dict(named), free > 0
        else:
            ways.append(iter(fits[len(ways)]))
