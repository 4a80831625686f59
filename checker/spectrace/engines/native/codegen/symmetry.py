"""Symmetry in machine code: the functions of a spec from which kernels/canon.py computes canonical
forms.

The elements of all sorts are numbered consecutively.  `permute` renames them.  `key` gives the
exact local state of each element, if no fact mentions two elements; otherwise `refine` is needed
(signatures.py).  All three are derived from the types alone, which suffices because specs cannot
name an identity.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, cached_property
from itertools import accumulate

from spectrace.core.lower.layout import is_mask, is_number, layout
from spectrace.core.typed.types import (
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Sort,
    Tuple,
    Type,
    Union,
    card,
    is_scalar,
    sorts_in,
    values,
)
from spectrace.engines.native.codegen.emit import Num, ones
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.operands import Mem, Val, part_types

MAX_UNROLLED = 8  # elements of a mask, or entries of a map, that are handled without a loop


@cache
def has_identities(t: Type) -> bool:
    """Can a renaming change a value of this type?"""
    return any(card(sort) > 1 for sort in sorts_in(t))


class Identities(ExpressionEmitter):
    """What the functions for symmetry share.  `sizes`: the size of each sort."""

    sizes: dict[str, int]

    @cached_property
    def offsets(self) -> dict[str, int]:
        """The number of each sort's first element."""
        return dict(zip(self.sizes, accumulate(self.sizes.values(), initial=0)))

    def var(self, name: str, ptr: str) -> Val:
        slot = self.state.slots[name]
        return Val(self.state.types[name], mem=Mem(ptr, slot.word, slot.shift))

    def element_of(self, v: Val) -> Num:
        assert isinstance(v.type, Sort)
        return self.fn.bin("add", self.num(v), self.offsets[v.type.name])

    def payload_or_any(self, v: Val) -> Val:
        """The value of an option; for `none`, the value whose bits are all 0."""
        assert isinstance(v.type, Option)
        if not is_number(v.type):
            return self.payload(v)
        return self.decode(
            self.fn.bin("sub", self.num(v), self.fn.zext(self.present(v))), v.type.elem
        )

    def variants(self, v: Val) -> Iterator[tuple[int, Val]]:
        """Generates a branch for each variant of a union: yields its index and its record."""
        assert isinstance(v.type, Union)
        done = self.fn.fresh("done")
        for i, r in enumerate(v.type.variants):
            yes = self.fn.fresh("yes")
            no = self.fn.fresh("no")
            self.fn.branch(self.is_variant(v, r.name), yes, no)
            self.fn.label(yes)
            yield i, self.project(v, r.name)
            self.fn.jump(done)
            self.fn.label(no)
        self.fn.label(done)


