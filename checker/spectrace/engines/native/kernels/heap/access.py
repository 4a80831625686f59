"""The operators on ids that are short enough to be inlined into optimised code.

Each takes the address of a context first. An operand of the wrong kind raises a doubt: the result
is then meaningless but harmless, so the caller need not branch. A test returns 0 or 1.
"""

import numpy as np
from numba import njit

from ..instructions import call_at, get32, load, lowest_bit, put32, store
from ..kernel_code import kernel
from ..table import INLINED
from . import heap_fields as h
from .intrinsics import SCAN_IDS, match_id
from .store import MAX_SCANNED, first_difference, quick_entry, read_cache
from .values import (
    address_of,
    are_comparable,
    class_of,
    content_of,
    domain_of,
    element_class,
    from_number,
    hash_four_words,
    hash_words,
    is_function,
    is_sequence,
    is_set,
    is_string,
    items_of,
    length_of,
    memo_entry,
    operate,
    push_id,
    raise_doubt,
    scan,
    to_number,
    unit_record,
    upper_id,
)

NULLARY = "int64(int64)"
UNARY = "int64(int64, int64)"
BINARY = "int64(int64, int64, int64)"


# tests


@kernel(UNARY)
def truth(c, value):
    if value | 1 << h.RANK_SHIFT != h.TRUE:
        return raise_doubt(c)
    return value >> h.RANK_SHIFT


@kernel(BINARY)
def equal(c, left, right):
    if left == right:
        return 1
    if (left | right) & 3 == 0:  # sets or functions, whose parts may be incomparable
        return call_at(load(c, h.CHECK_PAIR), c, left, right)
    return 0 if are_comparable(class_of(left), class_of(right)) else raise_doubt(c)


@kernel(BINARY)
def equal_empty(c, value, empty):
    """`equal` with the empty set or sequence, which has no parts to compare."""
    if (value ^ empty) & 7 and value & h.CLASS_MASK != h.MODEL_VALUE:
        return raise_doubt(c)
    return np.int64(value == empty)


@kernel(BINARY)
def equal_atom(c, value, atom):
    """`equal` with an atom that is known when the code is compiled."""
    if (
        atom & h.CLASS_MASK != h.MODEL_VALUE
        and (value ^ atom) & h.CLASS_MASK
        and value & h.CLASS_MASK != h.MODEL_VALUE
    ):
        return raise_doubt(c)
    return np.int64(value == atom)


@kernel(BINARY)
def has_class(c, value, wanted):
    if class_of(value) == wanted:
        return 1
    return 0 if value & h.CLASS_MASK == h.MODEL_VALUE else raise_doubt(c)


@kernel(UNARY)
def is_any_sequence(c, value):
    if is_sequence(c, value):
        return 1
    return 0 if value & h.CLASS_MASK == h.MODEL_VALUE else raise_doubt(c)


@kernel(BINARY)
def has_domain(c, value, keys):
    """Is the value a function with this domain?"""
    if not is_set(keys):
        return raise_doubt(c)
    if not is_function(value):
        return 0 if value & h.CLASS_MASK == h.MODEL_VALUE else raise_doubt(c)
    own = domain_of(c, value)
    if own == keys:
        return 1
    return call_at(load(c, h.CHECK_PAIR), c, own, keys)


@kernel(BINARY)
def count_common_fields(c, value, fields):
    """How many of the first fields a record has too; 0 if it has another size."""
    if not is_function(value):
        return 0 if value & h.CLASS_MASK == h.MODEL_VALUE else raise_doubt(c)
    own = domain_of(c, value)
    n = length_of(c, own)
    if own == fields:
        return n
    if n and element_class(c, own) != h.STRING:
        return raise_doubt(c)
    if n != length_of(c, fields):
        return 0
    return first_difference(items_of(c, own), items_of(c, fields), n)


# numbers


@kernel("int64(int64, int64, int64, int64)")
def calculate(context, operation, left, right):
    """The arithmetic of specs. `add`, `subtract` and `multiply` count, and doubt a big number."""
    result = operate(operation & ~h.INTERMEDIATE, to_number(left), to_number(right))
    if left & right & 1 and h.MIN_NUMBER <= result <= h.MAX_NUMBER:
        return from_number(result)
    return call_at(load(context, h.CALCULATE), context, operation, left, right)


@njit(**INLINED)
def compare_numbers(context, left, right):
    return call_at(load(context, h.CALCULATE), context, h.COMPARE, left, right)


@njit(**INLINED)
def checked_number(c, operands, number):
    """The id of a result. `operands` is the bitwise and of the ids that it was computed from."""
    if operands & 1 == 0 or number < h.MIN_NUMBER or number > h.MAX_NUMBER:
        return raise_doubt(c)
    return from_number(number)


@kernel(BINARY)
def add(c, left, right):
    return checked_number(c, left & right, to_number(left) + to_number(right))


@kernel(BINARY)
def subtract(c, left, right):
    return checked_number(c, left & right, to_number(left) - to_number(right))


@kernel(BINARY)
def multiply(c, left, right):
    return checked_number(c, left & right, to_number(left) * to_number(right))


