"""Caches an instance's lowered program and recipe between runs (base/cache.py).

Lowering a program and generating its modules, only to find their machine code in the cache, would
take most of the time of a small check.

An *instance* is a spec with fixed sizes, and its *program* is the form from which code is
generated. The *recipe* names the compiled modules in the cache (compiled.py). The *antecedents* are
the premises of the properties, which a check needs for its warnings about vacuity.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Any

from spectrace.core.base import cache
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.jit.compiled import Recipe
from spectrace.core.engines.native.jit.machine import machine_key
from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.typed.antecedents import Antecedent
from spectrace.core.spec.typed.cache_keys import code_version, get_cache_key
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.relocation import pickle_movable, unpickle_moved


@dataclass
class CachedProgram:
    program: Program
    antecedents: list[tuple[str, Antecedent]]
    recipe: Recipe


def read(instance: Instance, settings: object) -> CachedProgram | None:
    """The cached data for an instance explored with these settings, if any."""
    key = _make_key(instance, settings)
    data = cache.read(key) if key else None
    cached = unpickle_moved(data, instance.model.source) if data else None
    return _with_instance(instance, cached) if cached else None


def write(instance: Instance, settings: object, cached: CachedProgram) -> None:
    if key := _make_key(instance, settings):
        with suppress(RecursionError):
            # The instance is kept elsewhere.
            cache.write(key, pickle_movable(_with_instance(None, cached), instance.model))


def is_cacheable(instance: Instance) -> bool:
    """Can the instance be cached? Only if it is as it was read from a file."""
    return get_cache_key(instance) is not None


def _with_instance(instance: Any, cached: CachedProgram) -> CachedProgram:
    return replace(cached, program=replace(cached.program, instance=instance))


def _make_key(instance: Instance, settings: object) -> str | None:
    key = get_cache_key(instance)
    return key and f"exploration {code_version()} {machine_key()} {settings!r} {key}"
