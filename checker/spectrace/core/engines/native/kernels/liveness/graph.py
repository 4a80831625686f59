"""Kernels that build the state graph for liveness checking.

The search keeps only states, so `find_edges` computes their successors again, and looks each up in
the search's hash table. It does so for a batch of states at once, so that the cache misses overlap.
If a buffer is full, it returns a status; Python enlarges the buffer, and the next call resumes from
the array `progress`.

Every step that changes a state is an edge. The edges of state n are targets[ends[n]:ends[n + 1]],
in the order of the successors; the target -1 is outside the graph. So ends = [0, 2, 2, 3] with
targets = [1, 2, 0] has the edges 0 -> 1, 0 -> 2 and 2 -> 0.

With symmetry, a state stands for its orbit. edge_perms[edge] is the number of the permutation that
made the target canonical: the identity x of the source is permutations[perm, x] in the target.

The array `search` describes the stored states (../fields.py). The array `program` (graph_fields.py)
describes the *labelled program*: the spec's actions, compiled so that they write the fairness and
the *label* of a step after its successor (../../liveness/edges.py). A label is an action with the
values of its parameters. A *case* gives values to the outer `forall` of a property.
"""

import numpy as np

from ..event_fields import ERROR_SITE
from ..fields import ARENA, BITS, CANON, HALT, PLAN, TABLE, WORDS
from ..instructions import call_at, get, load, lowest_bit, match_tag, prefetch, put, store
from ..kernel_code import kernel
from ..search.canon import last_permutation
from ..table import LOW, SEED, called, copy, differ, hash_row, home_group, seek
from . import graph_fields as fields
from .graph_fields import Graph, Table  # noqa: F401  # signatures

# what is true in the states


@kernel("int64(int64[::1], int64, int64, int64, int64, int64, int64[:, ::1], uint8[:, ::1])")
def evaluate_cases(search, first, check, bit, row, case_word, cases, results):
    """Evaluates two conditions of a property in each case, for the states from `first` on.

    `check` is the compiled function that returns conditions as a mask, and these two are its bits
    `bit` and `bit + 1`. It reads the state and the case from one row: the state is copied to the
    address `row`, and the case is written there from `case_word` on. Returns the number of states
    done.
    """
    for state in range(len(results)):
        if load(search[HALT], 0):
            return state
        copy(search[ARENA] + 8 * search[WORDS] * (first + state), row, search[WORDS])
        for case in range(len(cases)):
            for i in range(cases.shape[1]):
                store(row, case_word + i, cases[case, i])
            results[state, case] = call_at(check, row, 0, np.int64(3) << bit) >> bit
    return len(results)


# edges


@called
def merge_successors(program, first, count, words):
    """Replaces the successors at the address `first` by their representatives under `--reduce`.

    One that is merged with its source becomes equal to it, and so is no edge.
    """
    source = program[fields.MERGED]
    target = source + 8 * words
    call_at(program[fields.FORGET], program[fields.ROW], source, program[fields.TABLES])
    for i in range(count):
        row = first + 8 * program[fields.WIDTH] * i
        if differ(row, program[fields.ROW], words):
            call_at(program[fields.FORGET], row, target, program[fields.TABLES])
            copy(target if differ(target, source, words) else program[fields.ROW], row, words)


@called
def expand(search, program, state, filled):
    """Writes the successors of a state to OUT, after `filled` rows, and returns their number."""
    copy(search[ARENA] + 8 * search[WORDS] * state, program[fields.ROW], search[WORDS])
    store(program[fields.EVENT], ERROR_SITE, 0)
    first = program[fields.OUT] + 8 * program[fields.WIDTH] * filled
    room = program[fields.CAP] - filled
    count = call_at(
        program[fields.EXPAND],
        program[fields.ROW],
        first,
        room,
        program[fields.STATS],
        program[fields.EVENT],
    )
    if program[fields.FORGET] and count <= room:
        merge_successors(program, first, count, search[WORDS])
    return count


@kernel("int64(int64[::1], int64[::1], int64)")
def successors(search, program, state):
    """Writes the successors of a state to the start of OUT, for Python. Returns their number."""
    return expand(search, program, state, 0)


@called
def intern_row(key, rows, slots, count):
    """Returns the number of the words at the address `key` in a `Table` that has `count` rows.

    A new key is added, and the caller has to count it. The result is -1 if the table is full.
    """
    words = rows.shape[1]
    hashed = np.uint64(0)
    for i in range(words):
        hashed = (hashed ^ get(key, i)) * SEED
        hashed ^= hashed >> np.uint64(29)
    slot = np.int64(hashed & np.uint64(len(slots) - 1))
    while slots[slot]:
        number = slots[slot] - 1
        matches = True
        for i in range(words):
            matches &= rows[number, i] == load(key, i)
        if matches:
            return number
        slot = (slot + 1) & (len(slots) - 1)
    if count == len(rows):
        return -1
    for i in range(words):
        rows[count, i] = load(key, i)
    slots[slot] = count + 1
    return count


@kernel("int64(int64, Table, int64, int32[::1])")
def merge(first, table, count, numbers):
    """Adds the rows at the address `first` to a table, and writes their `numbers`.

    Returns the new size of the table.
    """
    rows, slots = table
    for i in range(len(numbers)):
        numbers[i] = intern_row(first + 8 * rows.shape[1] * i, rows, slots, count)
        count = max(count, numbers[i] + 1)
    return count


