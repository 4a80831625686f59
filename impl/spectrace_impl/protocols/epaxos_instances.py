"""Runtime settings for specs/epaxos_instances.

The spec leaves open when a replica takes over an instance, and which commands clients send.
"""

from random import Random
from typing import Any

from spectrace_impl.records.clients import Entries
from spectrace_impl.runtime.protocol import (
    COMMANDS,
    EAGER,
    UNBOUNDED,
    Protocol,
    Service,
    Snapshot,
    Timer,
)

MAX_TAKEN_OVER = 64  # instances that a replica takes over at once


def find_blocked(state: dict[str, Any]) -> list[int]:
    """The first instances that are known and not committed."""
    done = state["done"]
    known = state["known"]
    votes = state["votes"]
    # Replica r owns the instances r, r + n, r + 2n, …, where n is the number of replicas.
    upcoming = sorted(
        replica + len(done) * row
        for replica in done
        for row in range(done[replica], min(known[replica], done[replica] + MAX_TAKEN_OVER))
    )
    uncommitted = [i for i in upcoming if votes[i] is None or votes[i].values[0] != "committed"]
    return uncommitted[:MAX_TAKEN_OVER]


def recover_params(
    state: dict[str, Any], ids: tuple[Any, ...], rng: Random
) -> list[dict[str, Any]]:
    """Parameters of `Recover`."""
    return [{"i": i} for i in find_blocked(state)]


def skips_recovery(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Skip `Recover`?

    Yes, unless an instance has been blocked for a whole interval and no lower-numbered replica is
    up.
    """
    return (
        before is None
        or any(r < me for r in now.pulses)
        or not set(find_blocked(before.state)) & set(find_blocked(now.state))
    )


PROTOCOL = Protocol(
    timers={
        "Recover": Timer(0.15, 0.3, given=recover_params, unless=skips_recovery),
        **dict.fromkeys(("Follow", "Gather", "Execute"), EAGER),
    },
    sizes={**dict.fromkeys(("rows", "rounds"), UNBOUNDED), "Command": COMMANDS},
    reliable=True,
    pulse=lambda state: 0,
    service=Service("Request", "c", "Command", lambda state, me: True, Entries("log", None, None)),
    replaces_leader=("Recover",),
)
