"""Measures the depth that `spectrace prove --method bmc` reaches on public models of Apalache.

    python benchmarks/bounded.py APALACHE [--seconds N] [--only MODEL …]

APALACHE is a checkout of github.com/apalache-mc/apalache. The limit is in CPU time, with imports.
"""

from __future__ import annotations

import argparse
import signal
import tempfile
import time
from multiprocessing import Process, SimpleQueue
from pathlib import Path

import spectrace

DEPTH = 30
# The modules below test/tla, each with its invariant and its constants.
MODELS = {
    "MC_ERC20": "NoTransferFromWhileApproveInFlight",
    "MC_LamportMutexTyped": "Mutex",
    "Paxos": "Inv",
    "SafeMath": "InvAdd",
    "SetSndRcv": "Inv CONSTANT Values = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9}",
    "bakery-pluscal/BakeryTyped": "MutualExclusion CONSTANT N = 4",
    "mis": "IsIndependent CONSTANT HAS_BUG = TRUE",
    "y2k_instance": "Safety",
}


def check(module: Path, config: Path, seconds: float, rows: SimpleQueue[str]) -> None:
    """Reports each depth that is reached, until the timer kills this process."""

    def report(verdict: str, depth: int) -> None:
        rows.put(f"{verdict} | {depth} | {time.process_time():.0f}")

    signal.setitimer(signal.ITIMER_PROF, seconds)
    result = spectrace.prove(
        module,
        config=config,
        method="bmc",
        depth=DEPTH,
        progress=lambda x: report("time limit", x.depth),
    ).data()
    report(result["verdict"], len(result["trace"]) - 1 if result["trace"] else result["depth"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("apalache", type=Path)
    parser.add_argument("--seconds", type=float, default=60)
    parser.add_argument("--only", nargs="+", choices=MODELS, default=MODELS)
    options = parser.parse_args()
    print("| model | verdict | depth | CPU s |\n|---|---|--:|--:|")
    for name in options.only:
        with tempfile.TemporaryDirectory() as folder:
            config = Path(folder, "Bounded.cfg")
            config.write_text(f"INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANT {MODELS[name]}")
            module = options.apalache / "test" / "tla" / f"{name}.tla"
            rows: SimpleQueue[str] = SimpleQueue()
            process = Process(target=check, args=(module, config, options.seconds, rows))
            process.start()
            process.join()
        row = "no depth | | "
        while not rows.empty():
            row = rows.get()
        if process.exitcode not in (0, -signal.SIGPROF):
            row = "error | | "
        print(f"| {name} | {row} |", flush=True)


if __name__ == "__main__":
    main()
