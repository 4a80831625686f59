"""Typing rules for indices, slices and updates with `with`.

These are `m[k]`, `q[a:b]`, and `r with f = v` or `m with [k] = v`, which give a copy with one part
replaced. Each rule checks the syntax node and returns a typed expression (IR), whose operator
depends on the type of the base. After an error it returns a placeholder of unknown type.
"""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.access import sees_everything
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.coercion import retype_empty
from spectrace.core.spec.language.rules.dictionaries import look_up, with_entry
from spectrace.core.spec.language.rules.lookup import report_missing_field
from spectrace.core.spec.language.wording import value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.subtyping import TypeMismatch, join


def check_index(checker: TypeChecker, e: s.Index) -> ir.Expr:
    base = checker.present(checker.expr(e.base))
    if isinstance(base.type, types.Tuple):
        return _check_component(checker, e, base, base.type)
    key = checker.expr(e.index)
    if types.is_dict(base.type):
        return look_up(base, checker.as_key(base, key, e.index.span), e.span)
    if isinstance(base.type, types.MapOf):
        key = checker.fit(
            key, base.type.key, f"the index of `{checker.text(e.base)}`", e.index.span
        )
    elif isinstance(base.type, types.Seq):
        if get_negative(e.index):  # the base is typed again, so that it has fresh bound names
            key = count_from_end(checker.present(checker.expr(e.base)), key)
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
    if isinstance(t, types.BagOf):
        hint = f"the number of copies of x is `count({text}, x)`"
    checker.report.error(
        "E307",
        f"`{text}` is {value_of_type(t)} and has no index",
        base.span,
        "a map, a dictionary, a sequence, or a tuple",
        hint,
    )


def _check_component(checker: TypeChecker, e: s.Index, base: ir.Expr, t: types.Tuple) -> ir.Expr:
    at = _find_component(e.index, t)
    if at is None:
        return checker.reject(
            "E307",
            f"`{checker.text(e.base)}` has {len(t.elems)} components",
            e.index.span,
            f"a number from 0 to {len(t.elems) - 1}",
        )
    return ir.Apply(t.elems[at], "item", (base,), at, span=e.span)


def _find_component(index: s.Expr, t: types.Tuple) -> int | None:
    at = index.value if isinstance(index, s.Number) else get_negative(index)
    return at % len(t.elems) if at is not None and -len(t.elems) <= at < len(t.elems) else None


def get_negative(e: s.Expr | None) -> int | None:
    """The value of a negative literal, which as an index counts from the end."""
    match e:
        case s.Unary(op="-", operand=s.Number(value=n)) if n:
            return -n
    return None


def count_from_end(sequence: ir.Expr, literal: ir.Expr) -> ir.Expr:
    """Returns `len(sequence) - n` for the typed literal `-n`."""
    assert isinstance(literal, ir.Apply)
    return ir.Apply(types.INT, "sub", (ir.Apply(types.INT, "len", (sequence,)), *literal.args))


def check_slice(checker: TypeChecker, e: s.Slice) -> ir.Expr:
    base = checker.present(checker.expr(e.base))
    zero = ir.Const(types.INT, 0)

    def check_end(end: s.Expr) -> ir.Expr:
        if not (get_negative(end) and isinstance(base.type, types.Seq)):
            return checker.present(checker.expr(end))
        position = count_from_end(checker.present(checker.expr(e.base)), checker.expr(end))
        return ir.Apply(types.INT, "max2", (position, zero))

    def check_high() -> ir.Expr:
        if e.high:
            return check_end(e.high)
        # The base occurs twice. Check it again, so that the copy has fresh bound names.
        again = checker.present(checker.expr(e.base)) if isinstance(base.type, types.Seq) else base
        return ir.Apply(types.INT, "len", (again,))

    low, high = check_end(e.low) if e.low else zero, check_high()
    # An end that counts from the back may pass the other, as in `q[1:-1]` for one item.
    are_numbers = isinstance(low.type, types.Int) and isinstance(high.type, types.Int)
    is_empty = (
        isinstance(e.low, s.Number) and isinstance(e.high, s.Number) and e.low.value > e.high.value
    )
    may_pass = is_empty or get_negative(e.low) or get_negative(e.high)
    if e.low and e.high and are_numbers and may_pass:
        low = ir.Apply(types.INT, "min2", (low, check_high()))
    parts = [e.base, e.low or e, e.high or e]
    return checker.apply("slice", [base, low, high], e, parts, label="a slice")


def check_with(checker: TypeChecker, e: s.With) -> ir.Expr:
    result = checker.present(checker.expr(e.base))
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
    if isinstance(t, types.Tuple) and (at := _find_component(u.key, t)) is not None:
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
    if types.is_dict(t):
        keys, values = types.dict_parts(t)
        key, _ = _check_new_part(checker, key_at, keys, "the key")
        value, _ = _check_new_part(checker, u.value, values, "the value")
        return with_entry(base, key, value, span)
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
        key = checker.present(checker.expr(key_at))
        if get_negative(key_at):  # earlier updates have not changed the length
            key = count_from_end(checker.present(checker.expr(e.base)), key)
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
