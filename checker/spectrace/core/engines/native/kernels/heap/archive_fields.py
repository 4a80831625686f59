"""The indices of the 64-bit words that describe an archive to its kernels (archive.py).

An archive is a second heap of TLA+ values, in which long collections share chunks. Stored states
hold its ids, and are *restored* to the ordinary heap to be evaluated. ../../tla/archive.py fills in
these words.
"""

from itertools import count

_index = count()
CONTEXT = next(_index)  # the address of a context whose heap has the archived objects
FIRST_ID = next(_index)  # objects with lower ids stay in the heap, and stand for themselves
ARCHIVED_IDS = next(_index)  # the address of a table from ids in the heap to those in the archive
RESTORED_IDS = next(_index)  # of the reverse table; both have 0 for an id that they lack
ROW_IDS = next(_index)  # the ids in a row
SUCCESSORS = next(_index)  # the addresses of these kernels of steps.py
SCREEN = next(_index)
WORDS = next(_index)

# further words of the search's memo (heap_fields.py)
MEMO_ARCHIVE = 2  # the address of the words above
MEMO_ROW = 8  # the first of a restored row
