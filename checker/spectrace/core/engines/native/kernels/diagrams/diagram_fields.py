"""The constants that Python shares with the kernels of decision diagrams (saturation.py).

A *forest* is an array of words that describes all nodes of one search. The first constants are the
indices of its fields.
"""

from itertools import count

_index = count()

NODES = next(_index)  # the address of the nodes
USED = next(_index)  # the words that they take
ROOM = next(_index)  # the words that they may take
MADE = next(_index)  # their number
TABLE = next(_index)  # the address of the hash table that keeps nodes unique
TABLE_SIZE = next(_index)  # its entries, a power of two
CACHE = next(_index)  # the address of the results of operations, two words each
CACHE_SIZE = next(_index)  # its entries, a power of two
MAX_SIZE = next(_index)  # of the table; the cache has up to half as many
MISSES = next(_index)  # of the cache
STACK = next(_index)  # the address of the edges of unfinished nodes
TOP = next(_index)  # their number
STACK_ROOM = next(_index)
RELATIONS = next(_index)  # the address of a diagram for each level: the steps that begin there
QUESTIONS = next(_index)  # likewise, the questions
IMAGE = next(_index)  # the address of `image`, since Numba has no mutual recursion
CALLBACK = next(_index)  # the address of the function that answers a request
REQUEST = next(_index)  # what Python is being asked; 0 at other times
FIRST = next(_index)  # the arguments of the request
SECOND = next(_index)
ANSWER = next(_index)
STATUS = next(_index)  # 0, or why all operations return at once, with meaningless results
FIELDS = next(_index)

# Requests
POLL = 1  # may the work go on?
LEARN = 2  # (level, questions): answer these
APPLY = 3  # (operation, value): what does it make of the value? 0 if it is not enabled

# Statuses
STOPPED = 1
FULL = 2

# Nodes
EMPTY = 0  # has no path
LEAF = 1  # has only the path without labels: its one edge, END, leads to itself

# Labels. Values and operations are numbered as they are met, and belong to one level each.
END = 0
ANY = 1
ASK = 2
FIRST_VALUE = 3
FIRST_OPERATION = 1 << 30

LABEL_SHIFT = 32  # an edge is `label << LABEL_SHIFT | child`
CHILD_MASK = (1 << 31) - 1
