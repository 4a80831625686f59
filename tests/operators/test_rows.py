"""For every row of the operator table, the meaning, the expansion, the machine code and the Z3
terms give the same values.

A row's `defined` must be false exactly where its meaning faults, and every result must have the
type that its rule gives.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any

import pytest

from spectrace.core.lower.lowering import Lowering
from spectrace.core.lower.packing import pack
from spectrace.core.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.typed.ir import Apply, Expr, If
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.operators.table import FALSE, TRUE
from spectrace.core.typed.types import Type, is_member, show
from spectrace.engines.smt.expr import FiniteExpressions

from .cases import MORE, ROWS, Case, cases
from .native import Batch, Rows
from .symbolic import Columns, Node, in_order, unknowns

sys.setrecursionlimit(20_000)
LOWERING = Lowering(None)  # type: ignore[arg-type]
NOT_DEFINED = object()
MAX_UNKNOWNS = 800


@pytest.mark.parametrize("op", TABLE)
def test_row(op: str) -> None:
    tried = cases(op)
    assert tried, "no types for it"
    check_cases(tried, optimised=False)


@pytest.mark.slow
@pytest.mark.parametrize("op", TABLE)
def test_row_with_more_arguments(op: str) -> None:
    check_cases(cases(op), MORE)


def check_cases(tried: list[Case], rows: int = ROWS, optimised: bool = True) -> None:
    """Compares the expansion, machine code and Z3 terms of each case with its meaning.

    All are compiled as one module.
    """
    batch = Batch()
    lowered = [lower(c) for c in tried]
    for i, (c, (defined, value)) in enumerate(zip(tried, lowered, strict=True)):
        with annotating_errors(c):
            batch.add(f"case{i}", c.vars, defined, value)
    batch.compile(optimised)
    for i, (c, (defined, value)) in enumerate(zip(tried, lowered, strict=True)):
        with annotating_errors(c):
            check_case(c, defined, value, batch, f"case{i}", c.rows(rows))


@contextmanager
def annotating_errors(case: Case) -> Iterator[None]:
    """Adds the types of a case to an error from deep inside an engine."""
    try:
        yield
    except Exception as error:
        error.add_note(f"with the arguments {', '.join(map(show, case.vars.values()))}")
        error.add_note(
            "if `expand` or `defined` mixes values of different types, the row needs `share`"
        )
        raise


def lower(case: Case) -> tuple[Expr, Expr]:
    """Two expressions that never fault: whether the case is defined, and its value."""
    defined: Expr = TRUE
    for check in reversed(LOWERING.checks(case.expr)):
        defined = check.cond if defined == TRUE else If(TRUE.type, check.cond, defined, FALSE)
    if isinstance(case.expr, Apply) and case.expr.op == "project":
        defined = Apply(TRUE.type, "is", case.expr.args, case.expr.attr)
    return defined, LOWERING.total(case.expr)


def check_case(
    case: Case, defined: Expr, value: Expr, batch: Batch, function: str, rows: Rows
) -> None:
    expected = [meaning(case.expr, r) for r in rows]
    natively = batch.run(function, case.vars, value.type, rows)
    symbolic = symbolically(case, defined, value, rows)
    for i, (row, want) in enumerate(zip(rows, expected, strict=True)):
        here = case.name, row, "which is", "not defined" if want is NOT_DEFINED else want
        is_defined = want is not NOT_DEFINED
        assert evaluate(defined, {}, EvaluationScope(None, row)) is is_defined, f"defined? {here}"
        assert (natively[i] is not None) is is_defined, f"defined natively? {here}"
        if i < len(symbolic):
            assert symbolic[i] == want, f"Z3: {show_value(symbolic[i])}: {here}"
        if is_defined:
            assert is_member(want, case.expr.type), f"not a {show(case.expr.type)}: {here}"
            assert evaluate(value, {}, EvaluationScope(None, row)) == want, f"expanded: {here}"
            assert natively[i] == pack(value.type, want), f"natively: {here}"


def symbolically(case: Case, defined: Expr, value: Expr, rows: list[dict[str, Any]]) -> list[Any]:
    """For each row, the value of the Z3 term, or NOT_DEFINED.  The first eight rows are also
    evaluated with constants in place of unknowns; if there are too many unknowns, only these eight
    are returned.
    """
    constant = [by_constants(case, defined, value, r) for r in rows[:8]]
    if sum(map(unknowns, case.vars.values())) > MAX_UNKNOWNS:
        return constant
    columns = Columns(len(rows))
    state = dict[str, Any]()
    smt = FiniteExpressions(state)
    for name, t in case.vars.items():
        state[name], rule, nodes = declared(t, name)
        columns.assign(t, state[name], [r[name] for r in rows])
        columns.learn(nodes)
        assert columns.column(rule) == columns.all, f"{name}: what Z3 takes for a value"
    is_defined = columns.column(smt.value(defined, {}))
    v = smt.value(value, {})
    actual = [columns.value(v, i) if is_defined >> i & 1 else NOT_DEFINED for i in range(len(rows))]
    assert actual[: len(constant)] == constant, "unknowns and constants differ"
    return actual


@cache
def declared(t: Type, name: str) -> tuple[Any, Any, list[Node]]:
    """A symbolic value, the constraint that makes it a value of its type, and that constraint's
    nodes.  Cases share them.
    """
    value, rule = FiniteExpressions({}).declare(t, name)
    return value, rule, [] if isinstance(rule, bool) else in_order(rule.ast.value)


def by_constants(case: Case, defined: Expr, value: Expr, row: dict[str, Any]) -> Any:
    smt = FiniteExpressions({})
    smt.state = {n: smt.constant(t, row[n]) for n, t in case.vars.items()}
    is_defined = smt.value(defined, {})
    assert isinstance(is_defined, bool), "constants fold"
    return smt.value_of(None, smt.value(value, {})) if is_defined else NOT_DEFINED


def meaning(e: Expr, row: dict[str, Any]) -> Any:
    world = EvaluationScope(None, row)
    if isinstance(e, Apply) and e.op == "project" and evaluate(e.args[0], {}, world).name != e.attr:
        return NOT_DEFINED  # the lowering always guards `project` with an `is`
    try:
        return evaluate(e, {}, world)
    except EvaluationError:
        return NOT_DEFINED


def show_value(v: Any) -> str:
    return "not defined" if v is NOT_DEFINED else repr(v)
