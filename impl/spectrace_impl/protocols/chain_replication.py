"""Runtime settings for specs/chain_replication.

Clients send their commands to the head, which answers once the tail has acknowledged them. The
spec's own action for failures is disabled: a server that crashes comes back with its disk.
"""

from spectrace_impl.records.clients import Entries
from spectrace_impl.runtime.protocol import COMMANDS, UNBOUNDED, Protocol, Service

PROTOCOL = Protocol(
    sizes={"max_updates": UNBOUNDED, "Request": COMMANDS, "mortal": 0},
    service=Service(
        "Update",
        "r",
        "Request",
        lambda state, me: state["predecessor"] is None and not state["failed"],
        Entries("Hist", "acked", None),
    ),
)
