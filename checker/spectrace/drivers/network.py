"""The network of the code that `drive` tests: it holds each message until the spec delivers it.

The code gets a `Network`, and what it sends during a step collects in the outbox of the `Mailbox`.
After the step, `match` pairs these with the messages that the spec sends: as sets, as bags, or in
the order of each channel, according to the spec's network.

The code's own object is kept under the spec's message. When the spec later delivers `Vote(n1)`, the
code gets that object back, with any fields that the spec does not know. A message that the code
never sent, such as a forged one, is built from the spec's values.

`drive` takes the code through behaviours of a spec. The *driver* is the user's class that connects
the two. A `Mismatch` says that the code differs from the spec, and a `DriverError` that the driver
is wrong. A `Message` of the spec has a name and `values`: its fields, then the receiver and the
sender if the spec has them. A `Label` names a step of the spec.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import Any, NamedTuple

from spectrace.core.interface.machine import (
    TYPE,
    ConversionError,
    Key,
    convert_fields,
    show_plain,
    split_tagged,
)
from spectrace.drivers.errors import DriverError, Mismatch, WrongStep, suggest
from spectrace.drivers.models.machine import DrivenModel, Label, Message, MessageKind
from spectrace.drivers.models.shapes import Record, Value
from spectrace.drivers.values import snapshot

ORDERED = ("fifo", "tcp")
UNTRANSLATED = "; with --code-leads, they need no translation"
ANY_CONNECTION = -1  # the spec decides over which one a message of the code goes
EVERYONE = object()  # the receiver of a broadcast


class _Sent(NamedTuple):
    """A message that the code has sent in this step."""

    name: str
    values: tuple[Value, ...]
    """Its fields and receiver, then its sender if the code gave one and the spec keeps it."""
    original: Any


class Close(NamedTuple):
    """A tcp connection that the code has closed in this step."""

    to: Any
    number: int | None
    sent_before: list[str]
    """The receivers of the messages that it had sent by then."""


class Network:
    """What the code sends here is compared with what the spec sends in the same step.

    A message is a dict with its name under "type", a tuple of its name and fields, or an object
    with the fields as attributes whose class has that name.
    """

    def __init__(self, mailbox: Mailbox) -> None:
        self._mailbox = mailbox

    def send(self, to: Any, message: Any, sender: Any = None) -> None:
        """Sends a message to one process. The sender is compared only if it is given."""
        self._mailbox.post(to, message, sender)

    def broadcast(self, message: Any, sender: Any = None) -> None:
        """Sends a message to every process that handles it, as `send` without `to` does."""
        self._mailbox.post(EVERYONE, message, sender)

    def close(self, to: Any, connection: int | None = None, sender: Any = None) -> None:
        """Closes the tcp connection that `send` would use, or the one with this number."""
        self._mailbox.defer_error(self._mailbox._hang_up, to, connection, sender)

    def listen(self, host: str, port: int, serve: Callable[..., Any] | None) -> None:
        """Offers sockets in memory. `serve(reader, writer)` is awaited for each connection.

        The connection is closed when that returns. With None, connections are refused.
        """
        self._mailbox.listen(host, port, serve)

    __call__ = send


class Mailbox:
    """The messages of one behaviour.

    translate: converts a message of the code; None for one that is not in the spec.
    ignored: the names of the messages that are not compared.
    """

    def __init__(
        self, spec: DrivenModel, translate: Callable[[Any], Any], ignored: Collection[str]
    ) -> None:
        self.spec = spec
        self.translate = translate
        self.ignored = ignored
        self.outbox: list[_Sent] = []
        self.closes: list[Close] = []
        # Errors wait for the end of the step, since the code might catch them.
        self.error: Exception | None = None
        self._in_transit: dict[Message, list[Any]] = {}  # the code's objects, the oldest first

    def post(self, to: Any, message: Any, sender: Any) -> None:
        """Puts a message of the code into the outbox."""
        self.defer_error(self._post, to, message, sender)

    def defer_error(self, function: Callable[..., None], *args: Any) -> None:
        """Calls a function for the code. The first error is kept in `error`."""
        try:
            function(*args)
        except Exception as error:
            if self.error is None:
                self.error = error

    def listen(self, host: str, port: int, serve: Any) -> None:
        hint = "write `network tcp` in the spec, and pass --code-leads or `code_leads=True`"
        raise DriverError("`listen` needs a tcp network, and that the code leads", hint)

    def _hang_up(self, to: Any, number: int | None, sender: Any) -> None:
        if self.spec.network != "tcp":
            raise DriverError("only `network tcp` has connections to close")
        sent = (Message(x.name, x.values) for x in self.outbox)
        self.closes.append(Close(to, number, list(map(self.spec.name_receiver, sent))))

    def close(self) -> None:
        """Drops later messages, and the reference to the driver."""
        self.translate = lambda message: None

    def _post(self, to: Any, message: Any, sender: Any) -> None:
        """Converts a message to the spec's values, and adds an entry for each receiver.

        It drops a message that is ignored, or that `translate` turns into None.
        """
        translated = self.translate(message)
        if translated is None and message is not None:
            return
        try:
            name, fields = split_tagged(translated, self.spec.messages)
        except ConversionError as error:
            raise DriverError(f"the code sends a message whose name {error}") from None
        if isinstance(name, str) and name in self.ignored:
            return
        kind = self.spec.messages.get(name) if isinstance(name, str) else None
        if kind is None:
            raise self._describe_unknown(name, translated)
        original = snapshot(message)
        try:
            converters = {field: shape.from_plain for field, shape in kind.fields.items()}
            values = convert_fields(name, converters, fields)
            if self.spec.network == "tcp":
                values += (ANY_CONNECTION,)
            for address in self._list_addresses(kind, to, sender):
                self.outbox.append(_Sent(name, values + address, original))
        except ConversionError as error:
            text = f"the code sends {show_plain(translated)}: {error.describe(name)}"
            # A value of the right kind that the spec does not have, such as an unknown name, is a
            # mistake of the code. A value of another kind is one that the driver has not converted.
            if error.has_shape:
                raise WrongStep(text) from None
            raise DriverError(
                text, "`translate(self, message)` can convert messages" + UNTRANSLATED
            ) from None

    def _list_addresses(self, kind: MessageKind, to: Any, sender: Any) -> list[tuple[Value, ...]]:
        """Returns the values that follow the fields, for each copy of a message.

        These are the receiver, if the spec's message has one, and the sender, if that is compared.
        """
        # `part` is what an error message blames.
        part = ".sender"
        try:
            origin: tuple[Value, ...] = ()
            if kind.sender and sender is not None:
                origin = (kind.sender.from_plain(sender),)
            part = ".to"
            if kind.receiver is None:
                return [origin]
            if to is EVERYONE:
                return [(receiver, *origin) for receiver in kind.receivers]
            return [(kind.receiver.from_plain(to), *origin)]
        except ConversionError as error:
            raise error.within(part) from None

    def _describe_unknown(self, name: Any, message: Any) -> Exception:
        text = f"the code sends {show_plain(message)}, which is no message of {self.spec.name}"
        if not isinstance(name, str):
            return DriverError(
                text,
                f'a message is a dict with its name under "{TYPE}", a tuple that begins with its '
                "name, or an object whose class has that name; `translate` can convert others"
                + UNTRANSLATED,
            )
        return WrongStep(f"{text} ({suggest(name, self.spec.messages)})")

    # comparison

    def match(self, expected: Sequence[Message]) -> list[tuple[Message, Any]] | None:
        """Pairs each message in the outbox with one of those that the spec sends.

        Returns the spec's messages with the code's objects, or None if the two send different ones.
        It changes nothing, so several steps of the spec can be tried before `accept`.

            set    both must send the same messages, however often
            bag    each message of the code uses up one of the spec
            fifo   likewise, and that must be the first one left in its channel; also in tcp
        """
        is_set = self.spec.network == "set"
        remaining = self.drop_ignored(expected)
        pairs = []
        # Messages with a sender go first. One without matches any sender, and could otherwise use
        # up the only partner of one with a sender.
        outbox = self.outbox
        if len(outbox) > 1 and self.spec.network == "bag":
            outbox = sorted(outbox, key=lambda sent: -len(sent.values))
        for sent in outbox:
            found = [m for m in (expected if is_set else remaining) if self._is_same(sent, m)]
            if not found:
                return None
            if is_set:
                remaining = [message for message in remaining if message not in found]
                pairs += [(message, sent.original) for message in found]
                continue
            message = next((m for m in found if self._is_next(m, remaining)), None)
            if message is None:
                return None
            remaining.remove(message)
            pairs.append((message, sent.original))
        return None if remaining else pairs

    def _is_same(self, sent: _Sent, message: Message) -> bool:
        """Is a message of the code one of the spec? Its values may lack the last, the sender."""
        if sent.name != message.name:
            return False
        values = list(message.values[: len(sent.values)])
        if self.spec.network == "tcp":
            values[len(self.spec.messages[sent.name].fields)] = ANY_CONNECTION
        return sent.values == tuple(values)

    def drop_ignored(self, messages: Sequence[Message]) -> list[Message]:
        return [message for message in messages if message.name not in self.ignored]

    def _is_next(self, message: Message, remaining: Sequence[Message]) -> bool:
        """Does no earlier message of its fifo channel remain to be sent?"""
        if self.spec.network not in ORDERED:
            return True
        channel = self._channel(message)
        return next(m for m in remaining if self._channel(m) == channel) == message

    def _channel(self, message: Message) -> object:
        # The last two values are the receiver and the sender.
        return self.spec.messages[message.name].channel, message.values[-2:]

    def describe_difference(self, expected: Sequence[Message]) -> Mismatch:
        """Returns the error for an outbox that `match` has refused, with both lists of messages.

        The spec's senders are shown only if the code has given some.
        """
        spec = self.spec
        actual = []
        has_senders = False
        for sent in self.outbox:
            kind = spec.messages[sent.name]
            unsigned = len(kind.fields) + bool(kind.receiver) + (spec.network == "tcp")
            has_sender = len(sent.values) > unsigned
            has_senders |= has_sender
            actual.append(spec.describe_message(Message(sent.name, sent.values), has_sender))
        wanted = [spec.describe_message(m, has_senders) for m in self.drop_ignored(expected)]
        text = "the code sends other messages than the spec"
        if sorted(wanted) == sorted(actual):
            text = "the code sends the messages in another order than the spec"
        elif spec.network not in ORDERED:
            wanted.sort()
            actual.sort()
        return WrongStep(text, ", ".join(wanted) or "nothing", ", ".join(actual) or "nothing")

    # delivery

    def accept(self, pairs: list[tuple[Message, Any]]) -> None:
        """Empties the outbox into the network."""
        for message, original in pairs:
            self._in_transit.setdefault(message, []).append(original)
        self.outbox.clear()

    def forget_lost(self, key: Key, was_refused: bool) -> None:
        """Drops the objects of the messages that a tcp network has lost on the way to a state.

        Those are the newest, unless a refusal has lost all that were there before its step.
        """
        copies = self.spec.count_in_transit(key)
        for message, originals in list(self._in_transit.items()):
            count = copies.get(message, 0)
            self._in_transit[message] = originals[-count:] if was_refused else originals[:count]
            if not count:
                del self._in_transit[message]

    def take(self, label: Label) -> Any:
        """Returns the code's object for the message that a step receives, loses or duplicates.

        In a bag or fifo network, a receipt or loss removes the oldest copy, and a duplication adds
        one. The object is a snapshot, so the code may change it.
        """
        assert label.message is not None
        originals = None if label.is_forged else self._in_transit.get(label.message)
        if not originals:
            return _make_message(self.spec, label.message)
        # A set network keeps a message after its delivery, and hands out the newest object.
        if self.spec.network == "set":
            return snapshot(originals[-1])
        if label.signature.kind == "duplication":
            originals.append(originals[0])
            return snapshot(originals[0])
        return snapshot(originals.pop(0))


def _make_message(spec: DrivenModel, message: Message) -> Record:
    """A message of the spec as a plain value."""
    fields = zip(spec.messages[message.name].fields.items(), message.values)
    return Record({TYPE: message.name, **{n: shape.to_plain(x) for (n, shape), x in fields}})
