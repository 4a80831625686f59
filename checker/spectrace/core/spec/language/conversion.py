"""Converts values between the enums and records of two specs, by the names of members and fields.

A refinement mapping (refinement.py) gives each variable of an abstract spec a value that is
computed in the refining spec. Both specs may declare `Phase`, perhaps with its members in another
order. Unless the declarations are the same (`subtyping.same_declaration`), they are different
types, which no engine mixes.

So the type checker wraps the value in an expression of the IR that converts it. For an enum, that
is a chain of `If`s that maps each member to its namesake. A record is built again field by field,
and a collection element by element.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from spectrace.core.base.source import Span
from spectrace.core.spec.language.wording import describe, fits
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.subtyping import same_declaration, variants
from spectrace.core.spec.typed.types import BOOL, INT, Type


class CannotConvert(Exception):
    """Two declarations of one name differ in more than their order; the text says how."""


class Converter:
    """Builds conversions for the expression at `span`.

    fresh: makes names for binders.
    partial: if the target enum lacks a member, that is an evaluation error, not a type error.
    """

    def __init__(self, fresh: Callable[[str], str], span: Span, partial: bool = False) -> None:
        self.fresh = fresh
        self.span = span
        self.partial = partial

    def convert(self, e: ir.Expr, t: Type) -> ir.Expr:
        """Converts the enums and records of `e` to those of the same names in `t`.

        Any other difference is left to the caller. Raises CannotConvert.
        """
        if isinstance(t, types.Option) and not isinstance(e.type, types.Option):
            t = t.elem
        if not _need_conversion(e.type, t):
            return e
        value = ir.Local(e.type, self.fresh("value"))
        converted = self._convert_parts(value, t)
        if converted is None:
            return e
        return ir.Let(converted.type, value.name, e, converted, span=self.span)

    def _convert_parts(self, x: ir.Local, t: Type) -> ir.Expr | None:
        """Returns the conversion of `x` to t, or None if the types have different shapes."""
        match x.type, t:
            case types.Enum() as own, types.Enum() if own.name == t.name:
                return self._enum(x, own, t)
            case types.Record() as own, types.Record() if own.name == t.name:
                return self._record(x, own, t)
            case types.Record() | types.Union(), types.Record() | types.Union():
                return self._variants(x, t)
            case types.Option(own), _:
                none = ir.Const(types.Option(types.Unknown()), None)
                inner = self.convert(ir.Apply(own, "the", (x,)), t)
                return ir.If(types.Option(inner.type), ir.Apply(BOOL, "eq", (x, none)), none, inner)
            case types.Tuple(owns), types.Tuple(targets) if len(owns) == len(targets):
                parts = (ir.Apply(own, "item", (x,), i) for i, own in enumerate(owns))
                items = tuple(map(self.convert, parts, targets))
                return ir.Apply(types.Tuple(tuple(item.type for item in items)), "tuple", items)
            case types.Set(own), types.Set(target):
                element = ir.Local(own, self.fresh("element"))
                body = self.convert(element, target)
                return ir.SetOf(types.Set(body.type), element.name, x, TRUE, body)
            case types.Seq(own), types.Seq(target):
                at = ir.Local(INT, self.fresh("index"))
                item = self.convert(ir.Apply(own, "index", (x, at)), target)
                one = ir.Apply(types.Seq(item.type), "seq", (item,))
                indices = ir.Apply(types.Set(INT), "indices", (x,))
                return ir.Fold(one.type, "concat", at.name, indices, TRUE, one)
            case types.MapOf() as own, types.MapOf():
                return self._map(x, own, t)
            case types.BagOf(own), types.BagOf(target) if describe(own) == describe(target):
                raise CannotConvert(
                    f"the elements of a bag need the same `{describe(own)}` in both"
                )
        return None

    def _enum(self, x: ir.Local, own: types.Enum, t: types.Enum) -> ir.Expr:
        shared = [member for member in own.members if member in t.members]
        extra = [member for member in own.members if member not in t.members]
        if extra and not (self.partial and shared):
            raise CannotConvert(f"only one `{t.name}` has the member `{extra[0]}`")
        # A member that t lacks is mapped to none, for which `the` is an evaluation error.
        converted: ir.Expr = ir.Const(types.Option(t), None) if extra else ir.Const(t, shared.pop())
        for member in reversed(shared):
            is_member = ir.Apply(BOOL, "eq", (x, ir.Const(own, member)))
            converted = ir.If(converted.type, is_member, ir.Const(t, member), converted)
        return ir.Apply(t, "the", (converted,), span=self.span) if extra else converted

    def _record(self, x: ir.Local, own: types.Record, t: types.Record) -> ir.Expr:
        own_types = dict(own.fields)
        if unmatched := sorted(own_types.keys() ^ dict(t.fields).keys()):
            raise CannotConvert(f"only one `{t.name}` has the field `{unmatched[0]}`")
        fields = []
        for name, target in t.fields:
            value = self.convert(ir.Apply(own_types[name], "field", (x,), name), target)
            if not fits(value.type, target):
                both = f"`{describe(own_types[name])}` and `{describe(target)}`"
                raise CannotConvert(f"the field `{name}` of `{t.name}` has the types {both}")
            fields.append(
                ir.Fit(target, value, f"the field `{name}` of `{t.name}`", span=self.span)
            )
        return ir.Apply(t, "record", tuple(fields), t, span=self.span)

    def _variants(self, x: ir.Local, t: Type) -> ir.Expr | None:
        """Converts a value that is one of several records, by testing which of them it is.

        As within one spec, a record that t lacks is an evaluation error.
        """
        targets = {r.name: r for r in variants(t)}
        shared = [r for r in variants(x.type) if r.name in targets]
        converted: ir.Expr | None = None
        for own in shared:
            record = self.convert(ir.Fit(own, x, describe(t), span=self.span), targets[own.name])
            if converted is None:
                converted = record
            else:
                is_own = ir.Apply(BOOL, "member", (x, ir.Apply(types.Set(own), "all", (), own)))
                converted = ir.If(t, is_own, record, converted)
        return converted

    def _map(self, x: ir.Local, own: types.MapOf, t: types.MapOf) -> ir.Expr | None:
        """Converts the keys and values of a map. Maps are total, so keys must match one to one."""
        # The result is built for each key of t, so that key is converted backwards to look `x` up.
        exact = Converter(self.fresh, self.span)
        # Called only to raise CannotConvert if a key has no counterpart.
        exact.convert(ir.Local(own.key, x.name), t.key)
        key_type = own.key if fits(own.key, t.key) else t.key
        key = ir.Local(key_type, self.fresh("key"))
        own_key = exact.convert(key, own.key)
        if not fits(own_key.type, own.key):
            return None
        body = self.convert(ir.Apply(own.val, "index", (x, own_key)), t.val)
        return ir.Mapping(types.MapOf(key_type, body.type), key.name, body)


def _need_conversion(a: Type, b: Type) -> bool:
    """Do the types contain different declarations of one name?"""
    if fits(a, b):
        return False
    targets = list(_declarations(b))
    pairs = ((x, y) for x in _declarations(a) for y in targets if x.name == y.name)
    return any(not fits(x, y) for x, y in pairs)


def _declarations(t: Type) -> Iterator[types.Enum | types.Record]:
    return (part for part in types.walk_type(t) if isinstance(part, types.Enum | types.Record))


def find_clash(t: Type, declared: dict[str, Type]) -> str | None:
    """The name of a record in `t` that has a different declaration in `declared`."""
    if isinstance(t, types.Record):
        other = declared.get(t.name)
        if (
            isinstance(other, types.Record)
            and other.name == t.name
            and not same_declaration(t, other)
        ):
            return t.name
    return next(filter(None, (find_clash(part, declared) for part in types.children(t))), None)
