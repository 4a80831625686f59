"""Random specs with nested temporal formulas, and the lengths of their lassos."""

from __future__ import annotations

import random
import re
from dataclasses import replace

from liveness_specs import circling_text, passing_text
from support.endless import is_counterexample

from spectrace.core.base.source import Source
from spectrace.core.engines.native.liveness.edges import TooManyPermutations
from spectrace.core.engines.native.liveness.properties import LivenessChecker
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.python.graph_checks import check_liveness
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance

OPERATORS = ["and", "or", "implies", "implies", "leads_to"]


def draw_formula(rng: random.Random, conditions: list[str], depth: int, bound: str = "") -> str:
    """`conditions` may speak of the process `{p}`; `bound` is the name that stands for it."""
    if depth == 0:
        usable = [text for text in conditions if bound or "{p}" not in text]
        return f"({rng.choice(usable).replace('{p}', bound)})"
    if "{p}" in "".join(conditions) and rng.random() < 0.15:
        name = f"w{depth}"
        body = draw_formula(rng, conditions, depth - 1, name)
        return f"({rng.choice(['forall', 'exists'])} {name}: P. eventually {body})"
    deep = draw_formula(rng, conditions, depth - 1, bound)
    if rng.random() < 0.5:
        prefixes = ["always", "eventually", "not", "always eventually", "eventually always"]
        return f"({rng.choice(prefixes)} {deep})"
    operands = [deep, draw_formula(rng, conditions, rng.randrange(depth), bound)]
    rng.shuffle(operands)
    return f"({f' {rng.choice(OPERATORS)} '.join(operands)})"


def nested_text(number: int) -> str:
    """A random spec with fairness, whose properties are nested formulas."""
    rng = random.Random(number)
    if number % 2:
        text = circling_text(number)
        conditions = ["x == 0", "x == 1", "y != 1", "x < y", "s[{p}] == 0", "s[{p}] == 1"]
    else:
        text = passing_text(number)
        conditions = ["holder == none", "want == {}", "holder == {p}", "{p} in want", "at[{p}] < 1"]

    def draw(line: re.Match[str]) -> str:
        bound = rng.choice(["", "p"])
        premise, claim = (draw_formula(rng, conditions, rng.randint(1, 3), bound) for _ in range(2))
        prefix = "forall p: P. " if bound else ""
        return f"{line[1]} {prefix}{premise} implies {rng.choice(['always', 'eventually'])} {claim}"

    return re.sub(r"(liveness \w+:).*", draw, re.sub("recoverable.*\n", "", text))


def measure_lassos(instance: Instance, threads: int = 1) -> dict[str, int | None]:
    """The length of each property's counterexample, on which all engines must agree."""
    lengths = {}
    for prop in instance.temporal:
        trace = check_liveness(replace(instance, temporal=(prop,)), Result(Verdict.HOLDS)).trace
        lengths[prop.name] = None if trace is None else len(trace)
    for symmetry in (False, True) if any(n > 1 for n in instance.sorts.values()) else (False,):
        exploration = Exploration(instance, symmetry, deadlock=False)
        try:
            exploration.run(threads=threads)
            checker = LivenessChecker(exploration)
            with exploration.search.halting():
                for prop in instance.temporal:
                    try:
                        trace = checker.counterexample(prop)
                    except TooManyPermutations:
                        assert symmetry
                        continue
                    assert (None if trace is None else len(trace)) == lengths[prop.name], prop.name
                    assert trace is None or is_counterexample(instance, prop, trace), prop.name
        finally:
            exploration.close()
    return lengths


def load(text: str) -> Instance:
    return bind(load_model(Source("random", text)))
