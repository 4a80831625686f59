"""The typing rule for primes. In a `step` property, `x'` is the value of x after the step.

The typed tree (IR) has no node for a prime. Instead, each node that reads the state has a flag
`primed`, and `e'` is the typed term of `e` with all these flags set. Bound names are values, so
they are not affected.

The only shorthand is `x[i].f'` for `x'[i].f`: the variable is primed, and its indices are not. With
brackets, `(x[i])'` primes the variables in i as well.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.lookup import is_variable
from spectrace.core.spec.language.rules.options import as_written
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import map_parts, parts
from spectrace.core.spec.typed.types import Unknown

SELECTORS = ("index", "item", "field", "shape_field")


def check_prime(checker: TypeChecker, e: s.Prime) -> ir.Expr:
    errors = len(checker.report.errors)
    with checker.nested_scope():
        checker.scope.present = _find_present_inside(checker, e)
        plain = as_written(checker.expr(e.base))
    if checker.scope.where != "step":
        return checker.reject(
            "E408",
            "a prime outside a step property",
            e.span,
            "no prime: in actions a read after a write sees the new value",
            "`step NAME: …` compares `x` with `x'`",
        )
    if not e.bracketed and _is_part_of_variable(plain):
        primed = _prime_variable(checker, plain, e)
    else:
        primed = _prime_all(checker, plain, e)
    has_error = isinstance(primed.type, Unknown) or len(checker.report.errors) > errors
    if primed == plain and not has_error:
        expected = "a prime on a variable, or on an expression that reads one"
        message = f"`{checker.text(e.base)}` is not a variable"
        checker.report.error("E408", message, e.base.span, expected)
    return replace(primed, span=e.span)


def _find_present_inside(checker: TypeChecker, e: s.Prime) -> frozenset[ir.Expr]:
    """Returns the tested options that the prime does not apply to.

    These are bound names, and in the shorthand `m[x]'`, the variables other than m.
    """
    root = e.base
    while isinstance(root, s.Index | s.Member) and not is_variable(checker, root):
        root = root.base
    if e.bracketed or not is_variable(checker, root):
        return frozenset(x for x in checker.scope.present if not _reads_state(x))
    primed = checker.names.reads(checker.expr(root))
    return frozenset(x for x in checker.scope.present if primed.isdisjoint(checker.names.reads(x)))


def _reads_state(x: ir.Expr) -> bool:
    return hasattr(x, "primed") or any(map(_reads_state, parts(x)))


def _is_part_of_variable(x: ir.Expr) -> bool:
    while isinstance(x, ir.Apply) and x.op in SELECTORS:
        x = x.args[0]
    return isinstance(x, ir.Read)


def _prime_variable(checker: TypeChecker, x: ir.Expr, e: s.Prime) -> ir.Expr:
    """Primes the variable of `x[i].f`, and not its indices."""
    if not isinstance(x, ir.Apply):
        return _prime_all(checker, x, e)
    whole, *indices = x.args
    return replace(x, args=(_prime_variable(checker, whole, e), *indices))


def _prime_all(checker: TypeChecker, x: ir.Expr, e: s.Prime) -> ir.Expr:
    """Primes every variable in a term. A primed call primes the body of its definition."""
    if isinstance(x, ir.Read | ir.Sent | ir.InFlight | ir.Enabled | ir.Byzantine | ir.Call):
        if x.primed:
            checker.report.error(
                "E408",
                "a prime inside a primed expression",
                e.span,
                "one prime, on the whole or on its parts",
            )
            return x
        x = replace(x, primed=True)
    if isinstance(x, ir.Call):
        return replace(x, args=tuple(_prime_all(checker, a, e) for a in x.args))
    return map_parts(x, lambda part: _prime_all(checker, part, e))
