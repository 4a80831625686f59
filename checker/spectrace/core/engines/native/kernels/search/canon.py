"""The exact canonical form of a state under symmetry, without trying all n! permutations.

The search stores one state for all that differ only by a renaming of identities, such as the
servers n1, n2 and n3. These are the *elements*, and a *sort* is a set of interchangeable ones. A
state is a *row* of words, which only compiled functions of the spec can read: PERMUTE applies a
permutation, and REFINE sums up for each element the facts that mention it, given the colours of the
others.

If no fact mentions two elements, each element has a `key`, and sorting by keys suffices. Otherwise
this is McKay's scheme for graphs:

1. *Refine*: give each element a *colour*, a hash of its role in the state, until that tells no more
   of them apart. A *cell* is the elements of one colour. If each cell has one element, the order of
   the colours is the permutation. That is the fast path.
2. Otherwise choose a *target* cell, and try each of its elements in turn: *individualise* it with a
   new colour, and refine again. That gives a search tree, whose leaves are permuted states. The
   least leaf is the canonical form.

For example, in the ring n1 -> n2 -> n3 -> n1 all elements have one colour. Once n1 is
individualised, refinement tells its successor from its predecessor, which gives a leaf.

A branch is pruned only if an automorphism maps it to an earlier one. That is either a swap of two
elements that changes nothing (*twins*), or the quotient of two leaves with the same image, such as
a rotation of the ring. Colours only order the tree, so a collision costs time, not exactness.

Invariant: each step depends on the state only up to renaming. Numbers of elements break ties only
between equivalent branches.

`canonical(row, out, plan)` is a C function, and `out` may be `row`. Each thread has its own `plan`:
the address of those functions and of scratch arrays (plan_fields.py, ../../searching/plan.py). With
`--reduce`, FORGET (forget.py) is applied first.

All arrays are raw addresses of 64-bit words. `load(a, i)` and `store(a, i, x)` access `a[i]` as a
signed number, and `get` and `put` as an unsigned one. The elements of all sorts are numbered from 0
to n - 1, and those of sort s begin at OFFSETS[s]. The main arrays of the plan are:

    PERM                 the new number of each element within its sort; IMAGE is the permuted row
    COLOURS, ORDER       the colour of each element; the elements of each sort, sorted by colour
    ORBIT                a union-find forest of the elements that are known to be equivalent
    FIRST, LAST, NEXT    positions in ORDER: the target cell's start, its end, and the next to try
    CHOSEN               the element that is individualised

The tree is searched without recursion. So COLOURS, ORDER and ORBIT have n words for each depth, at
the byte offset `8 * n * depth`, and the last four arrays have one word for each depth.
"""

import numpy as np

from ..instructions import call_at, get, load, put, store
from ..kernel_code import kernel
from ..table import SEED, called, inlined, mix_bits
from . import plan_fields as fields

# These are passed instead of 0 and 1, or Numba would compile the callee again for each literal.
ZERO = np.int64(0)
ONE = np.int64(1)

MAX_RANKED = 12  # the most elements for which all pairs of colours are compared


@inlined
def compare_rows(a, b, words):
    """-1, 0 or 1, as row a is less than, equal to or greater than row b."""
    for i in range(words):
        if get(a, i) != get(b, i):
            return -1 if get(a, i) < get(b, i) else 1
    return 0


@inlined
def copy_words(source, target, n):
    for i in range(n):
        put(target, i, get(source, i))


# colours and cells


@called
def sort_cells(plan, colours, order):
    """Sorts the elements of each sort by colour, in `order`, and returns the number of cells."""
    cells = 0
    for s in range(load(plan, fields.SORTS)):
        first = load(load(plan, fields.OFFSETS), s)
        last = load(load(plan, fields.OFFSETS), s + 1)
        for i in range(first + 1, last):
            element = get(order, i)
            j = i
            colour = get(colours, np.int64(element))
            while j > first and get(colours, load(order, j - 1)) > colour:
                put(order, j, get(order, j - 1))
                j -= 1
            put(order, j, element)
        for i in range(first, last):
            cells += i == first or get(colours, load(order, i)) != get(colours, load(order, i - 1))
    return cells


@inlined
def recolour(plan, row, colours):
    """Refines once: mixes into each colour the hash of the facts about its element."""
    n = load(plan, fields.ELEMENTS)
    signatures = load(plan, fields.SIGNATURES)
    call_at(load(plan, fields.REFINE), row, colours, signatures)
    for e in range(n):
        put(colours, e, mix_bits(get(colours, e) * SEED + get(signatures, e)))
        put(signatures, e, np.uint64(0))


