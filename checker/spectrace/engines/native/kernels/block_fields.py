"""Constants shared by the kernels in blocks.py and their callers, which do not import Numba."""

DIGITS = 256
SHORT_RUN = 24  # up to this many rows are sorted by insertion
OFFSET, BYTES, ROWS = range(3)  # the last words of an index entry
CHECKSUM_SHIFT = 32  # in memory, the upper half of the word BYTES is the checksum of the block
SIZE_MASK = (1 << CHECKSUM_SHIFT) - 1
