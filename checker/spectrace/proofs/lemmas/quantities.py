"""Lists the numbers that a balance (sums.py) may relate.

A *quantity* is a number of the spec, such as `free`, a count or sum over messages, elements or
keys, such as `len(sent Job to w)`, or a *conditional* number, such as `(1 if busy else 0)`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from itertools import product

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import TermBuilder, has_all, is_like
from spectrace.proofs.lemmas.comparisons import Comparisons
from spectrace.proofs.lemmas.terms import Scope, Term


def is_length(term: Term) -> bool:
    return getattr(term, "operator", None) in (t.LENGTH, t.OCCURRENCES)


def is_conditional(term: Term) -> bool:
    return getattr(term, "operator", None) is t.WHEN


def is_negated(term: Term) -> bool:
    return any(getattr(x, "operator", None) is t.NOT for x in t.walk([term]))


def is_amount(term: Term) -> bool:
    return bool(term.kind and term.kind.is_summed)


def list_numbers(builder: TermBuilder, scope: Scope) -> Iterator[Term]:
    """Yields the plain terms over the last variable that the spec computes with."""
    for x in builder.get_terms(scope):
        if isinstance(x.type, types.Int) and not x.cost and set(scope[-1:]) <= set(x.variables):
            is_key = isinstance(x, t.Part) and x.variables[0].is_key
            if x.kind and (x.kind.is_summed or x.kind.offsets or is_length(x)) and not is_key:
                yield x


def list_sums(builder: Comparisons, scope: Scope) -> Iterator[Term]:
    one = builder.make_constant(types.INT, 1)
    for x in builder.get_terms(scope):
        if isinstance(x.type, types.Set) and not (x.cost or x.guards) and has_all(scope, x):
            yield builder.apply(t.LENGTH, (x,), types.INT, None)
    for bound in builder.bound:
        if bound.message and builder.model.network.kind == "set":
            continue
        if bound.is_key and isinstance(bound.last.type, types.Union):
            continue  # `for x in A or B` cannot be written
        inner = *scope, bound
        weights = [x for x in list_numbers(builder, inner) if is_amount(x) or bound.is_key]
        # A sum of the numbers of nodes means nothing, but may be right by accident.
        weights = [x for x in weights if is_amount(x) or x.kind not in builder.identities]
        tests: list[tuple[Term, ...]] = [(), *((x,) for x in builder.get_tests(inner))]
        if bound.is_key and any(map(is_amount, weights)):
            tests += [(x,) for x in _list_waits(builder, bound.parts[0])]
        if bound.last.type is types.INT and not bound.message:  # the items from a position on
            cursors = (
                x
                for x in builder.get_terms(scope)
                if x.kind is bound.last.kind and bound.source not in x.reads
            )
            for x in (x for x in cursors if not (x.cost or x.guards) and is_like(x, types.INT)):
                tests.append((builder.test(t.NOT, builder.test(t.LESS, bound.last, x)),))
        owners: list[tuple[Term, ...]] = [()]
        for key, x in product((x.parts[0] for x in scope), builder.get_terms((bound,))):
            is_own = x.variables and not x.cost and bool(x.reads) >= bound.is_key
            if is_own and x.kind is key.kind and is_like(x, key.type):
                owners.append((builder.test(t.EQUAL, x, key),))
        for weight, owner, test in product([one, *weights], owners, tests):
            parts = weight, *owner, *test
            conditions = dict.fromkeys([*(g for x in parts for g in x.guards), *owner, *test])
            total = builder.count(bound, *conditions, weight=weight)
            if has_all(scope, total) and not (bound.message and any(x.reads for x in parts)):
                yield total
    amounts = [x for x in list_numbers(builder, scope) if is_amount(x)]
    for pair in product([one, *amounts], builder.get_tests(scope)):
        if not any(x.guards for x in pair):
            yield builder.apply(t.WHEN, pair, types.INT, pair[0].kind)


def _list_waits(builder: TermBuilder, key: Term) -> Iterator[Term]:
    """Yields conditions such as `sent Reply(true) to key`, under which an amount is under way."""
    for message in (x for x in builder.bound if x.message):
        parts = message.parts.values()
        outcomes = [
            [builder.test(t.EQUAL, x, builder.make_constant(x.type, value))]
            for x in parts
            if isinstance(x.type, types.Bool | types.Enum)
            for value in types.values(x.type)
        ]
        for part, outcome in product(parts, [[], *outcomes]):
            if part.kind is key.kind and is_like(part, key.type):
                count = builder.count(message, builder.test(t.EQUAL, part, key), *outcome)
                yield builder.test(t.SOME, count)


def is_case_split(summands: Collection[Term]) -> bool:
    """Would a clause with a premise say the same more plainly?"""
    has_cases = sum(map(is_conditional, summands)) == 1
    return has_cases and not any(isinstance(x, t.Count) for x in summands)


def counts_elements(quantity: Term) -> bool:
    return isinstance(quantity, t.Count) and not (
        quantity.bound.message or quantity.bound.is_key or quantity.kind
    )


def counts_distinct(quantity: Term) -> bool:
    """Does it count the different items of a sequence?"""
    match quantity:
        case t.Count(conditions=(t.Application(operator=t.MEMBER, args=(_, Term(types.Seq()))),)):
            return True
    return False


def count_conditions(quantity: Term) -> int:
    if isinstance(quantity, t.Count):
        return len(quantity.conditions)
    return 2 * is_conditional(quantity)
