"""Caches an instance's lowered program and recipe between runs (checker/spectrace/base/cache.py).

Lowering a program and generating its modules, only to find their machine code in the cache, would
take most of the time of a small check.
"""

from __future__ import annotations

import pickle
from contextlib import suppress
from dataclasses import replace
from typing import Any

from spectrace.base import cache
from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.program import Program
from spectrace.core.typed.cache_keys import code_version, get_cache_key
from spectrace.core.typed.depth import READ_DEPTH, limit_call_depth
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import Expr
from spectrace.core.typed.operators.table import advance_name_counter
from spectrace.engines.native.jit.compiled import Recipe
from spectrace.engines.native.jit.machine import machine_key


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
