"""Typing rules for the built-ins that take a function or a relation.

These are `reduce`, `reachable`, and `sorted`, `min` and `max` with a key. A function is a `lambda`,
or the name of a definition or built-in. It is no value: its body is typed in place, and becomes
that of a loop.

No result may depend on the order of a set. So `reduce` refuses a set, and a tie between the keys of
a set's elements is an evaluation error. In a sequence or a range, the earlier one comes first.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.resolve import BUILT_IN
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.coercion import retype_empty
from spectrace.core.spec.language.rules.comprehensions import (
    BOUND_NAME,
    ComprehensionLoop,
    as_set,
    check_ordered,
    make_loop,
)
from spectrace.core.spec.language.scope import LocalName, element
from spectrace.core.spec.language.wording import describe
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import TRUE, apply
from spectrace.core.spec.typed.subtyping import TypeMismatch, fits, is_ordered, join
from spectrace.core.spec.typed.traversal import subst

MAX_TRIALS = 5  # each can only fill in the type of another `none`, `{}` or `[]`
KEYWORD_HINTS = {
    "reverse": "`reversed(sorted(…))` is in descending order, but also reverses ties",
}


def reject_lambda(checker: TypeChecker, e: s.Lambda) -> ir.Expr:
    expected = "`lambda` only in `reduce`, or as the `key` of `sorted`, `min` or `max`"
    hint = "a map is `{x: f(x) for x in T}`, and a sequence `[f(x) for x in q if c]`"
    return checker.reject("E103", "functions are not values", e.span, expected, hint)


def _apply_function(checker: TypeChecker, function: s.Expr, **args: ir.Expr) -> ir.Expr:
    """Types a function for these arguments, whose keywords serve as examples in messages."""
    at = function.span
    with checker.nested_scope():
        if isinstance(function, s.Name):
            return _call_by_name(checker, function, args)
        if not isinstance(function, s.Lambda) or len(function.params) != len(args):
            expected = f"`lambda {', '.join(args)}: …`, or the name of a definition"
            return checker.reject("E302", "this is not the function that is needed", at, expected)
        for name, value in zip(function.params, args.values(), strict=True):
            checker.stands_for(name, value, BOUND_NAME)
        return checker.expr(function.body)


def _call_by_name(checker: TypeChecker, function: s.Name, args: dict[str, ir.Expr]) -> ir.Expr:
    """Types a call whose arguments have names that no spec can use, and no place of their own."""
    at = function.span
    before = Span(at.line, at.column, at.line, at.column)
    named = {f"the {name}": LocalName(x, BOUND_NAME, before) for name, x in args.items()}
    checker.scope.locals |= named
    # In a module, even the name of a built-in has got the module's prefix.
    written = function.name.rpartition(".")[2]
    built_in = written in BUILT_IN and not checker.names.declares(function.name)
    callee = s.Ident(at, written if built_in else function.name)
    return checker.expr(
        s.Call(at, callee, [s.Name(before, name) for name in named], None, built_in)
    )


def check_reduce(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Types `reduce(function, items, initial)`."""
    if len(e.args) != 3:
        expected = "`reduce(lambda result, x: …, items, initial)`"
        return checker.reject(
            "E209", f"`reduce` takes 3 arguments, not {len(e.args)}", e.span, expected
        )
    function, items, initial = e.args
    loop, x = make_loop(checker, items, s.Ident(items.span, "x"))
    hint = "order it with `sorted(…, key = …)`, or use `sum`, `min`, `max` or `union`"
    check_ordered(checker, loop, items, hint)
    value = checker.expr(initial)
    name = checker.names.fresh(
        function.params[0].name if isinstance(function, s.Lambda) else "result"
    )

    def check_round(t: types.Type) -> ir.Expr:
        return _apply_function(checker, function, result=ir.Local(t, name), x=x)

    with checker.report.muted(function.span):
        t = _find_result_type(value.type, check_round)
    body = retype_empty(check_round(t), t)
    if not fits(body.type, t) and not is_placeholder(value):
        text = f"this gives `{describe(body.type)}`, but the result so far is `{describe(t)}`"
        return checker.reject("E303", text, function.span, "the type of the initial value")
    pair = ir.Local(types.Tuple((t, element(loop.domain.type))), checker.names.fresh("round"))
    body = ir.Let(body.type, loop.name, apply("item", pair, attr=1), body)
    body = ir.Let(body.type, name, apply("item", pair, attr=0), body)
    return loop.wrap(ir.Reduce(t, pair.name, value, loop.domain, body, span=e.span))


def _find_result_type(t: types.Type, check_round: Callable[[types.Type], ir.Expr]) -> types.Type:
    """Completes the type of an initial value, such as `none`, by what the iterations make of it."""
    with suppress(TypeMismatch):
        for _ in range(MAX_TRIALS):
            before = t
            t = join(t, check_round(t).type)
            if t == before:
                break
    return t


