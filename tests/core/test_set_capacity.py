"""The capacity of a set network limits the messages of all kinds together."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import check_both, write

import spectrace

THREE = """
network set capacity {capacity}
message Hello{own}
message Data(n: {field})
single process Peer
    var seen: bool = false
    action Greet
        send Hello
    action Flood
        for n in 0..1
            send Data(n)
    on Hello
        seen := true
    on Data(_)
        seen := false
"""


@pytest.mark.parametrize(("own", "field"), [("", "0..1"), (" capacity 1", "0..9999")])
@pytest.mark.parametrize(("capacity", "verdict"), [(2, "spec_fault"), (3, "holds")])
def test_all_kinds_count(tmp_path: Path, own: str, field: str, capacity: int, verdict: str) -> None:
    file = write(tmp_path, THREE.format(capacity=capacity, own=own, field=field))
    assert check_both(file).verdict == verdict


def test_a_reduction_and_a_proof_see_the_limit(tmp_path: Path) -> None:
    file = write(tmp_path, THREE.format(capacity=2, own="", field="0..1"))
    assert spectrace.check(file, reduce=True).verdict == "spec_fault"
    assert spectrace.prove(file, method="bmc", depth=3).verdict == "spec_fault"


def test_a_byzantine_process_stops_at_the_limit(tmp_path: Path) -> None:
    text = (
        THREE.format(capacity=3, own="", field="0..3")
        + "invariant Few: in_flight <= 3\nterminal: true\n"
    )
    assert check_both(write(tmp_path, text), faults="byzantine(Peer)").verdict == "holds"


def test_a_cluster_has_no_limit(tmp_path: Path) -> None:
    file = write(tmp_path, THREE.format(capacity=1, own="", field="0..1"))
    record = tmp_path / "record.ndjson"
    assert spectrace.run(file, duration=2, record=record).exit == 0
    assert spectrace.validate(file, record).exit == 0
