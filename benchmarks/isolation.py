"""The speed of `spectrace linearizable --isolation` on a long list-append history.

    python benchmarks/isolation.py [TRANSACTIONS] [--repeat N] [--registers]

The history comes from a simulated store with snapshot isolation and ten clients, so it has write
skew. With `--registers`, the store is strictly serializable, and most writes are blind. Each run is
a process of its own, and its start-up is included.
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

STORE = Path(__file__).resolve().parents[1] / "tests" / "histories" / "isolation_histories.py"
EXPECTED = {"read-committed": "ACCEPT", "snapshot-isolation": "ACCEPT", "serializable": "REJECT"}


def write_history(path: Path, transactions: int, simulator: str) -> None:
    simulate = runpy.run_path(str(STORE))[simulator]
    with path.open("w") as file:
        for event in simulate(Random(1), transactions):
            file.write(json.dumps(event) + "\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("transactions", nargs="?", type=int, default=100_000)
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--registers", action="store_true")
    options = parser.parse_args()
    simulator = "simulate_registers" if options.registers else "simulate_snapshots"
    expected = dict.fromkeys(EXPECTED, "ACCEPT") if options.registers else EXPECTED
    with tempfile.TemporaryDirectory() as folder:
        history = Path(folder) / "history.ndjson"
        write_history(history, options.transactions, simulator)
        for level, verdict in expected.items():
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
