"""Builds the run-time checks of folds and of recursive functions, for total.py.

The checks of a quantifier's body can be tested for each element by itself. But a round of a fold,
or a recursive call, needs the results of the earlier ones. So its check repeats the computation,
and stops at the first step that would fail. For `f(q) = 0 if q == [] else 6 // q[0] + f(q[1:])`, it
is

    ok(q) = q == [] or (q[0] != 0 and ok(q[1:]))

All checks of a body thus become one. The reference interpreter tells which of them has failed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial, reduce

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.lower.check_elimination import KnownFacts
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    apply,
    both,
    fresh_element,
    fresh_name,
    number,
)
from spectrace.core.spec.typed.subtyping import max_elements
from spectrace.core.spec.typed.traversal import (
    bound_type,
    free_names,
    is_local,
    map_parts,
    parts,
    rewrite,
    subst,
)

FAILED_CALL_TEXT = "this recursive call has no value"


def lift_locals(e: ir.Recursion) -> ir.Recursion:
    """Makes further arguments of the outer locals that a function uses (lambda lifting).

    It has some where `enabled` or a `bound` has replaced a variable by its new value.
    """
    outer = list(dict.fromkeys(_find_locals(e.body, free_names(e.body) - {"", e.name})))
    if not outer:
        return e
    given = parts(e.value)
    argument = apply("tuple", *given, *outer)
    parameter = ir.Local(argument.type, e.name)
    copies = [ir.Local(x.type, fresh_name(ir.base_name(x.name))) for x in outer]

    def pass_copies(x: ir.Expr) -> ir.Expr:
        if isinstance(x, ir.Recur) and x.function == parameter:
            return replace(x, value=apply("tuple", *parts(x.value), *copies))
        return x

    renamed = {x.name: copy for x, copy in zip(outer, copies, strict=True)}
    body = rewrite(subst(e.body, {**renamed, e.name: parameter}), pass_copies)
    for position, copy in enumerate(copies, len(given)):
        body = ir.Let(body.type, copy.name, apply("item", parameter, attr=position), body)
    return replace(e, value=argument, body=body)


def _find_locals(e: ir.Expr, names: frozenset[str]) -> Iterator[ir.Local]:
    """Yields the free uses of these names as values, and not as functions."""
    if names := names & free_names(e):
        if isinstance(e, ir.Local):
            yield e
        for part in (e.value,) if isinstance(e, ir.Recur) else parts(e):
            yield from _find_locals(part, names)


def check_rounds(e: ir.Reduce, checks: Sequence[ir.Check]) -> ir.Check:
    """Returns the check that the body of a total fold passes its `checks` in every round."""
    first = apply("tuple", TRUE, e.value)  # whether all rounds have passed, and their result
    _, index_type = types.children(bound_type(e))
    state = ir.Local(types.Tuple((first.type, index_type)), fresh_name("checked"))
    so_far, index = _split_pair(state)
    has_passed, result = _split_pair(so_far)
    passes = reduce(both, (check.cond for check in checks), has_passed)
    step = ir.If(first.type, passes, apply("tuple", TRUE, e.body), apply("tuple", FALSE, result))
    body = ir.Let(first.type, e.name, apply("tuple", result, index), step)
    all_pass, _ = _split_pair(ir.Reduce(first.type, state.name, first, e.domain, body))
    errors = [check for check in checks if check.kind is not ir.ErrorKind.OVERFLOW]
    return replace((errors or checks)[0], cond=all_pass)


def check_call(e: ir.Recur) -> ir.Check:
    """Returns the check of a recursive call: a call of the function that `check_function` makes."""
    return ir.Check(ir.Recur(types.BOOL, _name_check(e.function), e.value), ir.ENDLESS, span=e.span)


def check_function(e: ir.Recursion, checks: Sequence[ir.Check]) -> ir.Check:
    """Returns the check that a total function ends, and always passes its `checks`."""

    def restart_calls(x: ir.Expr) -> ir.Expr:
        """A check that needs the result of a call has to run the function itself."""
        if e.name not in free_names(x):
            return x
        x = map_parts(x, restart_calls)
        if isinstance(x, ir.Recur) and x.function.name == e.name:
            return replace(e, value=x.value)
        return x

    passes = restart_calls(reduce(both, [check.cond for check in checks] or [TRUE]))
    parameter = _name_check(ir.Local(e.value.type, e.name))
    body = subst(passes, {e.name: parameter})
    function = ir.Recursion(types.BOOL, parameter.name, e.value, body, e.depth)
    return ir.Check(function, FAILED_CALL_TEXT, span=e.span)


def never_fails(e: ir.Recursion, checks: Sequence[ir.Check]) -> bool:
    """Is it proved by induction that a function has a value?

    That is so if each call lowers one number or length, or each raises it, and nothing else can
    fail.
    """
    parameter = ir.Local(e.value.type, e.name)

    def require_progress(position: int, direction: int, x: ir.Expr) -> ir.Expr:
        if not (isinstance(x, ir.Recur) and x.function == _name_check(parameter)):
            return x
        new_and_old = parts(x.value)[position], apply("item", parameter, attr=position)
        return apply("lt", *map(_measure, new_and_old[::direction]))

    measures = [
        partial(require_progress, position, direction)
        for position, t in enumerate(types.children(parameter.type))
        if isinstance(t, types.Int | types.Seq)
        and types.card(_measure(ir.Local(t, e.name)).type) <= e.depth
        for direction in (1, -1)
    ]
    return any(
        all(KnownFacts().implies(rewrite(check.cond, measure)) for check in checks)
        for measure in measures
    )


def _measure(argument: ir.Expr) -> ir.Expr:
    """A number, or the length of a sequence."""
    match argument:
        case ir.Apply(op="slice", args=(whole, start, stop)):
            length = apply("len", whole)
            end = stop if stop == length else apply("min2", stop, length)
            return apply("max2", apply("sub", end, start), number(0))
    return apply("len", argument) if isinstance(argument.type, types.Seq) else argument


def check_keys_differ(e: ir.Fold) -> list[ir.Check]:
    """Returns the check that the keys of a total "sort" differ, unless each has its own element."""
    match e.body:
        case ir.Apply(op="tuple", args=(ir.Apply(op="tuple", args=(*_, last)), _)):
            if is_local(last, e.name):
                return []
    key, _ = _split_pair(e.body)
    known = ir.Local(key.type, fresh_name("key"))
    other = fresh_element(e.domain, "other")
    is_equal = apply("eq", known, subst(key, {e.name: other}))
    count_type = types.Int(0, max_elements(e.domain.type))
    count = ir.Fold(count_type, "sum", other.name, e.domain, is_equal, number(1))
    is_unique = ir.Let(types.BOOL, known.name, key, apply("eq", count, number(1)))
    all_unique = ir.Quant(types.BOOL, "forall", e.name, e.domain, is_unique)
    return [ir.Check(all_unique, ir.TIE, span=e.span)]


def _name_check(parameter: ir.Local) -> ir.Local:
    return ir.Local(parameter.type, f"checked_{parameter.name}")


def _split_pair(pair: ir.Expr) -> tuple[ir.Expr, ir.Expr]:
    return apply("item", pair, attr=0), apply("item", pair, attr=1)
