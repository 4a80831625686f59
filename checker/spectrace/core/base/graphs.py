"""Searches in a directed graph, which a function gives as the successors of each node."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator


def reachable_from[T](start: Iterable[T], following: Callable[[T], Iterable[T]]) -> set[T]:
    """All nodes that can be reached from `start`."""
    reached = set(start)
    todo = list(reached)
    while todo:
        new = set(following(todo.pop())) - reached
        reached |= new
        todo += new
    return reached


def find_path[T](first: T, last: T, following: Callable[[T], Iterable[T]]) -> list[T]:
    """A shortest path with both of its ends; an empty list if there is none."""
    previous = {first: first}
    queue = deque([first])
    while last not in previous:
        if not queue:
            return []
        node = queue.popleft()
        for target in following(node):
            if target not in previous:
                previous[target] = node
                queue.append(target)
    path = [last]
    while path[-1] != first:
        path.append(previous[path[-1]])
    return path[::-1]


def strong_components[T](nodes: set[T], following: Callable[[T], Iterable[T]]) -> Iterator[set[T]]:
    """The strongly connected components of the subgraph with these nodes."""
    return find_components(nodes, lambda node: nodes.intersection(following(node)))


def find_components[T](
    start: Iterable[T], following: Callable[[T], Iterable[T]], min_size: int = 1
) -> Iterator[set[T]]:
    """The strongly connected components that can be reached from `start`.

    This is Gabow's path-based algorithm. A depth-first search puts the nodes on `stack`, and
    `roots` divides that into runs which are known to be strongly connected. An edge back into the
    stack closes a cycle, and so merges all runs from its target on. When the search leaves the
    first node of a run, that run is a component.
    """
    position: dict[T, int] = {}  # in `stack`; -1 once the node's component is known
    stack: list[T] = []
    roots: list[int] = []
    for first in list(start):
        path = [] if first in position else [(first, iter(following(first)))]
        while path:
            node, targets = path[-1]
            if node not in position:
                position[node] = len(stack)
                roots.append(len(stack))
                stack.append(node)
            for target in targets:
                if target not in position:
                    path.append((target, iter(following(target))))
                    break
                while 0 <= position[target] < roots[-1]:
                    roots.pop()
            else:
                path.pop()
                if roots[-1] == position[node]:
                    component = set(stack[roots[-1] :])
                    del stack[roots.pop() :]
                    position.update(dict.fromkeys(component, -1))
                    if len(component) >= min_size:
                        yield component