@called
def canonise(search, program, row, edge, slot, edge_perms, permutations, progress):
    """Returns the address of the canonical form of a successor, and records the edge's permutation.

    Returns 0 if an earlier edge has the same successor; ROWS then has -1 - that edge. Returns -1 if
    the table of permutations is full.
    """
    words = search[WORDS]
    # An entry of the cache RECENT is a successor as it was computed, and then its edge + 1.
    recent = program[fields.RECENT] + (
        np.int64(hash_row(row, words)) & program[fields.RECENT_MASK]
    ) * 8 * (words + 1)
    earlier = load(recent, words) - 1
    if 0 <= earlier < edge and not differ(row, recent, words):
        store(program[fields.ROWS], slot, -1 - earlier)
        return 0
    form = program[fields.FORMS] + 8 * words * slot
    call_at(search[CANON], row, form, search[PLAN])
    rows, slots = permutations
    perm = intern_row(last_permutation(search[PLAN]), rows, slots, progress[fields.PERMUTATIONS])
    if perm < 0:
        return -1
    progress[fields.PERMUTATIONS] = max(progress[fields.PERMUTATIONS], perm + 1)
    edge_perms[edge] = perm
    copy(row, recent, words)
    store(recent, words, edge + 1)
    return form


@called
def find_targets(search, program, first, last, targets, edge_perms):
    """Looks up the targets of the edges first..last-1, whose hashes and rows are in the buffers."""
    words = search[WORDS]
    # First prefetch the stored state that each hash probably matches (../table.py).
    for slot in range(last - first):  # their groups were prefetched
        hashed = get(program[fields.HASHES], slot)
        group = search[TABLE] + home_group(hashed, search[BITS])
        entry = get(group, lowest_bit(match_tag(group, hashed)) & 7)
        prefetch(search[ARENA] + (np.int64(entry & LOW) - 1) * 8 * words)
    for slot in range(last - first):
        edge = first + slot
        row = load(program[fields.ROWS], slot)
        if row < 0:  # an earlier edge has the same successor; see `canonise`
            targets[edge] = targets[-1 - row]
            edge_perms[edge] = edge_perms[-1 - row]
            continue
        hashed = get(program[fields.HASHES], slot)
        state = seek(search[TABLE], search[BITS], search[ARENA], words, words, row, hashed)
        targets[edge] = max(state, -1)


@kernel("int64(int64[::1], int64[::1], int64, Graph, uint8[::1], Table, Table, int64[::1])")
def find_edges(search, program, begin, graph, idle, labels, permutations, progress):
    """Computes the edges of the states from `begin` on, which has the index 0. Returns a status.

    It also marks in `idle` the states without a fair step, and collects the labels of fair steps.
    AT is the first state of the current batch, so a batch that has run out of room is done again.
    """
    ends, targets, edge_perms, _ = graph
    words = search[WORDS]
    width = 8 * program[fields.WIDTH]
    symmetric = program[fields.SYMMETRIC] != 0
    state = progress[fields.AT]
    while state < len(idle):
        progress[fields.AT] = state
        first = ends[state]
        edge = ends[state]
        filled = 0
        while state < len(idle) and filled < fields.BATCH:
            if load(search[HALT], 0):
                return fields.HALTED
            n = expand(search, program, begin + state, filled)
            is_idle = True
            if n > program[fields.CAP] - filled:
                if filled:
                    break
                progress[fields.NEED] = n
                return fields.BUFFER_FULL
            if edge + n > len(targets):
                return fields.EDGES_FULL
            for row in range(
                program[fields.OUT] + width * filled,
                program[fields.OUT] + width * (filled + n),
                width,
            ):
                if not differ(row, program[fields.ROW], words):
                    continue
                if load(row, program[fields.FAIR]):
                    is_idle = False
                    key = row + 8 * program[fields.LABEL]
                    label = intern_row(key, labels.rows, labels.slots, progress[fields.LABELS])
                    if label < 0:
                        return fields.LABELS_FULL
                    progress[fields.LABELS] = max(progress[fields.LABELS], label + 1)
                form = row
                if symmetric:
                    slot = edge - first
                    form = canonise(
                        search, program, row, edge, slot, edge_perms, permutations, progress
                    )
                    if form < 0:
                        return fields.PERMUTATIONS_FULL
                if form:
                    hashed = hash_row(form, words)
                    put(program[fields.HASHES], edge - first, hashed)
                    store(program[fields.ROWS], edge - first, form)
                    prefetch(search[TABLE] + home_group(hashed, search[BITS]))
                edge += 1
            idle[state] = is_idle
            filled += n
            state += 1
            ends[state] = edge
        find_targets(search, program, first, edge, targets, edge_perms)
    progress[fields.AT] = state
    return fields.DONE


# paths


@kernel("int64(int64[::1], int32[::1], uint8[::1], int64[::1], int32[::1], int32[::1])")
def mark_reaching(ends, targets, marks, starts, sources, queue):
    """Marks as RECURRENT each state that can reach one marked VISITS, and returns their number.

    This backward search checks `recoverable` properties. The reversed edges are built in `starts`
    and `sources`, in the form of `ends` and `targets`.
    """
    n = len(marks)
    # A counting sort by target. Filling `sources` moves each start to the next one, so they are
    # shifted back afterwards.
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
        if marks[state] & fields.VISITS:
            marks[state] |= fields.RECURRENT
            queue[tail] = state
            tail += 1
    while head < tail:
        state = queue[head]
        head += 1
        for edge in range(starts[state], starts[state + 1]):
            source = sources[edge]
            if not marks[source] & fields.RECURRENT:
                marks[source] |= fields.RECURRENT
                queue[tail] = source
                tail += 1
    return tail
