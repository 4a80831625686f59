"""Reads the input of `spectrace linearizable`: the operations that clients called on an object,
with their results and times.

`history_files` reads the lines, `fields` has the names that their fields can have, and
`history_values` interprets arguments and results. Three layouts are known:

    events    {"process": 0, "type": "invoke" | "ok" | "fail" | "info", "f": "write",
               "key": "x", "value": 1}, as Jepsen writes;
              without a `key`, values that are all pairs are [key, value]
    pairs     {"kind": "call" | "return", "id": 7, "client": 0, ...};
              also the record of `spectrace run` with clients
    complete  {"client": 0, "input": {"op": "put", ...}, "output": ..., "call": 10, "return": 20},
              as Porcupine has them

`_read_events` handles the first two by matching each response with its pending call, and
`_read_complete` the third. Both give *spans*: operations with their times and an outcome, which is
"ok", "fail" (no effect) or "info" (unknown). Whatever is skipped or guessed on the way goes to
`history.omissions` and `history.guesses`, for the report. Lines of "nemesis", Jepsen's fault
injector, are no operations.

Several files are one history if their lines have times. Invariant: `call` and `ret` of an operation
are positions in one total order of real time; equal times are concurrent.

A record is the log that `spectrace run` writes. A field can have many names, so constants such as
NAMES (of the operation), KINDS (call or response) and CLIENTS list them, and `first(data, NAMES)`
reads the first that a line has. For speed, most of the work is done by column:
`columns.first(NAMES)` is a list with that value for each line, and `columns.derive(names, f)` has
`f(line)` for each line, where f may read only the fields `names`. A `doubt` is an omission that is
also shown as a warning.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import chain, compress, repeat
from numbers import Number
from operator import attrgetter, not_
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.histories.objects.calls import read_calls, read_responses, settle_columns, split_call
from spectrace.histories.objects.clock import (
    UNIT_HINT,
    HistoryClock,
    check_not_rounded,
    find_interval_fields,
    is_time,
)
from spectrace.histories.objects.columns import Columns, have_types
from spectrace.histories.objects.dropped_replies import ReplyMeanings
from spectrace.histories.objects.fields import (
    BEGIN,
    CALL_IDS,
    CLIENTS,
    END,
    ERRORS,
    KEYS,
    KEYWORDS,
    KINDS,
    NAMES,
    OUTCOMES,
    STAMPS,
    field_name,
    find_unread_keys,
    first,
    first_name,
    is_blank,
    is_drain,
    is_operation,
    normalize_fields,
    outcome_of,
    parse_outcome,
    possible_actions,
    unit_of,
)
from spectrace.histories.objects.history_files import HINT, read_lines
from spectrace.histories.objects.history_values import list_guessed_keys, read_values, split_keys
from spectrace.histories.objects.json_values import value_text
from spectrace.histories.objects.operations import (
    ClientOperation,
    History,
    TimedOperation,
    doubt,
)
from spectrace.logs.events.expressions import MISSING, key_of
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.look_alikes import is_same

PROCESSES = (*CLIENTS, "node")
STATUS_FIELDS = (*OUTCOMES, "ok", *ERRORS)  # that `outcome_of` reads


def read_history(
    logs: Log | Sequence[Log],
    whole: bool = False,
    uncertainty: float = 0.0,
    initial: Sequence[Any] = (),
    meanings: ReplyMeanings | None = None,
    needs_times: bool = True,
) -> History:
    """Reads a history from one or more files. Raises UsageError.

    `whole`: do not split pairs into key and value.
    `uncertainty`: the maximum clock skew between clients, in seconds.
    `initial`: the values that the object holds at first.
    `meanings`: the replies that are results, although they look like failures.
    `needs_times`: if not, the history may consist of responses alone.
    """
    logs = [logs] if isinstance(logs, Log) else logs
    try:
        return _read(logs, whole, uncertainty, initial, meanings, needs_times)
    except RecursionError:
        raise UsageError(f"{', '.join(log.name for log in logs)}: nested too deeply") from None


def _read(
    logs: Sequence[Log],
    whole: bool,
    uncertainty: float,
    initial: Sequence[Any],
    meanings: ReplyMeanings | None,
    needs_times: bool,
) -> History:
    name = ", ".join(log.name for log in logs)
    history = History(name, [], several=len(logs) > 1)
    # Read the lines of all files, and give their fields the standard names. `units` has, by file
    # and field, the decimal places of a time unit in its name: {"start": 3} for `start_ms`.
    units: dict[str, dict[str, int]] = defaultdict(dict)
    lines = list[LogLine]()
    written_names = set[str]()
    for log in logs:
        file_lines = list(read_lines(log))
        if not file_lines:
            raise UsageError(f"{log.name}: there are no lines to read", HINT)
        for cause, text in log.warnings.items():
            subject = cause if cause.isidentifier() else "fields"
            history.omissions.append(doubt(Unchecked.FIELD, subject, text))
        history.omissions += log.list_not_extracted()
        if log.truncated_line:
            reason = f"{log.name}:{log.truncated_line} is cut off, and was left out"
            history.omissions.append(doubt(Unchecked.EVENT, "truncated", reason))
        for key in dict.fromkeys(chain.from_iterable([line.data for line in file_lines])):
            written_names.add(key)
            history.spellings.setdefault(field_name(key), key)
            units[log.name] |= unit_of(key)
        history.intended += _read_declarations(file_lines[0])
        history.has_types &= log.has_types
        lines += file_lines
    columns = Columns(lines, written_names)
    if not _is_normalized(columns):
        history.omissions += _normalize_lines(lines)
        columns = Columns(lines)
    history.fields = set(columns.names)
    # The report lists the fields that nothing has read, which are those not in `read_fields`. A
    # record has only fields that spectrace has written itself, so none of them is listed.
    if _is_record(history):
        history.read_fields |= history.fields
        columns = Columns(_drop_retries(history, lines))
    elif {"i", "at"} <= history.fields:  # `spectrace extract` says where each line comes from
        history.read_fields |= {"i", "at", "ts"}
    # Find the layout, and turn the lines into operations with times.
    clock = HistoryClock(units, uncertainty)
    names = find_interval_fields(columns)
    if names:
        history.time_fields = names
        spans = _read_complete(history, columns, names, clock)
    else:
        spans = _read_events(history, columns, clock, needs_times)
    # Interpret arguments, results and keys, which takes a view of the whole history.
    history.guesses += settle_columns(spans, history.fields - {*history.time_fields})
    read_values(spans, initial)
    if meanings:
        meanings.apply(history, spans)
    _rank_times(history, spans, clock.margin)
    if not history.operations and not history.failed:
        fields = lines[0].format_fields()
        shapes = "a line has `op`, `start` and `end`; or `op` and `type`, which is `invoke` or `ok`"
        raise UsageError(
            f"{name}: the history has no operations",
            f"{shapes}. The first one has {fields or 'no fields'}",
        )
    if not whole:
        split_keys(history.operations, history.aborted)
        history.omissions += list_guessed_keys(history.operations)
    # If no operation has a key, note the unread fields that could have been meant as one.
    if all(operation.key is None for operation in history.operations):
        history.unread = tuple(find_unread_keys([op.at.data for op in history.operations]))
    return history


def _is_normalized(columns: Columns) -> bool:
    """Do all fields have their standard names, and do words such as `:invoke` need no trimming?"""
    if any(field_name(name) != name for name in columns.names):
        return False
    values = chain.from_iterable(columns.first([name]) for name in columns.names & KEYWORDS)
    words = {value for value in values if type(value) is str}
    return all(word == word.strip().removeprefix(":") for word in words)


def _normalize_lines(lines: list[LogLine]) -> list[NotChecked]:
    """Gives the fields their standard names, in place.

    If two fields of a line get the same name, the last one wins. Returns an omission for each field
    whose value is lost in this way.
    """
    hidden: dict[str, NotChecked] = {}
    for line in lines:
        written = line.data
        line.data = normalize_fields(written)
        line.written_names = line.written_names or tuple(written)
        if len(line.data) == len(written):
            continue
        last = {field_name(key): key for key in written}
        for key, value in written.items():
            other = last[field_name(key)]
            if key != other and not is_blank(value) and not is_same(value, written[other]):
                what = f"`{key}` and `{other}` are one field with two values"
                what += ", and only the last is read"
                hidden.setdefault(key, doubt(Unchecked.FIELD, key, what, place=line.place))
    return list(hidden.values())


def _is_record(history: History) -> bool:
    """Is the history a record that `spectrace run` has written?"""
    return {"event", "spec", "sizes", "nodes"} <= history.fields


def _drop_retries(history: History, lines: list[LogLine]) -> list[LogLine]:
    """Keeps the first call and answer of a request that a client has sent to several nodes.

    The store executes it once, and each of these nodes may give the same answer.
    """
    seen = set()
    repeated = set()
    requests = [x for x in lines if "client" in x.data and isinstance(x.data.get("at"), Number)]
    for line in sorted(requests, key=lambda x: x.data["at"]) if history.several else requests:
        key = repr(
            [line.data.get(x) for x in ("event", "client", "number", "op", "args", "result")]
        )
        if key in seen:
            repeated.add(id(line))
        seen.add(key)
    history.ignored += len(repeated)
    return [line for line in lines if id(line) not in repeated]


def _read_declarations(header: LogLine) -> list[str]:
    """Returns the omissions that the user accepts, which a header line lists in `not_checked`."""
    names = header.data.get("not_checked", []) if "header" in header.data else []
    if not isinstance(names, list) or not all(isinstance(name, str) for name in names):
        raise UsageError(f"{header.place}: `not_checked` must be a list of names")
    return names


def _is_header(data: dict[str, Any]) -> bool:
    return "header" in data or (data.get("i"), data.get("ev")) == (1, "meta")  # that of `extract`


def _ignore(history: History, lines: list[LogLine]) -> None:
    """Counts lines that belong to no operation, and notes an omission for them.

    Headers, lines of the nemesis and the other lines of a record are expected, and need no note.
    """
    history.ignored += len(lines)
    others = (x for x in lines if first(x.data, CLIENTS) != "nemesis" and not _is_header(x.data))
    if not _is_record(history) and (line := next(others, None)):
        remedy = "give it a kind or its times"
        reason = "lines that belong to no operation"
        seen = f"{1 + sum(1 for _ in others)} (first: {line.place})"
        history.omissions.append(
            NotChecked(
                Unchecked.EVENT,
                "other",
                reason,
                remedy,
                Weight.GAP,
                Cause.UNREADABLE,
                line.place,
                seen=seen,
            )
        )


# ── events ──


def _event_kind(data: dict[str, Any]) -> str | None:
    kind = first(data, KINDS)
    if kind in (0, 1) and "id" in data:  # as Porcupine writes events
        return "return" if kind else "call"
    if kind in ("committed", "aborted") and first(data, CLIENTS) is None:
        return None  # a server's own event
    return kind.lower() if isinstance(kind, str) else None


def _real_time_positions(history: History, columns: Columns, clock: HistoryClock) -> list[int]:
    """Returns a number for each event, by which the events are ordered in real time.

    With several files or with clock skew, that is the timestamp, which every event must have. In
    one file it is the position in the file, unless the lines are not numbered and their timestamps
    are out of order; then it is the timestamp, too. Whatever contradicts the chosen order is noted
    as an omission. Raises UsageError.
    """
    events = columns.lines
    # `stamp` is the first field that holds a time in every event, or "" if there is none.
    stamp = next((s for s in STAMPS if all(map(is_time, columns.first([s])))), "")
    if events and not stamp and (history.several or clock.uncertainty):
        what = "with several files or clocks, each call and response needs a `time`"
        raise UsageError(f"{events[0].place}: {what}", HINT)
    # Jepsen's `index` and the `number` of a record show that the lines are in their real order.
    is_numbered = any("index" in x.data or "number" in x.data for x in events)
    if not is_numbered:
        check_not_rounded(columns, stamp)
        if not stamp and (partial := next((s for s in STAMPS for x in events if s in x.data), "")):
            line = next(x for x in events if not is_time(x.data.get(partial)))
            reason = f"`{partial}` is not a time, so the order of the lines was used"
            history.omissions.append(doubt(Unchecked.CLOCK, partial, reason, place=line.place))
            history.read_fields.add(partial)
    times = [time or 0 for time in clock.read_all(columns, stamp)]
    history.read_fields |= {stamp, "index", "number"}
    if clock.uncertainty and events:
        clock.check_unit(events[0], stamp)
    elif not history.several and (is_numbered or times == sorted(times)):
        indexes = columns.first(["index"]) if is_numbered else []
        for name, values in ((stamp, times), ("index", [x for x in indexes if x is not None])):
            if is_numbered and not (have_types(values, int) and values == sorted(values)):
                reason = "it disagrees with the order of the lines, which was used"
                remedy = "sort the lines, or remove `index` to go by the time"
                history.omissions.append(
                    NotChecked(Unchecked.CLOCK, name, reason, remedy, Weight.REMARK, Cause.UNUSED)
                )
        return list(range(len(events)))
    return times


def _list_call_ids(history: History, events: Columns) -> list[Any]:
    """Returns, for each event, the id that a response shares with its call.

    That is a field such as `request_id`, if all events have it and it pairs them up. Otherwise it
    is mostly the client, which then has one call pending at a time.
    """
    for name in filter(events.names.__contains__, CALL_IDS):
        ids = events.first([name])
        calls = Counter(x for x in ids if isinstance(x, str | int))
        if ids and calls.total() == len(ids) and max(calls.values()) == 2:
            history.read_fields.add(name)
            return ids
    ids = events.first(PROCESSES)
    # Porcupine's events have an `id` and no `type`. A record numbers the requests of each client.
    for index, data in enumerate(events.rows if events.has_any(("id", "number")) else ()):
        if "id" in data and "type" not in data:
            ids[index] = data["id"]
            history.read_fields.add("id")
        elif "number" in data:
            ids[index] = (str(ids[index]), str(data["number"]))
    return ids


def _read_events(
    history: History, columns: Columns, clock: HistoryClock, needs_times: bool
) -> list[TimedOperation]:
    """Reads a history in which a call and its response are separate lines.

    A call without a response keeps an unknown outcome.
    """
    # BEGIN has the kinds that are calls, and END maps those of responses to their outcomes. The
    # lines are narrowed twice. `kinds`, `has_kind` and `is_of_client` have an item for each line.
    # `events`, `positions` and `ids` have one for each line with such a kind. `calls` and `spans`
    # have one for each call of a client; a span's time of 0 is replaced below.
    kinds = columns.derive((*KINDS, *CLIENTS, "id"), lambda line: _event_kind(line.data) or "")
    has_kind = [kind in BEGIN or kind in END for kind in kinds]
    is_of_client = _find_client_events(history, columns, kinds, has_kind)
    events = columns.select(has_kind)
    positions = _real_time_positions(history, events, clock)
    ids = _list_call_ids(history, events)
    history.read_fields.add(first_name(dict.fromkeys(columns.names), KINDS) or "")
    if not have_types(ids, int):
        ids = list(map(key_of, ids))
    if history.several:
        ids = [(line.file, x) for line, x in zip(events.lines, ids, strict=True)]
    is_call = [x and kind in BEGIN for x, kind in zip(is_of_client, kinds)]
    has_calls = needs_times or any(is_call)  # otherwise each response is its own call
    calls = columns.select(is_call if has_calls else is_of_client)
    spans = list(map(TimedOperation, read_calls(calls, PROCESSES), repeat(0)))

    # Pair the responses with their calls. `spans` has the calls in the order of their lines.
    uncalled = iter(spans)
    pending: dict[Any, TimedOperation] = {}
    drains: dict[Any, TimedOperation] = {}  # the open drain of each client
    drain_names = set(filter(is_drain, {span.operation.f for span in spans}))
    answered = []
    responses = []
    rows = zip(events.lines, compress(kinds, has_kind), positions, ids, strict=True)
    for line, kind, position, call_id in compress(rows, compress(is_of_client, has_kind)):
        if kind in BEGIN or not has_calls:
            pending[call_id] = span = next(uncalled)
            span.begin = position
            if span.operation.f in drain_names:
                drains[call_id] = span
        if kind in BEGIN:
            continue
        if call_id in drains:
            spans += _resume_drain(line, call_id, drains, pending)
        if call_id in pending:
            span = pending.pop(call_id)
            if position < span.begin:
                raise UsageError(
                    f"{line.place}: this response comes before its call, "
                    f"at {span.operation.at.place}"
                )
            span.end = position
            answered.append(span)
            responses.append(line)
        elif END[kind] == "info":  # Jepsen reports other things as `info`, too
            _ignore(history, [line])
        else:
            hint = HINT if any(is_call) else "real time needs the calls too, or `start` and `end`"
            what = f"process {call_id} gets a response without a call"
            raise UsageError(f"{line.place}: {what}", hint)
    _read_event_responses(answered, Columns(responses, columns.names))
    return spans


def _resume_drain(
    response: LogLine,
    client: Any,
    drains: dict[Any, TimedOperation],
    pending: dict[Any, TimedOperation],
) -> list[TimedOperation]:
    """Finds the call for a response to a client that drains a queue. Returns it if it is new.

    Such a client may log its dequeues within the drain, or as responses to calls of `drain`.
    """
    drain = drains[client]
    name = first(response.data, NAMES)
    if "dequeue" in possible_actions(str(name)):
        if pending.get(client) is drain:
            drain.operation.f = name
    elif is_drain(name):
        pending[client] = drains.pop(client)
        if drain.end is not None:  # a dequeue has used up its call
            pending[client] = TimedOperation(replace(drain.operation, f=name), drain.end)
            return [pending[client]]
    return []


def _find_client_events(
    history: History, columns: Columns, kinds: list[str], has_kind: list[bool]
) -> list[bool]:
    """Returns, for each line, whether it is a call or response of a client. Raises UsageError."""
    processes = columns.first(PROCESSES)
    # With `action` and `clock`, it is the step of a node in a record of `spectrace run`.
    is_of_client = [
        is_event and process != "nemesis" and not ("action" in data and "clock" in data)
        for is_event, process, data in zip(has_kind, processes, columns.rows, strict=True)
    ]
    if others := [index for index, is_event in enumerate(is_of_client) if not is_event]:
        called = {key_of(f) for f, kind in zip(columns.first(NAMES), kinds) if kind in BEGIN}
        called.discard(MISSING)
        for index in others:
            _check_not_an_operation(columns.lines[index], processes[index], called)
    _ignore(history, [columns.lines[index] for index in others])
    return is_of_client


def _read_event_responses(spans: list[TimedOperation], responses: Columns) -> None:
    """Completes each span from its response, once both are seen to name the same operation."""

    def read_status(line: LogLine) -> str:
        status = END[_event_kind(line.data) or ""]
        return outcome_of(line.data, line) if status == "ok" else status

    calls = Columns([span.operation.at for span in spans], responses.names)
    for name in sorted(responses.names.intersection((*NAMES, *KEYS))):
        for span, line, a, b in zip(
            spans, responses.lines, calls.first([name]), responses.first([name])
        ):
            # `a` is the value in the call, and `b` that in the response. The tests before `is_same`
            # only skip the usual cases quickly.
            if b is not None and (type(b) is not str or a != b) and not is_same(a, b):
                _check_same_operation(span.operation, line)
    read_responses(spans, responses, responses.derive((*KINDS, *STATUS_FIELDS), read_status))


def _check_not_an_operation(line: LogLine, process: Any, called: set[Any]) -> None:
    """Raises UsageError if a line to be ignored looks like an event with a misspelt kind.

    `called`: the names of the history's operations.
    """
    if line.data.get("event") == "run" and "settings" in line.data:
        hint = "`spectrace validate` checks them against the `object` in the spec's settings"
        raise UsageError(f"{line.place}: this is a record of a spec's own requests", hint)
    kind = _event_kind(line.data)
    name = first(line.data, NAMES)
    if type(process) is int and name is not None and kind is not None:
        kinds = sorted({*BEGIN, *END})
        hint = suggest_name(kind, kinds) or f"the kinds are {', '.join(kinds)}"
        raise UsageError(f"{line.place}: `{kind}` is not a kind of event", hint)
    is_client = first(line.data, CLIENTS) not in (None, "nemesis")
    if is_client and key_of(name) in called:
        reported = value_text(first(line.data, KINDS))
        hint = "`type` is `invoke`, `ok`, `fail` or `info`"
        raise UsageError(f"{line.place}: {reported} is not a kind of event", hint)


def _check_same_operation(operation: ClientOperation, response: LogLine) -> None:
    """Raises UsageError if a response names another operation or key than its call."""
    for names in (NAMES, KEYS):
        name = first_name(operation.at.data, names) or ""
        in_call = operation.at.data.get(name)
        in_response = response.data.get(name)
        if is_blank(in_call) or is_blank(in_response) or is_same(in_call, in_response):
            continue
        # A response may have a name of its own, or a synonym of its call's.
        if names is NAMES and (
            not is_operation(in_response)
            or possible_actions(in_response)[0] in possible_actions(operation.f)
        ):
            continue
        what = (
            f"this response has `{name}` {in_response!r:.60}, "
            f"but its call at {operation.at.place} has {in_call!r:.60}"
        )
        raise UsageError(
            f"{response.place}: {what}", "calls of one client that overlap need an `id` each"
        )


# ── operations with two times ──


def _read_complete(
    history: History, columns: Columns, names: tuple[str, str, str], clock: HistoryClock
) -> list[TimedOperation]:
    """Reads a history with one line for each operation.

    names: the fields of the start, the end and the duration, one of which is "".
    """
    start_field, end_field, duration_field = names
    time_field = start_field or end_field
    is_call = [
        (time_field in data or _looks_like_a_call(data, names)) and client != "nemesis"
        for data, client in zip(columns.rows, columns.first(CLIENTS), strict=True)
    ]
    _ignore(history, list(compress(columns.lines, map(not_, is_call))))
    columns = columns.select(is_call)
    check_not_rounded(columns, time_field)
    # A time is None where its field is missing. With a duration, it follows from the other time.
    begins = clock.read_all(columns, start_field)
    ends = clock.read_all(columns, end_field)
    for index, line in enumerate(columns.lines if duration_field or clock.uncertainty else ()):
        clock.check_unit(line, time_field)
        duration = clock.length(line, duration_field) if duration_field else None
        if duration is not None and (end := ends[index]) is not None:
            begins[index] = end - duration
        elif duration is not None and (begin := begins[index]) is not None:
            ends[index] = begin + duration
    for line in columns.lines if duration_field or any(clock.units.values()) else ():
        if name := clock.find_guessed_unit(line, names):
            reason = f"the unit of `{name}` was guessed"
            history.omissions.append(doubt(Unchecked.CLOCK, name, reason, UNIT_HINT, line.place))
            break

    columns.names -= set(names)  # `response` may be a time, and is no result then
    operations = read_calls(columns, CLIENTS)
    spans = list(map(TimedOperation, operations, [begin or 0 for begin in begins], ends))
    statuses = columns.derive(STATUS_FIELDS, lambda line: outcome_of(line.data, line))
    read_responses(spans, columns, statuses)
    for operation, begin, end in zip(operations, begins, ends, strict=True):
        if begin is None and not operation.failed:
            what = f"the time of the call (`{start_field or duration_field}`) is missing"
            raise UsageError(f"{operation.at.place}: {what}", HINT)
        if end is not None and end < (begin or 0):
            hint = "if it has not returned, its end is null"
            raise UsageError(f"{operation.at.place}: it returns before it is called", hint)
    for span in [span for span in spans if span.end is None and span.status == "ok"]:
        if any(parse_outcome(span.operation.at.data.get(x)) == "ok" for x in (*OUTCOMES, "ok")):
            reason = "this operation has succeeded, but counts as unknown since it has no end"
            name, place = end_field or duration_field, span.operation.at.place
            history.omissions.append(doubt(Unchecked.CLOCK, name, reason, "give its time", place))
            break
    return spans


def _looks_like_a_call(data: dict[str, Any], times: tuple[str, ...]) -> bool:
    """Is a line an operation, though it lacks the time of its call?"""
    f, _, _ = split_call(data)
    return is_operation(f) or (f is not None and any(name in data for name in times))


def _rank_times(history: History, spans: list[TimedOperation], margin: int) -> None:
    """Fills the history with the operations that did not fail, their times replaced by ranks.

    Intervals from 10 to 20 and from 20 to 30 get the ranks (0, 3) and (2, 5), and so overlap. An
    operation with an unknown outcome has no end, and its `ret` is not set.

    `margin`: the ticks by which the interval of each operation is widened at both ends, to allow
    for clock skew.
    """
    failed = [span for span in spans if span.operation.failed]
    history.aborted = [span.operation for span in failed]
    history.failed = len(history.aborted)
    if history.failed:
        spans = [span for span in spans if not span.operation.failed]
    spans = sorted(spans, key=attrgetter("begin"))
    answered = [span for span in spans if span.end is not None]
    begins = [span.begin for span in spans]
    # Only the order matters, so the whole widening is added to the end.
    ends = [span.end + 2 * margin for span in spans if span.end is not None]
    # The order is lost if all operations overlap, but only because of the widening.
    history.order_lost = bool(ends) and 0 <= min(ends) - begins[-1] < 2 * margin
    # Each distinct time gets an even rank, and a response that rank plus one. So a call at the same
    # time as a response comes before it, and the two operations are concurrent.
    times = begins + ends
    rank = -2
    latest = None
    # The first `len(spans)` indices are those of calls, and the others those of `answered`.
    for index in sorted(range(len(times)), key=times.__getitem__):
        if times[index] != latest:
            latest = times[index]
            rank += 2
        if index < len(spans):
            spans[index].operation.call = rank
        else:
            answered[index - len(spans)].operation.ret = rank + 1
    history.operations = [span.operation for span in spans]
    for span in failed:  # it only matters which calls it follows
        if earlier := bisect_right(begins, span.begin):
            span.operation.call = spans[earlier - 1].operation.call
