"""Typing rules for indices, slices and updates with `with`.

These are `m[k]`, `q[a:b]`, and `r with f = v` or `m with [k] = v`, which give a copy with one part
replaced. Each rule checks the syntax node and returns a typed expression (IR), whose operator
depends on the type of the base. After an error it returns a placeholder of unknown type.
"""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.hints import unwrap_hint
from spectrace.core.spec.language.rules.access import sees_everything
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.coercion import retype_empty
from spectrace.core.spec.language.rules.lookup import report_missing_field
from spectrace.core.spec.language.wording import value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.subtyping import TypeMismatch, join


def check_index(checker: TypeChecker, e: s.Index) -> ir.Expr:
    base = checker.expr(e.base)
    if isinstance(base.type, types.Tuple):
        return _check_component(checker, e, base, base.type)
    key = checker.expr(e.index)
    if isinstance(base.type, types.MapOf):
        key = checker.fit(
            key, base.type.key, f"the index of `{checker.text(e.base)}`", e.index.span
        )
    elif isinstance(base.type, types.Seq):
        _warn_of_negative(checker, e.base, e.index)
    elif not isinstance(base.type, types.Unknown):
        report_not_indexable(checker, base.type, e.base)
        return checker.placeholder(e.span)
    return checker.apply("index", [base, key], e, [e.base, e.index], label="an index")


def report_not_indexable(checker: TypeChecker, t: types.Type, base: s.Expr) -> None:
    """Reports that a value of this type cannot be indexed."""
    text = checker.text(base)
    hint: str | None = None
    own = checker.scope.process
    if own and isinstance(base, s.Name) and base.name in own.vars and own.vars[base.name].keyed:
        hint = "have the other process send it in a message"
        if sees_everything(checker, base.span):
            hint = f"in a lemma file, `{own.name}.{text}[…]` is that of another"
        checker.report.error(
            "E401",
            f"`{text}` is the variable of `self`; {own.name} cannot see those of others",
            base.span,
            f"`{text}` without an index",
            hint,
        )
        return
    if isinstance(t, types.Option) and isinstance(t.elem, types.MapOf | types.Seq):
        hint = unwrap_hint(text)
    if isinstance(t, types.BagOf):
        hint = f"the number of copies of x is `count({text}, x)`"
    checker.report.error(
        "E307",
        f"`{text}` is {value_of_type(t)} and has no index",
        base.span,
        "a map, a sequence, or a tuple",
        hint,
    )


def _check_component(checker: TypeChecker, e: s.Index, base: ir.Expr, t: types.Tuple) -> ir.Expr:
    if not isinstance(e.index, s.Number) or e.index.value >= len(t.elems):
        return checker.reject(
            "E307",
            f"`{checker.text(e.base)}` has {len(t.elems)} components",
            e.index.span,
            f"a number from 0 to {len(t.elems) - 1}",
        )
    return ir.Apply(t.elems[e.index.value], "item", (base,), e.index.value, span=e.span)


def check_slice(checker: TypeChecker, e: s.Slice) -> ir.Expr:
    base = checker.expr(e.base)
    low = checker.expr(e.low) if e.low else ir.Const(types.INT, 0, span=e.span)
    _warn_of_negative(checker, e.base, e.low, e.high)
    parts = [e.base, e.low or e, e.high or e]
    if e.high:
        return checker.apply("slice", [base, low, checker.expr(e.high)], e, parts, label="a slice")
    # The base occurs twice. Check it again, so that the copy has fresh bound names.
    again = checker.expr(e.base) if isinstance(base.type, types.Seq) else base
    length = ir.Apply(types.INT, "len", (again,), span=e.span)
    return checker.apply("slice", [base, low, length], e, parts, label="a slice")


def _warn_of_negative(checker: TypeChecker, base: s.Expr, *positions: s.Expr | None) -> None:
    """Warns of a negative literal as an index, as in `q[-1]`."""
    for at in positions:
        if isinstance(at, s.Unary) and isinstance(at.operand, s.Number) and at.operand.value:
            hint = (
                f"write `len({checker.text(base)}) - {at.operand.value}`; "
                f"the last element is `last({checker.text(base)})`"
            )
            checker.report.warning(
                "W606",
                "a negative index is an error, unlike in Python, which counts from the end",
                at.span,
                hint,
            )


def check_with(checker: TypeChecker, e: s.With) -> ir.Expr:
    result = checker.expr(e.base)
    checker.updates |= {id(u.value): e for u in e.updates}
    for i, u in enumerate(e.updates):
        if any(earlier.key == u.key for earlier in e.updates[:i]):
            text = f"`{checker.report.source.snippet(u.key.span)}` is updated twice"
            checker.report.error("E406", text, u.key.span, "one new value")
        result = _apply_update(checker, result, u, e)
    return result


def _apply_update(checker: TypeChecker, base: ir.Expr, u: s.Update, e: s.With) -> ir.Expr:
    t = base.type
    span = e.base.span.to(u.span)
    if isinstance(u.key, s.Ident):
        if not isinstance(t, types.Record) or u.key.name not in dict(t.fields):
            report_missing_field(checker, t, u.key, checker.text(e.base))
            checker.expr(u.value)
            return checker.placeholder(span)
        checker.names.uses.refer_to_field(u.key.span, t, u.key.name)
        value = checker.expr_as(u.value, dict(t.fields)[u.key.name], f"`{u.key.name}`")
        return ir.Apply(t, "with_field", (base, value), u.key.name, span=span)
    if isinstance(t, types.Tuple) and isinstance(u.key, s.Number) and u.key.value < len(t.elems):
        at = u.key.value
        value, item = _check_new_part(checker, u.value, t.elems[at], f"component {at}")
        result = types.Tuple((*t.elems[:at], item, *t.elems[at + 1 :]))
        return ir.Apply(result, "with_item", (base, value), at, span=span)
    return _update_index(checker, base, u, e, span)


def _update_index(
    checker: TypeChecker, base: ir.Expr, u: s.Update, e: s.With, span: Span
) -> ir.Expr:
    t = base.type
    key_at = u.key
    assert isinstance(key_at, s.Expr)
    if not isinstance(t, types.MapOf | types.Seq):
        if not isinstance(t, types.Unknown):
            report_not_indexable(checker, t, e.base)
        return checker.placeholder(span)
    result: types.Type
    if isinstance(t, types.MapOf):
        key = checker.expr_as(key_at, t.key, "the index")
        value, item = _check_new_part(checker, u.value, t.val, "the element")
        result = types.MapOf(t.key, item)
    else:
        key = checker.expr(key_at)
        value, item = _check_new_part(checker, u.value, t.elem, "the element")
        result = types.Seq(item, t.cap)
    entry = checker.apply("index", [base, key], e, [e.base, key_at], label="an index")
    if is_placeholder(entry) or is_placeholder(value):
        return checker.placeholder(span)
    return ir.Apply(result, "with_index", (base, key, value), span=e.span)


def _check_new_part(
    checker: TypeChecker, e: s.Expr, old: types.Type, what: str
) -> tuple[ir.Expr, types.Type]:
    """Types the new value of a part. Returns it with the type that the part then has.

    `old` is inferred, not declared, so it does not restrict the value: the entries of
    `{n: none for n in Node} with [a] = true` have the type `bool?`.
    """
    value = retype_empty(checker.expr(e), old)
    try:
        return value, join(old, value.type)
    except TypeMismatch:  # an error, unless they are maps whose keys agree in the instance
        return checker.fit(value, old, what, e.span), old
