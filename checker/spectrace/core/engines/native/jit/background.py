"""Optimises a spec's machine code in subprocesses, while a search runs the code that it has.

The code consists of one or more LLVM modules. Each is replaced on its own, and in tiers: each
step rebuilds a module with more effort.

For most instances LLVM would take longer than the search, so the first build has no optimisation,
no memos (caches for properties), and only short loops unrolled. A search that lasts gets
better code step by step. All versions compute the same functions. The efforts after the first
build are:

- light: LLVM's optimising back end, on code that is generated again with unrolled loops and memos.
  It about halves the time of a search.
- full: the pipeline of `-O2`. It takes three or four times as long, and saves another seventh.

Light effort needs no subprocess, unless the search would stand still for long. Only then does
*quick* effort come before it, which compiles the new IR without optimisation.

A step starts when the search has run, and is expected to go on, long enough to repay it. Unlike a
call into LLVM in a thread, a subprocess can be ended. The IR is generated in the main thread, since
Python's lock would stall the search anyway.

If the search ends first, or was too busy, the cache records the seconds after which the next search
of this code may start to optimise. At first that is 0, so it starts at once. If it ends first too,
later ones do not try before they have run twice as long.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from spectrace.core.base import cache
from spectrace.core.engines.native.jit.child_process import start_compilation
from spectrace.core.engines.native.jit.compiled import BREAK_EVEN, MachineCode, estimate_seconds
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.jit.objects import build_module, make_key, store_module
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.base.children import PythonTask

START_SECONDS = 0.1  # to start a subprocess
IN_PLACE_SECONDS = 0.02  # so short a build gets full effort at once, and no subprocess
MAX_STALL_SECONDS = 0.75  # the longest that the threads together wait for light effort
# These three are multiples of a step's cost in seconds. A step that costs 10 seconds starts when
# the search has run for 1.5 and has 8 left, or in any case when it has run for 30.
MIN_SPENT = 0.15
MIN_REMAINING = 0.8
MAX_SPENT = 3
# The cost is the step's duration times one of these factors, which is larger if it gains less.
IN_PLACE_FACTOR = 1.5
SUBPROCESS_FACTOR = 3
MAX_WAIT_SECONDS = 1.0  # the longest that `wait` blocks
MIN_NOTED_SECONDS = 0.5  # a shorter search that has started no build leaves no note


class BackgroundOptimiser:
    """Improves one `MachineCode` step by step. Call `poll` now and then, and finally `close`."""

    def __init__(self, code: MachineCode, threads: int = 1) -> None:
        """Plans the first steps. `threads` is the number of those that run the code."""
        self.code = code
        self.threads = threads
        self._lines = self._count_lines()
        self._running: dict[int, PythonTask] = {}  # by the index of the module
        self._reported = list(code.efforts)  # as of the last call of `poll`
        self._spent = 0.0  # the seconds of search, as of the last call of `poll`
        self._has_failed = False  # a subprocess gave no code, so no more steps are planned
        self._steps: dict[int, Effort] = {}  # the next effort for each module that can improve
        # The cache's note for these steps. None: there is none, and the estimates decide. 0: start
        # at once. Otherwise the estimates decide, but not before this many seconds of search.
        self._note: float | None = None
        self._plan_steps()

    def poll(self, spent: float, remaining: float) -> bool:
        """Installs finished code, or starts to optimise. Returns whether addresses have changed.

        spent, remaining: the seconds for which the code has run, and will probably run.
        """
        self._spent = spent
        if self._running:
            for module in [i for i, job in self._running.items() if job.has_ended]:
                self._collect(module)
            if not self._running:
                self._plan_steps()
        elif self._steps and self._is_due(spent, remaining):
            self._start()
        has_changed = self.code.efforts != self._reported
        self._reported = list(self.code.efforts)
        return has_changed

    def wait(self) -> None:
        """After a search, gives a subprocess that began at once a moment to finish.

        Otherwise a search that is a little shorter than the build would never get its code.
        """
        if self._note == 0:
            end = perf_counter() + min(self._spent, MAX_WAIT_SECONDS)
            for job in self._running.values():
                job.wait(end - perf_counter())

    def close(self) -> None:
        """Caches the code that is finished, ends the other subprocesses, and may leave a note.

        - If a build was cut off, the note is 0 the first time, and later twice this search's time.
        - If planned steps never started, there is no note yet, and the search was long enough for
          them, the note is 0.
        """
        was_idle = bool(self._steps) and not self._running
        is_late = False  # the search has ended before a build
        for module, job in self._running.items():
            if code := job.close():
                cache.write(make_key(self.code.modules[module], self._steps[module]), code)
            else:
                is_late = True
        self._running = {}
        if is_late:
            seconds = 0.0 if self._note is None else 2 * self._spent
            self._write_note(seconds)
        elif was_idle and self._note is None:
            # The steps up to light effort pay sooner, since they gain more.
            share = 0.4 if self._least <= Effort.QUICK else 1.0
            if self._spent > max(share * self._estimate_steps(), MIN_NOTED_SECONDS):
                self._write_note(0.0)
        self._steps = {}

    def _write_note(self, seconds: float) -> None:
        """Tells the next search when to start, and spares it generating the IR."""
        cache.write(self._note_key, repr(seconds).encode())
        if self.code.ir:
            cache.write(f"source {self._code_key}", "\0".join(self.code.ir).encode())

    def _read_ir(self) -> list[str]:
        data = cache.read(f"source {self._code_key}")
        return data.decode().split("\0") if data else []

    def _plan_steps(self) -> None:
        """Chooses the next effort for the modules that have had the least, and reads the note."""
        self._steps = {}
        self._note = None
        if self._least is Effort.FULL or self._has_failed:
            return
        for module, lines in enumerate(self._lines):
            if self.code.efforts[module] is self._least:
                self._steps[module] = self._choose_next(lines)
        if note := cache.read(self._note_key):
            self._note = float(note)

    @property
    def _least(self) -> Effort:
        """The least effort that any module has had so far."""
        return min(self.code.efforts, default=Effort.FULL)

    def _choose_next(self, lines: int) -> Effort:
        """The effort for the next build of a module of this length."""
        if self._least is Effort.LIGHT or estimate_seconds(lines, Effort.FULL) < IN_PLACE_SECONDS:
            return Effort.FULL
        return Effort.QUICK if self._least is Effort.NONE and self._would_stall else Effort.LIGHT

    @property
    def _light_seconds(self) -> float:
        return estimate_seconds(sum(self._lines), Effort.LIGHT)

    @property
    def _would_stall(self) -> bool:
        return self.threads * self._light_seconds > MAX_STALL_SECONDS

    def _needs_subprocess(self, module: int) -> bool:
        effort = self._steps[module]
        is_slow = effort is Effort.FULL or (effort is Effort.LIGHT and self._would_stall)
        return is_slow and estimate_seconds(self._lines[module], effort) >= IN_PLACE_SECONDS

    def _count_lines(self) -> list[int]:
        """The length of each module's IR; an estimate until the IR has been generated."""
        return [ir.count("\n") for ir in self.code.ir] or list(self.code.lines)

    @property
    def _code_key(self) -> str:
        return str([make_key(name, Effort.FULL) for name in self.code.modules])

    @property
    def _note_key(self) -> str:
        return f"improve {self._least.name} {self._code_key}"

    def _estimate_steps(self) -> float:
        """The seconds until the next steps are finished, if they start now."""
        lines = self._lines
        builds = [estimate_seconds(lines[i], effort) for i, effort in self._steps.items()]
        generating = 0.0 if self.code.ir else estimate_seconds(sum(lines), Effort.QUICK)
        if any(map(self._needs_subprocess, self._steps)):
            return generating + START_SECONDS + max(builds)
        return sum(builds)

    def _estimate_cost(self) -> float:
        """The seconds of search that would repay the planned steps."""
        seconds = self._estimate_steps()
        if not any(map(self._needs_subprocess, self._steps)):
            return IN_PLACE_FACTOR * seconds
        if self._least is not Effort.LIGHT:
            return SUBPROCESS_FACTOR * seconds
        break_even = BREAK_EVEN[Effort.FULL] * self._light_seconds / self.threads
        return max(SUBPROCESS_FACTOR * seconds, break_even)

    def _is_due(self, spent: float, remaining: float) -> bool:
        """Should the planned steps start now?"""
        if self._note == 0:
            return True
        if self._note and spent < self._note:
            return False
        seconds = self._estimate_cost()
        is_early = spent >= MIN_SPENT * seconds and remaining >= MIN_REMAINING * seconds
        return is_early or spent >= MAX_SPENT * seconds

    def _start(self) -> None:
        """Starts the planned steps: long ones in subprocesses, and the others in this process."""
        note = self._note  # `_plan_steps` overwrites it
        if not self.code.ir:
            self.code.ir = self._read_ir() or self.code.generate_ir()
            self._lines = self._count_lines()
            self._plan_steps()  # again, with the true lengths
            self._note = note
        for module, effort in self._steps.items():
            if self._needs_subprocess(module):
                with suppress(OSError):
                    self._running[module] = start_compilation(self.code.ir[module], effort)
            if module not in self._running:  # also if no subprocess could be started
                self._compile_in_place(module)
        if not self._running:
            self._plan_steps()
            if self._least is Effort.QUICK and note == 0:  # the note holds for light effort too
                self._note = note

    def _collect(self, module: int) -> None:
        if code := self._running.pop(module).close():
            loaded = store_module(self.code.modules[module], self._steps[module], code)
            self.code.install(module, loaded)
        else:  # killed, perhaps for lack of memory
            self._has_failed = True

    def _compile_in_place(self, module: int) -> None:
        loaded = build_module(self.code.ir[module], self._steps[module], self.code.modules[module])
        self.code.install(module, loaded)
