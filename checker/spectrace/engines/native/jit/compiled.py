"""The machine code of a program, and how to find it in the cache.

A run that finds it there does not import the compiler.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.packing import StateLayout
from spectrace.core.lower.program import ErrorSite
from spectrace.engines.native.jit.objects import load_cached_module, load_module

MAX_PREDICATES = 62  # the kernels report predicates as the bits of one word

# The version of the hashes in ../codegen/signatures.py. Saved states are canonical only under the
# version that they were saved with.
CANONICAL_VERSION = 2

# The functions that are replaced by optimised code during a search.
REPLACEABLE_FUNCTIONS = (
    *("expand", "successors"),
    *("check", "screen", "suspects", "touched"),
    *("refine", "permute", "key"),
)

SECONDS_PER_LINE = 50e-6  # the approximate time that LLVM takes to optimise a line of IR
OPTIMISATION_GAIN = 0.4  # the fraction of the search time that optimisation saves
UNROLL_FACTOR = 1.5  # how much longer the IR is if it is generated for optimisation

IrGenerator = Callable[[], list[str]]  # generates the modules of a program for optimisation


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

    def optimise(self) -> None:
        """Replaces the functions by optimised ones."""
        named = zip(self.generate_ir(), self.modules, strict=True)
        engines = [load_module(ir, name=name)[0] for ir, name in named]
        self.engines += engines
        self.break_even_seconds = math.inf
        self.addresses.update(_find_functions(engines, REPLACEABLE_FUNCTIONS))
        self.halts += _find_halt_flags(engines)


def _find_functions(engines: list[Any], names: Iterable[str]) -> dict[str, int]:
    """The address of each function. The engines that lack it give 0."""
    return {name: max(engine.get_function_address(name) for engine in engines) for name in names}


def _find_halt_flags(engines: list[Any]) -> tuple[int, ...]:
    return tuple(filter(None, (engine.get_global_value_address("halt") for engine in engines)))


@dataclass
class Recipe:
    """Describes the machine code of a program well enough to find it in the cache, without IR."""

    layout: StateLayout
    sites: list[ErrorSite]
    sorts: tuple[int, ...]
    functions: tuple[str, ...]  # the names of the functions to look up
    modules: tuple[str, ...]  # the names of the modules in the cache
    lines: int  # the length of their IR
    unoptimised: bool  # that IR was generated for an unoptimised build

    @property
    def optimisation_seconds(self) -> float:
        """About how many seconds it takes to optimise the modules."""
        return SECONDS_PER_LINE * self.lines * (UNROLL_FACTOR if self.unoptimised else 1)

    def skips_optimisation(self, seconds: float = 0.0) -> bool:
        """In a run of this many seconds, would optimisation cost more than it saves?"""
        return seconds * OPTIMISATION_GAIN < self.optimisation_seconds

    def link(self, loaded: list[tuple[Any, bool]], generate_ir: IrGenerator) -> MachineCode:
        """The machine code that consists of these results of `load_module`."""
        engines = [engine for engine, _ in loaded]
        if all(is_optimised for _, is_optimised in loaded):
            break_even_seconds = math.inf
        else:
            break_even_seconds = self.optimisation_seconds / OPTIMISATION_GAIN
        return MachineCode(
            layout=self.layout,
            addresses=_find_functions(engines, self.functions),
            sites=self.sites,
            sorts=self.sorts,
            engines=engines,
            halts=_find_halt_flags(engines),
            break_even_seconds=break_even_seconds,
            generate_ir=generate_ir,
            modules=self.modules,
        )

    def load(self, generate_ir: IrGenerator) -> MachineCode | None:
        """The machine code, if it is in the cache."""
        loaded = []
        for name in self.modules:
            cached = load_cached_module(name, self.skips_optimisation())
            if cached is None:
                return None
            loaded.append(cached)
        return self.link(loaded, generate_ir)
