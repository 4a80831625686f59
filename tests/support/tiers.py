"""Assigns the cases of tests to the tiers that README.md describes. It is also a plugin."""

from __future__ import annotations

from collections.abc import Callable, Generator
from pathlib import Path

import pytest

SEEDS_PER_CASE = 50


def long(*values: object) -> object:
    """A case that is too long for CI."""
    return pytest.param(*values, marks=pytest.mark.long)


def chunks(count: int, always: int = 1) -> list[object]:
    """The cases `range(count)` of a seeded test; all but the first `always` are long."""
    return [*range(always), *map(long, range(always, count))]


def split_seeds(count: int, size: int, in_ci: int) -> list[object]:
    """Long cases of `size` seeds each, and a shorter one for CI."""
    return [range(in_ci), *(long(range(size * i, size * (i + 1))) for i in range(count))]


def for_seeds(in_ci: range, end: int) -> Callable:
    """Runs `test(seed, folder)` for these seeds, and in long cases for those up to `end`."""
    starts = range(in_ci.stop, end, SEEDS_PER_CASE)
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


def _make_long(case: pytest.Function) -> None:
    """A case that runs drafts as a slow test still does."""
    slow = case.get_closest_marker("slow")
    case.add_marker(pytest.mark.long(**slow.kwargs) if slow else pytest.mark.long)


def assign_tiers(cases: list[pytest.Function]) -> None:
    test = cases[0].originalname
    if marker := cases[0].get_closest_marker("mostly_slow"):
        quick = [case for case in cases if not case.get_closest_marker("slow")]
        for i, case in enumerate(quick):
            if i % marker.kwargs["every"]:
                case.add_marker(pytest.mark.slow(drafts=True))  # see engines/conftest.py
    if marker := cases[0].get_closest_marker("long_except"):
        if missing := set(marker.args) - {case.callspec.id for case in cases}:
            pytest.fail(f"{test} has no case {min(missing)}", pytrace=False)
        for case in cases:
            if case.callspec.id not in marker.args:
                _make_long(case)
    if marker := cases[0].get_closest_marker("mostly_long"):
        in_ci = [case for case in cases if not case.get_closest_marker("long")]
        for i, case in enumerate(case for case in in_ci if case.get_closest_marker("slow")):
            if i % marker.kwargs["every"]:
                _make_long(case)
    markers = [case.get_closest_marker("long") for case in cases]
    if all(markers) and "reason" not in markers[0].kwargs:
        pytest.fail(f"CI runs no case of {test}, and its marker gives no reason", pytrace=False)
