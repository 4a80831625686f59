"""Gives the fixture `spectrace` to a run of pytest whose tests need it, without configuration.

An entry point would load a plugin in every project of an environment.
"""

from __future__ import annotations

import importlib
import sys
from types import FrameType
from typing import Any

PLUGIN = "spectrace.tools.pytest_fixture"


def offer_fixture() -> None:
    """Registers the fixture if pytest is among the callers, as when it imports a test."""
    manager = _find_plugin_manager()
    if manager is not None and not manager.has_plugin(PLUGIN) and not manager.is_blocked(PLUGIN):
        manager.register(importlib.import_module(PLUGIN), PLUGIN)


def _find_plugin_manager() -> Any:
    pytest = sys.modules.get("pytest")
    frame: FrameType | None = sys._getframe()
    while pytest and frame:
        if frame.f_globals.get("__name__", "").startswith("_pytest."):
            for value in list(frame.f_locals.values()):
                if type(value) is pytest.Config:
                    return value.pluginmanager
                if type(value) is pytest.PytestPluginManager:
                    return value
        frame = frame.f_back
    return None
