r"""Recognises the temporal properties of TLA+ that a finite path violates, with their quantifiers.

Such a safety property is violated exactly if a behaviour has one of its bad prefixes. That of
`\A n \in Node : [](P(n) => []Q(n))` is

    \E n \in Node : TRUE /\ <>(P(n) /\ <>~Q(n))

with the *stages* TRUE, P(n) and ~Q(n). It is checked for each valuation of the bound names
(`instances`). If no path of the state graph is a bad prefix, the property holds under any fairness.
The converse is false, since a path may have no fair continuation.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import reduce
from typing import NamedTuple

from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.terms import (
    TRUE,
    Kind,
    Level,
    Term,
    make,
    new_bound,
    sort_terms,
    substitute,
    walk,
)
from spectrace.core.tla.semantics.values import Value

MAX_PREFIXES = 32  # of a conjunction; their number can grow exponentially

Stages = tuple[Term, ...]
Instance = set[tuple[str, Value]]  # the text of each bound name, with its value


class BadPrefix(NamedTuple):
    binders: tuple[tuple[Term, Term], ...]
    """The BOUND term and the set of each quantifier. A set may depend on earlier names."""
    stages: Stages
    """The first is true initially, and each other one at the position of the one before, or later.

    Only the last can be an action, and is then false on stuttering steps.
    """

    def drop_last_stage(self) -> BadPrefix:
        return BadPrefix(self.binders, (*self.stages[:-1], TRUE))


class _NotSafety(Exception):
    """The form of a formula does not show that it is a safety property."""


def list_bad_prefixes(term: Term) -> list[BadPrefix]:
    """The ways to violate a safety property without effects; none for any other formula."""
    try:
        return [] if term.has_effects else _list_prefixes(term, False)
    except _NotSafety:
        return []


def _list_prefixes(term: Term, wanted: bool) -> list[BadPrefix]:
    """The prefixes of which a behaviour has one exactly if the term has the wanted value."""
    if term.level <= Level.STATE:
        return [BadPrefix((), (term if wanted else _negate(term),))]
    match term.kind, term.operands, wanted:
        case Kind.NOT, [body], _:
            return _list_prefixes(body, not wanted)
        case (Kind.AND, operands, False) | (Kind.OR, operands, True):
            return [each for operand in operands for each in _list_prefixes(operand, wanted)]
        case Kind.AND | Kind.OR, operands, _:
            return reduce(_conjoin, (_list_prefixes(operand, wanted) for operand in operands))
        case Kind.IMPLIES, [premise, claim], _:
            return _list_prefixes(make(Kind.OR, _negate(premise), claim), wanted)
        case Kind.IF, [test, then, otherwise], _:
            return [
                *_conjoin(_list_prefixes(test, True), _list_prefixes(then, wanted)),
                *_conjoin(_list_prefixes(test, False), _list_prefixes(otherwise, wanted)),
            ]
        case (Kind.FORALL, [domain, body], False) | (Kind.EXISTS, [domain, body], True):
            if domain.level is Level.CONSTANT:
                name = new_bound(term.data.data.text)  # two uses of a definition may share theirs
                inner = _list_prefixes(substitute(body, {term.data: name}), wanted)
                return [BadPrefix(((name, domain), *binders), stages) for binders, stages in inner]
        case (Kind.ALWAYS, [body], False) | (Kind.EVENTUALLY, [body], True):
            if body.level is not Level.ACTION:
                inner = _list_prefixes(body, wanted)
                return [BadPrefix(binders, (TRUE, *stages)) for binders, stages in inner]
            step = body if wanted else _negate(body)
            if value_on_stuttering(step) is False:
                return [BadPrefix((), (TRUE, step))]
    raise _NotSafety


def _conjoin(firsts: list[BadPrefix], seconds: list[BadPrefix]) -> list[BadPrefix]:
    """The prefixes that show one of the firsts and one of the seconds."""
    prefixes = []
    for first in firsts:
        for second in seconds:
            start = _make_and(first.stages[0], second.stages[0])
            for rest in _interleave(first.stages[1:], second.stages[1:]):
                prefixes.append(BadPrefix(first.binders + second.binders, (start, *rest)))
                if len(prefixes) > MAX_PREFIXES or any(map(_is_action, rest[:-1])):
                    raise _NotSafety
    return prefixes


def _interleave(first: Stages, second: Stages) -> Iterator[Stages]:
    r"""Yields each order of the stages: `<>a /\ <>b` is `<>(a /\ <>b) \/ <>(b /\ <>a)`."""
    if not (first and second):
        yield first + second
        return
    yield from ((first[0], *rest) for rest in _interleave(first[1:], second))
    yield from ((second[0], *rest) for rest in _interleave(first, second[1:]))


def list_instances(prefix: BadPrefix, evaluator: Evaluator) -> list[tuple[Value, ...]]:
    """The values of the bound names in each instance. Raises EvaluationError."""
    names = [name for name, _ in prefix.binders]
    instances: list[tuple[Value, ...]] = [()]
    for _, domain in prefix.binders:
        instances = [
            (*outer, value)
            for outer in instances
            for value in evaluator.elements(
                evaluator.evaluate(domain, bound=dict(zip(names, outer)))
            )
        ]
    return instances


def list_inductions(prefix: BadPrefix) -> Iterator[list[Term]]:
    r"""Yields lists of conditions, each of which rules out a bad prefix in all its instances.

    A condition is a state predicate that must be true in all reachable states, or an action that
    must be true of all steps. It has all quantifiers, so it is as symmetric as the property.

    Call a predicate *stable* if no step makes it false. If P implies Q, and either is stable, then
    Q is true from the first P on, which is `[](P => []Q)`. With P stable, Q may be an action. All
    this may assume earlier stages that are stable, since they are then true from that P on.
    """
    *earlier, trigger, bad = (TRUE, *prefix.stages)[-max(2, len(prefix.stages)) :]
    constant = [stage for stage in earlier if stage.level is Level.CONSTANT]

    def quantify(claim: Term, known: list[Term]) -> Term:
        claim = make(Kind.IMPLIES, _make_and(*known), claim)
        for name, domain in reversed(prefix.binders):
            claim = make(Kind.FORALL, domain, claim, data=name)
        return claim

    def state_stability(stage: Term, known: list[Term]) -> Term:
        variables = sort_terms(name for name in stage.free if name.kind is Kind.VARIABLE)
        primed = {name: make(Kind.NEXT, data=name.data) for name in variables}
        unchanged = make(Kind.AND, *(make(Kind.EQUAL, new, old) for old, new in primed.items()))
        return make(Kind.OR, unchanged, quantify(substitute(stage, primed), [*known, stage]))

    for known in [constant] if constant == earlier else [constant, earlier]:
        for last in [trigger] if _is_action(bad) else [_negate(bad), trigger]:
            stable = [*known, last]
            if not any(map(_hides_variables, walk(stable))):
                steps = [state_stability(x, stable[:n]) for n, x in enumerate(stable)]
                implied = quantify(_negate(bad), [*known, trigger])
                yield [implied, *(step for step in steps if step.level is Level.ACTION)]


def value_on_stuttering(term: Term) -> bool | None:
    """The value of an action on every stuttering step; None if its form does not tell."""
    if term.kind is Kind.BOOLEAN:
        return bool(term.data)
    if term.kind is Kind.EQUAL:
        return _are_equal_unprimed(*term.operands) or None
    if term.kind not in (Kind.NOT, Kind.AND, Kind.OR):
        return None
    values = [value_on_stuttering(operand) for operand in term.operands]
    if term.kind is Kind.NOT:
        return None if values[0] is None else not values[0]
    # One true operand decides a disjunction, and one false operand a conjunction.
    decisive = term.kind is Kind.OR
    if decisive in values:
        return decisive
    return None if None in values else not decisive


def _are_equal_unprimed(first: Term, second: Term) -> bool:
    """Do two terms differ only in primes?"""
    if first is second:
        return True
    if {first.kind, second.kind} == {Kind.VARIABLE, Kind.NEXT}:
        return first.data is second.data
    if first.kind is not second.kind or len(first.operands) != len(second.operands):
        return False
    # a recursive definition has a copy for the next state
    has_same_data = first.data == second.data or (
        first.kind is Kind.CALL and first.data.name == second.data.name
    )
    return has_same_data and all(map(_are_equal_unprimed, first.operands, second.operands))


def _hides_variables(term: Term) -> bool:
    """Does a term read variables in such a way that renaming them does not prime it?"""
    return term.kind is Kind.ENABLED or (term.kind is Kind.CALL and bool(term.data.free))


def _is_action(term: Term) -> bool:
    return term.level is Level.ACTION


def _negate(term: Term) -> Term:
    return make(Kind.NOT, term)


def _make_and(*operands: Term) -> Term:
    rest = [operand for operand in operands if operand is not TRUE]
    return make(Kind.AND, *rest) if rest else TRUE
