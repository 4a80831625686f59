"""The page of random walks claims no more than the walks show."""

from __future__ import annotations

import pytest

import spectrace


@pytest.mark.parametrize(("instance", "wrong"), [(None, False), ("hasty", True)])
def test_the_page_has_the_headline_of_the_walks(instance: str | None, wrong: bool) -> None:
    simulation = spectrace.simulate("two_phase_commit", instance, seed=1)
    assert simulation.wrong == wrong
    page = simulation.draw()
    assert simulation.lines()[1] in page
    assert "shortest" not in page and "nothing was explored" not in page
