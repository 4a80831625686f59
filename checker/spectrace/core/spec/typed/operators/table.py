"""The rows of the operator table. Each file beside this one has the rows for one group of types.

A row defines one operator: its name in specs, its documentation, its type rule, the condition under
which it is defined, and its `meaning` in plain Python. A primitive operator also has `native` and
`smt`, which generate code for the engines; a derived operator has `expand`, an expression of other
operators. Tests compare `meaning` with the others. An engine or export without a rule of its own
for a derived operator uses `expand`.

`native` gets the code generator and the machine values of the arguments, `smt` gets solver terms.
They may assume that the operator is defined: `lower` has put a Check before it.

For example, `last(s)` is derived. Its meaning is `s[-1]`, it is defined if `0 < len(s)`, and it
expands to `s[len(s) - 1]`. In the typed tree (ir.py), every use of an operator is an `Apply` node
with the name of its row.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.ir import Apply, Const, Expr, If, Let, Local, Read
from spectrace.core.spec.typed.subtyping import TypeMismatch

Args = tuple[types.Type, ...]


class Undefined(Exception):
    """A partial operator is not defined for these arguments: an evaluation error."""


@dataclass(frozen=True)
class OperatorRow:
    """The definition of one operator."""

    name: str
    doc: str
    type: Callable[[Args, Any], types.Type]
    """`type(argument types, attr)` is the type of the result. Raises TypeMismatch."""
    meaning: Callable[..., Any]
    """`meaning(node, *values)` is the result, where `node` is the Apply."""
    native: Callable[..., Any] | None = None
    smt: Callable[..., Any] | None = None
    expand: Callable[[Apply], Expr] | None = None
    defined: Callable[[Apply], Expr] | None = None
    """Builds the condition under which there is a result; None if there always is one. Each
    argument of the node is a Local, Const or Read."""
    fault: str = ""
    """The error message where `defined` is false."""
    call: str = ""
    """Its syntax if it is called like a function: "count(b, x)"."""
    share: Callable[[Args], Args] | None = None
    """The types to convert the arguments to, if they need a common type."""
    example: str = ""
    """A true expression for the manual; empty if only the compiler generates the operator."""

    @property
    def reference(self) -> str:
        """The operator's syntax and documentation."""
        return f"`{self.call}`: {self.doc}" if self.call else self.doc

    @property
    def called(self) -> str:
        return self.call.partition("(")[0]

    @property
    def params(self) -> list[str]:
        return self.call.partition("(")[2].rstrip(")").split(", ")


TABLE: dict[str, OperatorRow] = {}  # all rows by name; `operators/__init__.py` fills it


# helpers for rows

TRUE = Const(types.BOOL, True)
FALSE = Const(types.BOOL, False)


def both(a: Expr, b: Expr) -> Expr:
    return If(types.BOOL, a, b, FALSE)


def either(a: Expr, b: Expr) -> Expr:
    return If(types.BOOL, a, TRUE, b)


def types_of(args: tuple[Expr, ...]) -> Args:
    return tuple([a.type for a in args])


def apply(op: str, *args: Expr, attr: Any = None) -> Expr:
    """An Apply with the type that its row gives."""
    return Apply(TABLE[op].type(types_of(args), attr), op, args, attr)


def number(n: int) -> Const:
    return Const(types.Int(n, n), n)


def is_nonempty(collection: Expr) -> Expr:
    return apply("lt", number(0), apply("len", collection))


def fresh_element(domain: Expr, base: str) -> Local:
    """A new name for an element of a set."""
    assert isinstance(domain.type, types.Set)
    return Local(domain.type.elem, fresh_name(base))


def is_simple(e: Expr) -> bool:
    """Is it cheap enough to be evaluated twice?"""
    return isinstance(e, (Const, Local, Read))


_fresh = 0
_fresh_lock = threading.Lock()


def fresh_name(base: str) -> str:
    """A binder name that occurs nowhere else."""
    global _fresh
    with _fresh_lock:
        _fresh += 1
        return f"{base}#_{_fresh}"


def advance_name_counter(at_least: int = 0) -> int:
    """Advances the counter of fresh names to `at_least`, and returns it.

    Pass the counter of another process before using its expressions here, so that new names differ
    from those in them.
    """
    global _fresh
    with _fresh_lock:
        _fresh = max(_fresh, at_least)
        return _fresh


def with_named_arguments(args: tuple[Expr, ...], body: Callable[..., Expr]) -> Expr:
    """Applies `body`, binding arguments that are not simple by Let to evaluate them once."""
    names = [a if is_simple(a) else Local(a.type, fresh_name("t")) for a in args]
    out = body(*names)
    for a, n in reversed(list(zip(args, names, strict=True))):
        if isinstance(n, Local) and n is not a:
            out = Let(out.type, n.name, a, out)
    return out


def require(
    ok: bool, expected: str, position: int | None = None, actual: str | None = None
) -> None:
    """Raises TypeMismatch unless `ok`."""
    if not ok:
        raise TypeMismatch(expected, position, actual)


def require_type(ok: bool, wanted: str, given: types.Type, position: int | None = None) -> None:
    """Like `require`, but formats the type only on failure, which is much faster."""
    if not ok:
        raise TypeMismatch(wanted, position, types.show(given))


def require_kind[T: types.Type](t: types.Type, kind: type[T], wanted: str, position: int = 0) -> T:
    """Returns t if it is of this kind. Raises TypeMismatch."""
    if not isinstance(t, kind):
        raise TypeMismatch(wanted, position, types.show(t))
    return t


def require_numbers(args: Args, start: int = 0, wanted: str = "a number") -> None:
    """Raises TypeMismatch unless all arguments from `start` on are numbers."""
    for i in range(start, len(args)):
        require_type(isinstance(args[i], (types.Int, types.Unknown)), wanted, args[i], i)
