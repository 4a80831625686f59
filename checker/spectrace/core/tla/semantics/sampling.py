r"""The random choices with which the Python evaluator simulates a TLA+ model.

A simulation takes random walks, and does not list all successors of a state. It picks among ground
actions (`instances`), which have values for the quantifiers around them.
`\E p \in 1..2 : A(p) \/ B(p)` has four. They are tried in random order until one has a step
(core/checking/tla/sampling.py), so side effects such as `TLCSet` and `RandomElement` happen only in
those that are tried. With TLC's option `-generate`, each disjunction and `\E` inside the action is
tried in random order too, up to the first step. That is `draws_values`.

Compiled code makes the same choices from the same seed, so that the evaluator can repeat its
walks. That is why this file has its own generator and shuffle. A way is one assignment of
variables that satisfies a formula (actions.py).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from random import Random
from typing import Any, NamedTuple

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.actions import TARGETS, Actions, Solver
from spectrace.core.tla.semantics.closures import Environment
from spectrace.core.tla.semantics.evaluator import Evaluator, Step, read_state
from spectrace.core.tla.semantics.expressions import Expressions
from spectrace.core.tla.semantics.library.tlc import random_element
from spectrace.core.tla.semantics.model import Action
from spectrace.core.tla.semantics.terms import Kind, Level, Term, make
from spectrace.core.tla.semantics.values import State, Value

MAX_INSTANCES = 10_000  # of an action; further quantifiers remain a part of it
MAX_SHUFFLED = 1_000  # a larger set is listed only after as many draws as it has elements
_WORD = 2**64


class SplitMix(Random):
    """The random generator of the compiled code, with the interface of Python's.

    Its state is `words[0]`, an unsigned 64-bit word. Each draw adds a constant to it, scrambles the
    sum, and takes the top 53 bits as a fraction.
    """

    def __init__(self, words: Any) -> None:
        super().__init__(0)
        self.words = words

    def random(self) -> float:
        word: int = (self.words[0] + 0x9E3779B97F4A7C15) % _WORD
        self.words[0] = word
        for _ in range(2):
            word = (word ^ word >> 32) * 0xD6E8FEB86659FD93 % _WORD
        return ((word ^ word >> 32) >> 11) * 2.0**-53

    def randint(self, a: int, b: int) -> int:
        return a + int(self.random() * (b - a + 1))

    def choice(self, seq: Any) -> Any:
        return seq[self.randint(0, len(seq) - 1)]

    def sample(self, population: Any, k: int, **_: Any) -> list[Any]:
        chosen: set[Value] = set()
        while len(chosen) < k:
            chosen.add(self.choice(population))
        return list(chosen)


def shuffle_lazily[T](items: Sequence[T], random: Random) -> Iterator[T]:
    """Yields items in the order of a Fisher-Yates shuffle, at a cost for only those taken."""
    moved: dict[int, int] = {}  # for each position that was swapped, the index of its item
    for last in reversed(range(len(items))):
        index = int(random.random() * (last + 1))
        yield items[moved.get(index, index)]
        moved[index] = moved.get(last, last)


def is_guard(term: Term, missing: Iterable[Term]) -> bool:
    """Is the term a mere condition, whose ways need no random order?

    It is if it mentions none of the `missing` variables, which have no value yet, and has no side
    effects in branches. Then its ways are all alike, and only their number matters.
    """
    branches = term.kind in (Kind.OR, Kind.EXISTS, Kind.IF, Kind.IMPLIES, Kind.AND, Kind.ACTION)
    return term.free.isdisjoint(missing) and not (branches and term.has_effects)


class RandomActions(Actions):
    """Gives the ways to satisfy a formula in random order."""

    may_narrow = False  # compiled code draws from the whole set

    def __init__(self, expressions: Expressions, assigned: Kind) -> None:
        super().__init__(expressions, assigned)
        self._in_order = Actions(expressions, assigned)

    def solver(self, term: Term) -> Solver:
        at_random = super().solver(term)

        def solve(env: Environment) -> Iterable[Environment]:
            if is_guard(term, env[TARGETS] - env.keys()):
                return list(self._in_order.solver(term)(env))
            return at_random(env)

        return solve

    def _order_choices(self, collection: Value) -> Iterator[Value]:
        """Yields the elements of a set in random order.

        A large set is not shuffled. Elements are drawn, perhaps twice, and in the end all are
        listed, so that none is missed.
        """
        context = self._context
        elements = context.elements(collection)
        size = sets.cardinality(collection)
        if size <= MAX_SHUFFLED:
            yield from shuffle_lazily(list(elements), context.random)
            return
        for _ in range(size):
            context.spend(1)
            yield random_element(context, collection)
        yield from elements

    def _solve_or(self, term: Term) -> Solver:
        solvers = [self.solver(part) for part in term.operands]

        def solve(env: Environment) -> Iterator[Environment]:
            for solver in shuffle_lazily(solvers, self._context.random):
                yield from solver(env.copy())

        return self._unless_complete(term, solve)


class Instance(NamedTuple):
    """An action with values for the quantifiers around it, or the initial predicate."""

    name: str
    term: Term
    bound: dict[Term, Value]
    draws_values: bool
    """Are its ways tried in random order, up to the first step?"""


def group_instances(
    evaluator: Evaluator, by_name: bool, draws_values: bool
) -> dict[str, list[Instance]]:
    """Returns the instances of all actions, in groups. Raises EvaluationError.

    by_name: make a group for each name of an action, as a weighted simulation needs. Otherwise all
    are in the group "", since for TLC all instances are equally likely.
    """
    groups: dict[str, list[Instance]] = {}
    for action in evaluator.model.actions:
        term, bindings = _bind_quantifiers(evaluator, action)
        group = groups.setdefault(action.name if by_name else "", [])
        group += [Instance(action.name, term, bound, draws_values) for bound in bindings]
    return groups


def _bind_quantifiers(evaluator: Evaluator, action: Action) -> tuple[Term, list[dict[Term, Value]]]:
    """Returns the formula of an action's instances, and the values of the bound names for each.

    The outer quantifiers over constant sets are enumerated. The others stay in the formula.
    """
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
    return term, bindings


class InstanceSolver:
    """Finds the steps of instances: in TLC's order, or at random for one that draws values."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._actions = {
            (kind, draws_values): order(evaluator.expressions, kind)
            for kind in (Kind.VARIABLE, Kind.NEXT)
            for draws_values, order in ((False, Actions), (True, RandomActions))
        }

    def solve(self, instance: Instance, state: State | None, level: int) -> Iterator[Step]:
        """Yields the steps of an instance, each computed only when it is wanted.

        Without a state, it yields initial states.
        """
        evaluator = self._evaluator
        targets = evaluator.primed if state else evaluator.unprimed
        actions = self._actions[Kind.NEXT if state else Kind.VARIABLE, instance.draws_values]
        env = evaluator.make_environment(state or None, None, instance.bound)
        env[TARGETS] = frozenset(targets)

        def list_steps() -> Iterator[Step]:
            evaluator.level = level
            for solved in actions.solver(instance.term)(env):
                yield evaluator.read_step(solved) if state else Step(read_state(targets, solved))
                evaluator.level = level

        steps = list_steps()
        while step := evaluator.run(instance.term, lambda: next(steps, None)):
            yield step
