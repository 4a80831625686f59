"""Kernels that build the state graph for liveness checking.  The search keeps only states, so
successors are computed again.

`q` describes the labelled program (liveness/edges.py).  After each successor, that program writes
the way that was taken
(the action with its parameter values), and its fairness (0: none, 1: weak, 2: strong).  Every step
that changes a state is
an edge.  The edges of state n are targets[ends[n]:ends[n + 1]], in the order of the successors; the
target -1 is outside
the graph.

With symmetry, a state stands for its orbit.  turns[edge] is the number of the permutation that made
the target canonical: the identity x of the source is permutations[turn, x] in the target.
"""

import numpy as np
from numba import njit

from . import graph_fields as g
from .canon import last_permutation
from .fields import ARENA, BITS, CANON, HALT, NO_PARENT, PLAN, TABLE, WORDS
from .instructions import call3, call5, get, load, lowest, prefetch, put, store, tagged
from .kernel_code import kernel
from .table import CALLED, INLINED, LOW, copy, differ, digest, group_of, owner, seek

# what is true in the states


@kernel("int64(int64[::1], int64, int64, int64, int64, int64[:, ::1], uint8[:, ::1])")
def evaluate_cases(p, check, bit, row, place, cases, found):
    """Evaluates two predicates, bits `bit` and `bit + 1` of `check`, for each state of a partition
    and each case.  Returns the number of states done.  A case is written into a copy of the state,
    at word `place`.  `row`: the address for that copy.
    """
    for state in range(len(found)):
        if load(p[HALT], 0):
            return state
        copy(p[ARENA] + 8 * p[WORDS] * state, row, p[WORDS])
        for case in range(len(cases)):
            for i in range(cases.shape[1]):
                store(row, place + i, cases[case, i])
            found[state, case] = call3(check, row, 0, np.int64(3) << bit) >> bit
    return len(found)


# edges


@njit(**CALLED)
def expand(p, q, state, filled):
    """Writes the successors of a state of this partition to OUT, after `filled` rows; returns their
    number.
    """
    copy(p[ARENA] + 8 * p[WORDS] * state, q[g.ROW], p[WORDS])
    store(q[g.EVENT], 1, 0)
    return call5(
        q[g.EXPAND],
        q[g.ROW],
        q[g.OUT] + 8 * q[g.WIDTH] * filled,
        q[g.CAP] - filled,
        q[g.STATS],
        q[g.EVENT],
    )


@kernel("int64(int64[::1], int64[::1], int64)")
def successors(p, q, state):
    """`expand` as a kernel that Python can call."""
    return expand(p, q, state, 0)


@njit(**INLINED)
def mix(mixed, word):
    mixed = (mixed ^ np.uint64(word)) * np.uint64(0x9E3779B97F4A7C15)
    return mixed ^ (mixed >> np.uint64(29))


@njit(**CALLED)
def slot_of(rows, number, slots):
    """The slot at which `entry_of` starts probing for a row."""
    mixed = np.uint64(0)
    for i in range(rows.shape[1]):
        mixed = mix(mixed, rows[number, i])
    return np.int64(mixed & np.uint64(len(slots) - 1))


@njit(**CALLED)
def entry_of(key, words, rows, slots, known):
    """The number of a key in a table of rows; a new key is added.

    -1 if the table is full.  `known`: the rows in use.
    """
    mixed = np.uint64(0)
    for i in range(words):
        mixed = mix(mixed, load(key, i))
    slot = np.int64(mixed & np.uint64(len(slots) - 1))
    while slots[slot]:
        number = slots[slot] - 1
        alike = True
        for i in range(words):
            alike &= rows[number, i] == load(key, i)
        if alike:
            return number
        slot = (slot + 1) & (len(slots) - 1)
    if known == len(rows):
        return -1
    for i in range(words):
        rows[known, i] = load(key, i)
    slots[slot] = known + 1
    return known


@kernel("int64(int64[:, ::1], int64[:, ::1], int64[::1])")
def rehash(old, rows, slots):
    """Copies the rows of a full table into a larger one."""
    for number in range(len(old)):
        for i in range(old.shape[1]):
            rows[number, i] = old[number, i]
        slot = slot_of(rows, number, slots)
        while slots[slot]:
            slot = (slot + 1) & (len(slots) - 1)
        slots[slot] = number + 1
    return len(old)


@kernel("int64(int64, int64[:, ::1], int64[::1], int64, int32[::1])")
def merge(first, rows, slots, known, numbers):
    """Adds the rows at the address `first` to a table, and writes their `numbers`.

    Returns the new size of the table.
    """
    for i in range(len(numbers)):
        numbers[i] = entry_of(first + 8 * rows.shape[1] * i, rows.shape[1], rows, slots, known)
        known = max(known, numbers[i] + 1)
    return known


@njit(**CALLED)
def canonise(p, q, row, edge, slot, turns, permutations, turn_slots, at):
    """The address of the canonical form of a successor.  0: an earlier edge has the same successor,
    and ROWS refers to that edge.  -1: the table of permutations is full.
    """
    words = p[WORDS]
    recent = q[g.RECENT] + (np.int64(digest(row, words)) & q[g.RECENT_MASK]) * 8 * (words + 1)
    known = load(recent, words) - 1
    if 0 <= known < edge and not differ(row, recent, words):
        store(q[g.ROWS], slot, -1 - known)
        return 0
    form = q[g.FORMS] + 8 * words * slot
    call3(p[CANON], row, form, p[PLAN])
    turn = entry_of(
        last_permutation(p[PLAN]),
        permutations.shape[1],
        permutations,
        turn_slots,
        at[g.PERMUTATIONS],
    )
    if turn < 0:
        return -1
    at[g.PERMUTATIONS] = max(at[g.PERMUTATIONS], turn + 1)
    turns[edge] = turn
    copy(row, recent, words)
    store(recent, words, edge + 1)
    return form


