"""Measures everything on the front page of the benchmarks, one process at a time.

    python benchmarks/overview.py CHECKOUTS --tlc tla2tools.jar:CommunityModules.jar

CHECKOUTS has the repositories of held_out.toml and long.toml in tla/. Java, SPIN, Rumur and GCC
must be installed, and the machine idle. Each row is stored as soon as it is known, so a later call
measures only what is missing. overview_page.py makes the page from the results.
"""

from __future__ import annotations

import argparse
import compileall
import json
import os
import platform
import re
import shutil
import sys
import tempfile
import time
import tomllib
from collections.abc import Callable, Iterator
from dataclasses import asdict, replace
from functools import partial
from importlib.metadata import version
from pathlib import Path
from statistics import median
from typing import Any

import tla
from first_runs import EDITED, STAGES, empty_cache, measure_edits
from measuring import measure
from overview_page import LISTING, LONG_LISTING
from run import WARM_UP_RUNS, describe_machine
from tools import (
    HERE,
    INSTANCES,
    TOOLS,
    Job,
    make_java_command,
    run_build_step,
    spectrace_command,
)

Row = dict[str, Any]

PRODUCT = ["checker", "impl", "specs"]
JVM_OPTIONS = ["-XX:+UseParallelGC"]  # TLC asks for this collector
TLC_FLAG = "-noGenerateSpecTE"  # or TLC loads a module whose names clash with those of SASwap
SMALL_MODELS = ["TwoPhaseCommit", "ChosenSubset"]
SEARCHES = {  # Rumur would need minutes for the larger two
    "paxos-2": ["c", "spin", "rumur"],
    "two_phase_commit-8": ["c", "spin", "rumur"],
    "paxos-3": ["c", "spin"],
    "two_phase_commit-9": ["c", "spin"],
}
REDUCTIONS = {"ask": [], "ring": ["-DN=12"]}  # with SPIN's flags
REDUCTION_SECONDS = 60
EDIT_RUNS = 3
LARGE_THREADS = 2
LARGE_SECONDS = 1800  # the time limit for a model of long.toml


def find_in_output(pattern: str, *command: str) -> str:
    if not shutil.which(command[0]):
        sys.exit(f"{command[0]} is not installed")
    run = measure(list(command), HERE.parent)
    match = re.search(pattern, run.stdout + run.stderr)
    if match is None:
        sys.exit(f"unexpected output of {' '.join(command)}:\n{run.stdout}{run.stderr}")
    return match[1]


def describe_setup(class_path: str, scratch: Path) -> dict[str, str]:
    """What all rows of one measurement must share."""
    if measure(["git", "status", "--porcelain", *PRODUCT], HERE.parent).stdout:
        sys.exit("commit your changes first, since the results name a commit")
    number = r"(\d+\.\d+\.\d+)"
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    java = make_java_command(class_path, scratch)
    return {
        "release": version("spectrace"),
        "commit": find_in_output(r"^(\w+)$", "git", "log", "-1", "--format=%h", "--", *PRODUCT),
        "machine": f"{describe_machine()}, {memory / 2**30:.0f} GiB",
        "Python": platform.python_version(),
        "TLC": find_in_output(r"TLC2 Version (.*)", *java),
        "Java": find_in_output(r'version "(.*?)"', "java", "-version"),
        "SPIN": find_in_output(number, "spin", "-V"),
        "Rumur": find_in_output(number, "rumur", "--version"),
        "GCC": find_in_output(number, "gcc", "-dumpfullversion"),
    }


def run_check(command: list[str], seconds: float) -> Row:
    run = measure([*command, "--time-limit", f"{seconds}s"], timeout=seconds + tla.GRACE_SECONDS)
    return asdict(tla.read_answer(run))


def make_check_command(spec: Path, *flags: str, threads: int = 1) -> list[str]:
    return [*spectrace_command(), "check", str(spec), *flags, "--threads", str(threads), "--json"]


def compare_with_tlc(
    model: tla.Model, models: Path, jars: str, seconds: float, _: Path, threads: int = 1
) -> Row:
    settings = argparse.Namespace(
        tlc=jars, tlc_time_limit=seconds, jvm=JVM_OPTIONS, threads=threads, library=[]
    )
    # If TLC runs out of time, a recorded answer must not take the place of its own.
    theirs = tla.run_tlc(replace(model, recorded=tla.Answer()), models, settings, TLC_FLAG)
    flags = "--no-deadlock", "--no-reduce"
    command = make_check_command(models / model.module, *flags, threads=threads)
    return {"spectrace": run_check(command, seconds), "tlc": asdict(theirs)}


def build_and_run(build: Callable[[], list[str]], tool: str, folder: Path) -> Row:
    start = time.perf_counter()
    command = build()
    seconds = time.perf_counter() - start
    run = measure(command, folder)
    counts = TOOLS[tool].read(run.stdout)
    generated = counts.transitions + 1  # with the initial state
    answer = tla.Answer("success", counts.states, generated, run.cpu, run.peak_mib, wall=run.wall)
    return asdict(answer) | {"build": seconds}


