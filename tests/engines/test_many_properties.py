"""Specs with more properties than the kernels have bits."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

import spectrace
from spectrace import Result

MANY = 70
GRID = """protocol grid
var x: 0..9 = 0
var y: 0..9 = 0
action Right
    require x < 8
    x += 1
action Down
    require y < 8
    y += 1
terminal: true
"""
TRUE_INVARIANTS = [f"invariant Within{i}: x > 0 implies x + y < {i + 17}" for i in range(MANY)]
TRUE_STEPS = [f"step Short{i}: x' + y' <= x + y + {i + 1}" for i in range(MANY)]
CELLS = [f"reachable Cell{i}: x == {i // 9} and y == {i % 9}" for i in range(MANY)]


def write(folder: Path, *properties: str, instance: str = "") -> Path:
    path = folder / "grid.spec"
    path.write_text(GRID + "\n".join(properties) + f"\ninstance i:\n    {instance}\n")
    return path


def summary(result: Result) -> tuple[object, ...]:
    length = None if result.trace is None else len(result.trace)
    return (
        result.verdict,
        result.property,
        result.message,
        length,
        result.distinct_states,
        result.witnesses,
    )


# At depth 3 both are false, in different states; the one that is declared first must be reported.
FAILURES = {
    "invariant": (["invariant A: x < 3", "invariant B: y < 3"], "A"),
    "mirrored invariant": (["invariant A: y < 3", "invariant B: x < 3"], "A"),
    "step": (["step A: x' < 3", "step B: y' < 3"], "A"),
    "mirrored step": (["step A: y' < 3", "step B: x' < 3"], "A"),
    "fault": (["invariant A: 6 // (3 - x) > 0"], None),
    "unreachable": (["reachable A: x == 9"], "A"),
}
QUICK = ("mirrored invariant", "mirrored step")


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(
    "failure",
    [name if name in QUICK else pytest.param(name, marks=pytest.mark.slow) for name in FAILURES],
)
def test_a_late_property_fails_as_in_the_reference_engine(tmp_path: Path, failure: str) -> None:
    late, name = FAILURES[failure]
    early = {"step": TRUE_STEPS, "reachable": CELLS}.get(late[0].split()[0], TRUE_INVARIANTS)
    path = write(tmp_path, *early, *late)
    result = spectrace.check(path)
    assert result.property == name
    assert summary(result) == summary(spectrace.check(path, engine="python"))
    if failure != "unreachable":
        walked = spectrace.simulate(path, traces=50, seed=1).result
        assert walked.verdict == result.verdict
        assert walked.property in ({"A", "B"} if name else {None})


@pytest.mark.slow(drafts=True)
def test_all_hold_and_have_their_witnesses(tmp_path: Path) -> None:
    path = write(
        tmp_path, *TRUE_INVARIANTS, "invariant Empty: x > 8 implies y > 8", *TRUE_STEPS, *CELLS
    )
    depths = {f"Cell{i}": i // 9 + i % 9 for i in range(MANY)}
    result = spectrace.check(path, witnesses=["Cell69"])
    assert (result.verdict, result.witnesses) == ("holds", depths)
    assert result.witness_traces["Cell69"].states[-1] == {"x": 7, "y": 6}
    assert [w.split()[1] for w in result.warnings if "vacuously" in w] == ["Empty"]
    assert spectrace.simulate(path, traces=5000, depth=16, seed=1).result.witnesses == depths


@pytest.mark.slow
@pytest.mark.parametrize("how", ["threads", "reduce", "view", "resume", "every", "crosscheck"])
def test_other_kinds_of_search(tmp_path: Path, how: str) -> None:
    late = ["invariant A: x + y < 15 or x < y", "invariant B: x + y < 15 or y < x"]
    path = write(
        tmp_path, *TRUE_INVARIANTS, *CELLS, *late, instance="view x, y" if how == "view" else ""
    )
    options = {"threads": {"threads": 2}, "view": {}, "resume": {"resume": tmp_path / "saved"}}.get(
        how, {how: True}
    )
    if how == "resume":
        assert spectrace.check(path, save=tmp_path / "saved", max_depth=6).verdict == "unknown"
    result = spectrace.check(path, **options)
    assert (result.property, len(result.trace), len(result.witnesses)) == ("A", 15, MANY)
    assert [other.property for other in result.others] == (["B"] if how == "every" else [])
    assert result.exit == 12


@pytest.mark.slow
def test_the_commands(tmp_path: Path) -> None:
    path = write(
        tmp_path,
        *(f"invariant Low{i}: y < {i + 10}" for i in range(MANY)),
        "invariant Edge: x < 9",
        instance="expect holds",
    )
    for command in ("check", "test", "weaken"):
        done = subprocess.run(
            [sys.executable, "-m", "spectrace", command, str(path), "--json"],
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
    assert '["Edge"]' in json.dumps(json.loads(done.stdout))


@pytest.mark.slow
def test_more_than_a_thousand_invariants(tmp_path: Path) -> None:
    invariants = [f"invariant P{i}: x + y < {2 if i == 999 else i + 20}" for i in range(1005)]
    path = write(tmp_path, *invariants, "reachable Far: x == 8")
    assert [spectrace.check(path, engine=engine).property for engine in ("native", "python")] == [
        "P999",
        "P999",
    ]
