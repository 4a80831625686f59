"""`linearizable`: checks a recorded history of clients' calls and replies against an object.

The object is the sequential specification, such as a register. The check reads the logs
(objects/histories.py), chooses the object and splits the operations by key (choice.py), and
searches each such *subhistory* for a linearization (objects/linearize.py), unless its written
values are distinct (distinct_values.py). With `isolation`, it checks transactions for another
level instead (isolation/).

The meaning of a log is partly guessed, and a wrong guess must not lead to ACCEPT. So the history
may be read and checked again, under another reading. From the inside out:

- `check` gives the verdict for one reading.
- `judge` checks a second one if the first has left `questions`, such as whether `push` and `pop`
  are those of a stack or a queue. If only one is accepted, the verdict is "inconclusive". It also
  starts over if a reply such as "fail" turns out to be a proper result of the user's object.
- `_judge_absent_replies` repeats all that if reads have answered 404 or "not found", which may mean
  an unknown outcome or a read of null.
"""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, Unpack

from spectrace.core.interface.errors import NoReplyError, UsageError, arguments
from spectrace.core.interface.files import OutputKind, spec_files
from spectrace.core.interface.loading import LoadOptions, TlaKeywords, find_tla_options
from spectrace.core.interface.runtime import (
    TimeLimitExceeded,
    enforce_deadline,
    parse_budget,
    perf_counter,
)
from spectrace.core.interface.spec import Model
from spectrace.histories.accounted import INTERRUPTED, format_row
from spectrace.histories.audit import audit_history, audit_rejection, describe_states
from spectrace.histories.choice import (
    QUEUES,
    choose_objects,
    decide_collections,
    is_searched,
    make_subhistories,
)
from spectrace.histories.isolation.anomalies import PROCESS, REALTIME, split_level
from spectrace.histories.isolation_result import IsolationResult, check_isolation, parse_level
from spectrace.histories.objects.clock import length_of
from spectrace.histories.objects.decided import DecidedKey
from spectrace.histories.objects.dropped_replies import (
    ReplyMeanings,
    find_absent_replies,
    has_redirected_value,
    list_dropped,
    name_result,
    says_empty,
)
from spectrace.histories.objects.histories import read_history
from spectrace.histories.objects.initial_values import InitialValues, Json
from spectrace.histories.objects.linearize import LinearizationResult, Subhistory
from spectrace.histories.objects.operations import History
from spectrace.histories.objects.properties import list_unevaluated, list_with_properties, recheck
from spectrace.histories.objects.spec_object import SpecObject
from spectrace.histories.objects.total_queue import TOTAL_QUEUE
from spectrace.histories.result import MAX_STATES, HistoryResult, find_end
from spectrace.logs.files.lines import Log, json_text
from spectrace.logs.files.output import validate_output_path
from spectrace.logs.validation.explanation import INSTANCE_KEY

