"""Kernels that find fair cycles in the state graph (graph.py): strongly connected components,
fairness, and paths to them.

A property of the form `forall x` is checked for all its cases at once.  A node is a state with one
case, and has the number state * cases + case.  It has one successor for each edge of its state:
moves[turn, case] is the case after that edge.
E. A. Emerson and A. P. Sistla, Utilizing symmetry when model checking under fairness assumptions,
1995.
"""

import numpy as np
from numba import njit

from . import graph_fields as g
from .fields import HALT, WORDS
from .graph import entry_of, expand
from .instructions import load
from .kernel_code import kernel
from .table import CALLED, INLINED, differ

MAX_PACKED = 16  # a permutation of up to this many elements fits in a word


@njit(**INLINED)
def node_after(targets, turns, moves, edge, case):
    """The node to which an edge leads; -1 if it leaves the graph."""
    target = np.int64(targets[edge])
    if moves.shape[1] == 1 or target < 0:
        return target
    return target * moves.shape[1] + moves[turns[edge], case]


# components


@njit(**CALLED)
def has_self_loop(ends, targets, turns, moves, node):
    """Does an edge lead from a node to itself?"""
    state = node // moves.shape[1]
    case = node % moves.shape[1]
    found = False
    for edge in range(ends[state], ends[state + 1]):
        found |= node_after(targets, turns, moves, edge, case) == node
    return found


