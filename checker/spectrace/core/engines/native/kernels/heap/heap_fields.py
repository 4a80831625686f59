"""The memory layout of TLA+ values and threads, shared by the heap's kernels and by ../../tla/.

The *kernels* are the precompiled functions in this folder. They, the code that is generated for a
model, and Python all read the same raw memory, so each position in it has a name here. A constant
from `next(...)` is the index of a 64-bit word: `load(context, STATUS)` in a kernel reads a thread's
status, and `heap.words[HALT]` in Python is a shared word. An *offset* counts bytes.

The *heap* stores each value once. A value is an id of 32 bits, and equal values have equal ids:

| low bits | value | upper bits |
|---|---|---|
| `1` | a number | the number, signed |
| `10` | an atom | its class in the lowest byte; above that, its rank |
| `000` | a set | half its offset in the heap |
| `100` | a function | the same |

An *atom* is a Boolean, a string, a model value or a big number, and its *rank* numbers it among its
like. So the number 3 has the id 7, and TRUE has 0x102. The id 0 is no value; it reads like an empty
set. A set or function is an *object*, which consists of 32-bit words: a header, the domain of a
function or the class of a set's elements, and the items. The items of a set are in TLC's order, and
those of a function are its values in the order of its domain.

The heap begins with words that all threads share. Each thread also has a *context*, which holds, in
this order: its own words, the values of bound names, a record for each unit, the caches of
operators, and the tables of memos. The comments use these terms:

    unit        a term of the model that has a function of machine code to itself (steps.py)
    memo        a cache of a unit's value, by the ids that the unit reads (memos.py)
    reference   the evaluator in Python, which takes over for errors and unusual cases
    flat code   a unit's code for the shapes of values seen so far; *general* code is for all
    row         a state as the search stores it: the ids of its variables, perhaps after a key
    key         what identifies a state under SYMMETRY or VIEW
    expansion   the computation of all successors of one state, its *source*
    level       the depth of a state, for `TLCGet("level")`; stored only if the model reads it
    shard       a part of the heap's hash table, with a lock of its own (store.py)
    tag         the number by which an entry of a cache names its operator (operators.py)
    block       a piece of the heap in which one thread alone places its new objects
    doubt       a flag by which machine code hands a unit over to the reference
    group       the permutations of SYMMETRY; the least permuted state is the *canonical* one
"""

from itertools import count

# The bits of an id, as in the table above. values.py has a function for each test.
SMALL_BIT = 1  # set in a number that is its own id
ATOM_BIT = 2  # set in an atom; in a small number it is a bit of the number
SCALAR_BITS = SMALL_BIT | ATOM_BIT  # clear in a set or function
KIND_BITS = 7  # SET or FUNCTION in an object
ID_BITS = 32
ID_BYTES = 4

# Classes. Values of two classes are incomparable, unless one is an untyped model value.
NUMBER = 1
SET = 0
FUNCTION = 4
BOOLEAN = 2
STRING = 6
BIG_NUMBER = 10  # a number that needs all 32 bits; only its id differs from the class NUMBER
MODEL_VALUE = 14  # the classes of typed model values follow, 4 apart
MIXED = 255  # the class of elements that have several
CLASS_MASK = 255
RANK_SHIFT = 8

FALSE = BOOLEAN
TRUE = BOOLEAN | 1 << RANK_SHIFT
MIN_NUMBER = -(1 << 30)
MAX_NUMBER = (1 << 30) - 1
ID_MASK = (1 << ID_BITS) - 1
MAX_RANK = ID_MASK >> RANK_SHIFT

# The operations of the kernel `calculate`.
ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO, AND, OR, XOR, SHIFT_RIGHT, POWER, COMPARE = range(11)
INTERMEDIATE = 16  # a flag: only `calculate` gets the result, so a big one need not be interned

