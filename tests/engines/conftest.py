"""Small specs run as unoptimised drafts.

The code is optimised in tests of the compiler, and in slow and long tests unless they are marked
`slow(drafts=True)`.
"""

from __future__ import annotations

import llvmlite.binding as llvm
import pytest

from spectrace.core.engines.native.codegen import lanes
from spectrace.core.engines.native.jit import compiled, machine

OPTIMISED = {"test_constructs", "test_limits", "test_random_models"}
# drafts even in slow tests: most shipped specs take less time to explore than to optimise
DRAFTS = {"test_reduction"}


@pytest.fixture(autouse=True)
def optimised_code(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    module = request.module.__name__
    if module in OPTIMISED | {"test_lanes", "test_filters"}:
        monkeypatch.setattr(lanes, "UNOPTIMISED_SPLITS", lanes.MAX_NODES)
    markers = (marker for marker in request.node.iter_markers() if marker.name in ("slow", "long"))
    is_slow = any(not marker.kwargs.get("drafts") for marker in markers)
    if module in OPTIMISED or (is_slow and module not in DRAFTS):
        monkeypatch.setattr(compiled, "SECONDS_PER_LINE", 0.0)


@pytest.fixture(params=[True, False], ids=["pext", "shifts"])
def extracts(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Runs a test with the code for both kinds of processor: with fast bit extraction (BMI2) and
    without.
    """
    if request.param and not machine.has_bmi2():
        pytest.skip("this processor has no BMI2")
    monkeypatch.setattr(machine, "SLOW_BMI2", () if request.param else (llvm.get_host_cpu_name(),))
