"""The operators on ids that are short enough to be inlined into optimised code.

Each takes the address of a context first. An operand of the wrong kind raises a doubt: the result
is then meaningless but harmless, so the caller need not branch. A test returns 0 or 1.
"""

import numpy as np

from ..instructions import call_at, get32, load, lowest_bit, put32, store
from ..kernel_code import kernel
from ..table import inlined
from . import heap_fields as fields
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
def truth(context, value):
    if value | 1 << fields.RANK_SHIFT != fields.TRUE:
        return raise_doubt(context)
    return value >> fields.RANK_SHIFT


@kernel(BINARY)
def equal(context, left, right):
    if left == right:
        return 1
    if (left | right) & 3 == 0:  # sets or functions, whose parts may be incomparable
        return call_at(load(context, fields.CHECK_PAIR), context, left, right)
    return 0 if are_comparable(class_of(left), class_of(right)) else raise_doubt(context)


@kernel(BINARY)
def equal_empty(context, value, empty):
    """`equal` with the empty set or sequence, which has no parts to compare."""
    if (value ^ empty) & 7 and value & fields.CLASS_MASK != fields.MODEL_VALUE:
        return raise_doubt(context)
    return np.int64(value == empty)


@kernel(BINARY)
def equal_atom(context, value, atom):
    """`equal` with an atom that is known when the code is compiled."""
    if (
        atom & fields.CLASS_MASK != fields.MODEL_VALUE
        and (value ^ atom) & fields.CLASS_MASK
        and value & fields.CLASS_MASK != fields.MODEL_VALUE
    ):
        return raise_doubt(context)
    return np.int64(value == atom)


@kernel(BINARY)
def has_class(context, value, wanted):
    if class_of(value) == wanted:
        return 1
    return 0 if value & fields.CLASS_MASK == fields.MODEL_VALUE else raise_doubt(context)


@kernel(UNARY)
def is_any_sequence(context, value):
    if is_sequence(context, value):
        return 1
    return 0 if value & fields.CLASS_MASK == fields.MODEL_VALUE else raise_doubt(context)


@kernel(BINARY)
def has_domain(context, value, keys):
    """Is the value a function with this domain?"""
    if not is_set(keys):
        return raise_doubt(context)
    if not is_function(value):
        return 0 if value & fields.CLASS_MASK == fields.MODEL_VALUE else raise_doubt(context)
    own = domain_of(context, value)
    if own == keys:
        return 1
    return call_at(load(context, fields.CHECK_PAIR), context, own, keys)


@kernel(BINARY)
def count_common_fields(context, value, names):
    """How many of the first fields a record has too; 0 if it has another size."""
    if not is_function(value):
        return 0 if value & fields.CLASS_MASK == fields.MODEL_VALUE else raise_doubt(context)
    own = domain_of(context, value)
    n = length_of(context, own)
    if own == names:
        return n
    if n and element_class(context, own) != fields.STRING:
        return raise_doubt(context)
    if n != length_of(context, names):
        return 0
    return first_difference(items_of(context, own), items_of(context, names), n)


# numbers


@kernel("int64(int64, int64, int64, int64)")
def calculate(context, operation, left, right):
    """The arithmetic of specs. `add`, `subtract` and `multiply` count, and doubt a big number."""
    result = operate(operation & ~fields.INTERMEDIATE, to_number(left), to_number(right))
    if left & right & 1 and fields.MIN_NUMBER <= result <= fields.MAX_NUMBER:
        return from_number(result)
    return call_at(load(context, fields.CALCULATE), context, operation, left, right)


@inlined
def compare_numbers(context, left, right):
    return call_at(load(context, fields.CALCULATE), context, fields.COMPARE, left, right)


@inlined
def checked_number(context, operands, number):
    """The id of a result. `operands` is the bitwise and of the ids that it was computed from."""
    if operands & 1 == 0 or number < fields.MIN_NUMBER or number > fields.MAX_NUMBER:
        return raise_doubt(context)
    return from_number(number)


@kernel(BINARY)
def add(context, left, right):
    return checked_number(context, left & right, to_number(left) + to_number(right))


@kernel(BINARY)
def subtract(context, left, right):
    return checked_number(context, left & right, to_number(left) - to_number(right))


@kernel(BINARY)
def multiply(context, left, right):
    return checked_number(context, left & right, to_number(left) * to_number(right))


@kernel(BINARY)
def less(context, left, right):
    if left & right & 1 == 0:
        return np.int64(compare_numbers(context, left, right) < 0)
    return np.int64(np.int32(left) < np.int32(right))


@kernel(BINARY)
def at_most(context, left, right):
    if left & right & 1 == 0:
        return np.int64(compare_numbers(context, left, right) <= 0)
    return np.int64(np.int32(left) <= np.int32(right))


