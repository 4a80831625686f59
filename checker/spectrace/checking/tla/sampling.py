"""Finds a random step of a TLA+ model without evaluating the others, as TLC's simulation does.

`\\E p \\in 1..2 : A(p) \\/ B(p)` has four *instances*. They are tried in random order until
one has a step, so registers count, and `RandomElement` draws, only for those. With `-generate`,
each disjunction and `\\E` inside the action is tried in random order too, up to the first step.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from itertools import chain
from random import Random
from typing import TypeVar

from spectrace.base.meter import Meter, WorkLimitExceeded
from spectrace.models.machine import Step
from spectrace.models.search import Path
from spectrace.models.tla.machine import NEXT, TlaMachine, convert_error
from spectrace.tla.replay import Inspector, rehearse
from spectrace.tla.semantics import sets
from spectrace.tla.semantics.actions import TARGETS, Actions, Solver
from spectrace.tla.semantics.closures import Environment
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.library.tlc import random_element
from spectrace.tla.semantics.model import Action
from spectrace.tla.semantics.terms import Kind, Level, Term, make
from spectrace.tla.semantics.values import State, Value

T = TypeVar("T")
Instance = tuple[Term, dict[Term, Value]]  # an action, and values for the quantifiers around it

MAX_INSTANCES = 100_000  # of an action; further quantifiers remain a part of it
MAX_SHUFFLED = 1_000  # from a larger set of subsets or functions, this many are drawn first
TRIAL_STEPS = 50
TRIAL_UNITS = 20_000  # of work


def shuffle_lazily(items: Sequence[T], random: Random) -> Iterator[T]:
    """The Fisher-Yates shuffle, at a cost for only the items that are taken."""
    moved: dict[int, int] = {}
    for last in reversed(range(len(items))):
        index = int(random.random() * (last + 1))
        yield items[moved.get(index, index)]
        moved[index] = moved.get(last, last)


class RandomActions(Actions):
    """Gives the ways to satisfy a formula in random order."""

    def _order_choices(self, collection: Value) -> Iterable[Value]:
        context = self._context
        if isinstance(collection, sets.Interval):
            return shuffle_lazily(range(collection.low, collection.high + 1), context.random)
        elements = context.elements(collection)
        is_structured = isinstance(collection, sets.PowerSet | sets.FunctionSet | sets.Product)
        if is_structured and collection.max_size() > MAX_SHUFFLED and sets.cardinality(collection):
            drawn = (random_element(context, collection) for _ in range(MAX_SHUFFLED))
            return chain(drawn, elements)
        return shuffle_lazily(list(elements), context.random)

    def _solve_or(self, term: Term) -> Solver:
        solvers = [self.solver(part) for part in term.operands]

        def solve(env: Environment) -> Iterator[Environment]:
            for solver in shuffle_lazily(solvers, self._context.random):
                yield from solver(env.copy())

        return self._unless_complete(term, solve)


class _CountingActions(RandomActions):
    drawn = 0
    combinations = 1  # of the nested choices that are being tried
    most_combinations = 1

    def _order_choices(self, collection: Value) -> Iterator[Value]:
        outer = self.combinations
        values = super()._order_choices(collection)
        size = sets.max_size(collection)
        self.most_combinations = max(self.most_combinations, outer * size)
        for value in values:
            self._context.spend(1)
            self.drawn += 1
            self.combinations = outer * size
            yield value
        self.combinations = outer


def estimate_waste(inspector: Inspector, depth: int) -> int:
    """How many times more choices it takes to list all steps than to draw one, on a short walk.

    `\\E a, b \\in 1..100` has 10,000 combinations. Drawing takes two values if all are enabled, but
    thousands if only one is.
    """
    evaluator = inspector.evaluator
    term = evaluator.model.next
    actions = _CountingActions(evaluator.expressions, Kind.NEXT)

    def take_step(term: Term, state: State) -> State | None:
        actions.combinations = actions.most_combinations = 1
        env = evaluator.make_environment(state, None, {})
        env[TARGETS] = frozenset(evaluator.primed)
        return next((evaluator.read_step(each).state for each in actions.solver(term)(env)), None)

    combinations = 0
    meter = Meter(TRIAL_UNITS)
    with rehearse(evaluator), meter.running(), suppress(EvaluationError, WorkLimitExceeded):
        state = next(evaluator.initial_states(), None)
        for level in range(1, min(depth, TRIAL_STEPS) + 1):
            if term is None or state is None:
                break
            evaluator.level = level
            after = evaluator.run(term, partial(take_step, term, state))
            combinations += actions.most_combinations
            if after is None or inspector.allows_step(state, after, level):
                state = after
    evaluator.context.meter = None
    return combinations // max(1, actions.drawn)


class StepSampler:
    """A `Sampler` for random walks. `mode` is that of `WalkOptions`."""

    def __init__(self, machine: TlaMachine, mode: str, draws_values: bool) -> None:
        self._machine = machine
        self._evaluator = evaluator = machine.evaluator
        self._random = evaluator.context.random
        self._is_weighted = mode == "weighted"
        self._draws_values = draws_values
        self._actions = (RandomActions if draws_values else Actions)(
            evaluator.expressions, Kind.NEXT
        )
        self._targets = frozenset(evaluator.primed)

    def __call__(self, path: Path, weights: Mapping[str, float]) -> Iterator[Iterable[Step]]:
        def draw_rank(name: str) -> float:
            weight = weights.get(name, 1.0)
            return self._random.expovariate(weight) if weight else float("inf")

        for name in sorted(self._instances, key=draw_rank):
            for instance in shuffle_lazily(self._instances[name], self._random):
                steps = self._solve(instance, path)
                yield from zip(steps) if self._draws_values else [steps]

    @cached_property
    def _instances(self) -> dict[str, list[Instance]]:
        """By the names of their actions. For TLC, all are equally likely, and so in one list."""
        instances: dict[str, list[Instance]] = {}
        for action in self._machine.model.actions:
            name = action.name if self._is_weighted else ""
            instances.setdefault(name, []).extend(self._list_instances(action))
        return instances

    def _list_instances(self, action: Action) -> list[Instance]:
        evaluator = self._evaluator
        bindings: list[dict[Term, Value]] = [{}]
        binders = list(action.binders)
        while binders and binders[0][1].level is Level.CONSTANT:
            name, domain = binders[0]
            values = [evaluator.evaluate(domain, bound=bound) for bound in bindings]
            if sum(map(sets.cardinality, values)) > MAX_INSTANCES:
                break
            bindings = [
                bound | {name: element}
                for bound, value in zip(bindings, values, strict=True)
                for element in evaluator.elements(value)
            ]
            del binders[0]
        term = action.term
        for name, domain in reversed(binders):
            term = make(Kind.EXISTS, domain, term, data=name)
        return [(term, bound) for bound in bindings]

    def _solve(self, instance: Instance, path: Path) -> Iterator[Step]:
        """The caller checks each step before the next is computed."""
        term, bound = instance
        evaluator = self._evaluator
        env = evaluator.make_environment(self._machine.key(path.state), None, bound)
        env[TARGETS] = self._targets

        def list_steps() -> Iterator[Step]:
            self._enter(path)
            for solved in self._actions.solver(term)(env):
                step = self._machine.make_step(evaluator.read_step(solved))
                evaluator.statistics.generated += 1
                self._enter(path.then(step))
                yield step
                self._enter(path)

        steps = list_steps()
        try:
            while step := evaluator.run(term, lambda: next(steps, None)):
                yield step
        except EvaluationError as error:
            yield Step(NEXT, (), None, convert_error(error))

    def _enter(self, path: Path) -> None:
        """Sets what `TLCGet` says of the last state."""
        context = self._evaluator.context
        context.level = path.level
        context.action = path.step.action.name if path.step else None
