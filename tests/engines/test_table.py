"""Rows are hashed and compared in blocks of words that may overlap.

No word is left out, whatever the width.
"""

import numpy as np
import pytest
from machine import compile_search

from spectrace.core.engines.native.kernels import fields
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.partition import KERNELS, Partition
from spectrace.core.engines.native.searching.worker import Kernel


def partition_with(rows):
    compile_search()
    partition = Partition(Kernel(rows.shape[1], 1, 0, 0, 0, 0, 0), 1 << 26)
    partition.absorb(rows, np.zeros(len(rows), np.uint32))
    return partition


@pytest.mark.parametrize("words", [*range(1, 15), 23, 24, 25, 37])
def test_every_word_counts(words):
    rows = np.concatenate(
        [np.eye(words, dtype=np.uint64) << np.uint64(bit) for bit in (0, 31, 32, 63)]
    )
    partition = partition_with(rows)
    entries = partition.table.view(np.uint64, fields.GROUP << partition.bits)
    assert len(set(entries[entries != 0] >> np.uint64(32))) == partition.count == len(rows)
    assert KERNELS.lookup(partition.p, address_of(rows[1])) == 1
    for word in range(words):  # the table still has the tag of the row
        partition.rows()[1, word] ^= np.uint64(4)
        assert KERNELS.lookup(partition.p, address_of(rows[1])) == -1
        partition.rows()[1, word] ^= np.uint64(4)


@pytest.mark.parametrize("words", [5, 12, 30])
@pytest.mark.parametrize("shift", [0, 24, 56])
def test_counters_in_wide_rows_spread_over_the_table(words, shift):
    rows = np.zeros((1 << 15, words), np.uint64)
    for digit, word in enumerate((0, words // 2, words - 1)):
        rows[:, word] = (np.arange(len(rows)) >> 5 * digit & 31).astype(np.uint64) << np.uint64(
            shift
        )
    partition = partition_with(rows)
    assert partition.count == len(rows) and partition.max_probe <= 8
