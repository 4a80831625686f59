r"""Finds the steps of one TLA+ action that fit a line of a log, without listing large sets.

    Next == \E k \in Key, v \in Nat : Put(k, v)
    Put(key, value) == store' = [store EXCEPT ![key] = value]

Suppose the log reports `Put` with its `key`, and the new `store`. named.py gives this module a
*route*, which is `Next` without the alternatives to one use of the *target* `Put`, and a `Query`
with the logged values. These are *patterns* (plain.py), which match each TLA+ value that they may
stand for.

The route is solved like any action, and the arguments are compared where it reaches `Put`. That
alone decides which steps there are. The rest only avoids listing sets: a given `key` is looked up
in `Key`, and a logged `store` leaves one candidate for `v` (inversion.py). Such narrowing may keep
too many elements, but must never drop one that could match. If a set cannot be narrowed and is too
large to list, `TooManyOpenValues` is raised.

`RouteSolver` overrides parts of the reference evaluator's solver for actions
(../../tla/semantics/actions.py and misses.py). That translates each formula into a closure: a
`Solver` maps an environment, the values of the variables and bound names, to its extensions that
satisfy the formula, and a `Test` is the shortcut for a formula with at most one solution. Further
terms:

    given    said of a parameter or choice for which the query has a pattern; `...` matches all
    choice   a name bound by `\E`, for which the log may give a value as for a parameter
    wide     said of a set that is lazy, or has more than SMALL_SET elements
    miss     the place where an attempt fails. Those that got furthest, the `nearest`, explain
             to the user why there is no step. Without `nearest`, no misses are recorded

The base class builds the solver for a kind of term in `_solve_<kind>`, and `term.free` has the
variables and bound names in a term. None is no TLA+ value: `read_argument(term, env)` returns it if
the term cannot be evaluated there. `Patterns` has three meanings: None if nothing is known about a
name, `[]` if no value is possible, and else a list of which every possible value matches one.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import cache, partial
from typing import Any, NamedTuple

from spectrace.core.models.machine import TooManyOpenValues
from spectrace.core.models.tla.inversion import Alternatives, Inverter, Patterns, unite
from spectrace.core.models.tla.plain import (
    JSON_SCALARS,
    MAX_OPEN_VALUES,
    Exactly,
    OpenPattern,
    PlainReader,
)
from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.actions import Solver
from spectrace.core.tla.semantics.closures import FAILURES, Environment, Test, locate
from spectrace.core.tla.semantics.errors import AssertionFailed
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.misses import (
    PROGRESS,
    Mismatch,
    Miss,
    NearestMisses,
    TracedActions,
)
from spectrace.core.tla.semantics.routes import Route, is_definition, list_subactions
from spectrace.core.tla.semantics.terms import Kind, Term, walk, with_operands
from spectrace.core.tla.semantics.values import FALSE, Value

# Two further keys of an environment:
QUERY = "query"  # the `Query`
ARGUMENTS = "arguments"  # the values of the parameters and choices met so far, by name
# A set up to this size is listed even if the result is logged, so that a report has both values.
SMALL_SET = 32
MAX_FAILURES = 20  # after more failures in a row to narrow a finite set, it is simply listed
# `env[PROGRESS]` counts the conditions that an attempt has passed, and so ranks its miss. It jumps
# to this number at the target, so that a miss inside that is nearer than any before it.
TARGET_PROGRESS = 1000


class Query(NamedTuple):
    """What is known about a step."""

    arguments: Mapping[str, Any]
    """Patterns for parameters and choices."""
    list_expected: Callable[[], Iterable[tuple[Term, Any]]]
    """Gives terms over the assigned variables, such as `store'`, each with its logged pattern."""
    condition: Callable[[Mapping[str, Value]], tuple[Term, Environment]] | None = None
    """Gives for the arguments a formula that must hold, and the values of its names."""
    on_assertion: Callable[[AssertionFailed], None] | None = None
    """If given, a failed `Assert` in a conjunct ends only the attempt that reaches it."""


class RouteSolver(TracedActions):
    """Solves one route, for queries that give the arguments with the names in `given`.

    assigned: the kind of variables to solve for: primed ones, or unprimed ones for `Init`.
    """

    def __init__(
        self,
        evaluator: Evaluator,
        reader: PlainReader,
        route: Route,
        given: Collection[str],
        nearest: NearestMisses | None = None,
        assigned: Kind = Kind.NEXT,
    ) -> None:
        super().__init__(evaluator, nearest, assigned)
        self._evaluator = evaluator
        self._reader = reader
        self._inverter = Inverter(evaluator, reader)
        self._route = route.require_choices(given)
        self.route = route
        self.bound_names = [
            *route.binders,
            *(x for x in route.formula.free if x.kind is Kind.BOUND),
        ]
        # The terms that the route passes for the given parameters.
        self._arguments = {name: x for name, x in route.arguments.items() if name in given}
        # For each bound name, the given choices to compare at its quantifier, with their terms.
        self._choices: dict[Term, dict[str, Term]] = {}
        for name, binder, value in route.list_choices():
            if name in given:
                self._choices.setdefault(binder, {})[name] = value
        self._unused = route.find_unused_binders() if len(self._choices) > 1 else set()
        # These two are cached by term. The query's `condition` is needed at every attempt that
        # reaches the target, but is translated only once.
        self._has_checks = cache(self._find_checks)
        self._translate_where = cache(self._condition)
        # The shortcut skips the quantifiers, so it could not record the misses there.
        self._entry = None if nearest else self._find_entry(given)

    def _find_entry(self, given: Collection[str]) -> tuple[Environment, Solver] | None:
        r"""Prepares the shortcut for a route of the form `\E a \in A, b \in B : Action(a, b)`.

        If the sets are constant and exactly the parameters are given, `solve` can look each up in
        its set and run the body at once. Returns the sets by parameter and the body's solver, or
        else None.
        """
        parameters = {argument: name for name, argument in self._route.arguments.items()}
        collections: Environment = {}
        term = self._route.formula
        while not (is_definition(term) and term.data.is_target):
            if term.kind is Kind.EXISTS and term.data in parameters:
                collections[parameters[term.data]] = self._evaluator.read_argument(
                    term.operands[0], {}
                )
            elif not is_definition(term):
                return None
            # This descends into the body. `list_subactions` gives pairs (position, operand).
            term = list_subactions(term)[0][1]
        is_simple = collections.keys() == set(given) == self._route.arguments.keys()
        if is_simple and None not in collections.values():
            return collections, self.solver(term.operands[0])
        return None

    def solve(self, env: Environment) -> Iterable[Environment]:
        """Returns the solutions of the route. `env` has the state, TARGETS and the QUERY.

        TARGETS are the variables to assign. The shortcut of `_find_entry` is used if each argument
        is a scalar that selects exactly one element of its set.
        """
        given, _, condition, _ = env[QUERY]
        if self._entry is None or condition:
            return self._search(env)
        collections, body = self._entry
        inner: Environment = env | {ARGUMENTS: {}}
        for name, collection in collections.items():
            is_scalar = type(given[name]) in JSON_SCALARS
            match is_scalar and self._reader.select(given[name], collection):
                case [value]:
                    inner[self._route.arguments[name]] = inner[ARGUMENTS][name] = value
                case _:
                    return self._search(env)
        solutions = body(inner)
        is_listed = type(solutions) is tuple  # only a lazy result needs the limit
        return solutions if is_listed else _limit(solutions, self._route.formula, "the step")

    def _search(self, env: Environment) -> Iterator[Environment]:
        """Solves the whole route, and drops solutions that never met one of the given names."""
        given = env[QUERY].arguments
        formula = self._route.formula
        for solved in _limit(self.solver(formula)(env | {ARGUMENTS: {}}), formula, "the step"):
            if solved[ARGUMENTS].keys() >= given.keys():
                yield solved
            else:
                name = min(given.keys() - solved[ARGUMENTS].keys())
                self._note_far(Miss(formula, solved, Mismatch(name, given[name])))

    # ── comparing the arguments ──

    def _find_checks(self, term: Term) -> bool:
        """Returns whether a formula contains a place where arguments are recorded or compared.

        Such a formula must be solved in full, as the base class's shortcuts would skip that place.
        """
        if term.kind is Kind.ACTION and (not is_definition(term) or term.data.is_target):
            return True
        is_chosen = term.kind is Kind.EXISTS and term.data in self._choices
        return is_chosen or any(self._has_checks(part) for _, part in list_subactions(term))

    def _translate_step(self, term: Term) -> Test | None:
        """Returns the `Test` for a formula that cannot branch, or None if it needs a `Solver`."""
        step = None if self._has_checks(term) else super()._translate_step(term)
        return step and _catch_assertions(term, step)

    def _condition(self, term: Term) -> Test:
        return _catch_assertions(term, super()._condition(term))

    def _unless_complete(self, term: Term, solver: Solver) -> Solver:
        """Lets a formula be merely tested once all variables are assigned, unless it has checks."""
        return solver if self._has_checks(term) else super()._unless_complete(term, solver)

    def _solve_action(self, term: Term) -> Solver:
        """Returns the solver of a marked formula; at the target it first checks the query.

        An ACTION term marks a leaf of `Next` or the use of a definition.
        """
        body = super()._solve_action(term)
        if not (is_definition(term) and term.data.is_target):
            return body

        def solve(env: Environment) -> Iterable[Environment]:
            if not self._compare(term, self._route.arguments, env):
                return ()
            if condition := env[QUERY].condition:
                formula, names = condition(env[ARGUMENTS])
                if not self._translate_where(formula)(env | names):
                    return ()
            env[PROGRESS] = TARGET_PROGRESS
            return body(env)

        return solve

    def _compare(self, term: Term, arguments: Mapping[str, Term], env: Environment) -> bool:
        """Records the values of some arguments in `env`, and returns whether they match the query.

        `env[ARGUMENTS]` is replaced by a copy, since other attempts share the old one. An argument
        that cannot be evaluated yet is skipped. Of two choices with one name, the first counts. A
        mismatch is noted as a miss at `term`.
        """
        given = env[QUERY].arguments
        values = env[ARGUMENTS] = env[ARGUMENTS].copy()
        for name, argument in arguments.items():
            value = None if name in values else self._evaluator.read_argument(argument, env)
            if value is None:  # as `Head(queue)` before the guard that excludes an empty one
                continue
            # `True` lets the pattern omit fields of records.
            if name in given and not self._reader.matches(given[name], value, True):
                self._note_far(Miss(term, env, Mismatch(name, given[name], value)))
                return False
            values[name] = value
        return True

    def _note_far(self, miss: Miss) -> None:
        """Records a miss with wrong arguments, which is reported only if there is no other."""
        if self._nearest:
            self._nearest.add(miss, -1)

    def _note(self, miss: Miss) -> None:
        """Records a miss, unless the attempt has other arguments than the logged step."""
        if self._nearest and self._compare(miss.term, self._arguments, miss.env.copy()):
            super()._note(miss)

    def _solve_body(self, quantifier: Term) -> Solver:
        r"""Returns the solver of a quantifier's body, which compares the given choices.

        An unused name is compared last. In `\E v \in S : Write(v) \/ Read`, it would otherwise
        take the value that is meant for an `\E v` in `Read`.
        """
        body = super()._solve_body(quantifier)
        choices = self._choices.get(quantifier.data)
        if not choices:
            return body
        if quantifier.data in self._unused:
            return lambda env: filter(partial(self._compare, quantifier, choices), body(env))
        return lambda env: body(env) if self._compare(quantifier, choices, env) else ()

    # ── narrowing sets ──

    def _solve_exists(self, term: Term) -> Solver:
        r"""Solves adjacent `\E`s with those over wide sets moved last, when the most is known."""
        chain = [term]
        while (body := chain[-1].operands[1]).kind is Kind.EXISTS:
            chain.append(body)
        # A quantifier is not moved if another one's set depends on its name. The sort is stable.
        needed = {name for each in chain for name in each.operands[0].free}
        ordered = sorted(chain, key=lambda each: each.data not in needed and self._is_open(each))
        for each in reversed(ordered):
            body = with_operands(each, [each.operands[0], body])
        return super()._solve_exists(body)

    def _solve_compose(self, term: Term) -> Solver:
        r"""Solves `A \cdot B` without the logged values, as they do not fit the middle state."""
        both = super()._solve_compose(term)

        def solve(env: Environment) -> Iterator[Environment]:
            query = env[QUERY]
            # `tuple` serves as a function that returns no expected values.
            for solved in both(env | {QUERY: query._replace(list_expected=tuple)}):
                yield solved | {QUERY: query}

        return solve

    def _is_open(self, quantifier: Term) -> bool:
        """Returns whether a quantifier ranges over a wide set, and no given argument narrows it."""
        collection = self._evaluator.read_argument(quantifier.operands[0], {})
        return collection is not None and _is_wide(collection) and not self._list_given(quantifier)

    def _list_given(self, quantifier: Term) -> list[tuple[str, Term]]:
        """Returns (name, term) for each given argument whose term uses a quantifier's bound name.

        The list is empty if no argument is compared at or inside the quantifier.
        """
        arguments = self._choices.get(quantifier.data, {}) | self._arguments
        pairs = [pair for pair in arguments.items() if quantifier.data in pair[1].free]
        return pairs if self._has_checks(quantifier) else []

    def _elements(self, term: Term, collection: Term) -> Callable[[Environment], Iterable[Value]]:
        r"""Returns a function that lists the values to try for `\E x \in S`, or for `x' \in S`.

        The set is narrowed by the given arguments that depend on `x`. If they say nothing and the
        set is wide, it is narrowed by the equations in the quantifier's body, or for `x'` by its
        logged value. Otherwise it is listed.
        """
        list_all = super()._elements(term, collection)
        if term.kind is Kind.FORALL:
            return list_all
        # `name` is the x or x' to find values for, and `label` is what messages call it.
        name = term.data if term.kind is Kind.EXISTS else term.operands[0]
        given = self._list_given(term)
        code = self._expressions.value(collection)
        label = next((key for key, argument in given if argument is name), repr(name))
        failures = 0  # how often in a row `_infer` has found no patterns

        def narrow(env: Environment) -> Iterable[Value]:
            nonlocal failures
            # `x' \subseteq S` comes here too, and means `x' \in SUBSET S`.
            whole = sets.PowerSet(code(env)) if term.kind is Kind.SUBSETEQ else code(env)
            patterns = self._read_given(given, name, env) if given else None
            is_futile = failures > MAX_FAILURES and type(whole) is frozenset
            if patterns is None and (is_futile or not _is_wide(whole)):
                return list_all(env)
            if patterns is None and term.kind is Kind.EXISTS:
                patterns = self._infer(term, name, env)
                failures = failures + 1 if patterns is None else 0
            elif patterns is None:
                patterns = self._inverter.invert_all(env[QUERY].list_expected(), name, env)
            if patterns is None:
                if not sets.is_finite(whole):
                    raise _refuse(term, label)
                return _limit(list_all(env), term, label)
            found = [x for pattern in patterns for x in self._reader.select(pattern, whole)]
            if not found:
                mismatch = Mismatch(label, patterns[0], whole, collection) if patterns else None
                self._note(Miss(term, env, mismatch))
            return found

        def elements(env: Environment) -> Iterable[Value]:
            try:
                return narrow(env)
            except OpenPattern:
                raise _refuse(term, label) from None
            except FAILURES as error:
                raise locate(error, term) from None

        return elements

    def _read_given(self, given: list[tuple[str, Term]], name: Term, env: Environment) -> Patterns:
        """Returns the patterns for a bound name that follow from the given arguments."""
        known = [(x, env[QUERY].arguments[key]) for key, x in given if key not in env[ARGUMENTS]]
        # `known` pairs the term of each argument that is not compared yet with its pattern. If the
        # first term is the bound name itself, there is nothing to invert.
        if known and known[0][0] is name and known[0][1] is not ...:
            return [known[0][1]]
        # An earlier conjunct may have left values for names that are bound again further in.
        state = {key: value for key, value in env.items() if key not in self._route.binders}
        return self._inverter.invert_all(known, name, state)

    def _infer(self, formula: Term, name: Term, env: Environment) -> Patterns:
        """Returns patterns for the values of a name that the equations of a formula allow.

        None means any value, and an empty list none, as under a false guard. One conjunct is enough
        to narrow the name, but of a disjunction every branch must.
        """
        operands = formula.operands
        if formula.kind is Kind.EXISTS:  # `env` may have a stale value for the name that it binds
            env = {key: value for key, value in env.items() if key is not formula.data}
        if name not in formula.free and name is not formula.data:
            # A guard is a formula of too low a TLA+ level to assign anything: in an action, one
            # without primes.
            is_guard = formula.level < self._level
            if is_guard and self._evaluator.read_argument(formula, env) is FALSE:
                self._note(Miss(formula, env | {PROGRESS: env.get(PROGRESS, 0) + 1}))
                return []
            return None
        parts = [part for _, part in list_subactions(formula)]
        infer = partial(self._infer, name=name, env=env)
        match formula.kind:
            case Kind.IF if (truth := self._evaluator.read_argument(operands[0], env)) is not None:
                return infer(parts[0 if truth else 1])
            case Kind.OR | Kind.IF:
                return unite(list(map(infer, parts)))
            case Kind.AND | Kind.EXISTS | Kind.ACTION:
                # The first conjunct with patterns decides; without one, a false guard does.
                found = list(map(infer, parts))
                return next(filter(None, found), [] if [] in found else None)
            case Kind.EQUAL:
                # `own` is the side with the name. The other has a value by now, or else is a
                # variable to assign, whose value the log may have.
                other, own = operands if name in operands[1].free else operands[::-1]
                if (value := self._evaluator.read_argument(other, env)) is not None:
                    return self._inverter.invert(own, Exactly(value), name, env)
                expected = self._inverter.invert_all(env[QUERY].list_expected(), other, env)
                if other.kind is self._assigned and expected:
                    return self._inverter.invert(own, Alternatives(expected), name, env)
            case Kind.IN if operands[0] is name:
                value = self._evaluator.read_argument(operands[1], env)
                if type(value) is frozenset:
                    return list(map(Exactly, self._context.elements(value)))
        return None


def _catch_assertions(term: Term, test: Test) -> Test:
    r"""Makes a test false where an `Assert` fails, and passes the failure to `on_assertion`.

    So the other attempts at the step go on. The test is left as it is if an `Assert` lies under
    `\E`, or in a disjunct other than the last: its failure skips alternatives that might be true.
    """
    if not _has_assertion([term]):
        return test
    for part in walk([term]):
        alternatives = part.operands[:-1] if part.kind is Kind.OR else part.operands
        if part.kind in (Kind.OR, Kind.EXISTS) and _has_assertion(alternatives):
            return test

    def guarded(env: Environment) -> bool:
        try:
            return test(env)
        except AssertionFailed as error:
            if env[QUERY].on_assertion is None:
                raise
            env[QUERY].on_assertion(error)
            return False

    return guarded


def _has_assertion(terms: Iterable[Term]) -> bool:
    return any(x.kind is Kind.BUILTIN and x.data == "TLC!Assert" for x in walk(terms))


def _is_wide(collection: Value) -> bool:
    return type(collection) is not frozenset or len(collection) > SMALL_SET


def _limit[T](items: Iterable[T], term: Term, name: str) -> Iterator[T]:
    """Yields the items, but raises TooManyOpenValues at more than MAX_OPEN_VALUES."""
    for count, item in enumerate(items):
        if count == MAX_OPEN_VALUES:
            raise _refuse(term, name)
        yield item


def _refuse(term: Term, name: str) -> TooManyOpenValues:
    place = f"{term.location.place}: " if term.location else ""
    return TooManyOpenValues(f"{place}{name} has too many values to try them all", name.rstrip("'"))
