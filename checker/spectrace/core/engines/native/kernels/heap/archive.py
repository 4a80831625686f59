"""Converts TLA+ values between the heap and an archive, in which similar values share memory.

The heap stores each set or function (an *object*) as one array of 32-bit ids. If a spec adds an
element to a set in every step, all these sets together take quadratic memory. The search then keeps
the values of its stored states in an *archive* (../../tla/archive.py), and *restores* a state to
the heap only to evaluate it. `successors` and `screen` wrap the kernels of steps.py in these
conversions. Two tables remember which ids correspond.

The archive is a second heap that stores lists of ids, each once. An object becomes the list of its
items, followed by its domain or by NO_DOMAIN. A long list is cut into *chunks*, and replaced by the
list of their ids, until it is short. That list, followed by the number of these rounds, stands for
the object.

The ids decide where a chunk ends, and not their positions. So one more item changes about one chunk
in each round, wherever it is. With cuts after c and f:

    {a, b, c, d, e, f, g}       X = a b c    Y = d e f      Z = g NO_DOMAIN    X Y Z 1
    {a, b, c, d, d2, e, f, g}                W = d d2 e f                      X W Z 1

Invariant: two values are equal exactly if their ids in the archive are, since the cuts depend only
on the value, and the value can be read from its list.

`archive` is the address of the words of archive_fields.py. `context` is that of the thread's data
for the heap, such as its stack of ids, and `own` is the same for the archive.
"""

import numpy as np

from ..instructions import call_at, get32, load, put32, store
from ..kernel_code import kernel
from ..table import called, copy, inlined
from . import archive_fields as fields
from . import heap_fields as heap_words
from .store import (
    add_object,
    find_object,
    first_difference,
    hash_items,
    intern,
    push_items,
    shard_record,
)
from .values import (
    address_of,
    count_pushed,
    domain_of,
    from_number,
    is_function,
    is_object,
    items_of,
    length_of,
    push_id,
    skip_ids,
    to_number,
)

NO_DOMAIN = heap_words.FALSE
# The word of a chunk that names the chunk that followed it. In a set it has the class of the
# elements, which a list does not need. A class is below FIRST_ID, so it is not taken for a chunk.
FOLLOWER = heap_words.ELEMENT_CLASS
MIN_CHUNK = 12  # ids; only the last chunk of a list may have fewer
MAX_CHUNK = 96
CUT_FACTOR = 0x9E3779B1  # with CUT_BITS, a hash that is 0 for one id in 16
CUT_BITS = 0xF0000000


@inlined
def locate_image(archive, table, value):
    """The address of an id's entry in one of the two tables. Ids of objects are 4 apart."""
    return load(archive, table) + value - load(archive, fields.FIRST_ID)


@inlined
def is_converted(archive, value):
    """Does a value have another id in the archive than in the heap?"""
    return is_object(value) & (value >= load(archive, fields.FIRST_ID))


@inlined
def note_pair(archive, restored, archived):
    put32(locate_image(archive, fields.ARCHIVED_IDS, restored), 0, archived)
    put32(locate_image(archive, fields.RESTORED_IDS, archived), 0, restored)


@called
def replace_ids(context, archive, table, first):
    """Replaces the ids on the stack, from `first` on, by their entries in one of the two tables.

    Returns whether all have one. If not, only those without an entry stay on the stack, as the work
    that `convert_ids` has to do first.
    """
    first_id = load(archive, fields.FIRST_ID)
    images = load(archive, table) - first_id
    missing = first
    for at in range(first, load(context, heap_words.STACK), heap_words.ID_BYTES):
        value = get32(at, 0)
        if is_object(value) and value >= first_id:
            image = get32(images + value, 0)
            if image:
                put32(at, 0, image)
            else:
                put32(missing, 0, value)
                missing += heap_words.ID_BYTES
    if missing > first:
        store(context, heap_words.STACK, missing)
    return missing == first


# into the archive


