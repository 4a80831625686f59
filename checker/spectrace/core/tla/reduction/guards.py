r"""Adds run-time checks to a TLA+ model, which make the symmetry reduction of `--reduce` sound.

`check --reduce` explores only one of the states that differ by permuting some model values or
strings, the *moved* ones. That is wrong if an operator tells them apart, as CHOOSE does when it
takes the least of two nodes. Whether that happens depends on the state. So each such operator gets
a *guard*, a term that raises an error wherever the order of moved values could matter. The search
then starts again with less symmetry (core/checking/tla/reduction.py).

    CHOOSE x \in S : P        requires one candidate, or no moved value in any candidate
    (CHOOSE x \in S : P).f    also passes if the candidates agree on the field
    SetToSeq(S), folds        require the same of the elements of S
    ToString(v)               requires that v and the result have no moved value
    Len(s), s \o t            require the same, if an operand may be a string
    \E x \in S : P            evaluates P for all elements, and so does \A
    ENABLED A                 evaluates all ways to satisfy A, and so does \cdot

The last two rules are about errors: evaluation stops at the first witness, and in a permuted state
an element for which P is undefined may come before that. Usually the quantifier is replaced by a
count of its witnesses. That does not work in an action, where P may assign variables, and where
even the disjuncts after a true one are evaluated. There the quantifier Q stays, behind a search
that rejects every witness and so visits them all: `(\E x \in S : P /\ FALSE) \/ Q`.

A guard is left out if the types show that it cannot fail (flow.py), or in a recursive sum
(sums.py). One that would visit very many subsets or functions fails instead.

Invariant: a guarded term has the value of the original, or it raises an EvaluationError. Constant
subterms need no guards, since the permutations are chosen to preserve their values (sets.py).
"""

from __future__ import annotations

from functools import cache

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.tla.reduction.constants import Constants, Names
from spectrace.core.tla.reduction.flow import Flow
from spectrace.core.tla.reduction.operators import (
    MESSAGES,
    SPELLING,
    find_ordered_set,
    get_operator,
)
from spectrace.core.tla.reduction.sums import list_harmless_choices
from spectrace.core.tla.semantics.builtins import REQUIRE_UNMOVED
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.terms import (
    FALSE,
    LITERALS,
    TRUE,
    Function,
    Kind,
    Level,
    Term,
    make,
    new_bound,
    number,
    string,
    walk,
    with_operands,
)

MAX_VISITED = 1 << 10  # subsets or functions, by one guard
_ORDER_MATTERS = "depends on the order or the names of its elements"
_STEP_SEARCHES = (Kind.ENABLED, Kind.COMPOSE)
# The operators that only put a message together. `SPELLING` has those like `ToString`.
_MESSAGE_FORMS = (Kind.TUPLE, Kind.RECORD, r"Sequences!\o", *SPELLING)
# A guard is never false: it is true, or raises its own error.
_UNREACHABLE = make(Kind.FAIL, data="a guard of --reduce is false")


