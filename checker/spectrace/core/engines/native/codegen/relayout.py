"""Compiles the function that converts stored states to a wider layout (../carry.py).

States are packed into *rows* of words, with limited room for each sequence, set or number. If a
value outgrows it, the search continues with a wider layout, and this function repacks the states
found so far, variable by variable. With symmetry, each new row is made canonical again, by the
search's function `canonical` and its argument `plan`.
"""

from __future__ import annotations

from spectrace.core.engines.native.codegen.llvm.emit import Bit, FunctionBuilder
from spectrace.core.engines.native.codegen.llvm.module import Emitter, ModuleBuilder
from spectrace.core.engines.native.codegen.values.conversions import convert, fits_type
from spectrace.core.engines.native.codegen.values.operands import locate_variable
from spectrace.core.engines.native.codegen.values.packed import store
from spectrace.core.engines.native.jit.machine import has_fast_bmi2
from spectrace.core.spec.lower.packing import StateLayout

PARAMETERS = [
    ("ptr", "rows"),
    ("i64", "n"),
    ("ptr", "out"),
    ("ptr", "canonical"),
    ("i64", "plan"),
    ("ptr", "halted"),
]


def generate_relayout_ir(old: StateLayout, new: StateLayout) -> str:
    """The LLVM IR of `convert`, which converts `n` rows and returns how many it has converted.

    It stops early at a row that does not fit, or if the flag at `halted` is set. Unless `canonical`
    is null, it calls that function with `plan` on each new row.
    """
    fn = FunctionBuilder("convert", PARAMETERS, "i64", "nounwind")
    gen = Emitter(fn, ModuleBuilder(has_fast_bmi2()))
    with fn.loop("%n") as (i, more, _):
        old_row = fn.word("%rows", fn.mul(i, old.words))
        new_row = fn.word("%out", fn.mul(i, new.words))

        def return_unless(condition: Bit) -> None:
            with fn.only_if(fn.not1(condition)):
                fn.ret(f"i64 {i}")

        return_unless(fn.is_zero(fn.emit("load volatile i64, ptr %halted, align 8")))
        fn.zero(new_row, new.words)
        for name, t in new.types.items():
            value = locate_variable(old, name, old_row)
            if value.type != t:  # a set that was a mask may now have a capacity
                return_unless(fits_type(gen, value, t))
            store(gen, locate_variable(new, name, new_row).location, convert(gen, value, t))

        fn.continue_if(fn.emit("icmp ne ptr %canonical, null"), more)
        fn.emit(f"call i64 %canonical(ptr {new_row}, ptr {new_row}, i64 %plan)")
    fn.ret("i64 %n")
    return gen.module.render(fn)
