"""Interns sets and functions, and orders values as TLC does.

All threads share the heap. Objects never change, and a hash table finds them; its entries are
(hash << 32 | id). Its shards have a lock each, and move to the next larger table one by one.
Readers take no lock. A reader that misses takes the lock and looks again, so it does no harm that a
replaced table reads as empty. Each thread adds objects to a block of its own.

An object is built on the stack of the context, from the address `first` to the top. Each function
that interns one pops it.
"""

import numpy as np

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
from ..table import MULTIPLIER, SEED, called, inlined
from . import heap_fields as fields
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


@inlined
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
    return np.int64(fold_multiply(hashed, MULTIPLIER)) & fields.ID_MASK


@inlined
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


@inlined
def shard_of(hashed):
    return hashed >> 32 - fields.LOG_SHARDS


@inlined
def table_address(heap, bits, shard):
    return load(heap, fields.TABLES) + (8 * (fields.SHARDS + shard) << bits - fields.LOG_SHARDS)


@inlined
def shard_record(heap, shard):
    return load(heap, fields.LOCKS) + fields.LOCK_BYTES * shard


@inlined
def is_object(heap, value, first, n, domain):
    """Does an id name the object with these items and this domain (0 for a set)?"""
    address = heap + 2 * value
    return (
        get32(address, 0) >> fields.LENGTH_SHIFT == n
        and (get32(address, 1) if is_function(value) else 0) == domain
        and first_difference(address + fields.ITEMS, first, n) >= n
    )


@inlined
def find_object(heap, first, n, domain, hashed):
    """The id of the object with these items and this domain (0 for a set); 0 if there is none."""
    bits = acquire(load(heap, fields.SHARD_BITS), shard_of(hashed))
    table = table_address(heap, bits, shard_of(hashed))
    mask = (1 << bits - fields.LOG_SHARDS) - 1
    slot = hashed & mask
    while True:
        entry = acquire(table, slot)
        if entry == 0:
            return np.int64(0)
        if upper_id(entry) == hashed and is_object(heap, entry & fields.ID_MASK, first, n, domain):
            return entry & fields.ID_MASK
        slot = (slot + 1) & mask


@inlined
def add_entry(table, bits, entry):
    mask = (1 << bits - fields.LOG_SHARDS) - 1
    slot = upper_id(entry) & mask
    while load(table, slot):
        slot = (slot + 1) & mask
    release(table, slot, entry)


@called
def grow_shard(heap, shard, bits):
    """The last shard to leave a table frees it."""
    table = table_address(heap, bits, shard)
    for slot in range(1 << bits - fields.LOG_SHARDS):
        if load(table, slot):
            add_entry(table_address(heap, bits + 1, shard), bits + 1, load(table, slot))
    fetch_add(load(heap, fields.SHARD_BITS), shard, 1)
    least = greatest = bits + 1
    for other in range(fields.SHARDS):
        least = min(least, acquire(load(heap, fields.SHARD_BITS), other))
        greatest = max(greatest, acquire(load(heap, fields.SHARD_BITS), other))
    release(heap, fields.TABLE_BITS, greatest)
    if least > bits >= MIN_RELEASED_BITS:
        whole = table_address(heap, bits, 0)
        call_at(load(heap, fields.RELEASE), whole, 8 << bits, load(heap, fields.RELEASE_ADVICE))


@inlined
def register_object(heap, value, hashed):
    """Enters an object into its shard, which is doubled when it is half full.

    Returns whether there was room.
    """
    shard = shard_of(hashed)
    bits = load(load(heap, fields.SHARD_BITS), shard)
    objects = load(shard_record(heap, shard), 0) + 1
    if 2 * objects > 1 << bits - fields.LOG_SHARDS:
        if 16 << bits > load(heap, fields.LIMIT):
            return False
        grow_shard(heap, shard, bits)
        bits += 1
    store(shard_record(heap, shard), 0, objects)
    add_entry(table_address(heap, bits, shard), bits, hashed << 32 | value)
    return True


@inlined
def describe_set(first, n):
    """The flags of a set's header, and the class of its elements."""
    common = np.int64(fields.MODEL_VALUE)
    for position in range(n):
        own = class_of(get32(first, position))
        if own != common and own != fields.MODEL_VALUE:
            common = own if common == fields.MODEL_VALUE else np.int64(fields.MIXED)
    if n == 0:
        return fields.SEQUENCE, common
    is_interval = get32(first, 0) == from_number(1) and get32(first, n - 1) == from_number(n)
    return (fields.SEQUENCE if is_interval and common == fields.NUMBER else 0), common


@inlined
def has_room(heap, end):
    return end + (8 << acquire(heap, fields.TABLE_BITS)) <= load(heap, fields.LIMIT)


@inlined
def align(top, domain):
    """The first offset whose id says whether it is a function."""
    return top + ((top ^ (2 * fields.FUNCTION if domain else 0)) & 8)


