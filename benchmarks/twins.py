"""Compares the first check of each spec with that of its own export to TLA+ (twins.md).

python benchmarks/twins.py [--largest] [--max-states N] [SPEC ...]
"""

from __future__ import annotations

import argparse
import json
import os
import statistics
import sys
import tempfile
from pathlib import Path

from measuring import measure

import spectrace
from spectrace.core.base.spec_files import shipped_specs

WARM_UP = """protocol warm_up
var x: 0..300 = 0
var y: 0..300 = 0
action Step(dx: 0..1)
    x := (x + dx) % 301
    y := (y + 1 - dx) % 301
"""


def find_largest(spec: Path, min_states: int) -> str | None:
    """The instance that declares the most states, if it has at least so many."""
    sizes = {
        name: instance.expect.counts["states"].number
        for name, instance in spectrace.load(spec).instances.items()
        if instance.expect and "states" in instance.expect.counts
    }
    large = [name for name in sizes if sizes[name] >= min_states]
    return max(large, key=sizes.__getitem__, default=None)


def compare(
    spec: Path, instance: str | None, folder: Path, max_states: int
) -> tuple[list[float], str]:
    """Returns the CPU seconds of the spec and of its twin, and a row of the table."""
    spectrace.export(spec, instance=instance, to="tla", output=folder)
    twin = next(folder.glob("*.cfg")).with_suffix(".tla")
    limits = ["--threads", "1", "--max-states", str(max_states), "--time-limit", "300"]
    seconds = []
    cells = [f"{spec.stem} -i {instance}" if instance else spec.stem]
    own = [str(spec), "--no-symmetry", *(["-i", instance] if instance else [])]
    for model in (own, [str(twin)]):
        run = measure([sys.executable, "-m", "spectrace", "check", *model, "--json", *limits])
        result = json.loads(run.stdout)
        seconds.append(run.cpu)
        cells += [
            f"{run.cpu:.1f}",
            f"{result.get('verdict')}, {result.get('distinct_states', 0):,}",
        ]
    return seconds, f"| {' | '.join(cells)} |"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("specs", nargs="*", type=Path)
    parser.add_argument("--max-states", type=int, default=20_000)
    parser.add_argument("--largest", action="store_true", help="only instances with so many states")
    options = parser.parse_args()
    plain = sorted(Path(__file__).parent.glob("plain/*/*.spec"))
    ratios = []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        os.environ["SPECTRACE_CACHE_DIR"] = str(folder / "cache")
        (folder / "warm_up.spec").write_text(WARM_UP)  # compiles what all specs share
        compare(folder / "warm_up.spec", None, folder / "warm_up", options.max_states)
        for number, spec in enumerate(options.specs or [*shipped_specs().values(), *plain]):
            instance = find_largest(spec, options.max_states) if options.largest else None
            if options.largest and not instance:
                continue
            try:
                (own, twin), row = compare(spec, instance, folder / str(number), options.max_states)
            except spectrace.Error as error:
                print(f"| {spec.stem} | not exported: {error} |")
                continue
            ratios.append(own / twin)
            print(row, "CLIFF" if own > 1.5 * twin + 1 else "", flush=True)
    print(f"{len(ratios)} ratios: median {statistics.median(ratios):.2f}, worst {max(ratios):.2f}")


if __name__ == "__main__":
    main()
