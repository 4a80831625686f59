"""Loads LLVM IR as machine code, which is cached between runs.

The key in the cache (base/cache.py) is a hash of the IR, the compiler and the processor. A module
is first compiled without optimisation, which takes a tenth of the time and gives code that is half
as fast.
"""

from __future__ import annotations

import hashlib
from typing import Any

from spectrace.base import cache
from spectrace.core.typed.cache_keys import code_version
from spectrace.engines.native.jit.child_process import compile_in_subprocess
from spectrace.engines.native.jit.machine import create_engine, machine_key


def load_module(ir: str, unoptimised: bool = False, name: str | None = None) -> tuple[Any, bool]:
    """An engine with the module's machine code, and whether that is optimised.

    Keep the engine as long as its addresses are used.

    unoptimised: do not optimise. Optimised code is still used if it is cached.
    name: the name in the cache, so that optimised code can be stored under the name of its
        unoptimised version.
    """
    name = name or hash_module(ir)
    cached = load_cached_module(name, unoptimised)
    if cached:
        return cached
    code = compile_in_subprocess(ir, not unoptimised)
    cache.write(_make_key(name, not unoptimised), code)
    engine = create_engine(code)
    assert engine is not None
    return engine, not unoptimised


def hash_module(ir: str) -> str:
    """The cache name of a module: a hash of its IR."""
    return hashlib.sha256(ir.encode()).hexdigest()


def load_cached_module(name: str, unoptimised: bool) -> tuple[Any, bool] | None:
    """What `load_module` returns for the module of this name, if it is cached."""
    for optimised in (True, False) if unoptimised else (True,):
        code = cache.read(_make_key(name, optimised))
        engine = create_engine(code) if code else None
        if engine is not None:
            return engine, optimised
    return None


def _make_key(name: str, optimised: bool) -> str:
    """The key in the cache.

    Optimised code may be named after its unoptimised version, for which another release may
    generate different optimised code. So its key includes the version of this package.
    """
    return f"{machine_key()} {optimised and code_version()} {name}"


__all__ = ["hash_module", "load_cached_module", "load_module"]
