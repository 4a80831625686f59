"""The quorums of a large sort are counted, with the same results as if they were listed."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.base.source import Source
from spectrace.core.instantiate import quorums
from spectrace.core.instantiate.bind import bind
from spectrace.core.typed.traversal import parts
from spectrace.language.load import load_model

JURY = """
protocol jury
sort Juror
param need: int = 2
quorum Panel{family}
var ayes: set[Juror] = {{}}
var closed: bool = false
action Vote(j: Juror)
    require not closed
    ayes += {{j}}
action Close
    require {condition}
    closed := true
terminal: true
instance small: Juror = 4
"""
FAMILIES = [
    " of Juror",
    "(p) of Juror where len(p) >= need",
    "(p) of Juror where len(p) == 3",
    "(p) of Juror where len(p) % 2 == 0",
    "(p) of Juror where len(p) > 99",
    "(p) of Juror where exists a, b: Juror. a != b and a in p and b not in p",
]
CONDITIONS = [
    "ayes in Panel",
    "Juror - ayes not in Panel",
    "{} in Panel",
    "exists p: Panel. forall j in p. j in ayes",
    "exists p: Panel. not closed and (forall j in p. j not in ayes) and ayes != {}",
    "exists p: Panel, k: Juror. k in ayes and forall j in p. j in ayes and j != k",
    "exists p: Panel. (forall j in p. j in ayes) and p != ayes",
    "exists p: Panel. not (forall j in p. j in ayes)",
    "exists p: Panel. forall j in p. j in ayes and len(p) == 3",
    "forall p: Panel. exists j in p. j in ayes",
]


def jury(family: str, condition: str, size: int) -> spectrace.Instance:
    text = JURY.format(family=family, condition=condition)
    return bind(load_model(Source("jury.spec", text)), None, {"Juror": size})


def counts(instance: spectrace.Instance, engine: str = "python") -> tuple[int, int]:
    result = spectrace.explore(instance, engine=engine, symmetry=False)
    assert result.verdict == "holds"
    return result.distinct_states, result.transitions


@pytest.mark.parametrize("family", FAMILIES)
def test_counting_agrees_with_listing(family: str, monkeypatch: pytest.MonkeyPatch) -> None:
    listed = [counts(jury(family, condition, 4)) for condition in CONDITIONS]
    monkeypatch.setattr(quorums, "MAX_LISTED_IDENTITIES", 0)
    assert [counts(jury(family, condition, 4)) for condition in CONDITIONS] == listed


@pytest.mark.parametrize("condition", [CONDITIONS[0], CONDITIONS[3]])
def test_a_large_sort(condition: str) -> None:
    """Of 11 jurors, half of all sets are majorities."""
    assert counts(jury(FAMILIES[0], condition, 11), "native")[0] == 2048 + 1024
    todo = [jury(FAMILIES[0], condition, 45).actions[1].body[0].cond]
    for e in todo:
        assert getattr(e, "op", None) != "subsets"
        todo += parts(e)


def test_whether_large_quorums_meet() -> None:
    claim = "(p) of Juror where len(p) >= {} meets Panel"
    assert jury(claim.format(21), CONDITIONS[0], 41)
    with pytest.raises(spectrace.AssumptionFails, match="claimed to meet"):
        jury(claim.format(20), CONDITIONS[0], 40)


def test_a_cluster_of_many_nodes() -> None:
    result = spectrace.run("raft", nodes=33, duration=0.4)
    assert result.verdict == "nothing_found" and "SomeLeader was reached" in str(result)
