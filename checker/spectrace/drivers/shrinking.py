"""Shrinks a failure that `drive` has found: looks for fewer steps with which the code fails, too.

A *behaviour* is a sequence of *inputs*, the steps that the test takes, on fresh objects of the
code. A *situation* is the set of the spec's states in which the code may be between two inputs.
Each trial plays a behaviour in the real code, and any shorter one that fails becomes the best.

Leaving steps out is not enough, since later steps depend on earlier ones, as messages do on the
counters that they carry. So there are three phases, each with a budget of steps:

1. Delete inputs: cycles, all of one process, all of one kind, blocks of falling size, and pairs. A
   later input that has become impossible is skipped, or in a *lenient* trial replaced by a similar
   one.
2. Search the situations breadth first from the start, and try the failing kind of step in each.
3. Take short random walks that resemble the failure.

Deletion is repeated after each success of the other two.

`drive` tests real code against a spec. An input's `signature` is its *kind*, such as one action
with any arguments, and `label.actor` is the process that takes it. The one input without a label
only lets the event loop run. A `Plan` has all that is needed to repeat a behaviour: the initial
state, a random seed and the inputs. `Player.play` uses the first two, asks a `Chooser` for each
input until that returns None, and counts all steps in `player.steps`. In the resulting `Behaviour`,
`situations[i]` is the situation before input i, and `error` is the failure, if any.
"""

from __future__ import annotations

import random
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import combinations

from spectrace.core.interface.errors import Error
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.errors import PropertyViolation
from spectrace.drivers.graph import AbstractInput, Plan, Situation
from spectrace.drivers.player import Behaviour, Chooser, Player, list_pytest_outcomes
from spectrace.drivers.strategies import MIN_COST, Walker

# The most steps for each phase.
DELETION_STEPS = 200_000
NEAREST_STEPS = 30_000
WALK_STEPS = 6_000
MAX_LENGTH_FOR_PAIRS = 30
MAX_SITUATIONS = 20_000  # of the search for the nearest failure


class _OutOfTime(Exception):
    pass


class Shrinker:
    """Shrinks one failure within some seconds. `best` is the shortest failure so far."""

    def __init__(self, player: Player, failure: Behaviour, seconds: float) -> None:
        self.player = player
        self.graph = player.graph
        self.best = failure
        self._end = perf_counter() + seconds
        self._tried: set[tuple[object, ...]] = set()

    @property
    def _inputs(self) -> Sequence[AbstractInput]:
        return self.best.plan.inputs

    def is_repeatable(self) -> bool:
        behaviour = self._play_safely(self.best.plan, follow(self._inputs, is_lenient=False))
        return behaviour is not None and behaviour.error is not None

    def shrink(self) -> None:
        try:
            self._delete_steps()
            if self._search_nearest():
                self._delete_steps()
            while self._walk():
                self._delete_steps()
        except _OutOfTime:
            pass

    def _try(self, inputs: Sequence[AbstractInput], is_lenient: bool = False) -> bool:
        """Plays these inputs. If they give a shorter failure, makes it `best` and returns True."""
        key = (self.best.plan.start, self.best.plan.seed, is_lenient, *inputs)
        if key in self._tried:
            return False
        self._tried.add(key)
        return self._is_better(self._play(self.best.plan, follow(inputs, is_lenient)))

    def _play(self, plan: Plan, choose: Chooser) -> Behaviour | None:
        if perf_counter() > self._end:
            raise _OutOfTime
        return self._play_safely(plan, choose)

    def _play_safely(self, plan: Plan, choose: Chooser) -> Behaviour | None:
        """Plays a behaviour; returns None after an error of the driver or the spec, or a skip.

        Neither these nor `pytest.skip` may hide the failure that was found.
        """
        with suppress(Error, *list_pytest_outcomes()):
            return self.player.play(plan, choose)
        return None

    def _is_better(self, behaviour: Behaviour | None) -> bool:
        """Returns whether a behaviour is a shorter failure, and if so makes it `best`.

        Its error need not be the same as the original one, but a violated property stays.
        """
        if behaviour is None or behaviour.error is None:
            return False
        if _name_property(behaviour) != _name_property(self.best):
            return False
        if len(behaviour.plan.inputs) >= len(self._inputs):
            return False
        self.best = behaviour
        return True

    # leaving steps out

    def _delete_steps(self) -> None:
        limit = self.player.steps + DELETION_STEPS
        is_improved = True
        while is_improved:
            is_improved = False
            for candidate in self._list_deletions():
                if self.player.steps > limit:
                    return
                is_improved |= self._try(candidate) or self._try(candidate, is_lenient=True)

    def _list_deletions(self) -> Iterator[list[AbstractInput]]:
        """Yields shorter lists of inputs, each made from the best failure at that moment."""
        yield from self._without_cycles()
        labels = [input.label for input in self._inputs if input.label]
        for actor in dict.fromkeys(label.actor for label in labels):
            yield [x for x in self._inputs if not x.label or x.label.actor != actor]
        for signature in dict.fromkeys(input.signature for input in self._inputs):
            yield [x for x in self._inputs if x.signature is not signature]
        # Blocks are deleted from the end to the start. Their size is halved while it is above 4.
        # Only the smaller ones are tried at every position.
        size = len(self._inputs) // 2
        while size > 0:
            start = len(self._inputs) - size
            while start >= 0:
                yield [*self._inputs[:start], *self._inputs[start + size :]]
                start = min(start - (size if size > 4 else 1), len(self._inputs) - size)
            size = size // 2 if size > 4 else size - 1
        if len(self._inputs) <= MAX_LENGTH_FOR_PAIRS:
            for pair in combinations(range(len(self._inputs)), 2):
                # The best failure may have become shorter meanwhile.
                if pair[1] < len(self._inputs):
                    yield [x for i, x in enumerate(self._inputs) if i not in pair]

    def _without_cycles(self) -> Iterator[list[AbstractInput]]:
        """Leaves out the steps between two visits of one situation, the longest stretch first.

        At most three stretches are tried from each position.
        """
        position = 0
        while position < len(self.best.situations):
            before = self.best
            situations = before.situations
            later = range(len(situations) - 1, position, -1)
            for end in [i for i in later if situations[i] is situations[position]][:3]:
                yield [*self._inputs[:position], *self._inputs[end:]]
                if self.best is not before:
                    break
            position += 1

    # other ways

    def _search_nearest(self) -> bool:
        """Tries the failing kind of step in the nearest situations, each by a shortest way.

        Returns whether that has found a shorter failure.
        """
        if not self.best.situations or not self._inputs:
            return False
        limit = self.player.steps + NEAREST_STEPS
        failing = self._inputs[-1].signature
        # For each situation of the failure, the inputs after it. A shorter way may lead there.
        suffixes = {s: self._inputs[i:] for i, s in enumerate(self.best.situations)}
        # For each situation found, the inputs of a shortest way to it.
        ways: dict[Situation, list[AbstractInput]] = {self.best.situations[0]: []}
        queue = list(ways)
        is_improved = False
        for situation in queue:
            way = ways[situation]
            is_spent = self.player.steps > limit or len(queue) > MAX_SITUATIONS
            if is_spent or len(way) + 1 >= len(self._inputs):
                break
            suffix = suffixes.get(situation)
            if suffix and len(way) + len(suffix) < len(self._inputs):
                is_improved |= self._try([*way, *suffix])
            for input in situation.inputs:
                target = self._predict(situation, input)
                # The code runs only to try the failing kind of step, or to see where an input
                # leads.
                if target is None or input.signature is failing:
                    is_improved |= self._try([*way, input])
                    # Playing has recorded in `results` where the input led, or None if it ended the
                    # behaviour.
                    target = target or situation.results.get(input)
                if target is not None and target not in ways:
                    ways[target] = [*way, input]
                    queue.append(target)
        return is_improved

    def _predict(self, situation: Situation, input: AbstractInput) -> Situation | None:
        """The next situation, if it is known without running the code."""
        if known := situation.results.get(input):
            return known
        # The spec alone tells only if there is one state, and the code has nothing to decide.
        if self.graph.methods.outputs or self.player.offers_refused or len(situation.nodes) > 1:
            return None
        # A node is a state of the spec, and an edge is a pair (label, next state).
        edges = self.graph.expand(situation.nodes[0])[input]
        if len(edges) > 1:
            return None
        return self.graph.situation((self.graph.node(edges[0][1]),))

    def _walk(self) -> bool:
        """Tries shorter random walks, and says whether one has failed.

        They may begin like the failure, and prefer its kinds of steps.
        """
        rng = random.Random(self.player.steps)
        steps = WALK_STEPS
        while steps > 0 and len(self._inputs) > 1:
            steps -= max(MIN_COST, len(self._inputs))
            walker = _SimilarWalker(rng, self._inputs)
            other = Plan(rng.randrange(len(self.graph.starts)), rng.getrandbits(32))
            if self._is_better(self._play(rng.choice([self.best.plan, other]), walker)):
                return True
        return False


