"""A report counts only what was not evaluated as a gap, and never calls that checked."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace

pytestmark = pytest.mark.verdict
DIAL = "protocol dial\nvar n: 0..3 = 0\nfair action Turn\n    n := 1 - n\n"


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("invariant Low: n < 2\nreachable Top: n == 3\n", 0),
        ("recoverable Top: n == 0\n", 20),
    ],
    ids=["a goal that was not reached", "nothing that walks can check"],
)
def test_what_walks_leave_open(text: str, code: int) -> None:
    result = spectrace.simulate(DIAL + text, traces=1, depth=3, seed=0, deadlock=False)
    assert result.exit == code and "Top" in [entry.subject for entry in result.not_checked]


def test_a_property_without_a_fair_behaviour_is_not_among_the_checked(tmp_path: Path) -> None:
    (module := tmp_path / "Up.tla").write_text(
        "---- MODULE Up ----\nEXTENDS Naturals\nVARIABLE n\nNext == n' = n + 1\nLow == n < 3\n"
        "Spec == n = 0 /\\ [][Next]_n /\\ WF_n(Next)\nSmall == n < 9\nKept == <>[]Low\n===="
    )
    config = "SPECIFICATION Spec INVARIANT Small PROPERTY Kept CONSTRAINT Low"
    module.with_suffix(".cfg").write_text(config)
    result = spectrace.check(module, engine="python")
    (checked,) = (line for line in result.lines() if line.strip().startswith("checked:"))
    assert result.exit == 20 and "Small" in checked and "Kept" not in checked
