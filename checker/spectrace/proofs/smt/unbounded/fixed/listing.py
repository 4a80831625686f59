"""Replaces quantifiers by their instances, where these are few. The result is equivalent.

That is so for a Boolean or an enum, and for an integer that the body confines to a short range: in
`forall x. x < 1 or x > 3 or P(x)`, the body is true below 1 and above 3, whatever P is.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import product
from math import prod
from typing import Any

import z3

from spectrace.proofs.smt import direct
from spectrace.proofs.smt.direct import C_CONTEXT, CONTEXT
from spectrace.proofs.smt.unbounded.terms.formula import bound_sorts, fresh_const, instantiate

MAX_INSTANCES = 1024  # of one quantifier
MAX_NUMBERS = 64  # in one range
COMPARISONS = (z3.Z3_OP_LE, z3.Z3_OP_GE, z3.Z3_OP_EQ)  # those that `z3.simplify` leaves


def expand(formula: Any) -> Any:
    """Returns the formula without the quantifiers that have few instances."""
    formula = z3.simplify(formula)
    outermost = [x for x, kind in _walk(formula) if kind == z3.Z3_QUANTIFIER_AST]
    quantifiers = [z3.QuantifierRef(x, CONTEXT) for x in outermost]
    return z3.substitute(formula, *((x, _expand_quantifier(x)) for x in quantifiers))


def _expand_quantifier(quantifier: Any) -> Any:
    is_forall = quantifier.is_forall()
    xs = [fresh_const(sort) for sort in bound_sorts(quantifier)]
    short = z3.simplify(instantiate(quantifier, xs))
    body = expand(short)
    # The limits of xs are seldom inside other quantifiers, whose instances take long to search.
    for condition in (short, body):
        instances = list_instances(xs, z3.Not(condition) if is_forall else condition, body)
        if instances is not None or short.eq(body):
            break
    if instances is None:
        return (z3.ForAll if is_forall else z3.Exists)(xs, body)
    return z3.simplify(direct.connect(z3.Z3_mk_and if is_forall else z3.Z3_mk_or, instances))


def list_instances(
    xs: Sequence[Any], condition: Any, term: Any, longest: int = MAX_NUMBERS
) -> list[Any] | None:
    """Returns `term` for all values of xs that may satisfy a condition; None if they are many."""
    if (rows := list_rows(xs, condition, longest)) is None:
        return None
    body = z3.Lambda(list(xs), term).body() if xs else term
    return [z3.substitute_vars(body, *reversed(row)) for row in rows]


def list_rows(xs: Sequence[Any], condition: Any, longest: int = MAX_NUMBERS) -> list[Any] | None:
    """Returns the values of xs that may satisfy a condition; None if they are many."""
    choices = []
    for x in xs:
        if (values := _list_values(x, condition, longest)) is None:
            return None
        choices.append(values)
    return list(product(*choices)) if prod(map(len, choices)) <= MAX_INSTANCES else None


def _list_values(x: Any, condition: Any, longest: int) -> list[Any] | None:
    sort = x.sort()
    if z3.is_bool(x):
        return [z3.BoolVal(False), z3.BoolVal(True)]
    if sort.kind() == z3.Z3_DATATYPE_SORT:
        return [sort.constructor(i)() for i in range(sort.num_constructors())]
    tests = list(_find_comparisons(x, condition))

    def is_possible(n: int) -> bool:
        decided = ((test, z3.substitute(test, (x, z3.IntVal(n)))) for test, _ in tests)
        return not z3.is_false(z3.simplify(z3.substitute(condition, *decided)))

    # The comparisons cannot tell apart the numbers beyond those that they mention.
    low = min((n for _, n in tests), default=0)
    high = max((n for _, n in tests), default=0)
    if high - low > longest or is_possible(low - 1) or is_possible(high + 1):
        return None
    return [z3.IntVal(n) for n in range(low, high + 1)] if tests else []


def _find_comparisons(x: Any, formula: Any) -> Iterator[tuple[Any, int]]:
    """Yields the comparisons of x with a number, each with that number."""
    for ast, kind in _walk(formula):
        if kind == z3.Z3_APP_AST and direct.operator(ast) in COMPARISONS:
            others = [part for part in direct.arguments(ast) if part.value != x.ast.value]
            if len(others) == 1 and z3.Z3_get_ast_kind(C_CONTEXT, others[0]) == z3.Z3_NUMERAL_AST:
                yield direct.formula(ast), z3.IntNumRef(others[0], CONTEXT).as_long()


def _walk(formula: Any) -> Iterator[tuple[Any, int]]:
    """Yields the handle and the kind of each part of a formula that is inside no quantifier."""
    todo = [formula.ast]
    seen = set()
    for ast in todo:
        if ast.value not in seen:
            seen.add(ast.value)
            kind = z3.Z3_get_ast_kind(C_CONTEXT, ast)
            yield ast, kind
            todo += direct.arguments(ast) if kind == z3.Z3_APP_AST else ()
