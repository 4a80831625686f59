"""Compares `check --rivals first` with each of its methods alone, on the specs in designs/.

    python benchmarks/rivals.py [--seconds 40] [--only NAME ...]

Each check has all cores and an empty cache, and its time is that of the whole command. A method
alone is stopped once it has lost against another. The flawed instance is compared with the plain
search, at the same size. The machine must be idle.
"""

from __future__ import annotations

import argparse
import json
import tempfile
from collections.abc import Iterator
from math import inf
from pathlib import Path
from statistics import median

from measuring import measure
from tools import HERE, spectrace_command

# The largest of 1, 2, 3, 4, 5, 7, 10, 15, 20, 30, 50, 100 and 200 that the reduced search or the
# diagrams finish in about ten CPU seconds.
SIZES = {
    "approved_head": "Pull=2",
    "cart_after_payment": "Shopper=7",
    "dnssec_rollback": "Resolver=5",
    "empty_bootstrap": "Row=7",
    "expired_waiter": "Client=5",
    "hanging_transaction": "Partition=4",
    "key_reinstall": "Station=15",
    "mailbox_renumber": "Client=2",
    "prepared_columns": "Node=5",
    "shipper_inode": "Host=2",
    "state_digest": "Resource=200",
    "subscriber_ahead": "Subscriber=30",
}
FIRST = ["--rivals", "first"]
METHODS = {
    "plain": ["--rivals", "off"],
    "reduced": ["--rivals", "off", "--reduce"],
    "diagrams": ["--engine", "symbolic"],
}


def check(name: str, instance: str, flags: list[str], limit: float) -> tuple[float, str]:
    """Returns the seconds, which are infinite without a verdict, and the method that gave it."""
    spec = [str(HERE / "designs" / f"{name}.spec"), "-i", instance, "-D", SIZES[name]]
    with tempfile.TemporaryDirectory() as cache:
        program = ["env", f"SPECTRACE_CACHE_DIR={cache}", *spectrace_command()]
        run = measure([*program, "check", *spec, *flags, "--json"], Path(cache), limit)
    if run.exit_code < 0 or (result := json.loads(run.stdout))["verdict"] == "unknown":
        return inf, "plain"
    assert (result["verdict"] == "holds") == (instance == "good"), (name, flags, run.stdout)
    is_symbolic = result["engine"] == "symbolic"
    return run.wall, "diagrams" if is_symbolic else "reduced" if result["reduced"] else "plain"


def find_best(name: str, likely: str, limit: float) -> tuple[float, str]:
    best = inf, "none"
    for method in sorted(METHODS, key=lambda method: method != likely):
        seconds, _ = check(name, "good", METHODS[method], min(limit, best[0]))
        best = min(best, (seconds, method), key=lambda pair: pair[0])
    return best


def tabulate(names: list[str], limit: float) -> Iterator[str]:
    yield "| spec | size | best method | alone | `first` | flawed, plain | flawed, `first` |"
    yield "|---|---|---|--:|--:|--:|--:|"
    ratios: dict[str, list[float]] = {"correct": [], "flawed": []}
    for name in names:
        together, winner = check(name, "good", FIRST, limit)
        alone, method = find_best(name, winner, limit)
        plain, raced = (check(name, "flawed", x, limit)[0] for x in (METHODS["plain"], FIRST))
        times = [
            f"{x:.1f}" if x < inf else f"over {limit:.0f}" for x in (alone, together, plain, raced)
        ]
        yield f"| `{name}` | `{SIZES[name]}` | {method} | {' | '.join(times)} |"
        for kind, ours, best in (("correct", together, alone), ("flawed", raced, plain)):
            if best < inf:
                ratios[kind].append(ours / best)
    for kind, own in ratios.items():
        yield f"{kind}: a median of {median(own):.1f} times as long, and at most {max(own):.1f}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=40, help="the time limit of each check")
    parser.add_argument("--only", nargs="+", choices=list(SIZES), default=list(SIZES))
    arguments = parser.parse_args()
    for line in tabulate(arguments.only, arguments.seconds):
        print(line, flush=True)


if __name__ == "__main__":
    main()
