"""Celery's eager mode: each thread has its own flag for being inside a task, as a worker has."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from spectrace.drivers.aio.patches import wrapping


@contextmanager
def patch(module: Any) -> Iterator[None]:
    own = threading.local()

    def read(original: Callable[[], bool]) -> bool:
        return getattr(own, "is_in_task", original())

    def write(original: object, is_in_task: bool) -> None:
        own.is_in_task = is_in_task

    with (
        wrapping(module, "task_join_will_block", read),
        wrapping(module, "_set_task_join_will_block", write),
    ):
        yield
