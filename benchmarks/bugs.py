"""Measures the time to the bug: by breadth-first search, plain walks, a swarm, and TLC's walks.

    python benchmarks/bugs.py [--seconds 20] [--seeds 3] [--every N] [--list] [SPEC[:INSTANCE] ...]

The cases are the shipped instances that violate a safety property, with two more processes. TLC
and one of the swarms, get the exported module. Every tool uses one thread, and none looks for
deadlocks. A figure is the median CPU time of the whole process with an empty cache of specs, and
the length of its counterexample. A dash means that most runs found nothing in time.
"""

from __future__ import annotations

import argparse
import json
import math
import re
import shutil
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from measuring import measure
from tools import export_tla, spectrace_command, tlc_command

import spectrace
from spectrace.core.base.spec_files import shipped_specs

MORE_IDENTITIES = 2
DEPTH = 100  # of plain walks; it is TLC's default
MANY_WALKS = 10**12
SPECTRACE_TOOLS = {
    "search": ["check", "--no-swarm", "--threads", "1", "--disk", "none"],
    "plain": ["simulate", "--depth", str(DEPTH), "--traces", str(MANY_WALKS)],
    "swarm": ["simulate", "--swarm", "--threads", "1"],
}
TOOLS = (*SPECTRACE_TOOLS, "swarm, TLA+", "TLC")


@dataclass(frozen=True)
class Case:
    spec: str
    instance: str
    size: str
    """NAME=VALUE"""

    @property
    def flags(self) -> list[str]:
        return ["-i", self.instance, "-D", self.size]

    def __str__(self) -> str:
        return f"`{self.spec} {' '.join(self.flags)}`"


@dataclass(frozen=True)
class Find:
    seconds: float = math.inf
    steps: int = 0


def list_failing(selection: list[str]) -> Iterator[tuple[str, str]]:
    """The spec and the name of each instance that is expected to violate a safety property."""
    for spec in shipped_specs():
        if selection and spec not in {item.partition(":")[0] for item in selection}:
            continue
        model = spectrace.load(spec)
        safety = {p.name for p in model.properties if p.kind in ("invariant", "step")}
        for name, declared in model.instances.items():
            is_selected = not selection or {spec, f"{spec}:{name}"} & {*selection}
            if is_selected and declared.expect and declared.expect.property in safety:
                yield spec, name


def enlarge(spec: str, name: str) -> str | None:
    """A larger size that the spec accepts: of the processes, else of a sort, else any number."""
    instance = spectrace.bind(spec, name)
    processes = {action.process for action in instance.actions if action.process}
    counts = {*processes, *(f"{process.lower()}s" for process in processes), "n"}
    numbers = {key: n for key, n in instance.sizes.items() if type(n) is int}

    def rank(key: str) -> tuple[bool, bool, int]:
        return key in counts, key in instance.sorts, numbers[key] if key in counts else 0

    candidates = sorted(numbers, key=rank, reverse=True)
    for key in candidates:
        try:
            spectrace.bind(spec, name, {key: numbers[key] + MORE_IDENTITIES})
        except spectrace.Error:
            continue
        return f"{key}={numbers[key] + MORE_IDENTITIES}"
    return None


def limit_cpu(command: list[str], seconds: float) -> list[str]:
    """A limit on CPU time, unlike one on real time, is fair on a busy machine."""
    return ["sh", "-c", f'ulimit -t {math.ceil(seconds)}; exec "$@"', "sh", *command]


def run_spectrace(words: list[str], seconds: float, folder: Path) -> Find:
    """Runs a command with a cache that has only what every spec needs."""
    shutil.rmtree(folder / "cache", ignore_errors=True)
    shutil.copytree(folder / "base", folder / "cache")
    command = ["env", f"SPECTRACE_CACHE_DIR={folder / 'cache'}", *spectrace_command(), *words]
    run = measure(limit_cpu([*command, "--no-deadlock", "--time-limit", "1h", "--json"], seconds))
    trace = json.loads(run.stdout or "{}").get("trace")
    return Find(run.cpu, len(trace) - 1) if trace and run.cpu <= seconds else Find()


def run_tlc(module: Path, seed: int, seconds: float) -> Find:
    flags = ["-seed", str(seed), "-depth", str(DEPTH), "-simulate", module.stem]
    run = measure(limit_cpu([*tlc_command(module.parent), *flags], seconds), module.parent)
    if "is violated" not in run.stdout:
        return Find()
    return Find(run.cpu, len(re.findall(r"^State \d+:", run.stdout, re.MULTILINE)) - 1)


def run_tool(tool: str, case: Case, seed: int, seconds: float, folder: Path) -> Find:
    seeding = ["--seed", str(seed)]
    if tool in SPECTRACE_TOOLS:
        words = [*SPECTRACE_TOOLS[tool], case.spec, *case.flags, *seeding]
        return run_spectrace(words, seconds, folder)
    module = folder / "tla" / f"{case.spec}.tla"
    if tool == "TLC":
        return run_tlc(module, seed, seconds)
    return run_spectrace([*SPECTRACE_TOOLS["swarm"], str(module), *seeding], seconds, folder)


def measure_case(case: Case, seeds: int, seconds: float, folder: Path) -> Iterator[Find]:
    """The median run of each tool."""
    export_tla(case.spec, case.flags, folder / "tla")
    for tool in TOOLS:
        runs = 1 if tool == "search" else seeds
        finds = [run_tool(tool, case, seed, seconds, folder) for seed in range(1, runs + 1)]
        yield sorted(finds, key=lambda find: find.seconds)[runs // 2]


def fill_base_cache(folder: Path) -> None:
    """Caches the kernels and the parsers."""
    command = ["env", f"SPECTRACE_CACHE_DIR={folder / 'base'}", *spectrace_command()]
    (folder / "tla").mkdir()
    export_tla("die_hard", [], folder / "tla")
    for spec in ("die_hard", str(folder / "tla" / "die_hard.tla")):
        measure([*command, "simulate", spec, "--swarm"])
    for verb in ("simulate", "check"):
        measure([*command, verb, "die_hard"])


def format_find(find: Find) -> str:
    return f"{find.seconds:.1f} s ({find.steps})" if find.seconds < math.inf else "–"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("selection", nargs="*", metavar="SPEC[:INSTANCE]")
    parser.add_argument("--seconds", type=float, default=20, help="the CPU time of a run, at most")
    parser.add_argument("--seeds", type=int, default=3)
    parser.add_argument("--every", type=int, default=1, help="take only every Nth case")
    parser.add_argument("--list", action="store_true", help="only print the cases")
    options = parser.parse_args()
    failing = list(list_failing(options.selection))[:: options.every]
    cases = [Case(spec, name, size) for spec, name in failing if (size := enlarge(spec, name))]
    if options.list:
        print("\n".join(map(str, cases)))
        return
    print(f"| instance | {' | '.join(TOOLS)} |\n|---|{'---:|' * len(TOOLS)}")
    rows = []
    with tempfile.TemporaryDirectory() as name:
        fill_base_cache(Path(name))
        for case in cases:
            rows.append(list(measure_case(case, options.seeds, options.seconds, Path(name))))
            print(f"| {case} | {' | '.join(map(format_find, rows[-1]))} |", flush=True)
    columns = list(zip(*rows, strict=True))
    found = [sum(find.seconds < math.inf for find in column) for column in columns]
    print(f"| found, of {len(rows)} | {' | '.join(map(str, found))} |")


if __name__ == "__main__":
    main()
