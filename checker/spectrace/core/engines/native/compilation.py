"""Compiles an instance to machine code, or finds that in the cache, and describes it to the search.

An *instance* is a spec with fixed sizes. It goes through these stages, each on demand:

    program    the instance, lowered to total expressions and explicit checks (spec/lower/)
    LLVM IR    its functions for successors, properties and symmetry (codegen/)
    compiled   the machine code (jit/)
    Kernel     the addresses of these functions, which is all that the search knows of the spec

A check whose machine code is cached imports neither the lowering passes nor the code generator.

`--reduce` merges equivalent states (../reduction/). A reduction that is not *exact* also drops
stuttering steps, so a state may look like a deadlock, or a violation of a step property may be
missed. The extra functions `terminal` and `idle` let run.py look for such states afterwards.

In the generated code, a *row* is a state packed into 64-bit words, and a *predicate* is a condition
on one state: a violated invariant, an evaluation error, or a `reachable` property. With symmetry, a
state is stored in its *canonical form*, the one representative of all states that differ from it
only by a permutation of identities, such as those of servers.
"""

from __future__ import annotations

import hashlib
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Any

from spectrace.core.base.phases import phase
from spectrace.core.engines.native import vacuous
from spectrace.core.engines.native.codegen.llvm.shortcuts import ALL, Shortcuts
from spectrace.core.engines.native.codegen.property_bits import (
    merge_properties,
    predicate_bits,
    split_into_words,
)
from spectrace.core.engines.native.jit import program_cache
from spectrace.core.engines.native.jit.compiled import CANONICAL_VERSION, MachineCode, Recipe
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.jit.objects import build_module
from spectrace.core.engines.native.search_runner import SearchRunner
from spectrace.core.engines.native.searching.search import Kernel
from spectrace.core.engines.native.verdicts import format_location
from spectrace.core.spec.lower.layout import TooWide
from spectrace.core.spec.lower.packing import StateLayout, state_layout
from spectrace.core.spec.lower.program import Program, StepCheck
from spectrace.core.spec.semantics.bounds import FULL, describes_overflow
from spectrace.core.spec.typed.antecedents import Antecedent
from spectrace.core.spec.typed.instance import ADDRESS_SUFFIX, Instance
from spectrace.core.spec.typed.ir import Expr, If, Read
from spectrace.core.spec.typed.operators.table import TRUE, apply
from spectrace.core.spec.typed.reduction import Reduction
from spectrace.core.spec.typed.traversal import rewrite
from spectrace.core.spec.typed.types import BOOL, sorts_in
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.engines.native.reduction_tables import ReductionTables


