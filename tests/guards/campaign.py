"""Finds out which tests reach each mutant, and then whether one of them fails with it.

Every run of a test is appended to a file at once. A later campaign with the same folder reads these
files, so it continues an interrupted one, and tries only the new tests on the survivors.
"""

from __future__ import annotations

import gc
import json
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import pytest

from guards.conditions import FLIPS
from guards.forks import Run, measure_cpu_time, run_in_fork
from guards.rule import Mutant

COVERAGE_SECONDS = 120.0  # the limit for a test whose time is not known yet
START_SECONDS = 10.0  # what a fork may need to fill caches, beyond a multiple of a test's time
SLOWDOWN = 5
OVERHEAD = 0.02  # seconds, so that many trivial tests do not crowd out a likely one
PROMISING = 10  # a test that is likely to fail goes before those that are so many times faster

STATES = {
    "killed": "a test fails",
    "stopped": "a test crashes or does not end",
    "survived": "all tests that reach it pass",
    "undecided": "tests that reach it are left",
    "unreached": "no test reaches it",
}
CAUGHT = ("killed", "stopped")


class Journal:
    """A list of JSON objects that is kept in a file."""

    def __init__(self, path: Path) -> None:
        self.path = path
        lines = path.read_text().splitlines() if path.exists() else []
        self.entries: list[dict[str, Any]] = [json.loads(line) for line in lines]

    def add(self, entry: dict[str, Any]) -> None:
        with self.path.open("a") as file:
            file.write(json.dumps(entry) + "\n")


@dataclass
class Limits:
    """In seconds of CPU time."""

    mutant: float  # for the tests of one mutant, going by their times without it
    total: float


