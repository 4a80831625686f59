"""Tries the orders of events that a log leaves open, such as those of concurrent nodes.

A log is accepted if any order that its clocks allow is a behaviour of the spec. Listing all would
take too long, so events are read in one order, in which each has a *position*. Each happens at once
or *waits*, and waiting events happen after later ones, which *overtake* them. To *happen* is to
take the event's steps in the spec. A *configuration* is a state with its waiting events, and the
*frontier* lists those that the events so far can lead to. A *group* is the configurations with the
same waiting events. For concurrent events A and B that conflict, from the state s:

    after reading A     s with A waiting, and A(s)
    after reading B     B(A(s)) and A(B(s)), as far as the spec allows these steps

A `Lookahead` knows which events conflict, and gives each a *horizon*: the position of the last
event that may overtake it and on which it may depend. Once nothing unread can help a waiting event,
it is *due* and must happen. An event is *ready* if none of its predecessors waits, and *visible* if
it changes what a property reads. Its *footprint* has the parts of the state that it reads and
writes. Its position is `event.seq`. A `PendingEvent` names other events by `number`, in three sets:

    predecessors   the events that the log's clocks put before it
    rivals         the concurrent events on which it may depend
    dependents     the events that have it as a predecessor or as a rival

There are three strategies:

- `GreedyOrder` follows a single order, in which an event waits only if it cannot happen now. It is
  tried first, as it is cheap.
- `AllOrders` is complete: it keeps a configuration for every set of waiting events that a later
  event could make necessary.
- `DeferredOrders` is complete too, and keeps fewer, as it lets no event happen before all that may
  conflict with it are read.

A search that drops configurations at a limit records a *cut*, and can then accept but not reject.

In a log that is ordered by time, the `deadline` of an event is the latest time of one that may
overtake it. It is `inf` if times set no limit, and `-inf` if the event has to keep its place.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import count, takewhile
from math import inf
from typing import Protocol

from spectrace.core.interface.machine import Tracker
from spectrace.core.interface.runtime import replace
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.order import Ordering
from spectrace.logs.validation.configs import Config, PendingEvent, SearchStatistics, Waiting
from spectrace.logs.validation.failures import EventFailures
from spectrace.logs.validation.footprints import ENABLING, Footprints, depends_on
from spectrace.logs.validation.lookahead import VISIBLE, Lookahead
from spectrace.logs.validation.postponing import Postponing
from spectrace.logs.validation.rules import BindingRules, DecodedEvent

MAX_WAITING = 256  # events that wait at the same time
MAX_GREEDY_WAIT = 4096  # events that may overtake one event in the greedy order
STATES_PER_ORDER = 10  # `states` divided by this is the limit on the sets of waiting events
ORDERS_AFTER_LIMIT = 16  # an incomplete search can only accept, so it keeps few

# Numbers the pending events. Positions will not do, as they can repeat in mutated copies of a log.
NUMBERS = count()

Groups = dict[Waiting, list[Config]]


class EventStepper(Protocol):
    """What the strategies need of the search that uses them (search.py).

    rules: the *binding*, the user's file that maps the lines of a log to steps of the spec.
    order: `may_wait(e, f)` says whether the log allows e to happen after f, which was read later.
    failures: collects why events could not happen, to choose the one that a rejection reports.
    tracker: removes duplicates from a list of configurations, and keeps it within its limit.
    checks_properties: whether `happen` checks the properties. The strategies set this.

    `happen` returns the configurations after an event, and none if the spec cannot explain it.
    """

    rules: BindingRules
    order: Ordering
    statistics: SearchStatistics
    failures: EventFailures
    tracker: Tracker[Config]
    position: int
    checks_properties: bool
    postponing: Postponing | None

    def happen(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]: ...

    def make_footprints(self, exact: bool) -> Footprints: ...


class Orders:
    """What all strategies share."""

    def __init__(self, steps: EventStepper) -> None:
        self.steps = steps
        self.order = steps.order

    def _pending(self, decoded: DecodedEvent, waiting: Iterable[PendingEvent]) -> PendingEvent:
        """Makes the record of a new event, with the waiting ones that it may not overtake."""
        earlier = {
            w.number for w in waiting if not self.order.may_wait(w.decoded.event, decoded.event)
        }
        return PendingEvent(decoded, next(NUMBERS), predecessors=earlier)

    def _happen(
        self, configs: list[Config], event: PendingEvent, rest: Waiting, due: bool
    ) -> list[Config]:
        """The configurations after an event, in which the `rest` waits.

        `due`: no later event could help it. That only affects which failure is reported.
        """
        before = [c if c.waiting is rest else replace(c, waiting=rest) for c in configs]
        after = self.steps.happen(before, event.decoded)
        if after:
            self.steps.failures.note_success(rest, self.steps.position)
        else:
            self.steps.failures.note_failure(event.decoded, before, self.steps.position, due)
        return after


class GreedyOrder(Orders):
    """Follows one order, so all its configurations have the same waiting events.

    It may give up at any point: only its success is a verdict, as every order that it follows is
    one that the log allows.
    """

    def __init__(self, steps: EventStepper) -> None:
        super().__init__(steps)
        self.footprints: Footprints | None = None

    def advance(self, frontier: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Returns the frontier after one more event was read; an empty one if it gives up."""
        waiting = frontier[0].waiting
        # The complete search may have left several orders. It lists them one after the other.
        if frontier[-1].waiting != waiting:
            frontier = [c for c in frontier if c.waiting == waiting]
        if waiting:
            first = waiting[0].decoded.event
            is_overdue = decoded.event.time > first.deadline
            overtakers = decoded.event.seq - first.seq
            is_at_limit = len(waiting) >= MAX_WAITING or overtakers > MAX_GREEDY_WAIT
            if is_overdue or is_at_limit:
                self.steps.failures.note_due(waiting[0].decoded)
                return []
        event = self._pending(decoded, waiting)
        if not event.predecessors:
            if after := self._happen(frontier, event, waiting, due=False):
                return self._resume(after)
            if not self.may_be_helped(decoded):
                self.steps.failures.note_due(decoded)
                return []
        longer = (*waiting, event)
        return [replace(c, waiting=longer) for c in frontier]

    def may_be_helped(self, decoded: DecodedEvent) -> bool:
        """Could an event that has not been read yet explain this one by happening first?"""
        # If times limit the wait, it is worth trying. Otherwise the footprints decide.
        if decoded.event.deadline != inf:
            return decoded.event.deadline != -inf
        if self.footprints is None:
            self.footprints = self.steps.make_footprints(exact=False)
        others = self.footprints.of_other_processes()
        if others is Footprints.WHOLE_STATE:
            return True
        return depends_on(self.footprints.of_event(decoded), others, ENABLING)

    def _resume(self, configs: list[Config]) -> list[Config]:
        """Lets ready events happen, the oldest first, until none of those that wait can."""
        while waiting := configs[0].waiting:
            for i in _ready(waiting):
                if after := self._happen(configs, waiting[i], _without(waiting, i), due=False):
                    configs = after
                    break
            else:
                break
        return configs


