"""Translates the expressions of a spec to Z3 formulas, for proofs that hold for any size.

A type such as `Node` is a sort of the solver without a size, so no collection is ever listed:
`{n for n in Node if up[n]}` becomes a Python function that gives, for any x, the formula `up[x]`. A
value is a `Formula`, or one of these (terms/shapes.py has all):

    Term               a scalar that is a term of the solver
    Numeral            a literal number, whose sort depends on its use
    Cut(sort, ge, gt)  a number v without a term, known by ge(x): v >= x, and gt(x): v > x
    Pick               a value v without a term or an order, known by at(x): v = x
    Opt(present, v)    an option; v is None if it is certainly absent
    Members(t, has)    a set, known by its test of membership

This module has the constructs that bind names or read the state, and operators.py has the rest.
Errors of evaluation are ignored here; expr.py builds the conditions under which there is none.
`self.theory` holds the sorts and axioms of the encoding, and the operations on values, such as
`merge(c, a, b)` for "a if c else b".

A quantifier ranges over a whole type, and is restricted to its domain. But the solver is bad at
guessing values, so `forall y in {f(x) for x in S}. P(y)` becomes `forall x in S. P(f(x))`. A
family of quorums, as `quorum Majority of Node` declares it, is a sort of its own, with a relation
for the members. Definitions are inlined unless they are recursive.

Ranges of numbers are first tried as total orders, and `theory.numbers` is false. What needs
arithmetic raises `NeedsIntegers`, and the encoding starts again with integers.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial, reduce
from typing import Any, Self

import z3

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import (
    TABLE,
    Bag,
    find_recursive_definitions,
    ir,
    types,
    variants,
)
from spectrace.proofs.smt.unbounded.copies import Copies, is_sent_finitely
from spectrace.proofs.smt.unbounded.dictionaries import encode_lookup, make_dictionary
from spectrace.proofs.smt.unbounded.enabling import expand_enabled
from spectrace.proofs.smt.unbounded.operators import UnboundedOperators, element_type
from spectrace.proofs.smt.unbounded.recursion import encode_call
from spectrace.proofs.smt.unbounded.rewrites import (
    count_by_sum,
    reads_field,
    rewrite_arc,
    rewrite_distinct,
    rewrite_span,
    rewrite_subset,
    swap_sums,
)
from spectrace.proofs.smt.unbounded.terms import names, sequences
from spectrace.proofs.smt.unbounded.terms.arithmetic import apply, multiply
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    all_of,
    any_of,
    both,
    either,
    every,
    fresh_const,
    implies,
    is_false,
    is_true,
    some,
)
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Cut,
    Env,
    Members,
    NeedsIntegers,
    NotEncodable,
    Numeral,
    Opt,
    Parts,
    SymbolicMap,
    SymbolicSequence,
    Term,
    Value,
    as_option,
    case_of,
    is_numeral,
)
from spectrace.proofs.smt.unbounded.theories import arranging
from spectrace.proofs.smt.unbounded.theories.choice import choose_element, note_bound
from spectrace.proofs.smt.unbounded.theories.intervals import MAX_ADDED, count_positions
from spectrace.proofs.smt.unbounded.theories.ranges import is_always_valid
from spectrace.proofs.smt.unbounded.theories.thresholds import CountedSet, compare_size, name_size

MAX_ROUNDS = 12  # of a fold of unknown length; a bounded check ends where it needs more


def _is_filter(e: ir.SetOf) -> bool:
    """Is it `{x for x in … if …}`?"""
    return isinstance(e.body, ir.Local) and e.body.name == e.name


def _is_image(e: ir.Expr) -> bool:
    """Is it `{f(x) for x in …}`?"""
    return isinstance(e, ir.SetOf) and not _is_filter(e)


def _field_type(whole: types.Type | None, name: str) -> types.Type | None:
    """The type of a field of a record, or of all records of a union that have it."""
    records = variants(whole) if isinstance(whole, types.Record | types.Union) else ()
    found = {t for record in records for field_name, t in record.fields if field_name == name}
    return found.pop() if len(found) == 1 else None


@dataclass(frozen=True)
class Evaluator(UnboundedOperators):
    """Evaluates expressions in one state, or over a step.

    `state` has the value of each variable. `net(message, pattern, terms)` is the formula that the
    network has such a message (see `_sent`). An `env` has the values of the local names.
    """

    state: dict[str, Value]
    net: Net
    after: tuple[dict[str, Value], Net] | None = None  # what primed expressions read

    def evaluator_for(self, e: ir.Expr) -> Self:
        """The evaluator of the state after the step if `e` is primed; otherwise this one."""
        if self.after and getattr(e, "primed", False):
            state, net = self.after
            return replace(self, state=state, net=net)
        return self

    def value(self, e: ir.Expr, env: Env) -> Value:
        """The value of an expression. Raises NotEncodable."""
        try:
            return self.evaluator_for(e)._value(e, env)
        except NotEncodable as error:
            # The error points to the innermost expression that has a place in the source.
            error.node = error.node or (e if e.span else None)
            raise

    def formula(self, e: ir.Expr, env: Env) -> Formula:
        """The value of a Boolean expression."""
        value = self.value(e, env)
        assert isinstance(value, Formula)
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
                condition = self.formula(e.cond, env)
                if is_true(condition):
                    return self.value(e.then, env)
                if is_false(condition) and isinstance(e.type, types.Bool):
                    return self.value(e.orelse, env)
                return self.theory.merge(
                    condition, self.value(e.then, env), self.value(e.orelse, env)
                )
            case ir.Let():
                return self.value(e.body, {**env, e.name: self.value(e.value, env)})
            case ir.Call():
                return self._call(e, env)
            case ir.Fit():
                return self.fit(e.type, self.value(e.value, env))
            case ir.Quant():
                if largest := rewrite_subset(e):
                    return self.value(largest, env)
                return self._quantify(e, env, partial(self.formula, e.body), e.kind)
            case ir.SetOf():
                return self._set_of(rewrite_arc(e) or e, env)
            case ir.Reduce() if self.theory.model.is_symbolic:
                return self._unroll(e, env)[0]
            case ir.Reduce():
                hint = "use `sum`, `min` or `max`, or keep the result in a variable"
                what = "a loop that changes a local" if e.name.startswith("turn#") else "`reduce`"
                raise NotEncodable(f"{what} has no encoding for any size", hint, node=e)
            case ir.Fold(kind="sort"):
                hint = "take the next element: `choose x in S where forall y in S. f(x) <= f(y)`"
                raise NotEncodable("sorting by a key has no encoding for any size", hint, node=e)
            case ir.Apply(op="reachable"):
                hint = "keep the paths in a ghost, or state that a rank falls along each edge"
                raise NotEncodable("`reachable` has no encoding for any size", hint, node=e)
            case ir.Fold():
                return self._fold(e, env)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                return SymbolicMap(e.type.key, lambda k: self.value(e.body, {**env, e.name: k}))
            case ir.Sent():
                return self._sent(e, env)
            case ir.Apply():
                return self._apply(e, env)
            case ir.Byzantine(fault="stopped"):
                hint = "for safety, a stopped process is just a slow one, and may need no exemption"
                raise NotEncodable("`stopped` has no encoding for any size", hint, node=e)
            case ir.Byzantine():
                return self.theory.byzantine.of(e.process)
            case ir.Size():
                if not self.theory.numbers:
                    raise NeedsIntegers
                return Term(z3.Int(names.size(e.sort)))
            case ir.Enabled():
                return self.value(expand_enabled(self.theory, e), env)
            case ir.InFlight():
                kinds = (Copies(self.theory, name) for name in self.theory.model.messages)
                counts = (kind.count(self.net, kind.wildcards, []) for kind in kinds)
                return reduce(self.theory.plus, counts, Numeral(0))
        raise NotEncodable(f"`{type(e).__name__.lower()}` has no encoding for any size")

    def constant(self, t: types.Type, v: Any) -> Value:
        """A concrete value as a symbolic one."""
        if isinstance(v, bool):
            return TRUE if v else FALSE
        if isinstance(v, int):
            return Numeral(v)
        if v is None:
            return Opt(FALSE, None)
        if isinstance(v, str) and isinstance(t, types.Enum):
            return Term(self.theory.member(t, v))
        if isinstance(v, frozenset) and isinstance(t, types.Set):
            items = [self.constant(t.elem, x) for x in v]
            return Members(t.elem, lambda x: any_of(self.theory.equal(x, y) for y in items))
        if isinstance(v, Bag) and isinstance(t, types.BagOf) and not v:
            return self.theory.bag(t.elem, lambda _: Numeral(0))
        if isinstance(v, tuple) and isinstance(t, types.Seq):
            return sequences.literal(
                self.theory, t.elem, tuple(self.constant(t.elem, x) for x in v)
            )
        if isinstance(t, types.Option):
            return Opt(TRUE, self.constant(t.elem, v))
        raise NotEncodable(f"the value {v} of type {types.show(t)}")

    def _param(self, e: ir.Param) -> Value:
        """Encodes a parameter: as its value if that is fixed, or else as a constant of the
        solver."""
        if e.name in self.theory.params:
            return self.constant(e.type, self.theory.params[e.name])
        if self.theory.numbers:
            return Term(z3.Int(names.param(e.name)))
        # Without integers, a parameter can only be the greatest element of a range, as n is in
        # `0..n`. That range must not be empty in any instance.
        for t, sort in self.theory.ordered.values():
            is_top = isinstance(t.hi, ir.Param) and t.hi.name == e.name
            if is_top and is_always_valid(self.theory.model, t):
                return Term(self.theory.top(sort))
        raise NeedsIntegers

    def _call(self, e: ir.Call, env: Env) -> Value:
        if e.name in self.theory.model.quorums:
            raise NotEncodable(
                f"the family {e.name} as a value", f"quantify over it: `exists q: {e.name}. …`"
            )
        definition = self.theory.model.defs[e.name]
        args = self.arguments(e, env)
        if e.name in find_recursive_definitions(self.theory.model.defs):
            _, result = encode_call(self, definition, [*args.values()])
            return result
        # `once` caches the result for this definition, if all arguments are terms.
        return self.once(definition, args.values(), lambda: self.value(definition.body, args))

    def arguments(self, e: ir.Call, env: Env) -> Env:
        """The environment for the body of a call."""
        pairs = zip(self.theory.model.defs[e.name].params, e.args, strict=True)
        return {name: self.fit(t, self.value(arg, env)) for (name, t), arg in pairs}

    def declared_type(self, e: ir.Expr) -> types.Type | None:
        """Returns the type that the declarations guarantee for a value, or None if unknown.

        For `log[n]` with `log: map Node -> T` that is T. It holds wherever the expression is
        defined.
        """
        match e:
            case ir.Fit():
                return e.type
            case ir.Read():
                return self.theory.model.vars[e.var].type
            case ir.Apply(op="all"):
                return types.Set(e.attr)
            case ir.SetOf() if _is_filter(e):
                whole = self.declared_type(e.domain)
                return whole if isinstance(whole, types.Set) else None
            case ir.Apply(op="index", args=(collection, _)):
                whole = self.declared_type(collection)
                if isinstance(whole, types.Seq):
                    return whole.elem
                return whole.val if isinstance(whole, types.MapOf) else None
            case ir.Apply(op="entry", args=(dictionary, _)):
                whole = self.declared_type(dictionary)
                return whole and types.dict_parts(whole)[1]
            case ir.Apply(op="field" | "shape_field", args=(record,)):
                return _field_type(self.declared_type(record), e.attr)
            case ir.Call() if e.name not in find_recursive_definitions(self.theory.model.defs):
                return self.declared_type(self.theory.model.defs[e.name].body)
        return None

    def is_variant(self, t: types.Type, e: ir.Expr) -> bool:
        """Is e declared with a union that has the record t? Then its fields fit those of t."""
        union = self.declared_type(e)
        return isinstance(union, types.Union) and t in union.variants

    def quorum_family(self, e: ir.Expr) -> str | None:
        """The name of the family of quorums that the expression refers to, if it does."""
        if isinstance(e, ir.Call) and e.name in self.theory.model.quorums:
            return e.name
        return None

    def _quantify(
        self, e: ir.Quant | ir.Fold | ir.SetOf, env: Env, body: Callable[[Env], Formula], kind: str
    ) -> Formula:
        """Quantifies `body` over the domain of `e`. kind: "forall" or "exists".

        Of `e`, only `name` and `domain` are used. `body` gets `env` with that name added. The form
        of the domain decides what the solver has to find:

            a family of quorums     an element of the family's sort
            {a, b}                  nothing: the body is repeated for a and for b
            a union with an image   what each operand needs by itself
            d.items()               a key
            {f(x) for x in S}       x, not its image f(x); likewise for a filtered set of sets
            anything else           a value of the elements' type that is in the domain
        """
        is_universal = kind == "forall"
        restrict = implies if is_universal else both
        combine = all_of if is_universal else any_of
        domain = rewrite_arc(e.domain) or e.domain

        if family := self.quorum_family(domain):
            quorum = fresh_const(self.theory.quorums.sort(family), family)
            condition = body({**env, e.name: self.theory.quorums.members(family, quorum)})
            quantifier = every if is_universal else some
            return restrict(self.theory.quorums.nonempty(family), quantifier([quorum], condition))
        # A literal set needs no quantifier.
        if isinstance(domain, ir.Apply) and domain.op == "set":
            return combine([body({**env, e.name: self.value(arg, env)}) for arg in domain.args])
        elem = element_type(domain)
        if isinstance(elem, types.Unknown):  # the domain is empty
            return combine([])

        # An operator that yields a set of sets is replaced by its definition in simpler constructs,
        # if it has one, so that the next two cases can look into it.
        if isinstance(domain, ir.Apply) and isinstance(elem, types.Set):
            expand = TABLE[domain.op].expand
            domain = expand(domain) if expand else domain
        if (
            isinstance(domain, ir.Apply)
            and domain.op == "union"
            and any(map(_is_image, domain.args))
        ):
            parts = [replace(e, domain=part) for part in domain.args]
            return combine([self._quantify(part, env, body, kind) for part in parts])
        if isinstance(domain, ir.SetOf) and (_is_image(domain) or isinstance(elem, types.Set)):
            comprehension = domain

            def holds_for_image(inner: Env) -> Formula:
                selected = self.formula(comprehension.where, inner)
                element = self.value(comprehension.body, inner)
                return restrict(selected, body({**env, e.name: element}))

            return self._quantify(comprehension, env, holds_for_image, kind)

        over_type = self.theory.for_all if is_universal else self.theory.exists
        if getattr(domain, "attr", None) == types.PAIRS:
            look_up = encode_lookup(self, domain, env)

            def holds_for_key(key: Value) -> Formula:
                if (found := look_up(key)).value is None:
                    return combine([])
                return restrict(found.present, body({**env, e.name: Parts((key, found.value))}))

            return over_type(types.children(elem)[0], holds_for_key)
        in_domain = self.membership(domain, env)

        def holds_for(x: Value) -> Formula:
            return restrict(in_domain(x), body({**env, e.name: x}))

        if self.theory.has_fixed_sizes and (unboxed := self._bind_unboxed(domain, env)):
            return (every if is_universal else some)(unboxed[0], holds_for(unboxed[1]))
        result = over_type(elem, holds_for)
        if not is_universal and isinstance(domain, ir.Apply) and domain.op in ("indices", "elems"):
            items = self.value(domain.args[0], env)
            for i in sequences.list_appended(items):
                element = Term(i) if domain.op == "indices" else items.at(i)
                result = either(result, both(self.theory.inside(i, items), holds_for(element)))
        return result

    def _bind_unboxed(self, domain: ir.Expr, env: Env) -> tuple[list[Any], Value] | None:
        """Returns constants that span all sets or maps of a domain, and the value built from them.

        A quantifier over boxes may miss some, since a model need not have a box for each value.
        """
        t = element_type(domain)
        if not (isinstance(domain, ir.Apply) and isinstance(t, types.Set | types.MapOf)):
            return None
        key = types.children(t)[0]
        keys = (
            domain.args[0] if domain.op == "subsets" else ir.Apply(types.Set(key), "all", (), key)
        )
        is_complete = domain.op in ("subsets", "all")
        return self.theory.bind_entries(t, self.membership(keys, env)) if is_complete else None

    def membership(self, collection: ir.Expr, env: Env) -> Callable[[Value], Formula]:
        """The predicate that a value is an element of a set or sequence."""
        if family := self.quorum_family(collection):
            return partial(self.theory.quorums.contains, family)
        if isinstance(collection, ir.Apply) and collection.op == "all":
            return partial(self.theory.has_type, collection.attr)
        value = self.value(collection, env)
        if isinstance(value, SymbolicSequence):
            return partial(sequences.has, self.theory, value)
        return partial(self.theory.contains, value)

    def _set_of(self, e: ir.SetOf, env: Env) -> Value:
        if _is_filter(e) and not self.quorum_family(e.domain):  # no quantifier is needed
            in_domain = self.membership(e.domain, env)

            def is_selected(x: Value) -> Formula:
                return both(in_domain(x), self.formula(e.where, {**env, e.name: x}))

            return Members(element_type(e), is_selected)

        def has(x: Value) -> Formula:
            return self._for_selected(e, env, "exists", partial(self.theory.equal, x))

        return Members(element_type(e), has)

    def _for_selected(
        self, e: ir.SetOf | ir.Fold, env: Env, kind: str, test: Callable[[Value], Formula]
    ) -> Formula:
        """Quantifies `test` over the values of `e.body` for the elements that satisfy `e.where`."""
        restrict = implies if kind == "forall" else both

        def body(inner: Env) -> Formula:
            return restrict(self.formula(e.where, inner), test(self.value(e.body, inner)))

        return self._quantify(e, env, body, kind)

    def _fold(self, e: ir.Fold, env: Env) -> Value:
        """Encodes a union, a concatenation, a sum, or a minimum or maximum."""
        if e.kind == "union":

            def has(x: Value) -> Formula:
                return self._for_selected(
                    e, env, "exists", lambda part: self.theory.contains(part, x)
                )

            return Members(element_type(e), has)
        if e.kind == "concat":
            return self._comprehension(e, env)
        if isinstance(e.domain, ir.SentCopies):
            return self._sum_copies(e, e.domain, env)
        if e.kind == "sum":
            swapped = None if self.theory.has_fixed_sizes else swap_sums(e)
            return self._sum(e, env, swapped and self._sum(swapped, env))
        number = e.type.elem if isinstance(e.type, types.Option) else e.type
        if not isinstance(number, types.Int):
            values = ir.SetOf(types.Set(e.type), e.name, e.domain, e.where, e.body)
            return choose_element(self.theory, self._set_of(values, env), e.kind)

        # A maximum exceeds x if some element does, and a minimum if all do.
        kind = "exists" if e.kind == "max" else "forall"
        sort = self.theory.sort(number)

        def exceeds(compare: Callable[[Value, Any], Formula], x: Any) -> Formula:
            def is_above(element: Value) -> Formula:
                option = as_option(element)  # none is below every number
                if option.value is None:
                    return FALSE
                return both(option.present, compare(self.theory.to_sort(option.value, sort), x))

            return self._for_selected(e, env, kind, is_above)

        # `exceeds(theory.ge, x)` says that the result is at least x, and `exceeds(theory.gt, x)`
        # that it is above x.
        extreme = Cut(sort, partial(exceeds, self.theory.ge), partial(exceeds, self.theory.gt))
        if not _has_element(e):
            note_bound(self.theory, extreme)
        if not isinstance(e.type, types.Option):
            if self.theory.numbers:
                with suppress(NotEncodable):
                    term = self._find_extreme_term(e, env)
                    return replace(extreme, with_term=lambda body: body(term))
            return extreme
        # By the same rule, a maximum is not none if some element is not, and a minimum if no
        # element is none.
        return Opt(self._for_selected(e, env, kind, lambda v: as_option(v).present), extreme)

    def _find_extreme_term(self, e: ir.Fold, env: Env) -> Any:
        """The value of the body for an element at which it is least or greatest.

        Raises NotEncodable unless the elements are known to be finitely many, and give terms.
        """

        def rank(x: Value) -> Any:
            value = self.theory.to_sort(self.value(e.body, {**env, e.name: x}), z3.IntSort())
            if not isinstance(value, Term):
                raise NotEncodable("the maximum of such numbers")
            return value.term

        t = element_type(e.domain)
        selected = ir.SetOf(types.Set(t), e.name, e.domain, e.where, ir.Local(t, e.name))
        return rank(choose_element(self.theory, self._set_of(selected, env), e.kind, rank))

    def _unroll(self, e: ir.Reduce, env: Env) -> tuple[Value, list[tuple[Formula, Env]], Formula]:
        """Returns the result of a fold, its iterations, and the condition that these are all.

        An iteration is the condition that it takes place, and the names for the body.
        """
        theory = self.theory
        first, length = self._range(e.domain, env)
        count = min(length.n, MAX_ADDED) if isinstance(length, Numeral) else MAX_ROUNDS
        total = self.fit(e.type, self.value(e.value, env))
        rounds = []
        for i in range(count):
            is_taken = theory.less(sequences.NUMBER, Numeral(i), length)
            inner = {**env, e.name: Parts((total, self._nth(first, z3.IntVal(i))))}
            rounds.append((is_taken, inner))
            total = self._share(theory.merge(is_taken, self.value(e.body, inner), total))
        return total, rounds, theory.less(sequences.NUMBER, length, Numeral(count + 1))

    def _share(self, value: Value) -> Value:
        """Caches the lookups of a collection, which would double with each iteration of a fold."""

        def cached(lookup: Callable[[Any], Value]) -> Callable[[Any], Value]:
            return cache(lambda x: self.once(lookup, [x], partial(lookup, x)))

        match value:
            case Parts():
                return replace(value, values=tuple(map(self._share, value.values)))
            case Members():
                return replace(value, has=cached(value.has))
            case SymbolicMap():
                return replace(value, at=cached(value.at))
            case SymbolicSequence() if value.items:
                return replace(value, items=cache(value.items))
        return value

    def _comprehension(self, e: ir.Fold, env: Env) -> SymbolicSequence:
        """Encodes `[item for i in range if condition]`."""
        if not (isinstance(e.body, ir.Apply) and e.body.op == "seq"):
            raise NotEncodable(
                "a sequence with several `for`", "quantify over elements or positions instead"
            )
        (item,) = e.body.args
        first, length = self._range(e.domain, env)
        if is_numeral(length, 0):
            return SymbolicSequence(item.type, length, None)

        def env_at(i: Any) -> Env:
            return {**env, e.name: self._nth(first, i)}

        def item_at(i: Any) -> Value:
            return self.theory.to_sort(self.value(item, env_at(i)), sequences.POSITION)

        unfiltered = SymbolicSequence(item.type, length, item_at)
        return arranging.filter_sequence(
            self.theory, unfiltered, lambda i: self.formula(e.where, env_at(i))
        )

    def _range(self, domain: ir.Expr, env: Env) -> tuple[Value, Value]:
        """Returns the first number of a range and its length, which is 0 if it is empty.

        `domain` is `indices(s)`, `range(a, b)`, `a..b` (the operator "span"), or a range type.
        """
        assert isinstance(domain, ir.Apply)
        theory = self.theory
        if not theory.numbers:
            raise NeedsIntegers
        if domain.op == "indices":
            return Numeral(0), self.value(domain.args[0], env).length
        if domain.args:
            low, high = (self.value(arg, env) for arg in domain.args)
        else:  # all values of a type
            low, high = (
                Numeral(n) if type(n) is int else Term(n) for n in theory.bounds(domain.attr)
            )
        # `range(a, b)` leaves out b, unlike `a..b` and the range of a type.
        includes_high = domain.op != "range"
        length = theory.plus(theory.minus(high, low), Numeral(int(includes_high)))
        is_negative = theory.less(sequences.NUMBER, length, Numeral(0))
        return low, theory.merge(is_negative, Numeral(0), length)

    def _sent(self, e: ir.Sent, env: Env) -> Value:
        """Encodes `sent M(…)` as a test, as a number of messages, or as the set of them."""
        theory = self.theory
        kind = Copies(theory, e.message)
        wanted = self._evaluate_pattern(e, env)
        if isinstance(e, ir.SentCount):
            return kind.count_matching(self.net, wanted)
        if not isinstance(e, ir.SentMessages):
            return kind.is_in(self.net, wanted)

        def has(record: Parts) -> Formula:
            pairs = zip(record.values, wanted, strict=False)
            agree = [theory.equal(field, value) for field, value in pairs if value is not None]
            is_sent = kind.is_in(self.net, [*record.values, *wanted[len(record.values) :]])
            return all_of([theory.fits(element_type(e), record), *agree, is_sent])

        return Members(element_type(e), has)

    def _evaluate_pattern(self, e: ir.Sent, env: Env) -> list[Value]:
        """Returns what `sent` asks for in each field of the stored message, or None."""
        message = self.theory.model.messages[e.message]
        args = [*e.args, *([e.to] if message.to else []), *([e.sender] if message.sender else [])]
        return [None if arg is None else self.value(arg, env) for arg in args]

    def has_messages(self, e: ir.Sent, env: Env, n: int) -> Formula:
        """Do at least n messages match a `sent`? n is 1 or 2."""
        kind = Copies(self.theory, e.message)
        return kind.ask(self._evaluate_pattern(e, env), partial(kind.has_at_least, self.net, n))

    def _apply(self, e: ir.Apply, env: Env) -> Value:
        """Encodes an operator by its method `_op_NAME`, or else by the table's expansion of it.

        Some come first because they need the form of an operand, and not only its value. The
        operator "all" is the set of all values of the type in its `attr`.
        """
        # A comparison such as `2 * len(s) > len(Node)` has its own encoding, which avoids counting.
        if (comparison := compare_size(self, e, env)) is not None:
            return comparison
        if distinct := rewrite_distinct(e):
            return self.value(distinct, env)
        match e.op:
            case "member" | "in_set":
                element, collection = e.args
                value = self.value(element, env)
                match collection:
                    # `m in Req` only asks which record of its union m is.
                    case ir.Apply(op="all", attr=t) if self.is_variant(t, element):
                        return case_of(value, t.name).present
                return self._is_member(value, collection, env)
            case "all":
                return self.theory.all_values(e.attr)
            case "dict":
                return make_dictionary(self.theory, e.type, encode_lookup(self, e.args[0], env))
            case "len":
                return self._len(e.args[0], env)
        rule = getattr(self, f"_op_{e.op}", None)
        expand = TABLE[e.op].expand
        if rule is None and expand is not None:
            return self.value(expand(e), env)
        if rule is None:
            syntax = TABLE[e.op].reference.partition(":")[0]
            raise NotEncodable(f"{syntax} has no encoding for any size", node=e)
        return rule(e, *(self.value(a, env) for a in e.args))

    def _len(self, collection: ir.Expr, env: Env) -> Value:
        """The length of a collection. In a claim, one of selected items is also a sum."""
        if isinstance(collection, ir.Let) and id(collection) in self.theory.claimed:
            inner = {**env, collection.name: self.value(collection.value, env)}
            return self._len(collection.body, inner)
        length = self._count(collection, env)
        ones = id(collection) in self.theory.claimed and count_by_sum(collection)
        if ones and isinstance(length, Term) and self._is_interval(ones.domain, env):
            # The length of an undefined slice may be negative.
            return self._sum(ones, env, Term(z3.If(length.term < 0, 0, length.term)))
        return length

    def _is_interval(self, domain: ir.Expr, env: Env) -> bool:
        """Is the domain a range between two terms, and so known to be finite?"""
        is_range = isinstance(domain, ir.Apply) and domain.op in ("range", "span", "indices")
        return is_range and all(isinstance(x, Term | Numeral) for x in self._range(domain, env))

    def _count(self, collection: ir.Expr, env: Env) -> Value:
        if isinstance(collection.type, types.Seq):
            return self.value(collection, env).length
        match collection:
            case ir.Apply(op="range" | "span" | "indices"):
                return self._range(collection, env)[1]
            case ir.SetOf(name=name, domain=ir.Apply(op="range" | "span" | "indices") as domain):
                if _is_filter(collection):
                    first, length = self._range(domain, env)
                    return count_positions(
                        self.theory,
                        length,
                        lambda i: self.formula(
                            collection.where, {**env, name: self._nth(first, i)}
                        ),
                    )
            case ir.SetOf(types.Set(types.Set())) if _is_filter(collection):
                if total := self._count_unboxed(collection, collection.domain, env):
                    return total
            case ir.Apply(types.Set(types.Set())):
                if total := self._count_unboxed(collection, collection, env):
                    return total
        size = self.theory.size(self.value(collection, env))
        return name_size(size, CountedSet(self, collection, env))

    def _count_unboxed(self, sets: ir.Expr, domain: ir.Expr, env: Env) -> Term | None:
        """Counts some of the sets of a domain one by one, if fixed sizes list them."""
        if not (self.theory.has_fixed_sizes and (unboxed := self._bind_unboxed(domain, env))):
            return None
        bits, candidate = unboxed
        return self.theory.count_listed(bits, self.membership(sets, env)(candidate))

    def _sum_copies(self, e: ir.Fold, sent: ir.Sent, env: Env) -> Value:
        """Encodes a sum over messages as one over the fields that it reads, times their counts."""
        theory = self.theory
        kind = Copies(theory, sent.message)
        wanted = self._evaluate_pattern(sent, env)
        net = self.evaluator_for(sent).net
        payload = kind.fields[: len(types.children(element_type(sent)))]
        read = {
            i: t
            for i, (name, t) in enumerate(payload)
            if any(reads_field(part, e.name, name) for part in (e.where, e.body))
        }

        def weight(chosen: Parts) -> Value:
            fields = dict(zip(read, chosen.values, strict=True))
            record = tuple(fields.get(i) for i in range(len(payload)))
            inner = {**env, e.name: Parts(record, sent.message)}
            count = kind.count_matching(net, [fields.get(i, x) for i, x in enumerate(wanted)])
            agree = [theory.equal(x, wanted[i]) for i, x in fields.items() if wanted[i] is not None]
            amount = apply(theory, multiply, count, self.value(e.body, inner))
            return theory.merge(all_of([*agree, self.formula(e.where, inner)]), amount, Numeral(0))

        theory.multiplies = True
        elem = types.Tuple(tuple(read.values()))
        is_bounded = is_sent_finitely(theory, net, sent.message)
        selects = partial(theory.fits, elem)
        return theory.sums.total(elem, selects, weight, is_bounded)

    def _sum(self, e: ir.Fold, env: Env, equal: Value = None) -> Value:
        theory = self.theory
        is_bounded = self._is_interval(e.domain, env)
        e = (is_bounded and rewrite_span(e)) or e
        in_domain = self.membership(e.domain, env)

        def selects(x: Value) -> Formula:
            return both(in_domain(x), self.formula(e.where, {**env, e.name: x}))

        def weight(x: Value) -> Value:
            return self.value(e.body, {**env, e.name: x})

        elem = element_type(e.domain)
        if isinstance(e.body, ir.Const) and not is_bounded:
            count = theory.size(Members(elem, selects))
            return apply(theory, multiply, count, self.value(e.body, env))
        if isinstance(sent := e.domain, ir.Sent):
            is_bounded = is_sent_finitely(theory, self.evaluator_for(sent).net, sent.message)
        return theory.sums.total(elem, selects, weight, is_bounded, equal)

    def _nth(self, first: Value, i: Any) -> Value:
        """The number at position i of a range."""
        return Term(i) if is_numeral(first, 0) else self.theory.plus(first, Term(i))

    def _is_member(self, x: Value, collection: ir.Expr, env: Env) -> Formula:
        theory = self.theory
        if isinstance(collection, ir.Apply) and collection.op == "set":
            return any_of(theory.equal(x, self.value(arg, env)) for arg in collection.args)
        return self.membership(collection, env)(x)


def _has_element(e: ir.Fold) -> bool:
    """Does it plainly run over a literal that is not empty, without a filter?"""
    match e.domain, e.where:
        case (ir.Apply(op="set", args=items) | ir.Const(value=items), ir.Const(value=True)):
            return bool(items)
    return False
