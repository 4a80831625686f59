"""`spectrace test` on folders, and its reports for other programs."""

from __future__ import annotations

import json
import re
from pathlib import Path
from urllib.parse import unquote, urlsplit
from xml.etree import ElementTree

import pytest

from spectrace.core.base import spec_files
from spectrace.core.base.errors import Diagnostic, UsageError
from spectrace.core.base.source import Source, Span
from spectrace.core.checking import ci_reports
from spectrace.core.checking.cases import Case

SPEC = (
    "protocol p\nvar x: 0..1 = 0\naction Up\n    x := 1\nterminal: true\ninstance one:\n"
    "    expect holds\n"
)
SPEC_FILES = {
    "plain.spec": SPEC.encode(),
    "sub/commented.spec": b"\n# Copyright\n\n   # protocol of\n" + SPEC.encode(),
    "windows.SPEC": ("\ufeff" + SPEC.replace("\n", "\r\n")).encode("utf-16-le"),
    "without_mark.spec": SPEC.encode("utf-16-be"),
    "latin.spec": "# für alle\n".encode("latin-1") + SPEC.encode(),
    "pasted.spec": ("\u200b\u2028# text\u2028\n" + SPEC).encode(),
    "broken.spec": b"protocol",
    "other.spectrace": b"\nprotocl p",
}
OTHER_FILES = {
    "app.spec": b"# -*- mode: python -*-\na = Analysis(['protocol.py'])\nprotocol = 3\n",
    "python.spec": b"protocol = 3\n",
    "package.spec": b"Name: protocol\nVersion: 1\n%description\nprotocol x\n",
    "many.spec": b"#" + b" #" * 5000 + b"\nimport protocol\n",
    "empty.spec": b"",
}
HIDDEN = (
    "venv/pyvenv.cfg",
    "venv/lib/a.spec",
    ".tox/a.spec",
    "node_modules/a.spec",
    ".#plain.spec",
    "notes.txt",
    "spec",
)


