r"""The TLA+ operators that are short enough to be inlined into the machine code of a model.

These are tests, arithmetic and lookups, which build no set or function (operators.py does that).
The code that ../../tla/ generates calls them by name. Their conventions:

- A value is an *id* of 32 bits, and equal values have equal ids (heap_fields.py). A *small* number
  is encoded in its id; an *atom* is a Boolean, string, model value or big number; an *object* is a
  set or function. A value's *class* is its rough type. The id 0 is no value.
- `context` is the address of the thread's own data: its status, stack of ids, caches and memos.
- A *unit* is a term of the model that has a function of machine code to itself.
- No operator reports an error. It *raises a doubt*: it sets a flag, so that the reference
  evaluator, in Python, evaluates the enclosing unit again and decides. The result is then
  meaningless but harmless, so the caller need not branch.
- A test returns 0 or 1, and not an id.

Much of the code is there because TLC refuses to compare values of different classes. So `1 = "a"`
and `1 \in {"a"}` must raise a doubt, though the ids alone would say FALSE. Only an *untyped*
model value can be compared with everything.

Rare cases go through `call_at` to a kernel whose address is in the context, which keeps the
inlined code short.

`load` and `store` access 64-bit word i at an address, and `get32` and `put32` 32-bit word i. A
`@kernel` has the given signature and can be called by name, while an `@inlined` function is a
helper. `raise_doubt` returns 0, and so do the kernels CHECK_PAIR and CHECK_ABSENT, which raise a
doubt if their operands are incomparable. So returning one of these means "false, unless that is an
error".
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
    are_objects,
    are_small,
    class_of,
    content_of,
    domain_of,
    element_class,
    from_number,
    hash_four_words,
    hash_words,
    is_function,
    is_object,
    is_sequence,
    is_set,
    is_small,
    is_string,
    is_untyped,
    items_of,
    length_of,
    lower_id,
    memo_entry,
    operate,
    pack_ids,
    push_id,
    raise_doubt,
    scan,
    to_number,
    to_unsigned,
    unit_record,
    upper_id,
)

NULLARY = "int64(int64)"
UNARY = "int64(int64, int64)"
BINARY = "int64(int64, int64, int64)"


# tests


@kernel(UNARY)
def truth(context, value):
    """Converts the id of a Boolean to 0 or 1."""
    if value | 1 << fields.RANK_SHIFT != fields.TRUE:  # FALSE and TRUE differ only in this bit
        return raise_doubt(context)
    return value >> fields.RANK_SHIFT


@kernel(BINARY)
def equal(context, left, right):
    if left == right:  # values are interned, so all that remains is to check for an error
        return 1
    if are_objects(left, right):  # their parts may be incomparable
        return call_at(load(context, fields.CHECK_PAIR), context, left, right)
    return 0 if are_comparable(class_of(left), class_of(right)) else raise_doubt(context)


@kernel(BINARY)
def equal_empty(context, value, empty):
    """`equal` with the empty set or sequence, which has no parts to compare."""
    # The lowest bits of the ids differ unless both are sets or both are functions.
    if (value ^ empty) & fields.KIND_BITS and not is_untyped(value):
        return raise_doubt(context)
    return np.int64(value == empty)


@kernel(BINARY)
def equal_atom(context, value, atom):
    """`equal` with an atom that is known when the code is compiled."""
    if not is_untyped(atom) and (value ^ atom) & fields.CLASS_MASK and not is_untyped(value):
        return raise_doubt(context)
    return np.int64(value == atom)


@kernel(BINARY)
def has_class(context, value, wanted):
    r"""Tests `value \in S` for the set S of all values of the class `wanted`, such as STRING."""
    if class_of(value) == wanted:
        return 1
    return 0 if is_untyped(value) else raise_doubt(context)


@kernel(UNARY)
def is_any_sequence(context, value):
    if is_sequence(context, value):
        return 1
    return 0 if is_untyped(value) else raise_doubt(context)


@kernel(BINARY)
def has_domain(context, value, keys):
    """Is the value a function with this domain?"""
    if not is_set(keys):
        return raise_doubt(context)
    if not is_function(value):
        return 0 if is_untyped(value) else raise_doubt(context)
    own = domain_of(context, value)
    if own == keys:
        return 1
    return call_at(load(context, fields.CHECK_PAIR), context, own, keys)


@kernel(BINARY)
def count_common_fields(context, value, names):
    r"""Counts the leading field names that a record shares with the set `names`.

    This serves `value \in [a : S, b : T]`, for which TLC tests each field before it looks at the
    name of the next. The result is 0 if the record has another number of fields.
    """
    if not is_function(value):
        return 0 if is_untyped(value) else raise_doubt(context)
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
    """Applies an arithmetic operation of the spec, such as `fields.ADD`, to any two numbers.

    The simpler `add`, `subtract` and `multiply` are for counting: they raise a doubt at a big
    number.
    """
    result = operate(operation & ~fields.INTERMEDIATE, to_number(left), to_number(right))
    if are_small(left, right) and fields.MIN_NUMBER <= result <= fields.MAX_NUMBER:
        return from_number(result)
    return call_at(load(context, fields.CALCULATE), context, operation, left, right)


@inlined
def compare_numbers(context, left, right):
    """Compares any two numbers: the result is negative, 0 or positive as `left - right` is."""
    return call_at(load(context, fields.CALCULATE), context, fields.COMPARE, left, right)


@inlined
def checked_number(context, operands, number):
    """Returns the id of a result, or raises a doubt unless it and its operands are small.

    `operands` is the bitwise and of the ids that it was computed from, which has the bit of a small
    number only if all of them do.
    """
    if not is_small(operands) or number < fields.MIN_NUMBER or number > fields.MAX_NUMBER:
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
    if not are_small(left, right):
        return np.int64(compare_numbers(context, left, right) < 0)
    # As signed 32-bit words, the ids of small numbers are in the order of the numbers.
    return np.int64(np.int32(left) < np.int32(right))


@kernel(BINARY)
def at_most(context, left, right):
    if not are_small(left, right):
        return np.int64(compare_numbers(context, left, right) <= 0)
    return np.int64(np.int32(left) <= np.int32(right))


@kernel("int64(int64, int64, int64, int64)")
def is_between(context, value, low, high):
    if is_small(value & low & high):
        return np.int64(np.int32(low) <= np.int32(value) <= np.int32(high))
    if is_untyped(value):
        compare_numbers(context, low, high)  # they must be numbers
        return 0
    return np.int64(
        max(compare_numbers(context, low, value), compare_numbers(context, value, high)) <= 0
    )


@kernel(UNARY)
def is_natural(context, value):
    if is_small(value):
        return np.int64(np.int32(value) >= 0)
    if is_untyped(value):
        return 0
    return np.int64(compare_numbers(context, value, from_number(0)) >= 0)


# sets and functions


@inlined
def find_element(context, elements, value):
    """The position of a value in a set; negative if it is absent."""
    n = length_of(context, elements)
    if n > SCAN_IDS:
        return call_at(load(context, fields.SEARCH), context, elements, value)
    # `match_id` compares SCAN_IDS ids at once, even past the end of the set, and gives a bit for
    # each match. The extra bit gives a position beyond the set if nothing matches.
    position = lowest_bit(match_id(items_of(context, elements), value) | 1 << SCAN_IDS)
    return position if position < n else np.int64(-1)


@inlined
def find_key(context, function, key):
    """The position of a key in the domain of a function; negative if it is absent."""
    header = get32(address_of(context, function), fields.HEADER)
    if is_small(key) and header & fields.SEQUENCE:  # the keys are 1..n, so none is searched
        # A negative key reads as a huge position, and the key 0 gives -1, so both are absent.
        position = to_unsigned(key)
        return position - 1 if position <= header >> fields.LENGTH_SHIFT else np.int64(-1)
    return find_element(context, domain_of(context, function), key)


@inlined
def check_absent_value(context, elements, value):
    """Raises a doubt if a value that a set does not have cannot be compared with its elements."""
    if is_object(value) and length_of(context, elements):
        # An entry in the thread's cache means that CHECK_ABSENT has already found this value
        # comparable with this set.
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
    """Returns `function[key]`, or 0 if that is undefined, which raises a doubt if `is_strict`."""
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
        if is_small(key) and is_sequence(context, function):
            position = to_unsigned(key) - 1
        else:
            # Only the first SCAN_IDS keys are tried here. `look_up` finds a later one.
            matches = match_id(items_of(context, domain_of(context, function)), key)
            position = lowest_bit(matches) if matches else -1
        # Unsigned, this refuses both -1 and a match past the end of the domain.
        if np.uint64(position) < np.uint64(length_of(context, function)):
            return get32(items_of(context, function), position)
    return call_at(load(context, fields.LOOK_UP), context, function, key, is_strict)


@kernel(BINARY)
def peek(context, function, key):
    """Returns `function[key]`, or 0 without a doubt if that is undefined. Keys of memos use it."""
    return look_up_quickly(context, function, key, 0)


@kernel(UNARY)
def peek_domain(context, function):
    return domain_of(context, function) if is_function(function) else 0


@kernel(BINARY)
def apply(context, function, key):
    return look_up_quickly(context, function, key, 1)


@kernel(BINARY)
def locate(context, function, key):
    """Returns the position of a key, for EXCEPT; negative if it is outside the domain.

    Such a key is no error: the function stays as it is. But a doubt is raised if the key does not
    suit the function, as a string for a sequence or a number for a record.
    """
    if not is_function(function) or (not is_small(key) and is_sequence(context, function)):
        return raise_doubt(context) - 1  # that is -1
    position = find_key(context, function, key)
    if position < 0:
        keys = domain_of(context, function)
        if element_class(context, keys) == fields.STRING and class_of(key) != fields.STRING:
            raise_doubt(context)
        check_absent_value(context, keys, key)
    return position


@kernel(BINARY)
def count_copies(context, bag, value):
    """Returns the id of the number of copies of a value in a bag."""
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
    # A set is sorted, and model values come before numbers.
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
    """Returns the size of a function's domain, as a plain number."""
    return length_of(context, function) if is_function(function) else raise_doubt(context)


