"""An interval has the same elements whether it is listed or lazy."""

import pytest

from spectrace.core.tla.semantics.sets import interval, member


@pytest.mark.parametrize("high", [3, 2000, 10**9])
def test_an_interval_includes_both_ends(high: int) -> None:
    candidates = (0, 1, high, high + 1)
    assert [n for n in candidates if member(n, interval(1, high))] == [1, high]
