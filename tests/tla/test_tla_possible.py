"""`_POSSIBLE` by witnesses gives the verdict of the reference search, which counts."""

from random import Random

import pytest

import spectrace

MODULE = r"""---- MODULE Jars ----
EXTENDS Naturals, TLC, _Possible
CONSTANTS a, b
VARIABLES jar, last
Init == jar = [j \in {{a, b}} |-> 0] /\ last \in {{0, 9}}
Next == \E j \in {{a, b}}, n \in 1..2 : jar' = [jar EXCEPT ![j] = (@ + n) % 6] /\ last' = n
Goal == {goal}
Small == jar[a] + jar[b] < 7
Gentle == last' = 1
Swaps == Permutations({{a, b}})
Seen == jar
Often == _Counts["Goal"] > 10
===="""
GOALS = ["last = 9", "last = 2", "last' = 2", "jar[a] + jar[b] = 8", "jar'[a] + jar'[b] = 8"]
GOALS += [r"jar[a] = 0 /\ jar[b] = 1", "last = 3", r"ENABLED Next /\ last = 2", "jar[last] = 1"]
SECTIONS = ["CONSTRAINT Small", "ACTION_CONSTRAINT Gentle", "SYMMETRY Swaps", "VIEW Seen"]


def write_model(folder, goal, *sections):
    lines = ["CONSTANTS a = a b = b INIT Init NEXT Next _POSSIBLE Goal", *sections]
    (folder / "Jars.cfg").write_text("\n".join(lines))
    (folder / "Jars.tla").write_text(MODULE.format(goal=goal))
    return folder / "Jars.tla"


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("goal", GOALS)
def test_both_engines_agree(goal, tmp_path):
    rng = Random(goal)
    for section in SECTIONS:
        file = write_model(tmp_path, goal, *sorted({section, rng.choice(SECTIONS)}))
        expected = spectrace.check(file, engine="python", audit=False)
        found = spectrace.check(file, engine="compiled", threads=2)
        assert (found.verdict, found.property) == (expected.verdict, expected.property), section


def test_a_witness_from_before_a_checkpoint_counts(tmp_path):
    file = write_model(tmp_path, "last = 9")
    assert spectrace.check(file, save=tmp_path / "saved", max_depth=2).verdict == "unknown"
    assert spectrace.check(file, resume=tmp_path / "saved").verdict == "holds"


def test_a_spec_that_reads_the_counts_gets_them(tmp_path):
    file = write_model(tmp_path, "last = 2", "POSTCONDITION Often")
    assert spectrace.check(file, engine="compiled").verdict == "holds"
