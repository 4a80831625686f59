"""Compresses the older states of a search in memory, and restores them (../../searching/arena.py).

A state is a *row* of 64-bit words in one array, the `arena`. It is compressed in *blocks* of
consecutive rows. For each column of words, a block has a dictionary of the values that occur. A row
is then stored as its *codes*, the positions of its words in these, with as few bits as each column
needs. A column with one value takes none.

packed_fields.py has the layout of a block and of the `directory` that lists the blocks, and
packed_rows.py reads single rows. Several threads may pack different blocks at once.
"""

import numpy as np

from ..instructions import fetch_add, get, get_unaligned, load, put, put_unaligned, store
from ..kernel_code import kernel
from ..table import called, copy, mix_bits
from . import packed_fields as fields
from .packed_rows import locate_row, read_word


@called
def encode_column(column, words, dictionary, codes, slots):
    """Writes the distinct values of a column to `dictionary`, and the code of each row to `codes`.

    Returns the number of these values. `slots` is scratch for a hash table of codes + 1.
    """
    for slot in range(len(slots)):
        slots[slot] = 0
    mask = len(slots) - 1
    count = 0
    for i in range(len(codes)):
        value = get(column, i * words)
        slot = np.int64(mix_bits(value)) & mask
        while slots[slot] and get(dictionary, np.int64(slots[slot]) - 1) != value:
            slot = slot + 1 & mask
        if slots[slot] == 0:
            put(dictionary, count, value)
            count += 1
            slots[slot] = count
        codes[i] = np.int64(slots[slot]) - 1
    return count


@kernel("int64(int64, int64, int64, int64, uint64[::1], uint16[:, ::1], uint16[::1])")
def pack(directory, arena, first, last, buffer, codes, slots):
    """Compresses the blocks first..last-1 into zeroed memory.

    buffer: for all of a block but its rows.
    codes: a buffer for each column.
    """
    words, n = codes.shape
    head = np.int64(buffer.ctypes.data)
    for number in range(first, last):
        # The *head* of the block is built in `buffer` first, as its size is not known yet. `size`
        # counts its words, and `position` the bits of a compressed row.
        size = fields.COLUMNS + words
        position = 0
        for column in range(words):
            values = arena + 8 * (number * n * words + column)
            count = encode_column(values, words, head + 8 * size, codes[column], slots)
            bits = 0
            while 1 << bits < count:
                bits += 1
            descriptor = size << fields.DICTIONARY_SHIFT | position << fields.POSITION_SHIFT | bits
            store(head, fields.COLUMNS + column, descriptor)
            size += count
            position += bits
        row_bytes = position + 7 >> 3
        store(head, fields.ROW_BYTES, row_bytes)
        store(head, fields.ROWS, 8 * size)
        # with a spare word, as the last row is read and written in whole words
        block = fetch_add(directory, fields.TOP, 8 * size + (n * row_bytes + 15 & -8))
        store(directory, fields.ADDRESSES + number, block)
        copy(head, block, size)
        for column in range(words):
            descriptor = load(head, fields.COLUMNS + column)
            position = (descriptor & (1 << fields.DICTIONARY_SHIFT) - 1) >> fields.POSITION_SHIFT
            for i in range(n):
                at = block + 8 * size + i * row_bytes + (position >> 3)
                code = np.uint64(codes[column, i]) << np.uint64(position & 7)
                put_unaligned(at, get_unaligned(at) | code)
    return 0


@kernel("int64(int64, int64, int64, uint64[:, ::1])")
def unpack(directory, first, step, out):
    """Fills `out` with the states first, first + step, and so on."""
    for i in range(len(out)):
        block, row = locate_row(directory, first + i * step)
        for column in range(out.shape[1]):
            out[i, column] = read_word(block, row, column)
    return 0
