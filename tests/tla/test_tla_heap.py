"""The heap of TLA+ values, used by more threads than there are cores."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
from tla_text import evaluator_for, module_text

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.heap import OPERATORS, Context, Heap, encode_number

pytestmark = pytest.mark.verdict
THREADS = 12
SIZE = 14  # of the sets whose subsets are interned


def make_heap(memory: int) -> Heap:
    module = module_text("VARIABLE x\nInit == x = 0\nNext == x' = x")
    heap = Heap(evaluator_for(module, "INIT Init NEXT Next").order, memory)
    heap.words[h.IS_SHARED] = 1
    return heap


def intern_subsets(heap: Heap, low: int) -> int:
    """The id of the subsets of some pairs. Other threads may have made these pairs."""
    context = Context(heap, 1, 1, 0)
    numbers = map(encode_number, range(low, low + SIZE))
    pairs = [context.intern("make_sequence", [number, number]) for number in numbers]
    return OPERATORS.powerset(context.address, context.intern("make_set", pairs))


@pytest.mark.slow
def test_threads_agree_on_ids_while_the_heap_is_saved() -> None:
    heap = make_heap(1 << 26)
    lows = [n // 3 for n in range(2 * THREADS)]
    saved = np.zeros(h.FIRST_OBJECT, np.uint8)
    with ThreadPoolExecutor(THREADS) as pool:
        ids = []
        for value in pool.map(intern_subsets, [heap] * len(lows), lows):
            ids.append(value)
            saved = np.append(saved, heap.bytes[len(saved) : heap.close_blocks()])
    subsets = {subset for value in ids for subset in heap.items(value)}
    assert len(subsets) == 2**SIZE + lows[-1] * 2 ** (SIZE - 1)

    loaded = make_heap(1 << 26)
    loaded.bytes[h.FIRST_OBJECT : len(saved)] = saved[h.FIRST_OBJECT :]
    context = Context(loaded, 1, 1, 0)
    assert OPERATORS.index_objects(context.address, len(saved))
    assert [intern_subsets(loaded, low) for low in lows] == ids
    assert loaded.words[h.TOP] == len(saved)


def test_threads_agree_on_the_ids_of_big_numbers() -> None:
    heap = make_heap(1 << 26)
    numbers = range(2**30, 2**30 + 100_000)
    bounds = heap.encode_atom(numbers[0]), heap.encode_atom(numbers[-1])
    contexts = [Context(heap, 1, 1, 0) for _ in range(4)]
    with ThreadPoolExecutor(len(contexts)) as pool:
        (interval,) = set(pool.map(lambda own: OPERATORS.interval(own.address, *bounds), contexts))
    assert list(map(heap.decode, heap.items(interval)[::99])) == list(numbers[::99])
