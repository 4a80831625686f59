"""A very long CASE means what a short one does, and so does a very long line."""

from __future__ import annotations

import random
from pathlib import Path

import pytest
from test_tla_machine_code import compare, evaluator_for
from tla_text import module_text

import spectrace
from spectrace.core.tla.language import cases, text
from spectrace.core.tla.semantics.terms import Term, location_stripper

pytestmark = pytest.mark.verdict

CONFIG = "INIT Init NEXT Next"


def check(body: str, folder: Path) -> spectrace.Result:
    module = folder / "Test.tla"
    module.write_text(module_text(f"VARIABLE x\nInit == x = 0\n{body}"))
    module.with_suffix(".cfg").write_text(CONFIG)
    return spectrace.check(module, threads=1)


@pytest.mark.slow
def test_a_case_of_ten_thousand_arms(tmp_path: Path) -> None:
    arms = " [] ".join(f"x = {i} -> {(i + 2_000) % 10_000}" for i in range(10_000))
    result = check(f"Next == x' = CASE {arms}", tmp_path)
    assert (result.verdict, result.distinct_states) == ("holds", 5)


@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("seed", range(40))
def test_groups_of_arms_change_nothing(
    seed: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    rng = random.Random(seed)
    target = rng.choice(["", "x' = "])
    tests = ["x = {}"] * 12 + ["x > {}", "Off /\\ x = {}", "x % 7 = {}", "6 \\div (x - {}) = 2"]
    arms = [rng.choice(tests).format(rng.randrange(12)) for _ in range(rng.randint(4, 30))]
    arms += ["OTHER"] * (rng.random() < 0.8)
    written = "\n  [] ".join(f"{arm} -> {target}{rng.randrange(12)}" for arm in arms)
    body = "Off == FALSE\nNext == " + ("" if target else "x' = ") + f"CASE {written}"

    def describe() -> object:
        result = check(body, tmp_path)
        unused = [(entry.subject, entry.reason) for entry in result.not_checked]
        return result.verdict, result.distinct_states, result.message, result.place, unused

    expected = describe()
    monkeypatch.setattr(cases, "LONGEST_CHAIN", 3)
    monkeypatch.setattr(cases, "GROUPS", rng.choice([2, 3]))
    assert describe() == expected, body
    compare(module_text(f"VARIABLE x\nInit == x = 0\n{body}"), CONFIG)


def test_a_condition_with_an_effect_is_evaluated_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    arms = " [] ".join(f"PrintT({i}) /\\ x = {i} -> 0" for i in range(8))
    expected = check(f"Next == x' = CASE {arms}", tmp_path).printed
    monkeypatch.setattr(cases, "LONGEST_CHAIN", 3)
    monkeypatch.setattr(cases, "GROUPS", 2)
    assert check(f"Next == x' = CASE {arms}", tmp_path).printed == expected != []


@pytest.mark.parametrize("piece", ["IF TRUE THEN 1 ELSE ", "IF x /\\ y THEN 1 ELSE ", "1+"])
def test_the_parser_gets_no_long_line(piece: str) -> None:
    line = f"Value == {piece * 1_000}1"
    data = text.Code(text.make_source("Test.tla", line), line).data
    assert max(map(len, data.splitlines())) < 500
    assert len(data) < 2 * len(line)


def draw_formula(rng: random.Random, depth: int, column: int) -> str:
    """A formula that begins in a column. Its lists may go on in further lines."""
    if not depth:
        return rng.choice(["x+1 = 2", 'x # "a /\\ b, c"', "x \\in {1, 2*x}", "<<x>>[1]-1 >= 0"])
    bullet = rng.choice(["/\\", "\\/"])
    if rng.random() < 0.4:
        items = [draw_formula(rng, depth - 1, column + 3) for _ in range(rng.randint(1, 3))]
        return ("\n" + " " * column).join(f"{bullet} {item}" for item in items)
    start = rng.choice(["x = 1 {} ", "(x > 0) {} ", "IF x = 1 {} x = 2 THEN TRUE ELSE ", "~ "])
    start = "(" + start.format(bullet) + "("
    return start + draw_formula(rng, depth - 1, column + len(start)) + f")) {bullet} x < 3"


@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize("seed", range(10))
def test_broken_lines_mean_the_same(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    def read(formula: str) -> str:
        module = module_text(f"VARIABLE x\nInit == {formula}\nNext == x' = x")
        try:
            return repr(location_stripper()(evaluator_for(module, CONFIG).model.init))
        except spectrace.SpecErrors as errors:  # operators of equal precedence are mixed
            return errors.diagnostics[0].message

    rng = random.Random(seed)
    formulas = [draw_formula(rng, 5, len("Init == ")) for _ in range(10)]
    monkeypatch.setattr(text, "_LONGEST_LINE", 10_000)
    expected = list(map(read, formulas))
    monkeypatch.setattr(text, "_LONGEST_LINE", 1)
    assert list(map(read, formulas)) == expected


def test_a_long_case_is_not_nested_deeply() -> None:
    arms = " [] ".join(f"x = {i} -> 0" for i in range(2 * cases.LONGEST_CHAIN))
    module = module_text(f"VARIABLE x\nInit == x = 0\nNext == x' = CASE {arms}")

    def measure_depth(term: Term) -> int:
        return 1 + max(map(measure_depth, term.operands), default=0)

    assert measure_depth(evaluator_for(module, CONFIG).model.next) < 3 * cases.GROUPS
