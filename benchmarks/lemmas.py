"""Measures lemma inference on shipped specs, after removing their own lemmas.

    python benchmarks/lemmas.py [SPEC …] [--repeat N]

Each run is a new `spectrace prove --unbounded --find-lemmas` process. Prints the minimum CPU and
wall seconds of N runs.
"""

from __future__ import annotations

import argparse
import re
import tempfile
from pathlib import Path

from measuring import Measurement, measure
from tools import spectrace_command

DEFAULT_SPECS = ["two_phase_commit", "lock_server", "ring_election", "raft_election"]
SPECS_FOLDER = Path(__file__).parent.parent / "specs"


def remove_lemmas(text: str) -> str:
    """Removes a spec's lemmas, and the `expect` lines that name them."""
    names = "|".join(re.findall(r"^lemma (\w+)", text, flags=re.M))
    text = re.sub(r"^lemma .*\n(?:[ \t]+.*\n)*", "", text, flags=re.M)
    return re.sub(rf"^ +expect violates (?:{names})\n", "", text, flags=re.M)


def measure_inference(name: str, repeat: int) -> list[Measurement]:
    text = (SPECS_FOLDER / name / f"{name}.spec").read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as folder:
        spec = Path(folder) / f"{name}.spec"
        spec.write_text(remove_lemmas(text), encoding="utf-8")
        command = [*spectrace_command(), "prove", str(spec), "--unbounded", "--find-lemmas"]
        return [measure(command) for _ in range(repeat)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("specs", nargs="*", default=DEFAULT_SPECS)
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()
    print(f"{'spec':<20} {'lemmas':>6} {'CPU s':>7} {'wall s':>7}")
    for name in options.specs:
        runs = measure_inference(name, options.repeat)
        lemmas = len(re.findall(r"^lemma ", runs[0].stdout, re.M))
        cpu = min(run.cpu for run in runs)
        wall = min(run.wall for run in runs)
        note = "  not proved" if any(run.exit_code for run in runs) else ""
        print(f"{name:<20} {lemmas:>6} {cpu:>7.2f} {wall:>7.2f}{note}", flush=True)


if __name__ == "__main__":
    main()
