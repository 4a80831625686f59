"""Runtime settings for specs/two_phase_commit.

The spec leaves open when a resource manager decides, and when the transaction manager aborts.
"""

from typing import Any

from spectrace_impl.runtime.protocol import EAGER, Operation, Protocol, Timer


def outcome(state: dict[str, Any]) -> str | None:
    """What a resource manager knows of the outcome."""
    return state["rm_state"] if state["rm_state"] in ("committed", "aborted") else None


PROTOCOL = Protocol(
    timers={
        "Prepare": Timer(0.01, 0.1),
        "ChooseToAbort": Timer(0.5, 5.0),
        "DecideCommit": EAGER,
        "DecideAbort": Timer(1.0, 2.0),
    },
    reliable=True,
    lossy_alone=True,
    clients="RM",
    operations={"commit": Operation("RM", ("Prepare", "ChooseToAbort"), outcome)},
    leads=lambda state, me: "tm" in state,
)
