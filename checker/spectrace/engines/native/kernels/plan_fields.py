"""The fields of a plan (searching/plan.py), which canon.py reads."""

# fmt: off
# From OFFSETS on, each field is the address of an array.
(
    # the number of words in a row, of sorts, and of the elements of all sorts
    WORDS, SORTS, ELEMENTS,
    # addresses of functions (0: absent), and of the tables for FORGET
    REFINE, PERMUTE, KEY, FORGET, TABLES,
    OFFSETS,  # the number of each sort's first element, then ELEMENTS
    # scratch for one state; IMAGE is the state permuted by PERM
    SIGNATURES, PERM, INVERSE, IMAGE, TWIN,
    LEAF_IMAGE, LEAF_PERM,  # IMAGE and PERM of each stored leaf
    COLOURS, ORDER, ORBIT,  # for each depth of the search tree, an entry per element
    # for each depth: the individualised element; the target cell's start, end and next position
    CHOSEN, FIRST, LAST, NEXT,
    REDUCED,  # the output of FORGET
    FIELDS,
) = range(25)
# fmt: on
LEAVES = 2  # stored leaves of the search tree: the first, to find automorphisms, and the least
