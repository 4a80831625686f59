"""Evaluates the expressions of a spec to symbolic values, for the Boolean encoding of one instance.

A symbolic value (terms.py) is a structure of Z3 Booleans. Listing a set gives its *possible*
elements, each with a *guard*: the condition that it is really in the set. Quantifiers are expanded
over these, and constants are folded. With two nodes, `forall n in s. p[n]` becomes `(n1 in s
implies p[n1]) and (n2 in s implies p[n2])`.

The rule of each operator is in the `smt` column of the operator table, and calls values.py. Where
an expression is undefined, its value is arbitrary. That is safe because spec/lower/lowering.py has
put a Check statement before it, whose failure is reported.

Two methods of values.py do most of the work here: `each` lists a set as (guard, element) pairs, and
`choose(c, a, b)` is `a if c else b`. A `Bit` is a Python bool if it is constant, and else a term of
Z3. A number is a `OneHot`, with a Bit for each value that it may have, and a `Mask` is a set with a
Bit for each possible element.
"""

from __future__ import annotations

from functools import partial
from typing import Any

from spectrace.core.interface.spec import TABLE, Value, free_names, ir, types
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, negation
from spectrace.proofs.smt.terms import (
    FiniteMap,
    FiniteSequence,
    Mask,
    OneHot,
    Product,
    SlotList,
    Sym,
    arbitrary,
    constant_value,
    count,
    pick,
)
from spectrace.proofs.smt.values import SymbolicOperations

Env = dict[str, Sym]


class FiniteExpressions(SymbolicOperations):
    """Evaluates expressions in a state. Primed variables are read from `after`."""

    def __init__(self, state: dict[str, Sym], after: dict[str, Sym] | None = None) -> None:
        self.state = state
        self.after = after or {}

    def value(self, e: ir.Expr, env: Env) -> Any:
        """Returns the symbolic value of an expression. `env` has the values of its free names."""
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
            case ir.Quant() | ir.SetOf():
                return self._binder(e, env)
            case ir.Fold():
                return self._fold(e, env)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                cells = {}
                for key in types.values(e.type.key):
                    cells[key] = self.value(e.body, {**env, e.name: self.constant(e.type.key, key)})
                return FiniteMap(cells)
            case ir.Let():
                return self.value(e.body, {**env, e.name: self.value(e.value, env)})
            case ir.Fit():
                return self.convert(self.value(e.value, env), e.type)
            case ir.Reduce():
                return self._reduce(e, env)
            case ir.Recursion():
                return self._unroll(e, env)
            case ir.Recur():
                call: Any = env[f"calls of {e.function.name}"]
                return call(self.value(e.value, env))
        raise AssertionError(e)

    def _reduce(self, e: ir.Reduce, env: Env) -> Any:
        result = self.value(e.value, env)
        domain = self.each(e.domain.type, self.value(e.domain, env))
        for guard, index in sorted(domain, key=lambda pair: constant_value(pair[1])):
            updated = self.value(e.body, {**env, e.name: Product(None, (result, index))})
            result = self.choose(guard, updated, result)
        return result

    def _unroll(self, e: ir.Recursion, env: Env) -> Sym:
        """Expands the calls of a function up to its depth. Deeper ones are false, or arbitrary."""
        # A subclass may cache terms by their free names, which do not tell the depth.
        plain = FiniteExpressions(self.state, self.after)
        results: dict[Value, tuple[Sym, Product]] = {}  # the argument keeps its ids in use

        def call(depth: int, argument: Product) -> Sym:
            if depth == e.depth or any(map(_is_impossible, argument.parts)):
                return arbitrary(e.type)
            key = depth, *map(_identify, argument.parts)
            if key not in results:
                again: Any = partial(call, depth + 1)
                inner = {**env, e.name: argument, f"calls of {e.name}": again}
                results[key] = plain.value(e.body, inner), argument
            return results[key][0]

        return call(0, self.value(e.value, env))

    def _if(self, e: ir.If, env: Env) -> Any:
        c: Bit = self.value(e.cond, env)
        if isinstance(c, bool):
            return self.value(e.then if c else e.orelse, env)
        return self.choose(c, self.value(e.then, env), self.value(e.orelse, env))

    def _binder(self, e: ir.Quant | ir.SetOf, env: Env) -> Sym:
        if isinstance(e, ir.SetOf):
            return self.set_of(e.type, self._guarded_bodies(e, env))
        whole = self.value(e.domain, env)
        # A quantifier may meet an element of a bag twice, which saves comparing the slots.
        domain = whole.items if isinstance(whole, SlotList) else self.each(e.domain.type, whole)
        bodies = (
            (guard, self.value(e.body, {**env, e.name: x}))
            for guard, x in domain
            if guard is not False
        )
        if e.kind == "forall":
            return all_of(either(negation(guard), b) for guard, b in bodies if b is not True)
        return any_of(both(guard, b) for guard, b in bodies)

    def _guarded_bodies(self, e: ir.SetOf | ir.Fold, env: Env) -> list[tuple[Bit, Sym]]:
        """(guard, body) for every element that may be in the domain and satisfy `where`."""
        bodies = []
        domain = self.each(e.domain.type, self.value(e.domain, env))
        if isinstance(e, ir.Fold) and e.kind == "concat":
            # The domain of a sequence comprehension is a range, and its order matters.
            domain.sort(key=lambda pair: constant_value(pair[1]))
        for guard, x in domain:
            if guard is False:
                continue
            inner = {**env, e.name: x}
            kept = both(guard, self.value(e.where, inner))
            if kept is not False:
                bodies.append((kept, self.value(e.body, inner)))
        return bodies

    def _fold(self, e: ir.Fold, env: Env) -> Any:
        match e.kind:
            case "sum":
                return self._sum(e, env)
            case "sort":
                return self._sort(e, env)
            case "union":
                bodies = self._guarded_bodies(e, env)
                return self.set_of(
                    e.type,
                    (
                        (both(guard, h), x)
                        for guard, s in bodies
                        for h, x in self.each(e.body.type, s)
                    ),
                )
            case "concat":
                assert isinstance(e.type, types.Seq)
                bodies = self._guarded_bodies(e, env)
                # With one item for each element, no chain of concatenations is needed.
                if isinstance(e.body, ir.Apply) and e.body.op == "seq" and len(e.body.args) == 1:
                    return self.seq_of(e.type, [(guard, s.items[0]) for guard, s in bodies])
                joined = self.constant(e.type, ())
                for guard, s in bodies:
                    joined = self.choose(guard, self.seq_concat(e.type, joined, s), joined)
                return joined
        return self._extreme(e, env)

    def _sort(self, e: ir.Fold, env: Env) -> FiniteSequence:
        """Puts each item at the position that is the number of smaller keys."""
        key_type, item_type = types.children(e.body.type)
        pairs = [(guard, *pair.parts) for guard, pair in self._guarded_bodies(e, env)]
        positions: list[list[tuple[Bit, Sym]]] = [[] for _ in pairs]
        for i, (guard, key, item) in enumerate(pairs):
            others = pairs[:i] + pairs[i + 1 :]
            rank = count(both(kept, self.less(key_type, other, key)) for kept, other, _ in others)
            for position, is_there in rank.cases.items():
                positions[position].append((both(guard, is_there), item))
        length = count(guard for guard, _, _ in pairs)
        empty = FiniteSequence(length, (), item_type)
        items = tuple(pick(candidates, empty) for candidates in positions)
        result: FiniteSequence = self.convert(FiniteSequence(length, items, item_type), e.type)
        return result

    def _sum(self, e: ir.Fold, env: Env) -> OneHot:
        match e.body:
            case ir.Apply(op="count", args=(bag, ir.Local(name=e.name))) if bag == e.domain:
                # The copies of the selected elements are counted without comparing the slots.
                slots = self.value(bag, env).items
                return count(both(g, self.value(e.where, {**env, e.name: x})) for g, x in slots)
        zero = OneHot({0: True})
        total = zero
        for guard, x in self._guarded_bodies(e, env):
            total = self.arith("add", total, self.choose(guard, x, zero))
        return total

    def _extreme(self, e: ir.Fold, env: Env) -> Sym:
        """Returns the `min`, `max` or `only` (the single element) of a comprehension.

        An element replaces `best` if it is present, and either is better or is the first that is
        present. The result is arbitrary if there is none.
        """
        t: types.Type = e.type
        best: Sym = arbitrary(t)
        nonempty: Bit = False
        for guard, x in self._guarded_bodies(e, env):
            better: Bit = True  # for "only"
            if e.kind == "min":
                better = self.less(t, x, best)
            elif e.kind == "max":
                better = self.less(t, best, x)
            best = self.choose(both(guard, either(negation(nonempty), better)), x, best)
            nonempty = either(nonempty, guard)
        return best


