"""Threads that run the phases of a search together, and sleep in between.

A phase is short, so waking the threads must cost little. They therefore wait in machine code, each
on a lock of its own, and without the GIL (../kernels/search/pool.py). The caller writes a table of
tasks, each with the arguments of one call, and releases these locks. With n threads, thread i
takes the tasks i, i + n, and so on. The last to finish releases the lock on which the caller waits.
"""

from __future__ import annotations

import ctypes
import weakref
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Any

import numpy as np

from spectrace.core.base.threads import start_thread
from spectrace.core.engines.native.kernels.kernel_code import get_kernels, to_words
from spectrace.core.engines.native.kernels.search import pool_fields as d
from spectrace.core.engines.native.searching.memory import address_of

POOL_KERNELS = get_kernels("search/pool")
WORD = ctypes.c_int64
RESUME = ctypes.CFUNCTYPE(WORD, ctypes.py_object, WORD)(next)  # takes a generator and a default
ALLOCATE_LOCK = ctypes.PYFUNCTYPE(WORD)(("PyThread_allocate_lock", ctypes.pythonapi))
ACQUIRE_LOCK = ctypes.PYFUNCTYPE(None, WORD, WORD)(("PyThread_acquire_lock", ctypes.pythonapi))
FREE_LOCK = ctypes.PYFUNCTYPE(None, WORD)(("PyThread_free_lock", ctypes.pythonapi))


class Pool:
    """The calling thread and `threads - 1` others, which start when they are first needed.

    Unlike with an executor, item i always goes to thread i, whose cache has the data of that item.
    Only one thread at a time may use a pool, and not from within one of its calls.
    """

    def __init__(self, threads: int = 1) -> None:
        self.threads = threads
        self._team: Team | None = None
        self._dismiss: Callable[[], object] = lambda: None

    def close(self) -> None:
        self._team = None
        self._dismiss()

    def split(self, items: range, least: int = 1) -> list[range]:
        """Equal parts of a range: one for each thread, if each has at least `least` items."""
        parts = max(1, min(self.threads, len(items) // least))
        return [items[a:b] for a, b in pairwise(len(items) * i // parts for i in range(parts + 1))]

    def call(self, kernel: int, calls: Sequence[tuple[Any, ...]]) -> list[int]:
        """Calls the kernel at an address with each tuple of arguments. No thread needs the GIL."""
        if self._team is None:
            self._team = Team(self.threads)
            self._dismiss = weakref.finalize(self, self._team.dismiss)
            self._dismiss.atexit = False
        self._team.assign(kernel, calls, min(self.threads, len(calls)))
        # One call wakes the others and waits for them, since they use the caller's memory. A signal
        # could cancel a second call before it begins, as in an audit hook.
        POOL_KERNELS.run(self._team.address)
        results: list[int] = self._team.tasks[:, 0].tolist()
        return results

    def map[T](self, function: Callable[..., T], *arguments: Iterable[Any]) -> list[T]:
        """Maps a function over its arguments on the pool's threads.

        All calls have ended when it returns or raises, also after Ctrl-C.
        """
        items = list(zip(*arguments, strict=False))
        if min(self.threads, len(items)) < 2:
            return [function(*item) for item in items]
        results: dict[int, T] = {}
        errors: list[BaseException] = []

        def run(i: int) -> Iterator[None]:
            # ctypes drops the exception of a callback. A function could get one from Ctrl-C before
            # it has entered its `try`, but a generator waits inside it.
            try:
                yield
                if not errors:
                    results[i] = function(*items[i])
            except BaseException as error:
                errors.append(error)

        runs = [run(i) for i in range(len(items))]
        for each in runs:
            next(each)
        self.call(_address_of_function(RESUME), [(id(each), 0) for each in runs])
        if errors or len(results) < len(items):  # a callback may lack the memory to note its error
            raise errors[0] if errors else MemoryError
        return [results[i] for i in range(len(items))]


class Team:
    """The threads of a pool, which keep this object alive, and what they share.

    `words` has the fields of ../kernels/search/pool_fields.py (here `d`), with a lock for each
    thread.
    """

    def __init__(self, capacity: int) -> None:
        self._capacity = capacity
        self._size = 1
        self.words = np.zeros(d.LOCKS + capacity, np.int64)
        self.address = address_of(self.words)
        self.tasks = np.zeros((0, d.TASK_WORDS), np.int64)
        self._wake = POOL_KERNELS.bind("wake", self.address)  # a finalizer must not wait for LLVM
        # Python's own locks are portable, and need no GIL.
        self.words[d.ACQUIRE] = _address_of_function(ACQUIRE_LOCK)
        self.words[d.RELEASE] = _address_of_function(ctypes.pythonapi.PyThread_release_lock)
        self.words[d.LOCKS :] = [self._make_taken_lock() for _ in range(capacity)]

    def assign(self, function: int, calls: Sequence[tuple[Any, ...]], threads: int) -> None:
        """Describes the next work. It starts threads as far as they are wanted and allowed."""
        with suppress(RuntimeError):  # the system allows no more
            while self._size < min(threads, self._capacity):
                start_thread(self._serve, self._size, is_joined=False)
                self._size += 1
        self.tasks = np.zeros((len(calls), d.TASK_WORDS), np.int64)
        for task, arguments in zip(self.tasks, map(to_words, calls), strict=True):
            task[: len(arguments)] = arguments
        self.words[d.FUNCTION] = function
        self.words[d.TASKS] = address_of(self.tasks)
        self.words[d.COUNT] = len(calls)
        self.words[d.THREADS] = max(1, min(threads, self._size))

    def dismiss(self) -> None:
        """Ends the threads, by waking them without a function."""
        self.words[d.FUNCTION] = 0
        self.words[d.THREADS] = self._capacity  # Ctrl-C may have left a thread uncounted
        self._wake()

    def _serve(self, thread: int) -> None:
        POOL_KERNELS.serve(self.address, thread)

    def _make_taken_lock(self) -> int:
        lock = int(ALLOCATE_LOCK())
        if not lock:
            raise MemoryError
        weakref.finalize(self, FREE_LOCK, lock).atexit = False
        ACQUIRE_LOCK(lock, 1)
        return lock


def _address_of_function(function: Any) -> int:
    """The address of a C function. Unlike `ctypes.cast`, this makes no cycle of references."""
    return ctypes.c_void_p.from_address(ctypes.addressof(function)).value or 0
