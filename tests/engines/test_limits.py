"""Limits apply in every phase: during compilation, in the initial states, and inside a single
condition.
"""

from __future__ import annotations

from contextlib import closing

import pytest
from agreement import instance_of
from machine import compile_search

import spectrace
from spectrace import simulate
from spectrace.core.engines.native.jit import child_process
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.spec.lower.layout import TooWide
from spectrace.core.spec.semantics.initial import initial_states

MANY_STARTS = "".join(f"var x{i}: 0..9 in Digit\n" for i in range(20))
MANY_STARTS = f"type Digit = 0..9\n{MANY_STARTS}action Go\n    x0 := 0\ninstance main:\n"
LONG_CONDITION = """var n: 0..1 = 0
type Far = 0..1000000000
action Go
    n := 1 - n
invariant Odd: forall a: Far. forall b: Far. (a + b) * (a - b) != n + 2
instance main:
"""
WIDE = """type Slot = 0..99999
var m: map Slot -> 0..15 = {k: 0 for k in Slot}
action Put
    require m[99999] < 2
    m[99999] += 1
terminal: true
instance main:
"""


def run(text: str, limits: Limits, compiled: bool = False) -> Result:
    """compiled: compile before the limits start, so that a short time limit expires in the
    search.
    """
    exploration = Exploration(instance_of(text))
    try:
        if compiled:
            compile_search()
            assert exploration.compiled
        return exploration.run(limits)
    finally:
        exploration.close()


@pytest.mark.parametrize(
    ("limits", "why", "states"),
    [
        (Limits(time_limit=0.3), "time", 0),
        (Limits(max_memory=30_000_000), "memory", 0),
        (Limits(max_states=50), "states", 50),
    ],
)
def test_limits_stop_a_huge_set_of_initial_states(limits: Limits, why: str, states: int) -> None:
    result = run(MANY_STARTS, limits, compiled=why == "time")
    assert (result.verdict, result.stopped_by, result.distinct_states) == (
        Verdict.UNKNOWN,
        why,
        states,
    )


@pytest.mark.slow(drafts=True)
def test_the_time_limit_stops_a_slow_condition() -> None:
    result = run(LONG_CONDITION, Limits(time_limit=0.3), compiled=True)
    assert (result.verdict, result.stopped_by, result.exhaustive) == (
        Verdict.UNKNOWN,
        "time",
        False,
    )


@pytest.mark.slow(drafts=True)
def test_the_time_limit_stops_code_that_was_compiled_before_an_edit(tmp_path) -> None:
    compile_search()
    path = tmp_path / "p.spec"
    for more in ("", "action Idle\n    pass\n"):
        path.write_text(f"protocol p\n{more}{LONG_CONDITION}")
        with closing(Exploration(spectrace.bind(path))) as exploration:
            assert exploration.compiled.halts
            assert exploration.run(Limits(time_limit=0.1)).stopped_by == "time"


def test_no_time_at_all() -> None:
    result = run(WIDE, Limits(time_limit=0.001))
    assert (result.verdict, result.stopped_by, result.distinct_states) == (
        Verdict.UNKNOWN,
        "time",
        0,
    )


def test_states_of_50_kb_are_searched_in_20_mb() -> None:
    result = run(WIDE, Limits(max_memory=20_000_000))
    assert (result.verdict, result.distinct_states) == (Verdict.HOLDS, 3)
    assert result.peak_memory_bytes < 400 * 50_000


@pytest.mark.slow(drafts=True)
def test_thousands_of_identities() -> None:
    text = "sort N\nvar x: N? = none\naction Take(n: N)\n    require x == none\n    x := n\n"
    text += "terminal: true\ninstance main: N = 4000\n"
    assert run(text, Limits()).distinct_states == 2


def test_a_state_that_is_too_wide_is_refused() -> None:
    text = """network bag capacity 1000000000
sort N
type K = 0..19
message M(a: set[K], b: set[K])
process N
    action Go
        send M({}, {}) to self
    on M(a, b)
        pass
instance main: N = 2
"""
    with pytest.raises(TooWide, match="a state of more than 64 MB"):
        run(text, Limits())


@pytest.mark.slow(drafts=True)
def test_a_long_module_is_compiled_in_a_subprocess(
    monkeypatch: pytest.MonkeyPatch, tmp_path: object
) -> None:
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    monkeypatch.setattr(child_process, "SUBPROCESS_LINES", 0)
    # this fallback would hide a failure of the subprocess
    monkeypatch.delattr(child_process, "compile_with")
    assert run(WIDE, Limits()).distinct_states == 3


def test_a_trace_from_one_of_many_initial_states() -> None:
    text = """type Byte = 0..255
var a: Byte in Byte
var b: Byte in Byte
action Go
    b := a
invariant Unlike: not (a == 250 and b == 251)
instance main:
"""
    result = run(text, Limits())
    assert result.trace is not None and not result.trace.steps
    assert result.trace.initial == {"a": 250, "b": 251}
    assert result.trace.initial in list(initial_states(instance_of(text)))


@pytest.mark.slow(drafts=True)
def test_walks_end_if_the_bound_excludes_all_initial_states() -> None:
    """Sampling until an initial state is within the bound would never end."""
    text = (
        "type Byte = 0..199\nvar a: Byte in Byte\nvar b: Byte in Byte\naction Go\n    a := 0\n"
        "instance main:\n"
    )
    assert simulate(instance_of(text), traces=2, depth=1, seed=1).traces
    assert not simulate(instance_of(text + "    bound a + b > 500\n"), traces=2, seed=1).traces
