"""The fields of the tables that ../reduction_tables.py builds and the kernels in forget.py read."""

# fmt: off
(  # the fields of the tables
    WIDTH,  # words of a row
    PROCESSES, PROCESS_RECORDS,  # the number of processes, and their records
    USEFUL_MASKS,  # masks of the messages that a local state can still use
    REMOVABLE,  # the mask of all messages that may be removed
    MASK_WORDS,  # words of a mask: those of a row, then a bit for each message of a list
    LISTS, LIST_RECORDS,  # the number of networks that are stored as lists, and their records
) = range(8)

# The record of a process has a hash table of its local states.  An entry: the index in USEFUL_MASKS
# + 1 (0: empty), the key, and the XOR of the key with its representative.
(
    # how many words of a row hold the local state, which ones, and which of their bits
    KEY_SIZE, KEY_WORDS, KEY_MASKS,
    LOCAL_SLOTS, LOCAL_TABLE,
    PROCESS_FIELDS,
) = range(6)

# The record of a list has a hash table of its messages.  An entry: the number of the message + 1
# (0: empty), and its words.
(
    LENGTH_WORD, LENGTH_SHIFT, LENGTH_BITS,
    FIRST_WORD, FIRST_SHIFT,  # where the elements begin
    PER_WORD, ELEMENT_BITS, ELEMENT_WORDS,  # PER_WORD is 0 if an element takes several words
    MESSAGE_SLOTS, MESSAGE_TABLE,
    LIST_FIELDS,
) = range(11)
# fmt: on
MULTIPLIER = 0xD6E8FEB86659FD93
