"""The indices of the words that hold the state of the allocator in paging.py.

That allocator is compiled code that puts large NumPy arrays into a mapped file, so that they can be
paged out. ../searching/paging.py fills in these words, and passes their address to it.
"""

# addresses of the functions of the C library
FUNCTIONS = ("malloc", "calloc", "realloc", "free", "memmove", "madvise", "fallocate", "getpid")
MALLOC, CALLOC, REALLOC, FREE, MEMMOVE, MADVISE, FALLOCATE, GETPID = range(8)

PROCESS = 8  # the id of the process that owns the file
FILE = 9  # the descriptor of the file
START = 10  # the first and the end address of its mapping
END = 11
MIN_BYTES = 12  # smaller arrays stay out of the file
ROOM = 13  # the bytes of the disk that may still be taken
IS_FULL = 14  # 1 after an array has not fitted
COUNT = 15  # the number of arrays in the file
EXTENTS = 16  # the first and the end address of each, in ascending order

MAX_COUNT = 1 << 14
WORDS = EXTENTS + 2 * MAX_COUNT
ALIGNMENT = 1 << 16  # a multiple of the size of a page
MADV_REMOVE = 9  # Linux's constant for `madvise`: punch a hole into the file
