"""The indices of the 64-bit words of a *walker*, which takes one thread's random walks in TLA+.

../../tla/walker.py fills them for the kernels in tla_walks.py. An *instance* is an action with
values for its bound names, such as `Send(n1)`. A step draws a *group* of instances by weight, and
tries them until one *offers* a successor that the walk may take. A *register* is a word that the
spec reads with `TLCGet`. In the comments, "of ..." continues "the address of ...".
"""

from itertools import count

_index = count()

# the model
CONTEXT = next(_index)  # the address of the thread's context (../heap/heap_fields.py)
INSTANCES = next(_index)  # of the records of the instances; the first is the initial predicate
INSTANCE_WORDS = next(_index)  # the length of a record
GROUP_STARTS = next(_index)  # the address of each group's first instance, and then their number
GROUPS = next(_index)
WEIGHTS = next(_index)  # the address of each group's weight
INITIAL = next(_index)  # of the initial states
INITIAL_COUNT = next(_index)  # 0 if each walk draws its own

# settings
SEED = next(_index)
MAX_DEPTH = next(_index)
CHECKS_DEADLOCK = next(_index)
DRAWS_VALUES = next(_index)  # does an instance end at its first step?
SKIPS_STUTTERING = next(_index)
MAX_WIDTH = next(_index)  # the most states of one instance
MAX_HEAP = next(_index)  # with more bytes in use, the walker pauses after a step
STRIDE = next(_index)  # from the number of one walk to that of the next
END = next(_index)  # the number of the first walk that is not wanted; other threads lower it

# the addresses of the registers from which the spec reads statistics
TRACES_REGISTER = next(_index)
DIAMETER_REGISTER = next(_index)
GENERATED_REGISTER = next(_index)
ACTION_REGISTER = next(_index)
COUNTERS = next(_index)  # of an array of those for the steps of each action in the walk; 0 ends it

# the current walk
WALK = next(_index)  # its number
LEVEL = next(_index)  # the number of its states
RANDOM = next(_index)  # the generator for instances and steps; the spec has its own
STATE = next(_index)  # the address of its last state

# the current step
UNTRIED = next(_index)  # the address of each group's weight; 0 once it has been tried
ATTEMPTS = next(_index)  # of pairs: an instance that was tried, and the spec's generator before it
ATTEMPT_COUNT = next(_index)
INSTANCE = next(_index)  # the address of the last one's record
IS_LISTING = next(_index)  # are all its states added to INITIAL?
CHOSEN = next(_index)  # the address of a random one among its states so far
OFFERED = next(_index)  # the number of these states
ALLOWED = next(_index)  # that of those which a walk may take, each as often as TLC generates it
OUTCOME = next(_index)

# totals
TAKEN = next(_index)  # the address of the number of steps of each action; first, that of the walks
ENABLED = next(_index)  # of a flag for each action that had steps, but none to take
LONGEST = next(_index)  # the most steps of a walk
GENERATED = next(_index)

WORDS = next(_index)

# The record of an instance. Its bindings are pairs of a word of the context and an id.
UNIT, ACTION, ACTION_NAME, BINDING_COUNT, BINDINGS = range(5)

# The outcomes of a step: it was taken; there is none; the heap exceeds MAX_HEAP; the walks were
# halted; an instance exceeds MAX_WIDTH; there is a violation, an error or a deadlock. The order
# matters: those above ENDED make the kernel return to Python.
MOVED, ENDED, PAUSED, HALTED, TOO_WIDE, WRONG = range(6)
