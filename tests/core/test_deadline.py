"""Limits on time and memory interrupt their own block, and only at points where an exception is
safe.
"""

from __future__ import annotations

import gc
import signal
import sys
import time
import weakref
from importlib import import_module
from pathlib import Path

import pytest

from spectrace.core.base import deadline
from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    cap_timeout,
    enforce_deadline,
    enforce_limits,
    suspend_limits,
)
from spectrace.core.spec.typed.types import Int, values
from spectrace.core.system.memory import memory_in_use


def expire_in(seconds: float) -> None:
    """Moves the innermost time limit to `seconds` from now, so that it cannot expire earlier on a
    slow machine.
    """
    deadline.ACTIVE_LIMITS[-1].end = time.perf_counter() + seconds
    deadline._set_timer()


def test_a_loop_is_interrupted() -> None:
    with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 0.01):
        while True:
            pass


def test_none_sets_no_timer() -> None:
    with enforce_deadline(None):
        assert signal.getitimer(signal.ITIMER_REAL)[0] == 0
    assert cap_timeout(None, None) is None and cap_timeout(None, 3.0) == 3.0


def test_a_block_past_its_limit_does_not_start() -> None:
    with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() - 1):
        raise AssertionError("begun")


def test_nested_limits() -> None:
    """When the inner block ends, the alarm of the outer one is set again."""
    with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 0.05):
        with enforce_deadline(time.perf_counter() + 100):
            pass
        while True:
            pass
    assert signal.getitimer(signal.ITIMER_REAL)[0] == 0


@pytest.mark.slow
def test_no_alarm_while_paused() -> None:
    finished = False
    try:
        with enforce_deadline(time.perf_counter() + 1000):
            expire_in(0.2)
            with suspend_limits():
                end = time.perf_counter() + 0.25
                while time.perf_counter() < end:
                    pass
                finished = True
    except TimeLimitExceeded:
        pass
    assert finished and signal.getitimer(signal.ITIMER_REAL)[0] == 0


def test_not_raised_in_a_finalizer() -> None:
    """Python would print and ignore an exception in `__del__`, so it is raised after the finalizer
    returns.
    """

    class Slow:
        ended = False

        def __del__(self) -> None:
            expire_in(0.01)
            end = time.perf_counter() + 0.05
            while time.perf_counter() < end:
                pass
            Slow.ended = True

    with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 1000):
        Slow()
        while True:
            pass
    assert Slow.ended


def test_too_much_memory() -> None:
    kept = []
    with pytest.raises(MemoryLimitExceeded), enforce_limits(None, memory_in_use() + (64 << 20)):
        while True:
            kept.append(bytes(range(256)) * 4096)
    assert len(kept) < 1024
    assert signal.getitimer(signal.ITIMER_REAL)[0] == 0


def test_an_alarm_while_the_block_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    """The handler must not leave a timer running: with the default handler restored, its alarm
    would kill the process.
    """
    set_timer = signal.setitimer

    def with_alarm(*given: float) -> None:
        set_timer(*given)  # type: ignore[arg-type]
        if sys._getframe(3).f_code.co_name != "_on_alarm":
            signal.raise_signal(signal.SIGALRM)

    monkeypatch.setattr(signal, "setitimer", with_alarm)
    with enforce_limits(time.perf_counter() + 1000, 1 << 50):
        pass
    assert not deadline.ACTIVE_LIMITS
    assert (
        signal.getitimer(signal.ITIMER_REAL)[0] == 0
        and signal.getsignal(signal.SIGALRM) is signal.SIG_DFL
    )


def test_not_raised_in_a_weak_reference_callback(monkeypatch: pytest.MonkeyPatch) -> None:
    """Python would print and ignore an exception there."""

    class Thing:
        pass

    ignored: list[object] = []
    monkeypatch.setattr(sys, "unraisablehook", ignored.append)
    for _ in range(20):
        with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 0.002):
            while True:
                things = [Thing() for _ in range(100)]
                kept = weakref.WeakSet(things)
                del things
    assert not ignored and not kept


@pytest.mark.parametrize(
    ("number", "raised"), [(signal.SIGALRM, TimeLimitExceeded), (signal.SIGINT, KeyboardInterrupt)]
)
def test_not_raised_in_a_garbage_collector_callback(
    number: int, raised: type[BaseException]
) -> None:
    """Python would print and ignore an exception there.

    The alarm would come again, but Ctrl-C would be lost.
    """
    ended = []

    def callback(phase: str, _: object) -> None:
        if phase == "stop" and not ended:
            if raised is TimeLimitExceeded:
                deadline.ACTIVE_LIMITS[-1].end = 0.0
            signal.raise_signal(number)
            ended.append(phase)

    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with (
            pytest.raises(raised),
            deadline.interruptible(),
            enforce_deadline(time.perf_counter() + 1000),
        ):
            gc.callbacks.append(callback)
            gc.collect(0)
    finally:
        gc.callbacks.remove(callback)
        signal.signal(signal.SIGINT, before)
    assert ended


def test_the_outer_limit_holds_in_an_inner_block() -> None:
    with (
        pytest.raises(TimeLimitExceeded),
        enforce_deadline(time.perf_counter() + 0.05),
        enforce_limits(time.perf_counter() + 1000, 1 << 50),
    ):
        while True:
            pass
    assert signal.getitimer(signal.ITIMER_REAL)[0] == 0


def test_listing_a_huge_type_ends_at_a_limit() -> None:
    with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 0.05):
        frozenset(values(Int(0, 10**30)))


def test_the_timer_of_the_caller_is_restored() -> None:
    """Test runners use the same timer for their time-outs."""
    alarms = []
    before = signal.signal(signal.SIGALRM, lambda *_: alarms.append(time.perf_counter()))
    started = time.perf_counter()
    try:
        signal.setitimer(signal.ITIMER_REAL, 0.2)
        with enforce_deadline(started + 100):
            time.sleep(0.05)
        while not alarms and time.perf_counter() < started + 10:
            time.sleep(0.01)
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, before)
    assert 0.2 <= alarms[0] - started < 10


EXPIRING_MODULE = """
import signal
from spectrace.core.base import deadline

deadline.ACTIVE_LIMITS[-1].end = 0.0
signal.raise_signal(signal.SIGALRM)
complete = True
"""
LIMITED_MODULE = """
import time
from spectrace.core.base.deadline import enforce_deadline

with enforce_deadline(time.perf_counter() + 0.01):
    while True:
        pass
"""


def test_an_import_is_finished_first(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "expiring.py").write_text(EXPIRING_MODULE)
    monkeypatch.syspath_prepend(tmp_path)
    with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 1000):
        import_module("expiring")
    assert sys.modules.pop("expiring").complete


def test_a_block_in_a_module_that_is_being_imported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "limited_module.py").write_text(LIMITED_MODULE)
    monkeypatch.syspath_prepend(tmp_path)
    with pytest.raises(TimeLimitExceeded):
        import_module("limited_module")


def test_not_wrapped_while_a_class_is_made() -> None:
    class Descriptor:
        def __set_name__(self, *_: object) -> None:
            deadline.ACTIVE_LIMITS[-1].end = 0.0
            signal.raise_signal(signal.SIGALRM)

    with pytest.raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 1000):
        type("Made", (), {"field": Descriptor()})