def compare_searches(name: str, folder: Path) -> Row:
    job = Job(INSTANCES[name], symmetry=False, shared=folder, folder=folder)

    def run_tool(tool: str) -> Row:
        return build_and_run(partial(TOOLS[tool].build, job), tool, folder)

    ours = [run_tool("spectrace") for _ in range(WARM_UP_RUNS + 1)]
    row = {"spectrace": ours[0], "cached": ours[-1]}
    row |= {tool: run_tool(tool) for tool in SEARCHES[name]}
    if len({(answer["distinct"], answer["generated"]) for answer in row.values()}) > 1:
        sys.exit(f"the tools disagree on {name}: {row}")
    return row


def compare_reductions(name: str, seconds: float, folder: Path) -> Row:
    spec = HERE / "reduction" / f"{name}.spec"

    def build() -> list[str]:
        run_build_step(["spin", "-a", *REDUCTIONS[name], str(spec.with_suffix(".pml"))], folder)
        run_build_step(["gcc", "-O2", "-DSAFETY", "pan.c", "-o", "pan"], folder)
        return ["./pan"]

    ours = run_check(make_check_command(spec, "--reduce"), seconds)
    return {"spectrace": ours, "spin": build_and_run(build, "spin", folder)}


def time_edits(name: str, _: Path) -> Row:
    runs = [measure_edits([spectrace_command()], name, number)[0] for number in range(EDIT_RUNS)]
    return {stage: median(run[i] for run in runs) for i, stage in enumerate(STAGES)}


def write_models(folder: Path, listing: Path) -> Iterator[tuple[str, tla.Model]]:
    names = tomllib.loads(listing.read_text(encoding="utf-8"))
    return zip(names, tla.write_models(folder, listing, only=[""]), strict=True)


def list_cases(
    options: argparse.Namespace, models: Path
) -> Iterator[tuple[str, str, Callable[[Path], Row]]]:
    """Each row's table and name, and a function that measures it in a scratch folder."""
    shutil.copytree(options.checkouts, models, ignore=shutil.ignore_patterns(".git"))
    shutil.copytree(HERE / "tla", models, dirs_exist_ok=True)
    shared = (models, options.tlc, options.time_limit)
    for name, model in write_models(models, LISTING):
        yield "models", name, partial(compare_with_tlc, model, *shared)
    long = (models, options.tlc, LARGE_SECONDS)
    for name, model in write_models(models, LONG_LISTING):
        yield "large", name, partial(compare_with_tlc, model, *long, threads=LARGE_THREADS)
    for name in SMALL_MODELS:
        model = tla.Model(f"{name}.tla", f"{name}.cfg", deadlock=False)
        yield "small", name, partial(compare_with_tlc, model, *shared)
    for name in SEARCHES:
        yield "searches", name, partial(compare_searches, name)
    for name in REDUCTIONS:
        seconds = min(REDUCTION_SECONDS, options.time_limit)
        yield "reductions", name, partial(compare_reductions, name, seconds)
    for name in EDITED:
        yield "edits", name, partial(time_edits, name)


def load_results(file: Path, setup: dict[str, str]) -> Row:
    if not file.exists():
        return {"setup": setup, "load": {}}
    results: Row = json.loads(file.read_text(encoding="utf-8"))
    if changed := [key for key in setup if results["setup"][key] != setup[key]]:
        sys.exit(f"{file} has another {' and '.join(changed)}; delete it to measure anew")
    return results


def store_results(file: Path, results: Row) -> None:
    rounded = json.loads(json.dumps(results), parse_float=lambda text: round(float(text), 3))
    file.write_text(json.dumps(rounded, indent=1) + "\n", encoding="utf-8")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", type=Path, metavar="CHECKOUTS")
    parser.add_argument("--tlc", required=True, metavar="JARS", help="as a class path")
    parser.add_argument("--results", type=Path, default=HERE / "overview.json", metavar="JSON")
    parser.add_argument("--time-limit", type=float, default=180, metavar="SECONDS")
    parser.add_argument("--only", nargs="+", metavar="NAME", help="these rows, even if stored")
    return parser.parse_args()


def main() -> None:
    options = parse_options()
    with tempfile.TemporaryDirectory() as temporary:
        scratch = Path(temporary)
        results = load_results(options.results, describe_setup(options.tlc, scratch))
        for part in PRODUCT:
            compileall.compile_dir(HERE.parent / part, quiet=2)  # as an installation does
        for table, name, measure_row in list_cases(options, scratch / "models"):
            rows = results.setdefault(table, {})
            is_wanted = name in options.only if options.only else name not in rows
            if not is_wanted:
                continue
            folder = Path(tempfile.mkdtemp(dir=scratch))
            empty_cache(folder)
            rows[name] = measure_row(folder)
            results["load"][f"{table} {name}"] = os.getloadavg()[0]  # was the machine idle?
            store_results(options.results, results)
            print(name, rows[name], flush=True)


if __name__ == "__main__":
    main()
