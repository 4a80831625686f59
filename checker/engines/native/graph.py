"""The hot loops over the graph of the states that a search has found: edges, strongly connected components, fairness.

The search keeps states, not steps, so these are made again.  The functions of a spec that are called here write behind each
successor how fair the step to it is (0: not at all, 1: weakly, 2: strongly) and which way of an action it is; `q` says where.
Only steps that change a state are edges, and each of them is one: the edges of state n are targets[ends[n]:ends[n + 1]], in the
order of the successors; -1 is a target outside of the graph.

With symmetry a state stands for its orbit.  `turns` has the number of the permutation that made the target of an edge canonical:
an identity x of the source is called permutations[turn, x] in the target.  A property of certain identities is looked at for all
of them at once: a node is a state with one of the `cases` of the property, with the number state * cases + case, and
`moves[turn, case]` is the case after an edge.  So a node has one successor for each edge of its state.
E. A. Emerson and A. P. Sistla, Utilizing symmetry when model checking under fairness assumptions, 1995.
"""

import numpy as np
from numba import njit

from .canon import renaming
from .fields import ARENA, BITS, CANON, HALT, NO_PARENT, PLAN, TABLE, WORDS
from .graph_fields import (
    AGAIN,
    AT,
    BATCH,
    BEGINS,
    CAP,
    CLASS,
    CLASSES,
    DONE,
    ENDLESS,
    EVENT,
    EXPAND,
    FAIR,
    FAIRNESS,
    FORMS,
    FOUND,
    HALTED,
    HASHES,
    LISTED,
    MANY_TURNS,
    MANY_WAYS,
    MARKED,
    MISSED,
    NARROW,
    NEED,
    OUT,
    POSSIBLE,
    RECENT,
    REMEMBERED,
    ROUND,
    ROW,
    ROWS,
    SEEN,
    SIZE,
    STATS,
    STAYS,
    STOPS,
    TAKEN,
    TURNS,
    VISITS,
    WAY,
    WAY_WORDS,
    WAYS,
    WEIGHED,
    WIDTH,
)
from .instructions import call3, call5, get, load, lowest, prefetch, put, store, tagged
from .kernel_code import kernel
from .table import HELPER, LOW, PART, copy, digest, group_of, owner, seek, unlike

NIBBLES = 16  # a permutation of so many elements fits in a word


# -- what is true in the states --------------------------------------------------------------------------------------------


@kernel("int64(int64[::1], int64, int64, int64, int64, int64[:, ::1], uint8[:, ::1])")
def truths(p, check, bit, row, place, cases, found):
    """Two bits of `check`, from `bit` on, in every state of a partition, for each case; returns the state before which it was
    halted.  `cases`: words that are written into the state, at `place`.  `row`: the address of a scratch state."""
    for state in range(len(found)):
        if load(p[HALT], 0):
            return state
        copy(p[ARENA] + 8 * p[WORDS] * state, row, p[WORDS])
        for case in range(len(cases)):
            for i in range(cases.shape[1]):
                store(row, place + i, cases[case, i])
            found[state, case] = call3(check, row, 0, np.int64(3) << bit) >> bit
    return len(found)


# -- edges -----------------------------------------------------------------------------------------------------------------


@njit(**PART)
def expand(p, q, state, filled):
    """Writes the successors of a state of this partition to OUT, behind so many rows; returns how many there are."""
    copy(p[ARENA] + 8 * p[WORDS] * state, q[ROW], p[WORDS])
    store(q[EVENT], 1, 0)
    return call5(q[EXPAND], q[ROW], q[OUT] + 8 * q[WIDTH] * filled, q[CAP] - filled, q[STATS], q[EVENT])


@kernel("int64(int64[::1], int64[::1], int64)")
def successors(p, q, state):
    """`expand`, for Python."""
    return expand(p, q, state, 0)


@njit(**HELPER)
def mix(mixed, word):
    mixed = (mixed ^ np.uint64(word)) * np.uint64(0x9E3779B97F4A7C15)
    return mixed ^ (mixed >> np.uint64(29))


@njit(**PART)
def slot_of(rows, number, slots):
    """Where `entry_of` begins to look for a row."""
    mixed = np.uint64(0)
    for i in range(rows.shape[1]):
        mixed = mix(mixed, rows[number, i])
    return np.int64(mixed & np.uint64(len(slots) - 1))


