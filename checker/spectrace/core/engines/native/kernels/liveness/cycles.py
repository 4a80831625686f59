"""Kernels that find fair cycles in the state graph (graph.py), and paths to them.

A liveness property is violated if a fair behaviour can stay forever among certain states. The
caller, ../../liveness/lassos.py, gives these as bits in `marks`: a counterexample BEGINS in one
set, then STAYS in a second, and VISITS a third infinitely often. It also marks as STOPS those where
no fair step is enabled, so that a behaviour may stutter. The search has three steps:

1. `components` finds the strongly connected components of one *zone*, a numbered subset of nodes.
2. `mark_fair` examines each. If a weakly fair action is enabled throughout and never taken, no
   cycle in the component is fair. If a strongly fair action is never taken, the nodes that enable
   it are removed, and the rest goes back to step 1 as a new zone. Otherwise the component is fair,
   and its nodes are marked RECURRENT.
3. `nearest` finds short paths to the fair components, for the counterexample.

Fairness applies to a *label*: an action with the values of its parameters, such as `send(n1)`.
Edges do not store labels, so step 2 computes the successors of each state again.

With symmetry, a stored state stands for all its renamings, and each edge has a permutation that
renames the identities, such as n1 and n2. That has two consequences:

- A *case* gives values to the outer `forall x` of a property, and an edge may change it:
  moves[perm, case] is the case after an edge with that permutation. So the cases are checked
  together. A *node* is a state with one case, and has the number state * cases + case.
- A cycle may return to its first state with n1 and n2 exchanged. A behaviour that repeats it then
  takes `send(n1)` and `send(n2)` in turns. Labels that the cycles of a component rename to each
  other form a *class*. It counts as taken if one of them is, and as enabled throughout if all of
  them are.

Without symmetry there is one case at a time, a node is a state, and each label is its own class.

The kernels are compiled with Numba, and the caller allocates all their arrays. It passes them in
the named tuples of graph_fields.py. In `graph`, the edges of a state are the numbers from
ends[state] to before ends[state + 1]. Each has a state in `targets` and, with symmetry, the number
of a permutation in `edge_perms`. The array `progress` holds the counters that outlast a call.

E. A. Emerson and A. P. Sistla, Utilizing symmetry when model checking under fairness assumptions,
1995.
"""

import numpy as np

from ..fields import HALT, WORDS
from ..instructions import load
from ..kernel_code import kernel
from ..table import called, differ, inlined
from . import graph_fields as fields
from .graph import expand, intern_row
from .graph_fields import Classes, Components, Graph, Stack, Steps  # noqa: F401  # signatures

MAX_PACKED = 16  # a permutation of up to this many elements fits in a word
MAX_INDEX = (1 << 31) - 1


@inlined
def node_after(targets, edge_perms, moves, edge, case):
    """The node to which an edge leads; -1 if it leaves the graph."""
    target = np.int64(targets[edge])
    if moves.shape[1] == 1 or target < 0:
        return target
    return target * moves.shape[1] + moves[edge_perms[edge], case]


# components


@called
def has_self_loop(ends, targets, edge_perms, moves, node):
    """Does an edge lead from a node to itself?"""
    state = node // moves.shape[1]
    case = node % moves.shape[1]
    has_loop = False
    for edge in range(ends[state], ends[state + 1]):
        has_loop |= node_after(targets, edge_perms, moves, edge, case) == node
    return has_loop


