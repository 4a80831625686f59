"""Answers queries in several processes, each query with a time-out.

Children are forked after the queries have been encoded, and call `ask(query)`. A child
that exceeds its time is killed and replaced; the answer to its query is "unknown".
"""

from __future__ import annotations

import multiprocessing
import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from multiprocessing.connection import Connection, wait
from typing import Any

import z3

from spectrace.base.deadline import memory_in_use, memory_limit, suspend_limits
from spectrace.base.forking import exit_with_parent
from spectrace.engines.smt.plan import Answered, Query

Ask = Callable[[Query], Answered]
POLL_SECONDS = 0.1  # seconds between two checks of children and memory
GRACE = 2.0  # seconds after its time-out until a child is killed


@dataclass
class _Child:
    process: Any
    pipe: Connection
    query: Query | None = None
    since: float = 0.0

    def send(self, q: Query) -> None:
        self.query = q
        self.since = time.perf_counter()
        self.pipe.send(q)

    def kill(self) -> None:
        self.process.kill()
        self.process.join()
        self.pipe.close()


def answer_all(
    queries: list[Query],
    ask: Ask,
    jobs: int = 1,
    timeout: float | None = None,
    end: float | None = None,
    memory: int | None = None,
) -> Iterator[Answered]:
    """Yields the answers as they arrive.

    timeout: seconds after which a child is killed; `ask` should give up before.
    end: the overall deadline, by `time.perf_counter`.
    memory: additional bytes for all children together.
    """
    jobs = min(jobs, len(queries) // 4)  # starting a child takes longer than a few queries
    if jobs < 2 or "fork" not in multiprocessing.get_all_start_methods():
        yield from (ask(q) for q in queries)
        return
    pending = list(reversed(queries))
    memory = None if memory is None else memory // jobs
    with suspend_limits():
        children = [_start(ask, memory) for _ in range(jobs)]
        try:
            while pending or any(child.query for child in children):
                if end is not None and time.perf_counter() > end:
                    yield from (Answered(query, "unknown", 0.0) for query in reversed(pending))
                    pending.clear()
                for child in children:
                    if pending and child.query is None:
                        child.send(pending.pop())
                yield from _collect(children, ask, timeout, end, memory)
        finally:
            for child in children:
                child.kill()


def _collect(
    children: list[_Child], ask: Ask, timeout: float | None, end: float | None, memory: int | None
) -> Iterator[Answered]:
    """Waits briefly, and yields the answers that have arrived.

    Children that are late or dead are replaced.
    """
    busy = [child for child in children if child.query]
    latest = float("inf") if end is None else end + GRACE / 2
    wait([child.pipe for child in busy], 0.5)
    for i, child in enumerate(children):
        if child.query is None:
            continue
        spent = time.perf_counter() - child.since
        is_lost = (timeout is not None and spent > timeout + GRACE) or time.perf_counter() > latest
        try:
            answer = child.pipe.recv() if child.pipe.poll() else None
        except (EOFError, OSError):  # the child was killed, or ran out of memory
            answer = None
            is_lost = True
        if answer is None and is_lost:
            answer = Answered(child.query, "unknown", spent)
            child.kill()
            children[i] = _start(ask, memory)
        if isinstance(answer, Exception):
            raise answer
        if answer is not None:
            child.query = None
            yield answer


def _start(ask: Ask, memory: int | None) -> _Child:
    context = multiprocessing.get_context("fork")
    ours, theirs = context.Pipe()
    process = context.Process(target=_serve, args=(theirs, ask, os.getpid(), memory), daemon=True)
    process.start()
    theirs.close()
    return _Child(process, ours)


@contextmanager
def interrupt_beyond(memory: int | None) -> Iterator[None]:
    """Within the block, interrupts the solver once the process has grown by `memory` bytes.

    This needs a thread, as signals do not reach a running solver.
    """
    limit = memory_limit(memory)
    finished = threading.Event()

    def watch() -> None:
        while not finished.wait(POLL_SECONDS):
            if memory_in_use() > (limit or 0):
                z3.main_ctx().interrupt()

    if limit is None:
        yield
        return
    watcher = threading.Thread(target=watch, daemon=True)
    watcher.start()
    try:
        yield
    finally:
        finished.set()
        watcher.join()  # it must not interrupt the next proof


def _serve(pipe: Connection, ask: Ask, parent: int, memory: int | None) -> None:
    """The loop of a child. Exceptions of `ask` are raised again in the parent."""
    exit_with_parent(parent, memory)
    try:
        while True:
            query = pipe.recv()
            try:
                pipe.send(ask(query))
            except Exception as error:
                pipe.send(RuntimeError(f"{type(error).__name__}: {error}"))
    except (EOFError, OSError, KeyboardInterrupt):
        return
