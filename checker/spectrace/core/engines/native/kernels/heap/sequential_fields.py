"""The indices of the 64-bit words that ../../tla/sequential.py shares with its kernels.

They describe the TLA+ search that stores and checks one state at a time (sequential.py). It keeps
the statistics that a spec can read with `TLCGet` exact, by writing them to the thread's *bank* of
registers (register_fields.py). An *expansion* computes the successors of one state.
"""

from itertools import count

STATISTICS = ("generated", "distinct", "queue", "diameter")
DIAMETER = STATISTICS.index("diameter")
VALUES = 0  # what `TLCGet` now gives for each of these
REGISTERS = 4  # the word of each in the bank; 0 if the spec does not read it

_index = count(8)
SEARCH = next(_index)  # the address of ../fields.py; its SOURCE is -1 for the initial states
IS_DEPTH_FIRST = next(_index)
NOTE = next(_index)  # the address of a function that gets violations, which then end nothing
MUST_EXIT = next(_index)  # 1 once the spec has evaluated `TLCSet("exit", TRUE)`
TAKEN = next(_index)  # the states that have left the queue
OLD_GENERATED = next(_index)  # the statistics before this expansion
OLD_DISTINCT = next(_index)
OLD_DIAMETER = next(_index)
EDGES = next(_index)  # the address of the next record: a source, a target, and perhaps a state
EDGE_WORDS = next(_index)  # the size of a record; 0 if none are wanted
ENDING = next(_index)  # why the search has ended, or 0
SIZE = next(_index)

EDGE_SOURCE, EDGE_TARGET = range(2)  # the first words of a record, of 32 bits each

# The values of ENDING. DEPTH and STATES are limits. Those from PREDICATE on are failures of the
# spec: a violation in the newest state, a violation on a step, an evaluation error, a deadlock.
ENDINGS = (None, "done", "exit", "depth", "states", "predicate", "step", "fault", "deadlock")
DONE, EXIT, DEPTH, STATES, PREDICATE, STEP, FAULT, DEADLOCK = range(1, len(ENDINGS))
