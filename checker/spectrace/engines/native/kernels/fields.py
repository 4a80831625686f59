"""Constants shared by the search and its kernels.

An array of 64-bit words, indexed by FIELDS, describes a partition.
"""

import numpy as np

# fmt: off
FIELDS = (
    # the compiled spec
    "WORDS",  # words of a state
    # addresses of its functions, and of the plan for CANON
    "EXPAND", "CHECK", "TOUCHED", "CANON", "PLAN",
    "WANT", "DEADLOCK",  # mask of the predicates to look for; whether a deadlock is an event
    # the partition
    "ME", "PARTS",  # its number; the number of partitions
    "ARENA", "ARENAS", "PARENTS", "TABLE",  # addresses; ARENAS lists the arenas of all partitions
    # log2 of the number of groups in the table; the greatest distance of an entry from its home
    # group
    "BITS", "MAX_PROBE",
    # rows stored, rows that fit, rows allowed; whether more than QUOTA were found
    "COUNT", "ROOM", "QUOTA", "FULL",
    # the current level
    "SOURCE", "END",  # the next row to expand; the first row of the next level
    "DEPTH", "LAST",  # its number; the last level to expand
    "ENDS", "ENDED",  # the ends of the levels that the kernel has finished, and their number
    # buffers
    # the successors of one state; how many fit; how many there were, if they did not fit
    "OUT", "CAP", "NEED",
    "BATCH_ROWS", "HASHES",  # the size of a batch; its hashes
    # caches of recent rows, after and before canonisation; their greatest index
    "RECENT", "RECENT_RAW", "RECENT_MASK",
    # the lanes to all partitions; rows that fit in one; the read position in an incoming lane
    "LANES", "LANE_ROOM", "CURSOR",
    # results
    # transitions of each action; (cut, fault, step properties, terminal) of one expansion
    "STATS", "EVENT",
    # for each event, its least state + 1; whether any event is recorded
    "EVENT_STATES", "HAS_EVENT",
    "TRANSITIONS", "BUDGET",  # transitions so far; transitions left for this call
    # transitions (all, cut, of each action) as of the last level; the number of actions
    "LEVEL_COUNTERS", "ACTIONS",

    # address of a flag that is 1 when the search must stop at once; results of the spec's functions
    # are then invalid
    "HALT",
    # the spec's functions that take a memo, and the memo's address
    "SUCCESSORS", "SCREEN", "SUSPECTS", "MEMO",
    "COMPARED",  # the number of leading words that decide whether two rows are the same state
    # two buffers with an address for each row of a batch: of a stored row, and of a slot of the
    # table
    "PLACES", "SLOTS",
)
(
    WORDS, EXPAND, CHECK, TOUCHED, CANON, PLAN, WANT, DEADLOCK, ME, PARTS,
    ARENA, ARENAS, PARENTS, TABLE, BITS, MAX_PROBE, COUNT, ROOM, QUOTA, FULL,
    SOURCE, END, DEPTH, LAST, ENDS, ENDED,
    OUT, CAP, NEED, BATCH_ROWS, HASHES, RECENT, RECENT_RAW, RECENT_MASK, LANES, LANE_ROOM, CURSOR,
    STATS, EVENT, EVENT_STATES, HAS_EVENT, TRANSITIONS, BUDGET,
    LEVEL_COUNTERS, ACTIONS,
    HALT,
    SUCCESSORS, SCREEN, SUSPECTS, MEMO,
    COMPARED, PLACES, SLOTS,
) = range(len(FIELDS))

# why a kernel returned; RUNNING: no reason to stop
RUNNING, BUDGET_SPENT, LEVEL_DONE, ARENA_FULL, BUFFER_FULL, LANE_FULL, STATE_LIMIT = range(7)
# fmt: on

# successors that are looked up together, to overlap cache misses; fewer if they are wide
BATCH = 512
NARROW_WORDS = 4  # up to this many words, a row is cheaper to compare and copy than to look up
PARENTS_AT_ONCE = 24  # parents that are written with one vector store
BATCH_WORK = 4096  # expanded states and successors per batch, duplicates included
RECENT_ROWS = 1 << 15  # size of the cache of recent successors; fewer if they are wide
# size of the memo for guards and properties; only the words in use take memory
MEMO_WORDS = 1 << 20
FILTER_MEMO_BYTES = 1 << 25  # size of the tables of filters, which follow the memo
MAX_ENDS = 1024  # levels that one call may finish
NO_PARENT = 0xFFFFFFFF
LANE_WORDS = 3  # words of a lane: address of rows, address of parents, rows in it

# where each kind of event starts in EVENT_STATES
PREDICATES, STEPS, DEADLOCKS, FAULTS = (np.int64(n) for n in (0, 64, 128, 129))
MAX_FAULTS = 1 << 20  # fault sites that are told apart

GROUP = 8  # entries of the table that are compared at once: a cache line
GROUP_BYTES = 64
