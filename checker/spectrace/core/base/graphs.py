"""Searches in a graph that a function describes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

T = TypeVar("T")


def reachable_from(start: Iterable[T], following: Callable[[T], Iterable[T]]) -> set[T]:
    """All nodes that can be reached from `start`."""
    reached = set(start)
    todo = list(reached)
    while todo:
        new = set(following(todo.pop())) - reached
        reached |= new
        todo += new
    return reached


def strong_components(
    nodes: set[int], list_targets: Callable[[int], Iterable[int]]
) -> Iterator[set[int]]:
    """The strongly connected components of the subgraph with these nodes (Kosaraju's algorithm)."""
    before: dict[int, set[int]] = {n: set() for n in nodes}
    after = {n: nodes.intersection(list_targets(n)) for n in nodes}
    for n in nodes:
        for t in after[n]:
            before[t].add(n)
    remaining = set(nodes)
    for n in reversed(_postorder(after)):
        if n in remaining:
            part = reachable_from([n], lambda m: before[m] & remaining)
            remaining.difference_update(part)
            yield part


def _postorder(after: dict[int, set[int]]) -> list[int]:
    """The nodes in the order in which a depth-first search finishes them."""
    finished: list[int] = []
    seen: set[int] = set()
    todo = [(n, False) for n in after]
    while todo:
        n, is_finished = todo.pop()
        if is_finished:
            finished.append(n)
        elif n not in seen:
            seen.add(n)
            todo.append((n, True))
            todo += [(target, False) for target in after[n]]
    return finished
