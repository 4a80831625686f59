"""Measures liveness checking against a plain search of the same states, and against TLC.

    python benchmarks/liveness.py [peterson] [two_phase_commit] [--only cost|tlc]

`cost` explores a large instance with and without its liveness property. `tlc` runs TLC on the
exported module of a smaller instance, with the same fairness and property. Every search runs in a
separate process, with one thread and no symmetry. The exit code is 1 if a property does not hold.
"""

from __future__ import annotations

import argparse
import json
import resource
import subprocess
import sys
import tempfile
import time
from dataclasses import asdict, dataclass, replace
from pathlib import Path

from measuring import measure
from tools import export_tla, tlc_command

import spectrace

# spec: (instance, size for `cost`, size for `tlc`)
SPECS = {
    "peterson": ("served", "Thread=6", "Thread=4"),
    "two_phase_commit": ("decided", "RM=9", "RM=6"),
}


@dataclass(frozen=True)
class Search:
    """The result and the cost of one search by spectrace."""

    holds: bool
    states: int
    transitions: int
    cpu: float  # seconds
    peak_mib: float


def explore(spec: str, instance_name: str, size: str, liveness: bool) -> Search:
    """Runs one search in this process."""
    sort, count = size.split("=")
    instance = spectrace.bind(spec, instance_name, {sort: int(count)})
    if not liveness:
        instance = replace(instance, temporal=())
    spectrace.explore(spectrace.bind(spec, instance_name))  # warms up imports and kernels
    start = time.process_time()
    result = spectrace.explore(instance, symmetry=False)
    return Search(
        holds=result.verdict == "holds",
        states=result.distinct_states,
        transitions=result.transitions,
        cpu=time.process_time() - start,
        peak_mib=resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024,
    )


def explore_in_subprocess(spec: str, instance: str, size: str, liveness: bool) -> Search:
    """Runs `explore` in a new process, so that peak memory covers only that search."""
    arguments = json.dumps([spec, instance, size, liveness])
    command = [sys.executable, __file__, "--worker", arguments]
    process = subprocess.run(command, check=True, capture_output=True)
    return Search(**json.loads(process.stdout))


def compare_with_plain_search(spec: str, instance: str, size: str) -> bool:
    """Prints the extra cost of liveness; returns whether all properties hold."""
    plain = explore_in_subprocess(spec, instance, size, liveness=False)
    full = explore_in_subprocess(spec, instance, size, liveness=True)
    cpu = f"{full.cpu:.2f} s of CPU ({full.cpu / plain.cpu:.1f} times as much)"
    print(f"{spec} {size}: {full.states:,} states, {full.transitions:,} transitions")
    print(f"    search: {plain.cpu:.2f} s of CPU, {plain.peak_mib:.0f} MiB")
    print(f"    with liveness: {cpu}, {full.peak_mib:.0f} MiB", flush=True)
    return plain.holds and full.holds


def compare_with_tlc(spec: str, instance: str, size: str) -> bool:
    """Prints the CPU time of both tools; returns whether both find that all properties hold."""
    search = explore_in_subprocess(spec, instance, size, liveness=True)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        export_tla(spec, ["-i", instance, "-D", size], folder)
        tlc = measure([*tlc_command(folder), spec], folder)
    tlc_cpu = f"{tlc.cpu:.1f} s ({tlc.cpu / search.cpu:.0f} times as much)"
    print(f"{spec} {size}: {search.states:,} states")
    print(f"    spectrace: {search.cpu:.2f} s of CPU; TLC: {tlc_cpu}", flush=True)
    return search.holds and "No error has been found" in tlc.stdout


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("specs", nargs="*", metavar="SPEC", help=", ".join(SPECS))
    parser.add_argument("--only", choices=["cost", "tlc"])
    parser.add_argument("--worker", type=json.loads, help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.worker:
        print(json.dumps(asdict(explore(*options.worker))))
        return 0
    holds = []
    for spec in options.specs or SPECS:
        instance, large, small = SPECS[spec]
        if options.only != "tlc":
            holds.append(compare_with_plain_search(spec, instance, large))
        if options.only != "cost":
            holds.append(compare_with_tlc(spec, instance, small))
    return 0 if all(holds) else 1


if __name__ == "__main__":
    sys.exit(main())
