"""Chooses the state by which `--reduce` replaces each class of equivalent states of a process.

The choice must not spoil symmetry reduction, which merges global states that differ by a
permutation of identities. So every permutation that maps the class to itself must fix the
representative. Then choosing representatives commutes with renaming, and symmetric states stay
symmetric.

For example, if the class has the sets of votes {}, {a1} and {a2}, only {} can represent it:
exchanging a1 and a2 keeps the class, but changes {a1}. A class of just {a1} and {a2} has no such
state, and cannot be merged.
"""

from __future__ import annotations

from math import factorial, prod

from spectrace.core.engines.reduction.renaming import all_renamings, transpositions
from spectrace.core.spec.typed.reduction import Local
from spectrace.core.spec.typed.values import Value

MAX_RENAMED = 200_000  # above this many renamed states, only transpositions are tried


def choose_representatives(
    states: list[Local], classes: list[int], sorts: dict[str, int], me: Value
) -> dict[int, Local]:
    """The representative of each class that has one.

    `classes`: the class of each state. `me`: the identity of the process.
    """
    class_of = dict(zip(states, classes, strict=True))
    members: dict[int, list[Local]] = {}
    for state, c in class_of.items():
        members.setdefault(c, []).append(state)
    if prod(factorial(size) for size in sorts.values()) * len(states) > MAX_RENAMED:
        renamings = transpositions(sorts, me)
    else:
        renamings = all_renamings(sorts, me)

    def can_represent(state: Local) -> bool:
        images = (renaming.rename_local(state) for renaming in renamings)
        return all(image == state or class_of.get(image) != class_of[state] for image in images)

    chosen = {c: candidates[0] for c, candidates in members.items() if len(candidates) == 1}
    for c, candidates in members.items():
        if c in chosen:
            continue
        representative = next(filter(can_represent, candidates), None)
        if representative is None:
            continue
        chosen[c] = representative
        # A class that is a renaming of this one gets the same renaming of its representative.
        for renaming in renamings:
            image = renaming.rename_local(representative)
            if image in class_of:
                chosen.setdefault(class_of[image], image)
    return chosen
