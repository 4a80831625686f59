"""Runtime settings for specs/three_phase_commit.

The spec leaves open when a site votes, and when the coordinator gives up.
"""

from typing import Any

from spectrace_impl.runtime.protocol import EAGER, Operation, Protocol, Timer

NEVER = Timer(1e9, 1e9)


def outcome(state: dict[str, Any]) -> str | None:
    """What a site knows of the outcome."""
    return state["state"] if state["state"] in ("committed", "aborted") else None


PROTOCOL = Protocol(
    timers={
        "VoteYes": Timer(0.01, 0.1),
        "VoteNo": Timer(0.5, 5.0),
        "GiveUp": Timer(1.0, 2.0),
        "Fail": NEVER,
        **dict.fromkeys(("Finish", "TakeOver", "Conclude"), EAGER),
    },
    sizes={"mortal": lambda nodes: (nodes or 2) - 1, "suspects": 0},
    reliable=True,
    clients="sites",
    operations={"commit": Operation("Site", ("VoteYes", "VoteNo"), outcome)},
    leads=lambda state, me: me == 0,
    fails="Fail",
)
