"""The steps of a TLA+ model with their actions and arguments, from machine code.

The code does not keep arguments. So the model gets one more variable, which each action sets to its
label, and which the view leaves out.
"""

from __future__ import annotations

import ctypes
import struct
from array import array
from collections.abc import Iterator, Sequence
from dataclasses import replace
from operator import itemgetter

import numpy as np

from spectrace.base.deadline import raise_if_stopped
from spectrace.base.limits import Limits
from spectrace.engines.native.kernels.heap import heap_fields as h
from spectrace.engines.native.searching.memory import address_of
from spectrace.engines.native.searching.search import memory_budget
from spectrace.engines.native.tla.heap import SCALARS, STEPS, decode_text
from spectrace.engines.native.tla.machine import Machine, Tuning
from spectrace.engines.native.tla.search import TlaMemorySearch
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Evaluator
from spectrace.tla.semantics.model import Action, Formula, Model
from spectrace.tla.semantics.terms import Kind, Term, Variable, make, number, with_operands
from spectrace.tla.semantics.values import State

FIRST_ROOM = 64  # for the successors of one state
OPTIMISING_INTERVAL = 1 << 15  # states


def _add_labels(model: Model) -> Model:
    """A label is a tuple of the position of the action and its arguments."""
    assert model.init and model.next
    label = Variable("label", len(model.variables))
    actions: list[Action] = []

    def mark(term: Term) -> Term:
        if term.kind is Kind.OR:
            return with_operands(term, map(mark, term.operands))
        if term.kind is Kind.EXISTS:
            return with_operands(term, [term.operands[0], mark(term.operands[1])])
        value = make(Kind.TUPLE, number(len(actions)), *term.operands[1:])
        assignment = make(Kind.EQUAL, make(Kind.NEXT, data=label), value)
        marked = with_operands(term, [make(Kind.AND, assignment, term.operands[0])])
        actions.append(replace(model.actions[len(actions)], term=marked))
        return marked

    relation = mark(model.next)
    unlabelled = make(Kind.EQUAL, make(Kind.VARIABLE, data=label), number(0))
    variables = make(Kind.TUPLE, *(make(Kind.VARIABLE, data=each) for each in model.variables))
    return replace(
        model,
        variables=(*model.variables, label),
        comparison_order=(*(model.comparison_order or range(label.index)), label.index),
        init=make(Kind.AND, unlabelled, model.init),
        next=relation,
        actions=tuple(actions),
        view=model.view or Formula("", variables, model.actions[0].location),
        invariants=(),
        initial_properties=(),
        action_properties=(),
    )


class LabelledMachine:
    """Lists states as the bytes of their rows. The arguments of all actions must be constant.

    Raises NotCompilable and MemoryLimitExceeded.
    """

    def __init__(self, evaluator: Evaluator) -> None:
        model = _add_labels(evaluator.model)
        labelled = Evaluator(model, evaluator.context.options, evaluator.order)
        labelled.context.registers = dict(evaluator.context.registers)
        self._machine = machine = Machine(model, labelled, memory_budget(Limits()), 1, Tuning())
        machine.compile()
        machine.heap.words[h.SKIPS_STUTTERING] = 0
        self.decode = machine.heap.decode
        self._context = machine.make_context()
        self._context.words[h.UNCHECKED] = 1
        self._row_bytes = 8 * machine.words
        self._key_bytes = 8 * machine.layout.compared
        *places, label = (2 * machine.key_words + place for place in machine.layout.places)
        self._label = slice(4 * label, 4 * label + 4)
        self._unpack = struct.Struct(f"{2 * machine.words}I").unpack
        self._select = itemgetter(*places, label)
        # It is called for each state, and STEPS converts arguments slowly.
        self._list_steps = ctypes.PYFUNCTYPE(*[ctypes.c_int64] * 5)(STEPS.address("list_steps"))
        self._write_lines = ctypes.PYFUNCTYPE(*[ctypes.c_int64] * 4)(SCALARS.address("write_lines"))
        self._source = np.zeros(self._row_bytes, np.uint8).data
        self._source_address = address_of(np.asarray(self._source))
        self._make_room(FIRST_ROOM)
        self._expanded = 0
        self.is_counting = False
        self.generated = np.zeros(len(model.actions), np.int64)
        """The steps of each action while `is_counting`, with duplicates and those that are cut."""

    def _make_room(self, rows: int) -> None:
        self._room = rows
        out = np.zeros(rows * self._row_bytes, np.uint8)
        self._out = out.data
        self._out_address = address_of(out)

    def list_initial(self) -> list[tuple[bytes, bytes, bytes]] | None:
        """As `expand` does."""
        return self._list(0)

    def expand(self, row: bytes) -> list[tuple[bytes, bytes, bytes]] | None:
        """The key, row and label of each successor within the constraints; None after an error."""
        self._expanded += 1
        if not self._expanded % OPTIMISING_INTERVAL:
            self._machine.optimise()
        self._source[:] = row
        successors = self._list(self._source_address)
        if self.is_counting and successors is not None:
            self.generated += self._context.fired
        return successors

    def _list(self, source: int) -> list[tuple[bytes, bytes, bytes]] | None:
        rows = self._list_steps(self._context.address, source, self._out_address, self._room)
        if rows > self._room:
            self._make_room(4 * rows)
            return self._list(source)
        self._machine.raise_error()
        if rows < 0:
            return None
        size = self._row_bytes
        key = self._key_bytes
        label = self._label
        data = self._out[: rows * size].tobytes()
        return [
            ((row := data[start : start + size])[:key], row, row[label])
            for start in range(0, len(data), size)
        ]

    def list_reachable(self, max_states: int) -> Iterator[bytes]:
        """The rows that a whole search with one thread stores, in its order."""
        machine = self._machine
        kernel = machine.make_kernel(check_deadlock=False)
        limits = Limits(max_states=max_states + 1)
        search = TlaMemorySearch(machine, kernel, limits, 1, lambda _: machine.optimise())
        try:
            outcome = search.run()
            machine.raise_error()
            raise_if_stopped(outcome.stopped_by)
            for rows in search.states():
                yield from map(bytes, rows[:max_states])
        finally:
            search.close()

    def count_last(self) -> int:
        """How many states TLC generates for the last list."""
        return self._context.words[h.GENERATED]

    def encode(self, state: State, level: int) -> tuple[bytes, bytes]:
        """The key and the row of a state. Raises EvaluationError."""
        row = self._machine.encode_row((*state, 0), level)
        if row is None:
            raise EvaluationError("the VIEW has no value")
        return row.tobytes()[: self._key_bytes], row.tobytes()

    def show(self, values: Sequence[int]) -> list[str] | None:
        """The text of each id on one line; None if they are too long or too deep."""
        ids = array("I", values)
        size = self._write_lines(self._context.address, *ids.buffer_info())
        *lines, _ = decode_text(ctypes.string_at(self._context.words[h.STACK], size)).split("\n")
        return lines if len(lines) == len(ids) else None

    def read_ids(self, row: bytes) -> Sequence[int]:
        """The id of each variable's value."""
        ids: Sequence[int] = self._select(self._unpack(row))
        return ids[:-1]
