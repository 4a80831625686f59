r"""Compiles `TLCSet` and `TLCGet`, and holds their registers and the random generator.

These are the only mutable state of a TLA+ evaluation. Machine code and the reference evaluator in
Python take turns in one evaluation, so both use the same `Bank`: an array with a word for each
register, which holds the id of an interned value, or 0 if it is not set. Number keys have the odd
words, and strings the even ones. Appending to a sequence in a register only adds a link to a
chain, since interning each longer sequence would take quadratic memory
(../kernels/heap/registers.py).

When the code of a *unit* (a compiled term) gives up halfway, the reference evaluator evaluates the
whole unit again. In `TLCSet(1, TLCGet(1) + 1) /\ 6 \div RandomElement(0..9) > 0` it would count
twice, and probably draw a number that hides the error. So such a unit has a savepoint, to which an
undo log restores the registers and the generator.

The rules in VALUES write LLVM IR for the operators through `code` (emitter.py).
"""

from __future__ import annotations

from collections.abc import Iterator, MutableMapping
from contextlib import contextmanager

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.heap import register_fields as fields
from spectrace.core.engines.native.kernels.heap.heap_fields import RANK_SHIFT, STRING
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.tla.analysis import operator_of
from spectrace.core.engines.native.tla.effects import apply_by_reference
from spectrace.core.engines.native.tla.emitter import Emitter, Rule
from spectrace.core.engines.native.tla.heap import (
    Context,
    Heap,
    NotCompilable,
    Unrepresentable,
    reserve,
)
from spectrace.core.engines.native.tla.units import Mode
from spectrace.core.engines.native.tla.writer import Operand
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.operands import as_sequence
from spectrace.core.tla.semantics.sampling import SplitMix
from spectrace.core.tla.semantics.terms import Kind, Term
from spectrace.core.tla.semantics.values import Value

REGISTERS = get_kernels("heap/registers")

# The words of the registers, and by their indices the decoded values of those in the heap.
SavedBank = tuple[NDArray[np.uint64], dict[int, Value]]


