"""Memoises what a variable adds to the signatures in the first round of `refine`.

In that round the colours are the same for all states, so the sums depend on the variable alone. A
step changes few variables, and one variable has few values, so most are found. An entry has all
words of the value, so a hit is exact. Optimised and unoptimised code use the same tables.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.engines.native.codegen.canonical.symmetry import Identities
from spectrace.engines.native.codegen.llvm.emit import Num
from spectrace.engines.native.codegen.llvm.module import Emitter
from spectrace.engines.native.codegen.memos import MULTIPLIER, MemoEntry
from spectrace.engines.native.codegen.values.operands import Val
from spectrace.engines.native.codegen.values.packed import encode, get_address
from spectrace.engines.native.kernels.search.plan_fields import ROLE_TABLE_WORDS, ROLE_TABLES
from spectrace.spec.lower.layout import WORD, layout
from spectrace.spec.typed import types

MIN_BITS = 6  # a smaller variable is hashed faster than it is looked up
MAX_ENTRY_WORDS = 16


class RoleMemo:
    """Emits the look-ups of one function `refine`."""

    def __init__(self, gen: Emitter, identities: Identities) -> None:
        self.gen = gen
        self.identities = identities
        self._address = gen.fn.load("%sig", sum(identities.sizes.values()))  # 0 in later rounds
        self._tables = 0

    @contextmanager
    def around(self, variable: Val) -> Iterator[None]:
        """The code in this context adds a variable's roles to `%sig`. It is skipped on a hit."""
        fn = self.gen.fn
        shape = layout(variable.type)
        mentioned = {sort.name for sort in types.sorts_in(variable.type)}
        numbers = [
            self.identities.offsets[name] + i
            for name, count in self.identities.sizes.items()
            if name in mentioned
            for i in range(count)
        ]
        words = 1 + shape.words + len(numbers)
        if shape.bits < MIN_BITS or words > MAX_ENTRY_WORDS or self._tables == ROLE_TABLES:
            yield
            return

        entry = self._find_entry(variable, words)
        sums = dict(enumerate(numbers, len(entry.key)))  # the identity of each word of the entry
        miss, compute, done = fn.fresh_labels("miss", "compute", "done")
        fn.continue_if(fn.is_nonzero(self._address), compute)
        fn.continue_if(entry.is_hit(), miss)
        for word, number in sums.items():
            fn.increment("%sig", number, by=fn.load(entry.ptr, word))
        fn.jump(done)
        fn.label(miss)
        entry.fill(*[fn.load("%sig", number) for number in numbers])
        fn.label(compute)
        yield
        fn.continue_if(fn.is_nonzero(self._address), done)
        for word, number in sums.items():
            fn.store(fn.sub(fn.load("%sig", number), fn.load(entry.ptr, word)), entry.ptr, word)
        fn.label(done)

    def _find_entry(self, variable: Val, words: int) -> MemoEntry:
        """The slot for the value of a variable, in a new table with entries of this size."""
        fn = self.gen.fn
        shape = layout(variable.type)
        key: list[Num]
        if shape.wide:
            key = [fn.load(get_address(self.gen, variable), i) for i in range(shape.words)]
        else:
            key = [encode(self.gen, variable)]
        hashed: Num = 0
        for word in key:
            hashed = fn.mul(fn.add(hashed, word), MULTIPLIER)
        log_slots = (ROLE_TABLE_WORDS // words).bit_length() - 1
        slot = fn.lshr(hashed, WORD - log_slots)
        index = fn.add(fn.mul(slot, words), self._tables * ROLE_TABLE_WORDS)
        self._tables += 1
        ptr = fn.emit(f"inttoptr i64 {fn.add(self._address, fn.shl(index, 3))} to ptr")
        return MemoEntry(fn, ptr, [1, *key])  # an empty slot starts with 0
