"""Conversions of values between types: does a value fit, and what is its representation in the
other type?
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.lower.layout import is_mask, is_number
from spectrace.core.typed import types
from spectrace.core.typed.subtyping import is_subtype, variants
from spectrace.core.typed.values import Bag, Value
from spectrace.engines.native.codegen.emit import Bit
from spectrace.engines.native.codegen.numbers import width
from spectrace.engines.native.codegen.operands import Val, part_types
from spectrace.engines.native.codegen.slots import Slots


class Conversions(Slots):
    """Generates code for conversions."""

    def fits(self, v: Val, t: types.Type) -> Bit:
        """Is it a value of type t?"""
        fn = self.fn
        match v.type, t:
            case types.Int(), types.Int():
                return self.within_bounds(v, t)
            case types.Option(a), types.Option(b):
                if is_subtype(a, b):
                    return True
                return fn.or1(fn.not1(self.present(v)), self.fits(self.payload(v), b))
            case types.Option(), _:
                return fn.and1(self.present(v), self.fits(self.payload(v), t))
            case _, types.Option(b):
                return self.fits(v, b)
            case types.Record(n), types.Union(vs):
                return self.fits(v, vs[t.index(n)]) if n in [r.name for r in vs] else False
            case types.Union(), types.Union() | types.Record():
                return self._variant_fits(v, t)
            case (types.Record(), types.Record()) | (types.Tuple(), types.Tuple()):
                out: Bit = True
                for i, p in enumerate(part_types(t)):
                    out = fn.and1(out, self.fits(self.part(v, i), p))
                return out
            case types.MapOf(k, a), types.MapOf(_, b):
                return True if is_subtype(a, b) else self._all_fit_map(v, types.card(k), b)
            case (
                (types.Set(a, _) | types.Seq(a, _) | types.BagOf(a, _)),
                (types.Set(b, cap) | types.Seq(b, cap) | types.BagOf(b, cap)),
            ):
                short: Bit = True if cap is None else fn.icmp("sle", self.length(v), cap)  # type: ignore[arg-type]
                return short if is_subtype(a, b) else fn.and1(short, self._all_fit(v, b))
        return True

    def _variant_fits(self, v: Val, t: types.Type) -> Bit:
        into = {r.name: r for r in variants(t)}
        flag = self.fn.alloca()
        self.fn.store(0, flag)
        for r in self._each_variant(v, [r.name for r in variants(v.type) if r.name in into]):
            self.fn.store(self.fn.zext(self.fits(r, into[r.type.name])), flag)  # type: ignore[attr-defined]
        return self.fn.icmp("ne", self.fn.load(flag), 0)

    def _each_variant(self, v: Val, names: list[str]) -> Iterator[Val]:
        """Yields the union's value as the record of each name.  The code that the caller then emits
        runs only for that variant.
        """
        done = self.fn.fresh("done")
        for name in names:
            here = self.fn.fresh("here")
            other = self.fn.fresh("other")
            self.fn.branch(self.is_variant(v, name), here, other)
            self.fn.label(here)
            yield self.project(v, name)
            self.fn.jump(done)
            self.fn.label(other)
        self.fn.jump(done)
        self.fn.label(done)

    def _all_fit(self, v: Val, t: types.Type) -> Bit:
        flag = self.fn.alloca()
        self.fn.store(1, flag)
        with self.each(v) as (x, _):
            self.fn.store(
                self.fn.bin("and", self.fn.load(flag), self.fn.zext(self.fits(x, t))), flag
            )
        return self.fn.icmp("ne", self.fn.load(flag), 0)

    def _all_fit_map(self, v: Val, n: int, t: types.Type) -> Bit:
        flag = self.fn.alloca()
        self.fn.store(1, flag)
        with self.fn.loop(n) as (i, _, _):
            self.fn.store(
                self.fn.bin(
                    "and", self.fn.load(flag), self.fn.zext(self.fits(self.element(v, i), t))
                ),
                flag,
            )
        return self.fn.icmp("ne", self.fn.load(flag), 0)

    def convert(self, v: Val, t: types.Type) -> Val:
        """The value, which must fit, as one of type t."""
        if v.type == t:
            return v
        if isinstance(v.type, types.Unknown):  # this code never runs: the type has no values
            return self.zero(t)
        if isinstance(getattr(v.type, "elem", None), types.Unknown):
            return (
                self.constant(t, None if isinstance(v.type, types.Option) else _empty(t))
                if _may_be_empty(v.type, t)
                else self.zero(t)
            )
        match v.type, t:
            case types.Int(), types.Int():
                return Val(t, self.number(v, width(t)))
            case (
                (types.Bool(), types.Bool())
                | (types.Enum(), types.Enum())
                | (types.Sort(), types.Sort())
            ):
                return Val(t, self.force(v).x)
            case types.Option(), types.Option():
                return self._convert_option(v, t)
            case types.Option(), _:
                return self.convert(self.payload(v), t)
            case _, types.Option(b):
                return self.wrap(self.convert(v, b), t)
            case types.Record(name), types.Union(vs):
                return self.inject(t, self.convert(v, vs[t.index(name)]))
            case types.Union(), types.Record(name):
                return self.convert(self.project(v, name), t)
            case types.Union(vs), types.Union(ws):
                out = self.temp(t)
                assert out.mem
                for r in self._each_variant(
                    v, [r.name for r in vs if r.name in {w.name for w in ws}]
                ):
                    self.store(out.mem, self.inject(t, self.convert(r, ws[t.index(r.type.name)])))  # type: ignore[attr-defined]
                return self.loaded(out)
            case (types.Record(), types.Record()) | (types.Tuple(), types.Tuple()):
                parts = [self.convert(self.part(v, i), p) for i, p in enumerate(part_types(t))]
                return self.product(t, tuple(parts))
            case types.MapOf(k, _), types.MapOf(_, b):
                out = self.temp(t)
                with self.fn.loop(types.card(k)) as (i, _, _):
                    self.put(out, i, self.convert(self.element(v, i), b))
                return self.loaded(out)
            case types.Seq(), types.Seq(b, _):
                out = self.temp(t)
                n = self.length(v)
                with self.fn.loop(n) as (i, _, _):
                    self.put(out, i, self.convert(self.element(v, i), b))
                self.set_length(out, n)
                return self.loaded(out)
            case ((types.Set() | types.BagOf()), (types.Set(b, _) | types.BagOf(b, _))):
                return self._convert_set(v, t, b)
        raise AssertionError((v.type, t))

    def _convert_option(self, v: Val, t: types.Option) -> Val:
        if is_number(t):
            inner = self.raw(self.convert(self.payload(v), t.elem))
            return Val(t, self.fn.select(self.present(v), self.fn.bin("add", inner, 1), 0))
        out = self.temp(t)
        some = self.fn.fresh("some")
        done = self.fn.fresh("done")
        self.fn.branch(self.present(v), some, done)
        self.fn.label(some)
        assert out.mem
        self.store(out.mem, self.wrap(self.convert(self.payload(v), t.elem), t))
        self.fn.label(done)
        return self.loaded(out)

    def _convert_set(self, v: Val, t: types.Type, elem: types.Type) -> Val:
        if (
            isinstance(v.type, types.Set)
            and isinstance(t, types.Set)
            and v.type.elem == t.elem
            and is_mask(v.type)
            and is_mask(t)
        ):
            return Val(t, v.x, v.mem)
        out = self.temp(t)
        with self.each(v) as (x, _):
            self.insert(out, self.convert(x, elem))
        return self.loaded(out)


def _may_be_empty(v: types.Type, t: types.Type) -> bool:
    return isinstance(t, types.Option) or not isinstance(v, types.Option)


def _empty(t: types.Type) -> Value:
    """[], {}, or the empty bag."""
    t = t.elem if isinstance(t, types.Option) else t
    return () if isinstance(t, types.Seq) else Bag() if isinstance(t, types.BagOf) else frozenset()


__all__ = ["Conversions"]
