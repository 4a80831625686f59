"""The threads of a search: they finish all calls, whatever happens, and end with their pool."""

import ctypes
import gc
import signal
import subprocess
import threading
import time
import weakref
from contextlib import suppress

import numpy as np
import pytest

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.python_process import python_command
from spectrace.core.engines.native.searching.pool import WORD, Pool, _address_of_function


@pytest.mark.parametrize("threads", [1, 2, 9])
def test_an_item_always_goes_to_the_same_thread(threads):
    pool = Pool(threads)
    idents = pool.map(lambda _: threading.get_ident(), range(20))
    assert idents[0] == threading.get_ident() and len(set(idents)) == threads
    function = ctypes.CFUNCTYPE(WORD, WORD)(lambda i: 2 * i + (threading.get_ident() != idents[i]))
    for count in (20, 0, 1, 5):
        results = pool.call(_address_of_function(function), [(i,) for i in range(count)])
        assert results == [*range(0, 2 * count, 2)]


def test_fewer_threads_do_the_work_if_no_more_can_start(monkeypatch):
    def refuse(_):
        raise RuntimeError("can't start new thread")

    pool = Pool(9)
    pool.map(abs, range(3))
    monkeypatch.setattr(threading.Thread, "start", refuse)
    assert pool.map(abs, range(20)) == [*range(20)]


def test_an_error_in_another_thread_is_raised():
    pool = Pool(4)
    with pytest.raises(ZeroDivisionError):
        pool.map(lambda i: 1 // (i - 3), range(4))
    assert pool.map(abs, range(4)) == [0, 1, 2, 3]


@pytest.mark.slow(drafts=True)
@pytest.mark.skipif(not hasattr(signal, "setitimer"), reason="needs alarms")
def test_no_call_outlives_a_time_limit():
    pool = Pool(5)
    running = set()

    def work(i):
        if i:  # an alarm may end the first call anywhere
            running.add(i)
            time.sleep(0)
            running.remove(i)

    for micros in range(200, 2200, 10):
        with suppress(TimeLimitExceeded), enforce_deadline(time.perf_counter() + micros / 1e6):
            while True:
                pool.map(work, range(5))
        assert not running


# Python runs audit hooks before a call of machine code, and signal handlers within them.
INTERRUPTED_IN_HOOK = """
import sys
from contextlib import suppress
from spectrace.core.base.python_process import python_command
from spectrace.core.engines.native.searching.pool import Pool

def interrupt(event, arguments):
    global events_left
    if event.startswith("ctypes."):
        events_left -= 1
        if events_left == 0:
            raise KeyboardInterrupt

def work(i):
    begun.append(i)
    if i:
        sum(range(200_000))
    ended.append(i)

pool, events_left = Pool(3), 0
pool.map(abs, range(3))
sys.addaudithook(interrupt)
for events_left in range(1, 20):
    begun, ended = [], []
    with suppress(KeyboardInterrupt):
        pool.map(work, range(3))
    assert sorted(ended) == ([0, 1, 2] if begun else []), (begun, ended)
assert begun
"""


def test_all_calls_end_or_none_begins_if_an_audit_hook_is_interrupted():
    """Ray installs such a hook. None can be removed, so this needs a process of its own."""
    ended = subprocess.run(python_command(INTERRUPTED_IN_HOOK), capture_output=True, text=True)
    assert (ended.returncode, ended.stderr) == (0, "")


@pytest.mark.parametrize("closes", [False, True])
def test_the_threads_end_with_their_pool_and_keep_nothing_alive(closes):
    pool = Pool(4)
    data = np.zeros(4)
    kept = weakref.ref(data)
    threads = pool.map(lambda _, _data=data: threading.current_thread(), range(4))[1:]
    gc.disable()
    try:
        del data
        assert kept() is None
        if closes:
            pool.close()
        else:
            del pool
        for thread in threads:
            thread.join(60)
            assert not thread.is_alive()
    finally:
        gc.enable()
