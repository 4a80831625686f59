"""Looks for one explanation of a log, depth first, where keeping all candidates is costly.

If ten lines each say that some worker of twenty has started, there are 184,756 candidates, and any
of them will do. So this search follows one, and goes back only where it is stuck. It can only
accept: a rejection needs all candidates, and is left to the search that keeps them (search.py).

The two run in turns. This one gets a small share of the other's work, so that a rejection is not
much slower. It also earns a turn whenever it passes a choice, which the other has to pay for in
full. Work is counted in steps, so every run finds the same explanation.

A wrong guess may show only much later, and going back choice by choice then takes too long. So the
search first prefers steps that change the state. After some dead ends it starts again, and prefers
those that change nothing; and so on, with growing patience. It remembers all dead ends.

It goes back only so far. Earlier choices are final, which keeps the memory bounded.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from itertools import pairwise
from math import inf

from spectrace.logs.events.event import LogEvent
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.footprints import Footprint, depends_on
from spectrace.logs.validation.plan_runner import TooManyInstances
from spectrace.logs.validation.rules import DecodedEvent, EventRule
from spectrace.logs.validation.search import LogSearch
from spectrace.logs.validation.suspects import Furthest

MIN_CANDIDATES = 16  # fewer are cheap to keep
MIN_STEPS = 200  # and so are more, until they have taken so many steps
MIN_REPAIRED = 1000  # the candidates from which `Repairing` takes turns too
LAST_ALLOWANCE = 2000  # steps, before an inconclusive result
SHARE = 0.1
FIRST_HIDDEN = 256  # configurations between two events, beyond which it waits for another turn
FREE_EVENTS = 300  # the first ones that it passes need no share
PATIENCE = 4  # dead ends before the first restart
MAX_RETREAT = 500  # events
MAX_KEPT = 50_000  # configurations to go back to


@dataclass(slots=True)
class Level:
    """The configurations before one event."""

    untried: list[Config] = field(default_factory=list)  # the last one is being tried
    dead_ends: set[Hashable] = field(default_factory=set)
    decoded: DecodedEvent | None = None  # None until it is read, and at the end of the log
    tries: int = 0  # of the last configuration: first without needless hidden steps, then with them
    preferences: set[bool] = field(default_factory=set)  # with which the event was tried


class DepthFirst:
    """Runs a search of its own. `commit` gets the configuration before each event, once final."""

    def __init__(
        self,
        search: LogSearch,
        initial: list[Config],
        events: Iterator[tuple[LogEvent, EventRule]],
        commit: Callable[[list[Config]], None],
        furthest: Furthest,
    ) -> None:
        self._furthest = furthest
        self._search = search
        self._events = events
        self._commit = commit
        self._levels = deque([Level(initial[::-1])])
        self._depth = 0  # an index of `_levels`, or -1 once it has given up
        self._kept = len(initial)
        self._credit = 0.0
        self._allowance = 0
        self._max_hidden = FIRST_HIDDEN
        self._free_events = FREE_EVENTS if search.has_footprints else inf
        self._prefers_change = True
        self._patience = PATIENCE
        self._dead_ends = 0  # since the last new event or restart
        self._max_tries = 2 if search.rules.silent_rules or search.rules.unlogged else 1

    def resume(self, steps: int, allowance: int = 0) -> bool:
        """Takes a turn after some steps of the other search. Returns whether the log is explained.

        The explanation is then the `frontier` of its search. Raises UsageError.

        With an `allowance` of steps, the turn lasts while it reaches new events: each restores a
        share of these.
        """
        search = self._search
        self._credit = max(self._credit + SHARE * steps, allowance or -inf)
        self._allowance = allowance
        try:
            while self._credit > 0 and self._depth >= 0 and not search.frontier:
                self._visit(self._levels[self._depth])
        except TooManyInstances:  # perhaps of a silent step that only a wrong guess has needed
            self._depth = -1
        if not search.frontier or search.statistics.is_void or search.order.misordered:
            return False
        while len(self._levels) > 1:
            self._commit_first()
        return True

    def _visit(self, level: Level) -> None:
        search = self._search
        if not level.untried:
            self._depth -= 1
            return
        config = level.untried[-1]
        # The key of a large state is costly, so a search that never goes back computes none.
        is_known = level.dead_ends and self._identify(config) in level.dead_ends
        if is_known or level.tries == self._max_tries:
            level.dead_ends.add(self._identify(level.untried.pop()))
            level.tries = 0
            self._kept -= 1
            self._dead_ends += 1
            if self._dead_ends > self._patience:
                self._restart()
            return
        level.tries += 1
        is_new = self._prefers_change not in level.preferences
        level.preferences.add(self._prefers_change)
        if level.decoded is None and (event := next(self._events, None)):
            self._read(level, *event)
        if level.decoded:
            self._descend(config, level.decoded, level.tries > 1, is_new)
        elif self._depth >= 0:
            search.frontier = search.finish([config])

    def _restart(self) -> None:
        for level in self._levels:
            level.tries = 0
        self._depth = self._dead_ends = 0
        self._kept = len(self._levels[0].untried)
        self._patience *= 2
        self._prefers_change = not self._prefers_change

    def _identify(self, config: Config) -> Hashable:
        return self._search.tracker.key(config), config.used

    def _read(self, level: Level, event: LogEvent, rule: EventRule) -> None:
        level.decoded = self._search.decode(level.untried, event, rule)
        if level.decoded is None:
            self._depth = -1
            self._furthest.note(self._search, event, level.untried[-1:])
            if self._furthest.dead_end is event:  # it is wrong in every state
                self._furthest.accuse(event, level.untried[-1:])
        self._search.note_explained(event, rule)
        self._levels.append(Level())
        if self._credit < self._allowance:
            self._credit += SHARE * self._allowance
        self._dead_ends = 0

    def _descend(self, config: Config, decoded: DecodedEvent, thorough: bool, is_new: bool) -> None:
        search = self._search
        search.position = decoded.event.seq
        search.thorough = thorough
        steps = search.enabled_steps
        successors = self._place(config, decoded)
        if successors is None:
            self._credit -= search.enabled_steps - steps
            self._levels[self._depth].tries -= 1
            return
        self._furthest.note(search, decoded.event, [] if successors else [config])
        is_new &= search.enabled_steps - steps < len(successors) + MIN_STEPS  # else it was costly
        if is_new and len(successors) > 1:
            self._credit += len(successors)
        elif is_new and self._free_events:
            self._free_events -= 1
        else:
            self._credit -= 1 + search.enabled_steps - steps
        if len(successors) > 1:
            successors.sort(key=lambda x: (x.state == config.state) == self._prefers_change)
            successors.sort(key=lambda x: sum(x.used))
        self._depth += 1
        self._levels[self._depth].untried = successors[::-1]
        self._kept += len(successors)
        self._commit_old()

    def _place(self, config: Config, decoded: DecodedEvent) -> list[Config] | None:
        """Returns the successors, or None if the event has to be tried again with more room.

        Twenty silent expiries lead to a million states, for which the solver should not wait.
        """
        search = self._search
        tracker = search.hidden_tracker
        states = search.binding.states
        tracker.limit = states if self._allowance else min(self._max_hidden, states)
        cut = search.statistics.cut
        successors = search.place([config], decoded)
        if tracker.most <= tracker.limit or tracker.limit == states:
            return successors
        search.statistics.cut = cut
        self._max_hidden *= 8
        return None

    def _commit_old(self) -> None:
        while self._depth > MAX_RETREAT or (self._depth and self._kept > MAX_KEPT):
            self._commit_first()

    def _commit_first(self) -> None:
        level = self._levels.popleft()
        self._commit(level.untried[-1:])
        self._kept -= len(level.untried)
        self._depth -= 1


class Repairing(DepthFirst):
    """Where it is stuck, it changes one earlier choice, and keeps the later ones if it can.

    Six jobs are submitted with one of ten priorities, which the log shows only when they finish.
    Going back choice by choice tries a million combinations to correct the first, and this tries
    sixty. It gives up where no single change helps.
    """

    # May only several changes together pass the event? That is likely if it compares a value, such
    # as a sum of open amounts, or if a single change has failed at an earlier event.
    _is_entangled = False

    def _visit(self, level: Level) -> None:
        if not next(self._attempts, False):
            self._depth = -1

    @cached_property
    def _attempts(self) -> Iterator[bool]:
        """Pauses after each attempt to pass an event."""
        for event in self._events:
            self._read(self._levels[-1], *event)
            self._is_entangled = False
            starts = self._list_starts()
            for start, config in ((n, x) for n in starts for x in self._levels[n].untried[::-1]):
                has_passed = self._replay(start, config)
                yield True
                if has_passed:
                    break
            else:
                # It has not tried hidden steps and other orders where they were not needed.
                has_tried_all = self._max_tries == 1 and not self._search.reorders
                if self._depth >= 0 and has_tried_all and not self._is_entangled:
                    self._furthest.accuse(event[0], self._levels[self._depth].untried[-1:])
                return
        self._search.frontier = self._search.finish(self._levels[-1].untried[-1:])

    def _list_starts(self) -> Iterator[int]:
        """The levels whose choice may affect the last event, the latest first."""
        if self._depth < 0:
            return
        yield self._depth
        search = self._search
        footprints = search.make_footprints(exact=False)
        needed: Footprint = frozenset()
        for n in range(self._depth, -1, -1):
            decoded = self._levels[n].decoded
            assert decoded
            own = footprints.of_event(decoded)
            if not needed or search.refusals or search.reorders or depends_on(needed, own):
                needed |= own
                if n + 1 < self._depth:
                    yield n + 1
        yield 0

    def _replay(self, start: int, config: Config) -> bool:
        """Follows a configuration from its level, and adopts the path if it passes all events."""
        search = self._search
        levels = [self._levels[n] for n in range(start, len(self._levels))]
        path = [sorted(levels[0].untried, key=lambda x: x is config)]
        for level, following in pairwise(levels):
            assert level.decoded
            search.position = level.decoded.event.seq
            successors = search.place(path[-1][-1:], level.decoded)
            self._furthest.note(search, level.decoded.event, [] if successors else path[-1][-1:])
            self._credit -= 1 + len(successors)
            if not successors:
                is_compared = bool(level.decoded.before or level.decoded.after)
                self._is_entangled |= is_compared or following is not levels[-1]
                return False
            chosen = list(map(_list_choices, following.untried[-1:]))
            path.append(sorted(successors, key=lambda x: _list_choices(x) in chosen))
        for level, configs in zip(levels, path, strict=True):
            self._kept += len(configs) - len(level.untried)
            level.untried = configs
        self._depth += 1
        self._commit_old()
        return True


def _list_choices(config: Config) -> list[object]:
    moves = config.trail.moves if config.trail else ()
    return [(step.action.name, step.arguments) for _, step, _ in moves]
