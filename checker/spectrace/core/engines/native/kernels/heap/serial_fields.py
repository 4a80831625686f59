"""The indices of the words that describe the dictionary of serialised TLA+ values.

The search from disk writes states as bytes, in which a frequent set or function is only the number
of its entry in this dictionary. A *token* is the code that starts a value there, and a *shape* is a
rough type, each of which may fill only a share of the dictionary. serial.py has the format and the
kernels, and ../../tla/serialiser.py allocates the memory.
"""

from itertools import count

_fields = count()
DATA = next(_fields)  # the address of the entries; each is a byte for its size, and an object
OFFSETS = next(_fields)  # of the offset of each entry, in 32 bits
TABLE = next(_fields)  # of a hash table of their numbers, with twice as many slots
IDS = next(_fields)  # of a cache with the id of each entry
TOKENS = next(_fields)  # of a cache of pack_ids(id, token), of the same size
SHAPE_COUNTS = next(_fields)  # of the number of entries of each shape
CAPACITY = next(_fields)  # in entries; a power of 2
COUNT = next(_fields)  # entry 0 is not used
SIZE = next(_fields)  # the bytes of the entries
FIELDS = next(_fields)

MEAN_ENTRY_BYTES = 24  # the room for entries
SHAPES = 1 << 12
