r"""Finds the states that satisfy a TLA+ action or initial predicate, as TLC does and in its order.

This is the part of the Python evaluator that generates states. It works on an environment: a
dict from variables, primed variables and bound names to their values. A *way* to satisfy a formula
is an environment in which the formula has given values to further variables.

Conjuncts are taken from left to right. `x' = e` and `x' \in S` assign `x'` if it has no value yet,
and are tests otherwise. While some variable has no value, every true disjunct and every witness of
`\E` is a way of its own, even if it assigns nothing. So for x = 0, this action has four ways, with
x' = 1, 2, 1 and 2:

    (x = 0 \/ x < 5) /\ x' \in {1, 2}

Each term is translated once into a closure of one of two sorts. A *solver* yields all ways, and
copies the environment where it branches. Most conjuncts, such as `x' = x + 1`, have at most one
way. They become a step, which changes the environment in place and returns whether it holds. The
initial predicate is solved in the same manner, for unprimed variables.

The meaning of `term.data` and `term.operands` depends on the kind of the term (see `Kind` in
terms.py). A quantifier has its bound name as `data`, and the operands (set, formula). NEXT is a
primed variable, ACTION gives a formula a name for traces, and CALL applies a recursive operator.
`locate` adds a term's place in the source to an evaluation error.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from itertools import islice

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.closures import (
    FAILURES,
    Environment,
    Test,
    blame_argument,
    conjoin,
    locate,
)
from spectrace.core.tla.semantics.errors import EvaluationError, IncompleteState, MissingValue
from spectrace.core.tla.semantics.expressions import Expressions
from spectrace.core.tla.semantics.operands import expand
from spectrace.core.tla.semantics.terms import (
    TRUE,
    Kind,
    Level,
    Term,
    conjuncts,
    make,
    new_bound,
    substitute,
    walk,
)
from spectrace.core.tla.semantics.values import Function, Value, find_layers

Solver = Callable[[Environment], Iterable[Environment]]
"""Gives one environment for each way. A solver may change the environment that it gets, and its
caller may change those that it gives."""

TARGETS = "targets"
"""In an environment, the key of the set of variables that need a value. Once all have one,
formulas are only tested."""
ACTION = "action"
"""In an environment, the key of the ACTION term that names the transition in a trace."""
NEVER_COMPLETE = frozenset({None})
"""The targets within ENABLED. None never gets a value, so formulas are always solved there."""

# In an environment, the key of the number of recursive calls around the formula.
_DEPTH = "depth"
_DEEPEST_CALL = 1000
"""Nested generators use the stack of C, which would overflow before Python's limit is reached."""
# Values of these types are not lazy, and so can go into a state as they are.
_PLAIN_TYPES = frozenset({int, str, tuple, frozenset, Function})


