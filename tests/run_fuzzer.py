"""Checks random specs until the seeds or the CPU time are used up.  See fuzz/README.md."""

import argparse
import os
import sys
import tempfile
from pathlib import Path


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", default="0:1000", metavar="FIRST:END", help="END is excluded")
    parser.add_argument("--cpu", type=float, default=float("inf"), metavar="SECONDS")
    parser.add_argument("--output", type=Path, default=Path("findings"), metavar="FOLDER")
    parser.add_argument("--shrink", type=int, default=5, metavar="N", help="findings of each kind")
    parser.add_argument("--reasons", action="store_true", help="list the incompatible pairs, too")
    parser.add_argument("--no-fork", action="store_true", help="for coverage.py and debuggers")
    parser.add_argument(
        "--composed",
        nargs="*",
        metavar="COMPARISON",
        help="draw composed specs; make these comparisons, `all`, or by default a sample",
    )
    return parser.parse_args()


def run(arguments: argparse.Namespace) -> int:
    from fuzz import pairs
    from fuzz.campaign import Campaign, warm_up
    from fuzz.composed.cases import COMPARISONS, sample_comparisons
    from fuzz.nestings import find_shipped_nestings

    def select(seed: int) -> list[str]:
        if arguments.composed == ["all"]:
            return list(COMPARISONS)
        return arguments.composed or sample_comparisons(seed)

    first, end = map(int, arguments.seeds.split(":"))
    campaign = Campaign(arguments.output, f"python {sys.argv[0]}", arguments.shrink)
    campaign.forks = not arguments.no_fork
    if campaign.forks:
        warm_up()
    try:
        if arguments.composed is None:
            campaign.run(range(first, end), arguments.cpu)
        else:
            campaign.command += " --composed all"
            campaign.run_composed(range(first, end), arguments.cpu, select)
    except KeyboardInterrupt:
        print("interrupted")
    if campaign.nestings:
        shipped = find_shipped_nestings()
        missing = sorted(shipped - campaign.nestings)
        print(f"{len(missing)} of {len(shipped)} shipped nestings were not drawn:", *missing)
    if campaign.covered:
        print("\n".join(pairs.report(campaign.covered, arguments.reasons)))
    print("trials:", campaign.format_trials())
    for kind, count in campaign.findings.most_common():
        print(f"{count:5} {kind}")
    print(campaign.summary())
    return bool(campaign.findings)


if __name__ == "__main__":
    sys.path.append(str(Path(__file__).parent / "support"))
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    with tempfile.TemporaryDirectory() as cache:  # thousands of specs would flush the user's cache
        os.environ["SPECTRACE_CACHE_DIR"] = cache
        sys.exit(run(parse_arguments()))
