"""Threads that run the phases of a search together, and sleep in between."""

from __future__ import annotations

import threading
import weakref
from collections.abc import Callable, Iterable
from itertools import pairwise
from queue import SimpleQueue
from typing import Any, TypeVar

T = TypeVar("T")
Inbox = SimpleQueue[Callable[[int], None] | None]


class Pool:
    """The calling thread and `threads - 1` others, which start when they are first needed.

    Unlike with an executor, item i always goes to thread i, whose cache has the data of that item.
    """

    def __init__(self, threads: int = 1) -> None:
        self.threads = threads
        self._inboxes: list[Inbox] = []
        self.close = weakref.finalize(self, _dismiss, self._inboxes)

    def split(self, items: range, least: int = 1) -> list[range]:
        """Equal parts of a range: one for each thread, if each has at least `least` items."""
        parts = max(1, min(self.threads, len(items) // least))
        return [items[a:b] for a, b in pairwise(len(items) * i // parts for i in range(parts + 1))]

    def map(self, function: Callable[..., T], *arguments: Iterable[Any]) -> list[T]:
        """As `map`. All calls have ended when it returns or raises, also after Ctrl-C."""
        items = list(zip(*arguments, strict=False))
        threads = self._start(min(self.threads, len(items)))
        results: list[Any] = [None] * len(items)
        errors: list[BaseException] = []
        running = set(range(threads))
        finished: SimpleQueue[None] = SimpleQueue()

        def run(thread: int) -> None:
            try:
                for i in range(thread, len(items), threads):
                    results[i] = function(*items[i])
            except BaseException as error:
                errors.append(error)
            running.remove(thread)
            if not running:
                finished.put(None)

        for inbox in self._inboxes[: threads - 1]:
            inbox.put(run)
        run(0)
        while running:
            try:
                finished.get()
            except BaseException as error:  # the others still use the caller's memory
                errors.append(error)
        if errors:
            raise errors[0]
        return results

    def _start(self, threads: int) -> int:
        """Returns how many threads there are, of those that are wanted."""
        for thread in range(len(self._inboxes) + 1, threads):
            inbox: Inbox = SimpleQueue()
            try:
                threading.Thread(target=_serve, args=(inbox, thread), daemon=True).start()
            except RuntimeError:  # the system allows no more
                return thread
            self._inboxes.append(inbox)
        return max(1, threads)


def _serve(inbox: Inbox, thread: int) -> None:
    while run := inbox.get():
        run(thread)
        del run  # or it would keep the search alive


def _dismiss(inboxes: list[Inbox]) -> None:
    while inboxes:
        inboxes.pop().put(None)
