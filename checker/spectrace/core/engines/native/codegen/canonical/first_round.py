"""Emits the first round of refinement with a memo. For most states it is the only round.

Signatures are sums over the *parts* of a state: its variables, the entries of maps, and the
elements of bags and lists (signatures.py). In the first round, the colours are the same in every
state, so what a part adds depends on its bits alone. A million states may have only a few hundred
different messages. So each thread keeps these sums in a direct-mapped table, whose entries are

    the part's number | a sum for each identity | the part's words

The number tells the variable and the position in it, and is 0 in an empty entry. It is compared
together with all the words, so the signatures are exactly those of `refine`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.engines.native.codegen.canonical.signatures import (
    MULTIPLIER,
    RoleHasher,
    is_plain_map,
)
from spectrace.core.engines.native.codegen.canonical.symmetry import Identities
from spectrace.core.engines.native.codegen.llvm.emit import Num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.compounds import get_element
from spectrace.core.engines.native.codegen.values.elements import each_element
from spectrace.core.engines.native.codegen.values.operands import Val
from spectrace.core.engines.native.codegen.values.packed import encode, get_address
from spectrace.core.engines.native.searching.plan import RANK_MEMO_WORDS
from spectrace.core.spec.lower.layout import WORD, layout
from spectrace.core.spec.typed import types

MAX_PART_WORDS = 8  # a wider part is always hashed, with an entry as scratch space
MAX_WHOLE_BITS = 12  # a variable up to this size is one part


class FirstRoundHasher(RoleHasher):
    """Adds the roles in each variable through the table `%memo`."""

    def __init__(self, gen: Emitter, identities: Identities, sig: str) -> None:
        super().__init__(gen, identities, sig)
        self._identity_count = sum(identities.sizes.values())
        self._variable_number = 0

    def add_variable(self, variable: Val, context: int, salt: int) -> None:
        self._variable_number += 1
        t = variable.type
        shape = layout(t)
        if shape.bits <= MAX_WHOLE_BITS or not shape.array or isinstance(t, types.Seq):
            with self._unless_known(variable) as hasher:
                hasher.add_roles(variable, context, True, salt)
        elif is_plain_map(t):  # an entry is hashed faster than it is looked up
            super().add_variable(variable, context, salt)
        elif isinstance(t, types.MapOf):
            with (
                self.fn.loop(shape.array.n) as (position, _, _),
                self._unless_known(get_element(self.gen, variable, position), position) as hasher,
            ):
                hasher.add_entry(variable, position, context, True, salt)
        else:
            with (
                each_element(self.gen, variable) as (element, _),
                self._unless_known(element) as hasher,
            ):
                hasher.add_element(element, context, True, salt)

    @contextmanager
    def _unless_known(self, part: Val, position: Num = 0) -> Iterator[RoleHasher]:
        """Adds the sums of a part. The code in this context computes them after a miss."""
        fn = self.fn
        shape = layout(part.type)
        is_kept = shape.words <= MAX_PART_WORDS
        key = {0: fn.add(position, self._variable_number << 32)}  # by the offset in an entry
        for i in range(shape.words if is_kept else 0):
            word = fn.load(get_address(self.gen, part), i) if shape.wide else encode(self.gen, part)
            key[1 + self._identity_count + i] = word
        entry = self._locate(list(key.values()))
        difference: Num = 0
        for offset, word in key.items():
            difference = fn.or_(difference, fn.xor(fn.load(entry, offset), word))
        sums = fn.word(entry, 1)
        with fn.only_if(fn.is_nonzero(difference) if is_kept else True):
            for offset, word in key.items():
                fn.store(word, entry, offset)
            fn.zero(sums, self._identity_count)
            yield RoleHasher(self.gen, self.identities, sums)
        for i in range(self._identity_count):
            fn.increment(self.sig, i, by=fn.load(sums, i))

    def _locate(self, key: list[Num]) -> str:
        """The address of the entry for a key."""
        fn = self.fn
        hashed: Num = 0
        for word in key:
            hashed = fn.mul(fn.add(hashed, word), MULTIPLIER)
        entry_words = 1 + self._identity_count + MAX_PART_WORDS
        index_bits = (RANK_MEMO_WORDS // entry_words).bit_length() - 1
        return fn.word("%memo", fn.mul(fn.lshr(hashed, WORD - index_bits), entry_words))
