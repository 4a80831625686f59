"""Which messages a step can receive, and which are in flight after it, in log validation.

`spectrace validate` searches for steps of a spec that explain each *event* (line) of a log. The
*binding* is the user's description of how lines map to actions; its `self` is the process that
wrote the line. A line may say that it sent or received the message with the id 7, but the spec's
messages (`Rec`) have no ids. So each *configuration* of the search, a state of the spec that the
log so far allows, also maps the log's ids to messages (`config.in_flight`):

    a line sends the id 7, and its step sends Vote(yes)    in_flight is {7: Vote(yes)}
    a line receives the id 7                               its step must receive that Vote(yes)

The id is then removed, unless a set network or duplication can deliver it again. The same map holds
other facts about messages under special keys, such as `DiscardedId` (in_flight.py).

The spec's state has a network too: a variable that is a set, a bag or fifo channels. With
`machine.network_outside` that variable is not used, and the map alone says what is in flight. A
receive without an id needs the variable. It sets `statistics.is_void`, and the validation starts
again with the network in the state.

For each event the search (search.py) calls, in this order:

1. `fits`, a first test of the message that the line receives;
2. `receivable` for each *handler*, an action that receives a message, to get the messages to try;
3. `after`, which matches what the steps sent with what the line lists, and gives the new map;
4. `with_traffic`, which adds the other facts to that map.

Terms:

    pattern     what a line says of a message: its kind and some of its fields (messages.py)
    whole       the one message that fits a pattern which gives all fields
    paired      the log has ids for both sends and receipts
    open        said of a receipt whose message may come from outside the log
    discarded   useless to its receiver, by the `discard` condition of a handler. The network may
                drop such a message, but a line may still receive it, without any effect
    kept        accepted by no handler on arrival, and perhaps handled later (refused.py)
    inferred    said of a duplicate that is made only when it is received (duplicates.py)
    decoded     an event, with its fields read as values of the spec
    attempt     one such event in one configuration; `progress` is where its steps have led
    call        an action with the arguments that the binding gives it; `action.origin` is its IR
    note        the record of a mismatch, which reasons.py puts into words after a rejection

The `values` of a message are its payload, then its receiver and its sender if the spec declares
them. An id is `MISSING` if the line has none. `Identities` are the processes that a name in the log
may stand for, or None for any.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import Env, NetworkKind, Rec, State, sort_elements
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.spec.duplicates import Duplicates
from spectrace.logs.spec.in_flight import (
    Delivered,
    DiscardedId,
    ExtraCopy,
    KeptBy,
    MessagesById,
    MessagesInFlight,
)
from spectrace.logs.spec.messages import (
    AddressedMessage,
    Identities,
    MessagePattern,
    ReceivedLine,
    SentLine,
    WantedMessage,
    find_matchings,
    fits_any,
)
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.validation.configs import (
    Attempt,
    Config,
    EventProgress,
    SearchStatistics,
)
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import DecodedEvent, calls_in


class MissingMessage(NamedTuple):
    """The details of a note "received": no message in flight fits the line."""

    line: ReceivedLine | None
    known: Rec | None  # the message in flight with the id of the line
    wanted: WantedMessage | None = None


class WrongEndpoints(NamedTuple):
    """The details of a note "astray": the receiver or sender is wrong. An end that fits is None."""

    line: ReceivedLine
    message: AddressedMessage
    to: Identities  # as the sending line gives them
    sender: Identities  # as the receiving line gives it


class ReusedId(NamedTuple):
    """The details of a note "twice": a message is sent under the id of another one in flight."""

    id: Any
    in_flight: Rec
    sent: Rec


class UnmatchedSends(NamedTuple):
    """The details of a note "sent": the steps sent other messages than the line lists."""

    lines: list[SentLine]
    sent: dict[Rec, int]


class Delivery:
    """Answers the questions of one search about messages. What is in flight is in each `Config`.

    note: is called as `note(kind, config, details, state, call)` when a message does not match. The
    last two are optional, and the classes above are the details.
    """

    def __init__(
        self, rules: SpecRules, statistics: SearchStatistics, note: Callable[..., None]
    ) -> None:
        self.rules = rules
        self.machine = rules.machine
        self.statistics = statistics
        self.note = note
        self.instance = rules.instance
        self.set_network = self.instance.network == "set"  # a sent message stays in it
        # Does a rule of the binding duplicate messages? Then ids stay in the map when they are
        # received, and only the network in the state tells how many copies are left.
        self.duplicates = any(call.action.kind == "duplication" for call in rules.calls())
        # validation.py may set this, if the instance allows duplicates that no rule makes.
        self.inferred: Duplicates | None = None
        # the steps that a killed process may have taken without logging them
        self.unlogged_calls = frozenset(calls_in(rules.unlogged.plans if rules.unlogged else ()))

    def fits(self, config: Config, decoded: DecodedEvent) -> bool:
        """Is the received message in flight, with this content and between these processes?

        If the network is part of the state, only the processes are checked here, and `receivable`
        checks the rest.
        """
        r = decoded.received
        receiver = decoded.env.get("self")
        assert r
        if r.open or r.id is MISSING:  # it names no message, so `receivable` has to search
            return True
        m = config.in_flight.get(r.id)
        if self.machine.network_outside and (
            m is None or not fits_any(r.patterns, m) or _is_consumed(config, m)
        ):
            self.note("received", config, MissingMessage(r, m))
            return False
        # The id may have been received before, and arrive again as a duplicate.
        if m is None and self.inferred:
            m = config.in_flight.get(Delivered("id", r.id))
        # The rest compares a receiver or sender that the spec's message lacks, as a broadcast lacks
        # its receiver. `_with_addresses` has attached those of the sending line to it.
        if not isinstance(m, AddressedMessage):
            return True
        # `to` and `sender` are None unless the two lines contradict each other in that end.
        to = m.to if m.to and receiver is not None and receiver not in m.to else None
        is_other_sender = r.sender and m.sender is not None and m.sender not in r.sender
        binding = self.rules.binding
        # This line names a sender that cannot be compared, which is recorded for the report.
        if m.sender is None and r.sender and None not in r.sender and "self" in binding.names:
            why = "the line that sent the message gives no `self`"
            self.rules.reader.note_skipped(decoded.event.data, str(binding.receive.sender), why)
        sender = r.sender if is_other_sender else None
        if to or sender:
            self.note("astray", config, WrongEndpoints(r, m, to, sender))
        return not (to or sender)

    def wanted_by(
        self, call: ActionCall, args: Env, line: ReceivedLine | None
    ) -> WantedMessage | None:
        """Returns what is known of the message that a step has to receive.

        Returns None if the step is no handler, or not one of the line's message.
        """
        if call.action.origin.receive is None:
            return None
        kind = self.instance.messages[call.action.origin.receive.message]
        patterns = [x for x in line.patterns if x.message is kind] if line else []
        given = [(place, args[name]) for name, place in call.fields.items() if name in args]
        if given and not line:
            patterns = [MessagePattern(kind, {})]
        for place, value in given:
            fitting = (x for x in patterns if x.known.get(place, value) == value)
            patterns = [MessagePattern(kind, x.known | {place: value}) for x in fitting]
        is_possible = patterns or not (line or given)
        return WantedMessage(kind, args.get("self"), patterns) if is_possible else None

    def receivable(
        self, attempt: Attempt, progress: EventProgress, call: ActionCall, wanted: WantedMessage
    ) -> Iterator[tuple[Rec, State]]:
        """Yields the messages that a handler can receive, each with the state to run the handler
        in.

        That is `progress.state` for a message in flight. A message from outside the log, or an
        inferred duplicate, is first put into the network of that state. If there is no message at
        all, a mismatch is noted.
        """
        config = attempt.config
        state = progress.state
        line = attempt.received
        message_id = line.id if line else MISSING
        if line and line.open:
            candidates = self._list_open(attempt, state, wanted)
            yield from ((m, self.machine.with_message(state, m)) for m in candidates)
        else:
            if message_id is MISSING and self.machine.network_outside:
                # To receive without an id, the network must be in the state. The last step of a
                # killed process is exempt: what it takes is noted in `config.consumed`.
                self.statistics.is_void |= call not in self.unlogged_calls
            candidates = _select(config, wanted, self.in_flight(config, state, wanted, message_id))
            yield from ((m, state) for m in candidates)
            if self.inferred:
                by_id = message_id if self.rules.messages.paired else MISSING
                for m in self.inferred.candidates(config, progress, wanted, by_id):
                    if m not in candidates and (states := self.inferred.with_copy(state, m)):
                        candidates.append(m)
                        yield from ((m, with_copy) for with_copy in states)
        if not candidates:
            known = None if message_id is MISSING else config.in_flight.get(message_id)
            missing = MissingMessage(line, known, wanted)
            self.note("received", config, missing, state, call)

    def has_id(self, config: Config, run: EventProgress, m: Rec, place: int, id: Any) -> bool:
        """Can the message at this place of its channel have an id?"""
        is_named = id is not MISSING and self.rules.messages.paired
        return not is_named or config.in_flight.get(id) == m

    def with_traffic(self, messages: MessagesInFlight, progress: EventProgress) -> MessagesInFlight:
        """Returns the map with what an event's steps have kept, discarded and received.

        Received messages are remembered only if they may arrive again as inferred duplicates.
        """
        # `late` has the kept messages of earlier events that these steps have handled.
        for kept in progress.late:
            messages = self.update(messages.with_kept(kept, is_kept=False), {}, kept.id)
        for kept in progress.kept:
            if not (self.set_network and kept in messages.list_kept(kept.node)):
                messages = messages.with_kept(kept, is_kept=True)
        if progress.discarded:
            messages = messages.changed({DiscardedId(m): m for m in progress.discarded})
        if self.inferred and progress.received:
            messages = messages.changed(self.inferred.entries(progress.received))
        if self.instance.network == NetworkKind.TCP:
            messages = self._forget_lost(messages, progress.state)
        return messages

    def _forget_lost(self, messages: MessagesInFlight, state: State) -> MessagesInFlight:
        """Drops the records of kept messages that have left their connection."""
        for kept in [x for key, own in messages.items() if type(key) is KeptBy for x in own.values]:
            m = Rec(kept.name, tuple(value for _, value in kept.known))
            if m not in state[self.instance.messages[m.name].var][m.values[-1]][m.values[-2]]:
                messages = messages.with_kept(kept, is_kept=False)
        return messages

    def wants_discarded(
        self, attempt: Attempt, state: State, call: ActionCall, args: Env, wanted: WantedMessage
    ) -> bool:
        """Could a handler use, in this state, a message that the network has dropped as discarded?

        In another order of the events that message might have stayed, so the search notes that the
        order matters.
        """
        # `discard_guards` has the handlers with a `discard` condition, which `discards` evaluates.
        if id(call.action.origin) not in self.machine.discard_guards:
            return False
        in_flight = attempt.config.in_flight
        exact = in_flight.get(attempt.received.id) if attempt.received else None
        if exact is None:
            exact = wanted.whole()
        candidates = [exact] if exact is not None else [m for _, m in in_flight.items()]
        return any(
            in_flight.get(DiscardedId(m)) is not None
            and wanted.matches(m)
            and not self.machine.discards(call.action.origin, self.with_receiver(args, m), m, state)
            for m in candidates
        )

    def in_flight(
        self, config: Config, state: State, wanted: WantedMessage, message_id: Any = MISSING
    ) -> Iterable[Rec]:
        """Returns the messages in flight that could be the wanted one. The caller filters them."""
        known = config.in_flight.get(message_id) if message_id is not MISSING else None
        if self.machine.network_outside:
            if message_id is MISSING:
                return dict.fromkeys(m for _, m in config.in_flight.items())
            return [] if known is None else [known]
        # If sends have ids too, an id that is not in the map is not in flight.
        is_unknown_id = message_id is not MISSING and self.rules.messages.paired and known is None
        if is_unknown_id:
            return []
        # If all fields are known, a lookup suffices: these networks deliver in any order.
        whole = known or wanted.whole()
        if whole is not None and self.instance.network in ("set", "bag"):
            return [whole] if whole in state[wanted.kind.var] else []
        there = self.machine.deliverable(state, wanted.kind, wanted.receiver)
        return [m for m in there if m == known] if known is not None else there

    def _list_open(self, attempt: Attempt, state: State, wanted: WantedMessage) -> list[Rec]:
        """Returns the candidate messages for a receipt that may come from outside the log.

        If the line gives all fields, they are built from it. Otherwise they are the matching ones
        in flight, and it is a UsageError if there is nothing in flight to take the other fields
        from.
        """
        kind = wanted.kind
        has_receiver = kind.to is not None and wanted.receiver is not None
        # A pattern has its values by position, and the receiver follows the payload.
        receiver = {len(kind.payload.fields): wanted.receiver} if has_receiver else {}
        patterns = [MessagePattern(kind, receiver | x.known) for x in wanted.patterns]
        messages = [m for x in patterns if (m := x.whole()) is not None]
        if len(messages) == len(patterns):
            return messages
        if there := list(self.in_flight(attempt.config, state, wanted)):
            return _select(attempt.config, wanted, there)
        missing = [n for i, (n, _) in enumerate(kind.full.fields) if i not in patterns[0].known]
        what = f"this line lacks fields of the message {kind.name}: {', '.join(missing)}"
        raise UsageError(f"{attempt.decoded.event.place}: {what}")

    def discarded_message(
        self, config: Config, state: State, call: ActionCall, args: Env, line: ReceivedLine
    ) -> Rec | None:
        """Returns a sent message that matches the line's, but that its receiver discards, or None.

        Such a message explains the receipt without a step. The network may have dropped it already,
        or may keep it for other receivers.
        """
        if line.open or id(call.action.origin) not in self.machine.discard_guards:
            return None
        wanted = self.wanted_by(call, args, line)
        if wanted is None:
            return None
        network = () if self.machine.network_outside else state[wanted.kind.var]
        whole = wanted.whole()
        candidates: list[Rec]
        if line.id is not MISSING and self.rules.messages.paired:
            known = config.in_flight.get(line.id)
            candidates = [] if known is None else [known]
        elif whole is not None and not self.machine.network_outside:
            was_sent = whole in network or config.in_flight.get(DiscardedId(whole)) is not None
            candidates = [whole] if was_sent else []
        else:  # it may still be in the network, for other receivers
            candidates = [*(m for _, m in config.in_flight.items()), *network]
        for m in filter(wanted.matches, candidates):
            if self.machine.discards(call.action.origin, self.with_receiver(args, m), m, state):
                return m
        return None

    def with_receiver(self, args: Env, message: Rec) -> Env:
        """Adds the receiver of the message as `self`, if the event does not name it."""
        kind = self.instance.messages[message.name]
        if not kind.to or "self" in args:
            return args
        return {**args, "self": message.values[len(kind.payload.fields)]}

    def _with_id(self, config: Config, message_id: Any) -> Rec | None:
        """Returns the message in flight with this id, or None.

        If the binding duplicates messages, ids stay in the map, so the network decides whether one
        is left.
        """
        m: Rec | None = config.in_flight.get(message_id)
        if m is None or not self.duplicates:
            return m
        decl = self.instance.messages[m.name]
        to = m.values[len(decl.payload.fields)] if decl.to else None
        return m if m in self.machine.deliverable(config.state, decl, to) else None

    def _with_addresses(
        self, config: Config, decoded: DecodedEvent, add: MessagesById
    ) -> MessagesById:
        """Attaches the logged receivers and sender to messages that lack them in the spec.

        A message with several lines, such as a broadcast, collects the receivers of all.
        """
        assert decoded.sent is not None
        receiver = decoded.env.get("self")
        # For each id, its receivers so far. One line without receivers makes that None, for any.
        known = dict[Any, Identities]()
        for line in decoded.sent:
            if line.id in add and not line.has_both_ends():
                before = known.get(line.id, self._receivers_so_far(config, line))
                known[line.id] = before | line.to if before is not None and line.to else None
        return {
            i: AddressedMessage.of(m, known[i] or None, receiver) if i in known else m
            for i, m in add.items()
        }

    def _receivers_so_far(self, config: Config, line: SentLine) -> Identities:
        """Returns the receivers that earlier lines gave this id in a set network (None: any)."""
        old = config.in_flight.get(line.id) if self.set_network else None
        if old is None:
            return frozenset()
        return old.to if isinstance(old, AddressedMessage) else None

    def update(self, messages: MessagesInFlight, add: MessagesById, gone: Any) -> MessagesInFlight:
        """Returns the messages in flight after `add` were sent and the id `gone` was received.

        `gone` is MISSING if no id leaves. A message that is sent three times under the id 7 has the
        keys 7, `ExtraCopy(7, 0)` and `ExtraCopy(7, 1)`, and receipts remove these from the last to
        the first.
        """
        # Remember what the id stood for, since a duplicate may arrive under it.
        if self.inferred and gone is not MISSING and (received := messages.get(gone)) is not None:
            messages = messages.changed({Delivered("id", gone): received})
        # An id that the same event receives and sends is overwritten by `add`, and not removed.
        leaves = gone is not MISSING and gone not in add and messages.get(gone) is not None
        if self.set_network or self.duplicates:  # the id may be received again, so it stays
            return messages.changed(add) if add else messages
        if leaves and messages.has_copies and messages.get(ExtraCopy(gone, 0)) is not None:
            # Copies are equal, so the last one leaves, and their numbers keep having no gaps.
            gone = ExtraCopy(gone, messages.unused_copy(gone).number - 1)
        # A message that is sent again under its id, while still in flight, becomes a further copy.
        add = {
            messages.unused_copy(i) if i != gone and messages.get(i) == m else i: m
            for i, m in add.items()
        }
        if not add and not leaves:
            return messages
        return messages.changed(add, gone if leaves else None)

    def gone(self, decoded: DecodedEvent, taken: bool) -> Any:
        """Returns the id that leaves the network with an event, or MISSING.

        `taken`: a step of the event has received the message.
        """
        if decoded.received and taken and not self.set_network and not self.duplicates:
            return decoded.received.id
        return MISSING

    def after(
        self, config: Config, decoded: DecodedEvent, progress: EventProgress
    ) -> Iterator[MessagesInFlight]:
        """Yields the map after an event, for each way to give the line's ids to the messages sent.

        It yields none, and notes why, if the steps sent other messages than the line lists, or if
        an id already stands for another message in flight.
        """
        # A message that was only kept stays in flight.
        gone = self.gone(decoded, progress.taken and not progress.kept)
        # The line does not say what it sent, so the new messages get no ids.
        if decoded.sent is None:
            yield self.update(config.in_flight, {}, gone)
            return
        is_matched = False
        # With `complete`, the line must list every message that the steps have sent.
        complete = self.rules.binding.send.complete
        for add in find_matchings(decoded.sent, progress.sent, complete, self.set_network):
            is_matched = True
            if self.rules.messages.with_addresses:
                add = self._with_addresses(config, decoded, add)
            for i, m in add.items():
                names_another = i != gone and self._with_id(config, i) not in (None, m)
                if names_another:
                    reused = ReusedId(i, config.in_flight.get(i), m)
                    self.note("twice", config, reused, progress.state)
                    break
            else:
                yield self.update(config.in_flight, add, gone)
        if not is_matched:
            self.note("sent", config, UnmatchedSends(decoded.sent, progress.sent), progress.state)


def _select(config: Config, wanted: WantedMessage, messages: Iterable[Rec]) -> list[Rec]:
    """The wanted ones among some messages, in the same order in every run."""
    return list(
        sort_elements([m for m in messages if wanted.matches(m) and not _is_consumed(config, m)])
    )


def _is_consumed(config: Config, m: Rec) -> bool:
    """Have the unlogged last steps of killed processes received all copies of this message?

    It is unknown under which ids they did, so the copies stay in `in_flight`, and `consumed` lists
    each such receipt.
    """
    return m in config.consumed and config.consumed.count(m) >= sum(
        x == m for _, x in config.in_flight.items()
    )
