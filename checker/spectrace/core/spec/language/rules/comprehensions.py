"""Typing rules for comprehensions, and for `sum`, `min` and `max` over a generator.

Each rule checks the syntax and returns a typed expression (IR). The IR's loops bind one name and
range over a set, so everything else is translated:

    {e for x in S if c}             SetOf
    {e for x in S for y in T}       Fold "union" over S of the SetOf over T
    [e for x in q]                  Fold "concat" of the sequences [e]
    sum(e for x in S)               Fold "sum"

A `for` over a sequence q ranges over its indices, and x stands for `q[i]`. So duplicates count.
Names that unpack a tuple likewise stand for its components.

In this file the module `s` is the untyped syntax, in which a generator is one `for x in S if c`.
`checker.expr` types a subexpression. Errors are reported and not raised: the faulty expression gets
the type `Unknown`, for which no further error is reported.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import reduce

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Report
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.connections import name_connection
from spectrace.core.spec.language.rules.dictionaries import list_keys, make_pair
from spectrace.core.spec.language.rules.truth import as_number
from spectrace.core.spec.language.rules.unordered import (
    get_element,
    get_entries,
    is_unordered,
    make_unordered,
)
from spectrace.core.spec.language.rules.views import check_table, get_item, is_view
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.language.wording import kind_of, value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import TRUE, is_simple
from spectrace.core.spec.typed.scans import may_fail_late
from spectrace.core.spec.typed.subtyping import is_ordered

BOUND_NAME = "the bound name"
# operators whose sets of numbers are iterated in ascending order
RANGES = ("range", "span", "indices")


@dataclass
class ComprehensionLoop:
    """A typed `for` of a comprehension.

    For `for x in q` over a sequence, `name` is a fresh index and `domain` is `indices(q)`. If q
    must be evaluated only once, `wrap` puts `let sequence_name = q` around the loop.
    """

    name: str  # the bound name
    domain: ir.Expr
    ordered: bool  # is the iteration order defined?
    sequence_name: str = ""  # the name by which `domain` refers to the sequence, if it needs one
    sequence: ir.Expr | None = None  # the sequence, in a loop over one

    def wrap(self, e: ir.Expr) -> ir.Expr:
        """Wraps `e` in the `let` that binds the sequence, if one is needed."""
        if self.sequence_name and self.sequence:
            return ir.Let(e.type, self.sequence_name, self.sequence, e, span=e.span)
        return e

    def fold(self, t: types.Type, kind: str, where: ir.Expr, body: ir.Expr, at: Span) -> ir.Expr:
        """Returns the fold of `body` over the elements of this loop that satisfy `where`."""
        return self.wrap(ir.Fold(t, kind, self.name, self.domain, where, body, span=at))


def is_range(e: ir.Expr) -> bool:
    """Is it a set of numbers that is written as a range, and so has an order?"""
    return isinstance(e, ir.Apply) and (
        e.op in RANGES or (e.op == "all" and isinstance(e.attr, types.Int))
    )


def as_sequence(e: ir.Expr) -> ir.Expr:
    """For a range, the sequence of its numbers. Any other expression is returned unchanged."""
    return ir.Apply(types.Seq(element(e.type)), "sorted", (e,), span=e.span) if is_range(e) else e


def as_set(e: ir.Expr) -> ir.Expr:
    """For a sequence, the set of its elements. Any other expression is returned unchanged."""
    if isinstance(e.type, types.Seq):
        return ir.Apply(types.Set(e.type.elem), "elems", (e,), span=e.span)
    return e


def refuse_values(report: Report, items: ir.Expr) -> None:
    """Refuses `values(m)` in a place where it matters that equal values count once."""
    match items:
        case ir.Apply(op="values", args=(table,)) if items.span and table.span:
            m = report.source.snippet(table.span)
            text = f"`values({m})` is a set, so equal values count once, unlike in Python"
            hint = f"`{m}.values()` keeps them all, and `set({m}.values())` has each once"
            report.refuse("E315", text, items.span, hint)


def check_set_comprehension(checker: TypeChecker, e: s.Comprehension) -> ir.Expr:
    return collect_set(checker, e.generators, e.body, e.span)


def check_list_comprehension(checker: TypeChecker, e: s.Selection) -> ir.Expr:
    return collect_sequence(checker, e.generators, e.body, e.span)


def collect_set(
    checker: TypeChecker, generators: list[s.Generator], body: s.Expr, at: Span
) -> ir.Expr:
    """`{body for …}`"""
    g, *rest = generators
    g = replace(g, domain=name_connection(checker, g.domain, g.names[0], [*generators, body]))
    with _generator_scope(checker, g) as loop:
        where = _check_filter(checker, g)
        if rest:
            inner = collect_set(checker, rest, body, at)
            return loop.fold(inner.type, "union", where, inner, at)
        value = checker.expr(body)
        return loop.wrap(
            ir.SetOf(types.Set(value.type), loop.name, loop.domain, where, value, span=at)
        )


def collect_sequence(
    checker: TypeChecker,
    generators: list[s.Generator],
    body: s.Expr,
    at: Span,
    outer: tuple[ComprehensionLoop, ...] = (),
) -> ir.Expr:
    """`[body for …]`, inside the loops `outer` of the same comprehension."""
    g, *rest = generators
    with _generator_scope(checker, g) as loop:
        refuse_values(checker.report, loop.domain)
        refuse_sent(checker, g.domain)
        where = _check_filter(checker, g)
        if not rest:
            return _collect_item((*outer, loop), where, checker.expr(body), at)
        inner = collect_sequence(checker, rest, body, at, (*outer, loop))
        if not is_unordered(inner.type):
            return loop.fold(inner.type, "concat", where, inner, at)
        entries = get_entries(inner)
        return make_unordered(loop.fold(entries.type, "union", where, entries, at), True)


def collect_items(checker: TypeChecker, items: s.Expr, at: Span) -> ir.Expr:
    """`list(items)`"""
    loop, x = make_loop(checker, items, s.Ident(items.span, "x"))
    refuse_values(checker.report, loop.domain)
    return _collect_item((loop,), TRUE, x, at)


def _collect_item(
    loops: tuple[ComprehensionLoop, ...], where: ir.Expr, item: ir.Expr, at: Span
) -> ir.Expr:
    """The list that the innermost loop makes. It has an order if all loops have one."""
    loop = loops[-1]
    if all(x.ordered for x in loops):
        inner = ir.Apply(types.Seq(item.type), "seq", (item,), span=item.span)
        return loop.fold(inner.type, "concat", where, inner, at)
    origins: list[ir.Expr] = [ir.Local(element(x.domain.type), x.name) for x in loops]
    are_pairs = len(loops) > 1 or not (isinstance(item, ir.Local) and item.name == loop.name)
    if are_pairs:
        item = make_pair(reduce(make_pair, origins), item)
    entries = ir.SetOf(types.Set(item.type), loop.name, loop.domain, where, item, span=at)
    return make_unordered(loop.wrap(entries), are_pairs)


def check_ordered(checker: TypeChecker, loop: ComprehensionLoop, items: s.Expr, hint: str) -> None:
    """Reports a loop over a set. `hint` is for elements that have no order."""
    if not loop.ordered:
        if is_ordered(element(loop.domain.type)):
            hint = "`sorted` gives ascending order; `choose` tries every order"
        expected = "a sequence, or a range of numbers"
        checker.report.error("E306", "a set has no order", items.span, expected, hint)


def fold_generators(
    checker: TypeChecker, kind: str, generators: list[s.Generator], body: s.Expr, at: Span
) -> ir.Expr:
    """`sum(body for …)`, and likewise `min` and `max`."""
    g, *rest = generators
    # Nested folds would fail if one inner loop is empty, as `min` of nothing is an error. So all
    # values are collected first.
    if rest and kind != "sum":
        values = collect_set(checker, generators, body, at)
        # The name `_` is a dummy that only carries the type of the values to the check.
        _check_operand(checker, kind, ir.Local(element(values.type), "_"), body)
        return ir.Apply(element(values.type), f"{kind}set", (values,), span=at)
    copied = _find_copied(checker, g.domain) if kind == "sum" else None
    items = name_connection(checker, copied or g.domain, g.names[0], [*generators, body])
    with _generator_scope(checker, replace(g, domain=items)) as loop:
        where = _check_filter(checker, g)
        if copied and isinstance(loop.domain, ir.Sent):
            loop.domain = loop.domain.convert(ir.SentCopies, loop.domain.type)
        elif kind == "sum":
            refuse_values(checker.report, loop.domain)
            refuse_sent(checker, g.domain)
        if rest:
            term = fold_generators(checker, kind, rest, body, at)
        else:
            term = _check_operand(checker, kind, checker.expr(body), body)
        t = types.INT if isinstance(term.type, types.Int) or kind == "sum" else term.type
        return loop.fold(t, kind, where, term, at)


def quantify_generators(checker: TypeChecker, e: s.Call, generators: list[s.Generator]) -> ir.Expr:
    """`all(body for …)` or `any(body for …)`"""
    g, *rest = generators
    g = replace(g, domain=name_connection(checker, g.domain, g.names[0], e))
    with _generator_scope(checker, g) as loop:
        where = _check_filter(checker, g)
        if rest:
            body = quantify_generators(checker, e, rest)
        else:
            body = checker.boolean(e.args[0], f"the operand of `{e.name.name}`")
    if g.where:
        body = ir.If(
            types.BOOL, where, body, ir.Const(types.BOOL, e.name.name == "all"), span=e.span
        )
    return _quantify(loop, body, e)


def quantify_items(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """`all(items)` or `any(items)`"""
    (items,) = e.args
    loop, x = make_loop(checker, items, s.Ident(items.span, "x"))
    return _quantify(loop, checker.truth(x, items, f"an element of `{checker.text(items)}`"), e)


def _quantify(loop: ComprehensionLoop, body: ir.Expr, e: s.Call) -> ir.Expr:
    node = ir.Scan if loop.ordered and may_fail_late(loop.name, loop.domain, body) else ir.Quant
    kind = "forall" if e.name.name == "all" else "exists"
    return loop.wrap(node(types.BOOL, kind, loop.name, loop.domain, body, span=e.span))


def _find_copied(checker: TypeChecker, items: s.Expr) -> s.Sent | None:
    """Returns the operand of `copies(sent …)`, unless the spec declares that name."""
    match items:
        case s.Call(name=s.Ident(name="copies"), args=[s.Sent() as sent]) if not items.generators:
            return None if checker.names.declares("copies") else sent
    return None


def refuse_sent(checker: TypeChecker, items: s.Expr) -> None:
    """Refuses to count over messages, of which several equal ones may be in transit."""
    if isinstance(items, s.Sent) and any(kind != "set" for kind in checker.names.networks):
        sent = checker.text(items)
        text = f"`{sent}` is a set, so equal messages count once"
        hint = f"a `sum` over `copies({sent})` counts them all, and `set({sent})` has each once"
        checker.report.refuse("E315", text, items.span, hint)


def check_sum(checker: TypeChecker, items: s.Expr, at: Span) -> ir.Expr:
    """`sum(items)`"""
    loop, x = make_loop(checker, items, s.Ident(items.span, "x"))
    if isinstance(items, s.Selection) and not loop.ordered:  # proofs take this, but no sum of pairs
        return fold_generators(checker, "sum", items.generators, items.body, at)
    refuse_values(checker.report, loop.domain)
    term = _check_operand(checker, "sum", x, items)
    return loop.fold(types.INT, "sum", TRUE, term, at)


def _check_operand(checker: TypeChecker, kind: str, operand: ir.Expr, body: s.Expr) -> ir.Expr:
    """Checks the operand: `sum` needs a number, `min` and `max` an ordered type."""
    if kind == "sum":
        operand = as_number(checker.present(operand))
    t = operand.type
    if kind == "sum" and not isinstance(t, types.Int | types.Unknown):
        checker.report.error("E302", f"`sum` does not take {kind_of(t)}", body.span, "a number")
    if kind != "sum" and not is_ordered(t):
        checker.report_unordered(t, body.span)
    return operand


def _check_filter(checker: TypeChecker, g: s.Generator) -> ir.Expr:
    where = checker.boolean(g.where, "the condition") if g.where else TRUE
    checker.assume(where)
    return where


@contextmanager
def _generator_scope(checker: TypeChecker, g: s.Generator) -> Iterator[ComprehensionLoop]:
    """Binds the names of a `for` within the `with` block."""
    first = g.names[0]
    if len(g.names) > 1 and not is_view(g.domain, "items"):  # explanations name the whole tuple
        first = replace(first, name=f"({', '.join(x.written for x in g.names)})")
    loop, x = make_loop(checker, g.domain, first)
    with checker.nested_scope():
        bind_names(checker, g.nested.items if g.nested else g.names, g.domain, x)
        yield loop


def make_loop(
    checker: TypeChecker, items: s.Expr, first: s.Ident
) -> tuple[ComprehensionLoop, ir.Expr]:
    """Returns a loop over a set or sequence, and the expression for its current element.

    `first` is the first name of the `for`. It gives the bound name its location and, over a set,
    its spelling. No name is brought into scope here.
    """
    if is_view(items, "items", "values"):
        collection = check_table(checker, items)
        if not is_placeholder(collection):
            name, table = _name_collection(checker, collection)
            keys = list_keys(table)
            written = first.name if is_view(items, "items") else f"the key of {first.written}"
            key = ir.Local(element(keys.type), checker.names.fresh(written), span=first.span)
            loop = ComprehensionLoop(key.name, keys, False, name, collection)
            return loop, get_item(items, table, key)
    else:
        collection = checker.iterable(items)
    if is_unordered(collection.type):
        entries = get_entries(collection)
        entry = ir.Local(element(entries.type), checker.names.fresh(first.name), span=first.span)
        return ComprehensionLoop(entry.name, entries, False), get_element(collection.type, entry)
    if isinstance(collection.type, types.Seq):
        name, sequence = _name_collection(checker, collection)
        indices = ir.Apply(types.Set(types.INT), "indices", (sequence,), span=collection.span)
        i = ir.Local(types.INT, checker.names.fresh("i"), span=first.span)
        item = ir.Apply(collection.type.elem, "index", (sequence, i), span=first.span)
        return ComprehensionLoop(i.name, indices, True, name, collection), item
    domain = checker.set_domain(collection, items)
    x = ir.Local(element(domain.type), checker.names.fresh(first.name), span=first.span)
    # The domain has an error of its own, so do not report a missing order too.
    ordered = is_range(domain) or isinstance(domain.type, types.Unknown)
    return ComprehensionLoop(x.name, domain, ordered), x


def _name_collection(checker: TypeChecker, collection: ir.Expr) -> tuple[str, ir.Expr]:
    """Returns the name of a `let` for a collection, if it needs one, and how to refer to it.

    It does if it is too costly to repeat in each `q[i]`. In a step property it always does:
    otherwise a prime around x in the body would prime q too.
    """
    if is_simple(collection) and checker.scope.where != "step":
        return "", collection
    name = checker.names.fresh("s")
    return name, ir.Local(collection.type, name, span=collection.span)


def list_loops(checker: TypeChecker, generators: list[s.Generator]) -> list[ComprehensionLoop]:
    """Types only the heads of a comprehension."""
    if not generators:
        return []
    with _generator_scope(checker, generators[0]) as loop:
        _check_filter(checker, generators[0])
        return [loop, *list_loops(checker, generators[1:])]


def bind_names(
    checker: TypeChecker, names: Sequence[s.Pattern], domain: s.Node, value: ir.Expr
) -> None:
    """Binds one name to the element, or several names to the components of a tuple."""
    if len(names) == 1 and isinstance(names[0], s.Ident):
        checker.stands_for(names[0], value, BOUND_NAME)
        return
    for i, (name, t) in enumerate(
        zip(names, component_types(checker, names, domain, value.type), strict=True)
    ):
        if isinstance(t, types.Unknown):
            component = checker.placeholder(name.span)
        elif isinstance(value, ir.Apply) and value.op == "tuple":
            component = value.args[i]
        else:
            component = ir.Apply(t, "item", (value,), i, span=name.span)
        bind_names(
            checker, name.items if isinstance(name, s.Unpacking) else [name], domain, component
        )


def component_types(
    checker: TypeChecker, pattern: Sequence[s.Pattern], source: s.Node, t: types.Type
) -> tuple[types.Type, ...]:
    """The types of the names that unpack an element of type t."""
    names = [n.name if isinstance(n, s.Ident) else "(…)" for n in pattern]
    if isinstance(t, types.Tuple) and len(t.elems) == len(names):
        return t.elems
    if not isinstance(t, types.Unknown):
        domain = checker.report.source.snippet(source.span)
        checker.report.error(
            "E306",
            f"`{', '.join(names)}` unpacks tuples of {len(names)} components, "
            f"and an element of `{domain}` is {value_of_type(t)}",
            pattern[0].span.to(pattern[-1].span),
            "one name for each component",
            f"for several elements write `{' '.join(f'for {n} in {domain}' for n in names)}`",
        )
    return (types.Unknown(),) * len(names)
