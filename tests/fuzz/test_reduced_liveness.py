"""Liveness on the merged states of `--reduce`, against the reference interpreter's plain graph."""

from collections import Counter
from contextlib import closing
from dataclasses import replace
from itertools import count, islice

import pytest
from agreement import instance_of
from tiers import long

import spectrace
from fuzz.fair_protocols import FairProtocol
from fuzz.plain_graph import build_small_graph, is_violated
from fuzz.thresholds import REUSED_STATES, lowered
from spectrace.core.engines.liveness import report_liveness_violation
from spectrace.core.engines.native.liveness.edges import TooManyPermutations
from spectrace.core.engines.native.liveness.properties import LivenessChecker
from spectrace.core.engines.reduction.explore import ReducedSearch
from spectrace.core.sizing.widening import with_unlimited_capacities

pytestmark = pytest.mark.verdict
WHOLE_CHECK_EVERY = 8  # it searches twice for each violated property


def check_merged(instance, plain, symmetry: bool):
    """Returns the violated properties, whose traces are confirmed, and the reduction."""
    search = ReducedSearch(plain, symmetry, deadlock=False)
    exploration, result = search.explore(replace(instance, properties=()), spectrace.Limits())
    with closing(exploration):
        assert result.verdict == "holds"
        checker = LivenessChecker(exploration)
        try:
            traces = [(prop, checker.counterexample(prop)) for prop in instance.temporal]
        except TooManyPermutations:
            return check_merged(instance, plain, symmetry=False)
    found = [report_liveness_violation(plain, result, p, t) for p, t in traces if t is not None]
    return {each.property for each in found}, exploration.reduction


def list_vacuous(result) -> list[str]:
    return sorted(entry.subject for entry in result.not_checked if entry.kind == "property")


def compare(seed: int) -> Counter | None:
    """Returns what the spec has covered, or None if it is too large."""
    text = FairProtocol(seed).text()
    instance = instance_of(text)
    plain = with_unlimited_capacities(instance)
    if not (graph := build_small_graph(plain)):
        return None
    expected = {prop.name for prop in plain.temporal if is_violated(plain, graph, prop)}
    violated, reduction = check_merged(instance, plain, symmetry=seed % 5 > 0)
    assert violated == expected, f"seed {seed}:\n{text}"
    if seed % WHOLE_CHECK_EVERY == 0 or instance.model.limited:
        strict = seed % (2 * WHOLE_CHECK_EVERY) == 0
        with lowered(REUSED_STATES if seed % 3 else {}):
            result = spectrace.check(instance.model, reduce=True, every=True, strict=strict)
        assert {each.property for each in (result, *result.others)} - {None} == expected, text
        assert str(result) and result.data()["safety"] and not result.internal_errors
        if strict and result.verdict == "holds":
            assert list_vacuous(result) == list_vacuous(spectrace.check(instance.model)), text
    merged = {frozenset(reduction.light(state).items()) for state in graph.states}
    holding = len(plain.temporal) - len(expected)
    return Counter(merged=len(merged) < len(graph.states), violated=len(expected), holds=holding)


@pytest.mark.parametrize(
    ("first", "specs"),
    [
        (1, 4),
        pytest.param(100, 40, marks=pytest.mark.slow),
        *(long(1000 * n, 250) for n in range(1, 9)),
    ],
)
def test_merging_keeps_every_verdict(first: int, specs: int) -> None:
    totals = sum(islice(filter(None, map(compare, count(first))), specs), Counter())
    print(dict(totals))
    assert min(totals["merged"], totals["violated"], totals["holds"]) >= specs / 4
