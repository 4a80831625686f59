"""Loads LLVM IR as machine code, which is cached between runs.

The key in the cache (base/cache.py) is a hash of the IR, the compiler and the processor.

A module can be built with several degrees of optimisation, its `Effort`. Each has its own entry,
and a run takes the best that is there. So a second check of a spec starts with the optimised code
that the first one made. An *engine* is the LLVM object that owns loaded code.
"""

from __future__ import annotations

import hashlib
from typing import Any

from spectrace.core.base import cache
from spectrace.core.engines.native.jit.child_process import compile_in_subprocess
from spectrace.core.engines.native.jit.machine import Effort, create_engine, machine_key
from spectrace.core.spec.typed.cache_keys import code_version

Objects = tuple[bytes, ...]
Loaded = tuple[Any, Effort]  # an engine that owns machine code, and the effort that went into it


def build_module(ir: str, effort: Effort, name: str | None = None, linked: Objects = ()) -> Loaded:
    """Loads a module with at least this effort. Keep the engine as long as its addresses are used.

    name: the name in the cache, so that optimised code can be stored under the name of its
        unoptimised version.
    linked: object code with functions that the unoptimised version calls.
    """
    name = name or hash_module(ir)
    cached = load_cached_module(name, effort, linked)
    return cached or store_module(name, effort, compile_in_subprocess(ir, effort), linked)


def store_module(name: str, effort: Effort, code: bytes, linked: Objects = ()) -> Loaded:
    """Caches the object code of a module, and loads it."""
    cache.write(make_key(name, effort), code)
    engine = create_engine(code, *linked)
    assert engine is not None
    return engine, effort


def hash_module(ir: str) -> str:
    """The cache name of a module: a hash of its IR."""
    return hashlib.sha256(ir.encode()).hexdigest()


def load_cached_module(
    name: str, least: Effort = Effort.NONE, linked: Objects = ()
) -> Loaded | None:
    """The best cached code for the module of this name, if it had at least this effort."""
    for effort in reversed(Effort):
        code = cache.read(make_key(name, effort)) if effort >= least else None
        others = linked if effort is Effort.NONE else ()
        engine = create_engine(code, *others) if code else None
        if engine is not None:
            return engine, effort
    return None


def make_key(name: str, effort: Effort) -> str:
    """Returns the key in the cache for the code of a module at this effort.

    Optimised code may be named after its unoptimised version, for which another release may
    generate different optimised code. So its key includes the version of this package.
    """
    return f"{machine_key()} {effort.value} {effort is not Effort.NONE and code_version()} {name}"
