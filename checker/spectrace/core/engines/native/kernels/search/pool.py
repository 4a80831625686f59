"""Hands calls of machine code to the sleeping threads of a pool (../../searching/pool.py).

In Python, each thread would take the GIL before and after its call, one at a time. With many
threads that takes as long as a round of the search. So the threads stay in `serve`, and never
return to Python between calls.

The first thread, which is the caller, writes a function and a list of *tasks*, the arguments of
each call, to the words at `pool` (pool_fields.py). Each other thread sleeps on a lock of its own,
and is woken by its release. Of n threads, thread i runs the tasks i, i + n, and so on. The last of
the others to finish releases the lock of the first.
"""

from ..instructions import call_at, fetch_add, load, store
from ..kernel_code import kernel
from ..table import called
from . import pool_fields as fields

BLOCKING = 1


@called
def run_share(pool, thread):
    """Runs one thread's tasks, and stores each result in place of the first argument.

    Each call gets 12 arguments, since a C function ignores those beyond its own.
    """
    for task in range(thread, load(pool, fields.COUNT), load(pool, fields.THREADS)):
        t = load(pool, fields.TASKS) + 8 * fields.TASK_WORDS * task
        first = load(t, 0), load(t, 1), load(t, 2), load(t, 3), load(t, 4), load(t, 5)
        last = load(t, 6), load(t, 7), load(t, 8), load(t, 9), load(t, 10), load(t, 11)
        store(t, 0, call_at(load(pool, fields.FUNCTION), *first, *last))


@called
def wake_others(pool):
    store(pool, fields.RUNNING, load(pool, fields.THREADS) - 1)
    for thread in range(1, load(pool, fields.THREADS)):
        call_at(load(pool, fields.RELEASE), load(pool, fields.LOCKS + thread))


@kernel("int64(int64, int64)")
def serve(pool, thread):
    """Runs the share of one thread whenever it is woken, until FUNCTION is 0. Not for the first."""
    while True:
        call_at(load(pool, fields.ACQUIRE), load(pool, fields.LOCKS + thread), BLOCKING)
        if load(pool, fields.FUNCTION) == 0:
            return 0
        run_share(pool, thread)
        if fetch_add(pool, fields.RUNNING, -1) == 1:
            call_at(load(pool, fields.RELEASE), load(pool, fields.LOCKS))


@kernel("int64(int64)")
def run(pool):
    wake_others(pool)
    run_share(pool, 0)
    if load(pool, fields.THREADS) > 1:
        call_at(load(pool, fields.ACQUIRE), load(pool, fields.LOCKS), BLOCKING)
    return 0


@kernel("int64(int64)")
def wake(pool):
    """Wakes the other threads without waiting for them, so that they can end."""
    wake_others(pool)
    return 0
