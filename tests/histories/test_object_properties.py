"""The properties of a user's object must hold along some linearization."""

import json
import random
from itertools import permutations
from pathlib import Path

import pytest
from support.tiers import for_seeds

import spectrace

pytestmark = pytest.mark.verdict
TANK = """protocol tank
var level: int = 0
ghost reads: int = 0
action Fill(amount: 1..9)
    level += amount
action Draw(amount: 1..9)
    level -= amount
action Read(result: -99..99)
    require result == level
    reads += 1
"""
NEVER_DRY = "invariant NeverDry: level >= 0\n"
MODULE = r"""---- MODULE Tank ----
EXTENDS Integers
VARIABLES level, result
Init == level = 0 /\ result = 0
Fill(amount) == level' = level + amount /\ UNCHANGED result
Draw(amount) == level' = level - amount /\ UNCHANGED result
Read == result' = level /\ UNCHANGED level
Next == Read \/ \E amount \in 1..9 : Fill(amount) \/ Draw(amount)
NeverDry == level >= 0
Full == <>(level > 9)
====
"""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def call(name, value, start, end, **more):
    field = "result" if name == "read" else "value"
    return {"client": start, "op": name, field: value, "start": start, "end": end, **more}


def judge(calls, properties=NEVER_DRY, spec="tank.spec", **options):
    Path("tank.spec").write_text(TANK + properties)
    Path("h.ndjson").write_text("".join(json.dumps(x) + "\n" for x in calls))
    return spectrace.linearizable("h.ndjson", object=spec, **options)


OVERDRAWN = [
    call("fill", 2, 0, 1),
    call("draw", 5, 2, 3),
    call("fill", 3, 4, 9),
    call("read", 0, 10, 11),
]
OVERLAPPING = [*OVERDRAWN[:2], call("fill", 3, 1, 9), OVERDRAWN[3]]


@pytest.mark.parametrize("spec", ["tank.spec", "Tank.tla"])
def test_an_invariant(spec):
    Path("Tank.tla").write_text(MODULE)
    Path("Tank.cfg").write_text("INIT Init NEXT Next INVARIANT NeverDry PROPERTY Full")
    result = judge(OVERDRAWN, spec=spec)
    assert result.exit == 14
    assert "without violating NeverDry" in " ".join(str(result).split())
    assert judge(OVERLAPPING, spec=spec).exit == 0


@pytest.mark.parametrize(
    ("properties", "code"),
    [
        ("step Gentle: level' >= level - 4\n", 14),
        ("invariant Unread: reads == 0\n", 14),
        ("invariant Started: level != 0 or reads > 0\n", 14),
        ("invariant Partial: 1 // level < 9\n", 20),
        ("invariant Huge: forall x, y: 0..2000000000. x + y != level - 9\n", 20),
        ("liveness Full: eventually level > 9\nreachable Low: level == 1\n", 0),
    ],
)
def test_other_properties(properties, code):
    result = judge(OVERDRAWN, properties)
    assert result.exit == code
    assert properties.split()[1].rstrip(":") in str(result)


def test_a_refinement():
    Path("up.spec").write_text(
        "protocol up\nvar level: int = 0\naction Up(n: 1..9)\n    level += n\n"
    )
    assert judge(OVERDRAWN, "refines up\n").exit == 14
    assert judge([OVERDRAWN[0], call("read", 2, 5, 6)], "refines up\n").exit == 0


def fits(order):
    level = 0
    for i, x in enumerate(order):
        level += {"fill": 1, "draw": -1}.get(x["op"], 0) * x.get("value", 0)
        if (
            level < 0
            or x.get("result", level) != level
            or any(y["end"] < x["start"] for y in order[i:])
        ):
            return False
    return True


@for_seeds(range(15), 500)
def test_random_histories_against_brute_force(seed, folder):
    rng = random.Random(seed)
    names = ["fill", *rng.choices(["fill", "draw", "draw", "read"], k=4)]
    calls = [
        call(x, rng.randint(1, 2), 4 * i, 4 * i + rng.choice([1, 5, 9]))
        for i, x in enumerate(names)
    ]
    assert judge(calls).exit == (0 if any(map(fits, permutations(calls))) else 14)


@pytest.mark.parametrize(("value", "code"), [(1, 20), (2, 0)])
def test_a_result_with_the_status_304(value, code):
    calls = [call("write", 1, 0, 1), call("write", 2, 2, 3), call("read", 2, 4, 5)]
    unanswered = {"client": 9, "op": "read", "start": 4}
    result = judge([*calls, call("read", value, 6, 7, status=304), unanswered], spec=None)
    assert result.exit == code, str(result)


@pytest.mark.parametrize("spec", ["tank.spec", "Tank.tla"])
def test_a_declared_property_is_left_out_and_named(spec):
    Path("Tank.tla").write_text(MODULE)
    Path("Tank.cfg").write_text("INIT Init NEXT Next INVARIANT NeverDry")
    result = judge(OVERDRAWN, spec=spec, not_checked=["property NeverDry"])
    assert result.exit == 0
    assert "NeverDry" in str(result)
