"""Histories as client programs write them: tables, several files, durations, outcomes in words,
stores with old values.
"""

from __future__ import annotations

import bz2
import csv
import io
import json
import lzma
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace.histories.api import linearizable

Rows = list[dict[str, Any]]
START = 1_798_014_700_000_000_000  # nanoseconds since 1970


def row(
    who: int, op: str, arg: Any, result: Any, start: int, end: int, **more: Any
) -> dict[str, Any]:
    return {
        "client": who,
        "op": op,
        "key": "x",
        "arg": arg,
        "result": result,
        "start": START + start,
        "end": START + end,
        **more,
    }


def history(seen: Any) -> Rows:
    """A history whose verdict depends on `seen`, the answer to its last read."""
    return [
        row(0, "get", None, None, 0, 900),
        row(0, "set", 7, True, 1000, 2000),
        row(1, "cas", [7, 8], True, 3000, 4000),
        row(1, "cas", [7, 9], False, 5000, 6000),
        row(2, "get", None, seen, 7000, 8000),
    ]


def table(rows: Rows, named: bool = True) -> str:
    """The rows as CSV.

    Without `named`, an unnamed first column has row numbers, as pandas writes it.
    """
    out = io.StringIO()
    writer = csv.writer(out)
    writer.writerow([*([] if named else [""]), *rows[0]])
    writer.writerows([*([] if named else [i]), *r.values()] for i, r in enumerate(rows))
    return out.getvalue()


def columns(rows: Rows) -> str:
    return json.dumps({k: {str(i): r[k] for i, r in enumerate(rows)} for k in rows[0]})


SHAPES: dict[str, Callable[[Rows], str]] = {
    "lines": lambda rows: "".join(json.dumps(r) + "\n" for r in rows),
    "printed": lambda rows: "".join(f"{r}\n" for r in rows),
    "csv": table,
    "numbered": lambda rows: table(rows, False),
    "columns": columns,
    "split": lambda rows: json.dumps(
        {"columns": [*rows[0]], "index": [0], "data": [[*r.values()] for r in rows]}
    ),
    "table": lambda rows: json.dumps({"schema": {"fields": [{"name": "op"}]}, "data": rows}),
}


@pytest.fixture
def write(tmp_path: Path) -> Any:
    def file(content: str | Rows, name: str = "history") -> str:
        path = tmp_path / name
        path.write_text(content if isinstance(content, str) else SHAPES["lines"](content))
        return str(path)

    return file


def verdict(*files: str, **more: Any) -> str:
    return linearizable(files, **more).verdict


@pytest.mark.parametrize("shape", SHAPES)
def test_shapes(write: Any, shape: str) -> None:
    assert verdict(write(SHAPES[shape](history("8")))) == "accept"
    assert verdict(write(SHAPES[shape](history("7")))) == "reject"
    assert verdict(write(SHAPES[shape](history(None)))) == "reject"


@pytest.mark.parametrize("pack", [bz2.compress, lzma.compress])
def test_compressed(tmp_path: Path, pack: Any) -> None:
    (tmp_path / "h").write_bytes(pack(table(history("7")).encode()))
    assert verdict(str(tmp_path / "h")) == "reject"
    (tmp_path / "h").write_bytes(pack(table(history("7")).encode())[:-20])
    with pytest.raises(UsageError, match="h: "):
        verdict(str(tmp_path / "h"))


@pytest.mark.parametrize(
    ("outcome", "later"),
    [
        ({"status": "timeout"}, "accept"), ({"status": "ERROR"}, "accept"), ({"outcome": "Timed out"}, "accept"),
        ({"error": "ConnectionError"}, "accept"), ({"status": 503}, "accept"), ({"status": "fail"}, "reject"),
    ],
)  # fmt: skip
def test_a_write_whose_outcome_is_not_known(
    write: Any, outcome: dict[str, Any], later: str
) -> None:
    """A later read may return the old value.

    It may also return the new one, unless the status says that the write failed.
    """
    rows = [row(0, "set", 1, "OK", 0, 10, status="ok"), row(0, "set", 2, None, 20, 30, **outcome)]
    assert verdict(write([*rows, row(1, "get", None, 1, 40, 50)])) == "accept"
    assert verdict(write([*rows, row(1, "get", None, 2, 40, 50)])) == later


