"""The failure detector of specs/epaxos_instances: tells a running replica what to take over.

In EPaxos, each replica leads its own instances (slots for commands). If it fails, another one has
to finish them with the action `Recover`. The spec allows that at any time, but replicas that all do
so would disturb each other. So when the timer of `Recover` fires, a replica acts only on instances
that were already blocked at the previous firing, and only on two kinds: its own, for which it then
stops asking a slow peer, and those for which it is the lowest-numbered other replica that is up.
Each instance thus has two replicas that look after it, of which one may be slow.

`now` and `before` are the snapshots at these two times. Each has the replica's variables, and the
*pulses* (heartbeats) of its peers, whose content does not matter here.
"""

from typing import Any

from spectrace_impl.runtime.detector import Detector
from spectrace_impl.runtime.protocol import Snapshot

MAX_TAKEN_OVER = 64  # instances that a replica takes over at once


def find_blocked(state: dict[str, Any]) -> list[int]:
    """Returns the first instances that are known and not committed."""
    done = state["done"]
    known = state["known"]
    votes = state["votes"]
    # Replica r owns the instances r, r + n, r + 2n, …, where n is the number of replicas. Of these,
    # `done[r]` are executed here, and `known[r]` known. The first field of a vote is its status.
    upcoming = sorted(
        replica + len(done) * row
        for replica in done
        for row in range(done[replica], min(known[replica], done[replica] + MAX_TAKEN_OVER))
    )
    uncommitted = [i for i in upcoming if votes[i] is None or votes[i].values[0] != "committed"]
    return uncommitted[:MAX_TAKEN_OVER]


def find_due(now: Snapshot, me: Any) -> list[int]:
    """Returns the blocked instances that this replica looks after."""
    replicas = len(now.state["known"])
    lower = {r for r in now.pulses if r < me}
    return [i for i in find_blocked(now.state) if i % replicas == me or lower <= {i % replicas}]


def skips_recovery(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Skip `Recover`? Yes, unless one of these instances has been blocked for a whole interval."""
    return before is None or not set(find_blocked(before.state)) & set(find_due(now, me))


DETECTOR = Detector(
    pulse=lambda state: 0,
    unless={"Recover": skips_recovery},
    choose={"Recover": lambda now, me, replicas: [{"i": i} for i in find_due(now, me)]},
)
