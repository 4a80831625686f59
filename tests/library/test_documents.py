"""Library functions that make texts and files give the same results as their commands, and write
only if asked to.
"""

from __future__ import annotations

import gzip
import json
import pickle
from collections.abc import Callable
from pathlib import Path

import pytest
from called import HERE

import spectrace as s
from spectrace.cli import run as command_line

LOCK = (HERE / "specs" / "lock.spec").read_text(encoding="utf-8")
FILES = {
    "lock.spec": LOCK,
    "ugly.spec": "protocol ugly\nvar x:bool=false\n",
    "events.toml": 'line = "(?P<text>.*)"\n[[event]]\nmatch = { text = "started" }\ngive = { ev = "\'Start\'" }\n',
    "a.log": "started\nsomething else\nstarted\n",
    "run.ndjson": '{"ev": "Request", "node": "a"}\n',
    "t.itf.json": '{"vars": ["x"], "states": [{"x": false}, {"x": true}]}',
}


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    restore()


def files() -> dict[str, bytes]:
    return {str(path): path.read_bytes() for path in Path().rglob("*") if path.is_file()}


def restore() -> None:
    for name in files():
        Path(name).unlink()
    for name, text in FILES.items():
        Path(name).write_text(text, encoding="utf-8")


CALLS_BY_COMMAND: dict[str, Callable[[], s.CommandResult]] = {
    "export lock.spec --to tla": lambda: s.export("lock.spec", "tla"),
    "export lock.spec --to tla -D Client=3 -o tlc": lambda: s.export(
        s.load("lock.spec"), "tla", sizes={"Client": 3}, output="tlc"
    ),
    "export lock.spec --to itf -i careless": lambda: s.export(Path("lock.spec"), "itf", "careless"),
    "extract events.toml a.log": lambda: s.extract("events.toml", Path("a.log")),
    "extract events.toml a.log -o a.gz": lambda: s.extract(
        Path("events.toml"), ["a.log"], output="a.gz"
    ),
    "fmt --check ugly.spec": lambda: s.fmt("ugly.spec"),
    "fmt ugly.spec": lambda: s.fmt([Path("ugly.spec")], write=True),
    "fmt ugly.spec -o neat.spec": lambda: s.fmt("ugly.spec", output="neat.spec"),
    "new mine": lambda: s.new("mine", write=True),
    "new --binding run.ndjson --spec lock.spec": lambda: s.new(
        binding=Path("run.ndjson"), spec="lock.spec"
    ),
    "new --binding run.ndjson -o b.toml": lambda: s.new(binding="run.ndjson", output="b.toml"),
    "show lock.spec": lambda: s.show(s.load("lock.spec")),
    "show t.itf.json": lambda: s.show(Path("t.itf.json")),
    "show t.itf.json --as mermaid": lambda: s.show("t.itf.json", form="mermaid"),
    "show t.itf.json --as svg -o t.svg": lambda: s.show("t.itf.json", form="svg", output="t.svg"),
    "docs": s.docs,
    "docs library#errors": lambda: s.docs("library#errors"),
    "guide": s.guide,
}


@pytest.mark.parametrize("line", CALLS_BY_COMMAND)
def test_a_function_returns_and_writes_the_same_as_its_command(
    line: str, capsys: pytest.CaptureFixture[str]
) -> None:
    answer = pickle.loads(pickle.dumps(CALLS_BY_COMMAND[line]()))
    assert capsys.readouterr() == ("", "")
    written = files()
    restore()
    assert command_line(line.split()) == answer.exit
    assert capsys.readouterr().out.removesuffix("\n") == str(answer) and files() == written
    restore()
    command_line([*line.split(), "--json"])
    assert (
        json.loads(capsys.readouterr().out) == answer.data()
        and answer.data()["verdict"] == answer.verdict
    )


def test_output_is_returned_and_not_written_by_default(capsys: pytest.CaptureFixture[str]) -> None:
    before = files()
    assert list(s.export("lock.spec", to="tla", output="-").files) == ["lock.tla", "lock.cfg"]
    assert [event["at"] for event in s.extract("events.toml", "a.log").events] == [
        "a.log:1",
        "a.log:3",
    ]
    ugly = s.fmt("ugly.spec")
    assert (ugly.verdict, ugly.changed) == (
        "unformatted",
        ["ugly.spec"],
    ) and "var x: bool = false" in ugly.files["ugly.spec"]
    assert s.new("lock").file is None and str(s.new("PROFILE")).startswith("protocol PROFILE\n")
    assert files() == before and capsys.readouterr() == ("", "")


def test_the_text_is_what_was_written() -> None:
    assert (
        s.extract("events.toml", "a.log", output="a.gz").text
        == gzip.decompress(Path("a.gz").read_bytes()).decode()
    )
    assert s.new("mine", write=True).text == Path("mine.spec").read_text(encoding="utf-8")


def test_warnings_of_an_export_are_in_its_result(capsys: pytest.CaptureFixture[str]) -> None:
    Path("big.spec").write_text(
        "protocol big\nvar x: 0..100000 = 2\naction Square\n    x := (x * x) % 7\ninstance i:\n"
    )
    (warning,) = s.export("big.spec", "tla").warnings
    assert not capsys.readouterr().err
    command_line(["export", "big.spec", "--to", "tla"])
    assert capsys.readouterr().err == f"warning: {warning}\n"


def test_the_reports_of_tests() -> None:
    Path("broken.spec").write_text("protocol broken\nvar\n")
    tests = s.test("broken.spec")
    assert tests.data()["verdict"] == tests.verdict == "unexpected"
    assert (
        tests.github().startswith("::error")
        and "<testsuite" in tests.junit()
        and json.loads(tests.sarif())["runs"]
    )


WRONG: dict[str, Callable[[], object]] = {
    "slow='no': it takes True or False": lambda: s.test("lock.spec", slow="no"),
    "ray=3: it takes a string": lambda: s.test("lock.spec", ray=3),
    "the request is empty": lambda: s.client([], data="."),
    "`get k` is not a request": lambda: s.client("get k", data="."),
    "a binding goes where `output` says": lambda: s.new(binding="run.ndjson", write=True),
    "lock.spec is there already": lambda: s.new("lock", write=True),
}


@pytest.mark.parametrize("message", WRONG)
def test_a_usage_error_says_what_is_wrong(message: str) -> None:
    with pytest.raises(s.UsageError) as raised:
        WRONG[message]()
    assert message in raised.value.text