@called
def refine(plan, row, colours, order, cells):
    """Refines a colouring with `cells` cells until that number stops growing, and returns it."""
    n = load(plan, fields.ELEMENTS)
    while cells < n:
        recolour(plan, row, colours)
        new_cells = sort_cells(plan, colours, order)
        if new_cells <= cells:
            break
        cells = new_cells
    return cells


@inlined
def cell_end(plan, depth, first, last):
    """The end of the cell that starts at `first` in the order of this depth; at most `last`."""
    n = load(plan, fields.ELEMENTS)
    colours = load(plan, fields.COLOURS) + 8 * n * depth
    order = load(plan, fields.ORDER) + 8 * n * depth
    colour = get(colours, load(order, first))
    end = first + 1
    while end < last and get(colours, load(order, end)) == colour:
        end += 1
    return end


@called
def are_twins(plan, row, a, b, offset):
    """Is the state unchanged if two elements of the sort at `offset` are swapped?

    PERM is the identity before and after.
    """
    perm = load(plan, fields.PERM)
    store(perm, a, b - offset)
    store(perm, b, a - offset)
    call_at(load(plan, fields.PERMUTE), row, perm, load(plan, fields.IMAGE))
    store(perm, a, a - offset)
    store(perm, b, b - offset)
    return compare_rows(row, load(plan, fields.IMAGE), load(plan, fields.WORDS)) == 0


@called
def find_twins(plan, row):
    """Sets TWIN: for each element, the first one in its root cell that is its twin."""
    twin = load(plan, fields.TWIN)
    order = load(plan, fields.ORDER)
    for s in range(load(plan, fields.SORTS)):
        for e in range(
            load(load(plan, fields.OFFSETS), s), load(load(plan, fields.OFFSETS), s + 1)
        ):
            store(load(plan, fields.PERM), e, e - load(load(plan, fields.OFFSETS), s))
    for s in range(load(plan, fields.SORTS)):
        offset = load(load(plan, fields.OFFSETS), s)
        last = load(load(plan, fields.OFFSETS), s + 1)
        first = offset
        while first < last:
            end = cell_end(plan, ZERO, first, last)
            for i in range(first, end):
                b = load(order, i)
                store(twin, b, b)
                for j in range(first, i):
                    a = load(order, j)
                    if load(twin, a) == a and are_twins(plan, row, a, b, offset):
                        store(twin, b, a)
                        break
            first = end


@called
def choose_cell(plan, depth):
    """Chooses the target cell of this node: the first smallest cell that is not all twins.

    Returns False if there is none, so that the node is a leaf.
    """
    n = load(plan, fields.ELEMENTS)
    best = load(plan, fields.ELEMENTS) + 1
    order = load(plan, fields.ORDER) + 8 * n * depth
    twin = load(plan, fields.TWIN)
    for s in range(load(plan, fields.SORTS)):
        first = load(load(plan, fields.OFFSETS), s)
        last = load(load(plan, fields.OFFSETS), s + 1)
        while first < last:
            end = cell_end(plan, depth, first, last)
            all_twins = True
            for i in range(first + 1, end):
                all_twins &= get(twin, load(order, i)) == get(twin, load(order, first))
            if not all_twins and end - first < best:
                best = end - first
                store(load(plan, fields.FIRST), depth, first)
                store(load(plan, fields.NEXT), depth, first)
                store(load(plan, fields.LAST), depth, end)
            first = end
    return best <= n


# orbits: at each depth, a forest of elements known to be equivalent with the choices above fixed


@inlined
def find_root(orbit, e):
    while load(orbit, e) != e:
        e = load(orbit, e)
    return e


@called
def seen_before(plan, depth, i):
    """Is the element at position i of the target cell equivalent to one before it?"""
    n = load(plan, fields.ELEMENTS)
    order = load(plan, fields.ORDER) + 8 * n * depth
    orbit = load(plan, fields.ORBIT) + 8 * n * depth
    root = find_root(orbit, load(order, i))
    j = load(load(plan, fields.FIRST), depth)
    while j < i and find_root(orbit, load(order, j)) != root:
        j += 1
    return j < i