class SharedQuantifiers(FiniteExpressions):
    """Builds a quantifier, set comprehension or arithmetic result once for the same inputs.

    An instance serves one state, so a quantifier depends only on the values of its free names.
    """

    def __init__(self, state: dict[str, Sym]) -> None:
        super().__init__(state)
        # Keys contain Python ids, which may be reused once an object is freed. So an entry has the
        # result first, and then the objects whose ids are in its key, to keep them alive.
        #   _terms:     (id of the expression, keys of its free values) → result, expression, values
        #   _elements:  type of a set → plain element → the symbolic constant for it
        #   _sums:      (operator, ids of the operands) → result, operands
        self._terms: dict[tuple[Value, ...], tuple[Sym, ir.Expr, list[Sym]]] = {}
        self._elements: dict[types.Type, dict[Value, Sym]] = {}
        self._sums: dict[tuple[str, int, int], tuple[OneHot, ...]] = {}

    def arith(self, op: str, a: OneHot, b: OneHot) -> OneHot:
        if len(a.cases) == 1 or len(b.cases) == 1:
            return super().arith(op, a, b)
        key = op, id(a), id(b)
        if key not in self._sums:
            self._sums[key] = super().arith(op, a, b), a, b
        return self._sums[key][0]

    def each(self, t: types.Type, v: Any) -> list[tuple[Bit, Sym]]:
        """Lists a set, and reuses the symbolic constants for the elements of a `Mask`."""
        if not isinstance(v, Mask):
            return super().each(t, v)
        known = self._elements.setdefault(t, {})
        if not known.keys() >= v.bits.keys():
            known.update(zip(v.bits, (x for _, x in super().each(t, v)), strict=True))
        return [(bit, known[element]) for element, bit in v.bits.items()]

    def _binder(self, e: ir.Quant | ir.SetOf, env: Env) -> Sym:
        # The empty name stands for the state, which is always the same here.
        free = [env[name] for name in free_names(e) if name]
        key = (id(e), *map(_identify, free))
        if key not in self._terms:
            self._terms[key] = super()._binder(e, env), e, free
        return self._terms[key][0]


def _is_impossible(v: Sym) -> bool:
    """Has a value no case left, like `n - 1` where n must be 0? Then it is never computed."""
    number = v.length if isinstance(v, FiniteSequence) else v
    return isinstance(number, OneHot) and not number.cases


def _identify(v: Sym) -> tuple[bool, Value]:
    """Returns a cache key for a value: (True, its plain value), or else (False, its id)."""
    try:
        return True, constant_value(v)
    except ValueError:
        return False, id(v)
