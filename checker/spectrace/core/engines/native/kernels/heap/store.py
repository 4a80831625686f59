"""Stores each TLA+ set and function once, and orders values as TLC does.

To *intern* such an *object* is to find or add it in the heap, and return its 32-bit id
(heap_fields.py has the layout). So equal values have equal ids, on which all operators rely. A set
has only one form because its elements are sorted by `compare`. Where TLC cannot compare two values,
that function *raises a doubt*: it sets a flag in the thread's `context`, so that the reference
evaluator in Python takes over. The small caches for the results of operators are here too.

An object is built on the stack of the context, from the address `first` to the top. Each function
that interns one pops it.

All threads share the heap. Objects never change, and a hash table finds them; its entries are
pack_ids(id, hash). The upper bits of the hash choose a *shard* of the table. The shards have a lock
each, and move to the next larger table one by one. Readers take no lock. A reader that misses takes
the lock and looks again, so it does no harm that a replaced table reads as empty. Each thread adds
objects to a block of the heap of its own.

Numba compiles these functions, and they work on raw addresses. `load(address, i)` and `store`
access the i-th 64-bit word there, `get32` and `put32` the i-th 32-bit word. `acquire` and `release`
are a load and a store with that memory order; they are not locks. Throughout, `n` is the number of
an object's *items* (a set's elements, or a function's values), and `domain` is the id of a
function's domain, or 0 for a set. The id 0 is no value. A doubt or a failure makes the context's
STATUS nonzero, and values are meaningless from then on.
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
    are_objects,
    are_small,
    cache_offset,
    class_of,
    count_pushed,
    domain_of,
    from_number,
    hash_words,
    have_clashing_domains,
    id_at,
    is_atom,
    is_function,
    is_object,
    items_of,
    length_of,
    lower_id,
    offset_of,
    pack_ids,
    padded_bytes,
    raise_doubt,
    scan,
    skip_ids,
    to_number,
    upper_id,
)

MAX_SCANNED = 128  # in larger sets a binary search is faster
MAX_INSERTION_SORT = 12
WRITE_AHEAD = 256  # bytes of the heap to fetch before objects are added there
BLOCK_BYTES = 1 << 12
SHARD_OBJECTS = 0  # the word of the record of a shard that counts its objects
MIN_RELEASED_BITS = 13  # smaller tables may share a page

# the order of the kinds of values
MODEL_VALUES, BOOLEANS, NUMBERS, STRINGS, FUNCTIONS, SETS = range(6)


# interning


@inlined
def hash_items(first, n, domain):
    """A hash of 32 bits."""
    hashed = np.uint64(pack_ids(domain, n)) ^ SEED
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
        different = differ_ids(skip_ids(left, start), skip_ids(right, start))
        if different:
            return start + lowest_bit(different)
        start += SCAN_IDS
        if start >= n:
            return start


@inlined
def shard_of(hashed):
    return hashed >> fields.ID_BITS - fields.LOG_SHARDS


@inlined
def table_address(heap, bits, shard):
    """Returns the address of a shard's slots in the table of 2**bits entries.

    Each size of table has its own place, at the offset `8 << bits`, and the shards divide it
    evenly.
    """
    return load(heap, fields.TABLES) + (8 * (fields.SHARDS + shard) << bits - fields.LOG_SHARDS)


@inlined
def shard_record(heap, shard):
    return load(heap, fields.LOCKS) + fields.LOCK_BYTES * shard


@inlined
def has_content(heap, value, first, n, domain):
    """Does an id name the object with these items and this domain (0 for a set)?"""
    address = heap + offset_of(value)
    return (
        get32(address, fields.HEADER) >> fields.LENGTH_SHIFT == n
        and (get32(address, fields.DOMAIN) if is_function(value) else 0) == domain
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
        if upper_id(entry) == hashed and has_content(heap, lower_id(entry), first, n, domain):
            return lower_id(entry)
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
    """Moves a shard to the table of twice the size. The last shard to leave a table frees it."""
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
    # No shard uses the old table any more, so `madvise` gives its pages back to the system.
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
    objects = load(shard_record(heap, shard), SHARD_OBJECTS) + 1
    if 2 * objects > 1 << bits - fields.LOG_SHARDS:
        if 16 << bits > load(heap, fields.LIMIT):  # the bytes of the next larger table
            return False
        grow_shard(heap, shard, bits)
        bits += 1
    store(shard_record(heap, shard), SHARD_OBJECTS, objects)
    add_entry(table_address(heap, bits, shard), bits, pack_ids(value, hashed))
    return True


@inlined
def describe_set(first, n):
    """Returns the flags of a set's header, and the class of its elements, which may be MIXED.

    The flag SEQUENCE marks the set 1..n, and a function with that domain inherits it. Untyped model
    values do not count for the class, as they can be compared with everything.
    """
    common = np.int64(fields.MODEL_VALUE)
    for position in range(n):
        own = class_of(get32(first, position))
        if own != common and own != fields.MODEL_VALUE:
            common = own if common == fields.MODEL_VALUE else np.int64(fields.MIXED)
    if n == 0:
        return fields.SEQUENCE, common
    # The items are sorted and distinct, so `n` numbers from 1 to n are all of 1..n.
    is_interval = get32(first, 0) == from_number(1) and get32(first, n - 1) == from_number(n)
    return (fields.SEQUENCE if is_interval and common == fields.NUMBER else 0), common


@inlined
def has_room(heap, end):
    """Do the objects up to the offset `end` fit into the limit, together with the hash table?"""
    return end + (8 << acquire(heap, fields.TABLE_BITS)) <= load(heap, fields.LIMIT)


@inlined
def align(top, domain):
    """Returns the first offset from `top` on whose id has the low bits for the object's kind.

    An id is half the offset. So a set is at a multiple of 16, and a function 8 bytes after one.
    """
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
    """Returns the offset for an object while other threads add theirs; 0 if the heap is full.

    The object normally goes into the thread's block, whose free part is BLOCK_TOP to BLOCK_END. The
    thread takes a new block if the object does not fit, or if the heap's EPOCH has risen, which
    invalidates all blocks. An object gets space of its own at the top of the heap if it is large,
    or if one of its parts lies above the block.
    """
    heap = load(context, fields.HEAP)
    newest = domain  # the part with the greatest id, and so the greatest offset
    for position in range(n):
        part = get32(first, position)
        newest = max(newest, part if is_object(part) else 0)
    offset = align(load(context, fields.BLOCK_TOP), domain)
    fits = offset + size <= load(context, fields.BLOCK_END) and (
        load(context, fields.BLOCK_EPOCH) == load(heap, fields.EPOCH)
    )
    # An object must follow its parts, so that each prefix of the heap is complete.
    if size > BLOCK_BYTES // 4 or (fits and offset_of(newest) > offset):
        top = take_bytes(heap, size + 8)  # `align` may skip 8 bytes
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
    """Writes an object at an offset and enters it into the table. Returns its id; 0 if full."""
    address = heap + offset
    if domain:
        flags = get32(heap + offset_of(domain), fields.HEADER) & fields.SEQUENCE
        second = domain
    else:
        flags, second = describe_set(first, n)
    put32(address, fields.HEADER, n << fields.LENGTH_SHIFT | flags)
    put32(address, fields.DOMAIN, second)  # or ELEMENT_CLASS
    for position in range(n):
        put32(address + fields.ITEMS, position, get32(first, position))
    prefetch(address + WRITE_AHEAD)
    if register_object(heap, id_at(offset), hashed):
        return id_at(offset)
    for position in range(n + fields.ITEMS // fields.ID_BYTES):  # makes it padding again
        put32(address, position, 0)
    return np.int64(0)


@called
def add_object(context, first, n, domain, hashed):
    """Adds an object that was not found, unless another thread was faster, and returns its id.

    If the heap is full, it halts the whole search and returns 0.
    """
    if load(context, fields.STATUS):  # the items may be no values
        return np.int64(0)
    heap = load(context, fields.HEAP)
    value = np.int64(0)
    size = fields.ITEMS + padded_bytes(n)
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
    n = count_pushed(context, first)
    store(context, fields.STACK, first)
    hashed = hash_items(first, n, domain)
    return find_object(heap, first, n, domain, hashed) or add_object(
        context, first, n, domain, hashed
    )


@inlined
def push_items(context, items, n):
    """Pushes `n` ids. It copies whole vectors, so it may overwrite the space above the new top."""
    top = load(context, fields.STACK)
    for start in range(0, n, SCAN_IDS):
        copy_ids(skip_ids(items, start), skip_ids(top, start))
    store(context, fields.STACK, skip_ids(top, n))


# the cache of operators: each entry has two operands, a tag for the operator, and the result


@inlined
def cache_entry(context, left, right, tag):
    hashed = hash_words(pack_ids(left, right), tag)
    return context + fields.CACHE + cache_offset(hashed, fields.CACHE_BYTES)


@inlined
def quick_entry(context, left, right, tag):
    """Like `cache_entry`, in a smaller cache.

    That is for operators so quick that only an entry in the processor's cache helps.
    """
    hashed = hash_words(pack_ids(left, right), tag)
    return context + fields.QUICK_CACHE + cache_offset(hashed, fields.QUICK_CACHE_BYTES)


@inlined
def read_cache(entry, left, right, tag):
    """The result that an entry has for these operands; 0 if it has none."""
    last = load(entry, fields.CACHE_RESULT)
    if (load(entry, fields.CACHE_OPERANDS) ^ pack_ids(left, right)) | (lower_id(last) ^ tag):
        return np.int64(0)
    return upper_id(last)


@inlined
def write_cache(context, entry, left, right, tag, result):
    """Caches the result of an operator, and returns it.

    A result with a doubt is not kept. So a hit shows that the operands have passed the checks of
    the operator, which may therefore come after the lookup.
    """
    if load(context, fields.STATUS) == 0:
        store(entry, fields.CACHE_OPERANDS, pack_ids(left, right))
        store(entry, fields.CACHE_RESULT, pack_ids(tag, result))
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
    """Compares two values, and returns a negative number, 0 or a positive one.

    The order is total, but raises a doubt where TLC has none. Objects of one kind are ordered by
    length, then by domain, and then by their first different item.
    """
    while left != right:
        if are_small(left, right):  # both are numbers that are stored in their ids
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
        # An atom is a Boolean, string or model value here. Both values are of one kind by now, and
        # such atoms are ordered as their ids.
        if is_atom(left):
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
        if position >= n:  # different ids with equal content, so one of them is no value
            return left - right
        left = get32(items_of(context, left), position)
        right = get32(items_of(context, right), position)
    return np.int64(0)


@inlined
def is_smaller(context, left, right):
    """Is `left` less than `right`? It is cached, as the same elements recur in many sets."""
    if not are_objects(left, right):
        return compare(context, left, right) < 0
    entry = cache_entry(context, left, right, fields.ORDER)
    known = read_cache(entry, left, right, fields.ORDER)
    if known == 0:
        known = fields.TRUE if compare(context, left, right) < 0 else fields.FALSE
        write_cache(context, entry, left, right, fields.ORDER, known)
    return known == fields.TRUE


@called
def count_smaller(context, items, n, value):
    """How many of these sorted items are less than a value."""
    low = np.int64(0)
    high = n
    while low < high:
        middle = (low + high) >> 1
        if is_smaller(context, get32(items, middle), value):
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
    # The order is total, so the search is right even where `compare` raises a doubt.
    status = load(context, fields.STATUS)
    position = count_smaller(context, items, n, value)
    store(context, fields.STATUS, status)
    return position if position < n and get32(items, position) == value else np.int64(-1)


@called
def merge_items(context, left, left_end, right, right_end, out):
    """Merges two sorted lists of ids, keeping duplicates. Returns the end of the output."""
    while left < left_end or right < right_end:
        if right == right_end or (
            left < left_end and not is_smaller(context, get32(right, 0), get32(left, 0))
        ):
            put32(out, 0, get32(left, 0))
            left += fields.ID_BYTES
        else:
            put32(out, 0, get32(right, 0))
            right += fields.ID_BYTES
        out += fields.ID_BYTES
    return out


@called
def is_ascending(context, items, n):
    position = 1
    while (
        position < n and compare(context, get32(items, position - 1), get32(items, position)) <= 0
    ):
        position += 1
    return position == n


@called
def sort_items(context, first, n):
    """Sorts the top of the stack. Returns the address of the result, which may be above it.

    Short runs are sorted by insertion, and then merged back and forth with the space above.
    """
    width = MAX_INSERTION_SORT
    if n > MAX_SCANNED and is_ascending(context, first, n):  # as the elements of a filter are
        return first
    for position in range(n):
        value = get32(first, position)
        start = position - position % width
        hole = position
        while hole > start and is_smaller(context, value, get32(first, hole - 1)):
            put32(first, hole, get32(first, hole - 1))
            hole -= 1
        put32(first, hole, value)
    source = first
    target = skip_ids(first, n)
    while width < n:
        for start in range(0, n, 2 * width):
            middle = skip_ids(source, min(start + width, n))
            end = skip_ids(source, min(start + 2 * width, n))
            merge_items(
                context, skip_ids(source, start), middle, middle, end, skip_ids(target, start)
            )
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
    store(context, fields.STACK, skip_ids(first, kept))
    return intern(context, first, np.int64(0))


@called
def intern_set(context, first, is_lenient):
    """The set of the ids on the stack, in any order.

    is_lenient: raise no doubt about elements that cannot be compared.
    """
    n = count_pushed(context, first)
    status = load(context, fields.STATUS)
    source = sort_items(context, first, n)
    if is_lenient:
        store(context, fields.STATUS, status)
    return intern_distinct(context, first, source, n)
