"""The fair search for instances against Z3, on random relational formulas."""

from __future__ import annotations

import random
import time
from itertools import count

import pytest
import z3

from spectrace.core.interface.runtime import perf_counter
from spectrace.proofs.smt.timeouts import counting_work
from spectrace.proofs.smt.unbounded.solving.grounding import is_unsatisfiable
from spectrace.proofs.smt.unbounded.terms.formula import fresh_const

NODE = z3.DeclareSort("grounding node")
COLOUR, COLOURS = z3.EnumSort("grounding colour", ["red", "green"])
SORTS = (NODE, NODE, COLOUR, z3.BoolSort())
RELATIONS = (
    z3.Function("grounding edge", NODE, NODE, z3.BoolSort()),
    z3.Function("grounding has", NODE, COLOUR, z3.BoolSort()),
    z3.Function("grounding flag", NODE, z3.BoolSort(), z3.BoolSort()),
)
CONSTANTS = [fresh_const(NODE), fresh_const(COLOUR), COLOURS[0], fresh_const(z3.BoolSort())]


def draw(rng: random.Random, terms: list, depth: int):
    def term(sort):
        return rng.choice([x for x in terms if x.sort() == sort][-2:])

    def part():
        return draw(rng, terms, depth - 1)

    kind = rng.randrange(3) if depth == 0 else rng.randrange(2, 11)
    if kind == 0:
        sort = rng.choice(SORTS)
        return term(sort) == term(sort)
    if kind <= 2:
        relation = rng.choice(RELATIONS)
        return relation(term(relation.domain(0)), term(relation.domain(1)))
    if kind <= 5:
        bound = [fresh_const(rng.choice(SORTS)) for _ in range(rng.randint(1, 2))]
        return rng.choice([z3.ForAll, z3.Exists])(bound, draw(rng, terms + bound, depth - 1))
    if kind <= 7:
        return z3.Not(part())
    if kind == 8:
        return z3.If(part(), part(), part())
    return rng.choice([z3.And, z3.Or, z3.Implies, lambda a, b: a == b])(part(), part())


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
def test_answers_agree_with_the_solver(seed: int) -> None:
    rng = random.Random(seed)
    answers = set()
    for _ in range(20):
        formulas = [draw(rng, CONSTANTS, 3) for _ in range(5)]
        solver = z3.Solver()
        solver.set("rlimit", 200_000)
        solver.add(formulas)
        expected = solver.check()
        if expected != z3.unknown:
            is_unsat = expected == z3.unsat
            assert is_unsatisfiable(formulas, 20 if is_unsat else 0.05, None) == is_unsat, formulas
            answers.add(is_unsat)
    assert answers == {False, True}


def test_functions_and_numbers_are_left_to_the_solver() -> None:
    x = z3.Int("x")
    assert not is_unsatisfiable([z3.ForAll([x], x > 0)], 1, None)
    assert is_unsatisfiable([x > 0, x < 0], 20, None)


@pytest.mark.parametrize("tick", [0, 1000])
def test_where_work_is_counted_the_clock_does_not_matter(monkeypatch, tick) -> None:
    monkeypatch.setattr(time, "process_time", count(0, tick).__next__)
    x, y, z = z3.Consts("x y z", NODE)
    edge = RELATIONS[0]
    endless = [
        z3.ForAll([x], z3.Exists([y], edge(x, y))),
        z3.ForAll([x], z3.Not(edge(x, x))),
        z3.ForAll([x, y, z], z3.Implies(z3.And(edge(x, y), edge(y, z)), edge(x, z))),
    ]
    symmetric = z3.ForAll([x, y], edge(x, y) == edge(y, x))
    end = perf_counter() + 600
    with counting_work(end):
        assert not is_unsatisfiable(endless, 0.01, end)
        assert is_unsatisfiable([*endless, symmetric], 1, end)
