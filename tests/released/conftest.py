"""The release that is being made, installed as people have it, outside of this checkout."""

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
    """ask(name, …): what a function of recorded.py answers there."""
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

    def question(*words: str | Path) -> Any:
        assert server.stdin and server.stdout
        print(json.dumps([str(word) for word in words]), file=server.stdin, flush=True)
        return json.loads(server.stdout.readline())

    assert question("home").startswith(str(python.parents[1]))
    yield question
    server.stdin.close()
    server.wait(timeout=60)
