"""A scenario whose search was limited says so."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import write

import spectrace

DIAL = """
var x: 0..9 = 0
action Up
    require x < 9
    x += 1
action Finish
    require x == 9
terminal: true
"""


@pytest.mark.verdict
def test_one_undecided_scenario_makes_the_verdict_of_several_unknown(tmp_path: Path) -> None:
    scenarios = "scenario Begins\n    Up\nscenario Ends\n    ...\n    Finish\n"
    spec = write(tmp_path, DIAL + scenarios)
    assert spectrace.scenario(spec).verdict == "as_expected"
    assert spectrace.scenario(spec, max_states=4).verdict == "unknown"


def test_the_states_beyond_the_bound_are_listed(tmp_path: Path) -> None:
    spec = write(tmp_path, DIAL + "instance low: bound x < 3\n")
    result = spectrace.scenario(spec, ["...", "Finish"])
    assert "beyond the bound" in [entry.reason for entry in result.not_checked]
