"""The layout of the *workspace* in which one thread computes macro steps (macro.py).

engines/reduction/macro_tables.py fills it. The constants are indices of words. In their comments,
"of ..." continues "the address of ...". A *node* is a row with the view of one process, a second
row whose network holds the messages that it has sent (the *outbox*), and a control word.
"""

from itertools import count

from .forget_fields import ELEMENT_WORDS

_index = count()
WORDS = next(_index)  # the words of a row
ACTIONS = next(_index)  # the number of actions
FUNCTIONS = next(_index)  # the address of the addresses of the spec's functions; 0 if one is absent
FORGET = next(_index)  # of the kernel `forget`
TABLES = next(_index)  # of its tables
PROCESSES = next(_index)  # the number of processes
PROCESS_RECORDS = next(_index)
LISTS = next(_index)  # the number of sets, bags and channels that are stored as lists
LIST_RECORDS = next(_index)
MESSAGE_BITS = next(_index)  # of the mask of the messages that have a bit of their own
OBSERVED = next(_index)  # of the mask of the messages that must not be sent early
VISIBLE_BITS = next(_index)  # of the mask of the variables that invisible steps keep
NETWORK = next(_index)  # SET, BAG or FIFO
POSTPONES = next(_index)
SATURATES = next(_index)
UNSATURATED = next(_index)  # whether successors are wanted as they are before saturation
STUCK_PROCESSES = next(_index)  # how many processes are moved towards a possible deadlock
FIRST_SITE = next(_index)  # the number of the error site that stands for TOO_LARGE
MAX_NODES = next(_index)
CACHE_BYTES = next(_index)  # the cache is emptied when it has more

NODE_COUNT = next(_index)
EPOCH = next(_index)  # tells the current entries of NODE_TABLE from older ones
CACHE_USED = next(_index)  # in bytes
CUT_STEPS = next(_index)  # from the current state

# From here on, each field is the address of an array.
NODES = next(_index)  # of the search within one process
MARKS = next(_index)  # for each node, 0 or the kind of result that it is
NODE_TABLE = next(_index)  # finds nodes
CACHE = next(_index)  # the entries, one after the other
CACHE_TABLE = next(_index)  # the first entry for each hash
SOURCE_VIEWS = next(_index)  # the view of each process in the state that is being expanded
LAST_VIEWS = next(_index)  # the views whose sends `saturate` has delivered
COUNTS = next(_index)  # the steps of each action from the current state
UNUSED_COUNTS = next(_index)
EVENT = next(_index)  # of the last call of a function of the spec
VIEW = next(_index)  # a row
BEFORE = next(_index)  # a row
AFTER = next(_index)  # a row
ARGUMENT = next(_index)  # a node
OUTPUT = next(_index)  # two nodes, or the output of `forget`
FIELDS = next(_index)

SET, BAG, FIFO = range(3)
MAX_ROUNDS = 32  # of one saturation, which need not end
NODE_SLOTS = 1 << 16
CACHE_SLOTS = 1 << 17

# The functions, which all have the signature of `expand` (engines/reduction/macro_programs.py).
SINGLE_STEPS, LOCAL_STEPS, GLOBAL_STEPS, DISCARD, CHECK_STEP = range(5)

# The record of a process.
_index = count()
CONTROL = next(_index)  # the control word that selects it
VIEW_BITS = next(_index)  # of the mask of its view, apart from sets and bags that are lists
PATTERNS = next(_index)  # of the address of its patterns for each of these lists (message_lists.py)
PROCESS_FIELDS = next(_index)

# The record of a list begins like that in forget_fields.py.
CAPACITY, IF_FULL, LIST_FIELDS = range(ELEMENT_WORDS + 1, ELEMENT_WORDS + 4)

# An entry of the cache. It continues with the view, the steps of each action, and the results.
_index = count()
NEXT = next(_index)  # the address of another entry with the same hash, or 0
KEY = next(_index)  # the control word
RESULTS = next(_index)  # their number, or a failure
STUCK_NODE = next(_index)  # the last node without steps; -1 if there is none
ENTRY_FIELDS = next(_index)

# The low bits of a control word.
VISIBLE = 1  # a visible step has been taken
REVIVES = 2  # the step has turned a `discard` condition from true to false
SENDS_KEY = 4  # in the cache: the entry has one result, with the sends for saturation

# The kinds of results. In the cache they take the place of the control word.
SUCCESSOR = 1
IF_NEW = 2  # it is needed only if its messages change the network
STUCK = 3  # it is needed only if a deadlock may follow

# Failures. Lower numbers say that a list has exceeded a guessed capacity.
FALL_BACK = -1  # the state needs its single steps
TOO_LARGE = -2  # a process has more than MAX_NODES nodes, or saturation more than MAX_ROUNDS
