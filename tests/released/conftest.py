"""The current version, installed from a wheel outside the checkout."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import installed
import pytest
import recorded


@pytest.fixture(scope="session")
def ask(tmp_path_factory: pytest.TempPathFactory) -> Iterator[recorded.Ask]:
    """`ask(name, *arguments)` calls a function of recorded.py in the installed version."""
    folder = tmp_path_factory.getbasetemp()
    python = installed.shared(folder.parent if folder.name.startswith("popen-") else folder)
    command = [str(python), recorded.__file__]
    server = subprocess.Popen(
        command,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        cwd=folder,
        env=installed.environment(),
    )
    assert server.stdin and server.stdout

    def call(*arguments: str | Path) -> Any:
        assert server.stdin and server.stdout
        print(json.dumps([str(argument) for argument in arguments]), file=server.stdin, flush=True)
        return json.loads(server.stdout.readline())

    assert call("home").startswith(str(python.parents[1]))
    yield call
    server.stdin.close()
    server.wait(timeout=60)
