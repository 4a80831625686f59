"""Lines that are wider than the terminal are broken between words, and colour is optional."""

from __future__ import annotations

import pytest

from spectrace.core.base.styled_text import Text
from spectrace.core.report.failures import wrap_for_terminal
from spectrace.core.report.text.terminal import wrap_lines

TEXT = """error[E103]: a line cannot begin with `Init` here, whatever stands behind it
 --> other.spec:7:1
  |
7 | Init == x = 0 and a long line of a spec, which stays as it is: the marks are below
  | ^^^^
  = hint: a variable has its initial value where it is declared: `var x: T = …`
"""


def test_usage_errors() -> None:
    lines = wrap_for_terminal(TEXT, 60).split("\n")
    assert lines[:2] == [
        "error[E103]: a line cannot begin with `Init` here,",
        "    whatever stands behind it",
    ]
    assert (
        "7 | Init == x = 0 and a long line of a spec, which stays as it is: the marks are below"
        in lines
    )
    assert all(len(line) < 60 for line in lines if " | " not in line)
    assert " ".join(" ".join(lines).split()) == " ".join(TEXT.split())


def test_a_wide_terminal_changes_nothing() -> None:
    assert wrap_for_terminal(TEXT, 200) == TEXT


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "command",
    [
        ["--help"],
        ["check", "--help"],
        ["check", "lock.spec", "--verbose"],
        ["check", "lock.spec", "--max-states", "7"],
        ["check", "unreachable.spec"],
        ["check", "stuck.spec"],
        ["check", "../tla/Lock.tla", "--config", "../tla/LockCareless.cfg"],
        ["simulate", "lock.spec", "--seed", "1"],
        ["scenario", "two_phase_commit", "RM1: Prepare", "TM: DecideCommit"],
        ["test", "wrong.spec", "../tla/Lock.tla"],
        ["weaken", "lock.spec", "--kinds", "require"],
    ],
)
def test_reports_fit_80_columns_and_lose_no_word(cli, monkeypatch, command) -> None:
    unwrapped = cli(*command).text
    monkeypatch.delenv("COLUMNS")
    wrapped = cli(*command).text
    assert max(map(len, wrapped.splitlines())) <= 80
    if "--help" not in command:
        assert wrapped.split() == unwrapped.split()


def test_a_terminal_has_colour_unless_it_is_unwanted(cli, monkeypatch) -> None:
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.delenv("NO_COLOR", raising=False)
    green = "32mholds:"
    assert green in cli("check", "lock.spec").out
    monkeypatch.setenv("NO_COLOR", "1")
    assert green not in cli("check", "lock.spec").out


@pytest.mark.verdict
def test_a_long_title_leaves_the_verdict_in_the_second_line(cli, monkeypatch) -> None:
    monkeypatch.setenv("COLUMNS", "30")
    lines = cli("check", "two_phase_commit", "--engine", "python").out.splitlines()
    assert len(lines[0]) > 30 and lines[1].startswith("holds")


@pytest.mark.parametrize("width", range(30, 81, 5))
def test_lines_break_between_phrases(width: int) -> None:
    line = "  2 runs with seed 0 under disconnect <= 1, 1,432 states; nothing was lost, " * 3
    parts = [x.plain for x in wrap_lines([Text(line.rstrip())], width)]
    assert " ".join(parts).split() == line.split() and max(map(len, parts)) <= width
    for phrase in ("seed 0", "disconnect <= 1", "1,432 states"):
        assert sum(x.count(phrase) for x in parts) == 3
