"""Assigns the cases of tests to the tiers that README.md describes. It is also a plugin."""

from __future__ import annotations

import os
import re
import tomllib
from collections.abc import Callable, Generator
from pathlib import Path

import pytest

SEEDS_PER_CASE = 50
# The long cases add this to their seeds. The weekly workflow sets another one each time.
OFFSET = 1000 * int(os.environ.get("SPECTRACE_SEED") or 0)
HAS_OTHER_CASES = "SPECTRACE_TLA_SEEDS" in os.environ  # its seeds are the ids of cases
TESTS = Path(__file__).parents[1]
# table → test function → the ids of its cases
COSTLY = tomllib.loads((TESTS / "costly.toml").read_text(encoding="utf-8"))
FILE_MARKERS = pytest.StashKey[list[pytest.Mark]]()


def long(*values: object) -> object:
    """A case that is too long for CI."""
    return pytest.param(*values, marks=pytest.mark.long)


def chunks(count: int, always: int = 1) -> list[object]:
    """The cases `range(count)` of a seeded test; all but the first `always` are long.

    The long ones move by OFFSET. So both ends of a range of seeds must depend on the case.
    """
    return [*range(always), *map(long, range(OFFSET + always, OFFSET + count))]


def deal_seeds(seeds: range, count: int) -> list[object]:
    """Deals the seeds to so many cases in turn; all but the first are long."""
    moved = range(OFFSET + seeds.start, OFFSET + seeds.stop)
    hands = [seeds[::count], *(moved[i::count] for i in range(1, count))]
    assert all(hands), "a case would have no seed"
    return [
        pytest.param(hand, id=str(i), marks=[pytest.mark.long] if i else [])
        for i, hand in enumerate(hands)
    ]


def split_seeds(count: int, size: int, in_ci: int) -> list[object]:
    """Long cases of `size` seeds each, and a shorter one for CI."""
    starts = range(OFFSET, OFFSET + count * size, size)
    return [range(in_ci), *(long(range(first, first + size)) for first in starts)]


def for_seeds(in_ci: range, end: int) -> Callable:
    """Runs `test(seed, folder)` for these seeds, and in long cases for those up to `end`."""
    end += OFFSET
    starts = range(OFFSET + in_ci.stop, end, SEEDS_PER_CASE)
    further = [long(range(first, min(end, first + SEEDS_PER_CASE))) for first in starts]

    def decorate(test: Callable[[int, Path], None]) -> Callable:
        @pytest.mark.parametrize("seeds", [in_ci, *further], ids=str)
        def test_each(seeds: range, tmp_path: Path) -> None:
            for seed in seeds:
                print("seed", seed)  # is shown after a failure
                (tmp_path / str(seed)).mkdir()
                test(seed, tmp_path / str(seed))

        return test_each

    return decorate


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem() -> Generator:
    """This sees all cases of a function, so a case keeps its tier when it is named alone."""
    cases = yield
    if isinstance(cases, list) and cases and isinstance(cases[0], pytest.Function):
        assign_tiers(cases)
    return cases


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Generator:
    """Fails for a file that guards a verdict and has no default case."""
    report = yield
    if isinstance(collector, pytest.Module):
        cases = [x for x in report.result if isinstance(x, pytest.Function)]
        markers = [{marker.name for marker in case.iter_markers()} for case in cases]
        if any("verdict" in x for x in markers) and all(x & {"slow", "long"} for x in markers):
            report.outcome = "failed"
            report.longrepr = "it guards a verdict, so give it a case in `default` of costly.toml"
    return report


def _move_slow_marker(cases: list[pytest.Function]) -> None:
    """Moves that of the file to each case, where `_make_default` can remove it."""
    file = cases[0].getparent(pytest.Module)
    markers = file.stash.setdefault(FILE_MARKERS, [x for x in file.own_markers if x.name == "slow"])
    file.own_markers = [x for x in file.own_markers if x.name != "slow"]
    for case in cases:
        case.own_markers += markers


def _make_default(case: pytest.Function) -> None:
    case.own_markers = [x for x in case.own_markers if x.name != "slow"]


def _make_long(case: pytest.Function) -> None:
    """A case that runs drafts as a slow test still does."""
    slow = case.get_closest_marker("slow")
    case.add_marker(pytest.mark.long(**slow.kwargs) if slow else pytest.mark.long)


def _find_listed(cases: list[pytest.Function], tier: str) -> list[pytest.Function]:
    """Fails for an id that the function lacks, since a renamed case would return to CI unseen."""
    function = cases[0].nodeid.removeprefix("tests/").partition("[")[0]
    by_id = {case.nodeid.partition("[")[2][:-1]: case for case in cases}
    listed = COSTLY[tier].get(function, ())
    if (missing := [x for x in listed if x not in by_id]) and not HAS_OTHER_CASES:
        pytest.fail(f"costly.toml lists {missing}, which {function} lacks", pytrace=False)
    found = [by_id[x] for x in listed if x in by_id]
    for case in filter(is_named_by_position, found):
        pytest.fail(f"costly.toml lists {case.name} by position; give it `ids`", pytrace=False)
    return found


def is_named_by_position(case: pytest.Function) -> bool:
    """Pytest calls a list `sizes3` by its position, which a new case would change."""
    call = getattr(case, "callspec", None)
    return bool(call) and any(re.search(rf"\b{name}\d", call.id) for name in call.params)


def assign_tiers(cases: list[pytest.Function]) -> None:
    test = cases[0].originalname
    _move_slow_marker(cases)
    if marker := cases[0].get_closest_marker("mostly_slow"):
        quick = [case for case in cases if not case.get_closest_marker("slow")]
        for i, case in enumerate(quick):
            if i % marker.kwargs["every"]:
                case.add_marker(pytest.mark.slow(drafts=True))  # see engines/conftest.py
    for case in _find_listed(cases, "slow"):
        case.add_marker(pytest.mark.slow(drafts=True))
    for case in _find_listed(cases, "default"):
        _make_default(case)
    for case in _find_listed(cases, "long"):
        if case.get_closest_marker("verdict"):
            pytest.fail(f"{case.name} guards a verdict, so it must not leave CI", pytrace=False)
        _make_long(case)
    for case in _find_listed(cases, "further"):
        _make_long(case)
    markers = [case.get_closest_marker("long") for case in cases]
    if all(markers) and cases[0].get_closest_marker("verdict"):
        pytest.fail(f"CI runs no case of {test}, which guards a verdict", pytrace=False)
    if all(markers) and "reason" not in markers[0].kwargs:
        pytest.fail(f"CI runs no case of {test}, and its marker gives no reason", pytrace=False)
