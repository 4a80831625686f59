"""Runs a command in a child process and measures its cost."""

from __future__ import annotations

import os
import subprocess
import tempfile
import threading
import time
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Measurement:
    """The output and the cost of one command."""

    exit_code: int
    stdout: str
    stderr: str
    cpu: float  # user and system seconds, including subprocesses
    wall: float  # seconds
    peak_mib: float  # the largest resident set


def measure(
    command: list[str], folder: Path | None = None, timeout: float | None = None
) -> Measurement:
    """Runs a command in `folder`, and kills it after `timeout` seconds."""
    with tempfile.TemporaryFile("w+") as stdout, tempfile.TemporaryFile("w+") as stderr:
        start = time.perf_counter()
        process = subprocess.Popen(command, cwd=folder, stdout=stdout, stderr=stderr)
        timer = threading.Timer(timeout or 0, process.kill)
        timer.daemon = True
        if timeout is not None:
            timer.start()
        _, status, usage = os.wait4(process.pid, 0)  # unlike Popen.wait, this reports the usage
        wall = time.perf_counter() - start
        timer.cancel()
        process.returncode = os.waitstatus_to_exitcode(status)
        stdout.seek(0)
        stderr.seek(0)
        return Measurement(
            exit_code=process.returncode,
            stdout=stdout.read(),
            stderr=stderr.read(),
            cpu=usage.ru_utime + usage.ru_stime,
            wall=wall,
            peak_mib=usage.ru_maxrss / 1024,
        )
