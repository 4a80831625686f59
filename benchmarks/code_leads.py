"""Measures how soon `drive --code-leads` finds violations of the shipped `raft`.

    python benchmarks/code_leads.py [--seeds 5] [--only TEXT]

examples/README.md says how to install the libraries. Runs have default options, and do not shrink.
A run ends at its first failure, so a library's case skips the requests or properties that would
show another bug first. The planted bugs are in tests/drivers/raft_code.py. They served to tune the
walks, so they are no independent test.
"""

from __future__ import annotations

import argparse
import runpy
import time
from collections.abc import Iterator
from pathlib import Path
from statistics import median

import spectrace

ROOT = Path(__file__).resolve().parents[1]
# What would fail first. Without requests, the bugs of the log do not show.
LEFT_OUT = {
    "ElectionSafety": ["ClientRequest"],
    "DecidedByMajority": ["ElectionSafety", "LeaderAppendOnly", "LogMatching"],
}
VIOLATED = {"raftos": ["ElectionSafety", "DecidedByMajority"], "pyraftlog": ["DecidedByMajority"]}


def list_cases() -> Iterator[tuple[str, type, str | None]]:
    """Yields a title, a driver, and the property to violate; None for any."""
    for library in VIOLATED:
        driver = runpy.run_path(str(ROOT / f"examples/raft/drive_{library}.py"))[library.title()]
        for wanted in VIOLATED[library]:
            skip = [*driver.skip, *LEFT_OUT[wanted]]
            yield f"{library}: {wanted}", type(library, (driver,), {"skip": skip}), wanted
    planted = runpy.run_path(str(ROOT / "tests/drivers/raft_code.py"))
    for bug in planted["BUGS"]:
        yield f"planted: {bug}", type(bug, (planted["Peers"],), {"_bug": bug}), None


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--seeds", type=int, default=5)
    parser.add_argument("--only", default="")
    args = parser.parse_args()
    print("| case | found | median steps | median CPU s | worst CPU s |\n|---|--:|--:|--:|--:|")
    for title, driver, wanted in (case for case in list_cases() if args.only in case[0]):
        found, steps, seconds = 0, [], []
        for seed in range(args.seeds):
            began = time.process_time()
            result = spectrace.drive(driver, code_leads=True, seed=seed, saved=False, shrink=False)
            seconds.append(time.process_time() - began)
            steps.append(result.steps)
            found += bool(result.violation) and wanted in (None, result.violation)
        times = f"{median(seconds):.1f} | {max(seconds):.1f}"
        print(f"| {title} | {found} of {args.seeds} | {median(steps):,.0f} | {times} |", flush=True)


if __name__ == "__main__":
    main()
