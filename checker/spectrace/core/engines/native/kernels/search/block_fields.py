"""Constants that the kernels in blocks.py share with their callers, which do not import Numba.

The search from disk sorts its states, each a *row* of 64-bit words, and stores them in compressed
*blocks*. An *index* has an entry for each block of a file.
"""

DIGITS = 256  # the radix of the sort
SHORT_RUN = 24  # up to this many rows are sorted by insertion

# An entry of the index has the first and the last row of a block, followed by these words.
OFFSET = 0  # the position of the block in the file
BYTES = 1  # its size
ROWS = 2  # its number of rows
TRAILER_BYTES = 24  # the size of these words

CHECKSUM_SHIFT = 32  # in memory, the upper half of the word BYTES is the checksum of the block
SIZE_MASK = (1 << CHECKSUM_SHIFT) - 1
