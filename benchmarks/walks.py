"""Compares the speed of `spectrace simulate` with TLC's `-simulate` on the exported module.

    python benchmarks/walks.py [two_phase_commit] [raft] [paxos]

Both use one thread, take walks of at most 50 steps, and check all invariants in every state.
"""

from __future__ import annotations

import re
import sys
import tempfile
import time
from pathlib import Path

from measuring import measure
from tools import export_tla, tlc_command

import spectrace

DEPTH = 50


def measure_spectrace(spec: str, walks: int) -> float:
    """Returns the steps per CPU second, excluding start-up and compilation."""
    instance = spectrace.bind(spec)
    spectrace.simulate(instance, traces=walks, depth=DEPTH, seed=1)  # caches the optimised code
    start = time.process_time()
    result = spectrace.simulate(instance, traces=walks, depth=DEPTH, seed=2)
    return result.steps / (time.process_time() - start)


def run_tlc(spec: str, walks: int, folder: Path) -> tuple[int, float]:
    """Returns the number of states that TLC visited, and its CPU seconds."""
    flags = ["-seed", "1", "-depth", str(DEPTH), "-simulate", f"num={walks}"]
    run = measure([*tlc_command(folder), *flags, spec], folder)
    counts = re.findall(r"([\d,]+) states (?:checked|generated)", run.stdout)
    if not counts:
        sys.exit(f"TLC reported no state count for {spec}:\n{(run.stdout + run.stderr)[-1000:]}")
    return max(int(count.replace(",", "")) for count in counts), run.cpu


def measure_tlc(spec: str, walks: int) -> float:
    """Returns the states per CPU second, excluding start-up: the cost of a single walk."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        export_tla(spec, [], folder)
        startup_states, startup_cpu = run_tlc(spec, 1, folder)
        states, cpu = run_tlc(spec, walks, folder)
    return (states - startup_states) / (cpu - startup_cpu)


def main() -> None:
    print(f"{'spec':<20}{'spectrace, steps/s':>20}{'TLC, states/s':>16}{'ratio':>8}")
    for spec in sys.argv[1:] or ["two_phase_commit", "paxos", "raft"]:
        rate = measure_spectrace(spec, 1_000_000)
        tlc_rate = measure_tlc(spec, 1_000)
        print(f"{spec:<20}{rate:>20,.0f}{tlc_rate:>16,.0f}{rate / tlc_rate:>8.0f}")


if __name__ == "__main__":
    main()
