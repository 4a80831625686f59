"""Writes clauses in the spec's language, as a person would.

The search finds a disjunction, such as `not inside[a] or not inside[b] or a == b`. It is written as
`forall a, b: Client. inside[a] and inside[b] implies a == b`: negated literals become premises. A
premise such as `i in indices(log)` moves into the quantifier, and a negated `exists` becomes a
further variable of it.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from spectrace.core.interface.spec import Model
from spectrace.proofs.lemmas.atoms import Atom, Expression, Literal, Quantified
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.domains import list_sources
from spectrace.proofs.lemmas.integers import find_domains
from spectrace.proofs.lemmas.patterns import (
    ANY_INT,
    ELEMENT,
    Pattern,
    declared_names,
    fresh_name,
    is_element,
    with_stand_in,
)
from spectrace.proofs.lemmas.phrases import NAME

OPPOSITES = {"==": "!=", "!=": "==", "<": ">=", ">=": "<", ">": "<=", "<=": ">"}
OPPOSITES |= {"in": "not in", "not in": "in"}
RELATION = re.compile(rf" ({'|'.join(sorted(OPPOSITES, key=len, reverse=True))}) ")


def write_clause(
    clause: Clause,
    atoms: Sequence[Atom],
    model: Model,
    integers: str = ANY_INT,
    finite: bool = False,
) -> str:
    """A clause as a formula. `integers`: the type for integer variables that have no set.

    finite: look harder for such sets (domains.py), so that a spec can have the formula.
    """
    return _Writer(atoms, model, finite).clause(clause, integers)


class _Writer:
    """Writes one clause. `taken`: the names that a new variable must not have."""

    def __init__(self, atoms: Sequence[Atom], model: Model, finite: bool) -> None:
        self.atoms = atoms
        self.model = model
        self.finite = finite
        self.taken = declared_names(model)
        self.ranges: list[str] = []  # such as `i in indices(log)`, which no guard need repeat

    def clause(self, clause: Clause, integers: str) -> str:
        """Writes a clause. A literal is (index of an atom, its variables, False if negated)."""
        self._reserve_names(clause.literals)
        clause = self._without_negated_exists(clause)
        literals = sorted(
            clause.literals, key=lambda literal: (literal[2], self._is_comparison(literal))
        )
        order = dict.fromkeys(v for _, variables, _ in literals for v in variables)
        names = {v: self._new_name(clause.types[v]) for v in order}
        by_number = [names[v] for v in range(len(clause.types))]
        # The variables that range over a set instead of a type, and the premises that this makes
        # redundant.
        domains = find_domains(clause, self.atoms)
        replaced = [literal for _, literal in domains.values()]
        domains |= {
            v: (kind.removeprefix(ELEMENT), None)
            for v, kind in enumerate(clause.types)
            if is_element(kind)
        }
        typed = {v: clause.types[v] for v in order if v not in domains}
        premises = [(atom, variables, not sign) for atom, variables, sign in literals]
        sources, implied = self._take_from_sets(typed, premises, by_number, set(domains))
        replaced += [(atom, variables, not sign) for atom, variables, sign in implied]
        self.ranges = [
            f"{names[v]} in {Pattern(text).fill(by_number)}" for v, (text, _) in domains.items()
        ]
        replaced += [x for x in literals if self._is_range(x, by_number)]
        body = self._disjunction([x for x in literals if x not in replaced] or literals, by_number)
        if not names:
            return body

        kinds = [integers if clause.types[v] == ANY_INT else clause.types[v] for v in typed]
        heads = [_declare([names[v] for v in typed], kinds)] if typed else []
        return f"forall {', '.join(heads + sources + self.ranges)}. {body}"

    def _take_from_sets(
        self, typed: dict[int, str], premises: Sequence[Literal], names: list[str], later: set[int]
    ) -> tuple[list[str], list[Literal]]:
        """Returns binders for the variables of infinite types, and the premises that these imply.

        Such variables leave `typed`, and their `names` become parts of the new binders.
        later: the variables that are bound after these.
        """
        binders: list[str] = []
        implied = []
        used: set[int] = set()  # by the sets so far, so they must stay as they are
        sources = (
            [*list_sources(premises, self.atoms, self.model, self._new_name("x"))]
            if self.finite
            else []
        )
        for source in 2 * sources:  # a set may need a variable that a later one supplies
            infinite = {v for v, kind in typed.items() if kind != with_stand_in(kind)}
            needed = set(map(int, re.findall(r"\$(\d+)", source.text)))
            if infinite.isdisjoint(source.paths) or needed & (infinite | later):
                continue
            used |= needed
            element = self._new_name("m")
            binders.append(f"{element} in {Pattern(source.text).fill(names)}")
            taken = (source.paths.keys() & typed.keys()) - used
            if source.premise and taken == set(source.paths):
                implied.append(source.premise)
            for v in taken:
                names[v] = source.paths[v].replace("{}", element)
                del typed[v]
        return binders, implied

    def _is_range(self, literal: Literal, names: Sequence[str]) -> bool:
        """Is the literal a premise that the quantifier states already?"""
        atom, variables, sign = literal
        meaning = self.atoms[atom].meaning
        if sign or not isinstance(meaning, Expression):
            return False
        return meaning.pattern.fill(names[v] for v in variables) in self.ranges

    def _reserve_names(self, literals: Sequence[Literal]) -> None:
        """Keeps variables from being captured by the quantifiers inside atoms."""
        for atom, _, _ in literals:
            meaning = self.atoms[atom].meaning
            if isinstance(meaning, Expression):
                self.taken.update(NAME.findall(meaning.pattern.text))
            else:
                self._reserve_names(meaning.literals)

    def _without_negated_exists(self, clause: Clause) -> Clause:
        """Turns `(exists x. A) implies B` into `forall x. A implies B`."""
        types = list(clause.types)
        literals: list[Literal] = []
        for atom, variables, sign in clause.literals:
            meaning = self.atoms[atom].meaning
            if sign or isinstance(meaning, Expression) or meaning.family:
                literals.append((atom, variables, sign))
                continue
            scope = [*variables, *range(len(types), len(types) + len(meaning.bound))]
            types += meaning.bound
            for inner, slots, inner_sign in meaning.literals:
                literals.append((inner, tuple(scope[slot] for slot in slots), not inner_sign))
        return Clause(tuple(types), tuple(literals))

    def _new_name(self, kind: str) -> str:
        name = fresh_name(kind, self.taken)
        self.taken.add(name)
        return name

    def _is_comparison(self, literal: Literal) -> bool:
        return self.atoms[literal[0]].compares_slots

    def _disjunction(self, literals: Sequence[Literal], names: Sequence[str]) -> str:
        """Writes a disjunction as an implication.

        Negated literals become premises, and so do comparisons of two variables if there is another
        conclusion.
        """
        conclusions = [literal for literal in literals if literal[2]]
        conclusions = [x for x in conclusions if not self._is_comparison(x)] or conclusions[-1:]
        conclusions = conclusions or [literals[-1]]
        premises = [literal for literal in literals if literal not in conclusions]
        premise = " and ".join(
            self._literal((atom, variables, not sign), names) for atom, variables, sign in premises
        )
        conclusion = " or ".join(self._literal(literal, names) for literal in conclusions)
        return f"{premise} implies {conclusion}" if premises else conclusion

    def _literal(self, literal: Literal, names: Sequence[str]) -> str:
        atom, variables, sign = literal
        meaning = self.atoms[atom].meaning
        arguments = [names[v] for v in variables]
        if isinstance(meaning, Quantified):
            text = self._quantified(meaning, arguments)
        else:
            text = meaning.pattern.fill(arguments)
            # The text is `(guard and condition)`. Leave out the parts of the guard that repeat, or
            # that the quantifier states.
            if guard := Pattern(meaning.pattern.guard).fill(arguments):
                needed = [x for x in dict.fromkeys(guard.split(" and ")) if x not in self.ranges]
                text = " and ".join(needed) + text[1 + len(guard) : -1]
                text = f"({text})" if " and " in text else text
        return text if sign else _negate(text)

    def _quantified(self, meaning: Quantified, arguments: list[str]) -> str:
        bound = [self._new_name(kind) for kind in meaning.bound]
        names = [*arguments, *bound]
        typed = dict(enumerate(meaning.bound, len(arguments)))
        premises = meaning.literals if meaning.conjunctive else ()
        sources, _ = self._take_from_sets(typed, premises, names, set())
        if meaning.conjunctive:
            body = " and ".join(self._literal(literal, names) for literal in meaning.literals)
        else:
            body = self._disjunction(meaning.literals, names)
        self.taken.difference_update(bound)
        if meaning.family is None:
            heads = [_declare([names[v] for v in typed], list(typed.values()))] if typed else []
            return f"(exists {', '.join(heads + sources)}. {body})"
        family = meaning.family
        if isinstance(family.test, Expression):
            members = f"{{{bound[0]} for {bound[0]} in {family.sort} if {body}}}"
            return f"({family.test.pattern.fill([members])})"
        quorum = fresh_name("q", {*self.taken, *bound})
        return f"(exists {quorum}: {family.test}. forall {bound[0]} in {quorum}. {body})"


def _declare(names: Sequence[str], types: Sequence[str]) -> str:
    """Writes the variables of a quantifier, grouped by type: `a, b: Node, v: Value`."""
    by_type: dict[str, list[str]] = {}
    for name, kind in zip(names, types, strict=True):
        by_type.setdefault(kind, []).append(name)
    return ", ".join(f"{', '.join(group)}: {kind}" for kind, group in by_type.items())


def _negate(text: str) -> str:
    """The negation of an atom, with the opposite operator if it is a single comparison."""
    relations = [x for x in RELATION.finditer(text) if _is_balanced(text[: x.start()])]
    if len(relations) == 1:
        (relation,) = relations
        return f"{text[: relation.start()]} {OPPOSITES[relation[1]]} {text[relation.end() :]}"
    return f"not {text}"


def _is_balanced(text: str) -> bool:
    return sum(map(text.count, "([{")) == sum(map(text.count, ")]}"))
