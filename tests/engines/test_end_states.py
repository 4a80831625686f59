"""If no fair cycle exists, the states in which behaviours end spare the search without symmetry."""

from __future__ import annotations

import random
import re
from dataclasses import replace
from itertools import product

import pytest
import refinement_specs
from liveness_specs import passing_text, small
from nested_liveness_specs import OPERATORS, draw_formula, load, measure_lassos

import spectrace
from spectrace.core.engines.native.liveness import edges, properties
from spectrace.core.engines.native.liveness.end_states import strengthen
from spectrace.core.engines.native.run import Exploration
from spectrace.core.spec.semantics.formulas import is_violated_on_lasso
from spectrace.core.spec.semantics.liveness import build_graph

pytestmark = pytest.mark.verdict

WORKERS = """protocol workers
sort P
var at: map P -> 0..2 = {{p: 0 for p in P}}
fair action Begin(p: P)
    require at[p] == 0
    at[p] := 1
{}action End(p: P)
    require at[p] == 1
    at[p] := 2
terminal: true
{}
instance main: P = {}
"""
# It has one orbit, whose only step leads to a renamed copy. No state is an end.
TOKEN = """protocol token
sort P
var holder: P in P
fair action Pass(q: P)
    require holder != q
    holder := q
{}
instance main: P = 2
"""
BUSY = "(forall p: P. always eventually at[p] != 1)"
BEGUN = "(forall p: P. (at[p] == 0 leads_to at[p] > 0))"
DONE = "(forall p: P. eventually always at[p] == 2)"


@pytest.fixture
def searches(monkeypatch) -> list[bool]:
    """For each search, whether it has used symmetry."""
    seen, run = [], Exploration.run

    def note_and_run(self, *arguments, **keywords):
        seen.append(self.symmetry)
        return run(self, *arguments, **keywords)

    monkeypatch.setattr(Exploration, "run", note_and_run)
    return seen


def check(spec, **options):
    return spectrace.check(spec, engine="compiled", audit=False, **options)


def draw_properties(rng: random.Random, conditions: list[str], count: int) -> str:
    """Each has a temporal quantifier over P within another operator."""
    lines = []
    for n in range(count):
        bound = rng.choice(["", "q"])
        parts = [draw_formula(rng, conditions, rng.randint(0, 2), x) for x in ("p", bound or "p")]
        prefixes = ["always", "eventually", "always eventually", "eventually always"]
        left, right = (f"({rng.choice(prefixes)} {part})" for part in parts)
        body = rng.choice([left, f"not {left}", *(f"({left} {x} {right})" for x in OPERATORS)])
        inner = f"({rng.choice(['forall', 'exists'])} p: P. {body})"
        outer = ["not {0}", "always {0}", "eventually {0}", "{0} leads_to {1}", "{1} implies {0}"]
        formula = rng.choice(outer).format(inner, draw_formula(rng, conditions, 1, bound))
        lines.append(f"liveness L{n}: {'forall q: P. ' * bool(bound)}{formula}\n")
    return "".join(lines)


def test_the_stronger_formula_fails_in_each_ending_counterexample():
    rng = random.Random(0)
    conditions = ["at[{p}] == 0", "at[{p}] == 1", "at[{p}] != 2", "exists a: P. at[a] == 2"]
    instance = load(WORKERS.format("", draw_properties(rng, conditions, 100), 2))
    states = build_graph(instance).states
    seen = set()
    for prop in instance.temporal:
        stronger = replace(prop, formula=strengthen(prop.formula))
        for _ in range(20):
            path = rng.choices(states, k=rng.randint(1, 4))
            seen.add(
                tuple(
                    is_violated_on_lasso(instance, x, path, len(path) - 1) for x in (prop, stronger)
                )
            )
    assert seen == set(product([False, True], repeat=2)) - {(True, False)}


@pytest.mark.parametrize(
    ("text", "formula", "code", "is_enough"),
    [
        (WORKERS.format("", "{}", 30), f"{BUSY} implies {DONE}", 0, True),
        (WORKERS.format("", "{}", 2), f"{BEGUN} and eventually exists p: P. at[p] == 1", 0, True),
        (WORKERS.format("", "{}", 2), f"always {DONE}", 13, True),
        (WORKERS.format("", "{}", 2), "exists p: P. eventually at[p] == 1", 0, False),
        (TOKEN, "exists p: P. eventually always holder == p", 13, False),
    ],
    ids=["premise", "outer_part", "violated", "on_the_way", "renamed_copy"],
)
def test_inner_quantifiers(text, formula, code, is_enough, searches):
    result = check(text.replace("{}", f"liveness L: {formula}"))
    assert (result.exit, all(searches)) == (code, is_enough)


