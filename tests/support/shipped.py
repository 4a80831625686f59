"""The shipped specs, loaded once per process, because parsing takes much of the time of a test."""

from __future__ import annotations

from functools import cache

import spectrace
from spectrace.core.base.cache import lock_entry
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.typed.model import Model

NAMES = frozenset(shipped_specs())


@cache
def _load_shipped(name: str) -> Model:
    # all test processes start together: one parses, and the others read the cache
    with lock_entry(f"shipped {name}"):
        return spectrace.load(name)


def load(spec: str) -> Model:
    return _load_shipped(spec) if spec in NAMES else spectrace.load(spec)
