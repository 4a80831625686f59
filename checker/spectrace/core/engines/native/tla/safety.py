r"""Finds the valuations for which a safety property has a bad prefix in a TLA+ state graph.

core/tla/safety.py defines these terms. Each stage of a prefix is compiled once, with its bound
names free. For 64 valuations (`instances`) at a time, each state has a mask with the bits of
those that have passed the stages so far on some path to it. A stage keeps the bits in which it is
true, and these are then spread along the edges. So in `[](P => []Q)`, Q needs a value only after P.
"""

from __future__ import annotations

import time
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import batched
from operator import itemgetter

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
FIRST_PARTS = 256, 16  # of the states, in which a violation is looked for before all are

Batch = Sequence[tuple[Value, ...]]  # for each bit of a mask, the values of the bound names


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
        self._optimises_from = time.process_time() + UNOPTIMISED_SECONDS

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
    def find_instances(self, prefixes: Sequence[BadPrefix]) -> tuple[list[Instance], bool]:
        """Returns instances that have one of the prefixes, and whether these are all.

        Those that end in earlier states come first. The list is empty only if there are none.

        Raises Undecided.
        """
        total = self._count
        try:
            batches = [batch for prefix in prefixes for batch in self._list_batches(prefix)]
            counts = [total // part for part in FIRST_PARTS if total // part >= FIRST_ROUND]
            for count in (*counts, total):
                if found := [x for batch in batches for x in self._follow(*batch, count)]:
                    return [x for _, x in sorted(found, key=itemgetter(0))], count == total
        except EvaluationError, Unrepresentable:
            raise Undecided from None
        return [], True

    def _list_batches(self, prefix: BadPrefix) -> Iterator[tuple[BadPrefix, Batch]]:
        """Yields the instances of a prefix in batches, unless an induction rules it out."""
        instances = list_instances(prefix, self._machine.fallback.evaluator)
        # Induction takes one pass for all instances. Under a VIEW, it would be about the arrivals,
        # and not about the stored states that the paths pass.
        may_induce = len(instances) > MASK_BITS and not self._machine.model.view
        if may_induce and self.rules_out(prefix):
            return
        for name, domain in prefix.binders:  # flat code guesses a name's shape from its set
            count_uses(self._machine.units.uses, make(Kind.FORALL, domain, TRUE, data=name))
        for batch in batched(instances, MASK_BITS, strict=False):
            yield prefix, batch

    @with_deep_stack
    def rules_out(self, prefix: BadPrefix) -> bool:
        """Does an induction show that no instance has this prefix?"""
        return any(map(self._hold_everywhere, list_inductions(prefix)))

    def _hold_everywhere(self, conditions: list[Term]) -> bool:
        with suppress(Undecided):
            for stride in (SAMPLE_STRIDE, 1):
                for condition in conditions:
                    masks = np.zeros(self._count, np.int64)
                    masks[::stride] = 1
                    self._filter(masks, make(Kind.NOT, condition), [], NO_IDS, LARGE_CACHE)
                    if masks.any():
                        return False
            return True
        return False

    def _follow(
        self, prefix: BadPrefix, instances: Batch, count: int
    ) -> Iterator[tuple[int, Instance]]:
        """Yields the instances that have the prefix within the first `count` states.

        Each comes after the first state in which that can end.
        """
        names = [name for name, _ in prefix.binders]
        with self._machine.borrow() as context:
            encode = partial(self._machine.heap.encode, context=context)
            ids = np.array([list(map(encode, values)) for values in instances], np.int64)
        masks = np.zeros(count, np.int64)
        all_bits = (1 << len(instances)) - 1
        masks.view(np.uint64)[: len(self.initial)] = all_bits
        entries = SMALL_CACHE if len(instances) <= FEW_INSTANCES else LARGE_CACHE
        is_full = True  # have the stages so far kept all bits?
        for position, stage in enumerate(prefix.stages):
            if position and is_full:  # each stored state is reachable
                masks.view(np.uint64)[:] = all_bits
            elif position:
                ring = np.empty(count, np.int32), np.zeros(count, np.uint8)
                KERNELS.spread_masks(self.ends, self.targets, masks, *ring)
            if stage is not TRUE:
                self._filter(masks, stage, names, ids, entries)
                is_full = False
        np.bitwise_or.accumulate(masks, out=masks)
        for bit, values in enumerate(instances):
            first = bisect_left(masks, 1, key=lambda mask: mask >> bit & 1)
            if first < count:
                yield first, {(x.data.text, value) for x, value in zip(names, values, strict=True)}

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
        rows, is_action = self._rows, term.level is Level.ACTION
        arrivals = address_of(self._arrivals) if is_action and self._arrivals is not None else 0
        edges = self.ends if is_action else NO_EDGES, self.targets, arrivals
        caches: dict[int, Array] = defaultdict(
            partial(np.zeros, (entries, CACHE_COLUMNS), np.int64)
        )

        def evaluate(thread: int, chunk: range) -> int:
            states = caches[thread], rows, chunk.start, chunk.stop, masks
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
                if time.process_time() > self._optimises_from:
                    machine.optimise()
