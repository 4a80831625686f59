"""The layout of a *plan*: the data and scratch space with which canon.py canonises a state.

Under symmetry, the *elements* of each *sort*, such as the servers, are interchangeable. canon.py
finds the permutation of them that gives a state's canonical form. It gives each element a *colour*,
a hash of its role in the state; a *cell* is the elements of one colour. If a cell has several, a
search tree *individualises* each in turn by a new colour, and its leaves are permutations.

../../searching/plan.py allocates a plan for each thread. The constants are indices of its 64-bit
words, and a *row* is a state packed into such words.
"""

from itertools import count

_index = count()
WORDS = next(_index)  # the words of a row
SORTS = next(_index)  # the number of sorts
ELEMENTS = next(_index)  # the number of elements of all sorts

# The addresses of functions; 0 if one is absent.
REFINE = next(_index)  # hashes the facts about each element, given the colours
PERMUTE = next(_index)  # applies a permutation to a row
KEY = next(_index)  # gives final colours at once, if no fact mentions two elements
RANK = next(_index)  # does the work at the root of the tree, for few elements
FORGET = next(_index)  # the reduction of `--reduce` (forget.py)
TABLES = next(_index)  # the address of the tables for FORGET

# From here on, each field is the address of an array.
OFFSETS = next(_index)  # the number of each sort's first element, and finally ELEMENTS
# The output of REFINE, which adds to it; 0 between its calls.
SIGNATURES = next(_index)
PERM = next(_index)  # a permutation: the new number of each element within its sort
INVERSE = next(_index)  # scratch for the inverse of a permutation
IMAGE = next(_index)  # the state permuted by PERM
TWIN = next(_index)  # for each element, the first one that it can be swapped with
LEAF_IMAGE = next(_index)  # the IMAGE of each stored leaf
LEAF_PERM = next(_index)  # the PERM of each stored leaf

# For each depth of the search tree, an entry for each element.
COLOURS = next(_index)
ORDER = next(_index)  # the elements, sorted by colour
ORBIT = next(_index)  # a union-find forest of the elements that are known to be equivalent

# One entry for each depth.
CHOSEN = next(_index)  # the individualised element
FIRST = next(_index)  # the start of the target cell
LAST = next(_index)  # its end
NEXT = next(_index)  # the position in it to try next

REDUCED = next(_index)  # the output of FORGET
FIELDS = next(_index)  # the number of fields

LEAVES = 2  # stored leaves of the search tree: the first, to find automorphisms, and the least
