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
from spectrace.core.spec.language.rules.options import Present, as_written
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import map_parts, parts, rewrite
from spectrace.core.spec.typed.types import Unknown

SELECTORS = ("index", "entry", "item", "field", "shape_field")
PRIMEABLE = (ir.Read, ir.Sent, ir.InFlight, ir.Enabled, ir.Byzantine, ir.Call, ir.CurrentConnection)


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
    if not e.bracketed and isinstance(get_root(plain), ir.Read):
        primed = _prime_variable(checker, plain, e)
    else:
        primed = _prime_all(checker, plain, e)
    has_error = isinstance(primed.type, Unknown) or len(checker.report.errors) > errors
    if primed == plain and not has_error:
        expected = "a prime on a variable, or on an expression that reads one"
        message = f"`{checker.text(e.base)}` is not a variable"
        checker.report.error("E408", message, e.base.span, expected)
    return replace(primed, span=e.span)


def _find_present_inside(checker: TypeChecker, e: s.Prime) -> Present:
    """Returns the options that, under this prime, stand for tested ones.

    After `x' != none`, that is x in `x.f'`. After `i != none`, it is i in the shorthand `m[i]'`.
    """
    present = checker.scope.present
    root = e.base
    indices = []
    while isinstance(root, s.Index | s.Member) and not is_variable(checker, root):
        indices += [root.index] if isinstance(root, s.Index) else []
        root = root.base
    if e.bracketed or not is_variable(checker, root):
        return frozenset(rewrite(x, _unprime) for x in present if _is_all_primed(x))
    variable = as_written(checker.expr(root))
    along = frozenset(y for x in present if (y := _unprime_variable(x, variable)))
    others = frozenset(x for x in present if get_root(x) != variable)
    if along:
        # In `m[m[i]]'`, the same text means a value before the step, and one after it.
        read = {key for index in indices for key in checker.names.reads(checker.expr(index))}
        if read & checker.names.reads(variable):
            along &= present
    return along | others


def _is_all_primed(x: ir.Expr) -> bool:
    return getattr(x, "primed", True) and all(map(_is_all_primed, parts(x)))


def _unprime(x: ir.Expr) -> ir.Expr:
    return replace(x, primed=False) if isinstance(x, PRIMEABLE) else x


def _unprime_variable(x: ir.Expr, variable: ir.Expr) -> ir.Expr | None:
    """Returns `v[i].f` for `v'[i].f`, and None if x is no part of the primed variable."""
    if isinstance(x, ir.Apply) and x.op in SELECTORS:
        whole = _unprime_variable(x.args[0], variable)
        return whole and replace(x, args=(whole, *x.args[1:]))
    return variable if x != variable and _unprime(x) == variable else None


def get_root(x: ir.Expr) -> ir.Expr:
    while isinstance(x, ir.Apply) and x.op in SELECTORS:
        x = as_written(x.args[0])
    return x


def _prime_variable(checker: TypeChecker, x: ir.Expr, e: s.Prime) -> ir.Expr:
    """Primes the variable of `x[i].f`, and not its indices."""
    if not isinstance(x, ir.Apply):
        return _prime_all(checker, x, e)
    whole, *indices = x.args
    primed = _prime_variable(checker, whole, e)
    match indices:
        case [ir.Apply(op="sub", args=(length, n), span=None) as index]:  # `q[-1]'` is `q'[-1]`
            indices = [replace(index, args=(map_parts(length, lambda _: primed), n))]
    return replace(x, args=(primed, *indices))


def _prime_all(checker: TypeChecker, x: ir.Expr, e: s.Prime) -> ir.Expr:
    """Primes every variable in a term. A primed call primes the body of its definition."""
    if isinstance(x, PRIMEABLE):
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
