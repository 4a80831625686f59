"""Code that uses `warnings`, whose native lock the scheduler cannot replace."""

import subprocess
import threading
import time
import warnings
from functools import partial
from types import SimpleNamespace

import pytest

import spectrace
from spectrace.core.base.python_process import python_command
from spectrace.races import warnings_lock
from spectrace.races.primitives import PRIMITIVES
from spectrace.testing.concurrent import switch

pytestmark = [pytest.mark.verdict, pytest.mark.filterwarnings("always")]
race = partial(spectrace.race, saved=False, shrink=False, schedules=40)


@pytest.mark.parametrize("is_locked", [False, True])
def test_calls_that_warn_have_their_verdict(is_locked):
    def add(shop):
        warnings.warn("old", DeprecationWarning, stacklevel=1)
        with shop.lock if is_locked else threading.Lock():
            shop.count += 1

    with warnings.catch_warnings(record=True) as shown:
        result = race(
            lambda: SimpleNamespace(count=0, lock=threading.Lock()),
            add,
            add,
            invariant=lambda shop: shop.count == 2,
        )
    assert shown and result.verdict == ("accept" if is_locked else "reject")


def test_two_warnings_are_never_shown_at_once(monkeypatch):
    counts = [0]

    def show(*_):
        counts[0] += 1

    def warn(_):
        warnings.warn("old", stacklevel=1)

    monkeypatch.setattr(warnings, "showwarning", show)
    result = race(lambda: counts[0], warn, warn, invariant=lambda first: counts[0] == first + 2)
    assert result.verdict == "accept"


def test_another_call_can_see_a_warning_half_shown(monkeypatch):
    state = SimpleNamespace(is_showing=False)

    def show(*_):
        state.is_showing = True
        state.is_showing = False

    def warn(_):
        warnings.warn("old", stacklevel=1)

    def look(_):
        assert not state.is_showing

    monkeypatch.setattr(warnings, "showwarning", show)
    assert race(list, warn, look, invariant=lambda _: True).verdict == "reject"


def test_a_warning_can_be_recorded_between_two_looks_at_the_records():
    def warn(_):
        warnings.warn("old", stacklevel=1)

    def look(_):
        assert len(shown) == len(shown)

    with warnings.catch_warnings(record=True) as shown:
        assert race(shown.clear, warn, look, invariant=lambda _: True).verdict == "reject"


def test_two_threads_may_be_making_a_warning():
    class Locking(UserWarning):
        def __init__(self, text):
            with threading.Lock():
                super().__init__(text)

    def warn(_):
        warnings.warn("old", Locking, stacklevel=1)

    with warnings.catch_warnings(record=True):
        assert race(list, warn, warn, invariant=lambda _: True).verdict == "accept"


@pytest.mark.parametrize("is_locked", [False, True])
def test_another_call_can_see_a_warning_half_made(is_locked):
    state, lock = SimpleNamespace(is_making=False), threading.Lock()

    class Counted(UserWarning):
        def __init__(self, text):
            with lock if is_locked else threading.Lock():
                state.is_making = True
                state.is_making = False

    def warn(_):
        warnings.simplefilter("always")
        warnings.warn("old", Counted, stacklevel=1)

    def look(_):
        with lock:
            assert not state.is_making

    def setup():
        state.is_making = False

    with warnings.catch_warnings(record=True):
        result = race(setup, warn, look, invariant=lambda _: True)
    assert result.verdict == ("accept" if is_locked else "reject")


def test_another_warning_can_be_made_between_two_of_one_call():
    made = []

    class Listed(UserWarning):
        def __init__(self, text):
            made.append(text)

    def warn(*texts):
        for text in texts:
            warnings.warn(text, Listed, stacklevel=1)

    calls = (lambda _: warn("a", "c")), (lambda _: warn("b"))
    with warnings.catch_warnings(action="ignore"):
        result = race(made.clear, *calls, invariant=lambda _: made != ["a", "b", "c"])
    assert result.verdict == "reject"


