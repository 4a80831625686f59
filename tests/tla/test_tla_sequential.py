"""The compiled search that goes depth first, or gives exact statistics, is the reference's search."""

from __future__ import annotations

from contextlib import closing
from pathlib import Path
from random import Random

import pytest
import random_graph
from random_tla import RandomTla
from tiers import long
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.engines.native.searching import partition, worker
from spectrace.core.engines.native.tla import sequential
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.core.tla.replay import Inspector

STATISTICS = ["distinct", "generated", "queue", "diameter"]
SEEDS = [range(2), pytest.param(range(2, 24), marks=pytest.mark.slow), long(range(24, 200))]


@pytest.fixture(autouse=True)
def small_buffers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(worker, "first_cap", lambda _: 3)
    monkeypatch.setattr(partition, "FIRST_BITS", 2)
    monkeypatch.setattr(sequential, "SLICE", 5)


def compare(module: str, config: str, depth_first: bool) -> None:
    reference, compiled = (evaluator_for(module, config) for _ in range(2))
    expected = search(reference, TlaSearchOptions(max_states=2000, depth_first=depth_first))
    if expected.stopped_by == "states":
        return
    print(module, config, depth_first)
    exploration = TlaExploration(compiled.model, compiled, compiled.model.check_deadlock)
    exploration.depth_first = depth_first
    with closing(exploration):
        outcome = exploration.run()
        assert set(exploration.states()) == set(expected.states)
    assert (outcome.generated, outcome.levels) == (expected.generated, expected.levels)
    assert bool(outcome.kind) == (expected.outcome not in ("complete", "limit"))
    trace = [step.state for step in expected.trace]
    assert outcome.states in (trace, trace[:-1])
    inspector = Inspector(compiled.model, compiled)
    if outcome.kind and inspector.is_repeatable():
        assert inspector.find_failure(outcome.states).kind == expected.outcome


@pytest.mark.verdict
@pytest.mark.parametrize("seeds", SEEDS, ids=str)
def test_random_specs_depth_first(seeds: range) -> None:
    for seed in seeds:
        module, config = RandomTla(Random(seed), mistakes=0.03 * (seed % 3 == 0)).spec()
        compare(module, config + "CHECK_DEADLOCK FALSE" * (seed % 4 > 0), True)


@pytest.mark.verdict
@pytest.mark.parametrize("seeds", SEEDS, ids=str)
def test_statistics_decide_steps_constraints_and_invariants(seeds: range) -> None:
    def read() -> str:
        forms = ['TLCGet("{}")', 'TLCGet("stats").{}', 'TLCGet("stats")["{}" \\o ""]']
        return random.choice(forms).format(random.choice(STATISTICS))

    for seed in seeds:
        random = Random(seed)
        # Only the reference evaluator can take the last kind of step.
        body = rf"""VARIABLE x
Init == x \in 1..{random.randint(1, 9)}
Next == \/ \E n \in 1..(x % 6) : (x > 9 \/ x < 99) /\ x' = (n * x + {read()}) % 150
        \/ x % 7 = 1 /\ x' = IF x < 999 THEN (x + 1 + {read()}) % 150 ELSE x'
Bound == (x + {read()}) % 9 # 0
Allowed == (x' + {read()}) % 11 # 0
Inv == x + {read()} # 160
Stop == TLCSet("exit", x + {read()} = 170)"""
        parts = [
            "CONSTRAINT Bound",
            "ACTION_CONSTRAINT Allowed",
            "INVARIANT Inv",
            "CONSTRAINT Stop",
        ]
        config = " ".join(["INIT Init NEXT Next CHECK_DEADLOCK FALSE", *random.sample(parts, 2)])
        compare(module_text(body), config, seed % 2 == 0)


