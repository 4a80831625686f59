"""A shortcut for the ordinary event of a log: one step, whose arguments and message are given.

To explain an event, the general search (`PlanRunner` in ../validation/) enumerates the sequences of
steps that the binding allows for it, their open parameters, and the messages that they may receive.
Most events leave no such choice. Here, their compiled action is called once, and its result is
compared with the line: the logged state, the sent messages, and then the properties. That leads
from one *configuration*, a state of the spec with its messages in flight, to the next.

The shortcut returns what `PlanRunner` would, several times faster. It never rejects: whatever is
unusual or does not match is left to the general search. So each `return None` is safe, and each
result needs a reason why the general search would have found this configuration and no other.

The *binding* is the user's file that maps lines of the log to steps of the spec. It has a *rule*
for each kind of event, which lists alternative *plans*, such as `receive; Apply*`. A plan is a
sequence of *items*, and an item a choice of *calls* of actions. `receive` is the choice of the
*handlers*, the actions that receive a message.

A `DecodedEvent` is a line as its rule reads it:

    kind           the rule
    env            the values of the names that the binding reads from the line, such as `self`
    before, after  pairs (comparison, logged value), for the states before and after the step
    received       what the line says about the message that it received, or None
    sent           a `SentLine` for each message that it sent, or None if it does not say

A message is a record of its fields, and then its receiver and sender if the spec has them. With
`machine.network_outside`, the messages in flight are no variable of the state. They are kept only
in `config.in_flight`, by the ids that the log gives them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any

from spectrace.core.interface.machine import ModelError, Step
from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import EvaluationError, Rec, State, Value, ir, types
from spectrace.logs.compiled.layered import layer_large_maps
from spectrace.logs.compiled.properties import PropertyChecker
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.spec.delivery import Delivery
from spectrace.logs.spec.in_flight import MessagesById, MessagesInFlight
from spectrace.logs.spec.messages import AddressedMessage, SentLine, fits_any
from spectrace.logs.validation.configs import Config, EventProgress, SearchStatistics
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import DecodedEvent, EventRule, StateComparison
from spectrace.logs.validation.trail import Move, Trail

MAX_MATCHED = 8  # more messages of one step are left to the general matching


@dataclass(slots=True)
class DirectCall:
    """The only step that an event can stand for."""

    call: ActionCall
    run: Callable[..., Any]
    """The compiled action."""
    params: list[tuple[str, types.Type]]
    """Its parameters, by their names in the spec."""
    unique_names: list[str]
    receiver_at: int | None
    """For a handler, the position of the receiver in the message, if it has one."""
    bit: int
    """The action's bit in `Config.covered`, the mask of the actions and branches taken so far."""


