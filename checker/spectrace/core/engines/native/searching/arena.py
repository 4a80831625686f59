"""The array in which a search stores its states, and compresses old ones to save memory.

A state vector (`row`) consists of 64-bit words. The vectors are in the order in which they were
found. A search mostly meets recent states again, so those stay as they are. Older ones are
compressed in blocks of consecutive states (../kernels/search/packed_rows.py), which a `directory`
lists.

The address space for all states is reserved at once, so state n is always at the same address. When
it is compressed, its page goes back to the system.

The states of the frontier may be compressed too. Kernels read the state that they expand at its
address, so the next ones are written there again: the *window*. It moves on with the search.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from functools import partial

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.fields import NARROW_WORDS
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.search import packed_fields as b
from spectrace.core.engines.native.searching.memory import Region, address_of
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.system.memory import UNLIMITED, address_space_left

PACKING_KERNELS = get_kernels("search/packing")

MIN_WORDS = NARROW_WORDS + 1  # narrower states are a small part of the memory beside the table
MAX_RATIO = 32  # of the compression; the address space is reserved for it
MAX_RESERVED = 1 << 42
BLOCK_BITS = 11  # log2 of the state vectors in a block; fewer if they would exceed BLOCK_BYTES
BLOCK_BYTES = 1 << 19
REGION_BYTES = 1 << 28  # of address space for blocks
RESTORED_ROWS = 1 << 16
READ_BYTES = 1 << 19  # that are decompressed at once


class Arena(Region):
    """Up to `max_rows` states within `memory` bytes. The first `compressed` are in blocks."""

    def __init__(self, words: int, max_rows: int, memory: int) -> None:
        is_wide = words >= MIN_WORDS and address_space_left() == UNLIMITED
        reserve = max(memory, min(MAX_RATIO * memory, MAX_RESERVED)) if is_wide else memory
        super().__init__(min(reserve, 8 * words * max_rows), scattered=True)
        self.words = words
        # Only a region that never moves can give the pages of compressed state vectors back.
        self.is_compressible = is_wide and self.fixed
        self.compressed = 0
        self.saved_bytes = 0  # by the compression
        self.seconds = 0.0  # of CPU, for compressing and restoring
        self.window = range(0)
        self._block_bits = min(BLOCK_BITS, max(4, (BLOCK_BYTES // (16 * words)).bit_length()))
        self.directory = np.zeros(b.ADDRESSES, np.int64)
        self.directory[b.BLOCK_BITS] = self._block_bits
        self._blocks: list[Region] = []
        self._scratch: list[b.Scratch] = []  # for each thread

    def compress(self, end: int, pool: Pool) -> None:
        """Compresses the whole blocks before a state vector."""
        bits = self._block_bits
        numbers = range(self.compressed >> bits, end >> bits)
        if not numbers:
            return
        # The most that a block needs apart from its state vectors: every word may be new to its
        # dictionary.
        head_words = b.COLUMNS + self.words + (self.words << bits)
        self._reserve_blocks(numbers.stop, len(numbers) * 16 * head_words)
        shares = pool.split(numbers)
        self._scratch += [self._make_scratch() for _ in shares[len(self._scratch) :]]
        pack = partial(PACKING_KERNELS.pack, address_of(self.directory), self.address)
        top = self.directory[b.TOP]
        began = time.process_time()
        pool.map(lambda share, own: pack(share.start, share.stop, own), shares, self._scratch)
        self.seconds += time.process_time() - began
        block_bytes = 8 * self.words << bits
        self.compressed = numbers.stop << bits
        self.saved_bytes += len(numbers) * block_bytes - int(self.directory[b.TOP] - top)
        self._release_compressed()

    def _make_scratch(self) -> b.Scratch:
        rows = 1 << self._block_bits
        size = self.words * rows
        return b.Scratch(
            np.empty(size, np.int32),
            np.empty(size, np.uint16),
            np.zeros(size + size // 2, np.int32),
            np.empty((size, 4), np.int64),
            np.empty((self.words, 3), np.int64),
            np.zeros((1 + self.words // (64 // self._block_bits), rows), np.int64),
        )

    def decompress(self, pool: Pool) -> None:
        """Writes all state vectors to their addresses again, and frees the blocks."""
        states = range(self.compressed)
        pieces = [states[first : first + RESTORED_ROWS] for first in states[::RESTORED_ROWS]]
        pool.map(self.restore, pieces)
        self.compressed = self.saved_bytes = 0
        self.window, self._blocks = range(0), []

    def move_window(self, states: range, pool: Pool) -> None:
        """Restores these states in place of the earlier window."""
        began = time.process_time()
        self._release_compressed()
        self.window = range(states.start, min(states.stop, self.compressed))
        pool.map(self.restore, pool.split(self.window))
        self.seconds += time.process_time() - began

    def _release_compressed(self) -> None:
        self.release(0, 8 * self.words * self.compressed)
        self.window = range(0)

    def restore(self, states: range) -> None:
        """Writes compressed state vectors to their addresses again."""
        rows = self._view_rows()[states.start : states.stop]
        self.gather(np.arange(states.start, states.stop), rows)

    def gather(self, states: NDArray[np.integer], out: NDArray[np.uint64]) -> NDArray[np.uint64]:
        """Copies the vectors of any states to the start of `out`, and returns that part."""
        store = address_of(self.directory), self.address, self.compressed
        PACKING_KERNELS.unpack(*store, np.ascontiguousarray(states, np.int64), out)
        return out[: len(states)]

    def _view_rows(self) -> NDArray[np.uint64]:
        rows = self.view(np.uint64, self.size // (8 * self.words) * self.words)
        return rows.reshape(-1, self.words)

    def _reserve_blocks(self, count: int, more_bytes: int) -> None:
        """Makes room for `count` blocks in the directory, and for `more_bytes` at its TOP."""
        if len(self.directory) < b.ADDRESSES + count:
            self.directory = np.pad(self.directory, (0, count))
        last = self._blocks[-1] if self._blocks else None
        if not last or self.directory[b.TOP] + more_bytes > last.address + last.size:
            size = max(2 * more_bytes, REGION_BYTES)
            self._blocks.append(Region(size, size, scattered=True))
            self.directory[b.TOP] = self._blocks[-1].address

    def read(self, states: range) -> NDArray[np.uint64]:
        """Returns the vectors of these states, as a view unless some are compressed."""
        if states.start >= self.compressed:
            return self._view_rows()[states.start : states.stop : states.step]
        out = np.empty((len(states), self.words), np.uint64)
        return self.gather(np.arange(states.start, states.stop, states.step), out)

    def read_pieces(self, states: range, size: int = 0) -> Iterator[NDArray[np.uint64]]:
        """Yields the vectors of some states, compressed ones in pieces of about `size` bytes."""
        step = max(1, (size or READ_BYTES) // (8 * self.words))
        while len(states) > step and states.start < self.compressed:
            yield self.read(states[:step])
            states = states[step:]
        yield self.read(states)
