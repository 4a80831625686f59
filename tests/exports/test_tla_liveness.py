"""Random specs with fairness, exported: TLC, the interpreter and the native engine, with symmetry
and without, agree on them.

SPECTRACE_SEED (a number) selects other specs, and SPECTRACE_SPECS sets how many.
"""

from __future__ import annotations

import os
import re
from dataclasses import replace
from pathlib import Path

import pytest
from fuzz.thresholds import THREADS, lowered
from liveness_specs import agree, circling_text, passing_text, small
from nested_liveness_specs import load, measure_lassos, nested_text
from test_tla import run_tlc
from tiers import deal_seeds
from tlc import jar, without_java

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.operators.table import apply

SEED = int(os.environ.get("SPECTRACE_SEED", "0"))
SPECS = int(os.environ.get("SPECTRACE_SPECS", 60))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("numbers", deal_seeds(range(SPECS), 4))
def test_tlc_agrees_on_fairness(numbers: range, tmp_path: Path) -> None:
    jar()
    for number in numbers:
        text = (circling_text, passing_text)[number // 2 % 2](number)
        with lowered(THREADS):
            verdicts = agree(text, 1 + number // 4 % 3)
        if verdicts is None:
            continue
        instance = bind(load_model(Source("random", text)))
        # TLA+ cannot express `recoverable`
        asked = [t for t in instance.temporal if t.kind != "recoverable"]
        hold, others = ([t for t in asked if verdicts[t.name] == holds] for holds in (True, False))
        if not hold or (others and number % 2):  # TLC is slow, so it runs only once for each spec
            hold = []
            others = [others[number // 2 % len(others)]]
        tlc = run_tlc(
            replace(instance, temporal=tuple(hold or others)), False, tmp_path, deadlock=False
        )
        assert tlc.holds == bool(hold), (
            f"{number}: {[t.name for t in hold or others]}\n{tlc.text[-1500:]}\n\n{text}"
        )


@pytest.mark.verdict
@pytest.mark.slow
def test_tlc_agrees_on_nested_formulas(tmp_path: Path) -> None:
    jar()
    count = max(1, SPECS // 10)
    for number in range(SEED * count, (SEED + 1) * count):
        text = nested_text(number)
        instance = load(text)
        if not small(instance):
            continue
        with lowered(THREADS):
            lengths = measure_lassos(instance, 1 + number % 3)
        hold = [t for t in instance.temporal if lengths[t.name] is None]
        violated = [t for t in instance.temporal if lengths[t.name] is not None]
        for asked in filter(None, (hold, violated[:1])):
            tlc = run_tlc(replace(instance, temporal=tuple(asked)), False, tmp_path, deadlock=False)
            assert tlc.holds == (asked is hold), f"{number}\n{tlc.text[-1500:]}\n\n{text}"


@pytest.mark.slow
def test_conditions_without_variables(tmp_path: Path) -> None:
    """TLC evaluates `<>TRUE` as false."""
    jar()
    text = """protocol constant
        sort P
        var x: 0..1 = 0
        fair action Flip
            x := 1 - x
        liveness A: eventually len(P) == 2
        liveness B: eventually always len(P) == 2
        liveness C: x == 0 leads_to len(P) == 2
        liveness D: forall p, q: P. p != q leads_to x == 1
        liveness E: forall p, q: P. p != q leads_to always p != q
        instance two: P = 2
        """
    instance = bind(load_model(Source("constant", re.sub("^        ", "", text, flags=re.M))))
    assert run_tlc(instance, False, tmp_path, deadlock=False).holds
    (tmp_path / "false").mkdir()
    false = replace(
        instance,
        temporal=(replace(instance.temporal[0], first=apply("not", instance.temporal[0].first)),),
    )
    assert not run_tlc(false, False, tmp_path / "false", deadlock=False).holds


@pytest.mark.verdict
def test_our_tlc_agrees_on_fairness(tmp_path: Path) -> None:
    with without_java():
        test_tlc_agrees_on_fairness(range(1), tmp_path)
    assert any(tmp_path.glob("*.tla"))
