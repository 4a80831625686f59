r"""Finds the instances of a safety property that have a bad prefix in the graph of a TLA+ search.

core/tla/safety.py defines these terms. Each stage of a prefix is compiled once, with its bound
names free. For 64 instances at a time, each state has a *mask* with the bits of those that have
passed the stages so far on some path to it. A stage keeps the bits in which it is true, and these
are then spread along the edges. So in `[](P => []Q)`, Q needs a value only after P.
"""

from __future__ import annotations

import time
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial

import numpy as np

from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.liveness.chunks import run_in_chunks
from spectrace.core.engines.native.liveness.graph import Array
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.tla.graph import NO_EDGES, ROUND, Edges, Numbers, TlaGraph
from spectrace.core.engines.native.tla.heap import Unrepresentable
from spectrace.core.engines.native.tla.rewriting import count_uses
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.native.tla.search import UNOPTIMISED_SECONDS, TlaMemorySearch
from spectrace.core.tla.safety import BadPrefix, Instance, list_inductions, list_instances
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.terms import TRUE, Kind, Level, Term, make
from spectrace.core.tla.semantics.values import Value

KERNELS = get_kernels("heap/instances")

MASK_BITS = 64
# Each thread caches results by the ids that a stage reads. A cache that is larger than the
# processor's pays only if a miss takes many evaluations.
SMALL_CACHE = 1 << 12
LARGE_CACHE = 1 << 18
FEW_INSTANCES = 8
CACHE_COLUMNS = 5
FIRST_ROUND = 512  # states
NO_IDS = np.zeros((1, 0), np.int64)  # one instance without names
SAMPLE_STRIDE = 251  # of the states in which an induction is tried first


class Undecided(Exception):
    """A stage or the set of a quantifier has no value, or none that machine code can hold."""


