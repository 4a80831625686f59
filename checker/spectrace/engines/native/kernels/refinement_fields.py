"""Constants shared by the kernels in refinement.py and their callers (see also fields.py)."""

# Fields of `q`.  EXPAND writes up to CAP successors to OUT; ABSTRACT does the same for the abstract
# spec.  MAP copies ROW to IMAGES and appends its abstract row; WIDTH: the words of both.  READ: the
# bits of a row that the mapping reads.  STEPS: the known abstract steps, each as two rows.
(
    EXPAND,
    OUT,
    CAP,
    ABSTRACT,
    ABSTRACT_OUT,
    ABSTRACT_CAP,
    MAP,
    ROW,
    IMAGES,
    WIDTH,
    READ,
    STEPS,
    STATS,
    EVENT,
) = range(14)

DONE, HALTED, BUFFER_FULL, ABSTRACT_FULL, TABLE_FULL, VIOLATED = range(6)  # why the kernel returned
