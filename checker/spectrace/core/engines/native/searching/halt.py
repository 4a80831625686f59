"""Stops machine code at a time limit or at Ctrl-C.

Python handles no signal while a compiled function runs, but another thread can write to memory. So
compiled loops poll a flag (`cell`), and return at once if it is 1; their result is then invalid.
Invariant: a flag stays set until the next `with` block, or until `clear`.
"""

from __future__ import annotations

import ctypes
import math
import os
import threading
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from typing import Self

from spectrace.core.base.threads import start_thread
from spectrace.core.engines.native.searching.memory import allocate_private
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.files import make_pipe, wait_for_pipes
from spectrace.core.system.signals import (
    SIGINT,
    handle_signal,
    has_interrupt,
    raises_at_interrupt,
    reporting_signals,
)

MAX_WAIT_SECONDS = 3600  # at once; `poll` refuses very long times


class HaltFlag:
    """A context manager that sets the cells at a deadline or on Ctrl-C.

    Use it as `with flag(end)`, where `end` is a time of `perf_counter`, or None. A second
    Ctrl-C raises KeyboardInterrupt.
    """

    def __init__(self) -> None:
        self.cell = allocate_private(1)  # for the search
        self.others: set[int] = set()  # addresses of cells in the machine code of specs
        self.handled = False  # has Python's signal handler run?
        self.signalled = False  # has the watching thread seen an interrupt?
        self._listening = ExitStack()
        self._open_blocks = 0  # a block within another one is watched already
        self._watcher: threading.Thread | None = None

    def __call__(self, end: float | None) -> Self:
        self._end = end
        return self

    def __enter__(self) -> Self:
        if self._open_blocks:
            self._open_blocks += 1
            return self
        self._set(0)
        self.handled = self.signalled = False
        self._read, self._write = make_pipe()
        self._read_signals: Callable[[], bytes] = partial(os.read, self._read, 64)
        self._listen()
        self._watcher = start_thread(self._watch)
        self._open_blocks = 1
        return self

    def __exit__(self, *_: object) -> None:
        self._open_blocks -= 1
        if self._open_blocks:
            return
        self._listening.close()
        os.write(self._write, b"\0")  # not a signal number: end of the block
        assert self._watcher
        self._watcher.join()
        os.close(self._read)
        os.close(self._write)

    def clear(self) -> None:
        """Clears the cells after a block, so that compiled functions run again."""
        self._set(0)

    @property
    def interrupted(self) -> bool:
        """Was there an interrupt? Other threads may see one before the main thread does."""
        return self.handled or self.signalled

    def _listen(self) -> None:
        """Makes Ctrl-C set a flag instead of raising in the middle of an update.

        The signal also writes a byte to a pipe, which wakes the watching thread while this one
        runs machine code.
        """
        if raises_at_interrupt():
            self._listening.enter_context(handle_signal(SIGINT, self._handle))
            reporting = reporting_signals(self._read, self._write)
            self._read_signals = self._listening.enter_context(reporting)

    def _handle(self, *_: object) -> None:
        if self.handled:  # pressed twice
            raise KeyboardInterrupt
        self.handled = True
        self._set(1)  # in case the watching thread was not ready yet

    def _watch(self) -> None:
        while True:
            end = math.inf if self._end is None else self._end
            seconds = min(max(0.0, end - perf_counter()), MAX_WAIT_SECONDS)
            signals = self._read_signals() if wait_for_pipes([self._read], seconds) else b""
            if b"\0" in signals:
                return
            if has_interrupt(signals) or perf_counter() >= end:
                self.signalled = has_interrupt(signals)
                self._set(1)
                self._end = None

    def _set(self, value: int) -> None:
        self.cell[0] = value
        for address in self.others:
            ctypes.c_int64.from_address(address).value = value
