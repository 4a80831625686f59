"""Typing rules for what repeats one value: `[x] * n`, `dict.fromkeys`, the start of `enumerate`.

In Python the repetitions are one object, and here they are copies. So only values that cannot be
changed in place may be repeated.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import TRUE


def make_name(word: str, at: Span) -> s.Ident:
    """A name that no spec can use, and that has no place of its own."""
    before = Span(at.line, at.column, at.line, at.column)
    return s.Ident(before, f"the {word} at {at.line} {at.column}")


def _use(name: s.Ident) -> s.Name:
    return s.Name(name.span, name.name)


def is_immutable(t: types.Type) -> bool:
    if isinstance(t, types.Option | types.Tuple):
        return all(map(is_immutable, types.children(t)))
    return isinstance(t, types.Bool | types.Int | types.Enum | types.Sort | types.Unknown)


def _check_repeatable(checker: TypeChecker, t: types.Type, at: Span, example: str) -> None:
    if not is_immutable(t):
        text = "in Python this repeats one object, so a change of one would change all"
        checker.report.error("E425", text, at, f"a comprehension, as in `{example}`")


def check_repetition(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    """Types `q * n` or `n * q` for a sequence q."""
    items, count = (left, right) if isinstance(left.type, types.Seq) else (right, left)
    assert isinstance(items.type, types.Seq)
    _check_repeatable(checker, items.type.elem, e.span, "[x for _ in range(n)]")
    blamed = e.right if count is right else e.left
    rounds = checker.apply("range", [ir.Const(types.INT, 0), count], e, [blamed], label="`*`")
    if is_placeholder(rounds):
        return rounds
    t, kept = types.Seq(items.type.elem), ir.Local(items.type, checker.names.fresh("items"))
    repeated = ir.Fold(t, "concat", checker.names.fresh("i"), rounds, TRUE, kept, span=e.span)
    return ir.Let(t, kept.name, items, repeated, span=e.span)


def check_from_keys(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """`dict.fromkeys(keys, v)` is `{k: v for k in keys}`, with v evaluated once."""
    if len(e.args) not in (1, 2):
        text = "`dict.fromkeys` does not take these arguments"
        return checker.reject("E209", text, e.span, "`dict.fromkeys(keys, value)`")
    keys, value, *_ = *e.args, s.Literal(e.span, "none")
    with checker.report.try_out():
        t = checker.expr(value).type
    _check_repeatable(checker, t, e.span, "{k: v for k in keys}")
    key, kept = make_name("key", e.span), make_name("value", value.span)
    table = s.Mapping(e.span, _use(key), value, [s.Generator(e.span, [key], keys, None)])
    if isinstance(value, s.Number | s.Literal | s.Name):
        return checker.expr(table)
    return checker.expr(s.Local(e.span, kept, value, replace(table, value=_use(kept))))


def enumerate_from(e: s.Call, start: s.Expr) -> s.Expr:
    """`enumerate(q, start)` is `[(start + i, q[i]) for i in indices(q)]`."""
    at = e.span
    q, first, i, x = (make_name(word, at) for word in ("items", "start", "index", "element"))
    items = s.Selection(e.args[0].span, _use(x), [s.Generator(at, [x], e.args[0], None)])
    indices = s.Call(at, s.Ident(q.span, "indices"), [_use(q)], built_in=True)
    number = s.Binary(start.span, "+", _use(first), _use(i), start.span)
    pair = s.TupleOf(at, [number, s.Index(at, _use(q), _use(i))])
    pairs = s.Selection(at, pair, [s.Generator(at, [i], indices, None)])
    return s.Local(at, q, items, s.Local(at, first, start, pairs))
