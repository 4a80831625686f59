"""Steps per CPU second of random walks: `spectrace simulate`, and TLC with `-simulate` on the
exported module.

    python benchmarks/walks.py [two_phase_commit] [raft] [paxos]

Both check all invariants in every state, take walks of at most 50 steps, and use one thread.
"""

from __future__ import annotations

import re
import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from tools import spectrace, tlc_jar

import spectrace as library

DEPTH = 50


def ours(spec: str, walks: int) -> tuple[int, float]:
    """Steps and CPU seconds, without start-up and compilation: a first run fills the cache with
    optimised code.
    """
    instance = library.bind(spec)
    library.simulate(instance, traces=walks, depth=DEPTH, seed=1)
    started = time.process_time()
    found = library.simulate(instance, traces=walks, depth=DEPTH, seed=2)
    return found.steps, time.process_time() - started


def tlc(spec: str, walks: int, folder: Path) -> tuple[int, float]:
    """States and CPU seconds, minus those of a run with a single walk."""
    subprocess.run(
        [*spectrace(), "export", spec, "--to", "tla", "-o", str(folder)],
        check=True,
        capture_output=True,
    )
    java = [
        "java",
        "-XX:+UseSerialGC",
        "-cp",
        str(tlc_jar(folder)),
        "tlc2.TLC",
        "-workers",
        "1",
        "-deadlock",
        "-seed",
        "1",
    ]
    found = []
    for number in (1, walks):
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        run = [*java, "-depth", str(DEPTH), "-simulate", f"num={number}", spec]
        done = subprocess.run(run, cwd=folder, capture_output=True, text=True)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        counts = re.findall(r"([\d,]+) states (?:checked|generated)", done.stdout)
        if not counts:
            sys.exit(f"TLC counted no states of {spec}:\n{(done.stdout + done.stderr)[-1000:]}")
        states = max(int(n.replace(",", "")) for n in counts)
        found.append((states, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime))
    (first, start), (states, cpu) = found
    return states - first, cpu - start


def main() -> None:
    print(f"{'spec':<20}{'spectrace, steps/s':>20}{'TLC, states/s':>16}{'ratio':>8}")
    for spec in sys.argv[1:] or ["two_phase_commit", "paxos", "raft"]:
        steps, seconds = ours(spec, 1_000_000)
        with tempfile.TemporaryDirectory() as folder:
            states, cpu = tlc(spec, 1_000, Path(folder))
        rate = steps / seconds
        other = states / cpu
        print(f"{spec:<20}{rate:>20,.0f}{other:>16,.0f}{rate / other:>8.0f}")


if __name__ == "__main__":
    main()
