"""`extract`, `validate` and `watch` list what they have passed over."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace

pytestmark = pytest.mark.verdict
RULES = r"""line = '^(?P<time>\d+) (?P<text>.*)$'
[[event]]
match = { text = '^flush$' }
give = { ev = "'flush'" }
"""


def test_lines_without_a_rule_are_listed_as_intended(tmp_path: Path) -> None:
    (tmp_path / "rules.toml").write_text(RULES)
    (tmp_path / "log").write_text("1 flush\n2 idle\n")
    [entry] = spectrace.extract(tmp_path / "rules.toml", [tmp_path / "log"]).not_checked
    assert (entry.title, entry.is_excused) == ("event unmatched", True)


def test_a_watcher_without_any_step_says_so() -> None:
    watcher = spectrace.watch("two_phase_commit")
    assert "none was reported" in [entry.reason for entry in watcher.not_checked]


def test_a_candidate_that_an_evaluation_error_has_dropped_is_listed(tmp_path: Path) -> None:
    (tmp_path / "Dial.tla").write_text(r"""---- MODULE Dial ----
EXTENDS Integers
VARIABLE x
Init == x \in {0, 1}
Divide == x' = 1 \div x
Next == Divide
====
""")
    (tmp_path / "Dial.cfg").write_text("INIT Init NEXT Next")
    (tmp_path / "log.ndjson").write_text('{"ev": "Divide"}\n')
    result = spectrace.validate(tmp_path / "Dial.tla", tmp_path / "log.ndjson")
    assert result.verdict == "inconclusive"
    assert [entry.title for entry in result.gaps] == ["states errors"]
