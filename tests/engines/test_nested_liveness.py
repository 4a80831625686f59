"""Nested temporal formulas in specs: known verdicts, and the engines against each other."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from liveness_specs import circling_text, passing_text, small
from nested_liveness_specs import load, measure_lassos, nested_text
from support.machine import TypedKernels

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.liveness import report_liveness_violation
from spectrace.core.engines.native.liveness import product
from spectrace.core.engines.native.liveness.lassos import LassoFinder
from spectrace.core.engines.python.graph_checks import check_liveness
from spectrace.core.engines.replay import Disagreement
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.parsing.parse import parse, parse_all
from spectrace.core.spec.semantics.formulas import written_formula

LOCK = """protocol lock
sort Client
var waiting: set[Client] = {}
var holder: Client? = none
action Ask(c: Client)
    require c not in waiting and holder != c
    waiting += {c}
fair action Get(c: Client)
    require c in waiting and holder == none
    waiting -= {c}
    holder := c
action Free
    require holder != none
    holder := none
liveness L: FORMULA
instance two: Client = 2
"""
FREED = "(always eventually holder == none)"


@pytest.fixture(autouse=True)
def strict_kernels(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(product, "PRODUCT_KERNELS", TypedKernels("liveness/product"))


@pytest.mark.verdict
@pytest.mark.parametrize(
    "numbers", [range(2), pytest.param(range(2, 16), marks=pytest.mark.slow)], ids=str
)
def test_engines_agree_on_random_formulas(numbers: range) -> None:
    verdicts = set()
    for number in numbers:
        instance = load(nested_text(number))
        if small(instance):
            lengths = measure_lassos(instance, 1 + number // 2 % 2)
            verdicts |= {length is None for length in lengths.values()}
    assert verdicts == {True, False}


@pytest.mark.verdict
@pytest.mark.parametrize(
    "numbers", [range(1), pytest.param(range(1, 12), marks=pytest.mark.slow)], ids=str
)
def test_simple_forms_agree_with_the_tableau(numbers: range) -> None:
    compared = 0
    for number in numbers:
        instance = load((passing_text, circling_text)[number % 2](number))
        simple = [prop for prop in instance.temporal if prop.kind != "recoverable"]
        nested = [
            replace(prop, name=f"{prop.name}n", kind="nested", formula=written_formula(prop))
            for prop in simple
        ]
        if small(instance):
            lengths = measure_lassos(replace(instance, temporal=(*simple, *nested)))
            assert [lengths[p.name] for p in simple] == [lengths[p.name] for p in nested], number
            compared += 1
    assert compared


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("formula", "holds"),
    [
        (f"{FREED} implies (waiting != {{}} leads_to holder != none)", True),
        (f"{FREED} implies (forall c: Client. c in waiting leads_to holder == c)", False),
        ("(eventually waiting != {}) implies exists c: Client. eventually holder == c", True),
        ("exists c: Client. exists d in Client - {c}. eventually always holder != d", False),
    ],
)
def test_known_verdicts(formula: str, holds: bool, tmp_path: Path) -> None:
    file = tmp_path / "lock.spec"
    file.write_text(LOCK.replace("FORMULA", formula))
    for engine in ("native", "python"):
        result = spectrace.check(file, engine=engine)
        assert result.exit == (0 if holds else 13), engine
        assert result.lines()


@pytest.mark.verdict
@pytest.mark.parametrize(("kept", "exit_code"), [("x >= n", 0), ("x < 3", 13), ("x != 2", 13)])
def test_safety_needs_cycles_only_if_a_path_violates_it(kept, exit_code, tmp_path, monkeypatch):
    file = tmp_path / "up.spec"
    file.write_text(
        "protocol up\nvar x: 0..3 = 0\nfair action Up\n    require x < 3\n    x += 1\n"
        f"liveness L: forall n in 1..3. always (x == n implies always {kept})\n"
    )
    if not exit_code:
        monkeypatch.delattr(LassoFinder, "mark_fair")
    assert spectrace.check(file, engine="compiled", deadlock=False).exit == exit_code


@pytest.mark.verdict
def test_a_bound_leaves_the_verdict_unknown(tmp_path: Path) -> None:
    file = tmp_path / "lock.spec"
    text = LOCK.replace("FORMULA", "always (holder == none or eventually holder != none)")
    file.write_text(f"{text}    bound len(waiting) < 2\n")
    assert spectrace.check(file).stopped_by == "bound"


def test_an_error_in_any_condition_is_reported(tmp_path: Path) -> None:
    file = tmp_path / "lock.spec"
    formula = "(always true) or (exists n: 0..1. eventually 1 // (n + len(waiting)) > 0)"
    file.write_text(LOCK.replace("FORMULA", formula))
    for engine in ("native", "python"):
        assert spectrace.check(file, engine=engine).verdict is Verdict.SPEC_FAULT


def test_a_wrong_lasso_is_not_reported() -> None:
    instance = load(LOCK.replace("FORMULA", "always waiting == {}"))
    [prop] = instance.temporal
    result = check_liveness(instance, Result(Verdict.HOLDS))
    unfair = replace(result.trace, steps=result.trace.steps[:1], loop=1)
    with pytest.raises(Disagreement, match="is not fair"):
        report_liveness_violation(instance, result, prop, unfair)
    with pytest.raises(Disagreement, match="is true of"):
        report_liveness_violation(instance, result, prop, replace(unfair, steps=(), loop=0))


@pytest.mark.slow(drafts=True)
def test_formatting_keeps_formulas() -> None:
    for number in range(20):
        source = Source("random", nested_text(number))
        formatted = Source("formatted", format_text(source))
        assert parse(formatted) == parse(source)
        assert format_text(formatted) == formatted.text
        assert not parse_all(formatted).ambiguities


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        ("eventually a implies eventually b", "eventually (a implies eventually b)"),
        ("(always a) implies b leads_to c", "((always a) implies b) leads_to c"),
    ],
)
def test_surprising_precedence_is_pointed_out(written: str, meant: str) -> None:
    source = Source("written", f"liveness L: {written}\n")
    assert [error.code for error in parse_all(source).ambiguities] == ["E110"]
    assert format_text(source) == f"liveness L: {meant}\n"


def test_the_operators_are_still_valid_names() -> None:
    text = """protocol names
record R(eventually: bool)
var always: bool = false
var r: R = R(false)
fair action Set
    always := true
liveness eventually: eventually always and not r.eventually
instance one:
"""
    assert measure_lassos(load(text)) == {"eventually": None}
