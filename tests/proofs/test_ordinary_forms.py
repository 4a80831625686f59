"""Sums, rings, logs and majorities are proved as written, and only where the search agrees."""

from __future__ import annotations

import pytest
from ordinary_specs import KINDS, SIZES, draw_spec
from tiers import split_seeds

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.proofs.any_size import prepare
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Query

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("kind", KINDS), pytest.mark.verdict]


def find_violation(model):
    for sizes in SIZES:
        result = spectrace.check(model, sizes=sizes, engine="python", max_states=60, audit=False)
        if result.trace is not None:
            return result
    return None


@pytest.mark.parametrize("seeds", split_seeds(4, 8, 1), ids=str)
def test_a_true_claim_is_proved(kind, seeds):
    for seed in seeds:
        text = draw_spec(kind, seed, is_flawed=False)
        model = load_model(Source("drawn.spec", text))
        assert find_violation(model) is None, text
        assert spectrace.prove(model, unbounded=True, jobs=1).verdict == "holds", text


@pytest.mark.parametrize("seeds", split_seeds(4, 8, 2), ids=str)
def test_the_step_at_which_the_search_fails_is_not_proved(kind, seeds):
    violations = 0
    for seed in seeds:
        text = draw_spec(kind, seed, is_flawed=True)
        model = load_model(Source("drawn.spec", text))
        if (result := find_violation(model)) is None:
            continue
        violations += 1
        proof, encoded = prepare(spectrace.bind(model), Settings())
        encoded.small = None  # it would refute the query before all axioms are tried
        query = Query(p.INITIALLY, result.property)
        if steps := result.trace.steps:
            query = Query(p.PRESERVED, result.property, proof.actions.index(steps[-1].action))
        assert encoded.ask(query, 0.03).status != "proved", text
    assert violations