@inlined
def intern_list(archive, first, n):
    """Returns the archive's id for a list of `n` ids, which is stored like a set, but unsorted."""
    own = load(archive, fields.CONTEXT)
    no_domain = np.int64(0)
    hashed = hash_items(first, n, no_domain)
    found = find_object(load(own, heap_words.HEAP), first, n, no_domain, hashed)
    return found or add_object(own, first, n, no_domain, hashed)


@inlined
def find_cut(first, n):
    """The length of the first chunk of `n` ids."""
    length = min(MIN_CHUNK, n)
    while length < min(MAX_CHUNK, n) and get32(first, length - 1) * CUT_FACTOR & CUT_BITS:
        length += 1
    return length


@inlined
def begins_with(own, first, n, chunk):
    length = length_of(own, chunk)
    return length <= n and first_difference(items_of(own, chunk), first, length) >= length


@called
def cut_into_chunks(archive, first, n):
    """Replaces `n` ids by those of their chunks, and returns how many these are.

    Most of the list has been cut before. So each chunk notes the one that followed it, unless that
    was the last. Comparing with it is several times as fast as cutting and hashing again.
    """
    own = load(archive, fields.CONTEXT)
    chunks = start = previous = np.int64(0)
    while start < n and not load(own, heap_words.STATUS):
        rest = skip_ids(first, start)
        chunk = get32(address_of(own, previous), FOLLOWER) if previous else np.int64(0)
        if not (is_converted(archive, chunk) and begins_with(own, rest, n - start, chunk)):
            length = find_cut(rest, n - start)
            chunk = intern_list(archive, rest, length)
            if previous and start + length < n:
                put32(address_of(own, previous), FOLLOWER, chunk)
        put32(first, chunks, chunk)
        chunks += 1
        start += length_of(own, chunk)
        previous = chunk
    return chunks


@called
def archive_object(context, archive, value):
    """Archives an object, or else pushes its parts that have to be archived before."""
    first = load(context, heap_words.STACK)
    push_items(context, items_of(context, value), length_of(context, value))
    push_id(context, domain_of(context, value) if is_function(value) else NO_DOMAIN)
    if not replace_ids(context, archive, fields.ARCHIVED_IDS, first):
        return
    n = count_pushed(context, first)
    rounds = np.int64(0)
    while n > MIN_CHUNK:
        n = cut_into_chunks(archive, first, n)
        rounds += 1
    put32(first, n, from_number(rounds))
    store(context, heap_words.STACK, first)
    archived = intern_list(archive, first, n + 1)
    if load(load(archive, fields.CONTEXT), heap_words.STATUS):  # as if the heap were full
        heap = load(context, heap_words.HEAP)
        store(heap, heap_words.FULL, 1)
        store(heap, heap_words.HALT, 1)
        store(load(heap, heap_words.SEARCH_HALT), 0, 1)
        store(context, heap_words.STATUS, heap_words.FAILED)
    else:
        note_pair(archive, value, archived)


# back into the heap


@called
def join_chunks(context, own, first):
    """Replaces the ids of chunks on the stack by their contents, which undoes one round of cuts."""
    end = load(context, heap_words.STACK)
    for at in range(first, end, heap_words.ID_BYTES):
        push_items(context, items_of(own, get32(at, 0)), length_of(own, get32(at, 0)))
    n = count_pushed(context, end)
    for position in range(n):
        put32(first, position, get32(end, position))
    store(context, heap_words.STACK, skip_ids(first, n))


@called
def restore_object(context, archive, value):
    """Restores an object, or else pushes its parts that have to be restored before."""
    own = load(archive, fields.CONTEXT)
    first = load(context, heap_words.STACK)
    n = length_of(own, value) - 1
    push_items(context, items_of(own, value), n)
    for _ in range(to_number(get32(items_of(own, value), n))):
        join_chunks(context, own, first)
    if not replace_ids(context, archive, fields.RESTORED_IDS, first):
        return
    last = load(context, heap_words.STACK) - heap_words.ID_BYTES
    store(context, heap_words.STACK, last)
    domain = get32(last, 0)
    restored = intern(context, first, np.int64(0) if domain == NO_DOMAIN else domain)
    if restored:
        note_pair(archive, restored, value)


