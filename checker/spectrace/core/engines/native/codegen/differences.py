"""Finds the bits in which two states differ."""

from __future__ import annotations

from functools import partial
from itertools import groupby

from spectrace.core.engines.native.codegen.llvm.emit import (
    UNROLLED_WORDS,
    FunctionBuilder,
    Num,
    signed,
)


class StateDiff:
    """Emits comparisons of two states.

    Short states are compared when this object is created; the words of long ones on demand.
    """

    def __init__(self, fn: FunctionBuilder, a: str, b: str, words: int) -> None:
        self._fn = fn
        self._a = a
        self._b = b
        self._differences: list[Num] = []
        if words <= UNROLLED_WORDS:
            self._differences = [fn.xor_words(a, b, i) for i in range(words)]

    def within(self, masks: tuple[int, ...]) -> Num:
        """0 if the states are equal in the bits of `masks`, which has one mask for each word."""
        fn = self._fn
        result: Num = 0
        start = 0
        for mask, run in groupby(map(signed, masks)):
            stop = start + len(list(run))
            if mask:
                result = fn.or_(
                    result, fn.fold_words("or", stop, partial(self._compare, mask), start)
                )
            start = stop
        return result

    def _compare(self, mask: int, index: Num) -> Num:
        if self._differences and isinstance(index, int):
            return self._fn.and_(self._differences[index], mask)
        return self._fn.and_(self._fn.xor_words(self._a, self._b, index), mask)
