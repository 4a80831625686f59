"""A history that `extract` has made of spans."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from logs.test_log_layouts import events  # noqa: F401

import spectrace
from spectrace.histories.api import linearizable


def test_spans_as_a_history(events: Any, tmp_path: Path) -> None:  # noqa: F811
    """The OpenTelemetry collector writes many spans in one line."""

    def span(name: str, value: Any, start: int) -> dict[str, Any]:
        attributes = [{"key": "value", "value": {"intValue": str(value)}}]
        times = {"startTimeUnixNano": str(start * 10**9), "endTimeUnixNano": str(start * 10**9 + 5)}
        return {"spanId": f"{start}", "name": name, "attributes": attributes, **times}

    rules = """
    each = "[s for r in resourceSpans for x in r.scopeSpans for s in x.spans]"
    time = "startTimeUnixNano"
    [fields]
    told = "{a.key: a.value.intValue for a in attributes}"
    [[event]]
    match = { name = '^(?P<op>read|write)$' }
    give = { op = "op", value = "told.value", start = "startTimeUnixNano", end = "endTimeUnixNano" }
    """
    for seen, verdict in [(1, "reject"), (2, "accept")]:
        spans = [
            span("write", 1, 1),
            span("write", 2, 2),
            span("ping", 0, 3),
            span("read", seen, 4),
        ]
        extracted = events(
            rules, json.dumps({"resourceSpans": [{"scopeSpans": [{"spans": spans}]}]})
        )
        assert [e["op"] for e in extracted] == ["write", "write", "read"]
        (tmp_path / "h").write_text("".join(json.dumps(e) + "\n" for e in extracted))
        assert linearizable(tmp_path / "h").verdict == verdict


@pytest.mark.parametrize(("more", "listed"), [("", []), ("crashed", ["event unreadable"])])
def test_only_what_extract_has_lost_is_listed(tmp_path: Path, more: str, listed: list[str]) -> None:
    rules = r"""line = '^(?P<time>\d+) (?P<kind>\w+) (?P<op>\w+) (?P<n>\d+)$'
    event = [{ give = { client = "1", type = "kind", op = "op", value = "int(n)" } }]"""
    steps = [f"{kind} {op} 1" for op in ("write", "read", "read") for kind in ("invoke", "ok")]
    (tmp_path / "r.toml").write_text(rules)
    (tmp_path / "log").write_text("".join(f"{n} {x}\n" for n, x in enumerate(steps)) + more)
    spectrace.extract(tmp_path / "r.toml", tmp_path / "log", output=tmp_path / "h")
    result = linearizable(tmp_path / "h")
    assert [entry.title for entry in result.not_checked if not entry.is_excused] == listed
