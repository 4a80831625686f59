"""TLC agrees with the native engine on the exports of random specs.

This covers constructs that no shipped spec uses. SPECTRACE_SEED (a number) selects other specs.
"""

from __future__ import annotations

import os
import random
from pathlib import Path

import pytest
from hypothesis import HealthCheck, Phase, given, reject, seed, settings
from hypothesis import strategies as st
from models import attempted
from test_tla import agree, is_in_same_level, read_back, run_tlc
from tiers import chunks
from tlc import jar, without_java

from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.results import Limits, Result
from spectrace.core.report.export import Exporter, ExportError, steps
from spectrace.core.report.export.steps import MAX_COPIED
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance

pytestmark = pytest.mark.verdict
MAX_STATES = 5_000
SEED = int(os.environ.get("SPECTRACE_SEED", "0"))


def explore(instance: Instance, symmetry: bool, deadlock: bool) -> Result | None:
    """Our result, or None if the instance is too large, is trivial, or lacks the symmetry."""
    exploration = Exploration(instance, symmetry, deadlock=deadlock)
    try:
        result = exploration.run(Limits(max_states=MAX_STATES))
    finally:
        exploration.close()
    if result.stopped_by not in (None, "event"):
        return None
    if result.distinct_states < 2 or exploration.symmetry != symmetry:
        return None
    return result


def compare(text: str, symmetry: bool, folder: Path) -> None:
    deadlock = "deadlock: off" not in text.split("\n")[0]
    try:
        instance = bind(load_model(Source("random", text)))
        result = explore(instance, symmetry, deadlock)
        if result is None:
            reject()
        tlc = run_tlc(instance, symmetry, folder, deadlock)
    except BindError, ExportError:  # no initial value, or a loop that is too long for TLC
        reject()
    except AssertionError as error:
        # TLC's numbers have 32 bits: the export must have warned
        if "Overflow when computing" in str(error):
            exporter = Exporter(instance, symmetry, deadlock)
            exporter.text()
            assert exporter.numbers.warnings, text
            reject()
        raise AssertionError(f"{error}\n\n{text}") from error
    try:
        agree(result, tlc)
    except AssertionError as error:
        assert is_in_same_level(result, tlc), f"{result}\n\n{tlc.text[-2000:]}\n\n{text}\n\n{error}"
    read_back(instance, tlc, folder)


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_tlc_agrees_on_random_specs(chunk: int, tmp_path: Path, monkeypatch) -> None:
    jar()

    @seed(SEED * 1000 + chunk)
    @settings(
        max_examples=4,
        deadline=None,
        database=None,
        suppress_health_check=list(HealthCheck),
        phases=[Phase.generate],
    )
    @given(st.integers(0, 2**64 - 1), st.booleans())
    def run(number: int, symmetry: bool) -> None:
        # Half of the specs get the translation of long actions.
        monkeypatch.setattr(steps, "MAX_COPIED", -1 if number % 2 else MAX_COPIED)
        compare(attempted(random.Random(number).randint), symmetry, tmp_path)

    run()


def test_our_tlc_agrees_on_a_random_spec(tmp_path: Path) -> None:
    with without_java():
        compare(attempted(random.Random(2).randint), False, tmp_path)
