"""Paths and components agree with the distances of Floyd and Warshall."""

from itertools import pairwise, product
from math import inf
from random import Random

import pytest

from spectrace.core.base.graphs import find_components, find_path, reachable_from

pytestmark = pytest.mark.verdict


def test_random_graphs():
    rng = Random(0)
    nodes = range(7)
    for _ in range(100):
        edges = {node: rng.sample(nodes, rng.randint(0, 2)) for node in nodes}
        distance = {(a, b): 1 if b in edges[a] else inf for a, b in product(nodes, nodes)}
        distance |= {(a, a): 0 for a in nodes}
        for via, a, b in product(nodes, repeat=3):
            distance[a, b] = min(distance[a, b], distance[a, via] + distance[via, b])

        assert reachable_from([0], edges.get) == {b for b in nodes if distance[0, b] < inf}
        for (a, b), length in distance.items():
            path = find_path(a, b, edges.get)
            assert len(path) == (0 if length == inf else length + 1)
            assert all(target in edges[source] for source, target in pairwise(path))
        mutual = {
            frozenset(b for b in nodes if distance[a, b] + distance[b, a] < inf) for a in nodes
        }
        for size in (1, 2):
            found = set(map(frozenset, find_components(nodes, edges.get, size)))
            assert found == {component for component in mutual if len(component) >= size}
