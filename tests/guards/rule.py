"""The rule that says which conditions guard a verdict, and which way to change each.

*Guards that withhold a pass* are found in every module. A statement *withholds* if it gives a verdict
other than a pass, a cause of `stopped_by` or an entry of `not_checked`, or raises one of `FAILURES`.
So does the call of a function that always withholds. A statement *grants* if it gives a pass. The
mutant never takes a branch that withholds, and always takes one that grants, or that leaves the
block before a statement that withholds.

*Guards that prune* are found in the modules of `PRUNING`. The mutant always takes a branch that
skips (`continue`, `break`). It never takes one that gives an optimisation up (`raise`, `return False`,
`return None`), or that notes a dependency or a candidate (`yield`, `add`, `append`). It also drops
each operand of the `and` or `or` that a predicate returns.

A mutant changes as little as it can: `if a or b: reject()` has one mutant without `a`, and one
without `b`.

The rule does not see kernels, which are compiled ahead of time, nor `case`, `except` and `while`,
nor a decision that is stored in a variable, apart from the `if` that reads that variable.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from guards.conditions import (
    Function,
    is_predicate,
    list_functions,
    name_conditions,
    number_outcome,
)

PASSES = {"HOLDS", "holds", "accept", "proved"}
OTHER_VERDICTS = {"unknown", "inconclusive", "reject", "violated", "refuted"}
ENUMS = {"Verdict", "StopCause", "Unchecked"}
# The exceptions by which a rejection, a disagreement or an incomplete search gets to the verdict.
FAILURES = re.compile(
    "Disagreement|_?Refuted|AuditError|ReplayError|Unconfirmed|_Unproved|Violated|WalkFailure"
    "|(Client)?Mismatch|Divergence|Anomaly|LineRejected|LimitReached|TooManyOrders|OrderMatters"
)
# The modules that decide what a search may leave out.
PRUNING = re.compile(
    r"/(reduction|footprints|independence|dependence|stuttering|lookahead|orders|unaffected"
    r"|check_elimination|symmetry|queue|quick_search|linearize|single_value|systematic|conflicts)"
    r"(/|\.py)"
)
COLLECTING_METHODS = {"add", "append", "extend", "update"}

Change = tuple[ast.expr, bool]  # a condition, and the value that it always has in the mutant


@dataclass(frozen=True)
class Mutant:
    """A guard that always has one value."""

    file: str
    line: int
    condition: str  # its name
    value: bool
    kind: str  # "withholds" or "prunes"

    @property
    def name(self) -> str:
        return f"{self.condition} -> {self.value}"

    @property
    def key(self) -> int:
        """The outcome that it flips. Only a test that reaches this outcome can notice."""
        return number_outcome(self.condition, not self.value)


def find_mutants(path: Path, file: str) -> list[Mutant]:
    """The mutants of a module. `file` is its name in theirs."""
    tree = ast.parse(path.read_bytes())
    functions = [function for _, function in list_functions(tree)]
    helpers = {function.name for function in functions if _always_withholds(function)}
    kinds: dict[Change, str] = {}
    for function in functions:
        if PRUNING.search(file):
            kinds |= dict.fromkeys(_find_pruning(function), "prunes")
        kinds |= dict.fromkeys(_find_withholding(function, helpers), "withholds")
    names = name_conditions(tree, file) if kinds else {}
    mutants = [
        Mutant(file, condition.lineno, names[condition], value, kind)
        for (condition, value), kind in kinds.items()
    ]
    return sorted(mutants, key=lambda mutant: mutant.line)


def _force(condition: ast.expr, value: bool) -> Iterator[Change]:
    """The smallest changes that give a condition this value more often."""
    match condition:
        case ast.UnaryOp(ast.Not(), operand):
            yield from _force(operand, not value)
        case ast.BoolOp(operator, operands) if isinstance(operator, ast.And) == value:
            for operand in operands:
                yield from _force(operand, value)
        case _:
            yield condition, value


# guards that withhold a pass


def _find_withholding(function: Function, helpers: set[str]) -> Iterator[Change]:
    for node in ast.walk(function):
        if isinstance(node, ast.If):
            yield from _choose_branch(node.test, node.body, node.orelse, helpers)
        elif isinstance(node, ast.IfExp):
            yield from _choose_branch(node.test, [node.body], [node.orelse], helpers)
        elif isinstance(node, ast.ListComp | ast.GeneratorExp) and _withholds([node.elt], helpers):
            for test in (test for loop in node.generators for test in loop.ifs):
                yield from _force(test, False)
        for exit_, rest in _list_early_exits(node):
            if not _withholds(exit_.body, helpers) and _withholds(rest, helpers):
                yield from _force(exit_.test, True)


def _choose_branch(
    test: ast.expr, then: Sequence[ast.AST], otherwise: Sequence[ast.AST], helpers: set[str]
) -> Iterator[Change]:
    """Steers towards the branch that is nearer to a pass, if there is one."""

    def rank(branch: Sequence[ast.AST]) -> int:
        return -1 if _withholds(branch, helpers) else _grants(branch)

    if rank(then) != rank(otherwise):
        yield from _force(test, rank(then) > rank(otherwise))


def _list_early_exits(node: ast.AST) -> Iterator[tuple[ast.If, list[ast.stmt]]]:
    """Each `if` in the body of a node that leaves it, with the statements that follow."""
    block = getattr(node, "body", None)
    if not isinstance(block, list):
        return
    for position, statement in enumerate(block):
        if isinstance(statement, ast.If) and isinstance(
            statement.body[-1], ast.Return | ast.Continue | ast.Break
        ):
            yield statement, block[position + 1 :]


def _always_withholds(function: Function) -> bool:
    has_branches = any(isinstance(node, ast.If | ast.For) for node in function.body)
    return not has_branches and _withholds(function.body, set())


def _withholds(branch: Sequence[ast.AST], helpers: set[str]) -> bool:
    for node in _walk_unconditional(branch):
        match node:
            case ast.Constant(str(text)) if text in OTHER_VERDICTS:
                return True
            case ast.Attribute(ast.Name(enum), member) if enum in ENUMS:
                if member not in {*PASSES, "DONE"}:
                    return True
            case ast.Attribute(attr="stopped_by", ctx=ast.Store()):
                return True
            case ast.Raise(ast.Call(ast.Name(name)) | ast.Name(name)) if FAILURES.fullmatch(name):
                return True
            case ast.Call(ast.Name(name) | ast.Attribute(ast.Name("self"), name)):
                if name in helpers or name == "NotChecked":
                    return True
    return False


def _grants(branch: Sequence[ast.AST]) -> bool:
    for node in _walk_unconditional(branch):
        match node:
            case ast.Constant(str(word)) | ast.Attribute(ast.Name("Verdict"), word):
                if word in PASSES:
                    return True
            case ast.Call(ast.Attribute(attr="use"), [ast.Attribute(ast.Name("Unchecked")), *_]):
                return True
    return False


def _walk_unconditional(nodes: Sequence[ast.AST]) -> Iterator[ast.AST]:
    """The nodes that no further condition guards, and that do not merely read a verdict."""
    for node in nodes:
        match node:
            case ast.If() | ast.IfExp() | ast.Compare() | ast.Match() | ast.FunctionDef():
                pass
            case ast.ExceptHandler() | ast.JoinedStr() | ast.Subscript() | ast.Dict():
                pass
            case ast.Call(ast.Attribute(attr="status")):  # the answers with this status
                pass
            case ast.Call(ast.Attribute(attr="use")):  # its `Unchecked` takes an entry away
                yield node
            case _:
                yield node
                yield from _walk_unconditional(list(ast.iter_child_nodes(node)))


# guards that prune


def _find_pruning(function: Function) -> Iterator[Change]:
    for node in ast.walk(function):
        if not isinstance(node, ast.If):
            continue
        match node.body[-1]:
            case ast.Continue() | ast.Break():
                yield from _force(node.test, True)
            case ast.Raise() | ast.Return(None | ast.Constant(False | None)):
                yield from _force(node.test, False)
            case ast.Expr(ast.Yield() | ast.YieldFrom()):
                yield from _force(node.test, False)
            case ast.Expr(ast.Call(ast.Attribute(attr=method))) if method in COLLECTING_METHODS:
                yield from _force(node.test, False)
    match function.body[-1]:
        case ast.Return(ast.BoolOp(operator) as answer) if is_predicate(function):
            yield from _force(answer, isinstance(operator, ast.And))
