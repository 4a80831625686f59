"""LLVM IR → machine code in memory, cached between runs (caching/cache.py) under a hash of the IR, compiler and processor.

A module is first compiled without optimisation (a "draft"), which takes a tenth of the time and gives code that is half as fast.
"""

from __future__ import annotations

import hashlib
from typing import Any

from spectrace.checker.caching import cache
from spectrace.checker.caching.origin import code_version
from spectrace.checker.engines.native.jit.child_process import compiled
from spectrace.checker.engines.native.jit.machine import engine_of, machine_key


def load(ir: str, draft: bool = False, name: str | None = None) -> tuple[Any, bool]:
    """An engine with the module's machine code, and whether that is optimised.  Keep the engine as long as its addresses are
    used.

    draft: do not optimise; optimised code is still used if it is cached.  name: the cache name, so that optimised code can be
    stored under the name of its draft.
    """
    name = name or name_of(ir)
    known = kept(name, draft)
    if known:
        return known
    code = compiled(ir, not draft)
    cache.write(_key(name, not draft), code)
    engine = engine_of(code)
    assert engine is not None
    return engine, not draft


def name_of(ir: str) -> str:
    """The cache name of a module: a hash of its IR."""
    return hashlib.sha256(ir.encode()).hexdigest()


def kept(name: str, draft: bool) -> tuple[Any, bool] | None:
    """What `load` gives for the module of this name, if it is cached."""
    for thorough in (True, False) if draft else (True,):
        code = cache.read(_key(name, thorough))
        engine = engine_of(code) if code else None
        if engine is not None:
            return engine, thorough
    return None


def _key(name: str, thorough: bool) -> str:
    """Optimised code may be named after its draft, which other versions may optimise differently: its key has the version."""
    return f"{machine_key()} {thorough and code_version()} {name}"


__all__ = ["kept", "load", "name_of"]
