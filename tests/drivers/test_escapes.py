"""The mutation benchmark in benchmarks/escapes/."""

from __future__ import annotations

import ast
import importlib
import os
import subprocess
import sys

import pytest
from called import REPO

FOLDER = REPO / "benchmarks" / "escapes"
SOURCE = """
def vote(self, term):
    if term > self.term and self.is_up:
        self.term = term + 1
        logger.info(term - 2)

def other():
    return 3
"""


@pytest.fixture
def escapes(monkeypatch):
    monkeypatch.syspath_prepend(FOLDER)
    yield importlib.import_module("escapes")
    for name in ("escapes", "checks", "mutants"):
        del sys.modules[name]


def test_each_mutant_changes_one_line_of_the_protocol_code(escapes):
    original = set(ast.unparse(ast.parse(SOURCE)).splitlines())
    changed = []
    for mutant in escapes.list_mutants(SOURCE, ["vote"], ["logger."]):
        (line,) = set(mutant.make_source().splitlines()) - original
        changed.append(line.strip())
    assert len(set(changed)) == len(changed) == 11
    assert {"if term >= self.term and self.is_up:", "if self.is_up:", "pass"} <= set(changed)


def test_a_larger_sample_moves_no_mutant_to_the_other_half(escapes):
    mutants = escapes.list_mutants(SOURCE, ["vote"], [])
    small = escapes.draw_halves(mutants, 6, seed=1)
    large = escapes.draw_halves(mutants, 12, seed=1)
    assert all(large[half][:3] == small[half] for half in small)
    assert set(large["development"]).isdisjoint(large["held-out"])
    assert escapes.draw_halves(mutants, 12, seed=2) != large


@pytest.mark.parametrize("verdict", ["accept", "inconclusive", "error", "killed"])
def test_a_survivor_is_excused_only_by_an_entry_that_a_run_has(escapes, verdict):
    outcomes = [("drive", escapes.Outcome(verdict, not_checked=["variable x"]))]
    assert escapes.classify(outcomes, None) == "unlabelled"
    for entry, column in [("variable x", "outside, named"), ("variable y", "outside, not named")]:
        assert escapes.classify(outcomes, {"class": "outside", "entry": entry}) == column


@pytest.mark.slow
@pytest.mark.parametrize("name", ["pysyncobj", "composable-paxos"])
def test_each_label_belongs_to_a_mutant_of_the_sample(escapes, name):
    subject = escapes.Subject(name, **escapes.read_table("subjects.toml")[name])
    mutants = escapes.list_mutants(subject.read_source(), subject.functions, subject.left_out)
    halves = escapes.draw_halves(mutants, subject.mutants, seed=0)
    names = {mutant.name for half in halves.values() for mutant in half}
    assert len(names) == subject.mutants
    for mutant, label in escapes.read_table("survivors.toml")[name].items():
        assert mutant in names and label["reason"]
        assert label["class"] in ("equivalent", "switched off", "outside", "missed")


@pytest.mark.long(reason="it runs a benchmark; CI has the examples that it uses")
@pytest.mark.skipif(not hasattr(os, "fork"), reason="the benchmark forks")
def test_the_original_passes_a_mutant_is_rejected_and_a_second_run_resumes(tmp_path):
    results = tmp_path / "results.ndjson"
    command = [sys.executable, FOLDER / "escapes.py", results, "--quick"]
    command += ["--subject", "composable-paxos", "--mutants", "2"]
    output = subprocess.check_output(command, text=True)
    assert "the original passes" in output and output.endswith("| 1 of 1 |\n")
    stored = results.read_text()
    assert subprocess.check_output(command, text=True) == output
    assert results.read_text() == stored
