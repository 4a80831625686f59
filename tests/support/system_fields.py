"""Constants shared by tests and systems.py: indices into a system's memory, and the states of two-phase commit."""

WORDS = 32  # size of a system's memory

# two-phase commit: the number of resource managers
(MANAGERS,) = range(1)
WORKING, PREPARED, COMMITTED, ABORTED = range(4)

# the parameters of the lattice
LATTICE_SETTINGS = ("SIDE", "FAULT_SUM", "STEP_SUM", "BOUND", "COPIES", "FIRST", "FIRST_FAULT", "FIRST_CUT", "MAY_END")
SIDE, FAULT_SUM, STEP_SUM, BOUND, COPIES, FIRST, FIRST_FAULT, FIRST_CUT, MAY_END = range(len(LATTICE_SETTINGS))

# graphs: calls of refine and of permute; bits per row of a packed graph; nodes; for each node, the first node of its sort
REFINED, PERMUTED, ROW_BITS, NODES, SORT_STARTS = range(5)
