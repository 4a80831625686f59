"""The diagram of a rejected log: the last events, with the steps of the spec that match them.

`validate --html` shows it, like a counterexample of `check`: each event has its process, the
variables that it changed, and the messages that it sent and received. The states come from the
search, which keeps the *configurations* (candidate states) before each of the last events. An
event's `kind` is the rule of the binding that maps its line to steps.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import PurePath
from typing import Any

from spectrace.core.interface.diagrams import Diagram, DrawnStep, TakenMessage, TraceEvent
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import (
    Display,
    EvaluationScope,
    Rec,
    StateChange,
    messages_in_network,
)
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.spec.messages import MessagePattern
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.rules import EventRule
from spectrace.logs.validation.validate import LogResult


class RejectionDiagram:
    """Draws the last events before a rejection, and the rejected one.

    If several traces match the log, the values are those of one of them."""

    def __init__(self, result: LogResult, rules: SpecRules) -> None:
        assert result.stopped
        self.result = result
        self.stopped = result.stopped
        self.rules = rules
        self.display = Display(result.instance)
        self.processes = self.display.processes()
        self.sent: dict[Any, int] = {}  # id of a message, or the message → the event that sent it

    def draw(self, **fields: Any) -> Diagram:
        """The diagram. `fields` are further arguments of `Diagram`."""
        s = self.stopped
        configs = [*(p.before[0] for p in s.past), s.before[0]]
        steps = [
            self._drawn_step(n, p.event, p.kind, configs[n - 1], configs[n])
            for n, p in enumerate(s.past, 1)
        ]
        steps.append(self._drawn_step(len(steps) + 1, s.event, s.kind, configs[-1], None))
        omitted = self.result.explained - len(s.past)
        begin = f"after the first {omitted:,} events" if omitted > 0 else "initially"
        first = self.display.cells(configs[0].state)
        return Diagram(
            processes=self.processes,
            owners=self.display.owners(),
            first=first,
            steps=steps,
            begin=begin,
            wrong=True,
            **fields,
        )

    def _drawn_step(
        self, n: int, e: LogEvent, kind: EventRule, before: Config, after: Config | None
    ) -> DrawnStep:
        """Event number `n` as a step of the diagram. `after` is None for the rejected event."""
        changes = self.display.changes(before.state, after.state) if after else []
        sent = list(self._new_messages(n, e, before, after)) if after else []
        who = self._process(e, changes)
        passed = self._received_message(e, before, who)
        name = passed.text.partition("(")[0] if passed else kind.title
        values = {k: v for k, v in self.rules.phrase_reader.readable_env(e).items() if k != "self"}
        arguments = "" if passed else self.display.named_arguments(values)
        label = (
            f"{who + ': ' if who else ''}{kind.title}{arguments}"
            f"{f' {passed.text}' if passed else ''}  ({self._place(e)})"
        )
        event = TraceEvent(
            who, "handler" if passed else "action", name, passed, tuple(sent), arguments
        )
        return DrawnStep(
            label, event, tuple(changes), tuple(text for text, _ in sent), after is None
        )

    def _place(self, e: LogEvent) -> str:
        """`line 12`, with the file if there are several."""
        first = e.lines[0]
        files = {
            self.stopped.event.lines[0].file,
            *(p.event.lines[0].file for p in self.stopped.past),
        }
        file = f"{PurePath(first.file).name}, " if len(files) > 1 else ""
        return f"{file}line {first.number}"

    def _process(self, e: LogEvent, changes: list[StateChange]) -> str | None:
        """The process that the binding names or whose variables change, or else the node."""
        if (itself := self.rules.phrase_reader.readable_env(e).get("self")) is not None:
            name = self.display.value(itself)
            candidates = [p for p in self.processes if p == name or p.endswith(f" {name}")]
            if len(candidates) == 1:
                return candidates[0]
        owners = self.display.owners()
        changed = {owners.get(c.path.partition("[")[0]) for c in changes}
        (owner,) = changed if len(changed) == 1 else (None,)
        if owner in self.processes:
            return owner
        return None if e.node in (None, MISSING) else str(e.node)

    # ── messages ──

    def _new_messages(
        self, n: int, e: LogEvent, before: Config, after: Config
    ) -> Iterator[tuple[str, str | None]]:
        """What an event sends: as its lines say, or what is new in the spec's network."""
        with suppress(UsageError):
            for line in self.rules.messages.sent(e) or ():
                if line.id is not MISSING and line.patterns:
                    # `n` numbers the drawn events from 1.
                    self.sent[line.id] = n
                    yield self._text(line.patterns[0]), None
        for m in self._network(after) - self._network(before):
            self.sent[m] = n
            yield self.display.message(m, ends=False), self.display.receiver(m)

    def _network(self, c: Config) -> Counter[Rec]:
        world = EvaluationScope(self.result.instance, c.state)
        return Counter(
            m for name in self.result.instance.messages for m in messages_in_network(world, name)
        )

    def _received_message(
        self, e: LogEvent, before: Config, who: str | None
    ) -> TakenMessage | None:
        """Returns the message that an event received, with the drawn event that sent it, if any."""
        with suppress(UsageError):
            got = self.rules.messages.received(e)
            if got is None or not got.patterns:
                return None
            if got.id is not MISSING and got.id in self.sent:
                at = self.sent[got.id]
                return TakenMessage(self._text(got.patterns[0]), self._sender(at), who, at)
            there = (m for p in got.patterns for m in self._network(before) if p.fits(m))
            if (m := next(there, None)) is not None:
                at = self.sent.get(m, 0)
                sender = self.display.sender(m) or self._sender(at)
                return TakenMessage(self.display.message(m, ends=False), sender, who, at or None)
            return TakenMessage(self._text(got.patterns[0]), None, who)
        return None

    def _sender(self, at: int) -> str | None:
        """The process of the earlier event number `at`."""
        if not 0 < at <= len(self.stopped.past):
            return None
        return self._process(self.stopped.past[at - 1].event, [])

    def _text(self, p: MessagePattern) -> str:
        m = p.whole()
        if m:
            return self.display.message(m, ends=False)
        return self.display.partial_message(p.message.name, p.known)
