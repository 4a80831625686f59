"""Writes TLA+ values as bytes that do not depend on the heap, and reads them again.

In memory, a set or function (an *object*) is a 32-bit id that points into the heap. The search from
disk (../../tla/disk.py) empties the heap again and again, so it stores states as these bytes, and
compares them in this form. The ids of numbers and *atoms*, such as strings, stay valid.

To keep states short, a *dictionary* that all threads share numbers the short objects that are seen
first. A value starts with a *token*, an integer in base 128. That of a number or an atom is its id.
Otherwise:

| low bits | value | upper bits |
|---|---|---|
| `000` | an entry of the dictionary | its number; 0 for the id 0 |
| `0100` | a set, whose elements follow | their number |
| `1100` | a function, whose domain and values follow | their number |

So {1, 2}, whose elements have the ids 3 and 5, is the bytes 0x24 3 5. If these become entry 1 of
the dictionary, the set is written as the one byte 8.

Invariant: equal values have equal bytes. That needs an object to enter the dictionary when it is
first written or never, which holds because no reason to refuse it ever ends: entries are not
removed. `dictionary` is the address of the words of serial_fields.py.
"""

import numpy as np
from numba import njit

from ..instructions import acquire, call_at, get32, get_byte, load, put32, put_byte, store
from ..kernel_code import kernel
from ..search.bytestrings import are_equal, copy_bytes, hash_bytes
from ..table import CALLED, called, inlined
from . import heap_fields
from . import serial_fields as fields
from .intrinsics import frame_address, release
from .steps import begin, holds, use_states, write_keys
from .store import intern
from .values import (
    class_of,
    domain_of,
    element_class,
    hash_words,
    is_function,
    is_object,
    items_of,
    length_of,
    lower_id,
    pack_ids,
    push_id,
    skip_ids,
    upper_id,
)

DIGIT_BITS = 7  # of a token in each of its bytes
CONTINUED = 1 << DIGIT_BITS  # set in all of them but the last
# the bits of the token of an object, as in the table above
INLINE = 4
HAS_DOMAIN = 8
LENGTH_SHIFT = 4
ENTRY_SHIFT = 3
MAX_ENTRY_BYTES = 255
# A shape gets one part in this many of the dictionary. So sets of messages, of which there are as
# many as states, leave room for the messages that appear later.
SHAPE_SHARE = 16


# the dictionary


@inlined
def find_slot(dictionary, start, size):
    """Looks up some bytes. Returns the number of their entry, or 0, and the address of its slot."""
    position = hash_bytes(start, size) >> 1
    while True:
        slot = load(dictionary, fields.TABLE) + 8 * (
            position & 2 * load(dictionary, fields.CAPACITY) - 1
        )
        number = acquire(slot, 0)
        entry = load(dictionary, fields.DATA) + get32(load(dictionary, fields.OFFSETS), number)
        if number == 0 or (get_byte(entry) == size and are_equal(entry + 1, start, size)):
            return number, slot
        position += 1


@inlined
def register_entry(dictionary, slot, size):
    """Numbers the entry whose bytes were just written after the others, and puts it in its slot."""
    number = load(dictionary, fields.COUNT)
    put32(load(dictionary, fields.OFFSETS), number, load(dictionary, fields.SIZE))
    release(slot, 0, number)
    release(dictionary, fields.SIZE, load(dictionary, fields.SIZE) + 1 + size)
    release(dictionary, fields.COUNT, number + 1)
    return number


@kernel("int64(int64, int64)")
def index_entries(dictionary, end):
    """Enters the entries that were read from a file, up to the offset `end`."""
    while load(dictionary, fields.SIZE) < end and load(dictionary, fields.COUNT) < load(
        dictionary, fields.CAPACITY
    ):
        entry = load(dictionary, fields.DATA) + load(dictionary, fields.SIZE)
        register_entry(
            dictionary, find_slot(dictionary, entry + 1, get_byte(entry))[1], get_byte(entry)
        )
    return 0


