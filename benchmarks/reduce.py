"""Compares `check --reduce` with that of an earlier release, and with SPIN. See reduce.md.

python benchmarks/reduce.py OLD_SPECTRACE [--seconds 60] [--only NAME ...]
"""

from __future__ import annotations

import argparse
import json
import re
import tempfile
from pathlib import Path
from statistics import median
from typing import NamedTuple

from measuring import measure

HERE = Path(__file__).resolve().parent
# The sizes to try, in ascending order, as changes to the first instance.
SET_NETWORKS = {
    "ben_or": ["rounds=2", "rounds=4", "Process=4", "Process=5 t=2"],
    "hermes": ["nodes=3 max_version=1", "nodes=3", "nodes=4 max_version=1"],
    "stenning": ["messages=12 window=4", "messages=16 window=4", "messages=20 window=4"],
    "echo_broadcast": ["Process=4", "Process=5", "Process=6", "Process=7"],
    "sinfonia": ["MemoryNode=2", "MemoryNode=3", "attempts=2", "MemoryNode=3 attempts=2"],
    "wuu_bernstein": ["events=2", "events=3", "Node=3 events=1", "Node=3"],
}
OTHER_NETWORKS = {
    "cbcast": ["casts=1", "casts=2", "Process=4", "casts=3"],
    "suzuki_kasami": ["N=3", "N=4", "N=5", "N=4 requests=2"],
    "maekawa": ["max_sequence=1", "max_sequence=2", "max_sequence=3", "max_sequence=4"],
    "dijkstra_scholten": ["messages=2", "messages=3", "Node=4", "Node=4 messages=3"],
    "li_hudak": ["Processor=3", "Processor=4", "Processor=5"],
    "peterson_election": ["N=5", "N=6", "N=7"],
}
FURTHER = {"plain_raft": [""], "tidy_paxos": ["nodes=5"], "ask": [""], "ring": ["n=9", "n=12"]}
SPIN_FLAGS = {"ask": "", "ring": "-DN=12"}


class Run(NamedTuple):
    sizes: str
    states: int
    cpu: float
    wants_no_deadlock: bool

    def __str__(self) -> str:
        return f"{self.states:,} in {self.cpu:.1f} s"


class Checker:
    """A release of spectrace, whose cache has its kernels but none of the measured instances."""

    def __init__(self, command: str, cache: Path, seconds: int) -> None:
        self.command = ["env", f"SPECTRACE_CACHE_DIR={cache}", command, "check", "--reduce"]
        self.command += ["--threads", "1", "--no-swarm", "--json"]
        self.seconds = seconds
        measure([*self.command, "paxos", "-i", "three_ballots"])

    def run(self, name: str, sizes: str, flags: list[str]) -> Run | None:
        """Returns None if the check does not end in time."""
        (spec,) = [*HERE.glob(f"plain/*/{name}.spec"), *HERE.glob(f"reduction/{name}.spec")]
        defines = [word for size in sizes.split() for word in ("-D", size)]
        limit = ["prlimit", f"--cpu={self.seconds}"]
        measured = measure([*limit, *self.command, str(spec), *defines, *flags])
        if measured.exit_code < 0:
            return None
        assert measured.exit_code == 0, (name, sizes, measured.stdout, measured.stderr)
        result = json.loads(measured.stdout)
        # The only advice of a reduced search is to leave out the check for deadlocks.
        return Run(sizes, result["distinct_states"], measured.cpu, bool(result["advice"]))

    def climb(self, name: str, ladder: list[str], flags: list[str]) -> list[Run]:
        """The runs up to the first size that takes too long."""
        runs = []
        for sizes in ladder:
            if (run := self.run(name, sizes, flags)) is None:
                break
            runs.append(run)
            if run.wants_no_deadlock:
                break
        return runs


def compare(old: Checker, new: Checker, name: str, ladder: list[str]) -> tuple[float, float] | None:
    """Prints a row. Returns the gains in states and time, at the largest size that both finish."""
    flags = []
    new_runs = new.climb(name, ladder, [])
    if any(run.wants_no_deadlock for run in new_runs):
        flags = ["--no-deadlock"]
        new_runs = new.climb(name, ladder, flags)
    old_runs = old.climb(name, ladder, flags)
    largest = f"{new_runs[-1].sizes} ({new_runs[-1]})" if new_runs else "none"
    if len(old_runs) > len(new_runs):
        largest += f"; before, {old_runs[-1].sizes}: {old_runs[-1]}"
    gains = None
    cells = ["", "", "", "", ""]
    if pairs := list(zip(old_runs, new_runs, strict=False)):
        before, now = pairs[-1]
        gains = before.states / now.states, before.cpu / now.cpu
        cells = [now.sizes, str(before), str(now), *(f"{gain:.1f}" for gain in gains)]
    print(f"| `{' '.join([name, *flags])}` | {' | '.join(cells)} | {largest} |", flush=True)
    return gains


def run_spin(name: str, folder: Path) -> str:
    generate = ["spin", "-a", *SPIN_FLAGS[name].split(), str(HERE / "reduction" / f"{name}.pml")]
    commands = generate, ["gcc", "-O2", "-DSAFETY", "-o", "pan", "pan.c"], ["./pan"]
    *building, search = [measure(command, folder) for command in commands]
    stored = re.search(r"(\d+) states, stored", search.stdout)
    assert stored and "errors: 0" in search.stdout, search.stdout
    seconds = sum(step.cpu for step in building)
    return f"{int(stored[1]):,} in {search.cpu:.1f} s, after {seconds:.1f} s of compiling"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", help="the command of the earlier release")
    parser.add_argument("--seconds", type=int, default=60, help="the CPU time for each check")
    parser.add_argument("--only", nargs="+", default=[*SET_NETWORKS, *OTHER_NETWORKS, *FURTHER])
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        old = Checker(arguments.old, folder / "old", arguments.seconds)
        new = Checker("spectrace", folder / "new", arguments.seconds)
        for group in (SET_NETWORKS, OTHER_NETWORKS, FURTHER):
            rows = [
                compare(old, new, name, group[name]) for name in group if name in arguments.only
            ]
            columns = zip(*filter(None, rows), strict=True)
            for what, gains in zip(("states", "time"), columns, strict=False):
                print(f"{what}: median {median(gains):.1f}, worst {min(gains):.1f}")
        for name in sorted(SPIN_FLAGS.keys() & set(arguments.only)):
            print(f"SPIN, {name}: {run_spin(name, folder)}")


if __name__ == "__main__":
    main()
