"""Chooses a representative for each class of local states.

Every permutation of identities that maps the class to itself must fix the representative. Then
choosing representatives commutes with renaming, so symmetric states stay symmetric. A class
without such a state cannot be merged.
"""

from __future__ import annotations

from math import factorial, prod

from spectrace.core.typed.reduction import Local
from spectrace.core.typed.values import Value
from spectrace.engines.reduction.renaming import all_renamings, transpositions

MAX_RENAMED = 200_000  # above this many renamed states, only transpositions are tried


def representatives(
    states: list[Local], of: list[int], sorts: dict[str, int], me: Value
) -> dict[int, Local]:
    """The representative of each class that has one.

    `of`: the class of each state. `me`: the identity of the process.
    """
    members: dict[int, list[Local]] = {}
    for s, c in zip(states, of, strict=True):
        members.setdefault(c, []).append(s)
    number = dict(zip(states, of, strict=True))
    large = prod(factorial(n) for n in sorts.values()) * len(states) > MAX_RENAMED
    renamings = transpositions(sorts, me) if large else all_renamings(sorts, me)
    chosen = {c: mine[0] for c, mine in members.items() if len(mine) == 1}
    for c, mine in members.items():
        if c not in chosen:
            fixed = (
                s for s in mine if all(number.get(x := r(s)) != c or x == s for r in renamings)
            )
            if (best := next(fixed, None)) is not None:
                chosen[c] = best
                for x in (r(best) for r in renamings):
                    if x in number:
                        chosen.setdefault(number[x], x)
    return chosen
