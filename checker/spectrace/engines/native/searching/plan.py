"""The input of kernels/search/canon.py: the functions of a spec, its sorts, and scratch memory."""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from spectrace.engines.native.kernels.kernel_code import get_kernels
from spectrace.engines.native.kernels.search.plan_fields import (
    FIELDS,
    KEY,
    LEAVES,
    OFFSETS,
    REFINE,
    ROLE_TABLE_WORDS,
    ROLE_TABLES,
)
from spectrace.engines.native.searching.memory import Region, address_of

# words for the messages in networks that are lists: see ../reduction_tables.py
LIST_MASK_WORDS = 64


class CanonicalPlan:
    """The data that the kernel `canonical` needs.

    refine, permute, key: the addresses of the spec's functions; 0 if absent.
    forget: the address of the tables for kernels/search/forget.py.

    Raises ValueError if the sorts cannot be canonicalised with the functions given.
    """

    def __init__(
        self,
        words: int,
        sorts: Sequence[int],
        refine: int,
        permute: int,
        key: int = 0,
        forget: int = 0,
    ) -> None:
        if sorts and (not permute or not (key or refine)):
            raise ValueError("symmetry needs permute, and key or refine")
        n = sum(sorts)
        rows = sum(sorts) + 1
        # the words of each array, in the order of kernels/search/plan_fields.py
        sizes = [0] * OFFSETS + [len(sorts) + 1, n + 1, n, n, words, n]
        sizes += [
            LEAVES * words,
            LEAVES * n,
            rows * n,
            rows * n,
            rows * n,
            rows,
            rows,
            rows,
            rows,
            2 * words + LIST_MASK_WORDS,
            ROLE_TABLES * ROLE_TABLE_WORDS,
        ]
        ends = np.cumsum([FIELDS, *sizes])
        # memory that is never touched costs nothing
        self._memory = Region(8 * int(ends[-1]), 8 * int(ends[-1]))
        self._cells = self._memory.view(np.int64, int(ends[-1]))
        self.address = address_of(self._cells)
        self._cells[:FIELDS] = self.address + 8 * ends[:-1]
        forgets = get_kernels("search/forget").address("forget") if forget else 0
        self._cells[:OFFSETS] = words, len(sorts), n, 0, 0, 0, forgets, forget
        self.use(refine, permute, key)
        self._cells[ends[OFFSETS] : ends[OFFSETS + 1]] = np.cumsum([0, *sorts])

    def use(self, refine: int, permute: int, key: int) -> None:
        """Sets the functions of the spec."""
        self._cells[REFINE : KEY + 1] = refine, permute, key

    def __call__(self, row: NDArray[np.uint64]) -> NDArray[np.uint64]:
        """The canonical form of one row, as a new array."""
        form = np.array(row, np.uint64)
        self.apply_at(address_of(form))
        return form

    def apply_at(self, address: int) -> None:
        """Replaces the row at an address by its canonical form."""
        get_kernels("search/canon").canonical(address, address, self.address)
