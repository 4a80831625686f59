"""`TLCGet("level")` is no part of a state, yet every formula of a model can read it."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from tla_text import file_name, module_text

import spectrace
from spectrace.core.engines.results import Verdict

DEFINITIONS = {
    "Next": [
        "x' = (x + 1) % 3",
        "x' \\in {x, (x + L) % 4}",
        "x' = IF L % 3 = 0 THEN 1 - x ELSE x",
        "x' \\in {0, L' % 3}",
    ],
    "View": ["x", "<<x, L>>", "<<x, L>>", "<<x, L % 2>>", "L"],
    "Bound": ["L < 9", "L + x < 9"],
    "Allowed": ["x' < 9", "x' # L % 4"],
    "Inv": ["x < 9", "x < L", "L < 11", "L = 6 => x # 1"],
    "Prop": ["[][x' <= L]_x", "[][L # 5]_x", "[][L # 5]_<<x, L>>", "<>(L > 4)", "[]<>(x = 0)"],
}
CONFIG = "SPECIFICATION Spec CONSTRAINT Bound ACTION_CONSTRAINT Allowed INVARIANT Inv PROPERTY Prop"


def write_model(folder: Path, definitions: dict[str, str], config: str) -> Path:
    lines = ["VARIABLE x", 'L == TLCGet("level")']
    lines += [f"{name} == {body}" for name, body in definitions.items()]
    lines.append("Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)")
    module = module_text("\n".join(lines))
    path = folder / file_name(module)
    path.write_text(module, encoding="utf-8")
    path.with_suffix(".cfg").write_text(config, encoding="utf-8")
    return path


@pytest.mark.verdict
def test_the_audit_follows_a_state_at_each_of_its_levels(tmp_path: Path) -> None:
    definitions = {"Next": "x' = 1 - x", "Bound": "L <= 7", "View": "<<L, x>>"}
    path = write_model(tmp_path, definitions, "SPECIFICATION Spec CONSTRAINT Bound VIEW View")
    result = spectrace.check(path, engine="compiled")
    assert (result.verdict, result.distinct_states) == (Verdict.HOLDS, 7)
    assert result.audit.complete
    assert result.audit.states == 7


def test_a_lasso_may_take_steps_that_change_only_the_level(tmp_path: Path) -> None:
    definitions = {"Next": "L < 5 /\\ x' = L \\div 3", "View": "<<x, L>>", "Prop": "[]<>(x = 0)"}
    config = "SPECIFICATION Spec VIEW View PROPERTY Prop CHECK_DEADLOCK FALSE"
    result = spectrace.check(write_model(tmp_path, definitions, config), engine="python")
    assert result.verdict is Verdict.VIOLATED


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(16))
def test_the_engines_agree_wherever_the_level_is_read(tmp_path: Path, seed: int) -> None:
    random = Random(seed)
    definitions = {name: random.choice(bodies) for name, bodies in DEFINITIONS.items()}
    path = write_model(tmp_path, definitions, CONFIG + " VIEW View" * (seed % 4 > 0))
    expected = spectrace.check(path, engine="python")
    found = spectrace.check(path, engine="compiled")
    assert found.verdict is expected.verdict
    if found.verdict is Verdict.HOLDS:
        assert found.distinct_states == expected.distinct_states
    spectrace.simulate(path, traces=5, depth=12, seed=seed)
