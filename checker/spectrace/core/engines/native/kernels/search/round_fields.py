"""The indices of the 64-bit words that the threads of parallel.py share, at the address `shared`.

In a *round* of the parallel search, the threads expand *chunks* of consecutive states. They first
*stage* each new successor as a *record*, which has its parent and its words (its *row*), and enter
that into the hash table of states. Records are allocated in *pages*. Afterwards the pages are
sorted by parent, so that the states get the numbers that one thread would give them. In the
comments, "of ..." continues "the address of ...".
"""

from itertools import count

_index = count()
STORE = next(_index)  # the address of the fields of the stored states (../fields.py)
BOUNDS = next(_index)  # of the bounds of the chunks of work
CHUNKS = next(_index)  # the number of chunks
RECORDS = next(_index)  # the address of the staged rows
PAGE_BITS = next(_index)  # log2 of the records in a page
PAGE_TABLE = next(_index)  # the address of PAGE_WORDS words for each page
ORDER = next(_index)  # of the numbers of the pages, in the order of their rows
ENOUGH_PAGES = next(_index)  # with more pages than this, no further chunk is begun
MAX_PAGES = next(_index)  # with more, no further batch is begun

# These are written often, so each has its own cache line.
NEXT_CHUNK = 32
PAGES = 48  # the pages in use
WORDS = 64

# the words of a page
FIRST_PARENT = 0  # the parent of its first record
FILL = 1  # the number of its records
REPLACED = 2  # how many of them have lost their slot to an earlier step
TARGET = 3  # the number that its first state gets
PAGE_WORDS = 8

# In the table, record i has this number + i. A table is never full enough for a state to have it.
FIRST_RECORD = 0xF0000001
MAX_RECORDS = (1 << 32) - FIRST_RECORD