class Bank(MutableMapping[Value, Value]):
    """The registers of one thread, as a mapping. Writing to it may raise NotCompilable."""

    def __init__(self, heap: Heap) -> None:
        memory = self._memory = reserve(8 * fields.BANK_WORDS, huge_pages=False)
        self.address = memory.address
        self.words = memory.view(np.uint64, fields.BANK_WORDS).data
        self._heap = heap
        self._random = SplitMix(self.words)
        self._context = Context(heap, 0, 0, 0, is_thrifty=True)  # for converting values
        self._context.words[fields.BANK] = self.address

    def locate(self, key: Value) -> int:
        """Returns the index of a key's word, or NO_REGISTER, just as the kernels' `find_word`.

        A string is numbered by its *rank*, the upper bits of its id. The registers end where the
        undo log begins, at LOG.
        """
        word = fields.LOG
        if type(key) is str:
            word = fields.FIRST_REGISTER + 2 * (self._encode(key) >> RANK_SHIFT)
        elif type(key) is int and key >= 0:
            word = fields.FIRST_REGISTER + 2 * key + 1
        return word if word < fields.LOG else fields.NO_REGISTER

    def _encode(self, value: Value) -> int:
        try:
            return self._heap.encode(value, self._context)
        except Unrepresentable:
            raise NotCompilable("a register holds a set that is too large to list") from None

    def __getitem__(self, key: Value) -> Value:
        if value := self.words[self.locate(key)]:
            return decode_register(self._heap, value)
        raise KeyError(key)

    def __setitem__(self, key: Value, value: Value) -> None:
        arguments = self._context.address, self._encode(key), self._encode(value)
        if self.locate(key) == fields.NO_REGISTER or not REGISTERS.set_register(*arguments):
            raise NotCompilable("the model has too many registers")

    def __delitem__(self, key: Value) -> None:
        self.words[self.locate(key)] = 0

    def __iter__(self) -> Iterator[Value]:
        for index in np.flatnonzero(self._view_ids()).tolist():
            # An odd index is itself the id of its number, and an even one is twice a string's rank.
            yield self._heap.decode(index if index % 2 else index // 2 << RANK_SHIFT | STRING)

    def __len__(self) -> int:
        return int(np.count_nonzero(self._view_ids()))

    def _view_ids(self) -> NDArray[np.uint64]:
        return np.asarray(self.words)[fields.FIRST_REGISTER : self.words[fields.LAST_USED] + 1]

    def list_collections(self) -> list[int]:
        """The indices of the registers whose values are objects of the heap."""
        ids = self._view_ids()
        # The id of a set or function ends in two zero bits.
        return list(np.flatnonzero((ids != 0) & (ids % 4 == 0)).tolist())

    def save(self) -> SavedBank:
        """Copies the registers, so that they survive when the heap is emptied.

        This is quick for thousands of counters, since only collections are converted.
        """
        ids = self._view_ids().copy()
        in_heap = self.list_collections()
        return ids, {index: decode_register(self._heap, int(ids[index])) for index in in_heap}

    def restore(self, saved: SavedBank) -> None:
        """Replaces all values, also after the heap has been emptied."""
        ids, collections = saved
        self._context.forget_ids()
        self._view_ids()[:] = 0
        self.words[fields.LAST_USED] = fields.FIRST_REGISTER + len(ids) - 1
        self._view_ids()[:] = ids
        for index, value in collections.items():
            self.words[fields.FIRST_REGISTER + index] = self._encode(value)

    @contextmanager
    def lend(self, evaluator: Evaluator) -> Iterator[None]:
        """A block in which an evaluator uses these registers and this generator."""
        context = evaluator.context
        own = context.registers, context.random
        context.registers, context.random = self, self._random
        try:
            yield
        finally:
            context.registers, context.random = own


def decode_register(heap: Heap, word: int) -> Value:
    """Returns the value of a register's word.

    Its lower half is an id, and its upper half the number of appended items. If there are any, the
    id is that of a link: the triple of the previous id, the last item, and the first sequence.
    """
    count, link = divmod(word, fields.ONE_APPENDED)
    appended = []
    for _ in range(count):
        link, item, _ = heap.items(link)
        appended.append(heap.decode(item))
    start = heap.decode(link)
    return (*as_sequence(start), *reversed(appended)) if count else start


@contextmanager
def savepoint(code: Emitter) -> Iterator[None]:
    """Encloses the code of a unit in a savepoint, if the unit may have side effects.

    A unit that generates steps also has the effects of the formulas that check them.
    """
    unit = code.unit
    is_needed = code.units.is_stateful and (unit.term.has_effects or unit.mode is Mode.STEPS)
    position = code.call("open_savepoint") if is_needed else None
    yield
    if position:
        code.call("close_savepoint", position, int(unit.mode is Mode.STEPS))


def _get(code: Emitter, term: Term) -> Operand:
    """The rule for `TLCGet`. A key without a value in the bank goes to the reference evaluator."""
    key = code.value(term.operands[0])
    value = code.call("get_register", key)
    is_set = code.compare("ne", value, 0)
    return code.choose(is_set, lambda: value, lambda: apply_by_reference(code, term, key))


def _find_appended(key: Term, value: Term) -> Term | None:
    r"""Returns the x of `TLCSet(key, Append(TLCGet(key), x))`, or of the same with `\o <<x>>`."""
    operator = operator_of(value)
    if key.has_effects or operator not in ("Sequences!Append", "Sequences!\\o"):
        return None
    old, added = value.operands
    if operator_of(old) != "TLC!TLCGet" or old.operands[0] is not key:
        return None
    if operator == "Sequences!Append":
        return added
    return added.operands[0] if added.kind is Kind.TUPLE and len(added.operands) == 1 else None


def _set(code: Emitter, term: Term) -> Operand:
    if item := _find_appended(*term.operands):
        key = code.value(term.operands[0])
        word = code.call("get_appendable", key)  # first, as the item may set the register
        return code.call("append_to_register", key, word, code.value(item))
    key, value = map(code.value, term.operands)
    return code.choose(
        code.check("may_set_register", key),
        lambda: code.call("set_register", key, value),
        lambda: apply_by_reference(code, term, key, value),
    )


def _measure(code: Emitter, term: Term) -> Operand:
    """The rule for `Len`, which measures the sequence in a register without joining its chain.

    Specs often read that length after each item, to decide when to write the sequence out.
    """
    (sequence,) = term.operands

    def measure_whole() -> Operand:
        return code.call("length", code.value(sequence))

    if operator_of(sequence) != "TLC!TLCGet" or sequence.operands[0].has_effects:
        return measure_whole()
    length = code.call("measure_appended", code.value(sequence.operands[0]))
    return code.choose(code.compare("ne", length, 0), lambda: length, measure_whole)


def _get_or_default(code: Emitter, term: Term) -> Operand:
    key, default = map(code.value, term.operands)
    value = code.call("get_register", key)
    return code.select(code.compare("ne", value, 0), value, default)


def _get_and_set(code: Emitter, term: Term) -> Operand:
    """The rule for `TLCGetAndSet(key, Op, value, default)`. It leaves an unset key to Python."""
    combine = term.operands[1]
    key, value, _ = (code.value(part) for part in term.operands if part is not combine)
    old = code.call("get_register", key)
    with code.when(code.compare("eq", old, 0)):
        code.call("doubt")
    with code.bind(dict(zip(combine.data, (old, value), strict=True))):
        code.call("set_register", key, code.value(combine.operands[0]))
    return old


VALUES: dict[Kind | str, Rule] = {
    "Sequences!Len": _measure,
    "TLC!TLCGet": _get,
    "TLC!TLCSet": _set,
    "TLCExt!TLCGetOrDefault": _get_or_default,
    "TLCExt!TLCGetAndSet": _get_and_set,
}
