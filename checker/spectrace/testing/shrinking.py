"""Looks for a shorter behaviour in which the code fails, too.

Leaving steps out is not enough, since later steps depend on earlier ones, as messages do on the
counters that they carry. So the nearest situations are searched as well, and short walks are tried.
"""

from __future__ import annotations

import random
import time
from collections.abc import Iterator, Sequence
from itertools import combinations

from spectrace.testing.errors import DriverError
from spectrace.testing.graph import Plan, Situation, Stimulus
from spectrace.testing.player import Behaviour, Chooser, Player
from spectrace.testing.strategies import MIN_COST, Walker

# The most steps for each phase.
DELETION_STEPS = 200_000
NEAREST_STEPS = 30_000
WALK_STEPS = 6_000
MAX_LENGTH_FOR_PAIRS = 30
MAX_SITUATIONS = 20_000  # of the search for the nearest failure


class _OutOfTime(Exception):
    pass


class Shrinker:
    """`best` is the shortest failure so far."""

    def __init__(self, player: Player, failure: Behaviour, seconds: float) -> None:
        self.player = player
        self.graph = player.graph
        self.best = failure
        self._end = time.perf_counter() + seconds
        self._tried: set[tuple[object, ...]] = set()

    @property
    def _stimuli(self) -> Sequence[Stimulus]:
        return self.best.plan.stimuli

    def is_repeatable(self) -> bool:
        try:
            return repeat(self.player, self.best.plan).error is not None
        except DriverError:
            return False

    def shrink(self) -> None:
        try:
            self._delete_steps()
            if self._search_nearest():
                self._delete_steps()
            while self._walk():
                self._delete_steps()
        except _OutOfTime:
            pass

    def _try(self, stimuli: Sequence[Stimulus], is_lenient: bool = False) -> bool:
        """Plays these steps, and says whether that is a shorter failure."""
        key = (self.best.plan.start, self.best.plan.seed, is_lenient, *stimuli)
        if key in self._tried:
            return False
        self._tried.add(key)
        return self._is_better(self._play(self.best.plan, _follow(stimuli, is_lenient)))

    def _play(self, plan: Plan, choose: Chooser) -> Behaviour | None:
        if time.perf_counter() > self._end:
            raise _OutOfTime
        try:
            return self.player.play(plan, choose)
        except DriverError:
            return None  # it must not hide the failure that was found

    def _is_better(self, behaviour: Behaviour | None) -> bool:
        if behaviour is None or behaviour.error is None:
            return False
        if len(behaviour.plan.stimuli) >= len(self._stimuli):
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

    def _list_deletions(self) -> Iterator[list[Stimulus]]:
        """Each candidate is made from the failure that is the best at that moment."""
        yield from self._without_cycles()
        labels = [stimulus.label for stimulus in self._stimuli if stimulus.label]
        for actor in dict.fromkeys(label.actor for label in labels):
            yield [s for s in self._stimuli if not s.label or s.label.actor != actor]
        for signature in dict.fromkeys(stimulus.signature for stimulus in self._stimuli):
            yield [s for s in self._stimuli if s.signature is not signature]
        size = len(self._stimuli) // 2
        while size > 0:
            start = len(self._stimuli) - size
            while start >= 0:
                yield [*self._stimuli[:start], *self._stimuli[start + size :]]
                start = min(start - (size if size > 4 else 1), len(self._stimuli) - size)
            size = size // 2 if size > 4 else size - 1
        if len(self._stimuli) <= MAX_LENGTH_FOR_PAIRS:
            for pair in combinations(range(len(self._stimuli)), 2):
                if pair[1] < len(self._stimuli):
                    yield [s for i, s in enumerate(self._stimuli) if i not in pair]

    def _without_cycles(self) -> Iterator[list[Stimulus]]:
        """Leaves out the steps between two visits of one situation, the longest stretch first."""
        position = 0
        while position < len(self.best.situations):
            before = self.best
            situations = before.situations
            later = range(len(situations) - 1, position, -1)
            for end in [i for i in later if situations[i] is situations[position]][:3]:
                yield [*self._stimuli[:position], *self._stimuli[end:]]
                if self.best is not before:
                    break
            position += 1

    # other ways

    def _search_nearest(self) -> bool:
        """Tries the failing kind of step in the nearest situations, each by a shortest way."""
        if not self.best.situations or not self._stimuli:
            return False
        limit = self.player.steps + NEAREST_STEPS
        failing = self._stimuli[-1].signature
        suffixes = {s: self._stimuli[i:] for i, s in enumerate(self.best.situations)}
        ways: dict[Situation, list[Stimulus]] = {self.best.situations[0]: []}
        queue = list(ways)
        is_improved = False
        for situation in queue:
            way = ways[situation]
            is_spent = self.player.steps > limit or len(queue) > MAX_SITUATIONS
            if is_spent or len(way) + 1 >= len(self._stimuli):
                break
            suffix = suffixes.get(situation)
            if suffix and len(way) + len(suffix) < len(self._stimuli):
                is_improved |= self._try([*way, *suffix])
            for stimulus in situation.stimuli:
                target = self._predict(situation, stimulus)
                if target is None or stimulus.signature is failing:
                    is_improved |= self._try([*way, stimulus])
                    target = target or situation.results.get(stimulus)
                if target is not None and target not in ways:
                    ways[target] = [*way, stimulus]
                    queue.append(target)
        return is_improved

    def _predict(self, situation: Situation, stimulus: Stimulus) -> Situation | None:
        """The next situation, if it is known without running the code."""
        if known := situation.results.get(stimulus):
            return known
        if self.graph.methods.outputs or len(situation.nodes) > 1:
            return None
        edges = self.graph.expand(situation.nodes[0])[stimulus]
        if len(edges) > 1:
            return None
        return self.graph.situation((self.graph.node(edges[0][1]),))

    def _walk(self) -> bool:
        """Shorter walks, which begin like the failure and prefer its kinds of steps."""
        rng = random.Random(self.player.steps)
        steps = WALK_STEPS
        while steps > 0 and len(self._stimuli) > 1:
            steps -= max(MIN_COST, len(self._stimuli))
            walker = _SimilarWalker(rng, self._stimuli)
            other = Plan(rng.randrange(len(self.graph.starts)), rng.getrandbits(32))
            if self._is_better(self._play(rng.choice([self.best.plan, other]), walker)):
                return True
        return False


