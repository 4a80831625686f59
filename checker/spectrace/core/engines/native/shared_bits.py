"""Distinguishes the properties that have no bit of their own (codegen/property_bits.py).

The native search reports properties as the bits of one word, of which 62 are usable. A *predicate*
is a condition on a state that must be reported: an invariant is violated or undefined, or a
`reachable` property is true. With more than 62 predicates, the last invariants share one bit, and
the last `reachable` properties get none. Step properties have a word of their own, and share its
last bit likewise. So the search may say no more than "one of these 30 invariants fails here".

`SharedBits` names the first property that fails in that state. Others may fail in other states of
the same level, and the properties without a bit still need their witnesses. So `RepeatedSearch`
repeats the search for each word-sized group of them, up to the depth of the first search. That is
necessary only after one of them is violated, and for more than 61 `reachable` properties.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property

import numpy as np

from spectrace.core.base.exits import StopCause
from spectrace.core.engines.native.codegen.compile import compile_program
from spectrace.core.engines.native.codegen.property_bits import (
    predicate_bits,
    predicates_without_bit,
    split_into_words,
    step_bits,
)
from spectrace.core.engines.native.jit.compiled import MachineCode
from spectrace.core.engines.native.programs import strip_program
from spectrace.core.engines.native.searching.calls import wrap_function
from spectrace.core.engines.native.searching.findings import SearchEvent
from spectrace.core.engines.native.searching.search import MemorySearch, SearchOutcome
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Kernel, Rows
from spectrace.core.engines.native.traces import unpack_row
from spectrace.core.engines.replay import Disagreement, evaluate_property, next_states
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import Program


class SharedBits:
    """Translates the bits that kernels report into the indices of a program's properties."""

    def __init__(self, program: Program, layout: StateLayout) -> None:
        self.program = program
        self.layout = layout
        self._bits = {"predicate": predicate_bits(program), "step": step_bits(program)}
        self._compiled: dict[tuple[int, ...], MachineCode] = {}

    def members(self, kind: str, bit: int) -> Sequence[int]:
        """The indices that a bit stands for in an event of this kind."""
        return self._bits[kind][bit] if kind in self._bits else [bit]

    def compile_predicates(self, indices: Sequence[int]) -> MachineCode:
        """Machine code whose `check` has one bit for each of these predicates."""
        key = tuple(indices)
        if key not in self._compiled:
            predicates = tuple(self.program.predicates[i] for i in indices)
            bare = strip_program(self.program, self.layout, predicates=predicates)
            self._compiled[key] = compile_program(bare, False, layout=self.layout)
        return self._compiled[key]

    def true_predicates(self, indices: Sequence[int], row: Rows) -> Iterator[int]:
        """The indices of the given predicates that are true in a state."""
        for word in split_into_words(indices):
            check = wrap_function(self.compile_predicates(word).addresses["check"], 3)
            hits = check(row.ctypes.data, 0, (1 << len(word)) - 1)
            yield from (index for bit, index in enumerate(word) if hits >> bit & 1)

    def identify(self, event: SearchEvent, row: Rows) -> SearchEvent:
        """The event with its bit replaced by the index of the first property that fails."""
        members = self.members(event.kind, event.which)
        if len(members) == 1:
            return replace(event, which=members[0])
        if event.kind == "predicate":
            failing = self.true_predicates(members, row)
        else:
            failing = self._false_steps(members, row)
        first = next(failing, None)
        if first is None:
            raise Disagreement("none of the properties that share a bit fails in its state")
        return replace(event, which=first)

    def _false_steps(self, indices: Sequence[int], row: Rows) -> Iterator[int]:
        """Yields those of these step properties that a step from this state violates."""
        instance = self.program.instance
        properties = [p for p in instance.properties if p.kind == "step"]
        state = unpack_row(self.layout, row)
        successors = next_states(instance, state)
        for index in indices:
            prop = properties[index]
            if any(evaluate_property(instance, prop, state, x) is False for x in successors):
                yield index


