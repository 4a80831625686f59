"""Makes `prove --unbounded` assume that a quorum threshold keeps its default formula.

A proof for any size lets numeric parameters have any value. But `param quorum_size: int = len(Node)
// 2 + 1` is a formula for every size, and a protocol is seldom correct for other values. A
*threshold* is such a parameter with which the size of a set is compared, as in
`len(votes) >= quorum_size`. If the instance to be proved does not change its value, the proof gets
the assumption `quorum_size == len(Node) // 2 + 1`, and reports that.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from spectrace.core.interface.spec import (
    Assume,
    Binder,
    Instance,
    Model,
    ir,
    types,
    used_sizes,
    walk_with_definitions,
)
from spectrace.proofs.smt.unbounded.theories.thresholds import COMPARISONS


def assume_default_thresholds(instance: Instance) -> Instance:
    """Returns the instance with an assumption for each threshold that has its default value."""
    model = instance.model
    binder = Binder(model, instance.sizes)
    # The defaults that depend on other parameters or on the size of a sort.
    formulas = {
        name: param.default
        for name, param in model.params.items()
        if isinstance(param.type, types.Int) and param.default and used_sizes(param.default)
    }
    if not formulas:
        return instance
    thresholds = _thresholds(model) - tied_parameters(model)
    assumptions = []
    for name, default in formulas.items():
        if name in thresholds and binder.evaluate_constant(default) == instance.sizes[name]:
            expr = ir.Apply(types.BOOL, "eq", (ir.Param(model.params[name].type, name), default))
            assert default.span is not None
            text = f"{name} == {model.source.snippet(default.span)}, its default"
            assumptions.append(Assume(expr, text, name, span=model.params[name].span))
    if not assumptions:
        return instance
    return replace(instance, model=replace(model, assumes=(*model.assumes, *assumptions)))


def assume_naturals(instance: Instance) -> Instance:
    """Returns the instance with the assumption that its natural parameters stay natural."""
    model = instance.model
    assumes = list(model.assumes)
    for name, param in model.params.items():
        is_open = isinstance(param.type, types.Int) and not isinstance(param.type.lo, int)
        if is_open and instance.sizes[name] >= 0:
            zero = ir.Const(types.INT, 0)
            expr = ir.Apply(types.BOOL, "ge", (ir.Param(param.type, name), zero))
            assumes.append(Assume(expr, f"{name} >= 0", natural_of=name, span=param.span))
    return replace(instance, model=replace(model, assumes=tuple(assumes)))


def assume_sizes(instance: Instance, names: Iterable[str]) -> Instance:
    """Returns the instance with the assumptions that these sorts and numbers keep their sizes."""
    model = instance.model
    assumes = list(model.assumes)
    for name in names:
        size = ir.Size(types.INT, name) if name in model.sorts else ir.Param(types.INT, name)
        expr = ir.Apply(types.BOOL, "eq", (size, ir.Const(types.INT, instance.sizes[name])))
        assumes.append(Assume(expr, f"{name} == {instance.sizes[name]}", fixes_size=True))
    return replace(instance, model=replace(model, assumes=tuple(assumes)))


def tied_parameters(model: Model) -> set[str]:
    """The parameters whose defaults the model assumes."""
    return {a.default_of for a in model.assumes if a.default_of}


def _thresholds(model: Model) -> set[str]:
    """The parameters with which the size of a set is compared.

    Those of quorums that are declared to meet are left out: the declaration restricts them.
    """
    statements = [s for action in model.actions for s in action.body]
    predicates = [q.predicate for q in model.quorums.values() if q.predicate]
    roots = [*statements, *predicates, *(prop.expr for prop in model.properties)]
    thresholds = set()
    for node in walk_with_definitions(model, *roots):
        if isinstance(node, ir.Apply) and node.op in COMPARISONS:
            numbers = [number for operand in node.args for number in _numbers(model, operand)]
            if any(map(_is_size_of_set, numbers)):
                thresholds |= {number.name for number in numbers if isinstance(number, ir.Param)}
    for quorum in model.quorums.values():
        for name in (quorum.name, *quorum.meets) if quorum.meets else ():
            thresholds -= used_sizes(model.quorums[name].predicate)
    return thresholds


def _numbers(model: Model, e: ir.Expr, called: tuple[str, ...] = ()) -> list[ir.Expr]:
    """Returns the operands of the arithmetic in an expression: `len(s)`, `f` and 1 for
    `len(s) + f + 1`. `called` has the definitions being expanded, which ends a recursion."""
    match e:
        case ir.Apply(op="add" | "sub" | "mul" | "div" | "min2" | "max2"):
            parts = e.args
        case ir.If():
            parts = (e.then, e.orelse)
        case ir.Fit():
            parts = (e.value,)
        case ir.Call(type=types.Int()) if e.name not in called:
            return _numbers(model, model.defs[e.name].body, (*called, e.name))
        case _:
            return [e]
    return [number for part in parts for number in _numbers(model, part, called)]


def _is_size_of_set(e: ir.Expr) -> bool:
    return isinstance(e, ir.Apply) and e.op == "len" and isinstance(e.args[0].type, types.Set)