@kernel("int64(int64, int64, int64, int64)")
def is_between(context, value, low, high):
    if value & low & high & 1:
        return np.int64(np.int32(low) <= np.int32(value) <= np.int32(high))
    if value & fields.CLASS_MASK == fields.MODEL_VALUE:
        compare_numbers(context, low, high)  # they must be numbers
        return 0
    return np.int64(
        max(compare_numbers(context, low, value), compare_numbers(context, value, high)) <= 0
    )


@kernel(UNARY)
def is_natural(context, value):
    if value & 1:
        return np.int64(np.int32(value) >= 0)
    if value & fields.CLASS_MASK == fields.MODEL_VALUE:
        return 0
    return np.int64(compare_numbers(context, value, from_number(0)) >= 0)


# sets and functions


@inlined
def find_element(context, elements, value):
    """The position of a value in a set; negative if it is absent."""
    n = length_of(context, elements)
    if n > SCAN_IDS:
        return call_at(load(context, fields.SEARCH), context, elements, value)
    position = lowest_bit(match_id(items_of(context, elements), value) | 1 << SCAN_IDS)
    return position if position < n else np.int64(-1)


@inlined
def find_key(context, function, key):
    """The position of a key in the domain of a function; negative if it is absent."""
    header = get32(address_of(context, function), 0)
    if key & 1 and header & fields.SEQUENCE:
        position = key >> 1
        return position - 1 if position <= header >> fields.LENGTH_SHIFT else np.int64(-1)
    return find_element(context, domain_of(context, function), key)


@inlined
def check_absent_value(context, elements, value):
    """Raises a doubt if a value that a set does not have cannot be compared with its elements."""
    if value & 3 == 0 and length_of(context, elements):
        if read_cache(
            quick_entry(context, elements, value, fields.ABSENT), elements, value, fields.ABSENT
        ):
            return 0
        return call_at(load(context, fields.CHECK_ABSENT), context, elements, value)
    return (
        0
        if are_comparable(element_class(context, elements), class_of(value))
        else raise_doubt(context)
    )


@kernel("int64(int64, int64, int64, int64)")
def look_up(context, function, key, is_strict):
    """`function[key]`. If there is none, 0, and a doubt if it `is_strict`."""
    if is_function(function):
        keys = domain_of(context, function)
        n = length_of(context, keys)
        position = (
            scan(items_of(context, keys), n, key)
            if n <= MAX_SCANNED
            else find_key(context, function, key)
        )
        if 0 <= position < n:
            return get32(items_of(context, function), position)
    return raise_doubt(context) if is_strict else 0


@inlined
def look_up_quickly(context, function, key, is_strict):
    """`look_up` with only the usual cases in line: LLVM's time grows with the branches."""
    if is_function(function):
        if key & 1 and is_sequence(context, function):
            position = (key >> 1) - 1
        else:
            matches = match_id(items_of(context, domain_of(context, function)), key)
            position = lowest_bit(matches) if matches else -1
        if np.uint64(position) < np.uint64(length_of(context, function)):
            return get32(items_of(context, function), position)
    return call_at(load(context, fields.LOOK_UP), context, function, key, is_strict)


@kernel(BINARY)
def peek(context, function, key):
    """`function[key]`, or 0 if there is none. For the keys of memos."""
    return look_up_quickly(context, function, key, 0)


@kernel(UNARY)
def peek_domain(context, function):
    return domain_of(context, function) if is_function(function) else 0


@kernel(BINARY)
def apply(context, function, key):
    return look_up_quickly(context, function, key, 1)


@kernel(BINARY)
def locate(context, function, key):
    """The position of a key, for EXCEPT; negative if it is outside the domain."""
    if not is_function(function) or (key & 1 == 0 and is_sequence(context, function)):
        return raise_doubt(context) - 1
    position = find_key(context, function, key)
    if position < 0:
        keys = domain_of(context, function)
        if element_class(context, keys) == fields.STRING and class_of(key) != fields.STRING:
            raise_doubt(context)
        check_absent_value(context, keys, key)
    return position


@kernel(BINARY)
def count_copies(context, bag, value):
    """The id that a bag has for a value; that of 0 if it has none."""
    if not is_function(bag):
        return raise_doubt(context)
    position = find_key(context, bag, value)
    if position >= 0:
        return get32(items_of(context, bag), position)
    check_absent_value(context, domain_of(context, bag), value)
    return from_number(0)


@kernel(BINARY)
def extreme(context, numbers, is_greatest):
    """The least or the greatest element of a set of numbers."""
    if not is_set(numbers) or element_class(context, numbers) != fields.NUMBER:
        return raise_doubt(context)
    least = get32(items_of(context, numbers), 0)
    if class_of(least) == fields.MODEL_VALUE:
        return raise_doubt(context)
    return (
        get32(items_of(context, numbers), length_of(context, numbers) - 1) if is_greatest else least
    )


@kernel(BINARY)
def contains(context, elements, value):
    if not is_set(elements):
        return raise_doubt(context)
    if find_element(context, elements, value) >= 0:
        return 1
    return check_absent_value(context, elements, value)


