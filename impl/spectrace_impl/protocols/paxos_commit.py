"""Runtime settings for specs/paxos_commit.

The spec leaves open when a resource manager decides, and when another leader takes over.
"""

from typing import Any

from spectrace_impl.protocols.two_phase_commit import outcome
from spectrace_impl.runtime.protocol import Operation, Protocol, Snapshot, Timer


def is_decided(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Do all resource managers that can be reached know the outcome?"""
    rm_states = [x for x in now.pulses.values() if x is not None]
    return bool(rm_states) and all(x in ("committed", "aborted") for x in rm_states)


PROTOCOL = Protocol(
    timers={
        "Prepare": Timer(0.01, 0.1),
        "ChooseToAbort": Timer(0.5, 5.0),
        "TakeOver": Timer(1.0, 2.0, unless=is_decided),
    },
    pulse=lambda state: state.get("rm_state"),
    together=("RM", "Leader"),
    reliable=True,
    clients="RM",
    operations={"commit": Operation("RM", ("Prepare", "ChooseToAbort"), outcome)},
    leads=lambda state, me: "announced" in state,
    replaces_leader=("TakeOver",),
)
