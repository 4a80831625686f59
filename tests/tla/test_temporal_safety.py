"""Safety properties that are written as temporal formulas, which a pass over the graph decides."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

import spectrace
from spectrace.core.checking.tla import temporal
from spectrace.core.engines.native.liveness.formula_search import FormulaSearch
from spectrace.core.engines.native.tla import safety
from spectrace.core.engines.native.tla.safety import SafetyGraph

pytestmark = pytest.mark.verdict

MODULE = r"""---- MODULE M ----
EXTENDS Integers, TLC
VARIABLES f, t
vars == <<f, t>>
Init == f = [k \in 1..2 |-> 0] /\ t \in {0, 1}
Up(k) == f[k] < 3 /\ f' = [f EXCEPT ![k] = @ + 1] /\ UNCHANGED t
Tick == t' = (t + 1) % 3 /\ UNCHANGED f
Next == Tick \/ (\E k \in 1..2 : Up(k)) \/ (STEP)
RECURSIVE Sum(_)
Sum(k) == IF k = 0 THEN 0 ELSE f[k] + Sum(k - 1)
Each(P(_)) == \A k \in 1..2 : P(k)
Small == f[1] + f[2] < 5
Shown == f
Spec == Init /\ [][Next]_vars /\ (FAIRNESS)
Claim == CLAIM
====
"""
DROP = r"f[1] = 3 /\ t = 2 /\ f' = [f EXCEPT ![1] = 1] /\ t' = 0"


def check(folder: Path, claim: str, step="FALSE", fairness="WF_t(Tick)", config="", **options):
    text = MODULE.replace("STEP", step).replace("FAIRNESS", fairness).replace("CLAIM", claim)
    (folder / "M.tla").write_text(text)
    (folder / "M.cfg").write_text(f"SPECIFICATION Spec\nPROPERTY Claim\n{config}\n")
    return spectrace.check(folder / "M.tla", **{"engine": "compiled", "audit": 0, **options})


@pytest.fixture
def no_lassos(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(FormulaSearch, "find_counterexample")


@pytest.mark.usefixtures("no_lassos")
@pytest.mark.parametrize(
    "claim",
    [
        r"\A k \in 1..2, v \in 0..40 : [](f[k] = v => [](f[k] # v - 1))",
        r"[](\A v \in 1..3 : f[1] = v => [](6 \div f[1] > 1))",
        r"(t = 2 => [](f[1] = 0)) /\ ~<>(\E v \in 0..3 : f[1] = v /\ <><<f'[1] < v>>_f)",
        r"[](f[1] = 3 => [][FALSE]_(f[1]))",
        r"[](IF f[1] = 3 THEN [](f[1] = 3) ELSE [](t < 3) \/ [](t > 3))",
        r"\A v \in 0..70 : [](Sum(2) = v => [](ENABLED Up(1) \/ Sum(2) >= v))",
    ],
)
def test_a_property_without_a_bad_prefix_needs_no_search_for_lassos(tmp_path, claim):
    result = check(tmp_path, claim)
    assert (result.verdict, result.exit) == ("holds", 0)


@pytest.mark.usefixtures("no_lassos")
@pytest.mark.parametrize(
    "body",
    [
        "[](f[k] = v => [](f[k] >= v))",
        "[](f[k] >= v => [](f[k] # v - 1))",
        "[](f[k] >= v => [][f'[k] >= v]_f)",
        r"k = 1 => [](f[1] >= v => [](t = 1 /\ f[2] = 1 => [](f[2] >= 1 \/ f[1] = v - 1)))",
        r"[](f[k] > v => [](t = 1 /\ f[2] = 1 => [](f[1] + f[2] > v)))",
    ],
)
def test_induction_decides_many_instances_at_once(tmp_path, monkeypatch, body):
    monkeypatch.delattr(SafetyGraph, "_follow")
    assert check(tmp_path, rf"\A k \in 1..2, v \in 0..40 : {body}").exit == 0


@pytest.mark.parametrize(
    ("claim", "fairness", "exit_code"),
    [
        # Only the last instance is violated, by a step back to a state that was found earlier.
        (r"\A v \in -70..3 : [](f[1] = 3 /\ v = 3 => [](f[1] # 2))", "WF_t(Tick)", 13),
        (r"\A v \in -70..3 : [](f[1] >= v => [](f[1] >= v))", "WF_t(Tick)", 13),
        (r"\A v \in -70..3 : [](f[1] >= v => [][f'[1] >= v]_f)", "WF_t(Tick)", 13),
        # The violations that come first have no fair continuation.
        (r"\A v \in 1..12 : [](f[2] = v \div 12 => [](f[1] = 3 - v \div 12))", "<>[](f[2] = 1)", 13),
        (r"\A v \in 1..12 : [](f[2] = 2 => [](f[1] = v))", "[]<>(f[2] = 1)", 0),
        (r"\A v \in 1..12 : [](IF v < 12 THEN f[2] = 2 => [](t = 5) ELSE f[1] = 3 => [](f[1] = 3))",
         "[]<>(f[2] = 1)", 13),
        (r"[][f'[1] >= f[1]]_f \/ [](t = 0)", "WF_t(Tick)", 13),
        (r"\A v \in Nat : [](f[1] = v => [](f[1] >= 0))", "WF_t(Tick)", 75),
        (r"\A v \in 0..70 : [](f[1] = v => [](6 \div f[1] > 0))", "WF_t(Tick)", 75),
        (r"\A S \in {Nat} : [](f[1] = 1 => [](f[1] \in S))", "WF_t(Tick)", 75),
    ],
)  # fmt: skip
def test_verdicts(tmp_path, claim, fairness, exit_code):
    assert check(tmp_path, claim, DROP, fairness).exit == exit_code


def test_the_instances_of_the_first_states_are_not_taken_for_all(tmp_path, monkeypatch):
    monkeypatch.setattr(safety, "FIRST_ROUND", 2)
    claim = r"\A v \in {0, 3} : [](f[1] = v => [](f[1] # v \/ t # v \div 3))"
    assert check(tmp_path, claim, fairness=r"~<>(f[1] = 0 /\ t = 0)").exit == 13


@pytest.mark.parametrize(("trigger", "is_vacuous"), [("f[2] = 2", True), ("f[2] = 1", False)])
def test_a_property_that_no_fair_behaviour_triggers_is_reported(tmp_path, trigger, is_vacuous):
    claim = rf"\A v \in 0..1 : [](f[1] = v /\ {trigger} => [](f[1] >= v))"
    result = check(tmp_path, claim, fairness="[]<>(f[2] = 1)")
    assert ("Claim" in [x.subject for x in result.not_checked]) == is_vacuous


def test_a_claim_about_the_first_state_beside_doubtful_fairness(tmp_path):
    claim = r"\A v \in 0..70 : t = v => (f[1] = 0 /\ [](f[1] >= 0))"
    assert check(tmp_path, claim, fairness="[]<>(f[2] = 1)").exit == 0


def test_under_a_view_a_step_is_judged_by_its_real_successor(tmp_path):
    step = r"f[1] = 1 /\ f' = [f EXCEPT ![1] = 0] /\ t' = 2"
    claim = r"[](f[1] = 1 => [][t' # 2 \/ t = 2]_f)"
    assert check(tmp_path, claim, step, "TRUE", "VIEW Shown").exit == 13


@pytest.mark.parametrize("engine", ["auto", "compiled"])
def test_an_action_needs_a_value_only_after_its_trigger(tmp_path, engine):
    claim = r"[](f[1] = 1 => [][6 \div f[1] > 1]_vars)"
    assert check(tmp_path, claim, engine=engine).exit == 0


def test_a_search_that_has_exited_is_not_repeated(tmp_path):
    step = r'f[1] = 1 /\ TLCSet("exit", TRUE) /\ UNCHANGED vars'
    claim = r"\A v \in 3..50 : [](f[1] = v => [](f[2] < 3))"
    assert check(tmp_path, claim, step, "TRUE", engine="auto").verdict != "violated"


class RandomClaim:
    """Mostly safety properties. Many hold, since the entries of f rarely fall."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.pick = self.random.choice

    def predicate(self, names: list[str], operators: list[str]) -> str:
        entry = self.pick(["f[1]", "f[2]", *(f"f[1 + ({name} % 2)]" for name in names)])
        left = self.pick([entry] * 12 + ["t", "Sum(2)", rf"(3 - (3 \div {entry}))"])
        atom = f"{left} {self.pick(operators)} {self.pick(['1', '2', *names * 3])}"
        other = self.pick(["t = 1", "f[1] = 3", "f[2] > 0", "~ENABLED Up(1)"])
        return self.pick([atom] * 4 + [rf"({atom} /\ {other})", rf"({atom} \/ {other})"])

    def formula(self, depth: int, names: list[str]) -> str:
        trigger = self.predicate(names, ["=", "=", ">=", ">"])
        kept = self.predicate(names, [">=", ">=", ">=", "#"])
        if depth == 0:
            return self.pick(
                [f"[]({kept})"] * 5
                + [f"[][({kept})']_vars".replace("ENABLED Up(1)", "t = 0"), kept]
            )
        name = f"v{depth}"
        first, second = (self.formula(depth - 1, names) for _ in range(2))
        inner = self.formula(depth - 1, [*names, name])
        domain = self.pick(["0..3", "1..2", *(f"0..{outer}" for outer in names)])
        return self.pick(
            [f"[]({trigger} => {first})"] * 8
            + [rf"(\A {name} \in {domain} : {inner})"] * 6
            + [f"({trigger} => {first})", f"(<>({trigger}) => {first})"]
            + [rf"({first} /\ {second})", rf"({first} \/ {second})"]
            + [f"[](IF {trigger} THEN {first} ELSE [](t < 3))"]
            + [rf"~<>(\E {name} \in {domain} : {trigger} /\ ~({inner}))"]
            + [self.pick([f"<>({first})", rf"(\E {name} \in {domain} : {inner})"])]
        )


