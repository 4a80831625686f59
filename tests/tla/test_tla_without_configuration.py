"""Modules that have no configuration, and modules on standard input."""

import io
import json

import pytest

import spectrace
from spectrace.cli import run

MODULE = r"""---- MODULE Ballots ----
EXTENDS Naturals, FiniteSets
CONSTANTS Voter, Quorum, Chair, Low, High, Strict, Nobody
ASSUME /\ Low \in Nat /\ High \in Nat /\ Low < High
ASSUME Chair \in Voter
ASSUME \A Q, R \in Quorum : Q \subseteq Voter /\ Q \cap R # {}
Round == Nat
None == CHOOSE v : v \notin Voter
VARIABLES votes, round, last
Init == votes = {} /\ round \in Round /\ last \in {None, Nobody}
Vote(v) == /\ IF Strict THEN v # Chair ELSE TRUE
           /\ votes' = votes \cup {v} /\ last' = v /\ UNCHANGED round
Next == \E v \in Voter : Vote(v)
Spec == Init /\ [][Next]_<<votes, round, last>> /\ WF_votes(Next)
Decided == \E Q \in Quorum : Q \subseteq votes
TypeOK == votes \subseteq Voter
Count == Cardinality(votes)
Ends == <>Decided
====
"""


@pytest.fixture
def module(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "Ballots.tla").write_text(MODULE)
    return tmp_path / "Ballots.tla"


@pytest.mark.slow
def test_a_draft_satisfies_the_assumptions_and_lists_the_properties(module):
    draft = spectrace.new(module, write=True)
    assert (draft.file, draft.data()["to_correct"]) == (module.with_suffix(".cfg"), [])
    listed = [line for line in draft.text.splitlines() if "INVARIANT" in line or "PROPERTY" in line]
    assert listed == ["\\* INVARIANT Decided", "INVARIANT TypeOK", "PROPERTY Ends"]
    assert spectrace.check(module).verdict == "holds"
    assert spectrace.new(module, write=True).text == draft.text  # it is unedited
    draft.file.write_text(edited := draft.file.read_text().replace("PROPERTY Ends", ""))
    with pytest.raises(spectrace.UsageError):
        spectrace.new(module, write=True)
    assert draft.file.read_text() == edited


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ("Nobody\n", "Nobody, Rank(_)\n", "define an operator for `Rank`"),
        ("ASSUME Chair", "ASSUME FALSE /\\ Chair", "Ballots.tla:5 is not true"),
    ],
)
@pytest.mark.mostly_slow(every=2)
def test_a_draft_says_what_still_fails(module, old, new, problem):
    module.write_text(MODULE.replace(old, new))
    assert problem in spectrace.new(module).data()["to_correct"][0]


COUNTER = "CONSTANT N\nVARIABLE x\nInit == x = 0\nNext == x < N /\\ x' = x + 1\n"


@pytest.mark.parametrize(
    ("body", "line"),
    [
        (COUNTER, "To correct: no INVARIANT or PROPERTY is in force"),
        ("One == 1", "To correct: there is no variable"),
        (COUNTER.replace("x < N", "x > N"), "To correct: no step leaves the initial state"),
        (COUNTER.replace("x < N", "N > 3"), "With N = 3: no step leaves"),
        (COUNTER.replace("x < N", 'x < N /\\ Assert(x < 2, "bug")'), "\n    N = 3"),
        (COUNTER + "FiniteInv == x < 9", "\nINVARIANT FiniteInv"),
        (COUNTER + "ConstraintsHold == x < 9", "\nINVARIANT ConstraintsHold"),
        (COUNTER + "Grows == [][x' > x]_x", "\nPROPERTY Grows"),
        (COUNTER + "StepSpec == [][x' > x]_x", "\nNEXT Next"),
        (COUNTER + "THEOREM Safe == [](x < 9)", "no INVARIANT or PROPERTY"),
        (COUNTER + "Spec == Init /\\ [][Next]_x\nOk == Spec => [](x < 9)", "\\* PROPERTY Ok"),
        (COUNTER + "Back == x' = 0", "NEXT does not use Back"),
        (COUNTER.replace("Init ==", "TypeOK == x < 9\nInit == TypeOK /\\"), "\nINVARIANT TypeOK"),
    ],
)
@pytest.mark.mostly_slow(every=6)
def test_a_draft_drops_nothing_in_silence(module, body, line):
    module.write_text(f"---- MODULE Ballots ----\nEXTENDS Naturals, TLC\n{body}\n====\n")
    assert line in spectrace.new(module).text


def test_the_outline_needs_no_configuration(module):
    outline = spectrace.show(module)
    assert outline.data()["config"] is None
    assert "    Vote: action" in outline.lines()
    module.write_text(MODULE.replace("# Chair", "# Chiar").replace("<>Decided", "<>Done"))
    with pytest.raises(spectrace.SpecErrors) as raised:
        spectrace.show(module)
    assert [error.span.line for error in raised.value.diagnostics] == [11, 18]


@pytest.mark.slow
def test_standard_input_counts_instead_of_the_file(module, monkeypatch, capsys):
    spectrace.new(module, write=True)
    text = "A remark.\r\n" + MODULE.replace(
        "TypeOK == votes \\subseteq Voter", "TypeOK == votes = {}"
    )
    for words, code in (["check"], 12), (["simulate"], 12), (["weaken"], 1):
        monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(text.encode("utf-16"))))
        assert run([*words, "-", "--json"]) == code
        answer = json.loads(capsys.readouterr().out)
        assert answer.get("property") == "TypeOK" or "TypeOK" in answer["error"]["message"]