class Actions:
    """Translates formulas to solvers for the names of one kind: VARIABLE or NEXT.

    `_condition`, `_elements`, `_order_choices` and `_solve_body` are there to be overridden: to
    trace failures (misses.py), to choose at random (sampling.py), or to follow a log.
    """

    may_narrow = True
    """May the elements of a large set be left out if they have no way (listing.py)?"""

    def __init__(self, expressions: Expressions, assigned: Kind) -> None:
        self._expressions = expressions
        self._context = expressions.context
        self._assigned = assigned
        self._solvers: dict[Term, Solver] = {}
        self._steps: dict[Term, Test | None] = {}
        self._pass_by_name = cache(_pass_by_name)

    def solver(self, term: Term) -> Solver:
        """Returns the solver of a term. One that branches comes from the method `_solve_<kind>`."""
        solver = self._solvers.get(term)
        if solver is None:
            step = self._step(term)
            if step is None:
                solver = getattr(self, f"_solve_{term.kind.name.lower()}")(term)
            else:
                solver = _after_steps([step], None)
            self._solvers[term] = solver
        return solver

    # Formulas with at most one way: a step changes the environment, and says if there is a way

    def _step(self, term: Term) -> Test | None:
        """The code of a formula that holds in at most one way; None if it may have several."""
        if term not in self._steps:
            self._steps[term] = self._translate_step(term)
        return self._steps[term]

    def _translate_step(self, term: Term) -> Test | None:
        r"""Returns the step for a formula, or None if it or one of its parts may branch.

        `x' = e` is an assignment. A conjunction, IF, `=>` or `\A` is a step if its parts are; a
        condition, a premise or a set is only evaluated, and so is no part. Every kind that gets
        None here needs a method `_solve_<kind>`.
        """
        kind = term.kind
        if kind in (Kind.OR, Kind.EXISTS, Kind.CALL, Kind.ACTION, Kind.COMPOSE):
            return None
        if kind in (Kind.EQUAL, Kind.IN, Kind.SUBSETEQ) and term.operands[0].kind is self._assigned:
            return self._assignment(term) if kind is Kind.EQUAL else None
        if kind is Kind.AND:
            parts = term.operands
        elif kind in (Kind.IF, Kind.IMPLIES, Kind.FORALL):
            parts = term.operands[1:]
        else:
            return self._expressions.test(term)
        steps = [step for step in map(self._step, parts) if step is not None]
        if len(steps) < len(parts):
            return None
        if kind is Kind.FORALL:
            return self._step_forall(term, steps[0])
        # It neither branches nor assigns, so it is a plain test.
        if all(name.kind is not self._assigned for name in term.free):
            return self._expressions.test(term)
        if kind is Kind.AND:
            return conjoin(steps)
        condition = self._expressions.test(term.operands[0])
        if kind is Kind.IMPLIES:
            return lambda env: not condition(env) or steps[0](env)
        return lambda env: steps[0](env) if condition(env) else steps[1](env)

    def _condition(self, term: Term) -> Test:
        """The test for a formula that has nothing left to assign."""
        return self._expressions.test(term)

    def _assignment(self, term: Term) -> Test:
        """Returns the step for `x' = e`, which assigns `x'`, or compares it if it has a value."""
        name = term.operands[0]
        code = self._expressions.value(term.operands[1])
        equal = self._expressions.find_equality(term)

        def assign(env: Environment) -> bool:
            try:
                value = code(env)
                if name in env:
                    return equal(env[name], value)
                is_stored = type(value) in _PLAIN_TYPES or find_layers(value)
                env[name] = value if is_stored else expand(value)
            except FAILURES as error:
                raise locate(error, term) from None
            return True

        return assign

    def _step_forall(self, term: Term, body: Test) -> Test:
        name = term.data
        elements = self._elements(term, term.operands[0])
        test = self._condition(term)

        def for_all(env: Environment) -> bool:
            if env.keys() >= env[TARGETS]:
                return test(env)
            outer = env.get(name)
            for element in _in_conjunct_order(elements(env)):
                env[name] = element
                if not body(env):
                    return False
            _restore(env, name, outer)
            return True

        return for_all

    def _elements(self, term: Term, collection: Term) -> Callable[[Environment], Iterable[Value]]:
        r"""Returns code that lists the choices of a quantifier, `x' \in S` or `x' \subseteq S`."""
        if term.kind is Kind.SUBSETEQ:
            collection = make(Kind.POWERSET, collection, location=term.location)
        code = self._expressions.value(collection)
        order = self._order_all if term.kind is Kind.FORALL else self._order_choices
        if self.may_narrow:
            binder = term
            if term.kind in (Kind.IN, Kind.SUBSETEQ):
                parts = collection, term.data or TRUE
                binder = make(Kind.EXISTS, *parts, data=term.operands[0], location=term.location)
            code = self._expressions.narrow(binder, code, self._assigned)

        def elements(env: Environment) -> Iterable[Value]:
            try:
                return order(code(env))
            except FAILURES as error:
                raise locate(error, term) from None

        return elements

    def _order_all(self, collection: Value) -> Iterable[Value]:
        r"""Lists the set of a `\A`. Its first element decides the order, so it is always kept."""
        listed = self._context.elements(collection)
        if type(collection) is not sets.Narrowed:
            return listed
        first = list(islice(self._context.elements(collection.base), 1))
        return first + [element for element in listed if [element] != first]

    # Formulas that branch

    def _order_choices(self, collection: Value) -> Iterable[Value]:
        return self._context.elements(collection)

    def _unless_complete(self, term: Term, solver: Solver) -> Solver:
        """Wraps a solver so that the term is only tested once every variable has a value."""
        test = None

        def solve(env: Environment) -> Iterable[Environment]:
            nonlocal test
            if not env.keys() >= env[TARGETS]:
                return solver(env)
            test = test or self._condition(term)
            return (env,) if test(env) else ()

        return solve

    def _solve_and(self, term: Term) -> Solver:
        """Chains the conjuncts, from the last to the first. Adjacent steps share one loop."""
        solver: Solver | None = None
        steps: list[Test] = []
        parts = conjuncts(term)
        for position, part in reversed(list(enumerate(parts))):
            step = self._step(part)
            if step is not None:
                steps.insert(0, step)
                continue
            # As its data, `x' \in S` gets the conjuncts after it, which may narrow S.
            if part.kind in (Kind.IN, Kind.SUBSETEQ):
                later = make(Kind.AND, *parts[position + 1 :])
                part = make(part.kind, *part.operands, data=later, location=part.location)
            rest = _after_steps(steps, solver) if steps else solver
            solver = self.solver(part) if rest is None else _then(self.solver(part), rest)
            steps = []
        return _after_steps(steps, solver)

    def _solve_or(self, term: Term) -> Solver:
        solvers = [self.solver(part) for part in term.operands]

        def solve(env: Environment) -> Iterator[Environment]:
            for solver in solvers:
                yield from solver(env.copy())

        return self._unless_complete(term, solve)

    def _solve_exists(self, term: Term) -> Solver:
        name = term.data
        elements = self._elements(term, term.operands[0])
        body = self._solve_body(term)

        def solve(env: Environment) -> Iterator[Environment]:
            outer = env.get(name)
            for element in elements(env):
                inner = env.copy()
                inner[name] = element
                for solved in body(inner):
                    if outer is not None:
                        solved[name] = outer
                    yield solved

        return self._unless_complete(term, solve)

    def _solve_body(self, quantifier: Term) -> Solver:
        return self.solver(quantifier.operands[1])

    def _solve_forall(self, term: Term) -> Solver:
        r"""Solves `\A` as a conjunction over the elements, backtracking with its own stack."""
        name = term.data
        elements = self._elements(term, term.operands[0])
        body = self.solver(term.operands[1])

        def solve(env: Environment) -> Iterator[Environment]:
            outer = env.get(name)
            pending = _in_conjunct_order(elements(env))
            # ways[i] has the ways to satisfy the body for the first i elements
            ways: list[Iterator[Environment]] = [iter((env,))]
            while ways:
                solved = next(ways[-1], None)
                if solved is None:
                    ways.pop()
                elif len(ways) > len(pending):
                    _restore(solved, name, outer)
                    yield solved
                else:
                    solved[name] = pending[len(ways) - 1]
                    ways.append(iter(body(solved)))

        return self._unless_complete(term, solve)

    def _solve_if(self, term: Term) -> Solver:
        condition = self._expressions.test(term.operands[0])
        then, otherwise = map(self.solver, term.operands[1:])
        return lambda env: then(env) if condition(env) else otherwise(env)

    def _solve_implies(self, term: Term) -> Solver:
        premise = self._expressions.test(term.operands[0])
        conclusion = self.solver(term.operands[1])
        return lambda env: conclusion(env) if premise(env) else (env,)

    def _solve_in(self, term: Term) -> Solver:
        name = term.operands[0]
        elements = self._elements(term, term.operands[1])
        test = self._condition(term)

        def solve(env: Environment) -> Iterator[Environment]:
            if name not in env:
                for element in elements(env):
                    yield {**env, name: expand(element)}
            elif test(env):
                yield env

        return solve

    _solve_subseteq = _solve_in

    def _solve_action(self, term: Term) -> Solver:
        body = self.solver(term.operands[0])

        def solve(env: Environment) -> Iterable[Environment]:
            env[ACTION] = term
            return body(env)

        return solve

    def _solve_call(self, term: Term) -> Solver:
        """Solves the body of a recursive operator.

        An argument such as `x'` may have no value yet, because the body is to assign it. Such an
        argument is substituted into the body instead of being evaluated.
        """
        bind = self._expressions.bind_arguments(term)
        # `assigned` has the variables to which the call may give a value, and `assigning` the pairs
        # (parameter, argument) whose argument mentions one of them.
        assigned = {name for name in term.free if name.kind is self._assigned}
        arguments = list(zip(term.data.parameters, term.operands, strict=True))
        assigning = [pair for pair in arguments if not assigned.isdisjoint(pair[1].free)]

        def solve(env: Environment) -> Iterator[Environment]:
            # `inner` is a copy of `env` with the parameters. One whose argument fails gets no
            # value, and its error is raised only if the body reads it, as TLC evaluates arguments
            # lazily.
            inner, errors = bind(env)
            depth = inner[_DEPTH] = env.get(_DEPTH, 0) + 1
            if depth > _DEEPEST_CALL:
                raise RecursionError
            body = term.data.body
            for parameter, argument in assigning:
                if not env.keys() >= assigned & argument.free:
                    body, copies = self._pass_by_name(body, parameter, argument, depth)
                    inner.update((copy, env[name]) for name, copy in copies.items() if name in env)
            try:
                for solved in self.solver(body)(inner):
                    # Only the variables leave the call, so the caller's bound names keep their
                    # values.
                    yield env | {name: solved[name] for name in assigned if name in solved}
            except FAILURES as error:
                raise blame_argument(error, errors, term) from None

        return self._unless_complete(term, solve)

    def _solve_compose(self, term: Term) -> Solver:
        r"""Solves `A \cdot B`: each next state of A becomes the current state for B."""
        first, second = map(self.solver, term.operands)
        variables = self._context.model.variables
        current = [make(Kind.VARIABLE, data=variable) for variable in variables]
        following = [make(Kind.NEXT, data=variable) for variable in variables]
        pairs = list(zip(current, following, strict=True))

        def solve(env: Environment) -> Iterator[Environment]:
            # A starts without primed values, since those in `env` belong to the state after B. The
            # unprimed values from `before` are put back into each way of B.
            start = {name: value for name, value in env.items() if name not in following}
            start[TARGETS] = frozenset(following)
            before = {name: env[name] for name in current}
            for middle in list(first(start)):
                # The states within an ENABLED are not counted.
                self._context.intermediate_states += env[TARGETS] is not NEVER_COMPLETE
                # a variable that only other conjuncts mention keeps its value in between
                moved = {name: middle.get(primed, env[name]) for name, primed in pairs}
                for solved in second(env | moved):
                    yield solved | before

        return solve

    # The formulas that search for states while they are evaluated

    def search_test(self, term: Term) -> Test:
        """Returns a test of whether an action has a way.

        For `ENABLED A` the action is A, and the primed variables that ENABLED binds (its `data`)
        lose their values first. Any other term is itself the action, and keeps the values that it
        finds.
        """
        action = term.operands[0] if term.kind is Kind.ENABLED else term
        unassigned = term.data if term.kind is Kind.ENABLED else ()
        solver = self.solver(action)

        def is_enabled(env: Environment) -> bool:
            inner = env.copy()
            for name in unassigned:
                inner.pop(name, None)
            inner[TARGETS] = NEVER_COMPLETE
            try:
                return next(iter(solver(inner)), None) is not None
            except FAILURES as error:
                raise _blame_subscript(locate(error, action), action) from None

        return is_enabled