@pytest.mark.parametrize(
    "seeds", [range(8), pytest.param(range(8, 80), marks=pytest.mark.slow)], ids=["quick", "more"]
)
def test_the_pass_agrees_with_the_search_for_lassos(tmp_path, monkeypatch, seeds):
    """The reference engine translates each instance, and searches for lassos in it."""
    monkeypatch.setattr(temporal, "FIRST_INSTANCES", 2)
    monkeypatch.setattr(safety, "SMALL_CACHE", 2)
    monkeypatch.setattr(safety, "FIRST_ROUND", 2)
    monkeypatch.setattr(safety, "UNOPTIMISED_SECONDS", -1)
    for seed in seeds:
        draw = RandomClaim(seed)
        monkeypatch.setattr(safety, "MASK_BITS", draw.pick([1, 3, 64]))
        claim = rf"\A v \in 0..3 : {draw.formula(draw.pick([1, 2, 2, 3]), ['v'])}"
        step = draw.pick(["FALSE", "FALSE", DROP, "f = <<3, 3>> /\\ f' = <<3, 2>> /\\ t' = t"])
        fairness = draw.pick(["TRUE", "WF_vars(Next)", "SF_f(Up(1))", "[]<>(f[1] < 3)"])
        config = draw.pick(["", "", "", "CONSTRAINT Small", "VIEW Shown"])
        expected, actual = (
            check(tmp_path, claim, step, fairness, config, engine=engine)
            for engine in ("python", "compiled")
        )
        assert actual.exit == expected.exit, seed
        assert actual.not_checked == expected.not_checked, seed
