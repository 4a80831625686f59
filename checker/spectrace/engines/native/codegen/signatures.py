"""`refine` in machine code: adds to the signature of each element a hash of its role in the state
(see kernels/canon.py).

It reads the cheap variables first, and returns as soon as all signatures differ.  In most states
the variables of the processes suffice, so the messages are not read.  Invariant: renaming the state
and its colours renames the signatures.  Drafts and optimised code compute the same signatures; if
you change them, raise `CANONICAL_VERSION` in jit/compiled.py.
"""

from __future__ import annotations

from itertools import combinations
from math import comb

from spectrace.core.lower.layout import is_mask, layout
from spectrace.core.typed import types
from spectrace.engines.native.codegen.emit import Bit, Num, ones
from spectrace.engines.native.codegen.operands import Val, part_types
from spectrace.engines.native.codegen.symmetry import MAX_UNROLLED, Identities, has_identities

MULTIPLIER = 0xD6E8FEB86659FD93
# most pairs of same-sort elements for which the early return is worth its comparisons
MAX_PAIRS = 32


def _factor(salt: int, place: int) -> int:
    """An odd constant for a position in a type.  `salt`: the constant of the enclosing position."""
    x = (salt + place + 1) * MULTIPLIER & ones(64)
    return (x ^ x >> 32) * MULTIPLIER & ones(64) | 1


