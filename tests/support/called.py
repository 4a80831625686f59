"""Runs of the command line: how to start one as a subprocess, and what one returns."""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

REPO = Path(__file__).parents[2]
HERE = REPO / "tests" / "cli"


@dataclass
class Outcome:
    """What a command printed, and its exit code."""

    code: int
    out: str
    err: str

    @property
    def json(self) -> dict[str, Any]:
        """The JSON object on stdout, which must hold nothing else."""
        data = json.loads(self.out)
        assert isinstance(data, dict)
        return data

    @property
    def text(self) -> str:
        """stdout without what differs between runs: times, rates, memory."""
        lines = [line for line in self.out.splitlines() if ": compiled in " not in line]
        return re.sub(r", (\d+ min )?[\d.]+ s$", "", "\n".join(lines), flags=re.M) + "\n"


Command = Callable[..., Outcome]


def command(*args: object) -> list[str]:
    return [sys.executable, "-m", "spectrace", *map(str, args)]


def environment() -> dict[str, str]:
    return {
        **os.environ,
        "PYTHONPATH": os.pathsep.join([str(REPO / "checker"), str(REPO / "impl")]),
    }
