"""The reference evaluator of TLA+: a Python interpreter that behaves as TLC does.

It gives the value of an expression, the initial states of a model, and the successors of a state.
Searches normally run compiled code. This evaluator defines what that code must compute, and
confirms the counterexamples that it finds.

`Evaluator` is the front of two translators from terms (terms.py) to closures: expressions.py for
values, and actions.py for formulas that give variables their values. A state is a tuple with the
value of each variable. The closures work on an environment instead: a dict from the terms for `x`
(VARIABLE), `x'` (NEXT) and bound names (BOUND) to their values.
"""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.meter import active_meter
from spectrace.core.base.thread_stack import limit_call_depth
from spectrace.core.tla.semantics.actions import ACTION, TARGETS, Actions, incomplete_state
from spectrace.core.tla.semantics.closures import FAILURES, Environment, Test, locate
from spectrace.core.tla.semantics.comparison import forget_sets
from spectrace.core.tla.semantics.context import Context, EvaluatorOptions, Statistics
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.expressions import Expressions
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.operands import settle
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.terms import Kind, Term, make
from spectrace.core.tla.semantics.values import State, Value

Bindings = Mapping[Term, Value] | None
"""Values for BOUND terms, or for single VARIABLE and NEXT terms."""

_CALL_DEPTH = 40_000
"""Python calls; a level of recursion in a spec takes about five."""


@dataclass(frozen=True, slots=True)
class Step:
    """A state, and how it was reached."""

    state: State
    action: str | None = None
    """None for an initial state."""
    arguments: tuple[Value, ...] = ()
    """The arguments of the action; None for one that has no value."""
    term: Term | None = None
    """The ACTION term."""


