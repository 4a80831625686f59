"""Checks the TLA+ models in a folder, and compares the answers and the CPU time with TLC's.

    python benchmarks/tla.py FOLDER [--tlc tla2tools.jar] [--only TEXT] [--time-limit SECONDS]

The models are those of the manifests in a checkout of tlaplus/Examples, the rows of `--answers`,
the tables of `--models`, or else every `.cfg` beside a module of the same name. Each is checked in
a new process, on a copy of the folder. The exit code is 1 if an answer differs from TLC's.

    python benchmarks/tla.py Examples --runtime 10 300 --tlc tla2tools.jar --table long.json

prints a Markdown table of the Examples whose manifests give 10 to 300 seconds. The file keeps each
answer as soon as it is known, so a later call measures only what is missing. With `--reduce`,
each model is also checked with that flag, which must not change the answer.
"""

from __future__ import annotations

import argparse
import csv
import json
import os
import re
import shlex
import shutil
import signal
import statistics
import sys
import tempfile
import tomllib
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, replace
from pathlib import Path

from measuring import Measurement, measure
from tools import make_java_command, spectrace_command

# The verdicts, in the words of the manifests, by exit code.
SHARED_VERDICTS = {
    0: "success",
    10: "assumption failure",
    11: "deadlock failure",
    12: "safety failure",
    13: "liveness failure",
    75: "eval error",
}
OUR_VERDICTS = SHARED_VERDICTS | {2: "rejected", 20: "unknown"}
TLC_VERDICTS = SHARED_VERDICTS | {
    14: "eval error",
    76: "eval error",
    77: "eval error",
    150: "rejected",
    151: "rejected",
}
SYNONYMS = {
    "assert failure": "eval error",
    "parse error": "rejected",
    "config error": "rejected",
    "not run": "unknown",
    "timeout": "unknown",
}
TLC_COUNTS = re.compile(r"([\d,]+) states generated, ([\d,]+) distinct states found")
STARTS_PROGRAMS = re.compile(r"\bIO(Env)?Exec")
COLUMNS = "   distinct   CPU s   TLC s  ratio   wall TLC wall   MiB TLC MiB model"
WARM_UP = Path(__file__).resolve().parent / "tla" / "Paxos.tla"
GRACE_SECONDS = 20  # after its time limit, until a process is killed
# the CPU seconds of TLC that divide the models into groups
SPEED_GROUPS = {"over 5 minutes": 300, "30 s to 5 minutes": 30, "under 30 s": 0}


@dataclass(frozen=True)
class Answer:
    """What a checker says about a model, and at which cost."""

    verdict: str = "unknown"
    distinct: int | None = None
    generated: int | None = None
    cpu: float | None = None  # seconds of the whole process
    peak_mib: float | None = None
    remark: str = ""
    wall: float | None = None
    length: int | None = None  # of the counterexample


@dataclass(frozen=True)
class Model:
    """A module with a configuration. The paths are relative to the folder."""

    module: str
    config: str
    recorded: Answer = Answer()
    deadlock: bool = True
    runtime: int = 0
    """The seconds that its manifest gives; 0 if it gives none."""


@dataclass(frozen=True)
class Comparison:
    """The two answers for one model."""

    model: Model
    ours: Answer
    tlc: Answer
    reduced: Answer = Answer()
    """Ours with `--reduce`."""

    @property
    def gain(self) -> float | None:
        """How many times as fast `--reduce` is, if both searches have finished."""
        ours, reduced = self.ours, self.reduced
        if "unknown" in (ours.verdict, reduced.verdict) or not (ours.cpu and reduced.cpu):
            return None
        return ours.cpu / reduced.cpu

    @property
    def has_counts(self) -> bool:
        """After a violation, the counts depend on where exactly a search stops."""
        return self.tlc.verdict == "success" and self.tlc.distinct is not None

    @property
    def status(self) -> str:
        if self.ours.verdict == "unknown":
            return "unfinished"
        outcomes = {(answer.verdict, answer.length) for answer in (self.ours, self.reduced)}
        if self.reduced.verdict != "unknown" and len(outcomes) > 1:
            return "DIFFERS"
        if self.tlc.verdict == "unknown":
            return "no reference"
        if self.ours.verdict != self.tlc.verdict:
            return "DIFFERS"
        if self.has_counts and self.ours.distinct != self.tlc.distinct:
            return "DIFFERS"
        return "agrees"

    @property
    def speedup(self) -> float | None:
        if self.status != "agrees" or not (self.tlc.cpu and self.ours.cpu):
            return None
        return self.tlc.cpu / self.ours.cpu


