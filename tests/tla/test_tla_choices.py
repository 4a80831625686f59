"""Apalache's choices are never passed over in silence, and other uses of modules beyond TLC's."""

import pytest

import spectrace


def write(folder, step, claim="n < 4", config="INIT Init NEXT Next INVARIANT Inv"):
    (folder / "Dice.cfg").write_text(config)
    (folder / "Dice.tla").write_text(rf"""---- MODULE Dice ----
        EXTENDS FiniteSetsExt, Option
        VARIABLE n
        Init == n = 0
        Next == n' = {step}
        Inv == {claim}
        ====""")
    return folder / "Dice.tla"


@pytest.mark.parametrize(
    ("step", "listed"),
    [
        ("Guess(1..6)", ["Guess"]),
        ("1 + Cardinality(Gen(5))", ["Gen"]),
        ("OptionGuess(1..6).Some", ["OptionGuess"]),
        ("OptionMap(Guess, Some(1..6)).Some", ["Guess"]),
        ("1 + Cardinality(MkSeq(2, Gen)[2])", ["Gen"]),
        ("SetAsFun({<<1, 2>>})[1]", []),
        ("ApaFoldSet(+, 0, 1..2)", []),
    ],
)
def test_a_choice_is_listed(step, listed, tmp_path):
    file = write(tmp_path, step)
    result = spectrace.check(file, engine="python", strict=True)
    assert [entry.subject for entry in result.not_checked] == listed
    assert (result.exit, result.exhaustive) == ((20, False) if listed else (0, True))


@pytest.mark.verdict
def test_tlc_warns_of_a_choice(tmp_path):
    run = spectrace.tlc([write(tmp_path, "Guess(1..6)")])
    assert run.exit == 0 and "not checked: states Guess" in str(run)


@pytest.mark.slow
def test_a_proof_lists_a_choice(tmp_path):
    result = spectrace.prove(
        write(tmp_path, r"IF n \in Gen(2) THEN 5 ELSE 1", r"n \in 0..3"), unbounded=False
    )
    assert "Gen" in [entry.subject for entry in result.not_checked if not entry.is_excused]


@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_membership_in_the_subsets_of_an_infinite_set(engine, tmp_path):
    claim = r"({n - 1, 1} \in kSubset(2, Nat)) = (n \in {1, 3}) /\ kSubset(0, Nat) = {{}}"
    assert spectrace.check(write(tmp_path, "(n + 1) % 4", claim), engine=engine).verdict == "holds"
