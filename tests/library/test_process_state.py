"""The library leaves the recursion limit and the trace function of the calling program alone."""

from __future__ import annotations

import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base import deadline, thread_stack


def depth_left() -> int:
    try:
        return 1 + depth_left()
    except RecursionError:
        return 0


def in_new_thread(function):
    """There the stack is as a program has it: tests themselves run with a deeper one."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(function).result()


def chain_of_definitions(folder: Path, length: int) -> Path:
    definitions = "".join(f"def g{i}() = g{i - 1}() + 1\n" for i in range(1, length))
    spec = folder / "chain.spec"
    spec.write_text(
        f"protocol chain\nvar x: 0..2 = 0\naction Up\n    x := 2\ndef g0() = x\n{definitions}"
        f"invariant Small: g{length - 1}() < {length}\n"
    )
    return spec


def test_a_limit_holds_for_one_thread() -> None:
    others = in_new_thread(depth_left)
    own = depth_left()
    with thread_stack.limit_call_depth(50):
        assert 50 <= depth_left() <= 55
        with thread_stack.limit_call_depth(3000):
            assert 3000 <= depth_left() <= 3005
            assert in_new_thread(depth_left) == others
    assert depth_left() == own


@pytest.mark.parametrize("engine", ["native", "python"])
def test_a_spec_that_is_deeper_than_the_limit(
    engine: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    spec = chain_of_definitions(tmp_path, 200)
    monkeypatch.delattr(sys, "setrecursionlimit")

    def use() -> None:
        with thread_stack.limit_call_depth(150):
            before = depth_left()
            for _ in ("cold", "from the cache"):
                result = spectrace.check(spec, engine=engine)
                assert result.data()["property"] == "Small" and "Small" in result.html()
            assert spectrace.explorer(spec).take(0).properties[0].name == "Small"
            assert depth_left() == before

    in_new_thread(use)


@pytest.mark.slow
def test_a_spec_that_is_too_deep(tmp_path: Path) -> None:
    spec = chain_of_definitions(tmp_path, 700)
    with pytest.raises(spectrace.BindError, match="too deeply"):
        in_new_thread(lambda: spectrace.check(spec))


@pytest.mark.slow
def test_an_unknown_python_gets_the_limit_of_the_process(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> None:
    monkeypatch.setattr(thread_stack, "LATEST_KNOWN", (3, 0))
    monkeypatch.setattr(thread_stack, "_counter_offset", thread_stack._counter_offset.__wrapped__)
    limit = 1000  # the default, which other libraries may have raised in this process
    request.addfinalizer(partial(sys.setrecursionlimit, sys.getrecursionlimit()))
    sys.setrecursionlimit(limit)

    def use() -> None:
        with thread_stack.limit_call_depth(3000):
            assert 2990 <= depth_left() <= 3010
            in_new_thread(thread_stack.with_deep_stack(int))
            assert 2990 <= depth_left() <= 3010
        deep = spectrace.check(chain_of_definitions(tmp_path, 200), engine="python")
        assert deep.data()["property"] == "Small"
        with pytest.raises(spectrace.BindError, match="too deeply"):
            spectrace.check(chain_of_definitions(tmp_path, 700))

    in_new_thread(use)
    assert sys.getrecursionlimit() == limit


class SlowFinalizer:
    def __del__(self) -> None:
        deadline.ACTIVE_LIMITS[-1].end = 0.0
        signal.raise_signal(signal.SIGALRM)


def test_a_deferred_limit_needs_no_trace_function(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(sys, "settrace")
    with (
        pytest.raises(deadline.TimeLimitExceeded),
        deadline.enforce_deadline(time.perf_counter() + 1000),
    ):
        SlowFinalizer()
        while True:
            pass


def test_a_deferred_interrupt_ends_a_loop(monkeypatch: pytest.MonkeyPatch) -> None:
    class Interrupted:
        def __del__(self) -> None:
            signal.raise_signal(signal.SIGINT)

    monkeypatch.delattr(sys, "settrace")
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt), deadline.interruptible():
            Interrupted()
            while True:
                pass
    finally:
        signal.signal(signal.SIGINT, before)
    assert signal.getsignal(signal.SIGALRM) is signal.SIG_DFL
    assert signal.getitimer(signal.ITIMER_REAL) == (0, 0)
