"""The kernel that lists the edges within strongly connected components, for liveness/endings.py."""

from ..kernel_code import kernel


@kernel("int64(int64[::1], int32[::1], int32[::1], int32[::1], int64[::1])")
def list_inner_edges(ends, targets, component, states, edges):
    """Writes the edges that stay in the components of these states, and returns their number.

    edges: needs room for all edges of the states.
    """
    count = 0
    for state in states:
        own = component[state]
        for edge in range(ends[state], ends[state + 1]):
            target = targets[edge]
            if target >= 0:
                edges[count] = edge  # without a branch, which could not be predicted
                count += component[target] == own
    return count
