"""Compresses the older states of a search in memory, and restores them (../../searching/arena.py).

A state is a *row* of 64-bit words in one array, the `arena`. It is compressed in *blocks* of
consecutive rows. For each column of words, a block has a dictionary of the values that occur. A row
is then stored as its *codes*, the positions of its words in these, with as few bits as each column
needs. A column with one value takes none.

Consecutive rows differ in few words, so only these *changes* are looked up in the dictionaries. A
compressed row is then the one before it with the codes of its changes exchanged.

packed_fields.py has the layout of a block and of the `directory` that lists the blocks, and
packed_rows.py reads single rows. Several threads may pack different blocks at once.
"""

import numpy as np

from ..instructions import (
    differ4,
    fetch_add,
    get,
    get_unaligned,
    load,
    lowest_bit,
    put,
    put_unaligned,
    store,
)
from ..kernel_code import kernel
from ..table import MULTIPLIER, SEED, called, copy, inlined
from . import packed_fields as fields
from .packed_fields import Scratch  # noqa: F401  # for the signature
from .packed_rows import locate_row, read_word, split_descriptor

SCANNED_WORDS = 64  # that are compared for one mask
TILE_ROWS = 64  # that stay in the processor's first cache while their columns are restored


@inlined
def list_changes(rows, words, size, changes):
    """Lists which of `size` words differ from those of the row before, and all of the first row."""
    count = words + 3 & -4  # the others are compared four at a time
    for word in range(count):
        changes[word] = word
    for start in range(count, size, SCANNED_WORDS):
        mask = 0
        for at in range(0, min(SCANNED_WORDS, size - start), 4):
            mask |= differ4(rows + 8 * (start + at), rows + 8 * (start + at - words)) << at
        while mask:
            changes[count] = start + lowest_bit(mask)
            count += 1
            mask &= mask - 1
    return count


@called
def encode_changes(rows, words, count, scratch):
    """Enters the changes into the dictionaries, and returns how many entries these have.

    Each change gets the exclusive or of its code and the last one of its column. The codes are the
    positions in a column's dictionary. `slots` is a hash table of all entries, by their number + 1.
    """
    changes, flips, slots, entries, columns, _ = scratch
    for column in range(words):
        columns[column, fields.SIZE] = columns[column, fields.CODE] = 0
    filled = 0
    for change in range(count):
        column = np.int64(np.uint32(changes[change]) % np.uint32(words))
        value = load(rows, changes[change])
        hashed = (np.uint64(value) + np.uint64(column) * SEED) * MULTIPLIER
        slot = np.int64((hashed >> np.uint64(32)) * np.uint64(len(slots)) >> np.uint64(32))
        entry = slots[slot] - 1
        while entry >= 0 and (
            entries[entry, fields.VALUE] != value or entries[entry, fields.COLUMN] != column
        ):
            slot = slot + 1 if slot + 1 < len(slots) else 0
            entry = slots[slot] - 1
        if entry < 0:
            entry = filled
            slots[slot] = filled = filled + 1
            entries[entry, fields.VALUE], entries[entry, fields.COLUMN] = value, column
            entries[entry, fields.SLOT] = slot
            entries[entry, fields.CODE] = columns[column, fields.SIZE]
            columns[column, fields.SIZE] += 1
        flips[change] = entries[entry, fields.CODE] ^ columns[column, fields.CODE]
        columns[column, fields.CODE] = entries[entry, fields.CODE]
    return filled


@inlined
def lay_out(columns):
    """Gives each column its descriptor. Returns the bits of a row; no code crosses a word."""
    dictionary = fields.COLUMNS + len(columns)
    position = 0
    for column in range(len(columns)):
        bits = 0
        while 1 << bits < columns[column, fields.SIZE]:
            bits += 1
        if (position & 63) + bits > 64:
            position += -position & 63
        place = position if bits else 0
        columns[column, fields.DESCRIPTOR] = (
            dictionary << fields.DICTIONARY_SHIFT | place << fields.POSITION_SHIFT | bits
        )
        dictionary += columns[column, fields.SIZE]
        position += bits
    return position


@kernel("int64(int64, int64, int64, int64, Scratch)")
def pack(directory, arena, first, last, scratch):
    """Compresses the blocks first..last-1."""
    changes, flips, slots, entries, columns, differences = scratch
    words = len(columns)
    n = 1 << load(directory, fields.BLOCK_BITS)
    for number in range(first, last):
        rows = arena + 8 * number * n * words
        count = list_changes(rows, words, n * words, changes)
        filled = encode_changes(rows, words, count, scratch)
        row_bytes = lay_out(columns) + 7 >> 3
        head_bytes = 8 * (fields.COLUMNS + words + filled)
        # with a spare word, as the last row is read and written in whole words
        block = fetch_add(directory, fields.TOP, head_bytes + (n * row_bytes + 15 & -8))
        store(directory, fields.ADDRESSES + number, block)
        store(block, fields.ROW_BYTES, row_bytes)
        store(block, fields.ROWS, head_bytes)
        for column in range(words):
            store(block, fields.COLUMNS + column, columns[column, fields.DESCRIPTOR])
        for entry in range(filled):
            _, _, start = split_descriptor(block, entries[entry, fields.COLUMN])
            store(start, entries[entry, fields.CODE], entries[entry, fields.VALUE])
            slots[entries[entry, fields.SLOT]] = 0
        # differences[w, i] has the bits in which word w of row i differs from that of the last row.
        for change in range(count):
            row, column = divmod(np.uint32(changes[change]), np.uint32(words))
            _, position, _ = split_descriptor(block, column)
            differences[position >> 6, row] ^= np.int64(flips[change]) << (position & 63)
        # The last word of a row overlaps the next row, so it is written first.
        for w in range(row_bytes - 1 >> 3, -1, -1):
            word = 0
            for row in range(n):
                word ^= differences[w, row]
                differences[w, row] = 0
                put_unaligned(block + head_bytes + row * row_bytes + 8 * w, word)
    return 0


@kernel("int64(int64, int64, int64, int64[::1], uint64[:, ::1])")
def unpack(directory, arena, compressed, states, out):
    """Fills `out` with the rows of these states. Those from `compressed` on are in the arena."""
    words = out.shape[1]
    block_bits = load(directory, fields.BLOCK_BITS)
    done = 0
    while done < len(states):
        target = np.int64(out.ctypes.data) + 8 * words * done
        if states[done] >= compressed:
            copy(arena + 8 * words * states[done], target, words)
            done += 1
            continue
        number = states[done] >> block_bits
        end = done + 1
        while end < min(done + TILE_ROWS, len(states)) and states[end] >> block_bits == number:
            end += 1
        block, first_row = locate_row(directory, number << block_bits)
        row_bytes = load(block, fields.ROW_BYTES)
        first_row -= (number << block_bits) * row_bytes
        # Many columns have one value in a block, so the rows begin as copies of the first.
        for column in range(words):
            put(target, column, read_word(block, first_row + states[done] * row_bytes, column))
        for i in range(1, end - done):
            copy(target, target + 8 * words * i, words)
        numbers = np.int64(states.ctypes.data) + 8 * done
        for column in range(words):
            mask, position, dictionary = split_descriptor(block, column)
            codes = first_row + (position >> 3)
            for i in range(1, end - done if mask else 0):
                packed = np.int64(get_unaligned(codes + load(numbers, i) * row_bytes))
                put(target, i * words + column, get(dictionary, packed >> (position & 7) & mask))
        done = end
    return 0