@called
def join_orbits(plan, depth, leaf):
    """Records the automorphism between the current leaf and a stored one with the same image.

    `leaf` is the number of the stored one, and `depth` that of the current one. The automorphism is
    PERM followed by the inverse of the stored permutation, and overwrites PERM.

    It joins the orbits at each depth down to the first whose chosen element it moves, since below
    that it does not fix the choices above. Returns the depth at which the search continues: the
    first whose current branch has turned out to be equivalent to an earlier one, or else the leaf's
    parent.
    """
    n = load(plan, fields.ELEMENTS)
    perm = load(plan, fields.PERM)
    inverse = load(plan, fields.INVERSE)
    stored = load(plan, fields.LEAF_PERM) + 8 * n * leaf
    for s in range(load(plan, fields.SORTS)):
        offset = load(load(plan, fields.OFFSETS), s)
        end = load(load(plan, fields.OFFSETS), s + 1)
        for e in range(offset, end):
            store(inverse, offset + load(stored, e), e)
        # from here on `perm` holds the automorphism, on the numbers of all elements
        for e in range(offset, end):
            store(perm, e, load(inverse, offset + load(perm, e)))
    for d in range(depth):
        orbit = load(plan, fields.ORBIT) + 8 * n * d
        for e in range(n):
            a = find_root(orbit, e)
            b = find_root(orbit, load(perm, e))
            store(orbit, a if a > b else b, a if a < b else b)
        # `descend` has advanced NEXT, so the current branch is at the position before it.
        if seen_before(plan, d, load(load(plan, fields.NEXT), d) - 1):
            return d
        chosen = load(load(plan, fields.CHOSEN), d)
        if load(perm, chosen) != chosen:
            break
    return depth - 1


# the tree


@called
def set_permutation(plan, order):
    """Sets PERM to the permutation that puts the elements in this order.

    Returns False if that is the identity.
    """
    moved = 0
    for s in range(load(plan, fields.SORTS)):
        first = load(load(plan, fields.OFFSETS), s)
        for i in range(first, load(load(plan, fields.OFFSETS), s + 1)):
            store(load(plan, fields.PERM), load(order, i), i - first)
            moved |= load(order, i) ^ i
    return moved != 0


@called
def store_leaf(plan, leaf):
    n = load(plan, fields.ELEMENTS)
    words = load(plan, fields.WORDS)
    copy_words(load(plan, fields.PERM), load(plan, fields.LEAF_PERM) + 8 * n * leaf, n)
    copy_words(load(plan, fields.IMAGE), load(plan, fields.LEAF_IMAGE) + 8 * words * leaf, words)


@called
def visit_leaf(plan, row, depth, leaves):
    """Compares a leaf with the stored ones, and returns the depth at which the search continues.

    Two leaves are stored: number 0 is the first that was found, and number 1 the least so far.
    `leaves` is the number of earlier leaves.
    """
    words = load(plan, fields.WORDS)
    image = load(plan, fields.IMAGE)
    stored = load(plan, fields.LEAF_IMAGE)
    set_permutation(plan, load(plan, fields.ORDER) + 8 * load(plan, fields.ELEMENTS) * depth)
    call_at(load(plan, fields.PERMUTE), row, load(plan, fields.PERM), image)
    if leaves == 0:
        store_leaf(plan, ZERO)
        store_leaf(plan, ONE)
        return depth - 1
    if compare_rows(image, stored, words) == 0:
        return join_orbits(plan, depth, ZERO)
    least = compare_rows(image, stored + 8 * words, words)
    if least == 0:
        return join_orbits(plan, depth, ONE)
    if least < 0:
        store_leaf(plan, 1)
    return depth - 1


@called
def descend(plan, row, depth):
    """Individualises the next element of the target cell that is equivalent to no earlier one.

    This fills in the child node at `depth + 1`: its colours and order are refined from those of
    this node, and its orbits start as the classes of twins. Returns False if no element is left.
    """
    n = load(plan, fields.ELEMENTS)
    i = load(load(plan, fields.NEXT), depth)
    while i < load(load(plan, fields.LAST), depth) and seen_before(plan, depth, i):
        i += 1
    store(load(plan, fields.NEXT), depth, i + 1)
    if i >= load(load(plan, fields.LAST), depth):
        return False
    colours = load(plan, fields.COLOURS) + 8 * n * depth
    order = load(plan, fields.ORDER) + 8 * n * depth
    copy_words(colours, colours + 8 * n, n)
    copy_words(order, order + 8 * n, n)
    copy_words(load(plan, fields.TWIN), load(plan, fields.ORBIT) + 8 * n * (depth + 1), n)
    chosen = load(order, i)
    store(load(plan, fields.CHOSEN), depth, chosen)
    put(colours + 8 * n, chosen, mix_bits(get(colours, chosen) ^ SEED))
    cells = sort_cells(plan, colours + 8 * n, order + 8 * n)
    refine(plan, row, colours + 8 * n, order + 8 * n, cells)
    return True


