"""Compiles a loop for each action and each property of a program, to time them separately.

The search's own code runs them all together. So for `check --profile`, ../profiling.py calls these
loops afterwards, on a sample of the stored states (*rows* of packed words). A *predicate* is a
property of one state, and a *step* property one of a state and its successor.

Every loop is `loop(rows, olds, n, out)`. It runs its part on the `n` states at `rows`. `olds` has a
predecessor for each, and `out` has room for one state.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from spectrace.core.engines.native.codegen.compile import ProgramCompiler
from spectrace.core.engines.native.codegen.differences import StateDiff
from spectrace.core.engines.native.codegen.events import emit_step_checks
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder
from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import Program, StepCheck
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import reads

LOOP = [("ptr", "rows"), ("ptr", "olds"), ("i64", "n"), ("ptr", "out")]
STEP = [("ptr", "src"), ("ptr", "row"), ("ptr", "event")]


class TimingCompiler(ProgramCompiler):
    """Builds one module with `expand` and these loops.

    - `time_action{i}`, `time_predicate{i}` and `time_step{i}` for the parts of the program.
    - With symmetry, `time_symmetry` and the functions for canonical forms. Its `olds` points to the
      addresses of the kernel `canonical` and of its plan.
    """

    def __init__(self, program: Program, symmetry: bool, layout: StateLayout) -> None:
        actions_only = replace(program, predicates=(), steps=())
        super().__init__(actions_only, symmetry, layout=layout, unoptimised=True)
        for i in range(len(program.actions)):
            self._add_action_loop(i)
        self.add_expand()
        for i, predicate in enumerate(program.predicates):
            self._add_predicate_loop(i, predicate.expr)
        for i, step in enumerate(program.steps):
            self._add_step_loop(i, step)
        if symmetry:
            self._add_symmetry_loop()

    @contextmanager
    def _loop(self, name: str) -> Iterator[tuple[FunctionBuilder, str, str]]:
        """Adds a loop. Yields its function, and the addresses of a row and of its predecessor."""
        fn = self._add_function(name, LOOP, "void")
        with fn.loop("%n") as (i, _, _):
            offset = fn.mul(i, self.layout.words)
            yield fn, fn.word("%rows", offset), fn.word("%olds", offset)
        fn.ret("void")

    def _add_action_loop(self, i: int) -> None:
        self.add_action(i)
        with self._loop(f"time_action{i}") as (fn, row, _):
            event = fn.alloca(EVENT_WORDS)
            # With a capacity of 0, all successors are written to the one spare row at `out`.
            fn.emit(f"call i64 @act{i}(ptr {row}, ptr %out, i64 0, i64 0, ptr {event})")

    def _add_predicate_loop(self, i: int, predicate: ir.Expr) -> None:
        """Adds the loop for predicate i. Like the search, it skips states that agree with their
        predecessor in its variables."""
        self.add_check(f"predicate{i}", [predicate])
        with self._loop(f"time_predicate{i}") as (fn, row, old):
            diff = StateDiff(fn, row, old, self.layout.words)
            with fn.only_if(fn.is_nonzero(diff.within(self.layout.mask(reads(predicate))))):
                fn.emit(f"call i64 @predicate{i}(ptr {row}, ptr {old}, i64 1)")

    def _add_step_loop(self, i: int, step: StepCheck) -> None:
        gen = self._make_emitter(self._add_function(f"step{i}", STEP, "void", "internal"))
        gen.next_row = "%row"
        emit_step_checks(gen, self.sites, [step])
        gen.fn.ret("void")
        with self._loop(f"time_step{i}") as (fn, row, old):
            fn.emit_void(f"call void @step{i}(ptr {old}, ptr {row}, ptr {fn.alloca(EVENT_WORDS)})")

    def _add_symmetry_loop(self) -> None:
        self._add_symmetry()
        with self._loop("time_symmetry") as (fn, row, _):
            canonical = fn.emit(f"inttoptr i64 {fn.load('%olds')} to ptr")
            fn.emit(f"call i64 {canonical}(ptr {row}, ptr %out, i64 {fn.load('%olds', 1)})")