class Symmetry(Identities):
    """Generates `permute` and `key`."""

    # permute

    def permute(self) -> None:
        """Writes the renamed state to %out."""
        self.fn.zero("%out", self.state.words)
        for name in self.state.types:
            v = self.var(name, "%src")
            to = self.var(name, "%out")
            assert to.mem
            self.store(to.mem, self.renamed(v))

    def renamed(self, v: Val) -> Val:
        """The value with every identity renamed."""
        t = v.type
        if not has_identities(t):
            return v
        match t:
            case Sort():
                return Val(t, self.fn.load("%perm", self.element_of(v)))
            case Option():
                return self.choose(
                    self.present(v), self.wrap(self.renamed(self.payload_or_any(v)), t), v
                )
            case Record() | Tuple():
                return self._renamed_product(v)
            case Union():
                out = self.temp(t)
                for _, x in self.variants(v):
                    self.write(out, self.inject(t, self.renamed(x)))
                return self.loaded(out)
            case Set(Sort() as sort, _) if is_mask(t) and card(sort) <= MAX_UNROLLED:
                bits = [self.fn.zext(self.mask_bit(v, i)) for i in range(card(sort))]
                return Val(
                    t,
                    self.join(
                        [(bit, self.num(self.renamed(Val(sort, i)))) for i, bit in enumerate(bits)]
                    ),
                )
            case MapOf():
                out = self.temp(t)
                with self.fn.loop(card(t.key)) as (i, _, _):
                    k = self.renamed(self.unrank(i, t.key))
                    self.put(out, self.rank(k), self.renamed(self.element(v, i)))
                return self.loaded(out)
            case Seq():
                out = self.temp(t)
                n = self.length(v)
                with self.fn.loop(n) as (i, _, _):
                    self.put(out, i, self.renamed(self.element(v, i)))
                self.set_length(out, n)
                return self.loaded(out)
        out = self.temp(t)
        with self.each(v) as (x, _):
            self.insert(out, self.renamed(x))
        return self.loaded(out)

    def _renamed_product(self, v: Val) -> Val:
        how = layout(v.type)
        parts = part_types(v.type)
        if how.wide:
            return self.product(
                v.type, tuple(self.renamed(self.part(v, i)) for i in range(len(parts)))
            )
        v, changed = self.force(v), [i for i, part in enumerate(parts) if has_identities(part)]
        kept = self.fn.bin(
            "and",
            self.num(v),
            ~sum(ones(layout(parts[i]).bits) << how.parts[i].shift for i in changed),
        )
        return Val(
            v.type,
            self.join(
                [
                    (kept, 0),
                    *(
                        (self.raw(self.renamed(self.part(v, i))), how.parts[i].shift)
                        for i in changed
                    ),
                ]
            ),
        )

    # key

    def key(self) -> None:
        """The exact local state of every element, packed (only if `unary`)."""
        for s, n in self.sizes.items():
            with self.fn.loop(n) as (i, _, _):
                me = Val(Sort(s, n), i)
                out: Num = 0
                at = 0
                for name, t in self.state.types.items():
                    for bits, raw in self._local(self.var(name, "%src"), t, me):
                        out = self.fn.bin("or", out, self.fn.bin("shl", raw, at))
                        at += bits
                self.fn.store(out, "%keys", self.fn.bin("add", i, self.offsets[s]))

    def _local(self, v: Val, t: Type, me: Val) -> list[tuple[int, Num]]:
        """The part of a variable that concerns one element, as (width in bits, value) pairs."""
        match t:
            case MapOf(k, x) if k == me.type:
                return [(layout(x).bits, self.raw(self.element(v, self.num(me))))]
            case Set(e, _) if e == me.type:
                return [(1, self.fn.zext(self.set_member(me, v)))]
            case Set(Record(_, fs) as r, _) if me.type in [f for _, f in fs]:
                rest = Record("", tuple(f for f in fs if f[1] != me.type))
                return [
                    (1, self.fn.zext(self.set_member(self._record(r, x, rest, me), v)))
                    for x in values(rest)
                ]
        return []

    def _record(self, r: Record, rest: object, shape: Record, me: Val) -> Val:
        others = iter(zip(shape.fields, rest.values, strict=True))  # type: ignore[attr-defined]
        parts = []
        for _, t in r.fields:
            if t == me.type:
                parts.append(me)
            else:
                (_, of), x = next(others)
                parts.append(self.constant(of, x))
        return self.product(r, tuple(parts))


def unary(types: dict[str, Type], sorts: dict[str, int]) -> bool:
    """Can `key` be used?  Each fact in a state (an entry of a map, an element of a set) must
    mention at most one identity, and all facts about one identity must fit in a word.
    """
    widths = dict.fromkeys(sorts, 0)
    for t in types.values():
        found = sorts_in(t)
        if not found:
            continue
        if len(found) > 1:
            return False
        (s,) = found
        bits = _local_bits(t, s)
        if bits is None:
            return False
        widths[s.name] += bits
    return all(w <= 64 for w in widths.values())


def _local_bits(t: Type, s: Sort) -> int | None:
    match t:
        case MapOf(k, x) if k == s and not sorts_in(x) and not layout(x).wide:
            return layout(x).bits
        case Set(e, _) if e == s and is_mask(t):
            return 1
        case Set(Record(_, fs), _) if is_mask(t):
            mine = [f for _, f in fs if f == s]
            rest = [f for _, f in fs if f != s]
            if (
                len(mine) == 1
                and not any(sorts_in(f) for f in rest)
                and all(is_scalar(f) for f in rest)
            ):
                n = 1
                for f in rest:
                    n *= card(f)
                return n if n <= 64 else None
    return None
