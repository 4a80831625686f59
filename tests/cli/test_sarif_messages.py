"""Texts in SARIF have their braces doubled, since single ones are placeholders."""

from __future__ import annotations

import json
from pathlib import Path

import spectrace

SPEC = """protocol picks
var picked: set[0..1] = {}
action Pick(some: set[0..1])
    picked := some
invariant NoZero: picked != {0}
instance all:
"""


def test_braces_in_results_and_steps(tmp_path: Path) -> None:
    (tmp_path / "picks.spec").write_text(SPEC)
    (result,) = json.loads(spectrace.test(tmp_path / "picks.spec").sarif())["runs"][0]["results"]
    step = result["codeFlows"][0]["threadFlows"][0]["locations"][-1]["location"]
    for message in (result["message"], step["message"]):
        assert "{{0}}" in message["text"]
        assert "{0}" in message["text"].format()  # the same rule as in Python
