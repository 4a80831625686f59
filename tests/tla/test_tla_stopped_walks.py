"""Walks and scenarios of a TLA+ model say what has ended them, and what they have only sampled."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.base.exits import StopCause
from spectrace.core.checking.tla.early_liveness import PartialCheck
from spectrace.core.checking.tla.model import TlaModel

RING = r"""
VARIABLE x
Init == x = 0
Nowhere == x \in {}
Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Returns == []<>(x = 0)
"""
LIVE = "SPECIFICATION Spec PROPERTY Returns"


@pytest.fixture(autouse=True)
def patient_liveness(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.checking.tla.early_liveness.LEAST_SECONDS", 1000.0)


def write(folder: Path, config: str) -> Path:
    (folder / "Test.cfg").write_text(config)
    (folder / "Test.tla").write_text(module_text(RING))
    return folder / "Test.tla"


def test_liveness_is_listed_as_checked_on_a_sample(tmp_path: Path) -> None:
    result = spectrace.simulate(write(tmp_path, LIVE), traces=2, depth=5, engine="python")
    assert "checked only on some of the walks" in [entry.reason for entry in result.not_checked]


def test_an_interrupt_of_the_last_check_for_a_lasso(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt(*_: Any) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(PartialCheck, "search_walks", interrupt)
    simulation = spectrace.simulate(write(tmp_path, LIVE), traces=2, depth=5, engine="python")
    assert simulation.result.stopped_by == "interrupt"


def test_a_scenario_without_an_initial_state_is_unknown(tmp_path: Path) -> None:
    result = spectrace.scenario(write(tmp_path, "INIT Nowhere NEXT Next"), ["Next"])
    assert "there is no initial state" in str(result)


@pytest.mark.slow
def test_a_swarm_that_finds_nothing(tmp_path: Path) -> None:
    module = write(tmp_path, "SPECIFICATION Spec")
    simulation = spectrace.simulate(module, traces=2, depth=5, swarm=True, threads=1)
    assert simulation.verdict == "nothing_found"


@pytest.mark.parametrize(("traces", "cause"), [(None, None), (9, "time")])
def test_the_time_limit_is_the_planned_end_of_walks_without_a_number(
    traces: int | None, cause: str | None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    walk = TlaModel.walk_with_reference

    def walk_until_late(model: TlaModel, options: Any, end: float | None) -> Any:
        conclusion, walks = walk(model, replace(options, traces=1), end)
        conclusion.result.stopped_by = StopCause.TIME
        return conclusion, walks

    monkeypatch.setattr(TlaModel, "walk_with_reference", walk_until_late)
    module = write(tmp_path, "SPECIFICATION Spec")
    monkeypatch.setattr("spectrace.core.checking.simulation.PLAIN_TRACES", None)
    simulation = spectrace.simulate(module, traces=traces, time_limit=600, engine="python")
    assert simulation.result.stopped_by == cause
