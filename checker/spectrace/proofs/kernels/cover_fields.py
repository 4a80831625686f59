"""The layout of the integer arrays that ../lemmas/pool.py passes to the Numba kernels of covers.py.

It is a module of its own so that callers need not import Numba.

The kernels search for a lemma: a universally quantified *clause*, such as
`not inside[a] or not inside[b] or a == b`, that holds in all sampled states and is false in a bad
one. An *atom* is a condition with *slots* for variables, such as `inside[_]`. A *column* is an atom
with variables in its slots, and a *literal* is a column or its negation. A *row of sampled states*
has the truth of all columns, in one state and for one choice of values. A *cover* is a set of
columns in which every sampled row differs from the bad one, and so gives such a clause.

Most constants below are indices into an array of 64-bit words.
"""

MAX_SLOTS = 6  # the most variables in one atom
MAX_VARIABLES = 8  # in one clause
MAX_LITERALS = 8

# A literal is a row of these fields. In a column, which has no polarity, SIGN is unused.
ATOM = 0
SIGN = 1  # 1 if the atom is not negated
ARITY = 2
VARIABLES = 3  # the first of MAX_SLOTS
LITERAL_FIELDS = VARIABLES + MAX_SLOTS

# A set of states is a row of these fields.
TABLE = 0  # the address of a row of bits for each atom and values of its slots, one bit per state
WORDS = 1  # in each such row
OFFSETS = 2  # the address of the first row number of each atom
SIZES = 3  # the address of the number of values of each type
SET_FIELDS = 4

# The fields of a search for covers.
ROWS = 0  # how many rows of sampled states are stored
BUDGET = 1  # the greatest total cost of a cover
DEPTH = 2  # the most literals of a cover
WORK = 3  # how many more operations are allowed
FOUND = 4  # how many covers were found
SEARCH_FIELDS = 5

# Why a search has ended.
DONE = 0
ROWS_FULL = 1
STOPPED = 2  # enough covers, or no work left

# Scratch space for evaluating a clause, as offsets in words.
VALUES = 0  # of the variables
LIMITS = VALUES + MAX_VARIABLES  # the number of values to try for each
ADDRESSES = LIMITS + MAX_VARIABLES  # of the literals' rows
FLIPS = ADDRESSES + MAX_LITERALS  # all ones for a literal that is not negated
STEPS = FLIPS + MAX_LITERALS  # counts the operations
CHOSEN = STEPS + 1  # the columns of the cover so far
SPENT = CHOSEN + MAX_LITERALS  # its cost at each depth
CLAUSE = SPENT + MAX_LITERALS + 1  # its literals
SCRATCH_WORDS = CLAUSE + MAX_LITERALS * LITERAL_FIELDS
