"""Runs LLVM in a subprocess for long modules.

A process can be killed at a time limit, but a call into LLVM cannot.
"""

from __future__ import annotations

import signal
import subprocess
import sys

from spectrace.base.python_process import python_command
from spectrace.engines.native.jit.machine import compile_ir

SUBPROCESS_LINES = 15_000  # lines of IR from which a module is optimised in a subprocess
UNOPTIMISED_FACTOR = 10  # the threshold is this many times higher for unoptimised code
CHILD_SCRIPT = """
import sys
from spectrace.engines.native.jit.child_process import work
work(sys.argv[1] == "thorough")
"""


def compile_in_subprocess(ir: str, thorough: bool) -> bytes:
    """Object code for a module, optimised if `thorough`. Short modules are compiled in place."""
    if ir.count("\n") < SUBPROCESS_LINES * (1 if thorough else UNOPTIMISED_FACTOR):
        return compile_ir(ir, thorough)
    command = python_command(CHILD_SCRIPT, "thorough" if thorough else "quick")
    try:
        done = subprocess.run(command, input=ir.encode(), capture_output=True, check=True)
    except subprocess.CalledProcessError as failure:
        if failure.returncode == -signal.SIGINT:  # Ctrl-C reaches both processes
            raise KeyboardInterrupt from None
        return compile_ir(ir, thorough)
    except OSError:  # no process can be started
        return compile_ir(ir, thorough)
    return done.stdout


def work(thorough: bool) -> None:
    """Compiles the module on stdin; writes object code to stdout."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    sys.stdout.buffer.write(compile_ir(sys.stdin.buffer.read().decode(), thorough))


__all__ = ["compile_in_subprocess"]
