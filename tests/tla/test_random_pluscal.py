"""Random algorithms have the same states in both syntaxes, and with the official translation."""

from __future__ import annotations

import re
import subprocess
from collections import Counter
from functools import partial
from pathlib import Path

import pytest
from exports import tlc
from random_pluscal import draw_module
from tiers import chunks

from spectrace.core.base.errors import SpecErrors
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.core.tla.algorithms.loading import load_with_algorithms
from spectrace.core.tla.language.load import load
from spectrace.core.tla.semantics.context import EvaluatorOptions
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model

pytestmark = pytest.mark.verdict
MAX_STATES = 150


def load_text(text: str, choice: str) -> Model | None:
    """None if it is refused."""
    has_default = "CONSTANT defaultInitValue" in text
    config = "SPECIFICATION Spec CHECK_DEADLOCK FALSE"
    config += " CONSTANT defaultInitValue = defaultInitValue" if has_default else ""
    try:
        return load_with_algorithms(
            partial(load, "Test.tla", text=text, config_text=config), choice
        ).model
    except SpecErrors:
        return None


def explore(model: Model | None) -> dict[str, object] | None:
    """The outcome, the counts and the states of a search."""
    if model is None:
        return None
    evaluator = Evaluator(model, EvaluatorOptions(lambda line: None))
    result = search(evaluator, TlaSearchOptions(max_states=MAX_STATES))
    names = [variable.name for variable in model.variables]
    return {
        "outcome": result.outcome,
        "generated": result.generated,
        "fired": result.fired,
        "states": {frozenset(zip(names, state, strict=True)) for state in result.states},
    }


def translate_officially(jar: str, texts: list[str], folder: Path) -> list[str | None]:
    """Each module with its translation; None if it is refused."""
    paths = [folder / str(number) / "Test.tla" for number in range(len(texts))]
    for path, text in zip(paths, texts, strict=True):
        path.parent.mkdir(exist_ok=True)
        path.write_text(text)
    program = Path(__file__).with_name("Translations.java")
    command = [*tlc.JAVA, *tlc.SHORT, "-cp", jar, str(program)]
    requests = "".join(f"-nocfg\t{path}\n" for path in paths)
    subprocess.run(command, input=requests, text=True, check=True, timeout=tlc.TIMEOUT_SECONDS)
    written = [path.read_text() for path in paths]
    return [text if re.search("BEGIN TRANSLATION", text) else None for text in written]


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_both_syntaxes_give_the_same_states(chunk: int) -> None:
    outcomes: Counter[object] = Counter()
    for seed in range(15 * chunk, 15 * (chunk + 1)):
        module = draw_module(seed)
        explored = explore(load_text(module.p, "algorithm"))
        assert explored == explore(load_text(module.c, "algorithm")), seed
        outcomes[explored and explored["outcome"]] += 1
    assert outcomes["complete"] >= 3


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_the_official_translation_has_the_same_states(chunk: int, tmp_path: Path) -> None:
    seeds = range(1000 + 40 * chunk, 1000 + 40 * (chunk + 1))
    texts = [draw_module(seed).p if seed % 2 else draw_module(seed).c for seed in seeds]
    translated = translate_officially(tlc.jar(), texts, tmp_path)
    compared = 0
    for seed, text, official in zip(seeds, texts, translated, strict=True):
        model = load_text(official, "translation") if official else None
        assert explore(model) == explore(load_text(text, "algorithm")), seed
        if model:  # this also compares the fairness
            assert [(x.translation, x.flags) for x in model.algorithms] == [("matches", ())], seed
            compared += 1
    assert compared >= len(seeds) // 2
