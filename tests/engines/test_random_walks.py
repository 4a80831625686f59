"""Random walks by machine code are behaviours of the reference interpreter, and their findings are
real.
"""

from __future__ import annotations

import os
from itertools import pairwise
from pathlib import Path
from unittest.mock import Mock

import pytest
from agreement import instance_of
from hypothesis import HealthCheck, Phase, given, reject, seed, settings
from judgements import passes_despite
from models import specs
from tiers import long

import spectrace
from spectrace.core.base.errors import BindError
from spectrace.core.engines.native.jit import compiled
from spectrace.core.engines.python.explore import ReferenceSearch, state_key
from spectrace.core.engines.results import Limits, Verdict
from spectrace.core.models import presenter
from spectrace.core.report.named_values import strip_names
from spectrace.core.spec.semantics.interpreter import successors
from spectrace.core.spec.typed.ir import ErrorKind

pytestmark = pytest.mark.verdict
COMMON = settings(
    deadline=None, database=None, suppress_health_check=list(HealthCheck), phases=[Phase.generate]
)
SEED, SPECS = (
    int(os.environ.get(f"SPECTRACE_{name}", default))
    for name, default in (("SEED", 0), ("SPECS", 50))
)
STATES = 300


def compare(text: str) -> None:
    try:
        instance = instance_of(text)
    except BindError:
        reject()
    explorer = ReferenceSearch(instance, Limits(max_states=STATES), True)
    whole = explorer.run()
    result = spectrace.simulate(instance, traces=30, depth=8, seed=len(text))
    if result.verdict == "deadlock" and whole.trace is None:  # an idle state has steps
        assert spectrace.check(instance.model).verdict == "deadlock", text
    elif whole.verdict is Verdict.HOLDS or (
        whole.verdict is Verdict.VIOLATED and whole.trace is None
    ):
        assert passes_despite(result, "property *"), text
        assert all(whole.fired[name] for name, n in result.result.fired.items() if n), text
        assert all(
            result.result.witnesses[name] >= n
            for name, n in whole.witnesses.items()
            if name in result.result.witnesses
        ), text
        for trace in map(strip_names, result.traces[:3]):
            assert all(state_key(state) in explorer.states for state in trace.states), text
            assert all(state_key(a) != state_key(b) for a, b in pairwise(trace.states)), text
            # a walk ends early only where no step changes the state
            if len(trace) < 8 and instance.bound is None:
                last = trace.states[-1]
                assert all(
                    o.state == last for a in instance.actions for o in successors(instance, a, last)
                ), text
    elif (
        result.verdict != "nothing_found"
        and whole.trace is not None
        and result.result.trace is not None
    ):
        # the full search finds a shortest counterexample
        assert len(result.result.trace) >= len(whole.trace), text


@pytest.mark.slow(drafts=True)
def test_random_specs() -> None:
    settings(COMMON, max_examples=5)(seed(1)(given(specs())(compare)))()


