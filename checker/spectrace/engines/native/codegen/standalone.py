"""The text of an LLVM module, from its functions."""

from __future__ import annotations

from spectrace.engines.native.codegen.emit import DECLARATIONS, EXTRACTING, FunctionBuilder
from spectrace.engines.native.codegen.module import ModuleBuilder


def render_module(module: ModuleBuilder, *functions: FunctionBuilder) -> str:
    """The functions and what they need, as LLVM IR."""
    head = [
        DECLARATIONS,
        "declare i64 @llvm.umin.i64(i64, i64)",
        *([EXTRACTING] if module.extracts else []),
    ]
    return "\n".join([*head, *(fn.text() for fn in functions), *module.text()])


__all__ = ["render_module"]
