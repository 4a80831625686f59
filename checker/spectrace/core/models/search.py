"""Paths through a `StateMachine`, and the breadth-first search of all tools that run in Python."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass

from spectrace.core.models.machine import State, Step


@dataclass(slots=True, eq=False, repr=False)
class Path:
    """A state and the steps that led to it. Paths share their prefixes."""

    state: State
    previous: Path | None = None
    step: Step | None = None
    depth: int = 0
    from_start: bool = True
    """Does it begin in an initial state?"""

    @property
    def level(self) -> int:
        return self.depth + 1

    @property
    def before(self) -> State | None:
        """The state before the last step."""
        return self.previous.state if self.previous else None

    def then(self, step: Step) -> Path:
        """The path with one more step. Raises the error of a step that has one."""
        return Path(step.require_state(), self, step, self.depth + 1, self.from_start)

    def unwind(self) -> tuple[State, list[Step]]:
        """The first state, and the steps from there."""
        steps = []
        path = self
        while path.previous and path.step:
            steps.append(path.step)
            path = path.previous
        return path.state, steps[::-1]


def search_breadth_first[N](
    starts: Iterable[N],
    expand: Callable[[N], Iterable[N]],
    key: Callable[[N], Hashable] | None = None,
) -> Iterator[N]:
    """Yields the first node with each key, nearest first, as soon as it is found.

    The nodes are expanded in the same order, and only as far as the caller reads.
    """
    seen = set()
    queue = deque[N]()
    found = starts
    while True:
        for node in found:
            identity = node if key is None else key(node)
            if identity not in seen:
                seen.add(identity)
                queue.append(node)
                yield node
        if not queue:
            return
        found = expand(queue.popleft())
