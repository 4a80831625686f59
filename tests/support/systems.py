"""Systems with known state spaces, as kernels: `python tests/generate_kernels.py` compiles them,
and machine.py loads them.

Tests set their sizes and other parameters in a shared array (system_fields.py).
"""

import numpy as np
from llvmlite import ir
from numba import types
from numba.extending import intrinsic
from system_fields import (
    ABORTED,
    BOUND,
    COMMITTED,
    COPIES,
    FAULT_SUM,
    FIRST,
    FIRST_CUT,
    FIRST_FAULT,
    MANAGERS,
    MAY_END,
    NODES,
    PERMUTED,
    PREPARED,
    REFINED,
    ROW_BITS,
    SIDE,
    SORT_STARTS,
    STEP_SUM,
    WORDS,
    WORKING,
)

from spectrace.core.engines.native.kernels.instructions import get, load, put, store
from spectrace.core.engines.native.kernels.kernel_code import kernel

PRIME = np.uint64(0x9E3779B97F4A7C15)
SUCCESSORS = "int64(int64, int64, int64, int64, int64)"  # source, out, cap, stats, event
CHECK = "int64(int64, int64, int64)"
TOUCHED = "int64(int64, int64)"
VOID3 = "int64(int64, int64, int64)"
VOID2 = "int64(int64, int64)"


@intrinsic
def memory(_context):
    """The address of the memory that these functions share."""

    def emit(_c, builder, _s, _args):
        kind = ir.ArrayType(ir.IntType(64), WORDS)
        words = builder.module.globals.get("memory") or ir.GlobalVariable(
            builder.module, kind, "memory"
        )
        words.linkage = "common"
        words.initializer = ir.Constant(kind, None)
        return builder.ptrtoint(words, ir.IntType(64))

    return types.int64(), emit


# two-phase commit in one word: resource managers (2 bits), manager (2), prepared set, votes,
# Commit, Abort


@kernel(SUCCESSORS)
def two_phase_expand(source, out, cap, stats, event):
    n = load(memory(), MANAGERS)
    manager = 2 * n
    joined = 2 * n + 2
    votes = 3 * n + 2
    commit = 4 * n + 2
    abort = 4 * n + 3
    everyone = (1 << n) - 1
    state = load(source, 0)
    k = 0
    joins = commits = aborts = prepares = refuses = obeys_commit = obeys_abort = 0
    if state >> manager & 3 == 0:
        for r in range(n):
            if state >> (votes + r) & 1:
                store(out, min(k, cap), state | 1 << (joined + r))
                k += 1
                joins += 1
        if state >> joined & everyone == everyone:
            store(out, min(k, cap), state | 1 << manager | 1 << commit)
            k += 1
            commits += 1
        store(out, min(k, cap), state | 2 << manager | 1 << abort)
        k += 1
        aborts += 1
    for r in range(n):
        rest = state & ~(3 << 2 * r)
        if state >> 2 * r & 3 == WORKING:
            store(out, min(k, cap), rest | PREPARED << 2 * r | 1 << (votes + r))
            store(out, min(k + 1, cap), rest | ABORTED << 2 * r)
            k += 2
            prepares += 1
            refuses += 1
        if state >> commit & 1:
            store(out, min(k, cap), rest | COMMITTED << 2 * r)
            k += 1
            obeys_commit += 1
        if state >> abort & 1:
            store(out, min(k, cap), rest | ABORTED << 2 * r)
            k += 1
            obeys_abort += 1
    if k <= cap:
        store(stats, 0, load(stats, 0) + joins)
        store(stats, 1, load(stats, 1) + commits)
        store(stats, 2, load(stats, 2) + aborts)
        store(stats, 3, load(stats, 3) + prepares)
        store(stats, 4, load(stats, 4) + refuses)
        store(stats, 5, load(stats, 5) + obeys_commit)
        store(stats, 6, load(stats, 6) + obeys_abort)
    return k


@kernel(SUCCESSORS)
def two_phase_initial(source, out, cap, stats, event):
    put(out, 0, np.uint64(0))
    put(out, min(1, cap), np.uint64(0))  # a duplicate, which must count once
    return 2


@kernel(CHECK)
def two_phase_check(row, old, want):
    n = load(memory(), MANAGERS)
    committed = 0
    aborted = 0
    for r in range(n):
        committed += load(row, 0) >> 2 * r & 3 == COMMITTED
        aborted += load(row, 0) >> 2 * r & 3 == ABORTED
    hits = int(committed > 0 and aborted > 0) | int(committed == n) << 1 | int(aborted > 0) << 2
    return hits & want


@kernel(VOID2)
def two_phase_key(row, keys):
    n = load(memory(), MANAGERS)
    state = load(row, 0)
    joined = 2 * n + 2
    votes = 3 * n + 2
    for r in range(n):
        store(
            keys,
            r,
            state >> 2 * r & 3 | (state >> (joined + r) & 1) << 2 | (state >> (votes + r) & 1) << 3,
        )
    return 0


@kernel(VOID3)
def two_phase_refine(row, colours, signs):
    n = load(memory(), MANAGERS)
    state = load(row, 0)
    joined = 2 * n + 2
    votes = 3 * n + 2
    for r in range(n):
        role = (
            state >> 2 * r & 3 | (state >> (joined + r) & 1) << 2 | (state >> (votes + r) & 1) << 3
        )
        put(signs, r, np.uint64(role + 1) * PRIME)
    return 0