@pytest.mark.parametrize(
    ("text", "hint"),
    [
        ('{"client": 1, "what": "write"}', "The first one has `client`, `what`"),
        ("12:00 INFO write x 1\n", "spectrace extract"),
    ],
)
def test_hints_for_a_file_that_is_not_a_history(write: Any, text: str, hint: str) -> None:
    with pytest.raises(UsageError) as why:
        verdict(write(text))
    assert hint in (why.value.hint or "")


def test_missing_or_unclear_fields_are_errors(write: Any, capsys: Any) -> None:
    for bad, expected in [
        (
            row(0, "set", 1, True, 0, 1, status="committed?"),
            "`status` is 'committed?', which is not an outcome",
        ),
        (
            {k: v for k, v in row(0, "set", 1, True, 0, 1).items() if k != "arg"},
            "the argument of `set` (v) is missing",
        ),
        (
            {"client": 0, "op": "get", "start": 1, "end": 2, "seen": 5},
            "the result of `get` is missing",
        ),
        (
            {"client": 0, "op": "get", "ts": 1, "duration": 2},
            "did the operation begin or end at `ts`",
        ),
        (
            {"client": 0, "op": "get", "start": 1, "duration": 2},
            "the unit of `duration` is unknown",
        ),
    ]:
        assert run(["linearizable", write([bad])]) == 1
        assert expected in capsys.readouterr().err


@pytest.mark.parametrize(
    ("end", "expected"),
    [("4ms", "accept"), ("1.5ms", "reject"), (0.004, "accept"), (0.0015, "reject")],
)
def test_durations(write: Any, end: Any, expected: str) -> None:
    write_ = {
        "client": 0,
        "op": "write",
        "value": 1,
        "start": "2026-12-23 08:33:01.774",
        "latency": end,
    }
    rows = [
        write_,
        {
            "client": 1,
            "op": "read",
            "result": None,
            "start": "2026-12-23 08:33:01.777",
            "latency": "2ms",
        },
    ]
    assert verdict(write(rows)) == expected


def test_several_files_and_clocks_that_differ(write: Any) -> None:
    one = write([row(0, "set", 1, True, 0, 1000), row(0, "set", 2, True, 2000, 3000)], "one")
    two = write([row(0, "get", None, 1, 4000, 5000)], "two")
    answer = linearizable([one, two])
    assert answer.verdict == "reject" and answer.witness and answer.witness.operation["file"] == two
    assert verdict(one, two, uncertainty="500ns") == "reject"
    assert verdict(one, two, uncertainty="1.5us") == "accept"
    events = [
        {"client": 0, "event": "start", "op": "set", "value": 1},
        {"client": 0, "event": "end", "op": "set"},
    ]
    with pytest.raises(UsageError, match="needs a `time`"):
        verdict(write(events), write(events, "two"))
    assert run(["linearizable", one, two, "--uncertainty", "soon"]) == 1


def test_a_store_with_an_unknown_initial_value(write: Any, capsys: Any) -> None:
    rows = [
        row(0, "get", None, 5, 0, 10),
        row(0, "set", 6, True, 20, 30),
        row(1, "set", 5, True, 60, 70),
    ]
    assert run(["linearizable", write(rows)]) == 14
    assert "say --initial x=5, or --any-initial" in capsys.readouterr().out
    assert verdict(write(rows), any_initial=True) == "accept"
    assert verdict(write([*rows, row(0, "get", None, 5, 40, 50)]), any_initial=True) == "reject"
    assert verdict(write([*rows, row(0, "get", None, 5, 80, 90)]), any_initial=True) == "accept"


def one_by_one(*calls: tuple[str, Any, Any]) -> Rows:
    return [
        row(0, op, arg, result, 10 * i, 10 * i + 5) for i, (op, arg, result) in enumerate(calls)
    ]


