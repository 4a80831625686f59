"""A small cache of results derived from models: runs with many seeds and validations of many logs
need the same ones.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Generic, TypeVar

from spectrace.core.typed.model import Model

T = TypeVar("T")
CACHE_SIZE = 16


class RecentCache(Generic[T]):
    """A cache keyed by the identity of a model and the `repr` of the other inputs (`repr`
    distinguishes 1 from True).
    """

    def __init__(self) -> None:
        self.kept: deque[tuple[Model, str, T]] = deque(maxlen=CACHE_SIZE)

    def get(self, model: Model, given: object, make: Callable[[], T]) -> T:
        key = repr(given)
        for other, known, found in list(self.kept):
            if other is model and known == key:
                return found
        found = make()
        self.kept.append((model, key, found))
        return found
