"""`spectrace extract` on JSON and logfmt, also as containers and services wrap them; spans, rotated
files and time formats.
"""

from __future__ import annotations

import gzip
from pathlib import Path
from typing import Any

import pytest

from spectrace.core.base.errors import UsageError
from spectrace.logs.events.extract import extract_events
from spectrace.logs.events.extract_rules import read_rules

EVENT = """
[[event]]
match = { %s = '^became (?P<role>\\w+)' }
give = { ev = "role", term = "%s" }
"""
ZAP = '{"level":"info","ts":"2026-12-23T08:33:01.774Z","msg":"became leader","local-id":"a1","term":3}'
INNER = ZAP.replace('"', '\\"')
AT = 1798014781.774


@pytest.fixture
def events(tmp_path: Path) -> Any:
    def extracted(rules: str, text: str, name: str = "n1.log") -> list[dict[str, Any]]:
        (tmp_path / "rules.toml").write_text(rules)
        (tmp_path / name).write_text(text)
        return list(extract_events(read_rules(tmp_path / "rules.toml"), [tmp_path / name]))[1:]

    return extracted


@pytest.mark.parametrize(
    ("rules", "line"),
    [
        ("", ZAP),
        ("", f"\x1b[32m{ZAP}\x1b[0m"),
        # Docker
        (
            'json = ["line", "log"]',
            f'{{"log":"{INNER}\\n","stream":"stderr","time":"2026-12-23T08:33:01.774Z"}}',
        ),
        # CRI
        (
            "line = '^\\S+ (stdout|stderr) [FP] (?P<rest>.*)$'\njson = 'rest'",
            f"2026-12-23T08:33:01.775Z stderr F {ZAP}",
        ),
        ("line = '^\\S+ +\\| (?P<rest>.*)$'\njson = 'rest'", f"node-1  | {ZAP}"),  # docker compose
        # journald
        (
            'json = ["line", "MESSAGE"]',
            f'{{"__REALTIME_TIMESTAMP":"1798014781774000","MESSAGE":"{INNER}"}}',
        ),
        # slog
        (
            "logfmt = 'line'",
            'time=2026-12-23T08:33:01.774Z level=INFO msg="became leader" term=3 group.id="a \\"b\\""',
        ),
    ],
)
def test_fields_in_lines(events: Any, rules: str, line: str) -> None:
    text = f"Listening on port 80\n{line}\n\tat java.lang.Thread.run(Thread.java:833)\n"
    (event,) = events(rules + EVENT % ("msg", "int(term)"), text)
    assert event == {"i": 2, "ts": AT, "ev": "leader", "term": 3, "at": "n1.log:2"}


def test_parts_of_fields(events: Any) -> None:
    line = (
        '{"t":{"$date":"2026-12-23T08:33:01.774+00:00"},"c":"ELECTION","msg":"became leader",'
        '"attr":{"term":7,"old-state":"x"}}'
    )
    rules = """
    [[event]]
    match = { msg = 'leader', "attr.term" = '^7$', "attr.old-state" = 'x' }
    give = { term = "attr.term", state = "attr['old-state']", whole = "_['c']" }
    """
    (event,) = events(rules, line)
    assert (event["ts"], event["term"], event["state"], event["whole"]) == (AT, 7, "x", "ELECTION")


def test_rotated_files_are_one_log(tmp_path: Path) -> None:
    rules = """
    line = '^(?P<text>.*)$'
    file = '^(?P<name>\\w+)\\.log$'
    [[event]]
    match = { text = '^peer (?P<n>\\d) is (?P<who>\\w+)' }
    learn = { peers = { key = "n", value = "who" } }
    [[event]]
    match = { text = '^to (?P<n>\\d)' }
    give = { node = "name", to = "peers[n]" }
    """
    (tmp_path / "rules.toml").write_text(rules)
    (tmp_path / "a.log.2.gz").write_bytes(gzip.compress(b"peer 1 is b\nto 1\n"))
    (tmp_path / "a.log.1").write_text("peer 2 is c\nto 2\n")
    (tmp_path / "a.log").write_text("to 1\npeer 1 is d\nto 1\n")
    (tmp_path / "b.log-20261222").write_text("peer 1 is a\n")
    (tmp_path / "b.log-20261223").write_text("to 1\n")
    (tmp_path / "b.log").write_text("to 1\n")
    extracted = list(
        extract_events(read_rules(tmp_path / "rules.toml"), sorted(tmp_path.glob("?.log*")))
    )[1:]
    assert [e["to"] for e in extracted if e["node"] == "a"] == ["b", "c", "b", "d"]
    assert [e["to"] for e in extracted if e["node"] == "b"] == ["a", "a"]
    assert extracted[0]["at"] == "a.log.2.gz:2"


def test_two_formats_of_time(events: Any) -> None:
    rules = """
    line = ['^(?P<time>[-\\d]+ [:\\d]+) (?P<text>.*)$', '^raft(?P<time>\\S+ \\S+) (?P<text>.*)$']
    time_format = ["iso", "%Y/%m/%d %H:%M:%S"]
    zone = "UTC"
    [[event]]
    give = { text = "text" }
    """
    extracted = events(rules, "2026-12-23 08:33:01 one\nraft2026/12/23 08:33:02 two\n")
    assert [(e["ts"], e["text"]) for e in extracted] == [(int(AT), "one"), (int(AT) + 1, "two")]
    with pytest.raises(UsageError, match=r"in the format iso or %Y"):
        events(rules, "raftmonday morning two\n")


@pytest.mark.parametrize(
    ("rules", "text", "expected"),
    [
        ("", "no fields\nat all\n", "n1.log:1: no line has fields in JSON"),
        ("logfmt = 'line'", "no fields\n", "no line has fields in logfmt"),
        ("json = 3", ZAP, "rules.toml:1: `json` should be a string or a list of strings"),
        ("", ZAP.replace("became", "is"), "for `msg` of the [[event]]"),
    ],
)
def test_errors(events: Any, rules: str, text: str, expected: str) -> None:
    with pytest.raises(UsageError) as why:
        events(rules + EVENT % ("msg", "term"), text)
    assert expected in why.value.text
