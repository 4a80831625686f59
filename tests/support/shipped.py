"""The shipped specs, loaded once per process, because parsing takes much of the time of a test."""

from __future__ import annotations

from functools import cache

import spectrace
from spectrace.base.cache import lock_entry
from spectrace.base.spec_files import shipped_specs
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model
from spectrace.engines.results import Limits
from spectrace.sizing.exploring import explore_with

NAMES = frozenset(shipped_specs())
# These exceed the capacities that are guessed at first.
GROWING = {("zookeeper", "two_leaders"), ("zookeeper", "newcomer")}


@cache
def _load_shipped(name: str) -> Model:
    # all test processes start together: one parses, and the others read the cache
    with lock_entry(f"shipped {name}"):
        return spectrace.load(name)


def load(spec: str) -> Model:
    return _load_shipped(spec) if spec in NAMES else spectrace.load(spec)


def bind_with_capacities(spec: str, name: str) -> Instance:
    """An instance for tests that call an engine directly, which does not grow capacities."""
    instance = spectrace.bind(spec, name)
    if (spec, name) not in GROWING:
        return instance
    with explore_with(instance, Limits(), deadlock=True) as (exploration, _):
        return exploration.instance
