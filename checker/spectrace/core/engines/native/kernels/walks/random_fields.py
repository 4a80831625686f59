"""Constants that the kernel of plain random walks (random_steps.py) shares with its callers.

The first ones are the indices of the fields of its array `walker`, which ../../random_walks.py
fills. In their comments, "of ..." continues "the address of ...". A *predicate* is a condition on a
state, such as a violated invariant or the goal of a `reachable` property, and has one bit in a
mask.
"""

from itertools import count

_index = count()

# the compiled spec
WORDS = next(_index)  # the words of a state
EXPAND = next(_index)  # the address of the function that computes successors
CHECK = next(_index)  # of the function that evaluates predicates
TOUCHED = next(_index)  # of the function that finds the predicates that a step may have changed
ACTIONS = next(_index)  # the number of actions
STOP = next(_index)  # the mask of the predicates that end the walks
WATCH = next(_index)  # the mask of those that are only recorded
DEADLOCK = next(_index)  # whether a deadlock ends the walks

# settings
INITIAL = next(_index)  # the address of the initial states
INITIALS = next(_index)  # their number
DEPTH = next(_index)  # the most steps of a walk
SEED = next(_index)
WEIGHTS = next(_index)  # the address of a weight for each action
PAUSE_WEIGHTS = next(_index)  # of the weights during a pause without faults; 0 if there are none
HALT = next(_index)  # the address of the halt flag

# buffers
ROW = next(_index)  # the current state
BEFORE = next(_index)  # the previous state
OUT = next(_index)  # the successors
CAP = next(_index)  # how many successors fit
NEED = next(_index)  # how many there were, if they did not fit
STATS = next(_index)  # the statistics of one expansion
EVENT = next(_index)  # its events (event_fields.py)
SUMS = next(_index)  # for each action, the total weight and successors of the actions before it

# the current walk
WALK = next(_index)  # its number
AT = next(_index)  # its steps so far; -1 if it has not begun
RANDOM = next(_index)  # the state of the random generator
PAUSE_END = next(_index)  # the step from which it may take its next fault
UNREACHED = next(_index)  # the WATCH predicates that it has not reached
RECORD = next(_index)  # where its states are stored; 0 if they are not

# results
TAKEN = next(_index)  # the address of the number of steps of each action
STATS_UNION = next(_index)  # of the bitwise or of the statistics of each action
STEPS = next(_index)  # the steps of all walks
LONGEST = next(_index)  # the steps of the longest walk
LEAST_STEPS = next(_index)  # the address of the fewest steps that reached each predicate
MAX_LEAST = next(_index)  # the maximum of these
WHICH = next(_index)  # the predicate, error site or step property that ended the walks

FIELDS = tuple(name for name in globals() if name.isupper())  # the names above, by index

# why the kernel returned
DONE, HALTED, BUFFER_FULL, PREDICATE, FAULT, STEP, DEADLOCKED = range(7)
