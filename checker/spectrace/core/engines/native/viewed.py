"""A native exploration of an instance with a view (spec/typed/view.py).

A view is like TLC's VIEW: with `view x, y % 2`, the search explores only the first of the states
that agree in these values. The search stores states as *rows* of packed words, here of this form:

    row = the value of the view | the first state that had this value

Only the first words tell rows apart. They are written by the generated function `look`
(codegen/views.py), which the search calls on each successor where it would otherwise compute the
canonical form.

With symmetry the first words are made canonical and the state is not renamed, so the orbits of the
view are exact. Which state is the first depends on the order of the search. So the actions are
never generated in the form for unoptimised code, which might order steps differently.
"""

from __future__ import annotations

import math
from dataclasses import replace
from functools import cached_property
from typing import Any
from weakref import WeakKeyDictionary

import numpy as np

from spectrace.core.engines.native.codegen.compile import compile_program
from spectrace.core.engines.native.codegen.views import generate_view_ir
from spectrace.core.engines.native.jit.compiled import MachineCode, Recipe, find_halt_flags
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.jit.objects import build_module
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.programs import join_layouts, strip_program
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.plan import CanonicalPlan
from spectrace.core.engines.native.searching.running import Upgrade
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.native.searching.worker import Kernel, Rows, Worker
from spectrace.core.spec.lower.lowering import Lowering
from spectrace.core.spec.lower.packing import StateLayout, state_layout
from spectrace.core.spec.typed import view
from spectrace.core.spec.typed.cache_keys import get_cache_key, set_cache_key
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.types import BOOL

DEFINED = "defined"  # an extra part of the view: false if evaluating the view faults
IMPROVED_AFTER = 2.0  # seconds of a search, at most, after which the code for the view is optimised


class ViewSearch(MemorySearch):
    """A search that writes the view into each row, where others compute the canonical form.

    It calls the compiled function `look(row, out, canonisation)`, whose last argument points to the
    addresses of `canonical` and of its plan.
    """

    def path(self, state_id: int) -> Rows:
        """Returns the rows from an initial state to this one, by the recorded parents.

        Any other predecessor would not do, since it may reach another state with this view.
        """
        self._halt.clear()  # a replay needs whole rows, also after a limit
        return self.follow_parents(state_id)


class ViewExploration(Exploration):
    """An exploration with the view of its instance. It keeps its states in memory."""

    search_class = ViewSearch

    def __init__(self, instance: Instance, symmetry: bool = True, deadlock: bool = True) -> None:
        super().__init__(view.with_view_check(instance), symmetry, deadlock)
        if name := get_cache_key(instance):
            set_cache_key(self.instance, f"{name} with its view")
        self._view_parts = {str(i): e for i, e in enumerate(view.view_expressions(instance))}
        self._engines: list[Any] = []
        self._plans: WeakKeyDictionary[Worker, object] = WeakKeyDictionary()  # keeps them alive

    @cached_property
    def _view(self) -> StateLayout:
        """The layout of the view's parts."""
        return state_layout(
            {DEFINED: BOOL, **{name: e.type for name, e in self._view_parts.items()}}
        )

    def _make_layout(self) -> StateLayout:
        reserved = StateLayout(self._view.words, {}, {})
        return join_layouts(reserved, state_layout(self.program.vars))

    def _generate_ir(
        self, unoptimised: bool = False, symmetry: bool | None = None
    ) -> tuple[Recipe, list[str]]:
        # Never in the unoptimised form (see the top of this file), and without the functions for
        # symmetry: those for the view alone are in `_renaming`.
        return super()._generate_ir(False, False)

    def _make_kernel(self) -> Kernel:
        # The search renames nothing itself, and compares only the words of the view.
        kernel = replace(super()._make_kernel(), sorts=(), compared=self._view.words)
        halts = (*kernel.halts, *find_halt_flags(self._engines))
        if self.symmetry:
            halts += self._renaming.halts
        # The search calls `prepare_memo` for each of its threads, which is the moment to install
        # `look`.
        return replace(kernel, halts=halts, prepare_memo=self._install_view)

    @cached_property
    def compiled(self) -> MachineCode:
        code = super().compiled
        self._view_function = self._compile_view(code.layout, Effort.NONE)
        if self.symmetry:
            self._renaming = compile_program(strip_program(self.program, self._view), True)
        # The search optimises all code after `break_even_seconds`. That is infinite if the spec's
        # code came optimised from the cache, though the code for the view may not be.
        if self._is_unoptimised or (self.symmetry and self._renaming.break_even_seconds < math.inf):
            code.break_even_seconds = min(code.break_even_seconds, IMPROVED_AFTER)
        return code

    def _install_view(self, worker: Worker) -> None:
        """Makes a thread of the search call `look` in place of the function for canonical forms."""
        # the address of `canonical` and that of its plan; 0 without symmetry
        canonisation = np.zeros(2, np.int64)
        plan = None
        if self.symmetry:
            functions = (self._renaming.addresses[name] for name in ("refine", "permute", "key"))
            plan = CanonicalPlan(self._view.words, self._renaming.sorts, *functions)
            canonisation[:] = get_kernels("search/canon").address("canonical"), plan.address
        self._plans[worker] = canonisation, plan
        worker.put(CANON=self._view_function, PLAN=address_of(canonisation))

    def _plan_upgrade(self) -> Upgrade:
        def upgrade(spent: float, _remaining: float) -> Kernel | None:
            return self._optimise() if spent > self.compiled.break_even_seconds else None

        return upgrade

    def _optimise(self) -> Kernel:
        self._view_function = self._compile_view(self.compiled.layout, Effort.FULL)
        if self.symmetry:
            self._renaming.optimise()
        self.compiled.optimise()
        return self._make_kernel()

    def _compile_view(self, layout: StateLayout, effort: Effort) -> int:
        """Compiles `look`, and returns its address."""
        engine, effort = build_module(self._generate_view_ir(layout), effort)
        self._engines.append(engine)
        self._is_unoptimised = effort is not Effort.FULL
        return int(engine.get_function_address("look"))

    def _generate_view_ir(self, layout: StateLayout) -> str:
        """The LLVM IR of `look`, which writes the view of a state in front of it."""
        lowering = Lowering(self.instance)
        checks = lowering.uncertain(view.view_is_defined(self.instance))
        parts = [(name, lowering.total(e)) for name, e in self._view_parts.items()]
        return generate_view_ir(layout, self._view, checks, [(DEFINED, TRUE), *parts])