class Signatures(Identities):
    """Generates `refine`.  A hash is a sum of parts, each multiplied by a constant for its
    position.  Bits are mixed only where the elements of a collection are summed.
    """

    def refine(self) -> None:
        variables = sorted(
            (name for name, t in self.state.types.items() if has_identities(t)), key=self._width
        )
        early = sum(comb(n, 2) for n in self.sizes.values()) <= MAX_PAIRS
        if early:
            self._sketch(variables)
        for i, name in enumerate(variables):
            if early and (i == 0 or self._width(name) > 2 * MAX_UNROLLED):
                self._return_if_all_differ()
            self.spread(self.var(name, "%src"), _factor(0, i), True, _factor(1, i))

    def _width(self, name: str) -> int:
        return layout(self.state.types[name]).bits

    def _return_if_all_differ(self) -> None:
        fn = self.fn
        differ = True
        for sort, n in self.sizes.items():
            elements = range(self.offsets[sort], self.offsets[sort] + n) if n > 1 else ()
            for a, b in combinations(
                [fn.bin("add", fn.load("%colours", e), fn.load("%sig", e)) for e in elements], 2
            ):
                differ = fn.and1(differ, fn.icmp("ne", a, b))  # type: ignore[assignment]
        fn.branch(differ, done := fn.fresh("done"), more := fn.fresh("more"))
        fn.label(done)
        fn.leave()
        fn.label(more)

    def mixed(self, x: Num) -> Num:
        fn = self.fn
        x = fn.bin("mul", fn.bin("xor", x, fn.bin("lshr", x, 32)), MULTIPLIER)
        return fn.bin("xor", x, fn.bin("lshr", x, 29))

    def _sum(self, salt: int, *parts: Num) -> Num:
        out: Num = 0
        for i, part in enumerate(parts):
            out = self.fn.bin("add", out, self.fn.bin("mul", part, _factor(salt, i)))
        return out

    def _add(self, element: Num, h: Num) -> None:
        self.fn.store(self.fn.bin("add", self.fn.load("%sig", element), h), "%sig", element)

    # the sketch: a cheap first hash for each element, without colours or loops over collections

    def _sketch(self, variables: list[str]) -> None:
        for sort in (types.Sort(name, n) for name, n in self.sizes.items() if n > 1):
            with self.fn.loop(types.card(sort)) as (i, _, _):
                me = Val(sort, i)
                seen = list[Num]()
                for k, v in enumerate(self.var(name, "%src") for name in variables):
                    if isinstance(v.type, types.MapOf) and v.type.key == sort:
                        seen.append(self.sketch_of(self.element(v, i), me, _factor(2, k)))
                    elif sort in types.sorts_in(v.type):
                        seen.append(self.sketch_of(v, me, _factor(2, k)))
                self._add(self.element_of(me), self._sum(3, *seen))

    def sketch_of(self, v: Val, me: Val, salt: int) -> Num:
        """A hash of the cheap features of a value.

        An identity contributes only whether it is `me`.
        """
        t = v.type
        fn = self.fn
        if not has_identities(t) and not layout(t).wide:
            return self.raw(v)
        match t:
            case types.Sort():
                return fn.zext(self.equal(v, me)) if t == me.type else 0
            case types.Option():
                return fn.select(
                    self.present(v),
                    self._sum(salt, 1, self.sketch_of(self.payload(v), me, _factor(salt, 2))),
                    0,
                )
            case types.Record() | types.Tuple():
                n = len(part_types(t))
                return self._sum(
                    salt,
                    *(self.sketch_of(self.part(v, i), me, _factor(salt, n + i)) for i in range(n)),
                )
            case types.Union():
                return self.tag(v)
            case types.MapOf(key, _) if (
                isinstance(key, types.Sort) and types.card(key) <= MAX_UNROLLED
            ):
                out: Num = 0
                for i in range(types.card(key)):
                    entry = self.sketch_of(self.element(v, i), me, _factor(salt, 2))
                    out = fn.bin(
                        "add",
                        out,
                        self.mixed(self._sum(salt, self.sketch_of(Val(key, i), me, 0), entry)),
                    )
                return out
            case types.MapOf(key, _) if not has_identities(key) and types.card(key) <= MAX_UNROLLED:
                n = types.card(key)
                return self._sum(
                    salt,
                    *(self.sketch_of(self.element(v, i), me, _factor(salt, n)) for i in range(n)),
                )
            case types.Set(elem, _) if elem == me.type and is_mask(t):
                return self._sum(salt, self.length(v), fn.zext(self.set_member(me, v)))
            case types.Seq() | types.Set() | types.BagOf():
                return self.length(v)
        return 0

    # the whole role of an element

    def hash(self, v: Val, salt: int) -> Num:
        """A hash of a value, in which identities count by their colours."""
        t = v.type
        fn = self.fn
        if not has_identities(t):
            if not layout(t).wide:
                return self.raw(v)
            words = self.address(v)
            return fn.total(
                "add", layout(t).words, lambda i: self.mixed(self._sum(salt, fn.load(words, i), i))
            )
        match t:
            case types.Sort():
                return fn.load("%colours", self.element_of(v))
            case types.Option():
                return fn.select(
                    self.present(v),
                    self._sum(salt, 1, self.hash(self.payload_or_any(v), _factor(salt, 2))),
                    0,
                )
            case types.Record() | types.Tuple():
                return self._hash_of_product(v, salt)
        cell = fn.alloca()
        fn.store(0, cell)
        match t:
            case types.Union():
                for i, x in self.variants(v):
                    fn.store(self._sum(salt, i + 1, self.hash(x, _factor(salt, 2 + i))), cell)
            case types.MapOf():
                with fn.loop(types.card(t.key)) as (n, _, _):
                    entry = self._hash_of_entry(self.unrank(n, t.key), self.element(v, n), salt)
                    fn.store(fn.bin("add", fn.load(cell), self.mixed(entry)), cell)
            case types.Seq():
                with self.each(v) as (x, _):
                    fn.store(
                        self.mixed(
                            self._sum(salt, 1, fn.load(cell), self.hash(x, _factor(salt, 3)))
                        ),
                        cell,
                    )
            case _:
                with self.each(v) as (x, _):
                    fn.store(
                        fn.bin(
                            "add",
                            fn.load(cell),
                            self.mixed(self._sum(salt, 1, self.hash(x, _factor(salt, 2)))),
                        ),
                        cell,
                    )
        return fn.load(cell)

    def _hash_of_product(self, v: Val, salt: int) -> Num:
        """Within one word, all parts without identities are hashed together."""
        how = layout(v.type)
        parts = part_types(v.type)
        own = [i for i, part in enumerate(parts) if how.wide or has_identities(part)]
        others = sum(
            ones(layout(part).bits) << how.parts[i].shift
            for i, part in enumerate(parts)
            if i not in own
        )
        hashes = [self.hash(self.part(v, i), _factor(salt, len(parts) + 1 + i)) for i in own]
        return self._sum(salt, self.fn.bin("and", self.raw(v), others) if others else 0, *hashes)

    def _hash_of_entry(self, key: Val, value: Val, salt: int) -> Num:
        return self._sum(
            salt, 1, self.hash(key, _factor(salt, 3)), self.hash(value, _factor(salt, 4))
        )

    def spread(self, v: Val, h: Num, present: Bit, salt: int) -> None:
        """Adds a hash of `h` and the element's position in `v` to the signature of every element in
        `v`.  present: false if `v` lies inside a `none`; then nothing is added.
        """
        t = v.type
        fn = self.fn
        if not has_identities(t):
            return
        match t:
            case types.Sort():
                self._add(self.element_of(v), fn.select(present, fn.bin("mul", h, salt), 0))
            case types.Option():
                self.spread(
                    self.payload_or_any(v), h, fn.and1(present, self.present(v)), _factor(salt, 0)
                )
            case types.Record() | types.Tuple():
                for i in range(len(part_types(t))):
                    self.spread(self.part(v, i), h, present, _factor(salt, i))
            case types.Union():
                for i, x in self.variants(v):
                    self.spread(x, h, present, _factor(salt, i))
            case types.MapOf():
                with fn.loop(types.card(t.key)) as (n, _, _):
                    k = self.unrank(n, t.key)
                    x = self.element(v, n)
                    here = self.mixed(fn.bin("add", h, self._hash_of_entry(k, x, salt)))
                    self.spread(k, here, present, _factor(salt, 5))
                    self.spread(x, here, present, _factor(salt, 6))
            case types.Seq():
                with fn.loop(self.length(v)) as (n, _, _):
                    self.spread(
                        self.element(v, n),
                        self.mixed(fn.bin("add", h, n)),
                        present,
                        _factor(salt, 0),
                    )
            case _:
                with self.each(v) as (x, _):
                    x = self.loaded(x)
                    self.spread(
                        x,
                        self.mixed(fn.bin("add", h, self.hash(x, _factor(salt, 0)))),
                        present,
                        _factor(salt, 1),
                    )


__all__ = ["Signatures"]
