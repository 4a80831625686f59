r"""Lets a replay skip the elements of a large set that machine code has skipped too.

The reference evaluator lists all of `[S -> T]` to find the few functions that a guard accepts,
which can take hours. During a replay it lists only *candidates*, by the rules of
engines/native/tla/selecting.py. It still evaluates the whole formula for each, and each is in the
set. So a wrong rule could lose a step, but never invent one. If a rule fails, all is listed.

Small sets are always listed whole, and the audit uses none of this.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from itertools import product

from spectrace.core.engines.native.tla import selecting
from spectrace.core.tla.replay import rehearse
from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.actions import Actions, Solver
from spectrace.core.tla.semantics.closures import FAILURES, Code, Environment
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.expressions import Expressions
from spectrace.core.tla.semantics.terms import Kind, Term, conjuncts, location_stripper, make, walk
from spectrace.core.tla.semantics.values import Value, make_function


class _Selector:
    """The rules, which compare terms without their locations."""

    def __init__(self) -> None:
        self._rules = selecting.Selector()
        self._strip = location_stripper()

    def find_pointwise(self, binder: Term) -> tuple[Term, Term] | None:
        is_over_functions = binder.operands[0].kind is Kind.FUNCTION_SET
        return self._rules.find_pointwise(self._strip(binder)) if is_over_functions else None

    def rewrite(self, selection: Term) -> Term | None:
        return self._rules.rewrite(self._strip(selection))

    def preselect(self, name: Term, whole: Term, rest: Term, missing: frozenset[Term]) -> Term:
        elements = self._strip(whole)
        selection = self._rules.preselect(name, elements, self._strip(rest), missing)
        return whole if selection is elements else selection


@contextmanager
def replaying(evaluator: Evaluator) -> Iterator[None]:
    """Both `rehearse` and `narrowing`."""
    with rehearse(evaluator), narrowing(evaluator):
        yield


def narrowing(evaluator: Evaluator) -> AbstractContextManager[None]:
    """A block in which the evaluator lists only the candidates of a large set."""
    selector = _Selector()
    if not any(_selects(selector, term) for term in walk(evaluator.model.list_searched_terms())):
        return nullcontext()  # new translators would compute the constants again
    return evaluator.translating(_NarrowExpressions(evaluator, selector), _NarrowActions)


def _selects(selector: _Selector, term: Term) -> bool:
    """Does a rule apply to this term, in an expression or in an action?"""
    if term.kind is Kind.AND:
        return _mark_choices(selector, term) != conjuncts(term)
    if term.kind is Kind.EXISTS and _can_preselect(selector, term.data, *term.operands):
        return True
    return _has_rule(selector, term)


def _has_rule(selector: _Selector, term: Term) -> bool:
    if term.kind in (Kind.FILTER, Kind.EXISTS, Kind.CHOOSE) and selector.find_pointwise(term):
        return True
    return term.kind is Kind.FILTER and bool(selector.rewrite(term))


def _can_preselect(selector: _Selector, name: Term, elements: Term, rest: Term) -> bool:
    """Can guards narrow the set, if no other variable lacks a value, or if all do?"""
    others = frozenset(x for x in rest.free if x.kind is not Kind.BOUND)
    primed = frozenset(x for x in others if x.kind is Kind.NEXT)
    choices: list[frozenset[Term]] = [frozenset(), primed, others]
    return any(selector.preselect(name, elements, rest, x) is not elements for x in choices)


def _mark_choices(selector: _Selector, conjunction: Term) -> list[Term]:
    r"""Returns the conjuncts. A narrowable `x' \in S` gets those after it as its `data`."""
    parts = conjuncts(conjunction)
    for position, part in enumerate(parts):
        is_choice = part.kind in (Kind.IN, Kind.SUBSETEQ)
        if is_choice and part.operands[0].kind in (Kind.VARIABLE, Kind.NEXT):
            rest = make(Kind.AND, *parts[position + 1 :])
            if _can_preselect(selector, part.operands[0], _list_choices(part), rest):
                parts[position] = make(part.kind, *part.operands, data=rest, location=part.location)
    return parts


def _list_choices(choice: Term) -> Term:
    elements = choice.operands[1]
    return make(Kind.POWERSET, elements) if choice.kind is Kind.SUBSETEQ else elements


class _Candidates(sets.Filter):
    """A set of which only some elements are listed. It is the base of a filter or a search."""

    def __init__(self, base: Value, list_some: Callable[[], Iterable[Value]]) -> None:
        super().__init__(base, lambda _: True)
        self._list_some = list_some

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        with suppress(*FAILURES):  # a rule may evaluate more than TLC
            return self._list_some()
        return listing(self.base)


class _NarrowExpressions(Expressions):
    def __init__(self, evaluator: Evaluator, selector: _Selector) -> None:
        super().__init__(evaluator.context, evaluator.search_test)
        self.selector = selector

    def binder_set(self, binder: Term) -> Code:
        whole = super().binder_set(binder)
        if not _has_rule(self.selector, binder):
            return whole

        def narrow(env: Environment) -> Value:
            base, inner = whole(env), env.copy()
            if not sets.is_finite(base) or sets.max_size(base) < selecting.MANY:
                return base
            return _Candidates(base, lambda: self._list_candidates(binder, base, inner))

        return narrow

    def _list_candidates(self, binder: Term, base: Value, env: Environment) -> Iterable[Value]:
        """Lists, in order, some elements of `base`, which include all that pass the formula."""
        elements = self.context.elements
        if pointwise := self.selector.find_pointwise(binder):
            name, choices = pointwise
            keys = list(elements(base.domain))
            factors = [list(elements(self.value(choices)(env | {name: key}))) for key in keys]
            return (make_function(dict(zip(keys, row, strict=True))) for row in product(*factors))
        faster = self.selector.rewrite(binder)
        assert faster
        return [each for each in elements(self.value(faster)(env)) if sets.member(each, base)]


class _NarrowActions(Actions):
    _expressions: _NarrowExpressions

    def _solve_and(self, term: Term) -> Solver:
        return super()._solve_and(make(Kind.AND, *_mark_choices(self._expressions.selector, term)))

    def _elements(self, term: Term, collection: Term) -> Callable[[Environment], Iterable[Value]]:
        list_all = super()._elements(term, collection)
        if term.kind is Kind.EXISTS:
            name, rest = term.data, term.operands[1]
        elif term.kind is not Kind.FORALL and term.data:
            name, rest, collection = term.operands[0], term.data, _list_choices(term)
        else:
            return list_all
        expressions = self._expressions

        def list_some(env: Environment) -> Iterable[Value]:
            missing = frozenset(x for x in rest.free if x.kind is self._assigned and x not in env)
            selection = expressions.selector.preselect(name, collection, rest, missing)
            if selection is not collection:
                with suppress(*FAILURES):
                    return self._context.elements(expressions.binder_set(selection)(env))
            return list_all(env)

        return list_some
