"""Measures how large the numbers and collections in the stored states of a search have become.

Where a spec leaves out a size, as in `log: seq[Entry]`, the checker guesses a *capacity* for it
(spec/typed/capacities.py). widening.py uses these measurements to choose better capacities, and the
report shows them as the capacities that were needed.

Decoding millions of states would be slow, so they are read in their packed form
(spec/lower/layout.py) with vectorized operations on columns. A *row* is one state as 64-bit words,
and a `Slot` is the word and the bit at which a value begins. The scan follows the type of each
variable. It descends into a part of a value only for the rows in which that part is present: for
the third element of a sequence, those whose length is at least 3.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from spectrace.core.spec.lower.layout import WORD, Slot, is_number, layout
from spectrace.core.spec.lower.packing import StateLayout, unrank
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import Capacity, has_capacities, record_needs

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.partition import Partition

Rows = NDArray[np.uint64]
MAX_ROWS = 1 << 22  # with more rows, only the last ones and a sample of the others are read
CHUNK = 1 << 15  # rows that are read at once
MIN_CHUNKS = 16  # for a thread; more threads would take memory, and wait for the GIL


def measure_sizes(state_layout: StateLayout, stored: Partition, count: int) -> dict[str, int]:
    """Returns, by the name of each capacity, the largest size in the first `count` stored states.

    For the lower bound of a number, it is the smallest value.
    """
    # Read all of the last `share` states, which are the deepest, and a sample of the others.
    share = MAX_ROWS // 2
    step = max(1, (count - share) // share)
    samples = range(count)[:-share:step], range(count)[-share:]
    chunks = [rows[at : at + CHUNK] for rows in samples for at in range(0, len(rows), CHUNK)]

    def collect(numbers: range) -> SizeCollector:
        collector = SizeCollector()
        for number in numbers:
            collector.scan_states(stored.arena.read(chunks[number]), state_layout)
        return collector

    shares = stored.pool.split(range(len(chunks)), MIN_CHUNKS)
    first, *others = stored.pool.map(collect, shares)
    for other in others:
        first.merge(other)
    # A mask has no length to measure, so it is only reported, as 0, if it was always empty.
    return dict.fromkeys(first.empty - first.filled, 0) | first.sizes


class SizeCollector:
    """Accumulates the sizes in the rows that one thread scans.

    sizes: by name of the capacity, the largest value seen (the smallest for a lower bound).
    """

    def __init__(self) -> None:
        self.sizes: dict[str, int] = {}
        # Capacities of bitmask sets that were seen empty, and not empty. A set that is always empty
        # is better stored as a list.
        self.empty = set[str]()
        self.filled = set[str]()

    def merge(self, other: SizeCollector) -> None:
        for name, size in other.sizes.items():
            Capacity(size, name).note(self.sizes, size)
        self.empty |= other.empty
        self.filled |= other.filled

    def scan_states(self, rows: Rows, state_layout: StateLayout) -> None:
        for name, t in state_layout.types.items():
            at = state_layout.slots[name]
            own = rows[:, at.word : at.word + max(1, layout(t).words)]
            # Column-major, as each column is read many times.
            if has_capacities(t):
                self.scan(np.asfortranarray(own), t, Slot(0, at.shift))

    def scan(self, rows: Rows, t: types.Type, slot: Slot) -> None:
        """Records the sizes in the value of type t that each row holds at `slot`."""
        if not len(rows) or not has_capacities(t):
            return
        # For an option, a union or a list, `parts[0]` is its flag, tag or length, and `parts[1]` is
        # the content of the first two. `array.at(i)` is an element of a map or list.
        type_layout = layout(t)

        def inner(part: Slot) -> Slot:
            return Slot(slot.word + part.word, slot.shift + part.shift)

        match t:
            case types.Int(int(lo), hi) if type_layout.bits <= WORD:
                self._record((lo, hi), _bits(rows, slot, type_layout.bits), lo)
            # An optional number is stored as 0 for none, and else as its distance from `lo` plus 1.
            case types.Option(types.Int(int(lo), hi)) if is_number(t):
                number = _bits(rows, slot, type_layout.bits)
                self._record((lo, hi), number[number > 0], lo - 1)
            case types.Option(e):
                is_present = _bits(rows, inner(type_layout.parts[0]), 1) > 0
                self._scan_selected(rows, is_present, e, inner(type_layout.parts[1]))
            case types.Record() | types.Tuple():
                for part, e in zip(type_layout.parts, types.children(t), strict=True):
                    self.scan(rows, e, inner(part))
            case types.Union(vs):
                tag = _bits(rows, inner(type_layout.parts[0]), (len(vs) - 1).bit_length())
                for i, v in enumerate(vs):
                    self._scan_selected(rows, tag == i, v, inner(type_layout.parts[1]))
            case types.MapOf(k, e) if type_layout.array:
                for i in range(types.card(k)):
                    self.scan(rows, e, inner(type_layout.array.at(i)))
            case types.Set() if type_layout.kind == "mask":
                self._scan_mask(rows, t, slot)
            case types.Set(e, int(cap)) | types.Seq(e, int(cap)) | types.BagOf(e, int(cap)) if (
                type_layout.array
            ):
                length = _bits(rows, inner(type_layout.parts[0]), cap.bit_length())
                self._record((cap,), length, 0)
                for i in range(int(length.max()) if has_capacities(e) else 0):
                    self._scan_selected(rows, length > i, e, inner(type_layout.array.at(i)))

    def _scan_selected(
        self, rows: Rows, chosen: NDArray[np.bool_], t: types.Type, slot: Slot
    ) -> None:
        """`scan` for the chosen rows. Only the words of the value are copied."""
        if has_capacities(t):
            own = rows[:, slot.word : slot.word + max(1, layout(t).words)]
            if not chosen.all():
                own = own.T.compress(chosen, axis=1).T
            self.scan(own, t, Slot(0, slot.shift))

    def _record(self, ends: Iterable[types.Bound], values: Rows, offset: int) -> None:
        """Notes the extremes of `values + offset` for each of the bounds `ends` that is a
        capacity."""
        for end in ends:
            if isinstance(end, Capacity) and len(values):
                end.note(self.sizes, int(values.min()) + offset)
                end.note(self.sizes, int(values.max()) + offset)

    def _scan_mask(self, rows: Rows, t: types.Set, slot: Slot) -> None:
        """`scan` for a set that is stored with one bit for each possible element."""
        bits = types.card(t.elem)
        empty = True
        for word in range(layout(t).words):
            width = min(WORD, bits - word * WORD)
            column = _bits(rows, Slot(slot.word + word, slot.shift), width)
            union = int(np.bitwise_or.reduce(column))
            for i in (i for i in range(WORD) if union >> i & 1):
                record_needs(unrank(t.elem, word * WORD + i), t.elem, self.sizes)
            empty = empty and not union
        if isinstance(t.cap, Capacity):
            (self.empty if empty else self.filled).add(t.cap.name)


def _bits(rows: Rows, at: Slot, bits: int) -> Rows:
    column: Rows = rows[:, at.word] >> np.uint64(at.shift)
    return column & np.uint64((1 << bits) - 1)