@kernel(VOID3)
def two_phase_permute(row, perm, out):
    n = load(memory(), MANAGERS)
    state = load(row, 0)
    manager = 2 * n
    joined = 2 * n + 2
    votes = 3 * n + 2
    commit = 4 * n + 2
    abort = 4 * n + 3
    image = state & (3 << manager | 1 << commit | 1 << abort)
    for r in range(n):
        to = load(perm, r)
        image |= (state >> 2 * r & 3) << 2 * to
        image |= (state >> (joined + r) & 1) << (joined + to) | (state >> (votes + r) & 1) << (
            votes + to
        )
    store(out, 0, image)
    return 0


# the lattice: three words, each counts up to a side; terminal in the corner


@kernel(SUCCESSORS)
def lattice_expand(source, out, cap, stats, event):
    settings = memory()
    k = 0
    cut = 0
    steps = 0
    moved = 0
    total = load(source, 0) + load(source, 1) + load(source, 2)
    for axis in range(3):
        if load(source, axis) == load(settings, SIDE):
            continue
        if load(source, axis) == load(settings, BOUND):
            cut += 1
            continue
        if total == load(settings, STEP_SUM):
            steps |= 1 << axis
        moved |= 1 << axis
        for _ in range(load(settings, COPIES)):
            for other in range(3):
                store(out, min(k, cap) * 3 + other, load(source, other) + int(other == axis))
            k += 1
    if k > cap:
        return k
    for axis in range(3):
        store(stats, axis, load(stats, axis) + load(settings, COPIES) * (moved >> axis & 1))
    store(event, 0, load(event, 0) + cut)
    store(event, 2, load(event, 2) | steps)
    if k == 0 and total == load(settings, MAY_END):
        store(event, 3, 1)
    if total == load(settings, FAULT_SUM):
        store(event, 1, 1 + load(source, 0))
        return 0
    return k


@kernel(SUCCESSORS)
def lattice_initial(source, out, cap, stats, event):
    settings = memory()
    for k in range(load(settings, FIRST)):
        for axis in range(3):
            store(out, min(k, cap) * 3 + axis, k if axis == 0 else 0)
    store(event, 0, load(settings, FIRST_CUT))
    store(event, 1, load(settings, FIRST_FAULT))
    return load(settings, FIRST)


@kernel(CHECK)
def lattice_check(row, old, want):
    """Bit 0: in the plane a+b+c = 4. Bit 1: c = 2. Bit 2: never. Bit 3: in the origin. Bit 61: a =
    1.
    """
    a = load(row, 0)
    c = load(row, 2)
    hits = (
        int(a + load(row, 1) + c == 4)
        | int(c == 2) << 1
        | int(a + load(row, 1) + c == 0) << 3
        | int(a == 1) << 61
    )
    return hits & want


@kernel(TOUCHED)
def lattice_touched(row, old):
    """The predicates that read a coordinate in which two rows differ."""
    hits = 0
    if get(row, 0) != get(old, 0):
        hits |= 1 | 8 | 1 << 61
    if get(row, 1) != get(old, 1):
        hits |= 1 | 8
    if get(row, 2) != get(old, 2):
        hits |= 1 | 2 | 8
    return hits


# directed graphs, one word of edges per node, whose nodes are one sort or two


@kernel(VOID3)
def graph_refine(row, colours, signs):
    cells = memory()
    store(cells, REFINED, load(cells, REFINED) + 1)
    n = load(cells, NODES)
    for a in range(n):
        for b in range(n):
            bit = a * load(cells, ROW_BITS) + b
            if get(row, bit >> 6) >> np.uint64(bit & 63) & np.uint64(1):
                seen = (get(colours, b) ^ PRIME) * PRIME
                put(signs, a, get(signs, a) + (seen ^ seen >> np.uint64(29)) * PRIME)
                seen = (get(colours, a) + PRIME) * PRIME
                put(signs, b, get(signs, b) + (seen ^ seen >> np.uint64(31)) * PRIME)
                if a == b:
                    put(signs, a, get(signs, a) + PRIME)
    return 0


@kernel(VOID3)
def graph_permute(row, perm, out):
    cells = memory()
    store(cells, PERMUTED, load(cells, PERMUTED) + 1)
    n = load(cells, NODES)
    row_bits = load(cells, ROW_BITS)
    for i in range((n * row_bits + 63) >> 6):
        store(out, i, 0)
    for a in range(n):
        for b in range(n):
            bit = a * row_bits + b
            if get(row, bit >> 6) >> np.uint64(bit & 63) & np.uint64(1):
                to = load(cells, SORT_STARTS + a) + load(perm, a)
                to = to * row_bits + load(cells, SORT_STARTS + b) + load(perm, b)
                put(out, to >> 6, get(out, to >> 6) | np.uint64(1) << np.uint64(to & 63))
    return 0


@kernel(SUCCESSORS)
def toggle_edge(source, out, cap, stats, event):
    """Graphs packed in a word: each step adds or removes one edge."""
    bits = load(memory(), NODES) ** 2
    for bit in range(bits):
        store(out, min(bit, cap), load(source, 0) ^ 1 << bit)
    if bits <= cap:
        store(stats, 0, load(stats, 0) + bits)
    return bits


@kernel(SUCCESSORS)
def no_edges(source, out, cap, stats, event):
    store(out, 0, 0)
    return 1


# eight elements of two sorts, one byte of the word each


@kernel(VOID2)
def byte_keys(row, keys):
    for e in range(8):
        put(keys, e, get(row, 0) >> np.uint64(8 * e) & np.uint64(255))
    return 0


@kernel(VOID3)
def permute_bytes(row, perm, out):
    image = np.uint64(0)
    for e in range(8):
        to = (0 if e < 5 else 5) + load(perm, e)
        image |= (get(row, 0) >> np.uint64(8 * e) & np.uint64(255)) << np.uint64(8 * to)
    put(out, 0, image)
    return 0
