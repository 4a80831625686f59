"""The drivers for the shipped runtime, in examples/shipped/, with its planted bugs."""

from __future__ import annotations

import pytest
from drivers.test_drive_examples import drive

from spectrace_impl.runtime.core import SpecFault
from spectrace_impl.runtime.simulation.bugs import BUGS

RAFT = "shipped/drive_nodes.py:Raft"
ZAB = "shipped/drive_nodes.py:Zab"
STORE = "shipped/drive_store.py"
LEASE = "shipped/drive_lease.py"
FOUND_BY = {
    "unsynced_variable": RAFT,
    "lost_write": RAFT,
    "sent_before_sync": RAFT,
    "torn_write": RAFT,
    "old_snapshot": RAFT,
    "kept_across_crash": RAFT,
    "altered_message": RAFT,
    "wrong_node": RAFT,
    "vote_counted_twice": RAFT,
    "delivered_twice": ZAB,
    "overtaken": ZAB,
    "interleaved": RAFT,
    "half_a_step": RAFT,
    "false_guard": RAFT,
    "duplicate_command": STORE,
    "forgotten_session": STORE,
    "torn_transaction": STORE,
    "unfenced": STORE,
    "stale_read": STORE,
    "early_answer": STORE,
    "out_of_order": STORE,
    "skipped_entry": STORE,
    "clock_backwards": LEASE,
    "clock_forwards": LEASE,
    "new_number": STORE,
}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_is_found(bug: str) -> None:
    result = drive(FOUND_BY[bug], bug, tour=False, shrink=False, steps=5000)
    assert result.verdict == "reject"
    assert isinstance(result.failure.error, AssertionError | SpecFault), result


@pytest.mark.slow
@pytest.mark.parametrize(
    ("target", "steps"), [(RAFT, 2000), (ZAB, 2000), (STORE, 500), (LEASE, 300)]
)
def test_without_a_bug_the_runtime_is_accepted(target: str, steps: int) -> None:
    result = drive(target, tour=False, steps=steps, strict=True)
    assert result.exit == 0, result
