"""Reads histories: which operations the clients of an object called, with answers and times.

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
    ANSWERS,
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

CODES = ("get", "put", "append")  # the numbers of operations in Porcupine's key-value store
CHANGING = {"write", "append", "cas", "enqueue", "add", "remove", "acquire", "release"}
NEVER = 1 << 62
EXACT_TIMES = msgspec.json.Decoder(float_hook=parse_float)
EDN_START = re.compile(rb"(?:\s|;[^\n]*\n)*+(?:[{\[(]|#[_\w.:/-]*\s*[{\[(#])")
HINT = "`spectrace docs linearizable` explains histories"


@dataclass
class ClientOperation:
    """One operation.

    `f`: its name.
    `given`, `answer`: its argument and result as JSON, or MISSING.
    `call`, `ret`: the positions of call and answer in real time; `ret` is NEVER if the outcome is
        unknown.
    `at`, `done`: the lines of both.
    """

    f: str
    key: Any
    given: Any
    process: Any
    call: int
    at: LogLine
    answer: Any = MISSING
    # the line has a real answer field, not just Jepsen's echo of the argument
    explicit: bool = False
    ret: int = NEVER
    done: LogLine | None = None
    failed: bool = False
    changed: Any = MISSING  # whether it changed anything, if a separate field says so
    envelope: dict[str, Any] | None = None  # the object from which `answer` was taken

    @property
    def known(self) -> bool:
        return self.ret != NEVER


@dataclass
class History:
    """All operations that may have taken effect, in the order of their calls.

    `failed`: the number of those that certainly did not, and are left out.
    `ignored`: the number of lines that belong to no operation.
    """

    name: str
    operations: list[ClientOperation]
    failed: int = 0
    ignored: int = 0
    several: bool = False  # it was read from several files
    unread: tuple[str, ...] = ()  # fields that could be keys, if no operation has one
    order_lost: bool = False  # only the uncertainty of the clocks makes all operations overlap
    warnings: list[str] = field(default_factory=list)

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
    spans = (
        _read_complete(history, lines, names, clock)
        if names
        else _read_events(history, lines, clock)
    )
    _read_values(spans, initial)
    _rank(history, spans, clock.margin)
    if not history.operations and not history.failed:
        fields = ", ".join(f"`{k}`" for k in lines[0].data)
        shapes = "a line has `op`, `start` and `end`; or `op` and `type`, which is `invoke` or `ok`"
        raise UsageError(
            f"{name}: the history has no operations",
            f"{shapes}.  The first one has {fields or 'no fields'}",
        )
    if not whole:
        _split(history.operations)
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
        whole = len(lines) == 1 and not any(n in lines[0].data for n in CLIENTS)
        inside = [v for v in lines[0].data.values() if _objects(v)] if whole else []
        if len(inside) == 1:  # `{"history": [...]}`
            yield from (LogLine(log.name, n, x) for n, x in enumerate(inside[0], 1))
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
    return [LogLine(log.name, 1, whole)] if any(map(_objects, whole.values())) else []


def _objects(x: Any) -> bool:
    return isinstance(x, list) and bool(x) and all(isinstance(y, dict) for y in x)


def _is_json(data: bytes) -> bool:
    """Does it begin like JSON?  Keys of EDN maps are keywords, and have no colon after them."""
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
            raise UsageError(f"{log.name}: element {n} is no object", HINT)
        yield LogLine(log.name, n, x)


def _edn(log: Log, data: bytes) -> Iterator[LogLine]:
    try:
        text = re.sub(r"\r\n?", "\n", data.decode())
        forms = (
            [(n, to_json(x)) for n, x in parse_forms(text)]
            if data.lstrip()[:1] in (b"{", b"[", b"(", b"#", b";")
            else list(parse_columns(text))
        )
    except UnicodeDecodeError:
        raise UsageError(f"{log.name}: this is not text", HINT) from None
    except RecursionError:
        raise UsageError(f"{log.name}: nested too deeply", HINT) from None
    except NotEdn as why:
        raise UsageError(f"{log.name}:{why.line}: not EDN: {why}", HINT) from None
    if not forms:
        hint = "`spectrace extract` makes a history of a text log: see `spectrace docs extract`"
        raise UsageError(
            f"{log.name}: this is neither JSON nor CSV nor EDN nor lines of `process :type :f "
            "value`",
            hint,
        )
    for n, x in forms:
        if not isinstance(x, dict):
            raise UsageError(f"{log.name}:{n}: this is not a map", HINT)
        yield LogLine(log.name, n, x)


# ── events ──


def _event_kind(d: dict[str, Any]) -> str | None:
    kind = first(d, KINDS)
    kind = ("call", "return")[kind] if kind in (0, 1) and "id" in d else kind
    return kind.lower() if isinstance(kind, str) else None


def _positions(out: History, lines: list[LogLine], clock: HistoryClock) -> list[int]:
    """The position of each line in real time.

    That is its timestamp with several files, with clock skew, or if the timestamps are out of order
    and no `index` orders the lines. Otherwise it is the position in the file.
    """
    kinds = {*BEGIN, *END}
    events = [x for x in lines if _event_kind(x.data) in kinds]
    stamp = next((s for s in STAMPS if all(is_time(x.data.get(s)) for x in events)), "")
    if events and not stamp and (out.several or clock.uncertainty):
        raise UsageError(
            f"{events[0].place}: calls and answers of several clocks or files need a time each "
            "(`time`)",
            HINT,
        )
    if not any("index" in x.data or "number" in x.data for x in events):
        for line in events:
            check_not_rounded(line, stamp)
        if not stamp and (partial := next((s for s in STAMPS for x in events if s in x.data), "")):
            line = next(x for x in events if not is_time(x.data.get(partial)))
            out.warnings.append(
                f"{line.place}: `{partial}` is not a time, so the order of the lines was used"
            )
    times = {id(x): clock.read(x, stamp) or 0 for x in events} if stamp else {}
    if clock.uncertainty and events:
        clock.check_unit(events[0], stamp)
    elif not out.several and _is_ordered(list(times.values()), events):
        return list(range(len(lines)))
    return [times.get(id(x), 0) for x in lines]


def _is_ordered(times: list[int], events: list[LogLine]) -> bool:
    return times == sorted(times) or any("index" in x.data or "number" in x.data for x in events)


def _call_id_field(lines: list[LogLine]) -> str:
    """The field that says which answer belongs to which call; empty if there is no such field."""
    events = [x.data for x in lines if _event_kind(x.data) in BEGIN or _event_kind(x.data) in END]
    for name in CALL_IDS:
        calls = Counter(d[name] for d in events if isinstance(d.get(name), str | int))
        if events and calls.total() == len(events) and max(calls.values()) == 2:
            return name
    return ""


def _read_events(out: History, lines: list[LogLine], clock: HistoryClock) -> list[TimedOperation]:
    open_: dict[Any, TimedOperation] = {}
    spans: list[TimedOperation] = []
    id_field = _call_id_field(lines)
    called = {key_of(first(x.data, NAMES)) for x in lines if _event_kind(x.data) in BEGIN} - {
        MISSING
    }
    for n, line in zip(_positions(out, lines, clock), lines, strict=True):
        d = line.data
        kind = _event_kind(d)
        who = first(d, (*CLIENTS, "node"))
        if (
            who == "nemesis"
            or {"action", "clock"} <= d.keys()
            or not isinstance(kind, str)
            or (kind not in BEGIN and kind not in END)
        ):
            if type(who) is int and first(d, NAMES) is not None and isinstance(kind, str):
                known = sorted({*BEGIN, *END})
                raise UsageError(
                    f"{line.place}: `{kind}` is not a kind of event",
                    suggest_name(kind, known) or f"there are {', '.join(known)}",
                )
            is_client = first(d, CLIENTS) not in (None, "nemesis")
            if is_client and key_of(first(d, NAMES)) in called:
                reported = value_text(first(d, KINDS))
                hint = "`type` is `invoke`, `ok`, `fail` or `info`"
                raise UsageError(f"{line.place}: {reported} is not a kind of event", hint)
            out.ignored += 1
            continue
        if "id" in d and "type" not in d:
            pair = d["id"]
        elif "number" in d:
            pair = (str(who), str(d["number"]))
        else:
            pair = who
        pair = key_of(d[id_field] if id_field else pair)
        pair = (line.file, pair) if out.several else pair
        if kind in BEGIN:
            open_[pair] = span = TimedOperation(_operation(d, line, who), n)
            spans.append(span)
        elif pair in open_:
            span = open_.pop(pair)
            if n < span.begin:
                raise UsageError(
                    f"{line.place}: this answer comes before its call, at {span.operation.at.place}"
                )
            _check_same_operation(span.operation, line)
            status = outcome_of(d, line) if END[kind] == "ok" else END[kind]
            span.answered(d, line, status, n)
        elif END[kind] == "info":  # Jepsen reports other things as `info`, too
            out.ignored += 1
        else:
            raise UsageError(f"{line.place}: process {pair} gets an answer without a call", HINT)
    return spans


def _check_same_operation(operation: ClientOperation, answer: LogLine) -> None:
    """Raises UsageError if an answer names another operation or key than its call."""
    for names in (NAMES, KEYS):
        name = first_name(operation.at.data, names) or ""
        asked = operation.at.data.get(name)
        reported = answer.data.get(name)
        if is_blank(asked) or is_blank(reported) or asked == reported:
            continue
        if names is NAMES and (
            not is_operation(reported)
            or possible_actions(reported)[0] in possible_actions(operation.f)
        ):
            continue
        what = (
            f"this answer has `{name}` {reported!r:.60}, "
            f"but its call at {operation.at.place} has {asked!r:.60}"
        )
        raise UsageError(
            f"{answer.place}: {what}", "calls of one client that overlap need an `id` each"
        )


def _operation(d: dict[str, Any], line: LogLine, who: Any) -> ClientOperation:
    f, key, given = _name_key_and_argument(d)
    if type(f) is int and 0 <= f < len(CODES):
        f = CODES[f]
    # some histories leave it out if all operations are transactions
    if f is None and from_micro_operations(given):
        f = "txn"
    if not isinstance(f, str):
        fields = ", ".join(f"`{k}`" for k in d)
        if name := first_name(d, NAMES):
            hint = "each line is a call; a table has no rows of units, totals or notes"
            raise UsageError(
                f"{line.place}: `{name}` is {value_text(f):.60}, which names no operation", hint
            )
        raise UsageError(
            f"{line.place}: this call does not name its operation (`f`)",
            f"`op`, `operation` or `method` would; there are {fields}",
        )
    return ClientOperation(f, key, given, who, 0, line)


def _name_key_and_argument(d: dict[str, Any]) -> tuple[Any, Any, Any]:
    """The operation that is called, its key and its argument."""
    f = first(d, NAMES)
    key = first(d, KEYS)
    is_named = f is not None
    if (
        f is None
        and isinstance(reported := d.get("type"), str)
        and parse_outcome(reported) is None
        and reported.lower() not in BEGIN
    ):
        f = reported
        is_named = is_operation(f)
    given = d.get("input", MISSING)
    if given is MISSING and isinstance(value := d.get("value"), dict):
        inner = first(normalize_fields(value), NAMES)
        if inner is not None and (not is_named or (is_operation(inner) and not is_operation(f))):
            given = value
    if isinstance(given, dict):
        return _open_input(given, f, key, is_named)
    # `spectrace run`
    if "number" in d and isinstance(d.get("args"), list) and d["args"] and kind(f) != "txn":
        key, *more = d["args"]
        return f, key, more[0] if len(more) == 1 else more or None
    return f, key, arguments(d, kind(f) == "cas")


def _open_input(given: dict[str, Any], f: Any, key: Any, is_named: bool) -> tuple[Any, Any, Any]:
    """The operation, key and argument of an input object. `f`, `key`: what the line itself says.

    A field such as `name` or `path` belongs to the argument if the line has that information."""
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
    out: History, lines: list[LogLine], names: tuple[str, str, str], clock: HistoryClock
) -> list[TimedOperation]:
    call, back, length = names
    spans: list[TimedOperation] = []
    for line in lines:
        is_call = (call or back) in line.data or _looks_like_a_call(line.data, names)
        if not is_call or first(line.data, CLIENTS) == "nemesis":
            out.ignored += 1
            continue
        check_not_rounded(line, call or back)
        begin, end = (clock.read(line, t) if t else None for t in (call, back))
        clock.check_unit(line, call or back)
        took = clock.length(line, length) if length else None
        if took is not None and (begin is None) != (end is None):
            begin, end = (
                (end - took, end) if end is not None else ((begin or 0), (begin or 0) + took)
            )
        d = {k: v for k, v in line.data.items() if k not in names}
        span = TimedOperation(_operation(d, line, first(d, CLIENTS)), begin or 0)
        span.answered(d, line, outcome_of(d, line), end)
        if begin is None and not span.operation.failed:
            raise UsageError(
                f"{line.place}: the time of the call (`{call or length}`) is missing", HINT
            )
        if end is not None and end < span.begin:
            raise UsageError(f"{line.place}: it returns before it is called")
        spans.append(span)
    return spans


def _looks_like_a_call(d: dict[str, Any], times: tuple[str, ...]) -> bool:
    """Is a line an operation, though it lacks the time of its call?"""
    f, _, _ = _name_key_and_argument(d)
    return is_operation(f) or (f is not None and any(name in d for name in times))


@dataclass
class TimedOperation:
    """An operation and its times; `end` is None if it is unknown whether it took effect."""

    operation: ClientOperation
    begin: int
    end: int | None = None
    status: str = "info"  # "ok", "fail", or "info" for an unknown outcome

    def answered(self, d: dict[str, Any], line: LogLine, status: str, end: int | None) -> None:
        operation = self.operation
        operation.done = line
        operation.answer = first(d, (*ANSWERS, "value"), None if "number" in d else MISSING)
        operation.explicit = any(x in d for x in ANSWERS)
        operation.changed = next(
            (d[name] for name in CHANGED if name in d and not is_blank(d[name])), MISSING
        )
        self.end = end
        self.set_status(status)

    def set_status(self, status: str) -> None:
        self.status = status
        self.operation.failed = status == "fail"
        if status != "ok":
            self.end = None


def _rank(out: History, spans: list[TimedOperation], margin: int) -> None:
    """Fills the history with the operations that did not fail, their times replaced by ranks.

    `margin`: the ticks by which the interval of each operation is widened at both ends.
    """
    out.failed = sum(s.operation.failed for s in spans)
    spans = [s for s in spans if not s.operation.failed]
    ends = [s.end for s in spans if s.end is not None]
    out.order_lost = bool(ends) and 0 < max(s.begin for s in spans) - min(ends) <= 2 * margin
    times = sorted({s.begin - margin for s in spans} | {end + margin for end in ends})
    rank = {t: 2 * i for i, t in enumerate(times)}
    for s in spans:
        s.operation.call = rank[s.begin - margin]
        s.operation.ret = NEVER if s.end is None else rank[s.end + margin] + 1
    out.operations = sorted((s.operation for s in spans), key=lambda operation: operation.call)


# ── arguments and results ──


def _read_values(spans: list[TimedOperation], initial: Sequence[Any]) -> None:
    """Decides what arguments and results stand for, which depends on what the history writes.

    Raises UsageError."""
    operations = [s.operation for s in spans]
    given = resolve_sole_fields(
        [operation.given for operation in operations],
        [operation.answer for operation in operations],
    )
    for operation, argument in zip(operations, given, strict=True):
        operation.key = canonical(operation.key)
        operation.given = canonical(argument)
        operation.answer = canonical(operation.answer)
    written = [
        *(
            operation.given
            for operation in operations
            if "read" not in possible_actions(operation.f)
        ),
        *initial,
    ]
    answered = [s for s in spans if s.status == "ok"]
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
    """Takes results such as `timeout` for outcomes, where they cannot be values."""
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
    writes = [s for s in spans if s.status == "ok" and kind(s.operation.f) in ("w", "append")]
    if any(parse_bool(s.operation.changed) for s in writes):
        for span in writes:
            if parse_bool(span.operation.changed) is False:
                span.set_status("info")


# ── keys ──


def _split(operations: list[ClientOperation]) -> None:
    """Splits [key, value] if all arguments are such pairs (Jepsen's independent keys)."""
    if any(
        kind(operation.f) == "txn"
        and (from_micro_operations(operation.given) or transaction("txn", operation.given))
        for operation in operations
    ):
        return
    if are_transactions(operations):
        return
    if any(
        operation.key is not None
        or not isinstance(operation.given, list)
        or len(operation.given) != 2
        for operation in operations
    ):
        return
    if all(kind(operation.f) == "cas" for operation in operations) and not all(
        _is_key(operation.given[0]) and _is_pair(operation.given[1]) for operation in operations
    ):
        return  # [old, new], and not [key, [old, new]]
    for operation in operations:
        operation.key, operation.given = operation.given
        if (
            isinstance(operation.answer, list)
            and len(operation.answer) == 2
            and operation.answer[0] == operation.key
        ):
            operation.answer = operation.answer[1]


def are_transactions(operations: list[ClientOperation]) -> bool:
    """Are all arguments lists of micro-operations, whatever the operations are called?"""
    if not all(
        operation.key is None and from_micro_operations(operation.given) for operation in operations
    ):
        return False
    return any(operation.given for operation in operations)


def _is_key(x: Any) -> bool:
    return isinstance(x, str | int)


def _is_pair(x: Any) -> bool:
    return isinstance(x, list) and len(x) == 2
