"""`verify` refuses malformed nodes, so that a bug in a pass is found before an engine runs."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from verify import Malformed, verify

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.lower.program import Program, ProgramAction
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import (
    Apply,
    Assign,
    Const,
    Expr,
    Local,
    Param,
    Read,
    Require,
    Send,
)
from spectrace.core.spec.typed.types import BOOL, Int, Set

SPEC = """
protocol counters
sort P
network bag capacity 3
message Tick(n: 0..3)
process P
    var n: 0..3 = 0
    var seen: set[P] = {}
    action Up
        require n < 3
        n += 1
        send Tick(n)
    on Tick(m) from q
        require m >= n
        seen += {q}
invariant Small: forall p: P. n[p] <= 3
step Grows: forall p: P. n[p] <= n'[p]
reachable Two: exists p, q: P. p != q and q in seen[p]
instance two: P = 2
    bound in_flight <= 2
"""


@pytest.fixture(scope="module")
def instance() -> Instance:
    return bind(load_model(Source("counters.spec", SPEC)))


@pytest.fixture(scope="module")
def program(instance: Instance) -> Program:
    return lower(instance)


def test_bound_and_lowered_specs_are_well_formed(instance: Instance, program: Program) -> None:
    verify(instance)
    verify(program)


def with_property(instance: Instance, expr: Expr) -> Instance:
    return replace(instance, properties=(replace(instance.properties[0], expr=expr),))


TRUTH = Const(BOOL, True)

WRONG: dict[str, Any] = {
    "a parameter": Param(BOOL, "p"),
    "an unbound local": Local(BOOL, "x"),
    "an undeclared variable": Read(BOOL, "nothing"),
    "a variable of another type": Read(BOOL, "n"),
    "no operator": Apply(BOOL, "xor", (TRUTH, TRUTH)),
    "arguments that an operator does not take": Apply(BOOL, "add", (TRUTH, TRUTH)),
    "a type that the row does not give": Apply(Set(BOOL), "not", (TRUTH,)),
    "a constant outside its type": Apply(BOOL, "eq", (Const(Int(0, 1), 7), Const(Int(0, 1), 1))),
    "a number as a condition": Const(Int(1, 1), 1),
}


@pytest.mark.parametrize("what", WRONG)
def test_a_wrong_expression_is_refused(instance: Instance, what: str) -> None:
    with pytest.raises(Malformed):
        verify(with_property(instance, WRONG[what]))


def with_body(program: Program, *body: Any) -> Program:
    return replace(program, actions=(ProgramAction("a", body),))


WRONG_STATEMENTS: dict[str, Any] = {
    "a send": Send("Tick", (Const(Int(0, 3), 1),)),
    "an assignment to no variable": Assign("nothing", (), TRUTH),
    "an assignment of another type": Assign("n", (), TRUTH),
    "a path into a number": Assign("network", ("field",), TRUTH),
    "a derived operator": Require(Apply(BOOL, "ne", (TRUTH, TRUTH))),
}


@pytest.mark.parametrize("what", WRONG_STATEMENTS)
def test_a_wrong_statement_is_refused(program: Program, what: str) -> None:
    with pytest.raises(Malformed):
        verify(with_body(program, WRONG_STATEMENTS[what]))