@pytest.mark.parametrize(
    ("name", "right", "wrong"),
    [
        (
            "counter",
            [("incr", None, 1), ("incrby", 5, 6), ("add", -2, None), ("get", None, 4)],
            ("incr", None, 4),
        ),
        (
            "element_set",
            [("sadd", 3, 1), ("add", 3, False), ("srem", 4, 0), ("smembers", None, ["3"])],
            ("add", 3, True),
        ),
        (
            "fifo_queue",
            [("rpush", 1, 1), ("rpush", 2, 2), ("lpop", None, "1"), ("lpop", None, 2)],
            ("lpop", None, 1),
        ),
    ],
)
def test_objects_by_their_operations(write: Any, name: str, right: Any, wrong: Any) -> None:
    rows = one_by_one(*right)
    answer = linearizable(write(rows))
    assert (answer.verdict, answer.data()["object"]) == ("accept", name)
    assert verdict(write(one_by_one(*right, wrong))) == "reject"
    other = {**row(1, "set", "a", True, 0, 5), "key": "y"}
    # each key is an object of its own
    assert linearizable(write([*rows, other])).data()["object"] == f"{name}, register"


def test_a_key_under_another_name(write: Any, capsys: Any) -> None:
    rows = [
        {k: v for k, v in row(0, "set", i, True, i, i).items() if k != "key"}
        | {"shard": f"s{i % 2}"}
        for i in range(4)
    ]
    seen = {**rows[0], "op": "get", "arg": None, "result": 2, "start": START + 9, "end": START + 9}
    assert run(["linearizable", write([*rows, seen])]) == 14
    assert "if `shard` tells which one, name that field `key`" in capsys.readouterr().out
    assert verdict(write([{**r, "resource": r["shard"]} for r in [*rows, seen]])) == "accept"


def test_a_rejection_names_the_unread_fields_and_gives_no_hint_against_them(write: Any) -> None:
    rows = [{"op": "add", "Amount": 1 + n % 2, "start": n, "end": n} for n in range(4)]
    text = str(linearizable(write([*rows, {"op": "read", "result": 6, "start": 9, "end": 9}])))
    assert "REJECT" in text and "no operation reads `Amount`" in text
    assert "--initial" not in text and "`key`" not in text


def test_an_error_names_the_fields_as_the_line_has_them(write: Any) -> None:
    with pytest.raises(UsageError) as raised:
        linearizable(write([{"op": "read", "val": 6, "started_at": 1, "finished_at": 2}]))
    assert "`started_at`, `finished_at`" in raised.value.hint


def test_a_table_with_columns_for_cas(write: Any) -> None:
    text = """client,op,key,expected,new,success,start,end
1,write,x,,1,True,1,2
1,cas,x,1,2,True,3,4
2,cas,x,1,3,False,5,6
1,read,x,,{seen},True,7,8
"""
    assert verdict(write(text.replace("new", "value").format(seen=2))) == "accept"
    assert verdict(write(text.replace("new", "value").format(seen=1))) == "reject"
    assert verdict(write(text.format(seen="").replace("1,read,x,,,True,7,8\n", ""))) == "accept"
    assert (
        verdict(
            write(text.format(seen="").replace("1,read,x,,,True,7,8\n", "2,cas,x,1,3,True,7,8\n"))
        )
        == "reject"
    )


@pytest.mark.parametrize(("seen", "expected"), [(1, "accept"), (2, "accept"), (3, "reject")])
def test_a_client_that_does_not_wait(write: Any, seen: int, expected: str) -> None:
    """The client has several open requests, each with an id."""
    events = [
        ("start", 7, "set", 1),
        ("start", 8, "set", 2),
        ("end", 8, "set", None),
        ("end", 7, "set", None),
    ]
    events += [("start", 9, "get", None), ("end", 9, "get", seen)]
    rows = [
        {"type": t, "request_id": f"r{i}", "client": "a", "op": op, "value": v}
        for t, i, op, v in events
    ]
    assert verdict(write(rows)) == expected
