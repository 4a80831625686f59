"""The kernel that explores the product of a state graph and a tableau, breadth first.

A tableau is an automaton for the behaviours that violate a temporal formula
(base/temporal/tableau.py). It reads one *letter* in each step: the set of atomic conditions that
are true there. ../../liveness/product.py uses the pairs that are reached, and their predecessors,
to find where the cycle of a counterexample may begin, and a shortest path there.

A *node* of the graph is a state with a *case*, which gives values to the outer `forall` of the
property (cycles.py). With `count` of them, the pair of a node and a node of the tableau has the
number tableau_node * count + node. The product's edges are not stored.
"""

import numpy as np

from ..kernel_code import kernel
from .cycles import node_after
from .graph_fields import Graph  # noqa: F401  # for the signature


@kernel("int64(Graph, int32[::1], int64, int64[:, ::1], int32[::1], int32[::1], int32[::1], int64)")
def explore_product(graph, letters, by_edge, rows, successors, before, queue, tail):
    """Searches breadth first from the pairs in queue[:tail]; returns the number of pairs reached.

    letters: the letter of each node or, if `by_edge`, of each edge.
    rows: the successors of a tableau node t for a letter are
        successors[rows[t, letter]:rows[t, letter + 1]].
    before: gets the predecessor + 1 of each pair. It must be -1 for the first ones, and else 0.
    """
    ends, targets, edge_perms, moves = graph
    cases = moves.shape[1]
    count = (len(ends) - 1) * cases
    head = 0
    while head < tail:
        pair = np.int64(queue[head])
        head += 1
        tableau_node = pair // count
        node = pair - tableau_node * count
        state = node // cases
        case = node - state * cases
        first, last = ends[state], ends[state + 1]
        if not by_edge and cases == 1:
            # All edges have the same letter. It mostly allows at most two nodes, which this loop
            # keeps in registers. It finds the pairs in the same order as the general one.
            low, high = rows[tableau_node, letters[node]], rows[tableau_node, letters[node] + 1]
            if high == low:
                continue
            if high - low <= 2:
                one, other = successors[low] * count, successors[high - 1] * count
                for edge in range(first, last):
                    target = np.int64(targets[edge])
                    if target >= 0 and not (before[one + target] and before[other + target]):
                        for following in (one + target, other + target):
                            if not before[following]:
                                before[following] = pair + 1
                                queue[tail] = following
                                tail += 1
                continue
        for edge in range(first, last):
            target = node_after(targets, edge_perms, moves, edge, case)
            if target < 0:
                continue
            letter = letters[edge] if by_edge else letters[node]
            for i in range(rows[tableau_node, letter], rows[tableau_node, letter + 1]):
                following = successors[i] * count + target
                if not before[following]:
                    before[following] = pair + 1
                    queue[tail] = following
                    tail += 1
    return tail
