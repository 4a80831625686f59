"""Counts the planted stalls that `run --simulate` notices, and the correct runs that it accuses.

    python benchmarks/stalls.py planted --seeds 5
    python benchmarks/stalls.py shipped --seeds 50 --duration 2 [NAME ...]

A run has three clients, if its protocol has any, and crashes, partitions, losses, duplicates and
clock drift. The counts depend only on the seeds. A planted mistake passes if the faults never
trigger it, or if a later crash cures the stall. A protocol without clients cannot be accused.
"""

from __future__ import annotations

import argparse
import shutil
import tempfile
from pathlib import Path
from typing import Any

import spectrace

SPECS = Path(__file__).resolve().parents[1] / "specs"
FAULTS = "crash=2,leader=2,partition=2,loss,duplicate,drift"
# A protocol, the mistake, a part of its spec, and what replaces that.
PLANTED = [
    ("raft", "a new term keeps the vote", "        votedFor := none\n", ""),
    (
        "raft",
        "a refusal does not move `nextIndex`",
        "progress[p].nextIndex := matchIndex + 1\n            send_entries(p, matchIndex + 1)",
        "send_entries(p, progress[p].nextIndex)",
    ),
    (
        "raft",
        "a candidate never tries again",
        "require role != leader and currentTerm + 1",
        "require role == follower and currentTerm + 1",
    ),
    (
        "multi_paxos",
        "a replica never asks for a decision",
        "require asks and",
        "require not asks and",
    ),
    (
        "multi_paxos",
        "a new leader skips a slot",
        "next := max({known} | {s + 1 for",
        "known += 1\n            next := max({known} | {s + 1 for",
    ),
    (
        "zab",
        "a leader ignores late followers",
        "elif leader == self\n",
        "elif leader == self and phase != broadcast\n",
    ),
    (
        "zab",
        "a follower refuses the epoch that it has accepted",
        " or epoch == accepted_epoch and phase == discovery",
        "",
    ),
    (
        "viewstamped_replication",
        "nobody answers `GetState`",
        "status == normal and number <= len(log)\n        send NewState",
        "status == recovering and number <= len(log)\n        send NewState",
    ),
    (
        "chain_replication",
        "a restarted server halts, and tells nobody",
        "    action Query\n",
        "    on restart\n        failed := true\n\n    action Query\n",
    ),
    ("lock_queue", "the queue is not on disk", "durable queue", "var queue"),
]


def list_stalled(spec: Path, arguments: argparse.Namespace) -> list[int]:
    """Returns the seeds whose runs fail `--strict` for a stall."""
    protocol = spectrace.run(spec, duration=0.001, check=False).plan.protocol
    options: dict[str, Any] = {"faults": FAULTS, "duration": arguments.duration, "check": False}
    options["clients"] = 3 if protocol.service or protocol.clients else 0
    options["nodes"] = 3 if protocol.service else None
    stalled = []
    for seed in range(arguments.seeds):
        run = spectrace.run(spec, seed=seed, explore=0, **options)
        if any(entry.subject == "stall" and not entry.intended for entry in run.not_checked):
            stalled.append(seed)
    return stalled


def plant(name: str, old: str, new: str, folder: str) -> Path:
    text = (SPECS / name / f"{name}.spec").read_text()
    assert old in text, old
    shutil.copy(SPECS / name / f"{name}.run.toml", folder)
    spec = Path(folder, f"{name}.spec")
    spec.write_text(text.replace(old, new, 1))
    return spec


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kind", choices=["planted", "shipped"])
    parser.add_argument("names", nargs="*", help="protocols; by default all that have settings")
    parser.add_argument("--seeds", type=int, default=5)
    parser.add_argument("--duration", type=float, default=10, help="simulated seconds")
    arguments = parser.parse_intermixed_args()
    for name in arguments.names or sorted(x.parent.name for x in SPECS.glob("*/*.run.toml")):
        if arguments.kind == "shipped":
            stalled = list_stalled(SPECS / name / f"{name}.spec", arguments)
            print(f"{name}: accused with the seeds {stalled}", flush=True)
            continue
        for _, mistake, old, new in (row for row in PLANTED if row[0] == name):
            with tempfile.TemporaryDirectory() as folder:
                stalled = list_stalled(plant(name, old, new, folder), arguments)
            print(f"| `{name}` | {mistake} | {len(stalled)} of {arguments.seeds} |", flush=True)


if __name__ == "__main__":
    main()