@inlined
def find_shape(context, value):
    """Returns the *shape* of an object, a hash of its rough type.

    That is the class of its keys, with the number of fields of a record or else its first item's
    class.
    """
    n = length_of(context, value)
    keys = element_class(context, domain_of(context, value)) if is_function(value) else -1
    items = class_of(get32(items_of(context, value), 0)) if n else -1
    return hash_words(keys, n if keys == heap_fields.STRING else items) & fields.SHAPES - 1


@inlined
def has_room(dictionary, shape, size):
    capacity = load(dictionary, fields.CAPACITY)
    return (
        acquire(load(dictionary, fields.SHAPE_COUNTS), shape) * SHAPE_SHARE < capacity
        and acquire(dictionary, fields.COUNT) < capacity
        and acquire(dictionary, fields.SIZE) + size < fields.MEAN_ENTRY_BYTES * capacity
    )


@called
def enter_object(context, dictionary, shape, start, size):
    """The number of the entry with these bytes, which is added if there is room; else 0."""
    # The room is tested before the lookup, as another thread may give the last room to the same
    # object in between.
    may_add = has_room(dictionary, shape, size)
    number = find_slot(dictionary, start, size)[0]
    if number or not may_add:
        return number
    heap = load(context, heap_fields.HEAP)
    mutex = load(heap, heap_fields.LOCKS) + heap_fields.MUTEX  # any will do
    call_at(load(heap, heap_fields.LOCK), mutex)
    number, slot = find_slot(dictionary, start, size)
    if number == 0 and has_room(dictionary, shape, size):
        entry = load(dictionary, fields.DATA) + load(dictionary, fields.SIZE)
        put_byte(entry, size)
        copy_bytes(start, entry + 1, size)
        number = register_entry(dictionary, slot, size)
        counts = load(dictionary, fields.SHAPE_COUNTS)
        release(counts, shape, load(counts, shape) + 1)
    call_at(load(heap, heap_fields.UNLOCK), mutex)
    return number


# writing: each function returns the address after its bytes, which is `end` or more if it fails


@inlined
def is_own_token(value):
    """Is this id its own token? The other tokens look like the ids of objects."""
    return not is_object(value) or value == 0


@inlined
def write_token(token, out):
    while token >= CONTINUED:
        put_byte(out, token | CONTINUED)
        out += 1
        token >>= DIGIT_BITS
    put_byte(out, token)
    return out + 1


@inlined
def token_slot(dictionary, value):
    """Returns the address of an object's entry in the cache from ids to tokens."""
    return load(dictionary, fields.TOKENS) + 8 * (
        value >> 3 & load(dictionary, fields.CAPACITY) - 1
    )


@njit("int64(int64, int64, int64, int64, int64, int64)", **CALLED)
def write_values(context, dictionary, ids, n, out, end):
    """Writes the `n` values whose ids are at the address `ids` to `out`."""
    if frame_address() < load(context, heap_fields.FRAME_LIMIT):
        return end
    for position in range(n):
        if out >= end:
            break
        value = get32(ids, position)
        if is_own_token(value):
            out = write_token(value, out)
            continue
        cached = acquire(token_slot(dictionary, value), 0)
        if lower_id(cached) == value:
            out = write_token(upper_id(cached), out)
            continue
        start = out
        length = length_of(context, value)
        # In the heap, the id of a function's domain comes right before its values. So it is written
        # as one more item, and `domains` is 1 or 0.
        domains = np.int64(is_function(value))  # it precedes the items
        out = write_token(length << LENGTH_SHIFT | HAS_DOMAIN * domains | INLINE, out)
        out = write_values(
            context,
            dictionary,
            skip_ids(items_of(context, value), -domains),
            length + domains,
            out,
            end,
        )
        # The object is written out now. If the dictionary has or takes it, its token replaces that.
        if out < end and out - start <= MAX_ENTRY_BYTES:
            token = (
                enter_object(context, dictionary, find_shape(context, value), start, out - start)
                << ENTRY_SHIFT
            )
            if token:
                release(token_slot(dictionary, value), 0, pack_ids(value, token))
                out = write_token(token, start)
    return out