def needs_key(checker: TypeChecker, e: s.Call, items: ir.Expr) -> bool:
    """Reports an error if `sorted`, `min` or `max` gets records or tuples without an order."""
    t = element(as_set(items).type)
    if is_ordered(t) or not isinstance(t, types.Record | types.Tuple):
        return False
    fields = [name for name, part in getattr(t, "fields", ()) if is_ordered(part)]
    key = f"x.{fields[0]}" if fields else "…"
    hint = f"give a key: `{e.name.name}({checker.text(e.args[0])}, key = lambda x: {key})`"
    checker.report_unordered(t, e.args[0].span, hint)
    return True


def check_with_key(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Types `sorted(items, key = function)`, and likewise `min` and `max`."""
    name = e.name.name
    *given, last = e.args
    if name != "sorted" and len(given) > 1:
        given = [s.ListOf(given[0].span.to(given[-1].span), given)]
    keywords = [a.name.name for a in e.args if isinstance(a, s.Keyword)]
    if keywords != ["key"] or not isinstance(last, s.Keyword) or len(given) != 1:
        hint = next(filter(None, map(KEYWORD_HINTS.get, keywords)), None)
        expected = f"`{name}(items, key = lambda x: …)`"
        return checker.reject(
            "E209", f"`{name}` takes only items and a key", e.span, expected, hint
        )
    bound = last.value.params[0] if isinstance(last.value, s.Lambda) else s.Ident(last.span, "x")
    loop, x = make_loop(checker, given[0], bound)
    key = _apply_function(checker, last.value, x=x)
    if not is_ordered(key.type):
        checker.report_unordered(key.type, last.value.span)
    if name != "sorted":
        return loop.wrap(_find_extreme(checker, name, loop, x, key, e.span))
    if loop.ordered:
        key = apply("tuple", key, ir.Local(element(loop.domain.type), loop.name))
    return loop.fold(types.Seq(x.type), "sort", TRUE, apply("tuple", key, x), e.span)


def _find_extreme(
    checker: TypeChecker, kind: str, loop: ComprehensionLoop, x: ir.Expr, key: ir.Expr, at: Span
) -> ir.Expr:
    """Finds the least or greatest key, and then the first or the only element `x` that has it."""
    best = ir.Local(key.type, checker.names.fresh("best"))
    each = ir.Local(element(loop.domain.type), checker.names.fresh(ir.base_name(loop.name)))
    is_best = ir.Apply(types.BOOL, "eq", (subst(key, {loop.name: each}), best))
    if loop.ordered and isinstance(each.type, types.Int):
        first = ir.Fold(each.type, "min", each.name, loop.domain, is_best, each, span=at)
        found = subst(x, {loop.name: first})
    else:
        item = subst(x, {loop.name: each})
        all_best = ir.SetOf(types.Set(x.type), each.name, loop.domain, is_best, item)
        found = ir.Apply(x.type, "only", (all_best,), ir.TIE, span=at)
    extreme = ir.Fold(key.type, kind, loop.name, loop.domain, TRUE, key, span=at)
    return ir.Let(x.type, best.name, extreme, found, span=at)


def as_start_and_pairs(checker: TypeChecker, start: ir.Expr, relation: ir.Expr) -> list[ir.Expr]:
    """Converts the arguments of `reachable` to a set and a set of pairs."""
    start = _as_nodes(checker, start)
    if not isinstance(relation.type, types.MapOf):
        return [start, as_set(relation)]
    table = ir.Local(relation.type, checker.names.fresh("relation"))
    source = ir.Local(relation.type.key, checker.names.fresh("source"))
    targets = _as_nodes(checker, ir.Apply(relation.type.val, "index", (table, source)))
    target = ir.Local(element(targets.type), checker.names.fresh("target"))
    pair = apply("tuple", source, target)
    t = types.Set(pair.type)
    own = ir.SetOf(t, target.name, targets, TRUE, pair)
    sources = ir.Apply(types.Set(source.type), "all", (), source.type, span=relation.span)
    pairs = ir.Fold(t, "union", source.name, sources, TRUE, own)
    return [start, ir.Let(t, table.name, relation, pairs)]


def _as_nodes(checker: TypeChecker, e: ir.Expr) -> ir.Expr:
    """Returns the elements of a set, or else the set of a value unless it is none."""
    if isinstance(e.type, types.Set | types.Unknown):
        return e
    single = ir.Apply(types.Set(e.type), "set", (e,))
    if not isinstance(e.type, types.Option):
        return single
    option = ir.Local(e.type, checker.names.fresh("option"))
    is_present = apply("ne", option, ir.Const(e.type, None))
    return ir.SetOf(types.Set(e.type.elem), option.name, single, is_present, apply("the", option))
