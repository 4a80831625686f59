"""Specs, bindings and traces as editors and other programs save them."""

import gzip
from pathlib import Path

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.toml_file import TomlFile


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("do = “Give”", "LEFT DOUBLE QUOTATION MARK"),
        ('do\u00a0= "Give"', "NO-BREAK SPACE"),
        (".".join(["a", '"b"'] * 10_000) + " = 1", "nested too deeply"),
    ],
    ids=["quotes", "space", "dots"],
)
def test_an_error_in_toml_names_its_cause(text, named):
    with pytest.raises(spectrace.UsageError, match=r"b\.toml:2") as error:
        TomlFile("b.toml", f"# a binding\n{text}\n").data()
    assert named in f"{error.value} {error.value.hint}"


def test_fmt_keeps_the_line_ends(tmp_path):
    spec = tmp_path / "a.spec"
    spec.write_bytes(b"protocol a\r\n\r\nvar x:bool = true\r\n")
    spectrace.fmt(spec, write=True)
    assert spec.read_bytes() == b"protocol a\r\n\r\nvar x: bool = true\r\n"
    assert spectrace.fmt(spec).changed == []


def test_a_compressed_trace_is_refused_by_name(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("t.itf.json.gz").write_bytes(gzip.compress(b'{"states": []}'))
    for flags in [], ["--as", "svg"]:
        assert run(["show", "t.itf.json.gz", *flags]) == 1
        assert "compressed with gzip" in capsys.readouterr().err
    for name, flags in ("r.itf.json.gz", ["--simulate"]), ("r.ndjson.gz", []), ("r.xz", []):
        assert run(["run", "two_phase_commit", *flags, "--record", name]) == 1
        assert "not written compressed" in capsys.readouterr().err
