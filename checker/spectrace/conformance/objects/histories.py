"""Reads histories: the operations that clients called on an object, with results and times.

A file is NDJSON, a JSON array, a table, EDN, or has the columns of Jepsen's history.txt. `fields`
has the names that its fields can have.

Three layouts are known:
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

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

import msgspec

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.conformance.events.expressions import MISSING, key_of
from spectrace.conformance.logs.edn import NotEdn, parse_columns, parse_forms, to_json
from spectrace.conformance.logs.layouts import FRAME
from spectrace.conformance.logs.lines import Log, LogLine
from spectrace.conformance.logs.times import parse_float
from spectrace.conformance.objects.cells import table_lines
from spectrace.conformance.objects.clock import (
    HistoryClock,
    check_not_rounded,
    find_interval_fields,
    is_time,
)
from spectrace.conformance.objects.envelopes import (
    SoleField,
    WrittenObjects,
    content,
    resolve_sole_fields,
)
from spectrace.conformance.objects.fields import (
    ARGUMENTS,
    BEGIN,
    CALL_IDS,
    CHANGED,
    CLIENTS,
    END,
    KEYS,
    KINDS,
    NAMES,
    STAMPS,
    arguments,
    field_name,
    find_answer,
    find_unread_keys,
    first,
    first_name,
    is_blank,
    is_operation,
    normalize_fields,
    outcome_of,
    parse_bool,
    parse_outcome,
    possible_actions,
    unit_of,
)
from spectrace.conformance.objects.json_values import canonical, is_nan, value_text
from spectrace.conformance.objects.transactions import from_micro_operations, kind, transaction
from spectrace.models.plain.scalars import is_same

CODES = ("get", "put", "append")  # the numbers of operations in Porcupine's key-value store
CHANGING = {"write", "append", "cas", "enqueue", "add", "remove", "acquire", "release"}
NEVER = 1 << 62
EXACT_TIMES = msgspec.json.Decoder(float_hook=parse_float)
EDN_START = re.compile(rb"(?:\s|;[^\n]*\n)*+(?:[{\[(]|#[_\w.:/-]*\s*[{\[(#])")
HINT = "`spectrace docs linearizable` explains histories"


@dataclass
class ClientOperation:
    """One operation of a client."""

    f: str  # its name
    key: Any
    given: Any  # its argument as JSON, or MISSING
    process: Any
    call: int  # the position of its call in real time
    at: LogLine  # the line of its call
    answer: Any = MISSING  # its result as JSON
    # the line has a real result field, not just Jepsen's echo of the argument
    explicit: bool = False
    ret: int = NEVER  # the position of its response; NEVER if the outcome is unknown
    done: LogLine | None = None  # the line of its response
    failed: bool = False  # it certainly had no effect
    changed: Any = MISSING  # whether it changed anything, if a separate field says so
    envelope: dict[str, Any] | None = None  # the object from which `answer` was taken
    has_paired_key: bool = False  # its key is from Jepsen's [key, value], and not from a field
    parameters: tuple[str, ...] = ()  # of its action in a spec, with `result` if it is checked

    @property
    def known(self) -> bool:
        return self.ret != NEVER


@dataclass
class History:
    """All operations that may have taken effect, in the order of their calls."""

    name: str
    operations: list[ClientOperation]
    failed: int = 0  # operations that certainly had no effect, and are left out
    ignored: int = 0  # lines that belong to no operation
    several: bool = False  # it was read from several files
    unread: tuple[str, ...] = ()  # fields that could be keys, if no operation has one
    time_fields: tuple[str, ...] = ()  # of operations with two times
    order_lost: bool = False  # only the uncertainty of the clocks makes all operations overlap
    warnings: list[str] = field(default_factory=list)
    aborted: list[ClientOperation] = field(default_factory=list)  # those that `failed` counts

    @property
    def unknown(self) -> int:
        return sum(not operation.known for operation in self.operations)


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
        file_lines = list(_lines(log))
        if not file_lines:
            raise UsageError(f"{log.name}: there are no lines to read", HINT)
        if log.truncated_line:
            history.warnings.append(f"{log.name}:{log.truncated_line} is cut off, and was left out")
        for key in dict.fromkeys(k for x in file_lines for k in x.data):
            units[log.name] |= unit_of(key)
        lines += file_lines
    for line in lines:
        line.data = normalize_fields(line.data)
    clock = HistoryClock(units, uncertainty)
    names = find_interval_fields(lines)
    if names:
        history.time_fields = names
        spans = _read_complete(history, lines, names, clock)
    else:
        spans = _read_events(history, lines, clock)
    _read_values(spans, initial)
    _rank_times(history, spans, clock.margin)
    if not history.operations and not history.failed:
        fields = ", ".join(f"`{k}`" for k in lines[0].data)
        shapes = "a line has `op`, `start` and `end`; or `op` and `type`, which is `invoke` or `ok`"
        raise UsageError(
            f"{name}: the history has no operations",
            f"{shapes}. The first one has {fields or 'no fields'}",
        )
    if not whole:
        _split_keys(history.operations, history.aborted)
    if all(operation.key is None for operation in history.operations):
        history.unread = tuple(find_unread_keys([x.data for x in lines]))
    return history


def _lines(log: Log) -> Iterator[LogLine]:
    """The objects in a file, with their places."""
    data = log.bytes()
    first = data.lstrip()[:1]
    log.decoder = EXACT_TIMES
    if first in (b"{", b"[") and not _is_json(data) and not data.lstrip().startswith(b"{'"):
        yield from _edn(log, data)
    elif first == b"[":
        yield from _array(log, data)
    elif first in (b"{", b""):
        lines = _indented_object(log, data) or list(log)
        may_be_wrapper = len(lines) == 1 and not any(n in lines[0].data for n in CLIENTS)
        lists = [v for v in lines[0].data.values() if _is_object_list(v)] if may_be_wrapper else []
        if len(lists) == 1:  # `{"history": [...]}`
            yield from (LogLine(log.name, n, x) for n, x in enumerate(lists[0], 1))
        else:
            yield from lines
    elif not EDN_START.match(data) and (table := log.table()):
        yield from table_lines(table)
    elif first == b"`":
        raise UsageError(f"{log.name}: it begins with a code fence", "remove the lines with ```")
    else:
        yield from _edn(log, data)


def _indented_object(log: Log, data: bytes) -> list[LogLine]:
    """The only line of a file that is one object over several lines, with a list of objects."""
    if not re.match(rb"\s*\{[ \t]*[\r\n]", data) or FRAME.match(data):
        return []
    try:
        whole = EXACT_TIMES.decode(data)
    except msgspec.DecodeError:
        return []
    return [LogLine(log.name, 1, whole)] if any(map(_is_object_list, whole.values())) else []


def _is_object_list(x: Any) -> bool:
    return isinstance(x, list) and bool(x) and all(isinstance(y, dict) for y in x)


def _is_json(data: bytes) -> bool:
    """Does the file begin like JSON? In an EDN map, no colon follows a key."""
    return re.match(rb"\s*\[?\s*(\{\s*(\"([^\"\\]|\\.)*\"\s*:|\})|[^:{]*\Z)", data) is not None


def _array(log: Log, data: bytes) -> Iterator[LogLine]:
    try:
        items = EXACT_TIMES.decode(data)
    except msgspec.DecodeError as why:
        raise UsageError(f"{log.name}: not JSON: {why}") from None
    except RecursionError:
        raise UsageError(f"{log.name}: nested too deeply") from None
    for n, x in enumerate(items, 1):
        if not isinstance(x, dict):
            raise UsageError(f"{log.name}: element {n} is not an object", HINT)
        yield LogLine(log.name, n, x)


def _edn(log: Log, data: bytes) -> Iterator[LogLine]:
    try:
        text = re.sub(r"\r\n?", "\n", data.decode())
        if data.lstrip()[:1] in (b"{", b"[", b"(", b"#", b";"):
            forms = [(n, to_json(form)) for n, form in parse_forms(text)]
        else:
            forms = list(parse_columns(text))
    except UnicodeDecodeError:
        raise UsageError(f"{log.name}: this is not text", HINT) from None
    except RecursionError:
        raise UsageError(f"{log.name}: nested too deeply", HINT) from None
    except NotEdn as why:
        raise UsageError(f"{log.name}:{why.line}: not EDN: {why}", HINT) from None
    if not forms:
        hint = "`spectrace extract` converts a text log to a history: see `spectrace docs extract`"
        raise UsageError(
            f"{log.name}: this is not JSON, CSV, EDN, or lines of `process :type :f value`",
            hint,
        )
    for n, x in forms:
        if not isinstance(x, dict):
            raise UsageError(f"{log.name}:{n}: this is not a map", HINT)
        yield LogLine(log.name, n, x)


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
        raise UsageError(
            f"{events[0].place}: with several files or clocks, "
            "each call and response needs a `time`",
            HINT,
        )
    if not any("index" in x.data or "number" in x.data for x in events):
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
    elif not history.several and _is_ordered(list(times.values()), events):
        return list(range(len(lines)))
    return [times.get(id(x), 0) for x in lines]


def _is_ordered(times: list[int], events: list[LogLine]) -> bool:
    return times == sorted(times) or any("index" in x.data or "number" in x.data for x in events)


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
        if "id" in data and "type" not in data:
            call_id = data["id"]
        elif "number" in data:
            call_id = (str(process), str(data["number"]))
        else:
            call_id = process
        call_id = key_of(data[id_field] if id_field else call_id)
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
    if (
        f is None
        and isinstance(reported := data.get("type"), str)
        and parse_outcome(reported) is None
        and reported.lower() not in BEGIN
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
    # `spectrace run`
    if (
        "number" in data
        and isinstance(data.get("args"), list)
        and data["args"]
        and kind(f) != "txn"
    ):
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
            raise UsageError(
                f"{line.place}: the time of the call "
                f"(`{start_field or duration_field}`) is missing",
                HINT,
            )
        if end is not None and end < span.begin:
            raise UsageError(f"{line.place}: it returns before it is called")
        spans.append(span)
    return spans


def _looks_like_a_call(data: dict[str, Any], times: tuple[str, ...]) -> bool:
    """Is a line an operation, though it lacks the time of its call?"""
    f, _, _ = _name_key_and_argument(data)
    return is_operation(f) or (f is not None and any(name in data for name in times))


@dataclass
class TimedOperation:
    """An operation and its times; `end` is None if it is unknown whether it took effect."""

    operation: ClientOperation
    begin: int
    end: int | None = None
    status: str = "info"  # "ok", "fail", or "info" for an unknown outcome

    def complete(self, data: dict[str, Any], line: LogLine, status: str, end: int | None) -> None:
        operation = self.operation
        operation.done = line
        name = find_answer(data)
        operation.answer = data.get(name or "value", None if "number" in data else MISSING)
        operation.explicit = name is not None
        operation.changed = next(
            (data[name] for name in CHANGED if name in data and not is_blank(data[name])), MISSING
        )
        self.end = end
        self.set_status(status)

    def set_status(self, status: str) -> None:
        self.status = status
        self.operation.failed = status == "fail"
        if status != "ok":
            self.end = None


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


# ── arguments and results ──


def _read_values(spans: list[TimedOperation], initial: Sequence[Any]) -> None:
    """Decides what arguments and results stand for, which depends on what the history writes.

    Raises UsageError.
    """
    operations = [span.operation for span in spans]
    given = resolve_sole_fields(
        [operation.given for operation in operations],
        [operation.answer for operation in operations],
    )
    for operation, argument in zip(operations, given, strict=True):
        operation.key = canonical(operation.key)
        operation.given = canonical(argument)
        operation.answer = canonical(operation.answer)
    written = [op.given for op in operations if "read" not in possible_actions(op.f)]
    written += initial
    answered = [span for span in spans if span.status == "ok"]
    _read_outcome_words(answered, written)
    _read_success_flags(answered)
    objects = WrittenObjects(written)
    writes_nan = any(map(is_nan, written))
    by_name: dict[tuple[str, str], list[ClientOperation]] = defaultdict(list)
    for span in answered:
        operation = span.operation
        if is_nan(operation.answer) and not writes_nan:
            operation.answer = None  # as pandas writes a missing value
        if objects.says_unknown(operation.answer):
            span.set_status("info")
        elif span.status == "ok" and operation.answer is not MISSING:
            by_name[operation.at.file, operation.f].append(operation)
    for group in by_name.values():
        if objects.are_envelopes([operation.answer for operation in group]):
            for operation in group:
                operation.envelope = operation.answer
                operation.answer = (
                    None if operation.envelope is None else content(operation.envelope)
                )
    for span in answered:
        operation = span.operation
        has_result = operation.answer and (
            operation.explicit
            or operation.given in (None, MISSING)
            or "read" in possible_actions(operation.f)
        )
        if span.status == "ok" and span.end is None and has_result:
            hint = "give the time, or say with `status` that the outcome is unknown"
            raise UsageError(
                f"{operation.at.place}: `{operation.f}` has a result, "
                "but no time at which it returned",
                hint,
            )


def _read_outcome_words(spans: list[TimedOperation], written: list[Any]) -> None:
    """Treats results such as `timeout` as outcomes, where they cannot be values."""
    parts = (x for value in written for x in (value if isinstance(value, list) else [value]))
    texts = {x for x in parts if isinstance(x, str)}

    def outcome_in(operation: ClientOperation) -> str | None:
        is_word = (
            operation.explicit
            and isinstance(operation.answer, str)
            and operation.answer not in texts
        )
        return parse_outcome(operation.answer.strip().removeprefix(":")) if is_word else None

    # If all reads have such a result, and a `value` beside it, that is what they have read.
    reads = [s.operation for s in spans if "read" in possible_actions(s.operation.f)]
    reads_have_values = all(
        outcome_in(operation) and operation.done and "value" in operation.done.data
        for operation in reads
    )
    for span in spans:
        operation = span.operation
        status = outcome_in(operation)
        if status is None:
            continue
        if "read" in possible_actions(operation.f) and reads_have_values and operation.done:
            operation.answer = canonical(operation.done.data["value"])
            span.set_status(status)
        elif not CHANGING.isdisjoint(possible_actions(operation.f)):
            span.set_status(status)


def _read_success_flags(spans: list[TimedOperation]) -> None:
    """A write with `success: false` has an unknown outcome, if other writes have `true` there."""
    flagged = [s for s in spans if s.status == "ok" and s.operation.changed is not MISSING]
    writes = [span for span in flagged if _is_unconditional_write(span.operation)]
    if any(parse_bool(s.operation.changed) for s in writes):
        for span in writes:
            if parse_bool(span.operation.changed) is False:
                span.set_status("info")


def _is_unconditional_write(operation: ClientOperation) -> bool:
    if kind(operation.f) == "txn":
        return from_micro_operations(operation.given) is not None
    return kind(operation.f) in ("w", "append")


# ── keys ──


def _split_keys(operations: list[ClientOperation], aborted: list[ClientOperation]) -> None:
    """Splits [key, value] if all arguments are such pairs (Jepsen's independent keys)."""
    if any(map(_is_transaction, operations)) or are_transactions(operations):
        return
    if not all(op.key is None and _is_pair(op.given) for op in operations):
        return
    has_only_cas = all(kind(op.f) == "cas" for op in operations)
    if has_only_cas and not all(
        _is_key(op.given[0]) and _is_pair(op.given[1]) for op in operations
    ):
        return  # [old, new], and not [key, [old, new]]
    for operation in [*operations, *(op for op in aborted if _is_pair(op.given))]:
        operation.key, operation.given = operation.given
        operation.has_paired_key = True
        if not _is_pair(operation.answer):
            continue
        if is_same(operation.answer[0], operation.key):
            operation.answer = operation.answer[1]
        elif (
            operation.done
            and operation.known
            and not operation.explicit
            and "f" in operation.done.data
        ):
            what = f"this response has the key {value_text(operation.answer[0]):.60}"
            raise UsageError(
                f"{operation.done.place}: {what}, "
                f"but its call at {operation.at.place} has {value_text(operation.key):.60}"
            )


def _is_transaction(operation: ClientOperation) -> bool:
    if kind(operation.f) != "txn":
        return False
    return bool(from_micro_operations(operation.given) or transaction("txn", operation.given))


def are_transactions(operations: list[ClientOperation]) -> bool:
    """Are all arguments lists of micro-operations, whatever the operations are called?"""
    if not all(from_micro_operations(operation.given) for operation in operations):
        return False
    return any(operation.given for operation in operations)


def _is_key(x: Any) -> bool:
    return isinstance(x, str | int)


def _is_pair(x: Any) -> bool:
    return isinstance(x, list) and len(x) == 2
