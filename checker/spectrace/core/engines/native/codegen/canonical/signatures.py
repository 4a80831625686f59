"""Compiles `refine`, which adds a hash of each identity's role in the state to its signature.

Symmetry reduction renames interchangeable *identities*, such as servers, into a canonical order. To
avoid trying all permutations, kernels/search/canon.py orders them by *colours*: hashes that do not
depend on their names. It improves these by colour refinement, and `refine(src, colours, sig)` is
one round of that. For each place where an identity occurs in the state `src`, it adds a hash to
that identity's *signature* in `sig`. The hash covers the variable, the position in its type (by a
constant, the *salt*), and the enclosing element or entry, in which identities count only by their
colours. So the sender of a message gets another signature than its receiver. A collision costs only
time.

The function begins with a *sketch* of each identity: a cheaper hash, of such things as its own
variables and the sizes of its sets. It then reads the cheap variables first, and returns as soon as
all signatures differ. In most states the variables of the processes suffice, so the messages are
not read.

Invariant: renaming the state and its colours renames the signatures. Optimised and unoptimised code
compute the same signatures. If you change them, increase `CANONICAL_VERSION` in jit/compiled.py.

This code runs at compile time, and `fn` emits the LLVM instructions. A `Val` is a typed value of
the spec, in a register or in memory. A `Num` or `Bit` is an operand: a Python int or bool if it is
known at compile time, or else a string. A value is *wide* if it takes more than one word, and
`encode` gives the packed bits of one that is not. `colours` and `sig` have a word for each
identity, at the index `identities.get_number(…)`.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from itertools import combinations
from math import comb

from spectrace.core.engines.native.codegen.canonical.moves import has_identities
from spectrace.core.engines.native.codegen.canonical.symmetry import Identities, mask_of_parts
from spectrace.core.engines.native.codegen.llvm.emit import Bit, Num, ones
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.comparisons import are_equal
from spectrace.core.engines.native.codegen.values.compounds import (
    each_variant,
    get_element,
    get_length,
    get_part,
    get_payload,
    get_payload_or_zero,
    get_tag,
    is_some,
)
from spectrace.core.engines.native.codegen.values.elements import each_element, is_member
from spectrace.core.engines.native.codegen.values.operands import Val, locate_variable, part_types
from spectrace.core.engines.native.codegen.values.packed import (
    encode,
    get_address,
    load_if_small,
    make_constant,
)
from spectrace.core.engines.native.codegen.values.ranks import from_rank
from spectrace.core.spec.lower.layout import is_mask, layout
from spectrace.core.spec.lower.packing import StateLayout, pack
from spectrace.core.spec.typed import types

MULTIPLIER = 0xD6E8FEB86659FD93
MAX_UNROLLED = 8  # entries of a map that a sketch reads
MAX_TABLED_IDENTITIES = 8  # up to this many, optimised code has tables of sketches for each
MAX_TABLED_BITS = 6  # of a value whose sketches are in a table
MAX_PAIRS = 32  # the most pairs of identities for which the early return is worth its comparisons


def are_few(identities: Identities) -> bool:
    """Is it cheap to compare all pairs of identities within each sort?"""
    return sum(comb(n, 2) for n in identities.sizes.values()) <= MAX_PAIRS


def _is_plain_map(t: types.Type) -> bool:
    """Is this a short map whose entries are narrow, and hold no identities?"""
    if not isinstance(t, types.MapOf) or types.card(t.key) > MAX_UNROLLED:
        return False
    return not has_identities(t.val) and not layout(t.val).wide


def emit_refine(gen: Emitter, state: StateLayout, identities: Identities) -> None:
    """Emits the body of `refine(src, colours, sig)`."""
    if are_few(identities):
        gen.fn.emit_void("call void @sketch(ptr %src, ptr %sig) noinline")
    gen.fn.emit_void("call void @roles(ptr %src, ptr %colours, ptr %sig) noinline")


def emit_roles(gen: Emitter, state: StateLayout, identities: Identities) -> None:
    """Emits the body of `roles(src, colours, sig)`: the part of a round that reads the colours."""
    RoleHasher(gen, identities).add_variables(state)


def emit_sketch(gen: Emitter, state: StateLayout, identities: Identities) -> None:
    """Emits the body of `sketch(src, sig)`, with which a round begins if identities are few."""
    RoleHasher(gen, identities).add_sketches(_order_variables(state))


def _order_variables(state: StateLayout) -> list[Val]:
    """The variables that hold identities, the cheapest first."""
    variables = [locate_variable(state, name, "%src") for name in state.types]
    variables = [variable for variable in variables if has_identities(variable.type)]
    return sorted(variables, key=lambda variable: layout(variable.type).bits)


def _derive_salt(salt: int, position: int) -> int:
    """An odd constant for a position in a type. `salt` is that of the enclosing position."""
    x = ((salt + position + 1) * MULTIPLIER) & ones(64)
    return (((x ^ (x >> 32)) * MULTIPLIER) & ones(64)) | 1


class RoleHasher:
    """Emits the hashes of `refine`.

    A hash is a sum of parts, each multiplied by a constant for its position. Bits are mixed only
    where the elements of a collection are summed. That sum does not depend on their order, which a
    renaming may change.

    The small numbers that go into `_derive_salt` only tell positions apart.
    """

    def __init__(self, gen: Emitter, identities: Identities, sig: str = "%sig") -> None:
        self.sig = sig  # the address of the signatures
        self.gen = gen
        self.fn = gen.fn
        self.identities = identities

    def _mix(self, x: Num) -> Num:
        fn = self.fn
        x = fn.mul(fn.xor(x, fn.lshr(x, 32)), MULTIPLIER)
        return fn.xor(x, fn.lshr(x, 29))

    def _combine(self, salt: int, *hashes: Num) -> Num:
        total: Num = 0
        for i, part in enumerate(hashes):
            total = self.fn.add(total, self.fn.mul(part, _derive_salt(salt, i)))
        return total

    # The sketch: a cheap first hash for each identity, without colours or loops over collections.

    def add_sketches(self, variables: list[Val]) -> None:
        for name, count in self.identities.sizes.items():
            if count <= 1:
                continue
            sort = types.Sort(name, count)
            if self.gen.module.unoptimised or count > MAX_TABLED_IDENTITIES:
                with self.fn.loop(count) as (i, _, _):
                    self._add_sketch(variables, sort, i)
            else:
                for me in range(count):
                    self._add_sketch(variables, sort, me)

    def _add_sketch(self, variables: list[Val], sort: types.Sort, i: Num) -> None:
        """Adds the sketch of identity i of a sort to its signature.

        Of a map over that sort only the identity's own entry counts.
        """
        me = Val(sort, i)
        sketches = []
        for k, variable in enumerate(variables):
            salt = _derive_salt(2, k)
            if isinstance(variable.type, types.MapOf) and variable.type.key == sort:
                sketches.append(self._sketch(get_element(self.gen, variable, i), me, salt))
            elif sort in types.sorts_in(variable.type):
                sketches.append(self._sketch(variable, me, salt))
        index = self.identities.get_number(self.gen, me)
        self.fn.increment(self.sig, index, by=self._combine(3, *sketches))

    def _tabulate(self, value: Val, me: Val, compute: Callable[[Val], Num]) -> Num:
        """Emits `compute(value)`, or for a small value a look-up in a table of all results.

        The table is made by calling `compute` on each constant of the type, where the builder folds
        the arithmetic to an int. That needs `me` to be a constant too. If some result does not
        fold, no table is used.
        """
        gen = self.gen
        t = value.type
        is_known = isinstance(value.register, int) or layout(t).bits == 0
        if is_known or not isinstance(me.register, int) or layout(t).bits > MAX_TABLED_BITS:
            return compute(value)
        results = [0] * (1 << layout(t).bits)
        for other in types.values(t):
            result = compute(make_constant(gen, t, other))
            if not isinstance(result, int):
                return compute(value)
            results[pack(t, other)[0]] = result
        # The value may be the payload of a `none`, and so invalid. The mask keeps it in the table.
        index = self.fn.and_(encode(gen, value), len(results) - 1)
        return self.fn.load(gen.module.add_constant(results), index)

    def _sketch(self, value: Val, me: Val, salt: int) -> Num:
        """Emits a hash of the cheap features of a value, as seen by the identity `me`.

        An identity in the value counts only as `me` or not `me`.
        """
        if not has_identities(value.type) and not layout(value.type).wide:
            return encode(self.gen, value)
        return self._tabulate(value, me, partial(self._compute_sketch, me=me, salt=salt))

    def _compute_sketch(self, value: Val, me: Val, salt: int) -> Num:
        """Emits the sketch of a value by its type, without a table.

        It may ignore anything, but must not depend on the names of identities. So the entries of a
        map over a sort are summed, each marked only by whether its key is `me`.
        """
        gen = self.gen
        fn = self.fn
        t = value.type

        def sketch_part(part: Val, position: int) -> Num:
            return self._sketch(part, me, _derive_salt(salt, position))

        def sketch_entry(is_me: Num, entry: Val) -> Num:
            return self._mix(self._combine(salt, is_me, sketch_part(entry, 2)))

        match t:
            case types.Sort():
                return fn.zext(are_equal(gen, value, me)) if t == me.type else 0
            case types.Option():
                present = is_some(gen, value)
                payload = sketch_part(get_payload(gen, value), 2)
                return fn.select(present, self._combine(salt, 1, payload), 0)
            case types.Record() | types.Tuple():
                n = len(part_types(t))
                fields = [sketch_part(get_part(gen, value, i), n + i) for i in range(n)]
                return self._combine(salt, *fields)
            case types.Union():
                return get_tag(gen, value)
            case types.MapOf(types.Sort() as key, _) if types.card(key) <= MAX_UNROLLED:
                total: Num = 0
                for i in range(types.card(key)):
                    is_me = self._sketch(Val(key, i), me, 0)
                    entry = get_element(gen, value, i)
                    total = fn.add(total, self._tabulate(entry, me, partial(sketch_entry, is_me)))
                return total
            case types.MapOf(key, _) if not has_identities(key) and types.card(key) <= MAX_UNROLLED:
                n = types.card(key)
                entries = [sketch_part(get_element(gen, value, i), n) for i in range(n)]
                return self._combine(salt, *entries)
            case types.Set(elem, _) if elem == me.type and is_mask(t):
                length = get_length(gen, value)
                return self._combine(salt, length, fn.zext(is_member(gen, me, value)))
            case types.Seq() | types.Set() | types.BagOf():
                return get_length(gen, value)
        return 0

    # The full role of an identity.

    def add_variables(self, state: StateLayout) -> None:
        """Adds the roles in one variable after another, until all identities differ."""
        done = self.fn.fresh("done")
        for i, variable in enumerate(_order_variables(state)):
            # The test follows the sketches, and precedes each larger variable.
            is_large = layout(variable.type).bits > 2 * MAX_UNROLLED
            if are_few(self.identities) and (i == 0 or is_large):
                self.fn.jump_if(self._do_all_differ(), done)
            # The context is at first a constant for the variable, which is always present.
            self.add_roles(variable, _derive_salt(0, i), True, _derive_salt(1, i))
        self.fn.label(done)

    def _do_all_differ(self) -> Bit:
        """Does colour + signature differ for all identities of each sort?"""
        fn = self.fn
        all_differ: Bit = True
        for numbers in map(self.identities.list_numbers, self.identities.sizes):
            new_colours = [fn.add(fn.load("%colours", i), fn.load(self.sig, i)) for i in numbers]
            for a, b in combinations(new_colours, 2):
                all_differ = fn.and1(all_differ, fn.icmp("ne", a, b))
        return all_differ

    def add_roles(self, value: Val, context: Num, present: Bit, salt: int) -> None:
        """Adds to the signature of each identity in a value a hash of its position and `context`.

        `context` is a hash of the enclosing elements and entries. `present` is false if the value
        lies inside a `none`; then nothing is added.
        """
        gen = self.gen
        fn = self.fn
        t = value.type
        if not has_identities(t):
            return
        match t:
            case types.Sort():
                index = self.identities.get_number(gen, value)
                fn.increment(self.sig, index, by=fn.select(present, fn.mul(context, salt), 0))
            case types.Option():
                payload = get_payload_or_zero(gen, value)
                present = fn.and1(present, is_some(gen, value))
                self.add_roles(payload, context, present, _derive_salt(salt, 0))
            case types.Record() | types.Tuple():
                for i in range(len(part_types(t))):
                    self.add_roles(get_part(gen, value, i), context, present, _derive_salt(salt, i))
            case types.Union(records):
                for name, record in each_variant(gen, value, [r.name for r in records]):
                    self.add_roles(record, context, present, _derive_salt(salt, t.index(name)))
            case types.MapOf(key, _) if _is_plain_map(t) and not gen.module.unoptimised:
                for i in range(types.card(key)):
                    self._add_entry(value, i, context, present, salt)
            case types.MapOf():
                with fn.loop(types.card(t.key)) as (position, _, _):
                    self._add_entry(value, position, context, present, salt)
            case types.Seq():
                with fn.loop(get_length(gen, value)) as (position, _, _):
                    element = get_element(gen, value, position)
                    inner = self._mix(fn.add(context, position))
                    self.add_roles(element, inner, present, _derive_salt(salt, 0))
            case _:
                with each_element(gen, value) as (element, _):
                    self._add_element(load_if_small(gen, element), context, present, salt)

    def _add_entry(self, value: Val, position: Num, context: Num, present: Bit, salt: int) -> None:
        """Adds the roles in one entry of a map."""
        assert isinstance(value.type, types.MapOf)
        key = from_rank(self.gen, position, value.type.key)
        entry = get_element(self.gen, value, position)
        inner = self._mix(self.fn.add(context, self._hash_entry(key, entry, salt)))
        self.add_roles(key, inner, present, _derive_salt(salt, 5))
        self.add_roles(entry, inner, present, _derive_salt(salt, 6))

    def _add_element(self, element: Val, context: Num, present: Bit, salt: int) -> None:
        """Adds the roles in one element of a set or bag."""
        inner = self._mix(self.fn.add(context, self._hash(element, _derive_salt(salt, 0))))
        self.add_roles(element, inner, present, _derive_salt(salt, 1))

    def _hash(self, value: Val, salt: int) -> Num:
        """A hash of a value, in which identities count by their colours."""
        gen = self.gen
        fn = self.fn
        t = value.type
        if not has_identities(t):
            return self._hash_words(value, salt) if layout(t).wide else encode(gen, value)
        match t:
            case types.Sort():
                return fn.load("%colours", self.identities.get_number(gen, value))
            case types.Option():
                present = is_some(gen, value)
                payload = self._hash(get_payload_or_zero(gen, value), _derive_salt(salt, 2))
                return fn.select(present, self._combine(salt, 1, payload), 0)
            case types.Record() | types.Tuple():
                return self._hash_product(value, salt)

        total = fn.variable(0)
        match t:
            case types.Union(records):
                for name, record in each_variant(gen, value, [r.name for r in records]):
                    tag = t.index(name)
                    payload = self._hash(record, _derive_salt(salt, 2 + tag))
                    fn.store(self._combine(salt, tag + 1, payload), total)
            case types.MapOf():
                with fn.loop(types.card(t.key)) as (i, _, _):
                    key = from_rank(gen, i, t.key)
                    entry = self._hash_entry(key, get_element(gen, value, i), salt)
                    fn.store(fn.add(fn.load(total), self._mix(entry)), total)
            case types.Seq():
                with each_element(gen, value) as (element, _):
                    prefix = fn.load(total)
                    hashed = self._hash(element, _derive_salt(salt, 3))
                    fn.store(self._mix(self._combine(salt, 1, prefix, hashed)), total)
            case _:
                with each_element(gen, value) as (element, _):
                    so_far = fn.load(total)
                    hashed = self._hash(element, _derive_salt(salt, 2))
                    fn.store(fn.add(so_far, self._mix(self._combine(salt, 1, hashed))), total)
        return fn.load(total)

    def _hash_words(self, value: Val, salt: int) -> Num:
        ptr = get_address(self.gen, value)

        def hash_word(i: Num) -> Num:
            return self._mix(self._combine(salt, self.fn.load(ptr, i), i))

        return self.fn.fold_words("add", layout(value.type).words, hash_word)

    def _hash_product(self, value: Val, salt: int) -> Num:
        """Emits the hash of a record or tuple.

        Within one word, all parts without identities are hashed together.
        """
        field_types = part_types(value.type)
        hashes = []
        plain_fields = []
        for i, t in enumerate(field_types):
            if layout(value.type).wide or has_identities(t):
                field_salt = _derive_salt(salt, len(field_types) + 1 + i)
                hashes.append(self._hash(get_part(self.gen, value, i), field_salt))
            else:
                plain_fields.append(i)
        mask = mask_of_parts(value.type, plain_fields)
        plain = self.fn.and_(encode(self.gen, value), mask) if mask else 0
        return self._combine(salt, plain, *hashes)

    def _hash_entry(self, key: Val, entry: Val, salt: int) -> Num:
        key_hash = self._hash(key, _derive_salt(salt, 3))
        return self._combine(salt, 1, key_hash, self._hash(entry, _derive_salt(salt, 4)))