class AllOrders(Orders):
    """Follows all orders that can make a difference, and runs each event as soon as it is read.

    Invariant: between two events, the frontier also has every configuration that one of its own
    reaches by waiting events, or one that can explain the same logs.

    Without a `lookahead`, every event depends on all others, and times are taken to increase.
    `stays_open(event)` says that an event may have to wait for lines that are not written yet.
    """

    def __init__(
        self,
        steps: EventStepper,
        lookahead: Lookahead | None,
        stays_open: Callable[[DecodedEvent], bool],
    ) -> None:
        super().__init__(steps)
        self.lookahead = lookahead
        self.stays_open = stays_open
        self.current: LogEvent | None = None  # the event that was read last
        self.checked_events = 0  # how many of the events read so far satisfy `_starts_checks`

    def advance(self, frontier: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Returns the frontier after one more event was read.

        Each group goes on in up to two ways. The new event joins the waiting ones, unless it or one
        of these is due. And it happens at once, if it is ready and either it is due or none is;
        `_close` then lets the waiting events follow it.
        """
        self.current = decoded.event
        groups = _by_waiting(frontier)
        event = self._link(decoded, {w for waiting in groups for w in waiting})
        self.checked_events += self._starts_checks(event)
        kept: Groups = {}  # the new event waits
        reached: Groups = {}  # it has happened, and the waiting ones may follow
        for waiting, configs in groups.items():
            longer = (*waiting, event)
            due = self._due(longer)
            if not due:
                kept[longer] = [replace(c, waiting=longer) for c in configs]
            # By the invariant, only the new event has to be tried here.
            is_ready = not any(w.number in event.predecessors for w in waiting)
            may_be_next = is_ready and (not due or event.number in due)
            if may_be_next and (after := self._happen(configs, event, waiting, bool(due))):
                reached[waiting] = after
            if due and waiting and waiting[0].number in due:
                self.steps.failures.note_due(waiting[0].decoded)
        return self._limit(self._drop_overdue(kept | self._close(reached), decoded.event.seq))

    def _drop_overdue(self, groups: Groups, position: int) -> Groups:
        """Drops the groups with a waiting event that no unread event may overtake.

        By the invariant, other groups stand for them. `_due` would keep them for as long as
        each event conflicts with a later one.
        """
        if self.lookahead is None:
            return groups
        # `last_overtaker` is the position of the last event that may happen before this one.
        overdue = {
            waiting: {w for w in waiting if w.last_overtaker <= position} for waiting in groups
        }
        # An infinite horizon means that the event waits for lines that are not written yet.
        kept = {
            waiting: configs
            for waiting, configs in groups.items()
            if not overdue[waiting] or any(w.horizon == inf for w in waiting)
        }
        if groups and not kept:
            for w in min(overdue.values(), key=len):
                self.steps.failures.note_due(w.decoded)
        return kept

    def _link(self, decoded: DecodedEvent, waiting: set[PendingEvent]) -> PendingEvent:
        """Makes the record of a new event, and relates it to all that wait in any group."""
        event = self._pending(decoded, waiting)
        if self.lookahead:
            event.footprint = self.lookahead.footprint(decoded)
            event.horizon = event.last_overtaker = inf
            if not self.stays_open(decoded):
                overtakers = self.lookahead.find_overtakers(decoded.event)
                event.horizon = self.lookahead.horizon(overtakers, event.footprint)
                event.last_overtaker = max(overtakers.values(), default=-1)
        for w in waiting:
            if w.number in event.predecessors:
                w.dependents.add(event.number)
                continue
            if self._depends(event, w):
                w.dependents.add(event.number)
                event.rivals.add(w.number)
            if self._depends(w, event):
                event.dependents.add(w.number)
                w.rivals.add(event.number)
        return event

    def _depends(self, later: PendingEvent, earlier: PendingEvent) -> bool:
        if self.lookahead is None or later.footprint is None or earlier.footprint is None:
            return True
        return self.lookahead.depends(later.footprint, earlier.footprint)

    def _due(self, waiting: Waiting) -> set[int]:
        """The waiting events that no later event can help, directly or through other waiting ones.

        They can happen before all later events. So if there are any, no configuration needs to
        keep waiting as it is, and only these have to be tried next.
        """
        assert self.current
        if self.lookahead is None:
            held = [w for w in waiting if self.current.time <= w.decoded.event.deadline]
        else:
            held = [w for w in waiting if w.horizon > self.current.seq]
        # An event is held if an unread one may help it, or if it may have to wait for a held one.
        due = {w.number: w for w in waiting}
        for w in held:
            del due[w.number]
        orders_properties = self.lookahead and self.lookahead.is_checked(self.current.seq)
        for w in held:  # `held` grows during the loop
            if not due:
                break
            numbers = due.keys() & w.dependents
            # Properties can tell the orders of visible events apart, so these hold each other.
            if orders_properties and _is_visible(w):
                numbers |= {
                    n for n, other in due.items() if _is_visible(other) and n not in w.predecessors
                }
            held += [due.pop(number) for number in numbers]
        return set(due)

    def _close(self, reached: Groups) -> Groups:
        """Lets waiting events happen in all ways, and returns the groups in which none is due."""
        kept: Groups = {}
        # An event that happens shortens the list by one. So with the longest lists first, each
        # group is complete when its turn comes.
        while reached:
            longest = max(map(len, reached))
            level = {w: reached.pop(w) for w in list(reached) if len(w) == longest}
            for waiting, configs in self._fewest(level).items():
                configs = self.steps.tracker.distinct(configs)
                due = self._due(waiting)
                if not due:
                    kept[waiting] = configs
                for i in _ready(waiting):
                    if not due or waiting[i].number in due:
                        rest = _without(waiting, i)
                        if after := self._happen(configs, waiting[i], rest, bool(due)):
                            reached.setdefault(rest, []).extend(after)
        return kept

    def _happen(
        self, configs: list[Config], event: PendingEvent, rest: Waiting, due: bool
    ) -> list[Config]:
        # `checked_from` is the position from which properties are checked. For None or 0 nothing
        # has to be switched. Otherwise the checks are on once an event that starts them no longer
        # waits, that is, if more of those have been read than are in `rest`.
        if self.lookahead and self.lookahead.checked_from:
            # Properties are checked once an event that starts the checks no longer waits.
            self.steps.checks_properties = self.checked_events > sum(map(self._starts_checks, rest))
        return super()._happen(configs, event, rest, due)

    def _starts_checks(self, event: PendingEvent) -> bool:
        """Is the event visible, and at or after the position from which properties are checked?"""
        return (
            self.lookahead is not None
            and self.lookahead.is_checked(event.decoded.event.seq)
            and _is_visible(event)
        )

    def _limit(self, groups: Groups) -> list[Config]:
        """Returns the frontier, within the limits, and with the fewest waiting events first."""
        if any(len(waiting) > MAX_WAITING for waiting in groups):
            self.steps.statistics.cut = f"more than {MAX_WAITING} events would have to wait"
            groups = {w: configs for w, configs in groups.items() if len(w) <= MAX_WAITING}
        groups = self._fewest(groups)
        return self.steps.tracker.truncate(
            [c for waiting in sorted(groups, key=len) for c in groups[waiting]]
        )

    def _fewest(self, groups: Groups) -> Groups:
        """Returns the groups to go on with: all, or after a cut those in which the fewest wait.

        Too many groups cause a cut, which makes a rejection inconclusive.
        """
        statistics = self.steps.statistics
        limit = max(ORDERS_AFTER_LIMIT, self.steps.rules.binding.states // STATES_PER_ORDER)
        if len(groups) > limit and not statistics.cut:
            statistics.cut = (
                f"more than {limit:,} orders of the events would have to be kept (a tenth of "
                "`states` in the binding)"
            )
        if not statistics.cut or len(groups) <= ORDERS_AFTER_LIMIT:
            return groups
        return {w: groups[w] for w in sorted(groups, key=len)[:ORDERS_AFTER_LIMIT]}


class DeferredOrders(AllOrders):
    """Follows all orders that can make a difference, and runs events as late as possible.

    In each group it tries only a *persistent set*: some ready events, such that every order is
    equivalent to one that begins with one of them. All groups take their steps together. So they
    have the same number of waiting events, and orders that lead to the same ones are merged at
    once.

    It needs the whole log and ignores which orders properties can tell apart. At a limit, it stops.
    """

    def __init__(self, steps: EventStepper, lookahead: Lookahead, checked_from: int) -> None:
        super().__init__(steps, lookahead, lambda _: False)
        self.checked_from = checked_from  # properties are checked after the events from here on
        self.explained: set[int] = set()  # the positions of the events that happen in some order

    def advance(self, frontier: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Returns the frontier after one more event was read; an empty one after a cut.

        The new event first waits in every group. Then each group lets one event happen in each
        round, for as long as all groups have a persistent set.
        """
        self.current = decoded.event
        before = _by_waiting(frontier)
        event = self._link(decoded, {w for waiting in before for w in waiting})
        assert self.lookahead
        if self.steps.postponing and not self.lookahead.has_wrong_start:
            event.own_footprint = self.steps.postponing.find_own_footprint(decoded)
        groups = {(*waiting, event): configs for waiting, configs in before.items()}
        while groups and (chosen := self._choose_all(groups)):
            groups = self._step(groups, chosen)
            self.steps.position = decoded.event.seq
            if len(self._fewest(groups)) < len(groups):
                return []
        if not groups:
            self.steps.failures.prefer_others(self.explained)
        configs = self._limit({w: [replace(c, waiting=w) for c in groups[w]] for w in groups})
        return [] if self.steps.statistics.cut else configs

    def _choose_all(self, groups: Groups) -> list[list[int]]:
        """A persistent set for each group; nothing if one of them needs more events."""
        chosen = list(takewhile(bool, map(self._choose, groups, groups.values())))
        return chosen if len(chosen) == len(groups) else []

    def _choose(self, waiting: Waiting, configs: list[Config]) -> list[int]:
        """Returns the indices of a smallest persistent set; none if each needs unread events.

        From each ready event, a set is grown by its *rivals*, the concurrent events on which it may
        depend. A rival that is not ready is represented by a ready predecessor.
        """
        assert self.current
        ready = {waiting[i].number: i for i in _ready(waiting)}
        by_number = {w.number: w for w in waiting}
        best: list[int] = []
        # A set is given up (`break`) if one of its events may depend on an unread one, or if it is
        # no smaller than the best so far.
        for first in ready:
            numbers = [first]
            for number in numbers:  # `numbers` grows during the loop
                event = by_number[number]
                if event.horizon > self.current.seq or len(numbers) >= (len(best) or inf):
                    break
                for rival in self._list_rivals(event, by_number, configs):
                    # A rival with a predecessor in the set cannot come first. Any other is replaced
                    # by its predecessors, until one is ready.
                    while rival not in ready and by_number[rival].predecessors.isdisjoint(numbers):
                        rival = min(by_number[rival].predecessors & by_number.keys())
                    if rival in ready and rival not in numbers:
                        numbers.append(rival)
            else:
                best = sorted(ready[number] for number in numbers)
        return best

    def _list_rivals(
        self, event: PendingEvent, waiting: dict[int, PendingEvent], configs: list[Config]
    ) -> list[int]:
        """The waiting rivals, without those that no silent step links to it here (links.py)."""
        rivals = sorted(event.rivals & waiting.keys())
        if event.own_footprint is None or not rivals:
            return rivals
        assert self.steps.postponing and self.lookahead
        reach = self.steps.postponing.find_reach(event.decoded, [x.state for x in configs])
        return [n for n in rivals if self.lookahead.depends(reach, waiting[n].own_footprint)]

    def _step(self, groups: Groups, chosen: list[list[int]]) -> Groups:
        """Lets each chosen event happen in its group, and returns the new groups.

        Here only the key of a group says what waits. `advance` writes that into the configurations.
        """
        steps = self.steps
        read = steps.position
        reached: Groups = {}
        for (waiting, configs), indices in zip(groups.items(), chosen, strict=True):
            is_dead_end = True
            for i in indices:
                decoded = waiting[i].decoded
                # While it happens, the search is at this event's position. `advance` restores it.
                steps.position = decoded.event.seq
                steps.checks_properties = steps.position >= self.checked_from
                if after := steps.happen(configs, decoded):
                    rest = _without(waiting, i)
                    reached.setdefault(rest, []).extend(after)
                    steps.failures.note_success(rest, read)
                    self.explained.add(decoded.event.seq)
                    is_dead_end = False
            if is_dead_end:
                rest = _without(waiting, indices[0])
                before = [replace(c, waiting=rest) for c in configs]
                steps.failures.note_failure(waiting[indices[0]].decoded, before, read, True)
        # The `waiting` fields are out of date. They are cleared, so that equal states are merged.
        for waiting, configs in reached.items():
            if configs[1:]:
                reached[waiting] = steps.tracker.distinct([replace(c, waiting=()) for c in configs])
        return reached


def _by_waiting(frontier: list[Config]) -> Groups:
    groups: Groups = {}
    for c in frontier:
        groups.setdefault(c.waiting, []).append(c)
    return groups


def _ready(waiting: Waiting) -> list[int]:
    """The indices of the waiting events that may happen next."""
    numbers = {w.number for w in waiting}
    return [i for i, w in enumerate(waiting) if numbers.isdisjoint(w.predecessors)]


def _without(waiting: Waiting, i: int) -> Waiting:
    return (*waiting[:i], *waiting[i + 1 :])


def _is_visible(event: PendingEvent) -> bool:
    return event.footprint is not None and VISIBLE in event.footprint
