"""In which bits do two states differ?"""

from __future__ import annotations

from itertools import groupby

from spectrace.engines.native.codegen.emit import UNROLLED_WORDS, FunctionBuilder, Num, signed


class StateDiff:
    """Generates code that compares two states.  Short states are compared up front, when this
    object is created; the words of long ones on demand.
    """

    def __init__(self, fn: FunctionBuilder, a: str, b: str, words: int) -> None:
        self.fn = fn
        self.a = a
        self.b = b
        self.known = [fn.differ(a, b, w) for w in range(words)] if words <= UNROLLED_WORDS else []

    def among(self, masks: tuple[int, ...]) -> Num:
        """0 if the states are equal in the bits of `masks`, which has one mask for each word."""
        found: Num = 0
        for mask, alike in groupby(range(len(masks)), lambda w: signed(masks[w])):
            first, *more = alike
            if mask:
                words = self.fn.total(
                    "or",
                    first + len(more) + 1,
                    lambda w: self.fn.bin("and", self._word(w), mask),
                    first,
                )  # noqa: B023
                found = self.fn.bin("or", found, words)
        return found

    def _word(self, w: Num) -> Num:
        return (
            self.known[w]
            if self.known and isinstance(w, int)
            else self.fn.differ(self.a, self.b, w)
        )


__all__ = ["StateDiff"]