class _SimilarWalker(Walker):
    def __init__(self, rng: random.Random, failure: Sequence[Stimulus]) -> None:
        super().__init__(rng, len(failure) - 1)
        self.prefix = list(reversed(failure[: rng.choice([0, rng.randrange(len(failure))])]))
        self.known = {stimulus.signature for stimulus in failure}

    def pick(self, situation: Situation) -> Stimulus:
        while self.prefix:
            stimulus = self.prefix.pop()
            if stimulus in situation.stimuli:
                return stimulus
        for _ in range(4):
            stimulus = super().pick(situation)
            if stimulus.signature in self.known:
                break
        return stimulus


def _follow(stimuli: Sequence[Stimulus], is_lenient: bool) -> Chooser:
    """Takes the steps that are possible.

    is_lenient: replace another step by one of the same action and process, if there is one.
    """
    remaining = iter(stimuli)

    def choose(situation: Situation, is_busy: bool) -> Stimulus | None:
        for wanted in remaining:
            if situation.offers(wanted, is_busy):
                return wanted
            if is_lenient and (similar := _find_similar(wanted, situation.stimuli)):
                return similar
        return None

    return choose


def _find_similar(wanted: Stimulus, stimuli: Sequence[Stimulus]) -> Stimulus | None:
    same_kind = [other for other in stimuli if other.signature is wanted.signature]
    for other in same_kind:
        if wanted.label and other.label and other.label.actor == wanted.label.actor:
            return other
    return same_kind[0] if same_kind else None


def repeat(player: Player, plan: Plan, fires_timers: bool = False) -> Behaviour:
    return player.play(plan, _follow(plan.stimuli, is_lenient=False), fires_timers)
