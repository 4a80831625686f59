"""`SharedSequence`: a tuple that shares its items with all sequences that have the same prefix.

When the record of a run is checked, the nodes' replicated logs are long and differ only at their
ends. Plain tuples would be copied and compared in full at each step. Here, all sequences that grow
from one `new_root` are paths in one tree. A `Chain` is a run of items; where a sequence continues
differently, another chain branches off:

    chain 1, start 0:   a b c d       (a, b, c) is chain 1 with n = 3
    chain 2, start 2:       x y       (a, b, x) is chain 2 with n = 3

The time for appending an item, taking a prefix, or comparing two sequences of one root depends at
most on the number of chains on their paths, and not on their lengths. Hashing visits all items.

A SharedSequence equals, and hashes like, the tuple of its items. The underlying tuple is empty, so
C code that reads tuples directly must not be given one.

Invariant: a sequence ends in the chain that has its last item, so two sequences of one root are
equal if and only if they end at the same position of the same chain.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from typing import Any
from weakref import ref


class Chain:
    """A run of items from position `start` on, which grows at its end and never changes otherwise.

    `before`: the chains on the path to it, with their starts in `starts`.
    `forks`: the chains that branch off, by position; weak references, so unused ones are freed.
    `root`: a token that all chains of one tree share.
    """

    __slots__ = ("__weakref__", "before", "forks", "items", "root", "start", "starts")

    def __init__(self, parent: Chain | None, start: int, items: list[Any]) -> None:
        self.start = start
        self.items = items
        self.before: tuple[Chain, ...] = (*parent.before, parent) if parent else ()
        self.starts: tuple[int, ...] = (*parent.starts, parent.start) if parent else ()
        self.root: Any = parent.root if parent else object()
        self.forks: dict[int, list[ref[Chain]]] = {}

    def at(self, i: int) -> Chain:
        """The chain that has the item at a position."""
        return self if i >= self.start else self.before[max(0, bisect_right(self.starts, i) - 1)]

    def fork(self, n: int, x: Any) -> Chain:
        """The chain that continues with item x at position n."""
        alive = [c for r in self.forks.get(n, ()) if (c := r()) is not None]
        branch = next((c for c in alive if c.items[0] == x), None)
        if branch is None:
            branch = Chain(self, n, [x])
            self.forks[n] = [*map(ref, alive), ref(branch)]
        return branch


class SharedSequence(tuple[Any, ...]):
    """The first `n` items on the path to and in a chain."""

    chain: Chain
    n: int

    def __len__(self) -> int:
        return self.n

    def __getitem__(self, key: Any) -> Any:
        if type(key) is slice:
            start, stop, step = key.indices(self.n)
            if step == 1:
                return self.prefix(stop) if start == 0 else tuple(self._between(start, stop))
            return tuple(self)[key]
        i = key + self.n if key < 0 else key
        if not 0 <= i < self.n:
            raise IndexError(key)
        c = self.chain
        if i < c.start:
            c = c.at(i)
        return c.items[i - c.start]

    def prefix(self, n: int) -> SharedSequence:
        """The first n items. `n` is at most the length."""
        if n == self.n:
            return self
        if n > 0:
            return _make_sequence(self.chain.at(n - 1), n)
        root = self.chain.before[0] if self.chain.before else self.chain
        return _make_sequence(root, 0)

    def push(self, x: Any) -> SharedSequence:
        """The sequence with one more item."""
        c = self.chain
        n = self.n
        at = n - c.start
        if at == len(c.items):
            c.items.append(x)
        elif (y := c.items[at]) is not x and y != x:
            c = c.fork(n, x)
        return _make_sequence(c, n + 1)

    def _between(self, start: int, stop: int) -> list[Any]:
        """Collects the items from `start` up to `stop`, chain by chain."""
        items: list[Any] = []
        while start < stop:
            c = self.chain.at(start)
            j = len(c.before) + 1  # the index of the next chain on the path, where `c` is left
            if c is self.chain:
                end = stop
            elif j < len(self.chain.starts):
                end = min(stop, self.chain.starts[j])
            else:
                end = min(stop, self.chain.start)
            items += c.items[start - c.start : end - c.start]
            start = end
        return items

    def __iter__(self) -> Iterator[Any]:
        return iter(self._between(0, self.n))

    def __contains__(self, x: object) -> bool:
        return x in self._between(0, self.n)

    def __add__(self, other: Any) -> Any:
        if not isinstance(other, tuple):
            return NotImplemented
        result = self
        for x in other:
            result = result.push(x)
        return result

    def __radd__(self, other: Any) -> Any:
        return (*other, *self)

    def __eq__(self, other: object) -> bool:
        if type(other) is SharedSequence and other.chain.root is self.chain.root:
            return self.chain is other.chain and self.n == other.n
        return (
            isinstance(other, tuple)
            and len(other) == self.n
            and self._between(0, self.n) == list(other)
        )

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return hash(tuple(self))

    def __lt__(self, other: Any) -> bool:
        return tuple(self) < tuple(other)

    def __repr__(self) -> str:
        return repr(tuple(self))

    def __reduce__(self) -> Any:
        return tuple, (list(self),)


def _make_sequence(chain: Chain, n: int) -> SharedSequence:
    v = tuple.__new__(SharedSequence)
    v.chain = chain
    v.n = n
    return v


def new_root() -> SharedSequence:
    """An empty sequence from which others grow."""
    return _make_sequence(Chain(None, 0, []), 0)


def common_prefix(a: SharedSequence, b: SharedSequence) -> int | None:
    """The length of the common prefix; None if the sequences have different roots."""
    c = a.chain
    d = b.chain
    if c is d:
        return min(a.n, b.n)
    if c.root is not d.root:
        return None
    path_a = (*c.before, c)
    path_b = (*d.before, d)
    shared = 0  # chains on both paths
    for x, y in zip(path_a, path_b, strict=False):
        if x is not y:
            break
        shared += 1
    end_a = path_a[shared].start if shared < len(path_a) else a.n
    end_b = path_b[shared].start if shared < len(path_b) else b.n
    return min(end_a, end_b)
