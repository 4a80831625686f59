"""Chooses which variables of a TLA+ model to store in parts, from the first states of a search.

Values are interned in a heap, and results are cached by their ids. A variable with about as many
values as there are states fills that heap and defeats every cache. It is better stored in *parts*,
each for a range of its *keys*: the elements of a set, or the domain of a function (partition.py).
If `log[n1]` and `log[n2]` have 100 values each, `log` may have 10,000, but a *cut* between n1 and
n2 leaves two parts with 100.

The cuts are chosen greedily on a sample: the part with the most values is cut where its halves
together have the fewest. To count these quickly, each value gets a running sum of the hashes of its
entries, so that the hash of any range of keys is one subtraction.

The search has to start again after a split. So the thresholds below weigh the gain against the work
that remains.
"""

from __future__ import annotations

from random import Random

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import PARTS, Context, Heap, class_of
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.partition import Partition

# A variable with more states for each of its values is better left whole.
STATES_PER_COLLECTION = 3
STATES_PER_FUNCTION = 8  # whose domain is constant, so that its parts cost little
MIN_HEAP_BYTES = 40  # for each state; with less, only such functions are split
SOME_REMAINING = 1.5  # and only with this much work to do, as a multiple of the work that is done
MUCH_REMAINING = 8  # with this much, a smaller gain is worth it too
MAX_PARTS = 6
MAX_SAMPLED = 1500  # values of a variable
MAX_ITEMS = 200  # of a value, on average
MAX_KEYS = 3000  # of all these values
MAX_CUTS = 16  # that are tried in each part
MIN_GAIN = 1.25  # the values of the whole, for each of its most varied part
ENOUGH_VALUES = 60  # a part with no more in the sample is not cut again

Hashes = NDArray[np.uint64]
"""For each value and each n, a hash of its entries for the first n keys."""


