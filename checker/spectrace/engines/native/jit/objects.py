"""LLVM IR → machine code in memory, cached between runs (base/cache.py) under a hash of the IR,
compiler and processor.

A module is first compiled without optimisation (a "draft"), which takes a tenth of the time and
gives code that is half as fast.
"""

from __future__ import annotations

import hashlib
from typing import Any

from spectrace.base import cache
from spectrace.core.typed.cache_keys import code_version
from spectrace.engines.native.jit.child_process import compile_in_subprocess
from spectrace.engines.native.jit.machine import create_engine, machine_key


def load_module(ir: str, unoptimised: bool = False, name: str | None = None) -> tuple[Any, bool]:
    """An engine with the module's machine code, and whether that is optimised.  Keep the engine as
    long as its addresses are used.

    draft: do not optimise; optimised code is still used if it is cached.  name: the cache name, so
    that optimised code can be stored under the name of its draft.
    """
    name = name or hash_module(ir)
    known = load_cached_module(name, unoptimised)
    if known:
        return known
    code = compile_in_subprocess(ir, not unoptimised)
    cache.write(_key(name, not unoptimised), code)
    engine = create_engine(code)
    assert engine is not None
    return engine, not unoptimised


def hash_module(ir: str) -> str:
    """The cache name of a module: a hash of its IR."""
    return hashlib.sha256(ir.encode()).hexdigest()


def load_cached_module(name: str, unoptimised: bool) -> tuple[Any, bool] | None:
    """What `load_module` gives for the module of this name, if it is cached."""
    for thorough in (True, False) if unoptimised else (True,):
        code = cache.read(_key(name, thorough))
        engine = create_engine(code) if code else None
        if engine is not None:
            return engine, thorough
    return None


def _key(name: str, thorough: bool) -> str:
    """Optimised code may be named after its draft, which other versions may optimise differently:
    its key has the version.
    """
    return f"{machine_key()} {thorough and code_version()} {name}"


__all__ = ["hash_module", "load_cached_module", "load_module"]
