"""Sets of clock offsets, as difference bound matrices over whole numbers."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import product

Offsets = tuple[int, ...]  # for each node, by how much its clock is ahead


@dataclass(frozen=True)
class Zone:
    """`bounds[a][b]` is the largest value of `offsets[a] - offsets[b]`. No zone is empty."""

    bounds: tuple[tuple[int, ...], ...]

    @staticmethod
    def up_to(limit: int, nodes: int) -> Zone:
        return Zone(tuple(tuple(limit * (a != b) for b in range(nodes)) for a in range(nodes)))

    def around(self, node: int) -> Zone:
        """Of a zone from `up_to`, the part in which only one clock differs from the others."""
        rows = enumerate(self.bounds)
        return Zone(
            tuple(tuple(x * (node in (a, b)) for b, x in enumerate(row)) for a, row in rows)
        )

    def contains(self, offsets: Offsets) -> bool:
        rows = zip(offsets, self.bounds)
        return all(a - b <= bound for a, row in rows for b, bound in zip(offsets, row))

    def restrict(self, a: int, b: int, bound: int) -> Zone | None:
        """The part in which `offsets[a] - offsets[b] <= bound`, if there is one."""
        bounds = self.bounds
        if bounds[a][b] <= bound:
            return self
        if bounds[b][a] + bound < 0:
            return None
        rows = (tuple(map(min, row, (row[a] + bound + x for x in bounds[b]))) for row in bounds)
        return Zone(tuple(rows))

    def join(self, other: Zone) -> Zone:
        """The smallest zone that contains both."""
        return Zone(tuple(tuple(map(max, x, y)) for x, y in zip(self.bounds, other.bounds)))

    def split(self) -> list[Zone]:
        """Two halves, or none if the zone is a single point."""
        bounds = self.bounds
        pairs = product(range(len(bounds)), repeat=2)
        width, a, b = max((bounds[a][b] + bounds[b][a], a, b) for a, b in pairs)
        middle = bounds[a][b] - (width + 1) // 2
        halves = self.restrict(a, b, middle), self.restrict(b, a, -middle - 1)
        return [x for x in halves if x and width]

    def choose(self) -> Offsets:
        """Round numbers near the centre, which leaves room for the events that are still unread."""
        offsets = [0]
        for a in range(1, len(self.bounds)):
            low = max(x - self.bounds[b][a] for b, x in enumerate(offsets))
            high = min(x + self.bounds[a][b] for b, x in enumerate(offsets))
            margin = (high - low) // 3
            offsets.append(_choose_round(low + margin, high - margin))
        return tuple(offsets)


def _choose_round(low: int, high: int) -> int:
    step: int = 10 ** len(str(max(-low, high)))
    while high // step * step < low:
        step //= 10
    return high // step * step
