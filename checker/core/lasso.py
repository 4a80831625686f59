"""Finds short counterexamples to temporal properties: a lasso, which is a path to a state and a fair cycle from there.

The state graph is given as a function: `steps(state)` yields the steps to other states, each with its target (None: outside the
graph) and the fairness conditions (liveness.py) that it meets."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from itertools import islice, pairwise
from operator import eq

from spectrace.checker.core.liveness import FairnessCondition

MAX_STEMS = 300  # the most stems for which a cycle is searched
MAX_SEARCH_STEPS = 50_000  # stop looking for a shorter lasso after this many steps

Steps = Callable[[int], Iterable[tuple[int | None, frozenset[FairnessCondition]]]]
Walk = list[tuple[int, frozenset[FairnessCondition]]]  # the states of a path, each with the conditions that the step to it meets


@dataclass
class Lasso:
    """`stem`: the states from an initial one to the start of the cycle.  `cycle`: the path back to that state; empty if nothing
    more happens.  `fair`: why each fairness condition holds: ("taken", i) if step i of the cycle meets it, ("impossible", i) if
    no such step is enabled in state i of the cycle."""

    stem: list[int]
    cycle: Walk
    fair: dict[FairnessCondition, tuple[str, int]]


def shortest_paths(
    start: Iterable[int], steps: Callable[[int], Iterable[int]], goal: Callable[[int], bool]
) -> Iterator[list[int]]:
    """A shortest path from `start` to each goal, the nearest goal first."""
    before: dict[int, int | None] = dict.fromkeys(start)
    todo = deque(before)
    while todo:
        at = todo.popleft()
        if goal(at):
            path: list[int] = []
            here: int | None = at
            while here is not None:
                path.append(here)
                here = before[here]
            yield path[::-1]
        for target in steps(at):
            if target not in before:
                before[target] = at
                todo.append(target)


def stems(
    initial: Iterable[int], begins: Collection[int], stays: Collection[int], ends: Collection[int], steps: Steps
) -> Iterator[list[int]]:
    """Shortest paths to each of `ends` that visit a state of `begins` and from there on stay in `stays`."""

    def phases(node: int) -> Iterable[int]:  # state n is node 2n before the visit to `begins`, and node 2n + 1 after it
        n, begun = divmod(node, 2)
        if not begun and n in begins and n in stays:
            yield 2 * n + 1
        for target, _ in steps(n):
            if target is not None and (not begun or target in stays):
                yield 2 * target + begun

    for path in shortest_paths((2 * n for n in initial), phases, lambda node: node % 2 == 1 and node // 2 in ends):
        states = [node // 2 for node in path]
        yield [n for i, n in enumerate(states) if i == 0 or n != states[i - 1]]


def least(stems: Iterable[list[int]], cycle: Callable[[int], Cycle]) -> Lasso | None:
    """The shortest lasso found within MAX_STEMS and MAX_SEARCH_STEPS.  `stems` are sorted by length; `cycle` finds a cycle from
    the last state of one.  None if there are no stems."""
    best: Lasso | None = None
    steps_examined = 0
    for stem in islice(stems, MAX_STEMS):
        if best and (steps_examined > MAX_SEARCH_STEPS or len(stem) > len(best.stem) + len(best.cycle)):
            break
        found = cycle(stem[-1])
        steps_examined += found.steps_examined
        if best is None or len(stem) + len(found.path) < len(best.stem) + len(best.cycle):
            best = Lasso(stem, found.path, found.fair())
    return best


class Cycle:
    """Finds a fair cycle within a set of states that a fair behaviour can visit infinitely often.

    `inside`: is a state in that set?  `visits`: the cycle must have a state for which this is true.  `targets`: the successors of
    a state, if they are cheaper to compute than `steps`.  `same`: do two numbers denote the same state?
    """

    def __init__(
        self,
        start: int,
        inside: Callable[[int], bool],
        visits: Callable[[int], bool],
        steps: Steps,
        targets: Callable[[int], Iterable[int]] | None = None,
        same: Callable[[int, int], bool] = eq,
    ) -> None:
        self.inside, self.visits, self.steps, self.same = inside, visits, steps, same
        self.targets = targets or (lambda n: (target for target, _ in steps(n) if target is not None))
        self.start, self.path, self.steps_examined = start, list[tuple[int, frozenset[FairnessCondition]]](), 0
        while missing := self._missing():
            self._extend(missing)
            if not self._missing():
                self._close()

    @property
    def states(self) -> list[int]:
        return [self.start, *(n for n, _ in self.path)]

    def _possible(self, n: int) -> frozenset[FairnessCondition]:
        return frozenset(p for _, conditions in self.steps(n) for p in conditions)

    def _missing(self) -> list[Callable[[int, frozenset[FairnessCondition], int], bool]]:
        """The requirements that the path does not meet yet, each as a test: does a step (from, conditions, to) meet it?"""
        states = self.states
        wanted: list[Callable[[int, frozenset[FairnessCondition], int], bool]] = []
        if not any(map(self.visits, states)):
            wanted.append(lambda _, __, to: self.visits(to))
        taken = frozenset(p for _, conditions in self.path for p in conditions)
        possible = [self._possible(n) for n in states]
        for p in sorted(frozenset().union(*possible) - taken, key=lambda p: p.order):
            if p.strong:
                wanted.append(lambda _, conditions, __, p=p: p in conditions)  # type: ignore[misc]
            elif all(p in found for found in possible):
                wanted.append(lambda _, conditions, to, p=p: p in conditions or p not in self._possible(to))  # type: ignore[misc]
        return wanted

    def _extend(self, missing: list[Callable[[int, frozenset[FairnessCondition], int], bool]]) -> None:
        """Extends the path to the nearest step that meets a requirement; of several, the one that meets most."""
        here = self.states[-1]
        before: dict[int, tuple[int, frozenset[FairnessCondition]] | None] = {here: None}
        level, best = [here], (0, here, here, frozenset[FairnessCondition]())
        while level and not best[0]:
            following = []
            for n in level:
                for target, conditions in self.steps(n):
                    self.steps_examined += 1
                    if target is None or not self.inside(target):
                        continue
                    met = sum(test(n, conditions, target) for test in missing)
                    if met > best[0]:
                        best = met, n, target, conditions
                    if target not in before:
                        before[target] = n, conditions
                        following.append(target)
            level = following
        met, n, target, conditions = best
        assert met, "no fair behaviour stays in this set of states"
        self._append_path(before, n)
        self.path.append((target, conditions))

    def _append_path(self, before: dict[int, tuple[int, frozenset[FairnessCondition]] | None], to: int) -> None:
        path: Walk = []
        while (last := before[to]) is not None:
            path.append((to, last[1]))
            to = last[0]
        self.path += path[::-1]

    def _close(self) -> None:
        """Extends the path to the start of the cycle."""
        back = next(shortest_paths([self.states[-1]], self._targets_inside, lambda n: self.same(n, self.start)))
        for n, to in pairwise(back):
            self.path.append((to, next(conditions for target, conditions in self.steps(n) if target == to)))

    def _targets_inside(self, n: int) -> Iterator[int]:
        for target in self.targets(n):
            self.steps_examined += 1
            if self.inside(target):
                yield target

    def fair(self) -> dict[FairnessCondition, tuple[str, int]]:
        """Why each fairness condition holds, see Lasso."""
        states = self.states
        found: dict[FairnessCondition, tuple[str, int]] = {}
        for p in sorted(frozenset().union(*map(self._possible, states)), key=lambda p: p.order):
            step = next((i for i, (_, conditions) in enumerate(self.path) if p in conditions), None)
            if step is not None:
                found[p] = "taken", step
            else:
                found[p] = "impossible", next(i for i, n in enumerate(states) if p not in self._possible(n))
        return found
