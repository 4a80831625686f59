"""Hands calls to the sleeping threads of a pool (../../searching/pool.py).

In Python, each thread would take the GIL before and after its call, one at a time. With many
threads that takes as long as a round of the search.
"""

from numba import njit

from ..instructions import call_at, fetch_add, load, store
from ..kernel_code import kernel
from ..table import CALLED
from . import pool_fields as d

BLOCKING = 1


@njit(**CALLED)
def run_share(b, thread):
    """A function ignores the arguments beyond its own."""
    for task in range(thread, load(b, d.COUNT), load(b, d.THREADS)):
        t = load(b, d.TASKS) + 8 * d.TASK_WORDS * task
        first = load(t, 0), load(t, 1), load(t, 2), load(t, 3), load(t, 4), load(t, 5)
        last = load(t, 6), load(t, 7), load(t, 8), load(t, 9), load(t, 10), load(t, 11)
        store(t, 0, call_at(load(b, d.FUNCTION), *first, *last))


@njit(**CALLED)
def wake_others(b):
    store(b, d.RUNNING, load(b, d.THREADS) - 1)
    store(b, d.IS_STARTED, load(b, d.THREADS) > 1)
    for thread in range(1, load(b, d.THREADS)):
        call_at(load(b, d.RELEASE), load(b, d.LOCKS + thread))


@njit(**CALLED)
def wait_for_others(b):
    if load(b, d.IS_STARTED):
        call_at(load(b, d.ACQUIRE), load(b, d.LOCKS), BLOCKING)
        store(b, d.IS_STARTED, 0)


@kernel("int64(int64, int64)")
def serve(b, thread):
    """The life of each thread but the first."""
    while True:
        call_at(load(b, d.ACQUIRE), load(b, d.LOCKS + thread), BLOCKING)
        if load(b, d.FUNCTION) == 0:
            return 0
        run_share(b, thread)
        if fetch_add(b, d.RUNNING, -1) == 1:
            call_at(load(b, d.RELEASE), load(b, d.LOCKS))


@kernel("int64(int64)")
def run(b):
    wake_others(b)
    run_share(b, 0)
    wait_for_others(b)
    return 0


@kernel("int64(int64)")
def start(b):
    wake_others(b)
    return 0


@kernel("int64(int64)")
def wait(b):
    wait_for_others(b)
    return 0
