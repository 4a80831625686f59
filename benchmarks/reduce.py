"""Compares the states and the CPU time of `check` with and without `--reduce`.

    python benchmarks/reduce.py [--seconds 60] [--only NAME ...]

The specs are those of plain/, and those of reduction/, with which the reductions were developed.
Each check has one thread, and a cache with the kernels but without its instance. So its time
includes starting, analysing, compiling and auditing. overview.py has the comparison with SPIN.
"""

from __future__ import annotations

import argparse
import json
import tempfile
from pathlib import Path

from measuring import measure
from tools import spectrace_command

HERE = Path(__file__).resolve().parent
SIZES = {  # as changes to the first instance
    "ben_or": "rounds=3",
    "hermes": "nodes=3 Value=1",
    "stenning": "messages=14 window=4",
    "echo_broadcast": "Value=3",
    "sinfonia": "MemoryNode=3",
    "wuu_bernstein": "events=2",
    "cbcast": "Process=4",
    "suzuki_kasami": "N=4",
    "maekawa": "max_sequence=2",
    "dijkstra_scholten": "Node=4",
    "li_hudak": "Processor=5",
    "peterson_election": "N=10",
    "plain_raft": "",
    "tidy_paxos": "nodes=5",
    "ask": "",
    "ring": "n=9",
}
OPTIONS = ["--threads", "1", "--no-swarm", "--json"]


def prepare_command(cache: Path, *flags: str) -> list[str]:
    """Fills a cache with the kernels, and returns the `check` that uses it."""
    program = [
        "env",
        f"SPECTRACE_CACHE_DIR={cache}",
        "SPECTRACE_DIAGRAMS=off",
        *spectrace_command(),
    ]
    command = [*program, "check", *OPTIONS, *flags]
    measure([*command, "paxos", "-i", "three_ballots"])
    return command


def measure_check(command: list[str], name: str, seconds: int) -> str:
    (spec,) = [*HERE.glob(f"plain/*/{name}.spec"), *HERE.glob(f"reduction/{name}.spec")]
    sizes = [word for size in SIZES[name].split() for word in ("-D", size)]
    run = measure(["prlimit", f"--cpu={seconds}", *command, str(spec), *sizes])
    if run.exit_code < 0:
        return f"stopped after {run.cpu:.0f} s"
    assert run.exit_code == 0, (name, run.stdout, run.stderr)
    return f"{json.loads(run.stdout)['distinct_states']:,} in {run.cpu:.1f} s"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=60, help="the CPU time for each check")
    parser.add_argument("--only", nargs="+", choices=list(SIZES), default=list(SIZES))
    arguments = parser.parse_args()
    print("| spec | sizes | states | with `--reduce` |\n|---|---|--:|--:|")
    with tempfile.TemporaryDirectory() as folder:
        plain = prepare_command(Path(folder, "plain"))
        reduced = prepare_command(Path(folder, "reduced"), "--reduce")
        for name in arguments.only:
            without_flag = measure_check(plain, name, arguments.seconds)
            with_flag = measure_check(reduced, name, arguments.seconds)
            print(f"| `{name}` | {SIZES[name]} | {without_flag} | {with_flag} |", flush=True)


if __name__ == "__main__":
    main()
