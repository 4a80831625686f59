"""Typing rules for `forall`, `exists` and `let`.

A quantifier of the typed tree (IR) binds one name and ranges over a set. So `forall a, b: T. e`
becomes two nested quantifiers, each over the set of all values of T.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.comprehensions import BOUND_NAME, as_set, bind_names
from spectrace.core.spec.language.rules.connections import name_connection
from spectrace.core.spec.language.rules.lookup import check_global, is_variable
from spectrace.core.spec.language.rules.unpacking import bind_pattern
from spectrace.core.spec.language.rules.views import check_collection
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.typed import ir, types


def check_quantifier(checker: TypeChecker, e: s.Quantified) -> ir.Expr:
    return _nest_quantifiers(checker, e, [(b, n) for b in e.binders for n in b.patterns])


def _nest_quantifiers(
    checker: TypeChecker, e: s.Quantified, todo: list[tuple[s.Binder, list[s.Ident]]]
) -> ir.Expr:
    if not todo:
        return checker.boolean(e.body, f"the body of `{e.kind}`")
    binder, names = todo[0]
    items = binder.domain and name_connection(checker, binder.domain, names[0], e)
    domain = check_binder_domain(checker, replace(binder, domain=items))
    with checker.nested_scope():
        local = declare_element(checker, binder, names, domain)
        inner = _nest_quantifiers(checker, e, todo[1:])
    return ir.Quant(types.BOOL, e.kind, local.name, domain, inner, span=e.span)


def declare_element(
    checker: TypeChecker, binder: s.Binder, names: list[s.Ident], domain: ir.Expr
) -> ir.Local:
    """Declares the name of an element of the domain, or the names of its components."""
    if len(names) == 1:
        return checker.declare(names[0], element(domain.type), BOUND_NAME)
    written = f"({', '.join(name.written for name in names)})"
    local = ir.Local(element(domain.type), checker.names.fresh(written), span=binder.span)
    bind_names(checker, names, binder.domain or binder.type or binder, local)
    return local


def check_local(checker: TypeChecker, e: s.Local) -> ir.Expr:
    value = checker.orderless(e.value)
    with checker.nested_scope():
        lets = bind_pattern(checker, e.name, value, "the local name")
        body = checker.orderless(e.body)
    for let in reversed(lets):
        body = ir.Let(body.type, let.name, let.value, body, span=e.span)
    return body


def check_elements(checker: TypeChecker, e: s.Expr) -> ir.Expr:
    """The elements of a set or sequence, as a set."""
    return checker.set_domain(as_set(check_collection(checker, e)), e)


def check_binder_domain(checker: TypeChecker, b: s.Binder) -> ir.Expr:
    """Types the set that `x: T` or `x in S` ranges over. T may also be a family of quorums."""
    if b.domain is not None:
        return check_elements(checker, b.domain)
    assert b.type is not None
    if isinstance(b.type, s.Named) and b.type.name in checker.names.quorums:
        return check_global(checker, s.Name(b.type.span, b.type.name))
    if isinstance(b.type, s.Named) and (
        b.type.name in checker.scope.locals
        or is_variable(checker, s.Name(b.type.span, b.type.name))
    ):
        name = b.type.name
        return checker.reject(
            "E204",
            f"`{name}` is a value, not a type",
            b.type.span,
            "a type after `:`",
            f"`… in {name}` ranges over the elements of a set",
        )
    t = checker.types.enumerable(b.type)
    return ir.Apply(types.Set(t), "all", (), t, span=b.type.span)
