"""A small cache of what is derived from a model, for runs with many seeds or many logs."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable

from spectrace.core.interface.spec import Model

CACHE_SIZE = 16


class RecentCache[T]:
    """A cache keyed by the identity of a model and the `repr` of the other inputs.

    Unlike equality, `repr` distinguishes 1 from True.
    """

    def __init__(self) -> None:
        self.entries: deque[tuple[Model, str, T]] = deque(maxlen=CACHE_SIZE)

    def get(self, model: Model, inputs: object, make: Callable[[], T]) -> T:
        key = repr(inputs)
        for other, other_key, result in list(self.entries):
            if other is model and other_key == key:
                return result
        result = make()
        self.entries.append((model, key, result))
        return result
