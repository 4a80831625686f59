"""Comprehensions: `{e for x in S if c}`, `[e for x in s]`, `{k: e for k in K}`, and `sum`, `min`
and `max` over a generator.

A `for` ranges over a set or a sequence. Over a sequence it ranges over the indices, so duplicates
count.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.base.fast_dataclass import dataclass
from spectrace.base.source import Span
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.operators.table import is_simple
from spectrace.core.typed.subtyping import is_ordered
from spectrace.language import syntax as s
from spectrace.language.lookup import NameLookup
from spectrace.language.scope import TRUE, element
from spectrace.language.wording import describe, kind_of, value_of_type

BOUND_NAME = "the bound name"
# operators whose sets of numbers are iterated in ascending order
RANGES = ("range", "span", "indices")


@dataclass
class ComprehensionLoop:
    """A typed `for` of a comprehension."""

    name: str  # the bound name
    domain: ir.Expr
    ordered: bool  # is the iteration order defined?
    sequence: str = ""  # the name by which `domain` refers to `named`, unless that is simple
    named: ir.Expr | None = None  # in a loop over a sequence: that sequence

    def around(self, e: ir.Expr) -> ir.Expr:
        """Wraps `e` in the `let` that binds the sequence, if one is needed."""
        if self.sequence and self.named:
            return ir.Let(e.type, self.sequence, self.named, e, span=e.span)
        return e


def as_set(e: ir.Expr) -> ir.Expr:
    """For a sequence, the set of its elements. Any other expression is returned unchanged."""
    if isinstance(e.type, types.Seq):
        return ir.Apply(types.Set(e.type.elem), "elems", (e,), span=e.span)
    return e


def _is_constant(e: ir.Expr) -> bool:
    """Can `e` be a bound of a range type?"""
    if isinstance(e, ir.Apply):
        return e.op in ("add", "sub", "mul", "neg") and all(map(_is_constant, e.args))
    return isinstance(e, ir.Const | ir.Param | ir.Size) and isinstance(e.type, types.Int)


def _bound(e: ir.Expr) -> int | ir.Expr:
    """`e` as a bound of a range type, with constants folded."""
    if isinstance(e, ir.Apply):
        args = [_bound(a) for a in e.args]
        if all(isinstance(a, int) for a in args):
            return int(TABLE[e.op].meaning(e, *args))
        return ir.Apply(
            types.INT,
            e.op,
            tuple(ir.Const(types.INT, a) if isinstance(a, int) else a for a in args),
            span=e.span,
        )
    return int(e.value) if isinstance(e, ir.Const) else e


class Comprehensions(NameLookup):
    """Rules for comprehensions."""

    def set_of_all(self, generators: list[s.Generator], body: s.Expr, at: Span) -> ir.Expr:
        """{body for … }"""
        g, *rest = generators
        with self._generator_scope(g) as loop:
            where = self._where(g)
            if rest:
                inner = self.set_of_all(rest, body, at)
                return loop.around(
                    ir.Fold(inner.type, "union", loop.name, loop.domain, where, inner, span=at)
                )
            value = self.expr(body)
            return loop.around(
                ir.SetOf(types.Set(value.type), loop.name, loop.domain, where, value, span=at)
            )

    def sequence_of_all(self, generators: list[s.Generator], body: s.Expr, at: Span) -> ir.Expr:
        """[body for … ]"""
        g, *rest = generators
        with self._generator_scope(g) as loop:
            if not loop.ordered:
                sortable = is_ordered(element(loop.domain.type))
                hint = (
                    f"in ascending order it is `sorted({self.text(g.domain)})`"
                    if sortable
                    else "a set is `{… for …}`"
                )
                self.report.error(
                    "E306",
                    "a set has no order",
                    g.domain.span,
                    "a sequence, or a range of numbers",
                    hint,
                )
            where = self._where(g)
            if rest:
                inner = self.sequence_of_all(rest, body, at)
            else:
                one = self.expr(body)
                inner = ir.Apply(types.Seq(one.type), "seq", (one,), span=body.span)
            return loop.around(
                ir.Fold(inner.type, "concat", loop.name, loop.domain, where, inner, span=at)
            )

    def fold_generators(
        self, kind: str, generators: list[s.Generator], body: s.Expr, at: Span
    ) -> ir.Expr:
        """sum, min or max of body for …"""
        g, *rest = generators
        if rest and kind != "sum":
            values = self.set_of_all(generators, body, at)
            self._check_operand(kind, ir.Local(element(values.type), "_"), body)
            return ir.Apply(element(values.type), f"{kind}set", (values,), span=at)
        with self._generator_scope(g) as loop:
            where = self._where(g)
            term = (
                self.fold_generators(kind, rest, body, at)
                if rest
                else self._check_operand(kind, self.expr(body), body)
            )
            t = types.INT if isinstance(term.type, types.Int) or kind == "sum" else term.type
            return loop.around(ir.Fold(t, kind, loop.name, loop.domain, where, term, span=at))

    def sum_of(self, items: s.Expr, at: Span) -> ir.Expr:
        """sum(items)"""
        loop, x = self._loop(items, s.Ident(items.span, "x"))
        return loop.around(
            ir.Fold(
                types.INT,
                "sum",
                loop.name,
                loop.domain,
                TRUE,
                self._check_operand("sum", x, items),
                span=at,
            )
        )

    def _check_operand(self, kind: str, operand: ir.Expr, body: s.Expr) -> ir.Expr:
        """Checks the operand: `sum` needs a number, `min` and `max` an ordered type."""
        t = operand.type
        if kind == "sum" and not isinstance(t, types.Int | types.Unknown):
            self.report.error("E302", f"`sum` does not take {kind_of(t)}", body.span, "a number")
        if kind != "sum" and not is_ordered(t):
            self.report.error(
                "E304",
                f"values of type `{describe(t)}` have no order",
                body.span,
                "numbers, members of an enum, or tuples, records and options of these",
            )
        return operand

    def _where(self, g: s.Generator) -> ir.Expr:
        return self.boolean(g.where, "the condition") if g.where else TRUE

    @contextmanager
    def _generator_scope(self, g: s.Generator) -> Iterator[ComprehensionLoop]:
        """Binds the names of a `for` within the `with` block."""
        loop, x = self._loop(g.domain, g.names[0])
        outer = dict(self.scope.locals)
        self._bind(g, x)
        yield loop
        self.scope.locals = outer

    def _loop(self, items: s.Expr, first: s.Ident) -> tuple[ComprehensionLoop, ir.Expr]:
        """A loop over a set or sequence, and its element."""
        collection = self.expr(items)
        if isinstance(collection.type, types.Seq):
            named = (
                collection
                if is_simple(collection)
                else ir.Local(collection.type, self.names.fresh("s"), span=collection.span)
            )
            domain: ir.Expr = ir.Apply(
                types.Set(types.INT), "indices", (named,), span=collection.span
            )
            i = ir.Local(types.INT, self.names.fresh("i"), span=first.span)
            loop = ComprehensionLoop(
                i.name,
                domain,
                True,
                named.name if isinstance(named, ir.Local) and named is not collection else "",
                collection,
            )
            return loop, ir.Apply(collection.type.elem, "index", (named, i), span=first.span)
        domain = self.set_domain(collection, items)
        ordered = isinstance(domain, ir.Apply) and (
            domain.op in RANGES or (domain.op == "all" and isinstance(domain.attr, types.Int))
        )
        x = ir.Local(element(domain.type), self.names.fresh(first.name), span=first.span)
        ordered = ordered or isinstance(domain.type, types.Unknown)
        return ComprehensionLoop(x.name, domain, ordered), x

    def _bind(self, g: s.Generator, value: ir.Expr) -> None:
        """Binds one name to the element, or several names to the components of a tuple."""
        if len(g.names) == 1:
            self.stands_for(g.names[0], value, BOUND_NAME)
            return
        for i, (name, t) in enumerate(zip(g.names, self._components(g, value.type), strict=True)):
            is_typed = not isinstance(t, types.Unknown)
            self.stands_for(
                name,
                ir.Apply(t, "item", (value,), i, span=name.span)
                if is_typed
                else self.placeholder(name.span),
                BOUND_NAME,
            )

    def _components(self, g: s.Generator, t: types.Type) -> tuple[types.Type, ...]:
        """The types of the names that unpack an element of type t."""
        names = [n.name for n in g.names]
        if isinstance(t, types.Tuple) and len(t.elems) == len(names):
            return t.elems
        if not isinstance(t, types.Unknown):
            domain = self.text(g.domain)
            self.report.error(
                "E306",
                f"`{', '.join(names)}` unpacks tuples of {len(names)} components, "
                f"and an element of `{domain}` is {value_of_type(t)}",
                g.names[0].span.to(g.names[-1].span),
                "one name for each component",
                f"for several elements write `{' '.join(f'for {n} in {domain}' for n in names)}`",
            )
        return (types.Unknown(),) * len(names)

    # ── maps ──

    def mapping(self, e: s.Mapping) -> ir.Expr:
        """{k: body for k in K}, or {(a, b): body for a in A for b in B}"""
        parts = list[types.Type]()
        total = True
        names = [n for g in e.generators for n in g.names]
        for g in e.generators:
            domain = self._keys(g.domain)
            whole = isinstance(domain, ir.Apply) and domain.op == "all"
            if not whole and not isinstance(domain.type, types.Unknown):
                self._report_not_total(g.domain, "the name of a type, or a range between constants")
            if g.where:
                self._report_not_total(g.where, "no `if`")
            total = total and whole
            t = element(domain.type)
            parts += [t] if len(g.names) == 1 else self._components(g, t)
        total = total and not any(isinstance(t, types.Unknown) for t in parts)
        key = parts[0] if len(parts) == 1 else types.Tuple(tuple(parts))
        local = ir.Local(key, self.names.fresh("_".join(n.name for n in names)), span=names[0].span)
        outer = dict(self.scope.locals)
        for i, (n, t) in enumerate(zip(names, parts, strict=True)):
            self.stands_for(
                n,
                local if len(names) == 1 else ir.Apply(t, "item", (local,), i, span=n.span),
                BOUND_NAME,
            )
        self._check_key(e.key, names)
        body = self.expr(e.value)
        self.scope.locals = outer
        return (
            ir.Mapping(types.MapOf(key, body.type), local.name, body, span=e.span)
            if total
            else self.placeholder(e.span)
        )

    def _keys(self, e: s.Expr) -> ir.Expr:
        """The keys of a map. A range between constants stands for the type of these numbers."""
        domain = self.domain(e)
        if not (
            isinstance(domain, ir.Apply)
            and domain.op in ("span", "range")
            and all(map(_is_constant, domain.args))
        ):
            return domain
        low, high = domain.args
        if domain.op == "range":
            high = ir.Apply(types.INT, "sub", (high, ir.Const(types.INT, 1)), span=high.span)
        t = types.Int(_bound(low), _bound(high))
        if isinstance(t.lo, int) and isinstance(t.hi, int) and t.lo > t.hi:
            self.report.error(
                "E313", f"the range {self.text(e)} is empty", e.span, "the lower bound first"
            )
            return self.placeholder(e.span)
        return self._all_of(t, e)

    def _report_not_total(self, e: s.Expr, expected: str) -> None:
        hint = "leave out keys by mapping them to none"
        self.report.error(
            "E306", "a map has a value forevery key of a type", e.span, expected, hint
        )

    def _check_key(self, key: s.Expr, names: list[s.Ident]) -> None:
        """The key of a map comprehension must be exactly the bound names, in order."""
        items = key.items if isinstance(key, s.TupleOf) and len(names) > 1 else [key]
        if [x.name if isinstance(x, s.Name) else "" for x in items] != [n.name for n in names]:
            expected = (
                f"`{names[0].name}`"
                if len(names) == 1
                else f"`({', '.join(n.name for n in names)})`"
            )
            self.report.error(
                "E306",
                "the key of a map comprehension must be exactly its bound names",
                key.span,
                expected,
            )
            return
        for x, n in zip(items, names, strict=True):
            self.names.uses.refer(x.place, n.span)
