"""Constants shared by tests and systems.py: indices into a system's memory, and the states of
two-phase commit.
"""

WORDS = 32  # size of a system's memory

# two-phase commit: the index of the number of resource managers, and the states of one
(MANAGERS,) = range(1)
WORKING, PREPARED, COMMITTED, ABORTED = range(4)

# The parameters of the lattice, whose states are three counters:
#   SIDE: the largest value of a counter. BOUND: a step that would raise a counter above it counts as cut.
#   FAULT_SUM, STEP_SUM: states with this sum of counters fault, or their steps violate a step property.
#   MAY_END: a state with this sum and no successor is terminal. COPIES: how often each successor is produced.
#   FIRST: the number of initial states. FIRST_CUT, FIRST_FAULT: the cut count and the fault that are reported with them.
LATTICE_SETTINGS = (
    "SIDE",
    "FAULT_SUM",
    "STEP_SUM",
    "BOUND",
    "COPIES",
    "FIRST",
    "FIRST_FAULT",
    "FIRST_CUT",
    "MAY_END",
)
SIDE, FAULT_SUM, STEP_SUM, BOUND, COPIES, FIRST, FIRST_FAULT, FIRST_CUT, MAY_END = range(
    len(LATTICE_SETTINGS)
)

# Graphs. REFINED, PERMUTED: the numbers of calls of refine and permute. ROW_BITS: the bits per
# row of the adjacency matrix. NODES: the number of nodes. SORT_STARTS + n: the first node of the
# sort of node n.
REFINED, PERMUTED, ROW_BITS, NODES, SORT_STARTS = range(5)
