"""Atoms, each a text with its typed expression, and clauses over them.

A clause is a lemma: a universally quantified disjunction of atoms and negated atoms. Clauses that
differ only in the names of variables are equal.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import permutations, product

from spectrace.base.errors import SpecErrors
from spectrace.base.source import Source
from spectrace.core.typed.ir import Expr, Quant
from spectrace.core.typed.model import Model
from spectrace.core.typed.types import Enum, Type
from spectrace.language.load import load_model
from spectrace.language.syntax import RESERVED
from spectrace.proving.lemmas.vocabulary import Pattern, Vocabulary
from spectrace.proving.lemmas.vocabulary import bound as bound_in


@dataclass(frozen=True)
class Atom:
    """slots: the free names of `expr`, with their types.

    signs: may it occur in a lemma (negatively, positively)?
    """

    pattern: Pattern
    slots: tuple[tuple[str, Type], ...]
    expr: Expr
    signs: tuple[bool, bool] = (True, True)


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
        best = min(
            tuple(sorted((a, tuple(names[v] for v in vs), sign) for a, vs, sign in self.literals))
            for row in product(*(permutations(g) for g in groups))
            for names in [{v: i for i, v in enumerate(x for g in row for x in g)}]
        )
        return tuple(self.types[v] for v in order), best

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
        self.taken |= bound_in(model)
        bound = {"x": next(self.names("x")), "q": next(self.names("q"))}
        self.atoms = self._read([renamed(p, bound) for p in Vocabulary(model, byzantine).atoms()])

    def names(self, base: str) -> Iterator[str]:
        """Unused names: the letters from `base` on, in cyclic order, then the same with a
        number.
        """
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
            except SpecErrors as wrong:
                bad = {d.span.line - first for d in wrong.diagnostics}
                kept = [p for i, p in enumerate(patterns) if i not in bad]
                if len(kept) == len(patterns):
                    return []
                patterns = kept
                continue
            found = {p.name: p.expr for p in model.properties}
            return [_atom(p, found[f"atom_{i}"]) for i, p in enumerate(patterns)]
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

    def _body(self, c: Clause, names: list[str]) -> str:
        said: dict[bool, list[str]] = {True: [], False: []}
        for atom, variables, sign in c.literals:
            said[sign].append(self.atoms[atom].pattern.filled(names[v] for v in variables))
        conclusion = " or ".join(said[True])
        premise = " and ".join(said[False])
        if not said[False]:
            return conclusion
        return f"{premise} implies {conclusion}" if said[True] else f"not ({premise})"


def renamed(p: Pattern, names: dict[str, str]) -> Pattern:
    """A pattern with its bound variables renamed."""
    import re

    return (
        replace(p, text=re.sub(r"\b[xq]\b", lambda m: names[m[0]], p.text))
        if "(exists q" in p.text
        else p
    )


def _quantify(p: Pattern, names: list[str]) -> str:
    heads = ", ".join(f"{n}: {t}" for n, t in zip(names, p.slots, strict=False))
    body = p.filled(names)
    return f"forall {heads}. {body}" if heads else body


def _atom(p: Pattern, e: Expr) -> Atom:
    slots: list[tuple[str, Type]] = []
    for _ in p.slots:
        assert isinstance(e, Quant)
        slots.append((e.name, e.domain.type.elem))  # type: ignore[attr-defined]
        e = e.body
    return Atom(p, tuple(slots), e)


def prefixes(words: Atoms, most: int, wide: bool = False) -> list[tuple[str, ...]]:
    """The quantifier prefixes of lemmas, as tuples of at most `most` types, the shortest first.
    `wide`: allow enough variables of each type for two atoms that share none.
    """
    need = Counter[str]()
    for a in words.atoms:
        for t, n in Counter(a.pattern.slots).items():
            need[t] = max(need[t], n)
    most_of = {t: 2 * n if wide else min(3, max(2, n)) for t, n in need.items()}
    out = [
        tuple(t for t, n in zip(most_of, row, strict=True) for _ in range(n))
        for row in product(*(range(n + 1) for n in most_of.values()))
        if sum(row) <= most
    ]
    return sorted(out, key=len)


def literals(words: Atoms, types: tuple[str, ...]) -> list[tuple[int, tuple[int, ...]]]:
    """The instances of atoms over variables of these types.

    Of the two orders of a symmetric atom only one is kept.
    """
    out = []
    for i, a in enumerate(words.atoms):
        choices = [[v for v, t in enumerate(types) if t == s] for s in a.pattern.slots]
        rows = list(product(*choices))
        if mirrored(a.pattern):
            out += [(i, row) for row in rows if row[0] < row[1]]
        else:
            out += [(i, row) for row in rows if a.pattern.cost or len(set(row)) == len(row)]
    return out


def mirrored(p: Pattern) -> bool:
    """Is the atom symmetric in its two slots?"""
    left, _, right = p.text.partition(" == ")
    return len(p.slots) == 2 and p.filled(["$1", "$0"]) == f"{right} == {left}"


__all__ = ["Atom", "Atoms", "Clause", "Literal", "literals", "prefixes"]
