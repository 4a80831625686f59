"""The shipped specs, each loaded once per process: many tests use the same ones, and parsing takes much of their time."""

from __future__ import annotations

from functools import cache

import spectrace
from spectrace.checker.caching.cache import lock_entry
from spectrace.checker.core.model import Model
from spectrace.checker.library import shipped_specs

NAMES = frozenset(shipped_specs())


@cache
def _shipped(name: str) -> Model:
    with lock_entry(f"shipped {name}"):  # all test processes start together: one parses, and the others read the cache
        return spectrace.load(name)


def load(spec: str) -> Model:
    return _shipped(spec) if spec in NAMES else spectrace.load(spec)
