"""The current version, installed from a wheel outside the checkout."""

from __future__ import annotations

from collections.abc import Iterator

import installed
import pytest
import recorded


@pytest.fixture(scope="session")
def ask(tmp_path_factory: pytest.TempPathFactory) -> Iterator[recorded.Ask]:
    """`ask(name, *arguments)` calls a function of recorded.py in the installed version."""
    folder = tmp_path_factory.getbasetemp()
    python = installed.shared(folder.parent if folder.name.startswith("popen-") else folder)
    with recorded.serving(python, folder, installed.environment()) as call:
        assert call("home").startswith(str(python.parents[1]))
        yield call
