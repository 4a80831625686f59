"""The simulated network: it holds the code's messages as they are, and offers their delivery.

It behaves like the spec's. A bag delivers each message once, in any order. A fifo network keeps the
order between two processes. A set network may also deliver a message again. The name of a message
only selects its receivers and the driver's method, so the spec need not know it.

A property can ask a set network what was `sent`. That is known as long as all messages translate.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from dataclasses import replace
from typing import Any

from spectrace.core.interface.machine import (
    ConversionError,
    State,
    convert_fields,
    find_name,
    show_plain,
    split_tagged,
)
from spectrace.drivers.aio.loop import INCARNATION
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.errors import DriverError, Mismatch
from spectrace.drivers.leading.events import REDELIVERY, Envelope, Process
from spectrace.drivers.methods import DriverMethods
from spectrace.drivers.models.machine import DrivenModel, Message, Signature
from spectrace.drivers.network import EVERYONE, Mailbox
from spectrace.drivers.values import snapshot


class SimulatedNetwork(Mailbox):
    """The messages of one behaviour. reads: the variables that properties read.

    routes: the receivers for an address and the name of a message. All behaviours share them.
    """

    def __init__(
        self,
        methods: DriverMethods,
        translate: Callable[[Any], Any],
        reads: set[str],
        runtime: Runtime,
        routes: dict[Hashable, list[Process]],
    ) -> None:
        super().__init__(methods.spec, translate, ())
        self.methods = methods
        self.processes = list_processes(self.spec)
        self.stopped: set[Process] = set()
        self.has_dropped = False  # has a message in transit been lost other than by a step?
        self._runtime = runtime
        self.undelivered: set[str] = set()  # the names of messages that nobody handles
        self.pending: dict[Hashable, Envelope] = {}
        """The messages in transit by their keys, the oldest first."""
        self.redeliveries: dict[Hashable, Envelope] = {}
        self._repeats = self.spec.network == "set" and not methods.skips_duplicates
        self._routes = routes
        self._by_identity: dict[object, Process] = {x.identity: x for x in reversed(self.processes)}
        kinds = self.spec.messages
        channels = {kind.channel for kind in kinds.values() if self.spec.network == "set"}
        channels -= {kinds[name].channel for name in methods.ignored_messages}
        self.variables: State = dict.fromkeys(sorted(channels & reads), frozenset())
        """The spec's variables for the messages that were ever sent."""
        self.begin_step(0, None)

    def begin_step(self, number: int, tag: Hashable) -> None:
        self.sent: list[Envelope] = []
        self._step = number
        self._tag = tag
        self._counts: dict[Hashable, int] = {}

    # ── sending ──

    def _post(self, to: Any, message: Any, sender: Any) -> None:
        name, fields = self._read(message)
        if sender is None and (running := INCARNATION.get()):
            sender = running.process
        origin = self.find_process(sender)
        if self.variables:
            self._remember(to, message, sender)
        content = snapshot(message)
        for receiver in self._find_receivers(to, name):
            envelope = self._number(Envelope(name, content, fields, origin, receiver, self._step))
            self.note_sent(envelope)
            self._enqueue(envelope)

    def note_sent(self, envelope: Envelope) -> None:
        self.sent.append(envelope)
        if self.methods.driver.max_delay is not None:
            envelope.deadline = self._runtime.now + self.methods.driver.max_delay

    def _enqueue(self, envelope: Envelope) -> None:
        if envelope.receiver not in self.stopped:
            self.pending[envelope.key] = envelope

    def _remember(self, to: Any, message: Any, sender: Any) -> None:
        try:
            super()._post(to, message, sender)
        except DriverError, Mismatch:  # it may stand for any message of the spec
            self.variables = {}
        for name, values, _ in self.outbox:
            kind = self.spec.messages[name]
            if kind.sender and sender is None:
                self.variables.pop(kind.channel, None)
            elif kind.channel in self.variables:
                self.variables[kind.channel] |= {Message(name, values)}
        self.outbox.clear()

    def _number(self, envelope: Envelope) -> Envelope:
        key = envelope.name, str(envelope.receiver)
        envelope.number = self._counts[key] = self._counts.get(key, 0) + 1
        envelope.key = self._tag, envelope.name, envelope.receiver, envelope.number
        return envelope

    def _read(self, message: Any) -> tuple[str, dict[str, Any]]:
        """The name of a message and the spec's fields of it, as far as it has any."""
        name = None
        try:
            name, parts = split_tagged(self.translate(message) or message, self.spec.messages)
            if isinstance(name, str) and (kind := self.spec.messages.get(name)):
                shapes = kind.fields
                values = convert_fields(name, {n: x.from_plain for n, x in shapes.items()}, parts)
                return name, {n: shapes[n].to_plain(x) for n, x in zip(shapes, values)}
        except ConversionError:
            pass
        is_word = isinstance(name, str) and name.replace("-", "_").isidentifier()
        return str(name) if is_word else "a message", {}

    def find_sender(self, given: Any = None) -> Process | None:
        """By default, that is the process whose code is running."""
        running = INCARNATION.get()
        return self.find_process(running.process if running and given is None else given)

    def find_process(self, address: Any) -> Process | None:
        if address is None:
            return None
        if type(address) in (str, int) and address in self._by_identity:
            return self._by_identity[address]
        return next((x for x in self.processes if _is_at(x, address)), None) or _make_process(
            address
        )

    def _find_receivers(self, to: Any, name: str) -> list[Process]:
        if type(to) not in (str, int) and to is not EVERYONE:  # it may have no hash
            return self._list_receivers(to, name)
        if (to, name) not in self._routes:
            self._routes[to, name] = self._list_receivers(to, name)
        return self._routes[to, name]

    def _list_receivers(self, to: Any, name: str) -> list[Process]:
        is_broadcast = to is EVERYONE or to is None
        if not self.processes:
            if is_broadcast:
                raise DriverError("the spec has no processes to broadcast to", "send to each one")
            return [_make_process(to)]
        handlers = [s for s in self.spec.actions if s.kind == "handler" and s.name == name]
        kinds = {s.process for s in handlers}
        found = [x for x in self.processes if is_broadcast or _is_at(x, to)]
        is_unhandled = name in self.spec.messages and not handlers
        if is_unhandled and not (found and self.methods.takes_message(name)):
            self.undelivered.add(name)
            return []
        if not found:  # the code may call a single process anything
            found = [x for x in self.processes if x.kind == x.identity and x.kind in (kinds or x)]
            if len(found) != 1:
                hint = (
                    f"pass one of {', '.join(repr(x.identity) for x in self.processes)} to `send`"
                )
                raise DriverError(f"the code sends to {show_plain(to)}, which is no process", hint)
        # Several kinds of process may share an identity.
        found = [x for x in found if x.kind in kinds] or [*{x.identity: x for x in found}.values()]
        left_out = {s.process for s in handlers if s in self.methods.skipped | self.methods.outputs}
        return [x for x in found if x.kind not in left_out]

    # ── delivery ──

    def find_deliveries(self) -> dict[Hashable, Envelope]:
        """The part of `pending` that can arrive next."""
        if self.spec.network != "fifo":
            return self.pending
        first = {}
        earlier: dict[Process, set[Process | None]] = {}  # the senders, by receiver
        for envelope in self.pending.values():
            senders = earlier.setdefault(envelope.receiver, set())
            # An unknown sender may be any.
            is_behind = senders & {envelope.sender, None} if envelope.sender else senders
            if not is_behind:
                first[envelope.key] = envelope
            senders.add(envelope.sender)
        return first

    def drop(self, is_gone: Callable[[Envelope], bool], keeps_pending: bool = False) -> None:
        """Ends the delivery of some messages; with `keeps_pending`, only their repetition."""
        for kept in [self.redeliveries] if keeps_pending else [self.redeliveries, self.pending]:
            for envelope in list(filter(is_gone, kept.values())):
                del kept[envelope.key]
                self.has_dropped |= kept is self.pending

    def apply(self, envelope: Envelope, signature: Signature) -> None:
        """Changes the network by the delivery, loss or duplication of a message."""
        if signature.kind == "duplication":
            copy = self._number(replace(envelope, step=self._step))
            envelopes = list(self.pending.values())
            envelopes.insert(envelopes.index(envelope) + 1, copy)
            self.pending = {x.key: x for x in envelopes}
        elif signature is not REDELIVERY:
            del self.pending[envelope.key]
            if self._repeats:
                self.redeliveries[envelope.key] = envelope


def list_processes(spec: DrivenModel) -> list[Process]:
    kinds = dict.fromkeys(s.process for s in spec.actions if s.process)
    return [Process(kind, x) for kind in kinds for x in spec.sorts[kind]]


def _make_process(address: Any) -> Process:
    """A process that the spec does not have. Raises DriverError."""
    try:
        hash(address)
    except TypeError:
        text = f"{show_plain(address)} cannot be an address"
        raise DriverError(text, "use a string, a number or a tuple") from None
    return Process(None, address)


def _is_at(process: Process, address: Any) -> bool:
    return find_name(address, [str(process.identity)]) is not None
