"""Atoms: the conditions from which lemmas are built.

An atom has typed *slots* for variables, as in `inside[$0]` or `sent Vote($0, $1)`. A *literal* is
an atom with variables in its slots, which may be negated, and a lemma is a disjunction of literals.
Atoms are generated from the types of the variables (vocabulary.py), or are *phrases*: conditions
that the spec itself has (phrases.py).

Many generated ones are ill-typed. So each is appended to the spec's text as a lemma, and those on
whose lines the type checker reports an error are dropped.
"""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from pathlib import PurePath

from spectrace.core.interface.errors import SpecErrors
from spectrace.core.interface.files import Source
from spectrace.core.interface.spec import Model, elem, ir, load_model, types
from spectrace.proofs.kernels.cover_fields import MAX_SLOTS
from spectrace.proofs.lemmas.patterns import (
    Pattern,
    is_element,
    with_guard,
    with_stand_in,
)
from spectrace.proofs.lemmas.phrases import NAME, find_phrases, relax_limits
from spectrace.proofs.lemmas.vocabulary import Vocabulary

MAX_PHRASES = 60

# the index of an atom, the variables in its slots, and its polarity
Literal = tuple[int, tuple[int, ...], bool]
SlotType = types.Type | ir.Expr  # what a slot ranges over: a type, or a stored set


@dataclass(frozen=True)
class Expression:
    """The meaning of an atom that is written in the language."""

    pattern: Pattern
    """Its text."""
    slots: tuple[tuple[str, types.Type], ...]
    """The free names of `expr`, with their types."""
    expr: ir.Expr
    domains: tuple[SlotType, ...]
    is_phrase: bool = False
    """Whether it is taken from the spec's text, and so may repeat another atom."""


@dataclass(frozen=True)
class Family:
    """The quorums of a sort."""

    sort: str
    test: str | Expression
    """The name of a declared family, or a condition whose one slot is a set."""


@dataclass(frozen=True)
class Quantified:
    """The meaning of an atom that quantifies over other atoms.

    The variables of its literals are the atom's slots, followed by the bound ones.
    """

    bound: tuple[str, ...]
    """The types of the bound variables."""
    literals: tuple[Literal, ...]
    conjunctive: bool = True
    """Whether all literals must be true, or only one."""
    family: Family | None = None
    """If given, the literals hold for all members of some quorum of it; else for some values."""


@dataclass(frozen=True)
class Atom:
    """A condition on a state and on some typed slots."""

    types: tuple[str, ...]
    """The type of each slot, as text."""
    meaning: Expression | Quantified
    costs: tuple[int, int]
    """How complex it makes a lemma when negated, and when positive. A polarity is the index."""
    cyclic: tuple[bool, bool] = (False, False)
    """In each polarity, whether it puts an `exists` inside a `forall` over the same sort."""

    @property
    def is_phrase(self) -> bool:
        return isinstance(self.meaning, Expression) and self.meaning.is_phrase

    @property
    def compares_slots(self) -> bool:
        """Is the atom `$0 == $1` or `$0 < $1`? These are the only patterns with the cost 0."""
        return isinstance(self.meaning, Expression) and self.meaning.pattern.cost == 0


def read_atoms(vocabulary: Vocabulary) -> list[Atom]:
    """Returns those generated atoms and phrases of a spec that type check."""
    model = vocabulary.model
    found = map(with_guard, find_phrases(model, vocabulary.elements))
    phrases = list(filter(vocabulary.can_quantify, found))[:MAX_PHRASES]
    generated = [*vocabulary.atoms(), *relax_limits(phrases)]
    if vocabulary.counts:
        # `2 * n > len(Node)` must not count as a repetition of `n > 1` because there are 3 nodes.
        sizes = {*model.params, *model.sorts}
        generated += [
            phrase for phrase in phrases if not sizes.isdisjoint(NAME.findall(phrase.text))
        ]
    patterns = [pattern for pattern in (*generated, *phrases) if len(pattern.slots) <= MAX_SLOTS]
    return type_check(model, patterns, set(phrases).difference(generated))


def type_check(
    model: Model, patterns: Sequence[Pattern], phrases: Container[Pattern] = ()
) -> list[Atom]:
    """Returns the atoms of those patterns that have no error. `phrases` are marked as such."""
    # The number of the first appended line. Pattern i is on the line `first_line + i`.
    first_line = model.source.text.count("\n") + 2
    while patterns:
        lines = [f"lemma atom_{i}: {_quantify(pattern)}" for i, pattern in enumerate(patterns)]
        try:
            loaded = load_with_lines(model, lines)
        except SpecErrors as errors:
            rejected = {diagnostic.span.line - first_line for diagnostic in errors.diagnostics}
            kept = [pattern for i, pattern in enumerate(patterns) if i not in rejected]
            # If no error is on the line of a pattern, another round would fail in the same way.
            patterns = kept if len(kept) < len(patterns) else []
            continue
        exprs = {prop.name: prop.expr for prop in loaded.properties}
        return [
            _atom(pattern, exprs[f"atom_{i}"], pattern in phrases)
            for i, pattern in enumerate(patterns)
        ]
    return []


def load_with_lines(model: Model, lines: Sequence[str]) -> Model:
    """Reads the text of a model again, followed by more declarations. Raises SpecErrors."""
    return load_model(replace(model.source, text="\n".join([model.source.text, *lines, ""])))


def load_with_lemma_lines(model: Model, lines: Sequence[str]) -> Model:
    """Reads a model again, with more declarations in its lemma file. Raises SpecErrors."""
    source = model.source
    lemmas = source.lemmas or Source(f"{PurePath(source.name).stem}.lemmas", "")
    modules = [module for module in source.imported if module is not lemmas]
    extended = replace(lemmas, text="\n".join([lemmas.text, *lines, ""]))
    return load_model(replace(source, imported=(*modules, extended)))


def _quantify(pattern: Pattern) -> str:
    """Writes a pattern as a closed formula, with a quantified variable for each slot."""
    names = [f"slot_{i}" for i in range(len(pattern.slots))]
    kinds = (
        f" {kind}" if is_element(kind) else f": {with_stand_in(kind)}" for kind in pattern.slots
    )
    heads = ", ".join(name + kind for name, kind in zip(names, kinds, strict=True))
    body = pattern.fill(names)
    return f"forall {heads}. {body}" if heads else body


def _atom(pattern: Pattern, expr: ir.Expr, is_phrase: bool) -> Atom:
    """Makes an atom from the typed lemma of a pattern, by removing one `forall` for each slot."""
    slots: list[tuple[str, types.Type]] = []
    domains: list[SlotType] = []
    for kind in pattern.slots:
        assert isinstance(expr, ir.Quant)
        domains.append(expr.domain if is_element(kind) else elem(expr.domain))
        slots.append((expr.name, elem(expr.domain)))
        expr = expr.body
    cost = pattern.cost + 1
    meaning = Expression(pattern, tuple(slots), expr, tuple(domains), is_phrase)
    return Atom(pattern.slots, meaning, (cost, cost))
