"""Constants that the kernels of swarm walks share with their callers (../../swarm/).

The first ones are the indices of the fields of the array `walker`, which describes one thread. In
their comments, "of ..." continues "the address of ...". swarm_walks.py gives the method.

The walks know no language. They see a state as a *row* of words, and its contents in these terms:

- feature: a variable, or a field of one, for all processes together, such as `votes`.
- group: what belongs to one process, such as `votes[n1]` and `log[n1]`. The rest is in COMMON.
- part: where a piece of a feature is in a row.
- fact: a hash of one detail of a state, such as that n2 is in `votes[n1]`. Its *place* is its
  feature and its group. The sum of the facts in a place stands for the value there, and their
  number for its size.
- projection: a random choice of features, of which either the values or the sizes count.
- cell: the states that look alike in a projection, if the order of the groups is ignored. To enter
  a new cell is new coverage.
- checkpoint: a state of a cell, from which later walks may start.
"""

from itertools import count

_index = count()

# The spec, as the addresses of four kernels for its kind of rows (swarm_bits.py, swarm_ids.py).
EXPAND = next(_index)  # (walker, row): lists the steps that change a state; returns a status
JUDGE = next(_index)  # (walker, row, before): evaluates properties, sets HASH; returns a status
DESCRIBE = next(_index)  # (walker, row, features): lists facts about a state; returns their number
COMPARE = next(_index)  # (walker, row, other): the groups in which they differ; sets CHANGED
WORDS = next(_index)  # the words of a row
ACTIONS = next(_index)  # the number of actions
DEADLOCK = next(_index)  # whether a deadlock is a failure
INITIAL = next(_index)  # the address of the initial states
INITIALS = next(_index)  # their number
FEATURES = next(_index)  # the number of features: variables, or fields of them
GROUPS = next(_index)  # the number of groups of facts: one for each process, and a common one
PARTS = next(_index)  # the address of the parts of the features, in their order
PART_ENDS = next(_index)  # of the index of each feature's first part, and then their number
RELEVANT = next(_index)  # the mask of the features that a property reads

# only for rows of bits
SUCCESSORS = next(_index)  # the addresses of the compiled functions
CHECK = next(_index)
TOUCHED = next(_index)
STOP = next(_index)  # the mask of the predicates that are failures
WATCH = next(_index)  # the mask of those that are only recorded
OVERFLOWING = next(_index)  # the mask of those that mean an overflow
OVERFLOW_SITES = next(_index)  # the address of a flag for each error site
READERS = next(
    _index
)  # of triples: some bits of a word, and the masks of their features and groups
READER_ENDS = next(_index)  # of the index of each word's first triple, and then their number
EVENT = next(_index)  # of the events of one expansion (event_fields.py)

# only for rows of ids
CONTEXT = next(_index)  # the address of the thread's context (../heap/heap_fields.py)
LIST_STEPS = next(_index)  # of the kernels in ../heap/steps.py
SCREEN = next(_index)
MEMO = next(_index)  # of the memo that SCREEN takes
LABELS = next(_index)  # of the action of each successor
HASHES = next(_index)  # of a cache of the hashes of values
STACK = next(_index)  # of the values that remain to be hashed

# settings
SEED = next(_index)
DEPTH = next(_index)  # the most steps from an initial state
GIVEN_WEIGHTS = next(_index)  # the address of the user's weight for each action
SKIPS_OVERFLOWS = next(_index)  # whether an overflow only ends its walk
HALT = next(_index)  # the address of the halt flag

# one expansion
OUT = next(_index)  # the address of the successors
CAP = next(_index)  # how many fit
NEED = next(_index)  # how many there were, if they did not fit
COUNTS = next(_index)  # the address of the number of successors of each action
ORDER = next(_index)  # of their indices, sorted by action
CHANGED = next(_index)  # the mask of the features in which two states differ
FACTS = next(_index)  # of the facts of one state, each a place and a hash

# the current walk
WALK = next(_index)  # its number
ROW = next(_index)  # the address of its state
BEFORE = next(_index)  # of the previous one
HASH = next(_index)  # a hash of its state
AT = next(_index)  # its steps from the initial state
RANDOM = next(_index)  # the state of the random generator that chooses its steps
WEIGHTS = next(_index)  # the address of its weight for each action
BY_STEP = next(_index)  # whether a weight is for each step of an action, not for all together
SLOW_GROUPS = next(_index)  # the mask of the processes that it avoids
SPAN = next(_index)  # the address of the checkpoint that leads to its state, without the row

