"""What the lines of a log say about messages, as conditions on symbolic steps.

This follows ../delivery.py, but allows a little more: an id that is sent twice is never used up,
and addresses that the spec's message lacks are not compared.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any

from spectrace.core.interface.spec import Rec, Value
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.spec.delivery import Delivery
from spectrace.logs.spec.messages import MessagePattern, ReceivedLine, SentLine, fits_any
from spectrace.logs.spec.solving.actions import Messages
from spectrace.logs.spec.solving.formula import Formula, at_most
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, negation
from spectrace.proofs.smt.terms import TooLarge


class Traffic:
    """The messages that were ever sent, and those that each id of the log may stand for."""

    def __init__(self, formula: Formula, delivery: Delivery) -> None:
        self._formula = formula
        self._delivery = delivery
        self._by_id: dict[Any, Messages] = defaultdict(dict)
        self.ever_sent: Messages = {}
        self.sends_of_id = Counter[Any]()

    def list_arriving(self, line: ReceivedLine, receiver: Value) -> Messages:
        """The messages that a line may receive."""
        if line.open:
            return {_complete(pattern, receiver): True for pattern in line.patterns}
        has_id = line.id is not MISSING and self._delivery.rules.messages.paired
        sent = (self._by_id[line.id] if has_id else self.ever_sent).items()
        return self._formula.facts.select_possible(x for x in sent if fits_any(line.patterns, x[0]))

    def use_up(self, line: ReceivedLine, is_handled: Bit) -> None:
        delivery = self._delivery
        has_copies = delivery.set_network or delivery.duplicates or delivery.inferred
        if not has_copies and self.sends_of_id[line.id] == 1:
            named = self._by_id[line.id]
            named |= {x: both(bit, negation(is_handled)) for x, bit in named.items()}

    def send(self, sent: list[tuple[Rec, Bit]], lines: list[SentLine] | None) -> Bit:
        """Records the messages of some steps. Returns whether they are those of the lines."""
        for message, bit in sent:
            _add(self.ever_sent, message, bit)
        if lines is None:
            return True
        is_shared = self._delivery.set_network
        if is_shared:  # copies do not count
            distinct: Messages = {}
            for message, bit in sent:
                _add(distinct, message, bit)
            sent = list(distinct.items())
        # A row says which message its line stands for.
        rows = [
            self._formula.select([fits_any(line.patterns, x) and bit for x, bit in sent])
            for line in lines
        ]
        conditions = list(map(any_of, rows))
        for n, (message, is_sent) in enumerate(sent):
            column = [row[n] for row in rows]
            conditions.append(is_shared or at_most(1, column))
            if self._delivery.rules.binding.send.complete:
                conditions.append(either(negation(is_sent), any_of(column)))
            for line, bit in zip(lines, column):
                _add(self._by_id[line.id], message, not line.lost and bit)
        return all_of(conditions)


def _add(messages: Messages, message: Rec, bit: Bit) -> None:
    messages[message] = either(messages.get(message, False), bit)


def _complete(pattern: MessagePattern, receiver: Value) -> Rec:
    kind = pattern.message
    to = {len(kind.payload.fields): receiver} if kind.to and receiver is not None else {}
    if (message := MessagePattern(kind, to | pattern.known).whole()) is None:
        raise TooLarge("a message from outside the log lacks fields")
    return message
