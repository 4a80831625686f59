"""The values of expressions over sorts without a size.

Definitions are inlined; quorums are a sort of their own.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Self

import z3

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.instantiate.recursion import find_recursive_definitions
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators import TABLE
from spectrace.engines.smt.unbounded import arranging, names, sequences
from spectrace.engines.smt.unbounded.enabling import enabled
from spectrace.engines.smt.unbounded.formula import (
    FALSE,
    TRUE,
    F,
    all_of,
    any_of,
    both,
    every,
    implies,
    is_false,
    is_true,
    some,
    unknown,
)
from spectrace.engines.smt.unbounded.operators import UnboundedOperators
from spectrace.engines.smt.unbounded.recursion import called
from spectrace.engines.smt.unbounded.shapes import (
    Cut,
    Lit,
    Members,
    NeedsNumbers,
    NotEncodable,
    Opt,
    SymbolicMap,
    SymbolicSequence,
    Term,
    Value,
)
from spectrace.engines.smt.unbounded.state import Net

Env = dict[str, Value]
COUNTING_HINT = (
    "use a quorum: `quorum Majority of NODE`, and `exists q: Majority. forall a in q. …`"
)
ARITHMETIC = {"mul": "*", "div": "//"}


@dataclass(frozen=True)
class Evaluator(UnboundedOperators):
    """Values in one state, or over a step."""

    state: dict[str, Value]
    net: Net
    after: tuple[dict[str, Value], Net] | None = None

    def when(self, e: ir.Expr) -> Self:
        """The evaluator for an expression: if it is primed, that of the state after the step."""
        return (
            replace(self, state=self.after[0], net=self.after[1])
            if self.after and getattr(e, "primed", False)
            else self
        )

    def value(self, e: ir.Expr, env: Env) -> Value:
        """The value of an expression. Raises NotEncodable."""
        try:
            return self.when(e)._value(e, env)
        except NotEncodable as why:
            why.node = why.node or (e if e.span else None)
            raise

    def formula(self, e: ir.Expr, env: Env) -> F:
        value = self.value(e, env)
        assert isinstance(value, F)
        return value

    def _value(self, e: ir.Expr, env: Env) -> Value:
        match e:
            case ir.Const():
                return self.constant(e.type, e.value)
            case ir.Param():
                return self._param(e)
            case ir.Local():
                return env[e.name]
            case ir.Read():
                return self.state[e.var]
            case ir.If():
                c = self.formula(e.cond, env)
                if is_true(c):
                    return self.value(e.then, env)
                return self.w.merge(c, self.value(e.then, env), self.value(e.orelse, env))
            case ir.Let():
                return self.value(e.body, {**env, e.name: self.value(e.value, env)})
            case ir.Call():
                return self._call(e, env)
            case ir.Fit():
                return self.fit(e.type, self.value(e.value, env))
            case ir.Quant():
                return self._quantified(e, env, lambda inner: self.formula(e.body, inner))
            case ir.SetOf():
                return self._set_of(e, env)
            case ir.Fold():
                return self._fold(e, env)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                return SymbolicMap(e.type.key, lambda k: self.value(e.body, {**env, e.name: k}))
            case ir.Sent():
                return self._sent(e, env)
            case ir.Apply():
                return self._apply(e, env)
            # Byzantine faults are refused (paths.py), so no process is Byzantine
            case ir.Byzantine():
                ident = self.w.model.processes[e.process].ident
                return FALSE if ident is None else Members(ident, lambda _: FALSE)
            case ir.Size():
                raise NotEncodable(
                    f"len({e.sort}): cardinalities are not encoded", COUNTING_HINT, e
                )
            case ir.Enabled():
                return self.value(enabled(self.w.model, self.w.stopping, e), env)
            case ir.InFlight():
                raise NotEncodable(
                    "in_flight: message counts are not encoded",
                    "test for individual messages: `sent M(…)`",
                )
        raise NotEncodable(f"`{type(e).__name__.lower()}` has no encoding for any size")

    def constant(self, t: types.Type, v: Any) -> Value:
        if isinstance(v, bool):
            return TRUE if v else FALSE
        if isinstance(v, int):
            return Lit(v)
        if v is None:
            return Opt(FALSE, None)
        if isinstance(v, str) and isinstance(t, types.Enum):
            return Term(self.w.member(t, v))
        if isinstance(v, frozenset) and isinstance(t, types.Set):
            items = [self.constant(t.elem, x) for x in v]
            return Members(t.elem, lambda x: any_of(self.w.equal(x, y) for y in items))
        if isinstance(v, tuple) and isinstance(t, types.Seq):
            return sequences.literal(self.w, t.elem, tuple(self.constant(t.elem, x) for x in v))
        if isinstance(t, types.Option):
            return Opt(TRUE, self.constant(t.elem, v))
        raise NotEncodable(f"the value {v} of type {types.show(t)}")

    def _param(self, e: ir.Param) -> Value:
        if e.name in self.w.params:
            return self.constant(e.type, self.w.params[e.name])
        if self.w.numbers:
            return Term(z3.Int(names.param(e.name)))
        for t, sort in self.w.ordered.values():
            if isinstance(t.hi, ir.Param) and t.hi.name == e.name:
                return Term(self.w.top(sort))
        raise NeedsNumbers

    def _call(self, e: ir.Call, env: Env) -> Value:
        if e.name in self.w.model.quorums:
            raise NotEncodable(
                f"the family {e.name} as a value", f"quantify over it: `exists q: {e.name}. …`"
            )
        d = self.w.model.defs[e.name]
        args = self.arguments(e, env)
        return (
            called(self, d, [*args.values()])[1]
            if e.name in find_recursive_definitions(self.w.model.defs)
            else self.value(d.body, args)
        )

    def arguments(self, e: ir.Call, env: Env) -> Env:
        return {
            n: self.fit(t, self.value(a, env))
            for a, (n, t) in zip(e.args, self.w.model.defs[e.name].params, strict=True)
        }

    def _quantified(
        self, e: ir.Quant | ir.Fold | ir.SetOf, env: Env, body: Any, kind: str | None = None
    ) -> F:
        """The formula that `body(env)` holds for all elements of the domain (kind "forall"), or for
        some ("exists").
        """
        kind = kind or getattr(e, "kind", "exists")
        d = e.domain
        if isinstance(d, ir.Call) and d.name in self.w.model.quorums:
            q = unknown(self.w.quorum(d.name)[0], d.name)
            said = body({**env, e.name: self.w.members(d.name, q)})
            there = self.w.some_quorum(d.name)
            return (
                implies(there, every([q], said))
                if kind == "forall"
                else both(there, some([q], said))
            )
        if isinstance(d, ir.Apply) and d.op == "set":
            found = [body({**env, e.name: self.value(a, env)}) for a in d.args]
            return all_of(found) if kind == "forall" else any_of(found)
        t = getattr(d.type, "elem", types.Unknown())
        if isinstance(t, types.Unknown):
            return TRUE if kind == "forall" else FALSE
        if isinstance(t, types.Set) and isinstance(d, ir.Apply) and (expand := TABLE[d.op].expand):
            d = expand(d)
        # quantify over the elements from which the sets are built
        if isinstance(t, types.Set) and isinstance(d, ir.SetOf):
            join_ = implies if kind == "forall" else both
            where = d.where
            made = d.body

            def of_made(i: Env) -> F:
                return join_(self.formula(where, i), body({**i, e.name: self.value(made, i)}))

            return self._quantified(d, env, of_made, kind)
        inside = self._inside(d, env)
        if kind == "forall":
            return self.w.for_all(t, lambda x: implies(inside(x), body({**env, e.name: x})))
        return self.w.exists(t, lambda x: both(inside(x), body({**env, e.name: x})))

    def _inside(self, d: ir.Expr, env: Env) -> Any:
        if isinstance(d, ir.Apply) and d.op == "all":
            return lambda x: self.w.is_one(d.attr, x)
        v = self.value(d, env)
        return (
            (lambda x: sequences.has(self.w, v, x))
            if isinstance(v, SymbolicSequence)
            else lambda x: self.w.contains(v, x)
        )

    def _set_of(self, e: ir.SetOf, env: Env) -> Value:
        t = getattr(e.type, "elem", types.Unknown())
        if (
            isinstance(e.body, ir.Local)
            and e.body.name == e.name
            and not isinstance(e.domain, ir.Call)
        ):
            inside = self._inside(e.domain, env)
            return Members(t, lambda x: both(inside(x), self.formula(e.where, {**env, e.name: x})))

        def has(x: Value) -> F:
            return self._quantified(
                e,
                env,
                lambda i: both(self.formula(e.where, i), self.w.equal(x, self.value(e.body, i))),
                "exists",
            )

        return Members(t, has)

    def _fold(self, e: ir.Fold, env: Env) -> Value:
        """A union as a set, a concatenation as a sequence, a minimum or maximum as a cut.

        Other folds are refused.
        """
        if e.kind == "union":
            of = getattr(e.type, "elem", types.Unknown())

            def gathered(x: Value) -> F:
                def inside(inner: Env) -> F:
                    selected = self.formula(e.where, inner)
                    return both(selected, self.w.contains(self.value(e.body, inner), x))

                return self._quantified(e, env, inside, "exists")

            return Members(of, gathered)
        if e.kind == "concat":
            return self._listed(e, env)
        if e.kind == "sum" or not isinstance(e.type, types.Int):
            raise NotEncodable(f"a {e.kind} over a set", COUNTING_HINT if e.kind == "sum" else "")
        sort = self.w.sort(e.type)
        kind, join_ = ("exists", both) if e.kind == "max" else ("forall", implies)

        def cut(op: Any) -> Any:
            def said(x: Any) -> F:
                return self._quantified(
                    e,
                    env,
                    lambda i: join_(
                        self.formula(e.where, i), op(self.w.settle(self.value(e.body, i), sort), x)
                    ),
                    kind,
                )

            return said

        return Cut(sort, cut(self.w.ge), cut(self.w.gt))

    def _listed(self, e: ir.Fold, env: Env) -> SymbolicSequence:
        """[item for i in a range if a condition]"""
        if not (isinstance(e.body, ir.Apply) and e.body.op == "seq"):
            raise NotEncodable(
                "a sequence with several `for`", "quantify over elements or positions instead"
            )
        (item,) = e.body.args
        (first, length) = self._range(e.domain, env)
        w = self.w

        def at(i: Any) -> Env:
            return {
                **env,
                e.name: Term(i)
                if isinstance(first, Lit) and first.n == 0
                else w.plus(first, Term(i), 1),
            }

        if isinstance(length, Lit) and length.n == 0:
            return SymbolicSequence(item.type, length, None)
        whole = SymbolicSequence(
            item.type, length, lambda i: w.settle(self.value(item, at(i)), sequences.POSITION)
        )
        return arranging.filtered(w, whole, lambda i: self.formula(e.where, at(i)))

    def _range(self, d: ir.Expr, env: Env) -> tuple[Value, Value]:
        """The first number of a range, and its length."""
        assert isinstance(d, ir.Apply)
        if not self.w.numbers:
            raise NeedsNumbers
        args = [self.value(a, env) for a in d.args] or [
            Lit(n) if type(n) is int else Term(n) for n in self.w.bounds(d.attr)
        ]
        if d.op == "indices":
            return Lit(0), args[0].length
        n = self.w.plus(self.w.plus(args[1], args[0], -1), Lit(int(d.op != "range")), 1)
        return args[0], self.w.merge(self.w.less(sequences.NUMBER, n, Lit(0)), Lit(0), n)

    def _sent(self, e: ir.Sent, env: Env) -> F:
        fields = self.w.relations.fields(e.message)
        d = self.w.model.messages[e.message]
        wanted = [*e.args, *([e.to] if d.to else []), *([e.sender] if d.sender else [])]
        cases: list[tuple[F, tuple[str, ...], list[Value]]] = [(TRUE, (), [])]
        for a, (_, t) in zip(wanted, fields, strict=True):
            if a is None:
                cases = [(c, (*p, "_"), vs) for c, p, vs in cases]
                continue
            one, v = self.w.narrowed(t, self.value(a, env))
            mine = [] if is_false(one) else self.w.scalars(t, v)
            cases = [
                (all_of((c, one, g)), (*p, tag), [*vs, *xs])
                for c, p, vs in cases
                for g, tag, xs in mine
            ]
        return any_of(
            both(c, self.w.within_all(vs, lambda xs, p=p: self.net(e.message, p, xs)))  # type: ignore[misc]
            for c, p, vs in cases
        )

    def _apply(self, e: ir.Apply, env: Env) -> Value:
        match e.op:
            case "member" | "in_set" if (
                isinstance(e.args[1], ir.Call) and e.args[1].name in self.w.model.quorums
            ):
                return self._is_quorum(self.value(e.args[0], env), e.args[1].name)
            case "member" | "in_set":
                x = self.value(e.args[0], env)
                d = e.args[1]
                if isinstance(d, ir.Apply) and d.op == "set":
                    return any_of(self.w.equal(x, self.value(a, env)) for a in d.args)
                return self._inside(d, env)(x)
            case "all":
                return Members(e.attr, lambda x: self.w.is_one(e.attr, x))
            case "len" if not isinstance(e.args[0].type, types.Seq):
                raise NotEncodable("len(…): cardinalities are not encoded", COUNTING_HINT, e)
        rule = getattr(self, f"_op_{e.op}", None)
        if e.op in ARITHMETIC:
            raise NotEncodable(
                f"`{ARITHMETIC[e.op]}` of numbers",
                "only +, - and % (if it wraps at most once) can be encoded",
                e,
            )
        expand = TABLE[e.op].expand
        if rule is None and expand is not None:
            return self.value(expand(e), env)
        if rule is None:
            raise NotEncodable(
                f"{TABLE[e.op].reference.partition(':')[0]} has no encoding for any size", "", e
            )
        return rule(e, *(self.value(a, env) for a in e.args))

    def _is_quorum(self, s: Value, name: str) -> F:
        q = unknown(self.w.quorum(name)[0], name)
        return both(self.w.some_quorum(name), some([q], self.w.equal(s, self.w.members(name, q))))