# The words of a table of atoms (atoms.py): the number of atoms, the start and the end of the free
# space for entries, the most atoms, and a lock. At lower addresses than these words is the address
# of the entry for each rank. The entries form 2**ROOT_BITS trees, which are searched by hash.
ATOM_COUNT, ATOM_TOP, ATOM_END, ATOM_CAPACITY, ATOM_LOCK = range(5)
ATOM_ROOTS = 8  # the first of the links to its trees
ROOT_BITS = 16
LINK_BITS = 2  # of the hash, which choose one of the links of an entry
# An entry has four links of 64 bits, and then these words of 32 bits. The content is ATOM_LENGTH
# words long: the code points of a string, or one number.
ATOM_RANK, ATOM_LENGTH, ATOM_CONTENT = range(8, 11)

# The first words of an object, of 32 bits each.
HEADER = 0
DOMAIN = 1  # of a function
ELEMENT_CLASS = 1  # of a set

# The header of an object is `length << LENGTH_SHIFT`, plus the flag SEQUENCE.
SEQUENCE = 1  # the set, or the domain of the function, is 1..n
LENGTH_SHIFT = 1
ITEMS = 8  # the offset of the items in bytes
MAX_ITEMS = 1 << 24  # larger sets are left to the reference evaluator
MAX_HEAP_BYTES = 1 << 33

# The first words of the heap, which all threads share.
_shared = count(8)
HALT = next(_shared)  # 1 if all work must stop at once
SEARCH_HALT = next(_shared)  # the address of the search's own flag
# The address of the hash tables that find an object by its content. The table with 2**n entries is
# at the offset 8 << n from there.
TABLES = next(_shared)
TABLE_BITS = next(_shared)  # the greatest n that is in use
LOCKS = next(_shared)  # the address of a record for each shard of these tables
LOCK = next(_shared)  # the address of pthread_mutex_lock
UNLOCK = next(_shared)
SHARD_BITS = next(_shared)  # the address of a word for each shard: the n of its table
EPOCH = next(_shared)  # a counter; when it rises, each thread has to take a new block of the heap
LIMIT = next(_shared)  # the bytes that objects and their table may take
FULL = next(_shared)  # was that limit reached?
RELEASE = next(_shared)  # the address of madvise
RELEASE_ADVICE = next(_shared)  # the argument with which it gives pages back to the system
FRAME_BYTES = next(_shared)  # the call stack that recursion may use; more goes to the reference
CLOCK = next(_shared)  # the address of clock_gettime
CLOCK_ID = next(_shared)
HAS_MADE_STRINGS = next(_shared)  # may the heap hold strings that Python has never converted?

# Each of these words holds an address.
BIG_NUMBERS = next(_shared)  # the table of atoms for big numbers
TEXTS = next(_shared)  # the table of atoms for strings and the names of model values
PRINT = next(_shared)  # the function (characters, end) that prints a line
GENERAL_CODE = next(_shared)  # an array with each unit's general code, or 0 if it has none
CONSTANTS = next(_shared)  # an array with each constant unit's value, or 0 until that is known
EVALUATE = next(_shared)  # the reference evaluator's function (context, unit)
EXPAND = next(_shared)  # its function (context) that emits all steps

# The numbers of the units for the formulas of a model; 0 if the model has no such formula.
INIT = next(_shared)
STEPS = next(_shared)
INVARIANT = next(_shared)
INITIAL_PROPERTY = next(_shared)
STEP_PROPERTY = next(_shared)
CONSTRAINT = next(_shared)
STEP_CONSTRAINT = next(_shared)
VIEW = next(_shared)  # pushes the parts of the view