@kernel("int64(Graph, Components, Stack, int32, int32[::1])")
def components(graph, found, stack, own_zone, todo):
    """Finds the strongly connected components that have an edge, and returns their number.

    The algorithm is from D. J. Pearce, A space-efficient algorithm for finding strongly connected
    components, 2016.

    todo: the nodes to consider, which must be exactly those with zone[node] == own_zone.
    found: has `zone`, and gets the result. Component i is members[bounds[i]:bounds[i + 1]], and two
        nodes of the zone are in one component if they have the same `low`.
    stack: scratch. At each depth, `path` has a node, `indices` the index of its visit, and
        `next_edges` the edge to go on with.
    """
    ends, targets, edge_perms, moves = graph
    zone, low, members, bounds = found
    pending, path, indices, next_edges = stack
    depth = 0
    waiting = 0
    count = 0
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
        depth = 1
        low[start] = index
        index += 1
        # An iterative depth-first search. low[node] is 0 before its visit, and then the least index
        # known to be reachable from it. Once its component is complete, it is the number of that.
        # These numbers count down from the top, so they exceed all indices in use.
        while depth:
            node = np.int64(path[depth - 1])
            edge = next_edges[depth - 1]
            state, case = (node, np.int64(0)) if cases == 1 else (node // cases, node % cases)
            last = ends[state + 1]
            least = np.int64(low[node])
            target = node
            while edge < last:
                target = node_after(targets, edge_perms, moves, edge, case)
                if target >= 0:
                    # A node of another zone counts as finished. A branch could not be predicted.
                    reached = low[target] & MAX_INDEX | MAX_INDEX * (zone[target] != own_zone)
                    if reached == 0:
                        break
                    least = min(least, reached)
                edge += 1
            low[node] = least
            if edge < last:  # this edge is visited again after the target
                next_edges[depth - 1] = edge
                path[depth] = target
                indices[depth] = index
                next_edges[depth] = ends[target if cases == 1 else target // cases]
                low[target] = index
                index += 1
                depth += 1
                continue
            depth -= 1
            # A node that reaches an earlier one waits in `pending`. Any other is the root of a
            # component, to which the nodes that were visited after it and are still waiting belong.
            if low[node] != indices[depth]:
                pending[waiting] = node
                waiting += 1
                continue
            first = filled
            root_index = low[node]
            members[filled] = node
            filled += 1
            while waiting and root_index <= low[pending[waiting - 1]]:
                waiting -= 1
                members[filled] = pending[waiting]
                filled += 1
            for i in range(first, filled):
                low[members[i]] = number
            index -= filled - first
            number -= 1
            # A single node is dropped unless it has an edge to itself. Stuttering steps are no
            # edges, so in the graph of a spec only a renaming gives one.
            if filled - first == 1 and not (
                len(edge_perms) and has_self_loop(ends, targets, edge_perms, moves, node)
            ):
                filled = first
            else:
                count += 1
                bounds[count] = filled
    return count


# fairness
#
# To be compared, the labels of all nodes of a component are renamed to the identities of its first
# node. That renaming is a node's *frame*: frames[node, x] is what the first node calls identity x.
# If the edge from the first node exchanges n1 and n2, `send(n2)` in its target counts as
# `send(n1)`. The last column of `frames` says whether the frame is known yet.
#
# Labels are numbered, and `facts` has a row for each, with these columns:
#
#     COMPONENT       the component that the row is about; the row is stale for any other
#     CLASS           the label's parent in a union-find forest, whose trees are the classes
#     SEEN            the last node in which the label was counted as enabled
#     SIZE            at the root of a class: its number of labels
#     FAIRNESS        at the root: WEAK or STRONG
#     ENABLED         at the root: how often its labels are enabled, summed over the nodes
#     TAKEN           at the root: has the class a step that stays in the component?
#     FOUND, LISTED   two lists of roots, indexed by position and not by label (`count_enabled`)
#
# A permutation is applied to a label as a series of swaps of adjacent identities. So one table
# serves all permutations: exchanged[label, i] is the label with identities i and i + 1 swapped.


@inlined
def reset(facts, label, component):
    """Makes a label a class of its own in a new component, neither enabled nor taken."""
    facts[label, fields.COMPONENT] = component
    facts[label, fields.CLASS] = label
    facts[label, fields.SEEN] = -1
    facts[label, fields.SIZE] = 1
    facts[label, fields.ENABLED] = 0
    facts[label, fields.TAKEN] = 0


@inlined
def find_class(facts, label):
    """The root of a label's class, with path halving."""
    while facts[label, fields.CLASS] != label:
        facts[label, fields.CLASS] = facts[facts[label, fields.CLASS], fields.CLASS]
        label = facts[label, fields.CLASS]
    return label


@called
def to_swaps(names, scratch, swaps):
    """Writes a permutation to `swaps` as adjacent transpositions; returns their number.

    names[x] is the image of x. An entry j of `swaps` exchanges j and j + 1. The entries are the
    swaps that an insertion sort of `names` makes: [2, 0, 1] gives 0 and then 1.
    """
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


@inlined
def rename(exchanged, label, swaps, count):
    """The image of a label or case under the first `count` transpositions of `swaps`."""
    for i in range(count):
        label = exchanged[label, swaps[i]]
    return label


@called
def merge_classes(facts, exchanged, swaps, count):
    """Merges the classes that a permutation maps to each other; returns the number of merges."""
    merges = 0
    for label in range(len(facts)):
        a = find_class(facts, label)
        b = find_class(facts, rename(exchanged, label, swaps, count))
        if a != b:
            facts[max(a, b), fields.CLASS] = min(a, b)
            merges += 1
    return merges


@called
def was_merged(names, merged, component):
    """Was `merge_classes` already called for the permutation `names` in this component?

    It also enters the permutation into `merged`, the cache that answers this. A row of it is a
    component and a permutation, packed with 4 bits for each element. A collision overwrites the
    row, which only makes the caller repeat a merge.
    """
    if len(names) > MAX_PACKED:
        return False
    packed = np.uint64(0)
    for x in names:
        packed = packed << np.uint64(4) | np.uint64(x)
    slot = np.int64((packed * np.uint64(0x9E3779B97F4A7C15)) >> np.uint64(40)) & (len(merged) - 1)
    is_cached = merged[slot, 0] == component and merged[slot, 1] == np.int64(packed)
    merged[slot, 0] = component
    merged[slot, 1] = np.int64(packed)
    return is_cached


@called
def find_classes(graph, found, label_classes, nodes, component):
    """Computes the frames of a component's nodes, and its classes of labels.

    A breadth-first search gives each node the frame of the first path to it. Any other edge to that
    node may give another frame. The two differ by a permutation that a cycle of the component
    applies, so each label is merged with its image under it. An *orbit* has all renamings of a
    label, and no class is larger. So merging ends once there are only `orbit_count` classes.
    """
    ends, targets, edge_perms, moves = graph
    zone, low, _, _ = found
    facts, permutations, exchanged, orbit_count, frames, merged, queue, scratch = label_classes
    n = permutations.shape[1]
    cases = moves.shape[1]
    classes = len(facts)
    names = scratch[0, :n]
    sorting = scratch[1]
    swaps = scratch[2]
    for label in range(classes):
        reset(facts, label, component)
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
            target = node_after(targets, edge_perms, moves, edge, node % cases)
            if target < 0 or zone[target] != zone[node] or low[target] != low[node]:
                continue
            # Identity x of `node` is identity permutations[perm, x] of `target`.
            perm = edge_perms[edge]
            if not frames[target, n]:
                for x in range(n):
                    frames[target, permutations[perm, x]] = frames[node, x]
                frames[target, n] = 1
                queue[tail] = target
                tail += 1
            elif classes > orbit_count:
                # `names` maps the frame that this edge would give to the one that the target has.
                for x in range(n):
                    names[frames[node, x]] = frames[target, permutations[perm, x]]
                if not was_merged(names, merged, component):
                    count = to_swaps(names, sorting, swaps)
                    classes -= merge_classes(facts, exchanged, swaps, count)
    for label in range(len(facts)):
        facts[label, fields.SIZE] = 0
    for label in range(len(facts)):
        facts[find_class(facts, label), fields.SIZE] += 1


@called
def count_enabled(graph, found, steps, classes, nodes, progress):
    """Counts where each class of labels is enabled in a component, and notes whether it is taken.

    A step is taken if its edge stays in the component. There are two results, each a column of
    `facts` with its length in `progress`:

    - FOUND, of length CLASSES, has the classes that are enabled somewhere. It may lack weakly fair
      ones that are disabled in the first node, since they cannot make the component unfair.
    - LISTED, of length MISSED, has those that are enabled throughout and never taken, which do.

    If no action is strongly fair, the count stops as soon as LISTED is empty. Returns DONE, HALTED
    if the search is told to stop, or BUFFER_FULL if a state has too many successors for the buffer.

    `expand` copies a state to the address program[ROW], and writes a *row* for each step from
    program[OUT] on. A row is WIDTH words of 8 bytes: the successor, its fairness (0 for none) and
    its label. The rows whose successor differs from the state are its edges, in the same order.
    """
    ends, targets, edge_perms, moves = graph
    zone, low, _, _ = found
    search, program, labels, slots, strong = steps
    facts, _, exchanged, _, frames, _, _, scratch = classes
    cases = moves.shape[1]
    words = search[WORDS]
    component = progress[fields.EXAMINED]
    missed = 0
    has_symmetry = frames.shape[1] > 1
    sorting = scratch[1]
    swaps = scratch[2]
    count = 0
    progress[fields.CLASSES] = 0
    for i in range(len(nodes)):
        node = np.int64(nodes[i])
        state = node // cases
        case = node % cases
        if load(search[HALT], 0):
            return fields.HALTED
        n = expand(search, program, state, 0)
        if n > program[fields.CAP]:
            progress[fields.NEED] = n
            return fields.BUFFER_FULL
        if has_symmetry:
            count = to_swaps(frames[node, : frames.shape[1] - 1], sorting, swaps)
        edge = ends[state] - 1
        for row in range(
            program[fields.OUT],
            program[fields.OUT] + 8 * program[fields.WIDTH] * n,
            8 * program[fields.WIDTH],
        ):
            if not differ(row, program[fields.ROW], words):
                continue
            edge += 1
            fair = load(row, program[fields.FAIR])
            if not fair:
                continue
            # Look up the label's number, and rename it by the node's frame. Passing the table as
            # full keeps `intern_row` from adding to it.
            label = intern_row(row + 8 * program[fields.LABEL], labels, slots, len(labels))
            label = rename(exchanged, label, swaps, count)
            # Without symmetry, `facts` is cleared only for the labels that occur in this component.
            if facts[label, fields.COMPONENT] != component:
                reset(facts, label, component)
            root = find_class(facts, label)
            # ENABLED counts pairs of a label and a node. Below SIZE * i, the class was disabled in
            # an earlier node, which satisfies weak fairness.
            if facts[root, fields.TAKEN] or (
                fair == fields.WEAK and facts[root, fields.ENABLED] < facts[root, fields.SIZE] * i
            ):
                continue
            if facts[root, fields.ENABLED] == 0:
                facts[root, fields.FAIRNESS] = fair
                facts[progress[fields.CLASSES], fields.FOUND] = root
                progress[fields.CLASSES] += 1
            if facts[label, fields.SEEN] != node:  # a label may have several steps in one node
                facts[label, fields.SEEN] = node
                facts[root, fields.ENABLED] += 1
            target = node_after(targets, edge_perms, moves, edge, case)
            facts[root, fields.TAKEN] = (
                target >= 0 and zone[target] == zone[node] and low[target] == low[node]
            )
        # Of the classes that are enabled in the first node, LISTED keeps those that have been
        # enabled in all nodes so far, and not taken.
        kept = 0
        for j in range(progress[fields.CLASSES] if i == 0 else missed):
            root = facts[j, fields.FOUND] if i == 0 else facts[j, fields.LISTED]
            if (
                facts[root, fields.ENABLED] == facts[root, fields.SIZE] * (i + 1)
                and not facts[root, fields.TAKEN]
            ):
                facts[kept, fields.LISTED] = root
                kept += 1
        missed = kept
        if not missed and not strong:
            break
    progress[fields.MISSED] = missed
    return fields.DONE


@called
def remove_unfair(cases, zone, steps, classes, nodes, next_zone, remaining, progress):
    """Removes the nodes that enable a strongly fair class that is never taken.

    They get the zone -1. The other nodes of the component get `next_zone`, and are appended to
    `remaining`. It reads the `facts` that `count_enabled` has left for this component.
    """
    search, program, labels, slots, _ = steps
    facts, _, exchanged, _, frames, _, _, scratch = classes
    words = search[WORDS]
    has_symmetry = frames.shape[1] > 1
    sorting = scratch[1]
    swaps = scratch[2]
    count = 0
    for i in range(len(nodes)):
        node = np.int64(nodes[i])
        is_unfair = False
        state = node // cases
        n = expand(search, program, state, 0)
        if has_symmetry:
            count = to_swaps(frames[node, : frames.shape[1] - 1], sorting, swaps)
        for row in range(
            program[fields.OUT],
            program[fields.OUT] + 8 * program[fields.WIDTH] * n,
            8 * program[fields.WIDTH],
        ):
            if load(row, program[fields.FAIR]) == fields.STRONG and differ(
                row, program[fields.ROW], words
            ):
                label = intern_row(row + 8 * program[fields.LABEL], labels, slots, len(labels))
                root = find_class(facts, rename(exchanged, label, swaps, count))
                is_unfair |= facts[root, fields.TAKEN] == 0
        zone[node] = -1 if is_unfair else next_zone
        if not is_unfair:
            remaining[progress[fields.REMAINING]] = node
            progress[fields.REMAINING] += 1


@kernel(
    "int64(Graph, Components, Steps, Classes, uint8[::1], int64, int32, int32[::1], int64[::1])"
)
def mark_fair(graph, found, steps, classes, marks, count, next_zone, remaining, progress):
    """Finds the components that have a node marked VISITS and in which a fair behaviour can stay.

    Their nodes get the mark RECURRENT and a negative zone. If only strong fairness rules a
    component out, a part of it may still be fair: its nodes are listed in `remaining`, with the
    zone `next_zone`.

    It examines the components of `found` from progress[AT] to before `count`, and returns a status
    of `count_enabled`. After BUFFER_FULL, the caller enlarges the buffer and calls it again. Each
    attempt at a component has a new number, progress[EXAMINED], which makes all older rows of
    `facts` and `merged` stale.
    """
    zone, _, members, bounds = found
    facts = classes.facts
    for number in range(progress[fields.AT], count):
        progress[fields.AT] = number
        nodes = members[bounds[number] : bounds[number + 1]]
        visited = False
        for node in nodes:
            visited |= marks[node] & fields.VISITS != 0
        if not visited:
            continue
        progress[fields.EXAMINED] += 1
        # `frames` has columns for the identities only if some renaming changes a label.
        if classes.frames.shape[1] > 1:
            find_classes(graph, found, classes, nodes, progress[fields.EXAMINED])
        status = count_enabled(graph, found, steps, classes, nodes, progress)
        if status != fields.DONE:
            return status
        if progress[fields.MISSED]:  # no cycle in this component is fair
            continue
        is_unfair = False
        for i in range(progress[fields.CLASSES]):
            root = facts[i, fields.FOUND]
            is_unfair |= (
                facts[root, fields.FAIRNESS] == fields.STRONG and not facts[root, fields.TAKEN]
            )
        if is_unfair:
            cases = graph.moves.shape[1]
            remove_unfair(cases, zone, steps, classes, nodes, next_zone, remaining, progress)
            continue
        progress[fields.MARKED] += 1
        for node in nodes:
            marks[node] |= fields.RECURRENT
            # A zone of its own. -1 is for the nodes that are out of the search.
            zone[node] = -1 - progress[fields.MARKED]
    return fields.DONE


# the table of how permutations change cases


@kernel("int64(int32[:, ::1], int32[:, ::1], int32[:, ::1], int32[:, ::1])")
def rename_all(permutations, exchanged, scratch, moves):
    """Sets moves[perm, x] to the image of case x under each permutation.

    exchanged[x, i] is the image of x when the elements i and i + 1 are swapped.
    """
    for perm in range(len(permutations)):
        count = to_swaps(permutations[perm], scratch[1], scratch[2])
        for x in range(len(exchanged)):
            moves[perm, x] = rename(exchanged, x, scratch[2], count)
    return 0


# paths to components


@kernel("int64(Graph, uint8[::1], int64[::1], int32[::1], int32[::1], int64[::1])")
def nearest(graph, marks, levels, predecessors, queue, nearest_nodes):
    """Finds the nearest nodes marked STOPS or RECURRENT, by paths from BEGINS within STAYS.

    Writes them to `nearest_nodes`, nearest first, until that is full, and returns their number.

    levels: states are numbered breadth-first, and those up to depth d are below levels[d].
    predecessors: gets the predecessor + 1 of each node, or -1 at the start of a path.
    """
    ends, targets, edge_perms, moves = graph
    head = 0
    tail = 0
    first = np.int64(0)
    level = 0
    count = 0
    cases = moves.shape[1]
    # A breadth-first search that takes in the starts of each depth when it gets to that depth. So
    # the distance of a node includes the way from an initial state to the start of its path.
    while level < len(levels) or head < tail:
        if level < len(levels):
            for node in range(first * cases, levels[level] * cases):
                if (
                    marks[node] & fields.BEGINS
                    and marks[node] & fields.STAYS
                    and not predecessors[node]
                ):
                    predecessors[node] = -1
                    queue[tail] = node
                    tail += 1
            first = levels[level]
        end = tail
        while head < end:
            node = np.int64(queue[head])
            head += 1
            if marks[node] & (fields.STOPS | fields.RECURRENT):
                nearest_nodes[count] = node
                count += 1
                if count == len(nearest_nodes):
                    return count
            for edge in range(ends[node // cases], ends[node // cases + 1]):
                target = node_after(targets, edge_perms, moves, edge, node % cases)
                if target >= 0 and marks[target] & fields.STAYS and not predecessors[target]:
                    predecessors[target] = node + 1
                    queue[tail] = target
                    tail += 1
        level += 1
    return count
