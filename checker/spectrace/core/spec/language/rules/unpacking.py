"""Binds the names of a pattern such as `i, (a, b)` to the components of a tuple."""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker, lists_optional_keys
from spectrace.core.spec.language.wording import value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import parts


def bind_pattern(
    checker: TypeChecker, pattern: s.Pattern, value: ir.Expr, what: str
) -> list[ir.LetStmt]:
    """Declares the names, and returns their `let` statements, which have no place yet."""
    if isinstance(pattern, s.Ident):
        name = checker.declare(pattern, value.type, what).name
        if lists_optional_keys(checker.names, value):
            checker.names.optional_keys.add(name)
        return [ir.LetStmt(name, value)]
    lets = []
    value = checker.present(value)
    if not (isinstance(value, ir.Local) or _is_written_out(value)):
        lets = [ir.LetStmt(name := checker.names.fresh("tuple"), value)]
        value = ir.Local(value.type, name)
    components = list_components(checker, value, len(pattern.items), pattern.span)
    for item, component in zip(pattern.items, components, strict=True):
        lets += bind_pattern(checker, item, component, what)
    return lets


def list_components(checker: TypeChecker, value: ir.Expr, count: int, at: Span) -> list[ir.Expr]:
    """Reports an error unless the value is a tuple of so many components."""
    value = checker.present(value)
    t = value.type
    if not (isinstance(t, types.Tuple) and len(t.elems) == count):
        if not (isinstance(t, types.Unknown) and checker.report.errors):
            text = f"this unpacks a tuple of {count} components, but gets {value_of_type(t)}"
            checker.report.error("E306", text, at, "one name for each component")
        return [checker.placeholder(at)] * count
    if _is_written_out(value):
        return list(parts(value))
    return [ir.Apply(part, "item", (value,), i) for i, part in enumerate(t.elems)]


def _is_written_out(value: ir.Expr) -> bool:
    return isinstance(value, ir.Apply) and value.op == "tuple"
