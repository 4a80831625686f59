"""Constants shared by the kernels in graph.py and cycles.py and their callers (see also fields.py)."""

import numpy as np

# Marks of a node.  Given by the property: a counterexample stays within such nodes, begins in one, and visits one
# infinitely often.  Found: no fair step is enabled in it; a fair behaviour can visit it infinitely often.
STAYS, BEGINS, VISITS, STOPS, ENDLESS = (np.uint8(1 << n) for n in range(5))

# fmt: off
(  # the fields of `q`
    EXPAND, ROW, OUT, CAP, STATS, EVENT,  # the function of the labelled program, and its arguments
    WIDTH, FAIR, WAY, WAY_WORDS,  # words of a successor; the words with its fairness and its way; words of a way
    HASHES, ROWS, FORMS,  # for each successor of a batch: its hash, its address, its canonical form
    RECENT, REMEMBERED,  # a cache of canonised successors, and its greatest index
    CALLER,  # the number of fields
) = range(16)

(  # the fields of `at`, from which a kernel resumes
    AT,  # the current state or component
    WAYS, TURNS,  # ways and permutations found
    NEED,  # successors that did not fit
    AGAIN,  # nodes listed for another round
    WEIGHED, MARKED,  # components examined, and marked ENDLESS
    CLASSES, MISSED,  # in the last one: classes that are enabled somewhere; those enabled everywhere and never taken
    PLACES,  # the number of fields
) = range(10)

(  # the columns of `facts`, which has a row for each way
    ROUND,  # the component that the row is about
    CLASS, SEEN,  # of a way: its class; the last node that enabled it
    SIZE, FAIRNESS, POSSIBLE, TAKEN,  # of a class: its ways, their fairness, the nodes that enable it, whether it is taken
    FOUND, LISTED,  # two lists of classes: enabled somewhere; enabled in all nodes so far
    COLUMNS,  # the number of columns
) = range(10)
# fmt: on

DONE, HALTED, NARROW, MANY_WAYS, MANY_TURNS = range(0, -5, -1)  # why a kernel returned; the last three: a buffer is full
BATCH = 512  # successors that are looked up together, to overlap cache misses
LOOPS = 1 << 10  # size of the cache of permutations that were joined
