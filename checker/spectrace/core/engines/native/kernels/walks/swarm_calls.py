"""What the kernels of swarm walks have in common: random numbers, and calls of the spec.

Swarm walks (swarm_walks.py) are random walks that seek new coverage, and swarm_shorten.py minimises
their counterexamples. Both work for either spec language, since they reach the spec only through
four kernels (swarm_bits.py, swarm_ids.py), whose addresses are in the thread's array `walker`
(swarm_fields.py). Such a kernel takes an array as its address and its length.

A state is a *row* of words. A *fact* is a hash of one detail of a state. Its *place* names the
*feature*, a variable or a field of one, and the *group*, or process, that it is about.
"""

import numpy as np

from ..instructions import call_at, load, store
from ..table import HALF, SEED, inlined, mix_bits
from . import swarm_fields as fields


@inlined
def mix(word):
    """`mix_bits` for signed words, without its fixed point at 0."""
    return np.int64(mix_bits(np.uint64(word) + SEED))


@inlined
def draw(walker, generator):
    """The next 64 bits of the random generator in this field."""
    walker[generator] += np.int64(SEED)
    return mix(walker[generator])


@inlined
def draw_below(walker, generator, n):
    """A number from 0 to n - 1, for n below 2**32."""
    return np.int64(((np.uint64(draw(walker, generator)) >> HALF) * np.uint64(n)) >> HALF)


@inlined
def expand(walker, row):
    """Writes the successors of a row to OUT, and returns a status."""
    status = call_at(walker[fields.EXPAND], np.int64(walker.ctypes.data), len(walker), row)
    return fields.HALTED if load(walker[fields.HALT], 0) else status


@inlined
def judge(walker, row, before):
    """Evaluates the properties in a row, and returns a status.

    `before` is 0, or a predecessor that has been judged.
    """
    status = call_at(walker[fields.JUDGE], np.int64(walker.ctypes.data), len(walker), row, before)
    return fields.HALTED if load(walker[fields.HALT], 0) else status


@inlined
def describe(walker, row, features):
    """Writes the facts of a row about a mask of features to FACTS, and returns their number."""
    return call_at(
        walker[fields.DESCRIBE], np.int64(walker.ctypes.data), len(walker), row, features
    )


@inlined
def compare(walker, row, other):
    """Returns the mask of the groups in which two rows differ. CHANGED gets the features."""
    return call_at(walker[fields.COMPARE], np.int64(walker.ctypes.data), len(walker), row, other)


@inlined
def add_fact(walker, n, place, hashed):
    """Appends a fact to the n that there are, and returns their new number."""
    if n == fields.MAX_FACTS:
        return n
    store(walker[fields.FACTS], 2 * n, place)
    store(walker[fields.FACTS], 2 * n + 1, hashed)
    return n + 1


@inlined
def find_successor(walker, position):
    """The row at this position among the successors, which are sorted by action."""
    return walker[fields.OUT] + 8 * walker[fields.WORDS] * load(walker[fields.ORDER], position)
