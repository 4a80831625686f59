"""The operators that build sets and functions. The conventions are those of access.py.

`first` is an address on the stack: the operator pops the ids from there on.
"""

import numpy as np
from numba import njit

from ..instructions import acquire, call_at, get32, load, put32, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED
from . import heap_fields as h
from .atoms import cut_string, intern_number, join_strings
from .builders import NO_DOMAIN, enumerate_functions, push_extended, push_merged, push_subsets
from .store import (
    cache_entry,
    check_comparable,
    compare,
    count_smaller,
    find_position,
    first_difference,
    hash_items,
    intern,
    intern_distinct,
    intern_set,
    merge_items,
    push_items,
    quick_entry,
    read_cache,
    register_object,
    shard_record,
    write_cache,
)
from .symmetry import canonicalise
from .values import (
    any_number,
    are_comparable,
    class_of,
    domain_of,
    from_number,
    is_function,
    is_sequence,
    is_set,
    is_string,
    items_of,
    length_of,
    push_id,
    raise_doubt,
    scan,
    to_number,
)

UNARY = "int64(int64, int64)"
BINARY = "int64(int64, int64, int64)"
TERNARY = "int64(int64, int64, int64, int64)"

# Tags in the cache end with the bits 10. `replace` uses those that end with 00, `subsequence` the
# odd ones. `select` uses a string or, with a set, a number.
TAGS = [np.int64(4 * number + 2) for number in range(4, 17)]
INTERVAL, INSERT, REMOVE, UNION, INTERSECTION, DIFFERENCE, APPEND = TAGS[:7]
CONCATENATE, SINGLETON, OVERRIDE, POWERSET, FUNCTIONS, PAIR = TAGS[7:]
STRICT = np.int64(0)
MAX_MASK_BITS = 61


@kernel(BINARY)
def search(c, elements, value):
    return find_position(c, elements, value)


@kernel(BINARY)
def check_pair(c, left, right):
    """Raises a doubt if two values cannot be compared. Returns 0."""
    compare(c, left, right)
    return 0


@kernel(BINARY)
def check_absent(c, elements, value):
    """The same for a set or function, and the elements of a nonempty set that does not have it."""
    least = get32(items_of(c, elements), 0)
    if least & 3 == 0 and length_of(c, value) < length_of(c, least):  # it has no other neighbour
        compare(c, least, value)
    else:
        check_comparable(c, elements, value)
    write_cache(c, quick_entry(c, elements, value, h.ABSENT), elements, value, h.ABSENT, h.TRUE)
    return 0


@kernel(TERNARY)
def canonical(c, state, out, is_exact):
    return canonicalise(c, state, out, is_exact)


@kernel(UNARY)
def index_objects(c, end):
    """Enters the objects of a heap that was read from a file, up to the offset `end`.

    Returns 0 if they are malformed, or if the table is full.
    """
    heap = load(c, h.HEAP)
    offset = load(heap, h.TOP)
    while offset < end:
        address = heap + offset
        if get32(address, 0) == 0:  # padding
            offset += 8
            continue
        value = offset >> 1
        n = length_of(c, value)
        domain = domain_of(c, value) if is_function(value) else NO_DOMAIN
        if offset + h.ITEMS + 4 * n > end or domain >= value or not is_set(domain):
            return 0
        if is_function(value) and length_of(c, domain) != n:
            return 0
        for position in range(n):
            part = get32(address + h.ITEMS, position)
            if part & 3 == 0 and part >= value:
                return 0
        if not register_object(heap, value, hash_items(address + h.ITEMS, n, domain)):
            store(heap, h.FULL, 1)
            return 0
        offset += h.ITEMS + (4 * n + 7 & -8)
    store(heap, h.TOP, end)
    return 1


