"""Makes each thread of a race test count as a Celery worker of its own.

In eager mode, Celery runs a task in the thread that submits it, and sets a flag that forbids
waiting for results inside a task. That flag is global, so a call would see the one that an
overlapping call has set. Here each thread has its own.
"""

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
