"""Runtime settings for specs/viewstamped_replication.

The spec leaves open when a replica gives up its primary, when messages are repeated, and which
commands clients send. Views, operations and recoveries are not bounded.
"""

from typing import Any

from spectrace_impl.records.clients import Entries
from spectrace_impl.runtime.protocol import COMMANDS, UNBOUNDED, Protocol, Service, Snapshot, Timer


def is_primary(state: dict[str, Any], me: Any) -> bool:
    """Does this replica lead a view?"""
    return bool(state["status"] == "normal" and state["view"] % len(state["oks"]) == me)


def is_progressing(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Has `commit` changed in the last interval, or was everything committed at its start?

    Then nothing is sent again.
    """
    return (
        not before
        or before.state["commit"] != now.state["commit"]
        or before.state["commit"] == len(before.state["log"])
    )


# Messages that show that a primary or a view change makes progress.
PROGRESS = ("Prepare", "Commit", "StartViewChange", "DoViewChange", "StartView", "NewState")

PROTOCOL = Protocol(
    timers={
        "Timeout": Timer(
            0.15, 0.3, resets=("Timeout", "TellCommit", *(f"on {m}" for m in PROGRESS))
        ),
        "TellCommit": Timer(0.03, 0.05),
        "PrepareAgain": Timer(0.05, 0.1, unless=is_progressing),
        "Recover": Timer(0.0, 0.1),
    },
    sizes={
        **dict.fromkeys(("max_view", "max_ops", "recoveries"), UNBOUNDED),
        "repeats": True,
        "advances": True,
        "Op": COMMANDS,
    },
    service=Service("Request", "op", "Op", is_primary, Entries("log", "commit", None)),
)
