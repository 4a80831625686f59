"""Which messages a step can receive, and which are in flight after it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cached_property
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.monitor.steps import StepRunner
from spectrace.conformance.validation.configs import Config, EventProgress, RejectionNote
from spectrace.conformance.validation.duplicates import Duplicates
from spectrace.conformance.validation.in_flight import (
    Delivered,
    DiscardedId,
    ExtraCopy,
    MessagesById,
    MessagesInFlight,
)
from spectrace.conformance.validation.matchings import find_matchings
from spectrace.conformance.validation.messages import (
    AddressedMessage,
    Identities,
    MessagePattern,
    ReceivedLine,
    SentLine,
    fits_any,
)
from spectrace.conformance.validation.plans import ActionCall
from spectrace.conformance.validation.rules import BindingRules, DecodedEvent, calls_in
from spectrace.spec.semantics.interpreter import State, sort_elements
from spectrace.spec.typed.instance import MessageType
from spectrace.spec.typed.values import Rec, Value


class Delivery:
    """The network of one search.

    `note`: is called with each reason why a message does not match.
    """

    def __init__(
        self, rules: BindingRules, machine: StepRunner, note: Callable[[RejectionNote], None]
    ) -> None:
        self.rules = rules
        self.machine = machine
        self.note = note
        self.instance = machine.instance
        self.binding = rules.binding
        self.set_network = self.instance.network == "set"
        # if so, only the state tracks the copies
        self.duplicates = any(config.action.kind == "duplication" for config in rules.calls())
        self.inferred: Duplicates | None = None  # duplicates that no rule of the binding makes
        # a step received without an id, which needs the network in the state
        self.needs_network = False

    def fits(self, config: Config, decoded: DecodedEvent) -> bool:
        """Is the received message in flight, with this content and between these processes?

        If the network is part of the state, only the processes are checked here, and `receivable`
        checks the rest.
        """
        r = decoded.received
        receiver = decoded.env.get("self")
        assert r
        if r.open or r.id is MISSING:
            return True
        m = config.in_flight.get(r.id)
        if self.machine.network_outside and (
            m is None or not fits_any(r.patterns, m) or _is_consumed(config, m)
        ):
            self.note(RejectionNote("received", config, what=(r, m, None)))
            return False
        if m is None and self.inferred:
            m = config.in_flight.get(Delivered("id", r.id))
        if not isinstance(m, AddressedMessage):
            return True
        to = m.to if m.to and receiver is not None and receiver not in m.to else None
        sender = (
            r.sender if r.sender and m.sender is not None and m.sender not in r.sender else None
        )
        if to or sender:
            self.note(RejectionNote("astray", config, what=(r, m, to, sender)))
        return not (to or sender)

    def receivable(
        self,
        config: Config,
        progress: EventProgress,
        call: ActionCall,
        args: dict[str, Value],
        decoded: DecodedEvent,
        quiet: bool,
    ) -> Iterator[tuple[Rec | None, State]]:
        """The messages that a step can receive, each with the state in which it does.

        The message is None for an action that receives none. A `quiet` step left no line, so it
        need not receive the message of the event.
        """
        action = call.action
        if action.receive is None:
            yield None, progress.state
            return
        decl = self.instance.messages[action.receive.message]
        receiver = args.get("self")
        r = None if quiet else decoded.received
        if (progress.taken and r is not None) or (r is None and call.only_received and not quiet):
            return
        patterns = [x for x in r.patterns if x.message is decl] if r else []
        if r and not patterns:
            return
        completions = (
            None
            if r is None or not r.open
            else self._completions(config, progress, decl, patterns, receiver)
        )
        if r and r.open and not completions:
            yield from (
                (m, self.machine.with_message(progress.state, m))
                for m in self._from_outside(decl, patterns, receiver, decoded)
            )
            return
        message_id = r.id if r else MISSING
        if (
            message_id is MISSING
            and self.machine.network_outside
            and not (r and r.open)
            and call not in self.unlogged_calls
        ):
            self.needs_network = True
        candidates = [
            m
            for m in completions
            or self.in_flight(config, progress, decl, message_id, receiver, patterns)
            if matches(m, decl, receiver, patterns)
        ]
        if config.consumed:
            candidates = [m for m in candidates if not _is_consumed(config, m)]
        if r and r.open:
            yield from (
                (m, self.machine.with_message(progress.state, m)) for m in sort_elements(candidates)
            )
        else:
            yield from ((m, progress.state) for m in sort_elements(candidates))
            if self.inferred:
                by_id = message_id if self.rules.messages.paired else MISSING
                for m in self.inferred.candidates(config, progress, decl, by_id, patterns):
                    if m not in candidates and matches(m, decl, receiver, patterns):
                        states = self.inferred.with_copy(progress.state, m)
                        if states:
                            candidates.append(m)
                        yield from ((m, state) for state in states)
        if not candidates:
            self.note(
                RejectionNote(
                    "received",
                    config,
                    call,
                    progress.state,
                    (
                        r,
                        None if message_id is MISSING else config.in_flight.get(message_id),
                        receiver,
                    ),
                )
            )

    @cached_property
    def unlogged_calls(self) -> frozenset[ActionCall]:
        return frozenset(calls_in(self.rules.unlogged.plans if self.rules.unlogged else ()))

    def with_traffic(self, messages: MessagesInFlight, progress: EventProgress) -> MessagesInFlight:
        """Remembers the messages that steps discarded, and those that may arrive again."""
        if progress.discarded:
            messages = messages.changed({DiscardedId(m): m for m in progress.discarded})
        if self.inferred and progress.received:
            messages = messages.changed(self.inferred.entries(progress.received))
        return messages

    def wants_discarded(
        self,
        config: Config,
        state: State,
        call: ActionCall,
        args: dict[str, Value],
        r: ReceivedLine | None,
    ) -> bool:
        """Could a handler use a message that was discarded from the network?

        In another order of the events it might have stayed.
        """
        if call.action.receive is None or id(call.action) not in self.machine.discard_guards:
            return False
        decl = self.instance.messages[call.action.receive.message]
        patterns = r.patterns if r else []
        exact = config.in_flight.get(r.id) if r else None
        if exact is None and len(patterns) == 1:
            exact = patterns[0].whole()
        candidates = [exact] if exact is not None else [m for _, m in config.in_flight.items()]
        return any(
            config.in_flight.get(DiscardedId(m)) is not None
            and matches(m, decl, args.get("self"), patterns)
            and not self.machine.discards(call.action, self.with_receiver(args, m), m, state)
            for m in candidates
        )

    def in_flight(
        self,
        config: Config,
        progress: EventProgress,
        decl: Any,
        message_id: Any,
        receiver: Value,
        patterns: list[Any],
    ) -> Any:
        """The messages in flight that can be received."""
        known = config.in_flight.get(message_id) if message_id is not MISSING else None
        if self.machine.network_outside:
            if known is not None:
                return [known]
            if message_id is MISSING:
                return list(dict.fromkeys(m for _, m in config.in_flight.items()))
            return []
        if message_id is not MISSING and self.rules.messages.paired and known is None:
            return []
        whole = known or (patterns[0].whole() if len(patterns) == 1 else None)
        if whole is not None and self.instance.network in ("set", "bag"):
            return [whole] if whole in progress.state[decl.var] else []
        there = self.machine.deliverable(progress.state, decl, receiver)
        return [m for m in there if m == known] if known is not None else there

    def _completions(
        self,
        config: Config,
        progress: EventProgress,
        decl: Any,
        patterns: list[Any],
        receiver: Value,
    ) -> list[Rec]:
        """The messages in flight that can supply the fields that an `open` receive leaves out.

        Empty if the line gives all fields.
        """
        is_complete = all(
            len(x.known) >= len(decl.full.fields) - (decl.to is not None and receiver is not None)
            for x in patterns
        )
        return (
            []
            if is_complete
            else list(self.in_flight(config, progress, decl, MISSING, receiver, patterns))
        )

    def _from_outside(
        self, decl: Any, patterns: list[Any], receiver: Value, decoded: DecodedEvent
    ) -> Iterator[Rec]:
        """Builds a message that comes from outside the log. The line must give all its fields."""
        for x in patterns:
            known = dict(x.known)
            if decl.to is not None and receiver is not None:
                known.setdefault(len(decl.payload.fields), receiver)
            fields = decl.full.fields
            open_ = [n for i, (n, _) in enumerate(fields) if i not in known]
            if open_:
                raise UsageError(
                    f"{decoded.event.place}: this line lacks fields of the message {decl.name}: "
                    f"{', '.join(open_)}"
                )
            yield Rec(decl.name, tuple(known[i] for i in range(len(fields))))

    def discarded_message(
        self,
        config: Config,
        state: State,
        call: ActionCall,
        args: dict[str, Value],
        r: ReceivedLine | None,
    ) -> Rec | None:
        """A sent message that matches the received one, but that the receiver discards.

        The network may have dropped it already, or may keep it for other receivers.
        """
        if r is None or r.open or id(call.action) not in self.machine.discard_guards:
            return None
        assert call.action.receive is not None
        decl = self.instance.messages[call.action.receive.message]
        receiver = args.get("self")
        patterns = [x for x in r.patterns if x.message is decl]
        whole = patterns[0].whole() if len(patterns) == 1 else None
        if r.id is not MISSING and self.rules.messages.paired:
            known = config.in_flight.get(r.id)
            candidates = [] if known is None else [known]
        elif whole is not None and not self.machine.network_outside:
            candidates = (
                [whole]
                if whole in state[decl.var] or config.in_flight.get(DiscardedId(whole)) is not None
                else []
            )
        else:
            candidates = [m for _, m in config.in_flight.items()]
            if not self.machine.network_outside:  # it is still there for other receivers
                candidates += state[decl.var]
        for m in candidates if patterns else ():
            if matches(m, decl, receiver, patterns) and self.machine.discards(
                call.action, self.with_receiver(args, m), m, state
            ):
                return m
        return None

    def with_receiver(self, args: dict[str, Value], message: Rec | None) -> dict[str, Value]:
        """Adds the receiver of the message as `self`, if the event does not name it."""
        decl = self.instance.messages[message.name] if message is not None else None
        if message is None or decl is None or not decl.to or "self" in args:
            return args
        return {**args, "self": message.values[len(decl.payload.fields)]}

    def handles(self, call: ActionCall, decoded: DecodedEvent) -> bool:
        """Does this handler take the message that the event received?"""
        receive = call.action.receive
        return decoded.received is not None and any(
            progress.message.name == receive.message
            for progress in decoded.received.patterns
            if receive
        )

    def _with_id(self, config: Config, message_id: Any) -> Rec | None:
        """The message in flight with this id."""
        m = config.in_flight.get(message_id)
        if m is None or not self.duplicates:
            return m
        decl = self.instance.messages[m.name]
        to = m.values[len(decl.payload.fields)] if decl.to else None
        return m if m in self.machine.deliverable(config.state, decl, to) else None

    def _with_addresses(
        self, config: Config, decoded: DecodedEvent, add: MessagesById
    ) -> MessagesById:
        """Adds receivers and sender from the log to messages.

        A message with several lines collects the receivers of all.
        """
        assert decoded.sent is not None
        receiver = decoded.env.get("self")
        known = dict[Any, Identities]()
        for line in decoded.sent:
            if line.id in add and any(
                not progress.message.to or not progress.message.sender for progress in line.patterns
            ):
                before = (
                    known[line.id] if line.id in known else self._receivers_so_far(config, line)
                )
                known[line.id] = before | line.to if before is not None and line.to else None
        return {
            i: AddressedMessage.of(m, known[i] or None, receiver) if i in known else m
            for i, m in add.items()
        }

    def _receivers_so_far(self, config: Config, line: SentLine) -> Identities:
        old = config.in_flight.get(line.id) if self.set_network else None
        if old is None:
            return frozenset()
        return old.to if isinstance(old, AddressedMessage) else None

    def update(self, messages: MessagesInFlight, add: MessagesById, gone: Any) -> MessagesInFlight:
        """The messages in flight after some were sent and one was received."""
        if self.inferred and gone is not MISSING and (received := messages.get(gone)) is not None:
            messages = messages.changed({Delivered("id", gone): received})
        leaves = gone is not MISSING and gone not in add and messages.get(gone) is not None
        if self.set_network or self.duplicates:
            return messages.changed(add) if add else messages
        if leaves and messages.has_copies and messages.get(ExtraCopy(gone, 0)) is not None:
            gone = ExtraCopy(gone, messages.unused_copy(gone).number - 1)
        add = {
            messages.unused_copy(i) if i != gone and messages.get(i) == m else i: m
            for i, m in add.items()
        }
        if not add and not leaves:
            return messages
        return messages.changed(add, gone if leaves else None)

    def gone(self, decoded: DecodedEvent, taken: bool) -> Any:
        """The id that leaves the network with an event; MISSING if none does."""
        if decoded.received and taken and not self.set_network and not self.duplicates:
            return decoded.received.id
        return MISSING

    def after(
        self, config: Config, decoded: DecodedEvent, progress: EventProgress
    ) -> Iterator[MessagesInFlight]:
        """The messages in flight after an event, for each assignment of ids to those sent."""
        gone = self.gone(decoded, progress.taken)
        if decoded.sent is None:
            yield self.update(config.in_flight, {}, gone)
            return
        any_way = False
        for add in find_matchings(
            decoded.sent, progress.sent, self.binding.send.complete, self.set_network
        ):
            any_way = True
            add = (
                self._with_addresses(config, decoded, add)
                if self.rules.messages.with_addresses
                else add
            )
            twice = next(
                (
                    i
                    for i, m in add.items()
                    if i != gone and self._with_id(config, i) not in (None, m)
                ),
                MISSING,
            )
            if twice is MISSING:
                yield self.update(config.in_flight, add, gone)
            else:
                self.note(
                    RejectionNote(
                        "twice",
                        config,
                        None,
                        progress.state,
                        (twice, config.in_flight.get(twice), add[twice]),
                    )
                )
        if not any_way:
            self.note(
                RejectionNote(
                    "sent",
                    config,
                    None,
                    progress.state,
                    (decoded.sent, [m for m, n in progress.sent.items() for _ in range(n)]),
                )
            )


def matches(m: Rec, decl: MessageType, receiver: Value, patterns: list[MessagePattern]) -> bool:
    """Is it such a message, for this receiver (None: any), as one of the patterns (if any) says?"""
    if m.name != decl.name:
        return False
    if decl.to and receiver is not None and m.values[len(decl.payload.fields)] != receiver:
        return False
    return not patterns or fits_any(patterns, m)


def _is_consumed(config: Config, m: Rec) -> bool:
    """Have steps that left no line taken all copies of this message?"""
    return m in config.consumed and config.consumed.count(m) >= sum(
        x == m for _, x in config.in_flight.items()
    )
