"""Assigns the properties of a program to the bits of the one word that the native search reports.

The search learns about a state from one mask, with a bit for each *predicate*: a violated
invariant, an evaluation error in a property, or a `reachable` property that is true. A second mask
has a bit for each step property. Each has MAX_PREDICATES (62) bits, which suffices for most specs.

If there are too many, the last invariants share a bit, and so do the last step properties. Of 70
invariants, 61 get their own bit, and the disjunction of the other 9 violations gets the last. The
search stops at any violation, so it misses none. But each `reachable` property needs its own
witness, so those after the first 61 get no bit. ../shared_bits.py tells them apart after the
search.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from spectrace.core.engines.native.jit.compiled import MAX_PREDICATES
from spectrace.core.spec.lower.program import Program, StateCheck, StepCheck
from spectrace.core.spec.typed.ir import Expr
from spectrace.core.spec.typed.operators.table import both, either


def split_into_words[T](items: Sequence[T]) -> list[Sequence[T]]:
    """Splits the items into groups of at most MAX_PREDICATES, so that each group fits one mask."""
    return [items[i : i + MAX_PREDICATES] for i in range(0, len(items), MAX_PREDICATES)]


def predicate_bits(program: Program) -> list[Sequence[int]]:
    """For each bit, the indices of the predicates that set it."""
    predicates = program.predicates
    if len(predicates) <= MAX_PREDICATES:
        return [[i] for i in range(len(predicates))]
    watched = [i for i, p in enumerate(predicates) if p.kind == "reachable"][: MAX_PREDICATES - 1]
    errors = [i for i, p in enumerate(predicates) if p.kind != "reachable"]
    return [*_share_last(errors, MAX_PREDICATES - len(watched)), *([i] for i in watched)]


def step_bits(program: Program) -> list[Sequence[int]]:
    """For each bit, the indices of the step properties that set it."""
    return _share_last(range(len(program.steps)), MAX_PREDICATES)


def predicates_without_bit(program: Program) -> list[int]:
    """The indices of the `reachable` properties that the kernels do not look for."""
    with_bit = {i for members in predicate_bits(program) for i in members}
    return [i for i in range(len(program.predicates)) if i not in with_bit]


def has_shared_bits(program: Program) -> bool:
    """Are there too many properties to give each a bit?"""
    return max(len(program.predicates), len(program.steps)) > MAX_PREDICATES


def merge_properties(program: Program) -> Program:
    """The program with one predicate, and one step property, for each bit."""
    if not has_shared_bits(program):
        return program
    predicates = [
        _merge_predicates([program.predicates[i] for i in bit]) for bit in predicate_bits(program)
    ]
    steps = [_merge_steps([program.steps[i] for i in bit]) for bit in step_bits(program)]
    return replace(program, predicates=tuple(predicates), steps=tuple(steps))


def _share_last(indices: Sequence[int], bits: int) -> list[Sequence[int]]:
    """Distributes indices over `bits` bits: one each, and all that remain to the last bit."""
    own: list[Sequence[int]] = [[i] for i in indices[: bits - 1]]
    shared = indices[bits - 1 :]
    return [*own, shared] if shared else own


def _merge_predicates(predicates: list[StateCheck]) -> StateCheck:
    return replace(predicates[0], expr=_combine_as_tree(either, [p.expr for p in predicates]))


def _merge_steps(steps: list[StepCheck]) -> StepCheck:
    checks = tuple(check for step in steps for check in step.checks)
    return StepCheck(steps[0].name, checks, _combine_as_tree(both, [step.expr for step in steps]))


def _combine_as_tree(combine: Callable[[Expr, Expr], Expr], conditions: list[Expr]) -> Expr:
    """The conditions combined as a tree, since a long chain would be nested too deeply."""
    if len(conditions) == 1:
        return conditions[0]
    half = len(conditions) // 2
    return combine(
        _combine_as_tree(combine, conditions[:half]), _combine_as_tree(combine, conditions[half:])
    )
