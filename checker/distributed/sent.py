"""Models and instances as bytes, for machines with the same version of spectrace."""

from __future__ import annotations

import pickle
from dataclasses import replace
from functools import lru_cache
from typing import Any

from spectrace.checker.core.depth import READ_DEPTH, at_most


def packed(thing: Any) -> bytes:
    """Pickles a model or an instance: only its dataclass fields, without cached attributes."""
    with at_most(2 * READ_DEPTH):
        return pickle.dumps(replace(thing), pickle.HIGHEST_PROTOCOL)


@lru_cache(maxsize=16)
def unpacked(data: bytes) -> Any:
    return pickle.loads(data)


__all__ = ["packed", "unpacked"]
