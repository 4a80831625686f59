"""Constants that the kernels in graph.py and cycles.py share with their callers."""

from itertools import count

import numpy as np

# The marks of a node. The property gives the first three, and the check adds the others.
STAYS = np.uint8(1)  # a counterexample stays within these nodes
BEGINS = np.uint8(2)  # it begins in one of these
VISITS = np.uint8(4)  # it visits one of these infinitely often
STOPS = np.uint8(8)  # no fair step is enabled
RECURRENT = np.uint8(16)  # a fair behaviour can visit the node infinitely often

# The fairness of a step; 0 means none.
WEAK = 1
STRONG = 2

# The fields of `q`, which describes the labelled program.
_index = count()
EXPAND = next(_index)  # the address of its function that computes successors
ROW = next(_index)  # that function's arguments: the source state,
OUT = next(_index)  # the buffer for successors,
CAP = next(_index)  # how many fit,
STATS = next(_index)  # the statistics,
EVENT = next(_index)  # and the events
WIDTH = next(_index)  # the words of a successor, including its fairness and its label
FAIR = next(_index)  # the word of a successor that has its fairness
LABEL = next(_index)  # the word where its label begins
LABEL_WORDS = next(_index)
HASHES = next(_index)  # for each successor of a batch: its hash,
ROWS = next(_index)  # its address,
FORMS = next(_index)  # and its canonical form
RECENT = next(_index)  # a cache of successors that were canonised
RECENT_MASK = next(_index)  # its greatest index
Q_FIELDS = next(_index)  # the number of fields

# The fields of `progress`, from which a kernel resumes.
_index = count()
AT = next(_index)  # the current state or component
LABELS = next(_index)  # the number of labels found
PERMUTATIONS = next(_index)  # the number of permutations found
NEED = next(_index)  # the number of successors, if they did not fit
REMAINING = next(_index)  # the nodes that are listed for another round
EXAMINED = next(_index)  # the components examined
MARKED = next(_index)  # the components marked RECURRENT
CLASSES = next(_index)  # the classes that are enabled somewhere in the last component
MISSED = next(_index)  # those that are enabled everywhere in it and never taken
AT_FIELDS = next(_index)  # the number of fields

# The columns of `facts`, which has a row for each label.
_index = count()
COMPONENT = next(_index)  # the component that the row is about
CLASS = next(_index)  # the label's parent in the union-find forest of classes
SEEN = next(_index)  # the last node in which the label was enabled
SIZE = next(_index)  # for the root of a class: its number of labels,
FAIRNESS = next(_index)  # its fairness,
ENABLED = next(_index)  # how often it is enabled,
TAKEN = next(_index)  # and whether it is taken
FOUND = next(_index)  # a list of the classes that are enabled somewhere
LISTED = next(_index)  # a list of those that are enabled in all nodes so far, and not taken
COLUMNS = next(_index)  # the number of columns

# why a kernel returned
DONE, HALTED, BUFFER_FULL, LABELS_FULL, PERMUTATIONS_FULL = range(0, -5, -1)

BATCH = 512  # successors that are looked up together, to overlap cache misses
MERGED_ROWS = 1 << 10  # entries of the cache of permutations whose classes were merged