class RepeatedSearch:
    """Repeats a search with other properties. `make_search(kernel, max_depth)` prepares one."""

    def __init__(
        self,
        bits: SharedBits,
        first: StateStore,
        make_search: Callable[[Kernel, int | None], MemorySearch],
    ) -> None:
        self.bits = bits
        self.first = first
        self.make_search = make_search
        self._stopped_by: StopCause | None = None  # a limit that left a predicate undecided

    def resolve(self, outcome: SearchOutcome) -> SearchOutcome:
        """The outcome of the first search, with indices of properties in place of bits."""
        events = [event for shared in outcome.events for event in self._split_event(shared)]
        witnesses = {}
        # The `reachable` properties for which the first search could not record a witness.
        undecided = predicates_without_bit(self.bits.program)
        for bit, witness in outcome.witnesses.items():
            members = self.bits.members("predicate", bit)
            if len(members) == 1:
                witnesses[members[0]] = witness
            else:
                undecided += members
        self._stopped_by = None
        if outcome.stopped_by not in (StopCause.TIME, StopCause.INTERRUPT):
            # If the first search stopped early, the repetitions stop at the same depth.
            witnesses |= self._find_witnesses(
                undecided, None if outcome.stopped_by is None else outcome.depth
            )
        outcome = replace(outcome, events=events, witnesses=witnesses)
        if outcome.stopped_by is None and self._stopped_by is not None:
            return replace(outcome, stopped_by=self._stopped_by, exhausted=False)
        return outcome

    def _split_event(self, shared: SearchEvent) -> list[SearchEvent]:
        """An event for each property of the bit that fails in its level."""
        members = self.bits.members(shared.kind, shared.which)
        if len(members) == 1:
            return [replace(shared, which=members[0])]
        # This one is known even if a limit ends the repetition.
        identified = self.bits.identify(shared, self.first.row(shared.state_id))
        states = {identified.which: identified.state_id}
        if shared.kind == "step":
            states |= self._find_step_violations(members, shared.depth)
        else:
            states |= {
                index: state
                for index, (state, _) in self._find_witnesses(members, shared.depth).items()
            }
        return [
            replace(shared, which=index, state_id=state) for index, state in sorted(states.items())
        ]

    @cached_property
    def _kernel(self) -> Kernel:
        """The compiled spec as the first search saw it, but without predicates and deadlocks."""
        return replace(
            self.first.kernel, stop=0, watch=0, screen=0, suspects=0, check_deadlock=False
        )

    def _find_witnesses(
        self, indices: Sequence[int], depth: int | None
    ) -> dict[int, tuple[int, int]]:
        """For each predicate that is true within this depth, the first such state and its depth."""
        witnesses = {}
        for word in split_into_words(indices):
            code = self.bits.compile_predicates(word)
            kernel = replace(
                self._kernel,
                check=code.addresses["check"],
                touched=code.addresses["touched"],
                watch=(1 << len(word)) - 1,
                halts=self._kernel.halts + code.halts,
            )
            search = self.make_search(kernel, depth)
            try:
                outcome = search.run()
                for bit, (state, steps) in outcome.witnesses.items():
                    if (original_id := self._id_in_first(search.row(state))) is not None:
                        witnesses[word[bit]] = original_id, steps
            finally:
                search.close()
            if not witnesses.keys() >= set(word):
                self._stopped_by = self._stopped_by or outcome.stopped_by
        return witnesses

    def _find_step_violations(self, indices: Sequence[int], depth: int) -> dict[int, int]:
        """For each step property that a step from this level violates, the source of that step."""
        program = self.bits.program
        sources = {}
        for word in split_into_words(indices):
            steps = tuple(program.steps[i] for i in word)
            code = compile_program(
                replace(program, predicates=(), steps=steps), False, layout=self.bits.layout
            )
            kernel = replace(
                self._kernel,
                expand=code.addresses["expand"],
                successors=0,
                halts=self._kernel.halts + code.halts,
            )
            search = self.make_search(kernel, depth + 1)
            try:
                for event in search.run().events:
                    if event.kind != "step":
                        continue
                    original_id = self._id_in_first(search.row(event.state_id))
                    if original_id is not None:
                        sources[word[event.which]] = original_id
            finally:
                search.close()
        return sources

    def _id_in_first(self, row: Rows) -> int | None:
        """Returns the id of exactly this packed state in the first search, or None.

        With a view, that search may have stored another state with the same view instead.
        """
        state = self.first.find(row)
        return state if state is not None and np.array_equal(self.first.row(state), row) else None
