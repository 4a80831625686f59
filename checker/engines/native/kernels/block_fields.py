"""Constants shared by the kernels in blocks.py and their callers, which do not import Numba."""

DIGITS = 256
SHORT_RUN = 24  # up to this many rows are sorted by insertion
OFFSET, BYTES, ROWS = range(3)  # the last words of an index entry
