"""The edges that a search keeps are those that it would compute again, or else it keeps none."""

from __future__ import annotations

import random
from pathlib import Path
from unittest.mock import patch

import pytest
from fuzz.thresholds import THREADS, lowered
from test_tla_native_search import early_threads as early_threads
from test_tla_native_search import folder_at
from tiers import split_seeds
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.searching import edge_log, partition
from spectrace.core.engines.native.tla.graph import TlaGraph
from spectrace.core.engines.native.tla.machine import Tuning
from spectrace.core.engines.native.tla.run import TlaExploration

pytestmark = [pytest.mark.verdict, pytest.mark.usefixtures("early_threads")]

STEPS = [
    r"a' = (a + {n}) % Size /\ UNCHANGED <<b, s>>",
    r"a' = (a * {n} + b) % Size /\ b' = (b + 1) % 7 /\ s' = s",
    r"b' \in 0..{n} /\ UNCHANGED <<a, s>>",
    r"(\E k \in Nodes : s' = s \cup {{k}} \/ s' = s \ {{k}}) /\ UNCHANGED <<a, b>>",
    r"(a % {n} = 0 \/ b < 3) /\ UNCHANGED <<a, b, s>>",
    r"a = {n} /\ b = 0 /\ a' \in 0..Size - 1 /\ b' \in 0..6 /\ s' = s",  # it fills the buffer
    r"a % 97 = {n} /\ (\E t \in {{Nat}} : b \in t) /\ a' = 0 /\ UNCHANGED <<b, s>>",  # in Python
]
SECTIONS = {
    "CONSTRAINT Bounded": 0.3,
    "ACTION_CONSTRAINT Slow": 0.3,
    "CONSTRAINT Shallow": 0.1,
    "SYMMETRY Swaps": 0.1,
    "VIEW View": 0.1,
}
MODULE = r"""
CONSTANTS Nodes, Size
VARIABLES a, b, s{names}
Init == a \in 0..{initial} /\ b = 0 /\ s = {{}}{copies}
Step == {steps}
Next == Step{next_copies}
Spec == Init /\ [][Next]_<<a, b, s{names}>> /\ WF_<<a, b>>(Next)
Bounded == a + b # 5
Slow == b' # b + 2
Shallow == TLCGet("level") < 9
Swaps == Permutations(Nodes)
View == <<a, s>>
Returns == []<>(a < {goal})
"""


def draw_model(rng: random.Random) -> tuple[str, str]:
    steps = [step.format(n=rng.randint(1, 6)) for step in [*STEPS[:2], *rng.sample(STEPS, 3)]]
    wide = range(rng.choice([0, 0, 3, 9]))  # narrow rows take other ways through the kernels
    module = MODULE.format(
        names="".join(f", w{i}" for i in wide),
        copies="".join(f" /\\ w{i} = a" for i in wide),
        next_copies="".join(f" /\\ w{i}' = a'" for i in wide),
        initial=rng.choice([0, 9]),
        steps=" \\/ ".join(f"({step})" for step in rng.sample(steps, len(steps))),
        goal=rng.choice([1, 10**6]),
    )
    sections = " ".join(name for name, chance in SECTIONS.items() if rng.random() < chance)
    constants = f"CONSTANTS Nodes = {{m, n}} Size = {rng.choice([11, 200, 3000])}"
    config = f"{constants} SPECIFICATION Spec PROPERTY Returns CHECK_DEADLOCK FALSE {sections}"
    return module_text(module), config


def list_edges(texts: tuple[str, str], keeps: bool, *options: object) -> tuple[object, bool]:
    """Returns the graph after a search, and whether its edges were computed again."""
    evaluator = evaluator_for(*texts)
    exploration = TlaExploration(evaluator.model, evaluator, False, Tuning(split_after=500))
    exploration.may_keep_edges = keeps
    collect = TlaGraph._collect_edges
    try:
        outcome = exploration.run(*options)
        if outcome.search.stopped_by == "memory":
            return None, True
        with patch.object(TlaGraph, "_collect_edges", autospec=True, side_effect=collect) as spy:
            graph = exploration.build_graph([], [])
        return (outcome.generated, graph.ends.tolist(), graph.targets.tolist()), spy.called
    finally:
        exploration.close()


