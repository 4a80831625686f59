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
)
from spectrace.conformance.validation.plans import ActionCall
from spectrace.conformance.validation.rules import BindingRules, DecodedEvent, calls_in
from spectrace.core.semantics.interpreter import State, sort_elements
from spectrace.core.typed.instance import MessageType
from spectrace.core.typed.values import Rec, Value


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
        self.duplicates = any(c.action.kind == "duplication" for c in rules.calls())
        self.inferred: Duplicates | None = None  # duplicates that no rule of the binding makes
        # a step received without an id, which needs the network in the state
        self.needs_network = False

    def fits(self, c: Config, o: DecodedEvent) -> bool:
        """Is the received message in flight, with this content and between these processes?  If the
        network is part of the state, only the processes are checked here, and `receivable` checks
        the rest.
        """
        r = o.received
        me = o.env.get("self")
        assert r
        if r.open or r.id is MISSING:
            return True
        m = c.in_flight.get(r.id)
        if self.machine.network_outside and (
            m is None or not any(x.fits(m) for x in r.patterns) or _is_consumed(c, m)
        ):
            self.note(RejectionNote("received", c, what=(r, m, None)))
            return False
        if m is None and self.inferred:
            m = c.in_flight.get(Delivered("id", r.id))
        if not isinstance(m, AddressedMessage):
            return True
        to = m.to if m.to and me is not None and me not in m.to else None
        sender = (
            r.sender if r.sender and m.sender is not None and m.sender not in r.sender else None
        )
        if to or sender:
            self.note(RejectionNote("astray", c, what=(r, m, to, sender)))
        return not (to or sender)

    def receivable(
        self,
        c: Config,
        p: EventProgress,
        call: ActionCall,
        args: dict[str, Value],
        o: DecodedEvent,
        quiet: bool,
    ) -> Iterator[tuple[Rec | None, State]]:
        """The messages that a step can receive (None for an action without a message), each with
        the state in which it does.  `quiet`: the step left no line, so it need not receive the
        message of the event.
        """
        action = call.action
        if action.receive is None:
            yield None, p.state
            return
        decl = self.instance.messages[action.receive.message]
        me = args.get("self")
        r = None if quiet else o.received
        if (p.taken and r is not None) or (r is None and call.only_received and not quiet):
            return
        patterns = [x for x in r.patterns if x.message is decl] if r else []
        if r and not patterns:
            return
        there = None if r is None or not r.open else self._completions(c, p, decl, patterns, me)
        if r and r.open and not there:
            yield from (
                (m, self.machine.with_message(p.state, m))
                for m in self._from_outside(decl, patterns, me, o)
            )
            return
        mid = r.id if r else MISSING
        if (
            mid is MISSING
            and self.machine.network_outside
            and not (r and r.open)
            and call not in self.unlogged_calls
        ):
            self.needs_network = True
        found = [
            m
            for m in there or self.in_flight(c, p, decl, mid, me, patterns)
            if matches(m, decl, me, patterns)
        ]
        if c.consumed:
            found = [m for m in found if not _is_consumed(c, m)]
        if r and r.open:
            yield from ((m, self.machine.with_message(p.state, m)) for m in sort_elements(found))
        else:
            yield from ((m, p.state) for m in sort_elements(found))
            if self.inferred:
                by_id = mid if self.rules.messages.paired else MISSING
                for m in self.inferred.candidates(c, p, decl, by_id, patterns):
                    if m not in found and matches(m, decl, me, patterns):
                        states = self.inferred.with_copy(p.state, m)
                        found += [m] if states else []
                        yield from ((m, state) for state in states)
        if not found:
            self.note(
                RejectionNote(
                    "received",
                    c,
                    call,
                    p.state,
                    (r, None if mid is MISSING else c.in_flight.get(mid), me),
                )
            )

    @cached_property
    def unlogged_calls(self) -> frozenset[ActionCall]:
        return frozenset(calls_in(self.rules.unlogged.plans if self.rules.unlogged else ()))

    def with_traffic(self, messages: MessagesInFlight, p: EventProgress) -> MessagesInFlight:
        """Remembers the messages that steps discarded, and those that may arrive again."""
        if p.discarded:
            messages = messages.changed({DiscardedId(m): m for m in p.discarded})
        if self.inferred and p.received:
            messages = messages.changed(self.inferred.entries(p.received))
        return messages

    def wants_discarded(
        self,
        c: Config,
        state: State,
        call: ActionCall,
        args: dict[str, Value],
        r: ReceivedLine | None,
    ) -> bool:
        """Could a handler use a message that has left the network as useless?  In another order of
        the events it might have stayed."""
        if call.action.receive is None or id(call.action) not in self.machine.discard_guards:
            return False
        decl = self.instance.messages[call.action.receive.message]
        patterns = r.patterns if r else []
        exact = c.in_flight.get(r.id) if r else None
        if exact is None and len(patterns) == 1:
            exact = patterns[0].whole()
        candidates = [exact] if exact is not None else [m for _, m in c.in_flight.items()]
        return any(
            c.in_flight.get(DiscardedId(m)) is not None
            and matches(m, decl, args.get("self"), patterns)
            and not self.machine.discards(call.action, self.with_receiver(args, m), m, state)
            for m in candidates
        )

    def in_flight(
        self, c: Config, p: EventProgress, decl: Any, mid: Any, me: Value, patterns: list[Any]
    ) -> Any:
        """The messages in flight that can be received."""
        known = c.in_flight.get(mid) if mid is not MISSING else None
        if self.machine.network_outside:
            return (
                [known]
                if known is not None
                else list(dict.fromkeys(m for _, m in c.in_flight.items()))
                if mid is MISSING
                else []
            )
        if mid is not MISSING and self.rules.messages.paired and known is None:
            return []
        whole = known or (patterns[0].whole() if len(patterns) == 1 else None)
        if whole is not None and self.instance.network in ("set", "bag"):
            return [whole] if whole in p.state[decl.var] else []
        there = self.machine.deliverable(p.state, decl, me)
        return [m for m in there if m == known] if known is not None else there

    def _completions(
        self, c: Config, p: EventProgress, decl: Any, patterns: list[Any], me: Value
    ) -> list[Rec]:
        """For an `open` receive: the messages in flight that can supply what the line leaves out;
        none if the line gives all fields.
        """
        is_complete = all(
            len(x.known) >= len(decl.full.fields) - (decl.to is not None and me is not None)
            for x in patterns
        )
        return [] if is_complete else list(self.in_flight(c, p, decl, MISSING, me, patterns))

    def _from_outside(
        self, decl: Any, patterns: list[Any], me: Value, o: DecodedEvent
    ) -> Iterator[Rec]:
        """Builds a message that comes from outside the log.  The line must give all its fields."""
        for x in patterns:
            known = dict(x.known)
            if decl.to is not None and me is not None:
                known.setdefault(len(decl.payload.fields), me)
            fields = decl.full.fields
            open_ = [n for i, (n, _) in enumerate(fields) if i not in known]
            if open_:
                raise UsageError(
                    f"{o.event.place}: of the message {decl.name} this line does not give "
                    f"{', '.join(open_)}"
                )
            yield Rec(decl.name, tuple(known[i] for i in range(len(fields))))

    def discarded_message(
        self,
        c: Config,
        state: State,
        call: ActionCall,
        args: dict[str, Value],
        r: ReceivedLine | None,
    ) -> Rec | None:
        """A sent message that matches the received one, but that the receiver discards.  The
        network may have dropped it already, or may keep it for other receivers.
        """
        if r is None or r.open or id(call.action) not in self.machine.discard_guards:
            return None
        decl, me = self.instance.messages[call.action.receive.message], args.get("self")  # type: ignore[union-attr]
        patterns = [x for x in r.patterns if x.message is decl]
        whole = patterns[0].whole() if len(patterns) == 1 else None
        if r.id is not MISSING and self.rules.messages.paired:
            known = c.in_flight.get(r.id)
            found = [] if known is None else [known]
        elif whole is not None and not self.machine.network_outside:
            found = (
                [whole]
                if whole in state[decl.var] or c.in_flight.get(DiscardedId(whole)) is not None
                else []
            )
        else:
            found = [m for _, m in c.in_flight.items()]
            if not self.machine.network_outside:  # it is still there for other receivers
                found += state[decl.var]
        for m in found if patterns else ():
            if matches(m, decl, me, patterns) and self.machine.discards(
                call.action, self.with_receiver(args, m), m, state
            ):
                return m
        return None

    def with_receiver(self, args: dict[str, Value], message: Rec | None) -> dict[str, Value]:
        """The arguments of a step, with the receiver of the message as `self` if the event does not
        name it.
        """
        decl = self.instance.messages[message.name] if message is not None else None
        if message is None or decl is None or not decl.to or "self" in args:
            return args
        return {**args, "self": message.values[len(decl.payload.fields)]}

    def handles(self, call: ActionCall, o: DecodedEvent) -> bool:
        """Does this handler take the message that the event received?"""
        receive = call.action.receive
        return o.received is not None and any(
            p.message.name == receive.message for p in o.received.patterns if receive
        )

    def _with_id(self, c: Config, mid: Any) -> Rec | None:
        """The message in flight with this id."""
        m = c.in_flight.get(mid)
        if m is None or not self.duplicates:
            return m
        decl = self.instance.messages[m.name]
        to = m.values[len(decl.payload.fields)] if decl.to else None
        return m if m in self.machine.deliverable(c.state, decl, to) else None

    def _with_addresses(self, c: Config, o: DecodedEvent, add: MessagesById) -> MessagesById:
        """Adds receivers and sender from the log to messages.

        A message with several lines collects the receivers of all.
        """
        assert o.sent is not None
        me = o.env.get("self")
        known = dict[Any, Identities]()
        for line in o.sent:
            if line.id in add and any(
                not p.message.to or not p.message.sender for p in line.patterns
            ):
                before = known[line.id] if line.id in known else self._receivers_so_far(c, line)
                known[line.id] = before | line.to if before is not None and line.to else None
        return {
            i: AddressedMessage.of(m, known[i] or None, me) if i in known else m
            for i, m in add.items()
        }

    def _receivers_so_far(self, c: Config, line: SentLine) -> Identities:
        old = c.in_flight.get(line.id) if self.set_network else None
        return frozenset() if old is None else old.to if isinstance(old, AddressedMessage) else None

    def _updated(
        self, messages: MessagesInFlight, add: MessagesById, gone: Any
    ) -> MessagesInFlight:
        """The messages in flight after some were sent and one was received."""
        if self.inferred and gone is not MISSING and (received := messages.get(gone)) is not None:
            messages = messages.changed({Delivered("id", gone): received})
        leaves = gone is not MISSING and gone not in add and messages.get(gone) is not None
        if self.set_network or self.duplicates:
            return messages.changed(add) if add else messages
        if leaves and messages.get(ExtraCopy(gone, 0)) is not None:
            gone = ExtraCopy(gone, messages.unused_copy(gone).number - 1)
        add = {
            messages.unused_copy(i) if i != gone and messages.get(i) == m else i: m
            for i, m in add.items()
        }
        return messages.changed(add, gone if leaves else None) if add or leaves else messages

    def after(self, c: Config, o: DecodedEvent, p: EventProgress) -> Iterator[MessagesInFlight]:
        """The messages in flight after an event, for each way to assign ids to the messages
        sent.
        """
        gone = (
            o.received.id
            if o.received and p.taken and not self.set_network and not self.duplicates
            else MISSING
        )
        if o.sent is None:
            yield self._updated(c.in_flight, {}, gone)
            return
        any_way = False
        for add in find_matchings(o.sent, p.sent, self.binding.send.complete, self.set_network):
            any_way = True
            add = self._with_addresses(c, o, add) if self.rules.messages.with_addresses else add
            twice = next(
                (i for i, m in add.items() if i != gone and self._with_id(c, i) not in (None, m)),
                MISSING,
            )
            if twice is MISSING:
                yield self._updated(c.in_flight, add, gone)
            else:
                self.note(
                    RejectionNote(
                        "twice", c, None, p.state, (twice, c.in_flight.get(twice), add[twice])
                    )
                )
        if not any_way:
            self.note(
                RejectionNote(
                    "sent",
                    c,
                    None,
                    p.state,
                    (o.sent, [m for m, n in p.sent.items() for _ in range(n)]),
                )
            )


def matches(m: Rec, decl: MessageType, receiver: Value, patterns: list[MessagePattern]) -> bool:
    """Is it such a message, for this receiver (None: any), as one of the patterns (if any) says?"""
    if m.name != decl.name:
        return False
    if decl.to and receiver is not None and m.values[len(decl.payload.fields)] != receiver:
        return False
    return not patterns or any(x.fits(m) for x in patterns)


def _is_consumed(c: Config, m: Rec) -> bool:
    """Have steps that left no line taken all copies of this message?"""
    return m in c.consumed and c.consumed.count(m) >= sum(x == m for _, x in c.in_flight.items())
