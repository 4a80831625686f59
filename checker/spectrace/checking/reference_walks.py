"""Random walks by the reference interpreter of any language.

Each step first chooses an action, by weight, among those that change the state, and then one of its
steps. As a swarm, the walks vary their weights and lengths, but never restart.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import count, islice
from random import Random
from typing import Any, Generic, NamedTuple, TypeVar

from spectrace.checking.walk_options import NO_START, WalkOptions
from spectrace.engines.results import Result, Verdict

SWARM_FACTORS = (0, 1, 1, 16, 16, 16, 16, 256, 256)  # of which each walk draws one for each action
SWARM_LENGTHS = (50, 50, 100, 200, 1000)

W = TypeVar("W")  # a walk
F = TypeVar("F")  # a failure


class Move(NamedTuple):
    """A step that stays within the bound."""

    action: str
    step: Any
    is_stuttering: bool


class ReferenceWalker(ABC, Generic[W, F]):
    """Call `run` once. `result` has the statistics; it and `walks` are valid after an interrupt."""

    def __init__(self, actions: Iterable[str], options: WalkOptions) -> None:
        self.options = options
        self.random = Random(options.seed)
        self.weights = options.weights
        self.walks: list[W] = []
        fired = dict.fromkeys(actions, 0)
        self.result = Result(Verdict.UNKNOWN, exhaustive=False, engine="python", fired=fired)
        self._depth = options.depth
        self._taken: Counter[str] = Counter()

    @abstractmethod
    def draw_start(self) -> W | None:
        """A walk of no steps from a random initial state, if there is one."""

    @abstractmethod
    def check_end(self, walk: W) -> F | None:
        """Checks the last state, and what `expand` has not checked of the last step."""

    @abstractmethod
    def expand(self, walk: W) -> tuple[Sequence[Move], F | None]:
        """The steps from the last state, and any failure among them or deadlock."""

    @abstractmethod
    def extend(self, walk: W, step: Any) -> W: ...

    def should_end(self) -> bool:
        """Is asked after each walk. The spec itself may want the walks to end."""
        return False

    def run(self) -> F | None:
        """Walks until the first failure."""
        for number in islice(count(1), self.options.traces):
            if self.options.swarm:
                self._vary()
            start = self.draw_start()
            if start is None:
                self.result.message = NO_START
                return None
            self.walks.append(start)
            failure = self._walk()
            if failure is not None or self.should_end():
                return failure
            if self.options.progress:
                self.options.progress(number, self.result.transitions)
            if self.options.traces is None and not self.options.swarm:
                del self.walks[:-1]  # they would fill the memory
        return None

    def _vary(self) -> None:
        self._depth = min(self.options.depth, self.random.choice(SWARM_LENGTHS))
        self.weights = {
            name: self.options.weights.get(name, 1.0) * self.random.choice(SWARM_FACTORS)
            for name in self.result.fired
        }

    def _walk(self) -> F | None:
        """Extends the last walk."""
        steps = 0
        while (failure := self.check_end(self.walks[-1])) is None and steps < self._depth:
            moves, failure = self.expand(self.walks[-1])
            move = self._choose(moves)
            if failure is not None or move is None:
                break
            self.walks[-1] = self.extend(self.walks[-1], move.step)
            steps += 1
            self._taken[move.action] += 1
            self.result.fired[move.action] = self._taken[move.action]
            self.result.transitions += 1
            self.result.depth = max(self.result.depth, steps)
        return failure

    def _choose(self, moves: Sequence[Move]) -> Move | None:
        by_action: dict[str, list[Move]] = {}
        for move in moves:
            if move.is_stuttering:  # it counts as fired, but is never chosen
                self.result.fired[move.action] = self.result.fired[move.action] or 1
            elif self.weights.get(move.action, 1.0):
                by_action.setdefault(move.action, []).append(move)
        if not by_action:
            return None
        weights = [self.weights.get(name, 1.0) for name in by_action]
        (chosen,) = self.random.choices(list(by_action.values()), weights)
        return self.random.choice(chosen)
