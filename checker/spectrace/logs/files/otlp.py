"""OTLP JSON, as the OpenTelemetry Collector writes it: each span or log record becomes one line.

A line has the attributes as its fields, with dotted names also as nested objects (`order.id`), and
the fields of the span or record under their names in OTLP.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from functools import cache
from typing import Any

from spectrace.core.models.plain.scalars import read_whole_number

Fields = dict[str, Any]

START = "startTimeUnixNano"
END = "endTimeUnixNano"
REFERENCE = "spanRef"  # a field that differs for all spans
BEGINNING = re.compile(r'\s*\{\s*"(resource_?[Ss]pans|resource_?[Ll]ogs|resource_?[Mm]etrics)"\s*:')
SPANS = re.compile(rb'"resource_?[Ss]pans"\s*:')
LOG_RECORDS = re.compile(r'\s*\{\s*"resource_?[Ll]ogs"')
STATUS_CODES = {1: "ok", 2: "error", "STATUS_CODE_OK": "ok", "STATUS_CODE_ERROR": "error"}
SCALAR_VALUES = ("stringValue", "boolValue", "doubleValue", "bytesValue")
TEXT_FIELDS = ("name", "traceId", "spanId", "parentSpanId", "eventName", "severityText")


class NotOtlp(Exception):
    """An object does not have the structure of OTLP."""


def is_otlp(start: str) -> bool:
    return BEGINNING.match(start) is not None


def flatten(request: Fields, place: str, gaps: Counter[str]) -> list[Fields]:
    """The spans and log records of one export request. Raises NotOtlp.

    `place` tells this request from all others. `gaps` counts those that lack something.
    """
    try:
        lines = [
            *_lines(request, "Spans", "spans", gaps),
            *_lines(request, "Logs", "logRecords", gaps),
        ]
    except (AttributeError, KeyError, TypeError, ValueError, OverflowError) as error:
        raise NotOtlp(f"{type(error).__name__}: {error}") from None
    if not lines and any(not is_otlp(f'{{"{name}":') for name in request):
        raise NotOtlp("it has neither `resourceSpans` nor `resourceLogs`")
    for number, line in enumerate(lines, 1):
        line[REFERENCE] = f"{place}#{number}"
    return lines


def _lines(request: Fields, signal: str, items: str, gaps: Counter[str]) -> Iterator[Fields]:
    for group in _get(request, f"resource{signal}") or ():
        resource = _attributes((group.get("resource") or {}).get("attributes"))
        scopes = _get(group, f"scope{signal}") or _get(group, f"instrumentationLibrary{signal}")
        for scope in scopes or ():
            for item in _get(scope, items) or ():
                if int(_get(item, "droppedAttributesCount") or 0):
                    gaps["attributes that a limit has dropped, and that are not compared"] += 1
                if signal == "Spans" and not all(int(_get(item, t) or 0) for t in (START, END)):
                    gaps["no start or no end, so the order is a guess"] += 1
                yield _line(item, resource, signal == "Spans")


def _line(item: Fields, resource: Fields, is_span: bool) -> Fields:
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
    return {**own, **fields, **own, "attributes": attributes, "resource": _nest(resource)}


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
    return _attributes(_get(value, "kvlistValue").get("values"))


def _nest(attributes: Fields) -> Fields:
    """Adds `{"order": {"id": 1}}` for `order.id`, unless `order` is an attribute itself."""
    nested: Fields = {}
    for name, value in attributes.items():
        *outer, last = name.split(".")
        if any(".".join(outer[: n + 1]) in attributes for n in range(len(outer))):
            continue
        target = nested
        for part in outer:
            target = target.setdefault(part, {})
        target[last] = value
    return nested | attributes
