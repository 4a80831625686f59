"""Tests that are too long for every run of CI take turns.

They are marked `rotating`, and left out unless one of these is set:

- SPECTRACE_LONG: all of them run.
- SPECTRACE_ROTATE=NUMBER: the number decides their order, and those run that can be expected to end
  within SPECTRACE_ROTATE_SECONDS.
"""

from __future__ import annotations

import hashlib
import os
import time

import pytest

MARKER = "rotating"
DEFAULT_SECONDS = 150.0


def position(number: str, test: str) -> bytes:
    """The sort key of a test.  It does not depend on which other tests there are."""
    return hashlib.sha256(f"{number} {test}".encode()).digest()


class Rotation:
    """The plugin for pytest.  Each worker has its own."""

    def __init__(self) -> None:
        self.number = os.environ.get("SPECTRACE_ROTATE")
        self.seconds = float(os.environ.get("SPECTRACE_ROTATE_SECONDS", DEFAULT_SECONDS))
        self.started = time.monotonic()

    def pytest_configure(self, config: pytest.Config) -> None:
        config.addinivalue_line(
            "markers", f"{MARKER}(seconds): takes turns in CI; about how long it takes"
        )

    def pytest_collection_modifyitems(
        self, config: pytest.Config, items: list[pytest.Item]
    ) -> None:
        rotating = [item for item in items if item.get_closest_marker(MARKER)]
        others = [item for item in items if not item.get_closest_marker(MARKER)]
        if (number := self.number) is not None:
            items[:] = others + sorted(rotating, key=lambda item: position(number, item.nodeid))
        elif "SPECTRACE_LONG" not in os.environ:
            items[:] = others
            config.hook.pytest_deselected(items=rotating)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        marker = item.get_closest_marker(MARKER)
        if marker is None or self.number is None:
            return
        if time.monotonic() - self.started + marker.kwargs["seconds"] > self.seconds:
            pytest.skip("it is not its turn")

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if self.number is not None:
            terminalreporter.write_line(f"the same order again: SPECTRACE_ROTATE={self.number}")
