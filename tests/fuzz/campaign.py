"""Long runs.  Seeds run in child processes, so that a hang or a signal is a finding, too."""

from __future__ import annotations

import gc
import multiprocessing
import os
import tempfile
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

import spectrace
from fuzz import pairs, thresholds
from fuzz.cases import Case, Report
from fuzz.composed.cases import ComposedCase
from fuzz.nestings import Nesting, find_nestings
from fuzz.shrinking import shrink
from fuzz.tree import Switches
from fuzz.trials import Trial

BATCH = 500  # composed specs in one process
HANG_SECONDS = 300
HANG = "no result in five minutes"
ENDED = "the process ends with code"


class Died(Exception):
    """A child process has ended without a result."""


def _in_child[T](work: Callable[[], T]) -> T:
    """Raises Died."""
    (result,) = _map_in_child(lambda _: work(), range(1))
    return result


def _map_in_child[T](work: Callable[[int], T], seeds: range) -> Iterator[T]:
    """Yields each result as soon as the child has it. Raises Died."""

    def send_results() -> None:
        for seed in seeds:
            sender.send(work(seed))

    context = multiprocessing.get_context("fork")
    receiver, sender = context.Pipe(duplex=False)
    child = context.Process(target=send_results)
    child.start()
    sender.close()
    try:
        for _ in seeds:
            if not receiver.poll(HANG_SECONDS):
                raise Died(HANG)
            yield receiver.recv()
    except EOFError:
        child.join()
        raise Died(f"{ENDED} {child.exitcode}") from None
    finally:
        child.kill()
        child.join()
        receiver.close()


def _run_isolated(case: Case, trial: Trial, shrinking: Switches = frozenset()) -> Report:
    case.workspace.folders += 1000  # a child's own count is lost with it
    try:
        return _in_child(partial(case.run, trial, shrinking))
    except Died as died:
        rendered = case.spec.render((trial.base ^ trial.flips) | shrinking)
        return Report(trial, kind=str(died), texts=rendered.files)


def _run_case(case: Case) -> list[Report]:
    try:
        return _in_child(lambda: [case.run(trial) for trial in case.trials])
    except Died:
        return [_run_isolated(case, trial) for trial in case.trials]


def warm_up() -> None:
    """Loads the modules and kernels that every child would otherwise load again."""
    gc.set_threshold(400_000, 5, 100)  # as on the command line
    for options in (
        {},
        {"reduce": True},
        {"engine": "python"},
        {"instance": "atomic"},
        {"instance": "undecided"},
    ):
        str(spectrace.check("two_phase_commit", sizes={"RM": 2}, **options))
    for options in ({}, {"method": "bmc", "depth": 1}, {"unbounded": True}):
        str(spectrace.prove("two_phase_commit", sizes={"RM": 1}, jobs=1, **options))
    with thresholds.lowered(thresholds.THREADS):  # imports all modules that have thresholds
        gc.freeze()


def cpu_seconds() -> float:
    return sum(os.times()[:4])


@dataclass
class Campaign:
    output: Path
    command: str  # the start of the command that repeats a seed
    shrunk: int = 5  # how many findings of each kind are shrunk
    forks: bool = True
    specs: int = 0
    trials: Counter[str] = field(default_factory=Counter)
    findings: Counter[str] = field(default_factory=Counter)
    covered: set[pairs.Pair] = field(default_factory=set)
    nestings: set[Nesting] = field(default_factory=set)  # of the composed specs that were compared

    def run(self, seeds: Iterable[int], cpu_budget: float) -> None:
        end = cpu_seconds() + cpu_budget
        for seed in seeds:
            if cpu_seconds() >= end:
                break
            with tempfile.TemporaryDirectory() as folder:
                self._run_seed(Case(seed, Path(folder)))
            if self.specs % 50 == 0:
                print(f"seed {seed}: {self.summary()}", flush=True)

    def _run_seed(self, case: Case) -> None:
        self.specs += 1
        reports = _run_case(case) if self.forks else [case.run(trial) for trial in case.trials]
        for report in reports:
            self.trials[report.trial.command] += bool(report.features)
            self.covered |= pairs.pairs_of(report.features)
        for report in {r.kind: r for r in reports if r.kind}.values():
            self.findings[report.kind] += 1
            if self.findings[report.kind] <= self.shrunk and report.kind != HANG:
                report = _shrink_in_child(case, report)
            self._write(case, report)

    def run_composed(self, seeds: range, cpu_budget: float, select: Callable[[int], list]) -> None:
        """These specs take less time than a fork, so they share processes.

        select: gives the comparisons for a seed.
        """
        spent = 0.0
        for seed, seconds in zip(seeds, self._compose_all(seeds, select)):
            self.specs += 1
            spent += seconds
            if self.specs % 50 == 0 or spent >= cpu_budget:
                totals = f"{self.format_trials()}; {self.findings.total()} findings"
                print(f"seeds {seeds[0]}:{seed + 1}: {totals}, {spent:,.0f} s of CPU", flush=True)
            if spent >= cpu_budget:
                break

    def _compose_all(self, seeds: range, select: Callable[[int], list]) -> Iterator[float]:
        """Updates the totals after each seed, and yields its CPU time."""
        apply = _map_in_child if self.forks else map
        while seeds:
            try:
                for result in apply(partial(self._compose, select), seeds[:BATCH]):
                    self.trials, self.findings, nestings, seconds = result
                    self.nestings |= nestings
                    seeds = seeds[1:]
                    yield seconds
            except Died as died:
                self.findings[str(died)] += 1
                print(f"seed {seeds[0]}: {died}", flush=True)
                seeds = seeds[1:]
                yield 0.0

    def _compose(self, select: Callable[[int], list], seed: int) -> tuple:
        start = cpu_seconds()
        with tempfile.TemporaryDirectory() as folder:
            case = ComposedCase(seed, Path(folder), select(seed))
            spec = case.expected.graph.spec
            self._compare(case)
        nestings = set() if case.is_refused else find_nestings(spec)
        return self.trials, self.findings, nestings, cpu_seconds() - start

    def _compare(self, case: ComposedCase) -> None:
        for trial in case.trials:
            report = case.run(trial)
            self.trials[trial.command] += bool(report.features)
            if report.kind:
                self.findings[report.kind] += 1
                if self.findings[report.kind] <= self.shrunk:
                    report = shrink(case, report, case.run)
                self._write(case, report)
                return

    def _write(self, case: Case | ComposedCase, report: Report) -> None:
        folder = self.output / f"{case.seed}-{report.trial.seed}"
        for name, text in report.texts.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text, encoding="utf-8")
        folder.mkdir(parents=True, exist_ok=True)
        repeat = f"{self.command} --seeds {case.seed}:{case.seed + 1}"
        lines = [report.kind, str(report.trial), repeat, "", *report.calls, "", report.detail]
        (folder / "finding.txt").write_text("\n".join(lines) + "\n", encoding="utf-8")
        print(f"{folder}: {report.kind} ({report.trial})", flush=True)

    def format_trials(self) -> str:
        return ", ".join(f"{count:,} {name}" for name, count in self.trials.most_common())

    def summary(self) -> str:
        return (
            f"{self.specs:,} specs, {self.trials.total():,} trials, "
            f"{self.findings.total():,} findings,"
            f" {cpu_seconds():,.0f} s of CPU"
        )


def _shrink_in_child(case: Case, report: Report) -> Report:
    if report.kind.startswith(ENDED):
        return shrink(case, report, partial(_run_isolated, case))
    case.workspace.folders += 1000
    try:
        return _in_child(partial(shrink, case, report, case.run))
    except Died:
        return report
