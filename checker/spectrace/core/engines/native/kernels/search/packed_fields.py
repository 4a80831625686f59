"""The layout of states that are compressed in memory, for packing.py and packed_rows.py.

A state is a *row* of 64-bit words, and a *column* is the same word of all rows. A *block* of
consecutive rows has a dictionary of the values in each column, and stores a row as its positions in
these. The constants are indices of words.

The *directory* has log2 of the rows in a block, the address at which the next block will be
written, and the address of each block. A block has the size of a compressed row in bytes, the
offset of the rows, a descriptor for each column, the dictionaries, and the rows.
"""

from typing import Annotated, Any, NamedTuple

BLOCK_BITS, TOP, ADDRESSES = range(3)  # in the directory
ROW_BYTES, ROWS, COLUMNS = range(3)  # in a block

# A descriptor has the number of bits, above it their position in a row, and then the index of the
# dictionary among the words of the block.
POSITION_SHIFT = 4
DICTIONARY_SHIFT = 32

CODE, VALUE, COLUMN, SLOT = range(4)  # in a row of `entries`
SIZE, DESCRIPTOR = 1, 2  # in a row of `columns`, after the CODE of its last change


class Scratch(NamedTuple):
    """The arrays of a thread that compresses. The annotations give Numba's types."""

    changes: Annotated[Any, "int32[::1]"]
    flips: Annotated[Any, "uint16[::1]"]
    slots: Annotated[Any, "int32[::1]"]
    """Zeros between two blocks, like `differences`."""
    entries: Annotated[Any, "int64[:, ::1]"]
    columns: Annotated[Any, "int64[:, ::1]"]
    differences: Annotated[Any, "int64[:, ::1]"]
