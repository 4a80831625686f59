"""Replaces universal quantifiers by their instances at the values of a small instance.

../consistency.py wants to know whether the axioms of a proof allow a real state. A solver rarely
finds a model of axioms that quantify over the integers, even if there is one. It does decide their
instances at a few numbers. So a formula is Skolemised, and `forall x. P(x)` becomes
`P(0) and P(1) and …`.

Invariant: the result follows from the formula and from the sizes of the sorts, up to Skolem
functions. So if it is unsatisfiable, they contradict each other.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import z3

from spectrace.core.interface.runtime import Meter
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.unbounded.terms.formula import (
    JUNCTORS,
    bound_sorts,
    fresh_const,
    instantiate,
    kind_of,
    operands,
    symbols,
)

MAX_INSTANCES = 2500  # of nested quantifiers; each variable gets fewer values to stay below it

# What an expansion is charged to the `Meter`, a budget that counts in units of the interpreter's
# work.
UNITS_PER_FORMULA = 500
UNITS_PER_VARIABLE = 200
UNITS_PER_INSTANCE = 10

conjoin = JUNCTORS[z3.Z3_OP_AND]


class Domain(NamedTuple):
    """The terms of a sort at which formulas are instantiated, the most important first."""

    values: list[Any]
    is_complete: bool = False  # whether the sort has no other elements


class Expander:
    """Turns formulas into ones without quantifiers."""

    def __init__(self, domains: dict[str, Domain], meter: Meter) -> None:
        self.domains = domains  # by the name of the sort
        self.meter = meter
        self._skolemise = z3.Tactic("snf")
        # By the id of a formula or symbol. Each is stored too, which keeps its id in use.
        self._expanded: dict[tuple[int, int], tuple[Any, Any]] = {}
        self._ranges: dict[int, tuple[Any, Any]] = {}

    def expand(self, formula: Any, limit: int = MAX_INSTANCES) -> Any:
        """Up to `limit` instances of each part of a formula. Raises WorkLimitExceeded."""
        key = formula.get_id(), limit
        if key not in self._expanded:
            self.meter.spend(UNITS_PER_FORMULA)
            (goal,) = self._skolemise(formula)
            parts = list(goal)
            instances = [self._expand_part(part, limit) for part in parts]
            self._expanded[key] = formula, conjoin(*instances, *map(self._range, symbols(parts)))
        return self._expanded[key][1]

    def _range(self, symbol: Any) -> Any:
        """The fact that a function into a complete domain has one of its values."""
        if symbol.get_id() not in self._ranges:
            fact = conjoin()
            domain = self.domains.get(symbol.range().name())
            if domain and domain.is_complete:
                xs = [fresh_const(symbol.domain(i)) for i in range(symbol.arity())]
                result = symbol(*xs)
                in_domain = z3.Or([result == value for value in domain.values])
                fact = self._instantiate(in_domain, xs, _width(len(xs), MAX_INSTANCES))
            self._ranges[symbol.get_id()] = symbol, fact
        return self._ranges[symbol.get_id()][1]

    def _expand_part(self, part: Any, limit: int) -> Any:
        """Expands a formula in Skolem normal form."""
        width = _width(_depth(part), limit)

        def expand(f: Any) -> Any:
            if z3.is_quantifier(f):
                xs = [fresh_const(sort) for sort in bound_sorts(f)]
                body = expand(instantiate(f, xs))
                return self._instantiate(body, xs, width)
            junctor = JUNCTORS.get(kind_of(f))
            return junctor(*map(expand, operands(f))) if junctor else f

        return expand(part)

    def _instantiate(self, body: Any, xs: list[Any], width: int) -> Any:
        """The conjunction of `body` for up to `width` values of each variable."""
        copies = 1
        for x in xs:
            # A sort without a domain gets one arbitrary element, for which the constant x serves.
            values = self.domains.setdefault(x.sort().name(), Domain([x])).values[:width]
            copies *= len(values)
            self.meter.spend(UNITS_PER_VARIABLE + UNITS_PER_INSTANCE * copies)
            body = conjoin(*(direct.substitute(body, x, value) for value in values))
        return body


def _width(variables: int, limit: int) -> int:
    """Returns how many values each of so many variables may get, within `limit` instances."""
    return int(limit ** (1 / max(1, variables)))


def _depth(f: Any) -> int:
    """The most variables that are bound around a part of a formula in Skolem normal form."""
    if z3.is_quantifier(f):
        return int(f.num_vars()) + _depth(f.body())
    return max(map(_depth, operands(f)), default=0) if kind_of(f) in JUNCTORS else 0
