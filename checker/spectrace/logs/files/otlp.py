"""OTLP JSON, as the OpenTelemetry Collector writes it: each span or log record becomes one line.

A file has *export requests*, which nest their items: `resourceSpans` → `scopeSpans` → `spans`, and
likewise for logs. Attributes are lists of keys with typed values. `validate` needs flat JSON
objects, which it calls lines.

A line has the attributes as its fields, with dotted names also as nested objects (`order.id`), and
the fields of the span or record under their names in OTLP. So a span `pay` with the attribute
`{"key": "order.id", "value": {"intValue": "7"}}` becomes, among other fields:

    {"name": "pay", "order.id": 7, "order": {"id": 7}, "attributes": {"order.id": 7}}

Items that an exporter has sent twice are dropped. A *signal* is OpenTelemetry's word for a kind of
data: spans, logs or metrics. Requests with metrics are recognised, but give no lines.
"""

from __future__ import annotations

import re
from collections import Counter, OrderedDict
from collections.abc import Iterator
from functools import cache
from hashlib import blake2b
from typing import Any

import msgspec

from spectrace.core.interface.files import JSON_TOKEN, MAX_NESTING, TOO_DEEP
from spectrace.core.interface.machine import read_whole_number

Fields = dict[str, Any]

START = "startTimeUnixNano"
END = "endTimeUnixNano"
REFERENCE = "spanRef"  # an added field that differs for all lines, so each can be its own node
MAX_REMEMBERED = 200_000  # spans and requests whose copies are recognised
SIGNAL = r'"resource_?([Ss]pans|[Ll]ogs|[Mm]etrics)"\s*:'
BEGINNING = re.compile(rf"\s*\{{\s*{SIGNAL}")
LATER_FIELD = re.compile(rf"{SIGNAL}\s*\[\s*\{{")
SPANS = re.compile(rb'"resource_?[Ss]pans"\s*:')
STATUS_CODES = {1: "ok", 2: "error", "STATUS_CODE_OK": "ok", "STATUS_CODE_ERROR": "error"}
SCALAR_VALUES = ("stringValue", "boolValue", "doubleValue", "bytesValue")
TEXT_FIELDS = ("name", "traceId", "spanId", "parentSpanId", "eventName", "severityText")


class NotOtlp(Exception):
    """An object does not have the structure of OTLP."""


def is_otlp(start: str) -> bool:
    return find_signal(start) is not None


def find_signal(start: str) -> str | None:
    """Returns what the request at the start of a text has: "spans", "logs" or "metrics".

    Returns None if it is no request. Fields with unknown names may come first.
    """
    if first := BEGINNING.match(start):
        return first[1].lower()
    depth = 0
    for token in re.finditer(JSON_TOKEN, start) if "resource" in start else ():
        depth += (token.lastgroup == "opening") - (token.lastgroup == "closing")
        if depth <= 0:
            break
        if depth == 1 and (field := LATER_FIELD.match(start, token.start())):
            return field[1].lower()
    return None


class Reader:
    """Reads the requests of one log.

    It counts in `gaps` the lines that lack something or repeat, by a description of the defect.
    """

    def __init__(self, gaps: Counter[str]) -> None:
        self._gaps = gaps
        self._seen = OrderedDict[bytes, None]()

    def flatten(self, request: Fields, place: str) -> list[Fields]:
        """The new spans and log records of an export request. Raises NotOtlp.

        `place` tells this request from all others.
        """
        try:
            spans = list(_lines(request, "Spans", "spans", self._gaps))
            records = list(_lines(request, "Logs", "logRecords", self._gaps))
        except KeyError as error:
            raise NotOtlp(f"`{error.args[0]}` is missing") from None
        except (ValueError, OverflowError) as error:
            raise NotOtlp(str(error)) from None
        except AttributeError, TypeError:
            raise NotOtlp("a field has a value of the wrong type") from None
        # Some key must name a signal. Each is written as the start of an object, to reuse the
        # pattern.
        if request and not any(BEGINNING.match(f'{{"{name}":') for name in request):
            raise NotOtlp("it has neither `resourceSpans` nor `resourceLogs`")
        # An exporter may send a request again. A span with an id is a copy if an equal one came
        # before. Log records have no ids, so they are copies only if they all have times and their
        # whole request came before.
        lines = [span for span in spans if not ("spanId" in span and self._repeats(span, 1))]
        has_times = records and all(record[START] for record in records)
        if not (has_times and self._repeats(request, len(records))):
            lines += records
        for number, line in enumerate(lines, 1):
            line[REFERENCE] = f"{place}#{number}"
        return lines

    def _repeats(self, content: Fields, events: int) -> bool:
        """Was this content seen before? If so, its `events` are counted as dropped copies."""
        digest = blake2b(msgspec.json.encode(content, enc_hook=repr), digest_size=16).digest()
        if digest in self._seen:
            self._gaps["the content of an earlier one; such a copy is not counted"] += events
            return True
        self._seen[digest] = None
        if len(self._seen) > MAX_REMEMBERED:
            self._seen.popitem(last=False)
        return False


