"""Typing rules for Python's `bool`, `int`, `list` and `set`, and for further forms of built-ins.

These are no reserved names, so a declaration of the same name takes precedence.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import LINES_PER_MODULE
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.comprehensions import collect_items, is_range
from spectrace.core.spec.language.rules.definitions import check_arity
from spectrace.core.spec.language.rules.quantifiers import check_elements
from spectrace.core.spec.language.rules.repetition import enumerate_from
from spectrace.core.spec.language.rules.truth import as_number
from spectrace.core.spec.typed import ir, types


def find_conversion(checker: TypeChecker, e: s.Call) -> str | None:
    """The name of the conversion that `e` calls, if any."""
    # In a module, every unknown name has got the module's prefix.
    name = e.name.written if e.span.line > LINES_PER_MODULE else e.name.name
    is_known = name in ("bool", "int", "list", "set", "frozenset")
    return name if is_known and not checker.names.declares(e.name.name) else None


def check_conversion(checker: TypeChecker, e: s.Call) -> ir.Expr | None:
    """Returns None if the call is no conversion."""
    name = find_conversion(checker, e)
    if name is None or (e.generators and name in ("bool", "int")):
        return None
    if e.generators:
        collect = s.Selection if name == "list" else s.Comprehension
        return checker.orderless(collect(e.span, e.args[0], e.generators))
    if not e.args and name not in ("bool", "int"):
        return checker.expr((s.ListOf if name == "list" else s.SetOf)(e.span, []))
    if not check_arity(checker, e, name, ["x"], e.args):
        return checker.placeholder(e.span)
    (x,) = e.args
    if name == "bool":
        return checker.boolean(x, "the operand of `bool`")
    if name == "int":
        return checker.fit(as_number(checker.present(checker.expr(x))), types.INT, "it", x.span)
    if name == "list":
        return collect_items(checker, x, e.span)
    elements = check_elements(checker, x)
    if not (is_range(elements) or getattr(elements, "op", "") == "values"):
        checker.names.copies.add(e.span)
        return replace(elements, span=e.span)
    # The `let` hides the order of a range, and that `values` has dropped duplicates.
    own = ir.Local(elements.type, checker.names.fresh("set"))
    return ir.Let(own.type, own.name, elements, own, span=e.span)


def rewrite_builtin(e: s.Call) -> s.Expr | None:
    """Rewrites the further forms that Python has of some built-ins; None for any other call."""

    def call(name: str, *args: s.Expr) -> s.Expr:
        return s.Call(e.span, replace(e.name, name=name), list(args), built_in=True)

    match e.name.name, e.args:
        case "sorted", [items, s.Keyword(name=s.Ident(name="reverse"), value=value)] if (
            s.get_word(value) == "true"
        ):
            return call("reversed", call("sorted", items))
        case "range", [first, end, s.Unary(op="-", operand=s.Number(value=1) as one)]:
            low, high = (s.Binary(x.span, "+", x, one, x.span) for x in (end, first))
            return call("reversed", call("range", low, high))
        case "enumerate", [_, s.Keyword(name=s.Ident(name="start"), value=start) | start]:
            return enumerate_from(e, start)
        case "min" | "max", _:
            return _rewrite_extreme(e)
    return None


def _rewrite_extreme(e: s.Call) -> s.Expr | None:
    """Rewrites `max(a, b, c)` and `max(items, default = d)`, and `min` alike; else None."""
    if len(e.args) > 2 and not any(isinstance(a, s.Keyword) for a in e.args):
        return replace(e, args=[s.ListOf(e.args[0].span.to(e.args[-1].span), e.args)])
    for a in e.args[1:]:
        if (
            isinstance(a, s.Keyword)
            and a.name.name == "default"
            and isinstance(e.args[1], s.Keyword)
        ):
            items = e.args[0]
            size = s.Call(items.span, s.Ident(items.span, "len"), [items], built_in=True)
            others = [x for x in e.args if x is not a]
            return s.Ternary(e.span, replace(e, args=others), size, a.value)
    return None
