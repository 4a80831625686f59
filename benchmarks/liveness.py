"""The cost of checking liveness under fairness, compared with the plain search of the same states
and with TLC.

    python benchmarks/liveness.py [peterson] [two_phase_commit] [--only cost|tlc]

`cost` explores a large instance with its liveness property and without.  `tlc` has TLC check the
exported module of a smaller one, with the same fairness and property.  All run without symmetry and
with one thread, in processes of their own.  If a verdict is not "holds", the exit code is 1.
"""

from __future__ import annotations

import argparse
import json
import os
import resource
import subprocess
import sys
import tempfile
import time
from dataclasses import replace
from pathlib import Path

from tools import spectrace, tlc_jar

SPECS = {  # instance, size for `cost` and for `tlc`
    "peterson": ("served", "Thread=6", "Thread=4"),
    "two_phase_commit": ("decided", "RM=9", "RM=6"),
}


def explore(spec: str, instance: str, size: str, liveness: bool) -> dict[str, float | str]:
    """In this process: CPU seconds, memory, and what was found."""
    import spectrace as library

    name, number = size.split("=")
    bound = library.bind(spec, instance, {name: int(number)})
    library.explore(library.bind(spec, instance))  # a warm-up
    started = time.process_time()
    result = library.explore(bound if liveness else replace(bound, temporal=()), symmetry=False)
    return {
        "cpu": time.process_time() - started,
        "mib": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024,
        "verdict": str(result.verdict),
        "states": result.distinct_states,
        "transitions": result.transitions,
    }


def measured(spec: str, instance: str, size: str, liveness: bool) -> dict[str, float | str]:
    """Runs `explore` in a new process."""
    command = [sys.executable, __file__, "--one", spec, instance, size, str(int(liveness))]
    found: dict[str, float | str] = json.loads(
        subprocess.run(command, check=True, capture_output=True).stdout
    )
    return found


def tlc(spec: str, instance: str, size: str, folder: Path) -> tuple[float, bool]:
    """The CPU seconds of TLC on the exported module, and whether it found no error."""
    export = [
        *spectrace(),
        "export",
        spec,
        "-i",
        instance,
        "-D",
        size,
        "--to",
        "tla",
        "-o",
        str(folder),
    ]
    subprocess.run(export, check=True, capture_output=True)
    java = [
        "java",
        "-XX:+UseSerialGC",
        "-cp",
        str(tlc_jar(folder)),
        "tlc2.TLC",
        "-workers",
        "1",
        "-deadlock",
        spec,
    ]
    before = os.times()
    ran = subprocess.run(java, check=False, capture_output=True, text=True, cwd=folder)
    after = os.times()
    cpu = (
        after.children_user + after.children_system - before.children_user - before.children_system
    )
    return cpu, "No error has been found" in ran.stdout


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("specs", nargs="*", metavar="SPEC", help=", ".join(SPECS))
    parser.add_argument("--only", choices=["cost", "tlc"])
    parser.add_argument("--one", nargs=4, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if arguments.one:
        *what, liveness = arguments.one
        print(json.dumps(explore(*what, liveness == "1")))
        return 0
    verdicts = set()
    for spec in arguments.specs or SPECS:
        instance, large, small = SPECS[spec]
        if arguments.only != "tlc":
            alone, both = (measured(spec, instance, large, liveness) for liveness in (False, True))
            verdicts |= {alone["verdict"], both["verdict"]}
            times = float(both["cpu"]) / float(alone["cpu"])
            print(f"{spec} {large}: {both['states']:,} states, {both['transitions']:,} transitions")
            print(f"    search: {alone['cpu']:.2f} s of CPU, {alone['mib']:.0f} MiB")
            print(
                f"    with liveness: {both['cpu']:.2f} s of CPU ({times:.1f} times as much), "
                f"{both['mib']:.0f} MiB",
                flush=True,
            )
        if arguments.only != "cost":
            ours = measured(spec, instance, small, True)
            with tempfile.TemporaryDirectory() as folder:
                cpu, holds = tlc(spec, instance, small, Path(folder))
            verdicts |= {ours["verdict"], "holds" if holds else "TLC does not say so"}
            print(f"{spec} {small}: {ours['states']:,} states")
            print(
                f"    spectrace: {ours['cpu']:.2f} s of CPU; TLC: "
                f"{cpu:.1f} s ({cpu / float(ours['cpu']):.0f} times as much)",
                flush=True,
            )
    return int(verdicts != {"holds"})


if __name__ == "__main__":
    sys.exit(main())