# A row is a key, if there is one, and then a state.
VARIABLES = next(_shared)  # their number
STATE_WORDS = next(_shared)
KEY_WORDS = next(_shared)
HAS_LEVEL = next(_shared)  # does the level follow the variables of a state?
CANONICAL = next(_shared)  # the address of the kernel `canonical`
# This word is 1 in a search on disk. Ids change there when the heap is emptied, so the canonical
# state must be chosen by comparing values, and not their ids.
EXACT_ORDER = next(_shared)
GROUP = next(_shared)  # the id of the set of all permutations; 0 without symmetry
IDENTITY = next(_shared)  # the id of the permutation that moves nothing
VARIABLE_ORDER = next(_shared)  # the address of the indices by which permuted states are compared
RANKED_VARIABLES = next(_shared)  # their number; later variables do not matter for the view
ACTIONS = next(_shared)  # their number
SKIPS_STUTTERING = next(_shared)  # is there nothing to evaluate for a stuttering step?
IS_SHARED = next(_shared)  # may several threads add objects?
KEY_PLACES = next(_shared)  # the address of the position of each id of a key in a state; or 0
KEY_IDS = next(_shared)  # their number
HAS_FLAT_STEPS = next(_shared)  # does flat code generate steps? Then see RETRY below.
MAY_DEFER_KEYS = next(_shared)  # may the keys of all successors be written after the last?
# How canonical states are chosen (symmetry.py). A resumed search must choose as the saved one did.
FORMS = next(_shared)
SETS_LAST = 0  # functions come before sets of records, and these are compared by hashes
FUNCTIONS_BY_ID = 1  # the oldest: permuted functions are compared by their ids, not entry by entry
LONG_LAST = 2  # up to release 0.13.0: all long values come last
RENAME_CACHE_BYTES = next(_shared)  # the part of RENAME_CACHE that is used
LEAST_CACHE_BYTES = next(_shared)
SYMMETRY_NANOSECONDS = next(_shared)  # the time of `canonicalise` so far, if it is measured

# Flags on an index in VARIABLE_ORDER (symmetry.py).
HIDDEN = 1 << 32  # the view does not read this variable
KEYS_ONLY = 1 << 33  # it is a part of a function, compared by its domain here and as a whole later

# A state may hold a large set or function as several ids, its parts (parts.py).
UNSPLIT = FALSE  # stands for all further parts if the first is the whole value
LISTED_ITEMS = 500  # the most that a loop over all parts can have
LIST_BYTES = 2048  # the buffer for them, with room for a header and a vector

# The index of the shared word that counts the heap's bytes in use. It is written often, so it has
# its own cache line. The words from `_shared` must stay below it.
TOP = 64

FIRST_OBJECT = 1024  # the offset of the first object in the heap
FIRST_TABLE_BITS = 12  # the n of the first hash table (see TABLES)
LOG_SHARDS = 8
SHARDS = 1 << LOG_SHARDS
LOCK_BYTES = 128  # the record of a shard: the number of its objects, and its mutex
MUTEX = 8  # the offset of the mutex in that record

# The context of a thread. Its first words stay 0: they are the table of every unused memo.
_context = count(4)
HEAP = next(_context)  # its address
STATUS = next(_context)  # 0, or some of DOUBT, FAILED, STOPPED and RETRY
STACK = next(_context)  # the address of the top of a stack of ids
CURRENT = next(_context)  # the address of the ids of the current state
NEXT = next(_context)  # the address of the ids of the next state
WEIGHT = next(_context)  # how many times TLC generates the step that is being built
ACTION = next(_context)  # the number of its action, from 1
# The next three are addresses of kernels. Inlined code calls them by address in its rare cases, so
# that they are not copied into each caller.
RUN = next(_context)  # runs a unit
REMEMBER = next(_context)  # handles a miss in a memo
SEARCH = next(_context)  # finds the position of a value in a set
STACK_START = next(_context)  # with the next word, the bounds of the stack of ids
STACK_END = next(_context)
FRAME_LIMIT = next(_context)  # the lowest address that recursion may use on the processor's stack
MEMO_TOP = next(_context)  # the offset of the unused space for the tables of memos
MEMO_END = next(_context)
MEMO_BYTES = next(_context)  # the size of the tables in use
SECONDS = next(_context)  # with the next word, the result of the clock
NANOSECONDS = next(_context)

