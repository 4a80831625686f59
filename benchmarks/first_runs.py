"""The time to a verdict as users meet it: the first run of a spec, later runs, and symmetry.

    python benchmarks/first_runs.py [CASE …] [--repeat N] [--threads N] [--clock cpu]
    python benchmarks/first_runs.py --edits [--repeat N] [--baseline OTHER/bin/spectrace]

A first run has an empty cache.
Times are those of the whole process, unless the column says otherwise.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

from measuring import Measurement, measure
from tools import spectrace_command

TLA = shlex.quote(str(Path(__file__).resolve().parent / "tla"))
CASES = {
    "paxos-3": "lamport_paxos -D max_ballot=3",
    "raft-6": "raft -i four_terms -D max_term=6",
    "raft-7": "raft -i four_terms -D max_term=7",
    "raft-five-servers": "raft -i four_terms -D max_term=2 -D Server=5",
    "two_phase_commit-9": "two_phase_commit -D RM=9",
    "TwoPhaseCommit-6": f"{TLA}/TwoPhaseCommit.tla -D RM={{a,b,c,d,e,f}} --no-deadlock",
    "TwoPhaseCommit-8": f"{TLA}/TwoPhaseCommit.tla -D RM={{a,b,c,d,e,f,g,h}} --no-deadlock",
    "PaxosView": f"{TLA}/Paxos.tla --config {TLA}/PaxosView.cfg -D MaxBallot=3 --no-deadlock",
}
DEFAULT = [
    "paxos-3",
    "raft-6",
    "two_phase_commit-9",
    "TwoPhaseCommit-6",
    "TwoPhaseCommit-8",
    "PaxosView",
]
RUNS = ("first", "second", "third")
SPECS = Path(__file__).resolve().parent.parent / "specs"
EDITED = ("raft", "paxos", "two_phase_commit")
STAGES = ("first ever", "unchanged", "comment edited", "rule edited")
GUARD = re.compile(r"^( +require )([^#\n]*[^#\s])", re.MULTILINE)


def empty_cache(folder: Path) -> None:
    """Gives later commands a new cache of compiled code, inside the folder."""
    shutil.rmtree(folder / "cache", ignore_errors=True)
    os.environ["SPECTRACE_CACHE_DIR"] = str(folder / "cache")


def measure_series(command: list[str], folder: Path) -> list[Measurement]:
    """The first runs of a command. Exits if one does not end with `holds`."""
    empty_cache(folder)
    runs = [measure(command) for _ in RUNS]
    for run in runs:
        if run.exit_code:
            sys.exit(f"{shlex.join(command)}: exit code {run.exit_code}\n{run.stderr}")
    return runs


def print_case(name: str, options: argparse.Namespace, folder: Path) -> None:
    command = [
        *spectrace_command(),
        "check",
        *shlex.split(CASES[name]),
        "--rivals",
        "off",
        "--json",
    ]
    if options.threads:
        command += ["--threads", str(options.threads)]
    is_tla = CASES[name].startswith(TLA)  # its configuration decides on symmetry
    for flags in [[]] if is_tla else [[], ["--no-symmetry"]]:
        series = [measure_series([*command, *flags], folder) for _ in range(options.repeat)]
        times = [median(getattr(run, options.clock) for run in runs) for runs in zip(*series)]
        reports = [json.loads(runs[-1].stdout) for runs in series]
        cells = [
            name,
            "yes" if reports[0]["symmetry"] else "no",
            f"{reports[0]['distinct_states']:,}",
            *(f"{seconds:.2f}" for seconds in times),
            f"{1.5 * times[1] + 1:.2f}",
            f"{median(report['cpu_seconds'] for report in reports):.2f}",
        ]
        print("| " + " | ".join(cells) + " |", flush=True)


def edit_rule(text: str, number: int) -> str:
    """Makes a guard evaluate its condition twice: the code changes, and the states do not."""
    guards = list(GUARD.finditer(text))
    guard = guards[number % len(guards)]
    return text[: guard.start()] + guard.expand(r"\1(\2) and (\2)") + text[guard.end() :]


def measure_edits(programs: list[list[str]], name: str, number: int) -> list[list[float]]:
    """The CPU seconds of each program at each of STAGES. The programs take turns."""
    text = (SPECS / name / f"{name}.spec").read_text()
    seconds: list[list[float]] = [[] for _ in programs]
    with tempfile.TemporaryDirectory() as folder:
        spec = Path(folder, f"{name}.spec")
        for version in (text, text, f"# a new line\n{text}", edit_rule(text, number)):
            spec.write_text(version)
            for i, program in enumerate(programs):
                os.environ["SPECTRACE_CACHE_DIR"] = f"{folder}/cache{i}"
                run = measure([*program, "check", str(spec)])
                if run.exit_code:
                    sys.exit(f"{name}: exit code {run.exit_code}\n{run.stderr}")
                seconds[i].append(run.cpu)
    return seconds


def measure_saves(spec: Path, repeat: int) -> list[float]:
    """The wall seconds from saving an edited rule to the answer of `--follow`."""
    command = [*spectrace_command(), "check", str(spec), "--follow", "--json"]
    seconds = []
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        process.stdout.readline()
        for number in range(repeat):
            time.sleep(0.5)
            start = time.perf_counter()
            spec.write_text(edit_rule(spec.read_text(), number))
            assert json.loads(process.stdout.readline())["verdict"] == "holds"
            seconds.append(time.perf_counter() - start)
        process.send_signal(signal.SIGINT)
    return seconds


def print_edits(options: argparse.Namespace) -> None:
    programs = {"": spectrace_command()}
    if options.baseline:
        programs[", baseline"] = [options.baseline]
    print("| CPU s | " + " | ".join(STAGES) + " |\n|---|" + "--:|" * len(STAGES))
    for name in EDITED:
        series = [measure_edits([*programs.values()], name, i) for i in range(options.repeat)]
        for label, runs in zip(programs, zip(*series)):
            cells = [f"{median(stage):.2f}" for stage in zip(*runs)]
            print(f"| {name}{label} | " + " | ".join(cells) + " |", flush=True)
    starts = [measure([sys.executable, "-c", "import numpy"]).cpu for _ in range(options.repeat)]
    print(f"\nPython and NumPy: {median(starts):.2f} s of CPU")
    with tempfile.TemporaryDirectory() as folder:
        os.environ["SPECTRACE_CACHE_DIR"] = f"{folder}/cache"
        measure([*spectrace_command(), "new", "lock"], Path(folder))  # the tutorial's spec
        shutil.copy(SPECS / "raft" / "raft.spec", folder)
        for spec in sorted(Path(folder).glob("*.spec")):
            seconds = median(measure_saves(spec, options.repeat))
            print(f"{spec.name} --follow: {seconds:.2f} s after a save")


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure first runs, and the gain by symmetry.")
    parser.add_argument("cases", nargs="*", default=DEFAULT, help=f"any of {', '.join(CASES)}")
    parser.add_argument("--repeat", type=int, default=1, metavar="N", help="medians of N series")
    parser.add_argument("--threads", type=int, metavar="N", help="default: all cores")
    parser.add_argument("--clock", choices=["wall", "cpu"], default="wall")
    parser.add_argument("--edits", action="store_true", help="measure short checks after edits")
    parser.add_argument("--baseline", metavar="PROGRAM", help="another spectrace, for --edits")
    options = parser.parse_args()
    if options.edits:
        print_edits(options)
        return
    if unknown := set(options.cases) - CASES.keys():
        parser.error(f"unknown cases: {', '.join(sorted(unknown))}")
    header = ["case", "symmetry", "states", *(f"{run} s" for run in RUNS)]
    header += ["1.5 × second + 1", "explore CPU s, third"]
    print("| " + " | ".join(header) + " |\n|---|---|" + "--:|" * (len(header) - 2))
    with tempfile.TemporaryDirectory() as folder:
        for name in options.cases:
            print_case(name, options, Path(folder))


if __name__ == "__main__":
    main()