class _SimilarWalker(Walker):
    """A walk that is shorter than a failure, may begin like it, and prefers its kinds of steps."""

    def __init__(self, rng: random.Random, failure: Sequence[AbstractInput]) -> None:
        super().__init__(rng, len(failure) - 1)
        # The prefix is empty or a random beginning of the failure. It is reversed for `pop`.
        self.prefix = list(reversed(failure[: rng.choice([0, rng.randrange(len(failure))])]))
        self.known = {input.signature for input in failure}

    def pick(self, situation: Situation) -> AbstractInput:
        while self.prefix:
            input = self.prefix.pop()
            if situation.offers(input, is_busy=False):
                return input
        # Up to four inputs are drawn, until one is of a kind that occurs in the failure.
        for _ in range(4):
            input = super().pick(situation)
            if input.signature in self.known:
                break
        return input


def _name_property(failure: Behaviour) -> str | None:
    return failure.error.property.name if isinstance(failure.error, PropertyViolation) else None


def follow(inputs: Sequence[AbstractInput], is_lenient: bool) -> Chooser:
    """Returns a chooser that takes these inputs, and skips those that are not possible.

    is_lenient: replace such an input by one of the same action, if possible of the same process.
    """
    remaining = iter(inputs)

    def choose(situation: Situation, is_busy: bool) -> AbstractInput | None:
        for wanted in remaining:
            if situation.offers(wanted, is_busy):
                return wanted
            if is_lenient and (similar := _find_similar(wanted, situation.inputs)):
                return similar
        return None

    return choose


def _find_similar(wanted: AbstractInput, inputs: Sequence[AbstractInput]) -> AbstractInput | None:
    same_kind = [other for other in inputs if other.signature is wanted.signature]
    for other in same_kind:
        if wanted.label and other.label and other.label.actor == wanted.label.actor:
            return other
    return same_kind[0] if same_kind else None


def repeat(player: Player, plan: Plan, fires_timers: bool = False) -> Behaviour:
    """Plays the inputs of a plan again, skipping those that are not possible."""
    return player.play(plan, follow(plan.inputs, is_lenient=False), fires_timers)
