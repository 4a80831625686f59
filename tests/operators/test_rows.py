"""The interpreter, the expansion, machine code and Z3 agree on every row of the operator table.

A row's `defined` must be false exactly where the interpreter faults, and every result must have
the type that the row's rule gives.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any

import pytest

from spectrace.core.spec.lower.lowering import Lowering
from spectrace.core.spec.lower.packing import pack
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed.ir import Apply, Expr, If
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.types import Type, is_member, show
from spectrace.proofs.smt.expr import FiniteExpressions

from .cases import MORE, ROWS, Case, cases
from .native import Batch, Rows
from .symbolic import Columns, Node, declare, in_order, unknowns, value_in

pytestmark = pytest.mark.verdict
sys.setrecursionlimit(20_000)
LOWERING = Lowering(None)  # type: ignore[arg-type]
NOT_DEFINED = object()
MAX_UNKNOWNS = 800


@pytest.mark.mostly_slow(every=36)
@pytest.mark.parametrize("op", TABLE)
def test_row(op: str) -> None:
    batch_cases = cases(op)
    assert batch_cases, "the operator has no test cases"
    check_cases(batch_cases, optimised=False)


@pytest.mark.slow
@pytest.mark.parametrize("op", TABLE)
def test_row_with_more_arguments(op: str) -> None:
    check_cases(cases(op), MORE)


def check_cases(batch_cases: list[Case], rows: int = ROWS, optimised: bool = True) -> None:
    """Compares the expansion, machine code and Z3 terms of each case with the interpreter.

    All are compiled as one module.
    """
    batch = Batch()
    lowered = [lower(case) for case in batch_cases]
    for i, (case, (defined, value)) in enumerate(zip(batch_cases, lowered, strict=True)):
        with annotating_errors(case):
            batch.add(f"case{i}", case.vars, defined, value)
    batch.compile(optimised)
    for i, (case, (defined, value)) in enumerate(zip(batch_cases, lowered, strict=True)):
        with annotating_errors(case):
            check_case(case, defined, value, batch, f"case{i}", case.rows(rows))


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
    expected = [interpret(case.expr, r) for r in rows]
    native = batch.run(function, case.vars, value.type, rows)
    symbolic = evaluate_with_z3(case, defined, value, rows)
    for i, (row, want) in enumerate(zip(rows, expected, strict=True)):
        context = case.name, row, "which is", "not defined" if want is NOT_DEFINED else want
        is_defined = want is not NOT_DEFINED
        assert evaluate(defined, {}, EvaluationScope(None, row)) is is_defined, (
            f"defined? {context}"
        )
        assert (native[i] is not None) is is_defined, f"defined natively? {context}"
        if i < len(symbolic):
            assert symbolic[i] == want, f"Z3: {show_value(symbolic[i])}: {context}"
        if is_defined:
            assert is_member(want, case.expr.type), f"not a {show(case.expr.type)}: {context}"
            assert evaluate(value, {}, EvaluationScope(None, row)) == want, f"expanded: {context}"
            assert native[i] == pack(value.type, want), f"natively: {context}"


def evaluate_with_z3(
    case: Case, defined: Expr, value: Expr, rows: list[dict[str, Any]]
) -> list[Any]:
    """For each row, the value of the Z3 term, or NOT_DEFINED.

    The first eight rows are also evaluated with constants in place of unknowns. If there are too
    many unknowns, only these eight are returned.
    """
    constant = [evaluate_with_constants(case, defined, value, r) for r in rows[:8]]
    if sum(map(unknowns, case.vars.values())) > MAX_UNKNOWNS:
        return constant
    columns = Columns(len(rows))
    state = dict[str, Any]()
    smt = FiniteExpressions(state)
    for name, t in case.vars.items():
        state[name], constraint, nodes = declare_once(t, name)
        columns.assign(t, state[name], [r[name] for r in rows])
        columns.learn(nodes)
        assert columns.column(constraint) == columns.all, (
            f"{name}: the type constraint rejects a value"
        )
    is_defined = columns.column(smt.value(defined, {}))
    v = smt.value(value, {})
    actual = [columns.value(v, i) if is_defined >> i & 1 else NOT_DEFINED for i in range(len(rows))]
    assert actual[: len(constant)] == constant, "unknowns and constants differ"
    return actual


@cache
def declare_once(t: Type, name: str) -> tuple[Any, Any, list[Node]]:
    """A symbolic value, its type constraint, and the constraint's nodes. Cases share them."""
    value, constraint = declare(t, name)
    return value, constraint, [] if isinstance(constraint, bool) else in_order(constraint.ast)


def evaluate_with_constants(case: Case, defined: Expr, value: Expr, row: dict[str, Any]) -> Any:
    smt = FiniteExpressions({})
    smt.state = {n: smt.constant(t, row[n]) for n, t in case.vars.items()}
    is_defined = smt.value(defined, {})
    assert isinstance(is_defined, bool), "constants fold"
    return value_in(None, smt.value(value, {})) if is_defined else NOT_DEFINED


def interpret(e: Expr, row: dict[str, Any]) -> Any:
    scope = EvaluationScope(None, row)
    if isinstance(e, Apply) and e.op == "project" and evaluate(e.args[0], {}, scope).name != e.attr:
        return NOT_DEFINED  # the lowering always guards `project` with an `is`
    try:
        return evaluate(e, {}, scope)
    except EvaluationError:
        return NOT_DEFINED


def show_value(v: Any) -> str:
    return "not defined" if v is NOT_DEFINED else repr(v)
