"""Kernels for the side effects of TLA+ models: `TLCSet`, `TLCGet` and random choices.

A *register* is what `TLCSet(key, value)` writes and `TLCGet(key)` reads. The registers of a thread
are words of its *bank*, which also holds its random generator (register_fields.py). The random
numbers are those of tla/semantics/sampling.py. Keys and values are 32-bit ids (heap_fields.py).

When machine code meets an unusual case, it *raises a doubt*, and the reference evaluator in Python
evaluates the whole term again. `TLCSet(1, TLCGet(1) + 1)` would then count twice
(../../tla/registers.py). So a term with effects opens a *savepoint*, which is a position in the
undo log. While one is open, each write logs the old word, and `close_savepoint` can restore these
in reverse order. The first entry of a savepoint has the state of the generator.

Appending to the sequence in a register only adds a *link* to a chain, since interning each longer
sequence would take quadratic memory. `get_register` joins the chain when the whole is read.
"""

import numpy as np

from ..instructions import get32, load, put32, store
from ..kernel_code import kernel
from ..table import SEED, called, inlined, mix_bits
from . import register_fields as fields
from .atoms import intern_number
from .heap_fields import (
    CAP,
    MAX_ITEMS,
    MAX_NUMBER,
    NUMBER,
    RANK_SHIFT,
    ROWS,
    STACK,
    STATUS,
    STOPPED,
    STRING,
    TRUE,
)
from .operators import intern_sequence
from .store import push_items
from .values import (
    any_number,
    class_of,
    from_number,
    is_sequence,
    is_small,
    items_of,
    length_of,
    lower_id,
    push_id,
    raise_doubt,
    skip_ids,
    upper_id,
)


@inlined
def find_word(key):
    """Returns the index of a key's register in the bank; NO_REGISTER if it has none."""
    # The id of a small number is odd, so numbers and strings get different words.
    word = fields.FIRST_REGISTER + (key if is_small(key) else 2 * (key >> RANK_SHIFT))
    is_key = is_small(key) or class_of(key) == STRING
    return word if is_key and word < fields.LOG else fields.NO_REGISTER


@inlined
def append_to_log(bank, word):
    """Logs the present value of a word of the bank, and returns the position of that entry."""
    length = load(bank, fields.LOG_LENGTH)
    store(bank, fields.LOG + length, word)
    store(bank, fields.LOG + length + 1, load(bank, word))
    store(bank, fields.LOG_LENGTH, length + 2)
    return length


@kernel("int64(int64, int64)")
def may_set_register(context, key):
    """Returns a number other than 0 if machine code may set the register with this key.

    The reference evaluator decides which strings name registers, so a string must have a value
    already.
    """
    word = find_word(key)
    is_numbered = is_small(key) and word != fields.NO_REGISTER
    return 1 if is_numbered else load(load(context, fields.BANK), word)


@inlined
def start_of(context, word):
    """Returns the sequence in a register's word, without the items that are still in links."""
    return get32(items_of(context, lower_id(word)), fields.START) if upper_id(word) else word


@called
def join_appended(context, word):
    """The sequence that the word of a register stands for."""
    start = start_of(context, word)
    if length_of(context, start) + upper_id(word) > MAX_ITEMS:
        return raise_doubt(context)
    first = load(context, STACK)
    push_items(context, items_of(context, start), length_of(context, start))
    appended = load(context, STACK)
    link = lower_id(word)
    for position in range(upper_id(word) - 1, -1, -1):
        put32(appended, position, get32(items_of(context, link), fields.ITEM))
        link = get32(items_of(context, link), fields.PREVIOUS)
    store(context, STACK, skip_ids(appended, upper_id(word)))
    return intern_sequence(context, first)


@kernel("int64(int64, int64)")
def get_register(context, key):
    """The id of a register's value; 0 if it has none."""
    bank = load(context, fields.BANK)
    word = load(bank, find_word(key))
    if word < fields.ONE_APPENDED:
        return word
    sequence = join_appended(context, word)
    if sequence:
        store(bank, find_word(key), sequence)
    return sequence


@kernel("int64(int64, int64)")
def measure_appended(context, key):
    """The id of the length of a register's sequence; 0 unless `get_register` would join it."""
    word = load(load(context, fields.BANK), find_word(key))
    if word < fields.ONE_APPENDED:
        return 0
    return from_number(length_of(context, start_of(context, word)) + upper_id(word))


