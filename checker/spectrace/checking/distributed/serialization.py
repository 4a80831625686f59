"""Models and instances as bytes, for machines with the same version of spectrace."""

from __future__ import annotations

from dataclasses import is_dataclass, replace
from functools import lru_cache
from typing import Any

from spectrace.spec.language.model_cache import pickle_spec, unpickle_spec


def serialize(value: Any) -> bytes:
    """Pickles a value. Of a model or an instance it takes the fields, without cached attributes."""
    is_instance = is_dataclass(value) and not isinstance(value, type)
    return pickle_spec(replace(value) if is_instance else value)


@lru_cache(maxsize=16)
def deserialize(data: bytes) -> Any:
    return unpickle_spec(data)


__all__ = ["deserialize", "serialize"]
