"""Writes the log of one node for `spectrace validate`. Needs only the standard library.

    log = EventLog("n1", "n1.ndjson")
    with log.step("recv", received=header, term=3) as step:      # also works as a decorator
        header = step.send("n2", {"type": "vote", "term": 3})    # travels with the message
        step["role"] = "leader"

A step is one atomic piece of work and becomes one line. Its vector clock orders the logs of
several nodes.

Invariant: the node's own entry of the clock grows by one with each line, and each received clock is
merged before it.
"""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Hashable, Mapping
from contextlib import ContextDecorator
from pathlib import Path
from types import TracebackType
from typing import Any, TextIO

from spectrace.core.interface.errors import arguments, system_error

Header = dict[str, Any]


class EventLog:
    """The log of one node.

    Args:
        to: a file, to which lines are appended, or an object with `write`.
        incarnation: a new number after each restart, so that message ids stay unique.
        clock: the vector clock of the last line before a restart.
    """

    def __init__(
        self,
        node: str,
        to: str | Path | TextIO,
        incarnation: int = 0,
        clock: Mapping[str, int] | None = None,
    ) -> None:
        self.node = arguments.convert_argument("node", node, Hashable)  # may be a number, too
        self.incarnation = incarnation
        self.clock: dict[str, int] = arguments.convert_argument(
            "clock", clock or {}, Mapping[Hashable, int]
        )
        self.out = _open(to)
        self.lock = threading.RLock()
        self.sent = 0

    def step(self, ev: str, received: Header | None = None, **fields: Any) -> Step:
        """One step, as a context or a decorator.

        `received`: the header of the message that it handles.
        """
        if received and not (
            isinstance(received, Mapping) and received.keys() >= {"src", "mid", "vc"}
        ):
            raise arguments.InvalidArgumentError(
                f"received={received!r}: it takes the header that `send` returned"
            )
        return Step(self, ev, received, fields)

    def event(self, ev: str, **fields: Any) -> None:
        """A step that has only fields."""
        with self.step(ev, **fields):
            pass

    def known(self, other: Mapping[str, int]) -> None:
        """Merges the vector clock of a received message."""
        for node, n in other.items():
            self.clock[node] = max(n, self.clock.get(node, 0))

    def line(self, data: dict[str, Any]) -> None:
        try:
            self.out.write(json.dumps(data, separators=(",", ":"), default=str) + "\n")
            self.out.flush()
        except OSError as why:
            raise system_error(why) from why


@arguments.validate_arguments
def _open(to: str | Path | TextIO) -> TextIO:
    """The file of a log. It stays open as long as the node runs."""
    return open(to, "a", encoding="utf-8") if isinstance(to, str | Path) else to


class Step(ContextDecorator):
    """One line while it is built; fields can be set until the step ends."""

    def __init__(
        self, log: EventLog, ev: str, received: Header | None, fields: dict[str, Any]
    ) -> None:
        self.log = log
        self.ev = ev
        self.received = received
        self.fields = fields
        self.data: dict[str, Any] = {}
        self.dropped = False

    def _recreate_cm(self) -> Step:
        """Gives each call of a decorated function its own step (a hook of `ContextDecorator`)."""
        return Step(self.log, self.ev, self.received, self.fields)

    def __enter__(self) -> Step:
        log = self.log
        log.lock.acquire()
        if self.received:
            log.known(self.received["vc"])
        log.clock[log.node] = log.clock.get(log.node, 0) + 1
        self.data = {"node": log.node, "ev": self.ev, **self.fields}
        if self.received:
            self.data |= {"src": self.received["src"], "mid": self.received["mid"]}
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        why: BaseException | None,
        where: TracebackType | None,
    ) -> None:
        try:
            error = {"error": repr(why)} if why else {}
            if self.dropped and not why:
                self.log.clock[self.log.node] -= 1
            else:
                self.log.line({**self.data, **error, "vc": dict(self.log.clock)})
        finally:
            self.log.lock.release()

    def __setitem__(self, field: str, value: Any) -> None:
        self.data[field] = value

    def drop(self) -> None:
        """Cancels the line. For a step that changed nothing and sent nothing."""
        self.dropped = True

    def send(
        self,
        to: str,
        msg: Any = None,
        field: str = "sent",
        form: Callable[[str, Any, str], Any] | None = None,
    ) -> Header:
        """Records a message to a node, and returns its header.

        The header must travel with the message, for `step(…, received=…)` at the receiver.

        Args:
            field: the list in the line that gets the entry.
            form: `form(to, msg, id)` builds that entry in another shape.
        """
        log = self.log
        log.sent += 1
        mid = f"{log.node}.{log.incarnation}.{log.sent}"
        row = form(to, msg, mid) if form else {"to": to, "mid": mid, "msg": msg}
        self.data.setdefault(field, []).append(row)
        return {"src": log.node, "mid": mid, "vc": dict(log.clock)}
