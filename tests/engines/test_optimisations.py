"""benchmarks/optimisations.py runs, and no switch of it changes a count."""

import subprocess
import sys
from pathlib import Path

import pytest

BENCHMARKS = Path(__file__).parents[2] / "benchmarks"
SMALL_RAFT = """
import sys
import optimisations

optimisations.CASES["raft"] = {"spec": "raft", "instance": "one_log"}
sys.argv[1:] = ["raft", "--without", *optimisations.SWITCHES]
optimisations.main()
"""


@pytest.mark.slow
def test_every_switch_gives_a_ratio():
    output = subprocess.check_output([sys.executable, "-c", SMALL_RAFT], cwd=BENCHMARKS, text=True)
    assert "without all: " in output
    assert "without moves: " in output