@kernel(UNARY)
def count_entries(context, sequence):
    """Returns the length of a sequence, as a plain number."""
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
    """Returns an id on the stack, by its position from the address `first` on."""
    return get32(first, position)


@kernel("int64(int64, int64, int64, int64)")
def set_pushed(_context, first, position, value):
    """Replaces an id on the stack. A negative position stands for none."""
    if position >= 0:
        put32(first, position, value)
    return 0


# The status of the thread. The search for a step of an ENABLED ends early by setting it to STOPPED,
# as no unit runs while it is not 0.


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
    """Returns the id of the value of an ENABLED whose search has ended, and undoes `stop`."""
    if load(context, fields.STATUS) & fields.STOPPED == 0:
        return fields.FALSE
    store(context, fields.STATUS, 0)
    return fields.TRUE


@kernel(NULLARY)
def has_stopped(context):
    """Returns the status, which is not 0 if a loop over steps should end early."""
    if load(load(context, fields.HEAP), fields.HALT):
        store(context, fields.STATUS, fields.FAILED)
    return load(context, fields.STATUS)


# The values of units, through their memos. A memo is a direct-mapped cache from the ids that a unit
# reads to its value. `recallN` looks up a key of N ids, and runs the unit on a miss. An entry holds
# two ids in each word: the keys first, and then the value. For `recall3` that is
#
#     word 0: key1 << 32 | key0      word 1: value << 32 | key2
#
# A unit without keys is a constant, whose value is kept in place of its table. A unit's `record`
# in the context says where that table is, and counts hits and runs.