@inlined
def colour_root(plan, row):
    """Colours the elements by sort, and refines them once."""
    colours = load(plan, fields.COLOURS)
    for s in range(load(plan, fields.SORTS)):
        colour = mix_bits(np.uint64(s + 1))
        for e in range(
            load(load(plan, fields.OFFSETS), s), load(load(plan, fields.OFFSETS), s + 1)
        ):
            put(colours, e, colour)
    recolour(plan, row, colours)


@inlined
def rank_root(plan):
    """Sets PERM to the rank of each element's colour, if the colours all differ.

    Returns 1 if PERM moves an element, and 0 if it is the identity. For a tie or for many elements
    it returns -1, and PERM is of no use. No branch depends on the colours, so for a few elements
    this is faster than sorting.
    """
    if load(plan, fields.ELEMENTS) > MAX_RANKED:
        return -1
    colours = load(plan, fields.COLOURS)
    perm = load(plan, fields.PERM)
    moved = 0
    missing = 0  # the sum of the ranks is smaller if there are ties
    for s in range(load(plan, fields.SORTS)):
        first = load(load(plan, fields.OFFSETS), s)
        last = load(load(plan, fields.OFFSETS), s + 1)
        for e in range(first, last):
            rank = 0
            for other in range(first, last):
                rank += np.int64(get(colours, other) < get(colours, e))
            store(perm, e, rank)
            moved |= rank ^ (e - first)
            missing += e - first - rank
    return -1 if missing else np.int64(moved != 0)


@called
def refine_root(plan, row):
    """Sorts the root, and refines it unless RANK has done so. Returns the number of cells."""
    colours = load(plan, fields.COLOURS)
    order = load(plan, fields.ORDER)
    for e in range(load(plan, fields.ELEMENTS)):
        store(order, e, e)
    cells = sort_cells(plan, colours, order)
    return cells if load(plan, fields.RANK) else refine(plan, row, colours, order, cells)


@called
def search_tree(plan, row):
    """Searches the tree depth first. Afterwards the stored leaf 1 has the least image."""
    find_twins(plan, row)
    copy_words(load(plan, fields.TWIN), load(plan, fields.ORBIT), load(plan, fields.ELEMENTS))
    depth = ZERO
    leaves = ZERO
    if not choose_cell(plan, depth):
        visit_leaf(plan, row, depth, leaves)
        return
    while depth >= 0:
        if not descend(plan, row, depth):
            depth -= 1
        elif choose_cell(plan, depth + 1):
            depth += 1
        else:
            depth = visit_leaf(plan, row, depth + 1, leaves)
            leaves += 1


@kernel("int64(int64, int64, int64)")
def canonical(row, out, plan):
    """Writes the canonical form of `row` to `out`, and leaves its permutation in PERM.

    The permutation comes from the first of these that applies: sorting by KEY, ranking the colours
    after one refinement, sorting them after a full refinement, or the search tree.
    """
    words = load(plan, fields.WORDS)
    image = load(plan, fields.IMAGE)
    if load(plan, fields.FORGET):
        call_at(
            load(plan, fields.FORGET), row, load(plan, fields.REDUCED), load(plan, fields.TABLES)
        )
        row = load(plan, fields.REDUCED)
    if load(plan, fields.SORTS) == 0:
        copy_words(row, out, words)
        return 0
    n = load(plan, fields.ELEMENTS)
    # `moves` says whether PERM differs from the identity. It is -1 while only ORDER is known.
    if load(plan, fields.KEY):
        for e in range(n):
            store(load(plan, fields.ORDER), e, e)
        call_at(load(plan, fields.KEY), row, load(plan, fields.COLOURS))
        sort_cells(plan, load(plan, fields.COLOURS), load(plan, fields.ORDER))
        moves = -1
    else:
        if load(plan, fields.RANK):
            colours, perm = load(plan, fields.COLOURS), load(plan, fields.PERM)
            moves = call_at(load(plan, fields.RANK), row, colours, perm, image)
        else:
            colour_root(plan, row)
            moves = rank_root(plan)
        if moves < 0 and refine_root(plan, row) < n:
            search_tree(plan, row)
            copy_words(load(plan, fields.LEAF_PERM) + 8 * n, load(plan, fields.PERM), n)
            copy_words(load(plan, fields.LEAF_IMAGE) + 8 * words, out, words)
            return 0
    if moves < 0:
        moves = np.int64(set_permutation(plan, load(plan, fields.ORDER)))
    if moves:
        call_at(load(plan, fields.PERMUTE), row, load(plan, fields.PERM), image)
        row = image
    if row != out:
        copy_words(row, out, words)
    return 0


@called
def last_permutation(plan):
    """The address of the permutation that `canonical` applied last."""
    return load(plan, fields.PERM)
