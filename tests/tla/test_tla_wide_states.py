"""Models with many variables, compressed rows and unused branches give the reference's result."""

from __future__ import annotations

import random

import numpy as np
import pytest
from fuzz.thresholds import COMPRESSED, SEARCH, THREADS, lowered
from test_tla_disk import Cramped
from test_tla_flat import eager as eager
from tiers import split_seeds
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.engines.native.liveness import product
from spectrace.core.engines.native.searching.arena import Arena
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.engines.native.tla import graph, run, witnesses
from spectrace.core.tla.vacuity.gates import weaken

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


def write_model(folder, text, config):
    module = folder / "Test.tla"
    module.write_text(text)
    module.with_suffix(".cfg").write_text(config)
    return module


def compare(seed, folder):
    text, config = draw_model(random.Random(seed))
    module = write_model(folder, text, config)
    expected = spectrace.check(module, engine="python")
    reduces = seed % 4 == 3
    with lowered(THREADS | (EARLY if seed % 3 else COMPRESSED)):
        found = spectrace.check(module, engine="compiled", threads=1 + seed % 2, reduce=reduces)
    assert summarise(found, not reduces) == summarise(expected, not reduces), (seed, text, config)


def compare_resumed(seed, folder):
    """A resumed search has no edges of its first part, and needs all rows to compute them."""
    text, config = draw_model(random.Random(seed))
    module = write_model(folder, text, config + " VIEW vars" * (seed % 3 == 0))
    expected = spectrace.check(module, engine="python")
    options = {"engine": "compiled", "threads": 1 + seed % 2, "reduce": False}
    saved = folder / str(seed)
    with lowered(THREADS | EARLY):
        found = spectrace.check(module, save=saved, max_depth=2, **options)
        if found.stopped_by == "depth":
            found = spectrace.check(module, resume=saved, **options)
    assert summarise(found) == summarise(expected), (seed, text, config)


@pytest.mark.slow
def test_wide_models_resume(tmp_path):
    for seed in range(6):
        compare_resumed(seed, tmp_path)


def test_unchanged_tests_a_variable_that_has_its_new_value(tmp_path):
    body = r"""VARIABLES a, b, c, d, e, f, g, h
Init == a = 0 /\ b = 0 /\ c = 0 /\ d = 0 /\ e = 0 /\ f = 0 /\ g = 0 /\ h = 0
Next == h' = 1 /\ UNCHANGED <<a, b, c, d, e, f, g, h>>"""
    module = write_model(tmp_path, module_text(body), "INIT Init NEXT Next")
    result = spectrace.check(module, engine="compiled", audit=False)
    assert (result.verdict, result.exit) == ("deadlock", 11)


@pytest.mark.parametrize("seed", [1, 2])
def test_some_wide_models(seed, tmp_path):
    compare(seed, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 100, in_ci=8), ids=str)
def test_wide_models(seeds, tmp_path):
    for seed in seeds:
        compare(3 + seed, tmp_path)


IDLE = ", ".join(f"idle{i}" for i in range(9))
COUNTERS = rf"""
CONSTANT Nodes
VARIABLES pc, x, {IDLE}
idle == <<{IDLE}>>
vars == <<pc, x, idle>>
Init == pc = [p \in Nodes |-> 0] /\ x = 0 /\ {" = 0 /\\ ".join(IDLE.split(", "))} = 0
Move(p) == pc[p] < 3 /\ pc' = [pc EXCEPT ![p] = @ + 1] /\ UNCHANGED <<x, idle>>
Count == x' = (x + 1) % 8 /\ UNCHANGED <<pc, idle>>
Next == Count \/ \E p \in Nodes : Move(p)
Spec == Init /\ [][Next]_vars /\ WF_vars(Count) /\ \A p \in Nodes : WF_vars(Move(p))
Counting == Init /\ [][Next]_vars /\ WF_vars(Count)
Bounded == x < 7
Ends == <>[](\A p \in Nodes : pc[p] = 3)
Stays == <>[](x < 7)
Turns == []<><<x' = 0>>_x
Divides == <>[][8 \div (x' - 7) < 9]_x
Lasts == []((\A p \in Nodes : pc[p] > 0) => [](\E p \in Nodes : pc[p] > 0))
Sorted == (x < 9 \/ x > 20) => (ENABLED Count /\ ENABLED (UNCHANGED idle /\ x' = x /\ pc' = pc))
Unused == /\ \A p \in Nodes : (\E q \in Nodes : pc[q] = 3 /\ x = 9) => pc[p] > 0
          /\ ((pc = <<>> /\ x = 10) \/ (IF pc = <<>> THEN x = 11 ELSE FALSE)) => x > 0
          /\ (pc # <<>> /\ x = 12 /\ idle0 = 1) => x > 0
"""


