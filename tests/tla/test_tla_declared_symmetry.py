"""A declared SYMMETRY that loses states or violations is listed, and a sound one is not."""

from random import Random

import pytest
from tla_text import evaluator_for

import spectrace
from spectrace.core.engines.python import tla as reference

ENGINES = pytest.mark.parametrize("engine", ["auto", "compiled"])
MODULE = r"""---- MODULE Desks ----
EXTENDS Naturals, FiniteSets, SequencesExt, TLC
CONSTANTS Desk, Corner
VARIABLES load, bell
Special == {special}
Init == load = {start} /\ bell = 0
Add(d) == load[d] < 3 /\ ({guard}) /\ load' = [load EXCEPT ![d] = @ + 1] /\ UNCHANGED bell
Ring == bell' = (IF {ring} THEN 1 ELSE bell) /\ UNCHANGED load
Next == Ring \/ \E d \in Desk : Add(d)
Calm == bell < 2 /\ ({invariant})
Steady == [][bell' >= bell /\ ({step})]_load
Bound == bell < 2 /\ ({bound})
Swaps == Permutations(Desk)
===="""
CONFIG = """CONSTANTS Desk = {a, b, c} Corner = a
INIT Init NEXT Next INVARIANT Calm PROPERTY Steady CONSTRAINT Bound SYMMETRY Swaps"""
SYMMETRIC = {
    "special": r"CHOOSE d \in Desk : TRUE",
    "start": r"[d \in Desk |-> 0]",
    "ring": r"\E d \in Desk : load[d] = 3",
    **dict.fromkeys(["guard", "invariant", "step", "bound"], "TRUE"),
}
BROKEN = {
    "guard": r"d = Special \/ load[d] < 2",
    "ring": "load[Special] = 3",
    "invariant": r"\A d \in Desk : load[d] <= load[Special]",
    "step": r"\A d \in Desk : load[d] <= load[Special]",
    "bound": "load[Special] < 3",
}


def write_model(folder, **parts):
    (folder / "Desks.cfg").write_text(CONFIG)
    (folder / "Desks.tla").write_text(MODULE.format(**SYMMETRIC | parts))
    return folder / "Desks.tla"


def list_entries(result):
    return [entry for entry in result.not_checked if entry.subject == "SYMMETRY"]


@ENGINES
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("part", BROKEN)
def test_the_entry_names_the_line_that_tells_values_apart(part, engine, tmp_path):
    file = write_model(tmp_path, **{part: BROKEN[part]})
    result = spectrace.check(file, engine=engine, strict=True)
    (entry,) = list_entries(result)
    plain = spectrace.check(file, engine=engine, symmetry=False)
    assert (result.verdict, result.exit) == (plain.verdict, plain.exit or 20)
    assert not result.exhaustive and entry.place.endswith("Desks.tla:5")
    assert all(text in entry.reason for text in ("load = (a :> ", "renaming a to ", "`CHOOSE d"))


@pytest.mark.verdict
def test_a_check_without_the_audit_says_that_it_assumes_the_symmetry(tmp_path):
    file = write_model(tmp_path, ring=BROKEN["ring"])
    result = spectrace.check(file, engine="python", audit=False)
    assert [(x.title, x.is_excused) for x in list_entries(result)] == [("audit SYMMETRY", True)]


@pytest.mark.verdict
def test_tlc_warns(tmp_path):
    file = write_model(tmp_path, ring=BROKEN["ring"])
    assert "the model is not symmetric" in str(spectrace.tlc([str(file)]))


@ENGINES
def test_a_choice_among_equals_and_an_uneven_start_are_sound(engine, tmp_path):
    least = r"d = CHOOSE e \in Desk : \A f \in Desk : load[e] <= load[f]"
    start = r"[d \in Desk |-> IF d = Corner THEN 2 ELSE 0]"
    result = spectrace.check(write_model(tmp_path, guard=least, start=start), engine=engine)
    assert result.verdict == "holds" and not list_entries(result)


@pytest.mark.slow
@ENGINES
def test_without_an_entry_the_search_has_met_every_orbit(engine, tmp_path):
    specials = ["Corner", "SetToSeq(Desk)[2]", r"CHOOSE d \in Desk : d # Corner"]
    specials += [r"CHOOSE d \in Desk : \A e \in Desk : load[e] <= load[d]"] * 2
    outcomes = set()
    for seed in range(16):
        rng = Random(seed)
        parts = dict(rng.sample(list(BROKEN.items()), rng.randint(1, 2)))
        file = write_model(tmp_path, special=rng.choice(specials), **parts)
        result = spectrace.check(file, engine=engine, threads=rng.choice([1, 2]))
        outcomes.add((result.verdict, bool(list_entries(result))))
        if result.verdict == "holds" and not list_entries(result):
            assert spectrace.check(file, symmetry=False).verdict == "holds", seed
            plain = evaluator_for(file.read_text(), CONFIG.removesuffix("SYMMETRY Swaps"))
            states = reference.search(plain).states
            orbits = {(*sorted(load.values()), bell) for load, bell in states}
            assert len(orbits) == result.distinct_states, seed
    assert outcomes >= {("holds", True), ("holds", False)}
