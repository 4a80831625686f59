"""The examples in the guide to `watch` run, and show what the page says."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from code_blocks import read_blocks

PAGE = Path(__file__).parents[3] / "docs" / "how-to" / "watch.md"


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    for block in read_blocks(PAGE):
        if block.title or block.spec_name:
            (tmp_path / (block.title or f"{block.spec_name}.spec")).write_text(block.text)
    return tmp_path


def run_python(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, *arguments]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_the_race_fails_with_the_history_of_the_order(folder: Path) -> None:
    output = run_python(folder, "-m", "pytest", "-q").stdout
    assert "1 failed, 1 passed" in output
    (shown,) = read_blocks(PAGE, "text")
    assert all(line in output for line in shown.text.splitlines())


@pytest.mark.slow
def test_the_adapters(folder: Path) -> None:
    program = "\n".join(block.text for block in read_blocks(PAGE, "python") if not block.title)
    finished = run_python(folder, "-c", program)
    assert (finished.returncode, finished.stderr) == (0, "")
