"""Models and instances as bytes, for machines with the same version of spectrace."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import Any

from spectrace.spec.language.model_cache import pickle_spec, unpickle_spec


def serialize(model_or_instance: Any) -> bytes:
    """Pickles a model or an instance: only its dataclass fields, without cached attributes."""
    return pickle_spec(replace(model_or_instance))


@lru_cache(maxsize=16)
def deserialize(data: bytes) -> Any:
    return unpickle_spec(data)


__all__ = ["deserialize", "serialize"]
