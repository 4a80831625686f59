"""Computes the successors of single states in machine code, each with the label of its step.

Drivers and `state_space` walk the state graph from Python (models/spec/native_table.py), and need
to know the action, choices and messages of each transition: its *label*. The ordinary machine code
writes only states, so labelling.py extends the spec with variables that record the label.

A state is the bytes of its packed words. The code runs on longer rows:

    row = words of the state | words of the label (all 0 in the source)

Few labels differ, so each is decoded only once. States are decoded one variable at a time, and
those values are cached by their bits.
"""

from __future__ import annotations

import ctypes
from array import array
from collections.abc import Callable
from dataclasses import replace
from functools import cached_property

from spectrace.core.engines.labels import StepLabel
from spectrace.core.engines.native.compilation import NativeInstance
from spectrace.core.engines.native.kernels.event_fields import ERROR_SITE, EVENT_WORDS
from spectrace.core.engines.native.labelling import LabelledInstance
from spectrace.core.engines.native.programs import join_layouts
from spectrace.core.engines.results import State
from spectrace.core.spec.lower import packing
from spectrace.core.spec.lower.layout import WORD, layout
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.lower.packing import StateLayout, state_layout
from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.typed.antecedents import Antecedent
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.types import MapOf, Type, is_member
from spectrace.core.spec.typed.types import values as values_of
from spectrace.core.spec.typed.values import Map, Value

WORD_BYTES = 8
FIRST_CAPACITY = 64  # of the buffer, in successors
MAX_CACHED_VALUES = 100_000  # of each variable


class _LabelledCode(NativeInstance):
    """Compiles a labelled instance, and caches the code under the key of the original one."""

    def __init__(self, labelled: LabelledInstance, row_layout: StateLayout) -> None:
        super().__init__(labelled.original, symmetry=False, deadlock=False)
        self.labelled = labelled
        self.row_layout = row_layout

    @property
    def _code_settings(self) -> object:
        return "labelled"

    @cached_property
    def program(self) -> Program:
        if self._cached:
            return self._cached.program
        variables = self.labelled.instance.vars
        # A copy whose cached property `initial` is preset, so that no code is generated for it.
        without_start = replace(self.labelled.instance)
        vars(without_start)["initial"] = ()  # the interpreter lists the initial states
        return replace(lower(without_start), vars={name: v.type for name, v in variables.items()})

    @cached_property
    def antecedents(self) -> list[tuple[str, Antecedent]]:
        return []

    def _make_layout(self) -> StateLayout:
        return self.row_layout


class NativeSuccessors:
    """Expands the states of an instance. Raises TooWide, or Infinite for an unbounded choice.

    intern: gives the number by which the caller knows a label.
    """

    def __init__(self, instance: Instance, intern: Callable[[StepLabel], int]) -> None:
        self._intern = intern
        self._labelled = LabelledInstance(instance)
        self.layout = state_layout({name: v.type for name, v in instance.vars.items()})
        self._label_layout = state_layout({n: v.type for n, v in self._labelled.variables.items()})
        row_layout = join_layouts(self.layout, self._label_layout)
        self._code = _LabelledCode(self._labelled, row_layout).compiled
        word = ctypes.c_int64
        pointer = ctypes.c_void_p
        signature = ctypes.PYFUNCTYPE(word, ctypes.c_char_p, pointer, word, pointer, pointer)
        self._expand = signature(self._code.addresses["expand"])
        self._state_bytes = self.layout.words * WORD_BYTES
        self._row_bytes = row_layout.words * WORD_BYTES
        self._no_label = bytes(self._row_bytes - self._state_bytes)
        self._statistics = (word * (len(instance.actions) + 1))()
        self._event = (word * EVENT_WORDS)()
        self._allocate(FIRST_CAPACITY)
        self._labels: dict[bytes, int] = {}

    def _allocate(self, capacity: int) -> None:
        self._capacity = capacity
        # Successors that do not fit overwrite one spare row.
        self._out = (ctypes.c_int64 * ((capacity + 1) * self._row_bytes // WORD_BYTES))()
        self._view = memoryview(self._out).cast("B")

    def expand(self, state: bytes) -> list[tuple[int, bytes]] | None:
        """The label and the target of each step; None after an overflow or evaluation error."""
        row = state + self._no_label
        event = self._event
        while True:
            count = self._expand(row, self._out, self._capacity, self._statistics, event)
            if count <= self._capacity:
                break
            self._allocate(2 * count)
        if event[ERROR_SITE]:
            event[ERROR_SITE] = 0
            return None
        row_bytes = self._row_bytes
        state_bytes = self._state_bytes
        rows = self._view[: count * row_bytes].tobytes()
        labels = self._labels
        steps = []
        for start in range(0, len(rows), row_bytes):
            middle = start + state_bytes
            bits = rows[middle : start + row_bytes]
            label = labels.get(bits)
            if label is None:
                label = labels[bits] = self._intern(self._decode_label(bits))
            steps.append((label, rows[start:middle]))
        return steps

    def _decode_label(self, bits: bytes) -> StepLabel:
        words = array("Q", bits).tolist()
        variables = self._label_layout

        def read(name: str) -> Value:
            slot = variables.slots[name]
            return packing.read(words, slot.word, slot.shift, variables.types[name])

        return self._labelled.read_label(read)

    def pack(self, state: State) -> bytes | None:
        """The packed row of a state; None if a value exceeds a capacity."""
        # The network comes last, and is the most likely to exceed one.
        if not all(is_member(state[name], t) for name, t in reversed(self.layout.types.items())):
            return None
        return array("Q", self.layout.pack(state)).tobytes()

    def make_reader(self, name: str) -> Callable[[bytes], Value]:
        """Returns a function that reads one variable. Equal values are mostly one object."""
        slot = self.layout.slots[name]
        t = self.layout.types[name]
        start = slot.word * WORD_BYTES
        end = start + _count_words(t) * WORD_BYTES
        shift = slot.shift
        mask = _mask(t)
        values = _Decoded(t)
        return lambda state: values[int.from_bytes(state[start:end], "little") >> shift & mask]


class _Decoded(dict[int, Value]):
    """A cache that decodes packed bits to values of one type.

    A map is decoded through a cache for its entries, since they recur more often than the whole
    map.
    """

    def __init__(self, t: Type) -> None:
        self.type = t
        self.entries: list[tuple[Value, int]] = []  # each key, and where its bits begin
        if isinstance(t, MapOf) and (cells := layout(t).array):
            for i, key in enumerate(values_of(t.key)):
                self.entries.append((key, cells.at(i).word * WORD + cells.at(i).shift))
            self.cell = _Decoded(t.val)
            self.cell_mask = _mask(t.val)

    def __missing__(self, bits: int) -> Value:
        if len(self) >= MAX_CACHED_VALUES:
            self.clear()
        value: Value
        if self.entries:
            cell = self.cell
            mask = self.cell_mask
            value = Map({key: cell[bits >> start & mask] for key, start in self.entries})
            value._hash = None  # saves an exception in `__hash__`
        else:
            words = array("Q", bits.to_bytes(_count_words(self.type) * WORD_BYTES, "little"))
            value = packing.read(words.tolist(), 0, 0, self.type)
        self[bits] = value
        return value


def _count_words(t: Type) -> int:
    """The number of words that a value of this type touches in a row."""
    return layout(t).words if layout(t).wide else 1


def _mask(t: Type) -> int:
    """The mask of the bits of a value of this type, once it is shifted down to bit 0."""
    return (1 << (layout(t).words * WORD if layout(t).wide else layout(t).bits)) - 1
