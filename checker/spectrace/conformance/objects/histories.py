"""Reads histories: the operations that clients called on an object, with results and times.

`history_files` reads the lines, `fields` has the names that their fields can have, and
`history_values` interprets arguments and results. Three layouts are known:
  events    {"process": 0, "type": "invoke" | "ok" | "fail" | "info", "f": "write",
             "key": "x", "value": 1}, as Jepsen writes;
            without a `key`, values that are all pairs are [key, value]
  pairs     {"kind": "call" | "return", "id": 7, "client": 0, ...};
            also the record of a run with clients
  complete  {"client": 0, "input": {"op": "put", ...}, "output": ..., "call": 10, "return": 20},
            as Porcupine has them

Several files are one history if their lines have times.
Invariant: `call` and `ret` of an operation are positions in one total order of real time; equal
times are concurrent.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.conformance.events.expressions import MISSING, key_of
from spectrace.conformance.logs.lines import Log, LogLine
from spectrace.conformance.objects.clock import (
    HistoryClock,
    check_not_rounded,
    find_interval_fields,
    is_time,
)
from spectrace.conformance.objects.envelopes import (
    SoleField,
)
from spectrace.conformance.objects.fields import (
    ARGUMENTS,
    BEGIN,
    CALL_IDS,
    CLIENTS,
    END,
    KEYS,
    KINDS,
    NAMES,
    STAMPS,
    arguments,
    field_name,
    find_unread_keys,
    first,
    first_name,
    is_blank,
    is_operation,
    normalize_fields,
    outcome_of,
    parse_outcome,
    possible_actions,
    unit_of,
)
from spectrace.conformance.objects.history_files import HINT, read_lines
from spectrace.conformance.objects.history_values import read_values, split_keys
from spectrace.conformance.objects.json_values import value_text
from spectrace.conformance.objects.operations import NEVER, ClientOperation, History, TimedOperation
from spectrace.conformance.objects.transactions import from_micro_operations, kind
from spectrace.models.plain.scalars import is_same

CODES = ("get", "put", "append")  # the numbers of operations in Porcupine's key-value store


def read_history(
    logs: Log | Sequence[Log],
    whole: bool = False,
    uncertainty: float = 0.0,
    initial: Sequence[Any] = (),
) -> History:
    """Reads a history from one or more files.

    `whole`: do not split pairs into key and value.
    `uncertainty`: the maximum clock skew between clients, in seconds.
    `initial`: the values that the object holds at first. Raises UsageError.
    """
    logs = [logs] if isinstance(logs, Log) else logs
    try:
        return _read(logs, whole, uncertainty, initial)
    except RecursionError:
        raise UsageError(f"{', '.join(log.name for log in logs)}: nested too deeply") from None


def _read(logs: Sequence[Log], whole: bool, uncertainty: float, initial: Sequence[Any]) -> History:
    name = ", ".join(log.name for log in logs)
    history = History(name, [], several=len(logs) > 1)
    units: dict[str, dict[str, int]] = defaultdict(dict)
    lines = list[LogLine]()
    for log in logs:
        file_lines = list(read_lines(log))
        if not file_lines:
            raise UsageError(f"{log.name}: there are no lines to read", HINT)
        history.warnings += log.warnings.values()
        if log.truncated_line:
            history.warnings.append(f"{log.name}:{log.truncated_line} is cut off, and was left out")
        for key in dict.fromkeys(k for x in file_lines for k in x.data):
            units[log.name] |= unit_of(key)
        lines += file_lines
    history.warnings += _normalize_lines(lines)
    clock = HistoryClock(units, uncertainty)
    names = find_interval_fields(lines)
    if names:
        history.time_fields = names
        spans = _read_complete(history, lines, names, clock)
    else:
        spans = _read_events(history, lines, clock)
    read_values(spans, initial)
    _rank_times(history, spans, clock.margin)
    if not history.operations and not history.failed:
        fields = ", ".join(f"`{k}`" for k in lines[0].data)
        shapes = "a line has `op`, `start` and `end`; or `op` and `type`, which is `invoke` or `ok`"
        raise UsageError(
            f"{name}: the history has no operations",
            f"{shapes}. The first one has {fields or 'no fields'}",
        )
    if not whole:
        split_keys(history.operations, history.aborted)
    if all(operation.key is None for operation in history.operations):
        history.unread = tuple(find_unread_keys([x.data for x in lines]))
    return history


def _normalize_lines(lines: list[LogLine]) -> list[str]:
    """Gives the fields their usual names. Returns a warning for each that hides another."""
    warnings: dict[str, str] = {}
    for line in lines:
        written = line.data
        line.data = normalize_fields(written)
        if len(line.data) == len(written):
            continue
        last = {field_name(key): key for key in written}
        for key, value in written.items():
            other = last[field_name(key)]
            if key != other and not is_blank(value) and not is_same(value, written[other]):
                what = f"`{key}` and `{other}` are one field with two values"
                warnings.setdefault(key, f"{line.place}: {what}, and only the last is read")
    return list(warnings.values())


# ── events ──


def _event_kind(data: dict[str, Any]) -> str | None:
    kind = first(data, KINDS)
    if kind in (0, 1) and "id" in data:  # as Porcupine writes events
        return "return" if kind else "call"
    return kind.lower() if isinstance(kind, str) else None


def _real_time_positions(history: History, lines: list[LogLine], clock: HistoryClock) -> list[int]:
    """The position of each line in real time.

    That is its timestamp with several files, with clock skew, or if the timestamps are out of order
    and no `index` orders the lines. Otherwise it is the position in the file.
    """
    kinds = {*BEGIN, *END}
    events = [x for x in lines if _event_kind(x.data) in kinds]
    stamp = next((s for s in STAMPS if all(is_time(x.data.get(s)) for x in events)), "")
    if events and not stamp and (history.several or clock.uncertainty):
        what = "with several files or clocks, each call and response needs a `time`"
        raise UsageError(f"{events[0].place}: {what}", HINT)
    is_numbered = any("index" in x.data or "number" in x.data for x in events)
    if not is_numbered:
        for line in events:
            check_not_rounded(line, stamp)
        if not stamp and (partial := next((s for s in STAMPS for x in events if s in x.data), "")):
            line = next(x for x in events if not is_time(x.data.get(partial)))
            history.warnings.append(
                f"{line.place}: `{partial}` is not a time, so the order of the lines was used"
            )
    times = {id(x): clock.read(x, stamp) or 0 for x in events} if stamp else {}
    if clock.uncertainty and events:
        clock.check_unit(events[0], stamp)
    elif not history.several and (is_numbered or list(times.values()) == sorted(times.values())):
        return list(range(len(lines)))
    return [times.get(id(x), 0) for x in lines]


def _call_id_field(lines: list[LogLine]) -> str:
    """The field that says which response belongs to which call; empty if there is none."""
    events = [x.data for x in lines if _event_kind(x.data) in BEGIN or _event_kind(x.data) in END]
    for name in CALL_IDS:
        calls = Counter(data[name] for data in events if isinstance(data.get(name), str | int))
        if events and calls.total() == len(events) and max(calls.values()) == 2:
            return name
    return ""


def _read_events(
    history: History, lines: list[LogLine], clock: HistoryClock
) -> list[TimedOperation]:
    pending: dict[Any, TimedOperation] = {}
    spans: list[TimedOperation] = []
    id_field = _call_id_field(lines)
    called = {key_of(first(x.data, NAMES)) for x in lines if _event_kind(x.data) in BEGIN}
    called.discard(MISSING)
    for position, line in zip(_real_time_positions(history, lines, clock), lines, strict=True):
        data = line.data
        kind = _event_kind(data)
        process = first(data, (*CLIENTS, "node"))
        is_step_of_node = {"action", "clock"} <= data.keys()  # in a record of `spectrace run`
        if process == "nemesis" or is_step_of_node or (kind not in BEGIN and kind not in END):
            _check_not_an_operation(line, process, called)
            history.ignored += 1
            continue
        assert kind is not None
        if id_field:
            call_id = data[id_field]
        elif "id" in data and "type" not in data:
            call_id = data["id"]
        elif "number" in data:
            call_id = (str(process), str(data["number"]))
        else:
            call_id = process
        call_id = key_of(call_id)
        call_id = (line.file, call_id) if history.several else call_id
        if kind in BEGIN:
            pending[call_id] = span = TimedOperation(_operation(data, line, process), position)
            spans.append(span)
        elif call_id in pending:
            span = pending.pop(call_id)
            if position < span.begin:
                raise UsageError(
                    f"{line.place}: this response comes before its call, "
                    f"at {span.operation.at.place}"
                )
            _check_same_operation(span.operation, line)
            status = outcome_of(data, line) if END[kind] == "ok" else END[kind]
            span.complete(data, line, status, position)
        elif END[kind] == "info":  # Jepsen reports other things as `info`, too
            history.ignored += 1
        else:
            raise UsageError(
                f"{line.place}: process {call_id} gets a response without a call", HINT
            )
    return spans


def _check_not_an_operation(line: LogLine, process: Any, called: set[Any]) -> None:
    """Raises UsageError if a line to be ignored looks like an event with a misspelt kind.

    `called`: the names of the history's operations.
    """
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


def _operation(data: dict[str, Any], line: LogLine, process: Any) -> ClientOperation:
    f, key, given = _name_key_and_argument(data)
    if type(f) is int and 0 <= f < len(CODES):
        f = CODES[f]
    # some histories leave it out if all operations are transactions
    if f is None and from_micro_operations(given):
        f = "txn"
    if not isinstance(f, str):
        fields = ", ".join(f"`{k}`" for k in data)
        if name := first_name(data, NAMES):
            hint = "each line is a call; a table has no rows of units, totals or notes"
            raise UsageError(
                f"{line.place}: `{name}` is {value_text(f):.60}, which is not an operation", hint
            )
        raise UsageError(
            f"{line.place}: this call does not name its operation (`f`)",
            f"name the field `op`, `operation` or `method`; the line has {fields}",
        )
    return ClientOperation(f, key, given, process, 0, line)


def _name_key_and_argument(data: dict[str, Any]) -> tuple[Any, Any, Any]:
    """The operation that is called, its key and its argument."""
    f = first(data, NAMES)
    key = first(data, KEYS)
    is_named = f is not None
    reported = data.get("type")
    if (
        f is None
        and isinstance(reported, str)
        and reported.lower() not in BEGIN
        and parse_outcome(reported) is None
    ):
        f = reported
        is_named = is_operation(f)
    given = data.get("input", MISSING)
    if given is MISSING and isinstance(value := data.get("value"), dict):
        inner = first(normalize_fields(value), NAMES)
        if inner is not None and (not is_named or (is_operation(inner) and not is_operation(f))):
            given = value
    if isinstance(given, dict):
        return _unpack_input(given, f, key, is_named)
    is_of_record = "number" in data and isinstance(data.get("args"), list)  # of `spectrace run`
    if is_of_record and data["args"] and kind(f) != "txn":
        key, *more = data["args"]
        return f, key, more[0] if len(more) == 1 else more or None
    return f, key, arguments(data, kind(f) == "cas")


def _unpack_input(given: dict[str, Any], f: Any, key: Any, is_named: bool) -> tuple[Any, Any, Any]:
    """The operation, key and argument of an input object. `f`, `key`: what the line itself says.

    A field such as `name` or `path` belongs to the argument if the line has that information.
    """
    parts = normalize_fields(given)
    taken = set[str]()
    name = first_name(parts, (*NAMES, "type", "kind"))
    if name and (
        not is_named or parts[name] == f or (is_operation(parts[name]) and not is_operation(f))
    ):
        f = parts[name]
        taken.add(name)
    name = first_name(parts, KEYS)
    if name and (taken or key is None or parts[name] == key):
        key = parts[name]
        taken.add(name)
    rest = {k: v for k, v in given.items() if field_name(k) not in taken}
    if len(rest) != 1:
        return f, key, rest if rest or not taken else None
    ((name, value),) = rest.items()
    return f, key, value if field_name(name) in ARGUMENTS else SoleField(rest)


# ── operations with two times ──


def _read_complete(
    history: History, lines: list[LogLine], names: tuple[str, str, str], clock: HistoryClock
) -> list[TimedOperation]:
    start_field, end_field, duration_field = names
    spans: list[TimedOperation] = []
    for line in lines:
        is_call = (start_field or end_field) in line.data or _looks_like_a_call(line.data, names)
        if not is_call or first(line.data, CLIENTS) == "nemesis":
            history.ignored += 1
            continue
        check_not_rounded(line, start_field or end_field)
        begin = clock.read(line, start_field) if start_field else None
        end = clock.read(line, end_field) if end_field else None
        clock.check_unit(line, start_field or end_field)
        duration = clock.length(line, duration_field) if duration_field else None
        if duration is not None:
            if begin is None and end is not None:
                begin = end - duration
            elif begin is not None and end is None:
                end = begin + duration
        data = {k: v for k, v in line.data.items() if k not in names}
        span = TimedOperation(_operation(data, line, first(data, CLIENTS)), begin or 0)
        span.complete(data, line, outcome_of(data, line), end)
        if begin is None and not span.operation.failed:
            what = f"the time of the call (`{start_field or duration_field}`) is missing"
            raise UsageError(f"{line.place}: {what}", HINT)
        if end is not None and end < span.begin:
            raise UsageError(f"{line.place}: it returns before it is called")
        spans.append(span)
    return spans


def _looks_like_a_call(data: dict[str, Any], times: tuple[str, ...]) -> bool:
    """Is a line an operation, though it lacks the time of its call?"""
    f, _, _ = _name_key_and_argument(data)
    return is_operation(f) or (f is not None and any(name in data for name in times))


def _rank_times(history: History, spans: list[TimedOperation], margin: int) -> None:
    """Fills the history with the operations that did not fail, their times replaced by ranks.

    `margin`: the ticks by which the interval of each operation is widened at both ends.
    """
    history.aborted = [span.operation for span in spans if span.operation.failed]
    history.failed = len(history.aborted)
    spans = [span for span in spans if not span.operation.failed]
    ends = [span.end for span in spans if span.end is not None]
    history.order_lost = (
        bool(ends) and 0 < max(span.begin for span in spans) - min(ends) <= 2 * margin
    )
    times = sorted({span.begin - margin for span in spans} | {end + margin for end in ends})
    rank = {t: 2 * i for i, t in enumerate(times)}
    for span in spans:
        span.operation.call = rank[span.begin - margin]
        span.operation.ret = NEVER if span.end is None else rank[span.end + margin] + 1
    history.operations = sorted(
        (span.operation for span in spans), key=lambda operation: operation.call
    )
