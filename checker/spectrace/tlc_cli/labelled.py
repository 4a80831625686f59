r"""Repeats a TLA+ search in machine code, and tells the action and arguments of each step.

`-dump` and `-coverage` need those (transitions.py), but the native engine, which compiles the
spec, does not keep arguments. So the model gets one more variable, which each action sets to its
*label*:

    \E m \in M : Send(m)    becomes    \E m \in M : label' = <<0, m>> /\ Send(m)

Here 0 is the position of the action. The VIEW leaves the label out, so the search finds the same
distinct states as before.

The engine stores a state as a row with a 32-bit *id* for each variable's value. It searches in
*slices*, between which Python can read the new states and edges.
"""

from __future__ import annotations

import ctypes
from array import array
from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import replace

import numpy as np

from spectrace.core.base.deadline import raise_if_stopped
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.kernels.fields import NO_PARENT
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.liveness.graph import Array
from spectrace.core.engines.native.searching.search import memory_budget
from spectrace.core.engines.native.tla.heap import SCALARS, decode_text
from spectrace.core.engines.native.tla.machine import Tuning
from spectrace.core.engines.native.tla.sequential import SequentialMachine, SequentialSearch
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.terms import Kind, Term, Variable, make, number, with_operands


def _add_labels(model: Model) -> Model:
    """Returns the model with the variable `label` as its last, which is 0 in the initial states."""
    assert model.init and model.next
    label = Variable("label", len(model.variables))
    actions: list[Action] = []

    # The next-state relation is a tree of disjunctions and `\E`. Its leaves are the actions, in the
    # order of `model.actions`, and the operands of each are its body and then its arguments.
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
    )


class LabelledSearch:
    """Repeats a search for up to `max_states` states. Action arguments must be constant.

    Raises NotCompilable and MemoryLimitExceeded.
    """

    def __init__(self, model: Model, evaluator: Evaluator, max_states: int) -> None:
        model = _add_labels(model)
        labelled = Evaluator(model, evaluator.context.options, evaluator.order)
        labelled.context.registers = dict(evaluator.context.registers)
        self.machine = machine = SequentialMachine(
            model, labelled, memory_budget(Limits()), 1, Tuning()
        )
        machine.compile()
        kernel = machine.make_kernel(model.check_deadlock)
        self.search = SequentialSearch(machine, kernel, Limits(max_states=max_states))
        self.search.heeds_exit = False  # the clock would end it elsewhere
        self._context = machine.make_context()

    def run_slices(self) -> Iterator[slice]:
        """Yields the numbers of the initial states, and then of those that each slice has found."""
        first = 0
        with self.machine.fallback.evaluator.session(), closing(self.search.run_slices()) as slices:
            for stopped in slices:
                self.machine.raise_error()
                raise_if_stopped(stopped)
                yield slice(first, first := self.search.partition.count)
                self.machine.optimise()

    def read_ids(self, states: slice | Array) -> Array:
        """Returns a row for each state: the id of each variable's value, then the label's."""
        ids = self.search.partition.rows()[states, self.machine.key_words :].copy().view(np.uint32)
        return ids[:, list(self.machine.layout.places)]

    def take_edges(self) -> Array:
        """Removes the edges of the last slice, and returns their sources, targets and label ids."""
        # A record has the numbers of the source and the target, and then the ids of the target's
        # variables. `places` has the column of each variable, and the label is the last.
        records = np.concatenate(self.search.edges).view(np.uint32)
        self.search.edges.clear()
        self.search.memory += records.nbytes  # the search had deducted them from its budget
        edges = records[records[:, 1] != NO_PARENT]  # such a target is beyond the limit
        return np.asarray(edges[:, [0, 1, 2 + self.machine.layout.places[-1]]].T, np.int64)

    def show(self, values: Sequence[int]) -> list[str] | None:
        """Returns a line of text for each value's id; None if one is too long or too deep."""
        ids = array("I", values)
        size = SCALARS.write_lines(self._context.address, *ids.buffer_info())
        *lines, _ = decode_text(ctypes.string_at(self._context.words[h.STACK], size)).split("\n")
        return lines if len(lines) == len(ids) else None
