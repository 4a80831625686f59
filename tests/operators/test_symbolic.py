"""Symbolic values: the models of an unknown are its type's values, and constants round-trip."""

from __future__ import annotations

from random import Random
from typing import Any

import pytest
import z3

from spectrace.core.spec.typed.types import BOOL, Type, card, show, values
from spectrace.proofs.smt.cells import declare_value
from spectrace.proofs.smt.values import SymbolicOperations

from .domains import TYPES, pool
from .symbolic import Columns, declare, unknowns, value_in

MAX_MODELS = 40
SMT = SymbolicOperations()


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("declare", [declare, declare_value])
@pytest.mark.parametrize(
    "t", [t for t in TYPES if card(t) <= MAX_MODELS and unknowns(t) <= 200], ids=show
)
def test_the_models_of_an_unknown_are_the_values(t: Type, declare: Any) -> None:
    unknown, constraint = declare(t, "x")
    solver = z3.Solver()
    solver.add(constraint)
    models = []
    while len(models) <= card(t) and solver.check() == z3.sat:
        models.append(value_in(solver.model(), unknown))
        solver.add(SMT.not_(SMT.equal(unknown, SMT.constant(t, models[-1]))))
    assert len(models) == card(t)
    assert set(models) == set(values(t))


@pytest.mark.parametrize("t", TYPES, ids=show)
def test_constants_stay_plain(t: Type) -> None:
    for v in pool(t):
        symbolic = SMT.constant(t, v)
        assert value_in(None, symbolic) == v
        assert SMT.fits(symbolic, t) is True
        for w in pool(t)[:8]:
            assert SMT.equal(symbolic, SMT.constant(t, w)) is (v == w)


@pytest.mark.parametrize("t", [t for t in TYPES if unknowns(t) <= 200], ids=show)
def test_z3_finds_a_given_value(t: Type) -> None:
    unknown, constraint = declare(t, "x")
    solver = z3.Solver()
    solver.add(constraint)
    for v in pool(t)[:6]:
        is_equal = SMT.equal(unknown, SMT.constant(t, v))
        if isinstance(is_equal, bool):
            assert is_equal and card(t) == 1
            continue
        assert solver.check(is_equal) == z3.sat
        assert value_in(solver.model(), unknown) == v


@pytest.mark.verdict
@pytest.mark.slow
def test_columns_agree_with_z3() -> None:
    """`Columns`, on which the other tests rely, evaluates terms as Z3 does."""
    rng = Random(1)
    names = [z3.Bool(f"p{i}") for i in range(4)]
    columns = Columns(16)
    for i, p in enumerate(names):
        columns.assign(BOOL, p, [bool(row >> i & 1) for row in range(16)])
    for _ in range(60):
        term = names[0]
        for _ in range(6):
            a = rng.choice(names)
            b = rng.choice(names)
            term = rng.choice(
                [
                    z3.And(term, a),
                    z3.Or(term, a, b),
                    z3.Not(term),
                    term == a,
                    z3.If(a, term, b),
                    z3.If(term, a, b),
                ]
            )
        for row in range(16):
            substituted = z3.substitute(
                term, *((p, z3.BoolVal(bool(row >> i & 1))) for i, p in enumerate(names))
            )
            assert z3.is_true(z3.simplify(substituted)) == bool(columns.column(term) >> row & 1)
