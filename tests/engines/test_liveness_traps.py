"""Small specs on which other liveness checkers were once wrong, each with the verdict that follows
from the semantics.
"""

from __future__ import annotations

import signal
from dataclasses import replace

import pytest
from endless import is_counterexample

from spectrace import Limits, Result, Verdict, bind, explore
from spectrace.core.base.source import Source
from spectrace.core.engines.native.liveness import chunks, lassos
from spectrace.core.spec.language.load import load_model

pytestmark = pytest.mark.verdict
CLIMB = (
    "var x: 0..9 = 0\n{}action Up\n    require x < 9\n    x += 1\nliveness L: eventually x == 9\n"
    "instance main:\n    bound x < 5"
)
FLIP = "var x: 0..1 = 0\n{}action Flip\n    x := 1 - x\n"
TRAPS = {
    "nothing has to happen": (FLIP.format("") + "liveness L: eventually x == 1", "violated"),
    "something has to": (FLIP.format("fair ") + "liveness L: eventually x == 1", "holds"),
    # Go(false) changes nothing, so taking it for ever does not satisfy the fairness of Go.
    "a way that changes nothing does not stand for another one": (
        "var x: 0..1 = 0\nfair action Go(to: bool)\n    x := 1 if to else x\n"
        "liveness L: eventually x == 1",
        "holds",
    ),
    # Stay is fair but changes nothing, so it does not force Flip.
    "and nothing that fairness asks for": (
        FLIP.format("") + "fair action Stay\n    x := x\nliveness L: eventually x == 1",
        "violated",
    ),
    # Every step of Other is also a step of Flip.
    "the fairness of a component depends on its steps": (
        "var y: bool = false\n"
        + FLIP.format("fair ")
        + "fair action Other\n    require x == 0\n    x := 1\n"
        "strongly fair action Done\n    require x == 1 and not y\n    y := true\n"
        "liveness L: eventually y",
        "holds",
    ),
    "a cycle is not the whole component": (
        "var x: 0..2 = 0\nfair action Up\n    require x < 2\n    x += 1\nfair action Down\n"
        "    x := 0\n"
        "liveness L: always eventually x == 2",
        "violated",
    ),
    "a deadlock stutters forever": (
        "var x: 0..2 = 0\nfair action Up\n    require x < 2\n    x += 1\n"
        "liveness L: always eventually x == 0",
        "violated",
    ),
    "both contradictory properties are false": (
        FLIP.format("fair ")
        + "liveness L: eventually always x == 0\nliveness M: eventually always x == 1",
        "violated",
    ),
    "a bound hides behaviours": (CLIMB.format("fair "), "unknown"),
    "a counterexample within a bound is real": (CLIMB.format(""), "violated"),
}


def result(text: str, engine: str, limits: Limits | None = None) -> Result:
    """Adds a sort to the spec, so that symmetry reduction applies, and checks it."""
    head, _, instance = text.partition("instance main:")
    named = (
        "sort P\nvar last: P? = none\naction Name(p: P)\n    require last == none\n    last := p"
    )
    text = f"protocol trap\n{named}\n{head.rstrip()}\ninstance main: P = 2{instance}\n"
    bound = bind(load_model(Source("trap", text)))
    actual = explore(
        bound, limits, deadlock=False, engine=engine.split()[0], symmetry="plain" not in engine
    )
    if actual.verdict is Verdict.VIOLATED:
        assert actual.trace is not None
        assert is_counterexample(
            bound, next(t for t in bound.temporal if t.name == actual.property), actual.trace
        )
    return actual


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("engine", ["native", "native plain", "python"])
@pytest.mark.parametrize("name", TRAPS)
def test_trap(name: str, engine: str) -> None:
    text, verdict = TRAPS[name]
    assert result(text, engine).verdict == verdict


@pytest.mark.parametrize("engine", ["native", "native plain", "python"])
def test_a_limit_hides_behaviours(engine: str) -> None:
    text, _ = TRAPS["something has to"]
    actual = result(text, engine, Limits(max_states=2))
    assert (actual.verdict, actual.stopped_by) == (Verdict.UNKNOWN, "states")


@pytest.mark.slow(drafts=True)
def test_edges_count_against_the_memory_limit() -> None:
    bound = bind("peterson", "served", {"Thread": 4})
    safety = explore(replace(bound, temporal=()), symmetry=False)
    both = explore(bound, symmetry=False)
    assert both.peak_memory_bytes > safety.peak_memory_bytes + 4 * both.transitions
    for more, verdict in ((4 * both.transitions, Verdict.UNKNOWN), (4_000_000, Verdict.HOLDS)):
        actual = explore(bound, Limits(max_memory=safety.peak_memory_bytes + more), symmetry=False)
        assert (actual.verdict, actual.stopped_by) == (
            verdict,
            "memory" if verdict is Verdict.UNKNOWN else None,
        )


@pytest.mark.parametrize("kernel", ["components", "mark_fair"])
def test_ctrl_c_in_the_last_component_gives_no_verdict(
    kernel: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Halted actions have no valid successors, and the kernel may end without noticing."""

    def interrupt(*_: object) -> int:
        signal.raise_signal(signal.SIGINT)
        return 0

    monkeypatch.setattr(lassos.CYCLE_KERNELS, kernel, interrupt)
    cycle = "var x: 0..2 = 0\nfair action Flip\n    x := 1 - x\nliveness L: eventually x == 2"
    assert result(cycle, "native").stopped_by == "interrupt"


@pytest.mark.parametrize("module", [chunks, lassos])
def test_too_many_nodes_give_no_verdict(monkeypatch: pytest.MonkeyPatch, module: object) -> None:
    monkeypatch.setattr(module, "MAX_NODES", 1)
    assert result(TRAPS["something has to"][0], "native").stopped_by == "memory"