@kernel(UNARY)
def domain(context, function):
    return domain_of(context, function) if is_function(function) else raise_doubt(context)


@kernel(UNARY)
def count_elements(context, elements):
    """The size of a set, as a plain number."""
    return length_of(context, elements) if is_set(elements) else raise_doubt(context)


@kernel(UNARY)
def count_values(context, function):
    return length_of(context, function) if is_function(function) else raise_doubt(context)


@kernel(UNARY)
def count_entries(context, sequence):
    return length_of(context, sequence) if is_sequence(context, sequence) else raise_doubt(context)


@kernel(UNARY)
def length(context, value):
    """The id of the length of a sequence or a string."""
    if is_sequence(context, value):
        return from_number(length_of(context, value))
    if is_string(value):
        return from_number(content_of(context, fields.TEXTS, value)[1])
    return raise_doubt(context)


@kernel(BINARY)
def item(context, value, position):
    """An item of a set or function, at a position that it has."""
    return get32(items_of(context, value), position)


@kernel(UNARY)
def push(context, value):
    push_id(context, value)
    return 0


@kernel(BINARY)
def get_pushed(_context, first, position):
    return get32(first, position)


@kernel("int64(int64, int64, int64, int64)")
def set_pushed(_context, first, position, value):
    """Replaces an id on the stack. A negative position stands for none."""
    if position >= 0:
        put32(first, position, value)
    return 0


# the status


@kernel(NULLARY)
def doubt(context):
    return raise_doubt(context)


@kernel(NULLARY)
def stop(context):
    """Ends the search of an ENABLED, which has found a step."""
    if load(context, fields.STATUS) == 0:
        store(context, fields.STATUS, fields.STOPPED)
    return 0


@kernel(NULLARY)
def resume(context):
    """The value of an ENABLED whose search has ended."""
    if load(context, fields.STATUS) & fields.STOPPED == 0:
        return fields.FALSE
    store(context, fields.STATUS, 0)
    return fields.TRUE


@kernel(NULLARY)
def has_stopped(context):
    """Is there no point in going on with a loop over steps?"""
    if load(load(context, fields.HEAP), fields.HALT):
        store(context, fields.STATUS, fields.FAILED)
    return load(context, fields.STATUS)


# the values of units, through their memos


@kernel(UNARY)
def call(context, unit):
    """Runs a unit that has no memo."""
    return call_at(load(context, fields.RUN), context, unit)


@kernel(UNARY)
def enter(context, unit):
    """Runs a unit of steps, for which the reference evaluator is no substitute."""
    if load(context, fields.STATUS) == 0:
        record = unit_record(context, unit)
        store(record, fields.RUNS, load(record, fields.RUNS) + 1)
        call_at(load(load(load(context, fields.HEAP), fields.FUNCTIONS), unit), context)
    return 0


@kernel(UNARY)
def recall0(context, unit):
    value = load(unit_record(context, unit), fields.TABLE)
    return value if value else call_at(load(context, fields.REMEMBER), context, unit, 0, 0, 0, 0, 0)


@inlined
def count_hit(record, last_word):
    store(record, fields.HITS, load(record, fields.HITS) + 1)
    return upper_id(last_word)


@kernel(BINARY)
def recall1(context, unit, key):
    record = unit_record(context, unit)
    last = load(memo_entry(context, record, hash_words(key, 0)), 0)
    if last & fields.ID_MASK == key and upper_id(last):
        return count_hit(record, last)
    return call_at(load(context, fields.REMEMBER), context, unit, 1, key, 0, 0, 0)


@kernel("int64(int64, int64, int64, int64, int64)")
def recall3(context, unit, key0, key1, key2):
    record = unit_record(context, unit)
    first = key0 | key1 << 32
    entry = memo_entry(context, record, hash_words(first, key2))
    last = load(entry, 1)
    if (load(entry, 0) ^ first) | (last & fields.ID_MASK ^ key2) == 0 and upper_id(last):
        return count_hit(record, last)
    return call_at(load(context, fields.REMEMBER), context, unit, 2, first, key2, 0, 0)


@kernel("int64(int64, int64, int64, int64, int64, int64, int64, int64, int64)")
def recall7(context, unit, key0, key1, key2, key3, key4, key5, key6):
    record = unit_record(context, unit)
    first = key0 | key1 << 32
    second = key2 | key3 << 32
    third = key4 | key5 << 32
    entry = memo_entry(context, record, hash_four_words(first, second, third, key6))
    last = load(entry, 3)
    different = (load(entry, 0) ^ first) | (load(entry, 1) ^ second) | (load(entry, 2) ^ third)
    if different | (last & fields.ID_MASK ^ key6) == 0 and upper_id(last):
        return count_hit(record, last)
    return call_at(load(context, fields.REMEMBER), context, unit, 4, first, second, third, key6)
