"""Clauses, the form of every lemma that is found: a disjunction below universal quantifiers.

Variables are numbered by their position in `types`. A literal is a triple: the index of an atom (a
condition with slots, see atoms.py), the variables in its slots, and False if it is negated. If atom
0 is `inside[$0]` and atom 1 is `$0 == $1`, mutual exclusion is:

    Clause(("Client", "Client"), ((0, (0,), False), (0, (1,), False), (1, (0, 1), True)))
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, combinations, permutations, product

from spectrace.proofs.lemmas.atoms import Atom, Literal, Quantified


@dataclass(frozen=True, order=True)
class Clause:
    """For all values of the variables, which have these types, one of the literals is true."""

    types: tuple[str, ...]
    literals: tuple[Literal, ...]

    def cost(self, atoms: Sequence[Atom]) -> int:
        """Returns how complex the clause is. The search prefers cheap clauses."""
        return len(self.types) + sum(atoms[atom].costs[sign] for atom, _, sign in self.literals)

    def has_exists(self, atoms: Sequence[Atom]) -> bool:
        """Does the clause assert an `exists`? A negated one is only a further `forall`."""
        return any(
            sign and isinstance(atoms[i].meaning, Quantified) for i, _, sign in self.literals
        )

    def normalise(self) -> Clause:
        """The clause in a form that does not depend on the order of variables or literals."""
        used = sorted({v for _, variables, _ in self.literals for v in variables})
        types = tuple(sorted(self.types[v] for v in used))
        groups = [[v for v in used if self.types[v] == kind] for kind in dict.fromkeys(types)]
        orders = product(*(permutations(group) for group in groups))
        return Clause(types, min(self._renumber(chain(*order)) for order in orders))

    def _renumber(self, order: Iterable[int]) -> tuple[Literal, ...]:
        """The sorted literals, with the variables numbered in this order."""
        number = {variable: i for i, variable in enumerate(order)}
        literals = [
            (atom, tuple(number[v] for v in variables), sign)
            for atom, variables, sign in self.literals
        ]
        return tuple(sorted(literals))

    def splits(self) -> Iterator[Clause]:
        """Yields the stronger clauses in which some uses of a variable become a new variable.

        For example, `forall a. p[a] or q[a]` gives `forall a, b. p[a] or q[b]`.
        """
        for variable, kind in enumerate(self.types):
            uses = [
                (i, slot)
                for i, (_, variables, _) in enumerate(self.literals)
                for slot, used in enumerate(variables)
                if used == variable
            ]
            for count in range(1, len(uses)):
                for moved in combinations(uses[1:], count):
                    yield Clause((*self.types, kind), self._with_new_variable(moved))

    def _with_new_variable(self, uses: Sequence[tuple[int, int]]) -> tuple[Literal, ...]:
        new = len(self.types)
        literals = []
        for i, (atom, variables, sign) in enumerate(self.literals):
            changed = tuple(new if (i, slot) in uses else v for slot, v in enumerate(variables))
            literals.append((atom, changed, sign))
        return tuple(literals)
