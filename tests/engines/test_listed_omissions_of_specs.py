"""A pass lists the parts of a spec, and the sizes, that may not have been checked as meant."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import write

import spectrace

pytestmark = pytest.mark.verdict
SWITCH = """
var lit: bool = false
action Flip
    lit := not lit
"""


def test_a_formula_with_a_surprising_precedence(tmp_path: Path) -> None:
    spec = write(tmp_path, f"{SWITCH}liveness Both: eventually lit implies eventually lit\n")
    with pytest.raises(spectrace.SpecErrors, match="applies to all of this"):
        spectrace.check(spec, engine="python")


def test_a_slow_instance_that_the_tests_skip(tmp_path: Path) -> None:
    spec = write(tmp_path, f"{SWITCH}instance large:\n    slow\n    expect holds\n")
    assert "it is marked slow" in [entry.reason for entry in spectrace.test(spec).not_checked]