@kernel("int64(int64)")
def close_blocks(heap):
    for shard in range(h.SHARDS):
        call_at(load(heap, h.LOCK), shard_record(heap, shard) + h.MUTEX)
    store(heap, h.EPOCH, load(heap, h.EPOCH) + 1)
    top = acquire(heap, h.TOP)
    for shard in range(h.SHARDS):
        call_at(load(heap, h.UNLOCK), shard_record(heap, shard) + h.MUTEX)
    return top


# sets


@kernel(BINARY)
def make_set(c, first, is_lenient):
    return intern_set(c, first, is_lenient)


@kernel(BINARY)
def make_subset(c, first, whole):
    """The set of some elements of `whole`, which are on the stack in their order."""
    if is_set(whole) and load(c, h.STACK) - first == 4 * length_of(c, whole):
        store(c, h.STACK, first)
        return whole
    return intern(c, first, NO_DOMAIN)


@njit(**CALLED)
def make_interval(c, low, high):
    entry = quick_entry(c, low, high, INTERVAL)
    result = read_cache(entry, low, high, INTERVAL)
    if result:
        return result
    if class_of(low) != h.NUMBER or class_of(high) != h.NUMBER:
        return raise_doubt(c)
    if any_number(c, high) - any_number(c, low) > h.MAX_ITEMS:
        return raise_doubt(c)
    first = load(c, h.STACK)
    for number in range(any_number(c, low), any_number(c, high) + 1):
        push_id(c, intern_number(c, number))
    return write_cache(c, entry, low, high, INTERVAL, intern(c, first, NO_DOMAIN))


@kernel(BINARY)
def interval(c, low, high):
    return make_interval(c, low, high)


@njit(**CALLED)
def insert_element(c, elements, value):
    if not is_set(elements):
        return raise_doubt(c)
    if find_position(c, elements, value) >= 0:
        return elements
    entry = quick_entry(c, elements, value, INSERT)
    result = read_cache(entry, elements, value, INSERT)
    if result:
        return result
    items = items_of(c, elements)
    n = length_of(c, elements)
    smaller = count_smaller(c, items, n, value)
    first = load(c, h.STACK)
    push_items(c, items, smaller)
    push_id(c, value)
    push_items(c, items + 4 * smaller, n - smaller)
    return write_cache(c, entry, elements, value, INSERT, intern(c, first, NO_DOMAIN))


@kernel(BINARY)
def insert(c, elements, value):
    """The union with one element."""
    return insert_element(c, elements, value)


@kernel(BINARY)
def remove(c, elements, value):
    """The set without one element."""
    entry = quick_entry(c, elements, value, REMOVE)
    result = read_cache(entry, elements, value, REMOVE)
    if result:
        return result
    if not is_set(elements):
        return raise_doubt(c)
    position = find_position(c, elements, value)
    if position < 0:
        check_comparable(c, elements, value)
        return write_cache(c, entry, elements, value, REMOVE, elements)
    items = items_of(c, elements)
    first = load(c, h.STACK)
    push_items(c, items, position)
    push_items(c, items + 4 * (position + 1), length_of(c, elements) - position - 1)
    return write_cache(c, entry, elements, value, REMOVE, intern(c, first, NO_DOMAIN))


@njit(**CALLED)
def unite(c, left, right):
    if not is_set(left | right):
        return raise_doubt(c)
    if length_of(c, left) < length_of(c, right):
        left, right = right, left
    if left == right or length_of(c, right) == 0:
        return left
    if length_of(c, right) == 1:
        return insert_element(c, left, get32(items_of(c, right), 0))
    entry = cache_entry(c, left, right, UNION)
    result = read_cache(entry, left, right, UNION)
    if result:
        return result
    if length_of(c, left) > h.MAX_ITEMS:
        return raise_doubt(c)
    first = load(c, h.STACK)
    left_end = items_of(c, left) + 4 * length_of(c, left)
    right_end = items_of(c, right) + 4 * length_of(c, right)
    end = merge_items(c, items_of(c, left), left_end, items_of(c, right), right_end, first)
    result = intern_distinct(c, first, first, (end - first) >> 2)
    return write_cache(c, entry, left, right, UNION, result)


