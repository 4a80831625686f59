"""Models and instances as bytes, for machines with the same version of spectrace."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import Any

from spectrace.core.spec.language.model_cache import pickle_spec, unpickle_spec
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Model


def serialize(value: Any) -> bytes:
    """Pickles a value. Of a model or an instance it takes the fields, without cached attributes."""
    return pickle_spec(replace(value) if isinstance(value, Model | Instance) else value)


@lru_cache(maxsize=16)
def deserialize(data: bytes) -> Any:
    return unpickle_spec(data)