@njit(**CALLED)
def find_targets(parts, firsts, q, first, last, targets, turns):
    """Looks up the targets of the edges first..last-1, whose hashes and rows are in the buffers."""
    words = parts[0, WORDS]
    for slot in range(last - first):  # their groups were prefetched
        mixed = get(q[g.HASHES], slot)
        k = owner(mixed, len(parts))
        group = parts[k, TABLE] + group_of(mixed, parts[k, BITS])
        entry = get(group, lowest(tagged(group, mixed)) & 7)
        prefetch(parts[k, ARENA] + (np.int64(entry & LOW) - 1) * 8 * words)
    for slot in range(last - first):
        edge = first + slot
        row = load(q[g.ROWS], slot)
        if row < 0:
            targets[edge] = targets[-1 - row]
            turns[edge] = turns[-1 - row]
            continue
        mixed = get(q[g.HASHES], slot)
        k = owner(mixed, len(parts))
        state = seek(parts[k, TABLE], parts[k, BITS], parts[k, ARENA], words, words, row, mixed)
        targets[edge] = -1 if state < 0 else firsts[k] + state


@kernel(
    "int64(int64[:, ::1], int64[::1], int64[::1], int64, int64[::1], int32[::1], int32[::1], "
    "uint8[::1], int64[:, ::1],"
    " int64[::1], int64[:, ::1], int64[::1], int64[::1])"
)
def find_edges(
    parts, firsts, q, k, ends, targets, turns, idle, ways, way_slots, permutations, turn_slots, at
):
    """Computes the edges from the states of partition k.  Marks in `idle` the states without a fair
    step, and collects the ways of fair actions.  Returns a status.
    """
    p = parts[k]
    begin = firsts[k]
    words = p[WORDS]
    width = 8 * q[g.WIDTH]
    symmetric = p[CANON] != 0
    state = at[g.AT]
    while state < firsts[k + 1]:
        at[g.AT] = state
        first = ends[state]
        edge = ends[state]
        filled = 0
        while state < firsts[k + 1] and filled < g.BATCH:
            if load(p[HALT], 0):
                return g.HALTED
            n = expand(p, q, state - begin, filled)
            free = True
            if n > q[g.CAP] - filled:
                if filled:
                    break
                at[g.NEED] = n
                return g.BUFFER_FULL
            for row in range(q[g.OUT] + width * filled, q[g.OUT] + width * (filled + n), width):
                if not differ(row, q[g.ROW], words):
                    continue
                if load(row, q[g.FAIR]):
                    free = False
                    way = entry_of(
                        row + 8 * q[g.LABEL], q[g.LABEL_WORDS], ways, way_slots, at[g.LABELS]
                    )
                    if way < 0:
                        return g.LABELS_FULL
                    at[g.LABELS] = max(at[g.LABELS], way + 1)
                form = row
                if symmetric:
                    form = canonise(
                        p, q, row, edge, edge - first, turns, permutations, turn_slots, at
                    )
                    if form < 0:
                        return g.PERMUTATIONS_FULL
                if form:
                    mixed = digest(form, words)
                    put(q[g.HASHES], edge - first, mixed)
                    store(q[g.ROWS], edge - first, form)
                    home = owner(mixed, len(parts))
                    prefetch(parts[home, TABLE] + group_of(mixed, parts[home, BITS]))
                edge += 1
            idle[state] = free
            filled += n
            state += 1
            ends[state] = edge
        find_targets(parts, firsts, q, first, edge, targets, turns)
    at[g.AT] = state
    return g.DONE


# paths


@kernel("int64(int64[::1], int64[::1], int64[::1], int32[::1])")
def find_depths(parents, firsts, heads, depth):
    """Computes the depth of all states.

    `heads`: the next state of each partition; their states are sorted by depth.
    """
    left = len(depth)
    while left:
        for k in range(len(heads)):
            while heads[k] < firsts[k + 1]:
                parent = parents[heads[k]]
                home = 0
                if parent != NO_PARENT:
                    while parent >= firsts[home + 1]:
                        home += 1
                    if parent >= heads[home]:
                        break
                    depth[heads[k]] = depth[parent] + 1
                heads[k] += 1
                left -= 1
    return 0


@kernel("int64(int64[::1], int32[::1], uint8[::1], int64[::1], int32[::1], int32[::1])")
def mark_reaching(ends, targets, marks, starts, sources, queue):
    """Marks as ENDLESS each state that can reach one marked VISITS; returns their number.  The
    reversed edges are built in `starts` and `sources`.
    """
    n = len(marks)
    for edge in range(ends[n]):
        if targets[edge] >= 0:
            starts[targets[edge] + 1] += 1
    for state in range(n):
        starts[state + 1] += starts[state]
    for state in range(n - 1, -1, -1):
        for edge in range(ends[state], ends[state + 1]):
            target = targets[edge]
            if target >= 0:
                sources[starts[target]] = state
                starts[target] += 1
    for state in range(n, 0, -1):
        starts[state] = starts[state - 1]
    starts[0] = 0
    head = tail = 0
    for state in range(n):
        if marks[state] & g.VISITS:
            marks[state] |= g.RECURRENT
            queue[tail] = state
            tail += 1
    while head < tail:
        state = queue[head]
        head += 1
        for edge in range(starts[state], starts[state + 1]):
            source = sources[edge]
            if not marks[source] & g.RECURRENT:
                marks[source] |= g.RECURRENT
                queue[tail] = source
                tail += 1
    return tail
