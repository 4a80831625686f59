"""The indices of the arguments of the refinement kernels (refinement.py), and their statuses.

These kernels check that each step between stored states maps to a step of an abstract spec. They
take two arrays of 64-bit words, which ../../refinement.py fills. A *row* is a state packed into
words, and its *abstract row* is its image under the refinement mapping.
"""

from itertools import count

# The fields of `specs`.
_index = count()
EXPAND = next(_index)  # the address of the function that computes successors
OUT = next(_index)  # of their buffer
CAP = next(_index)  # how many fit
ABSTRACT = next(_index)  # the same three for the abstract spec
ABSTRACT_OUT = next(_index)
ABSTRACT_CAP = next(_index)
MAP = next(_index)  # the function that copies ROW to IMAGES and appends its abstract row
ROW = next(_index)
IMAGES = next(_index)
WIDTH = next(_index)  # the words of a row together with its abstract row
READ = next(_index)  # the address of a mask of the bits that the mapping reads
STEPS = next(_index)  # of the known abstract steps, each as two rows
STATS = next(_index)  # scratch for the functions
EVENT = next(_index)
Q_FIELDS = next(_index)  # the number of fields

# The fields of `progress`, from which `check_steps` resumes.
_index = count()
NEXT_STATE = next(_index)
KNOWN_STEPS = next(_index)  # the number of known abstract steps
NEED = next(_index)  # the number of successors, if they did not fit
STATES = next(_index)  # the number of states

# why the kernel returned
DONE, HALTED, BUFFER_FULL, ABSTRACT_FULL, TABLE_FULL, VIOLATED = range(6)
