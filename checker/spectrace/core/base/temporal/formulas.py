"""Formulas of linear temporal logic. Their atoms are numbers, to which the caller gives a meaning.

There is no "next" operator, so no formula can tell whether a behaviour stutters.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.fast_dataclass import dataclass


@dataclass(frozen=True)
class Atom:
    """A condition on a state, or on a step."""

    number: int
    is_action: bool = False
    """Is it about a step? Then it must be false on stuttering steps, like `<<A>>_v` in TLA+, and
    may only be the body of `Eventually` or the `taken` of `Fair`."""


@dataclass(frozen=True)
class Not:
    body: Formula


@dataclass(frozen=True)
class And:
    operands: tuple[Formula, ...]


@dataclass(frozen=True)
class Or:
    operands: tuple[Formula, ...]


@dataclass(frozen=True)
class Always:
    body: Formula


@dataclass(frozen=True)
class Eventually:
    body: Formula


@dataclass(frozen=True)
class Fair:
    """`taken` is true infinitely often, if `enabled` is eventually always true."""

    enabled: Atom
    """A condition on a state."""
    taken: Atom
    strong: bool = False
    """Is it enough that `enabled` is true infinitely often?"""


Formula = Atom | Not | And | Or | Always | Eventually | Fair

TRUE = And(())
FALSE = Or(())


def implies(premise: Formula, conclusion: Formula) -> Formula:
    return Or((Not(premise), conclusion))


def leads_to(trigger: Formula, response: Formula) -> Formula:
    return Always(implies(trigger, Eventually(response)))


def operands_of(formula: Formula) -> tuple[Formula, ...]:
    match formula:
        case Atom():
            return ()
        case And() | Or():
            return formula.operands
        case Fair():
            return formula.enabled, formula.taken
    return (formula.body,)


def atoms_of(formula: Formula) -> Iterator[Atom]:
    if isinstance(formula, Atom):
        yield formula
    for operand in operands_of(formula):
        yield from atoms_of(operand)


def has_action(formula: Formula) -> bool:
    return any(atom.is_action for atom in atoms_of(formula))


def is_proposition(formula: Formula) -> bool:
    """Is the formula free of temporal operators?"""
    if isinstance(formula, Always | Eventually | Fair):
        return False
    return all(map(is_proposition, operands_of(formula)))
