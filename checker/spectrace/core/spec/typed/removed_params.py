"""Parameters that released versions of the shipped specs had."""

from __future__ import annotations

from spectrace.core.spec.typed.model import Model

# They set capacities that the checker now finds itself. They are still accepted, and ignored.
REMOVED_PARAMS = {
    "epaxos_instances": ("under_way",),
    "kafka_replication": ("asks",),
    "pacifica": ("under_way",),
    "raft": ("requests", "votes", "appends", "replies"),
    "raft_membership": ("requests", "votes", "replies"),
    "raft_prevote": ("requests", "votes", "replies"),
    "raft_snapshot": ("requests", "votes", "appends", "replies", "snapshots"),
    "viewstamped_replication": ("under_way",),
    "zab": ("channel",),
    "zookeeper": ("max_notes", "channel"),
}


def removed_sizes(model: Model) -> tuple[str, ...]:
    """The names of sizes that a spec no longer has."""
    return tuple(n for n in REMOVED_PARAMS.get(model.name, ()) if n not in model.params)
