"""Makes the times of nodes on different machines comparable, for the history of their requests.

A node's clock is put forward whenever a message would otherwise arrive before it was sent. The run
could have happened at the corrected times, so a correct protocol is never rejected for the clocks.
On one machine nothing is corrected.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

MIN_DELAY = 1e-5  # seconds that a message takes after a correction


@dataclass
class Clocks:
    """`offsets`: seconds to add, by node. `sent`: when each message left that has not arrived."""

    offsets: dict[str, float] = field(default_factory=dict)
    sent: dict[str, float] = field(default_factory=dict)

    def copy(self) -> Clocks:
        return Clocks(dict(self.offsets), dict(self.sent))

    def read(self, line: dict[str, Any]) -> float:
        """The corrected time of a line."""
        return float(line["at"] + self.offsets.get(line["node"], 0.0))

    def follow(self, step: dict[str, Any]) -> None:
        """Notes the messages of a valid line."""
        if received := step.get("received"):
            sent = self.sent.pop(received["id"], None)
            if sent is not None and sent > self.read(step):
                self.offsets[step["node"]] = sent + MIN_DELAY - step["at"]
        self.sent |= {message["id"]: self.read(step) for message in step.get("sent") or ()}
