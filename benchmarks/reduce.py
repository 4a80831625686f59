"""Compares `check --reduce` with that of an earlier release, and with SPIN. See reduce.md.

python benchmarks/reduce.py OLD_SPECTRACE [--seconds 60] [--store FILE] [--only NAME ...]
"""

from __future__ import annotations

import argparse
import json
import re
import sys
import tempfile
from math import ceil
from pathlib import Path
from statistics import median
from typing import NamedTuple

from measuring import measure

HERE = Path(__file__).resolve().parent
# The sizes to try, in ascending order, as changes to the first instance.
SET_NETWORKS = {
    "ben_or": ["rounds=3", "rounds=4", "rounds=5"],
    "hermes": ["nodes=3 Value=1"],
    "stenning": ["messages=14 window=4"],
    "echo_broadcast": ["Process=4", "Value=3", "Process=5"],
    "sinfonia": ["MemoryNode=3"],
    "wuu_bernstein": ["events=2", "events=3"],
}
OTHER_NETWORKS = {
    "cbcast": ["Process=4"],
    "suzuki_kasami": ["N=4"],
    "maekawa": ["max_sequence=2"],
    "dijkstra_scholten": ["Node=4", "messages=5"],
    "li_hudak": ["Processor=5"],
    "peterson_election": ["N=10"],
}
FURTHER = {"plain_raft": [""], "tidy_paxos": ["nodes=5"], "ask": [""], "ring": ["n=9", "n=12"]}
SPIN_FLAGS = {"ask": "", "ring": "-DN=12"}
OPTIONS = ["--threads", "1", "--no-swarm", "--json"]
# The command `spectrace`, which also prints the CPU seconds of each analysis.
TIMED_COMMAND = """
import sys, time
from spectrace.cli import main
from spectrace.core.engines.reduction import explore

def timed(analyse):
    def call(*arguments):
        started = time.process_time()
        result = analyse(*arguments)
        print("analysis", time.process_time() - started, file=sys.stderr, flush=True)
        return result
    return call

for name in ("build_reduction", "excludes_deadlock", "Independence"):
    setattr(explore, name, timed(getattr(explore, name)))
sys.exit(main())
"""


class Run(NamedTuple):
    sizes: str
    states: int
    cpu: float
    wants_no_deadlock: bool
    analysis: float = 0.0

    def __str__(self) -> str:
        return f"{self.states:,} in {self.cpu:.1f} s"


class Checker:
    """A release of spectrace, whose cache has its kernels but none of the measured instances."""

    def __init__(self, command: list[str], cache: Path) -> None:
        self.cache = cache
        self.command = ["env", f"SPECTRACE_CACHE_DIR={cache}", *command, "check", *OPTIONS]

    def run(self, name: str, sizes: str, seconds: int, reduce: bool = True) -> Run | None:
        """Returns None if the check does not end in time."""
        if not self.cache.exists():
            measure([*self.command, "paxos", "-i", "three_ballots", "--reduce"])
        (spec,) = [*HERE.glob(f"plain/*/{name}.spec"), *HERE.glob(f"reduction/{name}.spec")]
        flags = [word for size in sizes.split() for word in ("-D", size)] + ["--reduce"] * reduce
        measured = measure(["prlimit", f"--cpu={seconds}", *self.command, str(spec), *flags])
        if measured.exit_code < 0:
            return None
        assert measured.exit_code == 0, (name, sizes, measured.stdout, measured.stderr)
        result = json.loads(measured.stdout)
        analysis = sum(map(float, re.findall(r"analysis (\S+)", measured.stderr)))
        # The only advice of a reduced search is to leave out the check for deadlocks.
        return Run(sizes, result["distinct_states"], measured.cpu, bool(result["advice"]), analysis)

    def climb(self, name: str, ladder: list[str], seconds: int, store: Path) -> Run | None:
        """The last run before a size takes too long. Those in `store` are not repeated."""
        runs = json.loads(store.read_text()) if store.exists() else {}
        largest = None
        for sizes in ladder:
            key = f"{name} {sizes}"
            if key not in runs:
                runs[key] = self.run(name, sizes, seconds)
                store.write_text(json.dumps(runs))
            if runs[key] is None:
                break
            largest = Run(*runs[key])
        return largest


def judge_analysis(new: Checker, name: str, run: Run) -> str:
    """It may take a second, and a fifth of the plain check, which runs only as long as needed."""
    text = f"{run.analysis:.1f} s"
    if run.analysis <= 1:
        return text
    needed = ceil(5 * (run.analysis - 1))
    plain = new.run(name, run.sizes, needed, reduce=False)
    return f"{text} (plain: {plain or f'over {needed} s'})"


def compare(
    before: Run | None, new: Checker, name: str, sizes: str, seconds: int
) -> tuple[float, float] | None:
    """Prints a row. Returns the gains in states and time, if both releases finish."""
    now = new.run(name, sizes, seconds)
    gains = (before.states / now.states, before.cpu / now.cpu) if before and now else None
    cells = [f"`{name}`", sizes, str(before), str(now), *(f"{gain:.1f}" for gain in gains or ())]
    if now:
        cells += [judge_analysis(new, name, now), *["wants --no-deadlock"] * now.wants_no_deadlock]
    print(f"| {' | '.join(cells)} |", flush=True)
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
    parser.add_argument("--store", type=Path, help="a file that keeps the earlier release's runs")
    parser.add_argument("--only", nargs="+", default=[*SET_NETWORKS, *OTHER_NETWORKS, *FURTHER])
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        store = arguments.store or folder / "runs.json"
        old = Checker([arguments.old], folder / "old")
        new = Checker([sys.executable, "-c", TIMED_COMMAND], folder / "new")
        for group in (SET_NETWORKS, OTHER_NETWORKS, FURTHER):
            rows = []
            for name in filter(arguments.only.__contains__, group):
                before = old.climb(name, group[name], arguments.seconds, store)
                sizes = before.sizes if before else group[name][0]
                rows.append(compare(before, new, name, sizes, arguments.seconds))
            columns = zip(*filter(None, rows), strict=True)
            for what, gains in zip(("states", "time"), columns, strict=False):
                print(f"{what}: median {median(gains):.1f}, worst {min(gains):.1f}")
        for name in sorted(SPIN_FLAGS.keys() & set(arguments.only)):
            print(f"SPIN, {name}: {run_spin(name, folder)}")


if __name__ == "__main__":
    main()
