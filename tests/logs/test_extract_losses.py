"""`extract` reports what it leaves out, and reads events of several lines."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import UsageError

RULES = r"""line = '^(?P<time>\d+) (?P<text>.*)$'
[fields]
size = "int(n)"
[[event]]
match = { text = '^put (?:(?P<n>\w+)|-)$' }
give = { ev = "'put'", size = "size" }
[[event]]
match = { text = '^flush$' }
give = { ev = "'flush'" }
"""


@pytest.fixture
def extract(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    monkeypatch.chdir(tmp_path)

    def run_extract(rules: str, *logs: str) -> Any:
        Path("r.toml").write_text(rules)
        for name, text in zip("ab", logs, strict=False):
            Path(name).write_bytes(text.encode())
        return spectrace.extract("r.toml", list("ab"[: len(logs)]))

    return run_extract


def test_every_line_is_counted(extract: Any, capsys: pytest.CaptureFixture[str]) -> None:
    result = extract(RULES, "1 put 5\n\ntraceback\n2 idle\n3 put 6\n")
    rules = [{"line": 4, "matches": 2, "events": 2}, {"line": 7, "matches": 0, "events": 0}]
    assert result.data()["counts"] == {"lines": 4, "unreadable": 1, "unmatched": 1, "rules": rules}
    assert result.warnings == []
    assert run(["extract", "r.toml", "a"]) == 0
    printed = capsys.readouterr()
    assert printed.out == result.text
    assert "r.toml:7: 0 events" in printed.err and "(first: a:3)" in printed.err


@pytest.mark.parametrize(
    ("old", "new", "line", "warning"),
    [
        ("", "", "2 put -", "r.toml:4: events in which `size` has no value: 1 (first: a:2)"),
        ('"size" }', '"[size]" }', "2 put -", "`size` has no value"),
        ("", "", "2 flush\t", "only without the spaces around them: 1 (first: a:2)"),
        ("", "", "0 flush", "earlier than the one before"),
        (
            "give = { ev = \"'put'\"",
            'when = "size + 1"\ngive = { ev = "1"',
            "2 put -",
            "`when` has no value",
        ),
        ('size = "size"', 'at = "size"', "", "`at` is replaced"),
    ],
)
def test_warnings(extract: Any, old: str, new: str, line: str, warning: str) -> None:
    (only,) = extract(RULES.replace(old, new), f"1 put 5\n{line}\n").warnings
    assert warning in only


def test_a_failing_expression_is_an_error(extract: Any) -> None:
    with pytest.raises(UsageError, match=r'a:2: r.toml:3: `int\(n\)` fails where `n` is "x"'):
        extract(RULES, "1 put 5\n2 put x\n")


def test_an_optional_group_of_the_line_is_absent(extract: Any) -> None:
    rules = "line = '^put(?: (?P<n>.+))?'\n[[event]]\ngive = { size = 'int(n)' }"
    assert [event.get("size") for event in extract(rules, "put 1\nput\n").events] == [1, None]


def test_warnings_for_json(extract: Any) -> None:
    rules = "[[event]]\ngive = { term = 'trem' }\n"
    result = extract(rules, '{"ts": 1, "term": NaN}\n{"ts": 2, "te\n{"term": 3}\n', "started\n")
    assert [w.rsplit(": ", 2)[0] for w in result.warnings] == [
        "b has no events",
        "r.toml:1: events in which `term` has no value",
        "lines with JSON that cannot be read",
        "events without a time, which get that of the event before",
    ]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("int(n)", "int(m)", "`m` is not a group"),
        ("\"'flush'\"", '"flush"', "r.toml:9: `flush` is not a group"),
        ("text = '^flush", "txt = '^flush", "r.toml:7: `txt` is not a group"),
        ("[fields]", "time = 'stamp'\n[fields]", "r.toml:2: `stamp` is not a group"),
        ("give = { ev = \"'f", "when = 'lvl == 1'\ngive = { ev = \"'f", "`lvl` is not a group"),
        (
            "[fields]",
            "[[pair]]\nsend = 'ev'\nreceive = 'ev'\nsent = 'id'\nreceived = 'size'\n[fields]",
            "`id` is not a field",
        ),
    ],
)
def test_a_name_that_no_line_can_have(extract: Any, old: str, new: str, message: str) -> None:
    with pytest.raises(UsageError, match=message):
        extract(RULES.replace(old, new), "1 put 5\n")


def test_whole_lines(extract: Any) -> None:
    rules = (
        "[[event]]\nmatch = { line = '^(?P<time>\\d+) up' }\ngive = { ev = '1' }\n[[event]]\n"
        "give = { ev = 'n' }"
    )
    events = extract(rules, '7 up\nbanner\n{"n": 2, "ts": 8}\n').events
    assert [(e["ev"], e["ts"]) for e in events] == [(1, 7), (2, 8)]


@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_events_of_two_lines(extract: Any, end: str) -> None:
    rules = (
        "line = '^(?P<text>.+)\\n(?P<me>\\w+) (?P<clock>{.*})$'\n[[event]]\n"
        "give = { ev = 'text', vc = 'json(clock)' }"
    )
    result = extract(
        rules, 'banner\n\nsend\np {"p": 1}\nstray\nstop\np {"p": 2}'.replace("\n", end)
    )
    assert [(e["ev"], e["vc"], e["at"]) for e in result.events] == [
        ("send", {"p": 1}, "a:3"),
        ("stop", {"p": 2}, "a:6"),
    ]
    assert (result.counts["lines"], result.counts["unreadable"]) == (6, 2)
    with pytest.raises(UsageError, match=r"a:1: no line matches `line`.* is not in `\[1\]`"):
        extract(rules, "send\np [1]\n")


def test_continuation_lines(extract: Any) -> None:
    rules = (
        "line = '^(?P<time>\\d+) (?P<text>.*(?:\\n\\t.*)*)'\n[[event]]\ngive = { text = 'text' }"
    )
    events = extract(rules, "1 failed\n\tat f\n\tat g\n2 done\n").events
    assert [e["text"] for e in events] == ["failed\n\tat f\n\tat g", "done"]
    one_line = "line = '^(?P<text>[^\\n]+\\s*\\w*)'\n[[event]]\ngive = { text = 'text' }"
    assert [e["text"] for e in extract(one_line, "a\nb\n").events] == ["a", "b"]


def test_indented_json(extract: Any) -> None:
    objects = [{"ts": n, "inner": [{"n": n}]} for n in (1, 2)]
    rules = "[[event]]\ngive = { n = 'inner[0].n' }"
    for text in (
        json.dumps(objects, indent=2),
        "\n".join(json.dumps(x, indent=1) for x in objects),
    ):
        assert [e["n"] for e in extract(rules, text).events] == [1, 2]


def test_batches_are_sorted_by_all_digits_of_their_times(extract: Any) -> None:
    batches = [
        {"items": [{"ts": 1_800_000_000 * 10**9 + n, "n": n} for n in ns]} for ns in ([3, 1], [2])
    ]
    events = extract(
        "each = 'items'\n[[event]]\ngive = { n = 'n' }", "\n".join(map(json.dumps, batches))
    ).events
    assert [e["n"] for e in events] == [1, 2, 3]
    logs = [f'{{"ts": "2027-01-02T03:04:05.00000000{n}Z", "n": {n}}}' for n in (2, 1)]
    assert [e["n"] for e in extract("[[event]]\ngive = { n = 'n' }", *logs).events] == [1, 2]


LINE = "line = '^(?P<time>\\d+) (?P<text>.*)$'\n"
FINE = LINE.replace("\\d+", "[\\d.]+")
UNTIMED = "line = '^(?P<text>.*)$'\n"
PUT = "[[event]]\nmatch = { text = '^put (?P<n>\\d+)$' }\ngive = { n = 'n' }\n"
PAIR = "[[pair]]\nsend = \"at == 'a:1'\"\nreceive = \"at == 'b:1'\"\nsent = 'n'\nreceived = 'n'"
LOGFMT = "logfmt = 'line'\n[[event]]\nwhen = 'has(n)'\ngive = { n = 'n' }"


@pytest.mark.parametrize(
    ("rules", "logs", "listed"),
    [
        (LINE + PUT, ["1 put 1\n2 put -1"], ["event form"]),
        (LINE + PUT, ["1 put 1\n2 put it off\n3 get -1"], []),
        (LINE + PUT + "when = 'int(n) > 0'", ["1 put 1\n2 put None"], ["event form"]),
        (LINE + PUT + "when = 'int(n) > 0'", ["1 put 1\n2 put 0"], []),
        (LINE + PUT.replace("n = 'n'", "ev = '1'"), ["1 put 1"], ["field n"]),
        (LINE + PUT + "[[event]]\nmatch = { text = 'up' }", ["1 put 1\n2 up"], ["event up"]),
        (UNTIMED + PUT, ["put 1", "put 2"], ["event order"]),
        (UNTIMED + PUT, ["put 1\nput 2"], []),
        (UNTIMED + PUT.replace("n = 'n'", "vc = \"{'a': int(n)}\""), ["put 1", "put 2"], []),
        (LINE + PUT + PAIR, ["1 put 1", "2 put 2"], ["event pair"]),
        (LINE + PUT + PAIR, ["1 put 1", "2 put 1"], []),
        (LINE + PUT + PAIR, ["2 put 1", "1 put 1"], ["event pair"]),
        (FINE + PUT + PAIR, ["1.9 put 1", "1 put 1"], []),
        (FINE + PUT + PAIR, ["1.9 put 1", "1.0 put 1"], ["event pair"]),
        (FINE + PUT + PAIR, ["1.9 put 1", "1 put 1\n2.5 put 2"], ["event pair"]),
        (
            LINE + PUT + PAIR.replace("at == 'b:1'", "at != 'a:1'"),
            ["1 put 1", "2 put 1\n3 put 1"],
            ["event pair"],
        ),
        (LOGFMT, ["ts=1 n=1 ts=1 n=2"], ["event repeated n"]),
        (LOGFMT, ["ts=1 n=1 n=1\nts=2 m=1 m=2"], []),
        (
            "each = 'xs'\n[[event]]\ngive = { n = 'n' }",
            ['{"xs": [{"ts": 1, "n": 1}]}\n{"xs": []}'],
            [],
        ),
    ],
)
def test_a_loss_is_listed_and_reaches_the_header(
    extract: Any, rules: str, logs: list[str], listed: list[str]
) -> None:
    result = extract(rules, *(log + "\n" for log in logs))
    lost = [entry for entry in result.not_checked if not entry.is_excused]
    assert [entry.title for entry in lost] == listed
    header = json.loads(result.text.splitlines()[0])
    assert list(header.get("not_extracted", {})) == [entry.subject for entry in lost]
