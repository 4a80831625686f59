"""The exact canonical form of a state under symmetry, without trying all n! permutations.

If no fact mentions two elements, each element has a `key`, and sorting by keys suffices. Otherwise
this is McKay's scheme: colour refinement, then a search tree of individualised elements, whose
leaves are permuted states. The least leaf is the canonical form.

A branch is pruned only if an automorphism maps it to an earlier one. That is either a swap of two
elements that changes nothing (twins), or the quotient of two leaves with the same image. Colours
are hashes that only order the tree, so a collision costs time, not exactness.

Invariant: each step depends on the state only up to renaming. Numbers of elements break ties only
between equivalent branches.

`canonical(row, out, plan)` is a C function, and `out` may be `row`. Each thread has its own plan
(../../searching/plan.py).
"""

import numpy as np
from numba import njit

from ..instructions import call_at, get, load, put, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED, SEED, mix_bits
from . import plan_fields as f

# typed, or Numba would compile a function for each literal
ZERO = np.int64(0)
ONE = np.int64(1)

MAX_RANKED = 12  # the most elements for which all pairs of colours are compared


@njit(**INLINED)
def compare_rows(a, b, words):
    """-1, 0 or 1, as row a is less than, equal to or greater than row b."""
    for i in range(words):
        if get(a, i) != get(b, i):
            return -1 if get(a, i) < get(b, i) else 1
    return 0


@njit(**INLINED)
def copy_words(source, target, n):
    for i in range(n):
        put(target, i, get(source, i))


# colours and cells


@njit(**CALLED)
def sort_cells(plan, colours, order):
    """Sorts the elements of each sort by colour, in `order`, and returns the number of cells."""
    cells = 0
    for s in range(load(plan, f.SORTS)):
        first = load(load(plan, f.OFFSETS), s)
        last = load(load(plan, f.OFFSETS), s + 1)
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


@njit(**INLINED)
def recolour(plan, row, colours):
    """One round of refinement."""
    n = load(plan, f.ELEMENTS)
    signatures = load(plan, f.SIGNATURES)
    call_at(load(plan, f.REFINE), row, colours, signatures)
    for e in range(n):
        put(colours, e, mix_bits(get(colours, e) * SEED + get(signatures, e)))
        put(signatures, e, np.uint64(0))


@njit(**CALLED)
def refine(plan, row, colours, order, cells):
    """Refines a colouring with `cells` cells until that number stops growing, and returns it."""
    n = load(plan, f.ELEMENTS)
    while cells < n:
        recolour(plan, row, colours)
        new_cells = sort_cells(plan, colours, order)
        if new_cells <= cells:
            break
        cells = new_cells
    return cells


@njit(**INLINED)
def cell_end(plan, depth, first, last):
    """The end of the cell that starts at `first` in the order of this depth; at most `last`."""
    n = load(plan, f.ELEMENTS)
    colours = load(plan, f.COLOURS) + 8 * n * depth
    order = load(plan, f.ORDER) + 8 * n * depth
    colour = get(colours, load(order, first))
    end = first + 1
    while end < last and get(colours, load(order, end)) == colour:
        end += 1
    return end


@njit(**CALLED)
def are_twins(plan, row, a, b, offset):
    """Is the state unchanged if two elements of the sort at `offset` are swapped?

    PERM is the identity before and after.
    """
    perm = load(plan, f.PERM)
    store(perm, a, b - offset)
    store(perm, b, a - offset)
    call_at(load(plan, f.PERMUTE), row, perm, load(plan, f.IMAGE))
    store(perm, a, a - offset)
    store(perm, b, b - offset)
    return compare_rows(row, load(plan, f.IMAGE), load(plan, f.WORDS)) == 0


@njit(**CALLED)
def find_twins(plan, row):
    """Sets TWIN: for each element, the first one in its root cell that is its twin."""
    twin = load(plan, f.TWIN)
    order = load(plan, f.ORDER)
    for s in range(load(plan, f.SORTS)):
        for e in range(load(load(plan, f.OFFSETS), s), load(load(plan, f.OFFSETS), s + 1)):
            store(load(plan, f.PERM), e, e - load(load(plan, f.OFFSETS), s))
    for s in range(load(plan, f.SORTS)):
        offset = load(load(plan, f.OFFSETS), s)
        last = load(load(plan, f.OFFSETS), s + 1)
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