def choose_partitions(machine: Machine, rows: Rows, remaining: float) -> list[Partition]:
    """The partitions that are worth a restart, judged by rows that have no split variable.

    remaining: the work that is left, as a multiple of the work that is done.
    """
    is_long = remaining >= MUCH_REMAINING
    ids = np.ascontiguousarray(rows[:, machine.key_words :]).view(np.uint32)
    is_filling = machine.heap.words[h.TOP] >= MIN_HEAP_BYTES * len(rows)
    # The ids of the distinct values of each variable.
    columns = [sorted(set(ids[:, place].tolist())) for place in machine.layout.places]
    most = max(columns, key=len)
    # Splitting is urgent if the heap fills quickly, and one variable has a new value in many
    # states. Otherwise only functions with a constant domain are considered.
    is_urgent = is_filling and len(most) * STATES_PER_COLLECTION >= len(rows)
    is_urgent &= is_long or not machine.model.action_properties  # these would take most of the time
    partitions = {}
    with machine.borrow() as context:
        for index, values in enumerate(columns if is_urgent or remaining >= SOME_REMAINING else []):
            sample = values[:: 1 + len(values) // MAX_SAMPLED]
            if any(value & h.SCALAR_BITS for value in sample):  # not all are sets or functions
                continue
            is_constant = len({_keys_of(machine.heap, value) for value in sample}) == 1
            share = STATES_PER_FUNCTION if is_constant else STATES_PER_COLLECTION
            if len(values) * share >= len(rows) and (is_constant or is_urgent):
                partitions[index] = _choose_partition(machine, context, index, sample)
    # Little is gained while a variable with many values stays whole.
    is_gain = partitions.get(columns.index(most)) and (is_long or all(partitions.values()))
    return list(filter(None, partitions.values())) if is_gain else []


def _choose_partition(
    machine: Machine, context: Context, index: int, values: list[int]
) -> Partition | None:
    """Returns the best split of variable `index`, given the ids of sampled values; or None."""
    heap = machine.heap
    domains = [_keys_of(heap, value) for value in values]
    is_growing_sequence = len(set(domains)) > 1 and all(map(heap.is_sequence, values))
    if is_growing_sequence or sum(map(len, map(heap.items, values))) > MAX_ITEMS * len(values):
        return None
    distinct = {key for domain in set(domains) for key in heap.items(domain)}
    if len(distinct) > MAX_KEYS:
        return None
    # Making a set of the keys sorts them in TLC's order.
    keys = list(heap.items(context.intern("make_set", list(distinct), True)))
    # Under symmetry, no permutation may move a key to another part. So a cut is made only at a
    # number or string, or between records or tuples that differ in a *prefix*, their first entries,
    # which no permutation changes.
    is_symmetric = bool(machine.canonicalizer.permutations)
    by_prefix = is_symmetric and all(_has_fields(heap, key) for key in keys)

    def may_cut(position: int) -> bool:
        if not by_prefix:
            return not is_symmetric or class_of(keys[position]) in (h.NUMBER, h.STRING)
        pivot = context.intern("make_set", [keys[position]])
        return PARTS.find_part(context.address, pivot, True, keys[position - 1]) == 0

    cuts = list(filter(may_cut, range(1, len(keys))))
    chosen = _choose_cuts(_hash_prefixes(heap, values, domains, keys), cuts)
    if not chosen:
        return None
    pivots = context.intern("make_set", [keys[position] for position in chosen], True)
    # A *pivot* is the first key after a cut. Every key must be comparable with all of them.
    if any(PARTS.find_part(context.address, pivots, by_prefix, key) < 0 for key in keys):
        return None
    return Partition(index, heap.decode(pivots), by_prefix)


def _keys_of(heap: Heap, value: int) -> int:
    return heap.domain_of(value) if value & h.FUNCTION else value


def _has_fields(heap: Heap, value: int) -> bool:
    """Is a value a record or a tuple?"""
    if class_of(value) != h.FUNCTION:
        return False
    keys = heap.items(heap.domain_of(value))
    return heap.is_sequence(value) or all(class_of(key) == h.STRING for key in keys)


def _hash_prefixes(heap: Heap, values: list[int], domains: list[int], keys: list[int]) -> Hashes:
    columns = {key: column for column, key in enumerate(keys, 1)}
    entries = np.zeros((len(values), len(keys) + 1), np.uint64)
    for row, value, domain in zip(entries, values, domains, strict=True):
        row[[columns[key] for key in heap.items(domain)]] = heap.items(value)
    generator = Random(0)
    factors = np.array([generator.getrandbits(64) for _ in range(len(keys) + 1)], np.uint64)
    return np.cumsum(entries * factors, axis=1, dtype=np.uint64)


def _choose_cuts(hashes: Hashes, cuts: list[int]) -> list[int]:
    """Returns the best of `cuts`, or none if they gain too little.

    The part with the most values is cut in two, again and again.
    """

    def count_values(start: int, end: int) -> int:
        return 1 + int(np.count_nonzero(np.diff(np.sort(hashes[:, end] - hashes[:, start]))))

    def weigh(start: int, cut: int, end: int) -> int:
        return count_values(start, cut) + count_values(cut, end)

    # For each range of keys, the number of its distinct values in the sample.
    parts = {(0, hashes.shape[1] - 1): len(hashes)}
    while len(parts) < MAX_PARTS:
        inside = {(start, end): [cut for cut in cuts if start < cut < end] for start, end in parts}
        divisible = [part for part in parts if inside[part] and parts[part] > ENOUGH_VALUES]
        if not divisible:
            break
        start, end = part = max(divisible, key=parts.__getitem__)
        tried = inside[part][:: 1 + len(inside[part]) // MAX_CUTS]
        _, cut = min((weigh(start, cut, end), cut) for cut in tried)
        del parts[part]
        parts |= {half: count_values(*half) for half in ((start, cut), (cut, end))}
    is_gain = MIN_GAIN * max(parts.values()) <= len(hashes)
    return sorted(start for start, _ in parts if start and is_gain)
