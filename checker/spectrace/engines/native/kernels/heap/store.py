"""Interns sets and functions, and orders values as TLC does.

All threads share the heap. Objects never change, and a hash table finds them; its entries are
(hash << 32 | id). Its shards have a lock each, and move to the next larger table one by one.
Readers take no lock. A reader that misses takes the lock and looks again, so it does no harm that a
replaced table reads as empty. Each thread adds objects to a block of its own.

An object is built on the stack of the context, from the address `first` to the top. Each function
that interns one pops it.
"""

import numpy as np
from numba import njit

from ..instructions import (
    acquire,
    call_at,
    fetch_add,
    fold_multiply,
    get32,
    load,
    lowest_bit,
    prefetch,
    put32,
    store,
)
from ..table import CALLED, INLINED, MULTIPLIER, SEED
from . import heap_fields as h
from .intrinsics import SCAN_IDS, copy_ids, differ_ids, get_pair, release
from .values import (
    OTHER_SEED,
    any_number,
    are_comparable,
    class_of,
    domain_of,
    element_class,
    from_number,
    hash_words,
    have_clashing_domains,
    is_function,
    items_of,
    length_of,
    raise_doubt,
    scan,
    to_number,
    upper_id,
)

MAX_SCANNED = 128  # in larger sets a binary search is faster
MAX_INSERTION_SORT = 12
WRITE_AHEAD = 256  # bytes of the heap to fetch before objects are added there
BLOCK_BYTES = 1 << 12
MIN_RELEASED_BITS = 13  # smaller tables may share a page

# the order of the kinds of values
MODEL_VALUES, BOOLEANS, NUMBERS, STRINGS, FUNCTIONS, SETS = range(6)


# interning


@njit(**INLINED)
def hash_items(first, n, domain):
    """A hash of 32 bits."""
    hashed = np.uint64(domain | n << 32) ^ SEED
    at = np.int64(0)
    while at + 4 <= n:
        hashed = fold_multiply(get_pair(first, at) ^ OTHER_SEED, get_pair(first, at + 2) ^ hashed)
        at += 4
    while at < n:
        hashed = fold_multiply(np.uint64(get32(first, at)) ^ hashed, MULTIPLIER)
        at += 1
    return np.int64(fold_multiply(hashed, MULTIPLIER)) & h.ID_MASK


@njit(**INLINED)
def first_difference(left, right, n):
    """The first position at which two lists of `n` ids differ; `n` or more if there is none."""
    start = np.int64(0)
    while True:
        different = differ_ids(left + 4 * start, right + 4 * start)
        if different:
            return start + lowest_bit(different)
        start += SCAN_IDS
        if start >= n:
            return start


@njit(**INLINED)
def shard_of(hashed):
    return hashed >> 32 - h.LOG_SHARDS


@njit(**INLINED)
def table_address(heap, bits, shard):
    return load(heap, h.TABLES) + (8 * (h.SHARDS + shard) << bits - h.LOG_SHARDS)


@njit(**INLINED)
def shard_record(heap, shard):
    return load(heap, h.LOCKS) + h.LOCK_BYTES * shard


@njit(**INLINED)
def is_object(heap, value, first, n, domain):
    """Does an id name the object with these items and this domain (0 for a set)?"""
    address = heap + 2 * value
    return (
        get32(address, 0) >> h.LENGTH_SHIFT == n
        and (get32(address, 1) if is_function(value) else 0) == domain
        and first_difference(address + h.ITEMS, first, n) >= n
    )


@njit(**INLINED)
def find_object(heap, first, n, domain, hashed):
    """The id of the object with these items and this domain (0 for a set); 0 if there is none."""
    bits = acquire(load(heap, h.SHARD_BITS), shard_of(hashed))
    table = table_address(heap, bits, shard_of(hashed))
    mask = (1 << bits - h.LOG_SHARDS) - 1
    slot = hashed & mask
    while True:
        entry = acquire(table, slot)
        if entry == 0:
            return np.int64(0)
        if upper_id(entry) == hashed and is_object(heap, entry & h.ID_MASK, first, n, domain):
            return entry & h.ID_MASK
        slot = (slot + 1) & mask


@njit(**INLINED)
def add_entry(table, bits, entry):
    mask = (1 << bits - h.LOG_SHARDS) - 1
    slot = upper_id(entry) & mask
    while load(table, slot):
        slot = (slot + 1) & mask
    release(table, slot, entry)