class NativeInstance(SearchRunner):
    """An instance with its lowered program and its machine code, which are made on demand.

    symmetry: store one state of each orbit.
    deadlock: report deadlocks.
    shortcuts: the optimisations of the code generator that are enabled.
    forgetting: the data that `--reduce` erases from each state before it is stored.
    """

    walking = False  # is the code generated for random walks? See codegen/compile.py

    def __init__(
        self,
        instance: Instance,
        symmetry: bool = True,
        deadlock: bool = True,
        shortcuts: Shortcuts = ALL,
        forgetting: Reduction | None = None,
    ) -> None:
        super().__init__()
        self.instance = instance
        self.deadlock = deadlock
        self.shortcuts = shortcuts
        self.forgetting = forgetting
        # True if deadlocks are wanted, but the reduction drops steps and so could fake one. The
        # search then reports none, and run.py looks for them afterwards.
        self.inexact_deadlocks = deadlock and forgetting is not None and not forgetting.exact
        self.symmetry = symmetry and any(n > 1 for n in instance.sorts.values())
        self.compile_seconds = 0.0
        self.is_long = False  # an earlier search has shown that optimisation will pay

    @property
    def _code_settings(self) -> object:
        """The part of the cache's key that does not come from the instance."""
        return self.symmetry, self.shortcuts, self.walking

    @property
    def counts_idle(self) -> bool:
        """Do the statistics of a search end with the number of idle states?"""
        return self.program.counts_idle and not self.walking

    @cached_property
    def _cached(self) -> program_cache.CachedProgram | None:
        """The program and the recipe of its code from an earlier run; None if there are none.

        Code for `--reduce` is not kept this way, since `_code_settings` does not cover the
        reduction.
        """
        return None if self.forgetting else program_cache.read(self.instance, self._code_settings)

    @cached_property
    def program(self) -> Program:
        if self._cached:
            return self._cached.program
        return lower(self.instance, self.shortcuts.certain)

    @cached_property
    def antecedents(self) -> list[tuple[str, Antecedent]]:
        """The premises of the properties, such as A in `A implies B`, with the properties' names.

        A premise that is never true gets a warning after the search (vacuous.py).
        """
        if self._cached:
            return self._cached.antecedents
        return list(vacuous.find_antecedents(self.instance))

    @cached_property
    @phase("compile")
    def compiled(self) -> MachineCode:
        """The machine code. Raises TooWide, if a value needs too many bits.

        It is unoptimised, unless the cache has better code or `is_long` is set.
        """
        started = perf_counter()
        # `generate_for_optimisation` is called later, if a search lasts long enough for optimised
        # code to pay. `self.symmetry` may be switched off by then, but both versions must agree.
        symmetry = self.symmetry

        def generate_for_optimisation() -> list[str]:
            return self._generate_ir(symmetry=symmetry)[1]

        code = self._cached.recipe.load(generate_for_optimisation) if self._cached else None
        if code is None:
            recipe, modules = self._generate_ir(unoptimised=not self.is_long)
            effort = Effort.QUICK if self.is_long else Effort.NONE
            # Only the first module calls into `recipe.linked`, the separately compiled functions of
            # an incremental build (codegen/incremental.py).
            loaded = [build_module(modules[0], effort, linked=recipe.linked)]
            loaded += [build_module(ir, effort) for ir in modules[1:]]
            code = recipe.link(loaded, generate_for_optimisation)
            if self.is_long:
                code.ir = modules
            if not self.forgetting:
                entry = program_cache.CachedProgram(self.program, self.antecedents, recipe)
                program_cache.write(self.instance, self._code_settings, entry)
        self.compile_seconds = perf_counter() - started
        return code

    def _generate_ir(
        self, unoptimised: bool = False, symmetry: bool | None = None
    ) -> tuple[Recipe, list[str]]:
        """Returns the modules of LLVM IR, with the `Recipe` that names them in the cache.

        unoptimised: generate the form that is quickest to compile. If possible, it reuses the
        functions that an edit of the spec has not changed.
        symmetry: overrides `self.symmetry`, unless it is None.
        """
        from spectrace.core.engines.native.codegen.compile import generate_ir
        from spectrace.core.engines.native.codegen.incremental import IncrementalCompiler

        # Further functions to generate, by name. Each evaluates a list of conditions on a state,
        # and gives one bit for each, so the premises are split into groups that fit a mask.
        conditions = {}
        for i, word in enumerate(split_into_words(self.antecedents)):
            conditions[f"antecedents{i}"] = [antecedent.condition for _, antecedent in word]
        if self.inexact_deadlocks:
            conditions["terminal"] = [self.program.terminal]
        if self.forgetting and not self.forgetting.exact and self.program.steps:
            steps = merge_properties(self.program).steps
            conditions["idle"] = [_fails_on_stuttering(step) for step in steps]
        symmetry = self.symmetry if symmetry is None else symmetry
        try:
            settings = self.shortcuts, self._make_layout(), self.walking
            if unoptimised and program_cache.is_cacheable(self.instance):
                return IncrementalCompiler(self.program, symmetry, *settings).generate(conditions)
            return generate_ir(self.program, symmetry, conditions, *settings, unoptimised)
        except TooWide as error:
            location = f" ({format_location(self.instance, error.span)})" if error.span else ""
            raise TooWide(f"{error}{location}") from None

    def _make_layout(self) -> StateLayout:
        return state_layout(self.program.vars)

    def _hash_layout(self) -> str:
        """A hash of the state layout and of the version of canonical forms.

        Saved states can be read only under the same hash.
        """
        layout = self.compiled.layout
        # CANONICAL_VERSION is the version of the hashes by which a canonical form is chosen. Code
        # that has a function `key` (its address is not 0) chooses it without them.
        forms = [CANONICAL_VERSION] if self.symmetry and not self.compiled.addresses["key"] else []
        # Levels that were saved without this mark may lack a deadlock before a fault or at a full
        # capacity, and the handlers of forgeries. They must be searched again.
        could_help = self.deadlock and self.instance.has_faults and self.instance.may_deadlock
        if could_help or FULL in layout.types or any(x.is_forged for x in self.instance.actions):
            forms.append(-1)
        # Hidden variables that describe a value which did not fit its capacity are left out. They
        # are placed last and are 0 in states within the bound, so rows are the same without them.
        # With symmetry, one that holds identities can affect canonical forms, and stays.
        ignored = {
            name
            for name, t in layout.types.items()
            if describes_overflow(name) and not (self.symmetry and sorts_in(t))
        }
        slots = {name: slot for name, slot in layout.slots.items() if name not in ignored}
        types = {name: t for name, t in layout.types.items() if name not in ignored}
        # A message's addresses are fields named `to` and `from`, with ADDRESS_SUFFIX if it declares
        # such a field itself. The suffix changes no bits, and is removed so that states which were
        # saved without it keep their hash.
        text = repr((layout.words, slots, types, *forms)).replace(ADDRESS_SUFFIX + "'", "'")
        return hashlib.sha256(text.encode()).hexdigest()

    @cached_property
    def _reduction_tables(self) -> ReductionTables | None:
        if not self.forgetting:
            return None
        from spectrace.core.engines.native.reduction_tables import ReductionTables

        return ReductionTables(self.instance, self.compiled.layout, self.forgetting)

    def _make_kernel(self) -> Kernel:
        """Describes the current machine code to the search. `Kernel` documents the fields."""
        code = self.compiled
        addresses = code.addresses
        # The function `check` returns a mask of predicates. If there are too many, several share a
        # bit, but a `reachable` one never does, so the first tells what the bit means.
        kinds = [self.program.predicates[bit[0]].kind for bit in predicate_bits(self.program)]
        canonisation: dict[str, Any] = {}
        if self.symmetry:
            canonisation = {name: addresses[name] for name in ("refine", "permute", "key")}
            canonisation["rank"] = addresses.get("rank", 0)
        tables = self._reduction_tables
        # Empty tables would only cost time, but the search for inexact deadlocks calls them.
        forget = tables.address if tables and (self.inexact_deadlocks or not tables.is_empty) else 0
        return Kernel(
            code.layout.words,
            len(self.program.actions) + self.counts_idle,
            addresses["expand"],
            addresses["initial"],
            addresses["check"],
            # A violation or an error stops the search. For a `reachable` property it only notes a
            # witness.
            stop=sum(1 << bit for bit, kind in enumerate(kinds) if kind != "reachable"),
            watch=sum(1 << bit for bit, kind in enumerate(kinds) if kind == "reachable"),
            sorts=code.sorts if self.symmetry else (),
            check_deadlock=self.deadlock and not self.inexact_deadlocks,
            touched=addresses["touched"] if self.shortcuts.touched else 0,
            successors=addresses.get("successors", 0),
            screen=addresses.get("screen", 0),
            suspects=addresses.get("suspects", 0),
            faults=len(code.sites),
            halts=code.halts,
            forget=forget,
            **canonisation,
        )


def lower(instance: Instance, eliminate_checks: bool) -> Program:
    """Lowers an instance. The passes are imported here, since a cached program needs none."""
    from spectrace.core.spec.lower import lowering

    return lowering.lower(instance, eliminate_checks)


def _fails_on_stuttering(step: StepCheck) -> Expr:
    """Returns the condition that a step property is false or undefined for a stuttering step.

    `step.checks` are the conditions under which the property is defined. Removing the primes makes
    the next state equal to the current one: `x' > x` gives `not (x > x)`.
    """
    fails = apply("not", step.expr)
    for check in reversed(step.checks):
        fails = If(BOOL, check.cond, fails, TRUE)
    return rewrite(fails, lambda e: replace(e, primed=False) if isinstance(e, Read) else e)
