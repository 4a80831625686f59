"""Total core expressions → symbolic values. Quantifiers are expanded over the possible elements of
their domain, and constants are folded.

The rules of operators are in the operator table. Where an expression is undefined, its value is
arbitrary: core/lower/lowering.py has put a Check before it.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.typed import ir
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.types import MapOf, Seq, Type, values
from spectrace.engines.smt.bits import Bit, all_of, any_of, both, either, negation
from spectrace.engines.smt.terms import FiniteMap, OneHot, Sym, junk, known
from spectrace.engines.smt.values import SymbolicOperations

Env = dict[str, Sym]


class FiniteExpressions(SymbolicOperations):
    """Expressions over the variables of a state, and for step properties of the state after."""

    def __init__(self, state: dict[str, Sym], after: dict[str, Sym] | None = None) -> None:
        self.state = state
        self.after = after or {}

    def value(self, e: ir.Expr, env: Env) -> Any:
        """The value of a total expression, its free names in `env`."""
        match e:
            case ir.Const():
                return self.constant(e.type, e.value)
            case ir.Local():
                return env[e.name]
            case ir.Read():
                return (self.after if e.primed else self.state)[e.var]
            case ir.Apply():
                smt = TABLE[e.op].smt
                assert smt, e.op
                return smt(self, e, *(self.value(a, env) for a in e.args))
            case ir.If():
                return self._if(e, env)
            case ir.Quant():
                return self._quant(e, env)
            case ir.SetOf():
                return self.set_of(e.type, self._guarded_bodies(e, env))
            case ir.Fold():
                return self._fold(e, env)
            case ir.Mapping():
                assert isinstance(e.type, MapOf)
                key = e.type.key
                return FiniteMap(
                    {
                        k: self.value(e.body, {**env, e.name: self.constant(key, k)})
                        for k in values(key)
                    }
                )
            case ir.Let():
                return self.value(e.body, {**env, e.name: self.value(e.value, env)})
            case ir.Fit():
                return self.convert(self.value(e.value, env), e.type)
        raise AssertionError(e)

    def _if(self, e: ir.If, env: Env) -> Any:
        c: Bit = self.value(e.cond, env)
        if isinstance(c, bool):
            return self.value(e.then if c else e.orelse, env)
        return self.choose(c, self.value(e.then, env), self.value(e.orelse, env))

    def _quant(self, e: ir.Quant, env: Env) -> Bit:
        domain = self.each(e.domain.type, self.value(e.domain, env))
        bodies = ((g, self.value(e.body, {**env, e.name: x})) for g, x in domain if g is not False)
        if e.kind == "forall":
            return all_of(either(negation(g), b) for g, b in bodies)
        return any_of(both(g, b) for g, b in bodies)

    def _guarded_bodies(self, e: ir.SetOf | ir.Fold, env: Env) -> list[tuple[Bit, Sym]]:
        """(guard, body) for every element that may be in the domain and satisfy `where`."""
        out = []
        domain = self.each(e.domain.type, self.value(e.domain, env))
        if isinstance(e, ir.Fold) and e.kind == "concat":
            domain.sort(key=lambda one: known(one[1]))
        for g, x in domain:
            inner = {**env, e.name: x}
            kept = both(g, self.value(e.where, inner)) if g is not False else g
            if kept is not False:
                out.append((kept, self.value(e.body, inner)))
        return out

    def _fold(self, e: ir.Fold, env: Env) -> Any:
        match e.kind:
            case "sum":
                return self._sum(e, env)
            case "union":
                bodies = self._guarded_bodies(e, env)
                return self.set_of(
                    e.type,
                    ((both(g, h), x) for g, s in bodies for h, x in self.each(e.body.type, s)),
                )
            case "concat":
                assert isinstance(e.type, Seq)
                bodies = self._guarded_bodies(e, env)
                if isinstance(e.body, ir.Apply) and e.body.op == "seq" and len(e.body.args) == 1:
                    return self.seq_of(e.type, [(g, s.items[0]) for g, s in bodies])
                out = self.constant(e.type, ())
                for g, s in bodies:
                    out = self.choose(g, self.seq_concat(e.type, out, s), out)
                return out
        return self._extreme(e, env)

    def _sum(self, e: ir.Fold, env: Env) -> OneHot:
        zero = OneHot({0: True})
        total = zero
        for g, x in self._guarded_bodies(e, env):
            total = self.arith("add", total, self.choose(g, x, zero))
        return total

    def _extreme(self, e: ir.Fold, env: Env) -> Sym:
        t: Type = e.type
        best: Sym = junk(t)
        nonempty: Bit = False
        for g, x in self._guarded_bodies(e, env):
            better = e.kind == "only" or (
                self.less(t, x, best) if e.kind == "min" else self.less(t, best, x)
            )
            best = self.choose(both(g, either(negation(nonempty), better)), x, best)
            nonempty = either(nonempty, g)
        return best
