"""`--brief`, which shortens answers, and `guide`, which prints the language on one page."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from called import REPO, Command

from spectrace.core.base.command_result import BRIEF_LINES, fit_to_page
from spectrace.core.report.document import TextDocument
from spectrace.core.spec.language.instances import COUNTS, FAULTS, VERDICTS
from spectrace.core.spec.language.parsing.lalr import parser
from spectrace.core.spec.language.resolve import NETWORKS
from spectrace.core.spec.typed.operators import CALLS


@pytest.mark.slow
def test_a_brief_answer(cli: Command) -> None:
    """The steps without their states, the reason, the same verdict."""
    outcome = cli("check", "lock.spec", "-i", "careless", "--brief")
    full = cli("check", "lock.spec", "-i", "careless")
    assert outcome.code == full.code == 12
    lines = outcome.out.splitlines()
    assert [x for x in lines if re.match(r"\d+  ", x)] == [
        x for x in full.out.splitlines() if re.match(r"\d+  ", x)
    ]
    assert "initially" not in lines and lines[-1] == full.out.splitlines()[-1]
    data = cli("check", "lock.spec", "-i", "careless", "--brief", "--json").json
    assert (
        data["verdict"] == "violated"
        and data["exit"] == 12
        and set(data) == {"verdict", "exit", "lines"}
    )


def test_brief_keeps_the_steps_of_a_long_trace(cli: Command, tmp_path: Path) -> None:
    """Steps with one digit are indented like values if the trace has a hundred steps."""
    spec = tmp_path / "count.spec"
    spec.write_text(
        "protocol count\nvar x: 0..120 = 0\naction Up\n    x := x + 1\ninvariant Low: x < 110\n"
    )
    lines = cli("check", spec, "--brief", "--engine", "python").out.splitlines()
    assert "  1  Up" in lines and "110  Up" in lines
    assert not any("→" in line for line in lines)


def test_brief_does_not_depend_on_the_text_of_lines() -> None:
    lines = ["initially", "    x: 0"]
    assert TextDocument("", {}, lines).brief() == lines


def test_a_brief_answer_is_never_long() -> None:
    lines = fit_to_page([f"line {n} {'x' * n}" for n in range(1000)])
    assert len(lines) == BRIEF_LINES and max(map(len, lines)) <= 240
    assert lines[0].startswith("line 0") and lines[-1].startswith("line 999")


def test_a_history_is_answered_briefly_by_validate_too(cli: Command) -> None:
    history = REPO / "traces" / "register" / "stale_read.ndjson"
    assert set(cli("validate", "register", history, "--history", "--brief", "--json").json) == {
        "verdict",
        "exit",
        "lines",
    }


def test_brief_diagnostics(cli: Command, tmp_path: Path) -> None:
    spec = tmp_path / "wrong.spec"
    spec.write_text("protocol wrong\n" + "".join(f"var x{n}: T{n} = 0\n" for n in range(30)))
    assert len(cli("check", spec, "--brief", "--json").json["error"]["diagnostics"]) == 10
    assert len(cli("check", spec, "--brief").err.splitlines()) == 31


@pytest.mark.slow
def test_the_guide_has_all_of_the_language(cli: Command, tmp_path: Path) -> None:
    text = cli("guide").out
    words = {t.pattern.value for t in parser().terminals if t.pattern.value.isidentifier()}
    missing = {
        w
        for w in (*words, *CALLS, *FAULTS, *VERDICTS, *COUNTS, *NETWORKS)
        if not re.search(rf"\b{w}\b", text)
    }
    assert not missing
    example = tmp_path / "election.spec"
    block = text[text.index("    protocol") : text.index("    spectrace check")]
    example.write_text(re.sub("^    ", "", block, flags=re.M).rstrip() + "\n")
    assert cli("test", example).code == 0
    assert cli("fmt", "--check", example).code == 0
    # without the table of calls, which grows with each operator
    assert len(re.sub(r"(?m)^\| `\w+\(.*\n", "", text)) < 9_700
