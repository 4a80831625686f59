"""Optional values as the targets of assignments and of `send`."""

from __future__ import annotations

import pytest
from oracle import verdicts

import spectrace

SPEC = """protocol leases
record Term(n: 0..2)
record Lease(n: 0..2, term: Term?, uses: seq[0..2, 2])
type Node = 0..1
process Node
    var x: Lease? = Lease(0, Term(0), [0])
    var m: map bool -> Term? = {{b: Term(0) if b else none for b in bool}}
    var q: seq[0..2, 2]? = [0, 1]
    action Drop
        x := none
    action Go
        {body}
terminal: true
"""


def write_spec(body: str) -> str:
    return SPEC.format(body=body.replace("; ", "\n        "))


@pytest.mark.parametrize("engine", ["python", pytest.param("native", marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    ("body", "verdict"),
    [
        ("require x != none and x.n < 2; x.n += 1; x.uses[0] := x.n", "holds"),
        ("require x != none and x.term != none; x.term.n := 2; x.n := x.term.n", "holds"),
        ("for b in bool;     if m[b] != none;         m[b].n := (m[b].n + 1) % 3", "holds"),
        ("require q != none; q[q[0] % 2] := 1", "holds"),
        ("require x != none; x.n := 1; for i in {-1, 1};     x.n += i", "holds"),
        ("require q != none; for i in {0, 1};     q[i] := 1 - i", "holds"),
        ("require x != none and x.term != none; x.n := 1; x.term.n := x.n", "holds"),
        ("if m[false] == none;     m[false] := Term(0); m[false].n := 1", "holds"),
        ("require x != none; for i in {-1, 1};     x.n += i", "spec_fault"),
        ("require x != none; x.n += 1", "spec_fault"),
        ("require x != none; x.uses[1] := 0", "spec_fault"),
        ("require q != none; q[1] += 1", "spec_fault"),
    ],
)
def test_a_part_of_a_tested_option_can_be_assigned(body, verdict, engine, tmp_path):
    (path := tmp_path / "leases.spec").write_text(write_spec(body))
    expected = verdicts.check(verdicts.load(path))
    result = spectrace.check(path, engine=engine, threads=1)
    assert result.verdict == verdict and expected.verdicts == {(verdict, None)}
    if verdict == "holds":
        assert result.distinct_states == expected.counts["states"]
    else:
        assert len(result.trace) == expected.length


@pytest.mark.parametrize(
    "body",
    [
        "require x != none; x.term := none; x.term.n := 1",
        "require x != none; x := none; x.n := 1",
        "require x != none and x.term != none; x.term := none; x.term.n := 1",
        "require m[true] != none; m[false].n := 1",
        "require m[true] != none; m[x != none] := none; m[true].n := 1",
        "m[m[true] != none] := none; m[m[true] == none].n := 1",
    ],
)
def test_assigning_a_part_of_none_is_an_evaluation_error(body):
    assert spectrace.check(write_spec(body), engine="python").verdict == "spec_fault"


@pytest.mark.parametrize(
    ("use", "other", "verdict"),
    [
        ("seen += {at}", "seen := {}", "holds"),
        ("seen += {at}", "at := none", "spec_fault"),
        ("seen += {len({at})}", "at := none", "holds"),
    ],
)
def test_a_step_may_rely_on_an_earlier_test(use, other, verdict):
    text = f"""
        protocol chase
        var at: 0..2? = 0
        var seen: set[0..2] = {{}}
        steps walk
            while at != none
                action Visit
                    {use}
                    at := 1 if at == 0 else none
        action Other
            {other}
        terminal: true
    """
    assert spectrace.check(text, engine="python").verdict == verdict


def test_a_step_relies_only_on_the_tests_that_it_needs(tmp_path):
    (path := tmp_path / "pair.spec").write_text("""protocol pair
var kept: 0..2? = 0
var lost: 0..2? = 0
var copy: 0..2? = none
steps walk
    await kept != none and lost != none
    action Use
        kept += 1
        let current = lost
        copy := current
action Lose
    lost := none
terminal: true
""")
    result = spectrace.check(path, engine="python")
    assert result.verdict == "holds"
    assert result.distinct_states == verdicts.check(verdicts.load(path)).counts["states"]


def test_sending_to_none_is_an_evaluation_error():
    text = """
        protocol forward
        sort Node
        message Ping
        process Node
            var leader: Node? = none
            action Start
                send Ping to self
            on Ping
                send Ping to leader
        instance two: Node = 2
    """
    assert spectrace.check(text, engine="python").verdict == "spec_fault"
