r"""Explains why a TLA+ action is disabled: finds the conjuncts at which it comes nearest to a step.

Reports use this, for example when a log has a step that the model cannot take. The evaluator
solves an action from left to right, and tries each disjunct and each witness of `\E` (actions.py).
Each such *attempt* at a disabled action ends at a false conjunct, a *miss*. Most of these say
nothing:

    \/ m.type = "vote" /\ ...
    \/ m.type = "ack" /\ m.term = term[n] /\ ...

For an ack of an old term, the reason is the term, and not that it is no vote. So an attempt counts
the conditions that it has passed, its *progress*, and the *nearest misses* are those with the
highest count.

`TracedActions` is the evaluator's solver with this counting added. An attempt keeps its count in
its environment, the dict with the values of its variables and bound names.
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
"""In an environment, the key of the number of conditions that an attempt has passed."""
LEVEL = "level"
"""The key of the value of `TLCGet("level")` at the time of a miss."""
DEFINITIONS = "definitions"
"""The key of the ACTION terms of the definitions that an attempt is in, outermost first."""


class Mismatch(NamedTuple):
    """A log gives a value for an argument or a bound name, which that name cannot have."""

    name: str
    given: object
    value: Value = None
    """The value of the name, or of `collection`; None if the attempt does not bind the name."""
    collection: Term | None = None
    """The set that the name ranges over, if the given value is not in it."""


class Miss(NamedTuple):
    """The term at which an attempt has failed, and the environment at that point."""

    term: Term
    env: Environment
    mismatch: Mismatch | None = None
    """None if the term is simply false."""


class NearestMisses:
    """The first miss at each conjunct, among those with the most progress."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._actions = TracedActions(evaluator, self)
        self.progress = float("-inf")
        self.misses: dict[object, Miss] = {}  # by the location of the conjunct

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
    """Solves actions, and reports each miss to `nearest` if that is given.

    The formulas may come from `Model.mark_definitions`, which wraps every use of a definition in an
    ACTION term, so that a miss knows which definitions it is in. Unlike TLC, this solver does not
    repeat a step for each way in which a condition on the current state is true.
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
        """Returns the progress that a true term is worth: conjuncts add up, alternatives do not."""
        counts = [self._weigh(part) for _, part in list_subactions(term)]
        return sum(counts) if term.kind is Kind.AND else max(counts, default=1)

    def _translate_step(self, term: Term) -> Test | None:
        # A formula that can assign nothing is one test, however many disjuncts it has.
        if term.level < self._level and term.kind is not Kind.ACTION:
            return self._trace(term, self._expressions.test(term))
        # Without misses to report, only the definition that a route leads to (routes.py) needs its
        # mark. The others are skipped, so that their bodies can be steps.
        if is_definition(term) and not (term.data.is_target or self._nearest):
            return self._step(term.operands[0])
        step = super()._translate_step(term)
        # The parts of a compound formula are traced already, and must not count twice.
        is_compound = list_subactions(term) or term.kind is Kind.FORALL
        return step if step is None or is_compound else self._trace(term, step)

    def _trace(self, term: Term, test: Test) -> Test:
        """Wraps a test so that it adds to the progress if it is true, and notes a miss if not."""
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
        # A branch such as a bare FALSE has no location to show, so then the whole IF is the miss.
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
        r"""Lists the choices of `\E` or `x' \in S`, and notes a miss if there are none."""
        elements = super()._elements(term, collection)
        if self._nearest is None or term.kind is Kind.FORALL:
            return elements

        def traced(env: Environment) -> Iterable[object]:
            if next(iter(elements(env)), None) is None:
                self._note(Miss(term, env))
            return elements(env)

        return traced

    def _solve_action(self, term: Term) -> Solver:
        """Solves an ACTION term, which marks either an action of `Next` or a definition."""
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
