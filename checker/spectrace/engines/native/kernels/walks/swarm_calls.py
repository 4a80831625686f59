"""What the kernels of swarm walks have in common: random numbers, and calls of the spec."""

import numpy as np
from numba import njit

from ..instructions import call_at, load, store
from ..table import HALF, INLINED, SEED, mix_bits
from . import swarm_fields as f


@njit(**INLINED)
def mix(word):
    """`mix_bits` for signed words, without its fixed point at 0."""
    return np.int64(mix_bits(np.uint64(word) + SEED))


@njit(**INLINED)
def draw(q, generator):
    """The next 64 bits of the random generator in this field."""
    q[generator] += np.int64(SEED)
    return mix(q[generator])


@njit(**INLINED)
def draw_below(q, generator, n):
    """A number from 0 to n - 1, for n below 2**32."""
    return np.int64(((np.uint64(draw(q, generator)) >> HALF) * np.uint64(n)) >> HALF)


@njit(**INLINED)
def expand(q, row):
    status = call_at(q[f.EXPAND], np.int64(q.ctypes.data), len(q), row)
    return f.HALTED if load(q[f.HALT], 0) else status


@njit(**INLINED)
def judge(q, row, before):
    """`before` is 0, or a predecessor that has been judged."""
    status = call_at(q[f.JUDGE], np.int64(q.ctypes.data), len(q), row, before)
    return f.HALTED if load(q[f.HALT], 0) else status


@njit(**INLINED)
def describe(q, row, features):
    return call_at(q[f.DESCRIBE], np.int64(q.ctypes.data), len(q), row, features)


@njit(**INLINED)
def compare(q, row, other):
    return call_at(q[f.COMPARE], np.int64(q.ctypes.data), len(q), row, other)


@njit(**INLINED)
def add_fact(q, n, place, hashed):
    """Appends a fact to the n that there are, and returns their new number."""
    if n == f.MAX_FACTS:
        return n
    store(q[f.FACTS], 2 * n, place)
    store(q[f.FACTS], 2 * n + 1, hashed)
    return n + 1


@njit(**INLINED)
def find_successor(q, position):
    """The row at this position among the successors, which are sorted by action."""
    return q[f.OUT] + 8 * q[f.WORDS] * load(q[f.ORDER], position)
