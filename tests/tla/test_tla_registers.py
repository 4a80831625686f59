"""Machine code sets the same registers and draws the same values as the reference evaluator."""

from __future__ import annotations

import random

import pytest
from random_effects import draw_model
from tiers import chunks
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.core.tla.semantics.sampling import SplitMix


@pytest.mark.verdict
@pytest.mark.parametrize("chunk", chunks(20))
def test_searches_agree(chunk: int) -> None:
    for seed in range(6 * chunk, 6 * chunk + 6):
        texts = draw_model(random.Random(seed))
        reference, compiled = evaluators = [evaluator_for(*texts) for _ in range(2)]
        for evaluator in evaluators:
            evaluator.holds(evaluator.model.assumptions[0].term)
        reference.context.random = SplitMix([0])
        expected = search(reference, TlaSearchOptions(depth_first=seed % 3 == 2))
        exploration = TlaExploration(compiled.model, compiled, deadlock=False)
        exploration.depth_first = seed % 3 == 2
        outcome = exploration.run()
        assert (expected.outcome, outcome.kind) == ("complete", None), texts[0]
        collect = set if exploration.depth_first else list  # the reference renumbers these
        assert collect(exploration.states()) == collect(expected.states), texts[0]
        assert outcome.generated == expected.generated, texts[0]
        assert compiled.context.registers == reference.context.registers, texts[0]
        exploration.close()


@pytest.mark.parametrize("engine", ["python", "compiled"])
def test_a_search_that_draws_is_not_exhaustive(engine, tmp_path):
    module = tmp_path / "Test.tla"
    module.write_text(module_text("VARIABLE x Init == x = 0 Next == x' = RandomElement(0..9)"))
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    result = spectrace.check(module, engine=engine)
    assert result.verdict == "unknown" and not result.exhaustive
    assert "not exhaustive" in str(result) and "only the values that were drawn" in str(result)
