"""The quantifier graph: which edges a spec makes, which cycles, and where they come from."""

from __future__ import annotations

import pytest
from agreement import instance_of

import spectrace
from spectrace.core.spec.typed.instance import Instance
from spectrace.proofs.any_size import prepare
from spectrace.proofs.epr_report import EprReport, build_epr_report
from spectrace.proofs.induction import Settings
from spectrace.proofs.smt.unbounded.epr import find_cycles


def graph(instance: Instance) -> EprReport:
    return build_epr_report(instance, prepare(instance, Settings())[1])


def pairs(report: EprReport) -> set[tuple[str, str]]:
    return {(e.source, e.target) for e in report.edges}


HEAD = (
    "protocol x\nsort A, B\nvar r: set[A] = {}\nvar s: set[B] = {}\naction Go(a: A)\n    r += {a}\n"
)
TAIL = "\ninstance one: A = 2, B = 2\n"


CASES = {
    "forall a: A. exists b: B. a in r implies b in s": {("A", "B")},
    "forall a: A. a in r implies exists b: B. b in s": set(),  # the B does not depend on the A
    "forall a: A. exists c: A. a in r implies c != a": {("A", "A")},
    "exists b: B. forall a: A. a in r implies b in s": set(),
    "forall a: A, b: B. a in r implies b in s": set(),
}


@pytest.mark.parametrize("text", CASES)
def test_edges_of_a_property(text: str) -> None:
    mine = {
        (e.source, e.target)
        for e in graph(instance_of(f"{HEAD}lemma L: {text}{TAIL}")).edges
        if e.why == "lemma L"
    }
    assert mine == CASES[text]


def test_maps_in_both_directions_make_a_cycle() -> None:
    text = (
        "protocol x\nsort A, B\nvar m: map A -> B? = {a: none for a in A}\n"
        "var n: map B -> A? = {b: none for b in B}\n"
    )
    report = graph(instance_of(text + "action Go(a: A, b: B)\n    m[a] := b\n    n[b] := a" + TAIL))
    assert pairs(report) == {("A", "B"), ("B", "A")}
    assert find_cycles(report.edges) == [["A", "B", "A"]]
    output = "\n".join(map(str, report.lines()))
    assert (
        "`m` has a value for every key (random:3)" in output
        and "to break it here: compare the value" in output
    )


@pytest.mark.slow(drafts=True)
def test_shipped_specs() -> None:
    assert find_cycles(graph(spectrace.bind("two_phase_commit")).edges) == []
    paxos = graph(spectrace.bind("lamport_paxos"))
    assert ["Ballot", "quorum Majority", "Acceptor", "Ballot"] in find_cycles(paxos.edges)
    assert ("quorum Majority", "Acceptor") in pairs(paxos)
    assert graph(spectrace.bind("lock_server")).arithmetic
