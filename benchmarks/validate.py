"""Measures the CPU time and memory needed to validate a recorded run, with all invariants.

    python benchmarks/validate.py [PROTOCOL] [LINES...] [--clients N]

The default is `raft 10000 100000 --clients 0`. With clients, the nodes' logs grow; without them,
the nodes only send heartbeats. Each record comes from a simulation with seed 1, and is validated
in a separate process.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

from measuring import measure
from tools import spectrace_command


def record_run(protocol: str, min_lines: int, clients: int, record: Path) -> int:
    """Simulates ever longer runs until the record has `min_lines` lines; returns its length."""
    command = [*spectrace_command(), "run", protocol, "--simulate", "--seed", "1", "--no-check"]
    command += ["--explore", "0"]
    command += ["--record", str(record)]
    if clients:
        command += ["--clients", str(clients)]
    seconds = 10.0
    while True:
        duration = ["--duration", f"{seconds}s"]
        subprocess.run(command + duration, check=True, stdout=subprocess.DEVNULL)
        with record.open("rb") as file:
            lines = sum(1 for _ in file)
        if lines >= min_lines:
            return lines
        seconds *= min(10, 1.05 * min_lines / lines)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("protocol", nargs="?", default="raft")
    parser.add_argument("lines", nargs="*", type=int, default=[10_000, 100_000])
    parser.add_argument("--clients", type=int, default=0)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        record = Path(folder) / "run.ndjson"
        for min_lines in options.lines:
            lines = record_run(options.protocol, min_lines, options.clients, record)
            run = measure([*spectrace_command(), "validate", options.protocol, str(record)])
            if run.exit_code:
                sys.exit(f"the record was not accepted:\n{run.stdout}{run.stderr}")
            costs = f"{run.cpu:.1f} s, {lines / run.cpu:,.0f} lines/s, {run.peak_mib:.0f} MB"
            print(f"{options.protocol}: {lines:,} lines, {costs}", flush=True)


if __name__ == "__main__":
    main()
