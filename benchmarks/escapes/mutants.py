"""Makes small changes to Python code, and draws two disjoint samples of them.

A mutant is named by its place and its change, such as `912:19-60 Gt to GtE`: on line 912, the
comparison in columns 19 to 60 has `>=` in place of `>`. The mutants are ordered by a hash of the
seed and the name, and dealt to the two halves in turn. So a larger sample extends a smaller one,
and no mutant ever moves to the other half.
"""

from __future__ import annotations

import ast
import copy
import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

HALVES = ("development", "held-out")
OTHER_OPERATORS: dict[type, list[type]] = {
    ast.Lt: [ast.LtE, ast.Gt],
    ast.LtE: [ast.Lt, ast.Eq],
    ast.Gt: [ast.GtE, ast.Lt],
    ast.GtE: [ast.Gt, ast.Eq],
    ast.Eq: [ast.NotEq],
    ast.NotEq: [ast.Eq],
    ast.Is: [ast.IsNot],
    ast.IsNot: [ast.Is],
    ast.In: [ast.NotIn],
    ast.NotIn: [ast.In],
    ast.Add: [ast.Sub],
    ast.Sub: [ast.Add],
    ast.And: [ast.Or],
    ast.Or: [ast.And],
}
DELETABLE = (ast.Assign, ast.AugAssign, ast.Delete, ast.Return, ast.Break, ast.Continue)

Code = ast.stmt | ast.expr


@dataclass(frozen=True)
class Mutant:
    module: ast.Module
    original: Code
    replacement: Code
    change: str

    @property
    def name(self) -> str:
        node = self.original
        return f"{node.lineno}:{node.col_offset}-{node.end_col_offset} {self.change}"

    def describe(self) -> str:
        return f"{_show_first_line(self.original)}  ->  {_show_first_line(self.replacement)}"

    def make_source(self) -> str:
        """The whole module with this change."""
        # `deepcopy` takes an entry of its memo for the finished copy of that node.
        return ast.unparse(copy.deepcopy(self.module, {id(self.original): self.replacement}))


def list_mutants(source: str, functions: Sequence[str], left_out: Sequence[str]) -> list[Mutant]:
    """All mutants of the functions with these names.

    A statement stays as it is, with its block, if its first line has one of the texts `left_out`.
    """
    module = ast.parse(source)
    definitions = [node for node in ast.walk(module) if isinstance(node, ast.FunctionDef)]
    if unknown := set(functions) - {definition.name for definition in definitions}:
        raise ValueError(f"there is no function {min(unknown)}")
    return [
        Mutant(module, node, replacement, change)
        for definition in definitions
        if definition.name in functions
        for node in _walk_code(definition, left_out)
        for change, replacement in _list_changes(node)
    ]


def draw_halves(mutants: Sequence[Mutant], count: int, seed: int) -> dict[str, list[Mutant]]:
    def rank(mutant: Mutant) -> bytes:
        return hashlib.sha256(f"{seed} {mutant.name}".encode()).digest()

    sample = sorted(mutants, key=rank)[:count]
    return {half: sample[start::2] for start, half in enumerate(HALVES)}


def _walk_code(parent: ast.AST, left_out: Sequence[str]) -> Iterator[Code]:
    for node in ast.iter_child_nodes(parent):
        if isinstance(node, ast.stmt):
            first_line = _show_first_line(node)
            if any(text in first_line for text in left_out):
                continue
        if isinstance(node, Code):
            yield node
        yield from _walk_code(node, left_out)


def _list_changes(node: Code) -> Iterator[tuple[str, Code]]:
    match node:
        case ast.If():
            yield "always", _replace(node, test=ast.Constant(True))
            yield "never", _replace(node, test=ast.Constant(False))
        case ast.Compare(ops=[operator]):
            for change, other in _list_other_operators(operator):
                yield change, _replace(node, ops=[other])
        case ast.BinOp() | ast.AugAssign() | ast.BoolOp():
            for change, other in _list_other_operators(node.op):
                yield change, _replace(node, op=other)
        case ast.Constant(value=bool(value)):
            yield "negated", ast.Constant(not value)
        case ast.Constant(value=int(value)):
            yield "plus 1", ast.Constant(value + 1)
            yield "minus 1", ast.Constant(value - 1)
        case ast.Expr(value=ast.Call()):
            yield "deleted", ast.Pass()
    if isinstance(node, DELETABLE):
        yield "deleted", ast.Pass()
    if isinstance(node, ast.BoolOp):
        for number, operand in enumerate(node.values, 1):
            others = [value for value in node.values if value is not operand]
            yield f"without operand {number}", _replace(node, values=others)


def _list_other_operators(operator: ast.AST) -> Iterator[tuple[str, ast.AST]]:
    for other in OTHER_OPERATORS.get(type(operator), ()):
        yield f"{type(operator).__name__} to {other.__name__}", other()


def _replace(node: Code, **fields: Any) -> Code:
    changed = copy.copy(node)
    vars(changed).update(fields)
    return changed


def _show_first_line(node: Code) -> str:
    return ast.unparse(node).partition("\n")[0]
