"""Sorts, merges and compresses states for the search from disk (../../searching/external.py).

That search has no hash table of all states. It sorts the successors of a level, and drops those
that occur in the sorted files of earlier levels (`candidate_blocks`, `mark_known`, `drop`). A state
is a *row* of `words` 64-bit words, and rows are sorted lexicographically. Arguments such as `rows`,
`out` and `index` are addresses.

A file consists of *blocks* of rows that can be read independently. Sorted neighbours begin alike,
so a block stores each word as its XOR with the same word of the previous row, without leading zero
bytes: first all lengths, in half a byte each, then the bytes. For rows of one word:

    rows      0x1200    0x1207    0x1307
    XOR       0x1200    0x07      0x0100
    length    2         1         2

For each block, the *index* has its first and last row, its offset in the file, its size in bytes,
and its number of rows (block_fields.py). So a block that cannot contain any of the wanted rows is
never read.

Numba compiles these functions. A `@kernel` is called from Python, and `@called` and `@inlined` ones
from kernels. `get(address, i)` and `put` access word i after an address as an unsigned number,
`load` and `store` as a signed one. `copy` takes its source first. `width` is the size of a row in
bytes, so an entry of the index has its first row at `index`, its last row at `index + width`, and
its numbers at `index + 2 * width`.
"""

import numpy as np

from ..instructions import (
    count_bytes,
    get,
    get_byte,
    get_unaligned,
    load,
    put,
    put_byte,
    put_unaligned,
    store,
)
from ..kernel_code import kernel
from ..table import called, copy, differ, inlined, is_less
from . import block_fields as fields

ONE = np.uint64(1)
ZERO = np.uint64(0)
MULTIPLIER = np.uint64(0x9E3779B97F4A7C15)  # for checksums: 2**64 divided by the golden ratio
# Up to this ratio of new rows to stored ones, `mark` walks through both lists. Above it, it looks
# for each stored row by binary search.
MERGE_RATIO = 16


# order


@inlined
def get_digit(row, digit):
    """Byte number `digit` of a row, from the most significant one on."""
    return np.int64(get(row, digit >> 3) >> np.uint64(56 - 8 * (digit & 7)) & np.uint64(255))


@inlined
def swap_rows(a, b, words):
    for i in range(words):
        word = get(a, i)
        put(a, i, get(b, i))
        put(b, i, word)


@called
def insertion_sort(rows, n, words, spare):
    width = 8 * words
    for i in range(1, n):
        if is_less(rows + i * width, rows + (i - 1) * width, words):
            copy(rows + i * width, spare, words)
            j = i
            while j > 0 and is_less(spare, rows + (j - 1) * width, words):
                copy(rows + (j - 1) * width, rows + j * width, words)
                j -= 1
            copy(spare, rows + j * width, words)


@called
def group_by_digit(rows, n, words, digit, ends, cursors):
    """Groups rows in place by one byte, and writes the ends of the groups to `ends`.

    Returns False, and moves nothing, if all rows agree in that byte.
    """
    width = 8 * words
    for d in range(fields.DIGITS):
        ends[d] = 0
    for i in range(n):
        ends[get_digit(rows + i * width, digit)] += 1
    if ends[get_digit(rows, digit)] == n:
        return False
    total = 0
    for d in range(fields.DIGITS):
        cursors[d] = total
        total += ends[d]
        ends[d] = total
    # `cursors[d]` is the first place in group d that is not final. The row there is swapped into
    # its own group, until one that belongs to d arrives.
    for d in range(fields.DIGITS):
        while cursors[d] < ends[d]:
            row = rows + cursors[d] * width
            other = get_digit(row, digit)
            if other != d:
                swap_rows(row, rows + cursors[other] * width, words)
            cursors[other] += 1
    return True


@kernel("int64(int64, int64, int64, int64, int64[:, ::1], int64[:, ::1])")
def sort(rows, n, words, spare, groups, todo):
    """Sorts rows in place (MSD radix sort).

    spare: scratch for one row.
    groups: scratch with 2 rows of DIGITS numbers.
    todo: scratch for a stack of n // SHORT_RUN + 1 unsorted groups. Each is its first row, its
        number of rows, and the first byte in which they may differ.
    """
    width = 8 * words
    pending = 1
    todo[0, 0] = 0
    todo[0, 1] = n
    todo[0, 2] = 0
    while pending:
        pending -= 1
        first = todo[pending, 0]
        size = todo[pending, 1]
        digit = todo[pending, 2]
        start = rows + first * width
        if size <= fields.SHORT_RUN:
            insertion_sort(start, size, words, spare)
            continue
        # Bytes in which all rows agree are skipped. If none is left, the rows are equal.
        while digit < width and not group_by_digit(start, size, words, digit, groups[0], groups[1]):
            digit += 1
        if digit == width:
            continue
        begin = 0
        for d in range(fields.DIGITS):
            end = groups[0, d]
            if end - begin > fields.SHORT_RUN:
                todo[pending, 0] = first + begin
                todo[pending, 1] = end - begin
                todo[pending, 2] = digit + 1
                pending += 1
            elif end - begin > 1:
                insertion_sort(start + begin * width, end - begin, words, spare)
            begin = end
    return 0


