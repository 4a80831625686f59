"""The data structures for logs with very many nodes or keys agree with naive ones, and copy
little.
"""

from __future__ import annotations

import random
from collections import deque
from typing import Any

import pytest

from spectrace.core.spec.typed.values import Map
from spectrace.logs.compiled.layered import MIN_LAYERED_KEYS, LayeredMap, layer_large_maps
from spectrace.logs.events.causality import CausalOrder
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files.lines import LogLine


def test_layered_maps_are_maps() -> None:
    r = random.Random(1)
    keys = range(MIN_LAYERED_KEYS)
    plain = Map(dict.fromkeys(keys, 0))
    quick = layer_large_maps({"x": Map(dict.fromkeys(keys, 0))})["x"]
    past: list[tuple[Map, Any]] = []
    for _ in range(600):
        past.append((plain, quick))
        if r.random() < 0.1:
            new = {k: r.randrange(3) for k in r.sample(keys, 3)}
            plain = plain.among(new)
            quick = quick.among(new)
        else:
            k = r.choice(keys)
            v = r.randrange(3)
            plain = plain.set(k, v)
            quick = quick.set(k, v)
        assert isinstance(quick, LayeredMap)
        k = r.choice(keys)
        assert (
            quick[k] == plain[k] == quick.get(k)
            and k in quick
            and len(quick) == len(plain)
            and -1 not in quick
        )
        other, quick_other = r.choice(past[-12:])
        assert sorted(quick.new(quick_other)) == sorted(plain.new(other))
        assert (quick == quick_other) == (plain == other) == (quick_other == quick) and (
            quick != quick_other
        ) == (plain != other)
        assert quick != quick_other or hash(quick) == hash(quick_other)
    assert (
        quick == plain
        and plain == quick
        and dict(quick) == dict(plain)
        and list(quick.items()) == list(plain.items())
    )
    assert (
        quick.image() == plain.image()
        and {**quick} == {**plain}
        and Map(quick) == plain
        and repr(quick) == repr(plain)
    )


def test_a_layered_map_copies_few_keys() -> None:
    """An update copies about the square root of the number of keys, on average."""
    n = 10_000
    x: Any = LayeredMap(dict.fromkeys(range(n), 0))
    copied = 0
    for k in range(n):
        y = x.set(k, 1)
        copied += len(y._overlay) + (n if y._base is not x._base else 0)
        x = y
    assert copied < 3 * n * n**0.5


class NaiveOrder:
    """Finds the next event by scanning all queues."""

    def __init__(self, by: str) -> None:
        self.by = by
        self.queues = dict[Any, deque[LogEvent]]()
        self.last = dict[str, int]()
        self.ids = set[Any]()

    def is_ready(self, e: LogEvent) -> bool:
        if self.by == "pairs":
            return e.data.get("got", MISSING) is MISSING or e.data["got"] in self.ids
        return all(self.last.get(n, 0) >= k or n == str(e.node) for n, k in e.clock.items())

    def first(self) -> LogEvent | None:
        heads = [q[0] for q in self.queues.values() if q]
        return min(
            (e for e in heads if self.is_ready(e)), key=lambda e: (e.time, e.seq), default=None
        )

    def has_queued_cause(self, e: LogEvent) -> bool:
        others = (f for q in self.queues.values() for f in q if f.clock and f.node != e.node)
        return any(f.clock[str(f.node)] <= e.clock.get(str(f.node), 0) for f in others)

    def forced(self) -> LogEvent | None:
        heads = sorted((q[0] for q in self.queues.values() if q), key=lambda e: e.seq)
        return next(
            (e for e in heads if e.clock and not self.has_queued_cause(e)),
            heads[0] if heads else None,
        )

    def take(self, e: LogEvent) -> None:
        next(q for q in self.queues.values() if q and q[0] is e).popleft()
        self.ids |= {e.data["sent"]} if "sent" in e.data else set()
        if e.clock:
            self.last[str(e.node)] = e.clock[str(e.node)]


def random_events(r: random.Random, by: str) -> list[LogEvent]:
    """Events of nodes that exchange messages.  A few are missing, and the rest may be reordered."""
    clocks: dict[int, dict[str, int]] = {n: {} for n in range(r.randint(1, 6))}
    on_way: list[tuple[int, dict[str, int]]] = []
    out = []
    for i in range(r.randint(1, 40)):
        node = r.choice(list(clocks))
        data = {}
        clock = clocks[node]
        if on_way and r.random() < 0.5:
            data["got"], other = on_way.pop(r.randrange(len(on_way)))
            clock = {n: max(clock.get(n, 0), other.get(n, 0)) for n in clock | other}
        clock = clocks[node] = {**clock, str(node): clock.get(str(node), 0) + 1}
        if r.random() < 0.5:
            data["sent"] = i
            on_way.append((i, clock))
        e = LogEvent(
            [LogLine("log", i + 1, data)], data, node, clock=clock if by == "clock" else {}
        )
        e.time = r.choice([0.0, float(i)])
        if r.random() < 0.95:
            out.append(e)
    keys = {id(e): (e.clock.get(str(e.node), 0), r.random()) for e in out}
    return out if r.random() < 0.3 else sorted(out, key=lambda e: keys[id(e)])


@pytest.mark.verdict
@pytest.mark.slow
def test_causal_order_agrees_with_a_naive_scan() -> None:
    forced = 0
    for seed in range(400):
        r = random.Random(seed)
        by = r.choice(["clock", "pairs"])
        events = random_events(r, by)
        naive = NaiveOrder(by)
        known = CausalOrder(
            by,
            lambda d: [d["sent"]] if "sent" in d else [],
            lambda d: d.get("got", MISSING),
            True,
        )
        while True:
            for _ in range(r.randint(0, 4)):
                if events:
                    e = events.pop(0)
                    known.add(e, e.node)
                    naive.queues.setdefault(e.node, deque()).append(e)
            chosen = known.first()
            assert chosen is naive.first()
            if chosen is None and not events:
                chosen = known.forced()
                forced = forced + 1
                assert chosen is naive.forced()
                if chosen is None:
                    break
            if chosen is not None:
                known.take(chosen)
                naive.take(chosen)
        assert not known.waiting
    assert forced > 500  # 400 of these calls only find that no event is left