@inlined
def take_bytes(heap, size):
    """The offset of so many new bytes; 0 if the heap is full."""
    if not has_room(heap, acquire(heap, fields.TOP) + size):
        return np.int64(0)
    top = fetch_add(heap, fields.TOP, size)
    return top if has_room(heap, top + size) else np.int64(0)


@inlined
def allocate_shared(context, first, n, domain, size):
    """The offset for an object while other threads add theirs; 0 if the heap is full."""
    heap = load(context, fields.HEAP)
    newest = domain
    for position in range(n):
        part = get32(first, position)
        newest = max(newest, 0 if part & 3 else part)
    offset = align(load(context, fields.BLOCK_TOP), domain)
    fits = offset + size <= load(context, fields.BLOCK_END) and load(
        context, fields.BLOCK_EPOCH
    ) == load(heap, fields.EPOCH)
    # An object must follow its parts, so that each prefix of the heap is complete.
    if size > BLOCK_BYTES // 4 or (fits and 2 * newest > offset):
        top = take_bytes(heap, size + 8)
        return align(top, domain) if top else top
    if not fits:
        top = take_bytes(heap, BLOCK_BYTES)
        if top == 0:
            return top
        offset = align(top, domain)
        store(context, fields.BLOCK_END, top + BLOCK_BYTES)
        store(context, fields.BLOCK_EPOCH, load(heap, fields.EPOCH))
    store(context, fields.BLOCK_TOP, offset + size)
    return offset


