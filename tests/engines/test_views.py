"""`view` in an instance: of the states with the same view only the first is explored, and the
verdict says so.
"""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise
from pathlib import Path

import pytest
from rich_specs import write_rich
from tiers import long

import spectrace
from spectrace.core.base.errors import BindError, SpecErrors, UsageError
from spectrace.core.base.source import Source
from spectrace.core.engines.native import carry, viewed
from spectrace.core.engines.native.jit import compiled
from spectrace.core.engines.replay import outcomes
from spectrace.core.engines.results import Limits, Result
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed import ir

CLOCKS = (Path(__file__).parents[1] / "exports" / "features" / "view.spec").read_text(
    encoding="utf-8"
)
ENGINES = "native", "python"


def check(text: str, **settings) -> Result:
    return spectrace.check(load_model(Source("view.spec", text)), **settings)


@pytest.mark.slow(drafts=True)
def test_unbounded_clocks_have_few_views() -> None:
    results = [
        check(CLOCKS, symmetry=False),
        check(CLOCKS, engine="python"),
        check(CLOCKS, threads=2),
    ]
    assert [(r.verdict, r.distinct_states, r.exhaustive) for r in results] == [
        ("holds", n, False) for n in (152, 152, 36)
    ]
    assert results[2].data()["view"].startswith("view, {n: clock[n] - ") and not results[2].warnings
    assert "up to the view" in str(results[0]) and "(it omits tries)" in "".join(
        results[0].verbose()
    )


@pytest.mark.slow(drafts=True)
def test_the_same_with_optimised_code_and_levels_that_are_carried_over(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(compiled, "SECONDS_PER_LINE", 0.0)
    monkeypatch.setattr(viewed, "IMPROVED_AFTER", 0.0)
    monkeypatch.setattr(carry, "MIN_TRANSITIONS", 0)
    monkeypatch.setattr("spectrace.core.spec.typed.capacities.FIRST_MAGNITUDE", 2)
    text = (
        "sort N\nvar c: map N -> int = {n: 0 for n in N}\nvar all: int = 0\naction Up(n: N)\n"
        "    all += 1\n    c[n] += 1\n"
    )
    result = check(text + "instance i: N = 2\n    view {n: c[n] % 4 for n in N}\n")
    assert (result.distinct_states, result.depth) == (10, 6)


COUNTED = """
var x: 0..2 = 0
var laps: int = 0
var q: seq[bool] = []
action Go
    x := (x + 1) % 3
    laps += 1 if x == 0 else 0
action Skip
    require x == 0
    laps += 1
"""


@pytest.mark.parametrize("engine", ENGINES)
def test_a_counterexample_is_a_real_trace(engine: str) -> None:
    result = check(
        COUNTED + "invariant I: x < 2 or laps % 2 == 0\ninstance i: view x, laps % 2, q\n",
        engine=engine,
    )
    assert [s.action for s in result.trace] == ["Skip", "Go", "Go"] and "shortest" not in str(
        result
    )
    instance = result.reporter.instance
    states = result.trace.states
    assert all(
        after in [o.state for _, o in outcomes(instance, s)] for s, after in pairwise(states)
    )


@pytest.mark.parametrize("engine", ENGINES)
def test_properties_that_a_view_leaves_open_are_unknown(engine: str) -> None:
    text = COUNTED + (
        "invariant I: laps >= 0 and q == []\nliveness L: eventually laps == 9\ninstance i: view x\n"
    )
    result = check(text, engine=engine)
    assert (result.verdict, result.exhaustive, result.distinct_states) == ("unknown", False, 3)
    shown = "\n".join(result.verbose())
    assert "behaviours may be missing" in shown and "property L" in shown
    result = check(text + "reachable Far: laps == 5\n", engine=engine)
    assert (result.verdict, result.stopped_by) == (
        "unknown",
        "view",
    ) and "not reached so far: Far" in str(result)


@pytest.mark.parametrize("engine", ENGINES)
def test_an_undefined_view_is_an_evaluation_error(engine: str) -> None:
    result = check(COUNTED + "instance i: view laps % 2, 4 // (2 - x), q\n", engine=engine)
    assert (result.verdict, len(result.trace)) == ("spec_fault", 2) and result.message.startswith(
        "the view: "
    )
    assert "view.spec:11" in str(result)


def test_many_initial_states_with_few_views() -> None:
    text = (
        "var x: 0..4999 in 0..4999\nterminal: true\ninvariant I: x < 4000\n"
        "instance i: view x // 1000\n"
    )
    assert check(text, max_states=10).verdict == "violated"


def test_an_identity_of_a_parameter_stays_apart() -> None:
    text = (
        "sort N\nparam root: N\nvar s: set[N] = {}\naction Add(n: N)\n    s += {n}\n"
        "instance i: N = 3, view s\n"
    )
    assert check(text).distinct_states == 6


@pytest.mark.parametrize("flag", ["reduce", "save", "resume", "disk", "ray"])
def test_incompatible_flags_are_refused(flag: str, tmp_path: Path) -> None:
    with pytest.raises(UsageError, match=f"--{flag} cannot be combined with the `view`"):
        check(CLOCKS, **{flag: {"reduce": True, "ray": "local"}.get(flag, tmp_path)})


def test_simulate_and_prove_ignore_the_view() -> None:
    model = load_model(
        Source("view.spec", COUNTED + "invariant I: laps < 3\ninstance i: view x, q[0]\n")
    )
    assert (
        spectrace.simulate(model, seed=0).verdict
        == spectrace.prove(model, method="bmc", depth=4).verdict
        == "violated"
    )


def test_view_can_be_an_identifier() -> None:
    text = (
        "param view: int\nvar x: 0..view = 0\naction A\n    x := view - x\n"
        "instance i: view = 2, view x + view\n"
    )
    assert check(text).distinct_states == 2


@pytest.mark.verdict
@pytest.mark.parametrize(
    "seeds",
    [
        range(2),
        pytest.param(range(2, 15), marks=pytest.mark.slow),
        long(range(15, 40)),
    ],
    ids=["few", "many", "more"],
)
def test_a_view_of_everything_changes_nothing(seeds: range) -> None:
    """With symmetry, this compares the orbits of views with those of states."""
    for seed in seeds:
        try:
            model = replace(load_model(Source("random.spec", write_rich(seed).text)), properties=())
            (decl,) = model.instances.values()
            seen = replace(decl, view=tuple(ir.Read(v.type, v.name) for v in model.vars.values()))
            instances = bind(model), bind(replace(model, instances={decl.name: seen}))
        except SpecErrors, BindError:
            continue
        results = [
            spectrace.explore(i, Limits(max_depth=4), symmetry=seed % 4 > 0, deadlock=False)
            for i in instances
        ]
        plain, same = (
            (r.verdict, r.distinct_states, r.transitions, r.cut, len(r.trace or ()))
            for r in results
        )
        assert plain == same and results[1].viewed, seed


def test_the_guard_of_a_dead_action_is_read_behind_the_view() -> None:
    text = "var x: 0..3 = 0\nvar y: 0..3 = 2\naction Go\n    x := (x + 1) % 4\n"
    text += "action Dead\n    require y == 2\n    require y == 1\n"
    (warning,) = check(text + "instance i:\n    view x\n").warnings
    assert "line 7" in warning