# ── the models ──


def read_manifests(folder: Path) -> Iterator[Model]:
    for path in sorted(folder.glob("specifications/*/manifest.json")):
        for module in json.loads(path.read_text(encoding="utf-8"))["modules"]:
            for model in module["models"]:
                if model["mode"] == "exhaustive search":
                    counts = (model.get("distinctStates"), model.get("totalStates"))
                    recorded = Answer(model["result"], *counts)
                    runtime = _read_runtime(model["runtime"])
                    yield Model(module["path"], model["path"], recorded, runtime=runtime)


def _read_runtime(text: str) -> int:
    parts = [int(part) for part in re.findall(r"\d+", text)]  # HH:MM:SS, or "unknown"
    return sum(part * 60**i for i, part in enumerate(reversed(parts)))


def read_answers(path: Path) -> Iterator[Model]:
    """Reads a table with the columns module, cfg, verdict, distinct and generated."""
    with path.open(encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE):
            answer = Answer(
                verdict=SYNONYMS.get(row["verdict"], row["verdict"]),
                distinct=int(row["distinct"]) if row["distinct"] else None,
                generated=int(row["generated"]) if row["generated"] else None,
                cpu=float(row["cpu_s"]) if row.get("cpu_s") else None,
            )
            yield Model(row["module"], row["cfg"], answer, row.get("check_deadlock") != "no")


def write_models(folder: Path, listing: Path, only: list[str]) -> Iterator[Model]:
    """Adds a module and a config for each table of the listing to the checkouts in the folder."""
    for name, entry in tomllib.loads(listing.read_text(encoding="utf-8")).items():
        checkout = folder / entry["repository"].partition("/")[2]
        original = checkout / entry["module"]
        module = original.with_stem(f"Timed{name}")
        config = module.with_suffix(".cfg")
        paths = str(module.relative_to(folder)), str(config.relative_to(folder))
        if not any(text in paths[1] for text in only):
            continue
        if not original.is_file():
            sys.exit(f"{name} needs a checkout of {entry['repository']} at {entry['commit']}")
        given = checkout / entry["config"] if "config" in entry else original.with_suffix(".cfg")
        text = given.read_text(encoding="utf-8") if given.is_file() else ""
        for constant, value in entry.get("constants", {}).items():
            text = re.sub(rf"\b{constant}\s*(=|<-).*", f"{constant} = {value}", text)
        config.write_text(f"{text}\n{entry.get('settings', '')}\n", encoding="utf-8")
        header = f"---- MODULE {module.stem} ----\nEXTENDS {original.stem}"
        module.write_text(f"{header}\n{entry.get('definitions', '')}\n====\n", encoding="utf-8")
        recorded = Answer("success", entry.get("distinct"), entry.get("generated"))
        yield Model(*paths, recorded, deadlock=False)


def pair_files(folder: Path) -> Iterator[Model]:
    for config in sorted(folder.rglob("*.cfg")):
        if config.with_suffix(".tla").is_file():
            name = config.relative_to(folder)
            yield Model(str(name.with_suffix(".tla")), str(name))


def find_models(folder: Path, answers: Path | None) -> list[Model]:
    """The models, those with the fewest recorded states first."""
    listed = list(read_manifests(folder))
    if answers:
        by_config = {model.config: model for model in listed}
        listed = [
            by_config.get(model.config, model) if model.recorded.verdict == "unknown" else model
            for model in read_answers(answers)
        ]
    models = listed or list(pair_files(folder))
    return sorted(models, key=lambda m: (m.recorded.distinct is None, m.recorded.distinct))


