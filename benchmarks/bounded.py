"""Measures the depth that `spectrace prove --method bmc` reaches on public models of Apalache.

    python benchmarks/bounded.py APALACHE [--seconds N] [--command PROGRAM]

APALACHE is a checkout of github.com/apalache-mc/apalache. The limit is in real time.
"""

from __future__ import annotations

import argparse
import json
import tempfile
from pathlib import Path

from measuring import measure
from tools import spectrace_command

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


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("apalache", type=Path)
    parser.add_argument("--seconds", default="60")
    parser.add_argument("--command", help="another release of spectrace")
    parser.add_argument("--only", nargs="+", choices=MODELS, default=MODELS)
    options = parser.parse_args()
    program = [options.command] if options.command else spectrace_command()
    flags = ["--method", "bmc", "--depth", str(DEPTH), "--time-limit", options.seconds, "--json"]
    print("| model | verdict | depth | CPU s |\n|---|---|--:|--:|")
    for name in options.only:
        with tempfile.TemporaryDirectory() as folder:
            config = Path(folder, "Bounded.cfg")
            config.write_text(f"INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANT {MODELS[name]}")
            module = options.apalache / "test" / "tla" / f"{name}.tla"
            run = measure([*program, "prove", str(module), "--config", str(config), *flags])
        result = json.loads(run.stdout)
        depth = len(result["trace"]) - 1 if result.get("trace") else result.get("depth", "")
        print(
            f"| {name} | {result.get('verdict', 'refused')} | {depth} | {run.cpu:.0f} |", flush=True
        )


if __name__ == "__main__":
    main()
