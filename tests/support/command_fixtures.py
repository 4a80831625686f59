"""Fixtures that call the command line: in this process, or in a subprocess where the test needs
one.
"""

from __future__ import annotations

import subprocess
from typing import Any

import pytest
from called import HERE, Command, Outcome, command, environment


@pytest.fixture
def cli(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Command:
    """Runs a command in this process, from the folder of the tests' specs."""
    from spectrace.cli import run

    monkeypatch.chdir(HERE / "specs")

    def call(*args: object) -> Outcome:
        capsys.readouterr()
        code = run([str(a) for a in args])
        out, err = capsys.readouterr()
        return Outcome(code, out, err)

    return call


@pytest.fixture
def process() -> Command:
    """Runs a command as a process."""

    def call(*args: object, **how: Any) -> Outcome:
        done = subprocess.run(
            command(*args),
            capture_output=True,
            text=True,
            env=environment(),
            cwd=HERE / "specs",
            **how,
        )
        return Outcome(done.returncode, done.stdout, done.stderr)

    return call