def test_another_call_can_warn_between_two_changes_of_the_filters():
    def be_strict(_):
        warnings.simplefilter("error")
        warnings.simplefilter("ignore")

    def warn(_):
        warnings.warn("old", stacklevel=1)

    setup = partial(warnings.simplefilter, "ignore")
    with warnings.catch_warnings():
        assert race(setup, be_strict, warn, invariant=lambda _: True).verdict == "reject"


def test_a_thread_may_wait_while_it_makes_a_warning():
    def wait(event):
        class Waiting(UserWarning):
            def __init__(self, text):
                event.wait()

        warnings.warn("old", Waiting, stacklevel=1)

    def wake(event):
        event.set()
        warnings.warn("old", stacklevel=1)

    with warnings.catch_warnings(record=True):
        assert race(threading.Event, wait, wake, invariant=lambda _: True).verdict == "accept"


STUBBORN = """
import threading, warnings, spectrace
from contextlib import suppress

class Stubborn(UserWarning):
    def __init__(self, text):
        while True:
            with suppress(BaseException):
                threading.Event().wait()

def warn(_):
    warnings.warn("old", Stubborn)

with warnings.catch_warnings():  # its end takes the lock
    result = spectrace.race(list, warn, len, invariant=lambda _: True, saved=False, shrink=False)
print(result.verdict)
"""


def test_a_thread_that_cannot_be_stopped_does_not_keep_the_lock():
    """That thread stays for good, so it gets a process of its own."""
    ended = subprocess.run(python_command(STUBBORN), capture_output=True, text=True, timeout=300)
    assert ended.stdout == "reject\n", ended.stderr


def test_a_warning_is_shown_without_the_native_lock(monkeypatch):
    """The hook may block in native code, where its thread could never give the lock up."""

    def show(*_):
        with pytest.raises(RuntimeError):
            warnings._release_lock()

    def warn(_):
        warnings.warn("old", stacklevel=1)

    monkeypatch.setattr(warnings, "showwarning", show)
    assert race(list, warn, len, invariant=lambda _: True).verdict == "accept"


def test_a_filter_is_added_in_one_step():
    def ignore(_):
        warnings.filterwarnings("ignore", "old", append=True)

    def has_one(_):
        return len(warnings.filters) == 1

    with warnings.catch_warnings():
        result = race(
            warnings.resetwarnings, ignore, ignore, invariant=has_one, switch_in=["_py_warnings"]
        )
    assert result.verdict == "accept"


def test_no_point_within_a_change_of_the_filters_lets_another_change_begin():
    inside = []

    def change(_):
        with warnings._lock:
            assert not inside
            inside.append(1)
            switch("as a finalizer may")
            inside.pop()

    assert race(inside.clear, change, change, invariant=lambda _: True).verdict == "accept"


def test_a_warning_outside_a_schedule_is_shown():
    with PRIMITIVES, pytest.warns(UserWarning, match="old"):
        warnings.warn("old", stacklevel=1)


def test_overlapping_catch_warnings_leave_a_filter_behind():
    def ignore(_):
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")

    with warnings.catch_warnings():
        result = race(lambda: warnings.filters, ignore, ignore, invariant=is_in_force)
    assert result.verdict == "reject"


def is_in_force(filters):
    return warnings.filters is filters


def test_a_thread_may_wait_while_it_shows_a_warning(monkeypatch):
    lock = threading.Lock()

    def show(*_):
        with lock:
            pass

    def warn(_):
        warnings.warn("old", stacklevel=1)

    def hold_and_warn(_):
        with lock:
            time.sleep(0.001)
        warn(_)

    monkeypatch.setattr(warnings, "showwarning", show)
    assert race(list, warn, hold_and_warn, invariant=lambda _: True).verdict == "accept"


def test_the_lock_is_taken_again_as_often_as_it_was_held():
    with (
        PRIMITIVES,
        warnings._lock,
        warnings._lock,
        warnings_lock.released(),
        pytest.raises(RuntimeError),
    ):
        warnings._release_lock()
    with pytest.raises(RuntimeError):
        warnings._release_lock()
