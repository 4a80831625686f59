"""Symmetry breaking for paths: the solver need not examine all paths that differ only by a
permutation of identities.

Permuting the identities of a sort gives a path of the same length with the same violations. So it
suffices to examine paths in which the identities of each sort are first chosen in ascending order.
Identities inside chosen sets and maps do not count, as they have no order. The identities of
parameters cannot be permuted (core/typed/symmetry.py), so they are in use from the start.
"""

from __future__ import annotations

from functools import cached_property

import z3

from spectrace.core.typed.symmetry import fixed_identities
from spectrace.core.typed.values import Id
from spectrace.engines.smt.bits import Bit, all_of, any_of, either, negation
from spectrace.engines.smt.template import SymbolRenaming, Template, term


def demand(xs: list[Id]) -> tuple[int, int]:
    """Returns (need, used) for a step that chooses the identities xs of one sort. need: how many
    must be in use before the step, so that xs skips none. used: the least number in use after
    it.
    """
    need = used = 0
    for x in xs:
        if x.index > used:
            need = max(need, x.index)
        used = max(used, x.index + 1)
    return need, used


class Order:
    """Adds a bit to the template for each state of a path, sort and n: have n identities of the
    sort been used?
    """

    def __init__(self, template: Template) -> None:
        self.template = template
        self.counts = [
            (s, n) for s, size in template.program.instance.sorts.items() for n in range(1, size)
        ]
        self.before, self.after = (
            dict(zip(self.counts, self._row(p), strict=True)) for p in ("now", "next")
        )

    def _row(self, at: int | str) -> list[z3.BoolRef]:
        return [z3.Bool(f"{at} {n} of {s} used") for s, n in self.counts]

    def start(self) -> list[z3.BoolRef]:
        """In the first state, only the identities of parameters have been used."""
        fixed = set(fixed_identities(self.template.program.instance).values())
        bits = zip(self.counts, self._row(0), strict=True)
        return [z3.Not(used) for (sort, n), used in bits if Id(sort, n - 1) not in fixed]

    def at(self, step: int) -> z3.BoolRef:
        """The constraint on step `step` of a path: each identity that it chooses is in use already,
        or the least unused one.
        """
        old = [*self.template.selectors, *self.before.values(), *self.after.values()]
        return SymbolRenaming(
            old, [*self.template.selected(step), *self._row(step), *self._row(step + 1)]
        )(self.relation)

    @cached_property
    def relation(self) -> z3.BoolRef:
        need: dict[tuple[str, int], list[Bit]] = {c: [] for c in self.counts}
        give: dict[tuple[str, int], list[Bit]] = {c: [] for c in self.counts}
        for r, selected in zip(self.template.rules, self.template.selectors, strict=True):
            for sort in {x.sort for x in r.chosen}:
                before, after = demand([x for x in r.chosen if x.sort == sort])
                if before:
                    need[sort, before].append(selected)
                for n in range(1, after + 1):
                    give.get((sort, n), []).append(selected)
        allowed = [either(self.before[c], negation(any_of(need[c]))) for c in self.counts]
        counted = [
            either(negation(self.after[c]), any_of([self.before[c], *give[c]])) for c in self.counts
        ]
        return term(all_of([*allowed, *counted]))
