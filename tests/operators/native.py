"""Runs expressions as machine code.

One LLVM module has a function for each expression, and one call evaluates all rows of arguments.
"""

from __future__ import annotations

import ctypes
from dataclasses import dataclass, field
from typing import Any

import numpy as np

from spectrace.core.engines.native.codegen.costs import CostModel
from spectrace.core.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder
from spectrace.core.engines.native.codegen.llvm.module import ModuleBuilder
from spectrace.core.engines.native.codegen.values.operands import Mem, Val
from spectrace.core.engines.native.codegen.values.packed import store_temporary
from spectrace.core.engines.native.jit.machine import Effort, compile_with, create_engine
from spectrace.core.spec.lower.layout import layout
from spectrace.core.spec.lower.packing import state_layout
from spectrace.core.spec.typed.ir import Expr
from spectrace.core.spec.typed.types import Type

Rows = list[dict[str, Any]]


@dataclass
class Batch:
    """Expressions, to be compiled together."""

    functions: list[FunctionBuilder] = field(default_factory=list)
    module: ModuleBuilder = field(default_factory=ModuleBuilder)
    engine: Any = None

    def add(self, name: str, vars: dict[str, Type], defined: Expr, value: Expr) -> None:
        """Adds a function that maps each row of `vars` to a `defined` flag and the packed value."""
        fn = FunctionBuilder(
            name, [("ptr noalias", "src"), ("ptr noalias", "out"), ("i64", "n")], "void", "nounwind"
        )
        state = state_layout(vars)
        emitter = ExpressionEmitter(fn, self.module, state, CostModel())
        width = 1 + layout(value.type).words
        with fn.loop("%n") as (i, more, _):
            emitter.row = emitter.next_row = fn.word("%src", fn.bin("mul", i, state.words))
            to = fn.word("%out", fn.bin("mul", i, width))
            good = fn.fresh("good")
            emitter.branch(defined, good, more, {})
            fn.label(good)
            fn.store(1, to)
            store_temporary(
                emitter, Val(value.type, mem=Mem(fn.word(to, 1))), emitter.value(value, {})
            )
        fn.ret("void")
        self.functions.append(fn)

    def compile(self, optimised: bool) -> Batch:
        """Compiles the functions that were added."""
        ir = self.module.render(*self.functions)
        self.engine = create_engine(compile_with(ir, Effort.FULL if optimised else Effort.NONE))
        return self

    def run(self, name: str, vars: dict[str, Type], t: Type, rows: Rows) -> list[list[int] | None]:
        """For each row the words of the value, None where it is not defined."""
        state = state_layout(vars)
        width = 1 + layout(t).words
        source = np.array([state.pack(r) for r in rows] or [[0]], dtype=np.uint64)
        out = np.zeros((len(rows), width), dtype=np.uint64)
        call = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p, ctypes.c_int64)(
            self.engine.get_function_address(name)
        )
        call(source.ctypes.data, out.ctypes.data, len(rows))
        return [row[1:] if row[0] else None for row in out.tolist()]
