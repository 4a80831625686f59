"""Typing rules for the methods of collections that leave their object as it is.

Those that change it are statements (../actions/changes.py). Both are described by `MethodRule`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import NamedTuple

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import nearest
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.coercion import retype_empty
from spectrace.core.spec.language.rules.comprehensions import as_set
from spectrace.core.spec.language.rules.dictionaries import (
    as_keys,
    has_key,
    list_items,
    list_keys,
    look_up,
)
from spectrace.core.spec.language.rules.options import as_written, unwrap
from spectrace.core.spec.language.rules.primes import get_root
from spectrace.core.spec.language.rules.views import check_collection
from spectrace.core.spec.language.wording import value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import TRUE, apply, is_simple
from spectrace.core.spec.typed.subtyping import TypeMismatch, join
from spectrace.core.spec.typed.traversal import rename_locals


@dataclass
class MethodCall:
    """A call whose object is typed, with the helpers that the rules of methods share."""

    checker: TypeChecker
    e: s.Method
    base: ir.Expr

    def apply(self, op: str, *args: ir.Expr) -> ir.Expr:
        """Applies an operator. A mismatch is blamed on the last argument of the method."""
        blamed = [self.e.base, *self.e.args][-1]
        return self.checker.apply(op, list(args), self.e, [blamed], label=f"`{self.e.name.name}`")

    def copy(self, e: ir.Expr) -> ir.Expr:
        """`e` with fresh bound names, for a second use."""
        return rename_locals(e, {}, self.checker.names.fresh)

    def let(self, value: ir.Expr, body: Callable[[ir.Expr], ir.Expr]) -> ir.Expr:
        """Evaluates `value` once, and before the body."""
        if is_simple(value):
            return body(value)
        name = self.checker.names.fresh("value")
        result = body(ir.Local(value.type, name, span=value.span))
        return ir.Let(result.type, name, value, result, span=self.e.span)

    def list_set_arguments(self) -> list[ir.Expr]:
        """The arguments as sets. As in Python, each may also be a sequence or a generator."""
        if self.e.generators:
            return [
                self.checker.expr(s.Comprehension(self.e.span, self.e.args[0], self.e.generators))
            ]
        return [as_keys(as_set(unwrap(check_collection(self.checker, x)))) for x in self.e.args]

    def find_positions(self, q: ir.Expr, x: ir.Expr) -> ir.Expr:
        """The set of the indices at which the sequence q has the element x."""
        i = ir.Local(types.INT, self.checker.names.fresh("i"))
        numbers = types.Set(types.INT)
        is_equal = self.apply("eq", self.apply("index", q, i), x)
        return ir.SetOf(numbers, i.name, ir.Apply(numbers, "indices", (q,)), is_equal, i)

    def find_first(self, q: ir.Expr, x: ir.Expr) -> ir.Expr:
        """The first index of x in the sequence q; an evaluation error if there is none."""
        text = f"`{self.checker.text(self.e.base)}` does not have this element"
        check = fail_unless(self.checker, self.apply("member", x, q), text, self.e)
        first = ir.Apply(types.INT, "minset", (self.find_positions(q, x),), span=self.e.span)
        return self.let(check, lambda _: first)


class MethodRule[Call](NamedTuple):
    params: tuple[str, ...]  # a name that ends in `?` is optional, and `…` stands for any number
    check: Callable[[Call], ir.Expr]
    takes_generator: bool = False


def fail_unless(checker: TypeChecker, condition: ir.Expr, text: str, at: s.Node) -> ir.Expr:
    """An expression that has an evaluation error with this text if the condition is false."""
    x = ir.Local(types.BOOL, checker.names.fresh("x"))
    found = ir.SetOf(types.Set(types.BOOL), x.name, apply("set", TRUE), condition, x)
    return ir.Apply(types.BOOL, "only", (found,), text, span=at.span)


def find_rule[Call: MethodCall](
    call: Call, rules: Mapping[type | str, Mapping[str, MethodRule[Call]]]
) -> MethodRule[Call] | None:
    """The rule for a call. Reports an error if there is none, or if the arguments do not fit."""
    e, report, t = call.e, call.checker.report, call.base.type
    name = e.name.name
    known = rules.get(types.DICT if types.is_dict(t) else type(t), {})
    if is_placeholder(call.base) or (isinstance(t, types.Unknown) and report.errors):
        return None
    if name not in known:
        text = f"`{call.checker.text(e.base)}` is {value_of_type(t)}, and has no method `{name}`"
        expected = ", ".join(f"`{x}`" for x in known) or None
        report.error("E307", text, e.name.span, expected, nearest(name, known))
        return None
    rule = known[name]
    least = sum(not x.endswith(("?", "…")) for x in rule.params)
    most = len(e.args) if "…" in rule.params else len(rule.params)
    if not least <= len(e.args) <= most or (e.generators and not rule.takes_generator):
        usage = f"`{name}({', '.join(rule.params).replace('?', '')})`"
        report.error("E209", f"`{name}` does not take these arguments", e.span, usage)
        return None
    return rule


def check_method(checker: TypeChecker, e: s.Method) -> ir.Expr:
    call = MethodCall(checker, e, unwrap(checker.expr(e.base)))
    if e.name.name in s.CHANGING_METHODS:
        text = f"`{e.name.name}` changes `{checker.text(e.base)}` within an expression"
        expected = "a statement of its own, or the whole right side of a `let` or an assignment"
        return checker.reject("E421", text, e.span, expected)
    rule = find_rule(call, READING)
    return rule.check(call) if rule else checker.placeholder(e.span)


def _with_element(call: MethodCall, body: Callable[[ir.Expr, ir.Expr], ir.Expr]) -> ir.Expr:
    x = call.checker.expr(call.e.args[0])
    return call.let(call.base, lambda q: call.let(x, lambda x: body(q, x)))


def _count(call: MethodCall) -> ir.Expr:
    return _with_element(call, lambda q, x: call.apply("len", call.find_positions(q, x)))


def combine_sets(op: str) -> Callable[[MethodCall], ir.Expr]:
    def check(call: MethodCall) -> ir.Expr:
        result = call.base
        for other in call.list_set_arguments():
            result = call.apply(op, result, other)
        return result

    return check


def find_symmetric_difference(call: MethodCall) -> ir.Expr:
    def subtract(a: ir.Expr, b: ir.Expr) -> ir.Expr:
        return call.apply("union", call.apply("diff", a, b), call.apply("diff", b, a))

    (other,) = call.list_set_arguments()
    return call.let(call.base, lambda a: call.let(other, lambda b: subtract(a, b)))


def _is_disjoint(call: MethodCall) -> ir.Expr:
    return call.apply("eq", call.apply("len", combine_sets("inter")(call)), ir.Const(types.INT, 0))


def _is_superset(call: MethodCall) -> ir.Expr:
    return call.apply("subset", *call.list_set_arguments(), call.base)


def get_or_default(call: MethodCall) -> ir.Expr:
    """`d.get(key)` and `d.get(key, default)`. The default is evaluated even if it is not needed."""
    checker, at = call.checker, call.e.span
    key = checker.as_key(call.base, checker.expr(call.e.args[0]), call.e.args[0].span)
    default = checker.expr([*call.e.args, s.Literal(at, "none")][1])
    values = look_up(call.base, key, at).type
    default = retype_empty(
        as_written(default) if isinstance(values, types.Option) else default, values
    )
    try:
        t = join(values, default.type)
    except TypeMismatch:
        return checker.fit(default, values, "the default", call.e.args[1].span)

    def choose(d: ir.Expr, key: ir.Expr, default: ir.Expr) -> ir.Expr:
        if isinstance(d.type, types.MapOf):
            is_key = call.apply(
                "member", key, ir.Apply(types.Set(d.type.key), "all", (), d.type.key)
            )
            return ir.If(t, is_key, look_up(d, ir.Fit(d.type.key, key), at), default, span=at)
        return ir.If(t, has_key(d, key, at), look_up(call.copy(d), key, at), default, span=at)

    def with_table(key: ir.Expr, default: ir.Expr) -> ir.Expr:
        # A `let` would read all of a variable, of which a loop may read only its own entry.
        if isinstance(get_root(call.base), ir.Read):
            return choose(call.base, key, default)
        return call.let(call.base, lambda d: choose(d, key, default))

    return call.let(key, lambda key: call.let(default, partial(with_table, key)))


def _reject_values(call: MethodCall) -> ir.Expr:
    text = f"`{call.checker.text(call.e)}` has duplicates but no order, so it cannot be used here"
    expected = "it after `in`, or in `len`, `sum`, `min`, `max`, `all`, `any` or `sorted`"
    return call.checker.reject("E306", text, call.e.span, expected)


def _view(call: MethodCall, elements: ir.Expr) -> ir.Expr:
    call.checker.names.views.add(call.e.span)
    return replace(elements, span=call.e.span)


def _copy(call: MethodCall) -> ir.Expr:
    call.checker.names.copies.add(call.e.span)
    return replace(call.base, span=call.e.span)


COPY: MethodRule[MethodCall] = MethodRule((), _copy)
TABLE_METHODS: dict[str, MethodRule[MethodCall]] = {
    "copy": COPY,
    "get": MethodRule(("key", "default?"), get_or_default),
    "items": MethodRule((), lambda call: _view(call, list_items(call.base))),
    "keys": MethodRule((), lambda call: _view(call, list_keys(call.base))),
    "values": MethodRule((), _reject_values),
}
READING: dict[type | str, dict[str, MethodRule[MethodCall]]] = {
    types.Seq: {
        "copy": COPY,
        "count": MethodRule(("x",), _count),
        "index": MethodRule(("x",), lambda call: _with_element(call, call.find_first)),
    },
    types.Set: {
        "copy": COPY,
        "difference": MethodRule(("…",), combine_sets("diff"), True),
        "intersection": MethodRule(("…",), combine_sets("inter"), True),
        "isdisjoint": MethodRule(("other",), _is_disjoint, True),
        "issubset": MethodRule(("other",), combine_sets("subset"), True),
        "issuperset": MethodRule(("other",), _is_superset, True),
        "symmetric_difference": MethodRule(("other",), find_symmetric_difference, True),
        "union": MethodRule(("…",), combine_sets("union"), True),
    },
    types.MapOf: TABLE_METHODS,
    types.DICT: TABLE_METHODS,
    types.BagOf: {"copy": COPY},
    types.Record: {"copy": COPY},
}
