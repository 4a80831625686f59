"""Models with many variables, compressed rows and unused branches give the reference's result."""

from __future__ import annotations

import random

import numpy as np
import pytest
from fuzz.thresholds import COMPRESSED, SEARCH, THREADS, lowered
from test_tla_flat import eager as eager
from tiers import split_seeds
from tla_text import module_text

import spectrace
from spectrace.core.engines.native.searching.arena import Arena
from spectrace.core.engines.native.searching.pool import Pool

pytestmark = pytest.mark.verdict

EARLY = COMPRESSED | {
    f"{SEARCH}.search.COMPRESS_FROM_BYTES": 1 << 30,
    f"{SEARCH}.search.PLAIN_BYTES": 0,
    f"{SEARCH}.arena.RESTORED_ROWS": 8,
    "core.engines.native.tla.graph.PIECE_BYTES": 1000,
    "core.engines.native.tla.witnesses.PIECE_BYTES": 1000,
    "core.checking.tla.vacuity.SAMPLE_UNITS": 0,
}
GUARDS = [
    "{a} = {n}",
    "{a} < {b}",
    r"pc[p] = {n}",
    r"p \notin seen",
    r"({a} = {n} \/ {b} = 2)",
    r"(IF {a} = 0 THEN pc[p] = 0 ELSE {b} = {n})",
    r"(\E q \in seen : pc[q] = {n} /\ {a} > 0)",
]
CHANGES = {
    "pc": "pc' = [pc EXCEPT ![p] = {}]",
    "seen": r"seen' = seen \cup {{p}}",
    "owner": "owner' = p",
}
PROPERTIES = [
    "<>({a} = 2)",
    "[]<>({a} < 2)",
    "{a} = 1 ~> {b} > 0",
    r"\A p \in Nodes : pc[p] = 1 ~> p \in seen",
    "[]({a} = 2 => []({a} > 0))",
    "[][{a}' = {a} \\/ ENABLED Step0]_vars",
    "[]<><<Step0>>_vars \\/ <>[]({b} < 3)",
]


def draw_model(rng: random.Random) -> tuple[str, str]:
    numbers = [f"v{i}" for i in range(rng.choice([7, 12, 30, 66]))]
    used = rng.sample(numbers, 3)
    names = rng.sample([*numbers, *CHANGES], len(numbers) + len(CHANGES))
    wraps = rng.random() < 0.5  # otherwise the graph has few cycles, or none

    def fill(form: str) -> str:
        a, b = rng.sample(used, 2)
        return form.format(a=a, b=b, n=rng.choice([0, 0, 1, 2, 3]))

    def advance(value: str) -> str:
        return f"({value} + 1) % 3" if wraps else f"(IF {value} < 2 THEN {value} + 1 ELSE 2)"

    def draw_step(missing: list[str], depth: int) -> str:
        parts = [fill(rng.choice(GUARDS)) for _ in range(rng.choice([0, 0, 1, 2]))]
        changed = [x for x in missing if x in (*used, *CHANGES) and rng.random() < 0.35]
        kept = [x for x in missing if x not in changed]
        inner = rng.sample(kept, rng.randint(1, len(kept))) if depth and rng.random() < 0.5 else []
        effects = [
            CHANGES[x].format(advance("@")) if x in CHANGES else f"{x}' = {advance(x)}"
            for x in changed
        ]
        if inner:
            effects.append(rf"(({draw_step(inner, 0)}) \/ ({draw_step(inner, 0)}))")
        kept = [x for x in kept if x not in inner]
        unchanged = [f"UNCHANGED <<{', '.join(kept)}>>"] * bool(kept)
        place = rng.choice([0, len(effects), len(effects)])
        later = []
        if rng.random() < 0.2 and (read := [x for x in used if x in missing]):
            later = [f"{rng.choice(read)}' < 2"]
        return r" /\ ".join([*parts, *effects[:place], *unchanged, *effects[place:], *later])

    steps = [rf"Step{i} == \E p \in Nodes : {draw_step(names, 1)}" for i in range(5)]
    starts = r" /\ ".join(f"{x} = 0" for x in numbers)
    fair = [f"{rng.choice('WS')}F_vars(Step{i})" for i in range(5) if rng.random() < 0.7]
    definitions = "\n".join(steps)
    module = rf"""
CONSTANTS Nodes, None
VARIABLES {", ".join(names)}
vars == <<{", ".join(names)}>>
Init == {starts} /\ pc = [p \in Nodes |-> 0] /\ seen = {{}} /\ owner = None
{definitions}
Next == Step0 \/ Step1 \/ Step2 \/ Step3 \/ Step4
Spec == {r" /\ ".join(["Init", "[][Next]_vars", *fair])}
Swaps == Permutations(Nodes)
Bounded == {fill("{a} + {b} < 4")}
Typed == {fill("{a} < 3")} /\ (ENABLED Step1 \/ owner = None \/ owner \in Nodes)
Claim == {fill(rng.choice(PROPERTIES))}
"""
    chances = {"CONSTRAINT Bounded": 0.3, "SYMMETRY Swaps": 0.3, "PROPERTY Claim": 0.6}
    sections = " ".join(name for name, chance in chances.items() if rng.random() < chance)
    config = "CONSTANTS Nodes = {m, n} None = None SPECIFICATION Spec INVARIANT Typed"
    return module_text(module), f"{config} CHECK_DEADLOCK FALSE {sections}"


def summarise(result, with_counts=True):
    assert not result.internal_errors
    counts = result.distinct_states, result.transitions, result.depth, result.not_checked
    return result.verdict, result.exit, with_counts and result.trace is None and counts


def compare(seed, folder):
    rng = random.Random(seed)
    text, config = draw_model(rng)
    module = folder / "Test.tla"
    module.write_text(text)
    module.with_suffix(".cfg").write_text(config)
    expected = spectrace.check(module, engine="python")
    reduces = seed % 4 == 3
    with lowered(THREADS | (EARLY if seed % 3 else COMPRESSED)):
        found = spectrace.check(module, engine="compiled", threads=1 + seed % 2, reduce=reduces)
    assert summarise(found, not reduces) == summarise(expected, not reduces), (seed, text, config)


@pytest.mark.parametrize("seed", [1, 2])
def test_some_wide_models(seed, tmp_path):
    compare(seed, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 100, in_ci=8), ids=str)
def test_wide_models(seeds, tmp_path):
    for seed in seeds:
        compare(3 + seed, tmp_path)


@pytest.mark.parametrize("words", [2, 3, 7, 65, 300])
def test_compressed_rows_come_back(words):
    rng = np.random.default_rng(words)
    variety = rng.choice([1, 2, 9, 1 << 62], words)
    expected = rng.integers(0, variety, (5000, words)).astype(np.uint64) * np.uint64(0x100000001)
    arena = Arena(words, len(expected), expected.nbytes)
    arena.grow(expected.nbytes)
    arena.read(range(len(expected)))[:] = expected
    arena.compress(4500, Pool())
    assert arena.compressed >= 4096
    states = np.concatenate([rng.integers(0, 5000, 300), np.arange(5000)[::-1]])
    out = np.zeros((len(states), words), np.uint64)
    assert np.array_equal(arena.gather(states, out), expected[states])
    arena.decompress(Pool())
    assert np.array_equal(arena.read(range(5000)), expected)
