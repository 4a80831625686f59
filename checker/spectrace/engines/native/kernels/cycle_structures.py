"""The arguments of the kernels in cycles.py. The annotations give Numba's types."""

from typing import Annotated, Any, NamedTuple

Bytes = Annotated[Any, "uint8[::1]"]
ByteTable = Annotated[Any, "uint8[:, ::1]"]
Ints = Annotated[Any, "int32[::1]"]
IntTable = Annotated[Any, "int32[:, ::1]"]
Longs = Annotated[Any, "int64[::1]"]
LongTable = Annotated[Any, "int64[:, ::1]"]
Long = Annotated[int, "int64"]


class Graph(NamedTuple):
    """The edges of each state are those from ends[state] to ends[state + 1]."""

    ends: Longs
    targets: Ints
    edge_perms: Ints
    moves: IntTable


class Components(NamedTuple):
    """Component i has the nodes members[bounds[i]:bounds[i + 1]]."""

    zone: Ints
    """For each node, the part of the graph that it is in. Components lie within one zone."""
    low: Ints
    """For each node, a number that identifies its component."""
    members: Ints
    bounds: Longs


class Stack(NamedTuple):
    """Of a depth-first search for components."""

    pending: Ints
    """The visited nodes that are in no component yet."""
    path: Ints
    indices: Ints
    next_edges: Longs


class Steps(NamedTuple):
    """What computes the steps of a stored state again, with their labels (see graph.py)."""

    parts: LongTable
    firsts: Longs
    q: Longs
    labels: LongTable
    slots: Longs
    strong: Long
    """Is some action strongly fair?"""


class Classes(NamedTuple):
    """The labels that fairness treats alike in one component, and space for finding them."""

    facts: LongTable
    permutations: IntTable
    exchanged: IntTable
    """The image of each label under each adjacent transposition."""
    orbit_count: Long
    """The number of orbits of labels, a lower bound on the number of classes."""
    frames: ByteTable
    merged: LongTable
    queue: Ints
    scratch: IntTable