class Campaign:
    """A plugin that takes the place of pytest's loop over the tests.

    prepare: is called with each mutant in its fork, and with None before the first fork.
    """

    def __init__(
        self,
        mutants: Sequence[Mutant],
        folder: Path,
        limits: Limits,
        prepare: Callable[[Mutant | None], None],
    ) -> None:
        self.mutants = mutants
        self.limits = limits
        self.prepare = prepare
        self.tests: dict[str, pytest.Item] = {}
        self.old_tests: set[str] = set()  # the functions that are older than the conditions
        self.stored_killers: dict[str, str] = {}  # by mutant; each is tried first
        self.has_changed_tests = False  # then what is known about the selected ones is void

        self.coverage = Journal(folder / "coverage.jsonl")
        self.seconds: dict[str, float] = {}  # of each test
        self.reaching: dict[int, set[str]] = defaultdict(set)  # the tests for each outcome
        for entry in self.coverage.entries:
            self._note_coverage(Run(**entry))

        self.trials = Journal(folder / "trials.jsonl")
        self.tried: dict[str, dict[str, str]] = defaultdict(dict)  # mutant, test: status
        for entry in self.trials.entries:
            self.tried[entry["mutant"]][entry["test"]] = entry["status"]

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            raise session.Interrupted("errors during the collection")
        self.tests = {test.nodeid: test for test in session.items}
        if self.has_changed_tests:
            for known in (self.seconds, *self.tried.values()):
                for test in known.keys() & self.tests.keys():
                    del known[test]
        self.prepare(None)
        gc.freeze()  # so that the forks share these pages
        self._measure_coverage()
        for mutant in self.mutants:
            while self._has_time() and (tests := self._choose_tests(mutant)):
                self._try(mutant, tests)
        return True

    def _has_time(self) -> bool:
        return measure_cpu_time() < self.limits.total

    def _measure_coverage(self) -> None:
        while self._has_time() and (new := [x for x in self.tests if x not in self.seconds]):
            # A fork for each file, since its CPU time counts only when it has ended.
            path = self.tests[new[0]].path
            tests = [self.tests[x] for x in new if self.tests[x].path == path]
            for run in run_in_fork(tests, COVERAGE_SECONDS):
                self.coverage.add(asdict(run))
                self._note_coverage(run)

    def _note_coverage(self, run: Run) -> None:
        self.seconds[run.test] = run.seconds
        for key in run.reached if run.status == "passed" else ():
            self.reaching[key].add(run.test)

    def _choose_tests(self, mutant: Mutant) -> list[str]:
        """The tests to try next: the cheapest that fit into the rest of the mutant's time."""
        if self.find_state(mutant) != "undecided":
            return []
        tried = self.tried[mutant.name]
        killers = {
            test
            for other in self.mutants
            if other.file == mutant.file
            for test, status in self.tried[other.name].items()
            if status == "failed"
        }
        topics = [Path(mutant.file).stem, Path(mutant.file).parent.name]

        def estimate_cost(test: str) -> tuple[float, str]:
            if test == self.stored_killers.get(mutant.name):
                return 0.0, test
            is_near = test in killers or any(topic in Path(test).name for topic in topics)
            is_new = self.tests[test].originalname not in self.old_tests
            return (self.seconds[test] + OVERHEAD) / PROMISING ** (is_near + is_new), test

        left = self.limits.mutant - sum(self.seconds[test] for test in tried.keys() & self.tests)
        untried = (self.reaching[mutant.key] & self.tests.keys()) - tried.keys()
        chosen = []
        for test in sorted(untried, key=estimate_cost):
            if left <= 0:
                break
            chosen.append(test)
            left -= self.seconds[test]
        return chosen

    def _try(self, mutant: Mutant, tests: list[str]) -> None:
        def switch_on() -> None:
            FLIPS[mutant.key] = True
            self.prepare(mutant)

        limit = START_SECONDS + SLOWDOWN * max(self.seconds[test] for test in tests)
        for run in list(run_in_fork([self.tests[test] for test in tests], limit, switch_on)):
            if run.status in ("failed", "stopped") and not self._passes_alone(run.test, limit):
                run.status = "unreliable"
            self._note_trial(mutant.name, run)

    def _passes_alone(self, test: str, limit: float) -> bool:
        """Does a test pass in a fork without a mutant? Otherwise its failure shows nothing."""
        if test not in self.tried[""]:
            [run] = run_in_fork([self.tests[test]], limit)
            self._note_trial("", run)
        return self.tried[""][test] == "passed"

    def _note_trial(self, mutant: str, run: Run) -> None:
        self.tried[mutant][run.test] = run.status
        self.trials.add({"mutant": mutant, "test": run.test, "status": run.status})

    def find_state(self, mutant: Mutant) -> str:
        """What is known about a mutant: one of `STATES`."""
        tried = self.tried[mutant.name]
        if "failed" in tried.values():
            return "killed"
        if "stopped" in tried.values():
            return "stopped"
        if not self.reaching[mutant.key]:
            return "unreached"
        return "undecided" if self.reaching[mutant.key] - tried.keys() else "survived"

    def find_killers(self) -> dict[str, str]:
        """For each mutant that is caught, the test that catches it."""
        return {
            mutant.name: test
            for mutant in self.mutants
            for test, status in self.tried[mutant.name].items()
            if status in ("failed", "stopped")
        }

    def report(self, find_part: Callable[[str], str]) -> list[str]:
        """A line for each mutant that is not caught, and a table of the numbers by part."""
        lines = []
        counts: dict[str, Counter[str]] = defaultdict(Counter)
        for mutant in self.mutants:
            state = self.find_state(mutant)
            counts[find_part(mutant.file)][state] += 1
            if state not in CAUGHT:
                lines.append(f"{state:10}{mutant.file}:{mutant.line} {mutant.change}")
        rows = [*sorted(counts.items()), ("all", sum(counts.values(), Counter()))]
        lines.append(" " * 12 + "".join(f"{state:>11}" for state in STATES))
        lines += [f"{part:12}" + "".join(f"{row[x]:11}" for x in STATES) for part, row in rows]
        return lines + [f"{state}: {meaning}" for state, meaning in STATES.items()]
