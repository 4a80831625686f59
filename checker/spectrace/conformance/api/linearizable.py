"""`linearizable`: searches for a linearization of a history of clients."""

from __future__ import annotations

import time
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from spectrace.base import arguments
from spectrace.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.base.errors import NoReplyError, UsageError
from spectrace.conformance.api.history_objects import (
    choose_objects,
    make_subhistories,
)
from spectrace.conformance.api.history_result import (
    MAX_STATES,
    HistoryResult,
)
from spectrace.conformance.logs.lines import Log
from spectrace.conformance.objects.clock import length_of
from spectrace.conformance.objects.histories import (
    read_history,
)
from spectrace.conformance.objects.initial_values import InitialValues, Json
from spectrace.conformance.objects.linearize import (
    LinearizationResult,
    Subhistory,
)
from spectrace.core.typed.model import Model

# configurations in the first search of each key, and the factor for each retry
FIRST_SEARCH_STATES = 5_000
RETRY_FACTOR = 10


def _search(
    parts: dict[str, Subhistory], max_states: int, results: dict[str, LinearizationResult]
) -> None:
    """Searches the parts until one is rejected. Each gets a short search before any gets a longer
    one, since one bad key decides the verdict.
    """
    left = list(parts)
    bound = FIRST_SEARCH_STATES
    while left:
        bound = min(bound, max_states)
        for k in left:
            results[k] = parts[k].search(bound)  # on timeout, the previous result stays
            if results[k].verdict == "reject":
                return
            results[k].seen.clear()
        left = (
            [k for k in left if results[k].verdict == "inconclusive"] if bound < max_states else []
        )
        bound *= RETRY_FACTOR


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
) -> HistoryResult:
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

    Raises UsageError for a history that cannot be read, whatever `bind` raises, and NoReplyError
    if the time limit is reached before the search starts.
    """
    arguments.check_numbers(1, max_states=max_states)
    seconds = arguments.validate_seconds(time_limit=time_limit)
    names = arguments.validate_paths(history=history)
    started = time.perf_counter()
    end = None if seconds is None else started + seconds
    initial_values = InitialValues.of_json(initial, any_initial)
    skew = _parse_uncertainty(uncertainty)
    try:
        with enforce_deadline(end):
            client_history = read_history(
                [Log(name) for name in names], whole, skew, initial_values.values
            )
            objects = choose_objects(
                client_history.operations, object, instance, whole, initial_values
            )
            parts = {
                k: part
                for obj, groups in objects
                for k, part in make_subhistories(obj, groups, initial_values).items()
            }
    except TimeLimitExceeded:
        raise NoReplyError("time limit reached before the search started") from None
    results = {k: LinearizationResult("inconclusive", 0) for k in parts}
    with suppress(TimeLimitExceeded), enforce_deadline(end):
        _search(parts, max_states or arguments.MAX_COUNT, results)
    late = end is not None and time.perf_counter() >= end
    spent = time.perf_counter() - started
    return HistoryResult(
        client_history,
        objects[0][0],
        parts,
        results,
        spent,
        None if late else max_states,
        initial_values,
    )


def _parse_uncertainty(uncertainty: float | str) -> float:
    """A length of time: seconds, or a text with a unit. Raises UsageError."""
    seconds = length_of(uncertainty)
    if seconds is None or seconds < 0:
        raise UsageError(
            f"uncertainty: `{uncertainty}` is not a duration", "for example 5ms, or 0.005"
        )
    return seconds
