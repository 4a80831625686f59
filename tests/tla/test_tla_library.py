"""The operators of TLA+ modules that read and write files."""

from __future__ import annotations

from pathlib import Path

import pytest
from tla_text import value_of

from spectrace.core.base.exits import Error
from spectrace.core.tla.semantics.context import EvaluatorOptions
from spectrace.core.tla.semantics.errors import EvaluationError, UnsupportedOperator
from spectrace.core.tla.semantics.printing import show

MODULES = "Integers, Json, CSV, IOUtils, SVG, GraphViz, TLCExt"
TEXT = '[format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<"CREATE", "APPEND">>]'
WRITES = {
    'JsonSerialize("out", [a |-> {1}])': '{"a":[1]}',
    'ndJsonSerialize("out", <<1, "b">>)': '1\n"b"\n',
    'CSVWrite("%2$s#%s", <<1, "b">>, "out")': '"b"#1\n',
    'CSVWriteRecord([a |-> 1], ",", TRUE, "out")': "a\n1\n",
    f'Serialize("text", "out", {TEXT})': "text",
    'SVGSerialize(Svg(<<>>, <<>>), "out", 1)': "<svg></svg>",
}


def shown(expression: str, folder: Path, **options: bool) -> str:
    return show(value_of(expression, MODULES, EvaluatorOptions(folder=folder, **options)))


@pytest.mark.parametrize("expression", WRITES)
def test_writing_needs_permission(expression: str, tmp_path: Path) -> None:
    with pytest.raises(UnsupportedOperator, match="wants to write"):
        shown(expression, tmp_path)
    shown(expression, tmp_path, allow_writes=True, quiet=True)
    assert list(tmp_path.iterdir()) == []
    shown(expression, tmp_path, allow_writes=True)
    assert [file.read_text() for file in tmp_path.iterdir()] == [WRITES[expression]]


def test_no_program_is_started(tmp_path: Path) -> None:
    with pytest.raises(Error, match="IOExec"):
        shown(f'IOExec(<<"touch", "{tmp_path}/made">>)', tmp_path, allow_writes=True)
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\r"])
def test_reading(encoding: str, line_end: str, tmp_path: Path) -> None:
    def read(expression: str, text: str) -> str:
        (tmp_path / "in").write_bytes(text.replace("\n", line_end).encode(encoding))
        return shown(expression, tmp_path)

    assert read('ndJsonDeserialize("in")', '{"a": [true]}\n\n"é"\n') == '<<[a |-> <<TRUE>>], "é">>'
    assert read('JsonDeserialize("in")', "[{},\n4294967297, 1.9]") == "<<<<>>, 1, 1>>"
    assert read('CSVRead(<<"a", "b">>, ";", "in")', "1;2\n") == '<<[a |-> "1", b |-> "2"]>>'
    assert read('CSVRecords("in")', "1\n2") == "2"
    assert read(f'Deserialize("in", {TEXT}).stdout', "é") == '"é"'


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (None, "no such file"),
        (b"1\n{\n", "in:2"),
        (b"null", "null is not a value"),
        (b"NaN", "in:1"),
        (b'"\xe9"', "not UTF-8"),
    ],
)
def test_a_bad_file_is_a_located_error(data: bytes | None, message: str, tmp_path: Path) -> None:
    if data is not None:
        (tmp_path / "in").write_bytes(data)
    with pytest.raises(EvaluationError, match=message) as caught:
        shown('ndJsonDeserialize("in")', tmp_path)
    assert caught.value.place == "Test.tla:4"


def test_a_missing_variable_does_not_show_the_environment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AAA", "secret")
    with pytest.raises(EvaluationError) as caught:
        shown("IOEnv.NoSuchName", tmp_path)
    assert "secret" not in f"{caught.value.text} {caught.value.hint}"


def test_graphs_as_text_and_traces(tmp_path: Path) -> None:
    graph = "DotDiGraph([node |-> {7}, edge |-> {<<7, 7>>}], LAMBDA n : n, LAMBDA e : 0)"
    assert shown(graph, tmp_path) == '"digraph MyGraph {0[label=7];0->0[label=0];}"'
    assert shown("ToTrace(CounterExample)", tmp_path) == "<<>>"