class Guards:
    """Guards the terms of a model. moved: the model values that the search permutes.

    A term is guarded according to its role: by `_guard_claim` if it must be true, by
    `_guard_action` if it is solved for the values of primed variables, and otherwise by `_guard`.
    Each is the cached form of the method whose name ends in `_anew`, since terms share subterms.

    A quantifier has the operands (set, body), and its bound name in `data`. `Kind.NEXT` is a primed
    variable, and `term.free` has the variables and bound names that occur free in a term.
    """

    def __init__(
        self, model: Model, constants: Constants, flow: Flow, moved: Names, computed: list[str]
    ) -> None:
        self._model = model
        self._constants = constants.by_term
        # Computed strings too may have another order in the plain search (strings.py).
        self._unordered = moved.union(computed)
        self._flow = flow
        self._moves_strings = any(isinstance(name, str) for name in moved)
        names = [
            string(name) if isinstance(name, str) else make(Kind.MODEL_VALUE, data=name.name)
            for name in sorted(moved, key=repr)
        ]
        # It is a tuple, since a set cannot hold model values of two types.
        self._moved_term = make(Kind.TUPLE, *names)
        self._harmless: set[Term] = set()  # the choices of the recursive sums seen so far
        searches = [x for x in walk(model.list_checked_terms()) if x.kind in _STEP_SEARCHES]
        # The terms that may be solved for next states, and not only tested.
        self._in_actions = set(walk([*searches, *(action.term for action in model.actions)]))
        self._functions: dict[Function, Function] = {}
        self._guard = cache(self._guard_anew)
        self._guard_claim = cache(self._guard_claim_anew)
        self._guard_action = cache(self._guard_action_anew)

    def guard_model(self) -> Model:
        """Returns the model with guards in its actions, properties and constraints.

        The initial predicate needs none, since all its states are generated anyway.
        """
        model = self._model
        primed = frozenset(make(Kind.NEXT, data=variable) for variable in model.variables)
        actions = [replace(x, term=self._guard_action(x.term, primed)) for x in model.actions]

        def guard_claims(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
            return tuple(replace(each, term=self._guard_claim(each.term)) for each in formulas)

        def guard_conditions(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
            return tuple(replace(each, term=self._guard(each.term)) for each in formulas)

        guarded = replace(
            model,
            next=model.next and self._guard_action(model.next, primed),
            actions=tuple(actions),
            invariants=guard_claims(model.invariants),
            initial_properties=guard_claims(model.initial_properties),
            action_properties=guard_claims(model.action_properties),
            fairness=guard_conditions(model.fairness if model.temporal_properties else ()),
            temporal_properties=guard_conditions(model.temporal_properties),
            constraints=guard_conditions(model.constraints),
            action_constraints=guard_conditions(model.action_constraints),
            unguarded=model,
        )
        # Computed strings are ordered by their first appearance, which a walk would change.
        terms = walk(model.list_checked_terms())
        computes_strings = any(term.free and self._flow.may_read_text(term) for term in terms)
        may_fail = REQUIRE_UNMOVED in map(get_operator, walk(guarded.list_checked_terms()))
        return replace(guarded, may_fail=may_fail, looks_ahead=may_fail and not computes_strings)

    def _guard_claim_anew(self, term: Term) -> Term:
        r"""Guards a formula that must be true, such as an invariant.

        An outer `\A` needs no guard there, since it stops early only at a violation.
        """
        if term in self._constants:
            return term
        if term.kind is Kind.AND:
            return with_operands(term, map(self._guard_claim, term.operands))
        if term.kind in (Kind.FORALL, Kind.IMPLIES):
            # `scope` is the set of the quantifier, or the premise.
            scope, claim = term.operands
            return with_operands(term, [self._guard(scope), self._guard_claim(claim)])
        return self._guard(term)

    def _guard_action_anew(self, term: Term, unassigned: frozenset[Term]) -> Term:
        r"""Guards an action. `unassigned` has the primed variables that have no value yet.

        While there is one, the action takes all elements of an `\E` anyway, so that needs no
        guard.
        """
        if term in self._constants:
            return term
        if term.kind is Kind.AND:
            # A conjunct that mentions a primed variable counts as assigning it. Once none is left,
            # the rest is only tested, and so is guarded like any expression.
            parts = []
            for part in term.operands:
                guarded = self._guard_action(part, unassigned) if unassigned else self._guard(part)
                parts.append(guarded)
                unassigned -= part.free
        elif term.kind is Kind.OR:
            parts = [self._guard_action(part, unassigned) for part in term.operands]
        elif term.kind in (Kind.EXISTS, Kind.IF, Kind.IMPLIES):
            scope, *actions = term.operands
            parts = [self._guard(scope), *(self._guard_action(x, unassigned) for x in actions)]
        elif term.kind is Kind.ACTION:
            # This kind only labels an action with a name and arguments, to be shown in traces.
            action, *arguments = term.operands
            parts = [self._guard_action(action, unassigned), *map(self._guard, arguments)]
        else:
            return self._guard(term)
        return with_operands(term, parts)

    def _guard_anew(self, term: Term) -> Term:
        """Guards any expression, by the rules at the top of this file."""
        if term in self._constants:
            return term
        if term.level is Level.TEMPORAL:  # such a quantifier is expanded, and so takes all elements
            return with_operands(term, map(self._guard, term.operands))
        if _is_field_of_choice(term) and term.operands[0] not in self._constants:
            choice, field = term.operands
            return with_operands(term, [self._guard_order(choice, field), field])
        if term.kind in (Kind.EXISTS, Kind.FORALL):
            return self._guard_quantifier(term)
        if term.kind is Kind.ENABLED and any(map(_chooses_next_value, walk([term]))):
            # The `data` of ENABLED has the primed variables that it binds.
            action = self._guard_action(term.operands[0], frozenset(term.data))
            return _exhaust_before(with_operands(term, [action]), term)
        if term.kind is Kind.COMPOSE:
            return _exhaust_before(self._guard_operands(term), term)
        guarded = self._guard_order(term)
        reads_text = self._moves_strings and self._flow.may_read_text(term)
        if reads_text or get_operator(term) in SPELLING:
            values = [self._guard(part) for part in term.operands if part.kind is not Kind.LAMBDA]
            values += [guarded] if self._moves_strings else []
            guard = self._require_unmoved(make(Kind.SET, make(Kind.TUPLE, *values)))
            return _precede(guard, guarded)
        return guarded

    def _guard_operands(self, term: Term) -> Term:
        operands = list(map(self._guard, term.operands))
        if get_operator(term) in MESSAGES:
            position = MESSAGES[term.data]
            operands[position] = self._guard_message(term.operands[position])
        data = self._guard_function(term.data) if term.kind is Kind.CALL else term.data
        return make(term.kind, *operands, data=data, location=term.location)

    def _guard_message(self, term: Term) -> Term:
        """Guards the text of a `Print` or `Assert`, which is only shown and so may name values."""
        if get_operator(term) in _MESSAGE_FORMS and term not in self._constants:
            return with_operands(term, map(self._guard_message, term.operands))
        return self._guard(term)

    def _guard_function(self, old: Function) -> Function:
        """Returns the guarded copy of a called definition.

        The copy is registered before its body is guarded, since the body may call it again.
        """
        if old not in self._functions:
            new = Function(old.name, old.parameters, old.free, old.level, old.has_effects)
            self._functions[old] = new
            self._harmless |= list_harmless_choices(old)
            new.body = self._guard(old.body)
        return self._functions[old]

    def _guard_order(self, original: Term, field: Term | None = None) -> Term:
        """Guards a CHOOSE, a fold or another operator that takes the elements of a set in order.

        For any other term, only the operands are guarded. field: the only part of the chosen
        element that is used.
        """
        term = self._guard_operands(original)
        ordered = find_ordered_set(original)
        if ordered is None or original in self._harmless or self._is_unmoved(ordered):
            return term
        candidates = find_ordered_set(term)
        assert candidates
        outcomes = candidates
        if field:
            name = new_bound("candidate")
            outcomes = make(Kind.MAP, candidates, make(Kind.APPLY, name, field), data=name)
        # The guard is `Cardinality(outcomes) <= 1 \/ no candidate has a moved value`, where the
        # second disjunct raises the error instead of being false.
        has_no_choice = _is_at_most(_call("FiniteSets!Cardinality", outcomes), 1)
        guarded = _precede(make(Kind.OR, has_no_choice, self._require_unmoved(candidates)), term)
        return self._limit_size(term, guarded) if term.kind is Kind.CHOOSE else guarded

    def _guard_quantifier(self, original: Term) -> Term:
        r"""Rewrites a `\E` or `\A` so that it evaluates its body for every element."""
        term = self._guard_operands(original)
        domain, body = term.operands
        if self._is_unmoved(original.operands[0]) or self._flow.cannot_fail(original.operands[1]):
            return term
        kinds = (part.kind for part in walk([original]))
        # Without a disjunction or a primed variable, solving the body is the same as testing it.
        if original in self._in_actions and not {Kind.OR, Kind.NEXT}.isdisjoint(kinds):
            search = make(Kind.EXISTS, domain, body, data=term.data, location=term.location)
            return self._limit_size(term, _exhaust_before(search, original))
        # `Quantify(S, P)` counts the elements that satisfy P. So `\E` becomes `Quantify(S, P) # 0`,
        # and `\A` becomes `Quantify(S, ~P) = 0`.
        is_universal = term.kind is Kind.FORALL
        test = make(Kind.LAMBDA, make(Kind.NOT, body) if is_universal else body, data=(term.data,))
        count = _call("FiniteSetsExt!Quantify", domain, test)
        has_none = make(Kind.EQUAL, count, number(0), location=term.location)
        return self._limit_size(term, has_none if is_universal else make(Kind.NOT, has_none))

    def _limit_size(self, binder: Term, guarded: Term) -> Term:
        """Lets the guard of a binder fail if it has too many subsets or functions to visit."""
        domain = binder.operands[0]
        while domain.kind in (Kind.FILTER, Kind.DIFFERENCE):
            domain = domain.operands[0]
        if domain.kind not in (Kind.POWERSET, Kind.FUNCTION_SET):
            return guarded
        exponent, *targets = (_call("FiniteSets!Cardinality", part) for part in domain.operands)
        # The power itself could overflow, so each exponent is paired with its greatest base.
        base = targets[0] if targets else number(2)
        cases = [_is_at_most(exponent, 1), _is_at_most(base, 1)] + [
            make(
                Kind.AND, _is_at_most(exponent, n), _is_at_most(base, round(MAX_VISITED ** (1 / n)))
            )
            for n in range(2, MAX_VISITED.bit_length())
        ]
        parts = make(Kind.SET, make(Kind.TUPLE, *domain.operands))
        refusal = self._require_unmoved(parts, "has too many cases to try in every order")
        guard = make(Kind.OR, *cases, refusal)
        return _precede(make(Kind.EQUAL, guard, TRUE, location=binder.location), guarded)

    def _is_unmoved(self, collection: Term) -> bool:
        """Does the form or the type of a set show that no permuted value occurs in it?"""
        if collection in self._constants:
            return self._unordered.isdisjoint(self._constants[collection].names)
        if collection.kind in (Kind.FILTER, Kind.DIFFERENCE, Kind.CAP, Kind.POWERSET):
            return self._is_unmoved(collection.operands[0])
        if collection.kind in (Kind.CUP, Kind.PRODUCT, Kind.FUNCTION_SET, Kind.RECORD_SET):
            return all(map(self._is_unmoved, collection.operands))
        is_interval = get_operator(collection) == "Naturals!.."
        return is_interval or not self._flow.may_contain(collection, self._unordered)

    def _require_unmoved(self, collection: Term, reason: str = _ORDER_MATTERS) -> Term:
        """Returns a formula that raises `OrderMatters` if an element of a set has a moved value.

        It tests element by element, because a compiled search asks the Python evaluator for this
        operator, and remembers the answer for each element.
        """
        name = new_bound("element")
        test = _call(REQUIRE_UNMOVED, name, self._moved_term, string(reason))
        return make(Kind.FORALL, collection, test, data=name)


def _call(operator: str, *operands: Term) -> Term:
    return make(Kind.BUILTIN, *operands, data=operator)


def _is_at_most(term: Term, limit: int) -> Term:
    return _call("Naturals!<=", term, number(limit))


def _precede(guard: Term, term: Term) -> Term:
    """Evaluates a guard before a term. Its errors get the location of the term."""
    located = make(Kind.EQUAL, guard, TRUE, location=term.location)
    return make(Kind.IF, located, term, _UNREACHABLE)


def _is_field_of_choice(term: Term) -> bool:
    """Is the term like `(CHOOSE x : P).f`, or such a choice applied to another literal?"""
    if term.kind is not Kind.APPLY:
        return False
    function, key = term.operands
    return function.kind is Kind.CHOOSE and key.kind in LITERALS


def _chooses_next_value(term: Term) -> bool:
    """May the order of a set decide which value the term gives a variable first?"""
    takes_elements = term.kind in (Kind.EXISTS, Kind.FORALL, Kind.IN, Kind.SUBSETEQ, Kind.CALL)
    return takes_elements and any(name.kind is Kind.NEXT for name in term.free)


def _exhaust_before(search: Term, original: Term) -> Term:
    r"""Lets a guarded `\E`, ENABLED or `\cdot` reject every witness, so that it visits them all.

    That covers whatever the original evaluates, which therefore needs no guards.
    """
    *others, formula = search.operands
    exhausted = with_operands(search, [*others, make(Kind.AND, formula, FALSE)])
    return make(Kind.OR, exhausted, original)
