r"""A TLA+ machine that follows a log: it solves named actions, and reads the log's values.

`spectrace validate` and the tests of running code need it. A log says which step was taken, such
as `Send(n1)`, so listing all successors would be wasteful, or impossible if an argument ranges
over `Nat`. Only the routes from `Next` to that definition are solved (solver.py), with the logged
arguments.

A *route* is `Next` without the alternatives to one use of a definition
(../../tla/semantics/routes.py). For `Next == \E n \in Node : Send(n) \/ Drop(n)`, the route to
`Send` is `\E n \in Node : Send(n)`. Each route implies `Next`, so each step found on it is a step
of the spec. Only an *added* action, which the caller asks for with `add_action`, lies outside
`Next`.

A logged value stays a `Pattern` (plain.py) until it meets a value of the spec, because without
types `7` may mean a number or a string.

The user relates the log to the state by expressions such as `log[self].term`, which `compile`
translates. Their *additional names*, here `self`, are no part of the spec, and get their values
from each line of the log. A *path* is an expression of that form: a variable followed by keys.

An `Environment` is the evaluator's dict from variables, primed variables and bound names to their
values. For solving it also has TARGETS, the variables to assign, and QUERY, what the log says. To
*solve* an action is to list the environments that satisfy it, with the primed variables assigned.

A *leaf* is one of the actions into which `Next` is split, and by which traces name their steps. A
*choice* is a name that an `\E` on a route binds, and that is no argument. The argument `level` is
the position of a state in its trace, from 1, which a spec can read. (`term.level` is TLA+'s level
of an expression: ACTION if it has primes.)

The machine's language-neutral objects keep their TLA+ form in `origin`: an `Expression` has a
`Compiled` there, and a named `Action` the list of its routes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cache, cached_property, lru_cache, partial
from itertools import chain, count
from operator import itemgetter, length_hint
from typing import TYPE_CHECKING, Any, NamedTuple

from spectrace.core.base.errors import SpecErrors
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.machine import (
    EMPTY,
    Action,
    Expression,
    ModelError,
    State,
    Step,
    TooManyOpenValues,
    Type,
    Value,
    Violation,
)
from spectrace.core.models.plain.reader import UnreadableValue
from spectrace.core.models.plain.scalars import show_plain
from spectrace.core.models.tla.inversion import Alternatives
from spectrace.core.models.tla.machine import TlaMachine, convert_error
from spectrace.core.models.tla.plain import (
    JSON_SCALARS,
    Entries,
    Exactly,
    OpenPattern,
    Pattern,
    PlainReader,
)
from spectrace.core.models.tla.solver import ARGUMENTS, QUERY, Query, RouteSolver
from spectrace.core.tla.language.constants import is_draw
from spectrace.core.tla.semantics.actions import TARGETS
from spectrace.core.tla.semantics.closures import Environment
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import read_state
from spectrace.core.tla.semantics.incremental import make_incremental
from spectrace.core.tla.semantics.misses import NearestMisses
from spectrace.core.tla.semantics.model import Definition
from spectrace.core.tla.semantics.operands import as_mapping
from spectrace.core.tla.semantics.routes import Route, Routes, collect_binders
from spectrace.core.tla.semantics.terms import (
    Kind,
    Level,
    Term,
    conjuncts,
    make,
    new_bound,
    substitute,
    walk,
)
from spectrace.core.tla.semantics.values import Function, find_layers, make_function

if TYPE_CHECKING:
    from random import Random

Names = Mapping[str, Value]
Condition = tuple[Expression, Names]  # with the values of its additional names
# Expressions, each with the values of its additional names and the value that the log has for it.
Expectations = Iterable[tuple[Expression, Names, Value]]
Expected = Expectations | Callable[[], Expectations]

# The evaluator's caches keep old states alive, so a long log would fill the memory. They are
# emptied when the sizes of the states, as estimated from a sample, add up to this limit.
MAX_CACHED_SIZE = 500_000
MIN_STATE_SIZE = 100
STEPS_PER_MEASUREMENT = 32


class Compiled(NamedTuple):
    """The TLA+ form of an `Expression`, which is kept as its `origin`."""

    text: str
    term: Term
    names: dict[str, Term]
    """The BOUND term for each additional name that it uses."""
    functions: dict[Term, Term]
    """For each name that it uses as a key, as in `f[name]`, the function `f`."""


class NamedTlaMachine(TlaMachine):
    """A `TlaMachine` that can solve one action by its name, for given arguments.

    Every definition on the way from `Next` is a named action, and so is a PlusCal label.
    """

    def __init__(self, opened: OpenModel) -> None:
        super().__init__(opened.evaluator)
        self.opened = opened
        self.reader = PlainReader(self.evaluator)
        # The base class has stored only the leaves of `Next`, which would hide the property below.
        del self.named_actions
        self.added_actions: dict[str, Action] = {}  # those that the next-state relation lacks
        self._find_solvers = cache(self._make_solvers)
        self._find_test = cache(self._make_test)
        # A step has to assign all primed variables.
        self._targets = frozenset(self.evaluator.primed)
        self._calls = count(1)  # of `steps`, for sampling the size of the states
        self._cached_size = 0  # see `MAX_CACHED_SIZE`
        self.read_scalar = lru_cache(4096, typed=True)(partial(Pattern, reader=self.reader))

    @cached_property
    def named_actions(self) -> dict[str, list[Action]]:  # type: ignore[override]
        with self.session():
            routes = Routes(self.model)
            return {name: [_describe(name, routes.find(name))] for name in routes.names}

    def add_action(self, name: str, names: Iterable[str], definitions: str) -> Action | None:
        """Makes any action of the module or of `definitions` a possible step, even outside `Next`.

        Returns None if there is no action of that name. Those of the `names` that it uses become
        further parameters. Raises SpecErrors.
        """
        parameters = self.opened.module.list_definitions(definitions).get(name)
        if parameters is None or name in self.added_actions:
            return self.added_actions.get(name)
        # `bound` has a term for each additional name, and `own` one for each declared parameter. A
        # name that is in both is one argument.
        bound = {x: new_bound(x) for x in names}
        own = {x: new_bound(f"_{x}") for x in parameters}
        call = f"{name}({', '.join(map(repr, own.values()))})" if own else name
        term = self.opened.parse(call, [*bound.values(), *own.values()], definitions)
        if term.level is not Level.ACTION:
            return None
        used = {x: each for x, each in bound.items() if each in term.free}
        arguments = own | {x: each for x, each in used.items() if x not in own}
        term = substitute(term, {used[x]: own[x] for x in used.keys() & own.keys()})
        # Wrap the call in the markers that a route from `Next` would have, so that it is solved
        # alike. A marker is an ACTION term around a formula. `target` marks the definition that the
        # log names. The outer one has `leaf` as its data, which gives the step its name and
        # arguments.
        target = make(Kind.ACTION, term, data=Definition((name,), (), is_target=True))
        leaf = make(Kind.ACTION, target, *arguments.values(), data=name, location=term.location)
        route = Route(make(Kind.ACTION, target, data=leaf), arguments, collect_binders(term))
        action = self.added_actions[name] = _describe(name, [route])
        # `_leaves` maps a leaf's name to (its action, its bit for coverage). This one has no bit.
        self._leaves.setdefault(name, (action, 0))
        return action

    def _bind_parameters(self, action: Action, arguments: Names, env: Environment) -> Environment:
        """Returns the values of an added action's parameters. Raises TooManyOpenValues.

        All must be given, since no quantifier of `Next` supplies values to try.
        """
        for name in action.parameters:
            if name not in arguments:
                raise TooManyOpenValues(f"`{name}` of {action.name} needs a value", name)
        (route,) = action.origin
        return self._bind(
            _compile_term(action.name, route.formula, route.arguments), arguments, env
        )

    # ── steps ──

    def initial_states(
        self, random: Random | None = None, *, expected: Expected = ()
    ) -> Iterator[State]:
        """The initial states that have the `expected` values, which are given as for `steps`."""
        init = self.model.init
        if not expected or init is None:
            return super().initial_states(random)
        evaluator = self.evaluator
        # `Init` is solved as a route without arguments, for the unprimed variables.
        solver = RouteSolver(evaluator, self.reader, Route(init, {}, {}), (), None, Kind.VARIABLE)
        query = Query({}, lambda: self._locate_all(expected, {}, evaluator.unprimed))
        env = {TARGETS: frozenset(evaluator.unprimed), QUERY: query}
        rows = self._run(
            init, lambda: [read_state(evaluator.unprimed, x) for x in solver.solve(env)]
        )
        return map(self.make_state, rows)

    def steps(
        self,
        state: State,
        action: Action | None = None,
        arguments: Names = EMPTY,
        level: int = 1,
        *,
        where: Condition | None = None,
        expected: Expected = (),
        nearest: NearestMisses | None = None,
    ) -> Iterator[Step]:
        """Returns the steps of a named action with these arguments, or all steps without an action.

        See `StateMachine.steps`. A step has the arguments of the action that is asked for, but its
        `action` is the leaf of `Next` that contains it, as in the base class.

        where: a condition on the arguments.

        expected: the values of some expressions after the step. They narrow choices from large
        sets, but the caller must still compare them. A function is called only if they are needed.

        nearest: collects the conjuncts at which attempts fail, to explain why there is no step.

        Evaluation errors are returned, after the steps found, as steps with an `error` and no
        state: one for an error that has ended the search, and one for the first failed `Assert`
        that has ended only its own attempt.
        """
        if action is None:
            return super().steps(state, level=level)
        evaluator = self.evaluator
        evaluator.level = level
        if next(self._calls) % STEPS_PER_MEASUREMENT == 0:
            self._limit_caches(state)
        env = self._enter(state)
        if action is self.added_actions.get(action.name):
            env |= self._bind_parameters(action, arguments, env)
        env[TARGETS] = self._targets
        failed: list[EvaluationError] = []  # the `Assert`s that have ended only one attempt
        env[QUERY] = Query(
            {name: make_pattern(value) for name, value in arguments.items()},
            lambda: self._locate_all(expected, env, evaluator.primed),
            where and partial(self._bind_condition, where, env),
            failed.append,
        )
        steps = []

        def solve() -> None:
            # A solver reports to the `nearest` that it was made with, so those are not cached.
            find = partial(self._make_solvers, nearest=nearest) if nearest else self._find_solvers
            for solver in find(action, tuple(arguments)):
                for solved in solver.solve(env):
                    origin = evaluator.read_step(solved)
                    leaf, bit = self._leaves[str(origin.action)]
                    values = tuple(solved[ARGUMENTS].items())
                    after = self.make_state(origin.state)
                    bound = {name: solved[name] for name in solver.bound_names if name in solved}
                    witness = solver.route, bound
                    steps.append(Step(leaf, values, after, None, None, (), bit, origin, witness))

        try:
            self._run(None, solve)
        except ModelError as error:
            # Even a failed `Assert` does not rule out the logged step here: it has ended the
            # search, which might still have found a step without it.
            error.is_violation = False
            steps.append(Step(action, (), None, error))
        finally:
            del env[QUERY]  # it refers to `env`, and cycles are slow to free
        if failed:
            steps.append(Step(action, (), None, convert_error(failed[0])))
        return iter(steps)

    def _limit_caches(self, state: State) -> None:
        """Estimates how much the evaluator's caches have grown, and empties them if they are full.

        The size of a state is the number of elements in its variables, and in the values of those
        that are functions or sequences. It is charged once for each call since the last sample.
        """
        functions = (
            x.values() if type(x) is Function else x
            for x in state.values()
            if type(x) in (tuple, Function)
        )
        size = sum(map(length_hint, chain(state.values(), *functions)))
        self._cached_size += STEPS_PER_MEASUREMENT * max(size, MIN_STATE_SIZE)
        if self._cached_size > MAX_CACHED_SIZE:
            self._cached_size = 0
            self.evaluator.forget()

    def _make_solvers(
        self, action: Action, given: tuple[str, ...], nearest: NearestMisses | None = None
    ) -> list[RouteSolver]:
        """Returns a solver for each route of an action, for queries with the arguments `given`."""
        is_added = action is self.added_actions.get(action.name)
        routes = action.origin if is_added else self.named_actions[action.name][0].origin
        # The first random choice on a route, if there is one, is reported as an error.
        for draw in filter(is_draw, walk(x.formula for x in routes if x.formula.has_effects)):
            error = EvaluationError("a random choice cannot follow a log; write it with `\\E`")
            error.add_term(draw)
            raise error
        return [RouteSolver(self.evaluator, self.reader, x, given, nearest) for x in routes]

    def _bind_condition(
        self, where: Condition, env: Environment, arguments: Names
    ) -> tuple[Term, Environment]:
        """Returns the formula of `where`, and the values of its names for these arguments."""
        expression, names = where
        return expression.origin.term, self._bind(expression.origin, {**names, **arguments}, env)

    def _locate_all(
        self, expected: Expected, env: Environment, variables: list[Term]
    ) -> Iterator[tuple[Term, Any]]:
        """Turns the logged values of paths into patterns for whole variables.

        `log[self] = x` says that `log` is a function with at least the entry `x` at that key. An
        expression that is no path is skipped.
        """
        for expression, names, value in expected() if callable(expected) else expected:
            root, keys = _split_path(expression.origin.term)
            bound = self._bind(expression.origin, names, env)
            path = [self.evaluator.read_argument(key, bound) for key in keys]
            # `read_argument` gives None for a key that cannot be evaluated.
            if root.kind in (Kind.VARIABLE, Kind.NEXT) and None not in path:
                pattern = make_pattern(value)
                for key in reversed(path):
                    pattern = Entries({key: pattern})
                yield variables[root.data.index], pattern

    def find_violation(
        self, before: State | None, state: State, level: int = 1
    ) -> Violation | None:
        """Returns the first violated property, as the base class does, but faster if there is none.

        Invariants get the caching tests of `_make_test`. If one fails, the base class checks again,
        to report it.
        """
        try:
            self.evaluator.level = level
            for prop in self.properties:
                if prop.kind != "invariant":
                    if prop.is_required(before is None) and not prop.holds(before, state, level):
                        return Violation(prop)
                elif not self._find_test(prop.origin.term)(state):
                    break
            else:
                return None
        except ModelError:
            pass
        return super().find_violation(before, state, level)

    def _make_test(self, invariant: Term) -> Callable[[State], bool]:
        """Returns a test of an invariant that skips the conjuncts that it has already seen to hold.

        A step changes few variables, so each conjunct remembers the values of its own variables
        with which it was true.
        """
        expressions = self.evaluator.expressions
        parts = []
        for term in conjuncts(invariant):
            # A conjunct without variables takes all as its key, as `itemgetter` needs at least one.
            read = itemgetter(*[variable.data.name for variable in term.free] or self.variables)
            test = self._run(term, partial(make_incremental, expressions, term))
            parts.append((term, read, test, expressions.make_memo()))

        def holds(state: State) -> bool:
            is_large = any(map(find_layers, state.values()))  # too large to hash
            for term, read, test, passed in parts:
                values = read(state)
                # `passed` has the values as keys, and under None the latest, which need no hashing.
                if passed.get(None) != values and (is_large or values not in passed):
                    if not self._run(term, partial(test, self._enter(state))):
                        return False
                    if not term.has_effects:
                        passed[None if is_large else values] = passed[None] = values
            return True

        return holds

    # ── expressions ──

    def compile(
        self, text: str, names: Mapping[str, Type] = EMPTY, definitions: str = ""
    ) -> Expression:
        """An expression over the variables, these names and definitions. Raises SpecErrors."""
        bound = {name: new_bound(name) for name in names}
        term = self.opened.parse(text, list(bound.values()), definitions)
        used = {name: each for name, each in bound.items() if each in term.free}
        compiled = _compile_term(text, term, used)
        with self.session():
            code = self.evaluator.expressions.item(term)

        def evaluate(state: State, after: State | None, values: Names) -> Value:
            return self._run(term, lambda: code(self.make_scope(compiled, state, after, values)))

        return Expression(self._speed_up(term, evaluate), None, frozenset(used), compiled)

    def _speed_up(self, term: Term, evaluate: Callable[..., Value]) -> Callable[..., Value]:
        """Returns a direct lookup in place of `evaluate` for the usual terms, `x` and `x[name]`."""
        root, keys = _split_path(term)
        if root.kind is not Kind.VARIABLE or [key.kind for key in keys] not in ([], [Kind.BOUND]):
            return evaluate
        variable = root.data.name
        if not keys:
            return lambda state, _after, _names: state[variable]
        name = keys[0].data.text

        def look_up(state: State, after: State | None, names: Names) -> Value:
            function = state[variable]
            # A logged scalar has `meanings`, the values that it may stand for, the most likely
            # first. A sequence is a tuple. Anything else, and any error, is left to `evaluate`.
            for key in getattr(names.get(name), "meanings", None) or ():
                if type(function) is Function and key in function:
                    return function[key]
                if type(function) is tuple and type(key) is int and 0 < key <= len(function):
                    return function[key - 1]
            return evaluate(state, after, names)

        return look_up

    def reads_next(self, expression: Expression) -> bool:
        return expression.origin.term.level is Level.ACTION

    def make_scope(
        self, compiled: Compiled, state: State, after: State | None, names: Names
    ) -> Environment:
        """Returns the environment for an expression: a state, the next one if any, and its
        names."""
        env = self._enter(state)
        if after is not None:
            env.update(zip(self.evaluator.primed, self.key(after)))
        env.update(self._bind(compiled, names, env))
        return env

    def _bind(self, compiled: Compiled, names: Names, env: Environment) -> Environment:
        """Returns the TLA+ values of an expression's additional names.

        Where a logged value may mean `7` or `"7"`, and the expression has `f[name]`, the keys of
        `f` decide. Otherwise it gets its most likely meaning. Names without a value are left out.
        """
        bound: Environment = {}
        for name, term in compiled.names.items():
            value = names.get(name)
            if type(value) is Pattern:
                key = None
                if term in compiled.functions and value.meanings and value.meanings[1:]:
                    function = self.evaluator.read_argument(compiled.functions[term], env | bound)
                    key = self._find_key(function, value)
                value = value.convert() if key is None else key
            if value is not None:
                bound[term] = value
        return bound

    def _find_key(self, function: Value, key: Value) -> Value:
        """Returns the key of a function that matches `key`; None if there is none, or no
        function."""
        if layers := find_layers(function):
            return self.reader.find_key(make_pattern(key), layers.base)
        if type(function) not in (tuple, Function):
            return None
        return self.reader.find_key(make_pattern(key), as_mapping(function))

    def has_entry(self, state: State, variable: str, key: Value) -> bool:
        return self._find_key(state[variable], key) is not None

    def as_whole_or_entry(self, function: Value, key: Pattern, logged: Pattern) -> Pattern:
        """Returns a pattern for a function that is logged either whole or by its entry at `key`.

        It serves as an `expected` value for `steps`.
        """
        found = self._find_key(function, key)
        entry = Entries({key.convert() if found is None else found: logged.plain})
        return Pattern(Alternatives([logged.plain, entry]), self.reader)

    def assign(self, state: State, path: Expression, names: Names, value: Value) -> State:
        """A state with another value at a path such as `log[self].term`. Raises UnreadableValue."""
        root, keys = _split_path(path.origin.term)
        if root.kind is not Kind.VARIABLE:
            raise UnreadableValue(f"`{path.origin.text}` is no variable, nor a part of one")
        old = path.evaluate(state, None, names)
        env = self.make_scope(path.origin, state, None, names)

        def replace(whole: Value, keys: list[Term]) -> Value:
            if not keys:
                return value.convert(old) if type(value) is Pattern else value
            entries = as_mapping(whole)
            key = self.evaluator.evaluate(keys[0], bound=env)
            return make_function({**entries, key: replace(entries[key], keys[1:])})

        return state | {root.data.name: replace(state[root.data.name], keys)}

    # ── plain values ──

    def read(self, type: Type, plain: Any) -> Value:
        """Returns a logged value as a `Pattern`, or as an element of a set. Raises UnreadableValue.

        type: None for a pattern, or else an `Expression` for a constant set.
        """
        if type is None:
            is_scalar = plain.__class__ in JSON_SCALARS
            return self.read_scalar(plain) if is_scalar else Pattern(plain, self.reader)
        term = type.origin.term
        with suppress(OpenPattern):
            found = self._run(
                term, lambda: self.reader.select(plain, self.evaluator.expressions.value(term)({}))
            )
            for value in found:
                if self.reader.matches(plain, value):
                    return value
        raise UnreadableValue(f"{show_plain(plain)} is not in `{type.origin.text}`")

    def translate(self, meanings: Mapping[str, str]) -> None:
        """Lets scalars of the log stand for other values, such as "0" for `Nil`.

        meanings: for the text of each scalar, a constant expression, or else another name.
        """
        self.read_scalar.cache_clear()
        values = {}
        for written, text in meanings.items():
            try:
                is_name = text in self.model.model_values
                value = None if is_name else self.evaluator.evaluate(self.opened.parse(text))
            except SpecErrors, EvaluationError:
                value = None
            values[written] = self.reader.convert(text) if value is None else value
        for written, value in values.items():  # only now, so that no meaning is translated again
            self.reader.translate(written, value)

    def _enter(self, state: State) -> Environment:
        """Returns an environment with a state, whose variables must be in their declared order."""
        return dict(zip(self.evaluator.unprimed, state.values()))

    def _run[T](self, term: Term | None, function: Callable[[], T]) -> T:
        """Calls `function` in the evaluator. Its errors become ModelErrors, located in `term`."""
        try:
            return self.evaluator.run(term, function)
        except EvaluationError as error:
            raise convert_error(error) from None


@lru_cache(64)
def _list_lookups(term: Term) -> dict[Term, Term]:
    """Maps each `key` of an `f[key]` in a term to its `f`."""
    return {x.operands[1]: x.operands[0] for x in walk([term]) if x.kind is Kind.APPLY}


def _compile_term(text: str, term: Term, names: dict[str, Term]) -> Compiled:
    return Compiled(text, term, names, _list_lookups(term))


def _describe(name: str, routes: list[Route]) -> Action:
    """Returns the `Action` for a definition. Its `origin` is the list of the routes to it."""
    parameters = dict.fromkeys(parameter for route in routes for parameter in route.arguments)
    choices = dict.fromkeys(choice[0] for route in routes for choice in route.list_choices())
    # The third argument maps each possible argument to its type, which is None in TLA+.
    return Action(name, tuple(parameters), parameters | choices, origin=routes)


def make_pattern(value: Value) -> Any:
    """Returns the solver's form of a value: a `Pattern`'s plain value, or else `Exactly` it."""
    return value.plain if type(value) is Pattern else Exactly(value)


def _split_path(term: Term) -> tuple[Term, list[Term]]:
    """Splits `f[a][b]` into `f` and the keys `[a, b]`."""
    keys: list[Term] = []
    while term.kind is Kind.APPLY:
        term, key = term.operands
        keys.insert(0, key)
    return term, keys
