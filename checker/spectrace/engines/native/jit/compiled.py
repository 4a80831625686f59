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

MAX_PREDICATES = 62
# version of the hashes in codegen/signatures.py; saved states are canonical only under their own
# version
CANONICAL_VERSION = 2
# The functions whose drafts are replaced by optimised code during a search.
IMPROVED = (
    "expand",
    "successors",
    "check",
    "screen",
    "suspects",
    "touched",
    "refine",
    "permute",
    "key",
)
SECONDS_PER_LINE = 50e-6  # approximate time that LLVM takes to optimise a line of IR
OPTIMISATION_GAIN = 0.4  # fraction of the search time that optimisation saves
UNROLL_FACTOR = 1.5  # length of the IR written for optimisation, relative to a draft


@dataclass
class MachineCode:
    """Machine code of one program.  Addresses are valid as long as this object lives."""

    layout: StateLayout
    addresses: dict[str, int]
    sites: list[ErrorSite]
    sorts: tuple[int, ...]
    engines: list[Any]
    halts: tuple[int, ...] = ()  # addresses of cells that make the functions return at once
    # seconds of search after which optimising the drafts pays off
    break_even_seconds: float = math.inf
    write: Callable[[], list[str]] = list  # generates the modules as LLVM IR for optimisation
    modules: tuple[str, ...] = ()  # their names in the cache

    def optimise(self) -> None:
        """Optimises the drafts."""
        engines = [
            load_module(ir, name=name)[0]
            for ir, name in zip(self.write(), self.modules, strict=True)
        ]
        self.engines += engines
        self.break_even_seconds = math.inf
        self.addresses.update(
            {n: max(e.get_function_address(n) for e in engines) for n in IMPROVED}
        )
        self.halts += _halts(engines)


def _halts(engines: Iterable[Any]) -> tuple[int, ...]:
    return tuple(filter(None, (e.get_global_value_address("halt") for e in engines)))


@dataclass
class Recipe:
    """A description of a program's machine code without the IR itself: enough to find it in the
    cache.
    """

    layout: StateLayout
    sites: list[ErrorSite]
    sorts: tuple[int, ...]
    functions: tuple[str, ...]
    modules: tuple[str, ...]  # their names in the cache
    lines: int
    unoptimised: bool

    @property
    def optimisation_seconds(self) -> float:
        """About how many seconds it takes to optimise the modules."""
        return SECONDS_PER_LINE * self.lines * (UNROLL_FACTOR if self.unoptimised else 1)

    def skips_optimisation(self, seconds: float = 0.0) -> bool:
        """Should drafts be used?

        True if, in a run of this many seconds, optimisation would cost more than it saves.
        """
        return seconds * OPTIMISATION_GAIN < self.optimisation_seconds

    def compiled(
        self, loaded: list[tuple[Any, bool]], write: Callable[[], list[str]]
    ) -> MachineCode:
        engines = [engine for engine, _ in loaded]
        # other modules give 0
        addresses = {n: max(e.get_function_address(n) for e in engines) for n in self.functions}
        worthwhile = (
            math.inf
            if all(thorough for _, thorough in loaded)
            else self.optimisation_seconds / OPTIMISATION_GAIN
        )
        halts = _halts(engines)
        return MachineCode(
            self.layout,
            addresses,
            self.sites,
            self.sorts,
            engines,
            halts,
            worthwhile,
            write,
            self.modules,
        )

    def kept(self, write: Callable[[], list[str]]) -> MachineCode | None:
        """The machine code, if it is in the cache.  write: see `MachineCode`."""
        loaded = [
            found
            for name in self.modules
            if (found := load_cached_module(name, self.skips_optimisation()))
        ]
        return self.compiled(loaded, write) if len(loaded) == len(self.modules) else None


__all__ = ["CANONICAL_VERSION", "IMPROVED", "MAX_PREDICATES", "MachineCode", "Recipe"]
