"""Emits LLVM code that builds and takes apart records, tuples, arrays, options and unions.

Values are packed into bits, and `layout(t)` gives the word and the shift of each part
(spec/lower/layout.py). A value of at most 64 bits may be in a register, where a part is a bit
field. A *wide* one is always in memory. Taking a part of a value in memory loads nothing: the
result is a `Val` with the location of the part, which can also be written to.

Maps (in the order of their keys), sequences, bags and sparse sets are all stored as arrays. All but
maps also have a length. Other sets are *masks*, with one bit for each possible element.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence

from spectrace.core.engines.native.codegen.llvm.emit import Bit, FunctionBuilder, Num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.operands import Mem, Val, max_length, part_types
from spectrace.core.engines.native.codegen.values.packed import (
    allocate,
    as_word,
    copy_to_stack,
    decode,
    encode,
    get_address,
    load_bits,
    load_if_small,
    store,
    store_bits,
)
from spectrace.core.spec.lower.layout import Array, is_number, layout, packed_size
from spectrace.core.spec.typed import types


def _get_at(gen: Emitter, whole: Val, word: Num, shift: Num, t: types.Type) -> Val:
    """The part of type t at this offset in a value."""
    if whole.mem is not None:
        return Val(t, mem=_add_offset(gen, whole.mem, word, shift))
    bits, _ = packed_size(t)
    return decode(gen, gen.fn.bit_field(as_word(gen, whole), shift, bits), t)


def _add_offset(gen: Emitter, base: Mem, word: Num, shift: Num) -> Mem:
    return Mem(base.ptr, gen.fn.add(base.word, word), gen.fn.add(base.shift, shift))


def _load_header(gen: Emitter, whole: Val, bits: int) -> Num:
    """The first part of a value: the tag of an option or union, or the length of a collection."""
    slot = layout(whole.type).parts[0]
    if whole.mem is not None:
        return load_bits(gen, _add_offset(gen, whole.mem, slot.word, slot.shift), bits)
    return gen.fn.bit_field(as_word(gen, whole), slot.shift, bits)


def replace_part(gen: Emitter, whole: Val, locate: Callable[[Val], Val], part: Val) -> Val:
    """A copy of a value with one part replaced. `locate` finds that part in the copy."""
    result = copy_to_stack(gen, whole)
    store(gen, locate(result).location, part)
    return load_if_small(gen, result)


# records and tuples


def get_part(gen: Emitter, whole: Val, i: int) -> Val:
    """Field i of a record, or component i of a tuple."""
    slot = layout(whole.type).parts[i]
    return _get_at(gen, whole, slot.word, slot.shift, part_types(whole.type)[i])


def make_product(gen: Emitter, t: types.Type, parts: Sequence[Val]) -> Val:
    """A record or tuple of these parts."""
    shape = layout(t)
    if not shape.wide:
        pairs = zip(parts, shape.parts, strict=True)
        return Val(t, gen.fn.join([(encode(gen, part), slot.shift) for part, slot in pairs]))
    result = allocate(gen, t)
    for i, part in enumerate(parts):
        store(gen, get_part(gen, result, i).location, part)
    return result


# arrays


def get_element(gen: Emitter, collection: Val, i: Num) -> Val:
    array = layout(collection.type).array
    assert array
    word, shift = _compute_offset(gen.fn, array, i)
    return _get_at(gen, collection, word, shift, array.elem)


def _compute_offset(fn: FunctionBuilder, array: Array, i: Num) -> tuple[Num, Num]:
    """The word and the shift of element i."""
    if isinstance(i, int):
        slot = array.at(i)
        return slot.word, slot.shift
    if array.per == 0:  # each element has words of its own
        return fn.add(fn.mul(i, array.words), array.slot.word), 0
    if array.n <= array.per:  # all elements share a word
        return array.slot.word, fn.add(fn.mul(i, array.bits), array.slot.shift)
    word = fn.add(fn.bin("udiv", i, array.per), array.slot.word)
    return word, fn.mul(fn.bin("urem", i, array.per), array.bits)


def set_element(gen: Emitter, collection: Val, i: Num, element: Val) -> None:
    """Writes element i of an array in memory."""
    store(gen, get_element(gen, collection, i).location, element)


def get_length(gen: Emitter, collection: Val) -> Num:
    """The number of elements of a set, bag or sequence."""
    fn = gen.fn
    shape = layout(collection.type)
    if shape.kind != "mask":
        return _load_header(gen, collection, max_length(collection.type).bit_length())
    if not shape.wide:
        return fn.popcount(as_word(gen, collection))
    ptr = get_address(gen, collection)
    return fn.fold_words("add", shape.words, lambda i: fn.popcount(fn.load(ptr, i)))


def set_length(gen: Emitter, collection: Val, length: Num) -> None:
    """Writes the length field of a collection in memory."""
    slot = layout(collection.type).parts[0]
    header = _add_offset(gen, collection.location, slot.word, slot.shift)
    store_bits(gen, header, max_length(collection.type).bit_length(), length)


def make_array(gen: Emitter, t: types.Type, elements: Sequence[Val]) -> Val:
    """A sequence of these elements, or a map with these values in the order of its keys."""
    shape = layout(t)
    assert shape.array
    if not shape.wide:
        fields: list[tuple[Num, Num]] = []
        for i, element in enumerate(elements):
            fields.append((encode(gen, element), shape.array.at(i).shift))
        if isinstance(t, types.Seq):
            fields.append((len(elements), shape.parts[0].shift))
        return Val(t, gen.fn.join(fields))
    result = allocate(gen, t)
    for i, element in enumerate(elements):
        set_element(gen, result, i, element)
    if isinstance(t, types.Seq):
        set_length(gen, result, len(elements))
    return result


# options and unions: a tag and a payload. An option of a small scalar is one number instead, with
# 0 for none.


def _tag_bits(t: types.Type) -> int:
    return (len(t.variants) - 1).bit_length() if isinstance(t, types.Union) else 1


def _make_tagged(gen: Emitter, t: types.Type, tag: int, payload: Val) -> Val:
    shape = layout(t)
    tag_slot, payload_slot = shape.parts
    if not shape.wide:
        fields: list[tuple[Num, Num]] = [
            (tag, tag_slot.shift),
            (encode(gen, payload), payload_slot.shift),
        ]
        return Val(t, gen.fn.join(fields))
    result = allocate(gen, t)
    ptr = result.location.ptr
    store_bits(gen, Mem(ptr, tag_slot.word, tag_slot.shift), _tag_bits(t), tag)
    store(gen, Mem(ptr, payload_slot.word, payload_slot.shift), payload)
    return result


def get_tag(gen: Emitter, tagged: Val) -> Num:
    return _load_header(gen, tagged, _tag_bits(tagged.type))


def make_some(gen: Emitter, t: types.Option, payload: Val) -> Val:
    """The option with this value."""
    if is_number(t):
        return Val(t, gen.fn.add(encode(gen, payload), 1))
    return _make_tagged(gen, t, 1, payload)


def is_some(gen: Emitter, option: Val) -> Bit:
    """Does an option have a value?"""
    assert isinstance(option.type, types.Option)
    tag = as_word(gen, option) if is_number(option.type) else get_tag(gen, option)
    return gen.fn.is_nonzero(tag)


def get_payload(gen: Emitter, option: Val) -> Val:
    """The value of an option that is not none."""
    t = option.type
    assert isinstance(t, types.Option)
    if is_number(t):
        return decode(gen, gen.fn.sub(as_word(gen, option), 1), t.elem)
    slot = layout(t).parts[1]
    return _get_at(gen, option, slot.word, slot.shift, t.elem)


def get_payload_or_zero(gen: Emitter, option: Val) -> Val:
    """The value of an option; for none, the value whose bits are all 0."""
    t = option.type
    assert isinstance(t, types.Option)
    if not is_number(t):
        return get_payload(gen, option)
    return decode(gen, gen.fn.sub(as_word(gen, option), gen.fn.zext(is_some(gen, option))), t.elem)


def make_variant(gen: Emitter, t: types.Union, record: Val) -> Val:
    """A record as a value of a union."""
    assert isinstance(record.type, types.Record)
    return _make_tagged(gen, t, t.index(record.type.name), record)


def is_variant(gen: Emitter, union: Val, name: str) -> Bit:
    assert isinstance(union.type, types.Union)
    return gen.fn.icmp("eq", get_tag(gen, union), union.type.index(name))


def get_variant(gen: Emitter, union: Val, name: str) -> Val:
    """The value of a union as the record with this name."""
    t = union.type
    assert isinstance(t, types.Union)
    slot = layout(t).parts[1]
    return _get_at(gen, union, slot.word, slot.shift, t.variants[t.index(name)])


def each_variant(gen: Emitter, union: Val, names: Iterable[str]) -> Iterator[tuple[str, Val]]:
    """Emits a case distinction, and yields each name with the union's value as that record.

    The code that the caller emits in its loop runs only for that variant.
    """
    fn = gen.fn
    done = fn.fresh("done")
    for name in names:
        with fn.only_if(is_variant(gen, union, name)):
            yield name, get_variant(gen, union, name)
            fn.jump(done)
    fn.label(done)
