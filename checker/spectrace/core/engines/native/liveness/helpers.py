"""Runs searches of one state graph in parallel, in worker threads.

A worker only calls kernels and NumPy on arrays, which release the GIL. It delegates all else to the
thread that has started it, and waits for the answer. So machine code, the reference evaluator and
the tableaux are used by one thread, as they are without workers, and the limits and Ctrl-C, which
only that thread notices, interrupt them.

Workers run speculatively, and may give up at any time. What they leave, the caller does itself.
"""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable, Iterable
from contextlib import ExitStack, suppress
from functools import partial
from queue import SimpleQueue
from typing import Any

from spectrace.core.base.exits import Error
from spectrace.core.base.threads import start_thread, wait_for_item
from spectrace.core.engines.native.searching.memory import is_paging

SHARED_EDGES = 1 << 17  # a smaller graph is not worth several threads
# A guess of the memory that a worker takes, for each node and each edge of the graph.
NODE_BYTES = 128
EDGE_BYTES = 24

# In a worker, `ask` has the function that sends a request and waits for its answer.
_helper = threading.local()
_DISMISSED = object()  # in place of an answer


class _Dismissed(Exception):
    """Ends a worker whose requests are no longer answered."""


def delegate[**P, R](function: Callable[P, R], *args: P.args, **options: P.kwargs) -> R:
    """Calls a function. In a worker, the thread that has started it makes the call."""
    call = partial(function, *args, **options)
    result: R = _helper.ask(call) if hasattr(_helper, "ask") else call()
    return result


def count_helpers(threads: int, memory: int, nodes: int, edges: int) -> int:
    """How many workers should search a graph, if all but one may take `memory` bytes together."""
    if edges < SHARED_EDGES or is_paging():  # the arrays of other threads would not be paged
        return 1
    return min(threads, 1 + max(0, memory) // (1 + NODE_BYTES * nodes + EDGE_BYTES * edges))


def work_ahead[T](work: Callable[[T], bool], items: Iterable[T], threads: int) -> None:
    """Lets workers work on the items in order, until `work` returns False for one, or raises.

    After False, the work on later items is given up. Nothing is done unless there are several
    threads and items. Once all workers have ended, it raises what a delegated call or `work` has
    raised, unless `work` has only reached a limit.
    """
    if threads < 2 or len(pending := deque(enumerate(items))) < 2:
        return
    stops: list[int] = []  # the numbers of the items for which `work` has returned False
    requests: SimpleQueue[Callable[[], None] | None] = SimpleQueue()  # None: a worker has ended
    mailboxes: list[SimpleQueue[Any]] = [SimpleQueue() for _ in range(min(threads, len(pending)))]

    def run(mailbox: SimpleQueue[Any]) -> None:
        def ask(call: Callable[[], object]) -> object:
            if number > min(stops, default=number):
                raise _Dismissed
            requests.put(lambda: mailbox.put(call()))
            if (answer := mailbox.get()) is _DISMISSED:
                raise _Dismissed
            return answer

        try:
            _helper.ask = ask
            # The caller meets a limit again, if it gets that far.
            with suppress(_Dismissed, Error, MemoryError, RecursionError):
                while not stops:
                    try:
                        number, item = pending.popleft()
                    except IndexError:
                        return
                    if not work(item):
                        stops.append(number)
        finally:
            pending.clear()
            requests.put(None)

    helpers = []
    try:
        with suppress(RuntimeError):  # the system allows no more threads
            for mailbox in mailboxes:
                helpers.append(start_thread(run, mailbox))
        for _ in helpers:
            while request := wait_for_item(requests):
                request()
    finally:
        pending.clear()
        for mailbox in mailboxes:
            mailbox.put(_DISMISSED)
        with ExitStack() as joining:  # all of them, even if one raises
            for helper in helpers:
                joining.callback(helper.join)
