"""Carries the finished levels of a search over to an instance with larger capacities: machine code
that converts their rows.

No value has outgrown its capacity in a step that led to these levels, or in a property of their
states. So the instance with larger capacities has the same first levels (core/typed/capacities.py).
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from spectrace.core.lower.packing import StateLayout
from spectrace.core.lower.program import Program
from spectrace.engines.native.codegen.conversions import Conversions
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder
from spectrace.engines.native.codegen.module import ModuleBuilder
from spectrace.engines.native.codegen.operands import Mem, Val
from spectrace.engines.native.codegen.property_bits import merge_properties
from spectrace.engines.native.codegen.standalone import render_module
from spectrace.engines.native.jit.machine import has_fast_bmi2
from spectrace.engines.native.jit.objects import load_module
from spectrace.engines.native.searching.finished import CarriedLevels, FinishedLevels

MIN_TRANSITIONS = 1 << 18  # a search with fewer is repeated faster than the conversion is compiled
OPTIMISE_FROM_STATES = 1 << 21  # from this many states on, it pays to optimise the conversion
CONVERT = [
    ("ptr", "rows"),
    ("i64", "n"),
    ("ptr", "out"),
    ("ptr", "canonical"),
    ("i64", "plan"),
    ("ptr", "halted"),
]


@dataclass
class PreviousSearch:
    """The finished levels of a search, and what their rows and counters mean."""

    levels: FinishedLevels
    program: Program
    layout: StateLayout

    def carried(self, program: Program, layout: StateLayout) -> CarriedLevels | None:
        """These levels for the program of an instance with larger capacities; None if it is better
        to start over.
        """
        saved = self.levels.saved
        if saved.transitions < MIN_TRANSITIONS or [a.name for a in program.actions] != [
            a.name for a in self.program.actions
        ]:
            return None
        # Fault predicates depend on the capacities.
        bits = {(p.kind, p.name): bit for bit, p in enumerate(merge_properties(program).predicates)}
        old = merge_properties(self.program).predicates
        witnesses = {
            bits[old[bit].kind, old[bit].name]: found for bit, found in saved.witnesses.items()
        }
        engine, _ = load_module(
            _conversion(self.layout, layout), unoptimised=saved.ends[-1] < OPTIMISE_FROM_STATES
        )
        return CarriedLevels(
            self.levels,
            replace(saved, witnesses=witnesses),
            engine.get_function_address("convert"),
            engine,
        )


def _conversion(old: StateLayout, new: StateLayout) -> str:
    """The LLVM IR of the function `convert`, which is described at `CarriedLevels`."""
    fn = FunctionBuilder("convert", CONVERT, "i64", "nounwind")
    module = ModuleBuilder(extracts=has_fast_bmi2())
    gen = Conversions(fn, module)
    with fn.loop("%n") as (i, more, _):
        row = fn.word("%rows", fn.bin("mul", i, old.words))
        out = fn.word("%out", fn.bin("mul", i, new.words))

        def return_unless(fine: Bit) -> None:
            stop = fn.fresh("stop")
            go = fn.fresh("go")
            fn.branch(fine, go, stop)
            fn.label(stop)
            fn.ret(f"i64 {i}")
            fn.label(go)

        return_unless(fn.icmp("eq", fn.new("load volatile i64, ptr %halted, align 8"), 0))
        fn.zero(out, new.words)
        for name, t in new.types.items():
            v = Val(old.types[name], mem=Mem(row, old.slots[name].word, old.slots[name].shift))
            if v.type != t:  # a set that was a mask may now have a capacity
                return_unless(gen.fits(v, t))
            gen.store(Mem(out, new.slots[name].word, new.slots[name].shift), gen.convert(v, t))
        fn.branch(fn.new("icmp ne ptr %canonical, null"), merged := fn.fresh("merged"), more)
        fn.label(merged)
        fn.new(f"call i64 %canonical(ptr {out}, ptr {out}, i64 %plan)")
    fn.ret("i64 %n")
    return render_module(module, fn)


__all__ = ["PreviousSearch"]
