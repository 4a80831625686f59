"""`check --html` and `show --as`: where diagrams are written, and what is refused."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from called import Command


@pytest.fixture
def trace(cli: Command, tmp_path: Path) -> Path:
    file = tmp_path / "trace.itf.json"
    assert cli("export", "two_phase_commit", "-i", "hasty", "--to", "itf", "-o", file).code == 0
    return file


def lanes(image: str) -> list[str]:
    """The shapes in the lanes of a diagram."""
    return re.findall(r'<(?:path|circle) class="[^/]*/>', image)


def test_a_trace_shows_what_the_check_shows(cli: Command, trace: Path, tmp_path: Path) -> None:
    outcome = cli("check", "two_phase_commit", "-i", "hasty", "--html", tmp_path / "page.html")
    assert outcome.code == 12 and outcome.out.startswith("two_phase_commit")
    page = (tmp_path / "page.html").read_text(encoding="utf-8")
    shown = cli("show", trace, "--as", "html")
    assert shown.code == 0 and len(lanes(page)) > 9
    assert lanes(shown.out) == lanes(page)
    assert "Consistent (line 51) is false" in shown.out and "Consistent (line 51) is false" in page


def test_the_page_on_standard_output(cli: Command) -> None:
    outcome = cli("check", "two_phase_commit", "-i", "hasty", "--html", "-")
    assert (
        outcome.code == 12
        and outcome.out.startswith("<!doctype html>")
        and outcome.out.endswith("</html>\n")
    )
    assert "violated: Consistent" in outcome.err
    refused = cli("check", "two_phase_commit", "--html", "-", "--json")
    assert refused.code == 1 and "standard output" in refused.json["error"]["message"]


def test_formats(cli: Command, trace: Path, tmp_path: Path) -> None:
    for form, begin in (
        ("html", "<!doctype"),
        ("svg", "<svg"),
        ("mermaid", "sequenceDiagram"),
        ("plantuml", "@startuml"),
    ):
        assert cli("show", trace, "--as", form).out.startswith(begin)
        assert cli("show", trace, "--as", form, "--json").json["picture"].startswith(begin)
        assert cli("show", trace, "--as", form, "-o", tmp_path / form).out == ""
        assert (tmp_path / form).read_text(encoding="utf-8").startswith(begin)


@pytest.mark.parametrize(
    ("args", "why"),
    [
        (("TRACE", "--as", "sgv"), "did you mean `svg`?"),
        (("TRACE", "-o", "x.svg"), "-o is for --as"),
        (("lock.spec", "--as", "svg"), "lock.spec is not one"),
        (
            ("TRACE", "--as", "svg", "-o", "lock.spec/x.svg"),
            "cannot write lock.spec/x.svg: not a directory",
        ),
    ],
)
def test_usage_errors(cli: Command, trace: Path, args: tuple[str, ...], why: str) -> None:
    outcome = cli("show", *(trace if a == "TRACE" else a for a in args))
    assert outcome.code == 1 and why in outcome.err and outcome.out == ""


def test_logs_and_histories(cli: Command, tmp_path: Path) -> None:
    traces = Path(__file__).parents[2] / "traces"
    page = tmp_path / "page.html"
    log = traces / "two_phase_commit/rejected/aborts_on_commit.ndjson"
    history = traces / "register/stale_read.ndjson"
    for command, wanted in (
        (("validate", "two_phase_commit", log), "rm2: receive Commit"),
        (("validate", "register", history, "--history"), "read() → 55"),
        (("linearizable", history), "read() → 55"),
    ):
        outcome = cli(*command, "--html", page)
        assert outcome.code == 14 and "REJECT" in outcome.out
        assert wanted in page.read_text(encoding="utf-8")
        page.unlink()
        assert cli(*command, "--html", "-", "--json").code == 1


def test_traces_without_events(cli: Command, tmp_path: Path) -> None:
    """Without event metadata, the process of a step is taken from its label, or from the variables
    that it changes.
    """

    def state(n: int, label: str, a: int, b: int) -> dict[str, object]:
        return {"#meta": {"index": n, "label": label}, "x": {"#map": [["b", b], ["a", a]]}}

    states = [
        state(0, "", 0, 0),
        state(1, "b: Ask(1)", 0, 1),
        state(2, "a receives Ask(1) from b", 1, 1),
        state(3, "Next", 1, 2),
    ]
    (tmp_path / "t.itf.json").write_text(json.dumps({"vars": ["x"], "states": states}))
    lines = cli("show", tmp_path / "t.itf.json", "--as", "mermaid").out.splitlines()
    assert lines[1:3] == ["    participant p0 as a", "    participant p1 as b"]
    assert lines[4:] == [
        "    Note over p1: 1 b: Ask(1)<br/>x[b]: 0 → 1",
        "    p1->>p0: 2 Ask(1)",
        "    Note over p0: 2 a receives Ask(1) from b<br/>x[a]: 0 → 1",
        "    Note over p1: 3 Next<br/>x[b]: 1 → 2",
    ]


def test_a_record_can_be_shown(cli: Command, tmp_path: Path) -> None:
    record = tmp_path / "run.ndjson"
    cli("run", "two_phase_commit", "--simulate", "--duration", "1s", "--record", record)
    shown = cli("show", record, "--as", "mermaid")
    assert shown.code == 0 and "participant p0 as TM" in shown.out and "->>" in shown.out
