"""Caches an instance's lowered program and recipe between runs (checker/caching/cache.py).

Lowering a program and generating its modules, only to find their machine code in the cache, would take most of the time of a
small check.
"""

from __future__ import annotations

import pickle
from contextlib import suppress
from dataclasses import replace
from typing import Any

from spectrace.checker.caching import cache
from spectrace.checker.caching.origin import code_version, get_cache_key
from spectrace.checker.core.depth import READ_DEPTH, limit_call_depth
from spectrace.checker.core.instance import Instance
from spectrace.checker.core.ir import Expr
from spectrace.checker.core.operators.table import advance_name_counter
from spectrace.checker.core.program import Program
from spectrace.checker.engines.native.jit.compiled import Recipe
from spectrace.checker.engines.native.jit.machine import machine_key
from spectrace.checker.fast_dataclass import dataclass


@dataclass
class CachedProgram:
    program: Program
    antecedents: list[tuple[str, Expr]]
    recipe: Recipe


def read(instance: Instance, settings: object) -> CachedProgram | None:
    """The cached data for an instance explored with these settings, if any."""
    name = _name(instance, settings)
    known = cache.read(name) if name else None
    if not known:
        return None
    kept, names = pickle.loads(known)
    advance_name_counter(at_least=names)  # new names must differ from those in the program
    return _with_instance(instance, kept)


def write(instance: Instance, settings: object, found: CachedProgram) -> None:
    if name := _name(instance, settings):
        with suppress(RecursionError), limit_call_depth(2 * READ_DEPTH):
            # The instance is kept elsewhere.
            entry = _with_instance(None, found), advance_name_counter()
            cache.write(name, pickle.dumps(entry, pickle.HIGHEST_PROTOCOL))


def _with_instance(instance: Any, found: CachedProgram) -> CachedProgram:
    return replace(found, program=replace(found.program, instance=instance))


def _name(instance: Instance, settings: object) -> str | None:
    name = get_cache_key(instance)
    return name and f"exploration {code_version()} {machine_key()} {settings!r} {name}"


__all__ = ["CachedProgram", "read", "write"]
