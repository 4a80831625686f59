"""Runs LLVM in a subprocess: for long modules, and beside a search.

A process can be killed at a time limit, but a call into LLVM cannot.
"""

from __future__ import annotations

import sys
from contextlib import suppress
from typing import TYPE_CHECKING

from spectrace.core.base.deadline import suspend_limits
from spectrace.core.base.threads import WAKE_SECONDS
from spectrace.core.engines.native.jit.machine import Effort, compile_with
from spectrace.core.system.signals import heeding_interrupts

if TYPE_CHECKING:
    from spectrace.core.base.children import PythonTask

SUBPROCESS_LINES = 15_000  # lines of IR from which a module is optimised in a subprocess
UNOPTIMISED_FACTOR = 10  # the threshold is this many times higher for unoptimised code
CHILD_SCRIPT = """
import sys
from spectrace.core.engines.native.jit.child_process import work
work(int(sys.argv[1]))
"""


def compile_in_subprocess(ir: str, effort: Effort) -> bytes:
    """Object code for a module. Short modules are compiled in place."""
    if ir.count("\n") < SUBPROCESS_LINES * (1 if effort.level else UNOPTIMISED_FACTOR):
        return compile_with(ir, effort)
    code = None
    with suppress(OSError), heeding_interrupts():  # perhaps no process can be started
        job = start_compilation(ir, effort)
        try:
            while not job.has_ended:
                job.wait(WAKE_SECONDS)
        finally:
            code = job.close()
    return code or compile_with(ir, effort)


def start_compilation(ir: str, effort: Effort) -> PythonTask:
    """Starts a subprocess whose answer is the object code of a module. Raises OSError."""
    from spectrace.core.base.children import PythonTask  # a run with cached code does not need it

    with suspend_limits():
        return PythonTask(CHILD_SCRIPT, ir.encode(), str(effort.value))


def work(effort: int) -> None:
    """Compiles the module on stdin, and answers with the object code."""
    import pickle

    pickle.dump(compile_with(sys.stdin.buffer.read().decode(), Effort(effort)), sys.stdout.buffer)
