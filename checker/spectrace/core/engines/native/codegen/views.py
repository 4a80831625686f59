"""Compiles the function that computes the view of a state (../viewed.py).

With `view x, y % 2`, the search treats states as equal if these values agree, as with TLC's VIEW.
It stores each state as a *row* of packed words with the view in front, and compares only those
first words. The function that is generated here fills them in for each successor. With symmetry it
then makes the view canonical, and leaves the state behind it as it is.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.engines.native.codegen.costs import CostModel
from spectrace.core.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder
from spectrace.core.engines.native.codegen.llvm.module import ModuleBuilder
from spectrace.core.engines.native.codegen.values.operands import locate_variable
from spectrace.core.engines.native.codegen.values.packed import store
from spectrace.core.engines.native.jit.machine import has_fast_bmi2
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.typed import ir


def generate_view_ir(
    state: StateLayout,
    view: StateLayout,
    checks: Iterable[ir.Check],
    view_parts: Iterable[tuple[str, ir.Expr]],
) -> str:
    """The LLVM IR of `look(src, out, how)`, which writes the view and then the state to `out`.

    `src` and `out` may be the same address. `how` points to the address of the function for
    canonical forms (null without symmetry), followed by its plan.

    state: the layout of the rows, whose first words are reserved for the view.
    view: the layout of these words.
    checks: the conditions under which the view is defined; otherwise its words are 0.
    view_parts: the name of each part of the view, and its total expression.
    """
    params = [("ptr", "src"), ("ptr", "out"), ("ptr", "how")]
    fn = FunctionBuilder("look", params, "i64", "nounwind")
    gen = ExpressionEmitter(fn, ModuleBuilder(has_fast_bmi2()), state, CostModel())
    row = fn.alloca(state.words)
    ready = fn.fresh("ready")
    fn.zero(row, view.words)
    fn.copy(fn.word(row, view.words), fn.word("%src", view.words), state.words - view.words)

    for check in checks:  # states without a view are merged, and one of them reports the error
        gen.continue_if(check.cond, ready, {})
    for name, e in view_parts:
        target = locate_variable(view, name, row)
        store(gen, target.location, gen.value_as(e, {}, target.type))

    fn.label(ready)
    fn.copy("%out", row, state.words)
    canonical = fn.emit("load ptr, ptr %how, align 8")
    with fn.only_if(fn.emit(f"icmp ne ptr {canonical}, null")):
        fn.emit(f"call i64 {canonical}(ptr %out, ptr %out, i64 {fn.load('%how', 1)})")
    fn.ret("i64 0")
    return gen.module.render(fn)