@njit(**PART)
def entry_of(key, words, rows, slots, known):
    """The number of a key among the rows of a table, or that of a new row; -1 if there is no room.  `known`: rows so far."""
    mixed = np.uint64(0)
    for i in range(words):
        mixed = mix(mixed, load(key, i))
    slot = np.int64(mixed & np.uint64(len(slots) - 1))
    while slots[slot]:
        number, alike = slots[slot] - 1, True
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
def enter(old, rows, slots):
    """Enters the rows of a full table into a larger one."""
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
    """Enters rows, of which the first is at this address, into a table; returns how many rows it has then."""
    for i in range(len(numbers)):
        numbers[i] = entry_of(first + 8 * rows.shape[1] * i, rows.shape[1], rows, slots, known)
        known = max(known, numbers[i] + 1)
    return known


@njit(**PART)
def canonise(p, q, row, edge, slot, turns, permutations, turn_slots, at):
    """The address of the canonical form of a successor; 0 if an earlier edge leads to the same one, whose number is then in ROWS;
    -1 if there is no room for another permutation."""
    words = p[WORDS]
    recent = q[RECENT] + (np.int64(digest(row, words)) & q[REMEMBERED]) * 8 * (words + 1)
    known = load(recent, words) - 1
    if 0 <= known < edge and not unlike(row, recent, words):
        store(q[ROWS], slot, -1 - known)
        return 0
    form = q[FORMS] + 8 * words * slot
    call3(p[CANON], row, form, p[PLAN])
    turn = entry_of(renaming(p[PLAN]), permutations.shape[1], permutations, turn_slots, at[TURNS])
    if turn < 0:
        return -1
    at[TURNS] = max(at[TURNS], turn + 1)
    turns[edge] = turn
    copy(row, recent, words)
    store(recent, words, edge + 1)
    return form


@njit(**PART)
def find_targets(parts, firsts, q, first, last, targets, turns):
    """Looks up the targets of the edges first..last-1, whose hashes and rows are in the buffers."""
    words = parts[0, WORDS]
    for slot in range(last - first):  # their groups have been prefetched
        mixed = get(q[HASHES], slot)
        k = owner(mixed, len(parts))
        group = parts[k, TABLE] + group_of(mixed, parts[k, BITS])
        entry = get(group, lowest(tagged(group, mixed)) & 7)
        prefetch(parts[k, ARENA] + (np.int64(entry & LOW) - 1) * 8 * words)
    for slot in range(last - first):
        edge, row = first + slot, load(q[ROWS], slot)
        if row < 0:
            targets[edge], turns[edge] = targets[-1 - row], turns[-1 - row]
            continue
        mixed = get(q[HASHES], slot)
        k = owner(mixed, len(parts))
        state = seek(parts[k, TABLE], parts[k, BITS], parts[k, ARENA], words, words, row, mixed)
        targets[edge] = -1 if state < 0 else firsts[k] + state


@kernel(
    "int64(int64[:, ::1], int64[::1], int64[::1], int64, int64[::1], int32[::1], int32[::1], uint8[::1], int64[:, ::1],"
    " int64[::1], int64[:, ::1], int64[::1], int64[::1])"
)
def survey(parts, firsts, q, k, ends, targets, turns, idle, ways, way_slots, permutations, turn_slots, at):
    """The edges from the states of partition k.  Marks in `idle` the states in which nothing fair is possible, and lists the ways
    to take fair actions.  Returns why it ended."""
    p, begin = parts[k], firsts[k]
    words, width, symmetric = p[WORDS], 8 * q[WIDTH], p[CANON] != 0
    state = at[AT]
    while state < firsts[k + 1]:
        at[AT], first, edge, filled = state, ends[state], ends[state], 0
        while state < firsts[k + 1] and filled < BATCH:
            if load(p[HALT], 0):
                return HALTED
            n, free = expand(p, q, state - begin, filled), True
            if n > q[CAP] - filled:
                if filled:
                    break
                at[NEED] = n
                return NARROW
            for row in range(q[OUT] + width * filled, q[OUT] + width * (filled + n), width):
                if not unlike(row, q[ROW], words):
                    continue
                if load(row, q[FAIR]):
                    free = False
                    way = entry_of(row + 8 * q[WAY], q[WAY_WORDS], ways, way_slots, at[WAYS])
                    if way < 0:
                        return MANY_WAYS
                    at[WAYS] = max(at[WAYS], way + 1)
                form = row
                if symmetric:
                    form = canonise(p, q, row, edge, edge - first, turns, permutations, turn_slots, at)
                    if form < 0:
                        return MANY_TURNS
                if form:
                    mixed = digest(form, words)
                    put(q[HASHES], edge - first, mixed)
                    store(q[ROWS], edge - first, form)
                    home = owner(mixed, len(parts))
                    prefetch(parts[home, TABLE] + group_of(mixed, parts[home, BITS]))
                edge += 1
            idle[state] = free
            filled += n
            state += 1
            ends[state] = edge
        find_targets(parts, firsts, q, first, edge, targets, turns)
    at[AT] = state
    return DONE


