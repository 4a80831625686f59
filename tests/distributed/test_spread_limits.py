"""A distributed search that meets a limit or a violation ends there, and says why."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from engines.test_search import lattice
from test_spread import spread

from spectrace.core.checking.cases import Case
from spectrace.core.engines.native.searching.external import LimitReached
from spectrace.core.engines.results import Result, Verdict
from spectrace.distributed.calls import CallFailure
from spectrace.distributed.exploration import DistributedExploration
from spectrace.distributed.search import DistributedSearch
from spectrace.distributed.testing import _describe_call_failure
from spectrace.distributed.tla.share import TlaShare


@pytest.fixture(autouse=True)
def few_narrow_levels(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.engines.native.searching.search.PARALLEL_LEVEL", 6)


@pytest.mark.parametrize(
    ("limits", "cause"), [({"max_depth": 2}, "depth"), ({"max_states": 5}, "states")]
)
def test_a_limit(limits: dict[str, Any], cause: str, tmp_path: Path) -> None:
    with lattice() as kernel:
        search, outcome = spread(kernel(), tmp_path, 1, **limits)
        search.close()
    assert (outcome.stopped_by, outcome.exhausted) == (cause, False)


def test_a_violation(tmp_path: Path) -> None:
    with lattice() as kernel:
        search, outcome = spread(kernel(stop=1), tmp_path, 1)
        search.close()
    assert (outcome.stopped_by, outcome.depth) == ("event", 4)


def test_no_phase_begins_after_the_time_limit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    run_level = DistributedSearch._run_level

    def run_late(search: DistributedSearch) -> Any:
        search._end = 0.0
        with monkeypatch.context() as patch:
            patch.setattr(search.shares, "all", lambda *_, **__: pytest.fail("a share was called"))
            return run_level(search)

    monkeypatch.setattr(DistributedSearch, "_run_level", run_late)
    with lattice() as kernel:
        search, outcome = spread(kernel(), tmp_path, 1)
        search.close()
    assert (outcome.stopped_by, outcome.exhausted) == ("time", False)


def test_a_share_of_a_tla_model_ends_at_its_time_limit() -> None:
    TlaShare._check_time(SimpleNamespace(_end=float("inf")))
    with pytest.raises(LimitReached):
        TlaShare._check_time(SimpleNamespace(_end=float("-inf")))


@pytest.mark.parametrize(
    ("late", "status", "found"), [(True, "unknown", "unknown"), (False, "FAIL", "")]
)
def test_a_remote_test_without_an_answer(late: bool, status: str, found: str) -> None:
    case = _describe_call_failure(Case("lock", "two"), CallFailure(1.0, late, "no answer"))
    assert (case.status, case.found) == (status, found)


def test_liveness_does_not_hold_of_states_on_several_machines(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(
        DistributedExploration.__base__, "_build_result", lambda *_: Result(Verdict.HOLDS)
    )
    monkeypatch.setattr(DistributedExploration, "in_memory", False)
    monkeypatch.setattr(DistributedExploration, "_graph_property", "Ends", raising=False)
    result = object.__new__(DistributedExploration)._build_result(None)
    assert result.verdict == "unknown" and "Ends needs all states on one machine" in result.message
