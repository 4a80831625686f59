"""The names of the solver's sorts and symbols in a proof for any size, and how messages show them.

Z3 identifies symbols by name, so a clash would merge two of them. A name starts with its kind and a
space, as in `sort Node` or `param n`. Names in specs, and predefined names of Z3 and SMT-LIB, have
no spaces: so there are no clashes, also in files for other solvers.
"""

from __future__ import annotations

import re
from collections.abc import Container

from spectrace.core.interface.spec import ir, types

SORT = "sort "
ORDERED = "range "
VARIABLE = "var "
BYZANTINE = "byzantine "
REMAINDER = "some remainder"
PRODUCT = "some product"
BOX = "collection "
RIGID = (BYZANTINE, BOX)  # begin the symbols that all states of a behaviour share
SIGNS = {"add": "+", "sub": "-", "mul": "*"}


def sort(name: str) -> str:
    return SORT + name


def enum(name: str, n: int) -> str:
    return f"enum {name}!{n}"


def member(enum: str, name: str, n: int) -> str:
    return f"member {enum}.{name}!{n}"


def ordered(t: types.Int, taken: Container[str]) -> str:
    """A unique name for an ordered type."""
    plain = ORDERED + (t.name or f"{shown_bound(t.lo)}..{shown_bound(t.hi)}")
    name = plain
    n = 1
    while name in taken:
        n += 1
        name = f"{plain} ({n})"
    return name


def undefined(sort: str) -> str:
    """Names the value of a partial operation outside its domain.

    The name has no `!`, which would make it pass for a fresh constant.
    """
    return "undefined " + sort.replace("!", " ")


def param(name: str) -> str:
    return f"param {name}"


def size(sort: str) -> str:
    return f"size {sort}"


def limit(n: int) -> str:
    return f"limit {n}"


def quorum(family: str) -> str:
    return f"quorum {family}"


def inside(family: str) -> str:
    """The membership relation of a family of quorums."""
    return f"in {family}"


def some(family: str) -> str:
    """The proposition that a family has a quorum."""
    return f"there is a {family}"


def box(n: int) -> str:
    return f"{BOX}{n}"


def counted(n: int) -> str:
    return f"counted set {n}"


def summands(n: int) -> str:
    return f"summands {n}"


def threshold(n: int) -> str:
    """Names a family of quorums that stands for a comparison of a set's size."""
    return f"large set {n}"


def shown_term(term: object) -> str:
    """A term about parameters, in messages."""
    text = re.sub(r"size ([\w.]+)", r"len(\1)", " ".join(str(term).split()))
    return text.replace("param ", "").replace("*", " * ").replace("/", " // ")


def definition(n: int) -> str:
    return f"definition {n} "


def shown(name: str) -> str:
    """The name of a sort in messages."""
    return name.removeprefix(SORT).removeprefix(ORDERED)


def message(name: str, pattern: tuple[str, ...]) -> str:
    return f"sent {name}({','.join(pattern)})"


def shown_bound(b: object) -> str:
    """A bound as text, if that is short."""
    match b:
        case int():
            return str(b)
        case ir.Const(_, v):
            return str(v)
        case ir.Param(_, name):
            return name
        case ir.Size(_, name):
            return f"len({name})"
        case ir.Apply(_, op, (x, y)) if op in SIGNS:
            left, right = (
                f"({shown_bound(z)})"
                if isinstance(z, ir.Apply) and z.op in SIGNS
                else shown_bound(z)
                for z in (x, y)
            )
            return f"{left} {SIGNS[op]} {right}"
        case ir.Apply(_, op, args):
            return f"{op.removesuffix('2')}({', '.join(map(shown_bound, args))})"
    return "?"
