"""Rotation: CI takes a changing share of the tests that are too long to run always.

Such tests are marked `slow` and `rotating`, and are deselected unless one of these is set:

- SPECTRACE_LONG: all of them run.
- SPECTRACE_ROTATE=TEXT: the text seeds their order. A test is skipped if it is not expected to end
  within SPECTRACE_ROTATE_SECONDS of the start.

A failure fails CI, perhaps many commits after its cause. So a rotating test must be deterministic,
and must skip when it runs out of time or memory.
"""

from __future__ import annotations

import hashlib
import os
import time

import pytest

MARKER = "rotating"
DEFAULT_SECONDS = 180.0


def rotating_marks(seconds: float) -> list[pytest.MarkDecorator]:
    """The marks of a rotating test that takes about this long."""
    return [pytest.mark.slow, pytest.mark.rotating(seconds=seconds)]


def rotating(*values: object, seconds: float) -> object:
    """A case for `parametrize` that rotates."""
    return pytest.param(*values, marks=rotating_marks(seconds))


def chunks(count: int, *, seconds: float, always: int = 1) -> list[object]:
    """The cases `range(count)` for `parametrize`; all but the first `always` rotate."""
    return [*range(always), *(rotating(chunk, seconds=seconds) for chunk in range(always, count))]


def position(seed: str, test: str) -> bytes:
    """The sort key of a test. It does not depend on which other tests there are."""
    return hashlib.sha256(f"{seed} {test}".encode()).digest()


class Rotation:
    """The pytest plugin. Each worker has its own."""

    def __init__(self) -> None:
        self.seed = os.environ.get("SPECTRACE_ROTATE")
        self.seconds = float(os.environ.get("SPECTRACE_ROTATE_SECONDS", DEFAULT_SECONDS))
        self.started = time.monotonic()

    def pytest_configure(self, config: pytest.Config) -> None:
        config.addinivalue_line(
            "markers", f"{MARKER}(seconds): CI runs a share of these; the expected duration"
        )

    def pytest_collection_modifyitems(
        self, config: pytest.Config, items: list[pytest.Item]
    ) -> None:
        marked = [item for item in items if item.get_closest_marker(MARKER)]
        others = [item for item in items if not item.get_closest_marker(MARKER)]
        seed = self.seed
        if seed is not None:
            items[:] = others + sorted(marked, key=lambda item: position(seed, item.nodeid))
        elif "SPECTRACE_LONG" not in os.environ:
            items[:] = others
            config.hook.pytest_deselected(items=marked)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        marker = item.get_closest_marker(MARKER)
        if marker is None or self.seed is None:
            return
        if time.monotonic() - self.started + marker.kwargs["seconds"] > self.seconds:
            pytest.skip("not in this run's share")

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if self.seed is not None:
            terminalreporter.write_line(f"to repeat this order: SPECTRACE_ROTATE={self.seed}")
