"""Moves costly loop-invariant expressions out of loops, in the Python code generated from a spec.

Such an expression is computed when the loop first needs it, and then kept. Because it is evaluated
lazily, it raises no error that the original would not raise, for example if the loop is empty:

    h = NEW
    for x in xs:
        if h is NEW: h = costly(y)
        ...

An expression that depends on an inner loop but not on the outer one is hoisted too. Then `h` is a
*table*: a dict by the elements of the inner loop, which all rounds of the outer loop share.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import field
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.python.lines import FunctionWriter
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import free_names, parts
from spectrace.core.spec.typed.tree import memoized_in_tree

CHEAP_OPERATORS = frozenset(
    {"not", "eq", "ne", "lt", "le", "gt", "ge"}
    | {"add", "sub", "mul", "neg", "min2", "max2", "div", "mod"}
    | {"record", "field", "tuple", "item", "the", "is", "inject", "project", "fits"}
    | {"len", "index", "last", "member", "in_set", "all", "count"}
)


@memoized_in_tree
def is_costly(e: ir.Expr) -> bool:
    """Does an expression take more than a few steps to compute?"""
    if isinstance(
        e, ir.Quant | ir.Fold | ir.SetOf | ir.Mapping | ir.Reduce | ir.Recursion | ir.Sent
    ):
        return True
    if isinstance(e, ir.Apply) and e.op not in CHEAP_OPERATORS:
        return True
    return any(map(is_costly, parts(e)))


def _is_worth_a_table(e: ir.Expr) -> bool:
    """Does it pay to keep an expression's value for each element of an inner loop?"""
    if isinstance(e, ir.Quant | ir.Fold | ir.SetOf | ir.Mapping | ir.Reduce):
        return True
    if isinstance(e, ir.Apply) and e.op in ("elems", "places"):
        return True
    return any(map(_is_worth_a_table, parts(e)))


@dataclass
class _OpenLoop:
    """A loop that is being written."""

    element: str  # the Python name of its variable
    preheader: list[str] = field(default_factory=list)  # lines to put before the loop
    hoisted: dict[Any, str] = field(default_factory=dict)  # the name that keeps each expression


class LoopNest:
    """The loops around the expression that is being written, numbered from the outermost."""

    def __init__(self, code: FunctionWriter) -> None:
        self.code = code
        self.loops: list[_OpenLoop] = []
        self._dependencies: dict[str, frozenset[int]] = {}  # the loops that each name depends on
        self._left: frozenset[int] = frozenset()  # loops that the expression is hoisted out of

    def find_dependencies(self, e: ir.Expr) -> frozenset[int]:
        """The loops that the value of an expression depends on."""
        return frozenset[int]().union(*(self._dependencies.get(name, ()) for name in free_names(e)))

    def bind[T](self, name: str, text: str, loops: frozenset[int], write: Callable[[], T]) -> T:
        """Calls `write` while a variable stands for `text`, whose value depends on these loops."""
        env = self.code.env
        outer_text = env.get(name)
        outer_loops = self._dependencies.get(name, frozenset())
        env[name] = text
        self._dependencies[name] = loops
        result = write()
        if outer_text is None:
            del env[name], self._dependencies[name]
        else:
            env[name] = outer_text
            self._dependencies[name] = outer_loops
        return result

    def capture_body[T](
        self, name: str, element: str, write: Callable[[], T]
    ) -> tuple[list[str], T]:
        """Calls `write` for the body of a new loop, and returns the body's lines and its result.

        The lines that must precede the loop are added to the current block.
        """
        own_loop = frozenset({len(self.loops)})
        self.loops.append(_OpenLoop(element))
        lines, result = self.code.capture(lambda: self.bind(name, element, own_loop, write))
        self.code.out += self.loops.pop().preheader
        return lines, result

    def find_level(self, e: ir.Expr) -> int | None:
        """The outermost loop to hoist an expression out of; None if there is none.

        If the expression depends on a loop inside that one, hoisting needs a table.
        """
        dependencies = self.find_dependencies(e)
        for level in range(len(self.loops)):
            if level not in dependencies and level not in self._left:
                needs_table = any(inner > level for inner in dependencies)
                return None if needs_table and not _is_worth_a_table(e) else level
        return None

    def hoist(self, purpose: str, e: ir.Expr, level: int, write: Callable[[], str]) -> str:
        """Returns text for the value of `write()`, computed once per run of the loop at `level`.

        The value must depend on the same loops as `e`. If these include inner loops, it is computed
        once for each combination of their elements. Calls with the same purpose and expression
        share the result.
        """
        code = self.code
        # Each call of a definition has the same variables, but other Python names for them.
        key = purpose, e, frozenset((name, code.env[name]) for name in free_names(e) if name)
        loop = self.loops[level]
        inner = [self.loops[i].element for i in sorted(self.find_dependencies(e)) if i > level]
        if key not in loop.hoisted:
            loop.hoisted[key] = code.name("h")
            loop.preheader.append(f"{loop.hoisted[key]} = {'{}' if inner else 'NEW'}")
        name = loop.hoisted[key]

        # The parts of the expression run only when it does, so these loops offer them no further
        # gain.
        already_left = self._left
        self._left |= frozenset(range(level, len(self.loops)))
        lines, text = code.capture(write)
        self._left = already_left

        if not inner:
            code.add_block(f"if {name} is NEW:", [*lines, f"{name} = {text}"])
            return name
        index = inner[0] if len(inner) == 1 else f"({', '.join(inner)})"
        code.add_block(f"if {index} not in {name}:", [*lines, f"{name}[{index}] = {text}"])
        return f"{name}[{index}]"
