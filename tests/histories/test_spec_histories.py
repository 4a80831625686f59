"""The shipped specs of snapshot isolation and `linearizable --isolation` agree with each other.

Traces become histories by the script that docs/how-to/isolation.md runs.
"""

from itertools import permutations
from runpy import run_path

import pytest
from called import REPO
from tiers import long

import spectrace


@pytest.fixture
def check(tmp_path):
    """A function that checks a trace against an isolation level."""
    names = run_path(str(REPO / "traces/recorders/record_write_skew.py"))

    def check_trace(trace, level):
        path = tmp_path / "history.ndjson"
        path.write_text(names["history"](trace), encoding="utf-8")
        return spectrace.linearizable(path, isolation=level)

    return check_trace


def is_serial(order, state):
    """Does executing the transactions in this order give the same reads and versions?"""
    versions = dict.fromkeys(state["versions"], ())
    for txn in order:
        if any(read not in (None, versions[key]) for key, read in state["reads"][txn].items()):
            return False
        for key in state["writes"][txn]:
            versions[key] += (txn,)
    return versions == state["versions"]


def is_serializable(trace):
    state = trace[-1].state
    committed = [txn for txn, status in state["status"].items() if status == "committed"]
    return any(is_serial(order, state) for order in permutations(committed))


def walk(spec, count, **sizes):
    """Random traces in which four transactions run to their ends."""
    sizes = {"Txn": 4, "Key": 2, **sizes}
    walks = spectrace.simulate(spec, sizes=sizes, traces=count, depth=40, seed=1, engine="python")
    assert len(walks.traces) == count
    return walks.traces


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [30, pytest.param(80, marks=pytest.mark.slow), long(300)])
def test_snapshot_isolation_is_rejected_just_if_no_serial_order_exists(check, count):
    verdicts = set()
    for trace in walk("snapshot_isolation", count, allows_read_only_anomaly=True):
        assert check(trace, "snapshot-isolation").verdict == "accept"
        verdict = check(trace, "serializable").verdict
        assert verdict == ("accept" if is_serializable(trace) else "reject")
        verdicts.add(verdict)
    assert verdicts == {"accept", "reject"}


@pytest.mark.parametrize("count", [8, pytest.param(100, marks=pytest.mark.slow)])
def test_serializable_snapshot_isolation_is_accepted(check, count):
    for trace in walk("serializable_snapshot_isolation", count):
        assert is_serializable(trace)
        assert check(trace, "serializable").verdict == "accept"


@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize(
    ("spec", "instance", "kept", "violated", "anomaly"),
    [
        ("snapshot_isolation", "write_skew", "snapshot-isolation", "serializable", "G2-item"),
        (
            "snapshot_isolation",
            "read_only_anomaly",
            "snapshot-isolation",
            "serializable",
            "G2-item",
        ),
        ("snapshot_isolation", "lost_update", "read-committed", "snapshot-isolation", "G-single"),
        (
            "serializable_snapshot_isolation",
            "early_release",
            "snapshot-isolation",
            "serializable",
            "G2-item",
        ),
        (
            "serializable_snapshot_isolation",
            "unchecked_read",
            "snapshot-isolation",
            "serializable",
            "G2-item",
        ),
    ],
)
def test_counterexamples_violate_one_level(check, spec, instance, kept, violated, anomaly):
    trace = spectrace.check(spec, instance).trace
    assert check(trace, kept).verdict == "accept"
    rejection = check(trace, violated)
    assert rejection.verdict == "reject"
    assert f"({anomaly})" in str(rejection).splitlines()[1]