@pytest.mark.slow
@pytest.mark.parametrize("examples", [SPECS // 4, long(SPECS)])
def test_many_random_specs(examples: int) -> None:
    settings(COMMON, max_examples=examples)(seed(1000 + SEED)(given(specs())(compare)))()


UNEVEN_ACTIONS = """type Choice = 0..9
var many: 0..1000 = 0
var few: 0..1000 = 0
action Many(c: Choice)
    many += 1
action Few
    few += 1
action Never(c: Choice)
    require c < 0
    few := 0
terminal: true
instance main:
"""


@pytest.mark.parametrize("engine", ["native", "python"])
def test_actions_are_chosen_evenly(engine: str) -> None:
    """The number of parameter values must not matter."""
    instance = instance_of(UNEVEN_ACTIONS)
    fired = spectrace.simulate(instance, traces=3, depth=100, seed=3, engine=engine).result.fired
    assert fired["Many"] + fired["Few"] == 300 and 110 < fired["Few"] < 190 and fired["Never"] == 0


@pytest.mark.parametrize("engine", ["native", "python"])
def test_weights(engine: str) -> None:
    instance = instance_of(UNEVEN_ACTIONS)
    fired = spectrace.simulate(
        instance, traces=3, depth=100, seed=3, engine=engine, weights={"Few": 0.25}
    ).result.fired
    assert 35 < fired["Few"] < 90
    alone = spectrace.simulate(
        instance, traces=1, depth=100, seed=3, engine=engine, weights={"Few": 0}
    ).result.fired
    assert alone == {"Many": 100, "Few": 0, "Never": 0}


IDLE = """type Choice = 0..199
var rare: 0..100 = 0
var plain: 0..100 = 0
var wide: map 0..LAST -> 0..65535 = {_k: 0 for _k in 0..LAST}
action Rare(c: Choice)
    rare := min(100, rare + 1) if c == 7 else rare
action Plain
    require plain < 100
    plain += 1
    wide[LAST] := plain
action Idle
    wide := {k: wide[k] for k in 0..LAST}
instance main:
"""


@pytest.mark.parametrize(("engine", "last"), [("native", 0), ("native", 199), ("python", 0)])
def test_stuttering_steps_are_left_out(engine: str, last: int) -> None:
    """Such steps do not make their action rarer, do not end a walk and are no deadlock.  `Idle`,
    which has no other
    steps, counts as fired once.
    """
    instance = instance_of(IDLE.replace("LAST", str(last)))
    fired = spectrace.simulate(instance, traces=1, depth=100, seed=3, engine=engine).result.fired
    assert fired["Rare"] + fired["Plain"] == 100 and 30 < fired["Rare"] < 70 and fired["Idle"] == 1
    if engine == "native":
        result = spectrace.simulate(instance, traces=3, depth=300, seed=3)
        assert (result.verdict, result.steps) == ("nothing_found", 600)


def test_a_state_that_only_stutters_is_no_shorter_counterexample() -> None:
    text = """var x: 0..9 = 0
        action Park
            require x == 0 or x == 9
            x := 9
        action Go
            require x < 5
            x += 1
        invariant Low: x != 5
        instance main:"""
    result = spectrace.simulate(instance_of(text.replace("\n        ", "\n")), seed=1)
    assert result.verdict == "violated" and len(result.result.trace) == 5


def test_the_code_is_optimised_if_many_walks_are_left(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """Optimised code fires each action as often as unoptimised code does."""
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    instance = instance_of(UNEVEN_ACTIONS.replace("1000", "999"))
    improved = []
    improve = compiled.MachineCode.optimise
    monkeypatch.setattr(
        compiled.MachineCode, "optimise", lambda self: improved.append(improve(self))
    )
    monkeypatch.setattr(compiled, "SECONDS_PER_LINE", 1e3)
    unoptimised = spectrace.simulate(instance, traces=100, depth=100, seed=3)
    assert not improved
    monkeypatch.setattr(compiled, "SECONDS_PER_LINE", 0.0)
    assert (
        spectrace.simulate(instance, traces=100, depth=100, seed=3).result.fired
        == unoptimised.result.fired
    )
    assert len(improved) == 1


@pytest.mark.slow(drafts=True)
def test_an_action_with_a_tiny_weight_is_still_chosen() -> None:
    """A positive weight is never rounded to 0, however large the others are."""
    fired = spectrace.simulate(
        instance_of(UNEVEN_ACTIONS), traces=40_000, depth=100, seed=3, weights={"Many": 1e12}
    ).result.fired
    assert 0 < fired["Few"] < 100 < fired["Many"]


def test_invalid_weights() -> None:
    instance = instance_of(UNEVEN_ACTIONS)
    with pytest.raises(spectrace.Error, match="no action `Fewer`"):
        spectrace.simulate(instance, weights={"Fewer": 1})
    with pytest.raises(spectrace.Error, match="the weight of Few is -1"):
        spectrace.simulate(instance, weights={"Few": -1})


@pytest.mark.slow(drafts=True)
def test_the_counterexample_of_a_long_walk_is_shortened() -> None:
    """The reported counterexample is shorter than the walk that found the violation."""
    text = """type Far = 0..1000
        var x: Far = 0
        var y: Far = 0
        var z: Far = 0
        action Right
            require x < 1000
            x += 1
        action Up
            require y < 1000
            y += 1
        action Back
            require x > 0
            x -= 1
        invariant Near: y < 600
        instance main:
        """
    result = spectrace.simulate(
        instance_of(text.replace("        ", "", 1).replace("\n        ", "\n")),
        traces=50,
        depth=3000,
        seed=1,
    )
    assert (
        result.result.property == "Near"
        and len(result.result.trace) < len(result.traces[-1]) < 3000
    )


@pytest.mark.parametrize(
    "rest",
    ["instance i:\n    bound 6 // (2 - x) > 0\n", "terminal: 6 // (2 - x) > 0\ninstance i:\n"],
)
def test_a_fault_outside_actions_and_invariants(rest: str) -> None:
    instance = instance_of("var x: 0..2 = 0\naction Up\n    require x < 2\n    x += 1\n" + rest)
    native, python = (
        spectrace.simulate(instance, engine=engine).result for engine in ("native", "python")
    )
    assert (python.verdict, python.message, python.place) == (
        "spec_fault",
        native.message,
        native.place,
    )


@pytest.mark.parametrize("engine", ["native", "python"])
def test_an_evaluation_error_has_its_kind(engine: str) -> None:
    instance = instance_of("var x: 0..1 = 0\naction Count\n    x := x + 1\ninstance main:\n")
    result = spectrace.simulate(instance, traces=1, depth=5, seed=1, engine=engine).result
    assert result.error_kind is ErrorKind.UNDEFINED


def test_a_reference_walk_is_not_copied_at_each_step(monkeypatch: pytest.MonkeyPatch) -> None:
    instance = instance_of("var x: 0..5 = 0\naction Turn\n    x := (x + 1) % 6\ninstance main:\n")
    make_trace = Mock(wraps=presenter.Trace)
    monkeypatch.setattr(presenter, "Trace", make_trace)
    walks = spectrace.simulate(instance, traces=1, depth=100, engine="python")
    assert [state["x"] for state in walks.traces[0].states] == [n % 6 for n in range(101)]
    assert make_trace.call_count == 1
