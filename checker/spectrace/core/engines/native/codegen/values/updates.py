"""Emits LLVM code for insertion, removal and truncation in sets, bags and sequences in memory.

A set is stored either as a *mask* with a bit for each possible element, or, like a bag, as a length
and an array of *slots*. A word holds `array.per` slots of `array.bits` bits. A value is *wide* if
it takes more than one word.

Invariant: the slots of sets and bags stay sorted, and those beyond the length are zero. So equal
sets have equal bits, and the search can compare and hash states as plain words.

Insertion into sorted slots and removal from them are long, so they become helper functions, one for
each type. Where a word has several slots, insertion shifts them together. With three to a word:

    1 3 7 | 8 9 _    insert 5    1 3 5 | 7 8 9    (7 is carried into the next word)
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.engines.native.codegen.llvm.emit import Bit, FunctionBuilder, Num, ones
from spectrace.core.engines.native.codegen.llvm.module import Emitter, ModuleBuilder
from spectrace.core.engines.native.codegen.values.comparisons import are_equal, is_less
from spectrace.core.engines.native.codegen.values.compounds import (
    get_element,
    get_length,
    get_part,
    set_element,
    set_length,
)
from spectrace.core.engines.native.codegen.values.elements import (
    count_occurrences,
    is_mask_set,
    lowest_bits,
)
from spectrace.core.engines.native.codegen.values.operands import Mem, Val, element_type, max_length
from spectrace.core.engines.native.codegen.values.packed import (
    allocate,
    copy_to_stack,
    encode,
    get_address,
    load_bits,
    make_zero,
    store,
    store_bits,
    to_register,
)
from spectrace.core.engines.native.codegen.values.ranks import to_rank
from spectrace.core.spec.lower.layout import WORD, Array, layout
from spectrace.core.spec.typed import types


def insert_element(gen: Emitter, collection: Val, element: Val) -> None:
    """Adds an element to a set or bag."""
    if is_mask_set(collection.type):
        set_bit(gen, collection, to_rank(gen, element))
    else:
        _call_helper(gen, "insert", collection, element)


def remove_element(gen: Emitter, collection: Val, element: Val) -> None:
    """Removes one occurrence of an element from a set or bag."""
    if is_mask_set(collection.type):
        set_bit(gen, collection, to_rank(gen, element), on=False)
    else:
        _call_helper(gen, "remove", collection, element)


def append_element(gen: Emitter, collection: Val, element: Val) -> None:
    """Writes an element after the last one. In a set it must be greater than all others."""
    length = get_length(gen, collection)
    set_element(gen, collection, length, element)
    set_length(gen, collection, gen.fn.add(length, 1))


def set_bit(gen: Emitter, mask: Val, position: Num, on: bool = True) -> None:
    """Sets or clears a bit of a mask."""
    fn = gen.fn
    location = mask.location
    word = location.word
    shift = fn.add(location.shift, position)
    if layout(mask.type).wide:
        word = fn.add(location.word, fn.lshr(position, 6))
        shift = fn.and_(position, 63)
    old = fn.load(location.ptr, word)
    bit = fn.shl(1, shift)
    fn.store(fn.or_(old, bit) if on else fn.and_(old, fn.invert(bit)), location.ptr, word)


def truncate(gen: Emitter, collection: Val, new_length: Num, old_length: Num) -> None:
    """Shortens a collection, and clears the slots that become unused."""
    fn = gen.fn
    done = fn.fresh("done")
    fn.jump_if(fn.icmp("eq", new_length, old_length), done)
    zero = allocate(gen, element_type(collection.type))
    with fn.loop(fn.sub(old_length, new_length)) as (i, _, _):
        set_element(gen, collection, fn.add(i, new_length), zero)
    set_length(gen, collection, new_length)
    fn.label(done)


def _call_helper(gen: Emitter, operation: str, collection: Val, element: Val) -> None:
    """Calls the helper for "insert" or "remove". It takes pointers to whole words."""
    fn = gen.fn
    name = _get_helper(gen.module, operation, collection.type).name
    if not layout(element.type).wide:
        element = copy_to_stack(gen, element)
    element_ptr = get_address(gen, element)
    location = collection.location
    # `FunctionBuilder.alloca` names its results %a…. A narrow temporary has its word to itself,
    # whereas a field of a state must be copied out and back.
    is_temporary = location.ptr.startswith("%a") and location.word == 0 and location.shift == 0
    if layout(collection.type).wide or is_temporary:
        fn.emit_void(f"call void @{name}(ptr {get_address(gen, collection)}, ptr {element_ptr})")
        return
    temporary = copy_to_stack(gen, collection)
    fn.emit_void(f"call void @{name}(ptr {temporary.location.ptr}, ptr {element_ptr})")
    store(gen, location, to_register(gen, temporary))


def _get_helper(module: ModuleBuilder, operation: str, t: types.Type) -> FunctionBuilder:
    if (operation, t) not in module.helpers:
        name = f"{operation}{len(module.helpers)}"
        fn = FunctionBuilder(name, [("ptr", "c"), ("ptr", "x")], "void", "nounwind", "internal")
        module.helpers[operation, t] = fn
        gen = Emitter(fn, module)
        collection = Val(t, mem=Mem("%c"))
        element = Val(element_type(t), mem=Mem("%x"))
        if not layout(element.type).wide:
            element = to_register(gen, element)
        if operation == "insert":
            _insert_sorted(gen, collection, element)
        else:
            _remove_sorted(gen, collection, element)
        fn.ret("void")
    return module.helpers[operation, t]


def _insert_sorted(gen: Emitter, collection: Val, element: Val) -> None:
    """Emits one step of insertion sort. It does nothing if a set has the element or is full."""
    fn = gen.fn
    array = layout(collection.type).array
    if array and array.per > 1 and array.bits:
        _insert_by_words(gen, collection, encode(gen, element), array)
        return
    end = fn.fresh("end")
    if isinstance(collection.type, types.Set):
        fn.jump_if(fn.is_nonzero(count_occurrences(gen, collection, element)), end)
    length = get_length(gen, collection)
    fn.continue_if(fn.icmp("ult", length, max_length(collection.type)), end)
    _insert_in_order(gen, collection, element, lambda other: _sorts_before(gen, element, other))
    fn.label(end)


def insert_by_key(gen: Emitter, pairs: Val, pair: Val) -> None:
    """Inserts a pair into a sequence that is sorted by the first components, and has room."""
    key = get_part(gen, pair, 0)
    _insert_in_order(gen, pairs, pair, lambda other: is_less(gen, key, get_part(gen, other, 0)))


def _insert_in_order(
    gen: Emitter, collection: Val, element: Val, precedes: Callable[[Val], Bit]
) -> None:
    """Moves up the elements that the new one precedes, and puts it into the gap."""
    fn = gen.fn
    head, put = fn.fresh_labels("head", "put")
    length = get_length(gen, collection)
    gap = fn.variable(length)
    fn.label(head)
    i = fn.load(gap)
    fn.continue_if(fn.is_nonzero(i), put)
    previous = get_element(gen, collection, fn.sub(i, 1))
    fn.continue_if(precedes(previous), put)
    set_element(gen, collection, i, previous)
    fn.store(fn.sub(i, 1), gap)
    fn.jump(head)

    fn.label(put)
    set_element(gen, collection, fn.load(gap), element)
    set_length(gen, collection, fn.add(length, 1))


def _sorts_before(gen: Emitter, a: Val, b: Val) -> Bit:
    """Emits `a < b` in the order of slots: by packed words, the last one most significant."""
    fn = gen.fn
    shape = layout(a.type)
    if not shape.wide:
        return fn.icmp("ult", encode(gen, a), encode(gen, b))
    a_ptr = get_address(gen, a)
    b_ptr = get_address(gen, b)
    result: Bit = False
    for i in range(shape.words):
        x = fn.load(a_ptr, i)
        y = fn.load(b_ptr, i)
        result = fn.or1(fn.icmp("ult", x, y), fn.and1(fn.icmp("eq", x, y), result))
    return result


def _insert_by_words(gen: Emitter, collection: Val, element: Num, array: Array) -> None:
    """Sorted insertion where a word has several slots, which are all compared at once (SWAR)."""
    fn = gen.fn
    bits = array.bits
    per_word = array.per
    length = get_length(gen, collection)
    # A narrow collection shares its word with its length.
    used_bits = WORD if layout(collection.type).wide else per_word * bits
    head, insert, carry, finish, end = fn.fresh_labels("head", "insert", "carry", "finish", "end")
    index = fn.variable(0)  # of the current word
    remaining = fn.variable(length)  # the slots in use from that word on
    carried = fn.alloca()  # the slot that was pushed out of the previous word

    def locate_word() -> Mem:
        return Mem(collection.location.ptr, fn.load(index), array.slot.shift)

    def read_word() -> Num:
        return load_bits(gen, locate_word(), used_bits)

    def write_word(word: Num) -> None:
        store_bits(gen, locate_word(), used_bits, fn.and_(word, ones(per_word * bits)))

    def get_last_slot(word: Num) -> Num:
        return fn.bit_field(word, (per_word - 1) * bits, bits)

    def is_word_full() -> Bit:
        return array.n > per_word and fn.icmp("sle", per_word, fn.load(remaining))

    def advance() -> None:
        fn.increment(index)
        fn.store(fn.sub(fn.load(remaining), per_word), remaining)

    fn.continue_if(fn.icmp("ult", length, array.n), end)
    set_length(gen, collection, 0)  # the length may share the last word with slots

    # Skip the full words whose slots are all less than the element.
    fn.label(head)
    fn.continue_if(is_word_full(), insert)
    fn.continue_if(fn.icmp("ult", get_last_slot(read_word()), element), insert)
    advance()
    fn.jump(head)

    # Find the slot in this word, and move the later ones up.
    fn.label(insert)
    word = read_word()
    has_free_slot = fn.icmp("slt", fn.load(remaining), per_word)
    last_candidate = fn.select(has_free_slot, fn.load(remaining), per_word - 1)
    shift = _find_first_not_less(fn, word, element, last_candidate, array)
    matches = fn.icmp("eq", fn.bit_field(word, shift, bits), element)
    is_duplicate: Bit = False
    if isinstance(collection.type, types.Set):
        is_duplicate = fn.and1(matches, fn.icmp("slt", shift, fn.mul(fn.load(remaining), bits)))
    fn.jump_if(is_duplicate, finish)
    # The slots below `shift` stay, the element goes there, and the rest move up by one slot.
    lower = fn.and_(word, fn.sub(fn.shl(1, shift), 1))
    write_word(fn.join([(lower, 0), (element, shift), (fn.xor(word, lower), bits)]))
    fn.store(get_last_slot(word), carried)

    # Carry the last slot of each full word into the next word.
    fn.label(carry)
    fn.continue_if(is_word_full(), finish)
    advance()
    word = read_word()
    write_word(fn.join([(fn.load(carried), 0), (word, bits)]))
    fn.store(get_last_slot(word), carried)
    fn.jump(carry)

    fn.label(finish)
    set_length(gen, collection, fn.add(length, fn.zext(fn.not1(is_duplicate))))
    fn.label(end)


def _find_first_not_less(
    fn: FunctionBuilder, word: Num, element: Num, last: Num, array: Array
) -> Num:
    """Emits the shift of the first slot that is not less than the element, up to slot `last`.

    All slots are compared by one subtraction, from a word with the element in every slot. The
    answer for each ends up in its top bit.
    """
    top = array.bits - 1
    top_bits = lowest_bits(array) << top
    repeated = fn.mul(element, lowest_bits(array))
    # Compares the slots without their top bits, so that none borrows from the next.
    low_not_less = fn.sub(fn.or_(word, top_bits), fn.and_(repeated, ~top_bits))
    differs = fn.xor(word, repeated)
    # Where the top bits differ, the slot's own decides; elsewhere the lower bits do.
    not_less = fn.or_(fn.and_(differs, word), fn.and_(fn.invert(differs), low_not_less))
    # Slot `last` always counts as not less, so that the search ends there at the latest.
    sentinel = fn.shl(1 << top, fn.mul(last, array.bits))
    return fn.sub(fn.trailing_zeros(fn.or_(fn.and_(not_less, top_bits), sentinel)), top)


def _remove_sorted(gen: Emitter, collection: Val, element: Val) -> None:
    """Removes one occurrence and closes the gap."""
    fn = gen.fn
    length = get_length(gen, collection)
    position = fn.variable(0)
    head, close, done, end = fn.fresh_labels("head", "close", "done", "end")
    fn.label(head)
    i = fn.load(position)
    fn.continue_if(fn.icmp("slt", i, length), end)
    fn.jump_if(are_equal(gen, get_element(gen, collection, i), element), close)
    fn.store(fn.add(i, 1), position)
    fn.jump(head)

    fn.label(close)
    gap = fn.load(position)
    following = fn.add(gap, 1)
    fn.continue_if(fn.icmp("slt", following, length), done)
    set_element(gen, collection, gap, get_element(gen, collection, following))
    fn.store(following, position)
    fn.jump(close)

    fn.label(done)
    set_element(gen, collection, gap, make_zero(gen, element_type(collection.type)))
    set_length(gen, collection, fn.sub(length, 1))
    fn.label(end)