@pytest.mark.verdict
@pytest.mark.parametrize("seeds", SEEDS, ids=str)
def test_output_limits_and_temporal_properties(seeds: range, tmp_path: Path) -> None:
    more = r"""Fair == Spec /\ WF_node(node' \in Targets[node])
Live == []<>(node % 4 # 0)
View == node % 7
===="""
    path = tmp_path / "Graph.tla"
    for seed in seeds:
        random = Random(seed)
        graph = random_graph.RandomGraph.draw(seed)
        module = graph.format_module().replace("====", more)
        if is_audited := seed % 3 == 0:
            module = module.replace(', TLCGet("queue"), TLCGet("stats").diameter', "")
        path.write_text(module)
        claim = random.choice(["", "PROPERTY Narrow", "PROPERTY Live", "PROPERTY Live VIEW View"])
        path.with_suffix(".cfg").write_text(
            f"{random_graph.CONFIG.replace('Spec', 'Fair')} {claim}"
        )
        options = {
            "depth_first": is_audited or seed % 2 == 0,
            "early_liveness": False,
            "max_depth": random.choice([3, 99, 99]),
        }
        expected = spectrace.check(path, engine="python", **options)
        actual = spectrace.check(path, engine="compiled", **options)
        assert actual.engine == ("python" if "Narrow" in claim else "native")
        for name in ("printed", "distinct_states", "depth"):
            assert getattr(actual, name) == getattr(expected, name), (seed, name)
        # The engines may pick different lassos of a view, and not each is a behaviour.
        if options["depth_first"] and "view" in (actual.stopped_by, expected.stopped_by):
            assert "holds" not in (actual.verdict, expected.verdict), seed
            continue
        # Machine code also finds a lasso through a queued state. The whole graph must confirm it.
        if expected.stopped_by == "exit" and actual.property == "Live":
            path.write_text(module.replace('TLCSet("exit", TRUE)', "TRUE"))
            expected = spectrace.check(path, engine="python", **options | {"max_depth": 99})
        else:
            assert actual.stopped_by == expected.stopped_by, seed
        assert actual.verdict == expected.verdict, seed


def test_a_property_sees_the_queue_of_a_depth_first_search(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Init == x = 1
Next == x < 8 /\ x' \in {2 * x, 2 * x + 1}
Narrow == [](x > 0 => [](x < 0 \/ TLCGet("queue") < 6))"""
    path = tmp_path / "Test.tla"
    path.write_text(module_text(body))
    path.with_suffix(".cfg").write_text("INIT Init NEXT Next PROPERTY Narrow CHECK_DEADLOCK FALSE")
    assert spectrace.check(path).verdict == "violated"
    assert spectrace.check(path, engine="compiled", depth_first=True).stopped_by == "effects"


@pytest.mark.parametrize("engine", ["python", "compiled"])
@pytest.mark.parametrize(
    "config",
    [
        "NEXT Next CONSTRAINT Few INVARIANT Small",
        "NEXT Next CONSTRAINT Few PROPERTY Returns",
        "NEXT Guarded PROPERTY Returns",
        "NEXT Next CONSTRAINT Counted PROPERTY Returns",
        "NEXT Next CONSTRAINT Counted PROPERTY Returns SYMMETRY Same",
        "NEXT Counting PROPERTY Returns",
        "NEXT Counting PROPERTY Returns SYMMETRY Same",
        "NEXT Next CONSTRAINT Near INVARIANT Noted PROPERTY Returns SYMMETRY Same",
    ],
)
def test_final_statistics_and_registers_hide_no_violation(
    config: str, engine: str, tmp_path: Path
) -> None:
    body = r"""CONSTANT Node VARIABLE x
ASSUME TLCSet(1, 0)
Init == x = 0
Next == x' = x + 1
Guarded == TLCGet("distinct") > 0 /\ x' = (x + 1) % 9
Few == TLCGet("distinct") < 9
Counted == TLCSet(1, TLCGet(1) + 1) /\ TLCGet(1) < 10
Counting == x' = (x + 1) % 9 /\ Counted
Noted == TLCSet(1, x)
Near == x <= TLCGet(1) + 1 /\ x < 9
Small == x < 9
Returns == []<>(x < 8)
Same == Permutations(Node)"""
    path = tmp_path / "Test.tla"
    path.write_text(module_text(body))
    path.with_suffix(".cfg").write_text(f"CONSTANT Node = {{a, b}} INIT Init {config}")
    result = spectrace.check(path, engine=engine)
    can_replay = config.startswith("NEXT Next") and "SYMMETRY" not in config
    can_replay &= engine == "python" or "PROPERTY" not in config
    assert (result.verdict, result.distinct_states) == ("violated" if can_replay else "unknown", 9)


@pytest.mark.parametrize("engine", ["python", "compiled"])
def test_a_lasso_with_chance_is_never_a_pass(engine: str, tmp_path: Path) -> None:
    body = r"""VARIABLE x
Init == x = 0
Next == x < 40 /\ x' = x + RandomElement({1, 2})
Returns == []<>(x < 30)"""
    path = tmp_path / "Test.tla"
    path.write_text(module_text(body))
    path.with_suffix(".cfg").write_text("INIT Init NEXT Next PROPERTY Returns")
    result = spectrace.check(path, engine=engine, deadlock=False)
    assert result.verdict == ("violated" if engine == "python" else "unknown")
