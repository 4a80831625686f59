"""A property is the disjunction of its pieces, and a piece has the same value in states that agree
on its footprint.
"""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tiers import long
from worlds import formulas, integer_formulas, lower_formula, states

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.lower.footprints import footprint, split_disjunction
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.lower.packing import state_layout
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate
from spectrace.core.spec.typed.ir import Let
from spectrace.core.spec.typed.miniscope import miniscope
from spectrace.core.spec.typed.traversal import reads, rewrite, subst


@pytest.mark.slow
@pytest.mark.parametrize("examples", [40, long(150)])
def test_a_piece_changes_only_with_its_footprint(examples: int) -> None:
    random = st.booleans().flatmap(lambda yes: integer_formulas() if yes else formulas())
    settings(deadline=None, database=None, max_examples=examples, derandomize=True)(
        given(random)(compare)
    )()


def compare(formula: str) -> None:
    e, instance = lower_formula(formula)
    disjuncts = split_disjunction(miniscope(e))
    layout = state_layout({name: v.type for name, v in instance.vars.items()})
    where = [footprint(layout, piece) for piece in disjuncts]
    for piece, mask in zip(disjuncts, where, strict=True):
        assert not any(m & ~own for m, own in zip(mask, layout.mask(reads(piece)), strict=True)), (
            formula
        )
    seen = []
    for state in states(instance):
        world = EvaluationScope(instance, state)
        held = [evaluate(piece, {}, world) for piece in disjuncts]
        assert any(held) == evaluate(e, {}, world), formula
        seen.append((layout.pack(state), held))
    for old, held in seen:
        for new, holds in seen:
            for mask, a, b in zip(where, held, holds, strict=True):
                assert a == b or any((x ^ y) & m for x, y, m in zip(old, new, mask, strict=True)), (
                    formula
                )


def test_pieces_have_small_disjoint_footprints() -> None:
    e, instance = lower_formula("forall x, y: A. Msg(x, y) in t implies p[x]")
    layout = state_layout({name: v.type for name, v in instance.vars.items()})
    first, second = (footprint(layout, piece)[0] for piece in split_disjunction(e, 2))
    assert (first.bit_count(), second.bit_count(), first & second) == (3, 3, 0)
    assert len(split_disjunction(e)) == 4


NESTED = """
enum Key = a, b
var m: map Key -> 0..2 = {k: 0 for k in Key}
def low(k: Key, rest: bool) = m[k] < 2 and rest
action Up
    m[b] += 1
invariant Low: forall x in 0..1. low(a, low(b, x >= 0))
instance i:
"""


def test_a_definition_in_an_argument_of_itself() -> None:
    """The inner call binds the name of the parameter again."""
    instance = bind(load_model(Source("nested.spec", NESTED)))
    program = lower(instance)
    places = state_layout(program.vars)
    assert footprint(places, program.predicates[-1].expr) == places.mask(["m"])
    assert spectrace.explore(instance).property == "Low"


def test_a_definition_in_an_argument_of_one_that_calls_it() -> None:
    text = NESTED.replace("low(a, low", "first(low") + "def first(rest: bool) = low(a, rest)\n"
    program = lower(bind(load_model(Source("nested.spec", text))))
    e = program.predicates[-1].expr
    flat = rewrite(
        e,
        lambda x: (
            subst(x.body, {x.name: x.value})
            if isinstance(x, Let) and x.name.startswith("rest")
            else x
        ),
    )
    assert footprint(state_layout(program.vars), flat) == (0b1111,)