# the current run: consecutive walks that share their coverage
PLANNING = next(_index)  # the state of the random generator for everything but steps
CHECKPOINTS = next(_index)  # the address of the states from which walks may restart
CHECKPOINT_COUNT = next(_index)
CHECKPOINT_CAP = next(_index)
PROJECTIONS = next(_index)  # the address of the projections
CHANGES = next(_index)  # of the number of steps that have changed each feature
VALUES = next(_index)  # of a hash of each feature's value in each group
SIZES = next(_index)  # of a hash of the number of its facts there
SUMS = next(_index)  # of a word for each group
FIRST_WALK = next(_index)  # the number of its first walk

# results of the current run
TAKEN = next(_index)  # the address of the number of steps of each action
STUTTERED = next(_index)  # of a flag for each action that had a stuttering step
LEAST_STEPS = next(_index)  # of the fewest steps that reached each predicate
UNREACHED = next(_index)  # the mask of the WATCH predicates for which any step count is better
MAX_LEAST = next(_index)  # the maximum of LEAST_STEPS over the others
REGISTERS = next(_index)  # the address of the registers that estimate the distinct states
STEPS = next(_index)  # the steps of all walks
LONGEST = next(_index)  # the most steps from an initial state
RESTARTS = next(_index)  # the walks that began at a checkpoint
WHICH = next(_index)  # the predicate, error site or step property of a failure

# shortening: a path is a sequence of records (see below)
PATH = next(_index)  # the address of the current counterexample
LENGTH = next(_index)  # its steps
TRIAL = next(_index)  # the address of the path that is being tried
PLAN = next(_index)  # of the indices of the steps that it should imitate
SKETCHES = next(_index)  # of two buffers with a word for each group

FIELDS = tuple(name for name in globals() if name.isupper())  # the names above, by index

# statuses
FINE, HALTED, BUFFER_FULL = range(3)
OVERFLOWING_STEP, OVERFLOWING_PREDICATE = range(3, 5)  # a value exceeds its capacity
PREDICATE, FAULT, STEP, DEADLOCKED = range(5, 9)  # failures of the spec

NEVER = 1 << 62  # steps to a predicate that was not reached
REGISTER_BITS = 12  # log2 of the number of REGISTERS, which are those of HyperLogLog

# facts
MAX_FEATURES = 60
COMMON = 0  # the group of the facts that belong to no process
MAX_FACTS = 1 << 12  # of one state; further ones are ignored
GROUP_BITS = 4  # the place of a fact is its feature, shifted by these, and its group
MAX_GROUPS = 1 << GROUP_BITS

# A part of a feature in a row of bits. A MASK has a fact for each bit, a SCALAR one unless it is 0.
PART_KIND, PART_WORD, PART_SHIFT, PART_BITS, PART_GROUP, PART_SALT, PART_WORDS = range(7)
SCALAR, MASK = range(2)
# In a row of ids it is a variable, and a path of items of functions that ends with END.
PART_VARIABLE = 0
EACH = -1  # all items, each in its own group
END = -2
HASH_CACHE = 1 << 15  # entries
MAX_PENDING = 1 << 12  # values on the STACK; further ones are ignored

# A checkpoint: a state, and how to get there again.
PARENT = 0  # the checkpoint where its walk began, or -1 - the index of an initial state
STEP_SEED = 1  # the first RANDOM of that walk
WEIGHT_SEED = 2  # what its weights were drawn from
DISTANCE = 3  # the steps from the initial state
CHECKPOINT_ROW = 4

# A projection maps states to cells: it keeps the values of some features, and the sizes of others.
PROJECTION_COUNT = 4
# Its words: the masks of both kinds of features, the number of its cells, the key of the cell that
# was visited last, a list of the addresses of its cells, and the hash table that holds them.
EXACT, SIZED, CELL_COUNT, LAST_CELL, CELL_LIST = range(5)
MAX_CELLS = 1 << 11
CELL_TABLE = CELL_LIST + MAX_CELLS
CELL_SLOTS = 2 * MAX_CELLS
CELL_KEY, CELL_CHECKPOINT, CELL_VISITS, CELL_WORDS = range(4)
PROJECTION_WORDS = CELL_TABLE + CELL_SLOTS * CELL_WORDS

# The record of a step: its action, what it changes in each group, and the state after it.
RECORD_ACTION = 0
RECORD_CHANGES = 1
RECORD_ROW = RECORD_CHANGES + MAX_GROUPS