@called
def lower_bound(rows, first, last, words, row):
    """The first of the sorted rows first..last-1 that is not less than `row`, or else `last`."""
    while first < last:
        middle = (first + last) >> 1
        if is_less(rows + 8 * words * middle, row, words):
            first = middle + 1
        else:
            last = middle
    return first


@kernel("int64(int64, int64, int64, int64)")
def count_less(rows, n, words, row):
    return lower_bound(rows, 0, n, words, row)


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def merge(a, n, b, m, words, out):
    """Writes the union of two sorted lists to `out`, and returns its number of rows.

    Neither list may repeat a row. A row that is in both is written once.
    """
    i = 0
    j = 0
    k = 0
    width = 8 * words
    if words == 1:
        while i < n and j < m:
            x = get(a, i)
            y = get(b, j)
            put(out, k, x if x < y else y)
            i += np.int64(x <= y)
            j += np.int64(y <= x)
            k += 1
    else:
        while i < n and j < m:
            x = a + i * width
            y = b + j * width
            if is_less(x, y, words):
                copy(x, out + k * width, words)
                i += 1
            else:
                copy(y, out + k * width, words)
                i += np.int64(not is_less(y, x, words))
                j += 1
            k += 1
    for rest in range(i, n):
        copy(a + rest * width, out + k * width, words)
        k += 1
    for rest in range(j, m):
        copy(b + rest * width, out + k * width, words)
        k += 1
    return k


# blocks


@called
def pack_block(rows, n, words, out):
    """Writes a block, and returns its end. Up to 8 bytes after that are overwritten."""
    cursor = out + (n * words + 1) // 2
    for k in range(n * words):
        word = get(rows, k) ^ (get(rows, k - words) if k >= words else ZERO)
        size = count_bytes(word)
        if k & 1:
            put_byte(out + (k >> 1), get_byte(out + (k >> 1)) | size << 4)
        else:
            put_byte(out + (k >> 1), size)
        put_unaligned(cursor, word)
        cursor += size
    return cursor


@inlined
def unpack_word(sizes, k, cursor):
    """Returns word number k of a block, still XORed, and how many bytes it has.

    `sizes` is the address of the block's lengths, and `cursor` that of the word's bytes.
    """
    size = get_byte(sizes + (k >> 1)) >> (k & 1) * 4 & 15
    # The mask takes two shifts, since a single one by 64 bits would be undefined.
    half = np.uint64(4 * size)
    return get_unaligned(cursor) & ((ONE << half << half) - ONE), size


@called
def unpack_block(block, n, words, out):
    """Writes the rows of a block to `out`. Up to 8 bytes after the block are read."""
    cursor = block + (n * words + 1) // 2
    if words == 1:
        before = ZERO
        for k in range(n):
            word, size = unpack_word(block, k, cursor)
            before ^= word
            put(out, k, before)
            cursor += size
        return
    for k in range(n * words):
        word, size = unpack_word(block, k, cursor)
        put(out, k, word ^ (get(out, k - words) if k >= words else ZERO))
        cursor += size


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def pack(rows, n, words, block_rows, out, index):
    """Writes rows as blocks, with their index, and returns the number of bytes.

    The offsets in the index count from `out` on.
    """
    cursor = out
    width = 8 * words
    for first in range(0, n, block_rows):
        size = block_rows if n - first > block_rows else n - first
        end = pack_block(rows + first * width, size, words, cursor)
        copy(rows + first * width, index, words)
        copy(rows + (first + size - 1) * width, index + width, words)
        store(index + 2 * width, fields.OFFSET, cursor - out)
        store(index + 2 * width, fields.BYTES, end - cursor)
        store(index + 2 * width, fields.ROWS, size)
        cursor = end
        index += 2 * width + fields.TRAILER_BYTES
    return cursor - out


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def unpack(data, start, index, blocks, words, out):
    """Writes the rows of some blocks to `out`, and returns their number.

    `data` is the content of the file from offset `start` on.
    """
    n = 0
    width = 8 * words
    for _ in range(blocks):
        size = load(index + 2 * width, fields.ROWS)
        unpack_block(
            data + load(index + 2 * width, fields.OFFSET) - start, size, words, out + n * width
        )
        n += size
        index += 2 * width + fields.TRAILER_BYTES
    return n


