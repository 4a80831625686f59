r"""Finds the conjuncts at which an action comes nearest to a step.

Every attempt to solve a formula ends at a false conjunct, and most of these say nothing:

    \/ m.type = "vote" /\ ...
    \/ m.type = "ack" /\ m.term = term[n] /\ ...

For an ack of an old term, the reason is the term, and not that it is no vote. So an attempt counts
the conditions that it has passed, and the *nearest misses* are those with the highest count.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from typing import NamedTuple

from spectrace.core.tla.semantics.actions import ACTION, TARGETS, Actions, Solver
from spectrace.core.tla.semantics.closures import Environment, Test, conjoin
from spectrace.core.tla.semantics.evaluator import Bindings, Evaluator
from spectrace.core.tla.semantics.routes import is_definition, list_subactions
from spectrace.core.tla.semantics.terms import Kind, Level, Term
from spectrace.core.tla.semantics.values import State, Value

PROGRESS = "progress"
"""The key of the number of conditions that an attempt has passed."""
LEVEL = "level"
DEFINITIONS = "definitions"
"""The key of the ACTION terms of the definitions that an attempt is in, outermost first."""


class Mismatch(NamedTuple):
    """A value is given for a name, which it cannot have."""

    name: str
    given: object
    value: Value = None
    """That of the name, or of `collection`; None if the attempt does not bind the name."""
    collection: Term | None = None


class Miss(NamedTuple):
    """The end of an attempt."""

    term: Term
    env: Environment
    mismatch: Mismatch | None = None
    """Without one, the term is false."""


class NearestMisses:
    """The first miss at each conjunct, among those with the most progress."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._actions = TracedActions(evaluator, self)
        self.progress = float("-inf")
        self.misses: dict[object, Miss] = {}

    def search(
        self, formula: Term, state: State, after: State | None = None, bound: Bindings = None
    ) -> None:
        """Tries to solve a formula, or tests it on a given step. Raises EvaluationError."""
        env = self._evaluator.make_environment(state, after, bound)
        env[TARGETS] = frozenset(self._evaluator.primed)
        self._evaluator.run(formula, lambda: deque(self._actions.solver(formula)(env), 0))

    def add(self, miss: Miss, progress: float) -> None:
        if progress > self.progress:
            self.progress = progress
            self.misses = {}
        if progress == self.progress:
            env = miss.env | {LEVEL: self._evaluator.level}
            self.misses.setdefault(miss.term.location, miss._replace(env=env))


class TracedActions(Actions):
    """Solves formulas with marked definitions, and notes the misses if `nearest` is given.

    Unlike TLC, it does not repeat a step for each way in which a guard is true.
    """

    def __init__(
        self, evaluator: Evaluator, nearest: NearestMisses | None, assigned: Kind = Kind.NEXT
    ) -> None:
        super().__init__(evaluator.expressions, assigned)
        self._nearest = nearest
        self._level = Level.ACTION if assigned is Kind.NEXT else Level.STATE
        self._weigh = cache(self._count_conditions)

    def _note(self, miss: Miss) -> None:
        if self._nearest:
            self._nearest.add(miss, miss.env.get(PROGRESS, 0))

    def _count_conditions(self, term: Term) -> int:
        counts = [self._weigh(part) for _, part in list_subactions(term)]
        return sum(counts) if term.kind is Kind.AND else max(counts, default=1)

    def _translate_step(self, term: Term) -> Test | None:
        if term.level < self._level and term.kind is not Kind.ACTION:
            return self._trace(term, self._expressions.test(term))
        if is_definition(term) and not (term.data.is_target or self._nearest):
            return self._step(term.operands[0])
        step = super()._translate_step(term)
        is_compound = list_subactions(term) or term.kind is Kind.FORALL
        return step if step is None or is_compound else self._trace(term, step)

    def _trace(self, term: Term, test: Test) -> Test:
        if self._nearest is None:
            return test

        def traced(env: Environment) -> bool:
            size = len(env)
            if not test(env):
                self._blame(term, env)
                return False
            if len(env) == size:  # an assignment is no progress
                env[PROGRESS] = env.get(PROGRESS, 0) + self._weigh(term)
            return True

        return traced

    def _blame(self, term: Term, env: Environment) -> None:
        """Notes a false condition, and its parts that are false after some progress."""
        parts = [part for _, part in list_subactions(term)]
        checks = [self._trace(part, self._expressions.test(part)) for part in parts]
        if term.kind in (Kind.AND, Kind.ACTION):
            conjoin(checks)(env.copy())
            return
        if term.kind is Kind.IF and all(part.location for part in parts):
            checks[0 if self._expressions.test(term.operands[0])(env) else 1](env.copy())
            return
        self._note(Miss(term, env))
        inner = env | {PROGRESS: env.get(PROGRESS, 0) - 0.01}  # the whole wins a tie
        if term.kind in (Kind.OR, Kind.IMPLIES):
            for check in checks:
                check(inner.copy())
        elif term.kind is Kind.EXISTS:
            for element in Actions._elements(self, term, term.operands[0])(env):
                checks[0](inner | {term.data: element})

    def _condition(self, term: Term) -> Test:
        return self._trace(term, self._expressions.test(term))

    def _elements(self, term: Term, collection: Term) -> Callable[[Environment], Iterable[object]]:
        elements = super()._elements(term, collection)
        if self._nearest is None or term.kind is Kind.FORALL:
            return elements

        def traced(env: Environment) -> Iterable[object]:
            if next(iter(elements(env)), None) is None:
                self._note(Miss(term, env))
            return elements(env)

        return traced

    def _solve_action(self, term: Term) -> Solver:
        body = self.solver(term.operands[0])

        def solve_leaf(env: Environment) -> Iterable[Environment]:
            env[ACTION] = term.data
            return body(env)

        def solve_definition(env: Environment) -> Iterator[Environment]:
            outer = env.get(DEFINITIONS, ())
            for solved in body(env | {DEFINITIONS: (*outer, term)}):
                yield solved | {DEFINITIONS: outer}

        if not is_definition(term):
            return solve_leaf
        return solve_definition if self._nearest else body