def _lines(request: Fields, signal: str, items: str, gaps: Counter[str]) -> Iterator[Fields]:
    """Yields the items of one signal: "Spans" with "spans", or "Logs" with "logRecords"."""
    for group in _get(request, f"resource{signal}") or ():
        resource = _attributes((group.get("resource") or {}).get("attributes"))
        scopes = _get(group, f"scope{signal}") or _get(group, f"instrumentationLibrary{signal}")
        for scope in scopes or ():
            for item in _get(scope, items) or ():
                parts = [item, *(item.get("events") or ())]
                if any(int(_get(part, "droppedAttributesCount") or 0) for part in parts):
                    gaps["attributes that a limit has dropped, and that are not compared"] += 1
                if int(_get(item, "droppedEventsCount") or 0):
                    gaps["span events that a limit has dropped"] += 1
                if signal == "Spans" and not all(int(_get(item, t) or 0) for t in (START, END)):
                    gaps["no start or no end, so the order is a guess"] += 1
                yield _line(item, resource, signal == "Spans")


def _line(item: Fields, resource: Fields, is_span: bool) -> Fields:
    """Flattens a span, or a log record, which starts and ends at its time."""
    attributes = _attributes(item.get("attributes"))
    own = {name: value for name in TEXT_FIELDS if (value := _get(item, name))}
    if is_span:
        own[START] = _integer(_get(item, START) or 0)
        own[END] = _integer(_get(item, END) or own[START])
        own["statusCode"] = STATUS_CODES.get((item.get("status") or {}).get("code", 0), "unset")
    else:
        time = _integer(_get(item, "timeUnixNano") or 0)
        time = time or _integer(_get(item, "observedTimeUnixNano") or 0)
        own |= {"timeUnixNano": time, START: time, END: time, "body": _value(item.get("body"))}
    body = own.get("body")
    fields = _nest({**body, **attributes} if isinstance(body, dict) else attributes)
    events = item.get("events") or []  # OTLP leaves out an empty list
    if events or is_span:
        fields["_events" if "events" in fields else "events"] = list(map(_flatten_event, events))
    # `own` is given twice: its fields come first, and no attribute overrides them.
    return {**own, **fields, **own, "attributes": attributes, "resource": _nest(resource)}


def _flatten_event(event: Fields) -> Fields:
    own = {"name": event.get("name"), "timeUnixNano": _integer(_get(event, "timeUnixNano") or 0)}
    return {**own, **_nest(_attributes(event.get("attributes"))), **own}


def is_added(line: Fields, path: str) -> bool:
    """Is a field the empty list of a span without events?"""
    return REFERENCE in line and path in ("events", "_events") and line.get(path) == []


def is_bookkeeping(path: str) -> bool:
    """Is a field a random id, or the copy of an attribute that is a field too?"""
    outer, _, inner = path.partition(".")
    is_copy = outer == "attributes" and inner not in (
        *TEXT_FIELDS,
        "statusCode",
        "body",
        "resource",
    )
    return is_copy or path in ("traceId", "spanId", "parentSpanId", REFERENCE, "resource")


def _integer(given: Any) -> int:
    if (number := read_whole_number(given)) is None:
        raise ValueError(f"{given!r:.60} is not an integer")
    return number


def _get(message: Fields, name: str) -> Any:
    """A field, also under the name that it has in the .proto file."""
    if name in message:
        return message[name]
    return message.get(_snake_case(name))


@cache
def _snake_case(name: str) -> str:
    return re.sub("[A-Z]", lambda capital: f"_{capital[0].lower()}", name)


def _attributes(pairs: list[Fields] | None) -> Fields:
    return {str(pair["key"]): _value(pair.get("value")) for pair in pairs or ()}


def _value(value: Fields | None) -> Any:
    """An `AnyValue` as plain JSON."""
    if not value:
        return None
    for name in SCALAR_VALUES:
        if (scalar := _get(value, name)) is not None:
            return scalar
    if (number := _get(value, "intValue")) is not None:
        return _integer(number)
    if (array := _get(value, "arrayValue")) is not None:
        return [_value(item) for item in array.get("values") or ()]
    pairs = _get(value, "kvlistValue")
    return None if pairs is None else _attributes(pairs.get("values"))  # None: an unknown kind


def _nest(attributes: Fields) -> Fields:
    """Adds `{"order": {"id": 1}}` for `order.id`, unless `order` is an attribute itself."""
    nested: Fields = {}
    for name, value in attributes.items():
        *outer, last = name.split(".")
        if len(outer) > MAX_NESTING:
            raise ValueError(f"the name of an attribute is {TOO_DEEP}")
        if any(".".join(outer[: n + 1]) in attributes for n in range(len(outer))):
            continue
        target = nested
        for part in outer:
            target = target.setdefault(part, {})
        target[last] = value
    return nested | attributes
