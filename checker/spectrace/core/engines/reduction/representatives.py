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

from collections import Counter

from spectrace.core.engines.reduction.renaming import transpositions
from spectrace.core.spec.typed.reduction import Local
from spectrace.core.spec.typed.values import Value


def choose_representatives(
    states: list[Local], classes: list[int], sorts: dict[str, int], me: Value
) -> dict[int, Local]:
    """The representative of each class that has one.

    `classes`: the class of each state. `me`: the identity of the process.
    """
    class_of = dict(zip(states, classes, strict=True))
    sizes = Counter(classes)
    chosen = {c: state for state, c in class_of.items() if sizes[c] == 1}
    swaps = transpositions(sorts, me)
    tried = set[Local]()

    def assign_orbit(first: Local) -> dict[int, Local]:
        """Each renaming of a state by its class; nothing if two of them share one."""
        orbit = {class_of[first]: first}
        worklist = [first]
        for state in worklist:
            tried.add(state)
            for image in (swap.rename_local(state) for swap in swaps):
                if image not in class_of:
                    continue
                if class_of[image] not in orbit:
                    worklist.append(image)
                if orbit.setdefault(class_of[image], image) != image:
                    return {}
        return orbit

    for state, c in class_of.items():
        if c not in chosen and state not in tried:
            chosen |= assign_orbit(state)
    return chosen