@kernel(BINARY)
def union(c, left, right):
    return unite(c, left, right)


@njit(**CALLED)
def select_elements(c, left, right, tag):
    """The intersection or the difference."""
    entry = cache_entry(c, left, right, tag)
    result = read_cache(entry, left, right, tag)
    if result:
        return result
    if not is_set(left | right):
        return raise_doubt(c)
    first = load(c, h.STACK)
    for position in range(length_of(c, left)):
        value = get32(items_of(c, left), position)
        is_common = find_position(c, right, value) >= 0
        if not is_common:
            check_comparable(c, right, value)
        if is_common == (tag == INTERSECTION):
            push_id(c, value)
    return write_cache(c, entry, left, right, tag, intern(c, first, NO_DOMAIN))


@kernel(BINARY)
def intersection(c, left, right):
    return select_elements(c, left, right, INTERSECTION)


@kernel(BINARY)
def difference(c, left, right):
    return select_elements(c, left, right, DIFFERENCE)


@kernel(BINARY)
def is_subset(c, left, right):
    if not is_set(left | right):
        return raise_doubt(c)
    for position in range(length_of(c, left)):
        value = get32(items_of(c, left), position)
        if find_position(c, right, value) < 0:
            check_comparable(c, right, value)
            return 0
    return 1


@njit(**INLINED)
def find_field(c, domain, field):
    """`find_position` for a set that is nearly always small."""
    position = scan(items_of(c, domain), length_of(c, domain), field)
    return position if position < length_of(c, domain) else np.int64(-1)


@njit(**CALLED)
def can_compare(c, left, right):
    """Leaves the status as it is."""
    status = load(c, h.STATUS)
    store(c, h.STATUS, 0)
    compare(c, left, right)
    is_comparable = load(c, h.STATUS) == 0
    store(c, h.STATUS, status)
    return is_comparable


@kernel("int64(int64, int64, int64, int64, int64)")
def select(c, elements, field, wanted, is_chained):
    """The elements whose field has the wanted value. It never raises a doubt.

    If that test fails for some element, the result is the whole set with its lowest bit set, which
    a selection that `is_chained` to this one leaves as it is. The result is 0 for what is no set.
    """
    if not is_set(elements) or elements == 0:
        return elements if elements & 7 == 1 and is_chained else 0
    if length_of(c, elements) == 0:
        return elements
    entry = cache_entry(c, elements, wanted, field)
    result = read_cache(entry, elements, wanted, field)
    if result:
        return result
    first = load(c, h.STACK)
    wanted_class = class_of(wanted)
    domain = NO_DOMAIN
    position = np.int64(-1)
    heap = load(c, h.HEAP)
    items = items_of(c, elements)
    n = length_of(c, elements)
    kept = np.int64(0)
    for index in range(n):
        element = get32(items, index)
        address = heap + 2 * element
        if not is_function(element):
            position = -1
        elif get32(address, 1) != domain:
            domain = get32(address, 1)
            position = find_field(c, domain, field)
        value = get32(address + h.ITEMS, position) if position >= 0 else 0
        if (
            value == 0
            or wanted == 0
            or not are_comparable(class_of(value), wanted_class)
            or (wanted & 3 == 0 and not can_compare(c, value, wanted))
        ):
            return write_cache(c, entry, elements, wanted, field, elements | 1)
        put32(first, kept, element)
        kept += np.int64(value == wanted)
    if kept == n:
        return write_cache(c, entry, elements, wanted, field, elements)
    store(c, h.STACK, first + 4 * kept)
    return write_cache(c, entry, elements, wanted, field, intern(c, first, NO_DOMAIN))


@kernel(UNARY)
def flatten(c, sets):
    """UNION."""
    if not is_set(sets):
        return raise_doubt(c)
    first = load(c, h.STACK)
    for position in range(length_of(c, sets)):
        part = get32(items_of(c, sets), position)
        if not is_set(part) or load(c, h.STACK) - first > 4 * h.MAX_ITEMS:
            store(c, h.STACK, first)
            return raise_doubt(c)
        push_items(c, items_of(c, part), length_of(c, part))
    return intern_set(c, first, STRICT)


