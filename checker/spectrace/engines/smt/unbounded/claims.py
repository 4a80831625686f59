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
NUMBERS = {"add": "__add__", "sub": "__sub__", "mul": "__mul__"}
ORDERS = {
    "lt": "__lt__",
    "le": "__le__",
    "gt": "__gt__",
    "ge": "__ge__",
    "eq": "__eq__",
    "ne": "__ne__",
}


def intersecting_pairs(model: Model) -> list[tuple[str, str]]:
    """The pairs of families whose quorums intersect: majorities with themselves, others as
    declared.
    """
    halves = [(n, n) for n, d in model.quorums.items() if d.majority]
    return halves + [
        (n, other)
        for n, d in model.quorums.items()
        for other in d.meets
        if not (n == other and d.majority)
    ]


class _NotArithmetic(Exception):
    """The condition is not only about numbers."""


@dataclass(frozen=True)
class _SizeTerms:
    """Translates conditions on sizes into terms. `params`: the values of bool and enum parameters.
    `binder`: the name of the counted set; `size`: its size.
    """

    params: dict[str, Any]
    binder: str | None = None
    size: Any = None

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
                return self._applied(op, [self.term(a) for a in args])
        raise _NotArithmetic

    def _applied(self, op: str, xs: list[Any]) -> Any:
        if op == "not":
            return z3.Not(xs[0])
        if op in ("div", "mod") and z3.is_int_value(xs[1]) and xs[1].as_long() > 0:
            return xs[0] / xs[1] if op == "div" else xs[0] % xs[1]
        name = {**NUMBERS, **ORDERS}.get(op)
        if name is None:
            raise _NotArithmetic
        return getattr(xs[0], name)(xs[1])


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
    q = model.quorums[name]
    assert q.predicate is not None
    return [
        size >= 0,
        size <= z3.Int(names.size(q.sort)),
        _SizeTerms(params, q.binder, size).term(q.predicate),
    ]


def _disjoint_at(
    model: Model, params: dict[str, Any], one: str, other: str
) -> dict[str, int] | bool | None:
    """Sizes and parameters, by name, at which a quorum of `one` and a quorum of `other` can be
    disjoint. False if that cannot happen at any size; None if unknown.
    """
    i = z3.Int("one")
    j = z3.Int("other")
    n = z3.Int(names.size(model.quorums[one].sort))
    solver = z3.Optimize()
    solver.set("timeout", TIMEOUT_MS)
    try:
        asked = [*_members(model, params, one, i), *_members(model, params, other, j), i + j <= n]
    except _NotArithmetic:
        return None
    solver.add(*_encode_assumptions(model, params), *asked)
    solver.minimize(n)
    answer = solver.check()
    if answer != z3.sat:
        return False if answer == z3.unsat else None
    witness = solver.model()
    used = {d.name(): witness[d].as_long() for d in witness.decls()}
    known = {
        model.quorums[one].sort: names.size(model.quorums[one].sort),
        **{n: names.param(n) for n in model.params},
    }
    return {n: used[name] for n, name in known.items() if name in used}


def never_empty(model: Model, params: dict[str, Any], name: str) -> bool:
    """Is the family known to have a quorum at every size? Majorities always do."""
    if model.quorums[name].majority:
        return True
    k = z3.Int("members")
    try:
        no_set = z3.ForAll([k], z3.Not(z3.And(_members(model, params, name, k))))
    except _NotArithmetic:
        return False
    solver = z3.Solver()
    solver.set("timeout", TIMEOUT_MS)
    solver.add(*_encode_assumptions(model, params), no_set)
    return bool(solver.check() == z3.unsat)


def size_assumptions(model: Model, params: dict[str, Any]) -> list[str]:
    """The assumptions of a proof about sizes, in words."""
    lines = [f"assuming {a.text}" for a in model.assumes]
    for one, other in intersecting_pairs(model):
        if model.quorums[one].majority and one == other:
            continue
        if one == other:
            claim = f"every two {one} meet"
        else:
            claim = f"every {one} and every {other} have a member in common"
        disjoint_at = None
        if not (model.quorums[one].majority or model.quorums[other].majority):
            disjoint_at = _disjoint_at(model, params, one, other)
        if disjoint_at is False:
            lines.append(f"{claim}, whatever the sizes")
        elif disjoint_at and isinstance(disjoint_at, dict):
            sizes = ", ".join(f"{name} = {value}" for name, value in disjoint_at.items())
            lines.append(f"assuming the claim that {claim} (not at {sizes})")
        else:
            lines.append(f"assuming the claim that {claim}")
    return lines
