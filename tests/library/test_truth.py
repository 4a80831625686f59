"""A result is true if it is a pass, so that a plain `assert` on it can fail."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace

pytestmark = pytest.mark.verdict

SPEC = """protocol dial
var x: 0..2 = 0
action Turn
    x := (x + 1) % 3
invariant Small: x <= {most}
instance one:
"""
MODULE = """---- MODULE Dial ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Small == x <= {most}
====
"""
CALLS = {
    "check": lambda: spectrace.check("dial.spec", engine="python"),
    "tlc": lambda: spectrace.tlc(["-continue", "Dial"]),
    "simulate": lambda: spectrace.simulate("dial.spec", traces=1, engine="python"),
    "prove": lambda: spectrace.prove("dial.spec"),
    "test": lambda: spectrace.test("dial.spec"),
    "validate": lambda: spectrace.validate("dial.spec", "log.ndjson", binding="turns.toml"),
}


@pytest.mark.parametrize("most", [1, 2])
@pytest.mark.parametrize("name", CALLS)
def test_only_a_pass_is_true(name: str, most: int, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("dial.spec").write_text(SPEC.format(most=most))
    Path("Dial.tla").write_text(MODULE.format(most=most))
    Path("Dial.cfg").write_text("INIT Init NEXT Next INVARIANT Small")
    Path("log.ndjson").write_text('{"ev": "Turn"}\n' * 2)
    Path("turns.toml").write_text('event = [{ do = "Turn" }]')
    assert bool(CALLS[name]()) == (most == 2)


def test_a_check_without_a_verdict_is_false() -> None:
    result = spectrace.check(SPEC.format(most=2), engine="python", max_states=1)
    assert result.exit == 20 and not result