class DirectSteps:
    """The shortcuts for the rules of one search."""

    def __init__(
        self, delivery: Delivery, properties: PropertyChecker, statistics: SearchStatistics
    ) -> None:
        self.delivery = delivery
        self.properties = properties
        self.statistics = statistics
        self.rules = delivery.rules
        self.machine = delivery.machine
        # for each rule of the binding: the name of the received message, or None → the step
        self.calls = {id(rule): self._find_calls(rule) for rule in self.rules.kinds}

    def _find_calls(self, rule: EventRule) -> dict[str | None, DirectCall]:
        """Returns the only step of a rule for each message that it may receive, by the message's
        name.

        The key None is for an action that receives nothing. A message that may lead to several
        steps gets no entry, and a rule that leaves any other choice gets none at all.
        """
        has_one_item = len(rule.plans) == 1 and len(rule.plans[0]) == 1
        # `sets` gives initial values instead of a step. And a receiver that discards messages could
        # also explain a line without a step.
        if rule.sets or self.machine.discarding or not has_one_item:
            return {}
        (item,) = rule.plans[0]
        # For each call, this is the name of the message that it handles, or None if it is no
        # handler.
        messages = [x.message if (x := c.action.origin.receive) else None for c in item.calls]
        # The message tells handlers apart. Nothing tells another action from its alternatives.
        has_free_choice = None in messages and len(messages) > 1
        # `receive?` differs from `receive` only where the handler has no step.
        is_single = item.is_once or (item.kind == "?" and None not in messages)
        if has_free_choice or not is_single:
            return {}
        calls = {}
        for message, call in zip(messages, item.calls, strict=True):
            action = call.action.origin
            step = self.machine.code[id(action)]
            may_have_several_results = step.chooses or messages.count(message) > 1
            if may_have_several_results or call.fields.keys() & call.args:
                continue
            receiver_at = None
            if message is not None:
                declaration = self.machine.instance.messages[message]
                receiver_at = len(declaration.payload.fields) if declaration.to else None
            params = [(ir.base_name(name), t) for name, t in action.params]
            bit = self.machine.action_bits[id(action)]
            calls[message] = DirectCall(
                call, step.run, params, [*dict(action.params)], receiver_at, bit
            )
        return calls

    def take(self, config: Config, decoded: DecodedEvent) -> Config | None:
        """The configuration after an event; None if the shortcut does not apply."""
        # A process that was killed may have taken a last step without logging it (unlogged.py).
        # These two fields record such steps, and the shortcut neither reads nor keeps them.
        if config.killed or config.consumed:
            return None
        if self.rules.unlogged and self.rules.is_restart(decoded.event):
            return None
        message = None
        if decoded.received is not None:
            message = self._find_message(config, decoded)
            if message is None:
                return None
        calls = self.calls.get(id(decoded.kind))
        direct = calls.get(message.name if message else None) if calls else None
        if direct is None:
            return None
        try:
            return self._step(config, decoded, direct, message)
        except EvaluationError, ModelError, ForeignValue:
            return None

    def _find_message(self, config: Config, decoded: DecodedEvent) -> Rec | None:
        """Returns the message in flight that the event receives, or None if that needs a search."""
        received = decoded.received
        assert received is not None
        # Only an id names a single message, and an `open` one may come from outside the log. With
        # the network outside the state there is no duplication, so the step need not be remembered
        # for a later copy.
        is_named = not received.open and received.id is not MISSING
        if not (is_named and self.machine.network_outside):
            return None
        return config.in_flight.get(received.id) if self.delivery.fits(config, decoded) else None

    def _step(
        self, config: Config, decoded: DecodedEvent, direct: DirectCall, message: Rec | None
    ) -> Config | None:
        """Runs the one step and compares it with the line. Returns None at any mismatch."""
        params = self._find_params(decoded, direct, message)
        if params is None:
            return None
        before = config.state
        action = direct.call.action.origin
        # `run` takes the state, the parameters, the message's fields, its sender, and a source of
        # choices, which is None as the action has no `choose`. It returns the next state, the sent
        # messages and a mask of the branches taken; or an int if the action is not enabled.
        if message is None or action.receive is None:
            result = direct.run(before, params, (), None, None)
        else:
            fields = message.values[: len(action.receive.fields)]
            sender = message.values[-1] if action.receive.sender else None
            result = direct.run(before, params, fields, sender, None)
        if type(result) is int:
            return None
        after, sent, branches = result
        # This changes only how maps are stored, so that an update need not copy them whole.
        if self.machine.has_large_maps:
            after = layer_large_maps(after)
        if decoded.before and not self._agrees(decoded.before, decoded, before, before):
            return None
        if not self._agrees(decoded.after, decoded, before, after):
            return None
        in_flight = self._deliver(config, decoded, after, sent, message)
        if in_flight is None or self.properties.breach(before, after):
            return None
        # Only now that the step stands are the counts for the report raised.
        for comparison, _ in decoded.before + decoded.after:
            comparison.seen += 1
        self.statistics.actions[action.name] = self.statistics.actions.get(action.name, 0) + 1
        covered = config.covered | direct.bit | branches
        arguments = tuple(zip(direct.unique_names, params))
        step = Step(direct.call.action, arguments, after, None, message, tuple(sent))
        moves: tuple[Move, ...] = ((before, step, {}),)
        trail = config.trail and Trail(
            config.trail, after, moves, decoded, ((direct.call, 0, step),)
        )
        return Config(after, in_flight, config.used, covered=covered, trail=trail)

    def _find_params(
        self, decoded: DecodedEvent, direct: DirectCall, message: Rec | None
    ) -> list[Value] | None:
        """Returns the parameters of the step; None if one is not given, or is outside its type.

        The receiver of a message gives `self`, and the line must not name another process.
        """
        arguments = self.rules.read_arguments(decoded, direct.call, 0)
        if message is not None and direct.receiver_at is not None:
            receiver = message.values[direct.receiver_at]
            arguments = {"self": receiver, **arguments}
            if arguments["self"] != receiver:
                return None
        params = []
        for name, t in direct.params:
            value = arguments.get(name, MISSING)
            if value is MISSING or not types.is_member(value, t):
                return None
            params.append(value)
        return params

    def _agrees(
        self,
        wanted: list[tuple[StateComparison, Value]],
        decoded: DecodedEvent,
        before: State,
        state: State,
    ) -> bool:
        """Do the expressions of the comparisons have their logged values in `state`?

        A logged value MISSING means that the expression must have the value that it had in
        `before`.
        """
        for comparison, want in wanted:
            evaluate = comparison.expr.evaluate
            expected = evaluate(before, None, decoded.env) if want is MISSING else want
            if evaluate(state, None, decoded.env) != expected:
                return False
        return True

    def _deliver(
        self,
        config: Config,
        decoded: DecodedEvent,
        after: State,
        sent: list[Rec],
        message: Rec | None,
    ) -> MessagesInFlight | None:
        """Returns the messages in flight after the step; None unless there is just one possibility.

        `sent` is what the spec's step has sent, and `message` what it has received. The cases go
        from cheap to costly: no message is involved; none is added, as the line reports none; the
        line reports the messages in the order of the spec; or the general matching has to pair
        them.
        """
        delivery = self.delivery
        lines = decoded.sent
        if not sent and not lines and message is None:
            unchanged: MessagesInFlight = config.in_flight
            return unchanged
        # This is the id that leaves the network, or MISSING if none does.
        gone = delivery.gone(decoded, message is not None)
        if lines is None or not (sent or lines):
            return delivery.update(config.in_flight, {}, gone)
        added = self._match_in_order(config, decoded, lines, sent)
        if added is not None:
            return delivery.update(config.in_flight, added, gone)
        progress = EventProgress(after, dict(Counter(sent)), taken=message is not None)
        ways = list(delivery.after(config, decoded, progress))
        return ways[0] if len(ways) == 1 else None

    def _match_in_order(
        self, config: Config, decoded: DecodedEvent, lines: list[SentLine], sent: list[Rec]
    ) -> MessagesById | None:
        """Pairs `lines[i]` with `sent[i]`, and returns the messages by the ids of their lines.

        That requires each line to have a new id and to fit only its own message. Then
        `find_matchings` has no other way to pair them, and no id can be used twice. Otherwise the
        result is None.
        """
        if len(lines) != len(sent) or len(sent) > MAX_MATCHED:
            return None
        added: MessagesById = {}
        for line, message in zip(lines, sent, strict=True):
            if line.lost or line.id is MISSING or line.id in added:
                return None
            if config.in_flight.get(line.id) is not None:
                return None
            for other in sent:
                if fits_any(line.patterns, other) != (other is message):
                    return None
            added[line.id] = message
            # The spec's message lacks a receiver or a sender. It gets those of this line, so that
            # they can be compared with the line that receives it.
            if self.rules.messages.with_addresses and not line.has_both_ends():
                added[line.id] = AddressedMessage.of(message, line.to, decoded.env.get("self"))
        return added
