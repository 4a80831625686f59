"""Which connections an end is done with, for a node and for whoever follows its steps."""

from __future__ import annotations

from typing import NamedTuple


class Finished(NamedTuple):
    """The connections that an end has closed, has learnt to be broken, or has left in a crash.

    They are all below `oldest`, and those in `newer`.
    """

    oldest: int = 0
    newer: frozenset[int] = frozenset()

    def has(self, number: int) -> bool:
        return number < self.oldest or number in self.newer

    def add(self, number: int) -> Finished:
        oldest, newer = self.oldest, self.newer | {number}
        while oldest in newer:
            oldest += 1
        return Finished(oldest, frozenset(x for x in newer if x > oldest))