@kernel(UNARY)
def powerset(c, elements):
    entry = cache_entry(c, elements, 0, POWERSET)
    result = read_cache(entry, elements, 0, POWERSET)
    if result:
        return result
    if not is_set(elements):
        return raise_doubt(c)
    n = length_of(c, elements)
    if n > 30 or 1 << n > h.MAX_ITEMS:
        return raise_doubt(c)
    first = load(c, h.STACK)
    for size in range(n + 1):
        push_subsets(c, elements, size)
    return write_cache(c, entry, elements, 0, POWERSET, intern(c, first, NO_DOMAIN))


@kernel(BINARY)
def subsets_of_size(c, size, elements):
    if size & 1 == 0 or not is_set(elements) or length_of(c, elements) > MAX_MASK_BITS:
        return raise_doubt(c)
    n = length_of(c, elements)
    first = load(c, h.STACK)
    if 0 <= to_number(size) <= n:
        count = np.int64(1)
        for taken in range(min(to_number(size), n - to_number(size))):
            count = count * (n - taken) // (taken + 1)
            if count > h.MAX_ITEMS:
                return raise_doubt(c)
        push_subsets(c, elements, to_number(size))
    return intern(c, first, NO_DOMAIN)


@kernel(BINARY)
def product(c, first, domain):
    return enumerate_functions(c, first, domain)


@kernel(BINARY)
def function_set(c, domain, choices):
    entry = cache_entry(c, domain, choices, FUNCTIONS)
    result = read_cache(entry, domain, choices, FUNCTIONS)
    if result:
        return result
    if not is_set(domain | choices):
        return raise_doubt(c)
    first = load(c, h.STACK)
    for _ in range(length_of(c, domain)):
        push_id(c, choices)
    return write_cache(c, entry, domain, choices, FUNCTIONS, enumerate_functions(c, first, domain))


# functions


@njit(**INLINED)
def intern_function(c, first, domain):
    if load(c, h.STATUS):  # the values may not match the domain
        store(c, h.STACK, first)
        return np.int64(0)
    return intern(c, first, domain)


@kernel(BINARY)
def make_function(c, first, domain):
    return intern_function(c, first, domain)


@njit(**CALLED)
def intern_sequence(c, first):
    n = (load(c, h.STACK) - first) >> 2
    return intern_function(c, first, make_interval(c, from_number(1), from_number(n)))


@kernel(UNARY)
def make_sequence(c, first):
    return intern_sequence(c, first)


@kernel(BINARY)
def pair(c, left, right):
    entry = quick_entry(c, left, right, PAIR)
    result = read_cache(entry, left, right, PAIR)
    if result:
        return result
    first = load(c, h.STACK)
    push_id(c, left)
    push_id(c, right)
    return write_cache(c, entry, left, right, PAIR, intern_sequence(c, first))


@kernel(TERNARY)
def replace(c, function, position, value):
    """The function with another value at a position that it has."""
    items = items_of(c, function)
    if get32(items, position) == value:
        return function
    tag = position << 2
    entry = quick_entry(c, function, value, tag)
    result = read_cache(entry, function, value, tag)
    if result:
        return result
    first = load(c, h.STACK)
    push_items(c, items, length_of(c, function))
    put32(first, position, value)
    result = intern_function(c, first, domain_of(c, function))
    return write_cache(c, entry, function, value, tag, result)


@kernel(UNARY)
def push_values(c, function):
    if not is_function(function):
        return raise_doubt(c)
    push_items(c, items_of(c, function), length_of(c, function))
    return 0


