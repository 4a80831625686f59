"""Reads histories: which operations the clients of an object called, with answers and times.  A file is NDJSON, a JSON array, a
table, EDN, or has the columns of Jepsen's history.txt.  `fields` has the names that its fields can have.

Three layouts are known:
  events    {"process": 0, "type": "invoke" | "ok" | "fail" | "info", "f": "write", "key": "x", "value": 1}, as Jepsen writes;
            without a `key`, values that are all pairs are [key, value]
  pairs     {"kind": "call" | "return", "id": 7, "client": 0, ...}; also the record of a run with clients
  complete  {"client": 0, "input": {"op": "put", ...}, "output": ..., "call": 10, "return": 20}, as Porcupine has them

Several files are one history if their lines have times.
Invariant: `call` and `ret` of an Operation are positions in one total order of real time; equal times are concurrent.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import msgspec

from spectrace.checker.conformance.events.expressions import MISSING, key_of
from spectrace.checker.conformance.logs.edn import NotEdn, columns, forms, plain
from spectrace.checker.conformance.logs.layouts import separator
from spectrace.checker.conformance.logs.lines import Line, Log
from spectrace.checker.conformance.objects.clock import Clock, interval, is_time
from spectrace.checker.conformance.objects.fields import (
    ANSWERS,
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
    first,
    normalized,
    outcome,
    outcome_of,
    unit_of,
    unread,
)
from spectrace.checker.conformance.objects.transactions import kind, micro, transaction
from spectrace.checker.settings import Mistake, nearest

CODES = ("get", "put", "append")  # the numbers of operations in Porcupine's key-value store
NEVER = 1 << 62
MAX_EXACT = 1 << 53  # floats are exact up to here
HINT = "`spectrace docs linearizable` explains histories"


@dataclass
class Operation:
    """One operation.  `f`: its name.  `given`, `answer`: its argument and result as JSON, or MISSING.  `call`, `ret`: the
    positions of call and answer in real time; `ret` is NEVER if the outcome is unknown.  `at`, `done`: the lines of both."""

    f: str
    key: Any
    given: Any
    process: Any
    call: int
    at: Line
    answer: Any = MISSING
    explicit: bool = False  # the line has a real answer field, not just Jepsen's echo of the argument
    ret: int = NEVER
    done: Line | None = None
    failed: bool = False
    changed: Any = MISSING  # whether it changed anything, if a separate field says so

    @property
    def known(self) -> bool:
        return self.ret != NEVER


@dataclass
class History:
    """All operations that may have taken effect, in the order of their calls.  `failed`: the number of those that certainly did
    not, and are left out.  `ignored`: the number of lines that belong to no operation."""

    name: str
    operations: list[Operation]
    failed: int = 0
    ignored: int = 0
    several: bool = False  # it was read from several files
    unread: tuple[str, ...] = ()  # fields that could be keys, if no operation has one

    @property
    def unknown(self) -> int:
        return sum(not o.known for o in self.operations)


def read(logs: Log | Sequence[Log], whole: bool = False, uncertainty: float = 0.0) -> History:
    """Reads a history from one or more files.  `whole`: do not split pairs into key and value.  `uncertainty`: the maximum clock
    skew between clients, in seconds.  Raises Mistake."""
    logs = [logs] if isinstance(logs, Log) else logs
    name, several = ", ".join(log.name for log in logs), len(logs) > 1
    units = dict[str, int]()
    lines = list[Line]()
    for log in logs:
        found = list(_lines(log))
        if not found:
            raise Mistake(f"{log.name}: there are no lines in it", HINT)
        for key in dict.fromkeys(k for x in found for k in x.data):
            units |= unit_of(key)
        lines += found
    for line in lines:
        line.data = normalized(line.data)
    clock = Clock(units, uncertainty)
    empty, names = History(name, [], several=several), interval(lines)
    history = _read_complete(empty, lines, names, clock) if names else _read_events(empty, lines, clock)
    if not history.operations and not history.failed:
        fields = ", ".join(f"`{k}`" for k in lines[0].data)
        shapes = "a line has `op`, `start` and `end`; or `op` and `type`, which is `invoke` or `ok`"
        raise Mistake(f"{name}: there is no operation in it", f"{shapes}.  The first one has {fields or 'no fields'}")
    for o in history.operations:
        o.key, o.given, o.answer = canonical(o.key), canonical(o.given), canonical(o.answer)
    if not whole:
        _split(history.operations)
    if all(o.key is None for o in history.operations):
        history.unread = tuple(unread([x.data for x in lines]))
    return history


def _lines(log: Log) -> Iterator[Line]:
    """The objects in a file, with their places."""
    data = log.bytes()
    first = data.lstrip()[:1]
    if first in (b"{", b"[") and not _is_json(data) and not data.lstrip().startswith(b"{'"):
        yield from _edn(log, data)
    elif first == b"[":
        yield from _array(log, data)
    elif first in (b"{", b"") or separator(data[:4096].decode(errors="replace").split("\n")[0]):
        lines = list(log)
        whole = len(lines) == 1 and not any(n in lines[0].data for n in CLIENTS)
        inside = [v for v in lines[0].data.values() if _objects(v)] if whole else []
        if len(inside) == 1:  # `{"history": [...]}`
            yield from (Line(log.name, n, x) for n, x in enumerate(inside[0], 1))
        else:
            empty = dict.fromkeys(log.columns)  # an empty cell of a table is null
            yield from (Line(x.file, x.number, empty | x.data) for x in lines) if empty else lines
    else:
        yield from _edn(log, data)


def canonical(x: Any) -> Any:
    """JSON in which equal numbers are written alike: 1.0 becomes 1."""
    if isinstance(x, float) and x.is_integer() and abs(x) < MAX_EXACT:
        return int(x)
    if isinstance(x, list):
        return [canonical(y) for y in x]
    return {k: canonical(v) for k, v in x.items()} if isinstance(x, dict) else x


def _objects(x: Any) -> bool:
    return isinstance(x, list) and bool(x) and all(isinstance(y, dict) for y in x)


def _is_json(data: bytes) -> bool:
    """Does it begin like JSON?  Keys of EDN maps are keywords, and have no colon after them."""
    return re.match(rb"\s*\[?\s*(\{\s*(\"([^\"\\]|\\.)*\"\s*:|\})|[^:{]*\Z)", data) is not None


def _array(log: Log, data: bytes) -> Iterator[Line]:
    try:
        items = msgspec.json.decode(data)
    except msgspec.DecodeError as why:
        raise Mistake(f"{log.name}: not JSON: {why}") from None
    except RecursionError:
        raise Mistake(f"{log.name}: nested too deep") from None
    for n, x in enumerate(items, 1):
        if not isinstance(x, dict):
            raise Mistake(f"{log.name}: element {n} is no object", HINT)
        yield Line(log.name, n, x)


def _edn(log: Log, data: bytes) -> Iterator[Line]:
    try:
        text = data.decode()
        found = (
            [(n, plain(x)) for n, x in forms(text)]
            if data.lstrip()[:1] in (b"{", b"[", b"(", b"#", b";")
            else list(columns(text))
        )
    except UnicodeDecodeError:
        raise Mistake(f"{log.name}: this is no text", HINT) from None
    except RecursionError:
        raise Mistake(f"{log.name}: nested too deep", HINT) from None
    except NotEdn as why:
        raise Mistake(f"{log.name}:{why.line}: not EDN: {why}", HINT) from None
    if not found:
        hint = "`spectrace extract` makes a history of a text log: see `spectrace docs extract`"
        raise Mistake(f"{log.name}: this is neither JSON nor CSV nor EDN nor lines of `process :type :f value`", hint)
    for n, x in found:
        if not isinstance(x, dict):
            raise Mistake(f"{log.name}:{n}: this is no map", HINT)
        yield Line(log.name, n, x)


# ── events ──


def _event_kind(d: dict[str, Any]) -> str | None:
    kind = first(d, KINDS)
    kind = ("call", "return")[kind] if kind in (0, 1) and "id" in d else kind
    return kind.lower() if isinstance(kind, str) else None


def _positions(lines: list[Line], clock: Clock, several: bool) -> list[int]:
    """The position of each line in real time.  That is its timestamp with several files, with clock skew, or if the timestamps
    are out of order and no `index` orders the lines.  Otherwise it is the position in the file."""
    kinds = {*BEGIN, *END}
    events = [x for x in lines if _event_kind(x.data) in kinds]
    stamp = next((s for s in STAMPS if all(is_time(x.data.get(s)) for x in events)), "")
    if events and not stamp and (several or clock.uncertainty):
        raise Mistake(f"{events[0].place}: calls and answers of several clocks or files need a time each (`time`)", HINT)
    times = {id(x): clock.read(x, stamp) or 0 for x in events} if stamp else {}
    if clock.uncertainty and events:
        clock.check_unit(events[0], stamp)
    elif not several and _is_ordered(list(times.values()), events):
        return list(range(len(lines)))
    return [times.get(id(x), 0) for x in lines]


def _is_ordered(times: list[int], events: list[Line]) -> bool:
    return times == sorted(times) or any("index" in x.data or "number" in x.data for x in events)


def _call_id_field(lines: list[Line]) -> str:
    """The field that says which answer belongs to which call; empty if there is no such field."""
    events = [x.data for x in lines if _event_kind(x.data) in BEGIN or _event_kind(x.data) in END]
    for name in CALL_IDS:
        calls = Counter(d[name] for d in events if isinstance(d.get(name), str | int))
        if events and calls.total() == len(events) and max(calls.values()) == 2:
            return name
    return ""


def _read_events(out: History, lines: list[Line], clock: Clock) -> History:
    open_: dict[Any, Span] = {}
    spans: list[Span] = []
    id_field = _call_id_field(lines)
    for n, line in zip(_positions(lines, clock, out.several), lines, strict=True):
        d = line.data
        kind, who = _event_kind(d), first(d, (*CLIENTS, "node"))
        if (
            who == "nemesis"
            or {"action", "clock"} <= d.keys()
            or not isinstance(kind, str)
            or (kind not in BEGIN and kind not in END)
        ):
            if type(who) is int and first(d, NAMES) is not None and isinstance(kind, str):
                known = sorted({*BEGIN, *END})
                raise Mistake(
                    f"{line.place}: `{kind}` is no kind of event", nearest(kind, known) or f"there are {', '.join(known)}"
                )
            out.ignored += 1
            continue
        pair = d["id"] if "id" in d and "type" not in d else (str(who), str(d["number"])) if "number" in d else who
        pair = key_of(d[id_field] if id_field else pair)
        pair = (line.file, pair) if out.several else pair
        if kind in BEGIN:
            open_[pair] = span = Span(_operation(d, line, who), n)
            spans.append(span)
        elif pair in open_:
            span = open_.pop(pair)
            if n < span.begin:
                raise Mistake(f"{line.place}: this answer comes before its call, at {span.operation.at.place}")
            status = outcome_of(d, line) if END[kind] == "ok" else END[kind]
            span.answered(d, line, status, n)
        elif END[kind] == "info":  # Jepsen reports other things as `info`, too
            out.ignored += 1
        else:
            raise Mistake(f"{line.place}: process {pair} gets an answer without a call", HINT)
    return _ranked(out, spans, clock.margin)


def _operation(d: dict[str, Any], line: Line, who: Any) -> Operation:
    f, key, given = _name_key_and_argument(d)
    if type(f) is int and 0 <= f < len(CODES):
        f = CODES[f]
    if f is None and micro(given):  # some histories leave it out if all operations are transactions
        f = "txn"
    if not isinstance(f, str):
        fields = ", ".join(f"`{k}`" for k in d)
        raise Mistake(
            f"{line.place}: this call does not name its operation (`f`)",
            f"`op`, `operation` or `method` would; there are {fields}",
        )
    return Operation(f, key, given, who, 0, line)


def _name_key_and_argument(d: dict[str, Any]) -> tuple[Any, Any, Any]:
    """The operation that is called, its key and its argument."""
    given = d.get("input", MISSING)
    if given is MISSING and isinstance(d.get("value"), dict) and any(n in d["value"] for n in (*NAMES, "Op")):
        given = d["value"]
    f, key = first(d, NAMES), first(d, KEYS)
    if f is None and isinstance(said := d.get("type"), str) and outcome(said) is None and said.lower() not in BEGIN:
        f = said
    if isinstance(given, dict):
        given = normalized(given)
        names = NAMES if any(n in given for n in NAMES) else ("type", "kind")
        rest = {k: v for k, v in given.items() if k not in (*names, *KEYS)}
        return first(given, names, f), first(given, KEYS, key), next(iter(rest.values())) if len(rest) == 1 else rest or None
    if "number" in d and isinstance(d.get("args"), list) and d["args"] and kind(f) != "txn":  # `spectrace run`
        key, *more = d["args"]
        return f, key, more[0] if len(more) == 1 else more or None
    return f, key, arguments(d, kind(f) == "cas")


# ── operations with two times ──


def _read_complete(out: History, lines: list[Line], names: tuple[str, str, str], clock: Clock) -> History:
    call, back, length = names
    spans: list[Span] = []
    for line in lines:
        if (call or back) not in line.data:
            out.ignored += 1
            continue
        begin, end = (clock.read(line, t) if t else None for t in (call, back))
        clock.check_unit(line, call or back)
        took = clock.length(line, length) if length else None
        if took is not None and (begin is None) != (end is None):
            begin, end = (end - took, end) if end is not None else ((begin or 0), (begin or 0) + took)
        d = {k: v for k, v in line.data.items() if k not in names}
        span = Span(_operation(d, line, first(d, CLIENTS)), begin or 0)
        span.answered(d, line, outcome_of(d, line), end)
        if begin is None and not span.operation.failed:
            raise Mistake(f"{line.place}: the time of the call (`{call or length}`) is missing", HINT)
        if end is not None and end < span.begin:
            raise Mistake(f"{line.place}: it returns before it is called")
        spans.append(span)
    return _ranked(out, spans, clock.margin)


@dataclass
class Span:
    """An operation and its times; `end` is None if it is unknown whether it took effect."""

    operation: Operation
    begin: int
    end: int | None = None

    def answered(self, d: dict[str, Any], line: Line, status: str, end: int | None) -> None:
        o = self.operation
        o.failed = status == "fail"
        o.done, o.answer, o.changed = line, _answer(d), first(d, CHANGED, MISSING)
        o.explicit = any(x in d for x in ANSWERS)
        self.end = end if status == "ok" and not _is_unknown(d) else None


def _ranked(out: History, spans: list[Span], margin: int) -> History:
    """Fills the history with the operations that did not fail, their times replaced by ranks.  `margin`: the nanoseconds by
    which the interval of each operation is widened at both ends."""
    out.failed = sum(s.operation.failed for s in spans)
    spans = [s for s in spans if not s.operation.failed]
    times = sorted({s.begin - margin for s in spans} | {s.end + margin for s in spans if s.end is not None})
    rank = {t: 2 * i for i, t in enumerate(times)}
    for s in spans:
        s.operation.call = rank[s.begin - margin]
        s.operation.ret = NEVER if s.end is None else rank[s.end + margin] + 1
    out.operations = sorted((s.operation for s in spans), key=lambda o: o.call)
    return out


def _answer(d: dict[str, Any]) -> Any:
    found = first(d, (*ANSWERS, "value"), MISSING)
    if isinstance(found, dict):
        found = normalized(found)
        return first(found, ("value", "result", "ok"), MISSING)
    return None if found is MISSING and "number" in d else found


def _is_unknown(d: dict[str, Any]) -> bool:
    found = d.get("output")
    return isinstance(found, dict) and bool(found.get("unknown"))


# ── keys ──


def _split(operations: list[Operation]) -> None:
    """Splits [key, value] if all arguments are such pairs (Jepsen's independent keys)."""
    if any(kind(o.f) == "txn" and (micro(o.given) or transaction("txn", o.given)) for o in operations):
        return
    if any(o.key is not None or not isinstance(o.given, list) or len(o.given) != 2 for o in operations):
        return
    if all(kind(o.f) == "cas" for o in operations) and not all(_is_key(o.given[0]) and _is_pair(o.given[1]) for o in operations):
        return  # [old, new], and not [key, [old, new]]
    for o in operations:
        o.key, o.given = o.given
        if isinstance(o.answer, list) and len(o.answer) == 2:
            o.answer = o.answer[1]


def _is_key(x: Any) -> bool:
    return isinstance(x, str | int)


def _is_pair(x: Any) -> bool:
    return isinstance(x, list) and len(x) == 2
