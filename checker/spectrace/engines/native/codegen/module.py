"""What the functions of one LLVM module share."""

from __future__ import annotations

from dataclasses import field
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.codegen.emit import FunctionBuilder, signed
from spectrace.engines.native.codegen.iteration_bounds import IterationBounds
from spectrace.engines.native.codegen.shortcuts import ALL, Shortcuts


@dataclass
class ModuleBuilder:
    """globals: the name of each constant that is too large for a register, by its text.  helpers,
    filters: functions made on demand.  extracts: the processor has fast BMI2.  needs_jumps: the
    bound variables of the quantifiers that cannot be evaluated without jumps.  halts: some loop
    checks whether it should stop.  tables: the number of tables in the memo.  filter_bytes: the
    size of the tables of filters.  draft: the code will not be optimised.
    """

    globals: dict[str, str] = field(default_factory=dict)
    helpers: dict[tuple[str, Any], FunctionBuilder] = field(default_factory=dict)
    filters: dict[Any, FunctionBuilder] = field(default_factory=dict)
    extracts: bool = False
    needs_jumps: set[str] = field(default_factory=set)
    rounds: IterationBounds = field(default_factory=IterationBounds)
    halts: bool = False
    tables: int = 0
    filter_bytes: int = 0
    shortcuts: Shortcuts = ALL
    unoptimised: bool = False

    def constant(self, words: list[int]) -> str:
        """The address of constant words."""
        text = ", ".join(f"i64 {signed(w)}" for w in words)
        key = f"[{len(words)} x i64] [{text}]"
        if key not in self.globals:
            self.globals[key] = f"@c{len(self.globals)}"
        return self.globals[key]

    def text(self) -> list[str]:
        lines = [
            f"{name} = internal constant {value}, align 8" for value, name in self.globals.items()
        ]
        lines += ["@halt = global i64 0, align 8"] if self.halts else []
        return lines + [f.text() for f in (*self.helpers.values(), *self.filters.values())]


__all__ = ["ModuleBuilder"]
