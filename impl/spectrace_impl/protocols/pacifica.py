"""Runtime settings for specs/pacifica.

The spec leaves open heartbeats, when a server counts as failed, and which commands clients send.
"""

from spectrace_impl.records.clients import Entries
from spectrace_impl.runtime.protocol import COMMANDS, EAGER, UNBOUNDED, Protocol, Service, Timer

PROTOCOL = Protocol(
    timers={
        "Beat": Timer(0.03, 0.05, each=True),
        "Commit": EAGER,
        "Check": Timer(0.15, 0.25),
        "TakeOver": Timer(0.15, 0.3, resets=("TakeOver", "on Prepare", "on Configuration")),
        "Announce": Timer(0.05, 0.1),
    },
    sizes={**dict.fromkeys(("max_version", "max_log"), UNBOUNDED), "Command": COMMANDS},
    service=Service(
        "Request",
        "c",
        "Command",
        lambda state, me: state["primary"] == me and me in state["members"],
        Entries("log", "done", None),
    ),
    replaces_leader=("TakeOver",),
)
