r"""A logged value for a `choose` or an `\E` is compared, or is listed as not checked."""

import json
from pathlib import Path
from random import Random

import pytest

import spectrace

SPEC = """protocol choices
sort Key
var x: map Key -> 0..3 = {k: 0 for k in Key}
action Step(key: Key, draws: bool)
    if draws
        choose v in 0..1
        x[key] := v
"""
MODULE = r"""---- MODULE M ----
EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\ y = 0
Write(v) == x' = v /\ y' = y
Read == {read}
Either(w) == Write(w) \/ Read
Next == {relation}
====
"""
READS = [
    r"\E v \in {x} : y' = v /\ x' = x",
    r"x' = x /\ \E v \in 0..3 : v = x /\ y' = v",
    r"UNCHANGED <<x, y>> /\ \E <<u, v>> \in {<<0, x>>} : x' = u + v",
    r"IF x < 9 THEN \E v \in {x} : y' = v /\ x' = x ELSE UNCHANGED <<x, y>>",
]
RELATIONS = [
    r"\E v \in 0..3 : Write(v) \/ Read",
    r"\E v \in Nat : x < 9 /\ (Read \/ Write(v))",
    r"\E v \in 0..3 : Either(v)",
    r"Read \/ \E v \in 0..3 : Write(v)",
]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def validate(spec, lines, binding=None, **options):
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate(spec, "log", binding, **options)


def write_module(read, relation):
    Path("M.tla").write_text(MODULE.format(read=read, relation=relation))
    Path("M.cfg").write_text("INIT Init NEXT Next")
    return "M.tla"


def list_arguments(result):
    return [entry.subject for entry in result.not_checked if entry.kind == "argument"]


@pytest.mark.parametrize("per", [None, "Key"])
@pytest.mark.parametrize("draws", [False, True])
def test_a_choice_that_no_step_makes_is_listed(draws, per):
    Path("s.spec").write_text(SPEC)
    binding = 'sizes.Key = ["a"]\nevent = [{ do = "Step(key = k, draws = d, v = v)" }]'
    Path("b.toml").write_text(binding)
    lines = [{"k": "a", "d": False, "v": 3}, {"k": "a", "d": draws, "v": 1}]
    result = validate("s.spec", lines, "b.toml", per=per)
    assert result.verdict == "accept"
    assert list_arguments(result) == ["Step.v"]
    assert f"in {2 - draws} event" in result.not_checked[0].reason


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("read", range(len(READS)))
@pytest.mark.parametrize("relation", range(len(RELATIONS)))
def test_a_name_for_another_action_does_not_hide_a_choice(read, relation):
    rng = Random(f"{read} {relation}")
    module = write_module(READS[read], RELATIONS[relation])
    lines = [{"ev": ev, "v": v} for v in rng.choices(range(4), k=4) for ev in ("Write", "Read")]
    result = validate(module, lines)
    assert result.verdict == "accept" and "Read.v" not in list_arguments(result)
    wrong = rng.randrange(1, len(lines), 2)
    lines[wrong]["v"] ^= rng.randint(1, 3)
    assert validate(module, lines).place == f"log:{wrong + 1}"


@pytest.mark.parametrize("relation", RELATIONS[:3])
def test_a_name_that_only_another_action_uses_is_listed(relation):
    module = write_module(r"y' = x /\ x' = x", relation)
    assert list_arguments(validate(module, [{"ev": "Read", "v": 2}])) == ["Read.v"]