@inlined
def write_register(context, key, value):
    bank = load(context, fields.BANK)
    if load(context, STATUS) or load(bank, fields.LOG_LENGTH) >= fields.MAX_LOG_LENGTH:
        return raise_doubt(context)
    # The log is empty unless a savepoint is open.
    if load(bank, fields.LOG_LENGTH):
        append_to_log(bank, find_word(key))
    store(bank, find_word(key), value)
    store(bank, fields.LAST_USED, max(find_word(key), load(bank, fields.LAST_USED)))
    return TRUE


@kernel("int64(int64, int64, int64)")
def set_register(context, key, value):
    """Writes a register, whose key must have a word in the bank."""
    return write_register(context, key, value)


@kernel("int64(int64, int64)")
def get_appendable(context, key):
    """Returns the word of a register, or raises a doubt unless it holds a sequence."""
    word = load(load(context, fields.BANK), find_word(key))
    if word >= fields.ONE_APPENDED or (word != 0 and is_sequence(context, word)):
        return word
    return raise_doubt(context)


@kernel("int64(int64, int64, int64, int64)")
def append_to_register(context, key, word, item):
    """Appends an item to the sequence in a register, whose `word` is from `get_appendable`."""
    first = load(context, STACK)
    push_id(context, lower_id(word))
    push_id(context, item)
    push_id(context, start_of(context, word))
    link = intern_sequence(context, first)
    # The upper half of the word counts the links, and the lower half is the id of the last one.
    return write_register(context, key, word - lower_id(word) + fields.ONE_APPENDED + link)


@kernel("int64(int64)")
def open_savepoint(context):
    return append_to_log(load(context, fields.BANK), fields.RANDOM)


@kernel("int64(int64, int64, int64)")
def close_savepoint(context, savepoint, emits_rows):
    """Closes a savepoint, and undoes the effects since then if the work will be repeated.

    That is so after a doubt or an error. It is also so if the term `emits_rows`, that is,
    successors, and these did not fit into their buffer; the outermost savepoint, which is 0, tests
    that.
    """
    bank = load(context, fields.BANK)
    length = load(bank, fields.LOG_LENGTH)
    is_repeated = load(context, STATUS) != 0 and load(context, STATUS) & STOPPED == 0
    is_repeated |= savepoint == 0 and emits_rows != 0 and load(context, ROWS) > load(context, CAP)
    if is_repeated:
        for entry in range(fields.LOG + length - 2, fields.LOG + savepoint - 2, -2):
            store(bank, load(bank, entry), load(bank, entry + 1))
    # Otherwise the entries stay in the log, since an enclosing savepoint may need them.
    if is_repeated or savepoint == 0 or length == savepoint + 2:
        store(bank, fields.LOG_LENGTH, savepoint)
    return 0


@inlined
def draw_fraction(address, word):
    """The next number in [0, 1) of the generator whose state is in this word."""
    store(address, word, load(address, word) + np.int64(SEED))
    return np.int64(mix_bits(np.uint64(load(address, word))) >> np.uint64(11)) * 2.0**-53


@inlined
def draw_index(context, size):
    if size <= 0 or load(context, STATUS):
        return raise_doubt(context)
    return np.int64(draw_fraction(load(context, fields.BANK), fields.RANDOM) * size)


@kernel("int64(int64, int64)")
def draw_position(context, size):
    return draw_index(context, size)


@kernel("int64(int64, int64)")
def begin_shuffle(context, size):
    """Pushes the positions below `size`, and returns the address of the first."""
    first = load(context, STACK)
    for position in range(size):
        put32(first, position, position)
    store(context, STACK, skip_ids(first, size))
    return first


@kernel("int64(int64, int64, int64)")
def continue_shuffle(context, first, remaining):
    """Removes a random one of the remaining positions of a shuffle, and returns it."""
    index = draw_index(context, remaining)
    position = get32(first, index)
    put32(first, index, get32(first, remaining - 1))
    return position


@kernel("int64(int64, int64, int64)")
def count_interval(context, low, high):
    if class_of(low) != NUMBER or class_of(high) != NUMBER:
        return raise_doubt(context)
    return max(0, any_number(context, high) - any_number(context, low) + 1)


@kernel("int64(int64, int64, int64)")
def draw_number(context, low, size):
    index = draw_index(context, size)
    return 0 if load(context, STATUS) else intern_number(context, any_number(context, low) + index)


@kernel("int64(int64, int64, int64, int64)")
def scale_size(_context, size, base, exponent):
    """`size * base**exponent`, but at most MAX_NUMBER."""
    for _ in range(min(exponent, 32)):
        size = min(size * base, MAX_NUMBER)
    return size
