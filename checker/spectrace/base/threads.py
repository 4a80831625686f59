"""Starts spectrace's own threads, with stacks that do not depend on `ulimit -s`."""

from __future__ import annotations

import ctypes
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from concurrent.futures import Future, ThreadPoolExecutor

# The usual sizes. Under `ulimit -s unlimited`, glibc would give a thread only 2 MB.
STACK_BYTES = (16 if sys.platform == "darwin" else 8) << 20
ATTRIBUTE_WORDS = 16  # more than any pthread_attr_t has

_stack_size_lock = threading.RLock()


class OwnThread(threading.Thread):
    """If it is a daemon, it holds no lock that a forked child needs."""


def start_thread(target: Callable[..., object], *args: object, daemon: bool = True) -> OwnThread:
    """Raises RuntimeError if the system allows no more threads."""
    thread = OwnThread(target=target, args=args, daemon=daemon)
    with _using_large_stacks():
        thread.start()
    return thread


def start_pool(threads: int, initializer: Callable[[], object] | None = None) -> ThreadPoolExecutor:
    from concurrent.futures import ThreadPoolExecutor  # slow to import, and most searches are small

    class Executor(ThreadPoolExecutor):
        def submit(self, *args: Any, **kwargs: Any) -> Future[Any]:
            with _using_large_stacks():  # it starts its threads on demand
                return super().submit(*args, **kwargs)

    return Executor(threads, initializer=initializer)


@contextmanager
def _using_large_stacks() -> Iterator[None]:
    with _stack_size_lock:
        before = threading.stack_size(STACK_BYTES)
        try:
            yield
        finally:
            threading.stack_size(before)


def measure_stack() -> int:
    """The bytes of this thread's stack, which the calling program may have chosen."""
    libc = ctypes.CDLL(None)
    thread = ctypes.c_void_p(threading.get_ident())
    if sys.platform == "darwin":
        libc.pthread_get_stacksize_np.restype = ctypes.c_size_t
        return int(libc.pthread_get_stacksize_np(thread))
    size = ctypes.c_size_t(STACK_BYTES)
    attributes = (ctypes.c_int64 * ATTRIBUTE_WORDS)()
    if hasattr(libc, "pthread_getattr_np") and libc.pthread_getattr_np(thread, attributes) == 0:
        libc.pthread_attr_getstacksize(attributes, ctypes.byref(size))
        libc.pthread_attr_destroy(attributes)
    return size.value
