"""The shipped specs, each loaded once per process: many tests use the same ones, and parsing takes
much of their time.
"""

from __future__ import annotations

from functools import cache

import spectrace
from spectrace.base.cache import lock_entry
from spectrace.base.spec_files import shipped_specs
from spectrace.core.typed.model import Model

NAMES = frozenset(shipped_specs())


@cache
def _shipped(name: str) -> Model:
    # all test processes start together: one parses, and the others read the cache
    with lock_entry(f"shipped {name}"):
        return spectrace.load(name)


def load(spec: str) -> Model:
    return _shipped(spec) if spec in NAMES else spectrace.load(spec)