@njit(**HELPER)
def node_after(targets, turns, moves, edge, case):
    """The node to which an edge leads; -1 if it leaves the graph."""
    target = np.int64(targets[edge])
    if moves.shape[1] == 1 or target < 0:
        return target
    return target * moves.shape[1] + moves[turns[edge], case]


# -- components ------------------------------------------------------------------------------------------------------------


@njit(**PART)
def is_looped(ends, targets, turns, moves, node):
    """Does an edge lead from a node to itself?"""
    state, case = node // moves.shape[1], node % moves.shape[1]
    found = False
    for edge in range(ends[state], ends[state + 1]):
        found |= node_after(targets, turns, moves, edge, case) == node
    return found


@kernel(
    "int64(int64[::1], int32[::1], int32[::1], int32[:, ::1], int32[::1], int32, int32[::1], int32[::1], int32[::1], int32[::1],"
    " int64[::1], int32[::1], int32[::1], int64[::1])"
)
def components(ends, targets, turns, moves, zone, here, todo, low, pending, members, bounds, path, born, following):
    """The strongly connected components that have an edge, among `todo`, the nodes of the zone `here`.

    Component i is members[bounds[i]:bounds[i + 1]]; returns how many there are.  Afterwards `low` is a number for each component.
    `path`, `born`, `following`: scratch, of an item for each node.
    D. J. Pearce, A space-efficient algorithm for finding strongly connected components, 2016, with a stack for the recursion."""
    steps, waiting, found, filled, index, number, cases = 0, 0, 0, 0, 1, len(zone), moves.shape[1]
    for node in todo:
        low[node] = 0
    bounds[0] = 0
    for start in todo:
        if low[start]:
            continue
        path[0], born[0], following[0], steps = start, index, ends[start // cases], 1
        low[start] = index
        index += 1
        while steps:
            node, edge, deeper = np.int64(path[steps - 1]), following[steps - 1], False
            state, case = (node, np.int64(0)) if cases == 1 else (node // cases, node % cases)
            while edge < ends[state + 1] and not deeper:
                target = node_after(targets, turns, moves, edge, case)
                if target >= 0 and zone[target] == here:
                    if low[target] == 0:  # looked at again when it is done
                        following[steps - 1] = edge
                        path[steps], born[steps], following[steps] = target, index, ends[target // cases]
                        low[target] = index
                        index += 1
                        steps += 1
                        deeper = True
                    elif low[target] < low[node]:
                        low[node] = low[target]
                edge += 1
            if deeper:
                continue
            steps -= 1
            if low[node] != born[steps]:
                pending[waiting] = node
                waiting += 1
                continue
            first, mine = filled, low[node]
            members[filled] = node
            filled += 1
            while waiting and mine <= low[pending[waiting - 1]]:
                waiting -= 1
                members[filled] = pending[waiting]
                filled += 1
            for i in range(first, filled):
                low[members[i]] = number
            index -= filled - first
            number -= 1
            if filled - first == 1 and not (len(turns) and is_looped(ends, targets, turns, moves, node)):
                filled = first
            else:
                found += 1
                bounds[found] = filled
    return found


# -- fairness --------------------------------------------------------------------------------------------------------------
#
# Within a component, with symmetry, a way of an action is followed along the edges: its identities get other names.  `frames` has
# for each node the names that its identities have in the first one.  Where edges lead back, a way can return under another name.
# The ways that one can become are a class, and have the same fate.


@njit(**HELPER)
def begin(told, way, component):
    """Forgets what was told of a way in other components."""
    told[way, ROUND], told[way, CLASS], told[way, SEEN] = component, way, -1
    told[way, SIZE], told[way, POSSIBLE], told[way, TAKEN] = 1, 0, 0


@njit(**HELPER)
def class_of(told, way):
    while told[way, CLASS] != way:
        told[way, CLASS] = told[told[way, CLASS], CLASS]
        way = told[way, CLASS]
    return way


@njit(**PART)
def spell(names, scratch, swaps):
    """Writes a permutation as exchanges of neighbours to `swaps`; returns how many there are."""
    n, count = len(names), 0
    for i in range(n):
        scratch[i] = names[i]
    for i in range(1, n):
        j = i
        while j and scratch[j - 1] > scratch[j]:
            scratch[j - 1], scratch[j] = scratch[j], scratch[j - 1]
            j -= 1
            swaps[count] = j
            count += 1
    return count


@njit(**HELPER)
def renamed(exchanged, way, swaps, count):
    """The number of a way after `count` exchanges of neighbours."""
    for i in range(count):
        way = exchanged[way, swaps[i]]
    return way


@njit(**PART)
def join(told, exchanged, swaps, count):
    """Joins the classes of ways that a permutation exchanges; returns how many fewer there are."""
    fewer = 0
    for way in range(len(told)):
        a, b = class_of(told, way), class_of(told, renamed(exchanged, way, swaps, count))
        if a != b:
            told[max(a, b), CLASS] = min(a, b)
            fewer += 1
    return fewer


@njit(**PART)
def is_taken_before(names, loops, component):
    """Was `join` called for this permutation in this component?  Remembers it."""
    if len(names) > NIBBLES:
        return False
    packed = np.uint64(0)
    for x in names:
        packed = packed << np.uint64(4) | np.uint64(x)
    slot = np.int64((packed * np.uint64(0x9E3779B97F4A7C15)) >> np.uint64(40)) & (len(loops) - 1)
    known = loops[slot, 0] == component and loops[slot, 1] == np.int64(packed)
    loops[slot, 0], loops[slot, 1] = component, np.int64(packed)
    return known


@njit(**PART)
def follow(
    ends, targets, turns, moves, permutations, zone, low, nodes, fewest, frames, queue, told, exchanged, loops, component, scratch
):
    """Names the identities in all nodes of a component, and finds the classes of ways.  `fewest`: how many there are if every way
    can become every other one that differs only by names."""
    n, cases, classes = permutations.shape[1], moves.shape[1], len(told)
    names, sorting, swaps = scratch[0, :n], scratch[1], scratch[2]
    for way in range(classes):
        begin(told, way, component)
    for node in nodes:
        frames[node, n] = 0
    for x in range(n):
        frames[nodes[0], x] = x
    frames[nodes[0], n], queue[0], head, tail = 1, nodes[0], 0, 1
    while head < tail:
        node = np.int64(queue[head])
        head += 1
        for edge in range(ends[node // cases], ends[node // cases + 1]):
            target = node_after(targets, turns, moves, edge, node % cases)
            if target < 0 or zone[target] != zone[node] or low[target] != low[node]:
                continue
            turn = turns[edge]
            if not frames[target, n]:
                for x in range(n):
                    frames[target, permutations[turn, x]] = frames[node, x]
                frames[target, n] = 1
                queue[tail] = target
                tail += 1
            elif classes > fewest:
                for x in range(n):
                    names[frames[node, x]] = frames[target, permutations[turn, x]]
                if not is_taken_before(names, loops, component):
                    classes -= join(told, exchanged, swaps, spell(names, sorting, swaps))
    for way in range(len(told)):
        told[way, SIZE] = 0
    for way in range(len(told)):
        told[class_of(told, way), SIZE] += 1


@njit(**PART)
def weigh(
    parts, firsts, q, zone, low, ends, targets, turns, moves, nodes, ways, slots, strong, frames, told, exchanged, scratch, at
):
    """Counts for each class of ways in how many nodes one is possible, and whether one is taken.  Returns why it ended.  It does
    not look further when no class can be possible everywhere, and no strongly fair one is left that may never be taken."""
    cases, words, component, missed = moves.shape[1], parts[0, WORDS], at[WEIGHED], 0
    named, sorting, swaps, count = frames.shape[1] > 1, scratch[1], scratch[2], 0
    at[CLASSES] = 0
    for i in range(len(nodes)):
        node, k = np.int64(nodes[i]), 0
        state, case = node // cases, node % cases
        while state >= firsts[k + 1]:
            k += 1
        p = parts[k]
        if load(p[HALT], 0):
            return HALTED
        n = expand(p, q, state - firsts[k], 0)
        if n > q[CAP]:
            at[NEED] = n
            return NARROW
        if named:
            count = spell(frames[node, : frames.shape[1] - 1], sorting, swaps)
        edge = ends[state] - 1
        for row in range(q[OUT], q[OUT] + 8 * q[WIDTH] * n, 8 * q[WIDTH]):
            if not unlike(row, q[ROW], words):
                continue
            edge += 1
            fair = load(row, q[FAIR])
            if not fair:
                continue
            way = renamed(exchanged, entry_of(row + 8 * q[WAY], q[WAY_WORDS], ways, slots, len(ways)), swaps, count)
            if told[way, ROUND] != component:
                begin(told, way, component)
            mine = class_of(told, way)
            if told[mine, TAKEN] or (fair == 1 and told[mine, POSSIBLE] < told[mine, SIZE] * i):
                continue
            if told[mine, POSSIBLE] == 0:
                told[mine, FAIRNESS] = fair
                told[at[CLASSES], FOUND] = mine
                at[CLASSES] += 1
            if told[way, SEEN] != node:
                told[way, SEEN] = node
                told[mine, POSSIBLE] += 1
            target = node_after(targets, turns, moves, edge, case)
            told[mine, TAKEN] = target >= 0 and zone[target] == zone[node] and low[target] == low[node]
        kept = 0
        for j in range(at[CLASSES] if i == 0 else missed):
            mine = told[j, FOUND] if i == 0 else told[j, LISTED]
            if told[mine, POSSIBLE] == told[mine, SIZE] * (i + 1) and not told[mine, TAKEN]:
                told[kept, LISTED] = mine
                kept += 1
        missed = kept
        if not missed and not strong:
            break
    at[MISSED] = missed
    return DONE


@njit(**PART)
def leave_out(parts, firsts, q, zone, moves, nodes, ways, slots, frames, told, exchanged, scratch, following, again, at):
    """Lists the nodes of a component in which no class of strongly fair ways is possible that is never taken there."""
    cases, words = moves.shape[1], parts[0, WORDS]
    named, sorting, swaps, count = frames.shape[1] > 1, scratch[1], scratch[2], 0
    for i in range(len(nodes)):
        node, k, broken = np.int64(nodes[i]), 0, False
        state = node // cases
        while state >= firsts[k + 1]:
            k += 1
        n = expand(parts[k], q, state - firsts[k], 0)
        if named:
            count = spell(frames[node, : frames.shape[1] - 1], sorting, swaps)
        for row in range(q[OUT], q[OUT] + 8 * q[WIDTH] * n, 8 * q[WIDTH]):
            if load(row, q[FAIR]) == 2 and unlike(row, q[ROW], words):
                way = entry_of(row + 8 * q[WAY], q[WAY_WORDS], ways, slots, len(ways))
                broken |= told[class_of(told, renamed(exchanged, way, swaps, count)), TAKEN] == 0
        zone[node] = -1 if broken else following
        if not broken:
            again[at[AGAIN]] = node
            at[AGAIN] += 1


@kernel(
    "int64(int64[:, ::1], int64[::1], int64[::1], uint8[::1], int32[::1], int32[::1], int64[::1], int32[::1], int32[::1],"
    " int32[:, ::1], int32[:, ::1], int32[::1], int64[::1], int64, int32, int64[:, ::1], int64[::1], int64, int64,"
    " uint8[:, ::1], int32[::1], int64[:, ::1], int32[:, ::1], int64[:, ::1], int32[:, ::1], int32[::1], int64[::1])"
)
def sift(
    parts,
    firsts,
    q,
    marks,
    zone,
    low,
    ends,
    targets,
    turns,
    moves,
    permutations,
    members,
    bounds,
    count,
    following,
    ways,
    slots,
    strong,
    fewest,
    frames,
    queue,
    told,
    exchanged,
    loops,
    scratch,
    again,
    at,
):
    """Judges components.  Where a fair behaviour can visit one for ever, its nodes are marked, with a zone of their own below 0.
    Where only strongly fair ways forbid that, the nodes in which these are not possible are listed in `again`, with the zone
    `following`.  `strong`: are there any?"""
    for number in range(at[AT], count):
        at[AT] = number
        nodes, visited = members[bounds[number] : bounds[number + 1]], False
        for node in nodes:
            visited |= marks[node] & VISITS != 0
        if not visited:
            continue
        at[WEIGHED] += 1
        if frames.shape[1] > 1:
            follow(
                ends,
                targets,
                turns,
                moves,
                permutations,
                zone,
                low,
                nodes,
                fewest,
                frames,
                queue,
                told,
                exchanged,
                loops,
                at[WEIGHED],
                scratch,
            )
        status = weigh(
            parts,
            firsts,
            q,
            zone,
            low,
            ends,
            targets,
            turns,
            moves,
            nodes,
            ways,
            slots,
            strong,
            frames,
            told,
            exchanged,
            scratch,
            at,
        )
        if status != DONE:
            return status
        if at[MISSED]:
            continue
        broken = False
        for i in range(at[CLASSES]):
            broken |= told[told[i, FOUND], FAIRNESS] == 2 and not told[told[i, FOUND], TAKEN]
        if broken:
            leave_out(parts, firsts, q, zone, moves, nodes, ways, slots, frames, told, exchanged, scratch, following, again, at)
            continue
        at[MARKED] += 1
        for node in nodes:
            marks[node] |= ENDLESS
            zone[node] = -1 - at[MARKED]
    return DONE


# -- names -----------------------------------------------------------------------------------------------------------------


@kernel("int64(int32[:, ::1], int32[:, ::1], int32[:, ::1], int32[:, ::1])")
def rename_all(permutations, exchanged, scratch, moves):
    """What each permutation makes of each of some things, of which `exchanged` says what exchanges of neighbours make of them."""
    for turn in range(len(permutations)):
        count = spell(permutations[turn], scratch[1], scratch[2])
        for thing in range(len(exchanged)):
            moves[turn, thing] = renamed(exchanged, thing, scratch[2], count)
    return 0


# -- ways there ------------------------------------------------------------------------------------------------------------


@kernel(
    "int64(int64[::1], int32[::1], int32[::1], int32[:, ::1], uint8[::1], int32[::1], int64[::1], int32[::1], int32[::1],"
    " int64[::1])"
)
def nearest(ends, targets, turns, moves, marks, order, levels, before, queue, found):
    """Finds the nearest nodes with STOPS or ENDLESS to which edges lead from one where a counterexample begins; how many.

    `order`: the states, by their distance from the initial ones; `levels`: where each distance ends there.  `before`: the node
    before each on the way, + 1 (-1: the first one)."""
    head, tail, first, level, count, cases = 0, 0, np.int64(0), 0, 0, moves.shape[1]
    while level < len(levels) or head < tail:
        if level < len(levels):
            for i in range(first * cases, levels[level] * cases):
                node = order[i // cases] * cases + i % cases
                if marks[node] & BEGINS and marks[node] & STAYS and not before[node]:
                    before[node] = -1
                    queue[tail] = node
                    tail += 1
            first = levels[level]
        end = tail
        while head < end:
            node = np.int64(queue[head])
            head += 1
            if marks[node] & (STOPS | ENDLESS):
                found[count] = node
                count += 1
                if count == len(found):
                    return count
            for edge in range(ends[node // cases], ends[node // cases + 1]):
                target = node_after(targets, turns, moves, edge, node % cases)
                if target >= 0 and marks[target] & STAYS and not before[target]:
                    before[target] = node + 1
                    queue[tail] = target
                    tail += 1
        level += 1
    return count


@kernel("int64(int64[::1], int64[::1], int64[::1], int32[::1])")
def distances(parents, firsts, heads, depth):
    """How far the states are from the initial ones.  `heads`: the next state of each partition, which has them by distance."""
    left = len(depth)
    while left:
        for k in range(len(heads)):
            while heads[k] < firsts[k + 1]:
                parent, home = parents[heads[k]], 0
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
def returning(ends, targets, marks, starts, sources, queue):
    """Marks with ENDLESS each state from which edges lead to one with the mark VISITS; returns how many states have it.  `starts`
    (one more than states) and `sources` become the edges the other way round."""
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
        if marks[state] & VISITS:
            marks[state] |= ENDLESS
            queue[tail] = state
            tail += 1
    while head < tail:
        state = queue[head]
        head += 1
        for edge in range(starts[state], starts[state + 1]):
            source = sources[edge]
            if not marks[source] & ENDLESS:
                marks[source] |= ENDLESS
                queue[tail] = source
                tail += 1
    return tail
