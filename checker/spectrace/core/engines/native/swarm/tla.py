r"""Prepares a TLA+ model for swarm walks, the random search for deep bugs.

The model is compiled by ../tla/, where a state is a *row* of 32-bit ids of interned values. Swarm
walks (__init__.py) steer towards states that look new. For that they see a state as *features*,
which are variables or their fields, and as *groups*, which stand for processes
(../kernels/walks/swarm_fields.py). TLA+ has no types that would give these, so they are guessed
from the first initial state. Each field of a record is a feature, and the keys of the outermost
other function are the groups.

    node = [n \in Node |-> [term |-> 0, log |-> <<>>]]

This has the features `node[_].term` and `node[_].log`, with a group for each n. A poor guess only
steers the walks less well.

The kernels find a feature by its *part*: the index of the variable, and a path of positions in
nested functions, padded with END. On that path, EACH stands for the `[_]`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from dataclasses import replace

import numpy as np

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.walks import swarm_fields as f
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.worker import first_cap
from spectrace.core.engines.native.swarm.space import (
    Feature,
    Fields,
    Rows,
    StateSpace,
    describe_features,
    limit_features,
)
from spectrace.core.engines.native.tla.heap import STEPS
from spectrace.core.engines.native.tla.machine import Machine, Tuning
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.terms import Kind
from spectrace.core.tla.semantics.values import State

KERNELS = get_kernels("walks/swarm_ids")
MAX_INITIAL = 1 << 20  # walks begin in the first so many initial states
MAX_PATH = f.PART_WORDS - 2  # items on the path of a part, between its variable and END


class TlaSpace(StateSpace):
    """A model as swarm walks see it. Creating it compiles the model.

    Raises NotCompilable, MemoryLimitExceeded.

    evaluator: it must have no SYMMETRY, and be in a session.
    memory: the bytes for values. They only grow, so a new space is needed when they are full.
    """

    step_cost = 4

    def __init__(self, model: Model, evaluator: Evaluator, memory: int, threads: int) -> None:
        self.model = model
        self.machine = Machine(replace(model, view=None), evaluator, memory, threads, Tuning())
        self.machine.labels_steps = True
        self.machine.compile()
        self.words = self.machine.words
        self.actions = [action.name for action in model.actions]
        self.is_parallel = evaluator.context.options.quiet or not self.machine.has_effects
        self.has_initial_failure = False
        """Is there an evaluation error in the initial predicate, or a violation in its states?"""
        self.initial = self._list_initial()
        self._features = self._describe_features()
        self._contexts = ExitStack()

    def _list_initial(self) -> Rows:
        """Returns up to MAX_INITIAL initial states, and sets `has_initial_failure`.

        The kernel returns -1 after an error, and more than `cap` if the buffer is too small.
        """
        cap = first_cap(self.words)
        with self.machine.borrow() as context:
            context.words[h.UNCHECKED] = 0  # evaluate the properties too
            while True:
                rows = np.zeros((cap, self.words), np.uint64)
                count = STEPS.list_steps(context.address, 0, address_of(rows), cap)
                self.machine.raise_error()
                self.has_initial_failure = count < 0 or bool(context.words[h.VIOLATED])
                if count <= cap or cap == MAX_INITIAL or self.has_initial_failure:
                    return rows[: max(0, count)]
                cap = min(8 * cap, MAX_INITIAL)

    def make_fields(self) -> Fields:
        context = self._contexts.enter_context(self.machine.borrow())
        memo = np.zeros(h.MEMO_CONTEXT + 1, np.int64)
        memo[h.MEMO_CONTEXT] = context.address
        return {
            **self._features,
            f.EXPAND: KERNELS.address("expand_ids"),
            f.JUDGE: KERNELS.address("judge_ids"),
            f.DESCRIBE: KERNELS.address("describe_ids"),
            f.COMPARE: KERNELS.address("compare_ids"),
            f.DEADLOCK: int(self.model.check_deadlock),
            f.CONTEXT: context.address,
            f.LIST_STEPS: STEPS.address("list_steps"),
            f.SCREEN: STEPS.address("screen"),
            f.MEMO: memo,
            f.HASHES: np.zeros(2 * f.HASH_CACHE, np.int64),
            f.STACK: np.zeros(2 * f.MAX_PENDING, np.int64),
        }

    def release(self) -> None:
        self._contexts.close()

    @property
    def halts(self) -> Sequence[int]:
        return [self.machine.heap.address + 8 * h.HALT]

    @property
    def is_full(self) -> bool:
        """Has a value not fitted? Then no more code runs in this space."""
        return bool(self.machine.heap.words[h.FULL])

    def optimise(self) -> None:
        self.machine.optimise()

    def decode(self, rows: Rows) -> list[State]:
        return list(map(self.machine.decode_row, rows))

    def encode(self, states: Sequence[State]) -> Rows:
        """The rows of a behaviour."""
        rows = [self.machine.encode_row(state, level) for level, state in enumerate(states, 1)]
        return np.array(rows, np.uint64)

    def _describe_features(self) -> Fields:
        """The features of the variables, which are split by their values in an initial state."""
        model = self.model
        properties = (*model.invariants, *model.action_properties)
        names = [name for formula in properties for name in formula.term.free]
        relevant = {name.data for name in names if name.kind in (Kind.VARIABLE, Kind.NEXT)}
        first = self.initial[0] if len(self.initial) else np.zeros(self.words, np.uint64)
        ids = first[self.machine.key_words :].view(np.uint32).tolist()
        features = []
        self._groups = 2  # the common group, and at least one process; `_split` raises this
        for index, variable in enumerate(model.variables):
            for path in self._split(ids[index], []):
                part = [index, *path, *[f.END] * (MAX_PATH + 1 - len(path))]
                features.append(Feature([part], variable in relevant))
        return describe_features(limit_features(features), self._groups)

    def _split(self, value: int, path: list[int]) -> Iterator[list[int]]:
        """Yields the path to each feature in the value with this id, which is itself at `path`.

        A path goes through any records, but through at most one other function.
        """
        heap = self.machine.heap
        # The three lowest bits of an id give the kind of its value.
        is_function = value & 7 == h.FUNCTION and len(path) < MAX_PATH
        items = heap.items(value) if is_function else ()
        if items and self._is_record(value):
            for index, item in enumerate(items):
                yield from self._split(item, [*path, index])
        elif items and f.EACH not in path:
            self._groups = max(self._groups, min(1 + len(items), f.MAX_GROUPS))
            yield from self._split(items[0], [*path, f.EACH])
        else:
            yield path

    def _is_record(self, function: int) -> bool:
        """Is a function a record, rather than a function from the names of processes?

        Both have strings as keys, but processes usually all start with the same value.
        """
        heap = self.machine.heap
        value = heap.decode(function)
        has_names = isinstance(value, dict) and all(isinstance(key, str) for key in value)
        return has_names and len(set(heap.items(function))) > 1