def _blame_subscript(error: Exception, action: Term) -> Exception:
    """Rewords the error of `ENABLED <<A>>_v` if A gives no value to a variable of v."""
    if not isinstance(error, MissingValue) or error.name.kind is not Kind.NEXT:
        return error
    # `<<A>>_v` has become the conjunction of A and `~(v' = v)`, which has the same location.
    change = action.operands[-1] if action.kind is Kind.AND else None
    is_step = change and change.kind is Kind.NOT and change.location is action.location
    if not (change and is_step and set(error.terms[:1]).issubset(walk([change]))):
        return error
    name = error.name.data.name
    reworded = EvaluationError(
        f"the action gives no next value to {name}, which its subscript names",
        f"add `UNCHANGED {name}` to the action, or take {name} out of the subscript",
    )
    reworded.add_term(action)
    return reworded


def incomplete_state(names: Sequence[Term], env: Environment) -> IncompleteState:
    """The error for a way that gives no value to some of the names."""
    missing = [name for name in names if name not in env]
    listed = ", ".join(name.data.name for name in missing)
    action = env.get(ACTION)
    if missing[0].kind is Kind.VARIABLE:
        error = IncompleteState(
            f"the initial predicate gives no value to {listed}",
            f"add a conjunct such as `{missing[0]} = ...`",
        )
    else:
        subject = f"the action {action.data}" if action else "the action"
        hint = f"add `UNCHANGED <<{listed}>>`, or a conjunct such as `{missing[0]} = ...`"
        for term in walk([action] if action else []):
            if (name := _find_unbracketed(term)) in missing:
                hint = f"`=` binds tighter than `\\/`, so write `{name} = (... \\/ ...)`"
        error = IncompleteState(f"{subject} gives no next value to {listed}", hint)
    error.state = tuple(env.get(name) for name in names)
    error.action = action
    if action:
        error.add_term(action)
    return error


