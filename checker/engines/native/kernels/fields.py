"""Constants shared by the search and its kernels.  An array of 64-bit words, indexed by FIELDS, describes a partition."""

import numpy as np

# fmt: off
FIELDS = (
    # the compiled spec: words of a state, addresses of its functions, wanted predicates, whether a deadlock is an event
    "WORDS", "EXPAND", "CHECK", "TOUCHED", "CANON", "PLAN", "WANT", "DEADLOCK",
    # number of this partition, and of all
    "ME", "PARTS",
    # storage: addresses, log2 of the number of groups in the table, the greatest distance of an entry from its group; rows
    # stored, rows that fit, rows allowed, whether more were found
    "ARENA", "ARENAS", "PARENTS", "TABLE", "BITS", "FAR", "COUNT", "ROOM", "QUOTA", "FULL",
    # the level: next row to expand, first row of the next level, its number, the last level to expand, ends of finished levels
    "SOURCE", "END", "DEPTH", "LAST", "ENDS", "ENDED",
    # buffers: successors of one state, how many fit, how many there were; size of a batch, its hashes; recently seen rows (before
    # and after canonisation) and the mask of their index; lanes to all partitions, position in a lane that is read
    "OUT", "CAP", "NEED", "GATHER", "HASHES", "RECENT", "RECENT_RAW", "REMEMBERED", "LANES", "LANE_ROOM", "CURSOR",
    # results: transitions of each action, (cut, fault, step properties, terminal) of one call, least state + 1 of each event,
    # whether there is an event, transitions in all, transitions left for this call
    "STATS", "EVENT", "BEST", "NOTED", "TRANSITIONS", "BUDGET",
    # the counters at the end of the last level: transitions, cut ones, those of each action; the number of actions
    "KEPT", "ACTIONS",
    # address of a cell that is 1 when the search must stop at once; results of the spec's functions are then invalid
    "HALT",
    # the spec's functions that take a memo, and its address
    "SUCCESSORS", "SCREEN", "SUSPECTS", "MEMO",
    # the number of leading words that decide whether two rows are the same state
    "COMPARED",
    # two buffers with an address for each row of a batch: of a row, and of a slot of the table
    "PLACES", "SLOTS",
)
(
    WORDS, EXPAND, CHECK, TOUCHED, CANON, PLAN, WANT, DEADLOCK, ME, PARTS,
    ARENA, ARENAS, PARENTS, TABLE, BITS, FAR, COUNT, ROOM, QUOTA, FULL,
    SOURCE, END, DEPTH, LAST, ENDS, ENDED,
    OUT, CAP, NEED, GATHER, HASHES, RECENT, RECENT_RAW, REMEMBERED, LANES, LANE_ROOM, CURSOR,
    STATS, EVENT, BEST, NOTED, TRANSITIONS, BUDGET,
    KEPT, ACTIONS,
    HALT,
    SUCCESSORS, SCREEN, SUSPECTS, MEMO,
    COMPARED, PLACES, SLOTS,
) = range(len(FIELDS))

# why a kernel returned: (go on), budget spent, end of the level, no room for rows, buffer too small, lane full, too many states
GOING, SLICE, LEVEL, GROW, ENLARGE, ROUTE, STATES = range(7)
# fmt: on

BATCH = 512  # successors that are looked up together, to overlap cache misses; fewer if they are wide
NARROW = 4  # words of a row that is cheaper to compare and copy than to look up
AT_ONCE = 24  # parents that are written for each state, whatever the number of its successors
WORK = 4096  # expanded states and successors per batch, duplicates included
RECENT_ROWS = 1 << 15  # size of the cache of recent successors; fewer if they are wide
MEMO_WORDS = 1 << 20  # of the memo for guards and properties; only those in use take memory
FILTER_MEMO_BYTES = 1 << 25  # of the tables of filters, which follow it
MAX_ENDS = 1024  # levels that one call may finish
NO_PARENT = 0xFFFFFFFF
LANE = 3  # words of a lane: address of rows, address of parents, rows in it

# indices of BEST
PREDICATES, STEPS, DEADLOCKS, FAULTS = (np.int64(n) for n in (0, 64, 128, 129))
MAX_FAULTS = 1 << 20  # that are distinguished

GROUP = 8  # entries of the table that are compared at once: a cache line
GROUP_BYTES = 64
