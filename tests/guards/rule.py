"""Lists the mutants of a module, and those that no verdict depends on.

Each condition is forced to be true, and to be false. A mutant changes as little as it can, so
`if a or b` has three: one without `a`, one without `b`, and one that always takes the branch.
A test that notices the first also notices if the branch is never taken.
"""

from __future__ import annotations

import ast
import hashlib
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from guards.conditions import list_functions, list_tests, name_conditions, number_outcome

Exemptions = dict[str, dict[str, str]]  # file → what is exempt → why


@dataclass(frozen=True)
class Mutant:
    """A condition that always has one value."""

    file: str
    line: int
    condition: str  # its name
    value: bool

    @property
    def name(self) -> str:
        return f"{self.condition} -> {self.value}"

    @property
    def change(self) -> str:
        """The name without the file."""
        return self.name.removeprefix(f"{self.file} ")

    @property
    def key(self) -> int:
        """The outcome that it flips. Only a test that reaches this outcome can notice."""
        return number_outcome(self.condition, not self.value)


def find_mutants(path: Path, file: str) -> list[Mutant]:
    """The mutants of a module. `file` is its name in theirs."""
    tree = ast.parse(path.read_bytes())
    names = name_conditions(tree, file)
    mutants = [
        Mutant(file, condition.lineno, names[condition], value)
        for _, function in list_functions(tree)
        for test in list_tests(function)
        for outcome in (True, False)
        for condition, value in _force(test, outcome)
    ]
    return sorted(mutants, key=lambda mutant: mutant.line)


def _force(condition: ast.expr, value: bool) -> Iterator[tuple[ast.expr, bool]]:
    """The smallest changes that give a condition this value more often."""
    match condition:
        case ast.UnaryOp(ast.Not(), operand):
            yield from _force(operand, not value)
        case ast.BoolOp(operator, operands) if isinstance(operator, ast.And) == value:
            for operand in operands:
                yield from _force(operand, value)
        case ast.BoolOp(_, operands) if nested := list(filter(_has_operands, operands)):
            for operand in nested:
                yield from _force(operand, value)
        case _:
            yield condition, value


def _has_operands(condition: ast.expr) -> bool:
    if isinstance(condition, ast.UnaryOp):
        return _has_operands(condition.operand)
    return isinstance(condition, ast.BoolOp)


def is_exempt(mutant: Mutant, exemptions: Exemptions) -> bool:
    """Is there a reason for its condition, or for itself?"""
    condition = mutant.change.rpartition(" -> ")[0]
    reasons = exemptions.get(mutant.file, {})
    return condition in reasons or mutant.change in reasons


def is_in_share(mutant: Mutant, count: int, seed: str) -> bool:
    """Draws one in so many mutants. Each is drawn by its name, so other edits do not change that."""
    return int.from_bytes(hashlib.sha256(f"{seed} {mutant.name}".encode()).digest()) % count == 0
