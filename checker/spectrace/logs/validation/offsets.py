"""Finds constant offsets of the nodes' clocks, for `max_offset` of a binding.

A log is accepted only by an ordinary validation with fixed offsets. These come from

1. a guess (interleavings.py), which takes about one pass over a correct log;
2. a search of all orders, which narrows the zone of possible offsets. If none is left, no offsets
   explain the log. If the centre of the zone fails, its halves are searched in turn.

Nodes that seldom interact have too many consistent cuts. Their log is still rejected if an
`uncertainty` as large as the limit does not explain it, since that search skips the orders of
independent events.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import reduce
from statistics import median_low

from spectrace.core.interface.machine import to_decimal
from spectrace.core.interface.runtime import perf_counter
from spectrace.logs.events.binding import OrderSection
from spectrace.logs.events.order import add_exactly
from spectrace.logs.validation.interleavings import GaveUp, Interleaver, Stamped
from spectrace.logs.validation.plan_runner import TooManyInstances
from spectrace.logs.validation.request import Request
from spectrace.logs.validation.results import LogResult
from spectrace.logs.validation.turns import Turns
from spectrace.logs.validation.validate import Validation
from spectrace.logs.validation.zones import Offsets, Zone

# The events that each stage may try: so many for each of the log, plus MIN_TRIES.
GUESSING_TRIES = 4
COMPLETE_TRIES = 40
MIN_TRIES = 30_000
RANKS = {"inconclusive": 0, "reject": 1, "accept": 2}  # of the result to report
NEVER = 10**24  # stands for an infinite deadline


def find_offsets(validation: Validation) -> LogResult:
    """Validates logs whose binding has a `max_offset`. Raises UsageError."""
    started = perf_counter()
    result = _OffsetSearch(validation).run()
    result.seconds = perf_counter() - started
    return result


class _OffsetSearch:
    def __init__(self, validation: Validation) -> None:
        self._asked = validation.binding.order
        self._validation = validation.with_order(replace(self._asked, max_offset=0.0))
        self._results: dict[Offsets, LogResult] = {}
        self._prepare(thorough=False)

    def _prepare(self, thorough: bool) -> None:
        """Reads the events for a new search."""
        validation = self._validation
        request = Request(Turns(validation), postponed=[])
        complete = Request(request.turns, thorough=True, kept_from=0, needs_all_states=True)
        search = validation.prepare(complete if thorough else request)
        search.reorders = False  # it is given one order at a time
        search.order.splits_nodes = True
        self._initial = validation.start(search)
        self._end = None
        events: list[Stamped] = []
        order, counts = search.order, validation.make_result(search)
        search.survey = None
        for e, kind in validation.events(search, counts):
            if e.is_end:
                self._end = search.rules.decode_end(e)
            elif e.node is not None:
                events.append(Stamped(e, kind, e.node, e.time, min(order.find_deadline(e), NEVER)))
            else:  # such as a header, which comes first
                self._initial = self._initial and search.advance(self._initial, e, kind)
        first = events[0].event if events else None
        self._limit = order.to_unit(self._asked.max_offset, first, "max_offset") if first else 0
        self._uncertainty = order.find_uncertainty(first) if first else 0
        self._given, self._guesses = order.offsets, order.guesses
        self._count = len(events)
        self._steps = Interleaver(search, events, self._limit)

    def run(self) -> LogResult:
        if len(self._steps.nodes) < 2 or not self._initial:
            return self._validation.run()
        result = self._validate(self._guess())
        if result.verdict == "accept":
            return result
        is_refuted = result.verdict == "reject" and result.search.refuted
        try:
            if not is_refuted and (accepted := self._search_zones()):
                return accepted
            is_certain = True
        except GaveUp, TooManyInstances:
            is_certain = self._fails_with_uncertainty()
        self._validate(self._steps.furthest[1])
        result = max(self._results.values(), key=lambda x: (RANKS[x.verdict], x.explained))
        if is_certain and result.verdict == "reject":
            result.search.order.guesses.append(
                "no other offsets within `max_offset` explain the log"
            )
        elif result.verdict == "reject":
            result.verdict = "inconclusive"
            result.why = "no offsets were found, and there are too many to rule out"
        return result

    def _guess(self) -> Offsets:
        steps = self._steps
        steps.allow(GUESSING_TRIES * self._count + MIN_TRIES)
        with suppress(GaveUp, TooManyInstances):
            steps.guess_offsets(self._initial)
        if steps.search.statistics.is_void:
            self._validation.outside = False
            self._prepare(thorough=False)
            return self._guess()
        return steps.furthest[1]

    def _validate(self, offsets: Offsets) -> LogResult:
        if offsets not in self._results:
            usual = median_low(offsets)  # only differences matter, and most clocks are right
            found = {
                node: add_exactly(self._given.get(node, 0), self._steps.to_time(x - usual))
                for node, x in zip(self._steps.nodes, offsets, strict=True)
            }
            order = replace(self._validation.binding.order, offsets=found)
            result = self._results[offsets] = self._validation.with_order(order).run()
            guesses = result.search.order.guesses
            guesses[:] = dict.fromkeys([*guesses, *self._guesses])
        return self._results[offsets]

    def _search_zones(self) -> LogResult | None:
        """Returns an acceptance, or None if no offsets explain the log. Raises GaveUp."""
        self._validation.outside = False
        self._prepare(thorough=True)
        self._steps.allow(COMPLETE_TRIES * self._count + MIN_TRIES)
        search = self._steps.search
        # Without a lookahead, the last steps of killed processes are not tried everywhere.
        is_complete = not search.rules.unlogged
        zones = [self._steps.whole]
        while zones:
            if left := self._narrow(zones.pop()):
                result = self._validate(left.choose())
                if result.verdict == "accept":
                    return result
                self._steps.spend(self._count + MIN_TRIES // 100)
                zones += (halves := left.split())
                is_complete &= bool(halves) or result.verdict == "reject"
        if search.statistics.cut or not is_complete:
            raise GaveUp
        return None

    def _narrow(self, zone: Zone) -> Zone | None:
        """A zone with all offsets of this one that explain the log, unless there are none."""
        end, search = self._end, self._steps.search
        reached = self._steps.narrow(self._initial, zone)
        ends = [x for config, x in reached if not end or search.happen([config], end)]
        return reduce(Zone.join, ends) if ends else None

    def _fails_with_uncertainty(self) -> bool:
        """That allows each order that some offsets do, if all events may be late by all of it."""
        order = self._validation.binding.order
        is_monotone = all(x.time == x.rank for queue in self._steps.queues for x in queue)
        is_loose = (order.loose, order.received) == (OrderSection.loose, OrderSection.received)
        if not (is_monotone and is_loose):
            return False
        offsets = {node: self._given.get(node, 0) for node in self._steps.nodes}
        wide = add_exactly(self._uncertainty, to_decimal(self._limit))
        lenient = self._validation.with_order(replace(order, uncertainty=wide, offsets=offsets))
        return lenient.rejects_within(COMPLETE_TRIES * self._count + MIN_TRIES)
