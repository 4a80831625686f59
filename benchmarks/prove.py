"""Measures the time that `spectrace prove` takes, including start-up.

    python benchmarks/prove.py [--repeat N]

Prints the minimum wall and CPU seconds of N runs of each proof, and its verdict. The exit code is 1
if a verdict is not the expected one.
"""

from __future__ import annotations

import argparse
import json
import sys

from measuring import measure
from tools import spectrace_command

# (description, arguments of `spectrace prove`, expected verdict)
PROOFS = [
    (
        "Paxos, 3 acceptors, 3 ballots, 2 values, to depth 15",
        "lamport_paxos -i three_ballots --method bmc --depth 15",
        "unknown",
    ),
    (
        "Paxos with processes, 3 ballots, no lemmas, to depth 14",
        "paxos -i three_ballots --method bmc --depth 14",
        "unknown",
    ),
    ("two-phase commit, any size", "two_phase_commit --unbounded", "holds"),
    ("lock server, any size", "lock_server --unbounded", "holds"),
    ("Raft election, any size", "raft_election --unbounded", "holds"),
    ("Paxos, any size", "lamport_paxos --unbounded", "holds"),
    ("flexible Paxos, any size", "flexible_paxos --unbounded", "holds"),
    (
        "two-phase commit, any size, lemmas found",
        "two_phase_commit --unbounded --find-lemmas",
        "holds",
    ),
]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--repeat", type=int, default=3)
    repeat = parser.parse_args().repeat
    exit_code = 0
    print(f"{'proof':<56} {'wall s':>7} {'CPU s':>7}  verdict")
    for description, arguments, expected in PROOFS:
        command = [*spectrace_command(), "prove", *arguments.split(), "--json"]
        runs = [measure(command) for _ in range(repeat)]
        verdicts = {json.loads(run.stdout).get("verdict", "error") for run in runs}
        if verdicts != {expected}:
            exit_code = 1
        wall = min(run.wall for run in runs)
        cpu = min(run.cpu for run in runs)
        shown = ", ".join(sorted(verdicts))
        print(f"{description:<56} {wall:7.2f} {cpu:7.2f}  {shown}", flush=True)
    return exit_code


if __name__ == "__main__":
    sys.exit(main())