@kernel(BINARY)
def less(c, left, right):
    if left & right & 1 == 0:
        return np.int64(compare_numbers(c, left, right) < 0)
    return np.int64(np.int32(left) < np.int32(right))


@kernel(BINARY)
def at_most(c, left, right):
    if left & right & 1 == 0:
        return np.int64(compare_numbers(c, left, right) <= 0)
    return np.int64(np.int32(left) <= np.int32(right))


@kernel("int64(int64, int64, int64, int64)")
def is_between(c, value, low, high):
    if value & low & high & 1:
        return np.int64(np.int32(low) <= np.int32(value) <= np.int32(high))
    if value & h.CLASS_MASK == h.MODEL_VALUE:
        compare_numbers(c, low, high)  # they must be numbers
        return 0
    return np.int64(max(compare_numbers(c, low, value), compare_numbers(c, value, high)) <= 0)


@kernel(UNARY)
def is_natural(context, value):
    if value & 1:
        return np.int64(np.int32(value) >= 0)
    if value & h.CLASS_MASK == h.MODEL_VALUE:
        return 0
    return np.int64(compare_numbers(context, value, from_number(0)) >= 0)


# sets and functions


@njit(**INLINED)
def find_element(c, elements, value):
    """The position of a value in a set; negative if it is absent."""
    n = length_of(c, elements)
    if n > SCAN_IDS:
        return call_at(load(c, h.SEARCH), c, elements, value)
    position = lowest_bit(match_id(items_of(c, elements), value) | 1 << SCAN_IDS)
    return position if position < n else np.int64(-1)


@njit(**INLINED)
def find_key(c, function, key):
    """The position of a key in the domain of a function; negative if it is absent."""
    header = get32(address_of(c, function), 0)
    if key & 1 and header & h.SEQUENCE:
        position = key >> 1
        return position - 1 if position <= header >> h.LENGTH_SHIFT else np.int64(-1)
    return find_element(c, domain_of(c, function), key)


@njit(**INLINED)
def check_absent_value(c, elements, value):
    """Raises a doubt if a value that a set does not have cannot be compared with its elements."""
    if value & 3 == 0 and length_of(c, elements):
        if read_cache(quick_entry(c, elements, value, h.ABSENT), elements, value, h.ABSENT):
            return 0
        return call_at(load(c, h.CHECK_ABSENT), c, elements, value)
    return 0 if are_comparable(element_class(c, elements), class_of(value)) else raise_doubt(c)


@kernel("int64(int64, int64, int64, int64)")
def look_up(c, function, key, is_strict):
    """`function[key]`. If there is none, 0, and a doubt if it `is_strict`."""
    if is_function(function):
        keys = domain_of(c, function)
        n = length_of(c, keys)
        position = (
            scan(items_of(c, keys), n, key) if n <= MAX_SCANNED else find_key(c, function, key)
        )
        if 0 <= position < n:
            return get32(items_of(c, function), position)
    return raise_doubt(c) if is_strict else 0


@njit(**INLINED)
def look_up_quickly(c, function, key, is_strict):
    """`look_up` with only the usual cases in line: LLVM's time grows with the branches."""
    if is_function(function):
        if key & 1 and is_sequence(c, function):
            position = (key >> 1) - 1
        else:
            matches = match_id(items_of(c, domain_of(c, function)), key)
            position = lowest_bit(matches) if matches else -1
        if np.uint64(position) < np.uint64(length_of(c, function)):
            return get32(items_of(c, function), position)
    return call_at(load(c, h.LOOK_UP), c, function, key, is_strict)


@kernel(BINARY)
def peek(c, function, key):
    """`function[key]`, or 0 if there is none. For the keys of memos."""
    return look_up_quickly(c, function, key, 0)


@kernel(UNARY)
def peek_domain(c, function):
    return domain_of(c, function) if is_function(function) else 0


@kernel(BINARY)
def apply(c, function, key):
    return look_up_quickly(c, function, key, 1)


@kernel(BINARY)
def locate(c, function, key):
    """The position of a key, for EXCEPT; negative if it is outside the domain."""
    if not is_function(function) or (key & 1 == 0 and is_sequence(c, function)):
        return raise_doubt(c) - 1
    position = find_key(c, function, key)
    if position < 0:
        keys = domain_of(c, function)
        if element_class(c, keys) == h.STRING and class_of(key) != h.STRING:
            raise_doubt(c)
        check_absent_value(c, keys, key)
    return position


@kernel(BINARY)
def count_copies(c, bag, value):
    """The id that a bag has for a value; that of 0 if it has none."""
    if not is_function(bag):
        return raise_doubt(c)
    position = find_key(c, bag, value)
    if position >= 0:
        return get32(items_of(c, bag), position)
    check_absent_value(c, domain_of(c, bag), value)
    return from_number(0)


@kernel(BINARY)
def extreme(c, numbers, is_greatest):
    """The least or the greatest element of a set of numbers."""
    if not is_set(numbers) or element_class(c, numbers) != h.NUMBER:
        return raise_doubt(c)
    least = get32(items_of(c, numbers), 0)
    if class_of(least) == h.MODEL_VALUE:
        return raise_doubt(c)
    return get32(items_of(c, numbers), length_of(c, numbers) - 1) if is_greatest else least