def write_counters(folder, sections, spec="Spec"):
    config = f"CONSTANT Nodes = {{m, n}} SPECIFICATION {spec} CHECK_DEADLOCK FALSE {sections}"
    return write_model(folder, module_text(COUNTERS), config)


@pytest.mark.parametrize(
    ("sections", "exit"),
    [
        ("PROPERTIES Ends Turns Lasts", 0),
        ("PROPERTY Stays", 13),
        ("PROPERTY Divides", 75),
        ("CONSTRAINT Bounded INVARIANTS Sorted Unused", 0),
    ],
)
def test_compressed_counters(sections, exit, tmp_path, monkeypatch):
    monkeypatch.setattr(witnesses, "REPAYING_SECONDS", -1)
    module = write_counters(tmp_path, sections)
    with lowered(EARLY):
        found = spectrace.check(module, engine="compiled", threads=1, reduce=False)
    assert found.exit == exit
    assert summarise(found) == summarise(spectrace.check(module, engine="python"))


@pytest.mark.parametrize(("claim", "exit"), [("Ends", 0), ("Stays", 20)])
def test_only_a_violation_needs_the_product(claim, exit, tmp_path, monkeypatch):
    monkeypatch.setattr(product, "MAX_PAIRS", 0)
    module = write_counters(tmp_path, f"PROPERTY {claim}")
    assert spectrace.check(module, engine="compiled", reduce=False).exit == exit


def test_a_large_tableau_is_searched_in_pairs(tmp_path, monkeypatch):
    monkeypatch.setattr(product, "MASK_NODES", 0)
    assert spectrace.check(write_counters(tmp_path, "PROPERTY Stays"), engine="compiled").exit == 13


@pytest.mark.parametrize("is_repeatable", [True, False])
def test_steps_between_orbits(is_repeatable, tmp_path, monkeypatch):
    """If their successors do not match the edges of the search, all states are searched."""
    collect = graph.TlaGraph._collect_edges

    def collect_others(self):
        ends, targets = collect(self)
        return ends, targets[::-1]

    if not is_repeatable:
        monkeypatch.setattr(graph.TlaGraph, "_collect_edges", collect_others)
    module = write_counters(tmp_path, "PROPERTY Turns", "Counting")
    found = spectrace.check(module, engine="compiled", reduce=True)
    assert (found.exit, found.distinct_states) == (0, 80 if is_repeatable else 128)


def test_edges_that_cannot_be_computed_again(tmp_path, monkeypatch):
    monkeypatch.setattr(graph, "join_edges", lambda *_: 0)
    found = spectrace.check(write_counters(tmp_path, "PROPERTY Stays VIEW vars"), engine="compiled")
    assert found.exit == 13


def test_unused_premises_of_a_search_on_disk(tmp_path, monkeypatch):
    module = write_counters(tmp_path, "INVARIANT Unused")
    expected = spectrace.check(module, engine="python")
    monkeypatch.setattr(run, "TlaExploration", Cramped)
    found = spectrace.check(module, engine="compiled", disk=tmp_path / "states")
    assert found.exit == 0 and summarise(found) == summarise(expected)


def test_no_memory_to_restore_the_rows(tmp_path, monkeypatch):
    decompress = Partition.decompress

    def decompress_without_memory(partition):
        partition.memory = 0
        decompress(partition)

    monkeypatch.setattr(Partition, "decompress", decompress_without_memory)
    with lowered(COMPRESSED):
        found = spectrace.check(write_counters(tmp_path, "PROPERTY Lasts"), engine="compiled")
    assert (found.exit, found.stopped_by) == (20, "memory")


def test_a_gate_holds_wherever_its_predicate_does():
    rng = random.Random(0)

    def draw(depth):
        if not depth:
            return f"{rng.choice('xxy')} {rng.choice('=<#')} {rng.randrange(3)}"
        forms = [r"{} /\ {}", r"{} \/ {}", "IF {} THEN {} ELSE {}", "~{}"]
        form = rng.choice([*forms, rf"\E k{depth} \in 1..x : {{}}"])
        return form.format(*(f"({draw(rng.randrange(depth))})" for _ in range(3)))

    claims = {f"P{i}": draw(3) for i in range(40)}
    body = r"VARIABLES x, y Init == x \in 0..2 /\ y \in 0..2 Next == UNCHANGED <<x, y>>"
    body += "".join(f"\n{name} == {text}" for name, text in claims.items())
    evaluator = evaluator_for(
        module_text(body), f"INIT Init NEXT Next INVARIANT {' '.join(claims)}"
    )
    terms = [formula.term for formula in evaluator.model.invariants]
    x = {name for term in terms for name in term.free if name.data.name == "x"}
    excluded = 0
    for term in terms:
        gate = weaken(term, x)
        assert gate.free <= x
        for state in evaluator.initial_states():
            passes = evaluator.holds(gate, state)
            assert passes or not evaluator.holds(term, state)
            excluded += gate is not term and not passes
    assert excluded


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
