"""Modules with a single function, which are compiled apart from those of a program."""

from __future__ import annotations

from spectrace.checker.engines.native.emit import DECLARATIONS, EXTRACTING, Fn
from spectrace.checker.engines.native.module import Module


def text_of(module: Module, fn: Fn) -> str:
    """The function and what it needs, as LLVM IR."""
    head = [DECLARATIONS, "declare i64 @llvm.umin.i64(i64, i64)", *([EXTRACTING] if module.extracts else [])]
    return "\n".join([*head, fn.text(), *module.text()])


__all__ = ["text_of"]
