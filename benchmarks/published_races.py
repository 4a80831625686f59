"""Measures how soon `spectrace.race` and frontrun find races that packages have since fixed.

    python benchmarks/published_races.py first spectrace [NAME ...]
    python benchmarks/published_races.py held_out frontrun
    python benchmarks/published_races.py first table

The 20 tests are in published/. Before any was run, `random.Random(81).sample(sorted(names), 10)`
drew the held-out half, which is not for work on the search. The tool `sequential` only checks that
the calls work one after the other, and `table` prints the stored results of the other two.

The script needs Linux. It installs frontrun and each release into `--folder`, where
results/ gets a JSON file for each run, with the tool's report. A run has a process of its own, and
ends with `limit` after `--seconds` of CPU time, counted from the end of the imports.

spectrace has its default options, so its time includes shrinking. frontrun traces the package and
its dependencies. Neither its systematic nor its random search is always the faster one, so each
gets the whole time on the faulty release. On the fixed release, it searches depth-first.

The tests were written with the fixes known. Several reset private globals, urllib3 has a stub
socket, and no race involves SQL or files. The teardown of synchronicity was changed after the draw.
The races were not checked for overlap with 12 others that the search was developed with, and most
indirect dependencies are not pinned.
"""

from __future__ import annotations

import argparse
import faulthandler
import importlib
import json
import os
import pkgutil
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import traceback
from dataclasses import asdict
from pathlib import Path
from typing import Any

from published import runners
from published.cases import Case
from published.runners import Outcome

SCRIPT = Path(__file__).resolve()
FRONTRUN = "frontrun==0.7.0"
RELEASES = ["faulty", "fixed"]
WALL_FACTOR = 20  # a run that hangs uses no CPU, so it also ends after this multiple of its limit


def install(requirements: list[str], folder: Path) -> Path:
    """Installs the requirements unless they are there, and returns the folder to import from."""
    # Both tools tell a library from the user's own code by the name of this folder.
    target = folder / "releases" / "+".join(requirements) / "site-packages"
    if not target.exists():
        unfinished = target.with_name("unfinished")
        shutil.rmtree(unfinished, ignore_errors=True)
        if shutil.which("uv"):
            command = ["uv", "pip", "install", "--python", sys.executable]
        else:
            command = [sys.executable, "-m", "pip", "install"]
        subprocess.run([*command, "--quiet", "--target", unfinished, *requirements], check=True)
        unfinished.rename(target)
    return target


def run_here(case: Case, arguments: argparse.Namespace) -> None:
    """Does the work of the child process, and writes outcome.json into its working directory."""
    faulthandler.dump_traceback_later(arguments.seconds * WALL_FACTOR, exit=True)
    installed = install(case.list_requirements(arguments.release), arguments.folder)
    packages = [module.name for module in pkgutil.iter_modules([str(installed)])]
    packages += [path.name for path in installed.iterdir() if path.name.isidentifier()]
    runners.load_tool(arguments.tool)
    test = case.make_test()

    # SIGPROF kills the process. An exception would not stop threads that a tool holds.
    signal.setitimer(signal.ITIMER_PROF, arguments.seconds)
    start = time.process_time()
    try:
        if arguments.tool == "spectrace":
            outcome = runners.run_spectrace(test)
        elif arguments.tool == "frontrun":
            outcome = runners.run_frontrun(test, arguments.child_mode, packages)
        else:
            outcome = runners.run_sequentially(test)
    except Exception:
        outcome = Outcome("error", report=traceback.format_exc())
    signal.setitimer(signal.ITIMER_PROF, 0)
    result = {**asdict(outcome), "cpu": time.process_time() - start}
    Path("outcome.json").write_text(json.dumps(result))
    os._exit(0)  # a failed schedule may leave threads that never end


