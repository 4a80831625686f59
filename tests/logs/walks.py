"""Logs made from random walks through a spec: one complete line for each step, for tests to mask
and change.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import spectrace
from spectrace.core.report.trace import JsonEncoder
from spectrace.core.spec.typed.instance import Instance

Lines = list[dict[str, Any]]


def walk(instance: Instance, depth: int, seed: int) -> Lines:
    """The steps of one random walk as lines: action, self, choices, received, sent, post."""
    trace = spectrace.simulate(instance, traces=1, depth=depth, seed=seed, deadlock=False).traces[0]
    steps = JsonEncoder(instance).trace(trace) or []
    keep = ("action", "self", "choices", "received", "sent")
    return [
        {"i": n, **{k: d[k] for k in keep}, "post": d["state"]} for n, d in enumerate(steps[1:], 1)
    ]


def write(path: Path, lines: Lines) -> str:
    path.write_text("".join(json.dumps(x) + "\n" for x in lines))
    return str(path)