@pytest.mark.slow
def test_a_vacuous_premise_is_still_listed(searches):
    formula = f"always ((exists p: P. at[p] > 2) implies {DONE})"
    result = check(WORKERS.format("fair ", f"liveness L: {formula}", 3))
    assert all(searches) and [x.subject for x in result.not_checked] == ["L"]


@pytest.mark.parametrize(
    ("text", "formula", "is_enough"),
    [
        (WORKERS.format("fair ", "{}", 2), "forall p: P. eventually at[p] == 1", True),
        (WORKERS.format("fair ", "{}", 2), "forall p, q: P. eventually at[p] == at[q]", False),
        (TOKEN, "always eventually false", False),
    ],
    ids=["no_cycle", "many_cases", "cycle"],
)
def test_too_many_identities_to_track(text, formula, is_enough, searches, monkeypatch):
    for module in (edges, properties):
        monkeypatch.setattr(module, "MAX_ELEMENTS", 1)
        monkeypatch.setattr(module, "MAX_LABELS", 2)
    result = check(text.replace("{}", f"liveness L: {formula}"))
    assert (result.exit, all(searches)) == (13 if text == TOKEN else 0, is_enough)


def test_many_cases_of_few_identities_are_tracked(searches, monkeypatch):
    monkeypatch.setattr(properties, "MAX_LABELS", 2)
    formula = "liveness L: forall p, q: P. eventually at[p] == at[q]"
    assert (check(WORKERS.format("fair ", formula, 2)).exit, all(searches)) == (0, True)


@pytest.mark.parametrize(("fair", "size", "code"), [("fair ", 6, 0), ("", 2, 13)])
def test_the_fairness_of_an_abstract_spec(fair, size, code, searches, tmp_path):
    (tmp_path / "abstract.spec").write_text(WORKERS.format("fair ", "", size))
    (tmp_path / "own.spec").write_text(WORKERS.format(fair, 'refines "abstract.spec"', size))
    assert (check(tmp_path / "own.spec").exit, all(searches)) == (code, code == 0)
    assert check(tmp_path / "own.spec", sizes={"P": 2}, symmetry=False).exit == code


@pytest.mark.parametrize("limit", [1, 255])
def test_a_step_to_a_renamed_copy_can_be_unfair_in_the_abstract_spec(limit, tmp_path, monkeypatch):
    monkeypatch.setattr(edges, "MAX_ELEMENTS", limit)
    stop = "var is_done: bool = false\n"
    abstract = TOKEN.format(f"{stop}fair action Stop\n    is_done := true")
    (tmp_path / "abstract.spec").write_text(abstract)
    (tmp_path / "own.spec").write_text(TOKEN.format(f'{stop}refines "abstract.spec"'))
    assert check(tmp_path / "own.spec").exit == 13


def add_fuel(text: str, seed: int) -> str:
    """Lets most actions happen only a few times in all, so that few cycles remain."""
    rng = random.Random(seed)

    def limit(line: re.Match[str]) -> str:
        return line[0] + "    require fuel > 0\n    fuel -= 1\n" * (rng.random() < 0.85)

    text = re.sub(r"(?m)^[a-z ]*action .*\n", limit, text)
    return text.replace("sort P\n", "sort P\nvar fuel: 0..3 = 3\n")


def compare_formulas(seed: int) -> None:
    conditions = ["holder == none", "want == {}", "holder == {p}", "{p} in want", "at[{p}] < 1"]
    text = re.sub("(liveness|recoverable) .*\n", "", add_fuel(passing_text(seed), seed))
    instance = load(text + draw_properties(random.Random(seed), conditions, 5))
    if small(instance):
        measure_lassos(instance, threads=1 + seed % 2)


def compare_refinements(seed: int, folder) -> None:
    concrete, abstract = refinement_specs.pair(seed, fair=True)
    instance = refinement_specs.load(folder, add_fuel(concrete, seed), abstract)
    native, python = (spectrace.explore(instance, engine=x) for x in ("native", "python"))
    assert (native.exit, native.property) == (python.exit, python.property), seed


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_random_specs_agree_with_the_reference(seed, tmp_path):
    compare_formulas(seed)
    compare_refinements(seed, tmp_path)
