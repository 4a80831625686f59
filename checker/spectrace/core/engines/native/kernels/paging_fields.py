"""The words of the allocator in paging.py."""

# addresses of the functions of the C library
FUNCTIONS = ("malloc", "calloc", "realloc", "free", "memmove", "madvise", "fallocate", "getpid")
MALLOC, CALLOC, REALLOC, FREE, MEMMOVE, MADVISE, FALLOCATE, GETPID = range(8)

PROCESS = 8  # the one that owns the file
FILE = 9  # its descriptor
START = 10  # the addresses of its mapping
END = 11
MIN_BYTES = 12  # of an array in the file
ROOM = 13  # the bytes of the disk that may still be taken
IS_FULL = 14
COUNT = 15  # of the arrays in the file
EXTENTS = 16  # the first and the end address of each, in ascending order

MAX_COUNT = 1 << 14
WORDS = EXTENTS + 2 * MAX_COUNT
ALIGNMENT = 1 << 16  # a multiple of the size of a page
MADV_REMOVE = 9
