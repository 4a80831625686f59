"""Kernels that pass over the states of a graph in their order, with a byte for each.

States are numbered breadth first, so most edges lead to a later state that is not far away. Such a
pass therefore takes a fraction of the time and memory of a search that follows the edges.

The edges of state n are targets[ends[n]:ends[n + 1]]. A negative target is outside the graph.
"""

from ..kernel_code import kernel


@kernel("int64(int64[::1], int32[::1], uint8[::1], int64)")
def drop_finite(ends, targets, is_left, step):
    """Drops the states that have no edge to one that is left, and returns how many.

    No cycle passes through such a state. `step` is 1 to begin with the first, and -1 for the last.
    """
    dropped = 0
    for visited in range(len(is_left)):
        state = visited if step > 0 else len(is_left) - 1 - visited
        if is_left[state]:
            has_edge = False
            for edge in range(ends[state], ends[state + 1]):
                if targets[edge] >= 0 and is_left[targets[edge]]:
                    has_edge = True
                    break
            is_left[state] = has_edge
            dropped += not has_edge
    return dropped


@kernel(
    "int64(int64[::1], int32[::1], int32[::1], int64, uint8[:, ::1], uint8[::1], uint8[::1], "
    "int32[::1])"
)
def spread_nodes(ends, targets, letters, by_edge, following, nodes, is_waiting, stack):
    """Gives each state the mask of the nodes of a tableau with which some path reaches it.

    letters: the letter of each state or, if `by_edge`, of each edge.
    following: for a letter and a mask of nodes, the mask of their successors.
    nodes: the masks, which are those of the initial states at first.
    is_waiting: zeros. It marks the states on `stack`, which have got a node after their visit.
    """
    waiting = 0
    for last in range(len(nodes)):
        state = last
        while state >= 0:
            mask = nodes[state]
            after = 0 if by_edge else following[letters[state], mask]
            for edge in range(ends[state], ends[state + 1] if after or (by_edge and mask) else 0):
                target = targets[edge]
                if target < 0:
                    continue
                if by_edge:
                    after = following[letters[edge], mask]
                added = after & ~nodes[target]
                nodes[target] |= added
                if (added != 0) & (target <= last) and not is_waiting[target]:
                    is_waiting[target] = 1
                    stack[waiting] = target
                    waiting += 1
            state = -1
            if waiting:
                waiting -= 1
                state = stack[waiting]
                is_waiting[state] = 0
    return 0
