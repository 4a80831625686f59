"""Types expressions, from syntax tree to core. This file has literals, operators, indexing,
updates and binders; RULES lists all rules.

After an error a node has the type Unknown, which is compatible with everything, so one error
gives one message.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from spectrace.base.fast_dataclass import replace
from spectrace.base.source import Span
from spectrace.core.typed import ir, types
from spectrace.core.typed.subtyping import TypeMismatch, comparison_type, is_ordered, join
from spectrace.language import syntax as s
from spectrace.language.calls import Calls
from spectrace.language.comprehensions import as_set
from spectrace.language.hints import unwrap_hint, write_instead
from spectrace.language.scope import FALSE, TRUE, as_members, element, retype_empty
from spectrace.language.wording import describe, fits, value_of_type

COMPARE = {"==": "eq", "!=": "ne", "<": "lt", "<=": "le", ">": "gt", ">=": "ge"}
ARITHMETIC = {
    "+": "add",
    "-": "sub",
    "*": "mul",
    "//": "div",
    "%": "mod",
    "|": "union",
    "&": "inter",
}
MAX_CHAIN = 30  # a longer chain of one associative operator becomes a balanced tree


class Infer(Calls):
    """Types expressions of one scope."""

    def expr(self, e: s.Expr) -> ir.Expr:
        """The typed expression."""
        typed = RULES[type(e)](self, e)
        self.names.uses.types[e.place] = typed.type
        return typed

    # ── literals ──

    def number(self, e: s.Number) -> ir.Expr:
        return ir.Const(types.INT, e.value, span=e.span)

    def literal(self, e: s.Literal) -> ir.Expr:
        match e.word:
            case "none":
                return ir.Const(types.Option(types.Unknown()), None, span=e.span)
            case "self":
                return self.self_literal(e)
        return ir.Const(types.BOOL, e.word == "true", span=e.span)

    def self_literal(self, e: s.Literal) -> ir.Expr:
        if self.scope.self_type is not None:
            self.scope.footprint.uses_self = True
            return ir.Local(self.scope.self_type, "self", span=e.span)
        own = self.scope.process
        hint = f"`{own.name}` is single: there is only one" if own else None
        self.report.error(
            "E407",
            "`self` is the identity of a process, and there is none here",
            e.span,
            "an identity",
            hint,
        )
        return self.placeholder(e.span)

    def tuple_of(self, e: s.TupleOf) -> ir.Expr:
        return self.apply("tuple", list(map(self.expr, e.items)), e, e.items)

    def set_of(self, e: s.SetOf) -> ir.Expr:
        if not e.items:
            return ir.Const(types.Set(types.Unknown()), frozenset(), span=e.span)
        return self._collection_literal("set", e, e.items)

    def list_of(self, e: s.ListOf) -> ir.Expr:
        if not e.items:
            return ir.Const(types.Seq(types.Unknown()), (), span=e.span)
        return self._collection_literal("seq", e, e.items)

    def _collection_literal(self, op: str, e: s.Expr, items: list[s.Expr]) -> ir.Expr:
        """A set or sequence literal, whose items must have a common type."""
        args = as_members(list(map(self.expr, items)))
        t: types.Type = types.Unknown()
        for a, item in zip(args, items, strict=True):
            try:
                t = join(t, a.type)
            except TypeMismatch:
                self.report.error(
                    "E303",
                    f"`{describe(a.type)}` among values of type `{describe(t)}`",
                    item.span,
                    f"elements of one type, like `{self.text(items[0])}`",
                )
                return self.placeholder(e.span)
        collection_type = types.Set(t) if op == "set" else types.Seq(t)
        return ir.Apply(collection_type, op, tuple(args), span=e.span)

    # ── operators ──

    def unary(self, e: s.Unary) -> ir.Expr:
        if e.op == "not":
            inner = self.boolean(e.operand, "the operand of `not`")
            return ir.Apply(types.BOOL, "not", (inner,), span=e.span)
        return self.apply("neg", [self.expr(e.operand)], e, [e.operand], label="`-`")

    def binary(self, e: s.Binary) -> ir.Expr:
        """Types a left-associative chain of operators of one precedence in a loop: it may be too
        long for recursion.
        """
        chain = [e]
        while (
            e.op != "implies"
            and isinstance(e.left, s.Binary)
            and s.PRECEDENCE[e.left.op] == s.PRECEDENCE[e.op]
        ):
            e = e.left
            chain.append(e)
        chain.reverse()
        if (
            len(chain) > MAX_CHAIN
            and len({x.op for x in chain}) == 1
            and e.op in ("and", "or", "+", "|", "&", "*")
        ):
            return self._build_balanced(
                chain,
                [self.expr(x) for x in (e.left, *(x.right for x in chain))],
                0,
                len(chain) + 1,
            )
        result = self.expr(e.left)
        for x in chain:
            result = self._binary_operation(x, result, self.expr(x.right))
        return result

    def _build_balanced(
        self, chain: list[s.Binary], values: list[ir.Expr], start: int, end: int
    ) -> ir.Expr:
        """A balanced tree of one associative operator over values[start:end]."""
        if end - start == 1:
            return values[start]
        middle = (start + end) // 2
        left = self._build_balanced(chain, values, start, middle)
        right = self._build_balanced(chain, values, middle, end)
        first = chain[start - 1].right if start else chain[0].left
        return self._binary_operation(
            replace(chain[middle - 1], span=first.span.to(chain[end - 2].right.span)), left, right
        )

    def _binary_operation(self, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
        if e.op in ("and", "or", "implies"):
            a = self.truth(left, e.left, f"the left operand of `{e.op}`")
            b = self.truth(right, e.right, f"the right operand of `{e.op}`")
            then, orelse = {"and": (b, FALSE), "or": (TRUE, b), "implies": (b, TRUE)}[e.op]
            return ir.If(types.BOOL, a, then, orelse, span=e.span)
        if e.op in COMPARE:
            return self._comparison(e, left, right)
        if e.op in ("in", "not in"):
            return self._membership(e, left, right)
        return self._arithmetic(e, left, right)

    def _comparison(self, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
        left, right = retype_empty(left, right.type), retype_empty(right, left.type)
        t = self.common_type(left, right, e.at, f"`{e.op}` between", e)
        if t is not None and e.op not in ("==", "!=") and not is_ordered(t):
            hint = self._order_hint(t)
            self.report.error(
                "E304",
                f"values of type `{describe(t)}` have no order",
                e.at,
                "numbers, members of an enum, or tuples, records and options of these",
                hint,
            )
        return ir.Apply(types.BOOL, COMPARE[e.op], (left, right), span=e.span)

    def _order_hint(self, t: types.Type) -> str | None:
        if isinstance(t, types.Set):
            return "`A subset B` compares sets"
        sort = next(iter(types.sorts_in(t)), None)
        inside = (
            ""
            if isinstance(without_option(t), types.Sort) or sort is None
            else f", and `{describe(t)}` contains a `{sort.name}`"
        )
        return f"identities have no order{inside}" if sort else None

    def common_type(
        self,
        left: ir.Expr,
        right: ir.Expr,
        at: Span,
        what: str,
        e: s.Binary | None = None,
        hint: str | None = None,
    ) -> types.Type | None:
        """The common type of two values. Reports an error and returns None if there is none. e:
        the comparison, if the values are only compared. what: the start of the error message.
        """
        try:
            return comparison_type(left.type, right.type) if e else join(left.type, right.type)
        except TypeMismatch:
            a = describe(left.type)
            b = describe(right.type)
            self.report.error(
                "E303",
                f"{what} `{a}` and `{b}`",
                at,
                "two values of one type",
                hint or self._kinds_hint(left.type, right.type, e),
            )
            return None

    def _kinds_hint(self, a: types.Type, b: types.Type, e: s.Binary | None) -> str | None:
        if e is None:
            return None
        for own, other, x, y in ((a, b, e.left, e.right), (b, a, e.right, e.left)):
            if isinstance(own, types.MapOf) and fits(other, own.val):
                index = f"{self.text(x)}[{describe(own.key)[:1].lower()}]"
                return f"`{self.text(x)}` has a value for each {describe(own.key)}: `{index}`"
            if isinstance(own, types.Set) and fits(other, own.elem):
                return f"is it an element? `{self.text(y)} in {self.text(x)}`"
        return None

    def _membership(self, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
        t = right.type
        if isinstance(t, types.Set | types.Seq | types.BagOf):
            left = retype_empty(left, t.elem)
            if isinstance(t, types.Set):
                right = retype_empty(right, types.Set(left.type))
                t = types.Set(element(right.type))
            try:
                comparison_type(left.type, t.elem)
            except TypeMismatch:
                self.report.error(
                    "E303",
                    f"`{describe(left.type)}` cannot be in `{describe(t)}`",
                    e.span,
                    f"a `{describe(t.elem)}` before `{e.op}`",
                )
                return self.placeholder(e.span)
        elif not isinstance(t, types.Unknown):
            hint = (
                f"`{self.text(e.left)} in keys({self.text(e.right)})`"
                if isinstance(t, types.MapOf)
                else None
            )
            self.report.error(
                "E306",
                f"`{self.text(e.right)}` is {value_of_type(t)}",
                e.right.span,
                f"a set, sequence or bag after `{e.op}`",
                hint,
            )
            return self.placeholder(e.span)
        inside = ir.Apply(types.BOOL, "member", (left, right), span=e.span)
        return inside if e.op == "in" else ir.Apply(types.BOOL, "not", (inside,), span=e.span)

    def _arithmetic(self, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
        op = "span" if e.op == ".." else resolve_overload(e.op, left.type, right.type)
        placeholder = self.one_element(e, e.op, left, right) if op != "span" else None
        return placeholder or self.apply(op, [left, right], e, [e.left, e.right], label=f"`{e.op}`")

    def one_element(self, e: s.Binary, op: str, left: ir.Expr, right: ir.Expr) -> ir.Expr | None:
        """Reports `S + x` and `s + x`, where `{x}` and `[x]` are meant."""
        for a, b, node in ((left.type, right.type, e.right), (right.type, left.type, e.left)):
            if (
                isinstance(a, types.Set | types.Seq)
                and not isinstance(b, types.Set | types.Seq | types.Unknown)
                and fits(b, a.elem)
            ):
                t = self.text(node)
                one = f"{{{t}}}" if isinstance(a, types.Set) else f"[{t}]"
                kind = "set" if isinstance(a, types.Set) else "sequence"
                self.report.error(
                    "E302",
                    f"`{op}` between a {kind} and an element",
                    node.span,
                    f"a {kind}",
                    write_instead(one),
                )
                return self.placeholder(e.span)
        return None

    def ternary(self, e: s.Ternary) -> ir.Expr:
        cond = self.boolean(e.cond, "the condition")
        then = self.expr(e.then)
        orelse = self.expr(e.orelse)
        then, orelse = retype_empty(then, orelse.type), retype_empty(orelse, then.type)
        t = self.common_type(
            then, orelse, e.span, "the two branches are of types", hint=self._with_hint(e)
        )
        return (
            ir.If(t, cond, then, orelse, span=e.span) if t is not None else self.placeholder(e.span)
        )

    def _with_hint(self, e: s.Ternary) -> str | None:
        """A hint for `r with f = v if c else r`, which parses as `r with f = (v if c else r)`."""
        whole = self.updates.get(id(e))
        if whole is None or e.inside:
            return None
        updated = self.report.source.snippet(whole.span.to(e.then.span))
        cond = self.text(e.cond)
        return (
            f"`with` takes all of this as the new value; `({updated}) if {cond} else "
            f"{self.text(e.orelse)}` updates or not"
        )

    # ── parts and updates ──

    def index(self, e: s.Index) -> ir.Expr:
        base = self.expr(e.base)
        if isinstance(base.type, types.Tuple):
            return self._component(e, base, base.type)
        key = self.expr(e.index)
        if isinstance(base.type, types.MapOf):
            key = self.fit(key, base.type.key, f"the index of `{self.text(e.base)}`", e.index.span)
        elif isinstance(base.type, types.Seq):
            self._warn_of_negative(e.base, e.index)
        elif not isinstance(base.type, types.Unknown):
            self.no_index(base.type, e.base)
            return self.placeholder(e.span)
        return self.apply("index", [base, key], e, [e.base, e.index], label="an index")

    def no_index(self, t: types.Type, base: s.Expr) -> None:
        """Reports that a value of this type cannot be indexed."""
        text = self.text(base)
        hint: str | None = None
        own = self.scope.process
        if own and isinstance(base, s.Name) and base.name in own.vars and own.vars[base.name].keyed:
            self.report.error(
                "E401",
                f"`{text}` is the variable of `self`; {own.name} cannot see those of others",
                base.span,
                f"`{text}` without an index",
                "have the other process send it in a message",
            )
            return
        if isinstance(t, types.Option) and isinstance(t.elem, types.MapOf | types.Seq):
            hint = unwrap_hint(text)
        if isinstance(t, types.BagOf):
            hint = f"the number of copies of x is `count({text}, x)`"
        self.report.error(
            "E307",
            f"`{text}` is {value_of_type(t)} and has no index",
            base.span,
            "a map, a sequence, or a tuple",
            hint,
        )

    def _component(self, e: s.Index, base: ir.Expr, t: types.Tuple) -> ir.Expr:
        if not isinstance(e.index, s.Number) or e.index.value >= len(t.elems):
            self.report.error(
                "E307",
                f"`{self.text(e.base)}` has {len(t.elems)} components",
                e.index.span,
                f"a number from 0 to {len(t.elems) - 1}",
            )
            return self.placeholder(e.span)
        return ir.Apply(t.elems[e.index.value], "item", (base,), e.index.value, span=e.span)

    def slice(self, e: s.Slice) -> ir.Expr:
        base = self.expr(e.base)
        low = self.expr(e.low) if e.low else ir.Const(types.INT, 0, span=e.span)
        self._warn_of_negative(e.base, e.low, e.high)
        parts = [e.base, e.low or e, e.high or e]
        if e.high:
            return self.apply("slice", [base, low, self.expr(e.high)], e, parts, label="a slice")
        # typed again, so that its binders get fresh names
        again = self.expr(e.base) if isinstance(base.type, types.Seq) else base
        return self.apply(
            "slice",
            [base, low, ir.Apply(types.INT, "len", (again,), span=e.span)],
            e,
            parts,
            label="a slice",
        )

    def _warn_of_negative(self, base: s.Expr, *positions: s.Expr | None) -> None:
        """Warns of `q[-1]`."""
        for at in positions:
            if isinstance(at, s.Unary) and isinstance(at.operand, s.Number) and at.operand.value:
                hint = (
                    f"write `len({self.text(base)}) - {at.operand.value}`; "
                    f"the last element is `last({self.text(base)})`"
                )
                self.report.warning(
                    "W606",
                    "a negative index is an error, unlike in Python, which counts from the end",
                    at.span,
                    hint,
                )

    def with_(self, e: s.With) -> ir.Expr:
        result = self.expr(e.base)
        self.updates |= {id(u.value): e for u in e.updates}
        for u in e.updates:
            result = self._apply_update(result, u, e)
        return result

    def _apply_update(self, base: ir.Expr, u: s.Update, e: s.With) -> ir.Expr:
        t = base.type
        span = e.base.span.to(u.span)
        if isinstance(u.key, s.Ident):
            if not isinstance(t, types.Record) or u.key.name not in dict(t.fields):
                self.no_field(t, u.key, self.text(e.base))
                self.expr(u.value)
                return self.placeholder(span)
            self.names.uses.refer_to_field(u.key.span, t, u.key.name)
            value = self.expr_as(u.value, dict(t.fields)[u.key.name], f"`{u.key.name}`")
            return ir.Apply(t, "with_field", (base, value), u.key.name, span=span)
        if (
            isinstance(t, types.Tuple)
            and isinstance(u.key, s.Number)
            and u.key.value < len(t.elems)
        ):
            value = self.expr_as(u.value, t.elems[u.key.value], f"component {u.key.value}")
            return ir.Apply(t, "with_item", (base, value), u.key.value, span=span)
        return self._with_index(base, u, e, span)

    def _with_index(self, base: ir.Expr, u: s.Update, e: s.With, span: Span) -> ir.Expr:
        t = base.type
        key_at = u.key
        assert isinstance(key_at, s.Expr)
        if not isinstance(t, types.MapOf | types.Seq):
            if not isinstance(t, types.Unknown):
                self.no_index(t, e.base)
            return self.placeholder(span)
        key = (
            self.expr_as(key_at, t.key, "the index")
            if isinstance(t, types.MapOf)
            else self.expr(key_at)
        )
        value = self.expr_as(
            u.value, t.val if isinstance(t, types.MapOf) else t.elem, "the element"
        )
        return self.apply(
            "with_index", [base, key, value], e, [e.base, key_at, u.value], label="an index"
        )

    # ── binders ──

    def quantified(self, e: s.Quantified) -> ir.Expr:
        return self._nest_quantifiers(e, [(b, n) for b in e.binders for n in b.names], e.body)

    def _nest_quantifiers(
        self, e: s.Quantified, todo: list[tuple[s.Binder, s.Ident]], body: s.Expr
    ) -> ir.Expr:
        if not todo:
            return self.boolean(body, f"the body of `{e.kind}`")
        binder, name = todo[0]
        domain = self.binder_domain(binder)
        with self.bind(name, element(domain.type), "the bound name") as local:
            inner = self._nest_quantifiers(e, todo[1:], body)
        return ir.Quant(types.BOOL, e.kind, local.name, domain, inner, span=e.span)

    def elements(self, e: s.Expr) -> ir.Expr:
        """The elements of a set or sequence, as a set."""
        return self.set_domain(as_set(self.expr(e)), e)

    def binder_domain(self, b: s.Binder) -> ir.Expr:
        if b.domain is not None:
            return self.elements(b.domain)
        assert b.type is not None
        if isinstance(b.type, s.Named) and b.type.name in self.names.quorums:
            return self.symbol(s.Name(b.type.span, b.type.name))
        if isinstance(b.type, s.Named) and (
            b.type.name in self.scope.locals or self._is_variable(s.Name(b.type.span, b.type.name))
        ):
            name = b.type.name
            self.report.error(
                "E204",
                f"`{name}` is a value, not a type",
                b.type.span,
                "a type after `:`",
                f"`… in {name}` ranges over the elements of a set",
            )
            return self.placeholder(b.type.span)
        t = self.types.enumerable(b.type)
        return ir.Apply(types.Set(t), "all", (), t, span=b.type.span)

    def comprehension(self, e: s.Comprehension) -> ir.Expr:
        return self.set_of_all(e.generators, e.body, e.span)

    def selection(self, e: s.Selection) -> ir.Expr:
        return self.sequence_of_all(e.generators, e.body, e.span)

    def listing(self, e: s.Listing) -> ir.Expr:
        self.report.error(
            "E306", "a map has a value forevery key of a type", e.span, "`{k: … for k in T}`"
        )
        return self.placeholder(e.span)


def without_option(t: types.Type) -> types.Type:
    return t.elem if isinstance(t, types.Option) else t


def resolve_overload(op: str, a: types.Type, b: types.Type) -> str:
    """The table operator that `+`, `-`, `|`, `&`, … stands for with these operand types."""
    if op == "+" and (isinstance(a, types.Seq) or isinstance(b, types.Seq)):
        return "concat"
    if op in ("+", "-") and (isinstance(a, types.Set) or isinstance(b, types.Set)):
        return "union" if op == "+" else "diff"
    return "subset" if op == "subset" else ARITHMETIC[op]


RULES: dict[type[s.Expr], Callable[[Infer, Any], ir.Expr]] = {
    s.Name: Infer.name,
    s.Number: Infer.number,
    s.Literal: Infer.literal,
    s.Unary: Infer.unary,
    s.Binary: Infer.binary,
    s.Ternary: Infer.ternary,
    s.Quantified: Infer.quantified,
    s.With: Infer.with_,
    s.Member: Infer.member,
    s.Index: Infer.index,
    s.Slice: Infer.slice,
    s.Prime: Infer.prime,
    s.Keyword: Infer.keyword,
    s.Call: Infer.call,
    s.TupleOf: Infer.tuple_of,
    s.SetOf: Infer.set_of,
    s.ListOf: Infer.list_of,
    s.Comprehension: Infer.comprehension,
    s.Selection: Infer.selection,
    s.Mapping: Infer.mapping,
    s.Listing: Infer.listing,
    s.Sent: Infer.sent,
    s.Enabled: lambda infer, e: infer.enabled(e, e.action),
}
