"""Removes from a lemma the unbounded variables that an equation determines (the one-point rule).

`prove --find-lemmas` finds lemmas in spectrace's typed language, and printing.py writes them in
TLA+, where TLC must be able to evaluate them. The search names each number by a variable, and
relates these by equations:

    forall i, j: int. i in acked and j + 1 == i implies log[j]

TLC cannot list all integers. The premise `i in acked` gives a set for i, but none gives one for j.
The equivalent `forall i: int. i in acked implies log[i - 1]` needs none.

An item of a sequence determines its fields in the same way: `Put(i, v) in q implies log[i] == v`
becomes `forall m in q. log[m.at] == m.value`, which also spares the solver a search for the item's
position.

Both rules first flatten the body into the conjuncts that describe a witness of an `exists`, or a
counterexample to a `forall`. They substitute in these, and build the quantifier again. `s` is the
syntax tree of the typed language, and `t` has the types of TLA+ values.

For the example above, these conjuncts, called `conditions`, are `i in acked`, `j + 1 == i` and
`not log[j]`. New nodes have the span `s.NOWHERE`, as they are in no source text.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import fields, replace
from functools import partial, reduce
from itertools import chain, product
from typing import Any

from spectrace.core.interface.spec import syntax as s
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.declarations import Variant, layout_of

TypeOf = Callable[[s.Expr], t.Type]


def remove_determined(formula: s.Quantified, names: list[str], type_of: TypeOf) -> s.Expr | None:
    """Returns an equivalent formula without one of the variables `names`.

    `names` are the quantifier's variables whose types are infinite. Returns None if no equation
    determines one.
    """
    conditions = list(list_conditions(formula.body, formula.kind == "exists"))
    members = [x.left for x in conditions if isinstance(x, s.Binary) and x.op == "in"]
    # A variable that a condition `x in S` confines to a set is tried last, since the others are to
    # be computed from it.
    names = sorted(names, key=lambda name: name in list_names(members))
    for name, equation in product(names, conditions):
        if not (isinstance(equation, s.Binary) and equation.op == "=="):
            continue
        sides = equation.left, equation.right
        value = _solve(name, *sides) or _solve(name, *sides[::-1])
        # The variable must not occur in its own value, nor in a set over which a variable ranges.
        if value is None or name in list_names([value, formula.binders]):
            continue
        # The conditions without the variable come first, as they may make its value defined.
        rest = [x for x in conditions if name not in list_names(x)]
        # If a side has an optional type, as `last` may in `j + 1 == last`, the equation implies
        # that it is not `none`. So `last != none` is added, and j becomes `the(last) - 1`.
        for side in (side for side in sides if layout_of(type_of(side)).none):
            rest.append(s.Binary(s.NOWHERE, "!=", side, s.Literal(s.NOWHERE, "none")))
            value = _substitute(value, side, s.Call(s.NOWHERE, s.Ident(s.NOWHERE, "the"), [side]))
        users = [x for x in conditions if x is not equation and name in list_names(x)]
        rest += _substitute(users, s.Name(s.NOWHERE, name), value)
        return _rebuild(formula, [name], rest)
    return None


def range_over_items(
    formula: s.Quantified, names: list[str], type_of: TypeOf, meanings: Mapping[str, Any]
) -> s.Expr | None:
    """Returns an equivalent formula that ranges over the items of a sequence, or None.

    It needs a condition such as `Put(i, v) in q` that makes one of the variables `names` a field of
    an item. The variables i and v are replaced by the fields of a new one, which ranges over
    `elems(q)`.

    meanings: what the names of the translation stand for. A record's name stands for a `Variant`,
    and a field's name for one of the `fields` of that.
    """
    conditions = list(list_conditions(formula.body, formula.kind == "exists"))
    typed = [name.name for x in formula.binders if x.type for name in x.names]
    item = s.Name(s.NOWHERE, f"m_{len(formula.binders)}_{formula.span.column}")
    for test in (x for x in conditions if isinstance(x, s.Binary) and x.op == "in"):
        # For `Put(i, v)`, these are the pairs (i, m.at) and (v, m.value), where m is `item`.
        parts = list(_match(test.left, item, meanings))
        # A variable can be replaced only if it ranges over a type, and no set depends on it.
        free = set(typed).difference(list_names([test.right, formula.binders]))
        values = {x.name: field for x, field in parts if isinstance(x, s.Name) and x.name in free}
        # A type is a set of alternatives, its *cases*. The right side must have only one, a
        # sequence.
        sequence = t.only_case(type_of(test.right)) if values.keys() & names else None
        if not isinstance(sequence, t.Seq):
            continue
        items: s.Expr = s.Call(s.NOWHERE, s.Ident(s.NOWHERE, "elems"), [test.right])
        # If the items have several cases, only some have the fields: `elems(q) & Put`.
        if len(sequence.item) > 1:
            if not isinstance(test.left, s.Call):
                continue
            items = s.Binary(s.NOWHERE, "&", items, s.Name(s.NOWHERE, test.left.name.name))
        # The other parts of the pattern become equations, in the place of the membership test.
        rest: list[s.Expr] = [
            s.Binary(s.NOWHERE, "==", field, x)
            for x, field in parts
            if field not in values.values()
        ]
        position = conditions.index(test)
        rest = conditions[:position] + rest + conditions[position + 1 :]
        for name, field in values.items():
            rest = _substitute(rest, s.Name(s.NOWHERE, name), field)
        binder = s.Binder(s.NOWHERE, [s.Ident(s.NOWHERE, item.name)], None, items)
        return _rebuild(replace(formula, binders=[*formula.binders, binder]), list(values), rest)
    return None


def _match(
    pattern: s.Expr, item: s.Expr, meanings: Mapping[str, Any]
) -> Iterator[tuple[s.Expr, s.Expr]]:
    """Pairs the parts of a record or tuple, such as `Put(i, v)`, with those of an item.

    It yields nothing for any other expression.
    """
    if isinstance(pattern, s.TupleOf):
        for n, part in enumerate(pattern.items):
            yield part, s.Index(s.NOWHERE, item, s.Number(s.NOWHERE, n))
    elif isinstance(pattern, s.Call) and isinstance(meanings.get(pattern.name.name), Variant):
        for part, field in zip(pattern.args, meanings[pattern.name.name].fields, strict=True):
            name = next(name for name, meaning in meanings.items() if meaning == field)
            yield part, s.Member(s.NOWHERE, item, s.Ident(s.NOWHERE, name))


def list_conditions(formula: s.Expr, truth: bool) -> Iterator[s.Expr]:
    """Yields conjuncts that together say that a formula has the value `truth`."""
    match formula:
        case s.Unary(op="not"):
            yield from list_conditions(formula.operand, not truth)
        case s.Binary(op=op) if op in (("and",) if truth else ("or", "implies")):
            # The cases are a true `and`, a false `or`, and a false `implies`, whose left side is
            # true.
            yield from list_conditions(formula.left, truth or op == "implies")
            yield from list_conditions(formula.right, truth)
        case s.Binary(op="!=" | "not in") if not truth:
            yield replace(formula, op="==" if formula.op == "!=" else "in")
        case _:
            yield formula if truth else s.Unary(s.NOWHERE, "not", formula)


def _solve(name: str, left: s.Expr, right: s.Expr) -> s.Expr | None:
    """Solves `left == right` for a variable, if `left` only adds offsets to it. Else gives None.

    For example, `j + 1 == i` gives `i - 1` for j. The variable must be the leftmost operand.
    """
    match left:
        case s.Binary(op="+" | "-"):
            inverse = "-" if left.op == "+" else "+"
            return _solve(name, left.left, s.Binary(s.NOWHERE, inverse, right, left.right))
    return right if left == s.Name(s.NOWHERE, name) else None


def _rebuild(formula: s.Quantified, removed: list[str], conditions: list[s.Expr]) -> s.Expr:
    """Returns the quantifier without the variables `removed`, and with a body made of `conditions`.

    The conditions a, b, c give `a and b and c` for `exists`. For `forall` they describe a
    counterexample, and give `a and b implies not c`. If no variable is left, the result is just the
    body.
    """
    conjoin = partial(s.Binary, s.NOWHERE, "and")
    conditions = conditions or [s.Literal(s.NOWHERE, "true")]
    *premises, last = conditions
    body: s.Expr = s.Unary(s.NOWHERE, "not", last)
    if formula.kind == "exists":
        body = reduce(conjoin, conditions)
    elif premises:
        body = s.Binary(s.NOWHERE, "implies", reduce(conjoin, premises), body)
    binders = [
        replace(x, names=[n for n in x.names if n.name not in removed]) for x in formula.binders
    ]
    return replace(formula, binders=binders, body=body) if any(x.names for x in binders) else body


def _substitute(node: Any, old: s.Expr, new: s.Expr) -> Any:
    """Replaces an expression. Nothing is captured, as no variable of a lemma shadows another."""
    if node == old:
        return new
    if isinstance(node, list):
        return [_substitute(item, old, new) for item in node]
    if not isinstance(node, s.Expr | s.Binder | s.Generator):
        return node
    parts = {x.name: _substitute(getattr(node, x.name), old, new) for x in fields(node)}
    return replace(node, **parts)


def list_names(node: object) -> Iterator[str]:
    """The names that a piece of syntax, or a list of them, mentions."""
    if isinstance(node, s.Name):
        yield node.name
    elif isinstance(node, list):
        yield from chain.from_iterable(map(list_names, node))
    elif isinstance(node, s.Expr | s.Binder | s.Generator):
        for field in fields(node):
            yield from list_names(getattr(node, field.name))
