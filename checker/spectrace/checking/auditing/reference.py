"""A search by the reference interpreter that tries to refute a `holds` for safety properties.

It has no limit of its own: run it under a `Meter`. After `WorkLimitExceeded` its counts are valid,
but the breadth-first search cannot continue.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Iterator
from random import Random

from spectrace.base.meter import Meter
from spectrace.checking.auditing.interface import Path, Reference

UNITS_PER_VARIABLE = 2  # the work of hashing and copying a state


class ReferenceSearch:
    """Reaches states breadth first and along random walks. Its methods raise `Refuted`."""

    def __init__(self, reference: Reference, meter: Meter, max_depth: int | None = None) -> None:
        """`max_depth`: the claim is only about traces of at most this many steps."""
        self.reference = reference
        self.meter = meter
        self.max_depth = max_depth
        self.checked: set[Hashable] = set()
        self.depth = 0  # the most steps from an initial state that were checked
        self.transitions = 0  # from the states that were expanded
        self.complete = False  # has the breadth-first search checked every state?
        self._initial = self.initial_paths()
        self._queued: set[Hashable] = set()
        self._queue: deque[Path] = deque()

    def search(self, pause_at: float = float("inf")) -> None:
        """Searches breadth first.

        It returns early once the meter reads `pause_at`; a later call continues.
        """
        for path in self._initial:
            self._enqueue(path)
            if self.meter.spent >= pause_at:
                return
        while self._queue:
            if self.meter.spent >= pause_at:
                return
            for path in self.expand(self._queue.popleft()):
                self._enqueue(path)
        self.complete = True

    def walk(self, random: Random, max_steps: int) -> None:
        """Follows random steps from a random initial state."""
        path = next(self.initial_paths(random), None)
        for _ in range(max_steps):
            if path is None or path.depth == self.max_depth:
                return
            path = self._take_random_step(path, random)

    def initial_paths(self, random: Random | None = None) -> Iterator[Path]:
        """Checks and yields the initial states within the bound; with `random`, at most one."""
        for path in map(Path, self.reference.list_initial(random)):
            if self.check_step(path) and self.check_state(path):
                yield path

    def expand(self, path: Path) -> Iterator[Path]:
        """Checks the steps from a state and their targets, and yields those to continue from."""
        if path.depth != self.max_depth:
            yield from filter(self.check_state, self.list_successors(path))

    def list_successors(self, path: Path) -> list[Path]:
        """Checks the steps from a state, and returns those that stay within the bound."""
        steps = [step for steps in self.reference.list_steps(path, None) for step in steps]
        self.transitions += len(steps)
        return list(filter(self.check_step, steps))

    def check_step(self, path: Path) -> bool:
        """Checks the last step. Returns whether it stays within the bound."""
        return self.reference.check_step(path)

    def check_state(self, path: Path) -> bool:
        """Checks the last state. Returns whether to continue from it."""
        self.meter.spend(1 + UNITS_PER_VARIABLE * len(path.state))
        key = self.reference.key(path)
        if key not in self.checked:
            self.reference.check_state(path)
            self.checked.add(key)
            if path.from_start:
                self.depth = max(self.depth, path.depth)
        return True

    def _enqueue(self, path: Path) -> None:
        key = self.reference.key(path)
        if key not in self._queued:
            self._queued.add(key)
            self._queue.append(path)

    def _take_random_step(self, path: Path, random: Random) -> Path | None:
        """Takes a step of the first action, in random order, that changes the state.

        That is cheaper than trying all.
        """
        for steps in self.reference.list_steps(path, random):
            if changes := [step for step in steps if step.state != path.state]:
                following = random.choice(changes)
                if self.check_step(following) and self.check_state(following):
                    return following
        return None
