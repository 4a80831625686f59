"""Indexes all events of a log in advance, so that the search knows which are worth postponing.

The logs of several nodes leave the order of concurrent events open. The search (orders.py) reads
events in one order, where each has a *position* (`seq`), and covers the others by letting events
wait. A later event *may overtake* an earlier one if the clocks allow that it happened first.

An event has to wait only for a later event that may overtake it and on which it may depend, as
judged by their *footprints*, the parts of the state that they read and write. Otherwise it can
happen first in every order that explains the log, and the other orders need not be tried: a
partial-order reduction. The position of the last such event is its *horizon*. For example:

    position 0   node a reads x      horizon 2: it may have seen the write
    position 1   node b writes y     no horizon: it happens at once
    position 2   node b writes x

Finding that needs the future, so the log is read once more before the complete search. This pass
also finds the restarts of killed processes. The *binding* is the user's file that maps lines to
steps of the spec. With `[unlogged]` in it, such a process may have taken a *last step* that left no
line, at any time after its previous event.

A footprint is a set of accesses (footprints.py). An `Access` has a *target*, such as the variable
`term`; the *key* of a cell, such as the a of `term[a]`, or ANY for all cells; and a *mode*, such as
READ. `order.may_wait(e, f)` says whether the later event f may overtake e.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.runtime import dataclass
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.order import Ordering
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.files.lines import Log
from spectrace.logs.validation.footprints import (
    ANY,
    CONFLICTS,
    Access,
    Footprint,
    Footprints,
    Mode,
    depends_on,
)
from spectrace.logs.validation.rules import BindingRules, DecodedEvent

# A chain is the events of one node, which cannot overtake one another.
Positions = dict[Any, list[int]]  # by chain
Overtakers = dict[Any, int]  # by chain, the position of the last event that may overtake one
ALL_CELLS = object()  # the key under which the accesses to any one cell of a variable are listed
# These two are accesses to made-up targets, so that the index finds their conflicts like any
# others.
VISIBLE = Access(("properties",), ANY, Mode.WRITE)  # the event changes what a property reads
START = Access(("start",), ANY, Mode.READ)  # the event needs a valid initial state


@dataclass(frozen=True)
class RestartEvent:
    """An event with which a killed process restarts.

    `previous` is the position of the process's event before it, or -1.
    """

    decoded: DecodedEvent
    previous: int
    footprint: Footprint  # of its last step


class Lookahead:
    """An index of all events of the logs, by what they access. Call `read` first.

    Two independent events lead to the same state in either order, but a property may fail in only
    one of the states between them. `checked_from` says whether that matters:

        None         the reduction ignores properties, so a rejection only counts if no property has
                     refused a step
        a position   events that change what a property reads are VISIBLE. Each waits for its
                     last VISIBLE overtaker, if that is at or after this position.
    """

    def __init__(
        self, rules: BindingRules, order: Ordering, footprints: Footprints, checked_from: int | None
    ) -> None:
        self.rules = rules
        self.order = order
        self.checked_from = checked_from
        self.footprints = footprints
        self.find_footprint: Callable[[DecodedEvent], Footprint] = footprints.of_event
        self.conflicts = CONFLICTS  # for each mode, those of earlier accesses that it depends on
        # (target, mode) → key of the cell → chain → positions of the events with that access
        self.index: dict[tuple[Hashable, Mode], dict[Any, Positions]] = defaultdict(dict)
        self.chains: dict[Any, list[LogEvent]] = defaultdict(list)
        self.depends = lru_cache(1 << 16)(self._depends)
        self.restarts: dict[Any, list[RestartEvent]] = defaultdict(list)
        self.last: LogEvent | None = None
        # The caller sets this before `read` if all initial states violate a property. Then every
        # event depends on those whose lines set a part of the initial state.
        self.has_wrong_start = False
        # The events that send and receive each message id. They are kept only with [unlogged].
        self.sends: dict[Any, list[LogEvent]] = defaultdict(list)
        self.receipts: dict[Any, list[LogEvent]] = defaultdict(list)

    def read(self, logs: list[Log]) -> None:
        """Reads the logs up to their end or their first error, which is left to the search."""
        previous: dict[Any, int] = {}  # for each node, the position of its latest event
        # Some rules are derived from the lines themselves, as for TLA+ without a binding.
        with suppress(UsageError):
            self.rules.complete(self.order.events(logs))
        with suppress(UsageError):
            for e in self.order.events(logs):
                kind = self.rules.kind(e)
                if kind is None:  # the binding ignores the event
                    continue
                self.last = e
                # The search ends at an event with a value that the spec does not have.
                with suppress(ForeignValue):
                    if self.rules.is_restart(e):
                        decoded = self.rules.decode(e, kind)
                        footprint = self.footprints.of_last_step(decoded)
                        restart = RestartEvent(decoded, previous.get(e.node, -1), footprint)
                        self.restarts[e.node].append(restart)
                    if self.rules.unlogged and self.rules.has_message_ids:
                        self._add_ids(e)
                    if self.order.reorders:
                        self._add(e, self.footprint(self.rules.decode(e, kind)))
                previous[e.node] = e.seq
        self.conflicts = self.footprints.find_conflicts(self.index)

    def _add_ids(self, e: LogEvent) -> None:
        sent_ids, received_id = self.order.message_ids
        light = replace(e, lines=[], data={})
        for message_id in sent_ids(e.data):
            self.sends[message_id].append(light)
        if (message_id := received_id(e.data)) is not MISSING:
            self.receipts[message_id].append(light)

    def count_unsent(self, has_copies: bool) -> int:
        """Returns the number of receipts that no send of their id precedes in every order.

        Only these can need a step that left no line.

        has_copies: a receipt uses up its message, unlike in a set network. Then the nth receipt of
        an id needs the nth send, and otherwise the first send serves all.
        """
        count = 0
        for message_id, receipts in self.receipts.items():
            sends = self.sends[message_id]
            for n, receipt in enumerate(receipts):
                send = next(iter(sends[n : n + 1] if has_copies else sends), None)
                if send is None or send.seq >= receipt.seq or self.order.may_wait(send, receipt):
                    count += 1
        return count

    def _add(self, e: LogEvent, footprint: Footprint) -> None:
        chain = (e.source,) if e.node is None else e.node  # without a node, its file is the chain
        self.chains[chain].append(replace(e, lines=[], data={}))  # `may_wait` reads neither
        for access in footprint:
            by_key = self.index[access.target, access.mode]
            by_key.setdefault(access.key, {}).setdefault(chain, []).append(e.seq)
            if access.key is not ANY:  # for those that access the whole variable
                by_key.setdefault(ALL_CELLS, {}).setdefault(chain, []).append(e.seq)

    def footprint(self, decoded: DecodedEvent) -> Footprint:
        """Returns the accesses of an event, with START and VISIBLE where they apply."""
        footprint = self.find_footprint(decoded)
        if self.has_wrong_start:
            footprint |= {START._replace(mode=Mode.WRITE) if decoded.sets else START}
        if self.checked_from is not None and self.footprints.is_visible(footprint):
            return footprint | {VISIBLE}
        return footprint

    def find_overtakers(self, e: LogEvent) -> Overtakers:
        """Returns for each chain the position of its last event that may overtake `e`."""
        overtakers = {}
        for name, chain in self.chains.items():
            # `start` is the chain's first event after e, and `end` the first from there that cannot
            # overtake e. In reality, no later one can then either, but `may_wait` may still allow
            # it. So the bisection may end too late, though never too early. That is sound: a later
            # horizon only keeps more orders.
            start = bisect_right(chain, e.seq, key=lambda f: f.seq)
            end = bisect_left(chain, True, start, key=lambda f: not self.order.may_wait(e, f))
            if end > start:
                overtakers[name] = chain[end - 1].seq
        return overtakers

    def horizon(self, overtakers: Overtakers, footprint: Footprint) -> int:
        """Returns the position of the last overtaker on which an event may depend.

        The arguments are the event's own. If it need not wait, the result is -1 or some other
        position before the event.
        """
        # A last step can happen at any time, so no two events are independent.
        if self.restarts or not overtakers:
            return max(overtakers.values(), default=-1)
        horizon = max((self._find_last(overtakers, x) for x in footprint - {VISIBLE}), default=-1)
        if VISIBLE in footprint and self.is_checked(last := self._find_last(overtakers, VISIBLE)):
            return max(horizon, last)
        return horizon

    def has_conflicts(self) -> bool:
        """May any event depend on one of another chain?"""
        # With these bounds, `_find_last` searches whole chains. The bound -1 leaves one out.
        ends = {name: chain[-1].seq for name, chain in self.chains.items()}
        return any(
            self._find_last(ends | {chain: -1}, Access(target, key, mode)) >= 0
            for (target, mode), by_key in self.index.items()
            for key in by_key.keys() - {ALL_CELLS}
            for chain in by_key[key]
        )

    def is_checked(self, position: int) -> bool:
        return self.checked_from is not None and position >= self.checked_from

    def _depends(self, later: Footprint, earlier: Footprint) -> bool:
        """Could it matter, properties aside, that one event comes after the other?"""
        return bool(self.restarts) or depends_on(later - {VISIBLE}, earlier, self.conflicts)

    def _find_last(self, overtakers: Overtakers, access: Access) -> int:
        """Returns the position of the last event that conflicts with an access, or -1.

        Each chain is searched from its start up to its position in `overtakers`, so the result need
        not be an overtaker: it may lie before the event that has the access.
        """
        last = -1
        for mode in self.conflicts[access.mode]:
            by_key = self.index.get((access.target, mode))
            # An access to a whole variable meets all others, and one to a cell those to that cell.
            for key in (ANY, ALL_CELLS if access.key is ANY else access.key) if by_key else ():
                for chain, positions in (by_key or {}).get(key, {}).items():
                    if end := bisect_right(positions, overtakers.get(chain, -1)):
                        last = max(last, positions[end - 1])
        return last

    def coming_restarts(self, position: int, waiting: set[int]) -> Iterator[RestartEvent]:
        """Yields the restarts that are the next event of their process.

        The events up to `position` have been read, and have happened unless their positions are in
        `waiting`. These processes are dead at that point, or may still take their last step.
        """
        first_open = min(waiting, default=position + 1)
        for restarts in self.restarts.values():
            start = bisect_left(restarts, first_open, key=lambda r: r.decoded.event.seq)
            # Of those that were not read yet, only the first can be the next event.
            end = bisect_right(restarts, position, key=lambda r: r.decoded.event.seq) + 1
            for restart in restarts[start:end]:
                own = restart.decoded.event.seq
                is_next = restart.previous <= position and restart.previous not in waiting
                if is_next and (own > position or own in waiting):
                    yield restart
