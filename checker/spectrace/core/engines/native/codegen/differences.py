"""Emits LLVM code that tests whether two packed states differ in given bits.

The generated search code uses this to skip a property when a step has changed none of the variables
that it reads (predicates.py), and to recognise a successor that equals its source (actions.py). The
test is the OR of `(a[i] ^ b[i]) & masks[i]` over the words i of the states.
"""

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
    """Emits comparisons of the two states of `words` words at the pointers `a` and `b`.

    The XORs of short states are emitted once, when this object is created; those of long ones on
    demand.
    """

    def __init__(self, fn: FunctionBuilder, a: str, b: str, words: int) -> None:
        self._fn = fn
        self._a = a
        self._b = b
        self._differences: list[Num] = []
        if words <= UNROLLED_WORDS:
            self._differences = [fn.xor_words(a, b, i) for i in range(words)]

    def within(self, masks: tuple[int, ...]) -> Num:
        """Emits a number that is 0 if the states agree in `masks`, which has one per word."""
        fn = self._fn
        result: Num = 0
        start = 0
        # A run of words with the same mask can be compared in one loop.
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
