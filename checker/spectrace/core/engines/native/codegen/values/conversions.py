"""Emits LLVM code that converts values between types, and that tests whether a value fits a type.

The packed bits of a value depend on its type. The number 3 is stored as 3 in `0..9` but as 1 in
`2..5`, and the layout of a set depends on its capacity. So an assignment to a variable of another
type must repack the value, part by part. The lowered program first tests it with `fits_type`, and
reports an evaluation error if that fails. `convert` can therefore assume that the value fits.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.engines.native.codegen.llvm.emit import Bit, Num, ones
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.compounds import (
    each_variant,
    get_element,
    get_length,
    get_part,
    get_payload,
    get_variant,
    is_some,
    make_product,
    make_some,
    make_variant,
    set_element,
    set_length,
)
from spectrace.core.engines.native.codegen.values.elements import (
    each_element,
    is_mask_set,
    lowest_bits,
)
from spectrace.core.engines.native.codegen.values.numbers import is_in_range
from spectrace.core.engines.native.codegen.values.operands import (
    Val,
    element_type,
    max_length,
    part_types,
    register_bits,
)
from spectrace.core.engines.native.codegen.values.packed import (
    allocate,
    as_number,
    encode,
    load_if_small,
    make_constant,
    make_zero,
    store,
    to_register,
)
from spectrace.core.engines.native.codegen.values.updates import insert_element
from spectrace.core.spec.lower.layout import WORD, is_number, layout
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.subtyping import is_subtype, variants
from spectrace.core.spec.typed.values import Bag


def fits_type(gen: Emitter, value: Val, t: types.Type) -> Bit:
    """Emits the test whether a value fits type t: numbers in range, lengths within capacity."""
    fn = gen.fn
    match value.type, t:
        case types.Int(), types.Int():
            return is_in_range(gen, value, t)
        case types.Option(old), types.Option(new):
            if is_subtype(old, new):
                return True
            is_none = fn.not1(is_some(gen, value))
            return fn.or1(is_none, fits_type(gen, get_payload(gen, value), new))
        case types.Option(), _:
            return fn.and1(is_some(gen, value), fits_type(gen, get_payload(gen, value), t))
        case _, types.Option(new):
            return fits_type(gen, value, new)
        case types.Record(name), types.Union(records):
            if name not in [record.name for record in records]:
                return False
            return fits_type(gen, value, records[t.index(name)])
        case types.Union(), types.Union() | types.Record():
            return _variant_fits(gen, value, t)
        case (types.Record(), types.Record()) | (types.Tuple(), types.Tuple()):
            result: Bit = True
            for i, part_type in enumerate(part_types(t)):
                result = fn.and1(result, fits_type(gen, get_part(gen, value, i), part_type))
            return result
        case types.MapOf(key, old), types.MapOf(_, new):
            if _are_alike_numbers(value.type, t) and not is_subtype(old, new):
                return _are_entries_below(gen, value, types.card(new))
            return is_subtype(old, new) or _entries_fit(gen, value, types.card(key), new)
        case (
            (types.Set(old, _) | types.Seq(old, _) | types.BagOf(old, _)),
            (types.Set(new, capacity) | types.Seq(new, capacity) | types.BagOf(new, capacity)),
        ):
            length_fits = capacity is None or fn.icmp("sle", get_length(gen, value), max_length(t))
            if is_subtype(old, new):
                return length_fits
            return fn.and1(length_fits, _elements_fit(gen, value, new))
    return True


def _each_common_variant(
    gen: Emitter, union: Val, t: types.Type
) -> Iterator[tuple[Val, types.Record]]:
    """Emits a case for each variant that t has too. Yields its record, and its type in t."""
    targets = {record.name: record for record in variants(t)}
    names = [record.name for record in variants(union.type) if record.name in targets]
    for name, record in each_variant(gen, union, names):
        yield record, targets[name]


def _variant_fits(gen: Emitter, union: Val, t: types.Type) -> Bit:
    fn = gen.fn
    fits = fn.variable(0)
    for record, target in _each_common_variant(gen, union, t):
        fn.store(fn.zext(fits_type(gen, record, target)), fits)
    return fn.is_nonzero(fn.load(fits))


def _elements_fit(gen: Emitter, collection: Val, t: types.Type) -> Bit:
    fn = gen.fn
    all_fit = fn.variable(1)
    with each_element(gen, collection) as (element, _):
        fn.store(fn.and_(fn.load(all_fit), fn.zext(fits_type(gen, element, t))), all_fit)
    return fn.is_nonzero(fn.load(all_fit))


def _entries_fit(gen: Emitter, mapping: Val, count: int, t: types.Type) -> Bit:
    fn = gen.fn
    all_fit = fn.variable(1)
    with fn.loop(count) as (i, _, _):
        so_far = fn.load(all_fit)
        fits = fits_type(gen, get_element(gen, mapping, i), t)
        fn.store(fn.and_(so_far, fn.zext(fits)), all_fit)
    return fn.is_nonzero(fn.load(all_fit))


def _are_alike_numbers(a: types.MapOf, b: types.MapOf) -> bool:
    """Are these maps of one word each, whose entries are numbers with the same lower bound?

    A step that the bound cuts converts such maps often, so all entries are handled at once.
    """
    if not (isinstance(a.val, types.Int) and isinstance(b.val, types.Int)):
        return False
    return a.val.lo == b.val.lo and all(0 < layout(t).bits <= WORD for t in (a, b))


def _are_entries_below(gen: Emitter, mapping: Val, limit: int) -> Bit:
    """Adds `2 ** bits - limit` to the bits of each entry, and tests that none has a carry."""
    fn = gen.fn
    array = layout(mapping.type).array
    assert array
    tops = lowest_bits(array) << array.bits - 1
    addend = lowest_bits(array) * ((1 << array.bits) - limit)
    word = encode(gen, mapping)
    lower = fn.add(fn.and_(word, ~tops), addend & ~tops)  # no carry reaches the next entry
    carries = fn.or_(word, lower) if addend & tops else fn.and_(word, lower)
    return fn.is_zero(fn.and_(carries, tops))


def _resize_entries(gen: Emitter, mapping: Val, t: types.MapOf) -> Val:
    old, new = layout(mapping.type).array, layout(t).array
    assert old and new
    word = encode(gen, mapping)
    if old.bits < new.bits:
        word = gen.fn.pdep(word, lowest_bits(new) * ones(old.bits))
    elif old.bits > new.bits:
        word = gen.fn.pext(word, lowest_bits(old) * ones(new.bits))
    return Val(t, word)


def convert(gen: Emitter, value: Val, t: types.Type) -> Val:
    """Emits the conversion of a value to type t, which it must fit."""
    if value.type == t:
        return value
    if isinstance(value.type, types.Unknown):  # this code never runs: the type has no values
        return make_zero(gen, t)
    if isinstance(getattr(value.type, "elem", None), types.Unknown):
        return _convert_empty(gen, value.type, t)
    match value.type, t:
        case types.Int(), types.Int():
            return Val(t, as_number(gen, value, register_bits(t)))
        case (
            (types.Bool(), types.Bool())
            | (types.Enum(), types.Enum())
            | (types.Sort(), types.Sort())
        ):
            return Val(t, to_register(gen, value).register)
        case types.Option(), types.Option():
            return _convert_option(gen, value, t)
        case types.Option(), _:
            return convert(gen, get_payload(gen, value), t)
        case _, types.Option(elem):
            return make_some(gen, t, convert(gen, value, elem))
        case types.Record(name), types.Union(records):
            return make_variant(gen, t, convert(gen, value, records[t.index(name)]))
        case types.Union(), types.Record(name):
            return convert(gen, get_variant(gen, value, name), t)
        case types.Union(), types.Union():
            result = allocate(gen, t)
            for record, target in _each_common_variant(gen, value, t):
                store(gen, result.location, make_variant(gen, t, convert(gen, record, target)))
            return load_if_small(gen, result)
        case (types.Record(), types.Record()) | (types.Tuple(), types.Tuple()):
            parts = enumerate(part_types(t))
            return make_product(
                gen, t, [convert(gen, get_part(gen, value, i), u) for i, u in parts]
            )
        case types.MapOf(key, _), types.MapOf(_, entry):
            if gen.module.use_bmi2 and _are_alike_numbers(value.type, t):
                return _resize_entries(gen, value, t)
            result = allocate(gen, t)
            _convert_elements(gen, value, result, types.card(key), entry)
            return load_if_small(gen, result)
        case types.Seq(), types.Seq(elem, _):
            result = allocate(gen, t)
            length = get_length(gen, value)
            _convert_elements(gen, value, result, length, elem)
            set_length(gen, result, length)
            return load_if_small(gen, result)
        case ((types.Set() | types.BagOf()), (types.Set() | types.BagOf())):
            return _convert_set(gen, value, t)
    raise AssertionError((value.type, t))


def _convert_empty(gen: Emitter, source: types.Type, t: types.Type) -> Val:
    """Converts `none` or an empty collection: the only value of a type with unknown elements."""
    if isinstance(source, types.Option):
        return make_constant(gen, t, None) if isinstance(t, types.Option) else make_zero(gen, t)
    collection_type = t.elem if isinstance(t, types.Option) else t
    if isinstance(collection_type, types.Seq):
        return make_constant(gen, t, ())
    if isinstance(collection_type, types.BagOf):
        return make_constant(gen, t, Bag())
    return make_constant(gen, t, frozenset())


def _convert_elements(gen: Emitter, source: Val, target: Val, count: Num, t: types.Type) -> None:
    with gen.fn.loop(count) as (i, _, _):
        set_element(gen, target, i, convert(gen, get_element(gen, source, i), t))


def _convert_option(gen: Emitter, option: Val, t: types.Option) -> Val:
    fn = gen.fn
    if is_number(t):
        payload = encode(gen, convert(gen, get_payload(gen, option), t.elem))
        return Val(t, fn.select(is_some(gen, option), fn.add(payload, 1), 0))
    result = allocate(gen, t)
    with fn.only_if(is_some(gen, option)):
        payload_value = convert(gen, get_payload(gen, option), t.elem)
        store(gen, result.location, make_some(gen, t, payload_value))
    return load_if_small(gen, result)


def _convert_set(gen: Emitter, collection: Val, t: types.Type) -> Val:
    elem = element_type(t)
    if element_type(collection.type) == elem and is_mask_set(collection.type) and is_mask_set(t):
        # Masks over the same elements have the same bits, whatever their capacities are.
        return Val(t, collection.register, collection.mem)
    result = allocate(gen, t)
    with each_element(gen, collection) as (element, _):
        insert_element(gen, result, convert(gen, element, elem))
    return load_if_small(gen, result)
