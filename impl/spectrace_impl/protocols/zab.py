"""Runtime settings for specs/zab.

The spec leaves open leader election (phase 0), and which commands clients send. A leader commits as
soon as it can. Epochs, transactions and elections are not bounded.
"""

from random import Random
from typing import Any

from spectrace.conformance.spec.records.clients import Entries
from spectrace_impl.runtime.protocol import (
    COMMANDS,
    EAGER,
    UNBOUNDED,
    Protocol,
    Service,
    Snapshot,
    Timer,
)


def choose_leader(state: dict[str, Any], servers: tuple[Any, ...], rng: Random) -> dict[str, Any]:
    """The parameter of `Elect`: the server to follow.

    It depends on the epoch, so servers of the same epoch agree. After a failed attempt it is
    random.
    """
    preferred = servers[state["accepted_epoch"] % len(servers)]
    failed = state["leader"] == preferred and state["phase"] != "broadcast"
    return {"l": rng.choice(servers) if failed else preferred}


def pulse(state: dict[str, Any]) -> list[Any]:
    """The leader that a server follows, and its epoch and phase."""
    leader = state["leader"]
    return [None if leader is None else leader.index, state["current_epoch"], state["phase"]]


def has_leader(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Is this server in the broadcast phase, and its leader too?

    A leader needs a majority, counting itself.
    """
    state, pulses = now
    leader = state["leader"]
    own_pulse = pulse(state)
    if state["phase"] != "broadcast":
        return False
    if leader != me:
        return bool(pulses.get(leader) == own_pulse)
    followers = sum(p == own_pulse for p in pulses.values())
    return bool(2 * (1 + followers) > len(state["stage"]))


# Messages that show that an election or a leader makes progress.
PROGRESS = ("LEADERINFO", "NEWLEADER", "UPTODATE", "PROPOSAL", "COMMIT", "ACKEPOCH", "ACKLD", "ACK")

PROTOCOL = Protocol(
    timers={
        "Elect": Timer(
            0.4,
            0.8,
            ("Elect", "Request", "Commit", *(f"on {m}" for m in PROGRESS)),
            given=choose_leader,
            unless=has_leader,
        ),
        "Commit": EAGER,
    },
    sizes={
        "max_epoch": UNBOUNDED,
        "max_txns": UNBOUNDED,
        "max_elections": UNBOUNDED,
        "Value": COMMANDS,
    },
    pulse=pulse,
    service=Service(
        "Request",
        "v",
        "Value",
        lambda state, me: state["leader"] == me and state["phase"] == "broadcast",
        Entries("history", "delivered", 1),
    ),
    replaces_leader=("Elect",),
)