@njit(**CALLED)
def grow_shard(heap, shard, bits):
    """The last shard to leave a table frees it."""
    table = table_address(heap, bits, shard)
    for slot in range(1 << bits - h.LOG_SHARDS):
        if load(table, slot):
            add_entry(table_address(heap, bits + 1, shard), bits + 1, load(table, slot))
    fetch_add(load(heap, h.SHARD_BITS), shard, 1)
    least = greatest = bits + 1
    for other in range(h.SHARDS):
        least = min(least, acquire(load(heap, h.SHARD_BITS), other))
        greatest = max(greatest, acquire(load(heap, h.SHARD_BITS), other))
    release(heap, h.TABLE_BITS, greatest)
    if least > bits >= MIN_RELEASED_BITS:
        whole = table_address(heap, bits, 0)
        call_at(load(heap, h.RELEASE), whole, 8 << bits, load(heap, h.RELEASE_ADVICE))


@njit(**INLINED)
def register_object(heap, value, hashed):
    """Enters an object into its shard, which is doubled when it is half full.

    Returns whether there was room.
    """
    shard = shard_of(hashed)
    bits = load(load(heap, h.SHARD_BITS), shard)
    objects = load(shard_record(heap, shard), 0) + 1
    if 2 * objects > 1 << bits - h.LOG_SHARDS:
        if 16 << bits > load(heap, h.LIMIT):
            return False
        grow_shard(heap, shard, bits)
        bits += 1
    store(shard_record(heap, shard), 0, objects)
    add_entry(table_address(heap, bits, shard), bits, hashed << 32 | value)
    return True


@njit(**INLINED)
def describe_set(first, n):
    """The flags of a set's header, and the class of its elements."""
    common = np.int64(h.MODEL_VALUE)
    for position in range(n):
        own = class_of(get32(first, position))
        if own != common and own != h.MODEL_VALUE:
            common = own if common == h.MODEL_VALUE else np.int64(h.MIXED)
    if n == 0:
        return h.SEQUENCE, common
    is_interval = get32(first, 0) == from_number(1) and get32(first, n - 1) == from_number(n)
    return (h.SEQUENCE if is_interval and common == h.NUMBER else 0), common


@njit(**INLINED)
def has_room(heap, end):
    return end + (8 << acquire(heap, h.TABLE_BITS)) <= load(heap, h.LIMIT)


@njit(**INLINED)
def align(top, domain):
    """The first offset whose id says whether it is a function."""
    return top + ((top ^ (2 * h.FUNCTION if domain else 0)) & 8)


@njit(**INLINED)
def take_bytes(heap, size):
    """The offset of so many new bytes; 0 if the heap is full."""
    if not has_room(heap, acquire(heap, h.TOP) + size):
        return np.int64(0)
    top = fetch_add(heap, h.TOP, size)
    return top if has_room(heap, top + size) else np.int64(0)


@njit(**INLINED)
def allocate_shared(c, first, n, domain, size):
    """The offset for an object while other threads add theirs; 0 if the heap is full."""
    heap = load(c, h.HEAP)
    newest = domain
    for position in range(n):
        part = get32(first, position)
        newest = max(newest, 0 if part & 3 else part)
    offset = align(load(c, h.BLOCK_TOP), domain)
    fits = offset + size <= load(c, h.BLOCK_END) and load(c, h.BLOCK_EPOCH) == load(heap, h.EPOCH)
    # An object must follow its parts, so that each prefix of the heap is complete.
    if size > BLOCK_BYTES // 4 or (fits and 2 * newest > offset):
        top = take_bytes(heap, size + 8)
        return align(top, domain) if top else top
    if not fits:
        top = take_bytes(heap, BLOCK_BYTES)
        if top == 0:
            return top
        offset = align(top, domain)
        store(c, h.BLOCK_END, top + BLOCK_BYTES)
        store(c, h.BLOCK_EPOCH, load(heap, h.EPOCH))
    store(c, h.BLOCK_TOP, offset + size)
    return offset