def _find_unbracketed(term: Term) -> Term | None:
    r"""Returns x' for `x' = a \/ b`, where b has no primes."""
    if term.kind is not Kind.OR or term.operands[-1].level is Level.ACTION:
        return None
    first = term.operands[0]
    return first.operands[0] if first.kind is Kind.EQUAL else None


def _pass_by_name(
    body: Term, parameter: Term, argument: Term, _depth: int
) -> tuple[Term, dict[Term, Term]]:
    """Substitutes an argument for a parameter in the body of a recursive operator.

    The body may bind the argument's bound names again, so they get copies. `_depth` serves only as
    a key of the cache, so that each depth of recursion has its own. Returns the new body, and the
    copy of each name.
    """
    copies = {name: new_bound(name.data.text) for name in argument.free if name.kind is Kind.BOUND}
    return substitute(body, {parameter: substitute(argument, copies)}), copies


def _in_conjunct_order(elements: Iterable[Value]) -> list[Value]:
    r"""Orders the elements of a `\A` as TLC does: the first, then the others from last to first."""
    listed = list(elements)
    return listed[:1] + listed[:0:-1]


def _restore(env: Environment, name: Term, outer: Value) -> None:
    """Gives a bound name the value that it had outside its quantifier, if it had one."""
    if outer is not None:
        env[name] = outer


def _after_steps(steps: list[Test], rest: Solver | None) -> Solver:
    """Returns a solver that runs the steps, and then `rest` if there is one."""

    def solve(env: Environment) -> Iterable[Environment]:
        for step in steps:
            if not step(env):
                return ()
        return (env,) if rest is None else rest(env)

    return solve


def _then(first: Solver, second: Solver) -> Solver:
    def solve(env: Environment) -> Iterator[Environment]:
        for solved in first(env):
            yield from second(solved)

    return solve