@inlined
def mix(checksum, word):
    product = (checksum ^ word) * MULTIPLIER
    return product ^ product >> np.uint64(32)


@called
def compute_checksum(block, size):
    checksum = np.uint64(size)
    for word in range(size // 8):
        checksum = mix(checksum, get_unaligned(block + 8 * word))
    for byte in range(size // 8 * 8, size):
        checksum = mix(checksum, np.uint64(get_byte(block + byte)))
    return np.int64(mix(checksum, ONE) >> np.uint64(fields.CHECKSUM_SHIFT))


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def checksums(data, start, index, blocks, words, update):
    """Counts the blocks that differ from their checksums. With `update`, it stores the new ones.

    A checksum is kept in the index, in the upper half of the word whose lower half is the block's
    size in bytes. `data` and `start` are as for `unpack`.
    """
    different = 0
    for block in range(blocks):
        entry = index + block * (16 * words + fields.TRAILER_BYTES) + 16 * words
        size = load(entry, fields.BYTES) & fields.SIZE_MASK
        expected = (
            size
            | compute_checksum(data + load(entry, fields.OFFSET) - start, size)
            << fields.CHECKSUM_SHIFT
        )
        different += np.int64(load(entry, fields.BYTES) != expected)
        if update:
            store(entry, fields.BYTES, expected)
    return different


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def candidate_blocks(index, blocks, words, rows, n, out):
    """Lists in `out` the blocks that can contain some of these sorted rows; returns how many."""
    count = 0
    width = 8 * words
    for block in range(blocks):
        first = index + block * (2 * width + fields.TRAILER_BYTES)
        if is_less(first + width, rows, words) or is_less(rows + (n - 1) * width, first, words):
            continue
        position = lower_bound(rows, 0, n, words, first)
        if position < n and not is_less(first + width, rows + position * width, words):
            store(out, count, block)
            count += 1
    return count


@called
def mark(rows, i, last, words, stored, n, marks):
    """Marks those of the sorted rows i..last-1 that are among the `n` sorted rows at `stored`."""
    width = 8 * words
    j = 0
    if last - i > MERGE_RATIO * n:
        for j in range(n):
            i = lower_bound(rows, i, last, words, stored + j * width)
            if i < last and not differ(rows + i * width, stored + j * width, words):
                marks[i] = 1
    elif words == 1:
        while i < last and j < n:
            x = get(rows, i)
            y = get(stored, j)
            marks[i] |= np.uint8(x == y)
            i += np.int64(x <= y)
            j += np.int64(y <= x)
    else:
        while i < last and j < n:
            if is_less(rows + i * width, stored + j * width, words):
                i += 1
            elif is_less(stored + j * width, rows + i * width, words):
                j += 1
            else:
                marks[i] = 1
                i += 1
                j += 1


@kernel("int64(int64, int64, int64, int64, int64, int64, int64, uint8[::1], int64)")
def mark_known(data, start, index, blocks, words, rows, n, marks, scratch):
    """Marks those of `n` sorted rows that occur in some blocks.

    `data` and `start` are as for `unpack`, and `scratch` holds the rows of one block.
    """
    width = 8 * words
    for _ in range(blocks):
        size = load(index + 2 * width, fields.ROWS)
        unpack_block(data + load(index + 2 * width, fields.OFFSET) - start, size, words, scratch)
        # Only the rows from the block's first row to its last one can be in it.
        first = lower_bound(rows, 0, n, words, index)
        last = lower_bound(rows, 0, n, words, index + width)
        mark(rows, first, last + 1 if last < n else n, words, scratch, size, marks)
        index += 2 * width + fields.TRAILER_BYTES
    return 0


@kernel("int64(int64, int64, int64, uint8[::1])")
def drop(rows, n, words, marks):
    """Removes the marked rows, and returns how many are left."""
    kept = 0
    width = 8 * words
    # Every row is copied, without a branch. A marked one is overwritten by the next.
    for i in range(n):
        copy(rows + i * width, rows + kept * width, words)
        kept += 1 - np.int64(marks[i])
    return kept