# The limit on the configurations (an object's state with the set of linearized operations) in the
# first search of each key, and its factor for each retry.
FIRST_SEARCH_STATES = 5_000
RETRY_FACTOR = 10
MAX_LOCATED = 3  # keys in which the first anomaly is sought
STATES_PER_OPERATION = 4  # in addition, as even an easy history needs about two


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
    null_reply: Sequence[str | int] = (),
    not_checked: Sequence[str] = (),
    strict: bool = False,
    audit: bool | float | str = True,
    explain: bool = False,
    output: str | Path | None = None,
    encoding: str | None = None,
    **tla: Unpack[TlaKeywords],
) -> HistoryResult | IsolationResult:
    """Is a history of clients linearizable?

        assert spectrace.linearizable("history.ndjson", "register", initial=0).verdict == "accept"

    Args:
        history: requests and responses of clients, as NDJSON, JSON, CSV or EDN (also compressed).
            Several files need timestamps.
        max_states: the maximum number of configurations for each key.
        initial: the initial value, or a dict of values by key (None: every other key).
        uncertainty: the maximum clock skew, in seconds or as "5ms".

    The other keywords are like the flags of `spectrace linearizable --help`, with times in seconds.

    Raises UsageError for a history that cannot be read, whatever `bind` raises, and NoReplyError
    if the time limit is reached before the search starts.
    """
    arguments.check_numbers(1, max_states=max_states)
    seconds = arguments.validate_seconds(time_limit=time_limit)
    names = arguments.validate_paths(history=history)
    first_values = InitialValues.of_json(initial, any_initial)
    skew = _parse_uncertainty(uncertainty)
    validate_output_path(output)
    budget = parse_budget(audit)
    level = parse_level(isolation)
    order = split_level(level)[0] if level else REALTIME
    needs_times = order == REALTIME
    if order == PROCESS:
        skew = 0.0  # a client's own clock orders its session
    module = find_tla_options(object, LoadOptions(instance, **tla))
    if isinstance(object, str) and object in spec_files.shipped_specs():
        file = spec_files.find(object)  # refuses a name that also means a file of the user's
        object = file if file == Path(object) else object  # from here on, a name is a shipped one
    if level and (object or instance):
        raise UsageError("--isolation takes neither --object nor --instance")
    if object == TOTAL_QUEUE and (instance or first_values.values or any_initial):
        raise UsageError(f"{TOTAL_QUEUE} takes no --instance and no initial value")

    started = perf_counter()
    deadline = None if seconds is None else started + seconds
    with _before_search(deadline):
        logs = [Log(name) for name in names]

    def read(meanings: ReplyMeanings) -> History:
        meanings = replace(meanings, has_drains=object in (None, *QUEUES))
        with _before_search(deadline):
            return read_history(logs, whole, skew, first_values.values, meanings, needs_times)

    def check(reading: History) -> HistoryResult:
        parts: dict[str, Subhistory] = {}
        decided: dict[str, DecidedKey] = {}
        bound = max_states or arguments.MAX_COUNT
        with _before_search(deadline):
            objects = choose_objects(
                reading, object, instance, whole, first_values, module, bound, decided
            )
            for obj, groups in objects:
                if isinstance(obj, SpecObject) and obj.is_custom:
                    obj.skip([*not_checked, *reading.intended])
                decided.update(() if instance else decide_collections(obj, groups, first_values))
                rest = {k: group for k, group in groups.items() if is_searched(decided.get(k))}
                parts |= make_subhistories(obj, rest, first_values)
        if any(key.is_rejected for key in decided.values()):
            bound = min(bound, FIRST_SEARCH_STATES)
        results = {key: LinearizationResult("inconclusive", 0) for key in parts}
        interrupted = False
        try:
            with suppress(TimeLimitExceeded), enforce_deadline(deadline):
                wrong = [key for key in decided.values() if key.anomaly]
                for key in sorted(wrong, key=lambda x: find_end(x.anomaly))[:MAX_LOCATED]:
                    key.anomaly = key.find_first()
                _search(parts, bound, results)
                _search_with_properties(parts, bound, results)
        except KeyboardInterrupt:
            interrupted = True

        now = perf_counter()
        # None tells the result that the time limit has ended the search.
        limit = None if deadline is not None and now >= deadline else max_states
        first_object, _ = objects[0]
        if isinstance(first_object, SpecObject):
            reading.omissions += list_unevaluated(first_object)
        result = HistoryResult(
            reading,
            first_object,
            parts,
            results,
            now - started,
            limit,
            first_values,
            interrupted,
            decided,
        )
        result.intended = not_checked
        return result

    def judge(meanings: ReplyMeanings) -> HistoryResult | IsolationResult:
        recorded = read(meanings)
        if level:
            isolated = check_isolation(recorded, level, whole, first_values, started, deadline)
            isolated.intended = not_checked
            return isolated
        result = check(recorded)
        if result.reason != INTERRUPTED and (own_results := _find_own_results(result)):
            return check(read(replace(meanings, own_results=own_results)))
        if not recorded.questions or result.provisional == "inconclusive":
            return result
        second = None
        with suppress(UsageError, NoReplyError):  # without a second verdict, nothing is accepted
            again = read(meanings)
            again.is_second_reading = True
            second = check(again)
        return _reconcile(result, second)

    result = _judge_absent_replies(partial(_judge_redirects, judge), set(map(str, null_reply)))
    if result.provisional == "accept" and budget:
        try:
            result.audit = audit_history(result, budget, deadline)
        except KeyboardInterrupt:
            result.provisional = "inconclusive"
            result.reason = INTERRUPTED
    if result.provisional == "reject" and budget:
        audit_rejection(result)
    if result.provisional == "accept":
        result.explanation = result.list_order() if explain else None
        if output is not None:
            spec_files.write(
                Path(output), json_text(_encode_order(result)) + "\n", OutputKind.EXPLANATION
            )
    elif output is not None:
        result.warnings.append(f"--output was not written, as only a pass has an order: {output}")
    return result


def _encode_order(result: HistoryResult | IsolationResult) -> dict[str, Any]:
    """The explanation as an ITF trace. Its variable has what each operation leaves in its keys."""
    if isinstance(result, HistoryResult):
        rows = result.list_order(describe_states(result))
    else:
        rows = result.list_order(with_states=True)
    variables = ["state"] if rows and "state" in rows[0] else []
    states = [{"#meta": {"index": 0}, **dict.fromkeys(variables, "initial")}]
    for index, row in enumerate(rows, 1):
        meta = {"index": index, "label": format_row(row)}
        states.append({"#meta": meta, **{name: row[name] for name in variables}})
    meta = {INSTANCE_KEY: None, "format": "ITF", "description": result.history.name}
    return {"#meta": meta, "vars": variables, "states": states}


