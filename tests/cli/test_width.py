"""Lines that are wider than the terminal are broken between words."""

from __future__ import annotations

from spectrace.report.failures import wrap_for_terminal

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
        "error[E103]: a line cannot begin with `Init` here, whatever",
        "    stands behind it",
    ]
    assert (
        "7 | Init == x = 0 and a long line of a spec, which stays as it is: the marks are below"
        in lines
    )
    assert all(len(line) < 60 for line in lines if " | " not in line)
    assert " ".join(" ".join(lines).split()) == " ".join(TEXT.split())


def test_a_wide_terminal_changes_nothing() -> None:
    assert wrap_for_terminal(TEXT, 200) == TEXT
