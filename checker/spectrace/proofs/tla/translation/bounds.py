"""Symbolic bounds of ranges, such as `N - 1`, for inferring the types of a TLA+ module.

In a proof for all values of the constants, type inference must decide whether `0..N - 1` lies
within `0..N` without knowing N. So a bound is a linear expression in the constants, and the
module's ASSUMEs give a least value for some of these. Then `a <= b` is certain if `b - a` has only
positive factors, and is not negative at the least values.

The test is sound but incomplete: `ASSUME M <= N` gives N the least value of M, and no more. So
False and None mean "not known" here.

`Nat` is translated as `0..TOP`, where TOP is one more constant, and the proof covers all its large
values (infinite.py).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from spectrace.core.interface.tla import Kind, Term, number, walk
from spectrace.proofs.tla.translation.forms import (
    COMPARISONS,
    call,
    operator,
    symbol,
    symbol_name,
)

TOP = "∞"  # the name of the constant that stands for the greatest number: see infinite.py
MAX_BELOW_TOP = 4  # assuming that larger numbers are below it would make all instances large


@dataclass(frozen=True)
class Linear:
    """A number plus multiples of constants. The name of a set stands for its size."""

    offset: int
    factors: tuple[tuple[str, int], ...] = ()

    def plus(self, other: Linear, times: int = 1) -> Linear:
        factors = Counter(dict(self.factors))
        factors.update({name: times * factor for name, factor in other.factors})
        kept = sorted((name, factor) for name, factor in factors.items() if factor)
        return Linear(self.offset + times * other.offset, tuple(kept))

    def evaluate(self, values: Mapping[str, int]) -> int:
        return self.offset + sum(factor * values[name] for name, factor in self.factors)

    def show(self, rename: Callable[[str], str] = str) -> str:
        """The text of the linear expression, which is valid in both languages."""
        parts = [rename(x) if n == 1 else f"{n} * {rename(x)}" for x, n in self.factors]
        if self.offset or not parts:
            parts.append(str(self.offset))
        return " + ".join(parts).replace("+ -", "- ")


ZERO = Linear(0)
ONE = Linear(1)
GREATEST = Linear(0, ((TOP, 1),))


class Bounds:
    """What is known about the arbitrary numbers and sizes: a least value for some of them.

    sizes: the value of each number, or the size of each set, in the TLC configuration.
    sorts: the names among these that are sets.
    """

    def __init__(self, sizes: Mapping[str, int], sorts: Collection[str]) -> None:
        self.sizes = sizes
        self.sorts = sorts
        # The least value of each constant for which one is known. A set is never empty.
        self.least = dict.fromkeys(sorts, 1) | {TOP: 0}
        self.below_top: list[Linear] = []
        """The bounds assumed to be at most TOP. That is sound, as only its large values matter."""

    def read(self, term: Term) -> Linear | None:
        """The value of a term, if it is linear in the constants."""
        if term.free:  # it depends on a state variable or a bound name
            return None
        if term.kind is Kind.NUMBER:
            return Linear(term.data)
        is_size = operator(term) == "Cardinality"
        name = symbol_name(term.operands[0] if is_size else term)
        if name in self.sizes and is_size == (name in self.sorts):
            return Linear(0, ((name, 1),))
        if operator(term) not in ("+", "-", "-.", "*"):
            return None
        # "-." is the unary minus. It has one operand, so ZERO stays as the left one: `0 - x`.
        left, right = [ZERO, *map(self.read, term.operands)][-2:]
        if left is None or right is None:
            return None
        if operator(term) != "*":
            return left.plus(right, 1 if operator(term) == "+" else -1)
        # A product is linear only if one side is a plain number, which is moved to the left.
        if left.factors:
            left, right = right, left
        return None if left.factors else ZERO.plus(right, left.offset)

    def to_term(self, bound: Linear) -> Term:
        term = number(bound.offset)
        for name, factor in bound.factors:
            size = call("Cardinality", symbol(name)) if name in self.sorts else symbol(name)
            term = call("+", term, call("*", number(factor), size))
        return term

    def minimum(self, bound: Linear) -> int | None:
        """The least value of a bound, if it has one."""
        if all(factor > 0 and name in self.least for name, factor in bound.factors):
            return bound.evaluate(self.least)
        return None

    def is_ordered(self, low: Linear | None, high: Linear | None, gap: int = 0) -> bool:
        """Is `low + gap <= high` certain?"""
        if low is None or high is None:
            return False
        least = self.minimum(high.plus(low, -1))
        return least is not None and least >= gap

    def lower(self, one: Linear, other: Linear) -> Linear | None:
        """A lower bound of both."""
        for low, high in ((one, other), (other, one)):
            if self.is_ordered(low, high):
                return low
        first = self.minimum(one)
        second = self.minimum(other)
        return None if first is None or second is None else Linear(min(first, second))

    def upper(self, one: Linear, other: Linear) -> Linear | None:
        """An upper bound of both: `N + 1` for 2 and a positive N."""
        for low, high in ((one, other), (other, one)):
            if self.is_ordered(low, high) or (high == GREATEST and self._put_below_top(low)):
                return high
        # Neither is known to be the greater. Take the larger factor of each constant, and the least
        # offset with which the result reaches both.
        factors = Counter(dict(one.factors)) | Counter(dict(other.factors))
        steepest = Linear(0, tuple(sorted(factors.items())))
        first, second = (self.minimum(steepest.plus(bound, -1)) for bound in (one, other))
        if first is None or second is None or TOP in factors:
            return None
        return Linear(-min(first, second), steepest.factors)

    def _put_below_top(self, bound: Linear) -> bool:
        """Assumes that TOP is at least a bound, if that is small. Returns whether it does."""
        if TOP in dict(bound.factors) or bound.evaluate(self.sizes) > MAX_BELOW_TOP:
            return False
        if bound not in self.below_top:
            self.below_top.append(bound)
        return True

    def learn_all(self, assumptions: Sequence[Term], naturals: Iterable[str]) -> list[str]:
        """Learns least values from the assumptions. Returns the constants that it takes to be
        natural.

        `naturals` are configured with numbers that are not negative. Each gets the least value 0,
        unless an assumption gives it another or says that it is in `Int`.
        """
        for assumption in [*assumptions] * 2:  # one may refer to a later one
            self.learn(assumption)
        memberships = [x.operands for x in assumptions if x.kind is Kind.IN]
        integers = [symbol_name(name) for name, whole in memberships if operator(whole) == "Int"]
        assumed = [name for name in naturals if name not in (*self.least, *integers)]
        self.least |= dict.fromkeys(assumed, 0)
        for assumption in [*assumptions] * 2:
            self.learn(assumption)
        return assumed

    def learn(self, assumption: Term) -> None:
        """Takes a least value from an assumption such as `N > 1` or `N \\in Nat \\ {0}`."""
        sign = operator(assumption)
        if sign in COMPARISONS:
            # `a > b` is read as `b < a`. If the comparison is strict, `high` is at least 1 greater.
            low, high = assumption.operands[:: 1 if "<" in sign else -1]
            self._raise_least(high, self._least_value(low), int("=" not in sign))
        elif assumption.kind is Kind.IN:
            self._raise_least(assumption.operands[0], self._least_element(assumption.operands[1]))

    def _raise_least(self, constant: Term, least: int | None, gap: int = 0) -> None:
        """Notes that a term is at least `least + gap`, if it is a constant and `least` is known."""
        if least is not None and (name := symbol_name(constant)) in self.sizes:
            self.least[name] = max(least + gap, self.least.get(name, least))

    def _least_value(self, term: Term) -> int | None:
        bound = self.read(term)
        return None if bound is None else self.minimum(bound)

    def _least_element(self, collection: Term) -> int | None:
        if operator(collection) == "..":
            return self._least_value(collection.operands[0])
        if collection.kind is not Kind.DIFFERENCE:
            return 0 if operator(collection) == "Nat" else None
        whole, removed = collection.operands
        least = self._least_element(whole)
        while least is not None and removed.kind is Kind.SET and number(least) in removed.operands:
            least += 1
        return least

    def exclude_empty_ranges(self, roots: Iterable[Term]) -> dict[str, str]:
        """Assumes that ranges such as `1..N` have an element, as arbitrary sets do.

        Returns the text of each such range, by the name of its constant. A positive N is never
        excluded: `2..N` may be empty.
        """
        assumed = {}
        for term in walk(roots):
            low, high = map(self.read, term.operands) if operator(term) == ".." else (None, None)
            if low is None or high is None or low.factors or self.is_ordered(low, high):
                continue
            match high.factors:
                # The range is not empty from N = low - offset on. That is assumed if it excludes
                # neither N = 1 nor the configured value.
                case ((name, 1),) if low.offset - high.offset <= min(1, self.sizes[name]):
                    self.least[name] = low.offset - high.offset
                    assumed[name] = f"{low.show()}..{high.show()}"
        return assumed
