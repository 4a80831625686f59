"""Sets up the memory with which one thread computes canonical forms (../kernels/search/canon.py).

With symmetry, the search stores one canonical state for all that differ by a renaming within the
*sorts*, the sets of interchangeable identities. The kernel for that cannot allocate. So it gets a
*plan*: one block of words that begins with its fields (../kernels/search/plan_fields.py), such as
the sizes and the addresses of the spec's compiled functions, and continues with its scratch arrays.
A state is a *row* of `words` words.
"""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.search import plan_fields as f
from spectrace.core.engines.native.searching.memory import Region, address_of

# words for the messages in networks that are lists: see ../reduction_tables.py
LIST_MASK_WORDS = 64


class CanonicalPlan:
    """The data that the kernel `canonical` needs.

    refine, permute, key, rank: the addresses of the spec's functions; 0 if absent.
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
        rank: int = 0,
    ) -> None:
        if sorts and (not permute or not (key or refine)):
            raise ValueError("symmetry needs permute, and key or refine")
        n = sum(sorts)
        depths = n + 1  # of the search tree
        sizes = dict.fromkeys(range(f.FIELDS), 0)  # the words of each array
        sizes |= dict.fromkeys((f.PERM, f.INVERSE, f.TWIN), n)
        sizes |= dict.fromkeys((f.COLOURS, f.ORDER, f.ORBIT), depths * n)
        sizes |= dict.fromkeys((f.CHOSEN, f.FIRST, f.LAST, f.NEXT), depths)
        sizes |= {
            f.OFFSETS: len(sorts) + 1,
            f.SIGNATURES: n,
            f.IMAGE: words,
            f.LEAF_IMAGE: f.LEAVES * words,
            f.LEAF_PERM: f.LEAVES * n,
            f.REDUCED: 2 * words + LIST_MASK_WORDS,
        }
        ends = np.cumsum([f.FIELDS, *sizes.values()])
        # memory that is never touched costs nothing
        self._memory = Region(8 * int(ends[-1]), 8 * int(ends[-1]))
        self._cells = self._memory.view(np.int64, int(ends[-1]))
        self.address = address_of(self._cells)
        # Each field first gets the address of its array. Those before OFFSETS have none, and are
        # then overwritten in the order of plan_fields.py.
        self._cells[: f.FIELDS] = self.address + 8 * ends[:-1]
        forgets = get_kernels("search/forget").address("forget") if forget else 0
        self._cells[: f.OFFSETS] = words, len(sorts), n, 0, 0, 0, 0, forgets, forget
        self.use(refine, permute, key, rank)
        self._cells[ends[f.OFFSETS] : ends[f.OFFSETS + 1]] = np.cumsum([0, *sorts])

    def use(self, refine: int, permute: int, key: int, rank: int) -> None:
        """Sets the functions of the spec."""
        self._cells[f.REFINE : f.RANK + 1] = refine, permute, key, rank

    def __call__(self, row: NDArray[np.uint64]) -> NDArray[np.uint64]:
        """The canonical form of one row, as a new array."""
        form = np.array(row, np.uint64)
        self.apply_at(address_of(form))
        return form

    def apply_at(self, address: int) -> None:
        """Replaces the row at an address by its canonical form."""
        get_kernels("search/canon").canonical(address, address, self.address)