@kernel(UNARY)
def call(context, unit):
    """Runs a unit that has no memo."""
    return call_at(load(context, fields.RUN), context, unit)


@kernel(UNARY)
def enter(context, unit):
    """Runs a unit that generates successor states, unless the status says to stop.

    Unlike with `call`, a doubt is not resolved here by evaluating this unit in Python.
    """
    if load(context, fields.STATUS) == 0:
        record = unit_record(context, unit)
        store(record, fields.RUNS, load(record, fields.RUNS) + 1)
        call_at(load(load(context, fields.CODE), unit), context)
    return 0


@inlined
def remember(context, unit, words, first, second, third, fourth):
    """Calls `steps.remember` by its address, so that its code is not copied into each caller."""
    address = load(context, fields.REMEMBER)
    return call_at(address, context, unit, words, first, second, third, fourth)


@kernel(UNARY)
def recall0(context, unit):
    value = load(unit_record(context, unit), fields.TABLE)
    return value if value else remember(context, unit, 0, 0, 0, 0, 0)


@inlined
def key_pair(entry, index):
    """Returns a word of an entry of a memo that holds two keys."""
    return load(entry, index)


@inlined
def key_and_value(entry, words):
    """The last word of an entry of a memo. An unused one has the value 0, so it never hits."""
    return load(entry, words - 1)


@inlined
def count_hit(record, last_word):
    """Counts a hit in the `record` of a unit, and returns the value from the entry's last word."""
    store(record, fields.HITS, load(record, fields.HITS) + 1)
    return upper_id(last_word)


@kernel(BINARY)
def recall1(context, unit, key):
    record = unit_record(context, unit)
    last = key_and_value(memo_entry(context, record, hash_words(key, 0)), fields.RECALL1_WORDS)
    if lower_id(last) == key and upper_id(last):
        return count_hit(record, last)
    return remember(context, unit, fields.RECALL1_WORDS, key, 0, 0, 0)


@kernel("int64(int64, int64, int64, int64, int64)")
def recall3(context, unit, key0, key1, key2):
    record = unit_record(context, unit)
    first = pack_ids(key0, key1)
    entry = memo_entry(context, record, hash_words(first, key2))
    last = key_and_value(entry, fields.RECALL3_WORDS)
    if (key_pair(entry, 0) ^ first) | (lower_id(last) ^ key2) == 0 and upper_id(last):
        return count_hit(record, last)
    return remember(context, unit, fields.RECALL3_WORDS, first, key2, 0, 0)


@kernel("int64(int64, int64, int64, int64, int64, int64, int64, int64, int64)")
def recall7(context, unit, key0, key1, key2, key3, key4, key5, key6):
    record = unit_record(context, unit)
    first = pack_ids(key0, key1)
    second = pack_ids(key2, key3)
    third = pack_ids(key4, key5)
    entry = memo_entry(context, record, hash_four_words(first, second, third, key6))
    last = key_and_value(entry, fields.RECALL7_WORDS)
    different = (key_pair(entry, 0) ^ first) | (key_pair(entry, 1) ^ second)
    different |= key_pair(entry, 2) ^ third
    if different | (lower_id(last) ^ key6) == 0 and upper_id(last):
        return count_hit(record, last)
    return remember(context, unit, fields.RECALL7_WORDS, first, second, third, key6)
