"""The machine code of small specs is a draft, which is not optimised.  Slow tests and tests of the compiler optimise it."""

from __future__ import annotations

import pytest

from spectrace.checker.engines.native import compiled, lanes

OPTIMISED = {"test_constructs", "test_limits", "test_random_models"}
DRAFTS = {"test_reduction"}  # all shipped specs, most of them explored in less time than it takes to optimise them


@pytest.fixture(autouse=True)
def optimised_code(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    module = request.module.__name__
    if module in OPTIMISED | {"test_lanes", "test_filters"}:
        monkeypatch.setattr(lanes, "DRAFT_SPLITS", lanes.MAX_NODES)
    if module in OPTIMISED or (module not in DRAFTS and request.node.get_closest_marker("slow")):
        monkeypatch.setattr(compiled, "SECONDS_PER_LINE", 0.0)
