"""A cluster on three machines, which are network namespaces with no route outside.

The tests wait for events, and use only commands of the manual.
"""

from __future__ import annotations

import json
import os
import queue
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from threading import Thread

import pytest

import spectrace
from spectrace.cli import run

TIMEOUT = 120.0  # seconds; it ends only a broken run
NAMES = ("Server1", "Server2", "Server3")
HOSTS = {name: f"10.77.0.{i}" for i, name in enumerate(NAMES, 1)}


def ip(words: str) -> None:
    subprocess.run(["ip", *words.split()], check=True)


class Machines:
    """Each has a folder and a namespace. The bridge between them is in the first namespace."""

    def __init__(self, top: Path) -> None:
        self.top = top
        self.spaces = {name: f"spectrace-{os.getpid()}-{name}" for name in NAMES}
        self.hub = self.spaces[NAMES[0]]
        self.running: dict[str, subprocess.Popen[str]] = {}
        self.lines = queue.Queue[str]()
        self.pids: dict[str, int] = {}

    def connect(self) -> None:
        ip(f"-n {self.hub} link add name hub up type bridge")
        for name, space in self.spaces.items():
            ip(f"-n {self.hub} link add name {name} up type veth peer name wire netns {space}")
            ip(f"-n {space} address add {HOSTS[name]}/24 dev wire")
            ip(f"-n {space} link set dev wire up")
            ip(f"-n {space} link set dev lo up")
            self.heal(name)

    def cut_off(self, name: str) -> None:
        """Its packets vanish, and neither side is told."""
        ip(f"-n {self.hub} link set dev {name} nomaster")

    def heal(self, name: str) -> None:
        ip(f"-n {self.hub} link set dev {name} master hub")

    def command(self, name: str, *words: str) -> list[str]:
        inside = ["ip", "netns", "exec", self.spaces[name]]
        return [*inside, sys.executable, "-m", "spectrace", *words, "--data", str(self.top / name)]

    def start(self, name: str) -> None:
        command = self.command(name, "run", "raft", "--node", name)
        environment = {**os.environ, "PYTHONUNBUFFERED": "1"}
        process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment)
        self.running[name] = process
        Thread(target=lambda: [*map(self.lines.put, process.stdout)], daemon=True).start()

    def until(self, pattern: str) -> re.Match[str]:
        while True:
            line = self.lines.get(timeout=TIMEOUT)
            if up := re.match(r"(\S+) is up, process (\d+)", line):
                self.pids[up[1]] = int(up[2])
            if match := re.match(pattern, line):
                return match

    def kill(self, name: str) -> None:
        """kill -9 of all processes of a machine."""
        self.running[name].send_signal(signal.SIGSTOP)  # so that it restarts nothing
        os.kill(self.pids[name], signal.SIGKILL)
        self.running[name].kill()
        self.running.pop(name).wait()

    def client(self, name: str, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(self.command(name, "client", *words), capture_output=True, text=True)

    def ask(self, name: str, *words: str) -> str:
        """Repeats a request, as an election can outlast the patience of a client."""
        for _ in range(10):
            if (done := self.client(name, *words)).returncode == 0:
                return done.stdout.strip()
        raise AssertionError(done.stderr)


@pytest.fixture
def machines(tmp_path: Path) -> Iterator[Machines]:
    if not shutil.which("ip"):
        pytest.skip("needs the program ip")
    machines = Machines(tmp_path)
    made = []
    try:
        for space in machines.spaces.values():
            if subprocess.run(["ip", "netns", "add", space], capture_output=True).returncode:
                pytest.skip("only root can make network namespaces")
            made.append(space)
        machines.connect()
        yield machines
    finally:
        for process in machines.running.values():
            process.kill()  # its node ends with it
            process.wait()
        for space in made:
            ip(f"netns delete {space}")


@pytest.mark.slow
def test_a_cluster_survives_partitions_and_kills(machines: Machines, tmp_path: Path) -> None:
    written = tmp_path / "written"
    addresses = ",".join(f"{name}={host}:7000" for name, host in HOSTS.items())
    assert run(f"run raft --nodes 3 --data {written} --addresses {addresses}".split()) == 0
    for name in NAMES:
        shutil.copytree(written, tmp_path / name)
        machines.start(name)
        machines.until(f"{name} is up")
    assert machines.ask("Server3", "put", "k", "before") == "ok"

    # Each node is cut off once, and so is a leader.
    for alone, other in zip(NAMES, (*NAMES[1:], NAMES[0]), strict=True):
        machines.cut_off(alone)
        assert machines.ask(other, "put", "k", f"without {alone}") == "ok"
        if alone != NAMES[-1]:
            machines.heal(alone)
    assert machines.client("Server3", "get", "k").returncode in (1, 20)  # never a stale value
    machines.heal("Server3")

    machines.kill("Server1")  # now a majority needs the node that was cut off
    assert machines.ask("Server3", "get", "k") == "without Server3"
    assert machines.ask("Server3", "put", "k", "last") == "ok"
    machines.kill("Server2")
    machines.kill("Server3")
    for name in NAMES:
        machines.start(name)
        machines.until(rf"{name} is up, process \d+, again")
    assert machines.ask("Server1", "get", "k") == "last"
    for process in machines.running.values():
        process.terminate()
    assert [process.wait(TIMEOUT) for process in machines.running.values()] == [0, 0, 0]

    records = [tmp_path / name / f"{name}.ndjson" for name in NAMES]
    assert spectrace.validate("raft", records).verdict == "accept"
    secret = (written / "secret").read_text().strip()
    for hours, record in zip((5, 0, -5), records, strict=True):  # the clocks of machines differ
        assert secret not in record.read_text()
        lines = [json.loads(line) for line in record.read_text().splitlines()]
        shifted = [{**line, "at": line["at"] + 3600 * hours} for line in lines]
        record.write_text("".join(json.dumps(line) + "\n" for line in shifted))
    assert spectrace.validate("raft", records).verdict == "accept"
    incomplete = spectrace.validate("raft", records[1:], strict=True)
    assert incomplete.exit == 20 and "there is no record of Server1" in str(incomplete)