def starts_programs(module: Path, seen: set[Path]) -> bool:
    """Might TLC start another program for this module, or for one that it names?"""
    seen.add(module)
    text = module.read_text(encoding="utf-8", errors="replace")
    words = set(re.findall(r"\w+", text))
    named = [path for path in module.parent.glob("*.tla") if path.stem in words]
    if STARTS_PROGRAMS.search(text):
        return True
    return any(path not in seen and starts_programs(path, seen) for path in named)


# ── the checkers ──


def run_spectrace(model: Model, folder: Path, options: argparse.Namespace, *flags: str) -> Answer:
    command = [*spectrace_command(), "check", model.module, "--config", model.config, "--json"]
    command += ["--allow-writes", "--time-limit", f"{options.time_limit}s", "--disk", "none"]
    command += ["--threads", str(options.threads), "--no-swarm"]  # --allow-writes implies that
    if "--reduce" not in flags:  # the counts are compared with TLC's
        command.append("--no-reduce")
    if not model.deadlock:
        command.append("--no-deadlock")
    for library in options.library:
        command += ["--library", str(library.resolve())]
    return read_answer(measure([*command, *flags], folder, options.time_limit + GRACE_SECONDS))


def read_answer(run: Measurement) -> Answer:
    """Reads the output of `spectrace check --json`."""
    answer = _start_answer(run, OUR_VERDICTS)
    if not run.stdout.startswith("{"):
        return replace(answer, remark=run.stderr.strip().rpartition("\n")[2])
    report = json.loads(run.stdout)
    if error := report.get("error"):
        return replace(answer, remark=(error["diagnostics"] or [error])[0]["message"])
    return replace(
        answer,
        distinct=report["distinct_states"],
        generated=report.get("generated_states"),  # only for TLA+
        remark=report["message"],
        length=len(report["trace"]) if report["trace"] else None,
    )


def run_reduced(model: Model, folder: Path, options: argparse.Namespace) -> Answer:
    return run_spectrace(model, folder, options, "--reduce")


def run_tlc(model: Model, folder: Path, options: argparse.Namespace, *flags: str) -> Answer:
    module = folder / model.module
    if starts_programs(module, set()):
        return model.recorded
    with tempfile.TemporaryDirectory() as scratch:
        command = _make_tlc_command(options, Path(scratch))
        command += ["-workers", str(options.threads), "-metadir", scratch]
        # An old TLC takes only a path from the folder of the module.
        command += ["-config", os.path.relpath(folder / model.config, module.parent)]
        if not model.deadlock:
            command.append("-deadlock")
        run = measure([*command, *flags, str(module)], folder, options.tlc_time_limit)
    answer = _start_answer(run, TLC_VERDICTS)
    if answer.verdict == "unknown":
        return replace(model.recorded, cpu=None, remark=f"over {run.cpu:.0f}")
    if counts := TLC_COUNTS.findall(run.stdout):
        generated, distinct = (int(count.replace(",", "")) for count in counts[-1])
        return replace(answer, distinct=distinct, generated=generated)
    return answer


def _make_tlc_command(options: argparse.Namespace, home: Path) -> list[str]:
    if not options.tlc.endswith(".jar"):
        return shlex.split(options.tlc)
    class_path = os.pathsep.join([options.tlc, *map(str, options.library)])
    java = make_java_command(class_path, home, *options.jvm, "-Dtlc2.tool.impl.Tool.cdot=true")
    return [*java, "-lncheck", "final"]


def _start_answer(run: Measurement, verdicts: dict[int, str]) -> Answer:
    was_killed = run.exit_code == -signal.SIGKILL
    verdict = "unknown" if was_killed else verdicts.get(run.exit_code, f"exit {run.exit_code}")
    return Answer(verdict, cpu=run.cpu, peak_mib=run.peak_mib, wall=run.wall)