# the addresses of two buffers, for one state each
SUCCESSOR = next(_context)
SPARE = next(_context)  # the next state while a state predicate is evaluated, for ENABLED

# one expansion
SOURCE = next(_context)  # the address of its state; 0 for the initial states
OUT = next(_context)  # the address of the buffer for the rows of the successors
CAP = next(_context)  # the rows that fit there
LABELS = next(_context)  # the address of the ACTION of each of these rows; 0 if it is not wanted
ROWS = next(_context)  # the rows so far, also those that did not fit
GENERATED = next(_context)  # the steps so far, as TLC counts them
CUT = next(_context)  # those of them that a constraint excludes
VIOLATED = next(_context)  # is there a violation among them?
STUTTERED = next(_context)  # 1 once the step property has been evaluated for a stuttering step
FIRED = next(_context)  # the address of a count of steps for each ACTION
UNCHECKED = next(_context)  # 1 if properties are not evaluated
DEFERS_KEYS = next(_context)  # 1 while keys are written after the last successor
MAY_RETRY = next(_context)  # 1 while flat code takes steps; an effect then has to set RETRY
REPORTED = next(_context)  # the events that were reported: each kind only once, as TLC finds it

# more addresses of kernels for rare cases
CHECK_PAIR = next(_context)  # raises a doubt if two values cannot be compared
CHECK_ABSENT = next(_context)  # the same for a value and the elements of a set that lacks it
LOOK_UP = next(_context)  # applies a function
CALCULATE = next(_context)  # does arithmetic

# the memo that threads share (memos.py)
SHARED_MEMO = next(_context)  # its address
SHARED_ENTRIES = next(_context)  # their number; 0 if this context does not use it
MEMO_BUDGET = next(_context)  # the MEMO_BYTES from which on a table grows only for a large gain
SHARED_ENTRY_BYTES = 40

# the unused part of the thread's block of the heap
BLOCK_TOP = next(_context)
BLOCK_END = next(_context)
BLOCK_EPOCH = next(_context)  # the EPOCH at which the block was taken

# flat code (../../tla/flat.py)
CODE = next(_context)  # the address of the table of the units' code: the fastest, or GENERAL_CODE
SAMPLES = next(_context)  # the address of a ring of expanded states, which show the shapes
EXPANDED = next(_context)  # how many states the thread has expanded
SAMPLED_STATES = 256  # the size of the ring
SAMPLING_PERIOD = 61  # once the ring is full, one in so many states enters it

