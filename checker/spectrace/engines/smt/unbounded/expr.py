"""Expressions of a model over sorts without a size: `value` gives an expression its value,
`defined` says where it has one.

Expressions that need known sizes raise NotEncodable, with their node.
"""

from __future__ import annotations

from spectrace.core.instantiate.recursion import find_recursive_definitions
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators import TABLE
from spectrace.engines.smt.unbounded import sequences
from spectrace.engines.smt.unbounded.enabling import enabled
from spectrace.engines.smt.unbounded.evaluate import Env, Evaluator
from spectrace.engines.smt.unbounded.formula import (
    TRUE,
    F,
    all_of,
    both,
    choose,
    implies,
    is_true,
    negation,
)
from spectrace.engines.smt.unbounded.recursion import called
from spectrace.engines.smt.unbounded.shapes import Lit, Opt, SymbolicSequence, Value, lifted
from spectrace.engines.smt.unbounded.theory import Theory


class UnboundedExpressions(Evaluator):
    """Expressions in one state, or over a step."""

    def defined(self, e: ir.Expr, env: Env) -> F:
        """The condition under which the expression is defined."""
        match e:
            case ir.Const() | ir.Local() | ir.Read() | ir.Param():
                return TRUE
            case ir.If():
                return both(self.defined(e.cond, env), self._defined_branch(e, env))
            case ir.Let():
                inner = {**env, e.name: self.value(e.value, env)}
                return both(self.defined(e.value, env), self.defined(e.body, inner))
            case ir.Call():
                return self.when(e)._defined_call(e, env)
            case ir.Enabled():
                return self.when(e).defined(enabled(self.w.model, self.w.stopping, e), env)
            case ir.Fit():
                return both(self.defined(e.value, env), self._fits(e, env))
            case ir.Quant():
                return both(
                    self._defined(e.domain, env),
                    self._quantified(e, env, lambda i: self.defined(e.body, i), "forall"),
                )
            case ir.SetOf() | ir.Fold():
                return self._defined_fold(e, env)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                key = e.type.key
                return self.w.for_all(
                    key,
                    lambda k: implies(
                        self.w.fits(key, k), self.defined(e.body, {**env, e.name: k})
                    ),
                )
            case ir.Sent():
                return all_of(
                    self.defined(a, env) for a in (*e.args, e.to, e.sender) if a is not None
                )
            case ir.Apply():
                here = self._defined_op(e, env)
                return all_of([*(self._defined(a, env) for a in e.args), here])
        return TRUE

    def _defined_branch(self, e: ir.If, env: Env) -> F:
        then = self.defined(e.then, env)
        orelse = self.defined(e.orelse, env)
        # then the condition may be one that cannot be encoded
        if is_true(then) and is_true(orelse):
            return TRUE
        return choose(self.formula(e.cond, env), then, orelse)

    def _defined(self, e: ir.Expr, env: Env) -> F:
        return (
            TRUE
            if isinstance(e, ir.Call) and e.name in self.w.model.quorums
            else self.defined(e, env)
        )

    def _defined_call(self, e: ir.Call, env: Env) -> F:
        d = self.w.model.defs[e.name]
        args = self.arguments(e, env)
        fine = all_of(
            both(self.defined(a, env), self.given(t, a, env))
            for a, (_, t) in zip(e.args, d.params, strict=True)
        )
        is_recursive = e.name in find_recursive_definitions(self.w.model.defs)
        return both(
            fine,
            called(self, d, [*args.values()])[0] if is_recursive else self.defined(d.body, args),
        )

    def _fits(self, e: ir.Fit, env: Env) -> F:
        return self.given(e.type, e.value, env)

    def given(self, t: types.Type, e: ir.Expr, env: Env) -> F:
        """Does the value of an expression fit type t?"""
        return self.stored(t, self.value(e, env))

    def stored(self, t: types.Type, v: Value) -> F:
        """Does the value fit type t?

        The expression's type is no evidence: inference assigns the expected type.
        """
        there = (
            lifted(v).present if isinstance(v, Opt) and not isinstance(t, types.Option) else TRUE
        )
        return both(there, self.w.fits(t, v))

    def _defined_fold(self, e: ir.SetOf | ir.Fold, env: Env) -> F:
        def inner(i: Env) -> F:
            return both(
                self.defined(e.where, i), implies(self.formula(e.where, i), self.defined(e.body, i))
            )

        out = both(self._defined(e.domain, env), self._quantified(e, env, inner, "forall"))
        if isinstance(e, ir.Fold) and e.kind in ("min", "max"):
            out = both(out, self._quantified(e, env, lambda i: self.formula(e.where, i), "exists"))
        return out

    def _defined_op(self, e: ir.Apply, env: Env) -> F:
        if e.op == "the":
            return lifted(self.value(e.args[0], env)).present
        if e.op in ("index", "with_index") and isinstance(e.args[0].type, types.MapOf):
            key = e.args[0].type.key
            return self.given(key, e.args[1], env)
        if e.op in ("index", "with_index", "last", "slice"):
            return self._defined_part(e, env)
        if e.op == "record":
            return all_of(
                self.given(t, a, env) for a, (_, t) in zip(e.args, e.attr.fields, strict=True)
            )
        if e.op == "mod":
            return negation(self.w.equal(self.value(e.args[1], env), Lit(0)))
        if e.op == "only":
            s = self.value(e.args[0], env)
            t = e.type
            nonempty = self.w.exists(t, lambda x: self.w.contains(s, x))
            return both(
                nonempty,
                self.w.for_all(
                    t, lambda x: self.w.for_all(t, lambda y: self._same_element(s, x, y))
                ),
            )
        if e.op in ("minset", "maxset"):
            expand = TABLE[e.op].expand
            assert expand
            return self.defined(expand(e), env)
        if e.op in ("div", "bag_remove"):
            self.value(e, env)  # refused
        defined = TABLE[e.op].defined
        return TRUE if defined is None else self.formula(defined(e), env)

    def _same_element(self, s: Value, x: Value, y: Value) -> F:
        return implies(both(self.w.contains(s, x), self.w.contains(s, y)), self.w.equal(x, y))

    def _defined_part(self, e: ir.Apply, env: Env) -> F:
        """Is the position inside the sequence? Assumes that the sequence itself is defined."""
        s, *at = (self.value(a, env) for a in e.args)
        if e.op == "slice":
            return sequences.sliceable(self.w, s, *at)
        if e.op == "last":
            return self.w.less(sequences.NUMBER, Lit(0), s.length)
        return self.within_sequence(s, at[0])

    def within_sequence(self, s: SymbolicSequence, i: Value) -> F:
        in_bounds: F = self.w.within(sequences.position(self.w, i), lambda x: self.w.inside(x, s))
        return in_bounds


__all__ = ["Env", "Theory", "UnboundedExpressions"]
