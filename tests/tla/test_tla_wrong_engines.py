"""The reference evaluator refuses what an engine has got wrong about a TLA+ model."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import MagicMock

import pytest
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import Disagreement
from spectrace.core.checking.tla.audit import TlaEngine
from spectrace.core.checking.tla.native import NativeModelSearch
from spectrace.core.checking.tla.temporal import TemporalCheck
from spectrace.core.engines.native.kernels.walks import tla_fields
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.run import NotCompilable
from spectrace.core.engines.native.tla.simulator import Simulator
from spectrace.core.tla.replay import Inspector, ReplayError

pytestmark = pytest.mark.verdict
RING = r"""
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Low == x < 2
Settles == <>[](x = 0)
"""


@pytest.fixture(autouse=True)
def patient_liveness(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.checking.tla.early_liveness.LEAST_SECONDS", 1000.0)


def write(folder: Path, config: str) -> Path:
    (folder / "Test.tla").write_text(module_text(RING))
    (folder / "Test.cfg").write_text(f"SPECIFICATION Spec {config}")
    return folder / "Test.tla"


def check(folder: Path, config: str, **options: Any) -> spectrace.Result:
    return spectrace.check(write(folder, config), **options)


@pytest.mark.parametrize(
    ("values", "finding"),
    [
        ([1, 2, 0, 1], "its first state is not initial"),
        ([0, 2, 0], "no action takes its step 1"),
    ],
)
def test_a_lasso_that_is_no_behaviour(
    values: list[int], finding: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    replay = TemporalCheck._replay

    def replay_others(self: TemporalCheck, _: Any, __: Any, chooser: Any) -> Any:
        return replay(self, [(value,) for value in values], 0, chooser)

    monkeypatch.setattr(TemporalCheck, "_replay", replay_others)
    with pytest.raises(Disagreement, match=finding):
        check(tmp_path, "PROPERTY Settles", engine="python")


def test_a_lasso_that_is_not_fair(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    confirm = TemporalCheck._confirm_steps

    def confirm_stuttering(self: TemporalCheck, graph: Any, lasso: Any, *others: Any) -> Any:
        stuttering = replace(lasso, stem=[*lasso.stem, lasso.cycle[0][0]], cycle=[])
        return confirm(self, graph, stuttering, *others)

    monkeypatch.setattr(TemporalCheck, "_confirm_steps", confirm_stuttering)
    with pytest.raises(Disagreement, match="its cycle is not fair"):
        check(tmp_path, "PROPERTY Settles", engine="python")


def test_a_state_that_the_machine_code_cannot_encode(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    encode = TlaEngine.encode

    def encode_nothing(engine: TlaEngine, path: Any) -> Any:
        monkeypatch.setattr(Machine, "encode_row", lambda *_: None)
        return encode(engine, path)

    monkeypatch.setattr(TlaEngine, "encode", encode_nothing)
    monkeypatch.setattr("spectrace.core.checking.auditing.budget.OVERRUN_SECONDS", 1000.0)
    with pytest.raises(spectrace.AuditError, match="the VIEW has no value"):
        check(tmp_path, "", engine="compiled")


def test_a_wrong_lasso_of_the_walks(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: Any) -> None:
        raise ReplayError("no action takes its step 1")

    monkeypatch.setattr(TemporalCheck, "_replay", refuse)
    module = write(tmp_path, "PROPERTY Settles")
    with pytest.raises(Disagreement, match="a lasso is wrong"):
        spectrace.simulate(module, traces=1, depth=9, engine="python")


def test_a_violation_that_cannot_be_replayed_in_time_is_no_pass(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def run_out_of_time(*_: Any) -> None:
        raise TimeLimitExceeded

    monkeypatch.setattr(NativeModelSearch, "_replay", run_out_of_time)
    assert check(tmp_path, "INVARIANT Low", engine="compiled", audit=False).verdict == "unknown"


def test_another_kind_of_failure_may_be_due_to_the_final_statistics() -> None:
    text = module_text(RING + 'Early == TLCGet("generated") < 0')
    evaluator = evaluator_for(text, "SPECIFICATION Spec INVARIANT Early")
    search: Any = SimpleNamespace(
        evaluator=evaluator, inspector=Inspector(evaluator.model, evaluator), end=None
    )
    outcome: Any = SimpleNamespace(kind="invariant", states=[(0,)])
    assert NativeModelSearch._replay(search, outcome, True).kind == "invariant"
    outcome.kind = "deadlock"
    with pytest.raises(NotCompilable):
        NativeModelSearch._replay(search, outcome, True)


def test_a_walk_is_not_repeated_if_an_earlier_one_now_fails() -> None:
    simulator = MagicMock(walkers=[None], _first=[SimpleNamespace(walk=0)], _latest=[None])
    simulator._repeated = {}
    simulator._repeater.walk = 0
    simulator._resume.side_effect = [tla_fields.WRONG]
    with pytest.raises(ReplayError, match="the walks before it cannot be repeated"):
        Simulator.repeat(simulator, 1)
