"""Runs a case with the working tree or with a commit, and keeps the answers of commits."""

from __future__ import annotations

import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import ExitStack, suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from servers import run_postgresql, run_redis

from differences.cases import ROOT, Case

RECORDER = Path(__file__).with_name("recorder.py")
SERVERS = {"DATABASE_URL": run_postgresql, "REDIS_URL": run_redis}
KILLED = -signal.SIGKILL


@dataclass(frozen=True)
class Answer:
    """What a line has done."""

    exit: int
    text: str
    results: list[dict[str, Any]]  # from recorder.py
    cpu: float
    wall: float


@dataclass(frozen=True)
class Version:
    name: str
    path: list[Path]  # for PYTHONPATH
    kept: Path | None = None  # the folder with its answers

    def answer(self, case: Case, timeout: float) -> Answer:
        """The answer from an earlier run, if there is one."""
        if self.kept is None:
            return self.run(case, timeout)
        file = self.kept / f"{case.hash_inputs()}.json"
        with suppress(OSError, ValueError):
            answer = Answer(**json.loads(file.read_bytes()))
            if answer.exit != KILLED or answer.wall >= timeout:
                return answer
        answer = self.run(case, timeout)
        file.write_text(json.dumps(asdict(answer)))
        return answer

    def run(self, case: Case, timeout: float) -> Answer:
        """Runs the line with an empty cache, so that its time is that of a first run."""
        with tempfile.TemporaryDirectory() as name, ExitStack() as servers:
            scratch = Path(name)
            folder = shutil.copytree(case.folder, scratch / "case")
            environment = self._prepare_environment(scratch)
            for variable, run_server in SERVERS.items():
                if case.needs(variable):
                    environment[variable] = servers.enter_context(run_server())
            started = time.monotonic()
            code, cpu = _run_shell(case.line, folder, environment, scratch / "text", timeout)
            wall = time.monotonic() - started
            text = self._hide_paths((scratch / "text").read_text(errors="replace"), scratch)
            results = self._hide_paths((scratch / "results").read_text(), scratch)
        return Answer(code, text, [json.loads(x) for x in results.splitlines()], cpu, wall)

    def _prepare_environment(self, scratch: Path) -> dict[str, str]:
        programs = {"spectrace": [sys.executable, "-P", str(RECORDER)], "python": [sys.executable]}
        (scratch / "bin").mkdir()
        for name, words in programs.items():
            (scratch / "bin" / name).write_text(f'#!/bin/sh\nexec {shlex.join(words)} "$@"\n')
            (scratch / "bin" / name).chmod(0o755)
        (scratch / "results").touch()
        # Tests switch some searches off, and the corpus is to see the defaults.
        inherited = {k: v for k, v in os.environ.items() if not k.startswith("SPECTRACE_")}
        inherited.pop("PYTHONDONTWRITEBYTECODE", None)
        return inherited | {
            "PATH": os.pathsep.join([str(scratch / "bin"), os.environ["PATH"]]),
            "PYTHONPATH": os.pathsep.join(map(str, self.path)),
            "PYTHONHASHSEED": "0",
            "COLUMNS": "1000",
            "ROOT": str(ROOT),
            "SPECTRACE_CACHE_DIR": str(scratch / "cache"),
            "SPECTRACE_RESULTS": str(scratch / "results"),
        }

    def _hide_paths(self, text: str, scratch: Path) -> str:
        for folder in [scratch / "case", *(x / "spectrace" for x in self.path), *self.path, ROOT]:
            text = text.replace(f"{folder}/", "")
        return text


def _run_shell(
    line: str, folder: Path, environment: dict[str, str], output: Path, timeout: float
) -> tuple[int, float]:
    """Returns the exit code, and the CPU seconds of the shell and its children."""
    with output.open("w") as file:
        shell = subprocess.Popen(
            ["bash", "-c", line],
            cwd=folder,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=file,
            stderr=file,
            start_new_session=True,
        )

    def kill() -> None:
        with suppress(ProcessLookupError):
            os.killpg(shell.pid, signal.SIGKILL)

    timer = threading.Timer(timeout, kill)
    timer.start()
    try:
        _, status, usage = os.wait4(shell.pid, 0)
    finally:
        timer.cancel()
        kill()
    shell.returncode = os.waitstatus_to_exitcode(status)
    return shell.returncode, usage.ru_utime + usage.ru_stime


def get_working_tree() -> Version:
    return Version("the working tree", [ROOT / "checker", ROOT / "impl"])


def install_commit(commit: str, output: Path) -> Version:
    """Installs a commit into `output`, once. It uses the dependencies of this environment."""
    command = ["git", "rev-parse", "--short=12", "--verify", f"{commit}^{{commit}}"]
    home = output / subprocess.check_output(command, cwd=ROOT, text=True).strip()
    if not home.exists():
        output.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=output) as source:
            archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
            subprocess.run(["tar", "-xf", "-"], input=archive, cwd=source, check=True)
            install = [sys.executable, "-m", "pip", "install", "--quiet", "--no-deps"]
            install += ["--no-build-isolation", "--target", "installed/packages", "."]
            subprocess.run(install, cwd=source, check=True)
            Path(source, "installed", "answers").mkdir()
            try:
                Path(source, "installed").rename(home)
            except OSError:
                if not home.is_dir():  # otherwise a run of another part has just installed it
                    raise
    return Version(commit, [home / "packages"], home / "answers")