@kernel(
    "int64(int64[::1], int32[::1], int32[::1], int32[:, ::1], int32[::1], int32, int32[::1], "
    "int32[::1], int32[::1], int32[::1],"
    " int64[::1], int32[::1], int32[::1], int64[::1])"
)
def components(
    ends,
    targets,
    turns,
    moves,
    zone,
    here,
    todo,
    low,
    pending,
    members,
    bounds,
    path,
    indices,
    next_edges,
):
    """Finds the strongly connected components that have an edge, among the nodes `todo`.  Edges are
    followed only to nodes with zone[node] == here, which must be exactly those in `todo`.

    Component i is members[bounds[i]:bounds[i + 1]]; returns how many there are.  Afterwards `low`
    identifies a node's component.  `path`, `indices`, `next_edges`: the stack of the depth-first
    search.
    D. J. Pearce, A space-efficient algorithm for finding strongly connected components, 2016.
    """
    steps = 0
    waiting = 0
    found = 0
    filled = 0
    index = 1
    number = len(zone)
    cases = moves.shape[1]
    for node in todo:
        low[node] = 0
    bounds[0] = 0
    for start in todo:
        if low[start]:
            continue
        path[0] = start
        indices[0] = index
        next_edges[0] = ends[start // cases]
        steps = 1
        low[start] = index
        index += 1
        while steps:
            node = np.int64(path[steps - 1])
            edge = next_edges[steps - 1]
            deeper = False
            state, case = (node, np.int64(0)) if cases == 1 else (node // cases, node % cases)
            while edge < ends[state + 1] and not deeper:
                target = node_after(targets, turns, moves, edge, case)
                if target >= 0 and zone[target] == here:
                    if low[target] == 0:  # this edge is visited again after the target
                        next_edges[steps - 1] = edge
                        path[steps] = target
                        indices[steps] = index
                        next_edges[steps] = ends[target // cases]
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
            if low[node] != indices[steps]:
                pending[waiting] = node
                waiting += 1
                continue
            first = filled
            mine = low[node]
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
            if filled - first == 1 and not (
                len(turns) and has_self_loop(ends, targets, turns, moves, node)
            ):
                filled = first
            else:
                found += 1
                bounds[found] = filled
    return found


# fairness
#
# A way is an action with the values of its parameters.  With symmetry, each edge renames the
# identities in it.  `frames` maps the identities of each node of a component to those of its first
# node.  A cycle may rename one way to another.  Such ways form a class, and fairness treats them
# alike.


@njit(**INLINED)
def reset(facts, way, component):
    """Resets the facts about a way for a new component."""
    facts[way, g.COMPONENT] = component
    facts[way, g.CLASS] = way
    facts[way, g.SEEN] = -1
    facts[way, g.SIZE] = 1
    facts[way, g.ENABLED] = 0
    facts[way, g.TAKEN] = 0


@njit(**INLINED)
def class_of(facts, way):
    while facts[way, g.CLASS] != way:
        facts[way, g.CLASS] = facts[facts[way, g.CLASS], g.CLASS]
        way = facts[way, g.CLASS]
    return way


@njit(**CALLED)
def as_swaps(names, scratch, swaps):
    """Writes a permutation to `swaps` as adjacent transpositions; returns their number."""
    n = len(names)
    count = 0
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


@njit(**INLINED)
def renamed(exchanged, way, swaps, count):
    """The number of a way after the first `count` transpositions of `swaps`."""
    for i in range(count):
        way = exchanged[way, swaps[i]]
    return way


@njit(**CALLED)
def merge_classes(facts, exchanged, swaps, count):
    """Merges the classes of ways that a permutation maps to each other; returns the number of
    merges.
    """
    fewer = 0
    for way in range(len(facts)):
        a = class_of(facts, way)
        b = class_of(facts, renamed(exchanged, way, swaps, count))
        if a != b:
            facts[max(a, b), g.CLASS] = min(a, b)
            fewer += 1
    return fewer


@njit(**CALLED)
def was_merged(names, merged, component):
    """Was `merge_classes` already called for this permutation in this component?

    Adds it to the cache `merged`.
    """
    if len(names) > MAX_PACKED:
        return False
    packed = np.uint64(0)
    for x in names:
        packed = packed << np.uint64(4) | np.uint64(x)
    slot = np.int64((packed * np.uint64(0x9E3779B97F4A7C15)) >> np.uint64(40)) & (len(merged) - 1)
    known = merged[slot, 0] == component and merged[slot, 1] == np.int64(packed)
    merged[slot, 0], merged[slot, 1] = component, np.int64(packed)
    return known


@njit(**CALLED)
def find_classes(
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
    facts,
    exchanged,
    merged,
    component,
    scratch,
):
    """Computes the frames of a component's nodes, and its classes of ways.  `fewest`: the number of
    orbits of ways, a lower bound on the number of classes.
    """
    n = permutations.shape[1]
    cases = moves.shape[1]
    classes = len(facts)
    names = scratch[0, :n]
    sorting = scratch[1]
    swaps = scratch[2]
    for way in range(classes):
        reset(facts, way, component)
    for node in nodes:
        frames[node, n] = 0
    for x in range(n):
        frames[nodes[0], x] = x
    frames[nodes[0], n] = 1
    queue[0] = nodes[0]
    head = 0
    tail = 1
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
                if not was_merged(names, merged, component):
                    classes -= merge_classes(
                        facts, exchanged, swaps, as_swaps(names, sorting, swaps)
                    )
    for way in range(len(facts)):
        facts[way, g.SIZE] = 0
    for way in range(len(facts)):
        facts[class_of(facts, way), g.SIZE] += 1


@njit(**CALLED)
def count_enabled(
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
    facts,
    exchanged,
    scratch,
    at,
):
    """For each class of ways, counts the nodes of a component where it is enabled, and notes
    whether it is taken.  Returns
    a status.  Without strong fairness, it stops as soon as every class is taken, or disabled
    somewhere.
    """
    cases = moves.shape[1]
    words = parts[0, WORDS]
    component = at[g.EXAMINED]
    missed = 0
    named = frames.shape[1] > 1
    sorting = scratch[1]
    swaps = scratch[2]
    count = 0
    at[g.CLASSES] = 0
    for i in range(len(nodes)):
        node = np.int64(nodes[i])
        k = 0
        state = node // cases
        case = node % cases
        while state >= firsts[k + 1]:
            k += 1
        p = parts[k]
        if load(p[HALT], 0):
            return g.HALTED
        n = expand(p, q, state - firsts[k], 0)
        if n > q[g.CAP]:
            at[g.NEED] = n
            return g.BUFFER_FULL
        if named:
            count = as_swaps(frames[node, : frames.shape[1] - 1], sorting, swaps)
        edge = ends[state] - 1
        for row in range(q[g.OUT], q[g.OUT] + 8 * q[g.WIDTH] * n, 8 * q[g.WIDTH]):
            if not differ(row, q[g.ROW], words):
                continue
            edge += 1
            fair = load(row, q[g.FAIR])
            if not fair:
                continue
            way = renamed(
                exchanged,
                entry_of(row + 8 * q[g.LABEL], q[g.LABEL_WORDS], ways, slots, len(ways)),
                swaps,
                count,
            )
            if facts[way, g.COMPONENT] != component:
                reset(facts, way, component)
            mine = class_of(facts, way)
            if facts[mine, g.TAKEN] or (
                fair == 1 and facts[mine, g.ENABLED] < facts[mine, g.SIZE] * i
            ):
                continue
            if facts[mine, g.ENABLED] == 0:
                facts[mine, g.FAIRNESS] = fair
                facts[at[g.CLASSES], g.FOUND] = mine
                at[g.CLASSES] += 1
            if facts[way, g.SEEN] != node:
                facts[way, g.SEEN] = node
                facts[mine, g.ENABLED] += 1
            target = node_after(targets, turns, moves, edge, case)
            facts[mine, g.TAKEN] = (
                target >= 0 and zone[target] == zone[node] and low[target] == low[node]
            )
        kept = 0
        for j in range(at[g.CLASSES] if i == 0 else missed):
            mine = facts[j, g.FOUND] if i == 0 else facts[j, g.LISTED]
            if facts[mine, g.ENABLED] == facts[mine, g.SIZE] * (i + 1) and not facts[mine, g.TAKEN]:
                facts[kept, g.LISTED] = mine
                kept += 1
        missed = kept
        if not missed and not strong:
            break
    at[g.MISSED] = missed
    return g.DONE


@njit(**CALLED)
def remove_unfair(
    parts,
    firsts,
    q,
    zone,
    moves,
    nodes,
    ways,
    slots,
    frames,
    facts,
    exchanged,
    scratch,
    next_zone,
    remaining,
    at,
):
    """Removes the nodes of a component that enable a strongly fair class that is never taken; lists
    the rest in `remaining`.
    """
    cases = moves.shape[1]
    words = parts[0, WORDS]
    named = frames.shape[1] > 1
    sorting = scratch[1]
    swaps = scratch[2]
    count = 0
    for i in range(len(nodes)):
        node = np.int64(nodes[i])
        k = 0
        broken = False
        state = node // cases
        while state >= firsts[k + 1]:
            k += 1
        n = expand(parts[k], q, state - firsts[k], 0)
        if named:
            count = as_swaps(frames[node, : frames.shape[1] - 1], sorting, swaps)
        for row in range(q[g.OUT], q[g.OUT] + 8 * q[g.WIDTH] * n, 8 * q[g.WIDTH]):
            if load(row, q[g.FAIR]) == 2 and differ(row, q[g.ROW], words):
                way = entry_of(row + 8 * q[g.LABEL], q[g.LABEL_WORDS], ways, slots, len(ways))
                broken |= (
                    facts[class_of(facts, renamed(exchanged, way, swaps, count)), g.TAKEN] == 0
                )
        zone[node] = -1 if broken else next_zone
        if not broken:
            remaining[at[g.REMAINING]] = node
            at[g.REMAINING] += 1


@kernel(
    "int64(int64[:, ::1], int64[::1], int64[::1], uint8[::1], int32[::1], int32[::1], "
    "int64[::1], int32[::1], int32[::1],"
    " int32[:, ::1], int32[:, ::1], int32[::1], int64[::1], int64, int32, int64[:, ::1], "
    "int64[::1], int64, int64,"
    " uint8[:, ::1], int32[::1], int64[:, ::1], int32[:, ::1], int64[:, ::1], int32[:, ::1], "
    "int32[::1], int64[::1])"
)
def mark_fair(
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
    next_zone,
    ways,
    slots,
    strong,
    fewest,
    frames,
    queue,
    facts,
    exchanged,
    merged,
    scratch,
    remaining,
    at,
):
    """Finds the components that have a node marked VISITS and that a fair behaviour can stay in for
    ever.  Their nodes get the mark ENDLESS and a negative zone.

    If only strong fairness rules a component out, a part of it may still be fair: its nodes are
    listed in `remaining`, with the zone `next_zone`.  `strong`: some action is strongly fair.
    """
    for number in range(at[g.AT], count):
        at[g.AT] = number
        nodes = members[bounds[number] : bounds[number + 1]]
        visited = False
        for node in nodes:
            visited |= marks[node] & g.VISITS != 0
        if not visited:
            continue
        at[g.EXAMINED] += 1
        if frames.shape[1] > 1:
            find_classes(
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
                facts,
                exchanged,
                merged,
                at[g.EXAMINED],
                scratch,
            )
        status = count_enabled(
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
            facts,
            exchanged,
            scratch,
            at,
        )
        if status != g.DONE:
            return status
        if at[g.MISSED]:
            continue
        broken = False
        for i in range(at[g.CLASSES]):
            broken |= (
                facts[facts[i, g.FOUND], g.FAIRNESS] == 2 and not facts[facts[i, g.FOUND], g.TAKEN]
            )
        if broken:
            remove_unfair(
                parts,
                firsts,
                q,
                zone,
                moves,
                nodes,
                ways,
                slots,
                frames,
                facts,
                exchanged,
                scratch,
                next_zone,
                remaining,
                at,
            )
            continue
        at[g.MARKED] += 1
        for node in nodes:
            marks[node] |= g.RECURRENT
            zone[node] = -1 - at[g.MARKED]
    return g.DONE


# names


@kernel("int64(int32[:, ::1], int32[:, ::1], int32[:, ::1], int32[:, ::1])")
def rename_all(permutations, exchanged, scratch, moves):
    """Sets moves[turn, x] to the image of case x under permutation number `turn`.  exchanged[x, i]:
    the image of x when the elements i and i + 1 are swapped.
    """
    for turn in range(len(permutations)):
        count = as_swaps(permutations[turn], scratch[1], scratch[2])
        for thing in range(len(exchanged)):
            moves[turn, thing] = renamed(exchanged, thing, scratch[2], count)
    return 0


# paths to components


@kernel(
    "int64(int64[::1], int32[::1], int32[::1], int32[:, ::1], uint8[::1], int32[::1], "
    "int64[::1], int32[::1], int32[::1],"
    " int64[::1])"
)
def nearest(ends, targets, turns, moves, marks, order, levels, before, queue, found):
    """Finds the nearest nodes marked STOPS or ENDLESS, by paths from BEGINS within STAYS.  Returns
    their number.

    `order`: the states, sorted by depth; `levels`: where each depth ends in it.  `before`: for each
    node its predecessor + 1, or -1 at the start of a path.
    """
    head = 0
    tail = 0
    first = np.int64(0)
    level = 0
    count = 0
    cases = moves.shape[1]
    while level < len(levels) or head < tail:
        if level < len(levels):
            for i in range(first * cases, levels[level] * cases):
                node = order[i // cases] * cases + i % cases
                if marks[node] & g.BEGINS and marks[node] & g.STAYS and not before[node]:
                    before[node] = -1
                    queue[tail] = node
                    tail += 1
            first = levels[level]
        end = tail
        while head < end:
            node = np.int64(queue[head])
            head += 1
            if marks[node] & (g.STOPS | g.RECURRENT):
                found[count] = node
                count += 1
                if count == len(found):
                    return count
            for edge in range(ends[node // cases], ends[node // cases + 1]):
                target = node_after(targets, turns, moves, edge, node % cases)
                if target >= 0 and marks[target] & g.STAYS and not before[target]:
                    before[target] = node + 1
                    queue[tail] = target
                    tail += 1
        level += 1
    return count
