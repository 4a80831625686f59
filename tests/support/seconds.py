"""Stores the seconds of each case in seconds.json, and deals cases to jobs by them. A plugin."""

from __future__ import annotations

import json
import os
from collections import Counter, defaultdict
from collections.abc import Iterable
from pathlib import Path

import pytest

FILE = Path(__file__).parents[1] / "seconds.json"
UNKNOWN_SECONDS = 1.0  # for a case that was never measured
_measured: Counter[str] = Counter()


def name_case(nodeid: str) -> str:
    return nodeid.removeprefix("tests/")


def split_case(case: str) -> tuple[str, str]:
    """Returns the function and the id. The id of a test without parameters is empty."""
    function, _, rest = case.partition("[")
    return function, rest[:-1]


def join_case(function: str, name: str) -> str:
    return f"{function}[{name}]" if name else function


def read_seconds() -> dict[str, float]:
    functions = json.loads(FILE.read_text(encoding="utf-8"))
    return {join_case(name, x): functions[name][x] for name in functions for x in functions[name]}


def write_seconds(seconds: dict[str, float]) -> None:
    """Writes one line for each function."""
    functions: defaultdict[str, dict[str, float]] = defaultdict(dict)
    for case in sorted(seconds):
        function, name = split_case(case)
        functions[function][name] = round(seconds[case], 2)
    lines = [f"{json.dumps(name)}: {json.dumps(cases)}" for name, cases in functions.items()]
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")


def deal(groups: Iterable[list[str]], seconds: dict[str, float], count: int) -> list[set[str]]:
    """Gives each group of cases to the job that has the least work so far, the longest first."""

    def weigh(group: list[str]) -> float:
        return sum(seconds.get(case, UNKNOWN_SECONDS) for case in group)

    jobs: list[set[str]] = [set() for _ in range(count)]
    loads = [0.0] * count
    for group in sorted(groups, key=weigh, reverse=True):
        number = loads.index(min(loads))
        jobs[number].update(group)
        loads[number] += weigh(group)
    return jobs


@pytest.hookimpl(trylast=True)  # after `-m` has selected
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    if not (share := os.environ.get("SPECTRACE_SHARE")):
        return
    number, count = map(int, share.split("/"))
    groups = defaultdict(list)
    for item in items:  # the cases of a file share cached results; each long one has its own seeds
        key = item.nodeid if item.get_closest_marker("long") else item.path
        groups[key].append(name_case(item.nodeid))
    own = deal(groups.values(), read_seconds(), count)[number - 1]
    items[:] = [item for item in items if name_case(item.nodeid) in own]


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    _measured[name_case(report.nodeid)] += report.duration


def pytest_sessionfinish(session: pytest.Session) -> None:
    is_worker = hasattr(session.config, "workerinput")
    if session.config.getoption("--store-seconds") and not is_worker:
        write_seconds(read_seconds() | dict(_measured))
