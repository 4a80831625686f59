"""Builds unoptimised code again after an edit, and compiles only the functions that have changed.

A user who edits one action and checks again should not wait for LLVM to compile all others. So
actions, filters (filters.py) and properties are compiled into a *library* in the cache, each named
by a hash of all that its code depends on. The LLVM module of the spec then only calls them. Each
build adds one object file to the library, with the functions that it lacked.

Code reports an evaluation error by the number of its *site*, its place in the spec. One new check
would shift the numbers in all later actions. So a library function numbers its own sites, and a
small caller translates them to those of the whole program.

Optimised code is always generated as a whole, so that LLVM can inline.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Iterable
from dataclasses import field
from functools import partial

from spectrace.core.base import cache
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.engines.native.codegen.actions import ActionEmitter, ActionOptions, Block
from spectrace.core.engines.native.codegen.compile import ACTION, CHECK, CHECK_STEP, ProgramCompiler
from spectrace.core.engines.native.codegen.costs import PREDICATE_BUDGET, CostModel
from spectrace.core.engines.native.codegen.events import SiteNumbers
from spectrace.core.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.core.engines.native.codegen.filters import FILTER_PARAMETERS, emit_filter, is_filter
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder
from spectrace.core.engines.native.codegen.llvm.module import ModuleBuilder
from spectrace.core.engines.native.codegen.llvm.shortcuts import Shortcuts
from spectrace.core.engines.native.codegen.predicates import emit_check
from spectrace.core.engines.native.jit.child_process import compile_in_subprocess
from spectrace.core.engines.native.jit.compiled import Recipe
from spectrace.core.engines.native.jit.machine import Effort, machine_key
from spectrace.core.engines.native.kernels.event_fields import ERROR_SITE
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import ErrorSite, Program
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.cache_keys import code_version
from spectrace.core.spec.typed.digests import digest
from spectrace.core.spec.typed.traversal import statements

MAX_OBJECTS = 32  # a library with this many starts afresh, as all are linked in every run

Parameters = list[tuple[str, str]]


@dataclass
class Library:
    """The functions of the recent versions of an instance that have the same state layout."""

    objects: list[bytes] = field(default_factory=list)
    lines: dict[str, int] = field(default_factory=dict)  # of the IR of each function, by name
    polls_halt: bool = False  # some function reads the flag `halt`, which the module must define
    symmetry: dict[str, str] = field(default_factory=dict)  # the symmetry module's IR, by the sorts


class IncrementalCompiler(ProgramCompiler):
    """Builds a module that must be linked with the objects in its recipe."""

    def __init__(
        self,
        program: Program,
        symmetry: bool,
        shortcuts: Shortcuts,
        layout: StateLayout,
        walking: bool,
    ) -> None:
        super().__init__(program, symmetry, shortcuts, layout, True, walking)
        use_bmi2 = self.module.use_bmi2
        self._context = digest((code_version(), layout, shortcuts, use_bmi2))
        self._key = f"library {machine_key()} {self._context} {program.instance.model.source.name}"
        data = cache.read(self._key)
        self._library: Library = pickle.loads(data) if data else Library()
        if len(self._library.objects) >= MAX_OBJECTS:
            self._library = Library()
        # The functions that the library lacks, which become its next object file.
        self._new_module = ModuleBuilder(use_bmi2, shortcuts, True, defines_halt=False)
        self._new_functions: dict[str, FunctionBuilder] = {}
        self._declarations: dict[str, str] = {}  # of the functions that the program uses
        self._filters: dict[int, str] = {}  # their functions, by the `id` of the statement
        steps = self.program.steps
        self._step_checks = [check for step in steps for check in step.checks]
        self._steps_digest = digest((steps, _number_sites(self._step_checks)[1]))

    def generate(self, extra: dict[str, list[ir.Expr]]) -> tuple[Recipe, list[str]]:
        recipe, modules = super().generate(extra)
        library = self._library
        if self._new_functions:
            old = [text for f, text in self._declarations.items() if f not in self._new_functions]
            text = "\n".join([self._new_module.render(*self._new_functions.values()), *old])
            library.objects.append(compile_in_subprocess(text, Effort.NONE))
            cache.write(self._key, pickle.dumps(library))
        lines = recipe.lines[0] + sum(library.lines[name] for name in self._declarations)
        recipe = replace(recipe, lines=(lines, *recipe.lines[1:]), linked=tuple(library.objects))
        return recipe, modules

    def render(self) -> str:
        self.module.polls_halt |= self._library.polls_halt
        return "\n".join([super().render(), *self._declarations.values()])

    def _build_symmetry(self) -> str:
        modules = self._library.symmetry
        key = repr((self.sorts, list(self.program.vars)))
        if key not in modules:
            modules[key] = super()._build_symmetry()
        return modules[key]

    def _provide(
        self,
        inputs: tuple[object, ...],
        params: Parameters,
        returns: str,
        emit: Callable[[ExpressionEmitter], object],
        costs: CostModel | None = None,
    ) -> str:
        """Returns the name of a library function, which `emit` generates if it is new.

        `inputs` must determine what `emit` generates, because the name is their hash.
        """
        name = "f" + digest((self._context, *inputs), self._filters)
        types = ", ".join(type_ for type_, _ in params)
        self._declarations[name] = f"declare {returns} @{name}({types})"
        if name not in self._library.lines:
            fn = self._new_functions[name] = FunctionBuilder(name, params, returns, "nounwind")
            emit(ExpressionEmitter(fn, self._new_module, self.layout, costs or self.costs))
            self._library.lines[name] = fn.text().count("\n")
            self._library.polls_halt |= self._new_module.polls_halt
        return name

    def add_check(self, name: str, predicates: list[ir.Expr]) -> list[int]:
        emit = partial(emit_check, predicates=predicates)
        costs = CostModel(PREDICATE_BUDGET, unoptimised=True)
        callee = self._provide(("check", *predicates), CHECK, "i64", emit, costs)
        fn = self._add_function(name, CHECK)
        fn.ret(f"i64 {_forward(fn, callee, CHECK)}")
        return []  # only optimised code needs the lengths

    def _add_step_function(self) -> None:
        emit = partial(self._emit_step_function, sites=_number_sites(self._step_checks)[0])
        inputs = "steps", self._steps_digest
        self._new_module.step_function = self._provide(inputs, CHECK_STEP, "void", emit)

    def _add_statements(self, name: str, body: Block, options: ActionOptions) -> None:
        nested = list(statements(body))
        filters = list(filter(is_filter, nested)) if self.module.shortcuts.filters else []
        for statement in filters:
            self._provide_filter(statement)
        # Each function numbers its own sites, so that a new check elsewhere does not change it.
        checks = [*self._step_checks, *(s for s in nested if isinstance(s, ir.Check))]
        sites, numbers = _number_sites(checks)
        # All that the code of the action depends on. Of the redundant filters only its own count,
        # so that an edit of another action's filter keeps the name.
        inputs = (
            body,
            numbers,
            replace(options, steps=(), redundant_filters=frozenset()),
            self._steps_digest if options.steps else None,
            tuple(statement in options.redundant_filters for statement in filters),
        )
        callee = self._provide(
            inputs, ACTION, "i64", lambda gen: ActionEmitter(gen, body, sites, options).emit()
        )
        self._add_caller(name, callee, sites)

    def _provide_filter(self, statement: ir.Assign) -> None:
        if id(statement) not in self._filters:
            emit = partial(emit_filter, s=statement, is_optimised=False)
            name = self._provide(("filter", statement), FILTER_PARAMETERS, "void", emit)
            self._filters[id(statement)] = self._new_module.linked_filters[statement] = name

    def _add_caller(self, name: str, callee: str, sites: SiteNumbers) -> None:
        """Adds a function that calls an action, and gives its error the program's number."""
        fn = self._add_function(name, ACTION, linkage="internal")
        if not sites:
            fn.ret(f"i64 {_forward(fn, callee, ACTION)}")
            return
        # From the action's own number of a site to that of the program. Both are stored + 1, with 0
        # for no error.
        table = self.module.add_constant([0, *(self.sites[site] + 1 for site in sites)])
        earlier = fn.load("%event", ERROR_SITE)
        fn.store(0, "%event", ERROR_SITE)
        rows = _forward(fn, callee, ACTION)
        site = fn.load(table, fn.load("%event", ERROR_SITE))
        fn.store(fn.select(fn.is_zero(earlier), site, earlier), "%event", ERROR_SITE)
        fn.ret(f"i64 {rows}")


def _number_sites(checks: Iterable[ir.Check]) -> tuple[SiteNumbers, tuple[int, ...]]:
    """The number of each site, and that of each check. Inlined checks share their site."""
    sites: SiteNumbers = {}
    return sites, tuple(sites.setdefault(ErrorSite.of(check), len(sites)) for check in checks)


def _forward(fn: FunctionBuilder, callee: str, params: Parameters) -> str:
    arguments = ", ".join(f"{type_} %{name}" for type_, name in params)
    return fn.emit(f"call i64 @{callee}({arguments})")
