"""Tracks the states of a spec in which some code may be, for `validate`, `watch` and drivers.

Code rarely reports all that it does. Suppose it reports `Put` without the value, which may be 1
or 2. Then there are two *candidates*, x = 1 and x = 2. If it next reports `Get(2)`, the first has
no such step and is dropped. Steps that the code never reports are *silent*: any number of them may
come before a reported one. The code is wrong once no candidate is left.

A candidate is a state with whatever its user adds, such as the messages in flight or its path.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice


@dataclass
class Tracker[C]:
    """Computes the next candidates from the last ones, which its user keeps."""

    key: Callable[[C], Hashable]
    limit: int
    on_limit: Callable[[], None]
    """A callback for more than `limit` candidates. Unless it raises, the excess is dropped."""
    subsumes: Callable[[C, C], bool] | None = None
    """Of two candidates with one key, does the first make the second needless? By default, yes."""
    on_merge: Callable[[C, C], None] | None = None
    """Gets each new candidate that is needless, and the one that stands for it."""
    most: int = 1
    """The largest number of candidates so far."""

    def advance(self, candidates: Iterable[C], step: Callable[[C], Iterable[C]]) -> list[C]:
        """The candidates after a reported step. `step` gives the outcomes that fit the report."""
        found: list[C] = []
        for candidate in candidates:
            found += step(candidate)
            if len(found) > 4 * self.limit:  # all outcomes together may not fit into memory
                found = self.distinct(found)
        return self.distinct(found)

    def distinct(self, candidates: list[C]) -> list[C]:
        """Returns the candidates without the needless ones, and at most `limit` of them."""
        if len(candidates) < 2:  # the key of a large state is costly
            return candidates
        if self.subsumes:
            kept: dict[Hashable, list[C]] = {}
            for candidate in candidates:
                self._add(kept, candidate)
            return self._list_within_limit(kept)
        firsts: dict[Hashable, C] = {}
        for candidate in candidates:
            first = firsts.setdefault(self.key(candidate), candidate)
            if first is not candidate and self.on_merge:
                self.on_merge(candidate, first)
        return self.truncate(list(firsts.values()))

    def close(self, candidates: Sequence[C], silent: Callable[[C], Iterable[C]]) -> list[C]:
        """The candidates after any number of silent steps, nearest first."""
        kept: dict[Hashable, list[C]] = {}
        size = 0
        queue = deque(candidates)
        while queue and size <= self.limit:
            for after in silent(queue.popleft()):
                if not kept:  # mostly there is no silent step, and no key is needed
                    size = sum(self._add(kept, candidate) or 0 for candidate in candidates)
                if (growth := self._add(kept, after)) is not None:
                    size += growth
                    queue.append(after)
        return self._list_within_limit(kept) if kept else list(candidates)

    def list_layers(self, layer: list[C], silent: Callable[[C], Iterable[C]]) -> Iterator[list[C]]:
        """Yields the new candidates after one silent step, then those after two, and so on."""
        kept: dict[Hashable, list[C]] = {}
        size = sum(self._add(kept, candidate) or 0 for candidate in layer)
        while layer and size <= self.limit:
            successors = (after for candidate in layer for after in silent(candidate))
            new = (after for after in successors if self._add(kept, after) is not None)
            layer = list(islice(new, self.limit + 1 - size))
            size += len(layer)
            self.most = max(self.most, size)
            yield layer
        if size > self.limit:
            self.on_limit()

    def _add(self, kept: dict[Hashable, list[C]], new: C) -> int | None:
        """Adds a candidate to those `kept` by key, and removes the ones that it subsumes.

        Returns by how much their number grows, or None if the new one is needless.
        """
        subsumes = self.subsumes
        rivals = kept.setdefault(self.key(new), [])
        for rival in rivals:
            if subsumes is None or subsumes(rival, new):
                if self.on_merge:
                    self.on_merge(new, rival)
                return None
        count = len(rivals)
        if subsumes and rivals:
            rivals[:] = [rival for rival in rivals if not subsumes(new, rival)]
        rivals.append(new)
        return len(rivals) - count

    def _list_within_limit(self, kept: dict[Hashable, list[C]]) -> list[C]:
        return self.truncate([candidate for rivals in kept.values() for candidate in rivals])

    def truncate(self, candidates: list[C]) -> list[C]:
        self.most = max(self.most, len(candidates))
        if len(candidates) > self.limit:
            self.on_limit()
            del candidates[self.limit :]
        return candidates