def run_in_child(
    case: Case, release: str, mode: str, arguments: argparse.Namespace
) -> dict[str, Any]:
    paths = [str(install(case.list_requirements(release), arguments.folder))]
    command = [sys.executable, str(SCRIPT), arguments.half, arguments.tool, case.name]
    command += ["--release", release, "--child-mode", mode]
    command += ["--folder", str(arguments.folder), "--seconds", str(arguments.seconds)]
    if arguments.tool == "frontrun":
        paths.append(str(install([FRONTRUN], arguments.folder)))
        command = [sys.executable, "-m", "frontrun.cli", *command]
    if inherited := os.environ.get("PYTHONPATH"):
        paths.append(inherited)
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(paths), "PYTHONHASHSEED": "0"}

    with tempfile.TemporaryDirectory() as work:
        child = subprocess.run(command, cwd=work, env=environment, capture_output=True, text=True)
        written = Path(work, "outcome.json")
        if written.exists():
            result = json.loads(written.read_text())
        elif child.returncode in (-signal.SIGPROF, 256 - signal.SIGPROF):  # or through frontrun.cli
            result = {**asdict(Outcome("limit")), "cpu": arguments.seconds}
        else:
            result = {**asdict(Outcome("error", report=child.stderr)), "cpu": None}
    return {"mode": mode, **result}


def locate_results(case: Case, tool: str, release: str, arguments: argparse.Namespace) -> Path:
    return arguments.folder / "results" / arguments.half / f"{case.name}.{tool}.{release}.json"


def format_run(run: dict[str, Any]) -> str:
    parts = [run["verdict"]]
    if run["cpu"] is not None:
        parts.append(f"{run['cpu']:.2f} s")
    if run["mode"] == "random":
        parts.append("at random")
    return " ".join(parts)


def measure(case: Case, release: str, arguments: argparse.Namespace) -> None:
    """Runs a tool on one release, in each of its modes, and stores the results."""
    modes = ["default"]
    if arguments.tool == "frontrun":
        modes = ["bit-reversal", "random"] if release == "faulty" else ["depth-first"]
    runs = []
    for mode in modes:
        run = run_in_child(case, release, mode, arguments)
        runs.append(run)
        print(f"{case.name}, {release}: {format_run(run)}", flush=True)
        if arguments.verbose or run["verdict"] == "error":
            print(run["report"], flush=True)
    path = locate_results(case, arguments.tool, release, arguments)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(runs, indent=2))


def print_table(cases: list[Case], arguments: argparse.Namespace) -> None:
    columns = [(tool, release) for release in RELEASES for tool in ("spectrace", "frontrun")]
    print("| package | " + " | ".join(f"{release}: {tool}" for tool, release in columns) + " |")
    print("|---" * (1 + len(columns)) + "|")
    for case in cases:
        cells = [case.name]
        for tool, release in columns:
            path = locate_results(case, tool, release, arguments)
            runs = json.loads(path.read_text()) if path.exists() else []
            cells.append("; ".join(map(format_run, runs)) or "not run")
        print(f"| {' | '.join(cells)} |")


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("half", choices=["first", "held_out"])
    parser.add_argument("tool", choices=["spectrace", "frontrun", "sequential", "table"])
    parser.add_argument("names", nargs="*", help="packages; by default all of the half")
    parser.add_argument("--release", choices=RELEASES, help="by default both")
    parser.add_argument("--seconds", type=float, default=30, help="CPU seconds for each run")
    parser.add_argument("--folder", type=Path, default=SCRIPT.parents[1] / "build" / "published")
    parser.add_argument("--verbose", action="store_true", help="print the reports")
    parser.add_argument("--child-mode", help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    arguments.folder = arguments.folder.resolve()
    if arguments.seconds <= 0:
        parser.error("--seconds must be positive")

    half = importlib.import_module(f"published.{arguments.half}")
    known = {case.name: case for case in half.CASES}
    for name in arguments.names:
        if name not in known:
            parser.error(f"this half has no {name}, but {', '.join(known)}")
    cases = [known[name] for name in arguments.names or known]

    if arguments.child_mode:
        run_here(cases[0], arguments)
    elif arguments.tool == "table":
        print_table(cases, arguments)
    else:
        for release in [arguments.release] if arguments.release else RELEASES:
            for case in cases:
                measure(case, release, arguments)


if __name__ == "__main__":
    main()
