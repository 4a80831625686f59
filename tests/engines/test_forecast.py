"""The forecast of the remaining states after a search was stopped."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.core.report.forecast import forecast


def test_no_forecast_from_small_or_few_levels() -> None:
    assert (
        forecast([]) is None and forecast([5000, 9000]) is None and forecast([10, 20, 40]) is None
    )


def test_no_estimate_while_levels_grow_steadily() -> None:
    estimate = forecast([1000, 2000, 4000])
    assert (
        estimate
        and estimate.left is None
        and "2.0 times" in str(estimate)
        and estimate.short == "levels ×2.0, end unknown"
    )


@pytest.mark.slow(drafts=True)
def test_levels_that_grow_less_and_less() -> None:
    """After just over half of the states, the forecast gives the number of the rest within a factor
    of two, and their memory.
    """
    levels = spectrace.check("two_phase_commit", sizes={"RM": 7}, symmetry=False).levels
    half = next(i for i in range(len(levels)) if 2 * sum(levels[:i]) > sum(levels))
    estimate = forecast(levels[:half], 20.0)
    left = sum(levels[half:])
    assert (
        estimate and estimate.left and estimate.growth >= 1 and left / 2 < estimate.left < 2 * left
    )
    assert "or a few times as many; they would take" in str(estimate) and "MB)" in estimate.short


def test_no_estimate_if_the_end_is_far_away() -> None:
    estimate = forecast([1000 * 3**i - i for i in range(9)])
    assert estimate and estimate.left is None


@pytest.mark.slow(drafts=True)
def test_a_search_that_was_stopped_near_its_end() -> None:
    """The forecast total is at least the true one, and less than twice as large."""
    whole = spectrace.check("two_phase_commit", sizes={"RM": 7}, symmetry=False)
    part = spectrace.check("two_phase_commit", sizes={"RM": 7}, symmetry=False, max_depth=18)
    found = forecast(part.levels)
    assert (
        part.levels == whole.levels[: len(part.levels)]
        and sum(whole.levels) == whole.distinct_states
    )
    assert (
        found
        and found.left
        and whole.distinct_states <= part.distinct_states + found.left < 2 * whole.distinct_states
    )
    assert f"about {found.left:,} states remain" in str(part)


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("threads", [1, 2])
def test_progress_reports_the_last_levels(threads: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.engines.native.searching.running.PROGRESS_SECONDS", 0.0)
    seen = []
    spectrace.check(
        "two_phase_commit", sizes={"RM": 7}, symmetry=False, threads=threads, progress=seen.append
    )
    assert any(len(p.levels) == 8 and min(p.levels) > 0 for p in seen)


def test_the_time_includes_the_level_that_is_being_expanded() -> None:
    estimate = forecast([16_000, 8_000, 4_000], states_per_second=100)
    assert estimate and estimate.short == "< 4,000 to come (1 min 20 s)"
    assert str(estimate).endswith("they would take 1 min 20 s")


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["python", "compiled"])
def test_an_unfinished_level_of_tla_is_left_out(engine, tmp_path) -> None:
    (tmp_path / "Tree.cfg").write_text("INIT Init NEXT Next")
    (tmp_path / "Tree.tla").write_text(
        "---- MODULE Tree ----\nEXTENDS Naturals\nVARIABLE n\n"
        "Init == n = 1\nNext == n' \\in {2 * n, 2 * n + 1}\n===="
    )
    result = spectrace.check(tmp_path / "Tree.tla", engine=engine, max_states=17_500, swarm=False)
    assert result.levels == [2**depth for depth in range(14)]
    assert "each further depth has 2.0 times as many states" in str(result)


@pytest.mark.slow
def test_no_end_is_estimated_while_a_capacity_grows(tmp_path):
    """The levels stop growing once the dials have turned, but the counter never ends."""
    spec = tmp_path / "dials.spec"
    spec.write_text(
        "protocol dials\nvar count: int = 0\nvar dial: map 1..4 -> 0..6 = {d: 0 for d in 1..4}\n"
        "action Turn(d: 1..4)\n    require dial[d] < 6\n    dial[d] += 1\n"
        "action Count\n    count += 1\n"
    )
    for states in (15_000, 20_000, 25_000):
        text = str(spectrace.check(spec, max_states=states, engine="compiled"))
        assert "still growing" in text and "states remain" not in text, text
