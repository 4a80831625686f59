"""Runs one search over a log, and finds the event to blame if it fails."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import Any, Protocol

from spectrace.core.interface.errors import UsageError
from spectrace.logs.events.event import LogEvent
from spectrace.logs.validation import depth_first
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.growth import describe_growth
from spectrace.logs.validation.request import Request
from spectrace.logs.validation.results import LogResult, PastEvent, StopPoint
from spectrace.logs.validation.rules import EventRule
from spectrace.logs.validation.search import FEW_CANDIDATES, LogSearch
from spectrace.logs.validation.suspects import Furthest
from spectrace.logs.validation.trail_keeper import DIAGNOSIS_EVENTS, TrailKeeper
from spectrace.logs.validation.turns import PAUSE_STEPS, Ended

READ_AHEAD = 24  # events read ahead for a diagnosis
# A frontier of this size is reported as progress. Each further report needs ten times as many.
MANY_CANDIDATES = 200


class Validation(Protocol):
    """What a pass needs of the validation that runs it (validate.py)."""

    following: bool
    needs_one_explanation: bool
    reported_candidates: int
    growth: str
    abandoned: Any
    furthest: Furthest
    progress: Callable[[str], object] | None
    show_position: Callable[[Any], object]

    def begin(self, search: LogSearch) -> tuple[LogResult, list[Config], TrailKeeper]: ...

    def events(
        self, search: LogSearch, result: LogResult, with_end: bool
    ) -> Iterator[tuple[LogEvent, EventRule]]: ...

    def follow(self, on: bool) -> None: ...

    def find_impossible(self, stuck: list[LogEvent]) -> LogEvent | None: ...


def explain_events(validation: Validation, request: Request, search: LogSearch) -> LogResult:
    """Advances the frontier event by event, and returns the result of this one search.

    It ends at the end of the log, after `last_line`, or when the frontier is empty. The result
    of a void search (see `Validation.outside`) says "accept" but means nothing.
    """
    result, frontier, trails = validation.begin(search)
    steps = kept = 0
    # The depth-first search must not wait for more lines while it has an unexplained one.
    takes_turns = validation.needs_one_explanation and not (
        validation.following and search.reorders
    )
    search.pause = partial(request.turns.pause, search, takes_turns, Counter())
    past = deque[PastEvent]()
    events = validation.events(search, result, not request.needs_all_states)
    for e, kind in events:
        if request.last_line is not None and e.lines[-1].number > request.last_line:
            # Only configurations in which the same events have happened are reported.
            search.frontier = [c for c in frontier if c.waiting == frontier[0].waiting]
            return result
        trails.shorten(frontier)
        if takes_turns and not validation.following:
            validation.furthest.reading = search, e
            validation.show_position(validation)
        search.next_pause = search.rounds + search.enabled_steps + PAUSE_STEPS
        successors = search.advance(frontier, e, kind)
        if validation.furthest.has_dead_end or validation.abandoned or not successors:
            validation.furthest.note(search, e, [] if successors else frontier)
        if search.statistics.is_void:
            return result
        kept += len(successors)
        if search.rounds + kept > request.max_steps:
            raise Ended(None)
        past.append(PastEvent(e, kind, frontier))
        if not successors:
            validation.follow(False)
            return _reject(
                validation, result, list(past), list(islice(_readable(events), READ_AHEAD))
            )
        first_open = search.failures.first_open if search.reorders else e.seq
        # Any event from `first_open` on may yet be blamed, so the context before that is kept.
        while len(past) > DIAGNOSIS_EVENTS and past[DIAGNOSIS_EVENTS].event.seq <= first_open:
            past.popleft()
        search.note_explained(e, kind)
        if len(successors) >= depth_first.MIN_CANDIDATES and takes_turns:
            past[-1].before = frontier[:FEW_CANDIDATES]  # all would fill the memory
            new_steps = search.enabled_steps - steps
            if new_steps >= depth_first.MIN_STEPS:
                steps = search.enabled_steps
                if accepted := request.turns.resume_depth_first(new_steps, len(successors)):
                    return accepted
        if len(successors) >= max(MANY_CANDIDATES, 10 * validation.reported_candidates):
            _report_growth(validation, search, e, successors)
        result.explained += 1
        result.last_explained = e
        frontier = successors
    # Only the configurations in which no event waits explain the whole log. If there is none,
    # the last event is no longer counted as explained, as `_reject` expects.
    search.frontier = search.finish(frontier)
    if not search.frontier:
        result.explained -= 1
        return _reject(validation, result, list(past), [])
    result.explanations = len(search.frontier)
    return result


def _report_growth(
    validation: Validation, search: LogSearch, e: LogEvent, configs: list[Config]
) -> None:
    validation.reported_candidates = len(configs)
    validation.growth = f"{e.place}: {describe_growth(search, configs)}"
    if validation.progress:
        validation.progress(validation.growth)


def _reject(
    validation: Validation,
    result: LogResult,
    read: list[PastEvent],
    unread: list[tuple[LogEvent, EventRule]],
) -> LogResult:
    """Fills in the result of a rejection.

    `read` holds the last events, of which all but the final one are counted as explained so
    far. `unread` holds some that follow, for the diagnosis.
    """
    search = result.search
    last = read[-1]
    # With several orders, the event to blame need not be the last one read (failures.py).
    cause = None if search.refuted else search.failures.cause()
    if not (search.thorough or is_final(search)):
        failures = search.failures.by_position
        stuck = [x.decoded.event for x in failures.values()] if cause else [last.event]
        if impossible := validation.find_impossible(stuck):
            cause = cause and failures[impossible.seq]
            result.is_impossible = True
    if cause is None:
        configs = [c for c in last.before if c.waiting == last.before[0].waiting]
        event = last.event
        kind = last.kind
        position = last.event.seq
    else:
        configs = cause.configs
        event = cause.decoded.event
        kind = cause.decoded.kind
        position = cause.position
    past = [p for p in read if p.event.seq < event.seq]
    ahead = [(w.decoded.event, w.decoded.kind) for w in configs[0].waiting]
    ahead += [(p.event, p.kind) for p in read if p.event.seq > position]
    search.frontier = [replace(c, waiting=()) for c in configs]
    later = [(p.event, p.kind) for p in read if p.event.seq > event.seq]
    result.stopped = StopPoint(
        event, kind, search.frontier, past, ahead + unread, later + unread, search
    )
    result.last_explained = past[-1].event if past else None
    # The blamed event and those read after it do not count as explained.
    result.explained -= len(read) - 1 - len(past)
    result.explanations = len(configs)
    # `cut` names the limit that has left out configurations, if one has.
    if search.statistics.cut and not (search.refuted or result.is_impossible):
        result.verdict = "inconclusive"
        result.why = search.statistics.cut
    else:
        result.verdict = "reject"
    return result


def is_final(search: LogSearch) -> bool:
    """Would a complete search stop where this cheap one did?"""
    if search.order.gave_up_waiting:
        return False
    # A refuted event fails in every search, but another may be to blame if one before it is open.
    if search.refuted and (not search.reorders or search.failures.first_open >= search.position):
        return True
    return not (search.rules.silent_rules or search.reorders or search.rules.unlogged)


def _readable(events: Iterator[tuple[LogEvent, EventRule]]) -> Iterator[tuple[LogEvent, EventRule]]:
    """The events up to the first unreadable line.

    The error is ignored, as these events only serve a diagnosis.
    """
    with suppress(UsageError):
        yield from events
