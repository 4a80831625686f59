"""Uninterpreted functions defined by axioms: positions in a filtered or sorted sequence, results of
recursive definitions.

Invariant: such functions exist in every state, for all values of the enclosing bound variables. So
the axioms exclude no state, and a query needs only the axioms of the functions that it mentions.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import field
from typing import Any

import z3

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.smt.unbounded import names
from spectrace.engines.smt.unbounded.formula import applications
from spectrace.engines.smt.unbounded.sequences import POSITION

NUMBERED = re.compile(r"!\d+")  # ends the names that `unknown` makes


@dataclass
class AxiomatizedFunction:
    """Functions and their axioms.

    prefix: starts their names. made: the functions of a recursive definition (recursion.py).
    """

    prefix: str
    axioms: list[Any] = field(default_factory=list)
    made: Any = None


@dataclass(frozen=True)
class FunctionFamily:
    """Integer functions whose first arguments are the enclosing bound variables, `around`.

    new: they have no axioms yet.
    """

    definition: AxiomatizedFunction
    around: list[Any]
    new: bool

    def function(self, name: str, arity: int = 1) -> Callable[..., Any]:
        f = z3.Function(
            self.definition.prefix + name,
            *(x.sort() for x in self.around),
            *[POSITION] * arity,
            POSITION,
        )
        return lambda *xs: f(*self.around, *xs)

    def axiom(self, xs: list[Any], premises: Iterable[Any], *conclusions: Any) -> None:
        """If the family is new, adds the axiom: for all xs, `premises` imply `conclusions`."""
        if self.new:
            rule = z3.Implies(z3.And(*premises), z3.And(*conclusions))
            bound = [*self.around, *xs]
            self.definition.axioms.append(z3.ForAll(bound, rule) if bound else rule)


class Definitions:
    """The definitions of one encoding."""

    def __init__(self) -> None:
        self.known: dict[Any, AxiomatizedFunction] = {}

    def of(self, key: Any) -> AxiomatizedFunction:
        return self.known.setdefault(key, AxiomatizedFunction(names.definition(len(self.known))))

    def family(self, kind: str, formula: Any, *xs: Any) -> FunctionFamily:
        """The functions for a formula about xs.

        Formulas that differ only in the names of variables share them.
        """
        free = (
            c for c in applications([formula], functions=False) if NUMBERED.search(c.decl().name())
        )
        around = [c for c in free if not any(c.eq(x) for x in xs)]
        plain = z3.substitute(
            formula,
            *((c, z3.Const(f"argument {i}", c.sort())) for i, c in enumerate([*xs, *around])),
        )
        numbers: dict[str, int] = {}
        text = NUMBERED.sub(
            lambda n: f"!{numbers.setdefault(n[0], len(numbers))}", " ".join(plain.sexpr().split())
        )
        function = self.of((kind, text, *(c.sort().name() for c in around)))
        return FunctionFamily(function, around, not function.axioms)

    def axioms(self, formulas: list[Any]) -> list[Any]:
        """The axioms of the functions in these formulas, and of those in the axioms."""
        unused = list(self.known.values())
        axioms = []
        while unused and formulas:
            mentioned = {f.decl().name() for f in applications(formulas)}
            used = {
                d.prefix: d for d in unused if any(name.startswith(d.prefix) for name in mentioned)
            }
            unused = [d for d in unused if d.prefix not in used]
            formulas = [a for d in used.values() for a in d.axioms]
            axioms += formulas
        return axioms
