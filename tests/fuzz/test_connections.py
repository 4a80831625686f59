"""`network tcp` in every engine, against the oracle."""

import re
from collections import Counter
from contextlib import suppress

import pytest
from tiers import split_seeds

import spectrace
from fuzz.comparing import compare_check, compare_proof, has_given_up
from fuzz.compiled_python import check_compiled
from fuzz.composed.connections import EVERY
from fuzz.composed.laws import PROOF
from fuzz.diagrams import compare_cycles, compare_diagrams
from fuzz.plain_graph import build_small_graph
from fuzz.product import outcome_of
from fuzz.tcp_protocols import TcpProtocol, draw_cases
from fuzz.test_composed_specs import compare, sample_comparisons
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate
from spectrace.proofs.induction import EncodingTimeout

pytestmark = pytest.mark.verdict


def test_the_interpreter_agrees_with_the_oracle(tmp_path):
    found = Counter()
    for _, path, expected in draw_cases(range(10), tmp_path, 100):
        result = spectrace.check(path, engine="python", audit=False)
        compare_check(expected, outcome_of(result, path.read_text()))
        found[result.verdict == "holds"] += 1
    assert found[True] and found[False]


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(10, 40, in_ci=8), ids=str)
def test_every_engine_agrees_with_the_oracle(seeds, tmp_path):
    compared = 0
    for seed, path, expected in draw_cases(seeds, tmp_path):
        text = path.read_text()
        results = [check_compiled(path), spectrace.check(path, symmetry=seed % 3 > 0)]
        for result in results:
            compare_check(expected, outcome_of(result, text))
            assert str(result) and not result.internal_errors
        reduced = spectrace.check(path, reduce=True)
        assert (reduced.verdict == "holds") == (results[0].verdict == "holds"), text
        compare_diagrams(path, seed, expected)
        if not expected.safety and "bound" not in text:
            compare_cycles(
                re.sub("(?m)^reachable .*", "", text), seed
            )  # a missing witness comes first
        compared += 1
    assert compared >= len(seeds) / 3


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(10, 20, in_ci=4), ids=str)
def test_the_prover_agrees_with_the_oracle(seeds, tmp_path):
    for seed, path, expected in draw_cases(seeds, tmp_path):
        options = [{"method": "bmc", "depth": 4}, {}, {"find_lemmas": True}][seed % 3]
        with suppress(EncodingTimeout):
            proof = outcome_of(spectrace.prove(path, **options, **PROOF), path.read_text())
            if not has_given_up(proof):
                compare_proof(expected, proof, options.get("depth"))


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 50, in_ci=8), ids=str)
def test_what_the_prover_assumes_is_true_in_every_state(seeds):
    states = 0
    for seed in seeds:
        instance = with_unlimited_capacities(spectrace.bind(TcpProtocol(seed).text()))
        graph = build_small_graph(instance)
        for state in graph.states if graph else ():
            scope = EvaluationScope(instance, state)
            assert all(evaluate(e, {}, scope) for e in instance.guarantees), (seed, state)
            states += 1
    assert states > 10 * len(seeds)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(10, 30, in_ci=3), ids=str)
def test_connections_compose_with_the_rest_of_the_language(seeds, tmp_path):
    made = compare([EVERY * (100 + seed) - 1 for seed in seeds], tmp_path, sample_comparisons)
    assert made["machine code"] > len(seeds) / 2