@kernel("int64(int64, int64, int64, int64, int64, int64, int64, int64[::1])")
def write_rows(context, dictionary, ids, n, row_bytes, out, size, bounds):
    """Writes `n` ids of each state to `out`. Returns whether all fit into `size` bytes.

    The states are `row_bytes` apart, from the address `ids` on. State i ends at `bounds[i + 1]`.
    """
    begin(context)
    for i in range(len(bounds) - 1):
        end = write_values(context, dictionary, ids + i * row_bytes, n, out + bounds[i], out + size)
        bounds[i + 1] = end - out
    return np.int64(bounds[len(bounds) - 1] < size)


# reading


@njit("int64(int64, int64, int64, int64)", **CALLED)
def push_values(context, dictionary, at, n):
    """Pushes the ids of the `n` values at an address, and returns the address after them."""
    for _ in range(n):
        token = np.int64(0)
        shift = 0
        while get_byte(at) >= CONTINUED:
            token |= (get_byte(at) & CONTINUED - 1) << shift
            shift += DIGIT_BITS
            at += 1
        token |= get_byte(at) << shift
        at += 1
        top = load(context, heap_fields.STACK)
        if is_own_token(token):
            push_id(context, token)
        elif token & INLINE:
            domains = np.int64(token & HAS_DOMAIN != 0)
            at = push_values(context, dictionary, at, (token >> LENGTH_SHIFT) + domains)
            value = np.int64(0)
            if load(context, heap_fields.STATUS) == 0:
                value = intern(context, skip_ids(top, domains), get32(top, 0) * domains)
            store(context, heap_fields.STACK, top)
            push_id(context, value)
        else:
            number = token >> ENTRY_SHIFT
            value = acquire(load(dictionary, fields.IDS), number)
            if value:
                push_id(context, value)
            else:
                entry = load(dictionary, fields.DATA) + get32(
                    load(dictionary, fields.OFFSETS), number
                )
                # Numba cannot recurse with a literal.
                push_values(context, dictionary, entry + 1, np.int64(1))
                release(load(dictionary, fields.IDS), number, get32(top, 0))
    return at


@kernel("int64(int64, int64, int64, uint64[:, ::1], int64)")
def read_rows(context, dictionary, at, rows, with_keys):
    """Reads states from the bytes at the address `at` into `rows`. Returns the thread's status.

    Under SYMMETRY or VIEW a row begins with the *key* that identifies its state. That is computed
    only if `with_keys`.
    """
    begin(context)
    key_words = load(load(context, heap_fields.HEAP), heap_fields.KEY_WORDS)
    n = 2 * (rows.shape[1] - key_words)
    top = load(context, heap_fields.STACK)
    for i in range(len(rows)):
        row = np.int64(rows.ctypes.data) + 8 * rows.shape[1] * i
        at = push_values(context, dictionary, at, n)
        store(context, heap_fields.STACK, top)
        if load(context, heap_fields.STATUS):
            break
        copy_bytes(top, row + 8 * key_words, heap_fields.ID_BYTES * n)
        if with_keys and key_words:
            write_keys(context, row, 1)
    return load(context, heap_fields.STATUS)


@kernel("int64(int64, uint64[:, ::1])")
def find_violation(context, rows):
    """The first row in which an invariant is not true; -1 if there is none."""
    begin(context)
    heap = load(context, heap_fields.HEAP)
    states = np.int64(rows.ctypes.data) + 8 * load(heap, heap_fields.KEY_WORDS)
    for i in range(len(rows)):
        use_states(context, states + 8 * rows.shape[1] * i, load(context, heap_fields.SPARE))
        if not holds(context, load(heap, heap_fields.INVARIANT)) or load(
            context, heap_fields.STATUS
        ):
            return i
    return -1
