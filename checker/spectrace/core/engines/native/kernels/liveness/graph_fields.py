"""The constants and named arguments that the liveness kernels share with their Python callers.

graph.py builds the edges between the stored states, and cycles.py looks for fair cycles in them. A
constant from `next(_index)` is an index into an array of 64-bit words. The terms:

    label       an action with the values of its parameters, to which fairness applies
    labelled    said of the spec's actions when compiled to write a label after each successor
    node        a state together with a *case*: values for the outer `forall` of a property
    component   a strongly connected component of nodes
    class       labels that fairness treats alike, since with symmetry the cycles of a component
                rename them to each other
"""

from itertools import count
from typing import Annotated, Any, NamedTuple

import numpy as np

# The marks of a node. The property gives the first three, and the check adds the others.
STAYS = np.uint8(1)  # a counterexample stays within these nodes
BEGINS = np.uint8(2)  # it begins in one of these
VISITS = np.uint8(4)  # it visits one of these infinitely often
STOPS = np.uint8(8)  # no fair step is enabled
RECURRENT = np.uint8(16)  # a fair behaviour can visit the node infinitely often

# The fairness of a step; 0 means none.
WEAK = 1
STRONG = 2

# The fields of `program`, which describes the labelled program.
_index = count()
EXPAND = next(_index)  # the address of its function that computes successors
ROW = next(_index)  # that function's arguments: the source state,
OUT = next(_index)  # the buffer for successors,
CAP = next(_index)  # how many fit,
STATS = next(_index)  # the statistics,
EVENT = next(_index)  # and the events
WIDTH = next(_index)  # the words of a successor, including its fairness and its label
FAIR = next(_index)  # the word of a successor that has its fairness
LABEL = next(_index)  # the word where its label begins
HASHES = next(_index)  # for each successor of a batch: its hash,
ROWS = next(_index)  # its address,
FORMS = next(_index)  # and its canonical form
RECENT = next(_index)  # a cache of successors that were canonised
RECENT_MASK = next(_index)  # its greatest index
SYMMETRIC = next(_index)  # are successors made canonical?
FORGET = next(_index)  # with `--reduce`, the address of the kernel `forget`,
TABLES = next(_index)  # of its tables,
MERGED = next(_index)  # and of room for two of its results
Q_FIELDS = next(_index)  # the number of fields

# The fields of `progress`, from which a kernel resumes.
_index = count()
AT = next(_index)  # the current state or component
LABELS = next(_index)  # the number of labels found
PERMUTATIONS = next(_index)  # the number of permutations found
NEED = next(_index)  # the number of successors, if they did not fit
REMAINING = next(_index)  # the nodes that are listed for another round
EXAMINED = next(_index)  # the components examined
MARKED = next(_index)  # the components marked RECURRENT
CLASSES = next(_index)  # the classes that are enabled somewhere in the last component
MISSED = next(_index)  # those that are enabled everywhere in it and never taken
AT_FIELDS = next(_index)  # the number of fields

# The columns of `facts`, which has a row for each label.
_index = count()
COMPONENT = next(_index)  # the component that the row is about
CLASS = next(_index)  # the label's parent in the union-find forest of classes
SEEN = next(_index)  # the last node in which the label was enabled
SIZE = next(_index)  # for the root of a class: its number of labels,
FAIRNESS = next(_index)  # its fairness,
ENABLED = next(_index)  # how often it is enabled,
TAKEN = next(_index)  # and whether it is taken
FOUND = next(_index)  # a list of the classes that are enabled somewhere
LISTED = next(_index)  # a list of those that are enabled in all nodes so far, and not taken
COLUMNS = next(_index)  # the number of columns

# why a kernel returned
DONE, HALTED, BUFFER_FULL, LABELS_FULL, PERMUTATIONS_FULL, EDGES_FULL = range(0, -6, -1)

BATCH = 512  # successors that are looked up together, to overlap cache misses
MERGED_ROWS = 1 << 10  # entries of the cache of permutations whose classes were merged

# The fields of the named arguments of the kernels. The annotations give Numba's types.
Bytes = Annotated[Any, "uint8[::1]"]
ByteTable = Annotated[Any, "uint8[:, ::1]"]
Ints = Annotated[Any, "int32[::1]"]
IntTable = Annotated[Any, "int32[:, ::1]"]
Longs = Annotated[Any, "int64[::1]"]
LongTable = Annotated[Any, "int64[:, ::1]"]
Long = Annotated[int, "int64"]


class Graph(NamedTuple):
    """The edges of each state are those from ends[state] to ends[state + 1].

    With symmetry, edge_perms[edge] is the number of the permutation that made its target canonical,
    and moves[perm, case] is the case after such an edge.
    """

    ends: Longs
    targets: Ints
    edge_perms: Ints
    moves: IntTable


class Table(NamedTuple):
    """Numbers distinct rows of words. A slot is 0, or the number of a row + 1."""

    rows: LongTable
    slots: Longs


class Components(NamedTuple):
    """Component i has the nodes members[bounds[i]:bounds[i + 1]]."""

    zone: Ints
    """For each node, the part of the graph that it is in. Components lie within one zone."""
    low: Ints
    """For each node, a number that identifies its component."""
    members: Ints
    bounds: Longs


class Stack(NamedTuple):
    """The arrays of the depth-first search for components."""

    pending: Ints
    """The visited nodes that are in no component yet."""
    path: Ints
    """The nodes from the start of the search to the current one."""
    indices: Ints
    """For each of these, its number in the order of the visits."""
    next_edges: Longs


class Steps(NamedTuple):
    """What computes the steps of a stored state again, with their labels (see graph.py)."""

    search: Longs
    """The fields of the stored states (../fields.py)."""
    program: Longs
    labels: LongTable
    """With `slots`, the `Table` that numbers the labels."""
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
    """For each node, the renaming of its identities to those of its component's first node."""
    merged: LongTable
    """A cache of the permutations by which classes were merged already."""
    queue: Ints
    scratch: IntTable
