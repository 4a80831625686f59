"""Changes random programs in ways whose effect on the verdict is known."""

import json
import subprocess
import sys
from dataclasses import replace

import guarded_counters
import pytest
from guarded_counters import UNSCHEDULED, draw_program, drive_program, list_outcomes
from tiers import chunks

pytestmark = [pytest.mark.slow, pytest.mark.verdict]


@pytest.mark.parametrize("seed", chunks(100))
def test_without_its_guard_a_program_fails_or_the_cause_is_named(seed, tmp_path):
    program = draw_program(seed)
    assert drive_program(program, tmp_path)[0] == "accept", program
    verdict, entries = drive_program(replace(program, guard=None), tmp_path)
    if verdict == "accept":
        assert UNSCHEDULED.get(program.store) in entries, program
    else:  # on one loop, blocking statements race only between workers
        assert verdict == ("inconclusive" if program.route == "on the loop" else "reject"), program


@pytest.mark.parametrize("seed", chunks(60, always=3))
def test_a_short_sleep_changes_no_verdict(seed, tmp_path):
    program = draw_program(100 + seed)
    for variant in (program, replace(program, guard=None)):
        sleeping = replace(variant, sleeps=True)
        assert drive_program(sleeping, tmp_path) == drive_program(variant, tmp_path), variant


@pytest.mark.parametrize("batch", chunks(40))
def test_neither_pytest_nor_coverage_changes_a_verdict(batch, tmp_path):
    seeds = [200 + batch]

    def run(*words):
        command = [sys.executable, *words, guarded_counters.__file__, *map(str, seeds)]
        return json.loads(subprocess.check_output(command, cwd=tmp_path, text=True))

    plain = run()
    assert list_outcomes(seeds, tmp_path) == plain
    assert run("-m", "coverage", "run") == plain
