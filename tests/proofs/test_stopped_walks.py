"""Walks that a limit has ended do not count as finished."""

from types import SimpleNamespace

import pytest

import spectrace
from spectrace.core.interface import search
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.proofs import walks

pytestmark = pytest.mark.verdict


@pytest.mark.parametrize("stopped_by", [None, "time"])
def test_the_search_for_a_hang_says_if_it_was_stopped(stopped_by, tmp_path, monkeypatch):
    spec = tmp_path / "lamp.spec"
    spec.write_text("protocol lamp\nvar lit: bool = false\nliveness Lit: eventually lit\n")
    swarm = SimpleNamespace(run=lambda: SimpleNamespace(trace=None, stopped_by=stopped_by))
    monkeypatch.setattr(search, "CountedSwarm", lambda *_: swarm)
    arguments = spectrace.bind(spec), SimpleNamespace(end=None, deadlock=False)
    if stopped_by:
        with pytest.raises(TimeLimitExceeded):
            walks.find_hang(*arguments)
    else:
        assert walks.find_hang(*arguments) is None
