"""Carries the finished levels of a search over to an instance with larger capacities.

States are packed into rows of words, so a size that the spec leaves open, such as the length of a
sequence, gets a provisional *capacity*. If a value outgrows it, the search is repeated with a
larger one (sizing/widening.py). That would waste a long search. Instead, its finished breadth-first
levels are repacked into the wider rows, by a function that codegen/relayout.py generates, and the
new search continues after them.

This is sound because no value has outgrown its capacity in a step that led to these levels, or in a
property of their states. So the instance with larger capacities has the same first levels
(spec/typed/capacities.py).
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from spectrace.core.engines.native.codegen.property_bits import merge_properties
from spectrace.core.engines.native.codegen.relayout import generate_relayout_ir
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.jit.objects import build_module
from spectrace.core.engines.native.searching.checkpoint import SORTED, CheckpointError, SearchFolder
from spectrace.core.engines.native.searching.converted import ConvertedLevels
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.finished import CarriedLevels, FinishedLevels
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import Program

MIN_TRANSITIONS = 1 << 18  # a search with fewer is repeated faster than the conversion is compiled
OPTIMISE_FROM_STATES = 1 << 21  # from this many states on, it pays to optimise the conversion


@dataclass
class PreviousSearch:
    """The finished levels of a search, in memory or on disk, with its program and layout."""

    levels: FinishedLevels | SearchFolder
    program: Program
    layout: StateLayout
    layout_hash: str
    transition_cost: int = 1  # in ordinary transitions
    has_other_parents: bool = False  # were these levels carried over from yet another layout?
    is_complete: bool = False  # as in `CarriedLevels`

    def carry_over(
        self, program: Program, layout: StateLayout
    ) -> CarriedLevels | ConvertedLevels | None:
        """The finished levels, converted for larger capacities; None to start over instead."""
        levels = self.levels
        # The saved counts of transitions are by the position of the action.
        is_alike = [a.name for a in program.actions] == [a.name for a in self.program.actions]
        # Larger capacities can make more overflows possible, which have hidden variables.
        is_alike &= layout.types.keys() <= self.layout.types.keys()
        if isinstance(levels, SearchFolder):
            return self._carry_from_disk(levels, program, layout) if is_alike else None
        saved = levels.saved
        if saved.transitions * self.transition_cost < MIN_TRANSITIONS or not is_alike:
            levels.close()
            return None
        saved = replace(saved, witnesses=self._renumber(saved.witnesses, program))
        code = self._compile(layout, saved.ends[-1])
        has_other_parents = self.has_other_parents or layout != self.layout
        return CarriedLevels(levels, saved, *code, has_other_parents, self.is_complete)

    def _carry_from_disk(
        self, folder: SearchFolder, program: Program, layout: StateLayout
    ) -> ConvertedLevels | None:
        from spectrace.core.engines.native.searching.levels import DiskLevels

        try:
            saved = replace(folder, resumes=True).read(self.layout_hash)
        except CheckpointError:  # the disk was too full to save these levels
            return None
        # `saved` is (format, data), and SORTED is the format of a search from disk.
        if saved is None or saved[0] != SORTED:
            return None
        data = saved[1]
        counters = SearchCounters.from_saved(data)
        counters.witnesses = self._renumber(counters.witnesses, program)
        code = self._compile(layout, sum(data["sizes"]))
        levels = DiskLevels(folder, self.layout.words, self.layout_hash, data)
        return ConvertedLevels(levels, counters, *code)

    def _renumber(self, witnesses: dict[int, Any], program: Program) -> dict[int, Any]:
        """Returns the witnesses of `reachable` properties, keyed by their bits in `program`.

        The predicates that detect evaluation errors depend on the capacities, so the bits of all
        others may shift.
        """
        bits = {(p.kind, p.name): bit for bit, p in enumerate(merge_properties(program).predicates)}
        old = merge_properties(self.program).predicates
        named = {(old[bit].kind, old[bit].name): witness for bit, witness in witnesses.items()}
        return {bits[name]: witness for name, witness in named.items() if name in bits}

    def _compile(self, layout: StateLayout, states: int) -> tuple[int, object]:
        """Compiles the conversion. Returns its address, and the engine that owns the code."""
        effort = Effort.NONE if states < OPTIMISE_FROM_STATES else Effort.FULL
        engine, _ = build_module(generate_relayout_ir(self.layout, layout), effort)
        return engine.get_function_address("convert"), engine
