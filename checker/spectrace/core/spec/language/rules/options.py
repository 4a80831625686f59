"""Lets an optional value stand for its value where a test has shown that it is not `none`.

The scope has the typed expressions that are known to be *present*. In `x != none and m[x] > 0`,
that is `x` while the right operand is typed, so its use there becomes `the(x)`. This operator is
checked at run time like a written one, so no `holds` rests on the analysis here.

An option that no test covers is unwrapped only where its value is needed (`TypeChecker.present`).

Expressions are compared without their conversions, so `the(x).f` is the same option as `x.f`.
"""

from __future__ import annotations

from operator import is_

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.traversal import rewrite, subst

Present = frozenset[ir.Expr]


def strip_conversions(e: ir.Expr) -> ir.Expr:
    def strip(x: ir.Expr) -> ir.Expr:
        match x:
            case ir.Fit(value=inner) | ir.Apply(op="the", args=(inner,)):
                return inner
        return x

    return rewrite(e, strip)


def find_present(names: Names, e: ir.Expr) -> dict[bool, Present]:
    """For each truth value that a condition can have, the options that are then present."""
    nothing: Present = frozenset()
    match e:
        case ir.Const(value=bool(truth)):
            return {truth: nothing}
        case ir.Apply(op="not", args=(operand,)):
            return {not truth: present for truth, present in find_present(names, operand).items()}
        case ir.Apply(op="eq" | "ne", args=(ir.Const(value=None), x) | (x, ir.Const(value=None))):
            return {e.op == "ne": frozenset([strip_conversions(x)]), e.op == "eq": nothing}
        case ir.Let():
            return find_present(names, e.body)
        case ir.Call(primed=False) if (called := names.defs_by_key.get(e.name)) and called.present:
            given = {name: x for (name, _), x in zip(called.locals, e.args, strict=False)}
            return {
                truth: frozenset(strip_conversions(subst(x, given)) for x in present)
                for truth, present in called.present.items()
            }
        case ir.If():  # also `and`, `or` and `implies`
            outcomes: dict[bool, Present] = {}
            for taken, tested in find_present(names, e.cond).items():
                for truth, in_branch in find_present(names, e.then if taken else e.orelse).items():
                    present = tested | in_branch
                    outcomes[truth] = outcomes.get(truth, present) & present
            return outcomes
    return {True: nothing, False: nothing}


def unwrap_if_present(e: ir.Expr, present: Present) -> ir.Expr:
    if present and isinstance(e.type, types.Option) and strip_conversions(e) in present:
        return unwrap(e)
    return e


def unwrap(e: ir.Expr) -> ir.Expr:
    """Returns `the(e)` for an option, with the span of `e` itself."""
    if isinstance(e.type, types.Option) and not isinstance(e.type.elem, types.Unknown):
        return ir.Apply(e.type.elem, "the", (e,), span=e.span)
    return e


def unwrap_parts(e: ir.Expr, t: types.Type) -> ir.Expr:
    """Unwraps the options for which type t has values, as in `voters | {leader}`."""
    if isinstance(t, types.Option):
        return e if isinstance(e.type, types.Option) else unwrap_parts(e, t.elem)
    if isinstance(e.type, types.Option):
        # `x and x.ok` is none where it is false, which must not become an evaluation error.
        is_test = isinstance(t, types.Bool) and isinstance(e, ir.If | ir.Let)
        return e if is_test or isinstance(t, types.Unknown) else unwrap(e)
    match e, t:
        case ir.Apply(op="set" | "seq"), types.Set(elem) | types.Seq(elem):
            expected = [elem] * len(e.args)
        case ir.Apply(op="union" | "concat"), _:
            expected = [t, t]
        case ir.Apply(op="tuple"), types.Tuple(elems) if len(elems) == len(e.args):
            expected = list(elems)
        case _:
            return e
    args = tuple(map(unwrap_parts, e.args, expected))
    if all(map(is_, args, e.args)):
        return e
    return replace(e, type=TABLE[e.op].type(tuple(x.type for x in args), e.attr), args=args)


def as_written(e: ir.Expr) -> ir.Expr:
    """Undoes `unwrap`, for a place that takes the option just as well."""
    if isinstance(e, ir.Apply) and e.op == "the" and e.args[0].span == e.span:
        return e.args[0]
    return e
