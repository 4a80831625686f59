"""Do quorums intersect at all sizes? Only then may a proof for any size assume it.

If a family is defined by the number of members (`len(q) >= r`), this is a question about numbers:
sets of i and j out of n elements can be disjoint exactly if i + j <= n. The solver decides it for
every n. Other families are not supported.
"""

from __future__ import annotations

from typing import Any

import z3

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed.ir import Apply, Const, Expr, If, Local, Param, Size
from spectrace.core.typed.model import Model
from spectrace.core.typed.types import Bool, Int
from spectrace.engines.smt.unbounded import names

TIMEOUT_MS = 1000
# The method of a Z3 term for each binary operator.
METHODS = {
    "add": "__add__",
    "sub": "__sub__",
    "mul": "__mul__",
    "lt": "__lt__",
    "le": "__le__",
    "gt": "__gt__",
    "ge": "__ge__",
    "eq": "__eq__",
    "ne": "__ne__",
}


def intersecting_pairs(model: Model) -> list[tuple[str, str]]:
    """The pairs of quorum families that intersect.

    A family of majorities intersects itself; other pairs are declared in the spec.
    """
    pairs = [(name, name) for name, family in model.quorums.items() if family.majority]
    for name, family in model.quorums.items():
        pairs += [(name, other) for other in family.meets if other != name or not family.majority]
    return pairs


class _NotArithmetic(Exception):
    """The condition is not only about numbers."""


@dataclass(frozen=True)
class _SizeTerms:
    """Translates conditions on sizes into integer terms."""

    params: dict[str, Any]  # the values of bool and enum parameters
    binder: str | None = None  # the name of the set whose members are counted
    size: Any = None  # the term for its size

    def term(self, e: Expr) -> Any:
        match e:
            case Const(Bool(), v):
                return z3.BoolVal(v)
            case Const(_, int(v)):
                return z3.IntVal(v)
            case Size(_, sort):
                return z3.Int(names.size(sort))
            case Param(_, name) if name in self.params:
                return self.term(Const(e.type, self.params[name]))
            case Param(Int(), name):
                return z3.Int(names.param(name))
            case If():
                return z3.If(self.term(e.cond), self.term(e.then), self.term(e.orelse))
            case Apply(_, "len", (Local(_, name),)) if name == self.binder:
                return self.size
            case Apply(_, op, args):
                return self._apply(op, [self.term(a) for a in args])
        raise _NotArithmetic

    def _apply(self, op: str, args: list[Any]) -> Any:
        if op == "not":
            return z3.Not(args[0])
        if op in ("div", "mod") and z3.is_int_value(args[1]) and args[1].as_long() > 0:
            return args[0] / args[1] if op == "div" else args[0] % args[1]
        name = METHODS.get(op)
        if name is None:
            raise _NotArithmetic
        return getattr(args[0], name)(args[1])


def _encode_assumptions(model: Model, params: dict[str, Any]) -> list[Any]:
    """The assumptions about sizes.

    Those that cannot be translated are dropped, which is sound: more sizes are considered.
    """
    assumptions = [z3.Int(names.size(s)) >= 1 for s in model.sorts]
    for a in model.assumes:
        try:
            assumptions.append(_SizeTerms(params).term(a.expr))
        except _NotArithmetic:
            continue
    return assumptions


def _members(model: Model, params: dict[str, Any], name: str, size: Any) -> list[Any]:
    """The conditions under which the family contains sets of this size."""
    family = model.quorums[name]
    assert family.predicate is not None
    return [
        size >= 0,
        size <= z3.Int(names.size(family.sort)),
        _SizeTerms(params, family.binder, size).term(family.predicate),
    ]


def _describe_intersection(model: Model, params: dict[str, Any], one: str, other: str) -> str:
    """Says whether two families intersect at all sizes, or the proof only assumes it."""
    if one == other:
        claim = f"every two {one} meet"
    else:
        claim = f"every {one} and every {other} have a member in common"
    assumption = f"assuming the claim that {claim}"
    if model.quorums[one].majority or model.quorums[other].majority:
        return assumption

    sort = model.quorums[one].sort
    one_size = z3.Int("one")
    other_size = z3.Int("other")
    sort_size = z3.Int(names.size(sort))
    try:
        disjoint = [
            *_members(model, params, one, one_size),
            *_members(model, params, other, other_size),
            one_size + other_size <= sort_size,
        ]
    except _NotArithmetic:
        return assumption
    solver = z3.Optimize()
    solver.set("timeout", TIMEOUT_MS)
    solver.add(*_encode_assumptions(model, params), *disjoint)
    solver.minimize(sort_size)
    answer = solver.check()
    if answer == z3.unsat:
        return f"{claim}, whatever the sizes"
    if answer != z3.sat:
        return assumption

    witness = solver.model()
    values = {decl.name(): witness[decl].as_long() for decl in witness.decls()}
    symbols = {sort: names.size(sort), **{name: names.param(name) for name in model.params}}
    sizes = [f"{name} = {values[symbol]}" for name, symbol in symbols.items() if symbol in values]
    return f"{assumption} (not at {', '.join(sizes)})" if sizes else assumption


def never_empty(model: Model, params: dict[str, Any], name: str) -> bool:
    """Is the family known to have a quorum at every size? Majorities always do."""
    if model.quorums[name].majority:
        return True
    size = z3.Int("members")
    try:
        no_set = z3.ForAll([size], z3.Not(z3.And(_members(model, params, name, size))))
    except _NotArithmetic:
        return False
    solver = z3.Solver()
    solver.set("timeout", TIMEOUT_MS)
    solver.add(*_encode_assumptions(model, params), no_set)
    return bool(solver.check() == z3.unsat)


def size_assumptions(model: Model, params: dict[str, Any]) -> list[str]:
    """What a proof assumes about the sizes, as lines of the report."""
    lines = [f"assuming {assumption.text}" for assumption in model.assumes]
    for one, other in intersecting_pairs(model):
        if not (one == other and model.quorums[one].majority):
            lines.append(_describe_intersection(model, params, one, other))
    return lines
