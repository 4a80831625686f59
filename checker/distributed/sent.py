"""Models and instances as bytes, for machines with the same version of spectrace."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import Any

from spectrace.checker.model_cache import pickled, unpickled


def packed(thing: Any) -> bytes:
    """Pickles a model or an instance: only its dataclass fields, without cached attributes."""
    return pickled(replace(thing))


@lru_cache(maxsize=16)
def unpacked(data: bytes) -> Any:
    return unpickled(data)


__all__ = ["packed", "unpacked"]
