"""Nested temporal formulas in specs: known verdicts, and the engines against each other."""

from __future__ import annotations

import random
import re
from dataclasses import replace
from pathlib import Path

import pytest
from support.endless import is_counterexample
from support.machine import TypedKernels
from test_liveness import circling_text, passing_text, small

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.liveness import report_liveness_violation
from spectrace.core.engines.native.liveness import product
from spectrace.core.engines.native.liveness.edges import TooManyPermutations
from spectrace.core.engines.native.liveness.properties import LivenessChecker
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.python.graph_checks import check_liveness
from spectrace.core.engines.replay import Disagreement
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.language.parsing.parse import parse, parse_all
from spectrace.core.spec.semantics.formulas import written_formula
from spectrace.core.spec.typed.instance import Instance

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
OPERATORS = ["and", "or", "implies", "implies", "leads_to"]
FREED = "(always eventually holder == none)"


@pytest.fixture(autouse=True)
def strict_kernels(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(product, "PRODUCT_KERNELS", TypedKernels("liveness/product"))


def draw_formula(rng: random.Random, conditions: list[str], depth: int, bound: str = "") -> str:
    """`conditions` may speak of the process `{p}`; `bound` is the name that stands for it."""
    if depth == 0:
        usable = [text for text in conditions if bound or "{p}" not in text]
        return f"({rng.choice(usable).replace('{p}', bound)})"
    if "{p}" in "".join(conditions) and rng.random() < 0.15:
        name = f"w{depth}"
        body = draw_formula(rng, conditions, depth - 1, name)
        return f"({rng.choice(['forall', 'exists'])} {name}: P. eventually {body})"
    deep = draw_formula(rng, conditions, depth - 1, bound)
    if rng.random() < 0.5:
        prefixes = ["always", "eventually", "not", "always eventually", "eventually always"]
        return f"({rng.choice(prefixes)} {deep})"
    operands = [deep, draw_formula(rng, conditions, rng.randrange(depth), bound)]
    rng.shuffle(operands)
    return f"({f' {rng.choice(OPERATORS)} '.join(operands)})"


def nested_text(number: int) -> str:
    """A random spec with fairness, whose properties are nested formulas."""
    rng = random.Random(number)
    if number % 2:
        text = circling_text(number)
        conditions = ["x == 0", "x == 1", "y != 1", "x < y", "s[{p}] == 0", "s[{p}] == 1"]
    else:
        text = passing_text(number)
        conditions = ["holder == none", "want == {}", "holder == {p}", "{p} in want", "at[{p}] < 1"]

    def draw(line: re.Match[str]) -> str:
        bound = rng.choice(["", "p"])
        premise, claim = (draw_formula(rng, conditions, rng.randint(1, 3), bound) for _ in range(2))
        prefix = "forall p: P. " if bound else ""
        return f"{line[1]} {prefix}{premise} implies {rng.choice(['always', 'eventually'])} {claim}"

    return re.sub(r"(liveness \w+:).*", draw, re.sub("recoverable.*\n", "", text))


def measure_lassos(instance: Instance, threads: int = 1) -> dict[str, int | None]:
    """The length of each property's counterexample, on which all engines must agree."""
    lengths = {}
    for prop in instance.temporal:
        trace = check_liveness(replace(instance, temporal=(prop,)), Result(Verdict.HOLDS)).trace
        lengths[prop.name] = None if trace is None else len(trace)
    for symmetry in (False, True) if any(n > 1 for n in instance.sorts.values()) else (False,):
        exploration = Exploration(instance, symmetry, deadlock=False)
        try:
            exploration.run(threads=threads)
            checker = LivenessChecker(exploration)
            with exploration.search.halting():
                for prop in instance.temporal:
                    try:
                        trace = checker.counterexample(prop)
                    except TooManyPermutations:
                        assert symmetry
                        continue
                    assert (None if trace is None else len(trace)) == lengths[prop.name], prop.name
                    assert trace is None or is_counterexample(instance, prop, trace), prop.name
        finally:
            exploration.close()
    return lengths


def load(text: str) -> Instance:
    return bind(load_model(Source("random", text)))


@pytest.mark.parametrize("numbers", [range(2), pytest.param(range(2, 16), marks=pytest.mark.slow)])
def test_engines_agree_on_random_formulas(numbers: range) -> None:
    verdicts = set()
    for number in numbers:
        instance = load(nested_text(number))
        if small(instance):
            lengths = measure_lassos(instance, 1 + number // 2 % 2)
            verdicts |= {length is None for length in lengths.values()}
    assert verdicts == {True, False}


@pytest.mark.parametrize("numbers", [range(1), pytest.param(range(1, 12), marks=pytest.mark.slow)])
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
        assert not parse_all(formatted).warnings


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        ("eventually a implies eventually b", "eventually (a implies eventually b)"),
        ("(always a) implies b leads_to c", "((always a) implies b) leads_to c"),
    ],
)
def test_surprising_precedence_is_pointed_out(written: str, meant: str) -> None:
    source = Source("written", f"liveness L: {written}\n")
    assert [warning.code for warning in parse_all(source).warnings] == ["W606"]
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
