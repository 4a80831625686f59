"""The failure detector of specs/paxos_commit: tells a running leader whether it has to take over.

Each resource manager sends its state as a *pulse*, a regular heartbeat; that of a leader is None.
When the timer of the action `TakeOver` fires, it is skipped if they all know the outcome.
"""

from typing import Any

from spectrace_impl.runtime.detector import Detector
from spectrace_impl.runtime.protocol import Snapshot


def is_decided(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Do all resource managers that can be reached know the outcome?"""
    rm_states = [x for x in now.pulses.values() if x is not None]
    return bool(rm_states) and all(x in ("committed", "aborted") for x in rm_states)


DETECTOR = Detector(pulse=lambda state: state.get("rm_state"), unless={"TakeOver": is_decided})