def _find_own_results(result: HistoryResult) -> set[tuple[str, str]]:
    """Returns the replies that were taken for a failure or an unknown outcome, although the user's
    object can return them as results."""
    if not (result.history.has_custom_object and isinstance(result.object, SpecObject)):
        return set()
    dropped = {name_result(operation): operation for operation in list_dropped(result.history)}
    return {name for name in dropped if name and result.object.may_return(dropped[name])}


def _judge_redirects(
    judge: Callable[[ReplyMeanings], HistoryResult | IsolationResult], meanings: ReplyMeanings
) -> HistoryResult | IsolationResult:
    """A result that comes with a status such as 304 is a gap, unless it fits as a result."""
    result = judge(meanings)
    if result.provisional == "accept" and any(
        map(has_redirected_value, list_dropped(result.history))
    ):
        with suppress(UsageError, NoReplyError):
            second = judge(replace(meanings, has_redirects=True))
            return second if second.provisional == "accept" else result
    return result


def _judge_absent_replies(
    judge: Callable[[ReplyMeanings], HistoryResult | IsolationResult], null_reply: set[str]
) -> HistoryResult | IsolationResult:
    """Reads an undeclared "not found" as an unknown outcome, and then as a read of null.

    The second reading only adds constraints. So if it is accepted, the choice does not matter.
    """
    result = judge(ReplyMeanings(null_reply))
    subjects = find_absent_replies(result.history) if result.provisional == "accept" else {}
    undeclared = {entry.subject for entry in result.not_checked if not entry.is_excused}
    replies = [reply for reply, subject in subjects.items() if subject in undeclared]
    if not replies:
        return result
    with suppress(UsageError, NoReplyError):  # without a second verdict, the replies stay listed
        second = judge(ReplyMeanings(null_reply.union(replies)))
        if second.provisional == "accept" or second.reason == INTERRUPTED:
            return second
        # A broker may find nothing although it has items, so such replies only stay listed.
        replies = [reply for reply in replies if not says_empty(reply)]
        if second.provisional == "reject" and replies:
            reply = shlex.quote(replies[0])
            result.provisional = "inconclusive"
            result.reason = (
                "the history is ambiguous: it is rejected if a reply means null "
                f"(--null-reply {reply}), and accepted if it means an unknown outcome "
                f"(--not-checked {shlex.quote(subjects[replies[0]])})"
            )
    return result


def _reconcile(first: HistoryResult, second: HistoryResult | None) -> HistoryResult:
    """Combines the results for two readings of a history. It is accepted only if both are."""
    if second is not None and second.reason == INTERRUPTED:
        return second
    questions = first.history.questions
    accepted = [x for x in (first, second) if x is not None and x.provisional == "accept"]
    result = accepted[0] if accepted else first
    if len(accepted) == 1:
        result.provisional = "inconclusive"
        result.reason = f"the history is ambiguous: {'; '.join(questions)}"
    elif second is not None and second.provisional == "inconclusive":
        result.warnings += questions
    if second is not None:
        result.seconds = second.seconds
    return result


@contextmanager
def _before_search(deadline: float | None) -> Iterator[None]:
    """Raises NoReplyError at the deadline, as there is no result to return yet."""
    try:
        with enforce_deadline(deadline):
            yield
    except TimeLimitExceeded:
        raise NoReplyError("time limit reached before the search started") from None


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
            linear = STATES_PER_OPERATION * len(parts[key].operations)
            # On timeout, the previous result stays.
            try:
                results[key] = parts[key].search(min(bound + linear, max_states))
            except MemoryError:  # under `ulimit -v`
                results[key].lacks_memory = True
            if results[key].verdict == "reject" or results[key].lacks_memory:
                return
            # Only the explanation of a rejection needs the visited configurations.
            results[key].seen.clear()
        if bound >= max_states:
            return
        undecided = [key for key in undecided if results[key].verdict == "inconclusive"]
        bound *= RETRY_FACTOR


def _search_with_properties(
    parts: dict[str, Subhistory], max_states: int, results: dict[str, LinearizationResult]
) -> None:
    """Keeps an acceptance only if some order also satisfies the properties of the object."""
    if any(result.verdict != "accept" for result in results.values()):
        return
    accepted = {key: results[key] for key in list_with_properties(parts)}
    results |= {key: LinearizationResult("inconclusive", 0) for key in accepted}  # if time runs out
    failing = {}
    for key, result in accepted.items():
        if part := recheck(parts[key], result):
            parts[key] = failing[key] = part
        else:
            results[key] = result
    _search(failing, max_states, results)


def _parse_uncertainty(uncertainty: float | str) -> float:
    """Returns the clock skew in seconds, given a number or a text like "5ms". Raises UsageError."""
    seconds = length_of(uncertainty)
    if seconds is None or seconds < 0:
        raise UsageError(
            f"uncertainty: `{uncertainty}` is not a duration", "for example 5ms, or 0.005"
        )
    return seconds
