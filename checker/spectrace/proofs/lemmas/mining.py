"""Finds the weakest premises under which a claim holds in the samples, for facts.py.

If `voted[n] == n` holds for leaders, for candidates and for all but followers, only the last
premise is kept, since its rows contain those of the others.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, reduce
from operator import and_

from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import can_equal
from spectrace.proofs.lemmas.grammar import Grammar
from spectrace.proofs.lemmas.terms import Clause, Scope, Term, Variable

FACT_COST = 2  # beside 1 for each premise, so less than the same clause from the pool
MAX_PRICED = 3  # premises; so even a long fact is cheap enough to be kept for the next run

Premises = tuple[Term, ...]


class Miner:
    """Tests implications with the variables of one scope."""

    def __init__(self, grammar: Grammar, scope: Scope) -> None:
        self.grammar = grammar
        self.scope = scope
        table = grammar.few_samples.get_table(scope)
        self._all = (1 << len(table.states)) - 1
        self.rows = cache(table.test)

    def select(self, premises: Premises) -> int:
        return reduce(and_, map(self.rows, premises), self._all)

    def holds(self, premises: Premises, claim: Term) -> bool:
        rows = self.select(premises)
        if not rows or rows & ~self.rows(claim):
            return False
        return not self.grammar.samples.refute(self.imply(premises, claim))

    def imply(self, premises: Premises, claim: Term) -> Clause:
        literals = *((x, False) for x in premises), (claim, True)
        return Clause(self.scope, literals, FACT_COST + min(MAX_PRICED, len(premises)))

    def weaken(self, options: list[Premises], claim: Term) -> Iterator[Clause]:
        """Yields the claim under each of the weakest premises that suffice."""
        found: list[int] = []
        for premises in sorted(options, key=lambda x: (-self.select(x).bit_count(), len(x))):
            rows = self.select(premises)
            if all(rows & ~x for x in found) and self.holds(premises, claim):
                found.append(rows)
                yield self.imply(premises, claim)

    def list_terms(self, scope: Scope) -> list[Term]:
        """Returns the plain terms. An optional one stands for its content."""
        terms = (x for x in self.grammar.get_terms(scope) if not x.cost)
        return [x for x in terms if getattr(x, "operator", None) is not t.THE]

    def list_phases(self, key: Variable) -> list[Premises]:
        """Returns no premise, and each plain test of a process, such as `role[n] != follower`."""
        return [(), *((x,) for x in self.grammar.get_tests((key,)) if not x.guards)]


def are_alike(a: Term, b: Term) -> bool:
    return a.kind is b.kind and can_equal(a.type, b.type)