class Answers:
    """Runs the checkers. With a file, it does so only for the answers that are not in it."""

    def __init__(self, folder: Path, options: argparse.Namespace) -> None:
        self.folder = folder
        self.options = options
        self.file: Path | None = options.table
        self.known = json.loads(self.file.read_text()) if self.file and self.file.exists() else {}

    def get(
        self, checker: Callable[[Model, Path, argparse.Namespace], Answer], model: Model
    ) -> Answer:
        key = f"{checker.__name__} {self.options.threads} {model.config}"
        if key not in self.known or (self.options.again and checker is not run_tlc):
            self.known[key] = asdict(checker(model, self.folder, self.options))
            if self.file:
                self.file.write_text(json.dumps(self.known, indent=1))
        return Answer(**self.known[key])


# ── the report ──


def format_table(comparisons: list[Comparison]) -> Iterator[str]:
    """Markdown. A model on which the two do not agree has no ratio."""
    times = "spectrace, s | TLC, s | TLC/spectrace"
    yield f"| model | distinct states | {times} | spectrace, MiB | TLC, MiB | gain of `--reduce` |"
    yield "|---|" + "--:|" * 7
    for comparison in comparisons:
        ours = comparison.ours
        tlc = comparison.tlc
        name = comparison.model.config.removeprefix("specifications/").removesuffix(".cfg")
        is_finished = ours.verdict != "unknown"
        has_failed = tlc.cpu is not None and comparison.status == "DIFFERS"
        cells = [
            f"`{name}`",
            _format_number(ours.distinct if is_finished else None, ",", 0),
            ("" if is_finished else "over ") + _format_number(ours.cpu, ".1f", 0),
            tlc.verdict if has_failed else _format_number(tlc.cpu, ".0f", 0) or tlc.remark,
            _format_number(comparison.speedup, ".0f", 0),
            _format_number(ours.peak_mib, ",.0f", 0),
            _format_number(None if has_failed else tlc.peak_mib, ",.0f", 0),
            _format_number(comparison.gain, ".1f", 0),
        ]
        yield f"| {' | '.join(cells)} |"
    if ratios := [comparison.speedup for comparison in comparisons if comparison.speedup]:
        yield f"| geometric mean | | | | {statistics.geometric_mean(ratios):.0f} | | | |"


def format_row(comparison: Comparison) -> str:
    ours = comparison.ours
    tlc = comparison.tlc
    generated_differs = ours.generated != tlc.generated
    cells = [
        f"{comparison.status:<12}",
        f"{ours.verdict:<18}",
        _format_number(ours.distinct, ",", 11),
        _format_number(ours.cpu, ".2f", 7),
        _format_number(tlc.cpu, ".2f", 7),
        _format_number(comparison.speedup, ".1f", 6),
        _format_number(ours.wall, ".1f", 6),
        _format_number(tlc.wall, ".1f", 8),
        _format_number(ours.peak_mib, ".0f", 5),
        _format_number(tlc.peak_mib, ".0f", 7),
        comparison.model.config.removeprefix("specifications/"),
    ]
    if comparison.status == "DIFFERS":
        cells.append(f"(TLC: {tlc.verdict}, {tlc.distinct} states) {ours.remark}")
    elif comparison.status == "agrees" and comparison.has_counts and generated_differs:
        cells.append(f"({ours.generated} states generated; TLC: {tlc.generated})")
    if gain := comparison.gain:
        reduced = comparison.reduced
        cells.append(f"(--reduce: {reduced.verdict}, {reduced.distinct} states, gain {gain:.1f})")
    return " ".join(cells)


def _format_number(number: float | None, form: str, width: int) -> str:
    return ("" if number is None else format(number, form)).rjust(width)


