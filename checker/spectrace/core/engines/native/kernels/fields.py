"""Constants that the search in Python shares with its precompiled inner loops, the kernels.

An array of 64-bit words, called `search` in the kernels, describes the stored states and the
buffers of one thread. It serves as a C struct: Python sets `search[ARENA]` to an address, and a
kernel reads it. The first constants here are the indices of its fields. A comment that begins with
"of" continues "the address of".

    row         a state, packed into WORDS words
    arena       the array of all stored rows, in the order in which they were found
    table       the hash table that finds a row in the arena, in groups of 8 entries (table.py)
    level       the rows at one depth, a range of the arena
    batch       successors that are collected, and then looked up together
    predicate   a condition to report, such as a violated invariant; a bit in a mask
    event       a true predicate, a violated step property, a deadlock or an evaluation error
    memo        the thread's cache for the results of properties
    plan        the thread's data for computing canonical forms under symmetry
"""

from itertools import count

import numpy as np

_index = count()

# the compiled spec
WORDS = next(_index)  # the words of a state
EXPAND = next(_index)  # the address of the function that computes successors
CHECK = next(_index)  # of the function that evaluates predicates
TOUCHED = next(_index)  # of the function that finds the predicates that a step may have changed
CANON = next(_index)  # of the function for canonical forms; 0 if no states are merged
PLAN = next(_index)  # of the plan for CANON
DEADLOCK = next(_index)  # whether a deadlock is an event

# The stored states. Other threads copy the fields from WANT to QUOTA from the first one.
WANT = next(_index)  # the mask of the predicates to look for
ARENA = next(_index)  # the address of the rows
COMPRESSED = next(_index)  # the number of leading rows that have left the arena
BLOCKS = next(_index)  # the address of the directory of their blocks (search/packed_rows.py)
PARENTS = next(_index)  # of the predecessor of each row
TABLE = next(_index)  # of the hash table
BITS = next(_index)  # log2 of the number of groups in the table
EDGE_LOG = next(_index)  # the address of the log of edges (search/edges.py), or 0
COUNT = next(_index)  # the rows that are stored
CAPACITY = next(_index)  # the rows that fit before the arena or the table has to grow
QUOTA = next(_index)  # the rows that the limit on states allows
FULL = next(_index)  # whether more than QUOTA were found
MAX_PROBE = next(_index)  # the greatest distance of an entry from its home group
COMPRESSED_READS = next(_index)  # the comparisons with compressed rows so far

# the current level
SOURCE = next(_index)  # the next row to expand
END = next(_index)  # the first row of the next level
DEPTH = next(_index)  # the number of the level
LAST = next(_index)  # the last level to expand
WIDE_LEVEL = next(_index)  # the size of a level that the kernel leaves to several threads
ENDS = next(_index)  # the address of the ends of the levels that the kernel has finished
ENDED = next(_index)  # the number of these levels

# buffers
OUT = next(_index)  # the address of the successors of one state
CAP = next(_index)  # how many successors fit
NEED = next(_index)  # how many there were, if they did not fit
BATCH_ROWS = next(_index)  # the size of a batch
HASHES = next(_index)  # the address of the hashes of a batch
RECENT = next(_index)  # of a cache of recent rows in canonical form
RECENT_RAW = next(_index)  # of a cache of recent rows before canonisation
RECENT_MASK = next(_index)  # the greatest index of these caches
BATCH_BUFFER = next(_index)  # the address of the rows of a batch
BATCH_PARENTS = next(_index)  # of their parents
BATCH_FILL = next(_index)  # the number of these rows
CURSOR = next(_index)  # how many of its rows `absorb` has inserted
NEXT_RECORD = next(_index)  # where this thread stages its next row (search/parallel.py)

# results
STATS = next(_index)  # the address of the number of transitions of each action
EVENT = next(_index)  # of the events of one expansion (event_fields.py)
EVENT_STATES = next(_index)  # of a word per event: 1 + the number of its least row, or 0
HAS_EVENT = next(_index)  # whether any event is recorded
TRANSITIONS = next(_index)  # the transitions so far
BUDGET = next(_index)  # the transitions left for this call
LEVEL_COUNTERS = next(_index)  # the address of the transitions (all, cut, by action) at level's end
ACTIONS = next(_index)  # the number of actions

# The address of a flag that is 1 when the search must stop at once. The results of the spec's
# functions are then invalid.
HALT = next(_index)

# the spec's functions that use a memo (../codegen/memos.py)
SUCCESSORS = next(_index)  # EXPAND with a memo
SCREEN = next(_index)  # CHECK with a memo
SUSPECTS = next(_index)  # finds the rows for which SCREEN has to be called
MEMO = next(_index)  # the address of the memo

COMPARED = next(_index)  # the leading words that decide whether two rows are the same state
PLACES = next(_index)  # a buffer with the address of a stored row for each row of a batch
SLOTS = next(_index)  # a buffer with the address of a slot of the table for each row of a batch

FIELDS = tuple(name for name in globals() if name.isupper())  # the names above, by index

# why a kernel returned; RUNNING means that there is no reason to stop
RUNNING, BUDGET_SPENT, LEVEL_DONE, ARENA_FULL, BUFFER_FULL, STATE_LIMIT = range(6)

BATCH = 512  # successors that are looked up together, to overlap cache misses; fewer if wide
NARROW_WORDS = 4  # up to this many words, a row is cheaper to compare and copy than to look up
PARENTS_AT_ONCE = 24  # parents that are written with one vector store
BATCH_WORK = 4096  # expanded states and successors per batch, duplicates included
RECENT_ROWS = 1 << 15  # the size of the cache of recent successors; fewer if they are wide
MEMO_WORDS = 1 << 20  # the size of the memo for properties; only used pages take memory
MAX_ENDS = 1 << 14  # levels that one call may finish
NO_PARENT = 0xFFFFFFFF  # the entry of an initial state in PARENTS, which has 32 bits for each row

# Where each kind of event starts in EVENT_STATES. The bit of the predicate or step property is
# added to this, or for a fault (an evaluation error) the number of its place in the spec.
PREDICATES = np.int64(0)
STEPS = np.int64(64)
DEADLOCKS = np.int64(128)
FAULTS = np.int64(129)
MAX_FAULTS = 1 << 20  # the sites of evaluation errors that are told apart

GROUP = 8  # entries of the table that are compared at once: a cache line
GROUP_BYTES = 64
