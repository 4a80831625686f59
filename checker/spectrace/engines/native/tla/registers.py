"""The registers of `TLCSet` and the random generator, for machine code and the reference alike.

When the code of a unit gives up halfway, the reference evaluator evaluates the whole unit again. In
`TLCSet(1, TLCGet(1) + 1) /\\ 6 \\div RandomElement(0..9) > 0` it would count twice, and probably
draw a number that hides the error. So such a unit has a savepoint, to which an undo log restores
the registers and the generator.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, MutableMapping
from contextlib import contextmanager

import numpy as np

from spectrace.engines.native.kernels.heap import register_fields as fields
from spectrace.engines.native.kernels.kernel_code import get_kernels
from spectrace.engines.native.tla.emitter import Emitter, Rule
from spectrace.engines.native.tla.heap import Context, Heap, NotCompilable, Unrepresentable, reserve
from spectrace.engines.native.tla.units import Mode
from spectrace.engines.native.tla.writer import Operand
from spectrace.tla.semantics.evaluator import Evaluator
from spectrace.tla.semantics.sampling import SplitMix
from spectrace.tla.semantics.terms import Kind, Term, with_operands
from spectrace.tla.semantics.values import Value

REGISTERS = get_kernels("heap/registers")


class Bank(MutableMapping[Value, Value]):
    """The registers of one thread, as a mapping. Writing to it raises NotCompilable."""

    def __init__(self, heap: Heap) -> None:
        memory = self._memory = reserve(8 * fields.BANK_WORDS, huge_pages=False)
        self.address = memory.address
        self.words = memory.view(np.uint64, fields.BANK_WORDS).data
        self.places: dict[Value, int] = {}
        """The word of each key."""
        self._heap = heap
        self._random = SplitMix(self.words)
        self._context = Context(heap, 0, 0, 0, is_thrifty=True)  # for converting values
        self._context.words[fields.BANK] = self.address

    def __getitem__(self, key: Value) -> Value:
        if value := self.words[self.places[key]]:
            return self._heap.decode(value)
        raise KeyError(key)

    def __setitem__(self, key: Value, value: Value) -> None:
        try:
            ids = [self._heap.encode(part, self._context) for part in (key, value)]
        except Unrepresentable:
            raise NotCompilable("a register holds a set that is too large to list") from None
        place = self.places[key] = REGISTERS.locate_register(ids[0])
        if place == fields.NO_REGISTER or not REGISTERS.set_register(self._context.address, *ids):
            raise NotCompilable("the model sets too many registers")

    def __delitem__(self, key: Value) -> None:
        self.words[self.places.pop(key)] = 0

    def __iter__(self) -> Iterator[Value]:
        return (key for key, place in self.places.items() if self.words[place])

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def restore(self, registers: dict[Value, Value]) -> None:
        """Replaces all values, also after the heap has been emptied."""
        self._context.forget_ids()
        for key in list(self):
            del self[key]
        self.update(registers)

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


@contextmanager
def savepoint(code: Emitter) -> Iterator[None]:
    """Encloses the code of a unit. Steps also have the effects of the formulas that check them."""
    unit = code.unit
    is_needed = code.units.is_stateful and (unit.term.has_effects or unit.mode is Mode.STEPS)
    position = code.call("open_savepoint") if is_needed else None
    yield
    if position:
        code.call("close_savepoint", position, int(unit.mode is Mode.STEPS))


def _if_set(code: Emitter, term: Term, use: Callable[..., Operand]) -> Operand:
    """Calls `use` with a register's value and the operands. Others are left to the reference."""
    operands = list(map(code.value, term.operands))
    names = [code.units.name_for((term.data, index)) for index in range(len(operands))]

    def ask_reference() -> Operand:
        with code.bind(dict(zip(names, operands, strict=True))):
            return code.recall(code.units.get(Mode.REFERENCE, with_operands(term, names)))

    old = code.call("get_register", operands[0])
    return code.choose(code.compare("ne", old, 0), lambda: use(old, *operands), ask_reference)


def _set(code: Emitter, term: Term) -> Operand:
    return _if_set(code, term, lambda _, key, value: code.call("set_register", key, value))


def _get_or_default(code: Emitter, term: Term) -> Operand:
    key, default = map(code.value, term.operands)
    value = code.call("get_register", key)
    return code.select(code.compare("ne", value, 0), value, default)


def _get_and_set(code: Emitter, term: Term) -> Operand:
    combine = term.operands[1]
    key, value, _ = (code.value(part) for part in term.operands if part is not combine)
    old = code.call("get_register", key)
    with code.when(code.compare("eq", old, 0)):
        code.call("doubt")
    with code.bind(dict(zip(combine.data, (old, value), strict=True))):
        code.call("set_register", key, code.value(combine.operands[0]))
    return old


VALUES: dict[Kind | str, Rule] = {
    "TLC!TLCGet": lambda code, term: _if_set(code, term, lambda value, _: value),
    "TLC!TLCSet": _set,
    "TLCExt!TLCGetOrDefault": _get_or_default,
    "TLCExt!TLCGetAndSet": _get_and_set,
}