@njit(**CALLED)
def choose_cell(plan, depth):
    """Chooses the target cell of this node: the first smallest cell that is not all twins.

    False if the node is a leaf.
    """
    n = load(plan, f.ELEMENTS)
    best = load(plan, f.ELEMENTS) + 1
    order = load(plan, f.ORDER) + 8 * n * depth
    twin = load(plan, f.TWIN)
    for s in range(load(plan, f.SORTS)):
        first = load(load(plan, f.OFFSETS), s)
        last = load(load(plan, f.OFFSETS), s + 1)
        while first < last:
            end = cell_end(plan, depth, first, last)
            all_twins = True
            for i in range(first + 1, end):
                all_twins &= get(twin, load(order, i)) == get(twin, load(order, first))
            if not all_twins and end - first < best:
                best = end - first
                store(load(plan, f.FIRST), depth, first)
                store(load(plan, f.NEXT), depth, first)
                store(load(plan, f.LAST), depth, end)
            first = end
    return best <= n


# orbits: at each depth, a forest of elements known to be equivalent with the choices above fixed


@njit(**INLINED)
def find_root(orbit, e):
    while load(orbit, e) != e:
        e = load(orbit, e)
    return e


@njit(**CALLED)
def seen_before(plan, depth, i):
    """Is the element at position i of the target cell equivalent to one before it?"""
    n = load(plan, f.ELEMENTS)
    order = load(plan, f.ORDER) + 8 * n * depth
    orbit = load(plan, f.ORBIT) + 8 * n * depth
    root = find_root(orbit, load(order, i))
    j = load(load(plan, f.FIRST), depth)
    while j < i and find_root(orbit, load(order, j)) != root:
        j += 1
    return j < i


@njit(**CALLED)
def join_orbits(plan, depth, leaf):
    """Records the automorphism between the current leaf and a stored one with the same image.

    Returns the depth at which the search continues.
    """
    n = load(plan, f.ELEMENTS)
    perm = load(plan, f.PERM)
    inverse = load(plan, f.INVERSE)
    stored = load(plan, f.LEAF_PERM) + 8 * n * leaf
    for s in range(load(plan, f.SORTS)):
        offset = load(load(plan, f.OFFSETS), s)
        end = load(load(plan, f.OFFSETS), s + 1)
        for e in range(offset, end):
            store(inverse, offset + load(stored, e), e)
        # from here on `perm` holds the automorphism, on the numbers of all elements
        for e in range(offset, end):
            store(perm, e, load(inverse, offset + load(perm, e)))
    for d in range(depth):
        orbit = load(plan, f.ORBIT) + 8 * n * d
        for e in range(n):
            a = find_root(orbit, e)
            b = find_root(orbit, load(perm, e))
            store(orbit, a if a > b else b, a if a < b else b)
        if seen_before(plan, d, load(load(plan, f.NEXT), d) - 1):
            return d
        chosen = load(load(plan, f.CHOSEN), d)
        if load(perm, chosen) != chosen:
            break
    return depth - 1


# the tree


@njit(**CALLED)
def set_permutation(plan, order):
    """Sets PERM to the permutation that puts the elements in this order.

    False if that is the identity.
    """
    moved = 0
    for s in range(load(plan, f.SORTS)):
        first = load(load(plan, f.OFFSETS), s)
        for i in range(first, load(load(plan, f.OFFSETS), s + 1)):
            store(load(plan, f.PERM), load(order, i), i - first)
            moved |= load(order, i) ^ i
    return moved != 0


@njit(**CALLED)
def store_leaf(plan, leaf):
    n = load(plan, f.ELEMENTS)
    words = load(plan, f.WORDS)
    copy_words(load(plan, f.PERM), load(plan, f.LEAF_PERM) + 8 * n * leaf, n)
    copy_words(load(plan, f.IMAGE), load(plan, f.LEAF_IMAGE) + 8 * words * leaf, words)


@njit(**CALLED)
def visit_leaf(plan, row, depth, leaves):
    """Compares a leaf with the stored ones, and returns the depth at which the search continues.

    `leaves` is the number of earlier leaves.
    """
    words = load(plan, f.WORDS)
    image = load(plan, f.IMAGE)
    stored = load(plan, f.LEAF_IMAGE)
    set_permutation(plan, load(plan, f.ORDER) + 8 * load(plan, f.ELEMENTS) * depth)
    call_at(load(plan, f.PERMUTE), row, load(plan, f.PERM), image)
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


