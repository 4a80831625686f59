"""Which property is reported does not depend on guessed capacities, or on what a bound leaves
open.
"""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.sizing import widening

LAMP = """protocol lamp
var lit: bool = false
fair action Light
    require not lit
    lit := true
terminal: true
instance i:
"""
IDLE = """protocol idle
var armed: bool = false
var noise: int = 0
fair action Arm
    armed := true
action Hum
    noise += 1
liveness Armed: eventually armed
{more}
instance i:
    bound noise < 2
"""


@pytest.mark.parametrize("engine", ["native", "python"])
@pytest.mark.parametrize(
    ("more", "name"),
    [("refines lamp\n    lit = false", "lamp"), ("impossible scenario hums\n    Hum", "hums")],
)
def test_liveness_that_a_bound_leaves_open_hides_no_violation(
    tmp_path: Path, engine: str, more: str, name: str
) -> None:
    (tmp_path / "lamp.spec").write_text(LAMP)
    (tmp_path / "idle.spec").write_text(IDLE.format(more=more))
    result = spectrace.check(tmp_path / "idle.spec", engine=engine)
    assert (result.verdict, result.property) == ("violated", name)


COUNTER = """protocol counter
var n: int = 0
action Count
    require n < 50
    n += 1
invariant Low: n < 50
refines lamp
    lit = n == 1
instance i:
"""


@pytest.mark.slow(drafts=True)
def test_the_trial_search_decides_no_refinement(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(widening, "TRIAL", spectrace.Limits(max_states=20, max_memory=1 << 28))
    (tmp_path / "lamp.spec").write_text(LAMP)
    (tmp_path / "counter.spec").write_text(COUNTER)
    assert [spectrace.check(tmp_path / "counter.spec").property for _ in range(2)] == ["Low", "Low"]
    assert spectrace.check(tmp_path / "counter.spec", max_states=10).property == "lamp"
