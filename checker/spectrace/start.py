"""The entry point of `spectrace`.

Folders on PYTHONPATH are searched last, as they may have a `types.py` or `numpy.py` of their own.
Ctrl-C is blocked until the imports are done and the command line can handle it.
"""

import os  # `os` and `sys` are imported before this file, whatever is on the path
import sys

SOURCE_ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
PYTHONPATH = os.environ.get("PYTHONPATH", "").split(os.pathsep)
FOREIGN = {os.path.abspath(folder) for folder in PYTHONPATH} - {SOURCE_ROOT}
sys.path.sort(key=lambda p: os.path.abspath(p) in FOREIGN)

import gc  # noqa: E402

# collect rarely: syntax trees of hundreds of thousands of objects are long-lived
gc.set_threshold(400_000, 5, 100)

import threading  # noqa: E402
from typing import NoReturn  # noqa: E402

from spectrace.core.system.signals import hold_interrupts, keep_exit_codes  # noqa: E402

# NumPy starts threads for linear algebra, which nothing here uses
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")


def main() -> NoReturn:
    """Runs the command line and exits."""
    hold_interrupts()  # until `spectrace.cli.run`
    keep_exit_codes()
    from spectrace import cli
    from spectrace.core.base.threads import STACK_BYTES

    threading.stack_size(STACK_BYTES)  # for the threads that the libraries of servers start
    cli.main()
