"""Symmetry breaking for bounded model checking: skips paths that differ only by renaming.

Permuting the identities of a sort gives a path of the same length with the same violations. So it
suffices to examine paths in which the identities of each sort are first chosen in ascending order.
If clients take turns, `c1, c2, c1` is examined, and `c2, c3, c2` is not.

Each state gets extra bits "at least n identities of this sort are in use". A step may only choose
an identity that is in use or is the next one. Its choices are constants, because each *rule* of the
transition relation is an action with fixed choices, and has a *selector* bit (template.py).

Identities inside chosen sets and maps do not count, as they have no order. The identities of
parameters cannot be permuted (spec/typed/symmetry.py), so they are in use from the start.
"""

from __future__ import annotations

from functools import cached_property

import z3

from spectrace.core.interface.spec import Id, fixed_identities
from spectrace.proofs.smt.bits import Bit, all_of, any_of, either, negation, term
from spectrace.proofs.smt.template import SymbolRenaming, Template


def count_in_use(xs: list[Id]) -> tuple[int, int]:
    """How many identities of a sort are in use around a step that chooses xs.

    Returns how many must be in use before the step, so that xs skips none, and the least number in
    use after it.
    """
    need = used = 0
    for x in xs:
        # Indices begin at 0, so x is the next unused identity if `x.index` are in use.
        if x.index > used:
            need = max(need, x.index)
        used = max(used, x.index + 1)
    return need, used


class Order:
    """The symmetry-breaking constraints, over extra bits "n identities of a sort are in use"."""

    def __init__(self, template: Template) -> None:
        self.template = template
        # A count (s, n) says that at least n identities of the sort s are in use. No step needs all
        # of them in use beforehand, so that count is left out.
        self.counts = [
            (s, n) for s, size in template.program.instance.sorts.items() for n in range(1, size)
        ]
        self.before = dict(zip(self.counts, self._row("now"), strict=True))
        self.after = dict(zip(self.counts, self._row("next"), strict=True))

    def _row(self, at: int | str) -> list[z3.BoolRef]:
        return [z3.Bool(f"{at} {n} of {s} used") for s, n in self.counts]

    def start(self) -> list[z3.BoolRef]:
        """Returns the constraints that at first only the identities of parameters are in use."""
        fixed = set(fixed_identities(self.template.program.instance).values())
        bits = zip(self.counts, self._row(0), strict=True)
        return [z3.Not(used) for (sort, n), used in bits if Id(sort, n - 1) not in fixed]

    def at(self, step: int) -> z3.BoolRef:
        """The constraint that each identity a step chooses is in use, or is the next unused one."""
        old = [*self.template.selectors, *self.before.values(), *self.after.values()]
        new = [*self.template.selected(step), *self._row(step), *self._row(step + 1)]
        return SymbolRenaming(old, new)(self.relation)

    @cached_property
    def relation(self) -> z3.BoolRef:
        """The constraint on one step.

        A selected rule needs enough identities in use before the step. A count holds afterwards
        only if it did before, or if the selected rule reaches it.
        """
        needed_by: dict[tuple[str, int], list[Bit]] = {c: [] for c in self.counts}
        provided_by: dict[tuple[str, int], list[Bit]] = {c: [] for c in self.counts}
        for rule, selected in zip(self.template.rules, self.template.selectors, strict=True):
            for sort in {x.sort for x in rule.chosen}:
                before, after = count_in_use([x for x in rule.chosen if x.sort == sort])
                if before:
                    needed_by[sort, before].append(selected)
                for n in range(1, after + 1):
                    provided_by.get((sort, n), []).append(selected)
        allowed = [either(self.before[c], negation(any_of(needed_by[c]))) for c in self.counts]
        counted = [
            either(negation(self.after[c]), any_of([self.before[c], *provided_by[c]]))
            for c in self.counts
        ]
        return term(all_of([*allowed, *counted]))