class Evaluator:
    """Evaluates the terms of one model. It is not safe to share it between threads.

    Its methods raise `EvaluationError`. If the caller has limited the work with a `Meter`, they
    count their work on it.
    """

    def __init__(
        self, model: Model, options: EvaluatorOptions | None = None, order: Order | None = None
    ) -> None:
        self.model = model
        self.order = order or Order(model.strings)
        self.context = Context(model, options or EvaluatorOptions(), self.order)
        self.expressions = Expressions(self.context, self.search_test)
        self._initial = Actions(self.expressions, Kind.VARIABLE)
        self._actions = Actions(self.expressions, Kind.NEXT)
        self.unprimed = [make(Kind.VARIABLE, data=variable) for variable in model.variables]
        self.primed = [make(Kind.NEXT, data=variable) for variable in model.variables]
        self._next_targets = frozenset(self.primed)
        self._in_session = False

    @property
    def level(self) -> int:
        """What `TLCGet("level")` gives: the caller sets it, to 1 for an initial state."""
        return self.context.level

    @level.setter
    def level(self, level: int) -> None:
        self.context.level = level

    @property
    def statistics(self) -> Statistics:
        return self.context.statistics

    def copy(
        self, quiet: bool = False, model: Model | None = None, order: Order | None = None
    ) -> Evaluator:
        """An evaluator with copies of the registers and the random state. `quiet` stops output."""
        options = replace(self.context.options, quiet=quiet or self.context.options.quiet)
        other = Evaluator(model or self.model, options, order or self.order)
        other.context.registers = dict(self.context.registers)
        other.context.random.setstate(self.context.random.getstate())
        other.context.statistics = copy.copy(self.statistics)
        other.level = self.level
        return other

    @contextmanager
    def session(self) -> Iterator[None]:
        """Makes many calls in a `with` block cheaper.

        The recursion limit and the order of values are then set once, instead of for each call.
        """
        outer = self._in_session
        self._in_session = True
        try:
            with limit_call_depth(_CALL_DEPTH), self.order.activate():
                yield
        finally:
            self._in_session = outer

    def search_test(self, term: Term) -> Test:
        r"""Translates ENABLED and `\cdot` for the expressions."""
        return self._actions.search_test(term)

    def forget(self) -> None:
        """Empties the caches, which along one long behaviour fill with values that never return."""
        self.order.forget()
        forget_sets()
        for memo in self.expressions.memos:
            memo.clear()

    def evaluate(
        self,
        term: Term,
        state: State | None = None,
        next_state: State | None = None,
        bound: Bindings = None,
    ) -> Value:
        """The value of a term. In a partial state, None stands for a missing value."""
        env = self.make_environment(state, next_state, bound)
        return self.run(term, lambda: settle(self.expressions.value(term)(env)))

    def holds(
        self,
        term: Term,
        state: State | None = None,
        next_state: State | None = None,
        bound: Bindings = None,
    ) -> bool:
        env = self.make_environment(state, next_state, bound)
        return self.run(term, lambda: self.expressions.test(term)(env))

    def elements(self, collection: Value) -> Iterable[Value]:
        """The elements of a set, least first."""
        return self.context.elements(collection)

    def initial_states(self) -> Iterator[State]:
        """Yields the initial states in TLC's order, with duplicates."""
        init = self.model.init
        if init is None:
            return
        env: Environment = {TARGETS: frozenset(self.unprimed)}
        self.level = 0
        ways = self.run(init, lambda: iter(self._initial.solver(init)(env)))

        def advance() -> State | None:
            self.level = 0
            solved = next(ways, None)
            return None if solved is None else read_state(self.unprimed, solved)

        while (state := self.run(init, advance)) is not None:
            yield state

    def successors(self, state: State) -> list[Step]:
        """Returns the steps from a state in TLC's order, with duplicates."""
        steps: list[Step] = []
        self.visit_successors(state, steps.append)
        return steps

    def visit_successors(self, state: State, visit: Callable[[Step], object]) -> None:
        """Calls `visit` with each step as soon as it is found, and so before any later error."""
        action = self.model.next
        if action is None:
            return
        env = self.make_environment(state, None, None)
        env[TARGETS] = self._next_targets

        def run() -> None:
            for solved in self._actions.solver(action)(env):
                visit(self.read_step(solved))

        self.run(None, run)

    def solve(self, action: Term, state: State, bound: Bindings = None) -> list[State]:
        """The next states of any action, in TLC's order, with duplicates."""
        env = self.make_environment(state, None, bound)
        env[TARGETS] = self._next_targets

        def run() -> list[State]:
            return [read_state(self.primed, way) for way in self._actions.solver(action)(env)]

        return self.run(action, run)

    def enabled(self, action: Term, state: State, bound: Bindings = None) -> bool:
        env = self.make_environment(state, None, bound)
        return self.run(action, lambda: self._actions.search_test(action)(env))

    def make_environment(
        self, state: State | None, next_state: State | None, bound: Bindings
    ) -> Environment:
        env: Environment = {}
        for names, values in ((self.unprimed, state), (self.primed, next_state)):
            if values is not None:
                for name, value in zip(names, values, strict=True):
                    if value is not None:
                        env[name] = value
        if bound:
            env.update(bound)
        return env

    def read_step(self, env: Environment) -> Step:
        """Returns the step that a solved environment describes. Raises IncompleteState."""
        state = read_state(self.primed, env)
        term = env.get(ACTION)
        if term is None:
            return Step(state, "Next")
        arguments = tuple([self.read_argument(argument, env) for argument in term.operands[1:]])
        return Step(state, term.data, arguments, term)

    def read_argument(self, argument: Term, env: Environment) -> Value:
        """The value of a term, or None if it has none."""
        if argument in env:
            return settle(env[argument])
        if argument.has_effects:
            return None
        try:
            return self.expressions.item(argument)(env)
        except FAILURES:
            return None

    def run[T](self, term: Term | None, function: Callable[[], T]) -> T:
        """Calls a function that evaluates closures, and locates its errors within a term."""
        if not self._in_session:
            with self.session():
                return self.run(term, function)
        meter = self.context.meter = active_meter()
        if meter is not None:
            meter.spend(1)
        try:
            return function()
        except FAILURES as error:
            raise locate(error, term) from None
        except RecursionError:
            too_deep = EvaluationError(
                "the recursion is too deep", "check that each recursive call gets nearer to an end"
            )
            raise locate(too_deep, term or self.model.next) from None


def read_state(names: list[Term], env: dict[Any, Value]) -> State:
    try:
        return tuple(map(env.__getitem__, names))
    except KeyError:
        raise incomplete_state(names, env) from None
