"""Real clusters from the command line: start, requests, kill -9, stop."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from shipped import load

from spectrace.cli import run
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record
from spectrace_impl.runtime.store.client import Session
from spectrace_impl.runtime.store.locks import acquire, fencing_condition, release

ORDERED = ["raft", "zab", "multi_paxos"]


class Running:
    """A process of `spectrace run`, and the process ids of its nodes."""

    def __init__(self, name: str, folder: Path, *more: str) -> None:
        command = [sys.executable, "-m", "spectrace", "run", name, "--data", str(folder), *more]
        command += ["--nodes", "3"] if name in ORDERED else []
        environment = {**os.environ, "PYTHONUNBUFFERED": "1"}
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, env=environment, text=True)
        self.pids: dict[str, int] = {}

    def until(self, pattern: str) -> re.Match[str]:
        """Reads the output up to a line that matches.

        If none comes, the test runs into its timeout.
        """
        assert self.process.stdout
        for line in self.process.stdout:
            self.note(line)
            if match := re.match(pattern, line):
                return match
        raise AssertionError(f"it ended without a line like `{pattern}`")

    def note(self, line: str) -> None:
        if match := re.match(r"(\S+) is up, process (\d+)", line):
            self.pids[match[1]] = int(match[2])

    def stop(self) -> str:
        self.process.send_signal(signal.SIGINT)
        out, _ = self.process.communicate(timeout=60)
        is_partial = "not checked: event earlier lines" in out or "state is unknown" in out
        assert self.process.returncode == (20 if is_partial else 0), out
        return out


@contextmanager
def running(name: str, folder: Path, *more: str) -> Iterator[Running]:
    cluster = Running(name, folder, *more)
    try:
        yield cluster
    finally:
        cluster.process.kill()


def assert_survives_leader_kill(name: str, folder: Path) -> None:
    """The leader is killed.  The cluster continues with all data, and a lock is still held."""
    with running(name, folder) as cluster:
        leader = cluster.until(r"(\S+) leads$")[1]
        one = Session(folder, 60)
        assert one.ask("put", "k", "v") is True
        first = one.do(acquire("l", "a", 0.5, lambda: 0.0))
        os.kill(cluster.pids[leader], signal.SIGKILL)
        assert one.ask("cas", "k", "v", "w") is True
        cluster.until(rf"{leader} was killed by signal 9")
        cluster.until(rf"{leader} is up, process \d+, again")
        assert Session(folder, 60).ask("get", "k") == "w"
        assert one.ask(
            "txn",
            [["k", "w"], fencing_condition("l", first.token)],
            [["put", "k", "x"], ["get", "k"]],
        ) == [True, "x"]
        assert one.do(release("l", first.token))
        cluster.stop()
    result = validate_record(
        load(name), [Log(str(folder / f"{node}.ndjson")) for node in cluster.pids]
    )
    assert result.verdict == "accept", (result.place, result.rejected)


@pytest.mark.slow
def test_raft_survives_kill_9_of_its_leader(tmp_path: Path) -> None:
    assert_survives_leader_kill("raft", tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("name", [n for n in ORDERED if n != "raft"])
def test_others_survive_kill_9_of_their_leader(name: str, tmp_path: Path) -> None:
    assert_survives_leader_kill(name, tmp_path)


def spectrace(capsys: Any, *argv: str) -> tuple[int, str]:
    code = run(list(argv))
    out, err = capsys.readouterr()
    return code, out + err


@pytest.mark.slow
def test_requests_on_the_command_line(tmp_path: Path, capsys: Any) -> None:
    """Every request of `spectrace client`.  A second cluster in the same folder is refused."""
    with running("raft", tmp_path) as cluster:
        cluster.until(r"(\S+) leads$")
        for argv, code, message in [
            ("put colour red", 0, "ok"),
            ("get colour", 0, "red"),
            ("cas colour green blue", 1, "another value"),
            ("txn if colour red if size none put size 7 get colour", 0, "ok\nred"),
            ("txn if colour blue put size 8", 1, "another value"),
            ("get shape", 0, "none"),
            ("lock l --ttl 10s", 0, "1"),
            ("lock l --ttl 10s --wait 10ms", 1, "held by another"),
            ("renew l 1", 0, "ok"),
            ("txn held l 1 put size 9", 0, "ok"),
            ("unlock l 1", 0, "ok"),
            ("renew l 1", 1, "another token"),
            ("lock l", 0, "2"),
            ("txn held l 1 put size 10", 1, "another value"),
            ("unlock l 1", 1, "another token"),
            ("get size", 0, "9"),
        ]:
            assert spectrace(capsys, "client", "--data", str(tmp_path), *argv.split()) == (
                code,
                message + "\n",
            ), argv
        code, message = spectrace(
            capsys, "run", "raft", "--nodes", "3", "--data", str(tmp_path), "--duration", "1s"
        )
        assert code == 1 and "is already running" in message
        cluster.stop()


@pytest.mark.parametrize(
    ("argv", "message"),
    [
        ("put k", "`put k` is not a request"),
        ("fetch k", "`fetch` is not a request"),
        ("txn if k", "`txn if k` is cut off"),
        ("txn delete k", "`delete` is not part of a transaction"),
        ("unlock l x", "`x` is not a token"),
        ("get k", "no running cluster"),
    ],
)
def test_usage_errors(argv: str, message: str, tmp_path: Path, capsys: Any) -> None:
    code, out = spectrace(capsys, "client", "--data", str(tmp_path), *argv.split())
    assert code == 1 and message in out
