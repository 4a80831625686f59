"""Windows, and checkouts with CRLF line endings."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest
from called import REPO

import spectrace
from spectrace import cli
from spectrace.core import system
from spectrace.core.base import exits
from spectrace.core.engines.native.kernels import kernel_code


@pytest.mark.parametrize(
    "command",
    [*system.POSIX_COMMANDS, "check paxos --follow", "check paxos --ray local", "tlc --java-home"],
)
def test_what_windows_lacks_is_refused_in_one_line(command, monkeypatch, capsys) -> None:
    monkeypatch.setattr(exits, "IS_WINDOWS", True)
    assert cli.run(command.split()) == 1
    [line] = capsys.readouterr().err.splitlines()
    assert "use WSL" in line


def test_the_library_refuses_only_the_call(monkeypatch) -> None:
    monkeypatch.setattr(system, "IS_WINDOWS", True)
    monkeypatch.setattr(exits, "IS_WINDOWS", True)
    run = spectrace.__getattr__("run")
    with pytest.raises(spectrace.UsageError, match="use WSL"):
        run("paxos")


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
