"""Tables as logs: dialects, and which cells are numbers."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.logs.files.lines import Log

ROWS = [{"ev": "up", "n": 1, "ok": True}, {"ev": "a, b", "n": 2}]


@pytest.fixture
def read(tmp_path: Path) -> Any:
    def rows(text: str) -> list[dict[str, Any]]:
        (tmp_path / "log").write_bytes(text.encode())
        return [line.data for line in Log(str(tmp_path / "log"))]

    return rows


@pytest.mark.parametrize(
    "text",
    [
        'ev, n, ok\nup, 1, true\n"a, b", 2,\n',
        'ev,n,ok\nup, 1, TRUE\n \n"a, b",2\n,,\n',
        'ev  ,n ,ok\rup  ,1 ,True\r"a, b" ,2 ,\r',
        'ev,n,ok,\nup,1,true,\n"a, b",2,,\n',
        'ev,n,ok\nup,1,true,,\nev,n,ok\n"a, b",2,,\n',
        "sep=|\nev|n|ok\nup|1|true\na, b|2|\n",
        "Steps, first run\nev;n;ok\nup;1;true\na, b;2;\n",
        'Made by,Ann\nTool,Calc\n\nev,n,ok\nup,1,true\n"a, b",2,\n',
        '# steps, of one node\nev,n,ok\nup,1,true\n"a, b",2,\n',
        '```csv\nev,n,ok\nup,1,true\n"a, b",2,\n```\n',
    ],
)
def test_dialects(read: Any, text: str) -> None:
    assert read(text) == ROWS


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("ev,n,n\nup,1,2\n", "log:1: 2 columns are called `n`"),
        ("ev,,n\nup,1,2\n", "log:2: column 2 has a value, but no name"),
        ('ev,n\n"two\nlines",1\n"up,2\nup,3\n', "log:4: the quotes of cell 1 do not close"),
        ("PK\x03\x04", "workbook"),
    ],
)
def test_errors(read: Any, text: str, message: str) -> None:
    with pytest.raises(UsageError, match=message):
        read(text)


@pytest.mark.parametrize(
    ("cells", "values"),
    [
        (["3.2", "3.20", "-4"], [3.2, "3.20", -4]),
        (["12e345", "5e2", "010", "-0", "(1)"], ["12e345", "5e2", "010", "-0", "(1)"]),
        (["0.12345678901234567890", "1"], ["0.12345678901234567890", 1]),
        (["0.250", "0.500"], [0.25, 0.5]),
        (["2.500e+02", "1.000e-01"], [250, 0.1]),
        (["1.80001E+18", "1.80002E+18"], ["1.80001E+18", "1.80002E+18"]),
        (["a\x0cb", '"c "', "d "], ["a\x0cb", "c ", "d"]),
    ],
)
def test_cells(read: Any, cells: list[str], values: list[Any]) -> None:
    assert [row["x"] for row in read("x,n\n" + "".join(f"{x},1\n" for x in cells))] == values


def test_a_formatted_column_stays_text_if_another_has_its_number(read: Any) -> None:
    assert read("a,b\n2.10,2.1\n2.20,x\n")[0] == {"a": "2.10", "b": 2.1}


def test_validate_reads_whole_numbers_in_any_notation(tmp_path: Path) -> None:
    spec = tmp_path / "up.spec"
    spec.write_text("protocol up\nvar x: 0..30 = 0\naction Up\n    x += 10\n")
    binding = tmp_path / "binding.toml"
    binding.write_text("[after]\nx = 'x'\n[[event]]\ndo = 'Up'\n")
    log = tmp_path / "log.csv"
    for last, verdict in (("3e1", "accept"), ("2e1", "reject")):
        log.write_text(f"ev; x\nup; 10\nup; 20.00\nup; {last}\n")
        assert spectrace.validate(spec, log, binding=binding).verdict == verdict