@njit(**CALLED)
def write_object(heap, offset, first, n, domain, hashed):
    """Returns its id; 0 if the table is full."""
    address = heap + offset
    if domain:
        flags = get32(heap + 2 * domain, 0) & h.SEQUENCE
        second = domain
    else:
        flags, second = describe_set(first, n)
    put32(address, 0, n << h.LENGTH_SHIFT | flags)
    put32(address, 1, second)
    for position in range(n):
        put32(address + h.ITEMS, position, get32(first, position))
    prefetch(address + WRITE_AHEAD)
    if register_object(heap, offset >> 1, hashed):
        return offset >> 1
    for position in range(n + h.ITEMS // 4):  # makes it padding again
        put32(address, position, 0)
    return np.int64(0)


@njit(**CALLED)
def add_object(c, first, n, domain, hashed):
    """The id of an object that was not found, though another thread may have added it since."""
    if load(c, h.STATUS):  # the items may be no values
        return np.int64(0)
    heap = load(c, h.HEAP)
    value = np.int64(0)
    size = h.ITEMS + (4 * n + 7 & -8)
    if load(heap, h.IS_SHARED):
        mutex = shard_record(heap, shard_of(hashed)) + h.MUTEX
        call_at(load(heap, h.LOCK), mutex)
        value = find_object(heap, first, n, domain, hashed)
        offset = 0 if value else allocate_shared(c, first, n, domain, size)
        if offset:
            value = write_object(heap, offset, first, n, domain, hashed)
        call_at(load(heap, h.UNLOCK), mutex)
    else:
        offset = align(load(heap, h.TOP), domain)
        if has_room(heap, offset + size):
            value = write_object(heap, offset, first, n, domain, hashed)
            release(heap, h.TOP, offset + size)  # last, since a checkpoint may be reading
    if value == 0:
        store(heap, h.FULL, 1)
        store(heap, h.HALT, 1)
        store(load(heap, h.SEARCH_HALT), 0, 1)
        store(c, h.STATUS, h.FAILED)
    return value


@njit(**CALLED)
def intern(c, first, domain):
    """The id of the object on the stack: a sorted set, or the values for this domain."""
    heap = load(c, h.HEAP)
    n = (load(c, h.STACK) - first) >> 2
    store(c, h.STACK, first)
    hashed = hash_items(first, n, domain)
    return find_object(heap, first, n, domain, hashed) or add_object(c, first, n, domain, hashed)


@njit(**INLINED)
def push_items(c, items, n):
    top = load(c, h.STACK)
    for start in range(0, n, SCAN_IDS):
        copy_ids(items + 4 * start, top + 4 * start)
    store(c, h.STACK, top + 4 * n)


# the cache of operators: each entry has two operands, a tag for the operator, and the result


@njit(**INLINED)
def cache_entry(c, left, right, tag):
    return c + h.CACHE + (hash_words(left | right << 32, tag) & h.CACHE_BYTES - 16)


@njit(**INLINED)
def quick_entry(c, left, right, tag):
    """For an operator that is quick, so that only an entry in the processor's cache helps."""
    return c + h.QUICK_CACHE + (hash_words(left | right << 32, tag) & h.QUICK_CACHE_BYTES - 16)


@njit(**INLINED)
def read_cache(entry, left, right, tag):
    """The result that an entry has for these operands; 0 if it has none."""
    last = load(entry, 1)
    if (load(entry, 0) ^ (left | right << 32)) | (last & h.ID_MASK ^ tag):
        return np.int64(0)
    return upper_id(last)


@njit(**INLINED)
def write_cache(c, entry, left, right, tag, result):
    """Returns the result."""
    if load(c, h.STATUS) == 0:
        store(entry, 0, left | right << 32)
        store(entry, 1, tag | result << 32)
    return result


# order


@njit(**INLINED)
def kind_rank(own_class):
    if own_class == h.NUMBER:
        return NUMBERS
    if own_class == h.STRING:
        return STRINGS
    if own_class == h.BOOLEAN:
        return BOOLEANS
    if own_class == h.FUNCTION:
        return FUNCTIONS
    return SETS if own_class == h.SET else MODEL_VALUES


@njit(**CALLED)
def compare(c, left, right):
    """Negative, 0 or positive. The order is total, but raises a doubt where TLC has none."""
    while left != right:
        if left & right & 1:
            return to_number(left) - to_number(right)
        left_class = class_of(left)
        right_class = class_of(right)
        if left_class != right_class or left_class == h.NUMBER:
            if not are_comparable(left_class, right_class):
                raise_doubt(c)
            if kind_rank(left_class) != kind_rank(right_class):
                return kind_rank(left_class) - kind_rank(right_class)
            if kind_rank(left_class) == NUMBERS:
                return any_number(c, left) - any_number(c, right)
        if left & 2:
            return left - right
        has_other_domain = left_class == h.FUNCTION and domain_of(c, left) != domain_of(c, right)
        if has_other_domain and have_clashing_domains(c, left, right):
            raise_doubt(c)
        n = length_of(c, left)
        if n != length_of(c, right):
            return n - length_of(c, right)
        if has_other_domain:
            left = domain_of(c, left)
            right = domain_of(c, right)
            continue
        position = first_difference(items_of(c, left), items_of(c, right), n)
        if position >= n:  # one of them is no value
            return left - right
        left = get32(items_of(c, left), position)
        right = get32(items_of(c, right), position)
    return np.int64(0)


@njit(**CALLED)
def count_smaller(c, items, n, value):
    """How many of these sorted items are less than a value."""
    low = np.int64(0)
    high = n
    while low < high:
        middle = (low + high) >> 1
        if compare(c, get32(items, middle), value) < 0:
            low = middle + 1
        else:
            high = middle
    return low


@njit(**CALLED)
def find_position(c, elements, value):
    """The position of a value in a set; -1 if it is absent."""
    items = items_of(c, elements)
    n = length_of(c, elements)
    if n <= MAX_SCANNED:
        position = scan(items, n, value)
        return position if position < n else np.int64(-1)
    status = load(c, h.STATUS)
    position = count_smaller(c, items, n, value)
    store(c, h.STATUS, status)
    return position if position < n and get32(items, position) == value else np.int64(-1)


@njit(**INLINED)
def check_comparable(c, elements, value):
    """Raises a doubt if a value that a set does not have cannot be compared with its elements."""
    if not are_comparable(element_class(c, elements), class_of(value)):
        raise_doubt(c)
    elif value & 3 == 0:  # if any element clashes with it, a neighbour does
        count_smaller(c, items_of(c, elements), length_of(c, elements), value)


@njit(**CALLED)
def merge_items(c, left, left_end, right, right_end, out):
    """Merges two sorted lists of ids, keeping duplicates. Returns the end of the output."""
    while left < left_end or right < right_end:
        if right == right_end or (
            left < left_end and compare(c, get32(left, 0), get32(right, 0)) <= 0
        ):
            put32(out, 0, get32(left, 0))
            left += 4
        else:
            put32(out, 0, get32(right, 0))
            right += 4
        out += 4
    return out


@njit(**CALLED)
def sort_items(c, first, n):
    """Sorts the top of the stack. Returns the address of the result, which may be above it."""
    width = MAX_INSERTION_SORT
    for position in range(n):
        value = get32(first, position)
        start = position - position % width
        hole = position
        while hole > start and compare(c, get32(first, hole - 1), value) > 0:
            put32(first, hole, get32(first, hole - 1))
            hole -= 1
        put32(first, hole, value)
    source = first
    target = first + 4 * n
    while width < n:
        for start in range(0, n, 2 * width):
            middle = source + 4 * min(start + width, n)
            end = source + 4 * min(start + 2 * width, n)
            merge_items(c, source + 4 * start, middle, middle, end, target + 4 * start)
        source, target = target, source
        width *= 2
    return source


@njit(**CALLED)
def intern_distinct(c, first, source, n):
    """The set of the `n` sorted ids at `source`, which is `first` or above it on the stack."""
    kept = np.int64(0)
    for position in range(n):
        value = get32(source, position)
        if kept == 0 or get32(first, kept - 1) != value:
            put32(first, kept, value)
            kept += 1
    store(c, h.STACK, first + 4 * kept)
    return intern(c, first, np.int64(0))


@njit(**CALLED)
def intern_set(c, first, is_lenient):
    """The set of the ids on the stack, in any order.

    is_lenient: raise no doubt about elements that cannot be compared.
    """
    n = (load(c, h.STACK) - first) >> 2
    status = load(c, h.STATUS)
    source = sort_items(c, first, n)
    if is_lenient:
        store(c, h.STATUS, status)
    return intern_distinct(c, first, source, n)
