"""What the OTLP specification allows an exporter: copies of requests, and unknown fields."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from spectrace.core.base.errors import UsageError
from spectrace.logs.files.following import FollowedLog
from spectrace.logs.files.lines import Log


def span(n: int, **more: object) -> dict[str, object]:
    times = {"startTimeUnixNano": str(10 * n), "endTimeUnixNano": str(10 * n + 1)}
    return {"traceId": "ab", "spanId": f"{n:x}", "name": f"s{n}", **times, **more}


def spans(*items: object) -> dict[str, object]:
    return {"resourceSpans": [{"scopeSpans": [{"spans": items}]}]}


def records(*times: int) -> dict[str, object]:
    items = [{"eventName": f"r{time}", "timeUnixNano": time} for time in times]
    return {"resourceLogs": [{"scopeLogs": [{"logRecords": items}]}]}


def write_log(folder: Path, requests: list[object]) -> str:
    (folder / "log").write_text("".join(json.dumps(request) + "\n" for request in requests))
    return str(folder / "log")


@pytest.mark.parametrize(
    "requests, names, copies",
    [
        ([spans(span(1), span(2)), spans(span(2), span(3)), spans(span(1))], "s1 s2 s3", 2),
        ([spans(span(1)), spans(span(1, name="other"))], "s1 other", 0),
        ([spans(span(1)), spans(span(1, traceId="cd"))], "s1 s1", 0),
        ([spans(span(1, spanId=""))] * 2, "s1 s1", 0),
        ([records(1, 1), records(1, 1), records(1, 2)], "r1 r1 r1 r2", 2),
        ([records(0), records(0)], "r0 r0", 0),
        ([{"new": {"a": ["}"]}, **spans(span(1, new=1))}, {"new": 1, **spans()}], "s1", 0),
        ([{"new": 1, **records(1)}], "r1", 0),
    ],
)
@pytest.mark.parametrize("follows", [False, True])
def test_requests(tmp_path: Path, requests, names: str, copies: int, follows: bool) -> None:
    log = (FollowedLog if follows else Log)(write_log(tmp_path, requests))
    assert [x.data.get("name") or x.data["eventName"] for x in log] == names.split()
    assert sum(log.gaps.values()) == copies
    if isinstance(log, FollowedLog):
        log.close()


@pytest.mark.parametrize(
    "line", [{"ev": "a", "sent": spans(span(1))}, {"ev": "a", "resourceLogs": 2}]
)
def test_a_line_that_only_mentions_otlp_stays(tmp_path: Path, line: dict[str, object]) -> None:
    assert [x.data["ev"] for x in Log(write_log(tmp_path, [line]))] == ["a"]


def test_a_value_of_an_unknown_kind_is_null(tmp_path: Path) -> None:
    attribute = {"key": "k", "value": {"arrayValue": {"values": [{"newValue": 1}]}}}
    (line,) = Log(write_log(tmp_path, [spans(span(1, attributes=[attribute]))]))
    assert line.data["k"] == [None]


@pytest.mark.parametrize(
    "attribute, problem",
    [
        (1, "a field has a value of the wrong type"),
        ({"value": {}}, "`key` is missing"),
        ({"key": "a." * 50_000}, "the name of an attribute is nested too deeply"),
    ],
    ids=range(3),
)
def test_a_wrong_attribute(tmp_path: Path, attribute: object, problem: str) -> None:
    with pytest.raises(UsageError, match=f"log:1: not OTLP JSON: {problem}"):
        list(Log(write_log(tmp_path, [spans(span(1, attributes=[attribute]))])))
