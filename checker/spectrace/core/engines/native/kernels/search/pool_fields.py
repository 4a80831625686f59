"""The indices of the 64-bit words through which a pool's threads get calls of machine code.

../../searching/pool.py writes them, and the kernels in pool.py read them. The *first* thread is the
caller. In the comments, "of ..." continues "the address of ...".
"""

from itertools import count

_index = count()
ACQUIRE = next(_index)  # the address of a function that takes a lock
RELEASE = next(_index)  # of one that releases it, in any thread
FUNCTION = next(_index)  # of the function to call; 0 if the threads are to end
TASKS = next(_index)  # of TASK_WORDS words for each call: its arguments, and later its result
COUNT = next(_index)  # the number of these calls
THREADS = next(_index)  # how many threads share them
RUNNING = next(_index)  # how many of those have not finished, apart from the first
LOCKS = next(_index)  # the lock on which the first thread sleeps; those of the others follow

TASK_WORDS = 12
