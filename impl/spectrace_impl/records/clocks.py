"""Corrects the timestamps in the record of a real cluster, whose machines have different clocks.

The check that clients' requests are linearizable depends on which request ended before another
began. With skewed clocks, a read could seem to end before the write that it has seen began.

So a node's clock is put forward whenever a message would otherwise arrive before it was sent, or
the node would restart before its previous line. If A sends at 10.0 and B receives at 9.5, this and
all later times of B get just over 0.5 s added. The run could have happened at the corrected times,
so a correct protocol is never rejected for the clocks.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

MIN_DELAY = 1e-5  # seconds that a message takes after a correction


@dataclass
class Clocks:
    """The corrections so far.

    offsets: the seconds to add to the times of each node.
    sent: the corrected time at which each message in flight was sent, by id.
    """

    offsets: dict[str, float] = field(default_factory=dict)
    sent: dict[str, float] = field(default_factory=dict)
    latest: dict[str, float] = field(default_factory=dict)  # the time of each node's last line

    def copy(self) -> Clocks:
        return Clocks(dict(self.offsets), dict(self.sent), dict(self.latest))

    def read(self, line: dict[str, Any]) -> float:
        """The corrected time of the next line of a node."""
        node = line["node"]
        at = float(line["at"] + self.offsets.get(node, 0.0))
        if at < self.latest.get(node, at):
            self.offsets[node] = self.latest[node] + MIN_DELAY - line["at"]
            at = line["at"] + self.offsets[node]
        self.latest[node] = at
        return at

    def follow(self, step: dict[str, Any]) -> None:
        """Corrects a node's clock by the message that a step receives, and notes those it sends."""
        if received := step.get("received"):
            sent = self.sent.pop(received["id"], None)
            if sent is not None and sent > self.read(step):
                self.offsets[step["node"]] = sent + MIN_DELAY - step["at"]
        at = self.read(step)
        self.sent |= {message["id"]: at for message in step.get("sent") or ()}
