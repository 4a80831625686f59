"""The indices of the 64-bit words of a log of edges (edges.py), which all threads share."""

from itertools import count

_index = count()
FIRST = next(_index)  # the first state that this slice or round expands
ROOM = next(_index)  # the length of each of the next three arrays of 32-bit numbers
ENTRIES = next(_index)  # the address of what the table had for the target of each edge
STARTS = next(_index)  # of the position in ENTRIES of each state from FIRST on
DEGREES = next(_index)  # of the number of its edges
PERMUTED_WORDS = next(_index)  # the last ones of a row, if a step may only permute them; else 0

# These are written often, so they have their own cache line.
FILL = 16  # the ENTRIES that are taken
SOURCES = 17  # the number of states whose edges are noted
WORDS = 24
