"""`linearizable`: searches for a linearization of a history of clients."""

from __future__ import annotations

import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from spectrace.base import arguments
from spectrace.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.base.errors import NoReplyError, UsageError
from spectrace.conformance.api.history_objects import choose_objects, make_subhistories
from spectrace.conformance.api.history_result import MAX_STATES, HistoryResult
from spectrace.conformance.api.isolation import IsolationResult, check_isolation, parse_level
from spectrace.conformance.logs.lines import Log
from spectrace.conformance.objects.clock import length_of
from spectrace.conformance.objects.histories import read_history
from spectrace.conformance.objects.initial_values import InitialValues, Json
from spectrace.conformance.objects.linearize import LinearizationResult, Subhistory
from spectrace.spec.typed.model import Model

# configurations in the first search of each key, and the factor for each retry
FIRST_SEARCH_STATES = 5_000
RETRY_FACTOR = 10
TOO_LATE = "time limit reached before the search started"


@dataclass(frozen=True)
class LinearizableOptions:
    """What `linearizable` is asked to check."""

    histories: list[str]  # file names; "-" is standard input
    object: str | Path | Model | None  # the sequential spec; None: a shipped one
    instance: str | None  # the name of an instance of that spec
    whole: bool  # all keys are one object
    max_states: int | None  # configurations for each key
    initial: InitialValues
    uncertainty: float  # the maximum clock skew, in seconds
    time_limit: float | None  # in seconds
    isolation: str | None = None  # a weaker level than strict serializability


@arguments.validate_arguments
def linearizable(
    history: str | Path | Iterable[str | Path],
    object: str | Path | Model | None = None,
    instance: str | None = None,
    *,
    whole: bool = False,
    max_states: int | None = MAX_STATES,
    initial: Json | None = None,
    any_initial: bool = False,
    uncertainty: float | str = 0.0,
    time_limit: float | None = None,
    isolation: str | None = None,
) -> HistoryResult | IsolationResult:
    """Is a history of clients linearizable?

        assert spectrace.linearizable("history.ndjson", "register", initial=0).verdict == "accept"

    Args:
        history: requests and responses of clients, as NDJSON, JSON, CSV or EDN (also compressed).
            Several files need timestamps.
        object: the sequential spec of the object (default: a shipped one with these operations).
        instance: the name of an instance of that spec.
        whole: treat all keys as one object.
        max_states: the maximum number of configurations for each key.
        initial: the initial value, or a dict of values by key (None: every other key).
        any_initial: keys without an initial value may hold anything.
        uncertainty: the maximum clock skew, in seconds or as "5ms".
        time_limit: in seconds.
        isolation: check transactions for "serializable", "snapshot-isolation" or "read-committed"
            instead of strict serializability.

    Raises UsageError for a history that cannot be read, whatever `bind` raises, and NoReplyError
    if the time limit is reached before the search starts.
    """
    arguments.check_numbers(1, max_states=max_states)
    options = LinearizableOptions(
        time_limit=arguments.validate_seconds(time_limit=time_limit),
        histories=arguments.validate_paths(history=history),
        object=object,
        instance=instance,
        whole=whole,
        max_states=max_states,
        initial=InitialValues.of_json(initial, any_initial),
        uncertainty=_parse_uncertainty(uncertainty),
        isolation=parse_level(isolation),
    )
    if options.isolation and (object or instance or whole):
        raise UsageError("--isolation takes neither --object, --instance nor --whole")
    return _check_history(options)


def _check_history(options: LinearizableOptions) -> HistoryResult | IsolationResult:
    started = time.perf_counter()
    deadline = None if options.time_limit is None else started + options.time_limit
    initial = options.initial
    parts: dict[str, Subhistory] = {}
    try:
        with enforce_deadline(deadline):
            logs = [Log(name) for name in options.histories]
            history = read_history(logs, options.whole, options.uncertainty, initial.values)
    except TimeLimitExceeded:
        raise NoReplyError(TOO_LATE) from None
    if options.isolation:
        return check_isolation(history, options.isolation, initial, started, deadline)
    try:
        with enforce_deadline(deadline):
            objects = choose_objects(
                history.operations, options.object, options.instance, options.whole, initial
            )
            for obj, groups in objects:
                parts |= make_subhistories(obj, groups, initial)
    except TimeLimitExceeded:
        raise NoReplyError(TOO_LATE) from None
    results = {key: LinearizationResult("inconclusive", 0) for key in parts}
    with suppress(TimeLimitExceeded), enforce_deadline(deadline):
        _search(parts, options.max_states or arguments.MAX_COUNT, results)
    timed_out = deadline is not None and time.perf_counter() >= deadline
    state_limit = None if timed_out else options.max_states
    seconds = time.perf_counter() - started
    first_object, _ = objects[0]
    return HistoryResult(history, first_object, parts, results, seconds, state_limit, initial)


def _search(
    parts: dict[str, Subhistory], max_states: int, results: dict[str, LinearizationResult]
) -> None:
    """Searches the parts until one is rejected, and updates `results` on the way.

    Each part gets a short search before any gets a longer one, since one bad key decides the
    verdict.
    """
    undecided = list(parts)
    bound = FIRST_SEARCH_STATES
    while undecided:
        for key in undecided:
            # On timeout, the previous result stays.
            results[key] = parts[key].search(min(bound, max_states))
            if results[key].verdict == "reject":
                return
            results[key].seen.clear()
        if bound >= max_states:
            return
        undecided = [key for key in undecided if results[key].verdict == "inconclusive"]
        bound *= RETRY_FACTOR


def _parse_uncertainty(uncertainty: float | str) -> float:
    """A length of time: seconds, or a text with a unit. Raises UsageError."""
    seconds = length_of(uncertainty)
    if seconds is None or seconds < 0:
        raise UsageError(
            f"uncertainty: `{uncertainty}` is not a duration", "for example 5ms, or 0.005"
        )
    return seconds
