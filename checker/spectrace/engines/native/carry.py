"""Carries the finished levels of a search over to an instance with larger capacities.

No value has outgrown its capacity in a step that led to these levels, or in a property of their
states. So the instance with larger capacities has the same first levels (spec/typed/capacities.py).
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from spectrace.engines.native.codegen.property_bits import merge_properties
from spectrace.engines.native.codegen.relayout import generate_relayout_ir
from spectrace.engines.native.jit.machine import Effort
from spectrace.engines.native.jit.objects import build_module
from spectrace.engines.native.searching.finished import CarriedLevels, FinishedLevels
from spectrace.spec.lower.packing import StateLayout
from spectrace.spec.lower.program import Program

MIN_TRANSITIONS = 1 << 18  # a search with fewer is repeated faster than the conversion is compiled
OPTIMISE_FROM_STATES = 1 << 21  # from this many states on, it pays to optimise the conversion


@dataclass
class PreviousSearch:
    """The finished levels of a search, and what their rows and counters mean."""

    levels: FinishedLevels
    program: Program
    layout: StateLayout

    def carry_over(self, program: Program, layout: StateLayout) -> CarriedLevels | None:
        """These levels, converted for larger capacities; None if it is better to start over."""
        saved = self.levels.saved
        if saved.transitions < MIN_TRANSITIONS:
            return None
        if [a.name for a in program.actions] != [a.name for a in self.program.actions]:
            return None
        # Fault predicates depend on the capacities.
        bits = {(p.kind, p.name): bit for bit, p in enumerate(merge_properties(program).predicates)}
        old = merge_properties(self.program).predicates
        witnesses = {
            bits[old[bit].kind, old[bit].name]: witness for bit, witness in saved.witnesses.items()
        }
        effort = Effort.NONE if saved.ends[-1] < OPTIMISE_FROM_STATES else Effort.FULL
        engine, _ = build_module(generate_relayout_ir(self.layout, layout), effort)
        convert = engine.get_function_address("convert")
        return CarriedLevels(self.levels, replace(saved, witnesses=witnesses), convert, engine)