@pytest.fixture
def tree(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name, content in {
        **SPEC_FILES,
        **OTHER_FILES,
        **dict.fromkeys(HIDDEN, SPEC.encode()),
    }.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_bytes(content)
    (tmp_path / "gone.spec").symlink_to("nowhere")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def test_specs_of_a_folder(tree: Path) -> None:
    specs = spec_files.specs_to_test(["."])
    assert {*specs.specs} == {*SPEC_FILES, "gone.spec"}
    assert {*specs.others} == {*OTHER_FILES}


def test_each_spec_once(tree: Path) -> None:
    assert spec_files.specs_to_test(
        ["sub", "./plain.spec", str(tree / "plain.spec"), "sub/commented.spec"]
    ).specs == [
        "sub/commented.spec",
        "./plain.spec",
    ]
    assert spec_files.specs_to_test(
        ["raft", str(spec_files.shipped_specs()["raft"]), "./venv"]
    ).specs == [
        "raft",
        "venv/lib/a.spec",
    ]


def test_a_folder_without_specs(tree: Path) -> None:
    (tree / "sub" / "commented.spec").write_text("a = 1")
    with pytest.raises(UsageError, match="no specs in it") as why:
        spec_files.specs_to_test(["sub"])
    assert "commented.spec has no line `protocol`" in str(why.value.hint)


def test_a_broken_file_stops_nothing(cli, tree: Path) -> None:
    outcome = cli("test", tree, "--json", "--junit", "report.xml", "--github")
    assert outcome.code == 1 and len(outcome.json["left_out"]) == len(OTHER_FILES)
    status = {Path(r["file"]).name: r["status"] for r in outcome.json["instances"]}
    assert {name for name, s in status.items() if s == "FAIL"} == {
        "broken.spec",
        "other.spectrace",
        "latin.spec",
        "gone.spec",
    }
    assert len(status) == len(SPEC_FILES) + 1
    assert outcome.err.count("::error ") == 4
    assert "nowhere, which is not there" in outcome.err


NASTY = "\x1b[31m ]]> 100%\r\n::error::<b> & \udcff\x00 \ufffe"


def nasty_cases() -> list[Case]:
    mistake = Diagnostic(
        "E203", NASTY, Span(2, 3, 2, 5), Source(f"a b/{NASTY}.spec", ""), NASTY, NASTY
    )
    return [
        Case(f"p{NASTY}", "i", "FAIL", problems=[NASTY], file=f"a b/{NASTY}.spec", line=3, counterexample=[NASTY, "2"],
             steps=[(NASTY, 7), ("the network loses", None)]),
        Case("broken", "", "FAIL", problems=["no"], file="broken.spec", diagnostics=[mistake]),
        Case("late", "one", "unknown", problems=["the time limit"], file="/elsewhere/late.spec"),
    ]  # fmt: skip


def escaped(text: str) -> str:
    """The text with control characters escaped, as in a report."""
    return re.sub(
        "[\x00-\x09\x0b-\x1f\udcff\ufffe]", lambda c: c[0].encode("unicode_escape").decode(), text
    )


def test_text_is_escaped_in_xml() -> None:
    text = ci_reports.junit(nasty_cases())
    text.encode()
    root = ElementTree.fromstring(text.split("\n", 1)[1])
    failure = root.find(".//failure")
    error = root.find(".//error")
    assert failure is not None and failure.get("message") == escaped(NASTY)
    assert failure.text == "\n".join([escaped(NASTY), "", escaped(NASTY), "2"])
    assert error is not None and error.text == "the time limit"
    case = root.find(".//testcase[@name='i']")
    assert case is not None and (case.get("line"), case.get("file")) == (
        "3",
        escaped(f"a b/{NASTY}.spec"),
    )


def test_text_is_escaped_in_sarif() -> None:
    (run,) = json.loads(ci_reports.sarif(nasty_cases()).encode())["runs"]
    first, second, third = run["results"]
    assert escaped(NASTY) in first["message"]["text"] and [r["ruleId"] for r in run["results"]] == [
        "unexpected",
        "E203",
        "no-verdict",
    ]
    place = first["locations"][0]["physicalLocation"]
    assert place["region"] == {"startLine": 3} and "\n" not in place["artifactLocation"]["uri"]
    assert (
        unquote(place["artifactLocation"]["uri"], errors="surrogateescape") == f"a b/{NASTY}.spec"
    )
    steps = first["codeFlows"][0]["threadFlows"][0]["locations"]
    assert [s["location"]["physicalLocation"]["region"]["startLine"] for s in steps] == [7, 1]
    region = {"startLine": 2, "startColumn": 3, "endLine": 2, "endColumn": 5}
    assert second["locations"][0]["physicalLocation"]["region"] == region
    uri = urlsplit(third["locations"][0]["physicalLocation"]["artifactLocation"]["uri"])
    assert (uri.scheme, uri.netloc, uri.path) == ("file", "", "/elsewhere/late.spec")
    assert {r["ruleId"] for r in run["results"]} == {
        r["id"] for r in run["tool"]["driver"]["rules"]
    }


def test_text_is_escaped_in_annotations() -> None:
    text = ci_reports.github(nasty_cases())
    text.encode()
    lines = re.split("[\r\n]", text)
    assert (
        lines.pop() == ""
        and [re.match("::(error|warning) ", line) is not None for line in lines] == [True] * 3
    )
    _, properties, message = lines[0].split("::", 2)
    given = dict(x.split("=", 1) for x in properties.partition(" ")[2].split(","))
    assert given.keys() == {"file", "line", "title"} and unquote(given["file"]) == escaped(
        f"a b/{NASTY}.spec"
    )
    assert unquote(message).startswith(escaped(NASTY))


def test_paths_are_relative_to_the_checkout(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "specs").mkdir()
    monkeypatch.chdir(tmp_path / "specs")
    monkeypatch.delenv("CI_PROJECT_DIR", raising=False)
    monkeypatch.delenv("GITHUB_WORKSPACE", raising=False)
    assert ci_reports.relative("a.spec") == "a.spec"
    monkeypatch.setenv("GITHUB_WORKSPACE", str(tmp_path))
    assert (
        ci_reports.relative("a.spec")
        == ci_reports.relative(str(tmp_path / "specs" / "a.spec"))
        == "specs/a.spec"
    )
    assert ci_reports.relative("/elsewhere/a.spec") == "/elsewhere/a.spec"


def test_a_counterexample_in_each_report(
    cli, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    xml = tmp_path / "junit.xml"
    log = tmp_path / "log.sarif"
    outcome = cli("test", "wrong.spec", "--junit", xml, "--sarif", log)
    (failure,) = ElementTree.parse(xml).getroot().iter("failure")
    (result,) = json.loads(log.read_text())["runs"][0]["results"]
    (annotation,) = (line for line in outcome.out.splitlines() if line.startswith("::"))
    for text in (
        str(failure.text),
        result["message"]["text"],
        annotation.replace("%0A", "\n"),
        outcome.out,
    ):
        assert "x: 0 → 1" in text and "x == 0 is false, as x = 1" in text
    assert re.match(r"::error file=\S*wrong.spec,line=10,", annotation)
    assert cli("test", "wrong.spec", "--junit", "-", "--sarif", "-").code == 1
