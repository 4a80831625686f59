"""The layout of the tables for `--reduce`, which ../../reduction_tables.py builds for forget.py.

The tables map the local state of each process to a representative with the same future, and say
which messages it can still use; the others are removed from the state. A state is a *row* of 64-bit
words, and a *mask* has a bit for each message. The constants are indices of words. In their
comments, "of ..." continues "the address of ...".
"""

from itertools import count

# The header of the tables.
_index = count()
WIDTH = next(_index)  # the words of a row
PROCESSES = next(_index)  # the number of processes
PROCESS_RECORDS = next(_index)  # the address of their records
USEFUL_MASKS = next(_index)  # of the masks of the messages that a local state can still use
REMOVABLE = next(_index)  # of the mask of all messages that may be removed
MASK_WORDS = next(_index)  # the words of a mask: those of a row, then a bit for each listed message
LISTS = next(_index)  # the number of networks that are stored as lists
LIST_RECORDS = next(_index)  # the address of their records

# The record of a process has a hash table of its local states. An entry consists of the index in
# USEFUL_MASKS + 1 (0 if it is empty), the key, and the XOR of the key with its representative.
_index = count()
KEY_SIZE = next(_index)  # how many words of a row hold the local state
KEY_WORDS = next(_index)  # the address of their indices
KEY_MASKS = next(_index)  # of the masks of its bits in them
LOCAL_SLOTS = next(_index)  # the size of the hash table
LOCAL_TABLE = next(_index)
PROCESS_FIELDS = next(_index)  # the number of fields

# The record of a list has a hash table of its messages. An entry consists of the number of the
# message + 1 (0 if it is empty), and its words.
_index = count()
LENGTH_WORD = next(_index)  # where the length is in a row
LENGTH_SHIFT = next(_index)
LENGTH_BITS = next(_index)
FIRST_WORD = next(_index)  # where the elements begin
FIRST_SHIFT = next(_index)
PER_WORD = next(_index)  # the elements in a word; 0 if an element takes several words
ELEMENT_BITS = next(_index)
ELEMENT_WORDS = next(_index)
MESSAGE_SLOTS = next(_index)  # the size of the hash table
MESSAGE_TABLE = next(_index)
LIST_FIELDS = next(_index)  # the number of fields

MULTIPLIER = 0xD6E8FEB86659FD93  # of the hash function of both tables