@called
def write_object(heap, offset, first, n, domain, hashed):
    """Returns its id; 0 if the table is full."""
    address = heap + offset
    if domain:
        flags = get32(heap + 2 * domain, 0) & fields.SEQUENCE
        second = domain
    else:
        flags, second = describe_set(first, n)
    put32(address, 0, n << fields.LENGTH_SHIFT | flags)
    put32(address, 1, second)
    for position in range(n):
        put32(address + fields.ITEMS, position, get32(first, position))
    prefetch(address + WRITE_AHEAD)
    if register_object(heap, offset >> 1, hashed):
        return offset >> 1
    for position in range(n + fields.ITEMS // 4):  # makes it padding again
        put32(address, position, 0)
    return np.int64(0)


@called
def add_object(context, first, n, domain, hashed):
    """The id of an object that was not found, though another thread may have added it since."""
    if load(context, fields.STATUS):  # the items may be no values
        return np.int64(0)
    heap = load(context, fields.HEAP)
    value = np.int64(0)
    size = fields.ITEMS + (4 * n + 7 & -8)
    if load(heap, fields.IS_SHARED):
        mutex = shard_record(heap, shard_of(hashed)) + fields.MUTEX
        call_at(load(heap, fields.LOCK), mutex)
        value = find_object(heap, first, n, domain, hashed)
        offset = 0 if value else allocate_shared(context, first, n, domain, size)
        if offset:
            value = write_object(heap, offset, first, n, domain, hashed)
        call_at(load(heap, fields.UNLOCK), mutex)
    else:
        offset = align(load(heap, fields.TOP), domain)
        if has_room(heap, offset + size):
            value = write_object(heap, offset, first, n, domain, hashed)
            release(heap, fields.TOP, offset + size)  # last, since a checkpoint may be reading
    if value == 0:
        store(heap, fields.FULL, 1)
        store(heap, fields.HALT, 1)
        store(load(heap, fields.SEARCH_HALT), 0, 1)
        store(context, fields.STATUS, fields.FAILED)
    return value


@called
def intern(context, first, domain):
    """The id of the object on the stack: a sorted set, or the values for this domain."""
    heap = load(context, fields.HEAP)
    n = (load(context, fields.STACK) - first) >> 2
    store(context, fields.STACK, first)
    hashed = hash_items(first, n, domain)
    return find_object(heap, first, n, domain, hashed) or add_object(
        context, first, n, domain, hashed
    )


@inlined
def push_items(context, items, n):
    top = load(context, fields.STACK)
    for start in range(0, n, SCAN_IDS):
        copy_ids(items + 4 * start, top + 4 * start)
    store(context, fields.STACK, top + 4 * n)


# the cache of operators: each entry has two operands, a tag for the operator, and the result


@inlined
def cache_entry(context, left, right, tag):
    return context + fields.CACHE + (hash_words(left | right << 32, tag) & fields.CACHE_BYTES - 16)


@inlined
def quick_entry(context, left, right, tag):
    """For an operator that is quick, so that only an entry in the processor's cache helps."""
    return (
        context
        + fields.QUICK_CACHE
        + (hash_words(left | right << 32, tag) & fields.QUICK_CACHE_BYTES - 16)
    )


@inlined
def read_cache(entry, left, right, tag):
    """The result that an entry has for these operands; 0 if it has none."""
    last = load(entry, 1)
    if (load(entry, 0) ^ (left | right << 32)) | (last & fields.ID_MASK ^ tag):
        return np.int64(0)
    return upper_id(last)


@inlined
def write_cache(context, entry, left, right, tag, result):
    """Returns the result."""
    if load(context, fields.STATUS) == 0:
        store(entry, 0, left | right << 32)
        store(entry, 1, tag | result << 32)
    return result


# order


@inlined
def kind_rank(own_class):
    if own_class == fields.NUMBER:
        return NUMBERS
    if own_class == fields.STRING:
        return STRINGS
    if own_class == fields.BOOLEAN:
        return BOOLEANS
    if own_class == fields.FUNCTION:
        return FUNCTIONS
    return SETS if own_class == fields.SET else MODEL_VALUES


@called
def compare(context, left, right):
    """Negative, 0 or positive. The order is total, but raises a doubt where TLC has none."""
    while left != right:
        if left & right & 1:
            return to_number(left) - to_number(right)
        left_class = class_of(left)
        right_class = class_of(right)
        if left_class != right_class or left_class == fields.NUMBER:
            if not are_comparable(left_class, right_class):
                raise_doubt(context)
            if kind_rank(left_class) != kind_rank(right_class):
                return kind_rank(left_class) - kind_rank(right_class)
            if kind_rank(left_class) == NUMBERS:
                return any_number(context, left) - any_number(context, right)
        if left & 2:
            return left - right
        has_other_domain = left_class == fields.FUNCTION and domain_of(context, left) != domain_of(
            context, right
        )
        if has_other_domain and have_clashing_domains(context, left, right):
            raise_doubt(context)
        n = length_of(context, left)
        if n != length_of(context, right):
            return n - length_of(context, right)
        if has_other_domain:
            left = domain_of(context, left)
            right = domain_of(context, right)
            continue
        position = first_difference(items_of(context, left), items_of(context, right), n)
        if position >= n:  # one of them is no value
            return left - right
        left = get32(items_of(context, left), position)
        right = get32(items_of(context, right), position)
    return np.int64(0)


@called
def count_smaller(context, items, n, value):
    """How many of these sorted items are less than a value."""
    low = np.int64(0)
    high = n
    while low < high:
        middle = (low + high) >> 1
        if compare(context, get32(items, middle), value) < 0:
            low = middle + 1
        else:
            high = middle
    return low


@called
def find_position(context, elements, value):
    """The position of a value in a set; -1 if it is absent."""
    items = items_of(context, elements)
    n = length_of(context, elements)
    if n <= MAX_SCANNED:
        position = scan(items, n, value)
        return position if position < n else np.int64(-1)
    status = load(context, fields.STATUS)
    position = count_smaller(context, items, n, value)
    store(context, fields.STATUS, status)
    return position if position < n and get32(items, position) == value else np.int64(-1)


@inlined
def check_comparable(context, elements, value):
    """Raises a doubt if a value that a set does not have cannot be compared with its elements."""
    if not are_comparable(element_class(context, elements), class_of(value)):
        raise_doubt(context)
    elif value & 3 == 0:  # if any element clashes with it, a neighbour does
        count_smaller(context, items_of(context, elements), length_of(context, elements), value)


@called
def merge_items(context, left, left_end, right, right_end, out):
    """Merges two sorted lists of ids, keeping duplicates. Returns the end of the output."""
    while left < left_end or right < right_end:
        if right == right_end or (
            left < left_end and compare(context, get32(left, 0), get32(right, 0)) <= 0
        ):
            put32(out, 0, get32(left, 0))
            left += 4
        else:
            put32(out, 0, get32(right, 0))
            right += 4
        out += 4
    return out


@called
def sort_items(context, first, n):
    """Sorts the top of the stack. Returns the address of the result, which may be above it."""
    width = MAX_INSERTION_SORT
    for position in range(n):
        value = get32(first, position)
        start = position - position % width
        hole = position
        while hole > start and compare(context, get32(first, hole - 1), value) > 0:
            put32(first, hole, get32(first, hole - 1))
            hole -= 1
        put32(first, hole, value)
    source = first
    target = first + 4 * n
    while width < n:
        for start in range(0, n, 2 * width):
            middle = source + 4 * min(start + width, n)
            end = source + 4 * min(start + 2 * width, n)
            merge_items(context, source + 4 * start, middle, middle, end, target + 4 * start)
        source, target = target, source
        width *= 2
    return source


@called
def intern_distinct(context, first, source, n):
    """The set of the `n` sorted ids at `source`, which is `first` or above it on the stack."""
    kept = np.int64(0)
    for position in range(n):
        value = get32(source, position)
        if kept == 0 or get32(first, kept - 1) != value:
            put32(first, kept, value)
            kept += 1
    store(context, fields.STACK, first + 4 * kept)
    return intern(context, first, np.int64(0))


@called
def intern_set(context, first, is_lenient):
    """The set of the ids on the stack, in any order.

    is_lenient: raise no doubt about elements that cannot be compared.
    """
    n = (load(context, fields.STACK) - first) >> 2
    status = load(context, fields.STATUS)
    source = sort_items(context, first, n)
    if is_lenient:
        store(context, fields.STATUS, status)
    return intern_distinct(context, first, source, n)
