"""The fields of a plan (searching/plan.py), which canon.py reads."""

# fmt: off
# Fields of a plan: sizes and functions, then addresses of scratch memory for one state, for two leaves, and for each depth.
(
    WORDS, SORTS, ELEMENTS, REFINE, PERMUTE, KEY, FORGET, TABLES,
    OFFSETS, SIGNATURES, PERM, INVERSE, IMAGE, TWIN,
    LEAF_IMAGE, LEAF_PERM,
    COLOURS, ORDER, ORBIT, CHOSEN, FIRST, LAST, NEXT, REDUCED,
    FIELDS,
) = range(25)
# fmt: on
LEAVES = 2  # stored leaves of the search tree: the first, to find automorphisms, and the least
