"""Keeps the uninterpreted functions that a proof for any size defines by axioms.

They stand for what no first-order term can express: the positions in a filtered or sorted sequence,
and the results of recursive definitions. The functions of one construct form a group, whose names
share a prefix. Axioms slow the solver down, so a query gets only those of the groups it mentions.

A construct may be below a quantifier, as when each node n filters `log[n]`. Its functions then take
n as a further argument, and the axioms hold for all n. While a formula is built, bound variables
are fresh constants, which have `!` and a number in their names. Every such constant in the formula
is taken for an enclosing variable, so evaluating an expression must leave no other one free.

Invariant: such functions exist in every state, for all values of the enclosing bound variables. So
the axioms exclude no state.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import field
from typing import Any

import z3

from spectrace.core.interface.runtime import dataclass
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.formula import applications
from spectrace.proofs.smt.unbounded.terms.sequences import POSITION

NUMBERED = re.compile(r"!\d+")  # the suffix of a fresh constant's name


@dataclass
class AxiomatizedFunction:
    """A group of functions, and their axioms."""

    prefix: str  # of their names
    axioms: list[Any] = field(default_factory=list)
    results: Any = None  # for a recursive definition, its functions (recursion.py)
    # Axioms that relate it to another group, by its prefix. A query gets them if it uses both.
    links: dict[str, list[Any]] = field(default_factory=dict)


@dataclass(frozen=True)
class FunctionFamily:
    """Functions that take the enclosing bound variables as their first arguments."""

    definition: AxiomatizedFunction
    enclosing: list[Any]  # the bound variables
    is_new: bool  # whether the axioms still have to be added

    def function(self, name: str, arity: int = 1, result: Any = POSITION) -> Callable[..., Any]:
        """Declares a function from `arity` positions to the sort `result`."""
        domain = [x.sort() for x in self.enclosing] + [POSITION] * arity
        function = z3.Function(self.definition.prefix + name, *domain, result)
        return lambda *xs: function(*self.enclosing, *xs)

    def axiom(
        self, xs: list[Any], premises: Iterable[Any], *conclusions: Any, trigger: Any = None
    ) -> None:
        """If the family is new, adds the axiom: for all xs, `premises` imply `conclusions`.

        trigger: a term with all variables, for whose instances the solver uses the axiom.
        """
        if self.is_new:
            rule = z3.Implies(z3.And(*premises), z3.And(*conclusions))
            bound = [*self.enclosing, *xs]
            patterns = [] if trigger is None else [trigger]
            axiom = z3.ForAll(bound, rule, patterns=patterns) if bound else rule
            self.definition.axioms.append(axiom)


class Definitions:
    """The axiomatized functions of one encoding."""

    def __init__(self) -> None:
        self._by_key: dict[Any, AxiomatizedFunction] = {}
        self.filters: list[Any] = []  # those of sequences so far (theories/arranging.py)

    def declare(self, key: Any) -> AxiomatizedFunction:
        """The group of functions with this key, which is created on first use."""
        if key not in self._by_key:
            self._by_key[key] = AxiomatizedFunction(names.definition(len(self._by_key)))
        return self._by_key[key]

    def family(self, kind: str, formula: Any, *xs: Any) -> FunctionFamily:
        """Returns the functions for a construct of some kind, which is given by a formula about xs.

        Formulas that differ only in the names of variables share them.
        """
        enclosing = [
            constant
            for constant in applications([formula], functions=False)
            if NUMBERED.search(constant.decl().name()) and not any(constant.eq(x) for x in xs)
        ]
        text = _canonical_text(formula, [*xs, *enclosing])
        definition = self.declare((kind, text, *(x.sort().name() for x in enclosing)))
        return FunctionFamily(definition, enclosing, is_new=not definition.axioms)

    def axioms(self, formulas: list[Any]) -> list[Any]:
        """The axioms of the functions that these formulas use, directly or through axioms."""
        unused = {definition.prefix: definition for definition in self._by_key.values()}
        axioms = []
        while unused and formulas:
            mentioned = {term.decl().name() for term in applications(formulas)}
            formulas = []
            for prefix in list(unused):
                if any(name.startswith(prefix) for name in mentioned):
                    formulas += unused.pop(prefix).axioms
            axioms += formulas
        for definition in (x for x in self._by_key.values() if x.prefix not in unused):
            axioms += [
                x for other, xs in definition.links.items() if other not in unused for x in xs
            ]
        return axioms

    def recursive_axiom_ids(self) -> set[int]:
        """The ids of the axioms of all recursive definitions."""
        recursive = [x for x in self._by_key.values() if x.results is not None]
        return {axiom.get_id() for definition in recursive for axiom in definition.axioms}


def _canonical_text(formula: Any, free: list[Any]) -> str:
    """The formula as text, with its free and bound variables numbered from 0."""
    renaming = [(x, z3.Const(f"argument {i}", x.sort())) for i, x in enumerate(free)]
    text = " ".join(z3.substitute(formula, *renaming).sexpr().split())
    numbers: dict[str, int] = {}
    return NUMBERED.sub(lambda suffix: f"!{numbers.setdefault(suffix[0], len(numbers))}", text)