# rows


@called
def convert_ids(context, archive, table, ids, n):
    """Converts `n` ids in place, into the archive or out of it. False if memory has run out.

    `table` is ARCHIVED_IDS or RESTORED_IDS, and gives the direction. The stack has the objects that
    are still to do: values may be too deeply nested for recursion. One lock guards the archive.
    """
    own_heap = load(load(archive, fields.CONTEXT), heap_words.HEAP)
    mutex = shard_record(own_heap, 0) + heap_words.MUTEX
    call_at(load(own_heap, heap_words.LOCK), mutex)
    bottom = load(context, heap_words.STACK_START)
    store(context, heap_words.STATUS, 0)
    for position in range(n):
        wanted = get32(ids, position)
        if not is_converted(archive, wanted):
            continue
        store(context, heap_words.STACK, bottom)
        push_id(context, wanted)
        while count_pushed(context, bottom) and not load(context, heap_words.STATUS):
            top = load(context, heap_words.STACK) - heap_words.ID_BYTES
            if get32(locate_image(archive, table, get32(top, 0)), 0):
                store(context, heap_words.STACK, top)
            elif table == fields.ARCHIVED_IDS:
                archive_object(context, archive, get32(top, 0))
            else:
                restore_object(context, archive, get32(top, 0))
        put32(ids, position, get32(locate_image(archive, table, wanted), 0))
    call_at(load(own_heap, heap_words.UNLOCK), mutex)
    return load(context, heap_words.STATUS) == 0


@kernel("int64(int64, int64, int64, uint64[:, ::1], int64)")
def convert_rows(context, archive, table, rows, max_top):
    """Converts states in place, and stops early once the heap has more than `max_top` bytes.

    Returns how many are done, or 0 if memory has run out.
    """
    n = load(archive, fields.ROW_IDS)
    first = np.int64(rows.ctypes.data)
    for index in range(len(rows)):
        if not convert_ids(context, archive, table, skip_ids(first, index * n), n):
            return 0
        if load(load(context, heap_words.HEAP), heap_words.TOP) > max_top:
            return index + 1
    return len(rows)


@inlined
def restore_row(row, memo):
    """Restores a copy of an archived state, and returns its address; 0 if the heap is full.

    `memo` is the address of the words that the search keeps for this thread. They lead to the
    context and the archive, and have room for the copy.
    """
    context = load(memo, heap_words.MEMO_CONTEXT)
    archive = load(memo, fields.MEMO_ARCHIVE)
    n = load(archive, fields.ROW_IDS)
    restored = memo + 8 * fields.MEMO_ROW
    copy(row, restored, n >> 1)
    is_done = convert_ids(context, archive, np.int64(fields.RESTORED_IDS), restored, n)
    return restored if is_done else np.int64(0)


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def successors(row, out, cap, stats, event, memo):
    """`successors` of steps.py for archived rows. If memory runs out, the search is halted."""
    context = load(memo, heap_words.MEMO_CONTEXT)
    archive = load(memo, fields.MEMO_ARCHIVE)
    source = restore_row(row, memo)
    if source == 0:
        return 0
    rows = call_at(load(archive, fields.SUCCESSORS), source, out, cap, stats, event, memo)
    if rows <= cap:
        n = rows * load(archive, fields.ROW_IDS)
        convert_ids(context, archive, np.int64(fields.ARCHIVED_IDS), out, n)
    return rows


@kernel("int64(int64, int64, int64, int64)")
def screen(row, parent, want, memo):
    """`screen` of steps.py, which checks the invariants, for an archived row.

    That kernel does not read the parent, which is therefore not restored.
    """
    state = restore_row(row, memo)
    if state == 0:
        return 0
    return call_at(load(load(memo, fields.MEMO_ARCHIVE), fields.SCREEN), state, parent, want, memo)