@njit(**CALLED)
def descend(plan, row, depth):
    """Individualises the next element of the target cell that is equivalent to no earlier one.

    Returns False if none is left.
    """
    n = load(plan, f.ELEMENTS)
    i = load(load(plan, f.NEXT), depth)
    while i < load(load(plan, f.LAST), depth) and seen_before(plan, depth, i):
        i += 1
    store(load(plan, f.NEXT), depth, i + 1)
    if i >= load(load(plan, f.LAST), depth):
        return False
    colours = load(plan, f.COLOURS) + 8 * n * depth
    order = load(plan, f.ORDER) + 8 * n * depth
    copy_words(colours, colours + 8 * n, n)
    copy_words(order, order + 8 * n, n)
    copy_words(load(plan, f.TWIN), load(plan, f.ORBIT) + 8 * n * (depth + 1), n)
    chosen = load(order, i)
    store(load(plan, f.CHOSEN), depth, chosen)
    put(colours + 8 * n, chosen, mix_bits(get(colours, chosen) ^ SEED))
    cells = sort_cells(plan, colours + 8 * n, order + 8 * n)
    refine(plan, row, colours + 8 * n, order + 8 * n, cells)
    return True


@njit(**INLINED)
def colour_root(plan, row):
    """Colours the elements by sort, and refines them once."""
    colours = load(plan, f.COLOURS)
    for s in range(load(plan, f.SORTS)):
        colour = mix_bits(np.uint64(s + 1))
        for e in range(load(load(plan, f.OFFSETS), s), load(load(plan, f.OFFSETS), s + 1)):
            put(colours, e, colour)
    recolour(plan, row, colours)


@njit(**INLINED)
def rank_root(plan):
    """Sets PERM to the rank of each element's colour, if they all differ. Has no branch that
    depends on the colours, so for a few elements it is faster than sorting.

    Returns -1 for a tie or for many elements, else whether PERM moves an element.
    """
    if load(plan, f.ELEMENTS) > MAX_RANKED:
        return -1
    colours = load(plan, f.COLOURS)
    perm = load(plan, f.PERM)
    moved = 0
    missing = 0  # the sum of the ranks is smaller if there are ties
    for s in range(load(plan, f.SORTS)):
        first = load(load(plan, f.OFFSETS), s)
        last = load(load(plan, f.OFFSETS), s + 1)
        for e in range(first, last):
            rank = 0
            for other in range(first, last):
                rank += np.int64(get(colours, other) < get(colours, e))
            store(perm, e, rank)
            moved |= rank ^ (e - first)
            missing += e - first - rank
    return -1 if missing else np.int64(moved != 0)


@njit(**CALLED)
def refine_root(plan, row):
    """Sorts and refines the root, after `colour_root`. Returns the number of cells."""
    colours = load(plan, f.COLOURS)
    order = load(plan, f.ORDER)
    for e in range(load(plan, f.ELEMENTS)):
        store(order, e, e)
    return refine(plan, row, colours, order, sort_cells(plan, colours, order))


@njit(**CALLED)
def search_tree(plan, row):
    """Searches depth first from the root.

    Afterwards the second stored leaf has the least image.
    """
    find_twins(plan, row)
    copy_words(load(plan, f.TWIN), load(plan, f.ORBIT), load(plan, f.ELEMENTS))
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
    """Writes the canonical form of `row` to `out`."""
    words = load(plan, f.WORDS)
    image = load(plan, f.IMAGE)
    if load(plan, f.FORGET):
        call_at(load(plan, f.FORGET), row, load(plan, f.REDUCED), load(plan, f.TABLES))
        row = load(plan, f.REDUCED)
    if load(plan, f.SORTS) == 0:
        copy_words(row, out, words)
        return 0
    n = load(plan, f.ELEMENTS)
    if load(plan, f.KEY):
        for e in range(n):
            store(load(plan, f.ORDER), e, e)
        call_at(load(plan, f.KEY), row, load(plan, f.COLOURS))
        sort_cells(plan, load(plan, f.COLOURS), load(plan, f.ORDER))
        moves = -1
    else:
        colour_root(plan, row)
        moves = rank_root(plan)
        if moves < 0 and refine_root(plan, row) < n:
            search_tree(plan, row)
            copy_words(load(plan, f.LEAF_PERM) + 8 * n, load(plan, f.PERM), n)
            copy_words(load(plan, f.LEAF_IMAGE) + 8 * words, out, words)
            return 0
    if moves < 0:
        moves = np.int64(set_permutation(plan, load(plan, f.ORDER)))
    if moves:
        call_at(load(plan, f.PERMUTE), row, load(plan, f.PERM), image)
        row = image
    if row != out:
        copy_words(row, out, words)
    return 0


@njit(**CALLED)
def last_permutation(plan):
    """The address of the permutation that `canonical` applied last."""
    return load(plan, f.PERM)