# The rest of a context. BOUND_NAMES is the index of a word, and the words from `_context` must stay
# below it. Each later region is given by its offset, which follows from the size of the one before.
BOUND_NAMES = 64  # the word of the first bound name
MAX_BOUND_NAMES = 1 << 18
UNITS = 8 * (BOUND_NAMES + MAX_BOUND_NAMES)  # the offset of a record for each unit
MAX_UNITS = 1 << 18
UNIT_BYTES = 128
CACHE = UNITS + UNIT_BYTES * MAX_UNITS  # the offset of the cache of operators
# The caches are small: reading an entry from main memory takes longer than most operators.
CACHE_BYTES = 1 << 18
QUICK_CACHE = CACHE + CACHE_BYTES  # a smaller cache, for the quickest operators
QUICK_CACHE_BYTES = 1 << 15
# These five are tags, not offsets. They continue `TAGS` of operators.py, and must differ from all
# others. Each comment names the cache, and says what an entry with that tag records. A *family* is
# a table of values that can all be compared with each other (comparability.py).
ABSENT = 70  # QUICK_CACHE: a value that is not in a set can be compared with its elements
PART = 74  # CACHE: the part to which an element belongs; parts.py uses PART + 4 as well
ORDER = 82  # CACHE: the order of two objects
ALPHABETICAL = 90  # CACHE: the copy of an object that `TLCFP` hashes
IN_FAMILY = 86  # QUICK_CACHE: the elements of a set are all in a certain family
# Flat code has two caches of results (../../tla/shortcuts.py). There, a tag moves the start of the
# table by that many entries, so each cache is followed by 4096 spare bytes.
RESULTS = QUICK_CACHE + QUICK_CACHE_BYTES  # it has 2**RESULT_BITS entries of two words
RESULT_BITS = 14
WIDE_RESULTS = RESULTS + (16 << RESULT_BITS) + 4096  # its entries have four words
WIDE_RESULT_BITS = 12
FAMILIES = WIDE_RESULTS + (32 << WIDE_RESULT_BITS) + 4096  # the tables of the families
FAMILY_COUNT = 16
FAMILY_BYTES = 4096
# For each place in a state, a recent value that no permutation changes.
FIXED_VALUES = FAMILIES + FAMILY_COUNT * FAMILY_BYTES
FIXED_PLACES = 1 << 10  # further places share these
RENAME_CACHE = FIXED_VALUES + ID_BYTES * FIXED_PLACES  # the cache of permuted values
MAX_SYMMETRY_CACHE_BYTES = 1 << 23  # of this and the next; a small group uses only their start
LEAST_CACHE = RENAME_CACHE + MAX_SYMMETRY_CACHE_BYTES  # the cache of least permutations
MEMOS = LEAST_CACHE + MAX_SYMMETRY_CACHE_BYTES  # the offset of the tables of memos

# An entry of the kernels' own caches has two words. It starts as zeros, which no lookup takes for
# a result, and it cannot become wrong while ids keep their meaning, since objects never change.
CACHE_OPERANDS = 0  # two ids
CACHE_RESULT = 1  # in CACHE and QUICK_CACHE, the tag and the id of the result
CACHE_ENTRY_BYTES = 16

# The words of an entry of a memo for up to 1, 3 or 7 keys, which here are the ids that the unit
# reads. Each word has two keys, but the last has one key and the value.
RECALL1_WORDS, RECALL3_WORDS, RECALL7_WORDS = 1, 2, 4

# The words in the record of a unit. memos.py uses the measurements to size the unit's memo, and
# lets one that does not pay *rest* for a while. ../../tla/linker.py uses them to choose what to
# optimise.
TABLE = 0  # the offset of its memo in the context; for a constant, its value
MASK = 1  # the bit mask for the offsets of entries in that table
HITS = 2  # how often the memo had the value
RUNS = 3  # how often its code was run
MISSES = 4  # since the size of the table was last considered
REPEATED = 5  # the sampled ones among them that a larger table would have avoided
DURATION = 6  # the nanoseconds that the timed ones among them took
RESTING_MASK = 7  # while the memo uses only its first entry, the mask of its table; else 0
EARLIER_HITS = 8  # HITS when the size was last considered
COST = 9  # a moving average of the nanoseconds of its timed runs; 0 before the first
CREDIT = 10  # the nanoseconds that the shared memo has saved lately
RETRIES = 11  # how often its flat code has met another shape

# STATUS. While it is not 0, values are meaningless, and no unit runs.
DOUBT = 1  # the reference evaluator has to evaluate the current unit
FAILED = 2  # it has found an error, or the search was halted
STOPPED = 4  # no more steps are needed
RETRY = 8  # the general code has to take all steps of the state again

# the bits of REPORTED
INVARIANT_EVENT = 1
STEP_EVENT = 2
ERROR_EVENT = 4
DEADLOCK_EVENT = 8

# The search gives each thread's kernels a few words, and calls them its "memo". They have nothing
# to do with the memo of a unit.
MEMO_EXTRA_STEPS = 0  # the steps of the last expansion that were not cut, but have no row
MEMO_CONTEXT = 1  # the address of the context