def compare_edges(seed: int, folder: Path) -> None:
    rng = random.Random(seed)
    texts = draw_model(rng)
    threads = rng.choice([1, 2, 5])
    way = rng.choice([*["plain"] * 5, "resumed", "memory", "states", "depth", "small log"])
    stops = {"states": Limits(max_states=rng.randint(5, 900)), "depth": Limits(max_depth=4)}
    limits = stops.get(way, Limits())
    expected, _ = list_edges(texts, False, limits, 1)
    if way == "memory":
        limits = Limits(max_memory=rng.randint(4, 20) << 20)
    if way == "resumed":
        list_edges(texts, True, Limits(max_depth=3), threads, None, folder_at(folder, False))
    saved = folder_at(folder, resumes=True) if (folder / "checkpoint.json").exists() else None
    with (
        patch.object(edge_log, "ROOM", 300 if way == "small log" else edge_log.ROOM),
        patch.object(edge_log, "SHARED_STATES", 4),
        patch.object(partition, "FIRST_BITS", 9),  # so that the table doubles within rounds
    ):
        found, is_recomputed = list_edges(texts, True, limits, threads, None, saved)
    assert found == expected or (way == "memory" and found is None), (seed, way, *texts)
    if way == "plain":
        assert is_recomputed == ("SYMMETRY" in texts[1] or "VIEW" in texts[1]), (seed, *texts)


def test_some_random_graphs(tmp_path: Path) -> None:
    compare_edges(1, tmp_path)


def test_a_lasso_needs_only_the_kept_edges(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Next == x' = (x + 1) % 3
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Settles == <>[](x = 0)"""
    (tmp_path / "Test.tla").write_text(module_text(body))
    (tmp_path / "Test.cfg").write_text("SPECIFICATION Spec PROPERTY Settles")
    collect = TlaGraph._collect_edges
    with patch.object(TlaGraph, "_collect_edges", autospec=True, side_effect=collect) as spy:
        result = spectrace.check(tmp_path / "Test.tla", engine="compiled", threads=1, audit=False)
    assert result.exit == 13 and not spy.called


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 400, in_ci=20), ids=str)
def test_random_graphs(seeds: range, tmp_path: Path) -> None:
    for seed in seeds:
        compare_edges(seed, tmp_path / str(seed))


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 100, in_ci=5), ids=str)
def test_random_lassos_stay(seeds: range, tmp_path: Path) -> None:
    """With SYMMETRY, a second search keeps the edges."""
    module = tmp_path / "Test.tla"
    for seed in seeds:
        text, config = draw_model(random.Random(seed))
        module.write_text(text)
        module.with_suffix(".cfg").write_text(config + " SYMMETRY Swaps" * ("Swaps" not in config))
        outcomes = []
        for keeps in (False, True):
            with patch.object(TlaExploration, "may_keep_edges", keeps):
                result = spectrace.check(module, engine="compiled", audit=False, threads=1)
            lasso = None if result.trace is None else (result.trace.states, result.trace.loop)
            outcomes.append((result.verdict, result.distinct_states, lasso))
        assert outcomes[0] == outcomes[1], (text, config)


DENSE = module_text(r"""
VARIABLE x
Spec == x = 0 /\ [][\E n \in 1..600 : x' = (x + n) % 5000]_x
Returns == []<>(x = 0)
""")


@pytest.mark.slow
def test_edges_count_as_memory_but_never_stop_a_search() -> None:
    edge_bytes = 4 * 600 * 5000
    peaks = []
    for limit in (None, edge_bytes):
        evaluator = evaluator_for(DENSE, "SPECIFICATION Spec PROPERTY Returns")
        exploration = TlaExploration(evaluator.model, evaluator)
        outcome = exploration.run(Limits(max_memory=limit))
        assert outcome.search.exhausted
        assert exploration.build_graph([], []).ends[-1] == 600 * 5000
        peaks.append(outcome.search.peak_memory_bytes)
        exploration.close()
    assert peaks[0] > edge_bytes > peaks[1]


@pytest.mark.slow
@pytest.mark.parametrize(("fairness", "verdict"), [("SF", "holds"), ("WF", "violated")])
def test_liveness_for_each_process_does_not_depend_on_the_threads(
    fairness: str, verdict: str, tmp_path: Path
) -> None:
    body = rf"""
VARIABLES open, waiting
vars == <<open, waiting>>
Gates == 1..5
Toggle == open' \in SUBSET Gates /\ UNCHANGED waiting
Arrive(g) == waiting' = waiting \cup {{g}} /\ UNCHANGED open
Pass(g) == g \in open \cap waiting /\ waiting' = waiting \ {{g}} /\ UNCHANGED open
Next == Toggle \/ \E g \in Gates : Arrive(g) \/ Pass(g)
Spec == open = {{}} /\ waiting = {{}} /\ [][Next]_vars /\ \A g \in Gates : {fairness}_vars(Pass(g))
Served == \A g \in Gates : []<>(g \in open) => (g \in waiting ~> g \notin waiting)
"""
    module = tmp_path / "Test.tla"
    module.write_text(module_text(body))
    module.with_suffix(".cfg").write_text("SPECIFICATION Spec PROPERTY Served")
    with lowered(THREADS):
        one, many = (spectrace.check(module, engine="compiled", threads=n) for n in (1, 4))
    assert (one.verdict, one.distinct_states, many.threads) == (verdict, 1024, 4)
    for key in ("verdict", "distinct_states", "trace", "loop"):
        assert one.data()[key] == many.data()[key]
