"""A trial search that is nearly finished goes on, and so saves compiling again."""

import pytest
from agreement import instance_of

import spectrace
from spectrace.core.checking.spec.search import NativeSearch
from spectrace.core.sizing import widening

# 4,096 states. Up to the widest level, which has 924, there are 2,510.
SUBSETS = """protocol subsets
var chosen: set[1..12] = {}
var count: int = 0
action Add(n: 1..12)
    require n not in chosen
    chosen += {n}
    count += 1
terminal: true
"""


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("trial", "limit", "attempts"),
    [(3000, None, [4096]), (1000, None, [1000, 4096]), (3000, 3500, [3000, 3500])],
    ids=["nearly finished", "still growing", "the user's limit"],
)
def test_only_a_nearly_finished_trial_passes_its_limit(trial, limit, attempts, monkeypatch):
    results = []
    attempt = NativeSearch.attempt

    def record(*arguments):
        results.append(attempt(*arguments))
        return results[-1]

    monkeypatch.setattr(NativeSearch, "attempt", record)
    monkeypatch.setattr(widening, "TRIAL", spectrace.Limits(max_states=trial))
    result = spectrace.explore(instance_of(SUBSETS), spectrace.Limits(limit), audit=False)
    assert [each.distinct_states for each in results] == attempts
    assert result.verdict == ("unknown" if limit else "holds")
