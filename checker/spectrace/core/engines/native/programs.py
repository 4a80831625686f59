"""Derives programs and layouts for the functions that are needed besides those of the search."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from spectrace.core.spec.lower.layout import Slot
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.typed.operators.table import FALSE


def strip_program(program: Program, layout: StateLayout, **parts: Any) -> Program:
    """A program over the variables of a layout that has only these parts, such as `actions`."""
    empty: dict[str, Any] = {"initial": (), "actions": (), "predicates": (), "steps": ()}
    return replace(program, vars=layout.types, bound=None, terminal=FALSE, **empty | parts)


def join_layouts(first: StateLayout, second: StateLayout) -> StateLayout:
    """The layout of a row that consists of two others."""
    moved = {name: Slot(first.words + s.word, s.shift) for name, s in second.slots.items()}
    return StateLayout(first.words + second.words, first.slots | moved, first.types | second.types)
