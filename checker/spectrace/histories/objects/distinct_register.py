"""Finds a linearization of a register whose written values are distinct, in almost linear time.

A write, the reads of its value, and the compare-and-sets that continue from it must take effect
without another write in between. They form a *block*. A block can come next if all its calls are
before every response in the other blocks that remain (Gibbons and Korach, *Testing shared
memories*, 1997). Without failed compare-and-sets, any such block will do.

A failed one that expected 5 must come before 5 is written, or after it is replaced:

    write 5   |----|
    read 5            |----|
    cas 5 7                    |----|     failed, so the next block has to start by its end
    write 6                 |--------------------|

The search meets such a *deadline* with the most urgent block that has been called by then, or with
an update that has timed out. Once the writes have an order, quick_search.py places the rest.
It can only accept: every other verdict is left to the graph and the full search.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterator
from dataclasses import dataclass, field
from itertools import pairwise

from spectrace.histories.objects.operations import NEVER, ClientOperation
from spectrace.histories.objects.plain_register import Call
from spectrace.histories.objects.quick_search import Interval, find_order

LOOK_AHEAD = 200  # blocks, by their first response, among which the next one is sought
MAX_RETREATS = 2_000  # without getting further


@dataclass(eq=False, slots=True)
class _Version:
    """A value, with the times of its write and its reads."""

    value: Hashable = None
    call: int = -1  # of its write
    first_end: int = NEVER  # NEVER if nothing shows that it was ever written
    last_call: int = -1
    parent: _Version | None = None  # the one that its compare-and-set expected
    children: list[_Version] = field(default_factory=list)
    misses: list[ClientOperation] = field(default_factory=list)  # compare-and-sets that failed


class _Block:
    def __init__(self, first: _Version) -> None:
        self.versions = [first]
        while following := [x for x in self.versions[-1].children if x.first_end < NEVER]:
            self.versions.append(following[0])
        self.first_end = first.first_end
        self.last_call = max(version.last_call for version in self.versions)

    def find_deadline(self, start_by: int, end_by: int) -> int:
        """A miss that is called before the last write can come before it, and sets no deadline."""
        last = self.versions[-1]
        written_by = min(last.first_end, end_by if self.versions[1:] else min(start_by, end_by))
        return min((miss.ret for miss in last.misses if miss.call > written_by), default=NEVER)


def order_versions(intervals: list[Interval], initial: Hashable) -> list[ClientOperation] | None:
    """Returns a linearization, or None. The values in the calls must be comparable with `==`."""
    versions = _collect_versions(intervals)
    start = versions[initial]
    start.value, start.first_end = initial, -1
    blocks = [_Block(x) for x in versions.values() if x.call >= 0 and not x.parent]
    if (sequence := _order_blocks(_Block(start), blocks)) is None:
        return None
    following = dict(pairwise(version.value for block in sequence for version in block.versions))
    written = set(following.values())

    def after(value: Hashable, call: Call) -> tuple[Hashable, ...]:
        action, compared, new = call
        if action in ("read", "differ"):
            return (value,) if (value == compared) == (action == "read") else ()
        is_next = value in following and following[value] == new
        return (new,) if is_next and (action == "write" or value == compared) else ()

    taken = [x for x in intervals if x[0] < NEVER or x[3][2] in written]
    found = find_order(taken, initial, after, 2 * len(taken) + 1)
    return found[1] if found else None


def _collect_versions(intervals: list[Interval]) -> dict[Hashable, _Version]:
    versions = defaultdict[Hashable, _Version](_Version)
    for end, call, _, (action, compared, written), operation in intervals:
        if action == "differ":
            versions[compared].misses.append(operation)
            continue
        version = versions[compared if action == "read" else written]
        version.first_end = min(version.first_end, end)
        version.last_call = max(version.last_call, call)
        if action != "read":
            version.value, version.call = written, call
        if action == "cas":
            version.parent = versions[compared]
            version.parent.children.append(version)
    # A version was written before its child was, and so has taken effect if that has.
    for version in sorted(versions.values(), key=lambda x: x.first_end):
        while version.parent and version.parent.first_end > version.first_end:
            version.parent.first_end = version.first_end
            version = version.parent
    return versions


def _order_blocks(first: _Block, blocks: list[_Block]) -> list[_Block] | None:
    """Searches depth first. `waiting` and `spare` have their most urgent block last."""
    spare = [block for block in blocks if block.first_end == NEVER]
    spare.sort(key=lambda block: -block.last_call)
    waiting = [block for block in blocks if block.first_end < NEVER]
    waiting.sort(key=lambda block: -block.first_end)

    def find_first_end() -> int:
        return waiting[-1].first_end if waiting else NEVER

    def take_next(previous: _Block, deadline: int) -> Iterator[tuple[_Block, int]]:
        """Yields each block that may follow, with its own deadline, and then puts it back."""
        timed_out = [_Block(x) for x in previous.versions[-1].children if deadline < NEVER]
        sources = (timed_out, LOOK_AHEAD), (waiting, LOOK_AHEAD), (spare, int(deadline < NEVER))
        places = ((x, len(x) - n - 1) for x, most in sources for n in range(min(most, len(x))))
        for source, at in places:
            block = source.pop(at)
            if block.versions[0].call < deadline and block.last_call < find_first_end():
                own = block.find_deadline(deadline, find_first_end())
                if block.last_call < own:
                    yield block, own
            source.insert(at, block)

    sequence = [first]
    deadline = first.find_deadline(-1, find_first_end())
    choices = [take_next(first, deadline)]
    furthest = retreats = 0
    while waiting or deadline < NEVER:
        while (choice := next(choices[-1], None)) is None:
            del choices[-1], sequence[-1]
            retreats += 1
            if not choices or retreats > MAX_RETREATS:
                return None
        block, deadline = choice
        sequence.append(block)
        choices.append(take_next(block, deadline))
        if len(sequence) > furthest:
            furthest, retreats = len(sequence), 0
    return sequence
