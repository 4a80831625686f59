"""Names the conditions of a module, and compiles it with a switch on some of them.

A condition `c` becomes `(not FLIPS[yes]) if c else FLIPS[no]`, where `yes` and `no` number its two
outcomes. `FLIPS` is a `defaultdict(bool)`, which does two jobs without calling any Python code:

- A look-up leaves its key behind, so the keys are the outcomes that a test has reached.
- After `FLIPS[yes] = True`, the condition is false wherever it would be true. That is a mutant.

So one compilation serves all mutants, and no file is changed.
"""

from __future__ import annotations

import ast
import builtins
import hashlib
import re
from collections import Counter, defaultdict
from collections.abc import Container, Iterator
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType
from typing import Any

FLIPS: defaultdict[int, bool] = defaultdict(bool)
FLIPS_NAME = "__flips__"  # the builtin through which the compiled code finds `FLIPS`
PREDICATES = re.compile(
    r"(any|all|bool|isinstance)$|_?(is|are|has|can|may|needs)_|(starts|ends)with"
)

Function = ast.FunctionDef | ast.AsyncFunctionDef


def list_functions(node: ast.AST, prefix: str = "") -> Iterator[tuple[str, Function]]:
    """The functions and methods of a module. An inner function is a part of the outer one."""
    for child in ast.iter_child_nodes(node):
        if isinstance(child, Function):
            yield prefix + child.name, child
        elif isinstance(child, ast.ClassDef):
            yield from list_functions(child, f"{prefix}{child.name}.")


def list_tests(node: ast.AST, returns_bool: bool = False) -> Iterator[ast.expr]:
    """The outermost expressions of which only the truth matters.

    returns_bool: the function around the node says so. In others, `a == b` may be a term of Z3.
    """
    if isinstance(node, Function):
        returns_bool = node.returns is not None and ast.unparse(node.returns) == "bool"
    match node:
        case ast.If(test) | ast.IfExp(test):
            tests = [test]
        case ast.While(test) if not isinstance(test, ast.Constant):
            tests = [test]
        case ast.Return(ast.Compare() as test) if returns_bool:
            tests = [test]
        case ast.comprehension(ifs=tests):
            pass
        case ast.Assert():
            return
        case _:
            tests = [node] if isinstance(node, ast.BoolOp) and _is_boolean(node) else []
    yield from tests
    operands = [x for test in tests for x in _with_operands(test) if not isinstance(x, ast.BoolOp)]
    others = [] if node in tests else [x for x in ast.iter_child_nodes(node) if x not in tests]
    for inner in [*(y for x in operands for y in ast.iter_child_nodes(x)), *others]:
        yield from list_tests(inner, returns_bool)


def _is_boolean(node: ast.expr) -> bool:
    """Tells `a < b or c` from `name or default`, whose value a switch would lose."""
    match node:
        case ast.BoolOp(_, operands):
            return _is_boolean(operands[-1])
        case ast.Call(function):
            return _is_boolean(function)
        case ast.Name(name) | ast.Attribute(attr=name):
            return bool(PREDICATES.match(name))
    return isinstance(node, ast.Compare) or isinstance(getattr(node, "op", None), ast.Not)


def _with_operands(condition: ast.expr) -> Iterator[ast.expr]:
    match condition:
        case ast.UnaryOp(ast.Not(), operand):
            yield from _with_operands(operand)
        case ast.BoolOp(_, operands):
            yield condition
            for operand in operands:
                yield from _with_operands(operand)
        case _:
            yield condition


def name_conditions(tree: ast.Module, file: str) -> dict[ast.expr, str]:
    """A name for each condition. It has no line number, so it outlasts edits elsewhere."""
    names = {}
    counts: Counter[str] = Counter()
    for function_name, function in list_functions(tree):
        for condition in (x for test in list_tests(function) for x in _with_operands(test)):
            name = f"{file} {function_name}: {ast.unparse(condition)}"
            counts[name] += 1
            names[condition] = name if counts[name] == 1 else f"{name} #{counts[name]}"
    return names


def number_outcome(name: str, outcome: bool) -> int:
    """The key in `FLIPS` for one outcome of the condition with this name."""
    return int.from_bytes(hashlib.sha256(name.encode()).digest()[:5]) * 2 + outcome


class Switches(ast.NodeTransformer):
    """Puts a switch on each of the named conditions."""

    def __init__(self, names: dict[ast.expr, str]) -> None:
        self.names = names

    def visit(self, node: Any) -> Any:
        self.generic_visit(node)
        if node not in self.names:
            return node
        yes = self._look_up(node, outcome=True)
        no = self._look_up(node, outcome=False)
        return ast.copy_location(ast.IfExp(node, ast.UnaryOp(ast.Not(), yes), no), node)

    def _look_up(self, condition: ast.expr, outcome: bool) -> ast.expr:
        key = ast.Constant(number_outcome(self.names[condition], outcome))
        return ast.Subscript(ast.Name(FLIPS_NAME, ast.Load()), key, ast.Load())


def compile_with_switches(path: Path, file: str, wanted: Container[str]) -> CodeType:
    """The code of a module, with a switch on each condition whose name is wanted."""
    tree = ast.parse(path.read_bytes())
    names = {node: name for node, name in name_conditions(tree, file).items() if name in wanted}
    tree = ast.fix_missing_locations(Switches(names).visit(tree))
    return compile(tree, str(path), "exec", dont_inherit=True)


def install_switches(files: dict[Path, str], wanted: Container[str]) -> None:
    """From now on, imports compile these files with switches, and use no bytecode for them.

    This changes the loader, since a finder would be overtaken by those that spectrace installs.
    files: for each path, the file's name in the names of conditions.
    """
    get_plain_code = SourceFileLoader.get_code

    def get_code(loader: SourceFileLoader, module: str) -> CodeType | None:
        path = Path(loader.path)
        if path in files:
            return compile_with_switches(path, files[path], wanted)
        return get_plain_code(loader, module)

    setattr(builtins, FLIPS_NAME, FLIPS)
    SourceFileLoader.get_code = get_code
