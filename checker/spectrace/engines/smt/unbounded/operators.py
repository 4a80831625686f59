"""Operators over sorts without a size: `_op_…` is the rule of the operator of that name."""

from __future__ import annotations

from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed import ir, types
from spectrace.core.typed.subtyping import join, variants
from spectrace.engines.smt.unbounded import arranging, sequences
from spectrace.engines.smt.unbounded.arithmetic import remainder
from spectrace.engines.smt.unbounded.formula import (
    F,
    any_of,
    both,
    either,
    implies,
    negation,
    unknown,
)
from spectrace.engines.smt.unbounded.shapes import (
    Cut,
    Lit,
    Members,
    NeedsNumbers,
    NotEncodable,
    Opt,
    Parts,
    Pick,
    SymbolicMap,
    SymbolicSequence,
    SymbolicUnion,
    Term,
    Value,
    case_of,
    cases_of,
    lifted,
)
from spectrace.engines.smt.unbounded.theory import Theory


@dataclass(frozen=True)
class UnboundedOperators:
    """Rules of operators, their arguments given as values."""

    w: Theory

    def fit(self, t: types.Type, v: Value) -> Value:
        """The value converted to type t."""
        if isinstance(t, types.Option):
            option = lifted(v)
            return (
                option
                if option.value is None
                else Opt(option.present, self.fit(t.elem, option.value))
            )
        if isinstance(v, Opt):
            v = self.junk(t) if v.value is None else v.value
        if isinstance(v, Lit) and isinstance(t, types.Int):
            return Term(self.w.literal(v.n, self.w.sort(t)))
        if (
            isinstance(v, Term | Cut)
            and isinstance(t, types.Int)
            and t.lo is not None
            and self.w.sort_of(v) != self.w.sort(t)
        ):
            raise NeedsNumbers
        if isinstance(v, Parts | SymbolicUnion) and isinstance(t, types.Record):
            r = case_of(v, t.name).value or self.junk(t)
            return Parts(
                tuple(self.fit(f, x) for (_, f), x in zip(t.fields, r.values, strict=True)), t.name
            )
        if isinstance(v, Parts | SymbolicUnion) and isinstance(t, types.Union):
            kept = {r.name: c for r in t.variants if (c := cases_of(v).get(r.name))}
            return SymbolicUnion(kept) if kept else self.junk(t)
        if isinstance(v, Parts) and isinstance(t, types.Tuple):
            return Parts(
                tuple(
                    x if types.is_scalar(e) else self.fit(e, x)
                    for e, x in zip(t.elems, v.values, strict=True)
                )
            )
        if isinstance(v, SymbolicMap) and isinstance(t, types.MapOf):
            return SymbolicMap(t.key, lambda k: self.fit(t.val, v.at(k)))
        if isinstance(v, Members) and isinstance(t, types.Set):
            return Members(t.elem, lambda x: self.w.contains(v, x))
        if isinstance(v, SymbolicSequence) and isinstance(t, types.Seq):
            return SymbolicSequence(
                t.elem, v.length, v.items and (lambda i: self.fit(t.elem, v.at(i))), v.term
            )
        return v

    def junk(self, t: types.Type) -> Value:
        """An arbitrary value."""
        _, sorts, make = self.w.alternatives(t)[-1]
        return make([unknown(s, "junk") for s in sorts])

    def _item(self, e: ir.Apply, s: SymbolicSequence, i: Value) -> Value:
        return self.junk(e.type) if s.items is None else sequences.at(self.w, s, i)

    def _less(self, e: ir.Apply, a: Value, b: Value) -> F:
        return self.w.less(join(e.args[0].type, e.args[1].type), a, b)

    def _op_not(self, _: ir.Apply, a: F) -> F:
        return negation(a)

    def _op_eq(self, _: ir.Apply, a: Value, b: Value) -> F:
        return self.w.equal(a, b)

    def _op_ne(self, _: ir.Apply, a: Value, b: Value) -> F:
        return negation(self.w.equal(a, b))

    def _op_lt(self, e: ir.Apply, a: Value, b: Value) -> F:
        return self._less(e, a, b)

    def _op_gt(self, e: ir.Apply, a: Value, b: Value) -> F:
        return self._less(e, b, a)

    def _op_le(self, e: ir.Apply, a: Value, b: Value) -> F:
        return negation(self._less(e, b, a))

    def _op_ge(self, e: ir.Apply, a: Value, b: Value) -> F:
        return negation(self._less(e, a, b))

    def _op_min2(self, e: ir.Apply, a: Value, b: Value) -> Value:
        return self.w.merge(self._less(e, a, b), a, b)

    def _op_max2(self, e: ir.Apply, a: Value, b: Value) -> Value:
        return self.w.merge(self._less(e, a, b), b, a)

    def _op_add(self, _: ir.Apply, a: Value, b: Value) -> Value:
        return self.w.plus(a, b, 1)

    def _op_sub(self, _: ir.Apply, a: Value, b: Value) -> Value:
        return self.w.plus(a, b, -1)

    def _op_mod(self, _: ir.Apply, a: Value, b: Value) -> Value:
        return remainder(self.w, a, b)

    def _op_neg(self, _: ir.Apply, a: Value) -> Value:
        return self.w.plus(Lit(0), a, -1)

    def _op_range(self, e: ir.Apply, a: Value, b: Value) -> Value:
        t: Any = getattr(e.type, "elem", types.Unknown())
        return Members(t, lambda x: both(negation(self.w.less(t, x, a)), self.w.less(t, x, b)))

    def _op_span(self, e: ir.Apply, a: Value, b: Value) -> Value:
        t: Any = getattr(e.type, "elem", types.Unknown())
        return Members(
            t, lambda x: both(negation(self.w.less(t, x, a)), negation(self.w.less(t, b, x)))
        )

    def _op_only(self, e: ir.Apply, s: Members) -> Value:
        """The only element of a set, as a pick or cut."""
        if not types.is_scalar(e.type) or isinstance(e.type, types.Bool):
            raise NotEncodable(f"the only element of a set of {types.show(e.type)}")
        sort = self.w.sort(e.type)
        if not isinstance(e.type, types.Int):
            return Pick(sort, lambda x: self.w.contains(s, Term(x)))

        def beyond(than: Any) -> Any:
            return lambda x: self.w.exists(
                e.type, lambda y: both(self.w.contains(s, y), than(y, x))
            )

        return Cut(sort, beyond(self.w.ge), beyond(self.w.gt))

    def _op_set(self, e: ir.Apply, *xs: Value) -> Value:
        return Members(e.type.elem, lambda x: any_of(self.w.equal(x, y) for y in xs))  # type: ignore[attr-defined]

    def _op_union(self, e: ir.Apply, a: Members, b: Members) -> Value:
        return Members(e.type.elem, lambda x: either(self.w.contains(a, x), self.w.contains(b, x)))  # type: ignore[attr-defined]

    def _op_inter(self, e: ir.Apply, a: Members, b: Members) -> Value:
        return Members(e.type.elem, lambda x: both(self.w.contains(a, x), self.w.contains(b, x)))  # type: ignore[attr-defined]

    def _op_diff(self, e: ir.Apply, a: Members, b: Members) -> Value:
        elem = e.type.elem  # type: ignore[attr-defined]
        return Members(elem, lambda x: both(self.w.contains(a, x), negation(self.w.contains(b, x))))

    def _op_subset(self, e: ir.Apply, a: Members, b: Members) -> F:
        return self.w.for_all(a.elem, lambda x: implies(a.has(x), self.w.contains(b, x)))

    def _op_subsets(self, e: ir.Apply, s: Members) -> Value:
        return Members(e.type.elem, lambda x: self._op_subset(e, x, s))  # type: ignore[attr-defined]

    def _op_index(self, e: ir.Apply, m: Value, k: Value) -> Value:
        if isinstance(m, SymbolicSequence):
            return self._item(e, m, k)
        return m.at(self.fit(m.key, k))

    def _op_with_index(self, _: ir.Apply, m: Value, k: Value, v: Value) -> Value:
        if isinstance(m, SymbolicSequence):
            return m if m.items is None else sequences.with_item(self.w, m, k, self.fit(m.elem, v))
        key = self.fit(m.key, k)
        return SymbolicMap(m.key, lambda x: self.w.merge(self.w.equal(x, key), v, m.at(x)))

    def _op_len(self, _: ir.Apply, s: SymbolicSequence) -> Value:
        return s.length

    def _op_last(self, e: ir.Apply, s: SymbolicSequence) -> Value:
        return self._item(e, s, self.w.plus(s.length, Lit(1), -1))

    def _op_seq(self, e: ir.Apply, *xs: Value) -> Value:
        t = e.type.elem  # type: ignore[attr-defined]
        return sequences.literal(self.w, t, tuple(self.fit(t, x) for x in xs))

    def _op_concat(self, e: ir.Apply, a: SymbolicSequence, b: SymbolicSequence) -> Value:
        t = types.Seq(e.type.elem)  # type: ignore[attr-defined]
        return sequences.concat(self.w, t.elem, self.fit(t, a), self.fit(t, b))

    def _op_slice(self, e: ir.Apply, s: SymbolicSequence, a: Value, b: Value) -> Value:
        return sequences.part(self.w, e.type.elem, s, a, b)  # type: ignore[attr-defined]

    def _op_sorted(self, _: ir.Apply, c: SymbolicSequence | Members) -> Value:
        if not self.w.numbers:
            raise NeedsNumbers
        return (
            arranging.sorted_items(self.w, c)
            if isinstance(c, SymbolicSequence)
            else arranging.sorted_numbers(self.w, c)
        )

    def _op_elems(self, e: ir.Apply, s: SymbolicSequence) -> Value:
        return Members(e.type.elem, lambda x: sequences.has(self.w, s, x))  # type: ignore[attr-defined]

    def _op_indices(self, _: ir.Apply, s: SymbolicSequence) -> Value:
        return sequences.indices(self.w, s)

    def _op_record(self, e: ir.Apply, *xs: Value) -> Value:
        return Parts(
            tuple(self.fit(t, x) for (_, t), x in zip(e.attr.fields, xs, strict=True)), e.attr.name
        )

    def _op_field(self, e: ir.Apply, r: Parts) -> Value:
        t = e.args[0].type
        assert isinstance(t, types.Record)
        return r.values[t.index(e.attr)]

    def _op_is(self, e: ir.Apply, r: Parts | SymbolicUnion) -> F:
        return case_of(r, e.attr).present

    def _op_shape_field(self, e: ir.Apply, v: Parts | SymbolicUnion) -> Value:
        merged = None
        for r in variants(e.args[0].type):
            if e.attr in dict(r.fields) and (c := cases_of(v).get(r.name)):
                value = c.value.values[r.index(e.attr)]
                merged = value if merged is None else self.w.merge(c.present, value, merged)
        return self.junk(e.type) if merged is None else merged

    def _op_with_field(self, e: ir.Apply, r: Parts, v: Value) -> Value:
        t = e.args[0].type
        assert isinstance(t, types.Record)
        i = t.index(e.attr)
        return Parts((*r.values[:i], v, *r.values[i + 1 :]), r.name)

    def _op_tuple(self, _: ir.Apply, *xs: Value) -> Value:
        return Parts(xs)

    def _op_item(self, e: ir.Apply, r: Parts) -> Value:
        return r.values[e.attr]

    def _op_with_item(self, e: ir.Apply, r: Parts, v: Value) -> Value:
        return Parts((*r.values[: e.attr], v, *r.values[e.attr + 1 :]))

    def _op_the(self, e: ir.Apply, x: Value) -> Value:
        option = lifted(x)
        return self.junk(e.type) if option.value is None else option.value
