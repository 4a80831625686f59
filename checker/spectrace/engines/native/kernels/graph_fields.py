"""Constants shared by the kernels in graph.py and cycles.py and their callers (see also
fields.py).
"""

import numpy as np

# Marks of a node.  The property gives three: a counterexample stays within nodes marked STAYS,
# begins in one marked BEGINS, and visits one marked VISITS infinitely often.  The check adds STOPS
# (no fair step is enabled) and ENDLESS (a fair behaviour can visit the node infinitely often).
STAYS, BEGINS, VISITS, STOPS, RECURRENT = (np.uint8(1 << n) for n in range(5))

# fmt: off
(  # the fields of `q`
    EXPAND, ROW, OUT, CAP, STATS, EVENT,  # the function of the labelled program, and its arguments
    # words of a successor; word offsets of its fairness and of its way; words of a way
    WIDTH, FAIR, LABEL, LABEL_WORDS,
    HASHES, ROWS, FORMS,  # for each successor of a batch: its hash, its address, its canonical form
    RECENT, RECENT_MASK,  # a cache of canonised successors, and its greatest index
    Q_FIELDS,  # the number of fields
) = range(16)

(  # the fields of `at`, from which a kernel resumes
    AT,  # the current state or component
    LABELS, PERMUTATIONS,  # ways and permutations found
    NEED,  # successors that did not fit
    REMAINING,  # nodes listed for another round
    EXAMINED, MARKED,  # components examined, and marked ENDLESS
    # classes of the last component: enabled somewhere; enabled everywhere and never taken
    CLASSES, MISSED,
    AT_FIELDS,  # the number of fields
) = range(10)

(  # the columns of `facts`, which has a row for each way
    COMPONENT,  # the component that the row is about
    CLASS, SEEN,  # of a way: its class; the last node that enabled it
    # of a class: its size, its fairness, how often it is enabled, whether it is taken
    SIZE, FAIRNESS, ENABLED, TAKEN,
    FOUND, LISTED,  # two lists of classes: enabled somewhere; enabled in all nodes so far
    COLUMNS,  # the number of columns
) = range(10)
# fmt: on

# why a kernel returned
DONE, HALTED, BUFFER_FULL, LABELS_FULL, PERMUTATIONS_FULL = range(0, -5, -1)
BATCH = 512  # successors that are looked up together, to overlap cache misses
MERGED_ROWS = 1 << 10  # entries of the cache of permutations whose classes were merged
