"""The machine code of a program, and how to find it in the cache.

A *program* is a spec with fixed sizes, lowered for compilation (core/spec/lower/). Its code is one
or more *modules* of LLVM IR, with the functions that the search calls by their addresses. A
`Recipe` names these modules, so a run that finds them in the cache does not import the compiler.

Optimising often takes longer than the search. So a module is built with some `Effort` (machine.py),
and may be replaced during the search (background.py). The constants below estimate what pays: if
full effort takes 2 seconds and saves 40% of the search, it breaks even at a search of 5 seconds.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from dataclasses import field
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.jit.objects import (
    Loaded,
    Objects,
    build_module,
    load_cached_module,
)
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import ErrorSite

MAX_PREDICATES = 62  # the kernels report predicates as the bits of one word

# The version of the hashes in ../codegen/canonical/signatures.py. Saved states are canonical only
# under the version that they were saved with.
CANONICAL_VERSION = 2

# The functions that are replaced by optimised code during a search: those for successors, for
# properties, and for symmetry (../codegen/compile.py).
REPLACEABLE_FUNCTIONS = (
    *("expand", "successors"),
    *("check", "screen", "suspects", "touched"),
    *("refine", "permute", "key", "rank"),
)

SECONDS_PER_LINE = 50e-6  # the approximate time that LLVM takes to optimise a line of IR
# the fraction of that time for less effort; quick effort spends it mostly on generating the IR
TIME_SHARES = {Effort.NONE: 0.0, Effort.QUICK: 0.5, Effort.LIGHT: 0.7}
LINEAR_LINES = 6000  # in longer modules, full effort takes more time for each line
MAX_SLOWDOWN = 5  # up to this many times as much
FULL_GAIN = 0.4  # the fraction of the time of unoptimised code that full effort saves, at least
# Each effort is repaid by a run that takes this many times as long as a build with light effort.
BREAK_EVEN = {Effort.NONE: 0, Effort.LIGHT: 2, Effort.FULL: 30}
UNROLL_FACTOR = 2  # how much longer the IR is if it is generated for optimisation

IrGenerator = Callable[[], list[str]]  # generates the modules of a program for optimisation


def estimate_seconds(lines: float, effort: Effort) -> float:
    """About how long LLVM takes to optimise a module of this length."""
    if effort is not Effort.FULL:
        return SECONDS_PER_LINE * lines * TIME_SHARES[effort]
    return SECONDS_PER_LINE * lines * min(max(1.0, lines / LINEAR_LINES), MAX_SLOWDOWN)


@dataclass
class MachineCode:
    """The machine code of one program. Its addresses are valid as long as this object lives."""

    layout: StateLayout
    addresses: dict[str, int]  # of the functions, by name; 0 if one is absent
    sites: list[ErrorSite]  # the locations of evaluation errors, by their numbers in the code
    sorts: tuple[int, ...]  # the sizes of the symmetric sorts
    engines: list[Any]  # LLVM's execution engines, which own the code
    halts: tuple[int, ...] = ()  # the addresses of flags that make the functions return at once
    break_even_seconds: float = math.inf  # `optimise` pays off if the search takes longer
    generate_ir: IrGenerator = list
    modules: tuple[str, ...] = ()  # the names of the modules in the cache
    efforts: list[Effort] = field(default_factory=list)  # that went into each module
    lines: tuple[int, ...] = ()  # about the length of each, if it is generated for optimisation
    ir: list[str] = field(default_factory=list)  # the result of `generate_ir`, if it is known

    def optimise(self, effort: Effort = Effort.FULL) -> None:
        """Replaces the functions by optimised ones. background.py does so without waiting."""
        for i, ir in enumerate(self.ir or self.generate_ir()):
            self.install(i, build_module(ir, effort, self.modules[i]))
        self.break_even_seconds = math.inf

    def install(self, module: int, loaded: Loaded) -> None:
        """Replaces the functions of one module. The old ones stay valid."""
        engine, self.efforts[module] = loaded
        self.engines.append(engine)
        functions = find_functions([engine], REPLACEABLE_FUNCTIONS)
        self.addresses.update({name: address for name, address in functions.items() if address})
        self.halts += find_halt_flags([engine])
        if min(self.efforts) is Effort.FULL:
            self.break_even_seconds = math.inf


def find_functions(engines: list[Any], names: Iterable[str]) -> dict[str, int]:
    """The address of each function. The engines that lack it give 0."""
    return {name: max(engine.get_function_address(name) for engine in engines) for name in names}


def find_halt_flags(engines: list[Any]) -> tuple[int, ...]:
    return tuple(filter(None, (engine.get_global_value_address("halt") for engine in engines)))


@dataclass
class Recipe:
    """Describes the machine code of a program well enough to find it in the cache, without IR."""

    layout: StateLayout
    sites: list[ErrorSite]
    sorts: tuple[int, ...]
    functions: tuple[str, ...]  # the names of the functions to look up
    modules: tuple[str, ...]  # the names of the modules in the cache
    lines: tuple[int, ...]  # the length of their IR
    unoptimised: bool  # that IR was generated for an unoptimised build
    linked: Objects = ()  # what the first module calls, until it is optimised

    @property
    def optimised_lines(self) -> tuple[int, ...]:
        """About the length of each module, if it is generated for optimisation."""
        return tuple(n * (UNROLL_FACTOR if self.unoptimised else 1) for n in self.lines)

    def estimate_seconds(self, effort: Effort) -> float:
        """About how many seconds it takes to optimise the modules."""
        return sum(estimate_seconds(n, effort) for n in self.optimised_lines)

    def choose_effort(self, seconds: float = 0.0) -> Effort:
        """The greatest effort that a run of this many seconds repays."""
        light = self.estimate_seconds(Effort.LIGHT)
        return max(effort for effort, factor in BREAK_EVEN.items() if seconds >= factor * light)

    def link(self, loaded: list[Loaded], generate_ir: IrGenerator) -> MachineCode:
        """The machine code that consists of these modules."""
        engines = [engine for engine, _ in loaded]
        efforts = [effort for _, effort in loaded]
        break_even_seconds = math.inf
        if min(efforts) is not Effort.FULL:
            break_even_seconds = self.estimate_seconds(Effort.FULL) / FULL_GAIN
        return MachineCode(
            layout=self.layout,
            addresses=find_functions(engines, self.functions),
            sites=self.sites,
            sorts=self.sorts,
            engines=engines,
            halts=find_halt_flags(engines),
            break_even_seconds=break_even_seconds,
            generate_ir=generate_ir,
            modules=self.modules,
            efforts=efforts,
            lines=self.optimised_lines,
        )

    def load(self, generate_ir: IrGenerator) -> MachineCode | None:
        """The machine code, if it is in the cache."""
        loaded = []
        for i, name in enumerate(self.modules):
            # Only the first module calls functions of the `linked` objects
            # (../codegen/incremental.py).
            cached = load_cached_module(name, self.choose_effort(), () if i else self.linked)
            if cached is None:
                return None
            loaded.append(cached)
        return self.link(loaded, generate_ir)
