"""The encodings of the operators on dictionaries, for any size.

A dictionary is a record around the set of its pairs. Mostly that set is `Entries`, which is known
by its lookup, so that no quantifier is needed and no key can have two values. Other sets, such as
the boxes in messages, are searched for a pair with the key.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Protocol

from spectrace.core.interface.spec import ir, types
from spectrace.proofs.smt.unbounded.terms.formula import FALSE, TRUE, Formula, both
from spectrace.proofs.smt.unbounded.terms.shapes import Entries, Env, Members, Opt, Parts, Value
from spectrace.proofs.smt.unbounded.theories.choice import choose_element
from spectrace.proofs.smt.unbounded.theories.theory import Theory

ABSENT = Opt(FALSE, None)
Lookup = Callable[[Value], Opt]


class Evaluator(Protocol):
    """What this module needs of the evaluator of expressions."""

    @property
    def theory(self) -> Theory: ...
    def value(self, e: ir.Expr, env: Env) -> Value: ...
    def formula(self, e: ir.Expr, env: Env) -> Formula: ...
    def membership(self, collection: ir.Expr, env: Env) -> Callable[[Value], Formula]: ...


def make_dictionary(theory: Theory, t: types.Type, look_up: Lookup) -> Parts:
    pair = types.Tuple(types.dict_parts(t))
    return Parts((theory.entries(pair, look_up),), types.DICT)


def list_keys(theory: Theory, pairs: Members) -> Members:
    if isinstance(pairs, Entries):
        return pairs.keys
    key, value = types.children(pairs.elem)
    return Members(key, lambda k: theory.exists(value, lambda v: pairs.has(Parts((k, v)))))


def find_entry(theory: Theory, pairs: Members, key: Value) -> Opt:
    """The value of a key, if it is present. That value may be an option itself."""
    if isinstance(pairs, Entries):
        return theory.look_up(pairs, key)
    values = Members(
        types.children(pairs.elem)[1], lambda v: theory.contains(pairs, Parts((key, v)))
    )
    return Opt(theory.exists(values.elem, values.has), choose_element(theory, values, "any"))


def change_entry(theory: Theory, t: types.Type, old: Parts, key: Value, new: Opt) -> Parts:
    def look_up(x: Value) -> Value:
        return theory.merge(theory.equal(x, key), new, find_entry(theory, old.values[0], x))

    return make_dictionary(theory, t, look_up)


def encode_lookup(evaluator: Evaluator, pairs: ir.Expr, env: Env) -> Lookup:
    """Returns the lookup in a set of pairs whose keys differ, by the form of its expression."""
    theory = evaluator.theory
    match pairs:
        case ir.Let():
            inner = {**env, pairs.name: evaluator.value(pairs.value, env)}
            return encode_lookup(evaluator, pairs.body, inner)
        case ir.Apply(op="union"):
            first, second = (encode_lookup(evaluator, x, env) for x in pairs.args)
            return lambda key: theory.merge((own := first(key)).present, own, second(key))
        case ir.Apply(op="set"):
            return partial(_search, theory, [evaluator.value(x, env) for x in pairs.args])
        case ir.SetOf(body=ir.Local(name=name)) if name == pairs.name:
            return partial(_filter, evaluator, pairs, env)
        case ir.SetOf(body=ir.Apply(op="tuple", args=(ir.Local(key_type, name), value))) if (
            name == pairs.name
        ):
            in_domain = evaluator.membership(pairs.domain, env)

            def compute(key: Value) -> Opt:
                inner = {**env, pairs.name: key}
                is_present = both(in_domain(key), evaluator.formula(pairs.where, inner))
                return Opt(is_present, evaluator.value(value, inner))

            return partial(theory.narrow_key, key_type, compute)
    return partial(find_entry, theory, evaluator.value(pairs, env))


def _search(theory: Theory, pairs: list[Parts], key: Value) -> Opt:
    found = ABSENT
    for own_key, value in (pair.values for pair in pairs):
        found = theory.merge(theory.equal(key, own_key), Opt(TRUE, value), found)
    return found


def _filter(evaluator: Evaluator, pairs: ir.SetOf, env: Env, key: Value) -> Opt:
    found = encode_lookup(evaluator, pairs.domain, env)(key)
    if found.value is None:
        return found
    is_kept = evaluator.formula(pairs.where, {**env, pairs.name: Parts((key, found.value))})
    return Opt(both(found.present, is_kept), found.value)