@kernel(BINARY)
def contains(c, elements, value):
    if not is_set(elements):
        return raise_doubt(c)
    if find_element(c, elements, value) >= 0:
        return 1
    return check_absent_value(c, elements, value)


@kernel(UNARY)
def domain(c, function):
    return domain_of(c, function) if is_function(function) else raise_doubt(c)


@kernel(UNARY)
def count_elements(c, elements):
    """The size of a set, as a plain number."""
    return length_of(c, elements) if is_set(elements) else raise_doubt(c)


@kernel(UNARY)
def count_values(c, function):
    return length_of(c, function) if is_function(function) else raise_doubt(c)


@kernel(UNARY)
def count_entries(c, sequence):
    return length_of(c, sequence) if is_sequence(c, sequence) else raise_doubt(c)


@kernel(UNARY)
def length(context, value):
    """The id of the length of a sequence or a string."""
    if is_sequence(context, value):
        return from_number(length_of(context, value))
    if is_string(value):
        return from_number(content_of(context, h.TEXTS, value)[1])
    return raise_doubt(context)


@kernel(BINARY)
def item(c, value, position):
    """An item of a set or function, at a position that it has."""
    return get32(items_of(c, value), position)


@kernel(UNARY)
def push(c, value):
    push_id(c, value)
    return 0


@kernel(BINARY)
def get_pushed(_c, first, position):
    return get32(first, position)


@kernel("int64(int64, int64, int64, int64)")
def set_pushed(_c, first, position, value):
    """Replaces an id on the stack. A negative position stands for none."""
    if position >= 0:
        put32(first, position, value)
    return 0


# the status


@kernel(NULLARY)
def doubt(c):
    return raise_doubt(c)


@kernel(NULLARY)
def stop(c):
    """Ends the search of an ENABLED, which has found a step."""
    if load(c, h.STATUS) == 0:
        store(c, h.STATUS, h.STOPPED)
    return 0


@kernel(NULLARY)
def resume(c):
    """The value of an ENABLED whose search has ended."""
    if load(c, h.STATUS) & h.STOPPED == 0:
        return h.FALSE
    store(c, h.STATUS, 0)
    return h.TRUE


@kernel(NULLARY)
def has_stopped(c):
    """Is there no point in going on with a loop over steps?"""
    if load(load(c, h.HEAP), h.HALT):
        store(c, h.STATUS, h.FAILED)
    return load(c, h.STATUS)


# the values of units, through their memos


@kernel(UNARY)
def call(c, unit):
    """Runs a unit that has no memo."""
    return call_at(load(c, h.RUN), c, unit)


@kernel(UNARY)
def enter(c, unit):
    """Runs a unit of steps, for which the reference evaluator is no substitute."""
    if load(c, h.STATUS) == 0:
        record = unit_record(c, unit)
        store(record, h.RUNS, load(record, h.RUNS) + 1)
        call_at(load(load(load(c, h.HEAP), h.FUNCTIONS), unit), c)
    return 0


@kernel(UNARY)
def recall0(c, unit):
    value = load(unit_record(c, unit), h.TABLE)
    return value if value else call_at(load(c, h.REMEMBER), c, unit, 0, 0, 0, 0, 0)


@njit(**INLINED)
def count_hit(record, last_word):
    store(record, h.HITS, load(record, h.HITS) + 1)
    return upper_id(last_word)


@kernel(BINARY)
def recall1(c, unit, key):
    record = unit_record(c, unit)
    last = load(memo_entry(c, record, hash_words(key, 0)), 0)
    if last & h.ID_MASK == key and upper_id(last):
        return count_hit(record, last)
    return call_at(load(c, h.REMEMBER), c, unit, 1, key, 0, 0, 0)


@kernel("int64(int64, int64, int64, int64, int64)")
def recall3(c, unit, key0, key1, key2):
    record = unit_record(c, unit)
    first = key0 | key1 << 32
    entry = memo_entry(c, record, hash_words(first, key2))
    last = load(entry, 1)
    if (load(entry, 0) ^ first) | (last & h.ID_MASK ^ key2) == 0 and upper_id(last):
        return count_hit(record, last)
    return call_at(load(c, h.REMEMBER), c, unit, 2, first, key2, 0, 0)


@kernel("int64(int64, int64, int64, int64, int64, int64, int64, int64, int64)")
def recall7(c, unit, key0, key1, key2, key3, key4, key5, key6):
    record = unit_record(c, unit)
    first = key0 | key1 << 32
    second = key2 | key3 << 32
    third = key4 | key5 << 32
    entry = memo_entry(c, record, hash_four_words(first, second, third, key6))
    last = load(entry, 3)
    different = (load(entry, 0) ^ first) | (load(entry, 1) ^ second) | (load(entry, 2) ^ third)
    if different | (last & h.ID_MASK ^ key6) == 0 and upper_id(last):
        return count_hit(record, last)
    return call_at(load(c, h.REMEMBER), c, unit, 4, first, second, third, key6)