@kernel(BINARY)
def singleton(c, key, value):
    """key :> value"""
    entry = quick_entry(c, key, value, SINGLETON)
    result = read_cache(entry, key, value, SINGLETON)
    if result:
        return result
    first = load(c, h.STACK)
    push_id(c, key)
    domain = intern(c, first, NO_DOMAIN)
    push_id(c, value)
    return write_cache(c, entry, key, value, SINGLETON, intern_function(c, first, domain))


@kernel(BINARY)
def override(c, left, right):
    """left @@ right"""
    entry = quick_entry(c, left, right, OVERRIDE)
    result = read_cache(entry, left, right, OVERRIDE)
    if result:
        return result
    if not is_function(left) or not is_function(right):
        return raise_doubt(c)
    domain = unite(c, domain_of(c, left), domain_of(c, right))
    if load(c, h.STATUS):
        return 0
    first = load(c, h.STACK)
    if length_of(c, left) == 1 and domain != domain_of(c, right):
        push_extended(c, right, left, domain)
    elif length_of(c, right) == 1 and domain != domain_of(c, left):
        push_extended(c, left, right, domain)
    else:
        push_merged(c, left, right, domain)
    return write_cache(c, entry, left, right, OVERRIDE, intern(c, first, domain))


@kernel(UNARY)
def image(c, function):
    """The set of the values of a function."""
    if not is_function(function):
        return raise_doubt(c)
    first = load(c, h.STACK)
    push_items(c, items_of(c, function), length_of(c, function))
    return intern_set(c, first, STRICT)


# sequences


@kernel(BINARY)
def append(c, sequence, value):
    entry = quick_entry(c, sequence, value, APPEND)
    result = read_cache(entry, sequence, value, APPEND)
    if result:
        return result
    if not is_sequence(c, sequence):
        return raise_doubt(c)
    first = load(c, h.STACK)
    push_items(c, items_of(c, sequence), length_of(c, sequence))
    push_id(c, value)
    return write_cache(c, entry, sequence, value, APPEND, intern_sequence(c, first))


@kernel(BINARY)
def concatenate(c, left, right):
    entry = cache_entry(c, left, right, CONCATENATE)
    result = read_cache(entry, left, right, CONCATENATE)
    if result:
        return result
    if is_string(left) and is_string(right):
        return write_cache(c, entry, left, right, CONCATENATE, join_strings(c, left, right))
    if not is_sequence(c, left) or not is_sequence(c, right):
        return raise_doubt(c)
    if length_of(c, left) + length_of(c, right) > h.MAX_ITEMS:
        return raise_doubt(c)
    first = load(c, h.STACK)
    push_items(c, items_of(c, left), length_of(c, left))
    push_items(c, items_of(c, right), length_of(c, right))
    return write_cache(c, entry, left, right, CONCATENATE, intern_sequence(c, first))


@kernel(TERNARY)
def subsequence(c, sequence, low, high):
    if low & high & 1 and is_string(sequence):
        return cut_string(c, sequence, to_number(low), to_number(high))
    if low & high & 1 == 0 or not is_function(sequence):
        return raise_doubt(c)
    entry = quick_entry(c, sequence, low, high)
    result = read_cache(entry, sequence, low, high)
    if result:
        return result
    if not is_sequence(c, sequence):
        return raise_doubt(c)
    first = load(c, h.STACK)
    n = to_number(high) - to_number(low) + 1
    if n > 0:
        if to_number(low) < 1 or to_number(high) > length_of(c, sequence):
            return raise_doubt(c)
        push_items(c, items_of(c, sequence) + 4 * (to_number(low) - 1), n)
    return write_cache(c, entry, sequence, low, high, intern_sequence(c, first))


@kernel(BINARY)
def is_prefix(c, left, right):
    if not is_sequence(c, left) or not is_sequence(c, right):
        return raise_doubt(c)
    n = length_of(c, left)
    if n > length_of(c, right):
        return 0
    position = first_difference(items_of(c, left), items_of(c, right), n)
    if position >= n:
        return 1
    compare(c, get32(items_of(c, left), position), get32(items_of(c, right), position))
    return 0
