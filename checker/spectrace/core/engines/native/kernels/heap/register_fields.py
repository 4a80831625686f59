"""The layout of a *bank*: the 64-bit words in which a thread keeps its TLA+ registers.

A register is what `TLCSet(key, value)` writes and `TLCGet(key)` reads; its word has the 32-bit id
of the value. A bank has a few fields, among them the random generator, then the registers, and then
an undo log. That log restores the registers when a term has to be evaluated a second time. The
kernels in registers.py and ../../tla/registers.py share these indices.
"""

from .heap_fields import BOUND_NAMES

BANK = BOUND_NAMES  # the word of a context with the address of its bank; no name gets this one

# The word of a register is the id of its value, unless it has a number in its upper half. Then so
# many items were appended to a sequence, and the id is a *link*: a triple of the id before the last
# item, that item, and the sequence. Interning the result after each item takes quadratic memory.
ONE_APPENDED = 1 << 32
PREVIOUS, ITEM, START = range(3)

RANDOM = 0  # the state of the random generator
LOG_LENGTH = 1  # in words
WALKER = 2  # in a simulation, the address of the fields of ../walks/tla_fields.py
NO_REGISTER = 3  # stays 0; it stands for the keys that have no word
LAST_USED = 4  # no later word of a register has ever had a value
FIRST_REGISTER = 8  # numbers have the odd words from here on, and strings the even ones
LOG = 1 << 21  # the undo log: pairs of a word's index and its earlier value
MAX_LOG_LENGTH = 1 << 22
BANK_WORDS = LOG + MAX_LOG_LENGTH + (1 << 20)  # with room for the savepoints of deep recursion
