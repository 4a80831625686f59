"""Windows, and checkouts with CRLF line endings."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from called import REPO, environment

from spectrace.engines.native.kernels import kernel_code

WITHOUT_POSIX = """
import signal, sys
sys.modules["fcntl"] = sys.modules["resource"] = None
del signal.pthread_sigmask, signal.setitimer
"""


def run_without_posix(program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-c", WITHOUT_POSIX + program, *arguments]
    return subprocess.run(command, capture_output=True, text=True, env=environment())


def test_a_command_on_windows() -> None:
    process = run_without_posix("from spectrace.start import main; main()", "check", "paxos")
    assert (
        process.returncode == 1 and "use WSL" in process.stderr and process.stderr.count("\n") == 1
    )


def test_the_library_on_windows() -> None:
    program = """
import spectrace
spectrace.EventLog
try:
    spectrace.check("paxos")
except spectrace.Mistake as error:
    print(error)
"""
    assert "use WSL" in run_without_posix(program).stdout


def test_kernels_with_crlf_need_no_numba(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    copy = shutil.copytree(
        kernel_code.HERE, tmp_path / "kernels", ignore=shutil.ignore_patterns("__pycache__")
    )
    for path in copy.rglob("*.*"):
        path.write_bytes(path.read_bytes().replace(b"\n", b"\r\n"))
    monkeypatch.setattr(kernel_code, "HERE", copy)
    sources = [path.parents[1] / f"{path.stem}.py" for path in copy.rglob("*.ll")]
    assert sources and all(
        kernel_code.read_generated_ir(s, kernel_code.hash_sources(s)) for s in sources
    )


@pytest.mark.skipif(not (REPO / ".git").exists() or not shutil.which("git"), reason="needs a clone")
def test_git_checks_scripts_out_with_lf() -> None:
    command = ["git", "-c", "core.autocrlf=true", "cat-file", "--filters", "HEAD:.ci/run"]
    script = subprocess.run(command, cwd=REPO, capture_output=True, check=True).stdout
    assert b"\n" in script and b"\r" not in script
