"""Runs the reference evaluator on TLA+ that a test gives as text."""

from __future__ import annotations

import re

from spectrace.core.tla.language.load import load
from spectrace.core.tla.semantics.context import EvaluatorOptions
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.values import Value

STANDARD = "Integers, Sequences, FiniteSets, TLC"


def module_text(body: str, extends: str = STANDARD) -> str:
    return f"---- MODULE Test ----\nEXTENDS {extends}\n{body}\n====\n"


def file_name(module: str) -> str:
    return re.search(r"MODULE (\w+)", module)[1] + ".tla"


def evaluator_for(module: str, config: str, options: EvaluatorOptions | None = None) -> Evaluator:
    return Evaluator(load(file_name(module), text=module, config_text=config).model, options)


def value_of(
    expression: str, extends: str = STANDARD, options: EvaluatorOptions | None = None
) -> Value:
    """The value of a constant expression, which may use the model values `m1`, `m2` and `t_1`."""
    module = module_text(f"CONSTANTS m1, m2, t_1\nResult == {expression}", extends)
    loaded = load("Test.tla", text=module, config_text="CONSTANTS m1 = m1 m2 = m2 t_1 = t_1")
    return Evaluator(loaded.model, options).evaluate(loaded.expression("Result"))
