"""Infers duplications of messages that the instance allows and no rule of the binding makes.

A log does not show the moment at which the network copies a message, only that it is received
twice. So received messages are remembered, under `Delivered` keys among the messages in flight.
When one arrives again, a copy is put into the network, and the spec's counter of duplications is
raised, if its limit allows that.

To guess at the first receipt whether there is a copy would double the candidate states each time.
Making it late is exact as long as nothing but handlers, the actions that receive messages, reads
the network.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from spectrace.core.interface.spec import (
    Rec,
    State,
    Transition,
    assigned_variables,
    sort_elements,
    types,
)
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.spec.in_flight import Delivered, MessagesById
from spectrace.logs.spec.messages import WantedMessage
from spectrace.logs.validation.configs import Config, EventProgress


class Duplicates:
    """The duplicates that these fault actions allow."""

    def __init__(self, machine: CompiledMachine, actions: list[Transition]) -> None:
        self.machine = machine
        self.instance = machine.instance
        # the variable that counts a fault → its message, "" for all
        self.counters: dict[str, str] = {}
        for action in actions:
            for name in assigned_variables(action.body):
                if self.instance.vars[name].hidden == "fault":
                    self.counters[name] = action.name.partition(" of ")[2]

    def entries(self, received: Iterable[Rec]) -> MessagesById:
        """Returns the entries by which received messages are remembered."""
        return {self._key(m): m for m in received}

    def _key(self, m: Rec) -> Delivered:
        """Returns the key under which a received message is remembered.

        In a fifo channel, a copy directly follows its original. So only the last message of each
        channel, which its receiver and sender (`values[-2:]`) identify, is remembered.
        """
        if self.instance.network == "fifo":
            return Delivered("channel", (self.instance.messages[m.name].var, *m.values[-2:]))
        return Delivered("content", m)

    def candidates(
        self, config: Config, progress: EventProgress, wanted: WantedMessage, message_id: Any
    ) -> list[Rec]:
        """The wanted messages that were received and can arrive again now."""
        in_flight = delivered = config.in_flight
        if progress.received:
            delivered = in_flight.changed(self.entries(progress.received))
        if message_id is not MISSING:
            messages = [in_flight.get(message_id) or in_flight.get(Delivered("id", message_id))]
        elif (whole := wanted.whole()) is not None:
            messages = [whole]
        else:
            messages = list({m for _, m in delivered.items()})
        matching = [m for m in messages if m is not None and wanted.matches(m)]
        return list(sort_elements([m for m in matching if delivered.get(self._key(m)) == m]))

    def with_copy(self, state: State, m: Rec) -> list[State]:
        """Returns the states with a copy of the message, one for each fault with budget left."""
        states = []
        for counter, target in self.counters.items():
            count = state[counter] + 1
            # The type of the counter is the range up to the budget.
            if target in ("", m.name) and types.is_member(count, self.instance.vars[counter].type):
                states.append({**self.machine.with_message(state, m), counter: count})
        return states
