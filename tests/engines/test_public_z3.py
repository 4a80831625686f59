"""With an unknown release of Z3, terms are built through its public functions."""

import subprocess
import sys

import pytest
from called import environment

PROGRAM = """
import sys, z3
z3.get_version = lambda: (99, 0, 0, 0)
import spectrace
from spectrace.engines.smt import direct

print(direct.IS_DIRECT)
a, b = direct.variable("a"), direct.variable("b")
either = direct.connect(direct.make_or, [a.ast.value, b.ast.value])
print(direct.substitute(either, b, z3.Not(a)))
for options in ({}, {"unbounded": True}):
    print(spectrace.prove("two_phase_commit", **options).verdict)
print(spectrace.prove(sys.argv[1]).verdict)
"""
NOT_INDUCTIVE = """protocol gap
var n: 0..5 = 0
action Up
    require n < 4
    n += 2
action Clear
    n := 0
invariant NotFive: n != 5
"""


@pytest.mark.slow
def test_proofs_with_the_public_functions(tmp_path):
    spec = tmp_path / "gap.spec"
    spec.write_text(NOT_INDUCTIVE)

    command = [sys.executable, "-c", PROGRAM, spec]
    done = subprocess.run(command, env=environment(), capture_output=True, text=True)
    assert not done.stderr
    assert done.stdout.splitlines() == ["False", "Or(a, Not(a))", "holds", "holds", "not_inductive"]
