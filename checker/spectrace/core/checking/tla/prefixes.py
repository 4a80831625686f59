r"""Finds the prefix of a behaviour that makes a temporal formula true, whatever follows it.

A temporal property may really be one of safety, whose violation needs no cycle. `[](p => []~q)` is
violated by `<>(p /\ <>q)`. If p is true at position 1 and q at position 3, the first three steps
show that. temporal.py records such a prefix with a lasso, and `spectrace tlc` shows it
instead of the lasso, since TLC finds such a violation during its search.

The formula is put into negation normal form. For each subformula and each position, `decide`
computes how far the behaviour must be known for the subformula to be true there: the maximum over
a conjunction, and the minimum over a disjunction, or over the later positions for `<>`. No prefix
is taken to show `[]` or fairness, so a prefix that exists may be missed.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from itertools import accumulate

from spectrace.core.base.temporal.formulas import (
    Always,
    And,
    Atom,
    Eventually,
    Formula,
    Not,
    Or,
    operands_of,
)
from spectrace.core.base.temporal.normal_form import normalize


def measure_nesting(formula: Formula) -> int:
    """Returns the depth of `[]` and `<>`. Each level can need one more round of a cycle."""
    inner = max(map(measure_nesting, operands_of(formula)), default=0)
    return inner + isinstance(formula, Always | Eventually)


def find_decisive_prefix(
    formula: Formula, length: int, truth: Callable[[Atom, int], bool | None]
) -> int | None:
    """Returns the number of steps after which the formula is certain to be true, or None.

    length: the number of states of the behaviour.

    truth: the value of an atom at a position, or None if it has none.
    """
    never = length

    def decide_atom(atom: Atom, wanted: bool, position: int) -> int:
        last = position + atom.is_action
        return last if last < length and truth(atom, position) == wanted else never

    @cache
    def decide(part: Formula) -> list[int]:
        """For each position, the last one that must be known for the part to be true there."""
        match part:
            case Atom():
                return [decide_atom(part, True, position) for position in range(length)]
            case Not(Atom() as atom):
                return [decide_atom(atom, False, position) for position in range(length)]
            case And(operands):
                return list(map(max, zip(range(length), *map(decide, operands), strict=True)))
            case Or(operands) if operands:
                return list(map(min, zip(*map(decide, operands), strict=True)))
            case Eventually(body):
                return list(accumulate(reversed(decide(body)), min))[::-1]
        return [never] * length  # `[]` and fairness depend on the whole future

    steps = decide(normalize(formula))[0]
    return None if steps == never else steps