class SafetyGraph(TlaGraph):
    """A graph that finds bad prefixes, and whose lists of atoms may grow after it is built.

    prefixes: those that it will be asked for.
    """

    @with_deep_stack
    def __init__(
        self,
        exploration: TlaExploration,
        state_atoms: Sequence[Term],
        action_atoms: Sequence[Term],
        prefixes: Sequence[BadPrefix],
    ) -> None:
        assert isinstance(exploration.search, TlaMemorySearch)
        steps = [x.stages[-1] for x in prefixes if x.stages[-1].level is Level.ACTION]
        actions = [*action_atoms, *steps]  # under a VIEW, these need the arrivals
        super().__init__(
            exploration.machine, exploration.search, [], actions, exploration._searched
        )
        self._growing_atoms = state_atoms, action_atoms

    def state_truth(self, atom: int, states: Numbers) -> Array:
        self._update_atoms()
        return super().state_truth(atom, states)

    def step_truth(self, atom: int, sources: Numbers, edges: Edges) -> Array:
        self._update_atoms()
        return super().step_truth(atom, sources, edges)

    @with_deep_stack
    def _update_atoms(self) -> None:
        predicates, actions = self._growing_atoms
        self._compile(predicates[self._first_action :])
        self._atoms = [*predicates, *actions]
        self._first_action = len(predicates)

    @with_deep_stack
    def find_instances(self, prefix: BadPrefix) -> list[tuple[int, Instance]]:
        """The instances that have this prefix, each after the first state in which it can end.

        Raises Undecided.
        """
        names = [name for name, _ in prefix.binders]
        try:
            instances = list_instances(prefix, self._machine.fallback.evaluator)
            # Induction takes one pass for all instances. Under a VIEW, it would be about the
            # arrivals, and not about the stored states that the paths pass.
            may_induce = len(instances) > MASK_BITS and not self._machine.model.view
            if may_induce and any(map(self._hold_everywhere, list_inductions(prefix))):
                return []
            for name, domain in prefix.binders:  # flat code guesses a name's shape from its set
                count_uses(self._machine.units.uses, make(Kind.FORALL, domain, TRUE, data=name))
            return [
                (state, {(x.data.text, value) for x, value in zip(names, values, strict=True)})
                for first in range(0, len(instances), MASK_BITS)
                for state, values in self._follow(prefix, instances[first : first + MASK_BITS])
            ]
        except EvaluationError, Unrepresentable:
            raise Undecided from None

    def _hold_everywhere(self, conditions: list[Term]) -> bool:
        with suppress(Undecided):
            for stride in (SAMPLE_STRIDE, 1):
                for condition in conditions:
                    masks = np.zeros(len(self._rows), np.int64)
                    masks[::stride] = 1
                    self._filter(masks, make(Kind.NOT, condition), [], NO_IDS, LARGE_CACHE)
                    if masks.any():
                        return False
            return True
        return False

    def _follow(
        self, prefix: BadPrefix, instances: list[tuple[Value, ...]]
    ) -> Iterator[tuple[int, tuple[Value, ...]]]:
        """Does the work of `find_instances` for as many instances as a mask has bits."""
        with self._machine.borrow() as context:
            encode = partial(self._machine.heap.encode, context=context)
            ids = np.array([list(map(encode, values)) for values in instances], np.int64)
        count = len(self._rows)
        masks = np.zeros(count, np.int64)
        all_bits = (1 << len(instances)) - 1
        masks.view(np.uint64)[self.initial] = all_bits
        entries = SMALL_CACHE if len(instances) <= FEW_INSTANCES else LARGE_CACHE
        is_full = True  # have the stages so far kept all bits?
        for position, stage in enumerate(prefix.stages):
            if position and is_full:  # each stored state is reachable
                masks.view(np.uint64)[:] = all_bits
            elif position:
                ring = np.empty(count, np.int32), np.zeros(count, np.uint8)
                KERNELS.spread_masks(self.ends, self.targets, masks, *ring)
            if stage is not TRUE:
                self._filter(masks, stage, [name for name, _ in prefix.binders], ids, entries)
                is_full = False
        np.bitwise_or.accumulate(masks, out=masks)
        for bit, values in enumerate(instances):
            first = bisect_left(masks, 1, key=lambda mask: mask >> bit & 1)
            if first < count:
                yield first, values

    def _filter(
        self, masks: Array, term: Term, names: list[Term], ids: Array, entries: int
    ) -> None:
        """Keeps the bits for which a term is true in the state, or on one of its edges.

        ids: for each bit, the values of the names.
        entries: the size of a cache.

        Raises Undecided.
        """
        machine = self._machine
        (unit,) = machine.add_formulas([term])
        words = np.array(list(map(machine.units.word_of, names)), np.int64)
        places = [
            ~place if name.kind is Kind.NEXT else place
            for name in term.free.difference(names)
            for place in machine.layout.list_places(name.data.index)
        ]
        formula = unit, words, ids, np.array(places, np.int64)
        arrivals = 0 if self._arrivals is None else address_of(self._arrivals)
        edges = self.ends if term.level is Level.ACTION else NO_EDGES, self.targets, arrivals
        caches: dict[int, Array] = defaultdict(
            partial(np.zeros, (entries, CACHE_COLUMNS), np.int64)
        )

        def evaluate(thread: int, chunk: range) -> int:
            states = caches[thread], self._rows, chunk.start, chunk.stop, masks
            with machine.borrow() as context:
                return KERNELS.filter_masks(context.address, *formula, *states, *edges)

        pool = self._partition.pool
        done = 0
        with self._watching(len(masks)):
            while done < len(masks):
                # A state may take a thousand evaluations, so the first rounds are very short.
                size = min(ROUND * pool.threads, FIRST_ROUND + done // 2)
                states = range(done, len(masks))[:size]
                done = run_in_chunks(pool, states, evaluate)
                self._end_round(0)
                if done < states.stop:
                    raise Undecided
                if time.thread_time() - self._started > UNOPTIMISED_SECONDS:
                    machine.optimise()
