"""Logs in other encodings and layouts, with empty or truncated lines, and with numbers as
strings.
"""

from __future__ import annotations

import gzip
import re
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import load_binding, parse_binding
from spectrace.logs.files.lines import Log

ROWS = [
    {"ev": "up", "n": 1, "ok": True},
    {"ev": "up", "n": -2.5, "who": "Müller, A."},
    {"ev": "down", "more": [1, {"a": 2}]},
]
NDJSON = """{"ev": "up", "n": 1, "ok": true}

{"ev": "up", "n": -2.5, "who": "Müller, A."}
{"ev": "down", "more": [1, {"a": 2}]}
"""
ARRAY = """[
{"ev": "up", "n": 1, "ok": true},
{"ev": "up", "n": -2.5, "who": "Müller, A."}, {"ev":
  "down", "more": [1, {"a": 2}]}

]
"""
CSV = """ev,n,ok,who,more
up,1,true,,
up,-2.5,,"Müller, A.",
down,,,,"[1, {""a"": 2}]"
"""
SHAPES = {
    "lines": (NDJSON, [1, 3, 4]),
    "array": (ARRAY, [2, 3, 3]),
    "table": (CSV, [2, 3, 4]),
    "semicolons": (re.sub(r",(?! )", ";", CSV), [2, 3, 4]),
    "tabs": (re.sub(r",(?! )", "\t", CSV), [2, 3, 4]),
}


def read(path: Path) -> list[tuple[int, Any]]:
    return [(line.number, line.data) for line in Log(str(path))]


@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"]
)
@pytest.mark.parametrize("end", ["\n", "\r\n"])
@pytest.mark.parametrize("shape", SHAPES)
def test_shapes_and_encodings(tmp_path: Path, shape: str, encoding: str, end: str) -> None:
    text, places = SHAPES[shape]
    text = "\ufeff" * encoding.endswith(("le", "be")) + text
    file = tmp_path / "log"
    for content in (
        text.replace("\n", end).encode(encoding),
        gzip.compress(text.replace("\n", end).encode(encoding)),
    ):
        file.write_bytes(content)
        assert read(file) == list(zip(places, ROWS, strict=True))


@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"]
)
def test_encodings_of_a_binding(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "binding.toml"
    file.write_bytes('spec = "räft"\n[[event]]\ndo = "Tick"\n'.encode(encoding))
    loaded = load_binding(file)
    assert (loaded.spec, loaded.event[0].do, loaded.event[0].at) == ("räft", "Tick", 2)


def test_a_binding_that_is_not_text(tmp_path: Path) -> None:
    file = tmp_path / "binding.toml"
    file.write_bytes('spec = "räft"\n'.encode("latin-1"))
    with pytest.raises(UsageError, match=r"binding.toml is not UTF-8 text"):
        load_binding(file)


def test_nan_repeated_fields_and_a_truncated_line(tmp_path: Path) -> None:
    file = tmp_path / "log"
    file.write_text('{"a": NaN, "b": 1}\n{"a": -Infinity, "a": 2}\n{"b": 3')
    log = Log(str(file))
    loaded = [line.data for line in log]
    # the last of two equal keys counts
    assert [x["b"] for x in loaded[:1]] == [1] and loaded[1] == {"a": 2}
    assert len(loaded) == 2 and log.truncated_line == 3


@pytest.mark.parametrize(
    ("text", "said", "hint"),
    [
        ("2026-11-25 13:35:11,729 - INFO - started\n", "1: not JSON", "spectrace extract"),
        ('{\n  "ev": "up"\n}\n', "1: not JSON", "jq -c"),
        ('{"ev": "up"}\r{"ev": "up"}\r', "1: not JSON", "CR alone"),
        ('[{"ev": "up"}, 3]', "1: not a JSON object: 3", "one object"),
        ('{"ev": "up"}\n{"ev": NaN,}\n', "2: not JSON", ""),
        ("ev,n\nup,1\nup,1,2\n", ":3: 3 cells", ""),
        ('{"ev": "\udcfc"}\n', "1: this line is not UTF-8", ""),
    ],
)
def test_a_file_that_is_not_a_log(tmp_path: Path, text: str, said: str, hint: str) -> None:
    file = tmp_path / "log"
    file.write_bytes(text.encode(errors="surrogateescape"))
    with pytest.raises(UsageError, match=said) as why:
        read(file)
    assert hint in (why.value.hint or "")


def test_numbers_as_texts(tmp_path: Path) -> None:
    (tmp_path / "up.spec").write_text("""protocol up
param top: int
var x: 0..top = 0
action Up
    require x < top
    x += 1
terminal: true
instance i: top = 3
""")
    file = tmp_path / "log"
    file.write_text("".join(f'{{"x": "{n}"}}\n' for n in range(1, 13)))
    binding = parse_binding(
        "[sizes]\ntop = { max = 'x' }\n[after]\nx = 'x'\n[[event]]\ndo = 'Up'\n"
    )
    assert validate(spectrace.load(str(tmp_path / "up.spec")), [str(file)], binding).exit == 0
