"""The speed of `spectrace linearizable --isolation` on a long list-append history.

    python benchmarks/isolation.py [TRANSACTIONS] [--repeat N]

The history comes from a simulated store with snapshot isolation and ten clients, so it has write
skew. Each run is a process of its own, and its start-up is included.
"""

from __future__ import annotations

import argparse
import json
import runpy
import statistics
import sys
import tempfile
from pathlib import Path
from random import Random

from measuring import measure
from tools import spectrace_command

STORE = Path(__file__).resolve().parents[1] / "tests" / "conformance" / "isolation_histories.py"
EXPECTED = {"read-committed": "ACCEPT", "snapshot-isolation": "ACCEPT", "serializable": "REJECT"}


def write_history(path: Path, transactions: int) -> None:
    simulate_snapshots = runpy.run_path(str(STORE))["simulate_snapshots"]
    with path.open("w") as file:
        for event in simulate_snapshots(Random(1), transactions):
            file.write(json.dumps(event) + "\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("transactions", nargs="?", type=int, default=100_000)
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        history = Path(folder) / "history.ndjson"
        write_history(history, options.transactions)
        for level, verdict in EXPECTED.items():
            command = [*spectrace_command(), "linearizable", str(history), "--isolation", level]
            runs = [measure(command) for _ in range(options.repeat)]
            for run in runs:
                if f"\n{verdict}:" not in run.stdout:
                    sys.exit(f"{level}: expected {verdict}, got:\n{run.stdout}{run.stderr}")
            seconds = statistics.median(run.cpu for run in runs)
            memory = max(run.peak_mib for run in runs)
            costs = f"{seconds:.1f} s, {memory:.0f} MB"
            print(f"{level}: {verdict}, {options.transactions:,} transactions, {costs}", flush=True)


if __name__ == "__main__":
    main()
