"""Atoms, each a text with its typed expression, and clauses over them.

A clause is a lemma: a universally quantified disjunction of atoms and negated atoms. Clauses that
differ only in the names of variables are equal.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain, permutations, product

from spectrace.base.errors import SpecErrors
from spectrace.base.source import Source
from spectrace.core.typed.ir import Expr, Quant
from spectrace.core.typed.model import Model
from spectrace.core.typed.types import Enum, Type
from spectrace.language.load import load_model
from spectrace.language.syntax import RESERVED
from spectrace.proving.lemmas.vocabulary import Pattern, Vocabulary, bound_names


@dataclass(frozen=True)
class Atom:
    """A Boolean expression from which lemmas are built."""

    pattern: Pattern  # its text
    slots: tuple[tuple[str, Type], ...]  # the free names of `expr`, with their types
    expr: Expr
    signs: tuple[bool, bool] = (True, True)  # whether a lemma may use it negated, and positively


# the index of an atom, the variables in its slots, and its polarity
Literal = tuple[int, tuple[int, ...], bool]


@dataclass(frozen=True)
class Clause:
    """For all values of the variables, which have these types, one of the literals is true."""

    types: tuple[str, ...]
    literals: tuple[Literal, ...]

    @cached_property
    def key(self) -> tuple[tuple[str, ...], tuple[Literal, ...]]:
        """A normal form, independent of the names and order of variables."""
        used = sorted({v for _, vs, _ in self.literals for v in vs})
        order = sorted(used, key=lambda v: (self.types[v], v))
        groups = [
            [v for v in order if self.types[v] == t]
            for t in dict.fromkeys(self.types[v] for v in order)
        ]
        orders = product(*(permutations(group) for group in groups))
        smallest = min(self._renumber(chain(*permuted)) for permuted in orders)
        return tuple(self.types[v] for v in order), smallest

    def _renumber(self, order: Iterable[int]) -> tuple[Literal, ...]:
        """The sorted literals, with the variables numbered in this order."""
        number = {variable: i for i, variable in enumerate(order)}
        literals = [
            (atom, tuple(number[v] for v in variables), sign)
            for atom, variables, sign in self.literals
        ]
        return tuple(sorted(literals))

    @property
    def canonical(self) -> Clause:
        return Clause(*self.key)


class Atoms:
    """The atoms of a model that type check."""

    def __init__(self, model: Model, byzantine: Sequence[str] = ()) -> None:
        self.model = model
        enums = [t for t in model.types.values() if isinstance(t, Enum)]
        self.taken = {
            *RESERVED,
            *model.vars,
            *model.params,
            *model.types,
            *model.messages,
            *model.defs,
            *model.quorums,
            *model.processes,
            *model.sorts,
            *(member for enum in enums for member in enum.members),
            *(prop.name for prop in model.properties),
            *(action.name for action in model.actions),
        }
        self.taken |= {n.rsplit(".", 1)[-1] for n in model.vars}
        self.taken |= bound_names(model)
        bound = {"x": next(self.names("x")), "q": next(self.names("q"))}
        self.atoms = self._read(
            [_rename_bound(p, bound) for p in Vocabulary(model, byzantine).atoms()]
        )

    def names(self, base: str) -> Iterator[str]:
        """Yields unused names: the letters from `base` on, cyclically, then those with a number."""
        letters = "abcdefghijklmnopqrstuvwxyz"
        start = letters.index(base) if base in letters else 0
        for round_ in ["", *map(str, range(2, 100))]:
            for i in range(26):
                name = letters[(start + i) % 26] + round_
                if name not in self.taken:
                    yield name

    def _read(self, patterns: list[Pattern]) -> list[Atom]:
        """The atoms for the patterns that type check."""
        source = self.model.source
        first = source.text.count("\n") + 2
        names = [f"slot_{i}" for i in range(9)]
        while patterns:
            lines = [f"lemma atom_{i}: {_quantify(p, names)}" for i, p in enumerate(patterns)]
            try:
                model = load_model(Source(source.name, "\n".join([source.text, *lines, ""])))
            except SpecErrors as errors:
                rejected = {d.span.line - first for d in errors.diagnostics}
                kept = [p for i, p in enumerate(patterns) if i not in rejected]
                if len(kept) == len(patterns):
                    return []
                patterns = kept
                continue
            exprs = {p.name: p.expr for p in model.properties}
            return [_atom(p, exprs[f"atom_{i}"]) for i, p in enumerate(patterns)]
        return []

    # as text

    def text(self, c: Clause) -> str:
        """A clause as a formula of the language."""
        c = c.canonical
        names: list[str] = []
        free: dict[str, Iterator[str]] = {}
        for t in c.types:
            base = t[0].lower() if t[0].isalpha() else "n"
            names.append(next(n for n in free.setdefault(t, self.names(base)) if n not in names))
        heads = [
            f"{', '.join(n for n, u in zip(names, c.types, strict=True) if u == t)}: {t}"
            for t in dict.fromkeys(c.types)
        ]
        body = self._body(c, names)
        return f"forall {', '.join(heads)}. {body}" if heads else body

    def _body(self, clause: Clause, names: list[str]) -> str:
        by_sign: dict[bool, list[str]] = {True: [], False: []}
        for atom, variables, sign in clause.literals:
            by_sign[sign].append(self.atoms[atom].pattern.fill(names[v] for v in variables))
        conclusion = " or ".join(by_sign[True])
        premise = " and ".join(by_sign[False])
        if not by_sign[False]:
            return conclusion
        return f"{premise} implies {conclusion}" if by_sign[True] else f"not ({premise})"


def _rename_bound(pattern: Pattern, names: dict[str, str]) -> Pattern:
    """Renames the variables `q` and `x` that an atom about a quorum binds."""
    if "(exists q" not in pattern.text:
        return pattern
    return replace(pattern, text=re.sub(r"\b[xq]\b", lambda name: names[name[0]], pattern.text))


def _quantify(p: Pattern, names: list[str]) -> str:
    heads = ", ".join(f"{n}: {t}" for n, t in zip(names, p.slots, strict=False))
    body = p.fill(names)
    return f"forall {heads}. {body}" if heads else body


def _atom(p: Pattern, e: Expr) -> Atom:
    slots: list[tuple[str, Type]] = []
    for _ in p.slots:
        assert isinstance(e, Quant)
        slots.append((e.name, e.domain.type.elem))  # type: ignore[attr-defined]
        e = e.body
    return Atom(p, tuple(slots), e)


def prefixes(vocabulary: Atoms, max_variables: int, wide: bool = False) -> list[tuple[str, ...]]:
    """The quantifier prefixes of lemmas, as tuples of types, the shortest first.

    wide: allow enough variables of each type for two atoms that share none.
    """
    max_slots = Counter[str]()  # of each type in one atom
    for atom in vocabulary.atoms:
        max_slots |= Counter(atom.pattern.slots)
    limits = {t: 2 * n if wide else min(3, max(2, n)) for t, n in max_slots.items()}
    result = []
    for counts in product(*(range(limit + 1) for limit in limits.values())):
        if sum(counts) <= max_variables:
            result.append(tuple(t for t, n in zip(limits, counts, strict=True) for _ in range(n)))
    return sorted(result, key=len)


def literals(vocabulary: Atoms, types: tuple[str, ...]) -> list[tuple[int, tuple[int, ...]]]:
    """The instances of atoms over variables of these types.

    Of the two orders of a symmetric atom only one is kept.
    """
    instances = []
    for i, atom in enumerate(vocabulary.atoms):
        choices = [[v for v, t in enumerate(types) if t == s] for s in atom.pattern.slots]
        rows = list(product(*choices))
        if _is_symmetric(atom.pattern):
            instances += [(i, row) for row in rows if row[0] < row[1]]
        else:
            instances += [
                (i, row) for row in rows if atom.pattern.cost or len(set(row)) == len(row)
            ]
    return instances


def _is_symmetric(p: Pattern) -> bool:
    """Is the atom symmetric in its two slots?"""
    left, _, right = p.text.partition(" == ")
    return len(p.slots) == 2 and p.fill(["$1", "$0"]) == f"{right} == {left}"


__all__ = ["Atom", "Atoms", "Clause", "Literal", "literals", "prefixes"]
