"""Compiles `permute` and `key`, from which kernels/search/canon.py computes canonical forms.

A *sort* is a set of interchangeable *identities*, such as servers. For symmetry reduction, the
search renames them in each state so that equivalent states become equal. The identities of all
sorts are numbered consecutively, and `permute` applies a renaming to a packed state.

The other functions help to choose the renaming. A *fact* is an entry of a map or an element of a
set. If no fact in a state mentions two identities, `key` packs the exact local state of each into a
word, and sorting by these keys suffices. That is so for a map from servers to roles, but not for a
map from servers to the server that each voted for. Then `refine` is needed (signatures.py).

All three are derived from the types alone, which suffices because specs cannot name an identity.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from itertools import accumulate
from math import prod

from spectrace.core.engines.native.codegen.canonical.moves import (
    Moves,
    has_identities,
    is_guardable,
    is_movable,
)
from spectrace.core.engines.native.codegen.canonical.slots import (
    can_sort_slots,
    each_used_word,
    sort_slots,
)
from spectrace.core.engines.native.codegen.llvm.emit import Num, ones
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.comparisons import select_value
from spectrace.core.engines.native.codegen.values.compounds import (
    each_variant,
    get_element,
    get_length,
    get_part,
    get_payload_or_zero,
    is_some,
    make_product,
    make_some,
    make_variant,
    set_element,
    set_length,
)
from spectrace.core.engines.native.codegen.values.elements import each_element, is_member
from spectrace.core.engines.native.codegen.values.operands import (
    Mem,
    Val,
    locate_variable,
    part_types,
)
from spectrace.core.engines.native.codegen.values.packed import (
    allocate,
    as_word,
    decode,
    encode,
    get_address,
    load_if_small,
    make_constant,
    store,
    store_temporary,
)
from spectrace.core.engines.native.codegen.values.ranks import from_rank, to_rank
from spectrace.core.engines.native.codegen.values.updates import insert_element
from spectrace.core.spec.lower.layout import WORD, is_mask, layout
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.typed import types


class Identities:
    """The consecutive numbering of the identities of all sorts."""

    def __init__(self, sizes: dict[str, int]) -> None:
        self.sizes = sizes  # by the name of the sort
        self.offsets = dict(zip(sizes, accumulate(sizes.values(), initial=0)))

    def list_numbers(self, sort: str) -> range:
        return range(self.offsets[sort], self.offsets[sort] + self.sizes[sort])

    def get_number(self, gen: Emitter, identity: Val) -> Num:
        assert isinstance(identity.type, types.Sort)
        return gen.fn.add(as_word(gen, identity), self.offsets[identity.type.name])


# permute


def emit_permute(gen: Emitter, state: StateLayout, identities: Identities) -> None:
    """Emits the body of `permute(src, perm, out)`, which writes the renamed state to `out`."""
    gen.fn.zero("%out", state.words)
    # A variable of several words is renamed alone. The others are renamed a word at a time.
    narrow: dict[int, Moves] = {}  # the variables within each word
    for name, t in state.types.items():
        slot = state.slots[name]
        if layout(t).wide:
            target = locate_variable(state, name, "%out")
            _rename_into(gen, identities, locate_variable(state, name, "%src"), target)
        elif layout(t).bits:
            if slot.word not in narrow:
                narrow[slot.word] = Moves(gen.fn, gen.fn.load("%src", slot.word))
            narrow[slot.word].add(t, 1 << slot.shift)
    for word, moves in narrow.items():
        gen.fn.store(_rename_bits(gen, identities, moves), "%out", word)


def _rename_into(gen: Emitter, identities: Identities, value: Val, target: Val) -> None:
    """Writes the renamed value to zeroed memory. An empty channel thus needs no copy."""
    space = Val(value.type, mem=Mem(get_address(gen, target))) if layout(value.type).wide else None
    renamed = _rename(gen, identities, value, space)
    if renamed is not space:
        store(gen, target.location, renamed)


def _rename(gen: Emitter, identities: Identities, value: Val, space: Val | None = None) -> Val:
    """The value with every identity renamed by `%perm`. It may be built in the zeroed `space`."""
    t = value.type
    if not has_identities(t):
        return value
    fn = gen.fn
    rename = partial(_rename, gen, identities)
    match t:
        case types.Sort():
            return Val(t, fn.load("%perm", identities.get_number(gen, value)))
        case types.Option():
            present = is_some(gen, value)
            renamed = make_some(gen, t, rename(get_payload_or_zero(gen, value)))
            return select_value(gen, present, renamed, value)
        case _ if is_movable(t):
            return _rename_by_moves(gen, identities, value)
        case types.Record() | types.Tuple():
            count = len(part_types(t))
            return make_product(gen, t, [rename(get_part(gen, value, i)) for i in range(count)])

    result = space or allocate(gen, t)
    match t:
        case types.Union(records):
            for _, record in each_variant(gen, value, [r.name for r in records]):
                store_temporary(gen, result, make_variant(gen, t, rename(record)))
        case types.MapOf():
            with fn.loop(types.card(t.key)) as (i, _, _):
                position = to_rank(gen, rename(from_rank(gen, i, t.key)))
                target = get_element(gen, result, position)
                _rename_into(gen, identities, get_element(gen, value, i), target)
        case types.Seq():
            _rename_slots(gen, identities, value, result)
        case _ if can_sort_slots(t):
            _rename_slots(gen, identities, value, result)
            sort_slots(gen, result)
        case _:
            with each_element(gen, value) as (element, _):
                insert_element(gen, result, rename(element))
    return load_if_small(gen, result)


def _rename_slots(gen: Emitter, identities: Identities, value: Val, result: Val) -> None:
    """Writes the renamed elements of a sequence, set or bag to `result`, in their old order."""
    array = layout(value.type).array
    assert array
    length = get_length(gen, value)
    if is_guardable(array.elem):
        with each_used_word(gen, value) as (index, word, count):
            moves = Moves(gen.fn, word)
            moves.add_slots(array, count, array.slot.shift)
            gen.fn.store(_rename_bits(gen, identities, moves), get_address(gen, result), index)
    else:
        with gen.fn.loop(length) as (i, _, _):
            set_element(gen, result, i, _rename(gen, identities, get_element(gen, value, i)))
    set_length(gen, result, length)


def _rename_by_moves(gen: Emitter, identities: Identities, value: Val) -> Val:
    shape = layout(value.type)
    raw = (
        gen.fn.load(get_address(gen, value), bits=shape.bits) if shape.wide else encode(gen, value)
    )
    moves = Moves(gen.fn, raw, max(WORD, shape.bits))
    moves.add(value.type)
    renamed = _rename_bits(gen, identities, moves)
    if not shape.wide:
        return Val(value.type, renamed)
    result = allocate(gen, value.type, zero=False)
    gen.fn.store(renamed, result.location.ptr, bits=shape.bits)
    return result


def _rename_bits(gen: Emitter, identities: Identities, moves: Moves) -> Num:
    """Emits the renaming of the values that are packed into one number, as `moves` describes it.

    The parts that cannot be moved as groups of bits are first renamed one by one. Only a set that
    is stored as a bit mask has more than one word here.
    """
    fn = gen.fn
    raw = moves.raw
    fields: list[tuple[Num, Num]] = []
    changed = 0
    for t, shift in moves.rest:
        part = decode(gen, fn.bit_field(raw, shift, layout(t).bits), t)
        fields.append((encode(gen, _rename(gen, identities, part)), shift))
        changed |= ones(layout(t).bits) << shift
    if fields:
        raw = fn.join([(fn.and_(raw, ~changed), 0), *fields])

    def look_up(sort: types.Sort, index: int) -> Num:
        return fn.load("%perm", identities.offsets[sort.name] + index)

    return moves.emit(raw, look_up)


def mask_of_parts(t: types.Type, indices: Iterable[int]) -> int:
    """The bits that these parts take in a narrow record or tuple."""
    field_types = part_types(t)
    return sum(ones(layout(field_types[i]).bits) << layout(t).parts[i].shift for i in indices)


# key


def has_exact_keys(variables: dict[str, types.Type], sorts: dict[str, int]) -> bool:
    """Can `key` be used?

    Each fact in a state (an entry of a map, an element of a set) must mention at most one identity,
    and all facts about one identity must fit in a word.
    """
    key_bits = dict.fromkeys(sorts, 0)
    for t in variables.values():
        mentioned = types.sorts_in(t)
        if not mentioned:
            continue
        if len(mentioned) > 1:
            return False
        (sort,) = mentioned
        bits = _count_key_bits(t, sort)
        if bits is None:
            return False
        key_bits[sort.name] += bits
    return all(bits <= WORD for bits in key_bits.values())


def _count_key_bits(t: types.Type, sort: types.Sort) -> int | None:
    """The bits that a variable adds to the key of an identity; None if it cannot be in a key.

    A map over the sort adds the identity's entry, and a set of identities one bit. A set of records
    with one field of the sort adds a bit for each combination of the other fields. `_extract_facts`
    emits the same three cases.
    """
    match t:
        case types.MapOf(key, entry) if key == sort:
            if not types.sorts_in(entry) and not layout(entry).wide:
                return layout(entry).bits
        case types.Set(elem, _) if elem == sort and is_mask(t):
            return 1
        case types.Set(types.Record(_, fields), _) if is_mask(t):
            others = [field_type for _, field_type in fields if field_type != sort]
            if len(others) != len(fields) - 1:
                return None
            if all(types.is_scalar(other) and not types.sorts_in(other) for other in others):
                combinations = prod(map(types.card, others))
                return combinations if combinations <= WORD else None
    return None


def emit_key(gen: Emitter, state: StateLayout, identities: Identities) -> None:
    """Emits the body of `key(src, keys)`, which packs each identity's local state in a word."""
    fn = gen.fn
    for sort, count in identities.sizes.items():
        with fn.loop(count) as (i, _, _):
            identity = Val(types.Sort(sort, count), i)
            key: Num = 0
            shift = 0
            for name in state.types:
                variable = locate_variable(state, name, "%src")
                for bits, raw in _extract_facts(gen, variable, identity):
                    key = fn.or_(key, fn.shl(raw, shift))
                    shift += bits
            fn.store(key, "%keys", fn.add(i, identities.offsets[sort]))


def _extract_facts(gen: Emitter, variable: Val, identity: Val) -> list[tuple[int, Num]]:
    """The part of a variable that concerns one identity, as (width in bits, value) pairs."""
    sort = identity.type
    match variable.type:
        case types.MapOf(key, entry) if key == sort:
            raw = encode(gen, get_element(gen, variable, as_word(gen, identity)))
            return [(layout(entry).bits, raw)]
        case types.Set(elem, _) if elem == sort:
            return [(1, gen.fn.zext(is_member(gen, identity, variable)))]
        case types.Set(types.Record() as record, _) if sort in part_types(record):
            elements = _each_record_with(gen, record, identity)
            return [(1, gen.fn.zext(is_member(gen, element, variable))) for element in elements]
    return []


def _each_record_with(gen: Emitter, t: types.Record, identity: Val) -> Iterator[Val]:
    """Yields all records that have this identity in the field of its sort."""
    rest = types.Record("", tuple(f for f in t.fields if f[1] != identity.type))
    for combination in types.values(rest):
        others = iter(combination.values)
        fields = []
        for field_type in part_types(t):
            if field_type == identity.type:
                fields.append(identity)
            else:
                fields.append(make_constant(gen, field_type, next(others)))
        yield make_product(gen, t, fields)