def summarise(comparisons: list[Comparison]) -> Iterator[str]:
    statuses = Counter(comparison.status for comparison in comparisons)
    yield f"{len(comparisons)} models: " + ", ".join(f"{n} {s}" for s, n in statuses.items())
    counted = [comparison for comparison in comparisons if comparison.has_counts]
    equal = [comparison for comparison in counted if comparison.status == "agrees"]
    generated = sum(c.ours.generated == c.tlc.generated for c in equal)
    yield (
        f"{len(counted)} with counts: equal distinct states in {len(equal)}, "
        f"and equal generated states in {generated}"
    )
    upper = float("inf")
    for name, lower in SPEED_GROUPS.items():
        ratios = [c.speedup for c in comparisons if c.speedup and lower <= (c.tlc.cpu or 0) < upper]
        upper = lower
        if ratios:
            yield (
                f"TLC needs {name}: {len(ratios)} models, TLC / spectrace has the median "
                f"{statistics.median(ratios):.1f} ({min(ratios):.1f} to {max(ratios):.1f})"
            )


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, metavar="FOLDER")
    parser.add_argument("--tlc", metavar="JAR|COMMAND", help="also run TLC; jars as a class path")
    parser.add_argument("--answers", type=Path, metavar="TSV", help="TLC's recorded answers")
    parser.add_argument("--models", type=Path, metavar="TOML", help="as tla/industrial.toml")
    parser.add_argument("--threads", type=int, default=1, help="for each of the two checkers")
    parser.add_argument("--jvm", action="append", default=[], metavar="OPTION", help="for TLC")
    parser.add_argument("--only", action="append", metavar="TEXT", help="paths with this text")
    parser.add_argument("--library", action="append", type=Path, default=[], metavar="FOLDER")
    parser.add_argument("--time-limit", type=float, default=60, metavar="SECONDS")
    parser.add_argument("--tlc-time-limit", type=float, default=1800, metavar="SECONDS")
    parser.add_argument(
        "--runtime", type=int, nargs=2, metavar="SECONDS", help="from, to; by the manifests"
    )
    parser.add_argument("--table", type=Path, metavar="JSON", help="keep answers, print Markdown")
    parser.add_argument("--again", action="store_true", help="keep only TLC's answers of --table")
    parser.add_argument("--reduce", action="store_true", help="also check with --reduce")
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    only = options.only or [""]
    comparisons = []
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch) / "models"
        shutil.copytree(options.folder, folder, ignore=shutil.ignore_patterns(".git", "*.pdf"))
        if options.models:
            models = list(write_models(folder, options.models, only))
        else:
            found = find_models(folder, options.answers)
            models = [model for model in found if any(text in model.config for text in only)]
        if options.runtime:
            least, most = options.runtime
            models = [model for model in models if least <= model.runtime <= most]
        if not models:
            sys.exit(f"there are no such models in {options.folder}")
        print(f"{'':<12} {'verdict':<18} {COLUMNS}")
        # Times are of first runs, so `--reduce` must not find the code of the run without it.
        cache, reduced_cache = Path(scratch) / "cache", Path(scratch) / "reduced cache"
        cache.mkdir()
        os.environ["SPECTRACE_CACHE_DIR"] = str(cache)
        if options.table:  # or the first row of each call would pay for compiling the kernels
            measure([*spectrace_command(), "check", str(WARM_UP), "--no-deadlock"])
            shutil.copytree(cache, reduced_cache)
        answers = Answers(folder, options)
        for model in models:
            os.environ["SPECTRACE_CACHE_DIR"] = str(cache)
            ours = answers.get(run_spectrace, model)
            tlc = answers.get(run_tlc, model) if options.tlc else model.recorded
            os.environ["SPECTRACE_CACHE_DIR"] = str(reduced_cache)
            reduced = answers.get(run_reduced, model) if options.reduce else Answer()
            comparisons.append(Comparison(model, ours, tlc, reduced))
            print(format_row(comparisons[-1]), flush=True)
    print("", *summarise(comparisons), sep="\n")
    if options.table:
        print("", *format_table(comparisons), sep="\n")
    return int(any(comparison.status == "DIFFERS" for comparison in comparisons))


if __name__ == "__main__":
    sys.exit(main())
