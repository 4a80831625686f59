"""An LLVM module under construction, and the emitter that writes one of its functions.

A spec is compiled to LLVM IR as text. `ModuleBuilder` collects what its functions need besides
their own bodies: constant arrays, helper functions that are generated on first use, and the
settings of the code generator. `render` joins these to the text that LLVM compiles.
"""

from __future__ import annotations

from dataclasses import field
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.codegen.llvm.emit import (
    BMI2_DECLARATIONS,
    DECLARATIONS,
    FunctionBuilder,
    signed,
)
from spectrace.core.engines.native.codegen.llvm.iteration_bounds import IterationBounds
from spectrace.core.engines.native.codegen.llvm.shortcuts import ALL, Shortcuts
from spectrace.core.spec.typed import ir


@dataclass
class ModuleBuilder:
    """What the functions of one LLVM module share."""

    use_bmi2: bool = False  # the processor has fast `pext` and `pdep`
    shortcuts: Shortcuts = ALL
    unoptimised: bool = False  # LLVM will not optimise the module

    # What another module may define (../incremental.py): the flag that stops long loops, the
    # function that checks step properties, and the functions that filter a set in place.
    defines_halt: bool = True
    step_function: str = "check_step"
    linked_filters: dict[ir.Assign, str] = field(default_factory=dict)

    constants: dict[str, str] = field(default_factory=dict)  # names of global arrays, by their text
    helpers: dict[tuple[str, Any], FunctionBuilder] = field(default_factory=dict)  # made on demand
    filters: dict[ir.Assign, FunctionBuilder] = field(default_factory=dict)  # ../filters.py
    # The bound variables of the quantifiers that cannot be evaluated without branches.
    needs_branches: set[str] = field(default_factory=set)
    iterations: IterationBounds = field(default_factory=IterationBounds)
    polls_halt: bool = False  # some loop reads the global flag `halt`

    def add_constant(self, words: list[int]) -> str:
        """Returns the address of a global array with these words."""
        elements = ", ".join(f"i64 {signed(word)}" for word in words)
        text = f"[{len(words)} x i64] [{elements}]"
        return self.constants.setdefault(text, f"@c{len(self.constants)}")

    def render(self, *functions: FunctionBuilder) -> str:
        """The LLVM IR of these functions and of all that they need."""
        parts = [DECLARATIONS]
        if self.use_bmi2:
            parts.append(BMI2_DECLARATIONS)
        parts += [fn.text() for fn in functions]
        for text, name in self.constants.items():
            parts.append(f"{name} = internal constant {text}, align 8")
        if self.polls_halt:
            words = "global [3 x i64]"  # the flag, and HOOK and GIVEN_UP of ../drawing.py
            halt = f"{words} zeroinitializer" if self.defines_halt else f"external {words}"
            parts.append(f"@halt = {halt}, align 8")
        parts += [fn.text() for fn in (*self.helpers.values(), *self.filters.values())]
        return "\n".join(parts)


class Emitter:
    """Where code is written to: a function, and the module that it belongs to.

    The functions of this package that generate code take an emitter as their first argument,
    `gen`. They append instructions to `gen.fn`, and return the operand that holds the result.
    """

    def __init__(self, fn: FunctionBuilder, module: ModuleBuilder) -> None:
        self.fn = fn
        self.module = module
