"""The indices of the words that describe a set of keys on disk, for its kernels (keys.py).

A *key* is a string of bytes that identifies a state. The set (../../searching/keyset.py) keeps the
keys in one file. It finds them by *entries*, of which the latest are in a hash table in memory, and
the others in the *index*, a file sorted by hash. A *bucket* is a range of hashes; memory has its
start in the index, and a Bloom filter of one word.
"""

from itertools import count

_fields = count()
READ = next(_fields)  # the address of pread
KEY_FILE = next(_fields)  # its descriptor
INDEX_FILE = next(_fields)
TABLE = next(_fields)  # the address of the hash table of the latest entries
TABLE_BITS = next(_fields)
BUCKETS = next(_fields)  # the address of two words for each bucket of the index: start and filter
BUCKET_BITS = next(_fields)
FAILED = next(_fields)  # 1 after an error of pread
FIELDS = next(_fields)

HASH_BITS = 63
ENTRY_BYTES = 16  # a hash, and the offset of its key
NUMBER_BYTES = 8  # each key in the file follows its number
READ_ENTRIES = 256  # entries of the index that are read at once
